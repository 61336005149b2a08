//! The batches that the segments of one replica have intact, and the part of them that its broker keeps when it starts.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

/// Consecutive offsets of one leader epoch.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Run {
    pub offsets: Range<u64>,
    pub epoch: u32,
}

/// What is wrong with a batch.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Damage {
    Checksum,
    /// Its header makes no sense, or the file ends inside it. The rest of the segment cannot be read.
    Unreadable,
    /// The same, by a field such as the magic byte, which a recovery may not check.
    Header,
    /// Its base offset or its leader epoch does not fit its neighbours. The checksum covers neither.
    Misplaced,
}

/// A damaged batch, or the unreadable rest of a segment.
#[derive(Clone, Debug)]
pub(crate) struct Flaw {
    pub offset: u64,
    pub damage: Damage,
    pub bytes: Range<u64>,
    /// The batch as its header describes it, if its records are intact.
    pub intact: Option<Run>,
}

/// The content of one `.log` file.
#[derive(Clone, Debug, Default)]
pub(crate) struct StoredSegment {
    runs: Vec<Run>,
    /// The offset at which the next batch should begin.
    expected: u64,
    /// The last batch. Only its successor shows whether its header is right.
    pending: Option<Run>,
    /// The last batch whose successor is damaged.
    unconfirmed: Option<Run>,
    /// Whether the batch before the pending one is damaged, so that its length is not known.
    follows_damage: bool,
    flaws: Vec<Flaw>,
    /// The bytes of the batch that is added next, and those of the pending one. Only a binary file gives them, and its size.
    pub next_bytes: Range<u64>,
    pending_bytes: Range<u64>,
    pub size: Option<u64>,
    /// The offset at which a recovery ends the segment.
    invalid_from: Option<u64>,
    /// The first offsets that it skips between intact batches.
    first_gap: Option<Range<u64>>,
    /// The intact batches behind an unreadable one, by the position at which each unbroken row of them begins.
    pub islands: BTreeMap<u64, Vec<Run>>,
    /// Whether a dump has ended at an unreadable batch, so that such batches are not known.
    pub has_unread_rest: bool,
}

impl StoredSegment {
    pub(crate) fn new(base: u64) -> Self {
        Self {
            expected: base,
            ..Self::default()
        }
    }

    /// Returns the positions in a binary file at which intact batches follow a damaged one.
    pub(crate) fn positions_after_damage(&self) -> BTreeSet<u64> {
        let with_wrong_checksum = self.flaws.iter().filter(|flaw| flaw.damage == Damage::Checksum);
        let is_intact = |at: &u64| {
            let is_damaged = |flaw: &Flaw| flaw.intact.is_none() && flaw.bytes.start == *at;
            Some(*at) < self.size && !self.flaws.iter().any(is_damaged)
        };
        let successors = with_wrong_checksum.map(|flaw| flaw.bytes.end).filter(is_intact);
        successors.chain(self.islands.keys().copied()).collect()
    }

    /// Adds a batch with a valid checksum.
    pub(crate) fn add_batch(&mut self, batch: Run) {
        let falls = self
            .pending
            .as_ref()
            .is_some_and(|last| batch.offsets.start < last.offsets.end);
        // A recovery can empty the segment if the index refuses a lower offset. The first batch has no entry in the index.
        // Kafka: `LogLoader.recoverLog`, at an `InvalidOffsetException`.
        if falls && !self.runs.is_empty() {
            self.invalid_from.get_or_insert(0);
        }
        self.settle_pending(Some(&batch));
        self.pending = Some(batch);
        self.pending_bytes = self.next_bytes.clone();
    }

    /// Adds a batch that fails its validation.
    pub(crate) fn add_damaged(&mut self, damage: Damage) {
        // No successor confirms the header of the batch before this one, so a first jump of the offset is not taken for a compaction.
        let may_jump = self.first_gap.is_some() || self.follows_damage;
        let jumps = |last: &mut Run| last.offsets.start > self.expected && !may_jump;
        if let Some(last) = self.pending.take_if(jumps) {
            self.note(Damage::Misplaced, Some(last));
        }
        self.unconfirmed = self.pending.clone().or(self.unconfirmed.take());
        self.settle_pending(None);
        self.invalid_from.get_or_insert(self.expected);
        self.note(damage, None);
    }

    fn note(&mut self, damage: Damage, intact: Option<Run>) {
        let bytes = intact.as_ref().map_or(&self.next_bytes, |_| &self.pending_bytes);
        self.flaws.push(Flaw {
            offset: self.expected,
            damage,
            bytes: bytes.clone(),
            intact,
        });
        self.follows_damage = true;
    }

    fn settle_pending(&mut self, next: Option<&Run>) {
        let Some(mut batch) = self.pending.take() else { return };
        let epoch_before = self.runs.last().map_or(0, |run| run.epoch);
        let is_too_low = batch.offsets.start < self.expected || batch.epoch < epoch_before;
        // If the next batch does not fit the earlier ones either, it is that one which is wrong.
        let next = next.filter(|next| next.offsets.start >= self.expected && next.epoch >= epoch_before);
        let is_too_high = next.is_some_and(|next| next.offsets.start < batch.offsets.end || next.epoch < batch.epoch);
        if is_too_low || is_too_high {
            return self.note(Damage::Misplaced, Some(batch));
        }
        // The log cleaner removes whole batches, and each replica is cleaned at its own time.
        if batch.offsets.start > self.expected && !self.follows_damage {
            self.first_gap.get_or_insert(self.expected..batch.offsets.start);
            batch.offsets.start = self.expected;
        }
        (self.expected, self.follows_damage) = (batch.offsets.end, false);
        append(&mut self.runs, batch);
    }

    /// Judges the last batch by the segment that follows, or as the end of the log.
    fn closed(&self, next: Option<(u64, &Self)>, epoch_max: Option<u32>) -> Self {
        let mut segment = self.clone();
        let has_unknown_epoch =
            |run: &Run| Some(run) == self.unconfirmed.as_ref() && epoch_max.is_some_and(|max| run.epoch > max);
        segment.runs.retain(|run| !has_unknown_epoch(run));
        let Some(last) = &self.pending else { return segment };
        let epoch_before = self.runs.last().map(|run| run.epoch);
        let next_epoch = next.and_then(|(_, next)| next.runs.first().or(next.pending.as_ref()));
        let epoch_max = next_epoch.map(|run| run.epoch).or(epoch_max);
        let has_wrong_epoch = epoch_max.is_some_and(|max| last.epoch > max) && epoch_before != Some(last.epoch);
        let has_wrong_offset = match next {
            Some((base, _)) => last.offsets.end > base,
            // The active segment is never cleaned.
            None => last.offsets.start > self.expected && !self.follows_damage,
        };
        if has_wrong_epoch || has_wrong_offset {
            segment.note(Damage::Misplaced, Some(last.clone()));
        } else {
            segment.settle_pending(None);
        }
        segment
    }
}

pub(crate) fn append(runs: &mut Vec<Run>, run: Run) {
    match runs.last_mut() {
        Some(last) if last.epoch == run.epoch && last.offsets.end == run.offsets.start => {
            last.offsets.end = run.offsets.end;
        }
        Some(_) | None => runs.push(run),
    }
}

/// The segments of one replica, with the facts of the files around them.
#[derive(Clone, Debug, Default)]
pub(crate) struct StoredLog {
    /// The segments by their base offsets.
    pub segments: BTreeMap<u64, StoredSegment>,
    /// Whether the files include an offset index, as a copy of the whole folder does.
    pub has_index: bool,
    /// Whether they include `partition.metadata`.
    pub has_topic_id: bool,
    /// Whether a dump shows that the folder has no such file.
    pub lacks_topic_id: bool,
    /// Whether they include `.kafka_cleanshutdown` of the log directory.
    pub has_marker: bool,
    /// The offset in `recovery-point-offset-checkpoint`. `None` if the files lack it.
    pub recovery_point: Option<u64>,
    /// Whether `leader-epoch-checkpoint` is malformed, so that a start takes the log directory offline.
    pub has_malformed_epochs: bool,
}

/// The facts of the cluster that decide what a broker makes of its segments.
#[derive(Clone, Copy, Default)]
pub(crate) struct Loading {
    /// Whether the broker validates the segments from the recovery point on, and cuts the log at the first invalid batch.
    pub recovers: bool,
    pub is_compacted: bool,
    /// The highest leader epoch that another file shows.
    pub epoch_max: Option<u32>,
}

/// The intact records with which a replica would lead.
#[derive(Clone, Debug, Default)]
pub(crate) struct KeptLog {
    pub runs: Vec<Run>,
    /// The base offset of the first segment in the files.
    pub start: u64,
    /// The offset after the last intact record, or the base offset of an empty last segment.
    pub end: u64,
    pub first_damage: Option<(u64, Damage)>,
    /// The damage that a start may leave in the log, by the base offsets of the segments.
    pub flaws: BTreeMap<u64, Vec<Flaw>>,
}

impl StoredLog {
    /// Whether a segment lacks offsets between intact batches, as after a compaction.
    pub(crate) fn has_gaps(&self) -> bool {
        self.gaps().next().is_some()
    }

    /// Returns the first such offsets of each segment.
    pub(crate) fn gaps(&self) -> impl Iterator<Item = Range<u64>> {
        self.segments.values().filter_map(|segment| segment.first_gap.clone())
    }

    /// Returns the records that are left when the broker has loaded the log. Kafka: `LogLoader.recoverLog`.
    pub(crate) fn kept(&self, loading: Loading) -> KeptLog {
        let start = self.segments.keys().next().copied().unwrap_or(0);
        let mut kept = KeptLog {
            start,
            end: start,
            ..KeptLog::default()
        };
        let mut segments = self.segments.iter().map(|(base, segment)| (*base, segment)).peekable();
        while let Some((base, segment)) = segments.next() {
            let next = segments.peek().copied();
            let mut segment = segment.closed(next, loading.epoch_max);
            let is_validated = loading.recovers && next.is_none_or(|(base, _)| Some(base) > self.recovery_point);
            let cut = segment.invalid_from.filter(|_| is_validated);
            segment.runs.retain(|run| cut.is_none_or(|cut| run.offsets.start < cut));
            kept.end = segment.runs.last().map_or(base, |run| run.offsets.end);
            let first_damage = segment.flaws.first().map(|flaw| (flaw.offset, flaw.damage));
            kept.first_damage = kept.first_damage.or(first_damage);
            let may_stay = |flaw: &Flaw| cut.is_none() || matches!(flaw.damage, Damage::Misplaced | Damage::Header);
            for flaw in segment.flaws.into_iter().filter(may_stay) {
                kept.flaws.entry(base).or_default().push(flaw);
            }
            segment.runs.into_iter().for_each(|run| append(&mut kept.runs, run));
            if cut.is_some() {
                break;
            }
            let is_cleaned = loading.is_compacted && first_damage.is_none();
            if let Some(((base, _), last)) = next.zip(kept.runs.last_mut()).filter(|_| is_cleaned) {
                last.offsets.end = last.offsets.end.max(base);
            }
        }
        kept
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const RECOVERY: Loading = Loading {
        recovers: true,
        is_compacted: false,
        epoch_max: Some(1),
    };
    const CLEAN_START: Loading = Loading {
        recovers: false,
        ..RECOVERY
    };

    /// Parses segments such as `0: 0 1 x | 3: 3 4e1`. A number is a batch of one record, `e` names its epoch, and `x` is damaged.
    fn log(text: &str) -> StoredLog {
        let mut log = StoredLog::default();
        for (base, batches) in text.split('|').filter_map(|segment| segment.split_once(':')) {
            let base = base.trim().parse().unwrap();
            let mut segment = StoredSegment::new(base);
            for batch in batches.split_whitespace() {
                let (offset, epoch) = batch.split_once('e').unwrap_or((batch, "0"));
                match offset.parse::<u64>() {
                    Ok(offset) => segment.add_batch(Run {
                        offsets: offset..offset + 1,
                        epoch: epoch.parse().unwrap(),
                    }),
                    Err(_) => segment.add_damaged(Damage::Checksum),
                }
            }
            log.segments.insert(base, segment);
        }
        log
    }

    fn kept(log: &StoredLog, loading: Loading) -> Vec<u64> {
        let runs = log.kept(loading).runs;
        runs.into_iter().flat_map(|run| run.offsets).collect()
    }

    #[test]
    fn a_recovery_cuts_the_log_at_a_wrong_checksum_unless_the_segment_is_below_the_recovery_point() {
        let mut log = log("0: 0 x 2 | 3: 3 4");
        assert_eq!(kept(&log, RECOVERY), [0]);
        assert_eq!(kept(&log, CLEAN_START), [0, 2, 3, 4]);
        log.recovery_point = Some(3);
        assert_eq!(kept(&log, RECOVERY), [0, 2, 3, 4]);
    }

    #[test]
    fn a_recovery_empties_a_segment_whose_offsets_fall() {
        let log = log("0: 0 | 1: 1 1026 3 | 4: 4");
        assert_eq!(kept(&log, RECOVERY), [0]);
        assert_eq!(kept(&log, CLEAN_START), [0, 1, 3, 4]);
    }

    #[test]
    fn any_other_wrong_offset_or_epoch_costs_only_its_batch() {
        for (text, expected) in [
            ("0: 1024 1 2", &[1, 2][..]),
            ("0: 0 1e64 2", &[0, 2]),
            ("0: 0 1025 x", &[0]),
            ("0: 0 1e64 x", &[0]),
            ("0: 0 1 1026", &[0, 1]),
            ("0: 0 1 2e64", &[0, 1]),
            ("0: 0 1025 | 2: 2", &[0, 2]),
            ("0: 0e1 1e1 2e0 3e1", &[0, 1, 3]),
            // Either of the first two epochs may be the wrong one.
            ("0: 0e1 1e0 2e1", &[1, 2]),
        ] {
            assert_eq!(kept(&log(text), RECOVERY), expected, "{text}");
        }
    }

    #[test]
    fn a_gap_between_segments_is_a_loss_unless_the_topic_is_compacted() {
        let (log, is_compacted) = (log("0: 0 2 | 5: 5"), true);
        assert_eq!(kept(&log, RECOVERY), [0, 1, 2, 5]);
        assert_eq!(
            kept(
                &log,
                Loading {
                    is_compacted,
                    ..RECOVERY
                }
            ),
            [0, 1, 2, 3, 4, 5]
        );
    }
}
