//! Builds the command lines of Kafka's admin tools, with the JSON files that they read.
//!
//! An event of a script and an operator's action in a trace both become one of these lines.

use std::ops::Range;

use models::config::Config;
use models::levels::UpdateKind;
use models::message::Command as Order;
use models::message::upgrade::UpgradeCommand;
use models::terms::Election;
use models::terms::ids::Partition;
use serde_json::{Value, json};

use super::words::Words;
use crate::ids::{NodeId, PartitionIndex};

/// Returns the line that elects the leaders of these partitions. `election_type` is `preferred` or `unclean`.
pub fn elect(election_type: &str, topic: &str, partitions: Range<u32>) -> Words {
    let words = Words::new("kafka-leader-election", ["--election-type", election_type]);
    words.with_file(
        "--path-to-json-file",
        "partitions.json",
        partitions_file(topic, partitions),
    )
}

/// Returns the line that cancels the reassignments of these partitions.
pub fn cancel_reassignment(topic: &str, partitions: Range<u32>) -> Words {
    reassignment_tool(
        &["--cancel", "--preserve-throttles"],
        partitions_file(topic, partitions),
    )
}

/// Returns a line of `kafka-reassign-partitions` with these flags, and a plan with the target replicas of each partition.
pub fn reassign<'r>(
    flags: &[&str],
    topic: &str,
    targets: impl IntoIterator<Item = (&'r PartitionIndex, &'r Vec<NodeId>)>,
) -> Words {
    let entry = |(number, replicas)| json!({"topic": topic, "partition": number, "replicas": replicas});
    reassignment_tool(flags, json_file(targets.into_iter().map(entry)))
}

/// Returns the line that deletes the records below an offset, or all of them.
pub fn delete_records(topic: &str, partition: PartitionIndex, below: Option<u32>) -> Words {
    let entry = json!({"topic": topic, "partition": partition, "offset": below.map_or(-1, i64::from)});
    let words = Words::new("kafka-delete-records", [""; 0]);
    words.with_file("--offset-json-file", "offsets.json", json_file([entry]))
}

/// Returns the line that deletes a topic.
pub fn delete_topic(topic: &str) -> Words {
    Words::new("kafka-topics", ["--delete", "--topic", topic])
}

/// Returns the line that gives an order of the model to a real cluster, if there is one.
pub(super) fn of_order(config: &Config, order: &Order) -> Option<Words> {
    let topic = |partition: &Partition| config.topic_of(*partition).name.as_str();
    let index = |partition: &Partition| PartitionIndex(config.placed(*partition).number);
    let only = |partition: &Partition| index(partition).0..index(partition).0 + 1;
    Some(match order {
        Order::Elect(partition, Election::Preferred) => elect("preferred", topic(partition), only(partition)),
        Order::Elect(partition, Election::Online | Election::Unclean) => {
            elect("unclean", topic(partition), only(partition))
        }
        Order::Reassign(partition, replicas) => {
            let mut words = reassign(
                &["--execute"],
                topic(partition),
                [(&index(partition), &replicas.to_vec())],
            );
            // The model accepts a reassignment while others run. The tool needs a flag for that.
            words.args.push("--additional".to_owned());
            words
        }
        Order::CancelReassignment(partition) => cancel_reassignment(topic(partition), only(partition)),
        Order::DeleteRecords(partition, below) => {
            delete_records(topic(partition), index(partition), below.map(|offset| offset.0))
        }
        Order::Upgrade(UpgradeCommand::UnregisterBroker(id)) => {
            Words::new("kafka-cluster", ["unregister"]).with("--id", id)
        }
        Order::Upgrade(UpgradeCommand::UpdateFeatures(request)) => {
            let verb = if request.kind == UpdateKind::Upgrade {
                "upgrade"
            } else {
                "downgrade"
            };
            let levels = request
                .updates
                .iter()
                .map(|(feature, level)| format!("{feature}={level}"));
            levels.fold(Words::new("kafka-features", [verb]), |words, level| {
                words.with("--feature", level)
            })
        }
        Order::DeleteTopic(index) => delete_topic(&config.topics[usize::from(index.0)].name),
        _ => return None,
    })
}

fn reassignment_tool(flags: &[&str], plan: String) -> Words {
    let words = Words::new("kafka-reassign-partitions", flags.iter().copied());
    words.with_file("--reassignment-json-file", "plan.json", plan)
}

/// Returns a file that only names partitions.
fn partitions_file(topic: &str, partitions: Range<u32>) -> String {
    json_file(partitions.map(|number| json!({"topic": topic, "partition": number, "replicas": []})))
}

fn json_file(partitions: impl IntoIterator<Item = Value>) -> String {
    json!({"version": 1, "partitions": Value::from_iter(partitions)}).to_string()
}
