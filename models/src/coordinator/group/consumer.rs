//! The consumer protocol (KIP-848): the coordinator computes a target, and each member moves to it with its heartbeats.
//!
//! Kafka: `GroupMetadataManager.consumerGroupHeartbeat`.

use alloc::collections::{BTreeMap, BTreeSet};
use alloc::string::String;

use sim_core::Span;

use super::assignor::{Assignor, Subscriber};
use super::effect::{Handled, Outbox, Timer};
use super::message::{ConsumerHeartbeat, Reconciled, Response, STATIC_LEAVE_EPOCH};
use super::state::{ConsumerGroup, ConsumerMember, Entry, Group, Membership, Progress};
use crate::coordinator::error::CoordinatorError;
use crate::coordinator::terms::{PartitionCounts, RequestId};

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
        if self.assignor.is_some() && self.remote_assignor().is_none() {
            Err(CoordinatorError::UnsupportedAssignor)
        } else {
            Ok(())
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
            member.since = member.assigned.iter().map(|partition| (partition.clone(), 0)).collect();
            out.cancel(Timer::Rebalance(leave.member.clone()));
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
        if group.take(id, out).is_none() {
            return;
        }
        if let Some(mut classic) = group.downgrade(None, out) {
            classic.rebalance(out);
            self.membership = Membership::Classic(classic);
            return;
        }
        group.topics = group.subscribed(out);
        group.epoch += 1;
        if group.members.is_empty() && out.context.config.release.settles_when_empty {
            (group.target_epoch, group.targeted) = (group.epoch, None);
        }
        group.store(out);
    }
}

impl ConsumerGroup {
    /// Returns the sender of a heartbeat, or `None` if it joins.
    fn sender(&self, beat: &ConsumerHeartbeat, out: &Outbox<'_>) -> Result<Option<&ConsumerMember>, CoordinatorError> {
        let instance = beat.client.instance.as_ref();
        if beat.epoch == 0 {
            let holder = instance.and_then(|instance| self.static_member(instance));
            // Kafka also refuses the holder itself, if it repeats its first heartbeat.
            if holder.is_some_and(|(_, member)| member.classic.is_none() && member.epoch != STATIC_LEAVE_EPOCH) {
                return Err(CoordinatorError::UnreleasedInstanceId);
            }
            if instance.is_some() || out.context.config.release.readmits || !self.members.contains_key(&beat.member) {
                return Ok(None);
            }
        }
        let member = self.member(&beat.member, instance)?;
        // The response with the current epoch may be lost.
        let is_repeated = beat.epoch < member.epoch
            && beat.epoch == member.previous_epoch
            && beat
                .owned
                .as_ref()
                .is_some_and(|owned| owned.is_subset(&member.assigned));
        if beat.epoch == member.epoch || is_repeated {
            Ok(Some(member))
        } else {
            Err(CoordinatorError::FencedMemberEpoch)
        }
    }

    pub(super) fn heartbeat(&mut self, request: RequestId, beat: ConsumerHeartbeat, out: &mut Outbox<'_>) -> Handled {
        let id = &beat.member;
        let (before, assignor) = (self.sender(&beat, out)?.cloned(), self.assignor());
        if before.is_none() {
            self.admit(id, beat.client.instance.as_ref(), out);
        }
        let member = self.members.entry(id.clone()).or_default();
        let has_new_topics = beat.topics.as_ref().is_some_and(|topics| *topics != member.topics);
        member.topics = beat.topics.clone().unwrap_or_else(|| member.topics.clone());
        member.assignor = beat.remote_assignor().or(member.assignor);
        member.rebalance = beat.rebalance.unwrap_or(member.rebalance);
        (member.client.id, member.client.host) = (beat.client.id.clone(), beat.client.host.clone());
        member.classic = None;
        let has_new_assignor = out.context.config.release.follows_assignor && self.assignor() != assignor;
        let is_retargeted = self.update_target(has_new_topics || has_new_assignor, out);
        self.reconcile(id, beat.owned.as_ref(), has_new_topics, out);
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

    /// Raises the epoch if subscriptions or topics have changed, and computes the target of the epoch, unless the last one is
    /// too recent. Returns true if the epoch or the target is new.
    pub(super) fn update_target(&mut self, has_changed: bool, out: &Outbox<'_>) -> bool {
        let (before, topics) = (self.epoch, self.subscribed(out));
        if has_changed || topics != self.topics {
            self.topics = topics;
            self.epoch += 1;
        }
        let (now, interval) = (out.context.now, out.context.config.assignment_interval);
        // Kafka: `canComputeNextTargetAssignment`.
        let is_early = self.targeted.is_some_and(|last| now.saturating_since(last) < interval);
        if self.target_epoch == self.epoch || is_early {
            return self.epoch != before;
        }
        self.targeted = (interval > Span::ZERO).then_some(now);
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
        let mut targets = self
            .assignor()
            .target(out.context.config.release, &subscribers, &self.topics);
        for (id, member) in &mut self.members {
            member.target = targets.remove(id).unwrap_or_default();
        }
        self.target_epoch = self.epoch;
        true
    }

    /// Starts the timers of a new coordinator. Each member gets the session of the consumer protocol, until its next request.
    pub(super) fn start_timers(&self, out: &mut Outbox<'_>) {
        for (id, member) in &self.members {
            out.set(Timer::Session(id.clone()), out.context.config.consumer_session);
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
        out.cancel_rebalance(id);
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
