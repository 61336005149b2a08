//! The segments of a log that are on its broker's disk, and the faults of its files.

use alloc::collections::BTreeMap;
use alloc::vec::Vec;

use serde::{Deserialize, Serialize};

use super::segment_file::SegmentFile;
use crate::terms::disks::FileFault;
use crate::terms::ids::Offset;
use crate::terms::tiered::Extent;

/// The boundaries of the local segments. The last segment is active. Kafka: `LogSegments`.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub struct LocalSegments {
    /// The base offset of each segment, with its bytes if a driver has measured them. It is never empty.
    bases: Vec<(Offset, Option<u64>)>,
    /// `localLogStartOffset`. A read below it goes to the remote store. It is only in memory.
    pub start: Offset,
    /// Whether the topic can be tiered, so that earlier records may be in the remote store.
    pub(super) is_tiered: bool,
    /// The log end offset if the log ends with missing offsets, and otherwise 0.
    pub(super) gap_end: Offset,
    /// The recovery point, if it is before the active segment.
    pub(super) recovery_point: Option<Offset>,
    /// The files that the journal does not describe, by their base offsets. Each lacks the batches that were appended since.
    pub(super) irregular: BTreeMap<Offset, SegmentFile>,
    pub(super) epoch_file: TextFile,
    pub(super) topic_id_file: TextFile,
    /// Whether a fault has changed the high watermark on the disk to an offset in the remote store.
    pub(super) has_lost_high_watermark: bool,
    /// The faults that have hit open files.
    pub(super) deferred: Vec<FileFault>,
}

/// The state of a small file in the folder of a replica.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum TextFile {
    Intact,
    Missing,
    /// It cannot be parsed.
    Malformed,
    /// It belongs to another topic.
    Foreign,
}

/// One local segment.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct LocalSegment {
    pub extent: Extent,
    /// Its size. Unless a driver has measured it, each record has one byte.
    pub bytes: u64,
}

impl LocalSegments {
    /// Returns one empty segment of a tiered log.
    pub fn new(base: Offset) -> Self {
        Self {
            start: base,
            is_tiered: true,
            ..Self::untiered(base)
        }
    }

    /// Returns one intact segment of any other log.
    pub(super) fn untiered(base: Offset) -> Self {
        Self {
            bases: alloc::vec![(base, None)],
            start: Offset::ZERO,
            is_tiered: false,
            gap_end: Offset::ZERO,
            recovery_point: None,
            irregular: BTreeMap::new(),
            epoch_file: TextFile::Intact,
            topic_id_file: TextFile::Intact,
            has_lost_high_watermark: false,
            deferred: Vec::new(),
        }
    }

    /// The base offsets, in order.
    pub(crate) fn bases(&self) -> impl Iterator<Item = Offset> + '_ {
        self.bases.iter().map(|(base, _)| *base)
    }

    /// Replaces the base offsets. Measured sizes are forgotten.
    pub(super) fn set_bases(&mut self, bases: impl Iterator<Item = Offset>) {
        self.bases = bases.map(|base| (base, None)).collect();
        if self.is_tiered {
            self.start = self.start.max(self.first_base()).min(self.active_base());
        }
    }

    /// The base offset of the first segment.
    pub(crate) fn first_base(&self) -> Offset {
        self.bases[0].0
    }

    /// The base offset of the active segment.
    pub(crate) fn active_base(&self) -> Offset {
        self.bases[self.bases.len() - 1].0
    }

    /// Returns all segments of a log with this end offset.
    pub fn all(&self, log_end: Offset) -> impl Iterator<Item = LocalSegment> + '_ {
        let ends = self.bases[1..].iter().map(|(base, _)| *base).chain([log_end]);
        self.bases.iter().zip(ends).map(|(&(base, bytes), end)| LocalSegment {
            extent: Extent { base, end },
            bytes: bytes.unwrap_or(u64::from(end.0.saturating_sub(base.0))),
        })
    }

    /// Returns all segments but the active one.
    pub(crate) fn closed(&self) -> impl Iterator<Item = LocalSegment> + '_ {
        self.all(self.active_base()).take(self.bases.len() - 1)
    }

    /// Begins a new active segment.
    pub(crate) fn roll(&mut self, base: Offset) {
        assert!(base > self.active_base(), "an empty segment is not rolled");
        self.bases.push((base, None));
    }

    /// Sets the size of the segment with this base offset, if there is one.
    pub(crate) fn set_bytes(&mut self, base: Offset, bytes: u64) {
        if let Ok(at) = self.bases.binary_search_by_key(&base, |(base, _)| *base) {
            self.bases[at].1 = Some(bytes);
        }
    }

    /// Deletes the segments before the one with this base offset.
    pub(crate) fn delete_below(&mut self, base: Offset) {
        assert!(base <= self.active_base(), "the active segment stays");
        self.bases.retain(|(other, _)| *other >= base);
        self.irregular.retain(|other, _| *other >= base);
        if self.is_tiered {
            self.start = self.start.max(base);
        }
    }

    /// Removes the segments that begin after the new end of the log.
    pub(crate) fn truncate(&mut self, end: Offset) {
        let kept = self.bases.partition_point(|(base, _)| *base <= end).max(1);
        self.bases.truncate(kept);
        self.bases[kept - 1].1 = None;
        let active_base = self.active_base();
        self.irregular.retain(|base, _| *base <= active_base);
        self.recovery_point.take_if(|point| *point >= active_base);
        self.start = self.start.min(end);
    }
}
