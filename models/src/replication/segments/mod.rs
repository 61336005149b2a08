//! The log of a replica as files: segments, indexes, retention and compaction.
//!
//! | module | job |
//! |---|---|
//! | `batch` | batches with their sizes |
//! | `segment` | a segment with its indexes |
//! | `settings` | the settings of a topic that concern files |
//! | `retention` | deletes old segments |
//! | `compaction` | keeps the newest record of each key |
//! | `scheduler` | the timers that start both, and their handler |
//!
//! The files are no part of a slot, because searches have no keys, sizes or times of records. Times of records are in milliseconds.

mod batch;
mod compaction;
mod retention;
mod scheduler;
mod segment;
mod settings;

use alloc::collections::BTreeSet;
use alloc::string::String;
use alloc::vec;
use alloc::vec::Vec;

pub use batch::{BATCH_BYTES, MARKER, StoredBatch, StoredRecord, record_bytes};
pub use retention::{Bounds, NewStart};
pub use scheduler::{Cleaned, Intervals, LogScheduler, Needs, Standing, Task};
pub use segment::Segment;
pub use settings::{LogSettings, WHOLE};

use segment::Indexes;

// Names of earlier releases.
#[doc(hidden)]
pub use self::LogScheduler as Upkeep;

/// A file to delete, with its size.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Deleted {
    name: String,
    size: u64,
    /// The time from which it does not exist any more.
    until: i64,
}

/// The log of a replica, divided into segments. The last segment is active: only it grows.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LogFiles {
    segments: Vec<Segment>,
    deleted: Vec<Deleted>,
    /// The offset up to which the log is compacted (`cleaner-offset-checkpoint`).
    cleaned: i64,
    /// The offsets that compactions have removed.
    removed: BTreeSet<i64>,
}

impl LogFiles {
    /// Returns an empty log that begins at this offset.
    pub fn new(base: i64, settings: &LogSettings) -> Self {
        Self {
            segments: vec![Segment::first(base, settings)],
            deleted: Vec::new(),
            cleaned: 0,
            removed: BTreeSet::new(),
        }
    }

    /// Returns the segments, the active one last.
    pub fn segments(&self) -> &[Segment] {
        &self.segments
    }

    /// Returns the offset up to which the log is compacted.
    pub fn cleaned(&self) -> i64 {
        self.cleaned
    }

    /// Returns the number of records that compactions have removed.
    pub fn removed_count(&self) -> usize {
        self.removed.len()
    }

    /// Returns true if a compaction has removed the record at this offset.
    pub fn is_removed(&self, offset: i64) -> bool {
        self.removed.contains(&offset)
    }

    /// Returns the batch with this offset.
    pub fn batch_at(&self, offset: i64) -> Option<&StoredBatch> {
        let after = self.segments.partition_point(|segment| segment.base <= offset);
        let batches = &self.segments.get(after.checked_sub(1)?)?.batches;
        let batch = batches.get(batches.partition_point(|batch| batch.last < offset))?;
        (batch.base <= offset).then_some(batch)
    }

    fn active(&mut self) -> &mut Segment {
        self.segments.last_mut().expect("a log has an active segment")
    }

    /// Adds a batch. Begins a new segment if the batch does not fit, or if the active segment is too old.
    ///
    /// Kafka: `LogSegment.shouldRoll`.
    pub fn append(&mut self, batch: StoredBatch, settings: &LogSettings) {
        let active = self.active();
        let is_full = active.size + batch.bytes() > settings.segment_bytes;
        let first = active.batches.first().map(|first| first.time);
        let is_old = first.is_some_and(|first| batch.time - first > settings.segment_ms);
        if active.size > 0 && (is_full || is_old || active.has_full_index(settings)) {
            self.roll(batch.base, settings, Indexes::Open);
        }
        self.removed.extend(batch.removed());
        self.active().append(batch);
    }

    /// Notes that a compaction of the leader has removed the records between two offsets, so that a follower never gets them.
    pub fn skip(&mut self, from: i64, to: i64) {
        self.removed.extend(from..to);
    }

    fn roll(&mut self, base: i64, settings: &LogSettings, indexes: Indexes) {
        self.active().close();
        self.segments.push(Segment::next(base, settings, indexes));
    }

    /// Removes the batches from an offset on.
    pub fn truncate(&mut self, to: i64) {
        while self.segments.len() > 1 && self.segments.last().is_some_and(|last| last.base >= to) {
            self.segments.pop();
        }
        self.active().truncate(to);
        self.removed.retain(|offset| *offset < to);
        self.cleaned = self.cleaned.min(to);
    }

    /// Removes everything, and continues at this offset.
    pub fn begin_at(&mut self, base: i64, settings: &LogSettings) {
        *self = Self::new(base, settings);
    }

    /// Returns the size of the log in bytes.
    pub fn size(&self) -> u64 {
        self.segments.iter().map(|segment| segment.size).sum()
    }

    /// Returns the names and the sizes of all files at this time.
    pub fn files(&self, now: i64, settings: &LogSettings) -> Vec<(String, u64)> {
        let last = self.segments.len() - 1;
        let segments = self.segments.iter().enumerate();
        let files = segments.flat_map(|(at, segment)| segment.files(at == last, settings));
        let deleted = self.deleted.iter().filter(|file| now < file.until);
        let mut files: Vec<(String, u64)> = files
            .chain(deleted.map(|file| (file.name.clone(), file.size)))
            .collect();
        files.sort();
        files
    }

    /// Renames the files of segments. They exist until `file.delete.delay.ms` has passed.
    fn delete(&mut self, segments: &[Segment], now: i64, settings: &LogSettings) {
        self.deleted.retain(|file| now < file.until);
        let renamed = segments.iter().filter(|_| settings.delete_delay > 0);
        let files = renamed.flat_map(|segment| segment.files(false, settings));
        let deleted = files.map(|(name, size)| Deleted {
            name: name + ".deleted",
            size,
            until: now.saturating_add(settings.delete_delay),
        });
        self.deleted.extend(deleted);
    }
}

#[cfg(test)]
mod tests;
