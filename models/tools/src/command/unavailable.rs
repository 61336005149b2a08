//! The nodes that each admin tool needs, and its output if the controller does not respond.

use models::terms::ids::BrokerId;

use super::tools::features::FeatureVerb;
use super::tools::nodes::ClusterVerb;
use super::tools::{Tool, ToolCall};
use crate::tools::KafkaRelease;
use crate::tools::output::ToolOutput;
use crate::tools::topics::{AdminCall, Failure, Timeout, TimeoutPhase, failed};

const TIMEOUT: &str = "org.apache.kafka.common.errors.TimeoutException";

/// The part of a cluster without which a tool times out. Each includes the one before it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Needed {
    /// One of its bootstrap servers.
    Broker,
    /// The leader of the quorum, if there is a quorum.
    Controller,
    /// A controller that can write to its quorum or to ZooKeeper.
    MetadataWrite,
}

impl Needed {
    /// Returns `None` for clients, which have their own retries, and for tools that work on files.
    pub fn by(call: &ToolCall) -> Option<Self> {
        Some(match &call.tool {
            Tool::Topics(flags) if flags.describe => Self::Controller,
            Tool::Topics(flags) if !flags.list => Self::MetadataWrite,
            Tool::Configs(flags) if flags.alter => Self::MetadataWrite,
            Tool::LeaderElection(_) => Self::MetadataWrite,
            // Kafka: `--verify` clears the throttles, and all verbs but `--generate` ask the controller for the reassignments.
            Tool::ReassignPartitions(flags) if flags.execute || flags.cancel || flags.verify => Self::MetadataWrite,
            Tool::ReassignPartitions(flags) if !flags.generate => Self::Controller,
            Tool::Features(flags) if flags.verb != FeatureVerb::Describe => Self::MetadataWrite,
            Tool::Cluster(flags)
                if matches!(
                    flags.verb,
                    ClusterVerb::Unregister { .. } | ClusterVerb::UnregisterController { .. }
                ) =>
            {
                Self::MetadataWrite
            }
            Tool::MetadataQuorum(_) => Self::Controller,
            tool if tool.is_admin() || matches!(tool, Tool::Features(_)) => Self::Broker,
            _ => return None,
        })
    }
}

/// Returns the output of a tool whose request has reached a broker, but no working controller. `time_ms` is for its message.
///
/// The outputs of `kafka-topics --create` and `--describe` are recorded. The others are based on Kafka's source.
pub fn controller_timeout(release: KafkaRelease, call: &ToolCall, asked: BrokerId, time_ms: i64) -> ToolOutput {
    let timed_out = |name: &str| {
        format!("{TIMEOUT}: Call(callName={name}, deadlineMs={time_ms}) timed out at {time_ms} after 1 attempt(s)")
    };
    let (stdout, stderr) = match &call.tool {
        Tool::Topics(flags) => {
            let call = match (flags.describe, flags.create, flags.alter) {
                (true, _, _) => AdminCall::ListPartitionReassignments,
                (_, true, _) => AdminCall::CreateTopics,
                (_, _, true) => AdminCall::CreatePartitions,
                (false, false, false) => AdminCall::DeleteTopics,
            };
            let timeout = Timeout {
                call,
                waited: TimeoutPhase::ForAnswer {
                    correlation_id: 0,
                    node: asked,
                    next_allowed_try_ms: time_ms,
                },
                deadline_ms: time_ms,
                timed_out_at_ms: time_ms,
            };
            return failed(release, &Failure::TimedOut(timeout));
        }
        Tool::Configs(_) => {
            let error = crate::tools::configs::failure_line(&call.words.args.join(" "));
            (None, vec![error, "java.util.concurrent.TimeoutException".to_owned()])
        }
        Tool::LeaderElection(_) => (
            Some("Timeout waiting for election results".to_owned()),
            vec![timed_out("electLeaders")],
        ),
        Tool::ReassignPartitions(_) => {
            let error = timed_out(AdminCall::ListPartitionReassignments.name());
            (Some(format!("Error: {error}")), Vec::new())
        }
        Tool::Features(_) => (None, vec![timed_out("updateFeatures")]),
        Tool::Cluster(_) => (None, vec![timed_out("unregisterBroker")]),
        _ => (None, vec![timed_out("describeMetadataQuorum")]),
    };
    ToolOutput::failure(stdout.into_iter().collect(), stderr)
}
