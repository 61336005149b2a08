//! The leader's response to a follower that fetches below the local log. Kafka: `ReplicaManager.handleOffsetOutOfRangeError`.

use crate::Context;
use crate::levels::Release;
use crate::message::replication::RemoteEnd;
use crate::message::{FetchResult, MovedToTier};
use crate::replication::PartitionSide;
use crate::terms::Code;
use crate::terms::ids::{BrokerId, Offset};
use crate::terms::tiered::RemoteStorage;

/// The first release with `follower.fetch.last.tiered.offset.enable` (KIP-1023).
const LAST_TIERED_OFFSET: Release = Release::new(4, 3);

impl PartitionSide<'_> {
    /// Returns the response that sends a follower to the remote store. `None` if its fetch is simply out of range.
    #[cold]
    pub(in crate::replication) fn below_local_log(
        &self,
        cx: &Context<'_>,
        follower: BrokerId,
        from: Offset,
    ) -> Option<FetchResult> {
        let mut first_pending = None;
        if from == Offset::ZERO && self.skips_copied_offsets(cx, follower) {
            let Some(offset) = self.first_pending_offset() else {
                return Some(FetchResult::Error(Code::OffsetNotAvailable));
            };
            // Kafka sends the follower to the segment before this offset even if that has expired.
            let is_checked = self
                .cluster()
                .rules(cx.config(), follower)
                .remote_bootstrap_at_start()
                .is_on();
            first_pending = Some(self.remote_end_at(offset)).filter(|end| !is_checked || self.has_segment_before(*end));
        }
        let is_remote = (self.log.start()..self.log.local_start()).contains(&from);
        (is_remote || first_pending.is_some()).then(|| {
            FetchResult::MovedToTier(MovedToTier {
                start: self.log.start(),
                out_of_range: (!is_remote).then(|| self.log.end()),
                local_start: self.remote_end_at(self.log.local_start()),
                first_pending,
            })
        })
    }

    /// Kafka: `ReplicaFetcherThread.shouldFetchFromLastTieredOffset`.
    fn skips_copied_offsets(&self, cx: &Context<'_>, follower: BrokerId) -> bool {
        let manager = self.replica.remote.as_ref();
        cx.config().releases.last_tiered_offset.is_on()
            && self.cluster().release_of(cx.config(), follower) >= LAST_TIERED_OFFSET
            && manager.is_some_and(|manager| manager.settings.storage != RemoteStorage::Disabled)
    }

    /// Returns the first offset that is not copied, unless the leader has yet to look it up.
    /// Kafka: `UnifiedLog.fetchEarliestPendingUploadOffset`.
    fn first_pending_offset(&self) -> Option<Offset> {
        let copied_end = self.replica.remote.as_ref()?.remote_end;
        let is_known = copied_end > Offset::ZERO || self.log.local_start() == self.log.start();
        is_known.then(|| copied_end.max(self.log.start()))
    }

    fn has_segment_before(&self, end: RemoteEnd) -> bool {
        let known = self.replica.remote.as_ref().zip(end.last_epoch);
        known.is_some_and(|(manager, epoch)| manager.metadata.lookup(epoch, Offset(end.offset.0 - 1)).is_some())
    }

    fn remote_end_at(&self, offset: Offset) -> RemoteEnd {
        let last = offset.0.checked_sub(1).map(Offset);
        RemoteEnd {
            offset,
            last_epoch: last.and_then(|last| self.log.epoch_at(last)),
        }
    }
}
