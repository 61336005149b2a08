//! The symptoms of a member of the metadata quorum, alone and against another one.

use std::cmp::Ordering;
use std::mem::{Discriminant, discriminant};

use models::consensus::raft::member::Role;
use models::state::raft_host::RaftManager;
use models::state::slots::{Slot, Value};
use models::terms::members::NodeId;

use super::state::{Age, LogDifference, State, Symptoms};

#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub enum OfMember {
    Role(Discriminant<Role>),
    /// It is a broker, and does not vote.
    Observer,
    /// Another member has a higher epoch.
    OldEpoch(Age),
    HasVoted,
    UnflushedEntries,
    UncommittedEntries,
    HasSnapshot,
    /// Its controller is active, in this or in an earlier epoch.
    Active(Option<Age>),
}

/// The symptoms of a member against another one.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub enum Between {
    Log(LogDifference),
    Epoch(Ordering),
    Follows,
    /// The other one lacks entries that this one takes for committed.
    LacksCommitted,
    /// The log end that the leader has noted for the other one, against its real one.
    NotedEnd(Ordering),
}

pub fn manager<'w>(state: &State<'w>, id: NodeId) -> &'w RaftManager {
    let Value::RaftManager(manager) = state.world.get(Slot::RaftManager(id)) else {
        panic!("each member has a log")
    };
    manager
}

/// `highest` is the highest epoch of all members.
pub fn of_member(state: &State<'_>, id: NodeId, highest: u32) -> Symptoms<OfMember> {
    let (RaftManager { member, log, .. }, mut found) = (manager(state, id), Symptoms::new());
    let roster = state.world.config().roster();
    found.add(OfMember::Role(discriminant(&member.role)));
    found.add_if(!roster.is_controller(id), OfMember::Observer);
    found.add_some(Age::of(member.epoch().0, highest), OfMember::OldEpoch);
    found.add_if(member.state().voted.is_some(), OfMember::HasVoted);
    found.add_if(log.flushed() < log.end(), OfMember::UnflushedEntries);
    found.add_if(log.high_watermark() < log.end(), OfMember::UncommittedEntries);
    found.add_if(log.start().0 > 0, OfMember::HasSnapshot);
    if let Some(Value::QuorumController(controller)) = state.slot(Slot::QuorumController(id)) {
        found.add_some(controller.active, |epoch| OfMember::Active(Age::of(epoch.0, highest)));
    }
    found
}

pub fn between(own: &RaftManager, other: NodeId, theirs: &RaftManager) -> Symptoms<Between> {
    let mut found = Symptoms::new();
    found.add_some(LogDifference::of(own.log.entries(), theirs.log.entries()), Between::Log);
    found.add_order(own.member.epoch(), theirs.member.epoch(), Between::Epoch);
    found.add_if(theirs.log.end() < own.log.high_watermark(), Between::LacksCommitted);
    match &own.member.role {
        Role::Follower(following) => found.add_if(following.leader == other, Between::Follows),
        Role::Leader(leading) => {
            if let Some(noted) = leading.ends.get(&other) {
                found.add_order(*noted, theirs.log.end(), Between::NotedEnd);
            }
        }
        Role::Down | Role::Unattached | Role::Prospective { .. } | Role::Candidate { .. } | Role::Resigned => {}
    }
    found
}
