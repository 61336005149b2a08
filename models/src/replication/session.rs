//! The effect of a fetch session (KIP-227) on a follower. Kafka: `FetchSession.CachedPartition.maybeUpdateResponseData`.
//!
//! A session omits a partition without records if its offsets are those of the last response. That matters only if the follower has
//! ignored that response, because it then keeps its old offsets until the leader's change (the finding `stale-follower`). It ignores
//! those beside a diverging epoch, and the response to a request of an earlier leader epoch.
//!
//! A follower that has backed off before its truncation is spared. `AbstractFetcherThread.updateFetchOffsetAndMaybeMarkTruncationComplete`
//! repeats that backoff, during which the partition leaves the session.
//!
//! Kafka's leader keeps the session. Here the follower does, because it gets each response of its connection, and knows which
//! ones it has ignored. So a session needs no state in all other cases.

use super::PartitionSide;
use super::truncation::Completion;
use crate::Context;
use crate::message::{FetchResult, Fetched, LeaderOffsets};
use crate::metadata::PartitionState;
use crate::rules::Rules;
use crate::state::replica::{FetchSession, FetchState, Role};
use crate::terms::ids::BrokerId;

/// Whether the session would have omitted this result, after a response with these offsets.
pub(super) fn is_omitted(result: &FetchResult, ignored: Option<LeaderOffsets>) -> bool {
    let is_empty = matches!(result, FetchResult::Records { batches, .. } if batches.is_empty());
    ignored.is_some() && is_empty && offsets_of(result) == ignored
}

/// Returns the offsets that a session remembers. After an error it has none, and a diverging epoch comes again if it is ignored.
fn offsets_of(result: &FetchResult) -> Option<LeaderOffsets> {
    match *result {
        FetchResult::Records {
            high_watermark, start, ..
        } => Some(LeaderOffsets { high_watermark, start }),
        FetchResult::Diverging { .. } | FetchResult::OutOfRange { .. } | FetchResult::MovedToTier(_) => None,
        FetchResult::Fenced(_) | FetchResult::Error(_) => None,
    }
}

/// Whether a session omits offsets that the follower has ignored.
pub(super) fn omits_ignored_offsets(rules: Rules<'_>) -> bool {
    !rules.ignored_offsets_resent().is_on()
}

impl PartitionSide<'_> {
    /// Returns the offsets that a leader sends beside a diverging epoch, if the follower is going to miss them.
    pub(super) fn diverging_offsets(
        &self,
        cx: &Context<'_>,
        follower: BrokerId,
        result: &FetchResult,
    ) -> Option<LeaderOffsets> {
        // After a truncation to an earlier offset, the next response has records, and so the offsets, too.
        let has_no_more_records = matches!(result, FetchResult::Diverging { end, .. } if *end == self.log.end());
        // Before KAFKA-14704, the follower applies them.
        let is_ignored = || self.image.0.rules(cx.config(), follower).truncate_before_hw().is_on();
        (has_no_more_records && is_ignored() && omits_ignored_offsets(self.rules(cx))).then(|| LeaderOffsets {
            high_watermark: self.log.high_watermark(),
            start: self.log.start(),
        })
    }

    /// Returns the session of a follower that enters the leader epoch of this state. Under the same leader, the fetcher thread
    /// goes on with its session and its request in flight. Kafka: `ReplicaManager.applyLocalFollowersDelta`.
    pub(super) fn session_in_epoch_of(&self, cx: &Context<'_>, state: &PartitionState) -> FetchSession {
        let Role::Follower(following) = &self.replica.role else {
            return FetchSession::default();
        };
        let rules = self.rules(cx);
        let goes_on = state.leader_epoch > self.replica.leader_epoch
            && following.leader == state.leader
            && matches!(following.fetch, FetchState::InFlight(_));
        // Before KAFKA-18991, the follower applies the response to that request.
        if !goes_on || !rules.fetched_epoch().is_on() || !omits_ignored_offsets(rules) {
            return FetchSession::default();
        }
        // That request gets an error or a response, and both replace what the session has sent before.
        FetchSession {
            unanswered_epoch: Some(self.replica.leader_epoch),
            ..FetchSession::default()
        }
    }

    /// Notes the offsets of a response that the follower ignores for its leader epoch, if it belongs to the current session.
    pub(super) fn note_response_of_earlier_epoch(&mut self, from: BrokerId, fetched: &Fetched) {
        let Role::Follower(following) = &mut self.replica.role else {
            return;
        };
        let is_awaited = fetched.epoch.is_some() && fetched.epoch == following.session.unanswered_epoch;
        if following.leader != Some(from) || !is_awaited {
            return;
        }
        following.session.ignored = offsets_of(&fetched.result);
        following.session.unanswered_epoch = None;
        self.forget_harmless_offsets();
    }

    /// Begins a new session after a disconnect. Kafka: `FetchSessionHandler.handleError`.
    ///
    /// Differs from Kafka: a follower remembers a backoff only if it is likely to truncate its log next. Kafka repeats the
    /// backoff after any truncation, which renews the fetch session. This only adds runs of `stale-follower`, which Kafka has
    /// without that backoff.
    pub(super) fn renew_session(&mut self, cx: &Context<'_>) {
        let may_truncate = self.log.end() > self.log.high_watermark() && omits_ignored_offsets(self.rules(cx));
        if let Role::Follower(following) = &mut self.replica.role {
            following.session = FetchSession {
                has_backed_off: following.session.has_backed_off || may_truncate,
                ..FetchSession::default()
            };
        }
    }

    /// Drops what a session needs only until its follower has truncated its log.
    pub(super) fn note_truncation(&mut self, completion: Completion) {
        if let (Role::Follower(following), Completion::Completed) = (&mut self.replica.role, completion) {
            following.session.has_backed_off = false;
        }
        self.forget_harmless_offsets();
    }

    /// Drops ignored offsets whose omission can have no effect, so that equivalent states compare equal.
    fn forget_harmless_offsets(&mut self) {
        let Role::Follower(following) = &mut self.replica.role else {
            return;
        };
        let log = &*self.log;
        following.session.ignored.take_if(|sent| {
            let changes_nothing = sent.high_watermark == log.high_watermark() && sent.start <= log.start();
            let precedes_records = sent.high_watermark > log.end();
            changes_nothing || precedes_records
        });
    }
}
