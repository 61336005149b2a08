//! Growth of a running cluster: the slots of new partitions, replicas, clients and brokers, in the state that they would have by now.
//!
//! A larger configuration appends topics, partitions, hosts of a partition, clients and brokers, so that no number changes.

use alloc::vec::Vec;

use sim_core::{Grow, Hold, Queue};

use super::offers::teller;
use crate::config::Config;
use crate::message::Msg;
use crate::message::migration::{DriverResponse, MigrationMsg};
use crate::message::zookeeper::ZkResponse;
use crate::state::broker::Life;
use crate::state::slots::{self, Part};
use crate::state::slots::{Slot, Value};
use crate::terms::ids::{BrokerEpoch, BrokerId, Node};
use crate::terms::{Disk, Lane};
use crate::{Kafka, World};

impl Grow for Kafka {
    fn added(world: &World<'_>, larger: &Config) -> Vec<(Slot, Value)> {
        let smaller = world.config();
        assert!(is_extension(smaller, larger), "a larger configuration only appends");
        let mut added = if larger.brokers.len() == smaller.brokers.len() {
            slots::of_part(larger, &Part::beyond(smaller, larger))
        } else {
            slots::layout(larger)
        };
        added.retain(|(slot, _)| !world.has(*slot));
        let is_suspended = |id| life(world, id).is_some_and(|life| life.timers.is_frozen());
        for (slot, value) in &mut added {
            match (*slot, value) {
                (Slot::Queue(from, to, lane), Value::Queue(queue)) => adapt(world, (from, to, lane), queue),
                (Slot::Replica(id, _), Value::Replica(replica)) if is_suspended(id) => replica.timers.freeze(),
                _ => {}
            }
        }
        added
    }

    #[inline]
    fn widen(larger: &Config, slot: Slot, value: &mut Value) {
        // Most slots belong to one partition. Their names suffice to skip them.
        let is_of_one = matches!(
            slot,
            Slot::Replica(..) | Slot::Log(..) | Slot::Queue(_, _, Lane::Alter(_) | Lane::Fetch(_) | Lane::Client)
        );
        if !is_of_one {
            widen(larger, value);
        }
    }
}

/// Returns true if everything in `smaller` keeps its number in `larger`.
fn is_extension(smaller: &Config, larger: &Config) -> bool {
    let mut brokers = larger.broker_ids();
    smaller.broker_ids().all(|id| brokers.next() == Some(id))
        && smaller.topics.len() <= larger.topics.len()
        && smaller.partitions.len() <= larger.partitions.len()
        && smaller.clients.len() <= larger.clients.len()
}

/// Adds the rows of new topics and partitions to all tables in a value.
fn widen(config: &Config, value: &mut Value) {
    match value {
        Value::Controller(controller) => controller.cluster.widen(config),
        Value::Image(image) => image.0.widen(config),
        Value::Ledger(ledger) => ledger.widen(config),
        Value::ZooKeeper(tree) => tree.widen(config),
        Value::ZkServer(server) => server.tree.widen(config),
        Value::RaftManager(manager) => manager.last_read.0 = None,
        Value::Committed(committed) => committed.cluster.widen(config),
        Value::MigrationStatus(status) => status.cluster.widen(config),
        Value::MigrationDriver(driver) => driver
            .memory
            .images
            .iter_mut()
            .for_each(|image| image.cluster.widen(config)),
        Value::KafkaController(controller) => {
            if let Some(active) = &mut controller.active {
                active.cluster.widen(config);
            }
        }
        Value::QuorumController(quorum) => {
            quorum.controller.cluster.widen(config);
            if let Some(stable) = &mut quorum.stable {
                stable.widen(config);
            }
        }
        Value::Queue(queue) => queue.contents_mut().for_each(|msg| widen_message(config, msg)),
        _ => {}
    }
}

/// Widens the metadata in a message in flight.
fn widen_message(config: &Config, msg: &mut Msg) {
    match msg {
        Msg::Snapshot(cluster) => cluster.widen(config),
        Msg::ZkAnswer(answer) => {
            if let ZkResponse::Elected(_, cluster, _) = &mut **answer {
                cluster.widen(config);
            }
        }
        Msg::Migration(inner) => {
            if let MigrationMsg::Response(DriverResponse::Topics(cluster, _)) = &mut **inner {
                cluster.widen(config);
            }
        }
        Msg::ZkReply(_, inner) => widen_message(config, inner),
        _ => {}
    }
}

/// Gives a new queue the state of its receiver and of its link: down, suspended, stalled or cut.
fn adapt(world: &World<'_>, (from, to, lane): (Node, Node, Lane), queue: &mut Queue<Msg>) {
    let sibling = sibling(world, from, to, lane).filter(|slot| world.has(*slot));
    if let Some(Value::Queue(sibling)) = sibling.map(|slot| world.get(slot)) {
        *queue = sibling.to_same_receiver();
    }
    if matches!(world.get(Slot::Links), Value::Links(links) if links.is_cut(from, to)) {
        queue.hold(Hold::Cut);
    }
    let Node::Broker(id) = to else { return };
    let Some(life) = life(world, id) else { return };
    if life.disk == Disk::Stalled && matches!(lane, Lane::Fetch(_) | Lane::Client) {
        queue.hold(Hold::Stall);
    }
    let has_ended = !life.is_up() && life.epoch != BrokerEpoch::default();
    if has_ended && world.config().has_zookeeper() && matches!(lane, Lane::Fetch(_)) {
        queue.hold(Hold::Down);
    }
}

/// Returns a queue that every cluster has, and that the faults of the receiver affect like this one.
fn sibling(world: &World<'_>, from: Node, to: Node, lane: Lane) -> Option<Slot> {
    let config = world.config();
    let first = Node::Broker(config.broker_ids().next()?);
    Some(match to {
        Node::Broker(id) if life(world, id).is_none() => return None,
        Node::Broker(_) if lane == Lane::Channel => Slot::Queue(to, to, lane),
        Node::Broker(_) if config.has_zookeeper() => Slot::Queue(Node::ZooKeeper, to, Lane::Session),
        Node::Broker(id) => Slot::Queue(teller(config, id), to, Lane::Metadata),
        Node::Voter(_) => Slot::Queue(to, to, Lane::Metadata),
        Node::Controller if config.migration.is_some() => Slot::Queue(Node::ZooKeeper, to, Lane::Session),
        // With a quorum or an ensemble, these receivers are part of the sender's process.
        Node::Controller => Slot::Queue(from, to, Lane::Control),
        Node::ZooKeeper if config.ensemble.is_some() => Slot::Queue(from, to, Lane::Session),
        Node::ZooKeeper | Node::Server(_) => Slot::Queue(first, to, Lane::Session),
        Node::Client(_) => return None,
    })
}

/// Returns the process of a broker, unless the broker is new.
fn life<'w>(world: &'w World<'_>, id: BrokerId) -> Option<&'w Life> {
    match world.has(Slot::Life(id)).then(|| world.get(Slot::Life(id)))? {
        Value::Life(life) => Some(life),
        other => panic!("the slot of a life holds {other:?}"),
    }
}
