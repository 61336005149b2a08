//! What the ledger knows of one partition: its committed, acknowledged and read records, with their promised copies.

use alloc::collections::{BTreeMap, BTreeSet};
use core::cmp::Ordering;

use serde::{Deserialize, Serialize};

use super::log::Log;
use super::sums::CommittedSum;
use crate::fact::Stored;
use crate::terms::Derived;
use crate::terms::ids::{BrokerId, Brokers, LeaderEpoch, Offset, RecordId, TopicId};
use crate::terms::{Acks, Choice};

/// The copies behind a promise, and the disks that have lost theirs.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub struct Copies {
    /// The number of copies. The loss counts as declared when this many disks have lost the record.
    pub promised: u8,
    /// Brokers with one of these copies whose disks lost it in a power loss or a wipe, and that have not fetched it again.
    pub lost_by: Brokers,
}

impl Copies {
    /// Copies without any loss.
    fn new(promised: u8) -> Self {
        Self {
            promised,
            lost_by: Brokers::new(),
        }
    }

    /// Whether enough disks have lost the record to end the promise.
    pub fn are_lost(&self) -> bool {
        self.lost_by.len() >= usize::from(self.promised)
    }
}

/// A record that must not be lost.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub struct Promise {
    pub record: RecordId,
    /// The copies behind the promise.
    pub copies: Copies,
}

/// A committed record.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub struct Commitment {
    /// The record as in the leader's log.
    pub stored: Stored,
    /// The copies that `min.insync.replicas` guaranteed at the commit, capped at the replicas that the leader counted.
    pub copies: Copies,
}

/// The promises about one partition.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
pub struct Promises {
    /// By offset, the first record that a leader committed there, even if it was already replaced. A record whose loss
    /// is declared is replaced by the next one.
    pub committed: BTreeMap<Offset, Commitment>,
    /// Records that a disk lost before their commit. Such a disk does not count as a copy.
    pub lost_early: BTreeSet<(Offset, RecordId, BrokerId)>,
    /// Offsets at which a record was replaced. Some logs may still have the earlier one. A deletion removes its offsets, so
    /// one below `purged` has a record that was committed after the deletion, or by a later leader than the one that deleted.
    pub gave_way: BTreeSet<Offset>,
    /// Records acknowledged under acks=all, by offset.
    pub acked: BTreeMap<Offset, Promise>,
    /// Records acknowledged under `acks=1`, by offset. They may be lost.
    pub acked_alone: BTreeMap<Offset, RecordId>,
    /// Records that consumers have received, by offset.
    pub read: BTreeMap<Offset, RecordId>,
    /// The largest high watermark that consumers have received.
    pub shown_end: Offset,
    /// The largest leader epoch in which a broker became leader, and that broker.
    pub led: Option<(LeaderEpoch, BrokerId)>,
    /// The controller's latest decision about the leader.
    pub decided: Option<(LeaderEpoch, Option<BrokerId>)>,
    /// Replicas that may be elected cleanly.
    pub electable: Brokers,
    /// The least clean election so far. [`Ledger::excuse`](super::ledger::Ledger::excuse) says which records it may have cost.
    pub unclean: Choice,
    /// The current topic id. Promises about earlier topics of this name have ended.
    pub topic: TopicId,
    /// Committed records of earlier topics. Their acknowledgements may still be in flight.
    pub buried: BTreeSet<RecordId>,
    /// The offset below which an operator has deleted records. Promises about them have ended, but not about those that replace them.
    pub purged: Offset,
    /// A shortcut for [`Self::are_all_in`]. It is public only because a literal with `..Default::default()` needs that.
    #[serde(skip)]
    pub sum: Derived<CommittedSum>,
}

impl Promises {
    /// No promises, with a sum that follows each commit. `Default` has no sum, because a literal can bring its own records.
    pub(super) fn empty() -> Self {
        Self {
            sum: Derived(CommittedSum::starting_at(Offset::ZERO)),
            ..Self::default()
        }
    }

    /// Records what a consumer has received, and the high watermark that came with it.
    pub(super) fn delivered(&mut self, records: &[(Offset, RecordId)], end: Offset) {
        for (offset, record) in records {
            self.compare(*offset, *record);
            self.read.insert(*offset, *record);
        }
        self.shown_end = self.shown_end.max(end);
    }

    /// Whether a log has every committed record, and so every record that clients have seen. If false, the caller has
    /// to check each record.
    pub fn are_all_in(&self, log: &Log) -> bool {
        let known = self.sum.0;
        // The tasks of tiered storage can raise the log start offset without a reason.
        let hides_records = log.local_segments().is_some() && log.start() > self.purged;
        known.is_plain && !hides_records && log.sum(known.start, known.end) == Some(known.sum)
    }

    /// Marks the sum as unusable if a client saw another record than the committed one.
    fn compare(&mut self, offset: Offset, record: RecordId) {
        self.sum.0.is_plain &= self.is_committed(offset, record);
    }

    /// The committed record at this offset.
    pub fn committed_at(&self, offset: Offset) -> Option<&Stored> {
        self.commitment(offset).map(|known| &known.stored)
    }

    /// Most steps ask for the last offset or the next one, which need no search.
    fn commitment(&self, offset: Offset) -> Option<&Commitment> {
        let (last, newest) = self.committed.last_key_value()?;
        match offset.cmp(last) {
            Ordering::Less => self.committed.get(&offset),
            Ordering::Equal => Some(newest),
            Ordering::Greater => None,
        }
    }

    /// The records that a leader with a shorter log has committed at the offsets of deleted ones.
    pub fn committed_after_deletion(&self) -> impl Iterator<Item = &Stored> {
        let offsets = self.gave_way.range(..self.purged);
        offsets.filter_map(|offset| self.committed_at(*offset))
    }

    /// Ends all promises, because the topic is deleted.
    pub(super) fn bury(&mut self) {
        let mut buried = core::mem::take(&mut self.buried);
        buried.extend(self.committed.values().map(|known| known.stored.record));
        *self = Self {
            topic: self.topic.next(),
            buried,
            ..Self::empty()
        };
    }

    /// Ends the promises about deleted records. Committed records stay, because they show how far the log has reached.
    pub(super) fn purge(&mut self, below: Offset, spared: &[Stored]) {
        let spared_at = |offset: &Offset| Some(spared.iter().find(|stored| stored.offset == *offset)?.record);
        self.purged = self.purged.max(below);
        self.gave_way
            .retain(|offset| *offset >= below || spared_at(offset).is_some());
        self.acked
            .retain(|offset, promise| *offset >= below || spared_at(offset) == Some(promise.record));
        self.acked_alone
            .retain(|offset, record| *offset >= below || spared_at(offset) == Some(*record));
    }

    /// Drops all entries about deleted records below an offset.
    pub(super) fn forget(&mut self, offset: Offset) {
        let below = offset.min(self.purged);
        let kept = self.committed.split_off(&below);
        for Commitment { stored, .. } in core::mem::replace(&mut self.committed, kept).values() {
            self.sum.0.forget(stored.offset, stored.record, stored.epoch);
        }
        self.read = self.read.split_off(&below);
        self.gave_way = self.gave_way.split_off(&below);
        self.lost_early.retain(|(offset, ..)| *offset >= below);
        if !self.sum.0.is_plain {
            self.renew_sum();
        }
    }

    /// Computes the sum again. It becomes usable when the records that clients and leaders disagree about are gone.
    fn renew_sum(&mut self) {
        let Some(first) = self.committed.keys().next() else {
            return;
        };
        let mut sum = CommittedSum::starting_at(*first);
        for Commitment { stored, .. } in self.committed.values() {
            sum.commit(stored.offset, stored.record, stored.epoch);
        }

        let acked = self.acked.iter().map(|(offset, promise)| (offset, &promise.record));
        let mut seen = acked.chain(&self.read);
        sum.is_plain &= seen.all(|(offset, record)| self.is_committed(*offset, *record));
        self.sum.0 = sum;
    }

    fn is_committed(&self, offset: Offset, record: RecordId) -> bool {
        self.committed_at(offset).is_some_and(|stored| stored.record == record)
    }

    /// Records the first commit of a record, in place of any other one at its offset.
    pub(super) fn insert_commitment(&mut self, stored: Stored, copies: Copies) {
        self.committed.insert(stored.offset, Commitment { stored, copies });
        self.sum.0.commit(stored.offset, stored.record, stored.epoch);
    }

    /// Records the acknowledgement of one record. `is_forfeited` says whether a leader may lack it with an excuse.
    pub(super) fn answered(&mut self, acks: Acks, offset: Offset, record: RecordId, is_forfeited: bool) {
        // A deletion ends the promise for the record that was committed there, but not for another one with the same offset.
        let is_other_record = self.committed_at(offset).is_some_and(|stored| stored.record != record);
        let is_misplaced = acks == Acks::All && is_other_record && !is_forfeited;
        let is_replacement = !is_other_record && self.gave_way.contains(&offset);
        let is_deleted = offset < self.purged && !is_misplaced && !is_replacement;
        if is_deleted || self.buried.contains(&record) {
            return;
        }
        match acks {
            Acks::All => self.acknowledge(offset, record),
            Acks::Leader => {
                self.acked_alone.insert(offset, record);
            }
            Acks::None => {}
        }
    }

    /// The acknowledgement promises as many copies as the commit. Losses since the commit count, too.
    fn acknowledge(&mut self, offset: Offset, record: RecordId) {
        let known = self.commitment(offset).filter(|known| known.stored.record == record);
        let copies = known.map_or_else(|| Copies::new(1), |known| known.copies.clone());
        self.compare(offset, record);
        self.acked.insert(offset, Promise { record, copies });
    }
}
