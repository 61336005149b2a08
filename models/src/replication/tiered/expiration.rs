//! The steps with which a leader deletes remote segments. Kafka: `RLMExpirationTask`, `RemoteLogManager.deleteRemoteLogSegment`.

use super::retention;
use super::side::TieredSide;
use crate::Context;
use crate::config::TimeModel;
use crate::state::continuation::{Deletions, RemoteStep};
use crate::state::tiered::SegmentState;
use crate::terms::Thread;
use crate::terms::ids::Offset;
use crate::terms::tiered::TierFact;

impl TieredSide<'_> {
    pub(super) fn run_expiration_task(&mut self, cx: &mut Context<'_>) {
        let rules = self.image.0.rules(cx.config(), self.me);
        let Some(mut deletions) = retention::select(rules, self.log, self.replica) else {
            return;
        };
        // Consumers must stop asking for the records before they disappear.
        if let Some(log_start) = deletions.log_start.take_if(|_| rules.remote_start_first().is_on()) {
            self.expire_below(cx, log_start);
        }
        self.continue_with(cx, Thread::Expiration, RemoteStep::StartDelete(deletions));
    }

    /// Raises the log start by retention. Promises end only as far as the settings permit, so that properties see a miscounted size.
    pub(super) fn expire_below(&mut self, cx: &mut Context<'_>, log_start: Offset) {
        let expired = self.store.expired;
        let by_size = match (cx.config().pace, self.manager().settings.retention_bytes) {
            (TimeModel::Free, Some(records)) => Offset(u64::from(self.log.end().0).saturating_sub(records) as u32),
            (TimeModel::Free, None) | (TimeModel::Clock, _) => expired.by_size,
        };
        self.side()
            .end_promises(cx, log_start.min(expired.by_time.max(by_size)));
        self.raise_log_start(cx, log_start);
    }

    /// Without a clock: lets some more of the committed records pass `retention.ms`.
    pub(super) fn age_records(&mut self, cx: &mut Context<'_>) {
        let first_young = self.store.expired.by_time;
        let young = self.log.high_watermark().0.saturating_sub(first_young.0);
        if young > 0 {
            let further = cx.choose("further records that pass retention.ms", young);
            self.store.expired.by_time = first_young.plus(1 + further as usize);
            self.announce(cx, TierFact::Aged(self.store.expired.by_time));
        }
        self.share(cx);
    }

    pub(super) fn start_delete(&mut self, cx: &mut Context<'_>, thread: Thread, deletions: Deletions) {
        let (segment, reason) = &deletions.segments[0];
        self.announce(cx, TierFact::DeleteStarted(segment.extent, *reason));
        self.write_event(cx, segment, SegmentState::DeleteStarted);
        self.continue_with(cx, thread, RemoteStep::Delete(deletions));
    }

    pub(super) fn delete(&mut self, cx: &mut Context<'_>, thread: Thread, deletions: Deletions) {
        let (segment, _) = &deletions.segments[0];
        self.store.objects.remove(&segment.id);
        self.announce(cx, TierFact::Deleted(segment.extent));
        self.continue_with(cx, thread, RemoteStep::FinishDelete(deletions));
    }

    pub(super) fn finish_delete(&mut self, cx: &mut Context<'_>, thread: Thread, mut deletions: Deletions) {
        let (segment, _) = deletions.segments.remove(0);
        self.announce(cx, TierFact::DeleteFinished(segment.extent));
        self.write_event(cx, &segment, SegmentState::DeleteFinished);
        if !deletions.segments.is_empty() {
            self.continue_with(cx, thread, RemoteStep::StartDelete(deletions));
        } else if let Some(log_start) = deletions.log_start {
            self.expire_below(cx, log_start);
        }
    }
}
