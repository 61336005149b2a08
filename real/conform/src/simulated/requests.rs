//! Sends the requests of a recording: commands of Kafka's tools, and records of clients.

use models::terms::ids::BrokerId;
use sim_cluster::state::{is_working, life};
use sim_cluster::{CALL_TIMEOUT, NotModelled, Origin, SentRecords, Ticket, ToolRequest, timed_out};
use sim_core::Span;
use sim_tools::command::ProduceResult;
use sim_tools::command::client::Produce;
use sim_tools::command::tools::{Tool, ToolCall};
use sim_tools::tools::election::ElectionResult;
use sim_tools::tools::output::ToolOutput;
use sim_tools::tools::topics::{AdminCall, TimeoutPhase};

use super::RecordedCluster;
use super::metadata_requests::{Asking, leaders_differ};
use crate::ToolOutcome;

impl RecordedCluster<'_, '_> {
    /// Starts a producer. `line` is its line in the recording, and `answer` its recorded result.
    pub(crate) fn send(
        &mut self,
        line: usize,
        produce: &Produce,
        answer: Option<ProduceResult>,
    ) -> Result<SentRecords, NotModelled> {
        self.guide_mut().recorded_partition = match answer {
            Some(ProduceResult::At(partition, _)) => Some(partition.0),
            _ => None,
        };
        let blueprint = &self.guide().blueprint;
        if let Some(partition) = produce.named_partition().and_then(|name| blueprint.partition(&name)) {
            let leader = if leaders_differ(self.world(), blueprint, partition) {
                self.guide_mut().delays.hints.leader_in_metadata(line)
            } else {
                None
            };
            self.guide_mut().asking = Some(Asking { partition, leader });
        }
        self.start_producing(produce)
    }

    /// Starts a tool. While a broker is suspended, the tool may choose that one.
    pub(crate) fn run_tool(&mut self, line: usize, call: ToolCall) -> Result<Ticket, NotModelled> {
        self.prepare_tool(&call.tool)?;
        let ticket = self.replies_mut().new_ticket();
        let world = self.world();
        let is_frozen = |id: BrokerId| life(world, id).timers.is_frozen();
        let has_suspended_broker = self.guide().blueprint.config().broker_ids().any(is_frozen);
        let outcome = if has_suspended_broker {
            self.guide_mut().delays.hints.tool_outcome(line)
        } else {
            None
        };
        match outcome {
            None | Some(ToolOutcome::Completed) => self.start_tool(ToolRequest {
                line,
                ticket,
                bootstrap: call.servers[0],
                call: Box::new(call),
            }),
            Some(ToolOutcome::ReassignmentsTimedOut) => {
                let output = timed_out(
                    self.cluster_settings().release(),
                    AdminCall::ListPartitionReassignments,
                    TimeoutPhase::ToSend,
                );
                self.end_tool(ticket, CALL_TIMEOUT, output);
            }
            Some(ToolOutcome::Killed | ToolOutcome::NoController) => {}
        }
        Ok(ticket)
    }

    /// Sends the request of a tool without the tool, to the first broker that works.
    pub(crate) fn order_at_once(&mut self, line: usize, call: &ToolCall) -> Result<Ticket, NotModelled> {
        self.prepare_tool(&call.tool)?;
        let ticket = self.replies_mut().new_ticket();
        let world = self.world();
        let first = world.config().broker_ids().find(|id| is_working(world, *id));
        let first = first.ok_or_else(|| NotModelled("no broker takes the order".to_owned()))?;
        let answer = match &call.tool {
            Tool::LeaderElection(flags) => {
                let answers = self.elect_leaders(flags.election_type, flags.partitions().as_deref());
                answers.map(|answers| match answers.first() {
                    Some((_, ElectionResult::Elected)) => "ok",
                    // PREFERRED_LEADER_NOT_AVAILABLE
                    Some((_, ElectionResult::NotAvailable)) => "80",
                    Some((_, ElectionResult::UnknownTopic | ElectionResult::UnknownPartition)) => "refused",
                    // ELECTION_NOT_NEEDED
                    Some((_, ElectionResult::NotNeeded)) | None => "84",
                })
            }
            _ => {
                let asked = Some(first);
                let output = self.apply_tool(call, Origin { line, asked }).ok();
                output.map(|output| if output.exit_code == 0 { "ok" } else { "refused" })
            }
        };
        if let Some(answer) = answer {
            self.end_tool(ticket, Span::ZERO, ToolOutput::success(vec![answer.to_owned()]));
        }
        Ok(ticket)
    }
}
