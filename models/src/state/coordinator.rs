//! The volatile state of a coordinator on one partition of an internal topic, and the requests that wait at a leader for transactions.

use alloc::collections::{BTreeMap, BTreeSet, VecDeque};
use alloc::string::String;
use alloc::vec::Vec;

use serde::{Deserialize, Serialize};

use crate::coordinator::{group, txn};
use crate::message::coordination::{Marking, Turn, Verification};
use crate::terms::{BrokerId, ClientId, GroupIndex, LeaderEpoch, Offset, Partition, TransactionIndex};

/// The coordinator on a replica. It has a state only while the replica has the role of a leader.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
pub struct Coordinator {
    /// The leader epoch in which it coordinates.
    pub epoch: Option<LeaderEpoch>,
    pub groups: BTreeMap<GroupIndex, HostedGroup>,
    /// Its transactional ids.
    pub transactions: BTreeMap<TransactionIndex, HostedTransaction>,
    /// The appends that wait for the high watermark, oldest first, each with its end offset.
    pub writes: VecDeque<(Offset, Owner)>,
    /// Whether the process is suspended.
    pub frozen: bool,
}

/// The group or the transactional id that waits for an append.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Owner {
    Group(GroupIndex),
    /// A transactional id.
    Transaction(TransactionIndex),
}

/// A group at its coordinator.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
pub struct HostedGroup {
    /// Members and offsets.
    pub group: group::Group,
    /// The initial delay and the sessions that run. A session stands for each timeout that removes its member.
    pub timers: BTreeSet<group::Timer>,
    /// The clients that have sent a request about their membership.
    pub clients: BTreeMap<ClientId, Contact>,
}

/// The coordinator's knowledge of a client. It replaces periodic heartbeats, which a world without a clock does not have.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
pub struct Contact {
    /// The member id that the client uses. Its other ids get no heartbeats.
    pub id: String,
    /// The number of ids that it got from this coordinator.
    pub ids: u8,
    /// The generation in its heartbeats, as long as they would change nothing.
    pub steady: Option<i32>,
}

/// A transactional id at its coordinator.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
pub struct HostedTransaction {
    /// Its state.
    pub transaction: txn::Transaction,
    /// The sender of the request that waits for an append.
    pub caller: Option<Caller>,
    /// The markers that are not written yet.
    pub markers: BTreeMap<Partition, (txn::Marker, Delivery)>,
}

/// The sender of a request to a transaction coordinator.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Caller {
    /// A producer.
    Client(ClientId, Turn),
    /// The leader of a partition.
    Leader(BrokerId, Verification),
}

/// The progress of a marker.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Delivery {
    /// It is sent as soon as the metadata has a leader.
    Due,
    /// It is in flight to this broker.
    Sent(BrokerId),
    /// It is sent again after a backoff.
    Failed,
}

/// The requests of transactions that wait at the leader of a partition.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
pub struct Purgatory {
    /// Batches that wait for the transaction coordinator on a broker.
    pub batches: Vec<(BrokerId, Verification)>,
    /// Markers that wait for the high watermark, each with its sender and its end offset.
    pub markers: Vec<(BrokerId, Marking, Offset)>,
}
