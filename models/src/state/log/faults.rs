//! Applies faults to the files of a log.

use alloc::vec::Vec;

use super::Log;
use super::segment_file::{Index, SegmentFile};
use super::segments::TextFile;
use crate::terms::disks::{CheckpointFile, Cut, Damage, FileFault, IndexEntry, Position, TextFault};
use crate::terms::ids::Offset;

/// Returns the element at a position. `has` says whether an element is the one with a given offset.
fn select<T>(all: &[T], position: Position, has: impl Fn(&T, Offset) -> bool) -> Option<&T> {
    match position {
        Position::First => all.first(),
        Position::Middle => all.get(all.len().saturating_sub(1) / 2),
        Position::Last => all.last(),
        Position::At(offset) => all.iter().rfind(|element| has(element, offset)),
    }
}

/// Returns the file and the place in it of the counted batch with this base offset.
fn locate(files: &mut [SegmentFile], position: Position) -> Option<(&mut SegmentFile, usize)> {
    files.iter_mut().find_map(|file| {
        let mut entries = file.entries.iter();
        let at = entries.position(|entry| entry.is_counted && Position::At(entry.batch.base) == position)?;
        Some((file, at))
    })
}

impl Log {
    /// Returns the fault with an offset for its position. `None` if the log has no such batch or segment.
    pub fn locate_fault(&self, fault: FileFault) -> Option<FileFault> {
        let first_base = self.segment_bases().next()?;
        let local = &self.batches()[self.batches().partition_point(|batch| batch.base < first_base)..];
        let batch = |position| {
            let found = select(local, position, |batch, offset| {
                (batch.base..batch.end()).contains(&offset)
            });
            found.map(|batch| Position::At(batch.base))
        };
        let bases: Vec<Offset> = self.segment_bases().collect();
        let segment = |position| {
            select(&bases, position, |base, offset| *base <= offset)
                .copied()
                .map(Position::At)
        };
        let number = |position| match position {
            Position::First => Position::At(first_base),
            Position::Middle => Position::At(local.get(local.len() / 2).map_or(first_base, |batch| batch.base)),
            Position::Last => Position::At(self.end()),
            Position::At(_) => position,
        };
        Some(match fault {
            FileFault::Damage(at, damage) => FileFault::Damage(batch(at)?, damage),
            FileFault::Shorten(at, cut, entry) => FileFault::Shorten(batch(at)?, cut, entry),
            FileFault::RemoveSegment(at) => FileFault::RemoveSegment(segment(at)?),
            FileFault::RemoveIndex(at) => FileFault::RemoveIndex(segment(at)?),
            FileFault::EpochFile(TextFault::WrongNumber(at)) => {
                FileFault::EpochFile(TextFault::WrongNumber(number(at)))
            }
            FileFault::WrongCheckpoint(file, at) => FileFault::WrongCheckpoint(file, number(at)),
            FileFault::RemoveFolder | FileFault::EpochFile(_) | FileFault::TopicIdFile(_) => fault,
        })
    }

    /// Applies a fault that [`Log::locate_fault`] has returned.
    pub(crate) fn apply_fault(&mut self, fault: FileFault) {
        match fault {
            FileFault::Damage(..)
            | FileFault::Shorten(..)
            | FileFault::RemoveSegment(_)
            | FileFault::RemoveIndex(_) => {
                let mut files = self.files();
                change_files(&mut files, fault);
                self.adopt(files);
            }
            FileFault::RemoveFolder => *self = Self::default(),
            FileFault::EpochFile(TextFault::Removed) => {
                self.epochs.clear();
                self.segments_mut().epoch_file = TextFile::Missing;
            }
            FileFault::EpochFile(TextFault::Malformed) => self.segments_mut().epoch_file = TextFile::Malformed,
            FileFault::EpochFile(TextFault::WrongNumber(number)) => {
                // The cache drops the entries that contradict a later one.
                if let (Some((epoch, _)), Position::At(start)) = (self.epochs.pop(), number) {
                    self.assign_epoch(epoch, start);
                }
            }
            FileFault::TopicIdFile(TextFault::Removed) => self.segments_mut().topic_id_file = TextFile::Missing,
            FileFault::TopicIdFile(TextFault::Malformed) => self.segments_mut().topic_id_file = TextFile::Malformed,
            FileFault::TopicIdFile(TextFault::WrongNumber(_)) => self.segments_mut().topic_id_file = TextFile::Foreign,
            FileFault::WrongCheckpoint(file, Position::At(offset)) => self.overwrite_checkpoint(file, offset),
            FileFault::WrongCheckpoint(..) => panic!("the fault `{fault}` has no offset yet"),
        }
    }

    /// Changes the entry of a stopped replica in a checkpoint file. A missing entry counts as 0 (rule 12).
    pub(crate) fn overwrite_checkpoint(&mut self, file: CheckpointFile, offset: Offset) {
        match file {
            CheckpointFile::HighWatermarks => {
                self.checkpoint.write(offset);
                self.checkpoint.flush();
                self.high_watermark = offset.min(self.end());
                self.segments_mut().has_lost_high_watermark = offset < self.local_base();
            }
            CheckpointFile::RecoveryPoints => {
                let is_earlier = offset < self.active_base();
                self.segments_mut().recovery_point = is_earlier.then_some(offset);
            }
            CheckpointFile::LogStartOffsets => {
                let segments = self.segments_mut();
                let lowest = if segments.is_tiered {
                    Offset::ZERO
                } else {
                    segments.first_base()
                };
                (self.start, self.saved_start) = (offset.max(lowest), offset.max(lowest));
            }
        }
        self.drop_needless_segments();
    }

    /// Keeps a fault until the process ends, because the broker has the files open.
    ///
    /// Differs from Kafka: a running broker does not notice that a file of a replica is removed or shortened. Kafka writes
    /// `leader-epoch-checkpoint` again in the next leader epoch, fails a read beyond the end of a shortened file, and fails the
    /// directory when it creates a file in a removed folder. This can hide such a failure before the process ends.
    pub(crate) fn defer_fault(&mut self, fault: FileFault) {
        self.segments_mut().deferred.push(fault);
    }

    /// The faults that take effect when the process ends.
    pub fn deferred_faults(&self) -> &[FileFault] {
        self.segments.as_ref().map_or(&[], |own| &own.deferred)
    }

    /// Returns the log as another program finds it on the disk, which is with the deferred faults.
    #[must_use]
    pub fn on_disk(&self) -> Self {
        let mut log = self.clone();
        for fault in log.take_deferred_faults() {
            log.apply_fault(fault);
        }
        log
    }

    pub(crate) fn take_deferred_faults(&mut self) -> Vec<FileFault> {
        let faults = self.segments.as_mut().map(|own| core::mem::take(&mut own.deferred));
        self.drop_needless_segments();
        faults.unwrap_or_default()
    }

    /// The state of `leader-epoch-checkpoint`.
    pub fn epoch_file(&self) -> TextFile {
        self.segments.as_ref().map_or(TextFile::Intact, |own| own.epoch_file)
    }

    /// The state of `partition.metadata`.
    pub fn topic_id_file(&self) -> TextFile {
        self.segments.as_ref().map_or(TextFile::Intact, |own| own.topic_id_file)
    }

    /// Whether a fault of its checkpoint file has put the high watermark below the local segments of a tiered log.
    #[inline]
    pub(crate) fn has_lost_high_watermark(&self) -> bool {
        let is_marked = self.segments.as_ref().is_some_and(|own| own.has_lost_high_watermark);
        is_marked && self.high_watermark < self.local_base()
    }
}

fn change_files(files: &mut Vec<SegmentFile>, fault: FileFault) {
    match fault {
        FileFault::Damage(batch, damage) => {
            if let Some((file, at)) = locate(files, batch) {
                file.entries[at].damage = Some(damage);
            }
        }
        FileFault::Shorten(batch, cut, entry) => {
            if let Some((file, at)) = locate(files, batch) {
                shorten(file, at, cut, entry);
            }
        }
        FileFault::RemoveSegment(base) => files.retain(|file| Position::At(file.base) != base),
        FileFault::RemoveIndex(base) => {
            let found = files.iter_mut().filter(|file| Position::At(file.base) == base);
            found.for_each(|file| file.index = Index::Missing);
        }
        FileFault::RemoveFolder | FileFault::EpochFile(_) | FileFault::TopicIdFile(_) => {}
        FileFault::WrongCheckpoint(..) => {}
    }
}

/// Ends a file before or inside the entry at this place. The index stays as it is.
fn shorten(file: &mut SegmentFile, at: usize, cut: Cut, entry: IndexEntry) {
    // The first batch of a segment never has an index entry.
    if entry == IndexEntry::Beyond && file.entries.len() > 1 && file.index == Index::Intact {
        file.index = Index::Stale(Offset(file.counted_end().0 - 1));
    }
    file.entries.truncate(at + usize::from(cut == Cut::Inside));
    if let Some(torn) = file.entries.get_mut(at) {
        (torn.damage, torn.is_counted) = (Some(Damage::Torn), false);
    }
}
