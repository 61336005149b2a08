//! Brings a settled cluster into the start state of its configuration: brokers that are down, short ISRs, reassignments.
//!
//! The handlers do most of it: brokers end, and the controller writes the state of each partition in a new leader epoch.
//! Only logs and fetchers are changed directly, because no order of faults makes a single replica of a broker stay behind.
//!
//! With a clock, a replica outside the ISR on a running broker catches up in the first milliseconds. In the table of a real cluster
//! something must have kept it behind, so there it is stuck until the broker restarts or the leader changes. Without a clock it may
//! fetch at any step, so a search covers both the runs in which it catches up and those in which it is still behind at a fault.
//!
//! Members of the ISR and the ELR start with an unflushed record named `earlier`, which the other replicas lack.

use alloc::collections::BTreeMap;
use alloc::vec::Vec;

use sim_core::{Action, Arrival, Context, Effects, Harmless, Input, Model, Offer, Offers, Op, Since};

use super::authority;
use crate::config::{Config, PartitionStart, TimeModel};
use crate::fact::{Fact, Stored};
use crate::message::Command;
use crate::metadata::{PartitionState, Recovery};
use crate::state::log::Log;
use crate::state::replica::{FetchState, Following, Peer, Replica, Role};
use crate::state::slots::{Slot, Value};
use crate::terms::ids::{BrokerId, Brokers, LeaderEpoch, Node, Offset, Partition, RecordId};
use crate::terms::migration::{MigrationCommand, Step};
use crate::terms::{Acks, Batch, Control, Election, End, Event, Timer};
use crate::{Kafka, World};

/// A cluster that is being prepared, with or without a clock.
pub trait Preparation {
    fn world(&self) -> &World<'_>;
    /// Replaces the values of all slots. Queues keep their messages.
    fn set_values(&mut self, values: Vec<Value>);
    /// Performs an action with harmless choices.
    fn perform(&mut self, offer: &Offer<Kafka>);
    /// Performs all possible actions that need no command and no fault.
    fn settle(&mut self);
}

/// Brings a settled cluster into the start state of its configuration.
pub fn prepare(cluster: &mut impl Preparation) {
    migrate(cluster);
    let config = cluster.world().config();
    let ends = config.down_at_start();
    let has_states = config.partitions.iter().any(|partition| partition.start.is_some());
    let down: Brokers = ends.keys().copied().collect();
    let is_controlled = keeps_controller(config, &down);
    if !down.is_empty() && is_controlled {
        end(cluster, &ends);
    }
    if has_states {
        let restored = restored(cluster.world());
        // Without a controller later, all brokers still run.
        let offline = if is_controlled { &down[..] } else { &[] };
        let (values, offer) = changed(cluster.world(), offline, restored);
        cluster.set_values(values);
        cluster.perform(&offer);
        cluster.settle();
    }
    if !down.is_empty() && !is_controlled {
        end(cluster, &ends);
    }
    if has_states {
        resume_copies(cluster, &down);
        if cluster.world().config().pace == TimeModel::Free {
            back_off_followers(cluster, &down);
        }
    }
}

/// Takes the steps of a migration that lie before the start.
fn migrate(cluster: &mut impl Preparation) {
    let config = cluster.world().config();
    let Some(migration) = &config.migration else { return };
    let mut stages: Vec<Vec<Action<Kafka>>> = Vec::new();
    for step in &migration.done {
        stages.push(
            [Action::Command(
                Node::Controller,
                Command::Migration(MigrationCommand::Typed(*step)),
            )]
            .into(),
        );
        if let Step::RestartAs { node, .. } = step
            && *node != migration.controller
        {
            stages.push([Action::Environment(Event::Start(*node))].into());
        }
    }
    // The restarts have moved the leaders, but a scenario begins with the preferred ones.
    let elections = config
        .all_partitions()
        .map(|partition| Command::Elect(partition, Election::Preferred));
    stages.push(
        elections
            .map(|election| Action::Command(Node::Controller, election))
            .collect(),
    );
    for actions in stages {
        for action in actions {
            let offer = Kafka::scripted(cluster.world().config(), &action).or_else(|| cluster.world().find(&action));
            cluster.perform(
                &offer.expect("the scenario has this node, and a shutdown has ended when the cluster has settled"),
            );
        }
        cluster.settle();
    }
}

/// Returns the record that replicas outside ISR and ELR lack.
pub fn earlier_record(partition: Partition) -> RecordId {
    RecordId(u32::MAX - u32::from(partition.0))
}

/// Returns true if the cluster has a controller while these brokers are down.
fn keeps_controller(config: &Config, down: &[BrokerId]) -> bool {
    match config.control {
        Control::Kraft => true,
        Control::ZooKeeper { .. } => config.broker_ids().any(|id| !down.contains(&id)),
        Control::Quorum => {
            let roster = config.roster();
            let controllers = roster.controllers().count();
            let lost = |id| roster.broker(id).is_some_and(|broker| down.contains(&broker));
            let left = roster.controllers().filter(|(id, _)| !lost(*id)).count();
            2 * left > controllers
        }
    }
}

/// Ends the processes of brokers at the same moment, and waits for the controller's reaction.
fn end(cluster: &mut impl Preparation, ends: &BTreeMap<BrokerId, End>) {
    for id in ends.keys() {
        let action = Action::Environment(Event::Kill(*id));
        let world = cluster.world();
        let slot = Kafka::offered_by(world.config(), &action);
        let offer = Offers::find(world.config(), slot, world.get(slot), &action);
        let mut offer = offer.expect("all brokers of a settled cluster run");
        offer.spends = None;
        cluster.perform(&offer);
    }
    cluster.settle();
    let mut values = cluster.world().values().to_vec();
    for (id, _) in ends.iter().filter(|(_, end)| **end == End::Clean) {
        if let Value::Life(life) = &mut values[cluster.world().index(Slot::Life(*id))] {
            life.clean_marker = Some(life.epoch);
        }
    }
    cluster.set_values(values);
}

/// Returns the states to restore, each in a new leader epoch.
fn restored(world: &World<'_>) -> Vec<(Partition, PartitionState)> {
    let config = world.config();
    let state = |partition| {
        let start = config.placed(partition).start.as_ref()?;
        let known = authority(world).partition(partition)?;
        let state = PartitionState {
            replicas: known.replicas.clone(),
            adding: start.adding.clone(),
            removing: start.removing.clone(),
            isr: start.isr.clone(),
            elr: start.elr.clone(),
            last_known_elr: start.last_known_elr.clone(),
            leader: start.leader,
            recovery: Recovery::Recovered,
            leader_epoch: known.leader_epoch.next(),
            partition_epoch: known.partition_epoch.next(),
        };
        Some((partition, state))
    };
    config.all_partitions().filter_map(state).collect()
}

/// Returns the values with changed logs and fetchers, and the command that restores the states.
fn changed(
    world: &World<'_>,
    down: &[BrokerId],
    restored: Vec<(Partition, PartitionState)>,
) -> (Vec<Value>, Offer<Kafka>) {
    let config = world.config();
    let mut values = world.values().to_vec();
    let mut facts = Vec::new();
    for (partition, state) in &restored {
        let Some(start) = &config.placed(*partition).start else {
            continue;
        };
        facts.extend(write_earlier_record(world, &mut values, *partition, start));
        let behind = |id: &BrokerId| !state.isr.contains(id) && !down.contains(id) && state.leader.is_some();
        let behind: Brokers = state.replicas.iter().copied().filter(behind).collect();
        for id in &state.replicas {
            let Value::Replica(replica) = &mut values[world.index(Slot::Replica(*id, *partition))] else {
                continue;
            };
            if behind.contains(id) {
                *replica = failed_follower(state);
            } else if let Role::Leader(leading) = &mut replica.role {
                let peers = leading.peers.iter_mut();
                let behind = peers.filter(|(id, _)| behind.contains(id));
                behind.for_each(|(_, peer)| *peer = Peer::default());
            }
        }
    }
    let command = Command::Restore(restored);
    let action = Action::Command(Node::Controller, command);
    let offer = Kafka::scripted(config, &action).expect("a command is possible at any time");
    let offer = facts.into_iter().fold(offer, |offer, (node, fact)| {
        offer.op(Slot::Ledger, Op::Record(node, fact))
    });
    (values, offer)
}

/// Returns a follower that does not fetch until the next leader epoch. Kafka: `AbstractFetcherThread.markPartitionFailed`.
fn failed_follower(state: &PartitionState) -> Replica {
    Replica {
        role: Role::Follower(Following {
            leader: state.leader,
            fetch: FetchState::Failed,
            ..Following::default()
        }),
        leader_epoch: state.leader_epoch,
        partition_epoch: state.partition_epoch,
        ..Replica::default()
    }
}

/// Gives complete replicas a committed record, if the partition is in an outage. Returns the facts for the ledger.
fn write_earlier_record(
    world: &World<'_>,
    values: &mut [Value],
    partition: Partition,
    start: &PartitionStart,
) -> Vec<(Node, Fact)> {
    let config = world.config();
    let replicas = &config.placed(partition).assignment;
    let complete: Brokers = replicas.iter().copied().filter(|id| start.is_complete(*id)).collect();
    let Some(first) = complete.first().filter(|_| start.has_earlier_record(replicas)) else {
        return Vec::new();
    };
    let record = earlier_record(partition);
    let mut topic = None;
    for id in replicas {
        if let Value::Log(log) = &mut values[world.index(Slot::Log(*id, partition))] {
            log.truncate(Offset::ZERO);
            if complete.contains(id) {
                write(log, record);
                if config.down_at_start().get(id) == Some(&End::Clean) {
                    log.flush();
                }
                topic = Some(log.topic());
            }
        }
    }
    let min_isr = config.topic_of(partition).settings.min_isr.min(replicas.len() as u8);
    let node = Node::Broker(*first);
    let stored = Stored {
        offset: Offset::ZERO,
        record,
        epoch: LeaderEpoch(0),
    };
    let committed = Fact::Committed {
        partition,
        topic: topic.unwrap_or_default(),
        epoch: LeaderEpoch(0),
        isr: complete.len() as u8,
        min_isr,
        quorum: complete.clone(),
        high_watermark: Offset(1),
        records: [stored].into_iter().collect(),
    };
    let is_safe = complete.len() >= usize::from(min_isr);
    let acked = Fact::Acked {
        partition,
        acks: if is_safe { Acks::All } else { Acks::Leader },
        base: Offset::ZERO,
        records: [record].into_iter().collect(),
    };
    [(node, committed), (node, acked)].into()
}

fn write(log: &mut Log, record: RecordId) {
    log.append(Batch {
        base: Offset::ZERO,
        epoch: LeaderEpoch(0),
        records: [record].into_iter().collect(),
        header: None,
    });
    log.set_high_watermark(Offset(1));
    log.write_checkpoint();
}

/// Lets live replicas fetch from their leaders: those that a reassignment adds, and with a clock all that are not stuck.
fn resume_copies(cluster: &mut impl Preparation, down: &[BrokerId]) {
    let world = cluster.world();
    let mut values = world.values().to_vec();
    let mut fetchers = Vec::new();
    for partition in world.config().all_partitions() {
        let placed = world.config().placed(partition);
        let Some(start) = &placed.start else { continue };
        let resumed = if world.config().pace == TimeModel::Clock && !start.has_stuck_followers {
            &placed.assignment
        } else {
            &start.adding
        };
        for id in resumed.iter().filter(|id| !down.contains(id)) {
            if let Value::Replica(replica) = &mut values[world.index(Slot::Replica(*id, partition))]
                && let Role::Follower(following) = &mut replica.role
                && following.fetch == FetchState::Failed
            {
                following.fetch = FetchState::BackingOff;
                fetchers.push((Node::Broker(*id), Timer::FetchBackoff(partition)));
            }
        }
    }
    cluster.set_values(values);
    for (node, timer) in fetchers {
        cluster.perform(&Offer::new(Action::Fire(node, timer)).step(node, Input::Fired(timer)));
    }
}

/// Lets the other live replicas outside the ISR wait for the end of a backoff, after which they fetch.
fn back_off_followers(cluster: &mut impl Preparation, down: &[BrokerId]) {
    let world = cluster.world();
    let config = world.config();
    let mut values = world.values().to_vec();
    // Only a clock reads the effects of arming a timer.
    let (mut chooser, mut effects) = (Harmless, Effects::<Kafka>::default());
    for partition in config.all_partitions() {
        let replicas = config.placed(partition).assignment.iter();
        for id in replicas.filter(|id| !down.contains(id)) {
            if let Value::Replica(replica) = &mut values[world.index(Slot::Replica(*id, partition))]
                && let Role::Follower(following) = &mut replica.role
                && following.fetch == FetchState::Failed
            {
                following.fetch = FetchState::BackingOff;
                let mut cx = Context::new(Node::Broker(*id), config, Arrival::InOrder, &mut chooser, &mut effects);
                cx.arm(&mut replica.timers, Timer::FetchBackoff(partition), Since::Now);
            }
        }
    }
    cluster.set_values(values);
}
