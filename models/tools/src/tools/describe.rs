//! The tables of `kafka-topics --describe` in the recorded dialects.

use std::collections::BTreeSet;

use models::terms::ids::BrokerId;
use sim_core::words::joined;

use super::view::config_order;
use crate::ids::TopicId;
use crate::tools::java_hash::{InitialTable, hash_map_order, string_hash};
use crate::tools::output::{ToolOutput, comma_list};
use crate::tools::release::Dialect;
use crate::tools::view::{ConfigEntry, PartitionView, TopicView};

/// Selects the partitions to print. The tool prints topic lines only without a filter.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Filter {
    /// No filter: topics and all their partitions.
    #[default]
    None,
    /// `--under-replicated-partitions`: fewer in-sync replicas than the replication factor.
    UnderReplicated,
    /// `--unavailable-partitions`: no leader, or a leader that is not among the live brokers.
    Unavailable,
    /// `--under-min-isr-partitions`: no leader, or fewer in-sync replicas than `min.insync.replicas`.
    UnderMinIsr,
    /// `--at-min-isr-partitions`: exactly `min.insync.replicas` in-sync replicas, with or without a leader.
    AtMinIsr,
}

/// Returns the output for these topics, in the order of the tool.
///
/// `live_brokers` are the live brokers according to the responding broker.
pub fn describe(
    topics: &[TopicView],
    filter: Filter,
    live_brokers: &BTreeSet<BrokerId>,
    dialect: Dialect,
) -> ToolOutput {
    let mut lines = Vec::new();
    for topic in topic_order(topics) {
        let mut partitions: Vec<&PartitionView> = topic.partitions.iter().collect();
        partitions.sort_by_key(|partition| partition.partition);
        if filter == Filter::None {
            lines.push(topic_line(topic, &partitions, dialect));
        }
        let wanted = partitions
            .into_iter()
            .filter(|partition| shows(filter, topic, partition, live_brokers, dialect));
        lines.extend(wanted.map(|partition| partition_line(&topic.name, partition, dialect)));
    }
    ToolOutput::success(lines)
}

/// Sorts the topics like Kafka's `DescribeTopicsResult.all`, which inserts them by name into a hash map of the right size.
/// A map with 16 buckets gives the same order for four topics, the recorded number.
fn topic_order(topics: &[TopicView]) -> Vec<&TopicView> {
    let mut by_name: Vec<&TopicView> = topics.iter().collect();
    by_name.sort_by_key(|topic| &topic.name);
    let table = InitialTable::SizedFor(by_name.len());
    hash_map_order(by_name, table, |topic| string_hash(&topic.name))
}

fn shows(
    filter: Filter,
    topic: &TopicView,
    partition: &PartitionView,
    live_brokers: &BTreeSet<BrokerId>,
    dialect: Dialect,
) -> bool {
    let in_sync = partition.isr.len();
    match filter {
        Filter::None => true,
        Filter::UnderReplicated => in_sync < partition.replication_factor(dialect),
        Filter::Unavailable => partition.leader.is_none_or(|leader| !live_brokers.contains(&leader)),
        Filter::UnderMinIsr => partition.leader.is_none() || in_sync < topic.min_insync_replicas(),
        Filter::AtMinIsr => in_sync == topic.min_insync_replicas(),
    }
}

/// Formats the topic line. Kafka uses the replicas of the first partition for the whole topic.
fn topic_line(topic: &TopicView, partitions: &[&PartitionView], dialect: Dialect) -> String {
    let id = match (dialect, topic.id) {
        (Dialect::Zk2_5, _) | (_, None | Some(TopicId::ZERO)) => String::new(),
        (Dialect::Zk3_9 | Dialect::Kraft3_7 | Dialect::Kraft3_9 | Dialect::Kraft4_3, Some(id)) => {
            format!("\tTopicId: {id}")
        }
    };
    let replication_factor = partitions.first().map_or(0, |first| first.replication_factor(dialect));
    format!(
        "Topic: {}{id}\tPartitionCount: {}\tReplicationFactor: {replication_factor}\tConfigs: {}",
        topic.name,
        partitions.len(),
        configs_column(&topic.configs),
    )
}

fn partition_line(topic: &str, partition: &PartitionView, dialect: Dialect) -> String {
    let leader = partition
        .leader
        .map_or_else(|| "none".to_owned(), |leader| leader.to_string());
    let mut line = format!(
        "\tTopic: {topic}\tPartition: {}\tLeader: {leader}\tReplicas: {}\tIsr: {}",
        partition.partition,
        comma_list(&partition.replicas),
        comma_list(&partition.isr),
    );
    line.push_str(&reassignment_columns(partition, dialect));
    line.push_str(&elr_columns(partition, dialect));
    line
}

fn reassignment_columns(partition: &PartitionView, dialect: Dialect) -> String {
    match (dialect, &partition.reassignment) {
        (Dialect::Zk2_5, _) | (_, None) => String::new(),
        (Dialect::Zk3_9 | Dialect::Kraft3_7 | Dialect::Kraft3_9 | Dialect::Kraft4_3, Some(change)) => format!(
            "\tAdding Replicas: {}\tRemoving Replicas: {}",
            comma_list(&change.adding),
            comma_list(&change.removing),
        ),
    }
}

fn elr_columns(partition: &PartitionView, dialect: Dialect) -> String {
    match dialect {
        Dialect::Zk2_5 | Dialect::Kraft3_7 => String::new(),
        Dialect::Zk3_9 => "\tElr: N/A\tLastKnownElr: N/A".to_owned(),
        Dialect::Kraft3_9 | Dialect::Kraft4_3 => {
            format!(
                "\tElr: {}\tLastKnownElr: {}",
                comma_list(&partition.elr),
                comma_list(&partition.last_known_elr)
            )
        }
    }
}

fn configs_column(configs: &[ConfigEntry]) -> String {
    let text = |config: &ConfigEntry| format!("{}={}", config.name, config.value);
    joined(config_order(configs.to_vec()).iter().map(text), ",")
}
