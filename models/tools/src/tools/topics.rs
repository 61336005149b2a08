//! The output of `kafka-topics` without its tables: create, alter, delete, list, and all errors.

mod timeout;

use models::rules::ControlPlane;

use crate::tools::output::ToolOutput;
use crate::tools::release::{KafkaRelease, Release};

pub use timeout::{AdminCall, Timeout, TimeoutPhase, connection_warning};
use timeout::{EXECUTION, logged, timed_out};

/// Reasons why a command had no effect.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Failure {
    /// The tool or the cluster refuses.
    Refused(TopicRefusal),
    /// The cluster did not respond.
    TimedOut(Timeout),
}

/// An error in a command. Messages that were not recorded are from Kafka's source.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum TopicRefusal {
    /// Create: the topic exists.
    AlreadyExists {
        /// Its name.
        topic: String,
    },
    /// Create: names that differ only in `.` and `_` share their metrics. Not recorded.
    Collides {
        /// The requested name.
        topic: String,
        /// The existing name.
        existing: String,
    },
    /// Create: more replicas than brokers.
    TooFewBrokers {
        /// Requested number of replicas.
        replication_factor: u32,
        /// Number of registered brokers.
        brokers: u32,
    },
    /// Create, with KRaft: all brokers are fenced. Not recorded.
    AllBrokersFenced {
        /// Requested number of replicas.
        replication_factor: u32,
    },
    /// Create, with KRaft: no replica in the assignment of a partition can lead. Not recorded.
    AllReplicasDown {
        /// The first such partition.
        partition: u32,
    },
    /// Create: the replication factor is not from 1 to 32767. Not recorded.
    ReplicationFactorOutOfRange,
    /// Create: the assignment names a broker whose registration was removed.
    Unregistered {
        /// The id of the broker.
        broker: u32,
    },
    /// Create: no partitions. Not recorded.
    NoPartitions,
    /// Create: a setting has a value that Kafka refuses.
    WrongSetting {
        /// The message of the exception.
        message: String,
    },
    /// Alter: the topic has the requested number of partitions already (not recorded), or more.
    NotAnIncrease {
        /// Its name.
        topic: String,
        /// Current number of partitions.
        current: u32,
        /// Requested number of partitions.
        requested: u32,
    },
    /// Alter, only with ZooKeeper: a reassignment is in progress. Not recorded.
    ReassignmentInProgress {
        /// Name of the topic.
        topic: String,
    },
    /// Alter, delete, describe: the topic does not exist.
    DoesNotExist {
        /// The requested name.
        topic: String,
    },
}

impl TopicRefusal {
    /// Returns the message of its exception.
    pub fn message(&self, edition: KafkaRelease) -> String {
        exception(edition, self).2
    }
}

/// Returns the output of `--create`.
pub fn create(edition: KafkaRelease, topic: &str, result: Result<(), Failure>) -> ToolOutput {
    let mut output = match result {
        Ok(()) => ToolOutput::success(vec![format!("Created topic {topic}.")]),
        Err(failure) => failed(edition, &failure),
    };
    if topic.contains(['.', '_']) {
        output.stdout.insert(0, COLLISION_WARNING.to_owned());
    }
    output
}

/// Returns the output of `--alter --partitions` and of `--delete`. The output is empty on success.
pub fn change(edition: KafkaRelease, result: Result<(), Failure>) -> ToolOutput {
    match result {
        Ok(()) => ToolOutput::default(),
        Err(failure) => failed(edition, &failure),
    }
}

/// Returns the output of `--list`: the names in order, or an empty line if there are no topics.
pub fn list(names: &[String]) -> ToolOutput {
    let mut lines = names.to_vec();
    lines.sort();
    if lines.is_empty() {
        lines.push(String::new());
    }
    ToolOutput::success(lines)
}

/// Returns the output of `--describe --topic` for a topic that does not exist. 2.5 prints nothing (from Kafka's source).
pub fn describe_unknown(edition: KafkaRelease, topic: &str) -> ToolOutput {
    if edition.release() == Release::V2_5 {
        return ToolOutput::default();
    }
    let topic = topic.to_owned();
    failed(edition, &Failure::Refused(TopicRefusal::DoesNotExist { topic }))
}

/// Returns the output of any command of `kafka-topics` that fails.
pub fn failed(edition: KafkaRelease, failure: &Failure) -> ToolOutput {
    match failure {
        Failure::Refused(refusal) => refused(edition, refusal),
        Failure::TimedOut(timeout) => timed_out(edition, timeout),
    }
}

const COLLISION_WARNING: &str = "WARNING: Due to limitations in metric names, topics with a period ('.') or underscore \
                                 ('_') could collide. To avoid issues it is best to use either, but not both.";

/// The component that found the error: the tool before its request, or the cluster.
#[derive(Clone, Copy)]
enum FoundBy {
    Tool,
    Cluster,
}

fn refused(edition: KafkaRelease, refusal: &TopicRefusal) -> ToolOutput {
    let (found_by, class, message) = exception(edition, refusal);
    match (edition.release(), found_by) {
        // Kafka: the tool of 2.5 prints the exception that its client wraps around errors of the cluster. From Kafka's
        // source, not recorded.
        (Release::V2_5, FoundBy::Cluster) => {
            let wrapped = format!("{class}: {message}");
            let causes = vec![format!("Caused by: {wrapped}")];
            logged(edition, &wrapped, &format!("{EXECUTION}: {wrapped}"), causes)
        }
        (_, FoundBy::Tool | FoundBy::Cluster) => logged(edition, &message, &format!("{class}: {message}"), Vec::new()),
    }
}

fn exception(edition: KafkaRelease, refusal: &TopicRefusal) -> (FoundBy, String, String) {
    let by_tool = |message: String| (FoundBy::Tool, "java.lang.IllegalArgumentException".to_owned(), message);
    let by_cluster = |class: &str, message| {
        let class = format!("org.apache.kafka.common.errors.{class}");
        (FoundBy::Cluster, class, message)
    };
    match refusal {
        TopicRefusal::AlreadyExists { topic } if edition.release() == Release::V2_5 => {
            by_tool(format!("Topic {topic} already exists"))
        }
        TopicRefusal::AlreadyExists { topic } => {
            by_cluster("TopicExistsException", format!("Topic '{topic}' already exists."))
        }
        TopicRefusal::Collides { topic, existing } => {
            let topics = match edition.control_plane() {
                ControlPlane::Kraft => "topic",
                ControlPlane::ZooKeeper => "topics",
            };
            let message = format!("Topic '{topic}' collides with existing {topics}: {existing}");
            by_cluster("InvalidTopicException", message)
        }
        TopicRefusal::TooFewBrokers {
            replication_factor,
            brokers,
        } => {
            let message = too_few_brokers(edition, *replication_factor, *brokers);
            by_cluster("InvalidReplicationFactorException", message)
        }
        TopicRefusal::AllBrokersFenced { replication_factor } => {
            let cordoned = if edition.release() >= Release::V4_3 {
                ", or have all their log directories cordoned"
            } else {
                ""
            };
            let message = format!(
                "Unable to replicate the partition {replication_factor} time(s): All brokers are currently fenced{cordoned}."
            );
            by_cluster("InvalidReplicationFactorException", message)
        }
        TopicRefusal::AllReplicasDown { partition } => {
            let message = format!(
                "All brokers specified in the manual partition assignment for partition {partition} are fenced or in \
                 controlled shutdown."
            );
            by_cluster("InvalidReplicaAssignmentException", message)
        }
        TopicRefusal::ReplicationFactorOutOfRange => {
            by_tool("The replication factor must be between 1 and 32767 inclusive".to_owned())
        }
        TopicRefusal::WrongSetting { message } => by_cluster("InvalidConfigurationException", message.clone()),
        TopicRefusal::Unregistered { broker } => by_cluster(
            "InvalidReplicaAssignmentException",
            format!("The manual partition assignment includes broker {broker}, but no such broker is registered."),
        ),
        TopicRefusal::NoPartitions => by_tool("The partitions must be greater than 0".to_owned()),
        TopicRefusal::NotAnIncrease {
            topic,
            current,
            requested,
        } => by_cluster(
            "InvalidPartitionsException",
            not_an_increase(edition, topic, *current, *requested),
        ),
        TopicRefusal::ReassignmentInProgress { topic } => {
            let message = format!("A partition reassignment is in progress for the topic '{topic}'.");
            by_cluster("ReassignmentInProgressException", message)
        }
        TopicRefusal::DoesNotExist { topic } => by_tool(does_not_exist(edition, topic)),
    }
}

fn too_few_brokers(edition: KafkaRelease, replication_factor: u32, brokers: u32) -> String {
    let cordoned = match (edition.control_plane(), edition.release()) {
        (ControlPlane::ZooKeeper, _) => {
            return format!("Replication factor: {replication_factor} larger than available brokers: {brokers}.");
        }
        (ControlPlane::Kraft, release) if release >= Release::V4_3 => {
            " or some brokers have all their log directories cordoned"
        }
        (ControlPlane::Kraft, _) => "",
    };
    format!(
        "Unable to replicate the partition {replication_factor} time(s): The target replication factor of \
         {replication_factor} cannot be reached because only {brokers} broker(s) are registered{cordoned}."
    )
}

/// Returns the error for a number of partitions that does not increase.
fn not_an_increase(edition: KafkaRelease, topic: &str, current: u32, requested: u32) -> String {
    match (edition.control_plane(), current == requested) {
        (ControlPlane::Kraft, true) => format!("Topic already has {current} partition(s)."),
        (ControlPlane::Kraft, false) => {
            format!("The topic {topic} currently has {current} partition(s); {requested} would not be an increase.")
        }
        (ControlPlane::ZooKeeper, true) => format!("Topic already has {current} partitions."),
        (ControlPlane::ZooKeeper, false) => {
            format!("Topic currently has {current} partitions, which is higher than the requested {requested}.")
        }
    }
}

/// Returns the error for a topic that does not exist. The tools of 3.8 to 4.0 print `Optional[...]` around the name.
fn does_not_exist(edition: KafkaRelease, topic: &str) -> String {
    if (Release::V3_8..=Release::V4_0).contains(&edition.release()) {
        format!("Topic 'Optional[{topic}]' does not exist as expected")
    } else {
        format!("Topic '{topic}' does not exist as expected")
    }
}

#[cfg(test)]
mod tests {
    use super::{Failure, TopicRefusal, change, create, describe_unknown, list};
    use crate::tools::release::KafkaRelease;

    fn refuse(refusal: TopicRefusal) -> Result<(), Failure> {
        Err(Failure::Refused(refusal))
    }

    #[test]
    fn an_empty_cluster_lists_one_empty_line() {
        assert_eq!(list(&[]).stdout_text(), "\n");
    }

    #[test]
    fn the_wrapper_around_an_unknown_name_is_seen_in_3_8_to_4_0_only() {
        let stdout = |edition| describe_unknown(edition, "t").stdout_text();
        assert_eq!(stdout(KafkaRelease::Zk2_5), "");
        let wrapped = "Error while executing topic command : Topic 'Optional[t]' does not exist as expected\n";
        assert_eq!(stdout(KafkaRelease::Kraft4_0), wrapped);
        let plain = "Error while executing topic command : Topic 't' does not exist as expected\n";
        assert_eq!(stdout(KafkaRelease::Kraft4_1), plain);
    }

    #[test]
    fn release_2_5_prints_the_wrapper_around_errors_of_the_cluster() {
        let too_few = refuse(TopicRefusal::TooFewBrokers {
            replication_factor: 4,
            brokers: 3,
        });
        let output = create(KafkaRelease::Zk2_5, "t", too_few);
        let error = "org.apache.kafka.common.errors.InvalidReplicationFactorException: Replication factor: 4 larger \
                     than available brokers: 3.";
        assert_eq!(
            output.stdout,
            [format!("Error while executing topic command : {error}")]
        );
        assert_eq!(
            output.stderr,
            [
                format!("ERROR java.util.concurrent.ExecutionException: {error}"),
                format!("Caused by: {error}"),
                " (kafka.admin.TopicCommand$)".to_owned()
            ]
        );
    }

    #[test]
    fn the_warning_about_a_name_comes_before_a_refusal_too() {
        let taken = TopicRefusal::Collides {
            topic: "a.b".to_owned(),
            existing: "a_b".to_owned(),
        };
        let output = create(KafkaRelease::Kraft4_3, "a.b", refuse(taken));
        assert!(output.stdout[0].starts_with("WARNING: Due to limitations"));
        assert_eq!(
            output.stdout[1],
            "Error while executing topic command : Topic 'a.b' collides with existing topic: a_b"
        );
    }

    #[test]
    fn as_many_partitions_as_there_are_is_no_increase() {
        let same = TopicRefusal::NotAnIncrease {
            topic: "t".to_owned(),
            current: 3,
            requested: 3,
        };
        let stdout = |edition| change(edition, refuse(same.clone())).stdout_text();
        assert!(stdout(KafkaRelease::Kraft3_9).ends_with(": Topic already has 3 partition(s).\n"));
        assert!(stdout(KafkaRelease::Zk3_9).ends_with(": Topic already has 3 partitions.\n"));
    }
}
