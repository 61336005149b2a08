//! Reads the metadata of a cluster: its topics, the leaders of partitions, and the partitions of coordinators.

use models::World;
use models::library::consumer::Leader;
use models::terms::ids::{BrokerId, Offset, Partition, TopicIndex};
use sim_formats::internal_topics::GROUP_OFFSETS;
use sim_formats::names::{partition, partitions, topic};
use sim_tools::ids::TopicPartition;
use sim_tools::tools::java_hash::string_hash;

use crate::execution::NotModelled;
use crate::state::{Place, controlled, has_ended, image, is_working, leadership, live, replica_log, serves};

/// Returns true if the topic exists.
pub fn has_topic(world: &World<'_>, name: &str) -> bool {
    let index = sim_formats::names::topic(world.config(), name);
    index.is_some_and(|index| controlled(world).topic(index).is_some())
}

/// Returns the names of all topics that exist.
pub fn topic_names(world: &World<'_>) -> impl Iterator<Item = String> {
    let cluster = controlled(world);
    let topics = &world.config().topics;
    let existing = (0..)
        .zip(topics)
        .filter(|(at, _)| cluster.topic(TopicIndex(*at)).is_some());
    existing.map(|(_, topic)| topic.name.clone())
}

/// Returns the partitions of a topic that exist.
pub fn partitions_of_topic(world: &World<'_>, topic: &str) -> Vec<TopicPartition> {
    let numbers = 0..partition_count(world, topic);
    numbers.map(|number| TopicPartition::new(topic, number)).collect()
}

/// Returns the number of partitions of a topic.
pub fn partition_count(world: &World<'_>, topic: &str) -> u32 {
    let all = partitions(world.config(), topic);
    let cluster = controlled(world);
    all.filter(|partition| cluster.partition(*partition).is_some()).count() as u32
}

pub fn has_partition(world: &World<'_>, name: &TopicPartition) -> bool {
    name.partition.0 < partition_count(world, &name.topic)
}

/// Returns the partition with this name, or the error for a command that names an unknown one.
pub fn partition_named(world: &World<'_>, name: &TopicPartition) -> Result<Partition, NotModelled> {
    partition(world.config(), name).ok_or_else(|| NotModelled(format!("there is no partition {name}")))
}

pub fn live_brokers(world: &World<'_>) -> Vec<BrokerId> {
    live(controlled(world)).collect()
}

/// Returns the brokers that have a replica of a partition, according to the controller.
pub fn replicas_of(world: &World<'_>, partition: Partition) -> Vec<BrokerId> {
    let state = controlled(world).partition(partition);
    let replicas = state.map(|state| state.replicas.to_vec()).unwrap_or_default();
    let has_log = |id: &BrokerId| replica_log(world, *id, partition).is_some();
    replicas.into_iter().filter(has_log).collect()
}

pub fn elected_leader(world: &World<'_>, partition: Partition) -> Option<BrokerId> {
    controlled(world).partition(partition)?.leader
}

/// Returns the leader of a partition, if it works.
pub fn working_leader(world: &World<'_>, partition: Partition) -> Option<BrokerId> {
    elected_leader(world, partition).filter(|leader| is_working(world, *leader))
}

/// Returns the working leader of a partition with this name, and the partition.
pub fn leader_of(world: &World<'_>, name: &TopicPartition) -> Option<(BrokerId, Partition)> {
    let place = partition(world.config(), name)?;
    Some((working_leader(world, place)?, place))
}

/// Returns true if a partition of an existing topic has no working leader.
pub fn lacks_a_leader(world: &World<'_>) -> bool {
    let cluster = controlled(world);
    let mut all = world.config().all_partitions();
    all.any(|partition| cluster.partition(partition).is_some() && working_leader(world, partition).is_none())
}

/// Returns true if the controller has not chosen this replica as the leader.
pub fn is_deposed(world: &World<'_>, (id, partition): Place) -> bool {
    elected_leader(world, partition) != Some(id)
}

/// Returns true if the leader of a partition accepts writes, or will as soon as it learns of its role.
pub fn is_writable(world: &World<'_>, partition: Partition) -> bool {
    let leader = working_leader(world, partition).filter(|id| serves(world, *id));
    leader.is_some_and(|id| leadership(world, (id, partition)).is_none_or(|leadership| leadership.accepts_writes))
}

/// Returns true if consumers can read the whole log of a partition.
pub fn is_all_readable(world: &World<'_>, partition: Partition) -> bool {
    let leader = working_leader(world, partition);
    let log = leader.and_then(|leader| replica_log(world, leader, partition));
    log.is_some_and(|log| log.high_watermark() == log.end())
}

/// Returns true if the logs of all live replicas begin at `start` or later.
pub fn is_purged(world: &World<'_>, partition: Partition, start: Offset) -> bool {
    let cluster = controlled(world);
    let replicas = cluster.partition(partition).map(|state| &state.replicas[..]);
    let mut live = replicas.unwrap_or_default().iter().filter(|id| cluster.is_live(**id));
    live.all(|id| replica_log(world, *id, partition).is_some_and(|log| log.start() >= start))
}

/// Returns a partition in the metadata of a broker. A leader that refuses connections is left out.
pub fn leader_at(world: &World<'_>, asked: BrokerId, partition: Partition) -> Option<Leader> {
    let known = image(world, asked);
    known.partition(partition).map(|state| Leader {
        topic: known.topic_id(world.config().placed(partition).topic),
        broker: state.leader.filter(|id| !has_ended(world, *id)),
        epoch: state.leader_epoch,
    })
}

/// Returns the partition of a coordinator's topic that stores this key.
///
/// Kafka: `GroupMetadataManager.partitionFor`, `TransactionStateManager.partitionFor`.
pub fn partition_for(world: &World<'_>, topic_name: &str, key: &str) -> Option<Partition> {
    let config = world.config();
    let index = topic(config, topic_name)?;
    let count = config.partitions_of(index).count();
    let hash = string_hash(key).checked_abs().unwrap_or(0);
    let number = hash.unsigned_abs() as usize % count.max(1);
    config.partitions_of(index).nth(number)
}

/// Returns the partition of `__consumer_offsets` that stores a group.
pub fn partition_of_group(world: &World<'_>, group: &str) -> Option<Partition> {
    partition_for(world, GROUP_OFFSETS, group)
}

/// Returns the broker that the controller has chosen to coordinate a group. `None` while it does not work.
pub fn coordinator_of(world: &World<'_>, group: &str) -> Option<BrokerId> {
    working_leader(world, partition_of_group(world, group)?)
}
