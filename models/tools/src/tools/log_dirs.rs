//! The output of `kafka-log-dirs`, and of moves between log directories. Seen on 3.7.2 and 4.4.0.

use models::terms::ids::BrokerId;
use serde_json::json;

use super::output::{ToolOutput, comma_list};
use super::release::{KafkaRelease, Release};
use crate::ids::TopicPartition;

/// A replica with the size of its log in bytes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReplicaSize {
    pub partition: TopicPartition,
    pub size: u64,
    /// The number of offsets that the copy of a move lacks. `None` for the current log.
    pub future_lag: Option<u64>,
}

/// A log directory with its replicas.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Directory {
    pub path: String,
    pub replicas: Vec<ReplicaSize>,
    pub is_offline: bool,
}

impl Directory {
    /// Returns an empty directory.
    pub fn new(path: String) -> Self {
        Self {
            path,
            replicas: Vec::new(),
            is_offline: false,
        }
    }
}

/// Returns the output of `--describe`.
pub fn describe(brokers: &[(BrokerId, Vec<Directory>)]) -> ToolOutput {
    let replica = |one: &ReplicaSize| {
        let partition = one.partition.to_string();
        let (lag, is_future) = (one.future_lag.unwrap_or(0), one.future_lag.is_some());
        json!({"partition": partition, "size": one.size, "offsetLag": lag, "isFuture": is_future})
    };
    let directory = |one: &Directory| {
        let replicas: Vec<_> = one.replicas.iter().map(replica).collect();
        let error = one
            .is_offline
            .then_some("org.apache.kafka.common.errors.KafkaStorageException");
        json!({"partitions": replicas, "error": error, "logDir": one.path})
    };
    let broker = |(id, directories): &(BrokerId, Vec<Directory>)| {
        let directories: Vec<_> = directories.iter().map(directory).collect();
        json!({"broker": id.0, "logDirs": directories})
    };
    let all: Vec<_> = brokers.iter().map(broker).collect();
    let ids: Vec<BrokerId> = brokers.iter().map(|(id, _)| *id).collect();
    ToolOutput::success(vec![
        "Querying brokers for log directories information".to_owned(),
        format!("Received log directory information from brokers {}", comma_list(&ids)),
        json!({"brokers": all, "version": 1}).to_string(),
    ])
}

/// Returns the output for brokers that do not exist.
pub fn unknown_brokers(unknown: &[BrokerId], known: &[BrokerId]) -> ToolOutput {
    let line = format!(
        "ERROR: The given brokers do not exist from --broker-list: {}. Current existent brokers: {}",
        comma_list(unknown),
        comma_list(known)
    );
    ToolOutput::success(vec![line])
}

/// Returns the line of `kafka-reassign-partitions --execute` about a replica that moves to another directory.
pub fn moved(edition: KafkaRelease, partition: &TopicPartition, broker: BrokerId, path: &str) -> String {
    if edition.release() >= Release::V4_0 {
        format!("Successfully started moving log directory to {path} for replica {partition} with broker {broker} ")
    } else {
        format!("Successfully started log directory move for: {partition}-{broker}")
    }
}

/// Returns the lines about a replica whose new directory does not exist.
pub fn not_moved(edition: KafkaRelease, partition: &TopicPartition, broker: BrokerId) -> [String; 4] {
    let package = edition.command_exceptions();
    let cause = "org.apache.kafka.common.errors.LogDirNotFoundException: The user-specified log directory is not found in the \
                 broker config.";
    [
        format!("Error: Failed to alter dir for {partition}-{broker}"),
        format!("{package}.AdminCommandFailedException: Failed to alter dir for {partition}-{broker}"),
        format!("Caused by: java.util.concurrent.ExecutionException: {cause}"),
        format!("Caused by: {cause}"),
    ]
}

/// Returns the line of `--verify` about a move. `found` is the present directory of the replica, unless it is offline, and
/// `future` is the target of its copy. From Kafka's source, `ReassignPartitionsCommand.replicaMoveStatesToString`.
pub fn move_status(
    (partition, broker, wanted): &(TopicPartition, BrokerId, String),
    found: Option<&str>,
    future: Option<&str>,
) -> String {
    let wanted = wanted.trim_end_matches('/');
    match (found, future) {
        (None, _) => format!("Partition {partition} cannot be found in any live log directory on broker {broker}."),
        (Some(_), Some(future)) if future == wanted => {
            format!("Reassignment of replica {partition}-{broker} is still in progress.")
        }
        (Some(_), Some(future)) => {
            format!("Partition {partition} on broker {broker} is being moved to log dir {future} instead of {wanted}.")
        }
        (Some(found), None) if found == wanted => {
            format!("Reassignment of replica {partition}-{broker} completed successfully.")
        }
        (Some(found), None) => {
            format!("Partition {partition} on broker {broker} is not being moved from log dir {found} to {wanted}.")
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn prints_what_kafka_4_4_printed() {
        let mut directory = Directory::new("/b".to_owned());
        directory.replicas.push(ReplicaSize {
            partition: TopicPartition::new("t", 1),
            size: 105,
            future_lag: None,
        });
        let output = describe(&[(BrokerId(1), vec![directory])]);
        let line = r#"{"brokers":[{"broker":1,"logDirs":[{"partitions":[{"partition":"t-1","size":105,"offsetLag":0,"isFuture":false}],"error":null,"logDir":"/b"}]}],"version":1}"#;
        assert_eq!(output.stdout[2], line);
    }
}
