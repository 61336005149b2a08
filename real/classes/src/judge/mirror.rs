//! Writes the state of Kafka's classes into the slots of a world, where the properties and `sim-explain` read it.

use std::ops::Range;

use models::World;
use models::fact::Stored;
use models::metadata::{DirectoryRecord, Record, Recovery, Registration};
use models::state::broker::{Life, Stage as LifeStage};
use models::state::client::{Sending, Work};
use models::state::log::Log;
use models::state::replica::{Following, Leading, Peer, Proposal, Replica, Role};
use models::state::slots::{Links, Slot, Value};
use models::terms::Batch;
use models::terms::ids::{BrokerEpoch, BrokerId, ClientId, Directory, Offset, Partition};

use super::Changes;
use crate::clients::Client;
use crate::cluster::{Broker, Cluster, Ending, Follower, Stage};

/// Updates what the properties of safety read: the logs and the controller's metadata. Returns true if any of it has changed.
pub(super) fn update(world: &mut World<'_>, cluster: &Cluster, changes: &Changes) -> bool {
    let mut has_news = changes.has_metadata;
    if changes.has_metadata {
        update_controller(world, cluster);
    }
    for (id, partition) in changes
        .replicas
        .keys()
        .filter(|(id, partition)| world.has(Slot::Log(*id, *partition)))
        .collect::<Vec<_>>()
    {
        let place = world.index(Slot::Log(*id, *partition));
        let Value::Log(before) = &world.values()[place] else {
            panic!("the slot of a log holds a log")
        };
        let log = log(cluster, (*id, *partition), before);
        if log != *before {
            world.set(place, Value::Log(log));
            has_news = true;
        }
    }
    has_news
}

/// Updates what only the properties of liveness read: processes, roles and clients.
pub(super) fn complete(world: &mut World<'_>, cluster: &Cluster, clients: &[Client]) {
    update_brokers(world, cluster, Broker::is_serving);
    // A consumer becomes a producer without work, because no property of liveness that is checked reads it.
    for (index, client) in (0..).zip(clients) {
        let batch = client.batch().filter(|_| client.is_waiting);
        let sending = batch.map(|(records, acks)| Sending {
            partition: client.partition,
            records,
            acks,
            retries: 0,
            failures: 0,
            error: None,
        });
        let mirrored = models::state::client::Client {
            work: Work::Producer { left: 0, sending },
            ..Default::default()
        };
        world.set(world.index(Slot::Client(ClientId(index))), Value::Client(mirrored));
    }
}

/// Updates what only the description of a run reads: processes, links, and the roles of brokers that do not serve yet.
pub(crate) fn describe(world: &mut World<'_>, cluster: &Cluster) {
    update_brokers(world, cluster, Broker::is_up);
    let mut links = Links::default();
    cluster.cuts.iter().for_each(|(from, to)| links.close(*from, *to));
    world.set(world.index(Slot::Links), Value::Links(links));
}

fn update_brokers(world: &mut World<'_>, cluster: &Cluster, has_roles: fn(&Broker) -> bool) {
    for (id, broker) in &cluster.brokers {
        world.set(world.index(Slot::Life(*id)), Value::Life(life(broker)));
        for partition in cluster.partitions.keys() {
            if world.has(Slot::Replica(*id, *partition)) {
                let replica = broker.replicas.get(partition).filter(|_| has_roles(broker));
                let mut mirrored = replica.map(role).unwrap_or_default();
                mirrored.has_failed_log = broker.offline.contains(partition);
                world.set(world.index(Slot::Replica(*id, *partition)), Value::Replica(mirrored));
            }
        }
    }
}

fn update_controller(world: &mut World<'_>, cluster: &Cluster) {
    let place = world.index(Slot::Controller);
    let Value::Controller(mut controller) = world.values()[place].clone() else {
        panic!("`Setup` admits only a single KRaft controller")
    };
    for (id, broker) in &cluster.brokers {
        if let Some((_, state)) = broker.registration {
            let registration = Registration {
                epoch: BrokerEpoch(broker.life),
                state,
                directory: Directory::default(),
            };
            controller.cluster.apply(&Record::Broker(*id, registration));
        }
    }
    for (partition, state) in &cluster.partitions {
        if cluster.is_deleted(*partition) {
            controller.cluster.apply(&Record::NoPartition(*partition));
            continue;
        }
        let topic = world.config().placed(*partition).topic;
        controller
            .cluster
            .apply(&Record::Topic(topic, cluster.settings[partition]));
        controller.cluster.apply(&Record::Partition(*partition, state.clone()));
    }
    // The properties only ask whether the directory of a replica is online, so two ids are enough.
    let (online, offline) = (Directory(0), Directory(1));
    for (partition, brokers) in &cluster.offline {
        for id in &cluster.partitions[partition].replicas {
            let directory = if brokers.contains(id) { offline } else { online };
            let records = [
                DirectoryRecord::Online([online].into_iter().collect()),
                DirectoryRecord::Assigned(*partition, directory),
            ];
            for record in records {
                controller.cluster.apply(&Record::Directory(*id, record));
            }
        }
    }
    world.set(place, Value::Controller(controller));
}

/// Returns the records that a consumer could read from a replica. One that is not loaded keeps its last offsets.
fn log(cluster: &Cluster, (id, partition): (BrokerId, Partition), before: &Log) -> Log {
    let records = cluster.records(id, partition);
    let (start, high_watermark) = match cluster.replica(id, partition) {
        Some(replica) => (replica.start, replica.high_watermark),
        None if records.is_empty() => (Offset::ZERO, Offset::ZERO),
        None => (before.start(), before.high_watermark()),
    };
    let end = cluster.replica(id, partition).map(|replica| replica.end);
    let mut log = Log::default();
    log.begin_at(start);
    for stored in counted(records, start..end.unwrap_or(Offset(u32::MAX))) {
        log.append(batch_of(stored));
    }
    // The log can end behind a gap or a damaged batch. Only a truncation gives the model's log such an end.
    if let Some((offset, last)) = end.filter(|end| *end > log.end()).zip(records.last()) {
        log.append(batch_of(Stored { offset, ..*last }));
        log.truncate(offset);
    }
    log.set_high_watermark(high_watermark);
    log
}

/// Returns the records of these offsets, in rising order. Behind a damaged offset or a failed append, the later batches count.
fn counted(records: &[Stored], offsets: Range<Offset>) -> Vec<Stored> {
    let mut counted: Vec<Stored> = Vec::new();
    for stored in records.iter().filter(|stored| offsets.contains(&stored.offset)) {
        counted.truncate(counted.partition_point(|earlier| earlier.offset < stored.offset));
        counted.push(*stored);
    }
    counted
}

fn batch_of(stored: Stored) -> Batch {
    Batch::new(stored.offset, stored.epoch, [stored.record].into_iter().collect(), None)
}

fn life(broker: &Broker) -> Life {
    let mut life = Life {
        stage: match broker.stage {
            Stage::Down => LifeStage::Down,
            Stage::Starting => LifeStage::Registering(None),
            Stage::Loaded => LifeStage::Loaded,
            Stage::Serving => LifeStage::Serving,
            Stage::Stopping => LifeStage::Stopping,
        },
        epoch: BrokerEpoch(broker.life),
        gave_up: !broker.is_up() && broker.ending == Some(Ending::Halted) && !broker.disks.explains_halt(),
        ..Life::default()
    };
    if broker.is_paused {
        life.timers.freeze();
    }
    life
}

fn role(replica: &crate::cluster::Replica) -> Replica {
    let peer = |follower: &Follower| Peer {
        end: follower.end,
        ..Peer::default()
    };
    let role = match &replica.leadership {
        Some(leadership) => Role::Leader(Leading {
            isr: leadership.isr.clone(),
            pending: (!leadership.proposal.is_empty())
                .then(|| Proposal(leadership.proposal.iter().map(|id| (*id, None)).collect())),
            asked: false,
            turn: 0,
            epoch_start: Offset::ZERO,
            recovery: Recovery::Recovered,
            peers: leadership
                .followers
                .iter()
                .map(|follower| (follower.id, peer(follower)))
                .collect(),
            waiting: Default::default(),
        }),
        None => Role::Follower(Following {
            leader: replica.leader,
            ..Following::default()
        }),
    };
    Replica {
        role,
        leader_epoch: replica.leader_epoch,
        partition_epoch: replica.partition_epoch,
        ..Replica::default()
    }
}
