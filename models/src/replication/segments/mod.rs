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
//! The files are no part of a slot, because searches have no keys, sizes or times of records. In a timed run, the log of the
//! model has the bounds of the segments, and the files [mirror](LogFiles::mirror) them. Times of records are in milliseconds.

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

pub use batch::{BATCH_BYTES, MARKER, StoredBatch, StoredRecord, named_record_bytes, record_bytes};
pub use retention::{Bounds, NewStart};
pub use scheduler::{Cleaned, Intervals, LogScheduler, Needs, Standing, Task};
pub use segment::{ActiveSegment, Segment};
pub use settings::LogSettings;

use segment::Indexes;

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
    fn removed_count(&self) -> usize {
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
        if self.active().should_roll(batch.time, batch.bytes(), settings) {
            self.roll(batch.base, settings, Indexes::Open);
        }
        self.removed.extend(batch.removed());
        self.active().append(batch);
    }

    /// Takes the segments of a log. Each has its base offset, the offset below which it keeps its present batches, and the
    /// batches that follow those. The log began at `origin`, so each later segment was rolled.
    ///
    /// # Panics
    /// If there is no segment.
    pub fn mirror(&mut self, wanted: Vec<(i64, i64, Vec<StoredBatch>)>, origin: i64, settings: &LogSettings) {
        let mut present = core::mem::take(&mut self.segments).into_iter().peekable();
        for (base, kept_below, added) in wanted {
            if let Some(closed) = self.segments.last_mut() {
                closed.close();
            }
            while present.next_if(|segment| segment.base < base).is_some() {}
            let known = present.next_if(|segment| segment.base == base);
            let mut segment = known.unwrap_or_else(|| {
                if base > origin {
                    Segment::next(base, settings, Indexes::TimeOnly)
                } else {
                    Segment::first(base, settings)
                }
            });
            if segment.batches.last().is_some_and(|batch| batch.last >= kept_below) {
                segment.truncate(kept_below);
            }
            for batch in added {
                self.removed.extend(batch.removed());
                segment.append(batch);
            }
            self.segments.push(segment);
        }
        assert!(!self.segments.is_empty(), "a log has an active segment");
    }

    /// Forgets what compactions have done from an offset on, because the log has lost those batches.
    pub fn forget_compaction_from(&mut self, offset: i64) {
        self.removed.split_off(&offset);
        self.cleaned = self.cleaned.min(offset);
    }

    /// Notes that a compaction of the leader has removed the records between two offsets, so that a follower never gets them.
    pub fn skip(&mut self, from: i64, to: i64) {
        self.removed.extend(from..to);
    }

    fn roll(&mut self, base: i64, settings: &LogSettings, indexes: Indexes) {
        self.active().close();
        self.segments.push(Segment::next(base, settings, indexes));
    }

    /// Returns the size of the log in bytes.
    fn size(&self) -> u64 {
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
