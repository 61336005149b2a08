//! Divides a log into segments, joins them, and deletes old ones. Kafka: `UnifiedLog.roll`, `UnifiedLog.deleteSegments`.

use alloc::boxed::Box;

use super::segment_file::SegmentFile;
use super::{LocalSegments, Log};
use crate::terms::ids::Offset;

impl Log {
    /// The segments. The first call divides the log into one.
    pub(super) fn segments_mut(&mut self) -> &mut LocalSegments {
        let base = self.first_offset();
        self.segments
            .get_or_insert_with(|| Box::new(LocalSegments::untiered(base)))
    }

    /// Returns to the form without segments if the log is one intact segment, so that equal logs compare equal.
    pub(super) fn drop_needless_segments(&mut self) {
        let base = self.first_offset();
        if let Some(segments) = &mut self.segments
            && !segments.is_tiered
        {
            // The log start offset bounds the end of an empty log anyway.
            if self.journal.entries().is_empty() && segments.gap_end <= self.start {
                segments.gap_end = Offset::ZERO;
            }
            if **segments == LocalSegments::untiered(base) {
                self.segments = None;
            }
        }
    }

    /// The base offset of the segment that takes appends.
    pub fn active_base(&self) -> Offset {
        match &self.segments {
            Some(segments) => segments.active_base(),
            None => self.first_offset(),
        }
    }

    /// The base offset of the first segment that a start without a clean shutdown marker checks (rule 8).
    pub fn recovery_base(&self) -> Offset {
        let Some(point) = self.segments.as_ref().and_then(|own| own.recovery_point) else {
            return self.active_base();
        };
        let mut bases = self.segment_bases();
        let first = bases.next().unwrap_or_default();
        bases.take_while(|base| *base <= point).last().unwrap_or(first)
    }

    /// Begins a new segment at this offset, and leaves the recovery point behind. Returns false unless the offset is a bound
    /// between batches of the active segment.
    pub(crate) fn roll(&mut self, base: Offset) -> bool {
        let closed_base = self.active_base();
        let splits_batch = self.batch_covering(base).is_some_and(|batch| batch.base < base);
        if base <= closed_base || base > self.end() || splits_batch {
            return false;
        }
        if self.has_irregular_files() {
            let mut files = self.files();
            let closed = &mut files.last_mut().expect("a log has an active segment").entries;
            let first_moved = closed
                .iter()
                .position(|entry| entry.is_counted && entry.batch.base >= base);
            let mut active = SegmentFile::empty(base);
            active.entries = closed.split_off(first_moved.unwrap_or(closed.len()));
            files.push(active);
            self.adopt(files);
        } else {
            self.segments_mut().roll(base);
        }
        self.segments_mut().recovery_point.get_or_insert(closed_base);
        true
    }

    /// Flushes all segments but the active one, and moves the recovery point there. Kafka: `UnifiedLog.flushUptoOffsetExclusive`.
    ///
    /// Differs from Kafka: the recovery point is on the disk as soon as it moves. Kafka writes it once a minute, so a start after
    /// a crash can check more segments. The fault that removes its file covers that.
    pub(crate) fn flush_closed_segments(&mut self) {
        let active_base = self.active_base();
        let closed = self.batches().partition_point(|batch| batch.base < active_base);
        self.journal.flush_first(closed);
        if let Some(segments) = &mut self.segments {
            segments.recovery_point = None;
        }
    }

    /// Whether a power loss has taken the end of a closed segment, so that the file of a later one can follow a gap.
    pub(crate) fn can_end_with_gap(&self) -> bool {
        self.local_segments().is_none() && !self.journal.is_torn() && self.active_base() > self.end()
    }

    /// Keeps the empty file of the active segment behind such a gap. No start compares the end of a segment with the base
    /// offset of the next (the finding `segment-gap`).
    pub(crate) fn end_with_gap(&mut self) {
        let segments = self.segments_mut();
        segments.gap_end = segments.active_base();
    }

    /// Appends the segment with this base offset to the one before it, unless it is active.
    pub(crate) fn join_segment(&mut self, base: Offset) {
        let mut files = self.files();
        let found = files.iter().position(|file| file.base == base);
        if let Some(at) = found.filter(|at| (1..files.len() - 1).contains(at)) {
            let joined = files.remove(at);
            files[at - 1].entries.extend(joined.entries);
            self.adopt(files);
        }
    }

    /// Deletes the segments that end at or below both this offset and the log start offset.
    pub(crate) fn delete_segments_below(&mut self, offset: Offset) {
        let limit = offset.min(self.start);
        let mut files = self.files();
        let deleted = files.partition_point(|file| file.base <= limit).saturating_sub(1);
        if deleted > 0 {
            files.drain(..deleted);
            self.adopt(files);
        }
    }
}
