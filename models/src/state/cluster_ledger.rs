//! The part of the ledger that belongs to no single partition: commits of clients, and outdated metadata. It also has
//! the failures of each partition, which only excuses read.

use alloc::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

use super::excuses::Failures;
use crate::fact::{Ending, Polled, Progress};
use crate::terms::ids::{ClientId, GroupIndex, Node, Offset, Partition, RecordId};

/// The commits of members and of transactional producers.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
pub struct Commits {
    /// The largest offset of each group and partition whose commit was acknowledged.
    pub offsets: BTreeMap<(GroupIndex, Partition), Offset>,
    /// The transactions whose commit was requested, by producer and number.
    pub transactions: BTreeMap<(ClientId, u8), Ending>,
    /// The input of each transaction of a member, by producer and number.
    pub inputs: BTreeMap<(ClientId, u8), Polled>,
    /// The records that members with `read_committed` have received.
    pub read: BTreeSet<RecordId>,
}

impl Commits {
    pub(super) fn record(&mut self, node: Node, progress: Progress) {
        let Node::Client(client) = node else { return };
        match progress {
            Progress::OffsetCommitted(group, partition, offset) => {
                let known = self.offsets.entry((group, partition)).or_default();
                *known = offset.max(*known);
            }
            Progress::Commit(number, ending) => {
                self.transactions.insert((client, number), ending);
            }
            Progress::Processing(number, polled) => drop(self.inputs.insert((client, number), polled)),
            Progress::ReadCommitted(record) => drop(self.read.insert(record)),
        }
    }
}

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
pub(super) struct ClusterLedger {
    /// Whether a broker has applied an outdated `UpdateMetadata` request.
    pub(super) told_late: bool,
    pub(super) commits: Commits,
    /// Whether a disk can lose records in this world.
    pub(super) can_lose_data: bool,
    /// The number of brokers. It is 0 unless a disk can lose records.
    pub(super) brokers: u8,
    pub(super) failures: BTreeMap<Partition, Failures>,
}
