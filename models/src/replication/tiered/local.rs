//! Rolls and deletes the local segments of a tiered log. Kafka: `UnifiedLog.roll`, `UnifiedLog.deletableSegments`.

use super::side::TieredSide;
use crate::Context;
use crate::state::log::Log;
use crate::state::tiered::RemoteLogManager;
use crate::terms::ids::Offset;
use crate::terms::tiered::{RemoteStorage, TierFact};

/// Returns the end offsets of the local segments that may be deleted once they are past their retention.
pub(super) fn deletable<'l>(log: &'l Log, manager: &RemoteLogManager) -> impl Iterator<Item = Offset> + 'l {
    let dispensable = match manager.settings.storage {
        RemoteStorage::Enabled => manager.remote_end,
        // Without copies, the local retention is that of the whole log.
        RemoteStorage::ReadOnly | RemoteStorage::Disabled => manager.old_below,
    };
    let limit = dispensable.max(log.start()).min(log.high_watermark());
    let closed = log.local_segments().into_iter().flat_map(|segments| segments.closed());
    closed
        .map(|segment| segment.extent.end)
        .take_while(move |end| *end <= limit)
}

/// Whether the active segment has records.
pub(super) fn can_roll(log: &Log) -> bool {
    log.local_segments()
        .is_some_and(|segments| segments.active_base() < log.end())
}

impl TieredSide<'_> {
    /// Begins a new segment at this offset, unless it is outside the active one.
    pub(super) fn roll(&mut self, cx: &mut Context<'_>, base: Offset) {
        let end = self.log.end();
        let segments = self.log.local_segments_mut();
        if segments.active_base() < base && base <= end {
            segments.roll(base);
            self.announce(cx, TierFact::Rolled(base));
        }
    }

    /// Adopts the segments that a driver has derived from the sizes and times of the batches.
    pub(super) fn adopt_segments(&mut self, cx: &mut Context<'_>, segments: &[(Offset, u64)]) {
        for &(base, bytes) in segments {
            self.roll(cx, base);
            self.log.local_segments_mut().set_bytes(base, bytes);
        }
    }

    /// Deletes the segments below an offset, as far as no record would be lost.
    pub(super) fn retain_local(&mut self, cx: &mut Context<'_>, expired_below: Offset) {
        let expired = deletable(self.log, self.manager()).take_while(|end| *end <= expired_below);
        if let Some(base) = expired.last() {
            if self.manager().settings.storage != RemoteStorage::Enabled && base > self.log.start() {
                self.expire_below(cx, base);
            }
            self.log.delete_local_below(base);
            self.announce(cx, TierFact::DeletedLocal(base));
        }
        // An expired active segment is closed, so that it can be copied. Kafka looks at it only after all older ones.
        let segments = self.log.local_segments_mut();
        if segments.first_base() == segments.active_base() && expired_below >= self.log.end() {
            self.roll(cx, self.log.end());
        }
    }
}
