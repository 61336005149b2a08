//! The leader's copy task, and the task with which a follower learns what is copied. Kafka: `RLMCopyTask`, `RLMFollowerTask`.

use super::lineage::{remote_end, remote_start};
use super::side::TieredSide;
use crate::Context;
use crate::decisions::producers::last_stable_offset;
use crate::rules::Rules;
use crate::state::continuation::RemoteStep;
use crate::state::log::Log;
use crate::state::tiered::{RemoteLogManager, RemoteSegment, SegmentId, SegmentState, StoredSegment};
use crate::terms::Thread;
use crate::terms::ids::Offset;
use crate::terms::tiered::{RemoteStorage, TierFact};

/// The next work of a copy task.
pub(super) enum CopyWork {
    /// Sets the log start offset to this one, and finds out what is copied.
    Initialize(Offset),
    Copy(RemoteSegment),
}

/// Returns the work that a run of the copy task would do now.
pub(super) fn next_work(rules: Rules<'_>, log: &Log, manager: &RemoteLogManager) -> Option<CopyWork> {
    // With `remote.log.copy.disable`, Kafka has no copy task, so a new leader never looks up its log start.
    let copies = manager.settings.storage == RemoteStorage::Enabled;
    if !copies && (manager.settings.storage == RemoteStorage::Disabled || !rules.remote_start_rechecked().is_on()) {
        return None;
    }
    let found = remote_start(rules, log, &manager.metadata);
    let raises = found > log.start()
        && (manager.copied_end.is_none() || rules.remote_start_rechecked().is_on())
        && rules.remote_start_on_election().is_on();
    if raises {
        // A log start above the high watermark ends the run with an exception.
        let succeeds = found <= log.high_watermark() || rules.remote_start_rechecked().is_on();
        return succeeds.then_some(CopyWork::Initialize(found));
    }
    if !copies {
        return None;
    }
    let Some(copied_end) = manager.copied_end else {
        return Some(CopyWork::Initialize(log.start()));
    };
    let from = copied_end.max(log.start());
    let local = log
        .local_segments()?
        .closed()
        .find(|segment| segment.extent.end > from)?;
    let segment = RemoteSegment {
        id: SegmentId(0),
        extent: local.extent,
        epochs: log.epochs_between(local.extent.base, local.extent.end),
        bytes: local.bytes,
        state: SegmentState::CopyStarted,
    };
    let is_stable = local.extent.end <= last_stable_offset(log.batches(), log.high_watermark());
    // `RemoteLogSegmentMetadata` refuses a segment without epochs.
    (is_stable && !segment.epochs.is_empty()).then_some(CopyWork::Copy(segment))
}

impl TieredSide<'_> {
    pub(super) fn run_copy_task(&mut self, cx: &mut Context<'_>) {
        match next_work(self.image.0.rules(cx.config(), self.me), self.log, self.manager()) {
            None => {}
            Some(CopyWork::Initialize(log_start)) => {
                if log_start > self.log.high_watermark() {
                    // Only committed records expire.
                    self.log.set_high_watermark(log_start);
                }
                self.raise_log_start(cx, log_start);
                let end = self.find_remote_end(cx);
                self.manager_mut().copied_end.get_or_insert(end);
            }
            Some(CopyWork::Copy(segment)) => self.start_copy(cx, segment),
        }
    }

    /// Looks up how far the log is copied, which permits the local retention to delete that much.
    pub(super) fn find_remote_end(&mut self, cx: &mut Context<'_>) -> Offset {
        let end = remote_end(
            self.image.0.rules(cx.config(), self.me),
            self.log,
            &self.manager().metadata,
        );
        if end > self.manager().remote_end {
            self.manager_mut().remote_end = end;
            self.announce(cx, TierFact::FoundCopied(end));
        }
        end
    }

    fn start_copy(&mut self, cx: &mut Context<'_>, mut segment: RemoteSegment) {
        segment.id = SegmentId(self.store.events.len() as u32);
        let end = segment.extent.end;
        let from = self.log.start().min(segment.extent.base);
        let batches = self.log.read_from(from).iter().take_while(|batch| batch.base < end);
        let files = StoredSegment {
            // Kafka uploads the file without a check, and no reader gets the records of a damaged batch from there either.
            batches: batches
                .filter(|batch| self.log.batch_at(batch.base).is_some())
                .cloned()
                .collect(),
            epochs: self.log.epochs_between(Offset::ZERO, end),
        };
        self.announce(cx, TierFact::CopyStarted(segment.extent));
        self.continue_with(cx, Thread::Copy, RemoteStep::Upload(segment.clone(), files));
        self.write_event(cx, &segment, SegmentState::CopyStarted);
    }

    pub(super) fn upload(&mut self, cx: &mut Context<'_>, segment: RemoteSegment, files: StoredSegment) {
        self.store.objects.insert(segment.id, files);
        self.announce(cx, TierFact::Uploaded(segment.extent));
        self.continue_with(cx, Thread::Copy, RemoteStep::FinishCopy(segment));
    }

    pub(super) fn finish_copy(&mut self, cx: &mut Context<'_>, segment: &RemoteSegment) {
        let manager = self.manager_mut();
        manager.copied_end = Some(segment.extent.end);
        manager.remote_end = manager.remote_end.max(segment.extent.end);
        self.announce(cx, TierFact::CopyFinished(segment.extent));
        self.write_event(cx, segment, SegmentState::CopyFinished);
    }
}
