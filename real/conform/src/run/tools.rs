//! Runs the tools of a recording, and compares their output.

use sim_cluster::{NotModelled, Reply};
use sim_formats::preset::edition;
use sim_formats::recording::{Block, ToolRun};
use sim_tools::ids::NodeId;
use sim_tools::tools::storage::AlreadyFormatted;

use super::{Awaited, Run};
use crate::bad_number::bad_number;
use crate::cells::Kind;
use crate::output_rows::{Output, output_rows};
use crate::recorded::command_rows;
use crate::request;

/// Returns true if the recorder has written a tool without its address and its output.
fn is_abridged(command: &ToolRun) -> bool {
    let has_address = command.words.has("--bootstrap-server") || command.words.has("--bootstrap-controller");
    !has_address && command.stdout.is_empty()
}

impl<'a> Run<'a, '_, '_> {
    pub(super) fn command(&mut self, block: &Block, command: &'a ToolRun) {
        if let Err(NotModelled(why)) = self.start(block, command) {
            let rows = command_rows(block.line, command);
            self.tally.refuse(block.line, why, rows, &request::touched(command));
        }
    }

    /// Starts a tool. The cluster responds to an admin tool while the next step is awaited.
    fn start(&mut self, block: &Block, command: &'a ToolRun) -> Result<(), NotModelled> {
        if let Some(mut output) = bad_number(edition(&self.recording.head), &command.words) {
            // Standard error has only a stack trace, which a transcript may leave out.
            output.stderr.retain(|_| !command.stderr.is_empty());
            self.compare_command(block.line, command, Some(Reply::Tool(output)));
            return Ok(());
        }
        if let Some(node) = self.formatted_again(command) {
            let already = if command.words.has("--ignore-formatted") {
                AlreadyFormatted::Ignore
            } else {
                AlreadyFormatted::Refuse
            };
            let mut output = self.cluster.format_again(node, already)?;
            // The recorder keeps only the lines about directories.
            let is_kept = |text: &String| !text.starts_with("Bootstrap metadata") || command.stdout.contains(text);
            output.stdout.retain(is_kept);
            self.compare_command(block.line, command, Some(Reply::Tool(output)));
            return Ok(());
        }
        let call = if self.is_about_disks {
            request::call(&self.completed(command), &self.recording.head)
        } else {
            request::call(command, &self.recording.head)
        };
        let call = call.map_err(NotModelled)?;
        if call.tool.is_admin() {
            let ticket = self.cluster.run_tool(block.line, call)?;
            self.wait_for(block, Awaited::Command { command, ticket });
            return Ok(());
        }
        let output = self.cluster.response(&call.into())?;
        match self.cluster.last_job().filter(|_| command.words.is_background) {
            Some(number) => drop(self.jobs.insert(number, (block.line, command))),
            None => self.compare_command(block.line, command, output.map(Reply::Tool)),
        }
        Ok(())
    }

    /// Returns the broker whose directories a command formats in a recording about disks: `-c n1/server.properties`.
    fn formatted_again(&self, command: &ToolRun) -> Option<NodeId> {
        let is_format = self.is_about_disks && command.words.program == "kafka-storage";
        let folder = command.words.flag("-c").filter(|_| is_format)?.strip_prefix('n')?;
        folder.strip_suffix("/server.properties")?.parse().ok()
    }

    /// Returns a command of a recording about disks with an address, if the recorder has left that out.
    fn completed(&self, command: &ToolRun) -> ToolRun {
        let (mut command, brokers) = (command.clone(), &self.recording.head.brokers);
        let running = brokers.iter().find(|id| self.cluster.runs(**id));
        if let Some(id) = running.filter(|_| is_abridged(&command)) {
            command.words = command.words.with("--bootstrap-server", format!("node-{id}:29092"));
        }
        command
    }

    /// Compares the tools that have ended in the background.
    pub(super) fn compare_ended_jobs(&mut self) {
        for (number, output) in self.cluster.ended_jobs() {
            if let Some((line, command)) = self.jobs.remove(&number) {
                self.compare_command(line, command, Some(Reply::Tool(output)));
            }
        }
    }

    /// Compares the tools that still run at the end of the recording.
    pub(super) fn compare_running_jobs(&mut self) {
        for (line, command) in std::mem::take(&mut self.jobs).into_values() {
            self.compare_command(line, command, None);
        }
    }

    pub(super) fn compare_command(&mut self, line: usize, command: &ToolRun, reply: Option<Reply>) {
        let mut output = match reply {
            Some(Reply::Tool(output)) => Output::from(output),
            None => Output::timeout(),
            Some(other) => unreachable!("this is the response to a client: {other:?}"),
        };
        if self.is_about_disks && is_abridged(command) {
            output.stdout.clear();
            self.tally
                .skip(line, Kind::Tool, format!("the output of {}", command.words.program));
        }
        let got = output_rows(0, command, &output, &request::named(&command.words));
        self.tally.compare(command_rows(line, command), got);
    }
}
