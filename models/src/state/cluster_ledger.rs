//! The part of the ledger that belongs to no single partition: commits of clients, and outdated metadata. It also has
//! the failures of partitions, because [`Promises`](super::ledger::Promises) has only public fields.

use alloc::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

use super::excuses::Failures;
use crate::fact::{Ending, Polled, Progress};
use crate::terms::{ClientId, GroupIndex, Node, Offset, Partition, RecordId};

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
#[serde(from = "Written", into = "Written")]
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

/// The canonical bytes of [`ClusterLedger`]. Without commits they are those of one `bool`, because stored runs contain such digests.
#[derive(Serialize, Deserialize)]
enum Written {
    Nothing,
    ToldLate,
    Commits(
        bool,
        BTreeMap<(GroupIndex, Partition), Offset>,
        BTreeMap<(ClientId, u8), Ending>,
    ),
    All(bool, Commits),
    WithFailures(bool, Commits, bool, u8, BTreeMap<Partition, Failures>),
}

impl From<ClusterLedger> for Written {
    fn from(ledger: ClusterLedger) -> Self {
        let (told_late, commits) = (ledger.told_late, ledger.commits);
        if ledger.can_lose_data || !ledger.failures.is_empty() {
            return Self::WithFailures(
                told_late,
                commits,
                ledger.can_lose_data,
                ledger.brokers,
                ledger.failures,
            );
        }
        match (told_late, commits == Commits::default()) {
            (false, true) => Self::Nothing,
            (true, true) => Self::ToldLate,
            (_, false) if commits.inputs.is_empty() && commits.read.is_empty() => {
                Self::Commits(told_late, commits.offsets, commits.transactions)
            }
            (_, false) => Self::All(told_late, commits),
        }
    }
}

impl From<Written> for ClusterLedger {
    fn from(written: Written) -> Self {
        let (told_late, commits) = match written {
            Written::Nothing => (false, Commits::default()),
            Written::ToldLate => (true, Commits::default()),
            Written::Commits(told_late, offsets, transactions) => {
                let commits = Commits {
                    offsets,
                    transactions,
                    ..Commits::default()
                };
                (told_late, commits)
            }
            Written::All(told_late, commits) => (told_late, commits),
            Written::WithFailures(told_late, commits, can_lose_data, brokers, failures) => {
                return Self {
                    told_late,
                    commits,
                    can_lose_data,
                    brokers,
                    failures,
                };
            }
        };
        Self {
            told_late,
            commits,
            ..Self::default()
        }
    }
}
