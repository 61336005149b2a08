//! The consumer protocol (KIP-848): the coordinator computes a target, and each member moves to it with its heartbeats.
//!
//! Kafka: `GroupMetadataManager.consumerGroupHeartbeat`, `CurrentAssignmentBuilder`.

use alloc::collections::{BTreeMap, BTreeSet};
use alloc::string::String;

use super::assignor::{Assignor, Library, Subscriber};
use super::effect::{Handled, Outbox, Timer};
use super::message::{ConsumerHeartbeat, Reconciled, Response, STATIC_LEAVE_EPOCH};
use super::state::{ConsumerGroup, ConsumerMember, Entry, Group, Membership, Progress};
use crate::coordinator::error::CoordinatorError;
use crate::coordinator::terms::{PartitionCounts, Partitions, RequestId, TopicPartition};

impl ConsumerHeartbeat {
    /// Kafka: `throwIfConsumerGroupHeartbeatRequestIsInvalid`.
    pub(super) fn validate(&self) -> Handled {
        let is_valid = match self.epoch {
            0 => {
                self.rebalance.is_some() && self.topics.is_some() && self.owned.as_ref().is_some_and(BTreeSet::is_empty)
            }
            STATIC_LEAVE_EPOCH => self.client.instance.is_some(),
            epoch => epoch > STATIC_LEAVE_EPOCH,
        };
        if !is_valid || self.member.is_empty() {
            return Err(CoordinatorError::InvalidRequest);
        }
        match self.assignor.is_some() && self.remote_assignor().is_none() {
            true => Err(CoordinatorError::UnsupportedAssignor),
            false => Ok(()),
        }
    }

    fn remote_assignor(&self) -> Option<Assignor> {
        let mut all = Assignor::REMOTE.into_iter();
        all.find(|assignor| Some(assignor.name()) == self.assignor.as_deref())
    }
}

impl Group {
    /// A static member that leaves for a while keeps its partitions until its session ends.
    pub(super) fn consumer_leave(
        &mut self,
        request: RequestId,
        leave: ConsumerHeartbeat,
        out: &mut Outbox<'_>,
    ) -> Handled {
        let Membership::Consumer(group) = &mut self.membership else {
            return Err(CoordinatorError::GroupIdNotFound);
        };
        group.member(&leave.member, leave.client.instance.as_ref())?;
        if leave.epoch == STATIC_LEAVE_EPOCH {
            let member = group.members.entry(leave.member.clone()).or_default();
            member.epoch = STATIC_LEAVE_EPOCH;
            member.revoking.clear();
            group.store(out);
        } else {
            self.fence(&leave.member, out);
        }
        let response = Reconciled {
            member: leave.member,
            epoch: leave.epoch,
            interval: out.context.config.consumer_heartbeat,
            assignment: None,
        };
        out.respond_when_replicated(request, Response::Reconciled(response));
        Ok(())
    }

    /// Removes a member of a consumer group. The next heartbeat of another member computes the new target.
    pub(super) fn fence(&mut self, id: &str, out: &mut Outbox<'_>) {
        let Membership::Consumer(group) = &mut self.membership else {
            return;
        };
        let Some(member) = group.take(id, out) else { return };
        if member.classic.is_none()
            && let Some(mut classic) = group.downgrade(out)
        {
            classic.rebalance(out);
            self.membership = Membership::Classic(classic);
            return;
        }
        group.topics = group.subscribed(out);
        group.epoch += 1;
        group.store(out);
    }
}

impl ConsumerGroup {
    pub(super) fn heartbeat(&mut self, request: RequestId, beat: ConsumerHeartbeat, out: &mut Outbox<'_>) -> Handled {
        let id = &beat.member;
        let instance = beat.client.instance.as_ref();
        let before = match beat.epoch {
            0 => {
                let holder = instance.and_then(|instance| self.static_member(instance));
                // Kafka also refuses the holder itself, if it repeats its first heartbeat.
                let is_held = |(_, member): (&String, &ConsumerMember)| {
                    member.classic.is_none() && member.epoch != STATIC_LEAVE_EPOCH
                };
                if holder.is_some_and(is_held) {
                    return Err(CoordinatorError::UnreleasedInstanceId);
                }
                self.admit(id, instance, out);
                None
            }
            epoch => {
                let member = self.member(id, instance)?;
                // The response with the current epoch may be lost.
                let is_repeated = epoch == member.previous_epoch
                    && beat
                        .owned
                        .as_ref()
                        .is_some_and(|owned| owned.is_subset(&member.assigned));
                if epoch != member.epoch && !is_repeated {
                    return Err(CoordinatorError::FencedMemberEpoch);
                }
                Some(member.clone())
            }
        };
        let member = self.members.entry(id.clone()).or_default();
        let has_new_topics = beat.topics.as_ref().is_some_and(|topics| *topics != member.topics);
        member.topics = beat.topics.clone().unwrap_or_else(|| member.topics.clone());
        member.assignor = beat.remote_assignor().or(member.assignor);
        member.rebalance = beat.rebalance.unwrap_or(member.rebalance);
        (member.client.id, member.client.host) = (beat.client.id.clone(), beat.client.host.clone());
        member.classic = None;
        let is_retargeted = self.update_target(has_new_topics, out);
        self.reconcile(id, beat.owned.as_ref(), out);
        let member = &self.members[id];
        if is_retargeted || before.as_ref() != Some(member) {
            self.store(out);
        }
        out.set(Timer::Session(id.clone()), out.context.config.consumer_session);
        let is_full = beat.rebalance.is_some() && beat.topics.is_some() && beat.owned.is_some();
        let has_news = is_full || before.is_none_or(|before| before.assigned != member.assigned);
        let response = Reconciled {
            member: id.clone(),
            epoch: member.epoch,
            interval: out.context.config.consumer_heartbeat,
            assignment: has_news.then(|| member.assigned.clone()),
        };
        out.respond_when_replicated(request, Response::Reconciled(response));
        Ok(())
    }

    /// Adds a member, unless it exists. A static member takes over the partitions of its predecessor.
    pub(super) fn admit(&mut self, id: &str, instance: Option<&String>, out: &mut Outbox<'_>) {
        let old = instance.and_then(|instance| self.static_member(instance));
        if let Some(old) = old.map(|(old, _)| old.clone())
            && let Some(mut member) = self.take(&old, out)
        {
            (member.epoch, member.previous_epoch) = (0, 0);
            self.members.insert(id.into(), member);
        }
        self.members.entry(id.into()).or_default().client.instance = instance.cloned();
    }

    /// Raises the epoch if subscriptions or topics have changed, and computes the target of the epoch. Returns true if the target is new.
    pub(super) fn update_target(&mut self, has_new_topics: bool, out: &Outbox<'_>) -> bool {
        let topics = self.subscribed(out);
        if has_new_topics || topics != self.topics {
            self.topics = topics;
            self.epoch += 1;
        }
        if self.target_epoch == self.epoch {
            return false;
        }
        let subscriber = |(id, member): (&String, &ConsumerMember)| {
            let subscriber = Subscriber {
                instance: member.client.instance.clone(),
                topics: member.topics.clone(),
                owned: member.target.clone(),
                generation: self.target_epoch,
            };
            (id.clone(), subscriber)
        };
        let subscribers: BTreeMap<String, Subscriber> = self.members.iter().map(subscriber).collect();
        let mut targets = self.assignor().assign(Library::Java, &subscribers, &self.topics);
        for (id, member) in &mut self.members {
            member.target = targets.remove(id).unwrap_or_default();
        }
        self.target_epoch = self.epoch;
        true
    }

    /// Moves a member one step towards its target. It revokes first, and then gets the partitions that no other member holds.
    pub(super) fn reconcile(&mut self, id: &str, owned: Option<&Partitions>, out: &mut Outbox<'_>) {
        let owns_any = |partitions: &Partitions| owned.is_none_or(|owned| !owned.is_disjoint(partitions));
        let mut member = match self.members.get(id) {
            Some(member) if member.progress == Progress::Unrevoked && owns_any(&member.revoking) => return,
            Some(member) if !member.has_reached(self.target_epoch) => member.clone(),
            Some(_) | None => return,
        };
        let revoking: Partitions = member.assigned.difference(&member.target).cloned().collect();
        let epoch = if !revoking.is_empty() && owns_any(&revoking) {
            let epoch = member.epoch + i32::from(member.progress == Progress::Unrevoked);
            member.assigned.retain(|partition| !revoking.contains(partition));
            (member.progress, member.revoking) = (Progress::Unrevoked, revoking);
            epoch
        } else {
            let waits = out.context.config.safeguards.revocation;
            let is_free = |partition: &&TopicPartition| {
                !waits || member.assigned.contains(*partition) || !self.is_held(partition, id)
            };
            member.assigned = member.target.iter().filter(is_free).cloned().collect();
            member.revoking.clear();
            member.progress = match member.assigned == member.target {
                true => Progress::Stable,
                false => Progress::Unreleased,
            };
            self.target_epoch
        };
        if epoch != member.epoch {
            (member.previous_epoch, member.epoch) = (member.epoch, epoch);
        }
        match member.progress {
            _ if member.classic.is_some() => {}
            Progress::Unrevoked => out.set(Timer::Rebalance(id.into()), member.rebalance),
            Progress::Stable | Progress::Unreleased => out.cancel(Timer::Rebalance(id.into())),
        }
        self.members.insert(id.into(), member);
    }

    /// Returns true if a member other than `id` has the partition, or has not confirmed its revocation.
    pub(super) fn is_held(&self, partition: &TopicPartition, id: &str) -> bool {
        let mut others = self.members.iter().filter(|(other, _)| *other != id);
        others.any(|(_, other)| other.assigned.contains(partition) || other.revoking.contains(partition))
    }

    pub(super) fn start_timers(&self, out: &mut Outbox<'_>) {
        for (id, member) in &self.members {
            let session = member.classic.as_ref().map(|(session, _)| *session);
            out.set(
                Timer::Session(id.clone()),
                session.unwrap_or(out.context.config.consumer_session),
            );
            if member.progress == Progress::Unrevoked {
                out.set(Timer::Rebalance(id.clone()), member.rebalance);
            }
        }
    }

    /// Returns the sender of a request, unless another member has its instance id.
    pub(super) fn member(&self, id: &str, instance: Option<&String>) -> Result<&ConsumerMember, CoordinatorError> {
        match instance.map(|instance| self.static_member(instance)) {
            Some(Some((current, _))) if current != id => Err(CoordinatorError::FencedInstanceId),
            Some(None) => Err(CoordinatorError::UnknownMemberId),
            Some(Some(_)) | None => self.members.get(id).ok_or(CoordinatorError::UnknownMemberId),
        }
    }

    pub(super) fn static_member(&self, instance: &String) -> Option<(&String, &ConsumerMember)> {
        let mut members = self.members.iter();
        members.find(|(_, member)| member.client.instance.as_ref() == Some(instance))
    }

    pub(super) fn store(&self, out: &mut Outbox<'_>) {
        let mut stored = self.clone();
        stored.members.values_mut().for_each(|member| member.owes_join = false);
        out.append([Entry::Group(Membership::Consumer(stored))].into(), None);
    }

    fn take(&mut self, id: &str, out: &mut Outbox<'_>) -> Option<ConsumerMember> {
        out.cancel(Timer::Session(id.into()));
        out.cancel(Timer::Rebalance(id.into()));
        self.members.remove(id)
    }

    /// Returns the subscribed topics that exist.
    pub(super) fn subscribed(&self, out: &Outbox<'_>) -> PartitionCounts {
        let topics: BTreeSet<&String> = self.members.values().flat_map(|member| &member.topics).collect();
        let counts = topics
            .into_iter()
            .map(|topic| (topic.clone(), (out.context.partition_count)(topic)));
        counts.filter(|(_, count)| *count > 0).collect()
    }
}
