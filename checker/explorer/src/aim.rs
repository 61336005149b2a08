//! Aims the departures of an exploration in a large cluster at one partition.
//!
//! A bug needs several departures at the replicas of the same partition. Among thirty brokers, random ones hardly ever meet.

use models::config::{ClientKind, Config};
use models::state::slots::Slot;
use models::terms::ids::{BrokerId, ClientId, Node, Partition};
use models::terms::{Event, Timer};
use models::world::authority;
use models::{Kafka, World};
use sim_core::Action;

use crate::random::Random;

/// In a cluster of this size, most brokers have a replica of any partition.
const SMALL_CLUSTER_BROKERS: usize = 5;
/// The share of the selections that are aimed. The others keep each run possible.
pub const AIMED_PERCENT: u64 = 90;

pub fn is_large(config: &Config) -> bool {
    config.broker_ids().count() > SMALL_CLUSTER_BROKERS
}

/// Selects a partition that a producer writes to, if there is a producer.
pub fn written_partition(config: &Config, random: &mut Random) -> Option<Partition> {
    let is_producer = |id: &ClientId| matches!(config.clients[usize::from(id.0)].kind, ClientKind::Producer(_));
    let producers: Vec<ClientId> = config.client_ids().filter(is_producer).collect();
    let producer = random.pick(&producers)?;
    // A run has few records, so a producer that takes its partitions in turn rarely gets beyond the first one.
    if random.percent(50) {
        return Some(config.target(producer));
    }
    let written = config
        .all_partitions()
        .filter(|partition| uses(config, producer, *partition));
    random.pick(&written.collect::<Vec<_>>())
}

/// Whether a client can write or read a partition.
fn uses(config: &Config, client: ClientId, partition: Partition) -> bool {
    let target = config.target(client);
    let coordination = config.coordination.as_ref();
    let producer = coordination.and_then(|coordination| coordination.producers.get(&client));
    let is_member = coordination.is_some_and(|coordination| coordination.members.contains_key(&client));
    let has_partitioner = config
        .senders
        .get(&client)
        .is_some_and(|sender| sender.partition.is_none());
    target == partition
        || (has_partitioner && config.placed(target).topic == config.placed(partition).topic)
        || producer.is_some_and(|producer| producer.partitions.contains(&partition))
        || (is_member && config.subscribed(client).any(|subscribed| subscribed == partition))
}

/// Whether an action of the slot with this index involves only the replicas and clients of a partition, coordinators, and the
/// control plane.
pub fn is_aimed(world: &World<'_>, partition: Partition, place: usize, action: &Action<Kafka>) -> bool {
    let config = world.config();
    let metadata = authority(world);
    let of_coordinators = config
        .coordination
        .iter()
        .flat_map(|all| all.groups.iter().chain(&all.transactions));
    let partitions = of_coordinators.map(|coordinated| coordinated.home).chain([partition]);
    let is_aimed_broker = |id: BrokerId| {
        let has_replica = |partition| {
            metadata
                .partition(partition)
                .is_none_or(|state| state.replicas.contains(&id))
        };
        partitions.clone().any(has_replica) || metadata.controller() == Some(id)
    };
    let is_aimed_node = |node: Node| match node {
        Node::Broker(id) => is_aimed_broker(id),
        Node::Client(id) => uses(config, id, partition),
        Node::Controller | Node::ZooKeeper | Node::Voter(_) | Node::Server(_) => true,
    };
    match (world.slots()[place], action) {
        (Slot::Life(id), _) | (_, &Action::Fire(_, Timer::Session(id))) => is_aimed_broker(id),
        (Slot::Replica(_, hosted), _) => partitions.clone().any(|partition| partition == hosted),
        (Slot::Queue(from, to, _), _)
        | (_, &Action::Environment(Event::Cut(from, to) | Event::CutOneWay(from, to))) => {
            is_aimed_node(from) && is_aimed_node(to)
        }
        (_, &(Action::Fire(node, _) | Action::Command(node, _) | Action::Environment(Event::Snapshot(node)))) => {
            is_aimed_node(node)
        }
        _ => true,
    }
}
