//! The output of `kafka-topics` if the cluster does not respond.

use models::terms::ids::BrokerId;

use crate::tools::output::ToolOutput;
use crate::tools::release::{KafkaRelease, Release};

/// A call to the cluster that got no response within 60 s.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Timeout {
    pub call: AdminCall,
    /// The state of the call at the timeout.
    pub waited: TimeoutPhase,
    /// The deadline of the call, in milliseconds since 1970.
    pub deadline_ms: i64,
    /// The time of the timeout, in milliseconds since 1970.
    pub timed_out_at_ms: i64,
}

/// Calls of the admin client that `kafka-topics` makes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum AdminCall {
    /// `createTopics`
    CreateTopics,
    /// `createPartitions`
    CreatePartitions,
    /// `deleteTopics`
    DeleteTopics,
    /// `listTopics`
    ListTopics,
    /// `describeTopics`
    DescribeTopics,
    /// `describeConfigs`
    DescribeConfigs,
    /// `listPartitionReassignments`, to which the controller responds.
    ListPartitionReassignments,
}

/// The state of a call at its timeout.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum TimeoutPhase {
    /// The request was sent, and the response is missing.
    ForAnswer {
        /// Correlation id of the request.
        correlation_id: u32,
        /// The broker that got the request.
        node: BrokerId,
        /// The earliest time of a retry, in milliseconds since 1970. 2.5 does not print it.
        next_allowed_try_ms: i64,
    },
    /// No connection was ready to send the request.
    ToSend,
    /// No broker was available for the request.
    ForNode,
}

/// Returns the warning on stderr about a broker that refuses connections. The number of such lines depends on the timing.
pub fn connection_warning(node: BrokerId, address: &str) -> String {
    format!(
        "WARN [AdminClient clientId=adminclient-1] Connection to node {node} ({address}) could not be established. Node \
         may not be available. (org.apache.kafka.clients.NetworkClient)"
    )
}

pub(super) const EXECUTION: &str = "java.util.concurrent.ExecutionException";
const TIMEOUT: &str = "org.apache.kafka.common.errors.TimeoutException";
const DISCONNECT: &str = "org.apache.kafka.common.errors.DisconnectException";

/// Returns the output of the tool after a timeout.
pub(super) fn timed_out(edition: KafkaRelease, timeout: &Timeout) -> ToolOutput {
    let message = timeout_message(edition, timeout);
    let thrown = format!("{TIMEOUT}: {message}");
    let cause = timeout_cause(edition, timeout).map(|cause| format!("Caused by: {cause}"));
    match (timeout.call, edition.release()) {
        (call, Release::V2_5) if call != AdminCall::ListPartitionReassignments => {
            let causes = [format!("Caused by: {thrown}")].into_iter().chain(cause).collect();
            logged(edition, &thrown, &format!("{EXECUTION}: {thrown}"), causes)
        }
        (AdminCall::ListPartitionReassignments, release) if release != Release::V2_5 => {
            let wrapped = format!("{EXECUTION}: {thrown}");
            let causes = [
                format!("Caused by: {wrapped}"),
                "\t... 4 more".to_owned(),
                format!("Caused by: {thrown}"),
            ];
            let causes = causes.into_iter().chain(cause).collect();
            logged(
                edition,
                &wrapped,
                &format!("java.lang.RuntimeException: {wrapped}"),
                causes,
            )
        }
        _ => logged(edition, &message, &thrown, cause.into_iter().collect()),
    }
}

fn timeout_message(edition: KafkaRelease, timeout: &Timeout) -> String {
    let Timeout {
        call,
        waited,
        deadline_ms,
        timed_out_at_ms,
    } = timeout;
    let call = call.name();
    match (edition.release(), waited) {
        (Release::V2_5, TimeoutPhase::ForAnswer { .. } | TimeoutPhase::ToSend | TimeoutPhase::ForNode) => {
            format!("Call(callName={call}, deadlineMs={deadline_ms}) timed out at {timed_out_at_ms} after 1 attempt(s)")
        }
        (
            _,
            TimeoutPhase::ForAnswer {
                next_allowed_try_ms, ..
            },
        ) => format!(
            "Call(callName={call}, deadlineMs={deadline_ms}, tries=1, nextAllowedTryMs={next_allowed_try_ms}) timed out \
             at {timed_out_at_ms} after 1 attempt(s)"
        ),
        (_, TimeoutPhase::ToSend) => format!("{WAITING_TO_SEND} Call: {call}"),
        (_, TimeoutPhase::ForNode) => format!("{WAITING_FOR_NODE} Call: {call}"),
    }
}

const WAITING_TO_SEND: &str = "Timed out waiting to send the call.";
const WAITING_FOR_NODE: &str = "Timed out waiting for a node assignment.";

fn timeout_cause(edition: KafkaRelease, timeout: &Timeout) -> Option<String> {
    match (edition.release(), timeout.waited) {
        (
            _,
            TimeoutPhase::ForAnswer {
                correlation_id, node, ..
            },
        ) => Some(format!(
            "{DISCONNECT}: Cancelled {} request with correlation id {correlation_id} due to node {node} being \
             disconnected",
            timeout.call.name()
        )),
        (Release::V2_5, TimeoutPhase::ToSend) => Some(format!("{TIMEOUT}: {WAITING_TO_SEND}")),
        (Release::V2_5, TimeoutPhase::ForNode) => Some(format!("{TIMEOUT}: {WAITING_FOR_NODE}")),
        (_, TimeoutPhase::ToSend | TimeoutPhase::ForNode) => None,
    }
}

impl AdminCall {
    /// All calls.
    pub const ALL: [AdminCall; 7] = [
        AdminCall::CreateTopics,
        AdminCall::CreatePartitions,
        AdminCall::DeleteTopics,
        AdminCall::ListTopics,
        AdminCall::DescribeTopics,
        AdminCall::DescribeConfigs,
        AdminCall::ListPartitionReassignments,
    ];

    /// Returns the name of the call in Kafka's client.
    pub const fn name(self) -> &'static str {
        match self {
            AdminCall::CreateTopics => "createTopics",
            AdminCall::CreatePartitions => "createPartitions",
            AdminCall::DeleteTopics => "deleteTopics",
            AdminCall::ListTopics => "listTopics",
            AdminCall::DescribeTopics => "describeTopics",
            AdminCall::DescribeConfigs => "describeConfigs",
            AdminCall::ListPartitionReassignments => "listPartitionReassignments",
        }
    }
}

/// Returns the output of a failure: a message on stdout, and the exception with its causes in the log on stderr.
pub(super) fn logged(edition: KafkaRelease, message: &str, exception: &str, causes: Vec<String>) -> ToolOutput {
    let logger = if edition.release() < Release::V3_7 {
        "kafka.admin.TopicCommand$"
    } else {
        "org.apache.kafka.tools.TopicCommand"
    };
    let mut stderr = vec![format!("ERROR {exception}")];
    stderr.extend(causes);
    stderr.push(format!(" ({logger})"));
    ToolOutput::failure(vec![format!("Error while executing topic command : {message}")], stderr)
}
