//! Follower handlers: fetches, appends and the leader's high watermark. Kafka: `AbstractFetcherThread`.

use alloc::sync::Arc;

use sim_core::Since;

use super::truncation::truncation_point;
use super::{PartitionSide, append};
use crate::Context;
use crate::config::Flush;
use crate::decisions::producers;
use crate::message::{Fetch, FetchResult, Fetched, Msg};
use crate::rules::{LongerFollower, Rules, TruncateOn, Truncation};
use crate::state::continuation::NextStep;
use crate::state::replica::{FetchState, Role};
use crate::terms::{Batch, BrokerId, LeaderEpoch, Node, Offset, Thread, Timer, UncleanElection, supplied};

/// Handles a fetch response. Kafka: `AbstractFetcherThread.processFetchRequest`.
///
/// Ignores a response from a former leader, or to a fetch from another offset than the current log end. Since
/// KAFKA-18991 it also ignores a response to a fetch from another leader epoch.
pub fn on_fetch_response(mut at: PartitionSide<'_>, cx: &mut Context<'_>, from: BrokerId, fetched: &Fetched) {
    let epoch = at.replica.leader_epoch;
    let position = at.fetch_position().offset;
    let rules = at.rules(cx);
    let Role::Follower(following) = &mut at.replica.role else {
        return;
    };
    let of_another_epoch = fetched.epoch.is_some_and(|asked| asked != epoch);
    if of_another_epoch && rules.fetched_epoch().is_on() {
        return;
    }
    if following.leader != Some(from)
        || following.fetch != FetchState::InFlight(fetched.from)
        || position != fetched.from
    {
        return;
    }
    // Kafka compares no topic id here, even if the partition was removed and added again while the fetch was in flight.
    //
    // Differs from Kafka: a new replica without a leader epoch can append records fetched for an earlier topic of the
    // same name. Kafka truncates its log first, and drops the response.
    let other_topic = fetched.topic != at.log.topic();
    if other_topic && rules.fetched_topic_id().is_on() {
        return;
    }
    if let FetchResult::OutOfRange { start, end } = fetched.result {
        return at.be_out_of_range(cx, start, end);
    }
    match &fetched.result {
        FetchResult::Records {
            batches,
            high_watermark,
            start,
        } => at.append_fetched(cx, batches, *high_watermark, *start),
        FetchResult::Diverging { epoch, end } => at.diverge(cx, *epoch, *end, fetched.diverging_high_watermark),
        FetchResult::MovedToTier(moved) => at.start_rebuild(cx, *moved),
        FetchResult::Fenced(epoch) if *epoch == at.replica.leader_epoch => following.fetch = FetchState::Failed,
        // Response to a fetch from an older epoch. A fetch in the new epoch is in flight. Kafka:
        // `AbstractFetcherThread.onPartitionFenced`.
        FetchResult::Fenced(_) if rules.truncate_on() == TruncateOn::EveryEpoch => {}
        FetchResult::Fenced(_) => at.back_off(cx),
        FetchResult::Error(_) | FetchResult::OutOfRange { .. } => at.back_off(cx),
    }
}

/// Returns true if the append of a response fails, because it is larger than a segment. The partition then counts as failed
/// until the next leader epoch. Kafka: `UnifiedLog.append`.
fn exceeds_segment(cx: &mut Context<'_>, rules: Rules<'_>) -> bool {
    cx.supplied(supplied::LARGER_THAN_SEGMENT).is_some() && !rules.large_follower_append().is_on()
}

fn skips_later_epochs(rules: Rules<'_>) -> bool {
    rules.send_race().is_open() && rules.fetched_batch_epoch().is_on()
}

/// Retries after the backoff.
pub fn on_fetch_backoff(mut at: PartitionSide<'_>, cx: &mut Context<'_>) {
    at.replica.timers.cancel(Timer::FetchBackoff(at.partition));
    let Role::Follower(following) = &at.replica.role else {
        return;
    };
    match following.fetch {
        FetchState::BackingOff => at.fetch(cx),
        FetchState::BackingOffToAsk => at.ask_epoch_end(cx),
        FetchState::Idle | FetchState::InFlight(_) | FetchState::Asking(_) | FetchState::Failed => {}
    }
}

/// Retries a request whose connection closed before the response.
pub fn on_fetch_response_lost(mut at: PartitionSide<'_>, cx: &mut Context<'_>, from: BrokerId) {
    if let Role::Follower(following) = &at.replica.role
        && following.leader == Some(from)
    {
        at.answer_lost(cx);
    }
}

impl PartitionSide<'_> {
    /// Appends the records of a response, and adopts the leader's offsets. Kafka: `ReplicaFetcherThread.processPartitionData`.
    #[inline]
    fn append_fetched(&mut self, cx: &mut Context<'_>, batches: &[Batch], high_watermark: Offset, start: Offset) {
        if let Some(first) = batches.first() {
            if exceeds_segment(cx, self.rules(cx)) || self.fetch_position().offset != self.log.end() {
                return self.stop_fetching();
            }
            self.make_room(cx, first.base);
        }
        for batch in batches {
            if let Some(own) = &cx.config().coordination
                && producers::follower_refuses(self.log.batches(), batch, &own.rules)
            {
                return self.stop_fetching();
            }
            // Only a former leader that has truncated its log can have sent it, so the records before it may differ (KAFKA-18723).
            if batch.epoch > self.replica.leader_epoch && skips_later_epochs(self.rules(cx)) {
                break;
            }
            append(self.log, cx, self.partition, batch.clone());
        }
        if cx.config().flush == Flush::EveryAppend && !batches.is_empty() {
            self.log.flush();
        }
        self.log.set_high_watermark(high_watermark);
        self.log.delete_below(start);
        self.note_log_change(cx);
        self.fetch(cx);
    }

    /// Handles a diverging epoch. The fetcher truncates only after it has handled all partitions of the response.
    fn diverge(&mut self, cx: &mut Context<'_>, epoch: LeaderEpoch, end: Offset, high_watermark: Option<Offset>) {
        let Some(high_watermark) = high_watermark else {
            return self.truncate_and_fetch(cx, epoch, end);
        };
        // Until the truncation, this exposes the diverged records to consumers (KAFKA-14704).
        if !self.rules(cx).truncate_before_hw().is_on() {
            self.log.set_high_watermark(high_watermark);
        }
        self.interrupt_fetcher(cx, NextStep::Truncate(epoch, end));
    }

    pub(super) fn truncate_and_fetch(&mut self, cx: &mut Context<'_>, epoch: LeaderEpoch, end: Offset) {
        let (to, _) = truncation_point(self.log, epoch, end);
        self.reset_fetch_position();
        self.truncate(cx, to);
        self.fetch(cx);
    }

    /// Lets the fetcher continue in a later step. It has no request in flight meanwhile.
    pub(super) fn interrupt_fetcher(&mut self, cx: &mut Context<'_>, next: NextStep) {
        if let Role::Follower(following) = &mut self.replica.role {
            following.fetch = FetchState::Idle;
        }
        self.continue_later(cx, Thread::Fetcher, self.me, next);
    }

    /// Makes the log end where the first batch of a response begins. The batch begins earlier if the leader's log
    /// start offset is inside it. The follower stores the whole batch, too. Kafka:
    /// `Partition.appendRecordsToFollowerOrFutureReplica` (KAFKA-6975).
    ///
    /// Differs from Kafka: if the leader's first batch begins before the end of a follower's log, the follower
    /// truncates and stores the whole batch. Kafka does so only if the log is empty (KAFKA-6975), and otherwise fails
    /// the replica until the next leader epoch.
    fn make_room(&mut self, cx: &mut Context<'_>, base: Offset) {
        if base >= self.log.end() {
            return;
        }
        if self.log.end() == self.log.start() {
            self.log.begin_at(base);
        } else {
            self.truncate_to_leader(cx, base);
        }
    }

    /// Handles an out-of-range response: the log ends before the leader's log starts, or beyond its end. Kafka:
    /// `AbstractFetcherThread.fetchOffsetAndTruncate`.
    pub(super) fn be_out_of_range(&mut self, cx: &mut Context<'_>, start: Offset, end: Offset) {
        self.reset_fetch_position();
        if self.log.end() < start {
            self.log.begin_at(start);
            self.note_log_change(cx);
            return self.fetch(cx);
        }
        // A moved leader lacks the follower's last epoch. The follower truncates nothing, so its next fetch fails too (KAFKA-20961).
        //
        // Differs from Kafka: a follower backs off if its leader has moved to another log directory and lacks the
        // follower's last epoch (KAFKA-20961). Kafka repeats the fetch without a backoff.
        if end == self.log.end() && cx.supplied(supplied::LEADER_MOVED).is_some() {
            return self.back_off(cx);
        }
        // Up to 2.0.0, a follower ahead of its leader halts the whole broker: without unclean elections it suggests a
        // loss of committed records.
        if end < self.log.end()
            && self.rules(cx).longer_follower() == LongerFollower::Halt
            && self.cluster().unclean(cx.config(), self.partition) == UncleanElection::Refused
        {
            self.stop_fetching();
            return cx.arm(&mut self.replica.timers, Timer::Exit(self.partition), Since::Now);
        }
        self.truncate_to_leader(cx, end);
        self.fetch(cx);
    }

    fn stop_fetching(&mut self) {
        if let Role::Follower(following) = &mut self.replica.role {
            following.fetch = FetchState::Failed;
        }
    }

    /// Fetches from the log end offset.
    pub(super) fn fetch(&mut self, cx: &mut Context<'_>) {
        let features = self.rules(cx);
        let own = self.cluster().last_broker_epoch(self.me);
        let position = self.fetch_position();
        let from = position.offset;
        let Role::Follower(following) = &mut self.replica.role else {
            return;
        };
        let Some(leader) = following.leader else { return };
        let looks_for_divergence = features.truncation() == Truncation::DivergingFetch;
        following.fetch = FetchState::InFlight(from);
        let fetch = Fetch {
            topic: self.log.topic(),
            partition: self.partition,
            epoch: features.fetch_epoch().is_on().then_some(self.replica.leader_epoch),
            broker_epoch: own.filter(|_| features.isr_broker_epoch().is_on()),
            from,
            last_epoch: position.last_epoch.filter(|_| looks_for_divergence),
            known: cx.config().has_redirects().then(|| self.log.high_watermark()),
            start: self.log.start(),
        };
        cx.send(Node::Broker(leader), Msg::Fetch(Arc::new(fetch)));
    }

    /// Fetches again after the backoff.
    pub(super) fn back_off(&mut self, cx: &mut Context<'_>) {
        if let Role::Follower(following) = &mut self.replica.role {
            following.fetch = FetchState::BackingOff;
            cx.arm(
                &mut self.replica.timers,
                Timer::FetchBackoff(self.partition),
                Since::Now,
            );
        }
    }
}
