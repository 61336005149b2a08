//! Describes each follower together with its leader, for the search that is guided towards a loss.
//!
//! That search has a cell for each pair of symptoms, so it gets fewer symptoms than a view has.

use std::cmp::Ordering;

use models::state::replica::Role;
use models::terms::Disk;
use models::terms::ids::Node;

use super::brokers::{self, Between, OfBroker};
use super::in_flight::InFlight;
use super::quorum;
use super::signs::Suspect;
use super::state::{Age, Broker, Key, State};
use crate::timeouts::Obstacle;

/// The symptoms that only this description has.
#[derive(Hash)]
enum Symptom {
    OfLeader(Key),
    OfRelation(Key),
    OfController(Key),
    Stalled,
    Paused,
    CutOffFromLeader,
}

pub fn describe(
    state: &State<'_>,
    in_flight: &InFlight,
    suspects: &[Suspect],
    mut visit: impl FnMut(&Suspect, &[Key]),
) {
    let broker = |id| state.brokers.iter().find(|broker| broker.id == id);
    let leader = state.current.and_then(|current| broker(current.leader?));
    let mut symptoms = of_controllers(state);
    if let Some(leader) = leader {
        let waiting = in_flight.at(Node::Broker(leader.id)).copied();
        let all = of_leader(state, leader)
            .into_iter()
            .chain(obstacles(leader))
            .chain(waiting);
        symptoms.extend(all.map(|key| Key::of(Symptom::OfLeader(key))));
    }
    let shared = symptoms.len();
    for suspect in suspects
        .iter()
        .filter(|suspect| leader.is_none_or(|leader| leader.id != suspect.id))
    {
        let (follower, node) = (
            broker(suspect.id).expect("a suspect is a broker"),
            Node::Broker(suspect.id),
        );
        symptoms.truncate(shared);
        let is_unusual =
            |key: &&Key| **key != Key::of(OfBroker::Follows) && **key != Key::of(OfBroker::LogEnd(Ordering::Less));
        symptoms.extend(brokers::of_broker(state, follower).keys().iter().filter(is_unusual));
        symptoms.extend(in_flight.at(node).copied().chain(obstacles(follower)));
        if let Some(leader) = leader {
            let (between, leader_node) = (brokers::between(state, leader, follower), Node::Broker(leader.id));
            let unusual = between.keys().iter().filter(|key| **key != Key::of(Between::Follows));
            symptoms.extend(unusual.map(|key| Key::of(Symptom::OfRelation(*key))));
            symptoms.extend(
                in_flight
                    .between(leader_node, node)
                    .chain(in_flight.between(node, leader_node)),
            );
            if Obstacle::CutLink(leader.id, follower.id).lasts(&|slot| state.world.get(slot)) {
                symptoms.push(Key::of(Symptom::CutOffFromLeader));
            }
        }
        symptoms.push(Key::of(suspect.signs));
        visit(suspect, &symptoms);
    }
}

/// Returns the symptoms of the leader that decide whether it can commit a record, and with which replicas.
fn of_leader(state: &State<'_>, leader: &Broker<'_>) -> Vec<Key> {
    let wanted = [
        OfBroker::LogEnd(Ordering::Greater),
        OfBroker::OldLeaderEpoch(Age::Previous),
        OfBroker::OldLeaderEpoch(Age::Older),
        OfBroker::Proposes(Ordering::Greater),
        OfBroker::Proposes(Ordering::Less),
        OfBroker::WritesWait,
        OfBroker::OldPartitionEpoch,
        OfBroker::Follows,
    ];
    let present = brokers::of_broker(state, leader);
    let mut keys: Vec<Key> = wanted
        .map(Key::of)
        .into_iter()
        .filter(|key| present.keys().contains(key))
        .collect();
    let is_offline = leader.replica.is_some_and(|(replica, _)| replica.role == Role::Offline);
    keys.extend(is_offline.then(|| Key::of(OfBroker::NotServing(std::mem::discriminant(&leader.life.stage)))));
    keys
}

fn obstacles(broker: &Broker<'_>) -> impl Iterator<Item = Key> {
    let stalled = (broker.life.disk == Disk::Stalled).then(|| Key::of(Symptom::Stalled));
    stalled
        .into_iter()
        .chain(broker.life.timers.is_frozen().then(|| Key::of(Symptom::Paused)))
}

/// Returns one symptom for each controller of a quorum.
fn of_controllers(state: &State<'_>) -> Vec<Key> {
    let ids = || {
        state
            .world
            .config()
            .quorum
            .iter()
            .flat_map(|roster| roster.controllers())
            .map(|(id, _)| id)
    };
    let highest = ids().map(|id| quorum::manager(state, id).member.epoch()).max();
    let of_member = |id| quorum::of_member(state, id, highest.map_or(0, |epoch| epoch.0));
    ids()
        .map(|id| Key::of(Symptom::OfController(Key::of(of_member(id).keys()))))
        .collect()
}
