//! The type of the model, its commands and timers, the values of its slots, and the footprints of its handlers.

use core::fmt;

use serde::{Deserialize, Serialize};
use sim_core::{Queue, footprint};

use super::ledger::Ledger;
use super::member::Member;
use super::{Controller, Log};
use crate::consensus::net::{Faults, Links, Slot};
use crate::message::raft::Msg;
use crate::terms::members::NodeId;

/// The metadata quorum as a [`sim_core::Model`].
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub struct Raft;

/// Effects that a handler of this model can request.
pub type Context<'s> = sim_core::Context<'s, Raft>;

/// Declares the slots of a step, or runs the step.
pub type Stage<'s> = sim_core::Stage<'s, Raft>;

/// The state of one quorum.
pub type World<'m> = sim_core::World<'m, Raft>;

/// A request by a client or an operator.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Command {
    /// Writes the metadata entry with this number.
    Write(u8),
    /// Makes an observer a voter.
    AddVoter(NodeId),
    /// Makes a voter an observer.
    RemoveVoter(NodeId),
}

impl fmt::Display for Command {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Write(number) => write!(f, "write m{number}"),
            Self::AddVoter(id) => write!(f, "add voter {}", id.0),
            Self::RemoveVoter(id) => write!(f, "remove voter {}", id.0),
        }
    }
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Timer {
    /// Election timeout, or the fetch timeout of a follower.
    Election,
    /// No majority of voters has fetched from the leader in time.
    CheckQuorum,
    /// Flushes the page cache to disk.
    Flush,
}

impl fmt::Display for Timer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Election => "election timeout",
            Self::CheckQuorum => "check-quorum timeout",
            Self::Flush => "flush",
        })
    }
}

/// Values of the slots. Each variant has the name of its slot.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
#[allow(missing_docs)]
pub enum Value {
    /// Placeholder while a handler borrows the value.
    #[default]
    Lent,
    Faults(Faults),
    Links(Links),
    Member(Member),
    Log(Log),
    Controller(Controller),
    Queue(Queue<Msg>),
    Ledger(Ledger),
}

footprint! { Raft, Slot, Value;
    pub struct Side(me: NodeId) { member: write Member(me), log: write Log(me) }
    pub struct ControllerSide(me: NodeId) { controller: write Controller(me) }
    /// A controller with the raft member and log that it writes to.
    pub struct WriteSide(me: NodeId) { controller: write Controller(me), member: write Member(me), log: write Log(me) }
}
