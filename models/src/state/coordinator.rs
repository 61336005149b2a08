//! The volatile state of a coordinator on one partition of an internal topic, and the requests that wait at a leader for transactions.

use alloc::collections::{BTreeMap, BTreeSet, VecDeque};
use alloc::string::String;
use alloc::vec::Vec;

use serde::{Deserialize, Serialize};
use sim_core::Instant;

use crate::coordinator::{RequestId, group, txn};
use crate::message::coordination::{Marking, Turn, Verification};
use crate::terms::Mark;
use crate::terms::ids::{BrokerId, ClientId, GroupIndex, LeaderEpoch, Offset, Partition, TransactionIndex};

/// The coordinator on a replica. It has a state only while the replica has the role of a leader.
///
/// `G` and `T` identify groups and transactional ids: indexes in a slot, and names elsewhere.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub struct Coordinator<G: Ord = GroupIndex, T: Ord = TransactionIndex> {
    /// The leader epoch in which it coordinates.
    pub epoch: Option<LeaderEpoch>,
    pub groups: BTreeMap<G, HostedGroup>,
    /// Its transactional ids.
    pub transactions: BTreeMap<T, HostedTransaction>,
    /// The appends that wait for the high watermark, oldest first, each with its end offset.
    pub writes: VecDeque<(Offset, Owner<G, T>)>,
    /// The part that only a world without a clock has.
    pub slot: InSlot,
    /// With a clock: the time at which each armed timer fires. A slot has none.
    #[serde(skip, default = "BTreeMap::new")]
    pub deadlines: BTreeMap<ClockedTimer<G, T>, Instant>,
}

impl<G: Ord, T: Ord> Default for Coordinator<G, T> {
    fn default() -> Self {
        Self {
            epoch: None,
            groups: BTreeMap::new(),
            transactions: BTreeMap::new(),
            writes: VecDeque::new(),
            slot: InSlot::default(),
            deadlines: BTreeMap::new(),
        }
    }
}

/// The state of a coordinator in a slot that outlasts its groups and transactional ids.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
pub struct InSlot {
    /// Whether the process is suspended.
    pub frozen: bool,
    /// Whether the replica leads, and the coordinator still reads its log.
    pub loading: bool,
    /// The members that have stopped. This is knowledge of the world, so it survives a restart.
    pub stopped: BTreeSet<ClientId>,
    /// The commits in transactions that wait for a transaction coordinator.
    pub commits: Vec<HeldCommit>,
    /// The markers for offsets that wait for the high watermark.
    pub purgatory: Purgatory,
    /// The result of an unload that has failed. It lasts at most until the process ends.
    pub leftover: Option<Leftover>,
}

/// The result of an exception in a transaction coordinator that becomes a follower (KAFKA-9307).
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Leftover {
    /// The cache is still there after the transition to follower in this leader epoch.
    Cache(LeaderEpoch),
    /// A load has found that cache and has failed. The partition stays in `loadingPartitions`.
    Load,
}

/// A `TxnOffsetCommit` whose group coordinator has asked the transaction coordinator.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub struct HeldCommit {
    /// The broker of the transaction coordinator, and the question to it.
    pub asked: (BrokerId, Verification),
    pub group: GroupIndex,
    pub request: RequestId,
    pub commit: group::Commit,
}

impl Coordinator {
    /// Applies a change of the process, or of a member.
    pub(crate) fn mark(&mut self, mark: Mark) {
        match mark {
            Mark::Freeze | Mark::Thaw => self.slot.frozen = mark == Mark::Freeze,
            Mark::Stopped(client) => drop(self.slot.stopped.insert(client)),
            Mark::Ended => self.slot.stopped = core::mem::take(self).slot.stopped,
            mark => panic!("no such operation on a coordinator: {mark}"),
        }
    }
}

/// A timer of a coordinator with a clock.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum ClockedTimer<G, T> {
    Group(G, group::Timer),
    /// A request for this group has waited for its append for `offsets.commit.timeout.ms`.
    Append(G, RequestId),
    Transaction(T, txn::Timer),
    /// The markers of this transactional id that have failed are sent again.
    Markers(T),
}

/// The group or the transactional id that waits for an append.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Owner<G = GroupIndex, T = TransactionIndex> {
    Group(G),
    /// A transactional id.
    Transaction(T),
}

/// A group at its coordinator.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
pub struct HostedGroup {
    /// Members and offsets.
    pub group: group::Group,
    /// Without a clock: the initial delay and the sessions that run. A session stands for each timeout that removes its member.
    pub timers: BTreeSet<group::Timer>,
    /// Without a clock: the clients that have sent a request about their membership.
    pub clients: BTreeMap<ClientId, Contact>,
}

/// The coordinator's knowledge of a client. It replaces periodic heartbeats, which a world without a clock does not have.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
pub struct Contact {
    /// The member id that the client uses. Its other ids get no heartbeats.
    pub id: String,
    /// The number of ids that it got from this coordinator.
    pub ids: u32,
    /// The generation in its heartbeats, as long as they would change nothing.
    pub steady: Option<i32>,
}

/// A transactional id at its coordinator.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
pub struct HostedTransaction {
    /// Its state.
    pub transaction: txn::Transaction,
    /// Without a clock: the sender of the request that waits for an append.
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
