//! The type of the model, its commands and timers, the values of its slots, and the footprints of its handlers.

use core::fmt;

use serde::{Deserialize, Serialize};
use sim_core::{Queue, footprint};

use super::member::{Log, Member};
use super::{Client, Ledger};
use crate::consensus::net::{Faults, Links, Slot};
use crate::message::zab::Msg;
use crate::terms::members::NodeId;

/// The ZooKeeper ensemble as a [`sim_core::Model`].
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub struct Zab;

/// Effects that a handler of this model can request.
pub type Context<'s> = sim_core::Context<'s, Zab>;

/// Declares the slots of a step, or runs the step.
pub type Stages<'s> = sim_core::Stage<'s, Zab>;

/// The state of one ensemble.
pub type World<'m> = sim_core::World<'m, Zab>;

/// A request by the client, or a move to another server.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Command {
    /// Writes the transaction with this number.
    Write(u8),
    /// Reads the tree.
    Read,
    /// Connects to this server.
    Go(NodeId),
}

impl fmt::Display for Command {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Write(number) => write!(f, "write t{number}"),
            Self::Read => f.write_str("read"),
            Self::Go(server) => write!(f, "go to {server}"),
        }
    }
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Timer {
    /// Starts an election with this server as candidate, because it lacks a leader or a quorum of followers.
    Election,
    /// Flushes the page cache to disk.
    Flush,
}

impl fmt::Display for Timer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Election => "looks for a leader",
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
    Client(Client),
    Queue(Queue<Msg>),
    Ledger(Ledger),
}

footprint! { Zab, Slot, Value;
    pub struct Side(me: NodeId) { member: write Member(me), log: write Log(me) }
    pub struct ClientSide() { client: write Client() }
}
