//! The writes that bring ZooKeeper up to date with the metadata log, as pure functions. Kafka: `KRaftMigrationZkWriter`.

use alloc::vec::Vec;

use crate::config::Config;
use crate::decisions::zk_election;
use crate::message::migration::TopicWrite;
use crate::metadata::{Assignment, Cluster, PartitionState};
use crate::terms::ids::{Partition, TopicIndex};

/// All topics that a cluster can have.
pub(super) fn topics(config: &Config) -> impl Iterator<Item = TopicIndex> + use<> {
    (0..config.topics.len()).map(|index| TopicIndex(index as u16))
}

/// Returns the writes of one batch. Kafka: `handleTopicsDelta`.
pub(super) fn of_delta(config: &Config, before: &Cluster, after: &Cluster) -> Vec<TopicWrite> {
    let mut writes = Vec::new();
    for topic in topics(config) {
        let states: Vec<(Partition, PartitionState)> = config
            .partitions_of(topic)
            .filter_map(|partition| Some((partition, after.partition(partition)?.clone())))
            .collect();
        let id = after.topic_id(topic);
        match (before.topic(topic), after.topic(topic)) {
            (Some(old), Some(new)) if before.topic_id(topic) == id => {
                writes.extend(of_partitions(topic, before, states));
                writes.extend((old != new).then_some(TopicWrite::Config(topic, *new)));
            }
            (old, new) => {
                writes.extend(old.map(|_| TopicWrite::Delete(topic)));
                writes.extend(new.map(|settings| TopicWrite::Create(topic, id, *settings, states)));
            }
        }
    }
    writes
}

/// Returns the writes that make the tree equal to an image. Kafka: `handleTopicsSnapshot`.
pub(super) fn of_snapshot(config: &Config, tree: &Cluster, doomed: &[TopicIndex], image: &Cluster) -> Vec<TopicWrite> {
    let mut writes = of_delta(config, tree, image);
    writes.extend((!doomed.is_empty()).then_some(TopicWrite::ClearDeletions));
    // Unlike a batch, a snapshot creates topics before it deletes others, and both go by the name.
    writes.sort_by_key(|write| match write {
        TopicWrite::ClearDeletions => 0,
        TopicWrite::Create(..) => 1,
        TopicWrite::Assign(..) => 2,
        TopicWrite::Delete(_) => 3,
        TopicWrite::CreateStates(_) => 4,
        TopicWrite::SetStates(_) => 5,
        TopicWrite::Config(..) => 6,
    });
    // Kafka calls `updateTopicPartitions` for the partitions that ZooKeeper lacks, too.
    for write in &mut writes {
        if let TopicWrite::CreateStates(states) = write {
            *write = TopicWrite::SetStates(core::mem::take(states));
        }
    }
    writes
}

/// Returns the writes for the partitions of an existing topic. The assignments come first, in a request of their own.
fn of_partitions(topic: TopicIndex, before: &Cluster, states: Vec<(Partition, PartitionState)>) -> Vec<TopicWrite> {
    let mut writes = Vec::new();
    let assignments: Vec<_> = states
        .iter()
        .map(|(partition, state)| (*partition, Assignment::of(state)))
        .collect();
    if assignments
        .iter()
        .any(|(partition, new)| before.partition(*partition).map(Assignment::of).as_ref() != Some(new))
    {
        writes.push(TopicWrite::Assign(topic, assignments));
    }
    let mut added = Vec::new();
    let mut changed = Vec::new();
    for (partition, state) in states {
        match before.partition(partition) {
            None => added.push((partition, state)),
            Some(old) if *old == state => {}
            // Kafka reads a missing state node as a partition with all replicas in sync.
            Some(old)
                if zk_election::is_new(old) && zk_election::first(&old.replicas, |_| true).as_ref() == Some(&state) => {
            }
            Some(_) => changed.push((partition, state)),
        }
    }
    writes.extend((!added.is_empty()).then_some(TopicWrite::CreateStates(added)));
    writes.extend((!changed.is_empty()).then_some(TopicWrite::SetStates(changed)));
    writes
}
