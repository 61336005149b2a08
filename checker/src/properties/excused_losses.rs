//! The records that a partition has lost with an excuse, for the properties that build on a log: groups, transactions and tiers.
//!
//! Such a loss excuses only what depends on the lost records. An unclean election that has lost nothing excuses nothing in a
//! leader's log. The `assumptions` of each property have its precondition.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use models::config::Config;
use models::state::ledger::{Excuse, Ledger};
use models::terms::Header;
use models::terms::ids::{Offset, Partition, RecordId};

use super::shared::{OneReplica, elections_were_clean, is_damaged, is_intact, was_made_again};

/// The offsets at which a leader's log has lost a committed record with an excuse, or at which an operator has deleted one.
#[derive(Default)]
pub(super) struct ExcusedLosses {
    deleted_below: Offset,
    offsets: BTreeSet<Offset>,
    /// Whether the log also lacks a record without an excuse.
    has_unexcused: bool,
}

impl ExcusedLosses {
    /// Compares the log of a leader with the committed records.
    pub(super) fn of(leader: &OneReplica<'_>) -> Self {
        let promises = leader.promises();
        if is_intact(promises) && leader.ledger.damaged_brokers(leader.partition).next().is_none() {
            return Self::default();
        }
        let mut losses = Self {
            deleted_below: promises.purged,
            offsets: promises.gave_way.clone(),
            has_unexcused: false,
        };
        for (offset, known) in promises.committed.range(promises.purged..) {
            let record = known.stored.record;
            if leader.record_at(*offset) == Some((record, known.stored.epoch)) {
                continue;
            }
            match leader.ledger.excuse(leader.partition, *offset, record) {
                Some(_) => losses.offsets.extend([offset]),
                None => losses.has_unexcused = true,
            }
        }
        losses
    }

    /// Whether a record was lost at one of these offsets.
    pub(super) fn is_within(&self, offsets: Range<Offset>) -> bool {
        !offsets.is_empty() && (offsets.start < self.deleted_below || self.offsets.range(offsets).next().is_some())
    }

    /// Whether a record may have been lost while the log got these offsets, and the losses are not only records of producers.
    pub(super) fn may_include_marker(&self, config: &Config, leader: &OneReplica<'_>, offsets: Range<Offset>) -> bool {
        let is_data = |record: RecordId| config.client_ids().any(|id| config.records_of(id).contains(&record.0));
        // A leader in between can have had a shorter log, and so have written the marker at any earlier offset.
        let start = if has_leader_between(leader, &offsets) {
            Offset::ZERO
        } else {
            offsets.start
        };
        if !self.is_within(start..offsets.end) {
            return false;
        }
        let deleted = (start.0..self.deleted_below.0).map(Offset);
        // Logs that have diverged have their markers at different offsets, so a lost one counts wherever it was.
        let mut lost = deleted.chain(self.offsets.iter().copied());
        lost.any(|offset| {
            // A long run forgets the deleted records. Markers share their ids, so one that replaces another leaves no other trace.
            let committed = leader.promises().committed_at(offset);
            committed.is_none_or(|stored| !is_data(stored.record))
                || !leader.ledger.forfeited_at(leader.partition, offset).all(is_data)
        })
    }

    /// Whether the log has lost any record with an excuse.
    pub(super) fn exist(&self) -> bool {
        self.is_within(Offset::ZERO..Offset(u32::MAX))
    }

    /// Whether this record is one of the lost or deleted ones.
    pub(super) fn include(&self, leader: &OneReplica<'_>, record: RecordId) -> bool {
        let mut deleted = leader.promises().committed.range(..self.deleted_below);
        let has_excuse = |offset: &Offset| leader.ledger.excuse(leader.partition, *offset, record).is_some();
        deleted.any(|(offset, known)| known.stored.record == record || has_excuse(offset))
            || self.offsets.iter().any(has_excuse)
    }

    /// Whether the log has lost records, and each one with an excuse.
    pub(super) fn explain_a_missing_record(&self) -> bool {
        !self.has_unexcused && self.exist()
    }

    /// Returns the transactional records of a log that may belong to another marker than the one that follows them.
    ///
    /// If a marker was lost between two markers of a producer, it may have been a third one of these. Without it, two transactions merge,
    /// or the leader accepts a write of a producer that the marker had fenced. The next marker of that producer ends the doubt.
    pub(super) fn records_without_their_marker(&self, config: &Config, leader: &OneReplica<'_>) -> BTreeSet<RecordId> {
        let mut affected = BTreeSet::new();
        let mut note = |offsets: Range<Offset>, records: Vec<RecordId>| {
            if self.may_include_marker(config, leader, offsets.clone()) {
                affected.extend(records);
            } else if self.is_within(offsets) {
                // The leader may store the retry of a deleted record again.
                affected.extend(records.into_iter().filter(|record| self.include(leader, *record)));
            }
        };
        // For each producer: the offset after its last marker, and its records since then.
        let mut open: BTreeMap<i64, (Offset, Vec<RecordId>)> = BTreeMap::new();
        for batch in leader.log.batches() {
            match batch.header.as_deref() {
                Some(Header::Data(stamp)) if stamp.transactional => {
                    open.entry(stamp.producer.id).or_default().1.extend(&batch.records);
                }
                Some(Header::Marker(marker, _)) => {
                    let ended = open.insert(marker.producer.id, (batch.end(), Vec::new()));
                    let (since, records) = ended.unwrap_or_default();
                    note(since..batch.end(), records);
                }
                Some(Header::Data(_) | Header::Group(..) | Header::Transaction(..) | Header::Offsets(..)) | None => {}
            }
        }
        for (since, records) in open.into_values() {
            note(since..Offset(u32::MAX), records);
        }
        affected
    }
}

/// Whether a replica that was not in sync may have led after the record before these offsets, and before the leader of the last one.
fn has_leader_between(leader: &OneReplica<'_>, offsets: &Range<Offset>) -> bool {
    let epoch_before = |end: Offset| Some(leader.log.batches().iter().find(|batch| batch.end() == end)?.epoch);
    let current = leader.promises().decided.map(|(epoch, _)| epoch);
    let epochs = epoch_before(offsets.start).zip(epoch_before(offsets.end).or(current));
    !elections_were_clean(leader.promises()) && epochs.is_some_and(|(first, last)| first.0 + 1 < last.0)
}

/// Whether some committed record of a partition is deleted, or may be lost with an excuse. For checks that do not see its log.
pub(super) fn may_have_lost_records(ledger: &Ledger, partition: Partition) -> bool {
    let promises = ledger.promises(partition);
    let is_declared = |offset: &Offset| ledger.loss_is_declared(partition, *offset);
    let has_deleted = was_made_again(promises) || promises.purged > Offset::ZERO;
    let has_failures = !is_intact(promises) || ledger.damaged_brokers(partition).next().is_some();
    has_deleted || has_failures && promises.committed.keys().any(is_declared)
}

/// Whether the unclean elections of a partition have lost nothing: each leader has committed a record behind all earlier ones.
pub(super) fn was_continued_by_each_leader(ledger: &Ledger, partition: Partition) -> bool {
    let promises = ledger.promises(partition);
    let committed = || promises.committed.values().map(|known| known.stored);
    let (Some(first), Some((current, _))) = (committed().next(), promises.decided) else {
        return false;
    };
    let mut excuses = committed().filter_map(|stored| ledger.excuse(partition, stored.offset, stored.record));
    promises.gave_way.is_empty()
        && promises.purged == Offset::ZERO
        && !was_made_again(promises)
        && excuses.all(|excuse| excuse == Excuse::UncleanElection)
        && (first.epoch.0..=current.0).all(|epoch| committed().any(|stored| stored.epoch.0 == epoch))
}

/// Whether the record at an offset has replaced another one, even if it was deleted since.
pub(super) fn was_replaced(ledger: &Ledger, partition: Partition, offset: Offset) -> bool {
    let promises = ledger.promises(partition);
    let is_other = |record| {
        promises
            .committed_at(offset)
            .is_some_and(|stored| stored.record != record)
    };
    promises.gave_way.contains(&offset) || ledger.forfeited_at(partition, offset).any(is_other)
}

/// Whether the record at an offset was committed before an election that may have lost it, and not again since then.
pub(super) fn is_forfeited_by_election(at: &OneReplica<'_>, offset: Offset) -> bool {
    let has_excuse = |record| at.ledger.excuse(at.partition, offset, record).is_some();
    // A long run forgets the records that have expired.
    let committed = at.promises().committed_at(offset);
    !elections_were_clean(at.promises()) && committed.is_none_or(|stored| has_excuse(stored.record))
}

/// Whether a disk has damaged the committed record at an offset without an error, or that of this replica any record there.
pub(super) fn has_damaged_record(at: &OneReplica<'_>, offset: Offset) -> bool {
    let committed = at.promises().committed_at(offset);
    committed.is_some_and(|stored| is_damaged(at.ledger, at.partition, offset, stored.record))
        || at.ledger.has_damaged(at.broker, at.partition, offset)
}

/// Returns the first of these offsets whose record no election has forfeited, and no disk has damaged.
pub(super) fn first_promised(at: &OneReplica<'_>, offsets: Range<Offset>) -> Option<Offset> {
    let mut offsets = (offsets.start.0..offsets.end.0).map(Offset);
    offsets.find(|offset| !is_forfeited_by_election(at, *offset) && !has_damaged_record(at, *offset))
}
