//! The symptoms of the cluster, of a broker with its replica, and of two replicas.

use std::cmp::Ordering;
use std::mem::{Discriminant, discriminant};

use models::metadata::{BrokerState, PartitionState};
use models::state::broker::Stage;
use models::state::log::Log;
use models::state::replica::{FetchState, Replica, Role};
use models::state::slots::Value;
use models::state::zk::{Phase, RequestPurpose, Then};
use models::terms::ids::BrokerId;

use super::state::{Age, Broker, Key, LogDifference, State, Symptoms};
use super::threads::of_threads;

#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub enum OfCluster {
    NoPartition,
    NoLeader,
    UnderMinIsr,
    Reassigning,
    HasCommitted,
}

/// The place of a broker in the metadata of the partition.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub enum Standing {
    Leader,
    InIsr,
    InElr,
    Replica,
    NoReplica,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub enum OfBroker {
    Standing(Standing),
    /// A reassignment adds it, or has removed it while it stays in the ISR.
    Moving,
    NotServing(Discriminant<Stage>),
    Fenced,
    ShuttingDown,
    /// The metadata has the epoch of an earlier process.
    OldRegistration,
    StoppedCleanly,
    HasLostData,
    OldTopicSettings,
    OldRegistrationsOfOthers,
    LogOfOtherTopic,
    OldLeaderEpoch(Age),
    /// The end of its log, against the committed records.
    LogEnd(Ordering),
    LowHighWatermark,
    OldLastBatch(Age),
    HasDeletedRecords,
    Leads,
    Follows,
    /// The size of the ISR that it proposes, against its ISR.
    Proposes(Ordering),
    WritesWait,
    OldPartitionEpoch,
    NotFetching(Discriminant<FetchState>),
    Controller(OfController),
    Threads(Key),
    /// Its log without tiers has rolled.
    HasClosedSegment,
    HasSilentDamage,
    /// A log directory has failed, or is full.
    HasUnwritableDirectory,
    MovesToDirectory,
}

/// The symptoms of a broker that acts as ZooKeeper's controller.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub enum OfController {
    Elected,
    /// ZooKeeper has another controller, or none.
    Replaced,
    /// Its cache has another state of the partition than ZooKeeper.
    OldState,
    EventsWait,
    Reading,
    Reassigning(Discriminant<Phase>),
    Writing(Discriminant<Then>),
}

/// The symptoms of a replica against another one.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub enum Between {
    Log(LogDifference),
    LeaderEpoch(Ordering),
    Follows,
    /// The log end that the leader has noted for the other one, against its real one.
    NotedEnd(Ordering),
    /// Whether the other one is in the leader's ISR, against the metadata.
    InOwnIsr(Ordering),
    /// Whether it is in the proposed ISR, against the leader's ISR.
    InProposal(Ordering),
}

pub fn of_cluster(state: &State<'_>) -> Symptoms<OfCluster> {
    let mut found = Symptoms::new();
    found.add_if(state.committed.0 > 0, OfCluster::HasCommitted);
    let Some(current) = state.current else {
        found.add(OfCluster::NoPartition);
        return found;
    };
    let min_isr = state
        .metadata
        .topic(state.topic())
        .map_or(0, |settings| settings.min_isr);
    found.add_if(current.leader.is_none(), OfCluster::NoLeader);
    found.add_if(current.isr.len() < min_isr.into(), OfCluster::UnderMinIsr);
    found.add_if(
        current.adding.len() + current.removing.len() > 0,
        OfCluster::Reassigning,
    );
    found
}

/// Whether a broker has or had a replica of the partition, or is the controller.
pub fn is_concerned(state: &State<'_>, broker: &Broker<'_>) -> bool {
    let is_used = |(replica, log): (&Replica, &Log)| replica.role != Role::Offline || log.end().0 > 0;
    broker.replica.is_some_and(is_used)
        || state
            .current
            .is_none_or(|current| current.replicas.contains(&broker.id))
        || state.metadata.controller() == Some(broker.id)
}

pub fn of_broker(state: &State<'_>, broker: &Broker<'_>) -> Symptoms<OfBroker> {
    let Broker { id, life, .. } = *broker;
    let mut found = Symptoms::new();
    if let Some(current) = state.current {
        found.add(OfBroker::Standing(standing(current, id)));
        let is_left_over = current.isr.contains(&id) && !current.replicas.contains(&id);
        found.add_if(current.adding.contains(&id) || is_left_over, OfBroker::Moving);
    }
    found.add_if(
        life.stage != Stage::Serving,
        OfBroker::NotServing(discriminant(&life.stage)),
    );
    let registration = state.metadata.broker(id);
    match registration.map(|registration| registration.state) {
        None | Some(BrokerState::Fenced) => found.add(OfBroker::Fenced),
        Some(BrokerState::ShuttingDown) => found.add(OfBroker::ShuttingDown),
        Some(BrokerState::Unfenced | BrokerState::Controlling) => {}
    }
    let is_old = registration.is_some_and(|registration| registration.epoch != life.epoch);
    found.add_if(is_old, OfBroker::OldRegistration);
    found.add_if(life.clean_marker.is_some(), OfBroker::StoppedCleanly);
    found.add_if(state.ledger.is_lossy(id), OfBroker::HasLostData);
    if let Some(Value::Image(image)) = broker.image.filter(|_| life.is_up()) {
        let has_old_settings = || image.0.topic(state.topic()) != state.metadata.topic(state.topic());
        found.add_if(
            broker.replica.is_some() && has_old_settings(),
            OfBroker::OldTopicSettings,
        );
        found.add_if(
            image.0.brokers() != state.metadata.brokers(),
            OfBroker::OldRegistrationsOfOthers,
        );
    }
    if let Some((replica, log)) = broker.replica {
        add_log(state, log, &mut found);
        add_replica(state, replica, &mut found);
        for &symptom in of_threads(state, replica, log).keys() {
            found.add(OfBroker::Threads(symptom));
        }
    }
    add_controller(state, broker, &mut found);
    add_disks(state, broker, &mut found);
    found
}

fn add_disks(state: &State<'_>, broker: &Broker<'_>, found: &mut Symptoms<OfBroker>) {
    let has_rolled = |log: &Log| log.local_segments().is_none() && log.segment_bases().nth(1).is_some();
    found.add_if(
        broker.replica.is_some_and(|(_, log)| has_rolled(log)),
        OfBroker::HasClosedSegment,
    );
    let mut damaged = state.ledger.damaged_brokers(state.partition);
    found.add_if(damaged.any(|id| id == broker.id), OfBroker::HasSilentDamage);
    if let Some(directories) = &broker.life.directories {
        let mut all = directories.all.iter();
        found.add_if(
            all.any(|own| own.is_full || own.is_offline),
            OfBroker::HasUnwritableDirectory,
        );
        found.add_if(!directories.moves.is_empty(), OfBroker::MovesToDirectory);
    }
}

pub fn standing(current: &PartitionState, id: BrokerId) -> Standing {
    match current {
        _ if current.leader == Some(id) => Standing::Leader,
        _ if current.isr.contains(&id) => Standing::InIsr,
        _ if current.elr.contains(&id) => Standing::InElr,
        _ if current.replicas.contains(&id) => Standing::Replica,
        _ => Standing::NoReplica,
    }
}

fn add_log(state: &State<'_>, log: &Log, found: &mut Symptoms<OfBroker>) {
    found.add_if(
        log.topic() != state.metadata.topic_id(state.topic()),
        OfBroker::LogOfOtherTopic,
    );
    found.add_order(log.end(), state.committed, OfBroker::LogEnd);
    found.add_if(log.high_watermark() < state.committed, OfBroker::LowHighWatermark);
    found.add_some(
        log.batches().last().and_then(|batch| state.age(batch.epoch)),
        OfBroker::OldLastBatch,
    );
    found.add_if(log.start().0 > 0, OfBroker::HasDeletedRecords);
}

fn add_replica(state: &State<'_>, replica: &Replica, found: &mut Symptoms<OfBroker>) {
    match &replica.role {
        Role::Offline => return,
        Role::Leader(leading) => {
            found.add(OfBroker::Leads);
            if let Some(proposal) = &leading.pending {
                found.add_order(proposal.0.len(), leading.isr.len(), OfBroker::Proposes);
            }
            found.add_if(!leading.waiting.is_empty(), OfBroker::WritesWait);
            let is_old = state
                .current
                .is_some_and(|current| current.partition_epoch != replica.partition_epoch);
            found.add_if(is_old, OfBroker::OldPartitionEpoch);
        }
        Role::Follower(following) => {
            found.add(OfBroker::Follows);
            let is_fetching = matches!(following.fetch, FetchState::InFlight(_));
            found.add_if(!is_fetching, OfBroker::NotFetching(discriminant(&following.fetch)));
        }
    }
    found.add_some(state.age(replica.leader_epoch), OfBroker::OldLeaderEpoch);
}

fn add_controller(state: &State<'_>, broker: &Broker<'_>, found: &mut Symptoms<OfBroker>) {
    let Some(Value::KafkaController(controller)) = broker.controller else {
        return;
    };
    let Some(active) = &controller.active else { return };
    let mut add = |symptom| found.add(OfBroker::Controller(symptom));
    add(if state.metadata.controller() == Some(broker.id) {
        OfController::Elected
    } else {
        OfController::Replaced
    });
    if state
        .current
        .is_some_and(|current| Some(current) != active.cluster.partition(state.partition))
    {
        add(OfController::OldState);
    }
    if !active.events.is_empty() {
        add(OfController::EventsWait);
    }
    match &active.doing {
        None => {}
        Some(RequestPurpose::Writing(plan)) => add(match &plan.then {
            Then::Moved(_, phase) => OfController::Reassigning(discriminant(phase)),
            then => OfController::Writing(discriminant(then)),
        }),
        Some(_) => add(OfController::Reading),
    }
}

pub fn between(state: &State<'_>, one: &Broker<'_>, other: &Broker<'_>) -> Symptoms<Between> {
    let mut found = Symptoms::new();
    let Some(((replica, log), (other_replica, other_log))) = one.replica.zip(other.replica) else {
        return found;
    };
    let other = other.id;
    found.add_some(LogDifference::of(log.batches(), other_log.batches()), Between::Log);
    if replica.role != Role::Offline && other_replica.role != Role::Offline {
        found.add_order(replica.leader_epoch, other_replica.leader_epoch, Between::LeaderEpoch);
    }
    match &replica.role {
        Role::Offline => {}
        Role::Follower(following) => found.add_if(following.leader == Some(other), Between::Follows),
        Role::Leader(leading) => {
            if let Some(noted) = leading.peer(other).and_then(|peer| peer.end) {
                found.add_order(noted, other_log.end(), Between::NotedEnd);
            }
            let is_in_isr = leading.isr.contains(&other);
            if let Some(current) = state.current {
                found.add_order(is_in_isr, current.isr.contains(&other), Between::InOwnIsr);
            }
            if let Some(proposal) = &leading.pending {
                found.add_order(proposal.names(other), is_in_isr, Between::InProposal);
            }
        }
    }
    found
}
