//! Compaction: keeps the newest record of each key. Kafka: `LogCleanerManager`, `Cleaner`.

use alloc::collections::{BTreeMap, BTreeSet};
use alloc::string::String;
use alloc::vec::Vec;

use super::settings::WHOLE;
use super::{LogFiles, LogSettings, Segment, StoredBatch, StoredRecord};
use crate::coordinator::TxnResult;

/// Batches of transactions that are not ordinary records, by their base offsets.
#[derive(Debug, Default)]
struct Transactions {
    /// Batches of aborted transactions.
    aborted: BTreeSet<i64>,
    /// Markers whose transaction has no records left.
    ended: BTreeSet<i64>,
}

/// The newest records of a log, and the settings of a compaction.
struct Pass {
    /// The newest offset of each key.
    newest: BTreeMap<String, i64>,
    transactions: Transactions,
    /// The end of the compacted range.
    end: i64,
    now: i64,
    tombstones_ms: i64,
    /// Before KIP-534: the offset below which tombstones and markers are old enough.
    expired_below: Option<i64>,
}

impl Pass {
    /// Returns true if the tombstones or the marker of a batch may go.
    fn is_due(&self, batch: &StoredBatch) -> bool {
        match self.expired_below {
            Some(end) => batch.base < end,
            None => batch.horizon.is_some_and(|horizon| self.now >= horizon),
        }
    }

    fn is_kept(&self, batch: &StoredBatch, record: &StoredRecord) -> bool {
        if record.offset >= self.end {
            return true;
        }
        let Some(key) = &record.key else { return false };
        let is_newest = self.newest.get(key).is_none_or(|newest| record.offset >= *newest);
        is_newest && (record.value.is_some() || !self.is_due(batch))
    }

    /// Returns a batch without the records that the log does not need. Returns `None` if nothing is left.
    fn compacted(&self, batch: &StoredBatch) -> Option<StoredBatch> {
        let mut batch = batch.clone();
        let horizon = self.now.saturating_add(self.tombstones_ms);
        if batch.ends.is_some() {
            let is_due = self.is_due(&batch);
            if self.transactions.ended.contains(&batch.base) {
                batch.horizon = batch.horizon.or(Some(horizon));
                return (!is_due).then_some(batch);
            }
            return Some(batch);
        }
        if self.transactions.aborted.contains(&batch.base) {
            return None;
        }
        let records = core::mem::take(&mut batch.records);
        batch.records = records
            .into_iter()
            .filter(|record| self.is_kept(&batch, record))
            .collect();
        let has_tombstone = batch.records.iter().any(|record| record.value.is_none());
        batch.horizon = batch.horizon.or_else(|| has_tombstone.then_some(horizon));
        (!batch.is_empty()).then_some(batch)
    }
}

impl LogFiles {
    /// Compacts the log if enough of it is new. `stable` is the last stable offset. Returns true if something was compacted.
    pub fn compact(&mut self, now: i64, stable: i64, settings: &LogSettings) -> bool {
        let first = self.segments[0].base;
        let dirty = self.cleaned.max(first);
        let end = self.cleanable_end(now, stable, dirty, settings);
        if end <= dirty || !self.is_due(now, dirty, end, settings) {
            return false;
        }
        let pass = Pass {
            newest: self.newest(dirty, end),
            transactions: self.transactions(end),
            end,
            now,
            tombstones_ms: settings.tombstones_ms,
            expired_below: if settings.delays_tombstones {
                (!settings.has_horizons).then(|| self.expired_below(dirty, settings))
            } else {
                Some(end)
            },
        };
        let count = self.segments.partition_point(|segment| segment.base < end);
        let old: Vec<Segment> = self.segments.drain(..count).collect();
        let new: Vec<Segment> = groups(&old, settings)
            .into_iter()
            .map(|group| merged(group, &pass))
            .collect();
        let gone = new.iter().flat_map(Segment::batches).flat_map(StoredBatch::removed);
        self.removed.extend(gone);
        let left: BTreeSet<i64> = new.iter().flat_map(Segment::batches).map(|batch| batch.base).collect();
        let whole = old
            .iter()
            .flat_map(Segment::batches)
            .filter(|batch| !left.contains(&batch.base));
        self.removed
            .extend(whole.flat_map(|batch| batch.records.iter().map(|record| record.offset)));
        self.delete(&old, now, settings);
        self.segments.splice(0..0, new);
        self.cleaned = end;
        true
    }

    /// Returns the end of the segments that are `delete.retention.ms` older than the last clean one. Kafka: `Cleaner.clean` up to 3.0.
    fn expired_below(&self, dirty: i64, settings: &LogSettings) -> i64 {
        let clean = self.segments.iter().filter(|segment| segment.base < dirty);
        let newest = clean.filter_map(Segment::newest_time).max();
        let horizon = newest.map(|newest| newest.saturating_sub(settings.tombstones_ms));
        let young = self.segments.iter().find(|segment| segment.newest_time() > horizon);
        young.map_or(dirty, |segment| segment.base)
    }

    /// Returns the end of the range that can be compacted.
    ///
    /// Kafka: `LogCleanerManager.cleanableOffsets`.
    fn cleanable_end(&self, now: i64, stable: i64, dirty: i64, settings: &LogSettings) -> i64 {
        let active = self.segments.last().map_or(0, |active| active.base);
        let is_young = |segment: &&Segment| {
            let limit = now.saturating_sub(settings.compaction_lag_min);
            let is_young = segment.newest_time().is_some_and(|time| time > limit);
            segment.base >= dirty && settings.compaction_lag_min > 0 && is_young
        };
        let young = self.segments.iter().find(is_young).map(|segment| segment.base);
        let end = young.unwrap_or(active).min(active).min(stable);
        // Only whole segments are compacted.
        let bases = self.segments.iter().map(|segment| segment.base);
        bases.filter(|base| *base <= end).max().unwrap_or(0)
    }

    /// Returns true if the share of the new bytes is large enough, or if the oldest new record has waited for too long.
    fn is_due(&self, now: i64, dirty: i64, end: i64, settings: &LogSettings) -> bool {
        let size = |from: i64, to: i64| {
            let within = self.segments.iter().filter(|one| (from..to).contains(&one.base));
            within.map(|segment| segment.size).sum::<u64>()
        };
        let (clean, new) = (size(i64::MIN, dirty), size(dirty, end));
        let is_large = new > 0 && new.saturating_mul(WHOLE) > (clean + new).saturating_mul(settings.dirty_ratio);
        let oldest = self.segments.iter().flat_map(Segment::batches);
        let oldest = oldest.filter(|batch| batch.base >= dirty).map(|batch| batch.time).min();
        is_large || new > 0 && oldest.is_some_and(|time| now - time > settings.compaction_lag_max)
    }

    /// Returns the newest offset of each key in a range.
    fn newest(&self, from: i64, to: i64) -> BTreeMap<String, i64> {
        let aborted = self.transactions(to).aborted;
        let batches = self.segments.iter().flat_map(Segment::batches);
        let batches = batches.filter(|batch| batch.base >= from && batch.base < to && !aborted.contains(&batch.base));
        let records = batches.flat_map(|batch| &batch.records);
        records
            .filter_map(|record| Some((record.key.clone()?, record.offset)))
            .collect()
    }

    /// Returns the batches of ended transactions below an offset.
    fn transactions(&self, to: i64) -> Transactions {
        let mut found = Transactions::default();
        let mut open: BTreeMap<u32, Vec<i64>> = BTreeMap::new();
        let batches = self.segments.iter().flat_map(Segment::batches);
        for batch in batches.take_while(|batch| batch.base < to) {
            let Some((producer, ..)) = batch.producer else { continue };
            let of_producer = open.entry(producer).or_default();
            match batch.ends {
                None => of_producer.push(batch.base),
                Some(outcome) => {
                    let bases = core::mem::take(of_producer);
                    if bases.is_empty() || outcome == TxnResult::Abort {
                        found.ended.insert(batch.base);
                    }
                    if outcome == TxnResult::Abort {
                        found.aborted.extend(bases);
                    }
                }
            }
        }
        found
    }
}

/// Divides segments into groups that fit into one segment together.
///
/// Kafka: `Cleaner.groupSegmentsBySize`. The sizes are those before the compaction.
fn groups<'s>(segments: &'s [Segment], settings: &LogSettings) -> Vec<&'s [Segment]> {
    let mut groups = Vec::new();
    let mut rest = segments;
    while !rest.is_empty() {
        let mut size = 0;
        let fits = |segment: &&Segment| {
            size += segment.size;
            size <= settings.segment_bytes
        };
        let count = rest.iter().take_while(fits).count().max(1);
        let (group, after) = rest.split_at(count);
        groups.push(group);
        rest = after;
    }
    groups
}

/// Returns one segment with the compacted batches of others.
fn merged(group: &[Segment], pass: &Pass) -> Segment {
    let batches = group.iter().flat_map(Segment::batches);
    let mut merged = group[0].clone();
    merged.rebuild(batches.filter_map(|batch| pass.compacted(batch)).collect());
    merged.close();
    merged
}
