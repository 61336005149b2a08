//! A follower that needs offsets which its leader has only in the remote store. It skips these records, and takes their leader epochs
//! and producers from the store. Kafka: `TierStateMachine.buildRemoteLogAuxState`.

use super::side::TieredSide;
use crate::Context;
use crate::fact::Fact;
use crate::message::MovedToTier;
use crate::metadata::PartitionState;
use crate::replication::PartitionSide;
use crate::state::continuation::{NextStep, RemoteStep};
use crate::state::tiered::{FetchPosition, RemoteSegment, SegmentId};
use crate::terms::Thread;
use crate::terms::ids::Offset;
use crate::terms::tiered::TierFact;

impl PartitionSide<'_> {
    /// Looks up the remote segment before the leader's local log, or before the first offset that is not copied (KIP-1023).
    pub(in crate::replication) fn start_rebuild(&mut self, cx: &mut Context<'_>, moved: MovedToTier) {
        // After a failed rebuild, the fetch is still from offset 0, but the log no longer counts as empty.
        let first_pending = moved.first_pending.filter(|_| self.log.end() == Offset::ZERO);
        if let (None, Some(leader_end)) = (first_pending, moved.out_of_range) {
            return self.handle_out_of_range(cx, moved.start, leader_end);
        }
        let end = first_pending.unwrap_or(moved.local_start);
        let last_remote = Offset(end.offset.0 - 1);
        let known = self.replica.remote.as_ref().zip(end.last_epoch);
        let Some(segment) = known.and_then(|(manager, epoch)| manager.metadata.lookup(epoch, last_remote)) else {
            cx.announce(Fact::Tier(self.partition, TierFact::LookupFailed(end.offset)));
            return self.back_off(cx);
        };
        let step = RemoteStep::EmptyLog(segment.clone(), moved.start);
        self.interrupt_fetcher(cx, NextStep::Remote(step));
    }

    /// Returns the position of the next fetch. After a failed rebuild, it is not the end of the log.
    pub(in crate::replication) fn fetch_position(&self) -> FetchPosition {
        let kept = self.replica.remote.as_ref().and_then(|manager| manager.kept_position);
        kept.unwrap_or_else(|| FetchPosition {
            offset: self.log.end(),
            last_epoch: self.log.last_epoch(),
        })
    }

    /// Lets the fetcher continue at the end of the log, even if that is the result of an unfinished rebuild.
    pub(in crate::replication) fn reset_fetch_position(&mut self) {
        if let Some(manager) = &mut self.replica.remote {
            manager.kept_position = None;
        }
    }

    /// Keeps a change of the role for later if the fetcher is in a rebuild, because it holds its `partitionMapLock` throughout.
    pub(in crate::replication) fn waits_for_rebuild(&mut self, state: &PartitionState) -> bool {
        let next = self.replica.next_step(Thread::Fetcher, self.me);
        let has_emptied_log = next.is_some_and(NextStep::is_store_request);
        if let Some(manager) = self.replica.remote.as_mut().filter(|_| has_emptied_log) {
            manager.blocked_change = Some(state.clone());
        }
        has_emptied_log
    }
}

impl TieredSide<'_> {
    pub(super) fn empty_log(&mut self, cx: &mut Context<'_>, segment: &RemoteSegment, log_start: Offset) {
        let rules = self.image.0.rules(cx.config(), self.me);
        let is_atomic = rules.remote_rebuild_atomic().is_on();
        if is_atomic && self.store.fetch(segment.id).is_none() {
            return self.fail_rebuild(cx);
        }
        let position = self.side().fetch_position();
        self.manager_mut().kept_position = Some(position);
        let old_local_start = self.log.local_start();
        self.log.continue_after_remote(log_start, segment.extent.end);
        if !rules.remote_rebuild_local_start().is_on() {
            self.log.local_segments_mut().start = old_local_start;
        }
        self.announce(cx, TierFact::Emptied(segment.extent.end));
        self.side().arm_checkpoint(cx);
        if is_atomic {
            self.adopt_epochs(cx, segment.id);
            return self.read_producers(cx, segment.id);
        }
        self.continue_with(cx, Thread::Fetcher, RemoteStep::ReadEpochs(segment.id));
    }

    pub(super) fn read_epochs(&mut self, cx: &mut Context<'_>, id: SegmentId) {
        if self.store.fetch(id).is_none() {
            return self.fail_rebuild(cx);
        }
        self.adopt_epochs(cx, id);
        self.continue_with(cx, Thread::Fetcher, RemoteStep::ReadProducers(id));
    }

    pub(super) fn adopt_epochs(&mut self, cx: &mut Context<'_>, id: SegmentId) {
        let Some(files) = self.store.fetch(id) else { return };
        for &(epoch, start) in &files.epochs {
            self.log.assign_epoch(epoch, start);
        }
        self.announce(cx, TierFact::AdoptedEpochs(files.epochs[0].0));
    }

    pub(super) fn read_producers(&mut self, cx: &mut Context<'_>, id: SegmentId) {
        if self.store.fetch(id).is_none() {
            return self.fail_rebuild(cx);
        }
        self.adopt_producers(cx, id);
        self.side().reset_fetch_position();
        if !self.apply_blocked_change(cx) {
            self.side().fetch(cx);
        }
    }

    pub(super) fn adopt_producers(&mut self, cx: &mut Context<'_>, id: SegmentId) {
        if let Some(files) = self.store.fetch(id) {
            self.log.restore_producers(&files.batches);
            self.announce(cx, TierFact::Rebuilt);
        }
    }

    /// Leaves the log as it is. Only the fetcher's old position makes the rebuild begin again.
    pub(super) fn fail_rebuild(&mut self, cx: &mut Context<'_>) {
        self.announce(cx, TierFact::RequestFailed(Thread::Fetcher));
        if !self.apply_blocked_change(cx) {
            self.side().back_off(cx);
        }
    }

    /// Returns true if a change that has waited for the rebuild has replaced the fetcher.
    fn apply_blocked_change(&mut self, cx: &mut Context<'_>) -> bool {
        let Some(state) = self.manager_mut().blocked_change.take() else {
            return false;
        };
        let is_new_epoch = state.leader_epoch > self.replica.leader_epoch;
        if state.leader == Some(self.me) {
            self.side().become_leader(cx, &state);
        } else {
            self.side().become_follower(cx, &state);
        }
        is_new_epoch
    }
}
