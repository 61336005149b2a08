//! Follower handlers: fetches, appends and the leader's high watermark. Kafka: `AbstractFetcherThread`, `ReplicaFetcherThread`.
//!
//! The fetcher's loop is a chain of steps: each response leads to the next request, to a backoff, or to a failed
//! partition. `Following::fetch` says which, like `PartitionFetchState` and `FailedPartitions` in Kafka.

use alloc::sync::Arc;

use sim_core::Since;

use super::damage::{announce, fails_to_index, missing_records};
use super::session::is_omitted;
use super::truncation::offset_truncation_state;
use super::{PartitionSide, append};
use crate::Context;
use crate::config::{Flush, TimeModel};
use crate::decisions::producers;
use crate::message::{Fetch, FetchResult, Fetched, Msg};
use crate::rules::{LongerFollower, Rules, TruncateOn, Truncation};
use crate::state::continuation::NextStep;
use crate::state::replica::{FetchState, Role};
use crate::terms::disks::{Damage, DiskEffect};
use crate::terms::ids::{BrokerId, LeaderEpoch, Node, Offset};
use crate::terms::{Batch, Code, Thread, Timer, UncleanElection, supplied};

/// Handles a fetch response. Kafka: `AbstractFetcherThread.processFetchRequest`.
pub fn on_fetch_response(mut at: PartitionSide<'_>, cx: &mut Context<'_>, from: BrokerId, fetched: &Fetched) {
    let current_leader_epoch = at.replica.leader_epoch;
    let fetch_offset = at.fetch_position().offset;
    let rules = at.rules(cx);
    at.note_response_of_earlier_epoch(from, fetched);
    let Role::Follower(following) = &mut at.replica.role else {
        return;
    };
    // The same broker can lead again with another log, so an equal leader and offset prove nothing (KAFKA-18991).
    let is_of_other_epoch = fetched.epoch.is_some_and(|epoch| epoch != current_leader_epoch);
    if is_of_other_epoch && rules.fetched_epoch().is_on() {
        return;
    }
    // The partition has moved to another fetcher, or its log was truncated, while the request was in flight.
    if following.leader != Some(from)
        || following.fetch != FetchState::InFlight(fetched.from)
        || fetch_offset != fetched.from
    {
        return;
    }
    // Kafka compares no topic id here, even if the partition was removed and added again while the fetch was in flight.
    //
    // Differs from Kafka: a new replica without a leader epoch can append records fetched for an earlier topic of the
    // same name. Kafka truncates its log first, and drops the response. That only adds runs of `recreated-topic`, so a
    // trace of this kind needs a check on real Kafka.
    let is_of_other_topic = fetched.topic != at.log.topic();
    if is_of_other_topic && rules.fetched_topic_id().is_on() {
        return;
    }
    let session = core::mem::take(&mut following.session);
    match &fetched.result {
        result if is_omitted(result, session.ignored) => {
            following.session.ignored = session.ignored;
            at.fetch(cx);
        }
        FetchResult::Records {
            batches,
            high_watermark,
            start,
        } => at.process_partition_data(cx, batches, *high_watermark, *start),
        FetchResult::Diverging { epoch, end } => {
            following.session.has_backed_off = session.has_backed_off;
            following.session.ignored = fetched.diverging_offsets.filter(|_| !session.has_backed_off);
            at.handle_diverging_epoch(cx, *epoch, *end, fetched.diverging_high_watermark);
        }
        FetchResult::OutOfRange { start, end } => at.handle_out_of_range(cx, *start, *end),
        // Kafka: `AbstractFetcherThread.handleOffsetsMovedToTieredStorage`.
        FetchResult::MovedToTier(moved) => at.start_rebuild(cx, *moved),
        // The leader has a newer epoch, so no retry can succeed before this broker gets new metadata. Kafka:
        // `AbstractFetcherThread.onPartitionFenced`.
        FetchResult::Fenced(epoch) if *epoch == current_leader_epoch => following.fetch = FetchState::Failed,
        // The fetch was of an older epoch, and the follower has sent another one when it applied the new epoch.
        FetchResult::Fenced(_) if rules.truncate_on() == TruncateOn::EveryEpoch => {}
        FetchResult::Error(Code::CorruptMessage | Code::OffsetOutOfRange) => at.retry_in_vain(cx),
        // Before KAFKA-7164 a new epoch of the same leader does not restart the fetcher, so it has to retry. So it does
        // after any other error, which usually means that one of the two brokers is behind in its metadata.
        FetchResult::Fenced(_) | FetchResult::Error(_) => {
            following.session.has_backed_off = session.has_backed_off || fetched.would_diverge;
            at.back_off(cx);
        }
    }
}

/// Whether the append of a response fails because it is larger than a segment (KAFKA-17375). Kafka: `UnifiedLog.append`.
fn exceeds_segment(cx: &mut Context<'_>, rules: Rules<'_>) -> bool {
    cx.supplied(supplied::LARGER_THAN_SEGMENT).is_some() && !rules.large_follower_append().is_on()
}

/// Whether a follower skips batches of a later leader epoch than its own. If fetches carry the epoch, only the race of
/// KAFKA-18723 or a damaged epoch (rule 5) makes that matter.
fn skips_later_epochs(rules: Rules<'_>) -> bool {
    (rules.send_race().is_open() || rules.fetch_epoch().is_on()) && rules.fetched_batch_epoch().is_on()
}

/// Whether the first batch of a response is cut off, because it is larger than the limit of the fetch (before KIP-74).
fn exceeds_fetch(cx: &mut Context<'_>, rules: Rules<'_>) -> bool {
    cx.supplied(supplied::LARGER_THAN_FETCH).is_some() && !rules.first_batch_whole().is_on()
}

/// Whether the offsets of a response go back (`OffsetsOutOfOrderException`). Only a damaged file has such batches.
fn is_out_of_order(batches: &[Batch]) -> bool {
    batches.windows(2).any(|pair| pair[1].base < pair[0].end())
}

/// Repeats the request that failed, after `replica.fetch.backoff.ms`.
pub fn on_fetch_backoff(mut at: PartitionSide<'_>, cx: &mut Context<'_>) {
    at.replica.timers.cancel(Timer::FetchBackoff(at.partition));
    let Role::Follower(following) = &at.replica.role else {
        return;
    };
    match following.fetch {
        FetchState::BackingOff => at.fetch(cx),
        FetchState::BackingOffToAsk => at.request_epoch_end_offset(cx),
        FetchState::Idle | FetchState::InFlight(_) | FetchState::Asking(_) | FetchState::Failed => {}
    }
}

/// Retries a request whose connection closed before the response.
pub fn on_fetch_response_lost(mut at: PartitionSide<'_>, cx: &mut Context<'_>, from: BrokerId) {
    // The connection to a former leader has no request that the follower still waits for.
    if let Role::Follower(following) = &at.replica.role
        && following.leader == Some(from)
    {
        at.renew_session(cx);
        at.retry_request_in_flight(cx);
    }
}

impl PartitionSide<'_> {
    /// Appends the records of a response, and adopts the leader's offsets. Kafka: `ReplicaFetcherThread.processPartitionData`.
    #[inline]
    fn process_partition_data(
        &mut self,
        cx: &mut Context<'_>,
        batches: &[Batch],
        leader_high_watermark: Offset,
        leader_log_start_offset: Offset,
    ) {
        if let Some(first_batch) = batches.first() {
            // Both throw an exception in Kafka. The fetch offset is not the log end offset after a failed rebuild from
            // the remote store.
            if exceeds_segment(cx, self.rules(cx)) || self.fetch_position().offset != self.log.end() {
                return self.mark_partition_failed();
            }
            if cx.config().pace == TimeModel::Clock && exceeds_fetch(cx, self.rules(cx)) {
                return self.retry_in_vain(cx);
            }
            if is_out_of_order(batches) {
                return self.mark_partition_failed();
            }
            self.align_log_end_with(cx, first_batch.base);
            if fails_to_index(self.log, cx, self.partition, batches) {
                return self.mark_partition_failed();
            }
        }
        for batch in batches {
            // Before KAFKA-6003, a follower checks sequence numbers as a leader does, and can refuse a replicated batch.
            //
            // Differs from Kafka: a follower that refuses a batch for its sequence number keeps the earlier batches of
            // the same response. Kafka checks all batches before it appends any. The follower then has more valid
            // records than in Kafka, and stops in both. This affects only releases before KAFKA-6003.
            if let Some(coordination) = &cx.config().coordination
                && producers::follower_refuses(self.log.batches(), batch, &coordination.rules)
            {
                return self.mark_partition_failed();
            }
            // Only a former leader that has truncated its log can have sent this batch, so the records before it may
            // differ from the follower's (KAFKA-18723). Kafka: `UnifiedLog.hasHigherPartitionLeaderEpoch`.
            if batch.epoch > self.replica.leader_epoch && skips_later_epochs(self.rules(cx)) {
                break;
            }
            append(self.log, cx, self.partition, batch.clone());
        }
        // By default nothing is flushed, so the next fetch confirms records that a power loss can still remove.
        if cx.config().flush == Flush::EveryAppend && !batches.is_empty() {
            self.log.flush();
        }
        // This is clamped to the follower's log, and it can decrease, because a new leader may have an older value.
        self.log.set_high_watermark(leader_high_watermark);
        // This comes second, because the log start offset must not pass the high watermark.
        self.log.delete_below(leader_log_start_offset);
        assert!((self.log.start()..=self.log.end()).contains(&self.log.high_watermark()));
        self.schedule_log_tasks(cx);
        // No leader has reached the epoch of a damaged batch, so the next response begins with it again.
        if batches
            .first()
            .is_some_and(|first| first.base >= self.log.end() && self.is_damaged_epoch(first.epoch))
        {
            self.retry_in_vain(cx);
        } else {
            self.fetch(cx);
        }
    }

    /// Whether an epoch is so far ahead of this replica's that only a damaged batch can have it.
    fn is_damaged_epoch(&self, epoch: LeaderEpoch) -> bool {
        epoch.0 > self.replica.leader_epoch.0.saturating_add(Damage::EPOCH_RAISE / 2)
    }

    /// Repeats a fetch that fails again as long as the leader stays, because of its files (rule 4).
    ///
    /// Differs from Kafka: in a search, a follower that gets a damaged batch waits for the next leader epoch. Kafka retries for
    /// ever, and a follower at the high watermark returns to the ISR with each retry. This can hide an ISR that flaps, but no loss,
    /// because such a follower has all committed records.
    fn retry_in_vain(&mut self, cx: &mut Context<'_>) {
        match cx.config().pace {
            TimeModel::Clock => self.back_off(cx),
            TimeModel::Free => self.mark_partition_failed(),
        }
    }

    /// Handles a response with a diverging epoch. It has a high watermark only if `truncation_race` is open.
    fn handle_diverging_epoch(
        &mut self,
        cx: &mut Context<'_>,
        epoch: LeaderEpoch,
        end_offset: Offset,
        leader_high_watermark: Option<Offset>,
    ) {
        let Some(leader_high_watermark) = leader_high_watermark else {
            return self.truncate_on_fetch_response(cx, epoch, end_offset);
        };
        // Until the truncation, this exposes the diverged records to consumers (KAFKA-14704).
        if !self.rules(cx).truncate_before_hw().is_on() {
            self.log.set_high_watermark(leader_high_watermark);
        }
        // Kafka truncates only after it has handled all partitions of the response, and has released its lock.
        self.interrupt_fetcher(cx, NextStep::Truncate(epoch, end_offset));
    }

    /// Truncates to the leader's end of a diverging epoch. Kafka: `AbstractFetcherThread.truncateOnFetchResponse`.
    pub(super) fn truncate_on_fetch_response(&mut self, cx: &mut Context<'_>, epoch: LeaderEpoch, end_offset: Offset) {
        // An incomplete truncation needs no request of its own, because the leader checks the next fetch again.
        let (truncation_offset, completion) = offset_truncation_state(self.log, epoch, end_offset);
        self.reset_fetch_position();
        self.truncate(cx, truncation_offset);
        self.note_truncation(completion);
        self.fetch(cx);
    }

    /// Lets the fetcher continue in a later step. It has no request in flight meanwhile.
    pub(super) fn interrupt_fetcher(&mut self, cx: &mut Context<'_>, next: NextStep) {
        if let Role::Follower(following) = &mut self.replica.role {
            following.fetch = FetchState::Idle;
        }
        self.continue_later(cx, Thread::Fetcher, self.me, next);
    }

    /// Makes the log end where the first batch of a response begins. A leader sends whole batches, so the first one begins
    /// before the fetch offset if that is inside it. Kafka: `Partition.appendRecordsToFollowerOrFutureReplica`.
    ///
    /// Differs from Kafka: if the leader's first batch begins before the end of a follower's log, a follower of 0.11 or later
    /// truncates and stores the whole batch. Kafka does so only if the log is empty (KAFKA-6975), and otherwise fails
    /// the replica until the next leader epoch. This can hide a follower that stays outside the ISR, after
    /// `Partition.appendRecordsToFollowerOrFutureReplica` has thrown. It needs logs whose batches have other bounds, so
    /// they have diverged before.
    fn align_log_end_with(&mut self, cx: &mut Context<'_>, base_offset: Offset) {
        if base_offset >= self.log.end() {
            return;
        }
        if self.log.end() == self.log.start() {
            // The empty log starts at the leader's log start offset, which `DeleteRecords` can put inside a batch.
            self.log.begin_at(base_offset);
        } else if self.rules(cx).truncation() == Truncation::HighWatermark {
            // Before KIP-101, the follower appends the batch behind those with the same offsets (KAFKA-3919).
            let before = self.log.clone();
            self.log.disregard_from(base_offset);
            announce(
                cx,
                self.partition,
                DiskEffect::Overlapped,
                missing_records(&before, self.log),
            );
        } else {
            self.truncate_to_leader(cx, base_offset);
        }
    }

    /// Handles `OFFSET_OUT_OF_RANGE`. Kafka: `AbstractFetcherThread.fetchOffsetAndTruncate`.
    pub(super) fn handle_out_of_range(
        &mut self,
        cx: &mut Context<'_>,
        leader_start_offset: Offset,
        leader_end_offset: Offset,
    ) {
        self.reset_fetch_position();
        // The leader has deleted the records that the follower needs next, so the follower starts anew.
        if self.log.end() < leader_start_offset {
            self.log.begin_at(leader_start_offset);
            self.schedule_log_tasks(cx);
            return self.fetch(cx);
        }
        // A moved leader lacks the follower's last epoch. The follower truncates nothing, so its next fetch fails too (KAFKA-20961).
        //
        // Differs from Kafka: a follower backs off if its leader has moved to another log directory and lacks the
        // follower's last epoch (KAFKA-20961). Kafka repeats the fetch without a backoff. It is stuck in both, so only
        // the rate of its requests differs.
        if leader_end_offset == self.log.end() && cx.supplied(supplied::LEADER_MOVED).is_some() {
            return self.back_off(cx);
        }
        // Before 3.9.1, a follower stores a batch with a damaged epoch, which the leader cannot place.
        if leader_end_offset >= self.log.end() && self.log.last_epoch().is_some_and(|last| self.is_damaged_epoch(last))
        {
            return self.retry_in_vain(cx);
        }
        // Up to 2.0.0, a follower ahead of its leader halts the whole broker: without unclean elections it suggests a
        // loss of committed records, and the follower may have their last copy.
        if leader_end_offset < self.log.end()
            && self.rules(cx).longer_follower() == LongerFollower::Halt
            && self.cluster().unclean(cx.config(), self.partition) == UncleanElection::Refused
        {
            self.mark_partition_failed();
            return cx.arm(&mut self.replica.timers, Timer::Exit(self.partition), Since::Now);
        }
        // This compares no epochs, so the two logs can still differ below the leader's log end offset.
        self.truncate_to_leader(cx, leader_end_offset);
        self.fetch(cx);
    }

    /// Stops fetching until the next leader epoch. Kafka: `AbstractFetcherThread.markPartitionFailed`.
    fn mark_partition_failed(&mut self) {
        if let Role::Follower(following) = &mut self.replica.role {
            following.fetch = FetchState::Failed;
        }
    }

    /// Sends the next fetch, whose offset also confirms all earlier records. Kafka: `RemoteLeaderEndPoint.buildFetch`.
    pub(super) fn fetch(&mut self, cx: &mut Context<'_>) {
        let rules = self.rules(cx);
        let broker_epoch = self.cluster().last_broker_epoch(self.me);
        let position = self.fetch_position();
        let Role::Follower(following) = &mut self.replica.role else {
            return;
        };
        let Some(leader) = following.leader else { return };
        let truncates_on_fetch = rules.truncation() == Truncation::DivergingFetch;
        following.fetch = FetchState::InFlight(position.offset);
        // A search lets a fetch time out as long as these are behind, which would never end for offsets that the session omits.
        let (high_watermark, start) = match following.session.ignored {
            Some(sent) => (sent.high_watermark, sent.start),
            None => (self.log.high_watermark(), self.log.start()),
        };
        // Older versions of the request lack the leader epoch (KIP-320), the last fetched epoch (KIP-595) and the broker
        // epoch (KIP-903).
        let fetch = Fetch {
            topic: self.log.topic(),
            partition: self.partition,
            epoch: rules.fetch_epoch().is_on().then_some(self.replica.leader_epoch),
            broker_epoch: broker_epoch.filter(|_| rules.isr_broker_epoch().is_on()),
            from: position.offset,
            last_epoch: position.last_epoch.filter(|_| truncates_on_fetch),
            known: cx.config().has_redirects().then_some(high_watermark),
            start,
        };
        cx.send(Node::Broker(leader), Msg::Fetch(Arc::new(fetch)));
    }

    /// Fetches again after the backoff. Kafka: `AbstractFetcherThread.delayPartitions`.
    pub(super) fn back_off(&mut self, cx: &mut Context<'_>) {
        self.start_backoff(cx, FetchState::BackingOff);
    }

    pub(super) fn start_backoff(&mut self, cx: &mut Context<'_>, state: FetchState) {
        if let Role::Follower(following) = &mut self.replica.role {
            following.fetch = state;
            let timer = Timer::FetchBackoff(self.partition);
            cx.arm(&mut self.replica.timers, timer, Since::Now);
        }
    }
}
