//! The output of `kafka-leader-election` for the responses of the controller.

use std::fmt;

use models::rules::ControlPlane;
use sim_core::words::joined;

use crate::ids::TopicPartition;
use crate::tools::java_hash::{InitialTable, hash_map_order, topic_partition_hash};
use crate::tools::output::ToolOutput;
use crate::tools::release::{KafkaRelease, Release};

/// `--election-type`; displayed as the tool prints it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ElectionType {
    /// Elects the first replica of the assignment, if it is in sync.
    Preferred,
    /// Elects any live replica if there is no leader, even if this loses records.
    Unclean,
}

/// The partitions that the command selects.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Scope {
    /// `--all-topic-partitions`. Brokers omit the partitions that need no election.
    AllTopicPartitions,
    /// `--topic` with `--partition`, or `--path-to-json-file`.
    Named,
}

/// The controller's response for one partition.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ElectionResult {
    /// The partition has a new leader.
    Elected,
    /// The partition has the right leader already (`ELECTION_NOT_NEEDED`).
    NotNeeded,
    /// The preferred leader is dead or not in sync (`PREFERRED_LEADER_NOT_AVAILABLE`), or no replica is alive
    /// (`ELIGIBLE_LEADERS_NOT_AVAILABLE`).
    NotAvailable,
    /// The topic does not exist.
    UnknownTopic,
    /// The partition does not exist in the topic.
    UnknownPartition,
}

impl fmt::Display for ElectionType {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            ElectionType::Preferred => "PREFERRED",
            ElectionType::Unclean => "UNCLEAN",
        })
    }
}

/// Returns the output of the tool for these responses.
pub fn leader_election(
    edition: KafkaRelease,
    election_type: ElectionType,
    scope: Scope,
    answers: &[(TopicPartition, ElectionResult)],
) -> ToolOutput {
    let reported = answers.iter().filter(|(_, answer)| is_reported(scope, *answer));
    let reported = hash_order(reported.map(|(partition, answer)| (partition, *answer)).collect());
    let (mut succeeded, mut noop, mut failed) = (Vec::new(), Vec::new(), Vec::new());
    for (partition, answer) in reported {
        match answer {
            ElectionResult::Elected => succeeded.push((partition, answer)),
            ElectionResult::NotNeeded => noop.push((partition, answer)),
            ElectionResult::NotAvailable | ElectionResult::UnknownTopic | ElectionResult::UnknownPartition => {
                failed.push((partition, answer))
            }
        }
    }
    let (succeeded, noop, failed) = (hash_order(succeeded), hash_order(noop), hash_order(failed));

    let mut stdout = Vec::new();
    if !succeeded.is_empty() {
        let partitions = names(&succeeded);
        stdout.push(format!(
            "Successfully completed leader election ({election_type}) for partitions {partitions}"
        ));
    }
    if !noop.is_empty() {
        // Kafka: `LeaderElectionCommand` up to 2.8 lists the wrong set here.
        let listed = if edition.release() <= Release::V2_8 {
            &succeeded
        } else {
            &noop
        };
        let partitions = names(listed);
        stdout.push(format!("Valid replica already elected for partitions {partitions}"));
    }
    if failed.is_empty() {
        return ToolOutput::success(stdout);
    }
    let errors: Vec<String> = failed
        .iter()
        .map(|(partition, answer)| exception(edition, election_type, partition, *answer))
        .collect();
    for ((partition, _), error) in failed.iter().zip(&errors) {
        stdout.push(format!(
            "Error completing leader election ({election_type}) for partition: {partition}: {error}"
        ));
    }
    let causes = errors.iter().map(|error| format!("\tSuppressed: {error}"));
    let summary = format!("{} replica(s) could not be elected", failed.len());
    ToolOutput::failure(stdout, exception_lines(edition, &summary, causes))
}

fn is_reported(scope: Scope, answer: ElectionResult) -> bool {
    scope == Scope::Named || answer != ElectionResult::NotNeeded
}

fn names(partitions: &[(&TopicPartition, ElectionResult)]) -> String {
    joined(partitions.iter().map(|(partition, _)| partition), ", ")
}

/// Sorts the responses like the tool, which keeps them in hash maps and hash sets.
fn hash_order(answers: Vec<(&TopicPartition, ElectionResult)>) -> Vec<(&TopicPartition, ElectionResult)> {
    hash_map_order(answers, InitialTable::Default, |(partition, _)| {
        topic_partition_hash(&partition.topic, partition.partition.0)
    })
}

/// Returns the class and the message of the exception for an error.
///
/// Recorded for the preferred replica; the rest is from Kafka's source.
fn exception(
    edition: KafkaRelease,
    election_type: ElectionType,
    partition: &TopicPartition,
    answer: ElectionResult,
) -> String {
    let (class, kraft, zookeeper) = match (answer, election_type) {
        (ElectionResult::UnknownTopic, _) => (
            "UnknownTopicOrPartitionException",
            format!("No such topic as {}", partition.topic),
            "The partition does not exist.".to_owned(),
        ),
        (ElectionResult::UnknownPartition, _) => (
            "UnknownTopicOrPartitionException",
            format!("No such partition as {partition}"),
            "The partition does not exist.".to_owned(),
        ),
        (
            ElectionResult::Elected | ElectionResult::NotNeeded | ElectionResult::NotAvailable,
            ElectionType::Preferred,
        ) => (
            "PreferredLeaderNotAvailableException",
            "The preferred leader was not available.".to_owned(),
            no_leader_under(partition, "PreferredReplicaPartitionLeaderElectionStrategy"),
        ),
        (ElectionResult::Elected | ElectionResult::NotNeeded | ElectionResult::NotAvailable, ElectionType::Unclean) => {
            (
                "EligibleLeadersNotAvailableException",
                "Eligible topic partition leaders are not available.".to_owned(),
                no_leader_under(partition, "OfflinePartitionLeaderElectionStrategy(true)"),
            )
        }
    };
    let message = match edition.control_plane() {
        ControlPlane::Kraft => kraft,
        ControlPlane::ZooKeeper => zookeeper,
    };
    format!("org.apache.kafka.common.errors.{class}: {message}")
}

fn no_leader_under(partition: &TopicPartition, strategy: &str) -> String {
    format!("Failed to elect leader for partition {partition} under strategy {strategy}")
}

/// Returns the lines of an exception. Up to 3.6 the tool does not catch the exception, later releases print it.
fn exception_lines(edition: KafkaRelease, message: &str, details: impl Iterator<Item = String>) -> Vec<String> {
    let exception = format!(
        "{}.AdminCommandFailedException: {message}",
        edition.command_exceptions()
    );
    let head = if edition.release() < Release::V3_7 {
        vec![format!("Exception in thread \"main\" {exception}")]
    } else {
        vec![message.to_owned(), exception]
    };
    head.into_iter().chain(details).collect()
}

#[cfg(test)]
mod tests {
    use super::{ElectionResult, ElectionType, Scope, leader_election};
    use crate::ids::TopicPartition;
    use crate::tools::release::KafkaRelease;

    fn answers(list: &[(u32, ElectionResult)]) -> Vec<(TopicPartition, ElectionResult)> {
        list.iter()
            .map(|(p, answer)| (TopicPartition::new("t", *p), *answer))
            .collect()
    }

    #[test]
    fn all_topic_partitions_is_silent_about_what_needs_no_election() {
        let all_well = answers(&[(0, ElectionResult::NotNeeded), (1, ElectionResult::NotNeeded)]);
        for edition in KafkaRelease::ALL {
            let output = leader_election(edition, ElectionType::Preferred, Scope::AllTopicPartitions, &all_well);
            assert_eq!((output.stdout.len(), output.exit_code), (0, 0));
        }
    }

    #[test]
    fn successes_come_first_then_no_ops_then_errors_and_exit_1() {
        let mixed = answers(&[
            (0, ElectionResult::NotAvailable),
            (1, ElectionResult::NotNeeded),
            (2, ElectionResult::Elected),
        ]);
        let output = leader_election(KafkaRelease::Kraft4_3, ElectionType::Unclean, Scope::Named, &mixed);
        assert_eq!(
            output.stdout,
            [
                "Successfully completed leader election (UNCLEAN) for partitions t-2",
                "Valid replica already elected for partitions t-1",
                "Error completing leader election (UNCLEAN) for partition: t-0: org.apache.kafka.common.errors.\
                 EligibleLeadersNotAvailableException: Eligible topic partition leaders are not available.",
            ]
        );
        assert_eq!(output.stderr[0], "1 replica(s) could not be elected");
        assert_eq!(output.exit_code, 1);
    }

    #[test]
    fn release_2_5_names_the_successes_twice() {
        let mixed = answers(&[(1, ElectionResult::NotNeeded), (2, ElectionResult::Elected)]);
        let output = leader_election(KafkaRelease::Zk2_5, ElectionType::Preferred, Scope::Named, &mixed);
        assert_eq!(output.stdout[1], "Valid replica already elected for partitions t-2");
    }
}
