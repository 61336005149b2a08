//! Moves a member of a consumer group to its target. Kafka: `CurrentAssignmentBuilder`, `GroupMetadataManager.maybeReconcile`.

use super::effect::{Outbox, Timer};
use super::state::{ConsumerGroup, ConsumerMember, Progress};
use crate::coordinator::terms::{Partitions, TopicPartition};

impl ConsumerGroup {
    /// Moves a member one step towards its target. `owned` has the partitions that its request reports.
    pub(super) fn reconcile(
        &mut self,
        id: &str,
        owned: Option<&Partitions>,
        has_new_topics: bool,
        out: &mut Outbox<'_>,
    ) {
        let Some(old) = self.members.get(id).filter(|old| !old.has_reached(self.target_epoch)) else {
            return;
        };
        let mut member = old.clone();
        if old.progress != Progress::Unrevoked || !owns_any(owned, &old.revoking) {
            self.advance(id, &mut member, owned, out);
        } else if has_new_topics && out.context.config.release.revokes_unsubscribed {
            member.revoke_unsubscribed();
        }
        member
            .since
            .retain(|partition, _| member.assigned.contains(partition) || member.revoking.contains(partition));
        if member == *old {
            return;
        }
        match member.progress {
            // Only a new coordinator starts this timer for a classic member. It holds for one epoch.
            _ if member.classic.is_some() && member.epoch == old.epoch => {}
            Progress::Unrevoked if member.classic.is_none() => out.set(Timer::Rebalance(id.into()), member.rebalance),
            Progress::Stable | Progress::Unrevoked | Progress::Unreleased => out.cancel(Timer::Rebalance(id.into())),
        }
        self.members.insert(id.into(), member);
    }

    /// A member revokes first, and then gets the partitions that no other member holds. Kafka: `computeNextAssignment`.
    fn advance(&self, id: &str, member: &mut ConsumerMember, owned: Option<&Partitions>, out: &Outbox<'_>) {
        let (release, safeguards) = (out.context.config.release, out.context.config.safeguards);
        let mut target = member.target.clone();
        target.retain(|partition| !release.revokes_unsubscribed || member.topics.contains(&partition.topic));
        let revoking: Partitions = member.assigned.difference(&target).cloned().collect();
        member.assigned.retain(|partition| target.contains(partition));
        member.previous_epoch = member.epoch;
        if !revoking.is_empty() && owns_any(owned, &revoking) {
            member.epoch += i32::from(member.progress == Progress::Unrevoked && !release.keeps_epoch_while_revoking);
            (member.progress, member.revoking) = (Progress::Unrevoked, revoking);
            return;
        }
        let is_free = |partition: &&TopicPartition| {
            if member.revoking.contains(*partition) {
                release.returns_revoked
            } else {
                !safeguards.revocation || !self.is_held(partition, id)
            }
        };
        let new: Partitions = target.difference(&member.assigned).filter(is_free).cloned().collect();
        member.epoch = self.target_epoch;
        member
            .since
            .extend(new.iter().map(|partition| (partition.clone(), self.target_epoch)));
        member.assigned.extend(new);
        member.revoking.clear();
        member.progress = if member.assigned == target {
            Progress::Stable
        } else {
            Progress::Unreleased
        };
    }

    /// Returns true if a member other than `id` has the partition, or has not confirmed its revocation.
    pub(super) fn is_held(&self, partition: &TopicPartition, id: &str) -> bool {
        let mut others = self.members.iter().filter(|(other, _)| *other != id);
        others.any(|(_, other)| other.assigned.contains(partition) || other.revoking.contains(partition))
    }
}

impl ConsumerMember {
    /// Adds the partitions of other topics to a revocation in progress. Kafka: `updateCurrentAssignment`.
    fn revoke_unsubscribed(&mut self) {
        let is_kept = |partition: &TopicPartition| self.topics.contains(&partition.topic);
        let (kept, lost): (Partitions, Partitions) = self.assigned.iter().cloned().partition(is_kept);
        if !lost.is_empty() {
            (self.assigned, self.previous_epoch) = (kept, self.epoch);
            self.revoking.extend(lost);
        }
    }
}

/// A request that reports no partitions may still own all of them.
fn owns_any(owned: Option<&Partitions>, partitions: &Partitions) -> bool {
    owned.is_none_or(|owned| !owned.is_disjoint(partitions))
}
