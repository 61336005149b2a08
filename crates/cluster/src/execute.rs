//! Executes commands. Scripts, the shell, recordings and plans all come to the match in [`Cluster::apply`].

use models::message::Code;
use models::terms::ids::BrokerId;
use sim_core::Span;
use sim_tools::command::client::ClientCommand;
use sim_tools::command::tools::{Tool, ToolCall};
use sim_tools::command::{Command, ProduceResult};
use sim_tools::tools::records::renamed_flags;
use sim_tools::tools::{ToolOutput, features};

use super::applications::problem;
use super::driver::{Goal, Guide};
use super::operator::{Order, unanswered};
use super::view::live;
use super::{Cluster, state, view};

/// The maximum time for which a tool runs.
const TOOL_PATIENCE: Span = Span::from_s(90);

/// The reason why the simulator cannot do or show something, as one sentence.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NotModelled(pub String);

/// A submitted request. Its response may be pending.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Ticket(pub usize);

/// The response to a request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Reply {
    Tool(ToolOutput),
    /// The result for one record.
    Produced(ProduceResult),
}

/// The reason why a command has no output.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum NoOutput {
    /// The simulator cannot execute it.
    Refused(NotModelled),
    /// The cluster responds with an error for which the tool has no message.
    Failed(Code),
    /// No response arrives in time.
    Unanswered,
}

impl From<NotModelled> for NoOutput {
    fn from(why: NotModelled) -> Self {
        Self::Refused(why)
    }
}

/// The result of a command.
pub(crate) type Executed = Result<ToolOutput, NoOutput>;

/// The way of a command to the cluster. The default is a command of a script, which reaches the controller at once.
#[derive(Clone, Copy, Debug, Default)]
pub struct Origin {
    /// The line of the command in its recording.
    pub line: usize,
    /// The broker that the tool asks.
    pub asked: Option<BrokerId>,
}

impl<'c, G: Guide<'c>> Cluster<'c, G> {
    /// Executes a command, and returns its output. Time passes while a tool runs; a fault takes no time.
    ///
    /// # Errors
    /// If the command is not modelled, or not possible now.
    pub fn execute(&mut self, command: &Command) -> Result<ToolOutput, NotModelled> {
        let output = self.response(command)?;
        Ok(match (output, command) {
            (None, Command::Tool(call)) => unanswered(self.edition, call),
            (output, _) => output.unwrap_or_default(),
        })
    }

    /// Executes a command line, such as `kafka-topics.sh --list`, and returns the output of the tool. Each further line is a
    /// file that the command reads: `plan.json: {"partitions": ...}`.
    ///
    /// The broker behind `--bootstrap-server node-2:9092` is broker 2. `localhost`, or no address, means the first broker that
    /// responds. Returns `None` if the tool gets no response.
    ///
    /// # Errors
    /// If the command is not modelled.
    pub fn submit(&mut self, command: &str) -> Result<Option<ToolOutput>, NotModelled> {
        self.response(&command.parse().map_err(NotModelled)?)
    }

    /// Executes a command as a person starts it. Returns `None` if a tool gets no response.
    pub fn response(&mut self, command: &Command) -> Result<Option<ToolOutput>, NotModelled> {
        if let Command::Tool(call) = command {
            call.ignored.iter().for_each(|flag| self.jobs.note_ignored(flag));
            if call.tool.is_admin() {
                return self.ask(call);
            }
        }
        match self.apply(command, Origin::default()) {
            Ok(output) => Ok(Some(output)),
            Err(NoOutput::Refused(why)) => Err(why),
            Err(NoOutput::Failed(_) | NoOutput::Unanswered) => Ok(None),
        }
    }

    /// Starts a tool, and waits for its response.
    fn ask(&mut self, call: &ToolCall) -> Result<Option<ToolOutput>, NotModelled> {
        let bootstrap = self.bootstrap(call)?;
        self.prepare_tool(&call.tool)?;
        let ticket = self.ticket();
        self.start_tool(Order {
            line: 0,
            ticket,
            bootstrap,
            call: Box::new(call.clone()),
        });
        self.run(self.timed.now() + TOOL_PATIENCE, &Goal::Replied(ticket));
        Ok(match self.reply(ticket) {
            Some(Reply::Tool(output)) => Some(output.clone()),
            _ => None,
        })
    }

    /// Returns the first server of a tool that responds, or else its first server.
    fn bootstrap(&self, call: &ToolCall) -> Result<BrokerId, NotModelled> {
        let world = &self.timed.world;
        let all: Vec<BrokerId> = world.config().broker_ids().collect();
        let servers = match &call.servers[..] {
            [first, ..] if !all.contains(first) && call.bootstrap.starts_with("node-") => {
                return Err(NotModelled(format!("there is no broker {first}")));
            }
            [_, ..] if call.servers.iter().all(|id| all.contains(id)) => &call.servers,
            _ => &all,
        };
        let working = servers.iter().find(|id| state::is_working(world, **id));
        let first = working.or(servers.first()).copied();
        first.ok_or_else(|| NotModelled("the cluster has no broker".to_owned()))
    }

    /// Executes a command now.
    pub(crate) fn apply(&mut self, command: &Command, origin: Origin) -> Executed {
        Ok(match command {
            Command::Tool(call) => return self.apply_tool(call, origin),
            Command::Process(command) => self.change_processes(command)?,
            Command::Ls(ls) => self.ls(ls)?,
            Command::Inspect(inspect) => self.inspect(&inspect.target)?,
            Command::Wait(span) => self.sleep(*span),
            Command::Client(ClientCommand::Produce(produce)) => self.produce_batches(produce)?,
            Command::Client(ClientCommand::Consume(partition, isolation)) => {
                self.print_partition(partition, *isolation)?
            }
            Command::Client(ClientCommand::Join {
                name,
                topics,
                properties,
            }) => self.join_group(name, topics, properties)?,
            Command::Client(ClientCommand::Change(change, name)) => self.signal(name, *change),
            Command::Client(ClientCommand::Jobs) => self.list_jobs(),
            Command::Client(ClientCommand::Poll(name, count)) => match self.limit_consumer(name, *count) {
                true => ToolOutput::default(),
                false => return Err(NotModelled(format!("no consumer is called {name}")).into()),
            },
            Command::Client(ClientCommand::Begin(client)) => problem(client, self.begin_transaction(client)),
            Command::Client(ClientCommand::Transact(client, does, set)) => {
                problem(client, self.transact(client, does, set)?)
            }
        })
    }

    /// Executes a tool when its request reaches the cluster.
    pub fn apply_tool(&mut self, call: &ToolCall, origin: Origin) -> Executed {
        let first = || live(view::controlled(&self.timed.world)).next();
        let asked = origin.asked.or_else(first).unwrap_or_default();
        let mut output = match &call.tool {
            Tool::Topics(flags) => self.topics(flags, origin.line, asked)?,
            Tool::Configs(flags) => self.configs(flags, &call.words.args.join(" "), asked)?,
            Tool::LeaderElection(flags) => self.leader_election(flags)?,
            Tool::ReassignPartitions(flags) => self.reassign_partitions(flags, origin),
            Tool::DeleteRecords(flags) => self.delete_records(flags),
            Tool::GetOffsets(flags) => self.get_offsets(flags),
            Tool::ConsumerGroups(flags) => self.consumer_groups(flags)?,
            Tool::Transactions(flags) => self.transactions_tool(&flags.verb)?,
            Tool::ConsoleProducer(flags) => self.console_producer(flags, call.words.lines())?,
            Tool::ConsoleConsumer(flags) => self.console_consumer(flags, call.words.is_background)?,
            Tool::VerifiableProducer(flags) => self.verifiable_producer(flags)?,
            Tool::VerifiableConsumer(flags) => self.verifiable_consumer(flags, call.words.is_background)?,
            Tool::LogDirs(flags) => self.describe_log_dirs(&flags.broker_list, &flags.topic_list),
            Tool::MetadataQuorum(flags) => self.metadata_quorum(flags, &call.bootstrap)?,
            Tool::Features(_) => features::describe(self.edition, self.metadata_offset()),
            Tool::Storage(flags) => self.storage(&flags.verb),
            Tool::DumpLog(flags) => self.dump_log(flags)?,
            Tool::Help(text) => ToolOutput::success(text.lines().map(str::to_owned).collect()),
        };
        let renamed = renamed_flags(self.edition, &call.words.program, |flag| call.words.has(flag));
        output.stdout.splice(0..0, renamed);
        Ok(output)
    }
}
