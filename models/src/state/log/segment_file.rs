//! The file of one segment, with what is wrong in it.

use alloc::vec::Vec;

use serde::{Deserialize, Serialize};

use crate::terms::Batch;
use crate::terms::disks::Damage;
use crate::terms::ids::{LeaderEpoch, Offset};

/// The `.log` file of a segment, with its index.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub struct SegmentFile {
    pub base: Offset,
    /// The batches, in the order of the file.
    pub entries: Vec<FileEntry>,
    pub index: Index,
}

/// A batch in a file.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub struct FileEntry {
    /// The batch as it was written. One that a power loss has torn has no records.
    pub batch: Batch,
    pub damage: Option<Damage>,
    /// Whether the broker counts the batch as a part of its log.
    pub is_counted: bool,
}

/// The state of the offset index of a segment.
///
/// Differs from Kafka: each batch but the first of a segment has an index entry. Kafka writes one for each 4 KiB, so with small
/// batches a zeroed header also hides the batches up to the next entry, and a damaged offset can escape a recovery. This can hide
/// more unreadable records on the same disk.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Index {
    Intact,
    Missing,
    /// Its last entry is for this offset, whose batch the file has lost.
    Stale(Offset),
}

/// The search for the first batch of a read has met a header that makes no sense (`CORRUPT_MESSAGE`).
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct CorruptFile;

impl FileEntry {
    pub(super) fn intact(batch: &Batch) -> Self {
        Self {
            batch: batch.clone(),
            damage: None,
            is_counted: true,
        }
    }

    /// The batch with the offset and the epoch that a reader finds.
    pub fn as_read(&self) -> Batch {
        let mut batch = self.batch.clone();
        match self.damage {
            Some(Damage::Offset) => batch.base = Offset(batch.base.0 + Damage::OFFSET_RAISE),
            Some(Damage::Epoch) => batch.epoch = LeaderEpoch(batch.epoch.0 + Damage::EPOCH_RAISE),
            Some(Damage::Body | Damage::Header | Damage::Torn) | None => {}
        }
        batch
    }

    /// Whether a validation of the batch fails.
    pub fn is_invalid(&self) -> bool {
        self.damage.is_some_and(Damage::is_detected)
    }

    /// Whether a reader that walks the file cannot find the next batch.
    pub fn ends_a_walk(&self) -> bool {
        matches!(self.damage, Some(Damage::Header | Damage::Torn))
    }
}

impl SegmentFile {
    pub(super) fn empty(base: Offset) -> Self {
        Self {
            base,
            entries: Vec::new(),
            index: Index::Intact,
        }
    }

    pub(super) fn is_regular(&self) -> bool {
        self.index == Index::Intact
            && self
                .entries
                .iter()
                .all(|entry| entry.damage.is_none() && entry.is_counted)
    }

    /// The offset after the last batch that the broker counts.
    pub(super) fn counted_end(&self) -> Offset {
        let last = self.entries.iter().rfind(|entry| entry.is_counted);
        last.map_or(self.base, |entry| entry.batch.end())
    }

    /// Returns the entries from the first batch that reaches this offset. Kafka: `LogSegment.translateOffset`.
    pub(super) fn entries_from(&self, from: Offset) -> Result<&[FileEntry], CorruptFile> {
        // A reader takes a torn batch at the end for the end of the file.
        let entries = match self.entries.split_last() {
            Some((last, whole)) if last.damage == Some(Damage::Torn) => whole,
            Some(_) | None => &self.entries,
        };
        let Some(first) = entries.iter().position(|entry| entry.batch.end() > from) else {
            return Ok(&[]);
        };
        // The index leads to the batch itself, unless the file has batches of which it knows nothing.
        let is_indexed = entries[..first].iter().all(|entry| entry.is_counted);
        let walked = &entries[if is_indexed { first } else { 0 }..=first];
        if walked.iter().any(FileEntry::ends_a_walk) {
            Err(CorruptFile)
        } else {
            Ok(&entries[first..])
        }
    }
}
