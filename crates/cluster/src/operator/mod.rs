//! Kafka's admin tools: their timing, their effect on the cluster, and their output.

mod configs;
mod elections;
mod groups;
mod offsets;
mod quorum;
mod reassignments;
mod records;
mod storage;
mod topics;
mod transactions;

use models::message::Command;
use models::terms::ids::{BrokerId, TopicIndex};
use sim_core::{Action, Span};
use sim_tools::command::tools::{Tool, ToolCall};
use sim_tools::ids::{NodeId, TopicPartition};
use sim_tools::tools::topics::{AdminCall, Failure, Timeout, Waited, failed};
use sim_tools::tools::{KafkaRelease, ToolOutput};

use super::Cluster;
use super::driver::{Guide, Settings, Work};
use super::execute::Origin;
use super::execute::{NotModelled, Reply, Ticket};
use super::outside::is_internal;
use super::state::{has_controller, has_lost_zookeeper, is_working};
use super::view::controlled;

pub(super) use quorum::QuorumFetches;

pub(crate) use configs::{FLUSH, check as check_settings};
pub(crate) use topics::Undone;

/// The time from the start of a tool to its request.
const TOOL_START: Span = Span::from_ms(600);
/// `default.api.timeout.ms` of the admin client.
pub const CALL_TIMEOUT: Span = Span::from_s(60);
/// The time in an error message, in milliseconds since 1970. Only its form matters.
pub(super) const SOME_TIME: i64 = 1_600_000_000_000;

/// A command of a tool that runs.
#[derive(Clone, Debug)]
pub struct Order {
    /// The line of the command in its recording.
    pub line: usize,
    /// The ticket of its response.
    pub ticket: Ticket,
    /// The broker behind `--bootstrap-server`, or the controller behind `--bootstrap-controller`.
    pub bootstrap: NodeId,
    pub call: Box<ToolCall>,
}

impl<'c, G: Guide<'c>> Cluster<'c, G> {
    /// Returns the ticket of a new request.
    pub fn ticket(&mut self) -> Ticket {
        self.replies.push(None);
        Ticket(self.replies.len() - 1)
    }

    /// Starts a tool. Its request reaches the cluster a little later.
    pub fn start_tool(&mut self, order: Order) {
        let start = self
            .guide
            .tool_start()
            .map_or(TOOL_START, |start| start.min(TOOL_START));
        self.schedule(start, Work::Order(order));
    }

    /// Makes room for what a tool creates.
    ///
    /// # Errors
    /// If the model cannot execute the tool.
    pub fn prepare_tool(&mut self, tool: &Tool) -> Result<(), NotModelled> {
        match tool {
            Tool::Topics(flags) => self.room_for_topics(flags),
            Tool::Configs(flags) => configs::check_flags(flags),
            Tool::MetadataQuorum(_) if !self.timed.world.config().has_quorum() => Err(NotModelled(
                "kafka-metadata-quorum is not modelled with one controller: a scenario with three controllers has a quorum"
                    .to_owned(),
            )),
            _ => Ok(()),
        }
    }

    /// Executes a tool when its request reaches the cluster. A broker that is down or suspended never responds.
    pub(crate) fn execute_order(&mut self, order: &Order) {
        let (world, asked, tool) = (&self.timed.world, order.bootstrap, &order.call.tool);
        let is_broker = world.config().broker_ids().any(|id| id == asked);
        // With `--bootstrap-controller`, settings can be changed while no broker runs.
        let is_served = match is_broker {
            true => is_working(world, asked),
            false => matches!(tool, Tool::Configs(flags) if flags.alter) && has_controller(world),
        };
        if !is_served {
            return;
        }
        if let Some(output) = self.timeout(order, asked) {
            return self.schedule(CALL_TIMEOUT, Work::Reply(order.ticket, Reply::Tool(output)));
        }
        let waits = matches!(tool, Tool::Configs(flags) if self.waits_for_broker(flags));
        let origin = Origin {
            line: order.line,
            asked: Some(asked),
        };
        let Ok(output) = self.apply_tool(&order.call, origin) else {
            return;
        };
        if waits {
            return self.schedule(CALL_TIMEOUT, Work::Reply(order.ticket, Reply::Tool(output)));
        }
        let output = self.with_warnings(order, asked, output);
        self.replies[order.ticket.0] = Some(Reply::Tool(output));
    }

    /// Sends an order that changes settings. The output of the tool does not depend on the response.
    fn apply_setting(&mut self, command: Command) {
        use models::terms::ids::Node;
        match self.patience.settings {
            Settings::Committed => {
                self.order(command);
            }
            Settings::Sent => {
                self.perform(&Action::Command(Node::Controller, command));
            }
        }
    }

    /// Returns the output of a command that times out, because a broker does not reach ZooKeeper or a controller.
    fn timeout(&mut self, order: &Order, asked: BrokerId) -> Option<ToolOutput> {
        let sent = Waited::ForAnswer {
            correlation_id: 0,
            node: asked,
            next_allowed_try_ms: SOME_TIME,
        };
        let Tool::Topics(flags) = &order.call.tool else {
            return None;
        };
        let (call, waited) = if flags.describe && has_lost_zookeeper(&self.timed.world, asked) {
            // The tool also asks the controller for reassignments, and prints that error first.
            match self.guide.finds_no_controller(order.line) {
                true => (AdminCall::ListPartitionReassignments, Waited::ForNode),
                false => (AdminCall::DescribeConfigs, sent),
            }
        } else if has_controller(&self.timed.world) {
            return None;
        } else if flags.describe {
            (AdminCall::ListPartitionReassignments, sent)
        } else if flags.create {
            (AdminCall::CreateTopics, sent)
        } else {
            return None;
        };
        let mut output = timed_out(self.edition, call, waited);
        if matches!(waited, Waited::ForAnswer { .. }) {
            let warnings = self.guide.connection_warnings(&self.timed, order.line, asked);
            output.stderr.splice(0..0, warnings);
        }
        Some(output)
    }

    /// Adds warnings to a table. Its tool may try any broker that `asked` considers alive.
    fn with_warnings(&mut self, order: &Order, asked: BrokerId, mut output: ToolOutput) -> ToolOutput {
        let reads = match &order.call.tool {
            Tool::Topics(flags) => flags.describe || flags.list,
            Tool::MetadataQuorum(_) => order.call.words.has("describe"),
            tool => matches!(tool, Tool::GetOffsets(_)),
        };
        if reads && output.exit_code == 0 {
            output
                .stderr
                .extend(self.guide.connection_warnings(&self.timed, order.line, asked));
        }
        output
    }

    /// Returns true if the topic exists.
    pub(crate) fn has_topic(&self, name: &str) -> bool {
        let index = sim_formats::names::topic(self.timed.world.config(), name);
        index.is_some_and(|index| controlled(&self.timed.world).topic(index).is_some())
    }

    /// Returns the names of all topics that exist.
    pub(super) fn topic_names(&self) -> impl Iterator<Item = String> {
        let (cluster, topics) = (controlled(&self.timed.world), &self.timed.world.config().topics);
        let existing = (0..)
            .zip(topics)
            .filter(|(at, _)| cluster.topic(TopicIndex(*at)).is_some());
        existing.map(|(_, topic)| topic.name.clone())
    }

    /// Returns the partitions of a topic that exist.
    pub(super) fn partitions_of_topic(&self, topic: &str) -> Vec<TopicPartition> {
        let numbers = 0..self.partition_count(topic);
        numbers.map(|number| TopicPartition::new(topic, number)).collect()
    }

    /// Returns the number of partitions of a topic.
    pub fn partition_count(&self, topic: &str) -> u32 {
        let config = self.timed.world.config();
        let all = sim_formats::names::topic(config, topic)
            .into_iter()
            .flat_map(|topic| config.partitions_of(topic));
        let cluster = controlled(&self.timed.world);
        all.filter(|partition| cluster.partition(*partition).is_some()).count() as u32
    }
}

/// Returns the output of a tool that reaches no broker.
pub(super) fn unanswered(edition: KafkaRelease, call: &ToolCall) -> ToolOutput {
    match &call.tool {
        Tool::Topics(flags) if flags.create => timed_out(edition, AdminCall::CreateTopics, Waited::ForNode),
        // Kafka: all other verbs list the topics first.
        Tool::Topics(_) => timed_out(edition, AdminCall::ListTopics, Waited::ForNode),
        _ => {
            let program = &call.words.program;
            let error = format!("{program} gets no response: the broker does not run, or waits for others");
            ToolOutput::failure(Vec::new(), vec![error])
        }
    }
}

/// Returns the output of `kafka-topics` for a call without a response.
pub fn timed_out(edition: KafkaRelease, call: AdminCall, waited: Waited) -> ToolOutput {
    let timeout = Timeout {
        call,
        waited,
        deadline_ms: SOME_TIME,
        timed_out_at_ms: SOME_TIME,
    };
    failed(edition, &Failure::TimedOut(timeout))
}
