//! The clients of a quiescent cluster: consumer groups with their offsets, and the records of transactions.
//!
//! The properties of clients judge this form. A play derives it from its [`Ledger`], and a search from the slots of one property.

use models::terms::ids::{Offset, RecordId};
use sim_core::Failure;

pub use crate::properties::client_ledger::{Ledger, Observed, Readable};

/// All clients at one moment. Partitions without a leader and groups without a coordinator are left out.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Clients {
    /// The consumer groups.
    pub groups: Vec<Group>,
    /// The records of transactions.
    pub records: Vec<TransactionalRecord>,
    /// Partitions with an open transaction that no coordinator will end, each with the producer id.
    pub hanging: Vec<(String, u32)>,
}

/// A consumer group.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Group {
    /// `group.id`
    pub name: String,
    /// Partitions of its topics without an owner. Empty if the group has no members.
    pub unowned: Vec<String>,
    /// Partitions that two running members have processed at the same time, with both members.
    pub shared: Vec<(String, [String; 2])>,
    /// Its offset in each partition. A partition can be there twice, because a new owner has found another offset before.
    pub offsets: Vec<GroupOffset>,
    /// Partitions with records that no member has read, though the group has committed a later offset, with their number.
    pub skipped: Vec<(String, u64)>,
    /// The first record of each partition that a member has read, and that the leader no longer has.
    pub vanished: Vec<VanishedRecord>,
}

/// A record that a group has read, and that is gone.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct VanishedRecord {
    pub record: RecordId,
    pub partition: String,
    pub offset: Offset,
}

/// The offset of a group in a partition.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct GroupOffset {
    pub partition: String,
    /// The last commit that the coordinator has acknowledged.
    pub acked: Option<i64>,
    /// The offset that the coordinator has now.
    pub committed: Option<i64>,
    /// The end of the log for consumers.
    pub end: i64,
}

/// A record that a transactional producer has written.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TransactionalRecord {
    pub value: String,
    pub partition: String,
    /// The transaction, as a number.
    pub transaction: u32,
    /// How it has ended for the producer. `None` if the producer got no response.
    pub result: Option<TransactionResult>,
    /// How many times a consumer with `isolation.level=read_committed` finds the record.
    pub visible: usize,
}

/// The acknowledged end of a transaction.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TransactionResult {
    /// It was committed.
    Committed,
    /// It was aborted.
    Aborted,
}

/// A property of clients, checked on a quiescent cluster.
#[derive(Clone, Copy)]
pub struct ClientProperty {
    pub name: &'static str,
    pub check: fn(&Clients) -> Result<(), Failure>,
}
