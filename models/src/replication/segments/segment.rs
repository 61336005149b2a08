//! A segment: its batches, its sparse indexes, and its files.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use super::batch::StoredBatch;
use super::settings::LogSettings;

/// Bytes of an entry of the offset index.
const OFFSET_ENTRY: u64 = 8;
/// Bytes of an entry of the time index.
const TIME_ENTRY: u64 = 12;
/// Bytes of a snapshot without producers.
const SNAPSHOT: u64 = 10;

/// The files of a segment that an append has not opened yet.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Indexes {
    /// Both indexes have their full size.
    Open,
    /// Only the time index exists.
    TimeOnly,
}

/// A part of a log, with the files that belong to it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Segment {
    pub(super) base: i64,
    pub(super) batches: Vec<StoredBatch>,
    pub(super) size: u64,
    /// The last offset of some batches, with the position of the batch.
    pub(super) offsets: Vec<(i64, u64)>,
    /// Times with the offset of their record.
    pub(super) times: Vec<(i64, i64)>,
    /// The time of the first batch.
    oldest_time: Option<i64>,
    /// The newest time, with the offset of its record.
    newest: Option<(i64, i64)>,
    /// `index.interval.bytes` when the segment was created.
    interval: u64,
    /// Bytes since the last entry of an index.
    unindexed: u64,
    indexes: Indexes,
    /// Whether the producers were saved when the segment was created.
    has_snapshot: bool,
}

impl Segment {
    /// Returns the first segment of a log.
    pub(super) fn first(base: i64, settings: &LogSettings) -> Self {
        Self {
            base,
            batches: Vec::new(),
            size: 0,
            offsets: Vec::new(),
            times: Vec::new(),
            oldest_time: None,
            newest: None,
            interval: settings.index_interval,
            unindexed: 0,
            indexes: Indexes::Open,
            has_snapshot: false,
        }
    }

    /// Returns the segment that follows another one.
    pub(super) fn next(base: i64, settings: &LogSettings, indexes: Indexes) -> Self {
        Self {
            indexes,
            has_snapshot: true,
            ..Self::first(base, settings)
        }
    }

    /// Returns the base offset.
    pub fn base(&self) -> i64 {
        self.base
    }

    /// Returns the size in bytes.
    pub fn size(&self) -> u64 {
        self.size
    }

    pub fn batches(&self) -> &[StoredBatch] {
        &self.batches
    }

    /// Returns the entries of the offset index: offsets with positions.
    pub fn offset_index(&self) -> &[(i64, u64)] {
        &self.offsets
    }

    /// Returns the entries of the time index: times with offsets.
    pub fn time_index(&self) -> &[(i64, i64)] {
        &self.times
    }

    /// Returns the newest time of a record.
    pub(super) fn newest_time(&self) -> Option<i64> {
        self.newest.map(|(time, _)| time)
    }

    /// Adds a batch.
    pub(super) fn append(&mut self, batch: StoredBatch) {
        self.count(batch.last, batch.time, batch.bytes());
        self.batches.push(batch);
    }

    /// Counts the bytes of a batch, and adds an entry to the indexes if enough bytes were written since the last one.
    ///
    /// Kafka: `LogSegment.append`.
    fn count(&mut self, last: i64, time: i64, bytes: u64) {
        self.oldest_time.get_or_insert(time);
        if self.newest.is_none_or(|(newest, _)| time > newest) {
            self.newest = Some((time, last));
        }
        if self.unindexed > self.interval {
            self.offsets.push((last, self.size));
            self.add_time();
            self.unindexed = 0;
        }
        self.unindexed += bytes;
        self.size += bytes;
        self.indexes = Indexes::Open;
    }

    /// Returns true if a batch of this time and size needs a new segment. Kafka: `LogSegment.shouldRoll`.
    pub(super) fn should_roll(&self, time: i64, bytes: u64, settings: &LogSettings) -> bool {
        let is_full = self.size + bytes > settings.segment_bytes;
        let is_old = self
            .oldest_time
            .is_some_and(|oldest| time - oldest > settings.segment_ms);
        self.size > 0 && (is_full || is_old || self.has_full_index(settings))
    }

    fn add_time(&mut self) {
        let is_newer = |(time, _): &(i64, i64)| self.times.last().is_none_or(|(last, _)| time > last);
        self.times.extend(self.newest.filter(is_newer));
    }

    /// Returns true if an index has no room for another entry. The last entry of the time index is for the end of the segment.
    fn has_full_index(&self, settings: &LogSettings) -> bool {
        let (offsets, times) = (settings.index_bytes / OFFSET_ENTRY, settings.index_bytes / TIME_ENTRY);
        self.offsets.len() as u64 >= offsets || self.times.len() as u64 + 1 >= times
    }

    /// Ends the segment: its time index gets the newest time.
    pub(super) fn close(&mut self) {
        self.add_time();
    }

    /// Removes the batches from an offset on, and builds the indexes again.
    pub(super) fn truncate(&mut self, to: i64) {
        let kept = self.batches.partition_point(|batch| batch.last < to);
        let mut batches = core::mem::take(&mut self.batches);
        batches.truncate(kept);
        self.rebuild(batches);
    }

    /// Replaces the batches, and builds the indexes again.
    pub(super) fn rebuild(&mut self, batches: Vec<StoredBatch>) {
        (self.size, self.unindexed, self.oldest_time, self.newest) = (0, 0, None, None);
        (self.offsets, self.times) = (Vec::new(), Vec::new());
        self.batches = Vec::new();
        batches.into_iter().for_each(|batch| self.append(batch));
    }

    /// Returns the names of the files without their end, and their sizes.
    pub(super) fn files(&self, is_active: bool, settings: &LogSettings) -> Vec<(String, u64)> {
        let full = |entry: u64| settings.index_bytes / entry * entry;
        let (offsets, times) = if is_active {
            (full(OFFSET_ENTRY), full(TIME_ENTRY))
        } else {
            (
                self.offsets.len() as u64 * OFFSET_ENTRY,
                self.times.len() as u64 * TIME_ENTRY,
            )
        };
        let files = [
            ("index", offsets, self.indexes == Indexes::Open),
            ("log", self.size, true),
            ("snapshot", SNAPSHOT, self.has_snapshot),
            ("timeindex", times, true),
        ];
        let files = files.into_iter().filter(|(.., exists)| *exists);
        files
            .map(|(end, size, _)| (format!("{:020}.{end}", self.base), size))
            .collect()
    }
}

/// Measures the segment that takes appends, and keeps none of its batches.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ActiveSegment(Segment);

impl ActiveSegment {
    /// Returns an empty segment.
    pub fn new(base: i64, settings: &LogSettings) -> Self {
        Self(Segment::first(base, settings))
    }

    /// Returns the base offset.
    pub fn base(&self) -> i64 {
        self.0.base
    }

    /// Returns true if a batch of this time and size needs a new segment.
    pub fn should_roll(&self, time: i64, bytes: u64, settings: &LogSettings) -> bool {
        self.0.should_roll(time, bytes, settings)
    }

    /// Counts a batch with this last offset.
    pub fn count(&mut self, last: i64, time: i64, bytes: u64) {
        self.0.count(last, time, bytes);
    }
}
