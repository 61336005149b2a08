//! The part of a log that only tiered storage uses: its local segments, and the epochs of its remote records.
//!
//! The batches of deleted local segments stay in the journal, because the state of producers is derived from them. Kafka keeps it in
//! a snapshot. No fetch returns them.

use super::{LocalSegments, Log};
use crate::state::tiered::Epochs;
use crate::terms::Batch;
use crate::terms::ids::{LeaderEpoch, Offset};

impl Log {
    /// The segments on the disk, if the topic can be tiered.
    #[inline]
    pub fn local_segments(&self) -> Option<&LocalSegments> {
        self.segments.as_deref().filter(|segments| segments.is_tiered)
    }

    /// The segments on the disk. The first call makes the log a tiered one.
    pub(crate) fn local_segments_mut(&mut self) -> &mut LocalSegments {
        let segments = self.segments_mut();
        if !segments.is_tiered {
            (segments.is_tiered, segments.start) = (true, segments.first_base());
        }
        segments
    }

    /// The first offset on the disk of a tiered log, and 0 for any other log.
    #[inline]
    pub fn local_base(&self) -> Offset {
        self.local_segments().map_or(Offset::ZERO, LocalSegments::first_base)
    }

    /// `localLogStartOffset`: reads below it go to the remote store.
    pub fn local_start(&self) -> Offset {
        self.local_segments()
            .map_or(self.start, |segments| segments.start.max(self.start))
    }

    /// The leader epoch of an offset according to the epoch cache. Kafka: `LeaderEpochFileCache.epochForOffset`.
    pub fn epoch_at(&self, offset: Offset) -> Option<LeaderEpoch> {
        let begun = self.epochs.partition_point(|(_, start)| *start <= offset);
        Some(self.epochs[begun.checked_sub(1)?].0)
    }

    /// The entries of the epoch cache for a range of offsets. Kafka: `LeaderEpochFileCache.epochEntriesInRange`.
    pub(crate) fn epochs_between(&self, from: Offset, to: Offset) -> Epochs {
        let later = self.epochs.iter().filter(|(_, start)| from < *start && *start < to);
        let first = self.epoch_at(from).map(|epoch| (epoch, from));
        first.into_iter().chain(later.copied()).collect()
    }

    /// Deletes the local segments before the one with this base offset. The epoch cache stays.
    pub(crate) fn delete_local_below(&mut self, base: Offset) {
        self.local_segments_mut().delete_below(base);
        let deleted = self.batches().partition_point(|batch| batch.end() <= base);
        self.journal.flush_first(deleted);
    }

    /// Removes all records and epochs, and claims that the offsets from `start` to `base` are remote. Kafka: `truncateFullyAndStartAt`.
    pub(crate) fn continue_after_remote(&mut self, start: Offset, base: Offset) {
        self.begin_at(base);
        self.start = start;
        self.saved_start = self.saved_start.min(start);
    }

    /// Gives an emptied log the state of the producers at its first offset.
    pub(crate) fn restore_producers(&mut self, earlier: &[Batch]) {
        assert!(self.batches().is_empty(), "a rebuild appends nothing before its end");
        for batch in earlier {
            self.journal.append(batch.clone());
        }
        self.journal.flush();
        self.sums.0.renew(self.journal.entries());
    }
}
