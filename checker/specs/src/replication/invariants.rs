//! Invariants of the replication specifications. Two published invariants fail in every variant: `LeaderInIsr` and
//! `IsrNonEmpty`. `LeaderInIsrOrNone` is the corrected form of the first.

use super::Bounds;
use super::state::{Decision, LeaderEpoch, Log, Offset, Record, State, View};
use crate::replicas::{Replica, ReplicaSet};

impl Bounds {
    /// Every member of the leader's own ISR holds all records below the leader's high watermark.
    pub(super) fn weak_isr(&self, state: &State) -> bool {
        self.committed_is_held(state, |leader| state.view(leader).isr)
    }

    /// Every member of the quorum's ISR holds all records below any leader's high watermark. Clean elections therefore
    /// keep all acknowledged records.
    pub(super) fn strong_isr(&self, state: &State) -> bool {
        self.committed_is_held(state, |_| state.quorum().isr)
    }

    fn committed_is_held(&self, state: &State, isr_for: impl Fn(Replica) -> ReplicaSet) -> bool {
        self.leaders(state).iter().all(|leader| {
            let committed = state.view(leader).high_watermark;
            let below = |replica: Replica| state.log(replica).prefix(committed);
            let own = below(leader);
            committed == Offset(0)
                || isr_for(leader)
                    .iter()
                    .all(|member| own.is_some() && below(member) == own)
        })
    }

    /// Every field is within its range.
    pub(super) fn type_ok(&self, state: &State) -> bool {
        let epoch = |epoch: LeaderEpoch| (-1..=self.max_leader_epoch as i8).contains(&epoch.0);
        let offset = |offset: Offset| usize::from(offset.0) <= self.log_size;
        let decision = |Decision { leader, isr }: Decision| {
            leader.is_none_or(|leader| leader.index() < self.replicas)
                && isr.is_subset(ReplicaSet::first(self.replicas))
        };
        let view = |view: View| offset(view.high_watermark) && epoch(view.leader_epoch) && decision(view.decision());
        let record = |record: Record| record.id() < state.next_record() && epoch(record.leader_epoch());
        let log = |log: Log| offset(log.end()) && log.records().all(record);
        self.all()
            .all(|replica| log(state.log(replica)) && view(state.view(replica)))
            && usize::from(state.next_record()) <= self.records
            && usize::from(state.decided()) <= self.max_leader_epoch + 1
            && state.requests().all(|(_, request)| decision(request))
            && decision(state.quorum())
    }

    /// The published form. It is false without a leader, and therefore in the initial state.
    pub(super) fn leader_in_isr(&self, state: &State) -> bool {
        state
            .quorum()
            .leader
            .is_some_and(|leader| state.quorum().isr.contains(leader))
    }

    /// The corrected form, which allows a partition without a leader.
    pub(super) fn leader_in_isr_or_none(&self, state: &State) -> bool {
        state.quorum().leader.is_none() || self.leader_in_isr(state)
    }

    /// Fails once there are enough decisions to remove all replicas. This is a gap of the model, not of Kafka.
    pub(super) fn isr_non_empty(&self, state: &State) -> bool {
        !state.quorum().isr.is_empty()
    }
}
