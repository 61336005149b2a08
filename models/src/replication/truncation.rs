//! Truncation of a follower's log: to its high watermark, to an epoch end offset, or as a fetch response says. Kafka:
//! `AbstractFetcherThread.maybeTruncate`, `ReplicaManager.lastOffsetForLeaderEpoch`.

use sim_core::Since;

use super::PartitionSide;
use crate::Context;
use crate::fact::{Fact, Stored};
use crate::message::{EpochEnd, Msg};
use crate::rules::{TruncateOn, Truncation};
use crate::state::log::Log;
use crate::state::replica::{FetchState, Role};
use crate::state::tiered::LocalSegments;
use crate::terms::{BrokerId, ClientId, Code, LeaderEpoch, Node, Offset, Timer};

/// Result of a truncation.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Cut {
    /// The log matches the leader's log up to its end.
    Done,
    /// The follower has to request the end offset of an older epoch, too (KIP-279).
    AskAgain,
}

/// Returns the end offset of an epoch to a follower (`OffsetsForLeaderEpoch`).
pub fn on_offsets_for_leader_epoch(
    at: PartitionSide<'_>,
    cx: &mut Context<'_>,
    follower: BrokerId,
    current: Option<LeaderEpoch>,
    asked: LeaderEpoch,
) {
    let (partition, result) = (at.partition, at.reader(cx).epoch_end(current, asked));
    cx.reply(
        Node::Broker(follower),
        Msg::EpochEnded {
            partition,
            current,
            asked,
            result,
        },
    );
}

/// Returns the end offset of an epoch to a consumer that validates its position (KIP-320).
pub fn on_validate(
    at: PartitionSide<'_>,
    cx: &mut Context<'_>,
    client: ClientId,
    current: LeaderEpoch,
    asked: LeaderEpoch,
) {
    let (partition, result) = (at.partition, at.reader(cx).epoch_end(Some(current), asked));
    cx.reply(
        Node::Client(client),
        Msg::Validated {
            partition,
            asked,
            result,
        },
    );
}

/// Truncates the log by the leader's `OffsetsForLeaderEpoch` response. Ignores a response to a request from an older
/// leader epoch, because a request for the new epoch is in flight. Kafka:
/// `AbstractFetcherThread.truncateToEpochEndOffsets`, `onPartitionFenced`.
pub fn on_offsets_for_leader_epoch_response(
    mut at: PartitionSide<'_>,
    cx: &mut Context<'_>,
    from: BrokerId,
    current: Option<LeaderEpoch>,
    asked: LeaderEpoch,
    result: Result<EpochEnd, Code>,
) {
    let rules = at.rules(cx);
    let Role::Follower(following) = &mut at.replica.role else {
        return;
    };
    if following.leader != Some(from) || following.fetch != FetchState::Asking(asked) {
        return;
    }
    let outdated = current.is_some_and(|current| current != at.replica.leader_epoch);
    if outdated && rules.truncate_on() == TruncateOn::EveryEpoch {
        return;
    }
    match result {
        Ok(ended) => match at.cut_by(cx, ended) {
            Cut::Done => at.fetch(cx),
            Cut::AskAgain => at.ask_epoch_end(cx),
        },
        Err(Code::FencedLeaderEpoch) if !outdated => following.fetch = FetchState::Failed,
        Err(_) => at.back_off_to_ask(cx),
    }
}

/// The end offset of an epoch in this log, as a leader with these rules returns it.
pub(super) fn end_of(log: &Log, rules: Truncation, asked: LeaderEpoch) -> EpochEnd {
    match rules {
        Truncation::HighWatermark | Truncation::EndOfEpoch => match log.end_by_next_epoch(asked) {
            Some(end) => EpochEnd::Unnamed(end),
            None => EpochEnd::Unknown,
        },
        Truncation::EpochAndEnd | Truncation::DivergingFetch => match log.end_of_epoch(asked) {
            Some((epoch, end)) => EpochEnd::Named(epoch, end),
            None => EpochEnd::Unknown,
        },
    }
}

/// The truncation offset for the epoch and end offset that the leader returned (KIP-279). An epoch older than all local
/// ones ends where the local epochs start. Kafka: `AbstractFetcherThread.getOffsetTruncationState`.
pub(super) fn truncation_point(log: &Log, epoch: LeaderEpoch, end: Offset) -> (Offset, Cut) {
    let (to, cut) = match log.end_of_epoch(epoch) {
        Some((own, own_end)) if own == epoch => (end.min(own_end), Cut::Done),
        Some((_, own_end)) => (own_end, Cut::AskAgain),
        None => (end, Cut::Done),
    };
    (to.min(log.end()), cut)
}

impl PartitionSide<'_> {
    /// Starts to fetch from a new leader, or in a new leader epoch.
    pub(super) fn start_fetching(&mut self, cx: &mut Context<'_>) {
        match self.rules(cx).truncation() {
            // Kafka before KIP-101: `ReplicaManager.makeFollowers` truncates to the high watermark.
            Truncation::HighWatermark => self.truncate(cx, self.log.high_watermark()),
            _ if self.log.epochs().is_empty() => self.truncate(cx, self.log.high_watermark()),
            Truncation::EndOfEpoch | Truncation::EpochAndEnd => return self.ask_epoch_end(cx),
            Truncation::DivergingFetch => {}
        }
        self.fetch(cx);
    }

    /// Requests the end offset of the last local epoch from the leader. Fetches at once if the log has no epoch.
    pub(super) fn ask_epoch_end(&mut self, cx: &mut Context<'_>) {
        let current = self.replica.leader_epoch;
        let named = self.rules(cx).truncation_epoch().is_on();
        let Some(epoch) = self.log.last_epoch() else {
            return self.fetch(cx);
        };
        let partition = self.partition;
        let Role::Follower(following) = &mut self.replica.role else {
            return;
        };
        let Some(leader) = following.leader else { return };
        following.fetch = FetchState::Asking(epoch);
        cx.send(
            Node::Broker(leader),
            Msg::AskEpochEnd {
                partition,
                current: named.then_some(current),
                epoch,
            },
        );
    }

    fn back_off_to_ask(&mut self, cx: &mut Context<'_>) {
        if let Role::Follower(following) = &mut self.replica.role {
            following.fetch = FetchState::BackingOffToAsk;
            let timer = Timer::FetchBackoff(self.partition);
            cx.arm(&mut self.replica.timers, timer, Since::Now);
        }
    }

    /// Retries a request whose response is lost.
    pub(super) fn answer_lost(&mut self, cx: &mut Context<'_>) {
        let Role::Follower(following) = &self.replica.role else {
            return;
        };
        match following.fetch {
            FetchState::InFlight(_) => self.back_off(cx),
            FetchState::Asking(_) => self.back_off_to_ask(cx),
            FetchState::Idle | FetchState::BackingOff | FetchState::BackingOffToAsk | FetchState::Failed => {}
        }
    }

    fn cut_by(&mut self, cx: &mut Context<'_>, ended: EpochEnd) -> Cut {
        let (to, cut) = match ended {
            EpochEnd::Unknown => (self.log.high_watermark(), Cut::Done),
            EpochEnd::Unnamed(end) => (end, Cut::Done),
            EpochEnd::Named(epoch, end) => truncation_point(self.log, epoch, end),
        };
        self.truncate(cx, to);
        cut
    }

    /// Truncates the log to this offset, if it is longer.
    pub(super) fn truncate(&mut self, cx: &mut Context<'_>, to: Offset) {
        self.cut(cx, to, self.log.covered());
    }

    /// Truncates the log to the leader's log end offset. Records beyond it count as lost already, even if they were
    /// committed.
    pub(super) fn truncate_to_leader(&mut self, cx: &mut Context<'_>, end: Offset) {
        self.cut(cx, end, self.log.covered().min(end));
    }

    fn cut(&mut self, cx: &mut Context<'_>, to: Offset, covered: Offset) {
        if to >= self.log.end() {
            // Kafka: `UnifiedLog.truncateTo` truncates the epoch cache in any case, because its last epoch may have no
            // records.
            if self.rules(cx).epoch_trim_at_end().is_on() {
                self.log.truncate(to);
            }
            return;
        }
        let gone = self.log.records(to, self.log.end());
        let gone = gone
            .map(|(offset, record, epoch)| Stored { offset, record, epoch })
            .collect();
        let rules = self.rules(cx);
        if let Some(manager) = &mut self.replica.remote
            && rules.remote_truncation_exact().is_on()
        {
            manager.remote_end = manager.remote_end.min(to);
            if to < self.log.local_base() {
                *self.log.local_segments_mut() = LocalSegments::new(to);
            }
        }
        self.log.truncate(to);
        cx.announce(Fact::Truncated {
            partition: self.partition,
            to,
            covered,
            records: gone,
        });
        self.note_log_change(cx);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::terms::RecordId;

    fn log(batches: &[(u16, u32)]) -> Log {
        let mut log = Log::default();
        for (epoch, record) in batches {
            log.append_as_leader(LeaderEpoch(*epoch), [RecordId(*record)].into_iter().collect());
        }
        log
    }

    #[test]
    fn truncation_point_follows_kip_279() {
        let log = log(&[(1, 1), (1, 2), (3, 3)]);
        let to = |epoch, end| truncation_point(&log, LeaderEpoch(epoch), Offset(end));
        assert_eq!(
            to(1, 1),
            (Offset(1), Cut::Done),
            "the epoch is known, and ended earlier at the leader"
        );
        assert_eq!(
            to(1, 5),
            (Offset(2), Cut::Done),
            "the epoch is known, and ended earlier here"
        );
        assert_eq!(
            to(2, 5),
            (Offset(2), Cut::AskAgain),
            "the epoch is unknown: the largest smaller one"
        );
        assert_eq!(to(3, 9), (Offset(3), Cut::Done), "not beyond the log");
    }

    #[test]
    fn a_log_whose_epochs_are_all_newer_than_the_leaders_answer_is_cut_where_they_begin() {
        let log = log(&[(1, 1)]);
        let cut = truncation_point(&log, LeaderEpoch(0), Offset(1));
        assert_eq!(cut, (Offset(0), Cut::Done));
    }

    #[test]
    fn kip_101_answers_with_the_start_of_the_next_epoch_and_does_not_say_whose_end_that_is() {
        let log = log(&[(1, 1), (3, 2)]);
        let end = |asked| end_of(&log, Truncation::EndOfEpoch, LeaderEpoch(asked));
        assert_eq!(end(0), EpochEnd::Unknown, "older than all");
        assert_eq!(end(1), EpochEnd::Unnamed(Offset(1)));
        assert_eq!(end(2), EpochEnd::Unnamed(Offset(1)), "an epoch that it never had");
        assert_eq!(end(3), EpochEnd::Unnamed(Offset(2)));
        assert_eq!(end(4), EpochEnd::Unknown, "newer than all");
    }
}
