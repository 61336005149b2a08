//! Truncation of a follower's log: to its high watermark, to an epoch end offset, or as a fetch response says. Kafka:
//! `AbstractFetcherThread.maybeTruncate`, `ReplicaManager.lastOffsetForLeaderEpoch`.
//!
//! A follower may have records that its new leader lacks, and must remove them before its fetch offset counts as progress.
//! One leader writes all records of an epoch, so two logs that share an epoch agree up to the smaller of its two end
//! offsets. The switch `truncation` selects one of the four ways in which Kafka has looked for that offset.

use super::PartitionSide;
use crate::Context;
use crate::fact::{Fact, Stored};
use crate::message::{EpochEnd, Msg};
use crate::rules::{TruncateOn, Truncation};
use crate::state::log::{LocalSegments, Log};
use crate::state::replica::{FetchState, Role};
use crate::terms::Code;
use crate::terms::ids::{BrokerId, ClientId, LeaderEpoch, Node, Offset};

/// Whether one truncation is enough. Kafka: `OffsetTruncationState.truncationCompleted`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Completion {
    /// The follower may fetch from the truncation offset.
    Completed,
    /// The follower has to request the end offset of an older epoch, too (KIP-279).
    Incomplete,
}

/// Returns the end offset of an epoch to a follower (`OffsetsForLeaderEpoch`).
pub fn on_offsets_for_leader_epoch(
    at: PartitionSide<'_>,
    cx: &mut Context<'_>,
    follower: BrokerId,
    current_leader_epoch: Option<LeaderEpoch>,
    requested_epoch: LeaderEpoch,
) {
    let response = Msg::EpochEnded {
        partition: at.partition,
        current: current_leader_epoch,
        asked: requested_epoch,
        result: at.reader(cx).epoch_end(current_leader_epoch, requested_epoch),
    };
    cx.reply(Node::Broker(follower), response);
}

/// Returns the end offset of an epoch to a consumer, which detects by it that records it has read were truncated (KIP-320).
pub fn on_validate(
    at: PartitionSide<'_>,
    cx: &mut Context<'_>,
    client: ClientId,
    current_leader_epoch: LeaderEpoch,
    requested_epoch: LeaderEpoch,
) {
    let response = Msg::Validated {
        partition: at.partition,
        asked: requested_epoch,
        result: at.reader(cx).epoch_end(Some(current_leader_epoch), requested_epoch),
    };
    cx.reply(Node::Client(client), response);
}

/// Truncates the log by the leader's `OffsetsForLeaderEpoch` response. Kafka:
/// `AbstractFetcherThread.truncateToEpochEndOffsets`, `maybeTruncateToEpochEndOffsets`.
pub fn on_offsets_for_leader_epoch_response(
    mut at: PartitionSide<'_>,
    cx: &mut Context<'_>,
    from: BrokerId,
    leader_epoch_in_request: Option<LeaderEpoch>,
    requested_epoch: LeaderEpoch,
    result: Result<EpochEnd, Code>,
) {
    let rules = at.rules(cx);
    let Role::Follower(following) = &mut at.replica.role else {
        return;
    };
    // The leader or the follower's last epoch has changed while the request was in flight.
    if following.leader != Some(from) || following.fetch != FetchState::Asking(requested_epoch) {
        return;
    }
    // The leader may have truncated its log between the two epochs. The follower has sent another request when it applied
    // the new epoch, except before KAFKA-7164, where this response is the only one that it gets.
    let is_of_other_epoch = leader_epoch_in_request.is_some_and(|epoch| epoch != at.replica.leader_epoch);
    if is_of_other_epoch && rules.truncate_on() == TruncateOn::EveryEpoch {
        return;
    }
    match result {
        Ok(epoch_end) => match at.truncate_to_epoch_end_offset(cx, epoch_end) {
            Completion::Completed => at.fetch(cx),
            Completion::Incomplete => at.request_epoch_end_offset(cx),
        },
        // The leader has a newer epoch, so only new metadata helps. Kafka: `AbstractFetcherThread.onPartitionFenced`.
        Err(Code::FencedLeaderEpoch) if !is_of_other_epoch => following.fetch = FetchState::Failed,
        // The follower must not fetch before it has truncated, so it repeats this request.
        Err(_) => at.back_off_truncation(cx),
    }
}

/// The end offset of an epoch in this log, as a leader with this rule returns it. Kafka: `LeaderEpochFileCache.endOffsetFor`.
pub(super) fn end_offset_for_epoch(log: &Log, rule: Truncation, requested_epoch: LeaderEpoch) -> EpochEnd {
    match rule {
        // Version 0 of the response has no epoch. If the leader never had the requested one, the follower cannot see
        // that the offset is the end of an older epoch, and the logs can stay diverged (KIP-279).
        Truncation::HighWatermark | Truncation::EndOfEpoch => match log.end_by_next_epoch(requested_epoch) {
            Some(end_offset) => EpochEnd::Unnamed(end_offset),
            None => EpochEnd::Unknown,
        },
        Truncation::EpochAndEnd | Truncation::DivergingFetch => match log.end_of_epoch(requested_epoch) {
            Some((epoch, end_offset)) => EpochEnd::Named(epoch, end_offset),
            None => EpochEnd::Unknown,
        },
    }
}

/// The truncation offset for the epoch and end offset that the leader returned (KIP-279). Kafka:
/// `AbstractFetcherThread.getOffsetTruncationState`.
pub(super) fn offset_truncation_state(
    log: &Log,
    leader_epoch: LeaderEpoch,
    leader_end_offset: Offset,
) -> (Offset, Completion) {
    let (offset, completion) = match log.end_of_epoch(leader_epoch) {
        // Both logs have this epoch. An epoch older than all local ones is here too: it ends where they start.
        Some((follower_epoch, follower_end_offset)) if follower_epoch == leader_epoch => {
            (leader_end_offset.min(follower_end_offset), Completion::Completed)
        }
        // The follower never had the leader's epoch, and the leader has none of the follower's later ones, so those go.
        // Whether the leader has the epoch before them takes another request.
        Some((follower_epoch, follower_end_offset)) => {
            assert!(follower_epoch < leader_epoch);
            (follower_end_offset, Completion::Incomplete)
        }
        // The follower has no epoch to compare, so it relies on the leader's offset, as before KIP-279.
        None => (leader_end_offset, Completion::Completed),
    };
    (offset.min(log.end()), completion)
}

impl PartitionSide<'_> {
    /// Starts to fetch from a new leader, or in a new leader epoch. Kafka: `AbstractFetcherThread.partitionFetchState`.
    ///
    /// Differs from Kafka: a follower sends the first request of a new leader epoch immediately. If the leader is the
    /// same broker, Kafka's fetcher thread first waits for the response to its request in flight. This hides no run,
    /// because a search can delay the new request until the old response has arrived, which
    /// `AbstractFetcherThread.processFetchRequest` handles in the same way.
    pub(super) fn start_fetching(&mut self, cx: &mut Context<'_>) {
        match self.rules(cx).truncation() {
            // Before KIP-101: `ReplicaManager.makeFollowers`. A follower's high watermark lags behind the leader's, so
            // this can remove committed records, and they are lost if the follower is elected next.
            Truncation::HighWatermark => self.truncate(cx, self.log.high_watermark()),
            // An empty log, or an old message format, has no epoch to compare. Kafka: `truncateToHighWatermark`.
            _ if self.log.epochs().is_empty() => self.truncate(cx, self.log.high_watermark()),
            Truncation::EndOfEpoch | Truncation::EpochAndEnd => return self.request_epoch_end_offset(cx),
            // The fetch carries the last epoch, and the leader responds with a diverging epoch if necessary (KIP-595).
            Truncation::DivergingFetch => {}
        }
        self.fetch(cx);
    }

    /// Sends `OffsetsForLeaderEpoch` for the last local epoch. Kafka: `AbstractFetcherThread.fetchTruncatingPartitions`.
    pub(super) fn request_epoch_end_offset(&mut self, cx: &mut Context<'_>) {
        // With the current epoch, a broker that has not become the leader of that epoch yet refuses to respond (KIP-320).
        let has_current_epoch = self.rules(cx).truncation_epoch().is_on();
        // An incomplete truncation may have left the log without any epoch.
        let Some(last_epoch) = self.log.last_epoch() else {
            return self.fetch(cx);
        };
        let Role::Follower(following) = &mut self.replica.role else {
            return;
        };
        let Some(leader) = following.leader else { return };
        following.fetch = FetchState::Asking(last_epoch);
        let request = Msg::AskEpochEnd {
            partition: self.partition,
            current: has_current_epoch.then_some(self.replica.leader_epoch),
            epoch: last_epoch,
        };
        cx.send(Node::Broker(leader), request);
    }

    /// Sends `OffsetsForLeaderEpoch` again after the backoff.
    fn back_off_truncation(&mut self, cx: &mut Context<'_>) {
        self.start_backoff(cx, FetchState::BackingOffToAsk);
    }

    /// Repeats the request in flight after the backoff, because its response is lost.
    pub(super) fn retry_request_in_flight(&mut self, cx: &mut Context<'_>) {
        let Role::Follower(following) = &self.replica.role else {
            return;
        };
        match following.fetch {
            FetchState::InFlight(_) => self.back_off(cx),
            FetchState::Asking(_) => self.back_off_truncation(cx),
            FetchState::Idle | FetchState::BackingOff | FetchState::BackingOffToAsk | FetchState::Failed => {}
        }
    }

    fn truncate_to_epoch_end_offset(&mut self, cx: &mut Context<'_>, epoch_end: EpochEnd) -> Completion {
        let (offset, completion) = match epoch_end {
            // `UNDEFINED_EPOCH_OFFSET`: the leader cannot place the epoch, so only the high watermark is left.
            EpochEnd::Unknown => (self.log.high_watermark(), Completion::Completed),
            // `UNDEFINED_EPOCH`: a response of version 0.
            EpochEnd::Unnamed(end_offset) => (end_offset, Completion::Completed),
            EpochEnd::Named(epoch, end_offset) => offset_truncation_state(self.log, epoch, end_offset),
        };
        self.truncate(cx, offset);
        completion
    }

    /// Truncates the log to this offset, if it is longer.
    pub(super) fn truncate(&mut self, cx: &mut Context<'_>, offset: Offset) {
        self.truncate_log(cx, offset, self.log.covered());
    }

    /// Truncates the log to an offset that the leader's log dictates. For the checker, the records beyond it count as lost
    /// already, even if they were committed.
    pub(super) fn truncate_to_leader(&mut self, cx: &mut Context<'_>, offset: Offset) {
        self.truncate_log(cx, offset, self.log.covered().min(offset));
    }

    /// Kafka: `UnifiedLog.truncateTo`. Only the checker uses `committed_offset`, to detect the removal of committed records.
    ///
    /// As in Kafka, the high watermark is no lower bound, because an unclean election makes followers truncate below it.
    fn truncate_log(&mut self, cx: &mut Context<'_>, offset: Offset, committed_offset: Offset) {
        if offset >= self.log.end() {
            // No record goes, but a former leader may have an epoch without records at its log end. If that stayed, the
            // follower would report it as its last epoch again (KAFKA-10706).
            if self.rules(cx).epoch_trim_at_end().is_on() {
                self.log.truncate(offset);
            }
            return;
        }
        let removed_records = self
            .log
            .records(offset, self.log.end())
            .map(|(offset, record, epoch)| Stored { offset, record, epoch })
            .collect();
        let rules = self.rules(cx);
        // No release does this. Kafka keeps its copied offset, and a truncation below the local segments also drops the
        // log start offset and the epochs that lead to the remote segments.
        if let Some(manager) = &mut self.replica.remote
            && rules.remote_truncation_exact().is_on()
        {
            manager.remote_end = manager.remote_end.min(offset);
            if offset < self.log.local_base() {
                *self.log.local_segments_mut() = LocalSegments::new(offset);
            }
        }
        self.log.truncate(offset);
        // The log ends earlier if the offset is inside a batch.
        assert!(self.log.end() <= offset);
        assert!(self.log.high_watermark() <= self.log.end());
        cx.announce(Fact::Truncated {
            partition: self.partition,
            to: offset,
            covered: committed_offset,
            records: removed_records,
        });
        self.schedule_log_tasks(cx);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::terms::ids::RecordId;

    fn log(batches: &[(u32, u32)]) -> Log {
        let mut log = Log::default();
        for (epoch, record) in batches {
            log.append_as_leader(LeaderEpoch(*epoch), [RecordId(*record)].into_iter().collect());
        }
        log
    }

    #[test]
    fn truncation_offset_follows_kip_279() {
        let log = log(&[(1, 1), (1, 2), (3, 3)]);
        let to = |epoch, end| offset_truncation_state(&log, LeaderEpoch(epoch), Offset(end));
        assert_eq!(
            to(1, 1),
            (Offset(1), Completion::Completed),
            "the epoch is known, and ended earlier at the leader"
        );
        assert_eq!(
            to(1, 5),
            (Offset(2), Completion::Completed),
            "the epoch is known, and ended earlier here"
        );
        assert_eq!(
            to(2, 5),
            (Offset(2), Completion::Incomplete),
            "the epoch is unknown: the largest smaller one"
        );
        assert_eq!(to(3, 9), (Offset(3), Completion::Completed), "not beyond the log");
    }

    #[test]
    fn a_log_whose_epochs_are_all_newer_than_the_leaders_answer_is_cut_where_they_begin() {
        let log = log(&[(1, 1)]);
        let cut = offset_truncation_state(&log, LeaderEpoch(0), Offset(1));
        assert_eq!(cut, (Offset(0), Completion::Completed));
    }

    #[test]
    fn kip_101_answers_with_the_start_of_the_next_epoch_and_does_not_say_whose_end_that_is() {
        let log = log(&[(1, 1), (3, 2)]);
        let end = |epoch| end_offset_for_epoch(&log, Truncation::EndOfEpoch, LeaderEpoch(epoch));
        assert_eq!(end(0), EpochEnd::Unknown, "older than all");
        assert_eq!(end(1), EpochEnd::Unnamed(Offset(1)));
        assert_eq!(end(2), EpochEnd::Unnamed(Offset(1)), "an epoch that it never had");
        assert_eq!(end(3), EpochEnd::Unnamed(Offset(2)));
        assert_eq!(end(4), EpochEnd::Unknown, "newer than all");
    }
}
