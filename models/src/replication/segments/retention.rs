//! Deletes the oldest segments of a log.

use alloc::vec::Vec;

use super::segment::Indexes;
use super::{LogFiles, LogSettings, Segment};

/// Offsets of a log that limit a deletion.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Bounds {
    /// The high watermark. Later records stay.
    pub high_watermark: i64,
    /// The log start offset. Segments below it are deleted by every policy.
    pub start: i64,
}

/// The log start offset after a deletion, if it changes.
pub type NewStart = Option<i64>;

impl LogFiles {
    /// Deletes old segments, as the periodic check of a broker does. Returns the new log start offset if it rises.
    ///
    /// Kafka: `UnifiedLog.deleteOldSegments`.
    pub fn retain(&mut self, now: i64, bounds: Bounds, settings: &LogSettings) -> NewStart {
        let below_start = |_: &Segment, next: Option<i64>| next.is_some_and(|next| next <= bounds.start);
        let mut start = self.delete_while(now, bounds, settings, below_start);
        if !settings.deletes {
            return start;
        }
        if let Some(limit) = settings.retention_bytes.filter(|limit| self.size() >= *limit) {
            let mut surplus = self.size() - limit;
            let is_surplus = |segment: &Segment, _: Option<i64>| {
                let fits = segment.size <= surplus;
                surplus = surplus.saturating_sub(segment.size);
                fits
            };
            start = self.delete_while(now, bounds, settings, is_surplus).or(start);
        }
        if let Some(limit) = settings.retention_ms {
            let is_old =
                |segment: &Segment, _: Option<i64>| segment.newest_time().is_some_and(|time| now - time > limit);
            start = self.delete_while(now, bounds, settings, is_old).or(start);
        }
        start.filter(|start| *start > bounds.start)
    }

    /// Deletes the oldest segments up to the first one that is needed. The condition gets the base offset of the next segment,
    /// too.
    fn delete_while(
        &mut self,
        now: i64,
        bounds: Bounds,
        settings: &LogSettings,
        mut is_deletable: impl FnMut(&Segment, Option<i64>) -> bool,
    ) -> NewStart {
        let end = self.end();
        let count = self.segments.len();
        let deletable = (0..count).take_while(|at| {
            let segment = &self.segments[*at];
            let next = self.segments.get(at + 1).map(|next| next.base);
            let is_new = next.is_none() && segment.size == 0;
            bounds.high_watermark >= next.unwrap_or(end) && is_deletable(segment, next) && !is_new
        });
        let deletable = deletable.count();
        if deletable == 0 {
            return None;
        }
        if deletable == count {
            self.roll(end, settings, Indexes::TimeOnly);
        }
        let old: Vec<Segment> = self.segments.drain(..deletable).collect();
        self.delete(&old, now, settings);
        Some(self.segments[0].base)
    }

    /// Returns the log end offset.
    pub fn end(&self) -> i64 {
        let batches = self.segments.iter().rev().flat_map(|segment| segment.batches.last());
        let last = self.segments.last().map_or(0, |last| last.base);
        batches.map(|batch| batch.last + 1).next().unwrap_or(0).max(last)
    }
}
