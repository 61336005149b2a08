//! Runs the commands of the clients of a recording, and compares their results.

use models::library::transactional::CallResult;
use sim_cluster::{NotModelled, Reply, SentRecords};
use sim_core::Span;
use sim_formats::recording::{Block, ClientRun, Part, shorten};
use sim_tools::command::client::ClientCommand;
use sim_tools::command::steps::Transacting;
use sim_tools::command::{Command, ProduceResult};

use super::{Awaited, CLIENT_PATIENCE, Run};
use crate::joining::joining;
use crate::recorded::client_rows;
use crate::request::named_by_client;
use crate::tally::Touched;

impl<'a> Run<'a, '_, '_> {
    pub(super) fn client(&mut self, block: &Block, run: &'a ClientRun) {
        if let Err(NotModelled(why)) = self.start_client(block, run) {
            let touched = match run.action() {
                Some(ClientCommand::Consume(..)) => Touched::Nothing,
                _ => Touched::Things(named_by_client(run)),
            };
            let rows = client_rows(block.line, run, &run.result);
            self.tally.refuse(block.line, why, rows, &touched);
        }
    }

    /// Starts the commands of a client. The cluster responds to a record or an order while the next step is awaited.
    fn start_client(&mut self, block: &Block, run: &'a ClientRun) -> Result<(), NotModelled> {
        let single = |ticket| SentRecords {
            tickets: vec![ticket],
            timeout: CLIENT_PATIENCE,
        };
        let sent = match (&run.commands[0], run.part) {
            (_, Part::Answered) => {
                let at = self
                    .background
                    .iter()
                    .position(|(sent, _)| sent.commands == run.commands);
                let at = at.ok_or_else(|| NotModelled("this record was not sent".to_owned()))?;
                single(self.background.remove(at).1)
            }
            (Command::Client(ClientCommand::Produce(produce)), _) => {
                let answer = run.result.first().and_then(|text| text.parse().ok());
                self.cluster.send(block.line, produce, answer)?
            }
            (Command::Tool(call), _) => single(self.cluster.order_at_once(block.line, call)?),
            _ => {
                if let Some((name, settings)) = run.action().and_then(joining) {
                    self.add_omitted_leaves(block.line, name, &settings.group);
                }
                let mut got = Vec::new();
                for command in &run.commands {
                    got = self.results(command)?;
                }
                self.compare_results(block.line, run, &got);
                return Ok(());
            }
        };
        match run.part {
            Part::Sent => self.background.push((run, sent.tickets[0])),
            Part::Whole | Part::Answered => self.wait_for(block, Awaited::Client { run, sent }),
        }
        Ok(())
    }

    /// Executes the command of a consumer or of a transactional producer, and returns its results as recordings show them.
    fn results(&mut self, command: &Command) -> Result<Vec<String>, NotModelled> {
        let Command::Client(action) = command else {
            return Ok(Vec::new());
        };
        let (client, answer) = match action {
            ClientCommand::Begin(client) => (client, self.cluster.begin_transaction(client)),
            ClientCommand::Transact(client, does, set) => match (self.cluster.transact(client, does, set)?, does) {
                (answer, Transacting::Init { .. }) if answer != CallResult::InvalidTimeout => return Ok(Vec::new()),
                (answer, _) => (client, answer),
            },
            _ => return self.consumed(command, action),
        };
        Ok(vec![self.cluster.answer_name(client, answer).to_owned()])
    }

    /// Executes the command of a consumer. Only `.consume` has results.
    fn consumed(&mut self, command: &Command, action: &ClientCommand) -> Result<Vec<String>, NotModelled> {
        let unknown = || NotModelled(format!("`{command}` is not modelled"));
        let output = Some(self.cluster.execute(command)?).filter(|output| output.exit_code == 0);
        let lines = output.ok_or_else(unknown)?.stdout;
        let records = lines.iter().filter_map(|line| line.split_once(':'));
        Ok(match action {
            ClientCommand::Consume(..) if lines.is_empty() => vec!["(nothing)".to_owned()],
            ClientCommand::Consume(..) => records
                .map(|(offset, value)| format!("{offset}:{}", shorten(value)))
                .collect(),
            _ => Vec::new(),
        })
    }

    /// Waits for the responses to records or to an order, at most until `limit`. Compares them if the recording has a result.
    pub(super) fn compare_replies(&mut self, line: usize, run: &ClientRun, sent: &SentRecords, limit: Span) {
        let (mut got, mut acknowledged) = (Vec::new(), 0);
        for ticket in &sent.tickets {
            got = match self.reply(*ticket, limit) {
                Some(Reply::Tool(output)) => output.stdout,
                _ => vec![self.cluster.replies().produce_result(*ticket).to_string()],
            };
            if matches!(self.cluster.replies().produce_result(*ticket), ProduceResult::At(..)) {
                acknowledged += 1;
            }
        }
        if matches!(run.action(), Some(ClientCommand::Produce(produce)) if produce.batches_of.is_some()) {
            got = vec![format!("{acknowledged} acknowledged")];
        }
        if !run.result.is_empty() {
            self.compare_results(line, run, &got);
        }
    }

    fn compare_results(&mut self, line: usize, run: &ClientRun, got: &[String]) {
        self.tally
            .compare(client_rows(line, run, &run.result), client_rows(0, run, got));
    }
}
