//! State of a server: its role in memory, its two epoch files, and its transaction log.

use alloc::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use sim_core::{Fate, File, Journal, Tear};

use super::connections::Service;
use crate::consensus::net::Mark;
use crate::message::zab::{Txn, Zxid, last};
use crate::terms::members::{Epoch, NodeId, NodeSet};

/// Progress of a follower with its leader.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Phase {
    /// Waits for the new epoch.
    Discovery,
    /// Waits for the leader's history.
    Synchronization,
    /// Has the history but must flush it before it acknowledges it (only with `epoch_after_history` off).
    Logging,
    /// Receives proposals.
    Broadcast,
}

/// Leader state.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
pub struct Leading {
    /// Epoch of the leader, once a quorum follows.
    pub epoch: Option<Epoch>,
    /// Followers, with the epoch that each had accepted before.
    pub infos: BTreeMap<NodeId, Epoch>,
    /// Servers that have accepted the epoch, including itself.
    pub accepted: NodeSet,
    /// Followers that were sent the history.
    pub synced: NodeSet,
    /// Acknowledged end of the log of each follower that has the history.
    pub acks: BTreeMap<NodeId, u32>,
    pub stage: Stage,
}

/// Progress of a leader towards serving requests.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
pub enum Stage {
    /// A quorum has not accepted the epoch yet.
    #[default]
    Proposed,
    /// A quorum has accepted the epoch and is receiving the history.
    Accepted,
    /// A quorum has the history. The leader serves requests.
    Established,
}

/// Role of a server. ZooKeeper: `QuorumPeer.ServerState`.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
pub enum Role {
    /// The process is stopped.
    #[default]
    Down,
    /// Looks for a leader.
    Looking {
        /// Servers that want to follow this one, with the epoch that each has accepted.
        infos: BTreeMap<NodeId, Epoch>,
    },
    Following {
        leader: NodeId,
        phase: Phase,
    },
    /// Leads, or waits for a quorum to accept its epoch.
    Leading(Leading),
}

impl Role {
    /// Returns the role of a server that looks for a leader and has no followers yet.
    pub(crate) fn looking() -> Self {
        Self::Looking { infos: BTreeMap::new() }
    }
}

/// A server, with its two epoch files.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
pub struct Member {
    accepted: File<Epoch>,
    current: File<Epoch>,
    pub role: Role,
    /// Connections and pending writes of its clients. Any change of role or leader resets them.
    pub service: Service,
}

impl Member {
    /// Returns the newest epoch that it has accepted (`acceptedEpoch`).
    pub(crate) fn accepted(&self) -> Epoch {
        (*self.accepted.read()).max(self.current())
    }

    /// Returns the epoch of its history (`currentEpoch`).
    pub fn current(&self) -> Epoch {
        *self.current.read()
    }

    /// Returns true if the process is running.
    pub fn is_up(&self) -> bool {
        self.role != Role::Down
    }

    /// Changes the role and drops all client connections. Returns the previous role.
    pub(crate) fn turn(&mut self, role: Role) -> Role {
        self.service = Service::default();
        core::mem::replace(&mut self.role, role)
    }

    /// Writes the accepted epoch, and flushes it if `flush` is set.
    pub(crate) fn accept(&mut self, epoch: Epoch, flush: bool) {
        self.accepted.write(epoch);
        if flush {
            self.accepted.flush();
        }
    }

    /// Writes and flushes the current epoch.
    pub(crate) fn enter(&mut self, epoch: Epoch) {
        self.current.write(epoch);
        self.current.flush();
    }

    /// Returns true if a power loss could change the accepted epoch.
    pub(crate) fn is_at_risk(&self) -> bool {
        self.accepted.is_at_risk()
    }

    pub(crate) fn lose_power(&mut self, fate: Fate) {
        self.accepted.lose_power(fate);
    }

    /// Replaces the disk with an empty one.
    pub(crate) fn wipe(&mut self) {
        self.accepted = File::default();
        self.current = File::default();
    }

    /// Handles a closed connection or a stopped server. A leader removes the follower; a follower without its leader looks for a new one.
    pub(crate) fn mark(&mut self, mark: Mark) {
        match (&mut self.role, mark) {
            (_, Mark::Gone(id)) if id.is_client() => self.service.leaves(id),
            (Role::Leading(leading), Mark::Gone(id) | Mark::Dead(id)) => leading.forget(id),
            (Role::Looking { infos }, Mark::Gone(id) | Mark::Dead(id)) => {
                infos.remove(&id);
            }
            (Role::Following { leader, .. }, Mark::Dead(id)) if *leader == id => {
                self.turn(Role::looking());
            }
            (_, Mark::Gone(_) | Mark::Dead(_)) => {}
            (_, Mark::Close(..) | Mark::Open(..) | Mark::Outdated(..)) => panic!("a server is not told: {mark}"),
        }
    }
}

impl Leading {
    /// Removes a follower. Its acceptance of the epoch still counts.
    pub(crate) fn forget(&mut self, id: NodeId) {
        self.infos.remove(&id);
        self.synced = self.synced.without(id);
        self.acks.remove(&id);
    }
}

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
pub struct Log {
    txns: Journal<Txn>,
    committed: u32,
}

impl Log {
    pub fn txns(&self) -> &[Txn] {
        self.txns.entries()
    }

    /// Returns the number of transactions.
    pub fn end(&self) -> u32 {
        self.txns().len() as u32
    }

    /// Returns the number of flushed transactions.
    pub(crate) fn flushed(&self) -> u32 {
        self.txns.durable() as u32
    }

    /// Returns the number of committed transactions, as far as this server has learned.
    pub(crate) fn committed(&self) -> u32 {
        self.committed
    }

    /// Returns the transactions that make up the tree on this server, which are the committed ones.
    pub fn tree(&self) -> &[Txn] {
        &self.txns()[..self.committed as usize]
    }

    /// Returns the zxid of the last transaction.
    pub(crate) fn zxid(&self) -> Zxid {
        last(self.txns())
    }

    /// Advances the committed position, and returns the newly committed transactions.
    pub fn commit(&mut self, end: u32) -> &[Txn] {
        let before = self.committed;
        self.committed = end.min(self.end()).max(before);
        &self.txns.entries()[before as usize..self.committed as usize]
    }

    /// Appends a transaction without flushing it.
    pub(crate) fn append(&mut self, txn: Txn) {
        self.txns.append(txn);
    }

    /// Returns the position where this log and `history` diverge.
    pub(crate) fn parting(&self, history: &[Txn]) -> u32 {
        self.txns().iter().zip(history).take_while(|(a, b)| a == b).count() as u32
    }

    /// Keeps the first `end` transactions.
    pub(crate) fn truncate(&mut self, end: u32) {
        self.txns.truncate(end as usize);
        self.committed = self.committed.min(end);
    }

    /// Flushes all transactions.
    pub(crate) fn flush(&mut self) {
        self.txns.flush();
    }

    /// Returns how many transactions a power loss could remove.
    pub(crate) fn at_risk(&self) -> usize {
        self.txns.at_risk()
    }

    /// Removes the last `txns` transactions, which a power loss destroyed.
    pub fn lose(&mut self, txns: usize) {
        self.txns.lose_power(txns, Tear::Clean);
    }

    /// Resets the committed position, which is only in memory, when the process ends.
    pub(crate) fn close(&mut self) {
        self.committed = 0;
    }
}
