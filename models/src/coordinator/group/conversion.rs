//! Groups with members of both protocols: the conversion in both directions, and classic requests to a consumer group.

use alloc::collections::BTreeMap;
use alloc::string::String;

use sim_core::Span;

use super::config::Migration;
use super::effect::{Handled, Outbox, Timer};
use super::message::{CONSUMER_TYPE, Join, Joined, Protocol, Response, Sender, SyncGroup};
use super::state::{ClassicGroup, ClassicMember, ConsumerGroup, ConsumerMember, Group, Membership, Phase, Progress};
use crate::coordinator::error::CoordinatorError;
use crate::coordinator::terms::RequestId;

impl ClassicGroup {
    /// Returns the consumer group with the same members. Kafka: `GroupMetadataManager.convertToConsumerGroup`.
    pub(super) fn upgrade(&mut self, out: &mut Outbox<'_>) -> Result<ConsumerGroup, CoordinatorError> {
        let is_allowed = matches!(
            out.context.config.migration,
            Migration::Bidirectional | Migration::Upgrade
        );
        let convert = |(id, member): (&String, &ClassicMember)| {
            let selected = self.protocol.as_ref().and_then(|name| member.metadata(name));
            let subscription = selected
                .unwrap_or(&member.protocols.first()?.metadata)
                .subscription
                .as_ref()?;
            let partitions = member.assignment.partitions.iter();
            let converted = ConsumerMember {
                client: member.client.clone(),
                epoch: self.generation,
                previous_epoch: self.generation,
                topics: subscription.topics.clone(),
                rebalance: member.rebalance,
                assigned: member.assignment.partitions.clone(),
                since: partitions
                    .map(|partition| (partition.clone(), self.generation))
                    .collect(),
                target: member.assignment.partitions.clone(),
                classic: Some((member.session, member.protocols.clone())),
                ..ConsumerMember::default()
            };
            Some((id.clone(), converted))
        };
        let members: Option<BTreeMap<String, ConsumerMember>> = self.members.iter().map(convert).collect();
        let members = members.filter(|_| is_allowed && self.has_consumers());
        let mut group = ConsumerGroup {
            epoch: self.generation,
            target_epoch: self.generation,
            members: members.ok_or(CoordinatorError::GroupIdNotFound)?,
            ..ConsumerGroup::default()
        };
        group.topics = group.subscribed(out);
        self.refuse_all(CoordinatorError::RebalanceInProgress, out);
        for timer in [Timer::InitialDelay, Timer::Join, Timer::Sync] {
            out.cancel(timer);
        }
        self.start_sessions(out);
        Ok(group)
    }
}

impl Group {
    /// Kafka: `GroupMetadataManager.classicGroupJoinToConsumerGroup`. The response names no leader, so the member assigns nothing.
    pub(super) fn join_consumer_group(&mut self, request: RequestId, join: Join, out: &mut Outbox<'_>) -> Handled {
        let Membership::Consumer(group) = &mut self.membership else {
            return Err(CoordinatorError::GroupIdNotFound);
        };
        let is_supported = join.protocol_type == CONSUMER_TYPE && join.protocols.iter().any(|own| group.is_common(own));
        let first = join.protocols.first().filter(|_| is_supported);
        let first = first.and_then(|first| Some((first.name.clone(), first.metadata.subscription.clone()?)));
        let (protocol, subscription) = first.ok_or(CoordinatorError::InconsistentGroupProtocol)?;
        if join.needs_id() {
            out.respond(request, Response::MemberIdRequired(join.uuid));
            return Ok(());
        }
        let instance = join.client.instance.as_ref();
        let replaced = instance.and_then(|instance| group.static_member(instance));
        let replaces_upgraded = replaced.is_some_and(|(_, old)| old.classic.is_none());
        let id = if join.member.is_empty() {
            &join.uuid
        } else {
            &join.member
        };
        if instance.is_some() && !join.member.is_empty() {
            group.member(id, instance)?;
        } else {
            group.admit(id, instance, out);
        }
        let member = group.members.entry(id.clone()).or_default();
        let has_new_topics = member.topics != subscription.topics;
        (member.client, member.topics) = (join.client, subscription.topics);
        (member.rebalance, member.owes_join) = (join.rebalance, false);
        member.classic = Some((join.session, join.protocols));
        let classic = replaces_upgraded.then(|| group.downgrade(Some(id), out)).flatten();
        let release = out.context.config.release;
        let is_stale = has_new_topics || release.follows_target_epoch && group.target_epoch < group.epoch;
        let rebalances = classic.is_some() && release.rebalances_after_downgrade && is_stale;
        if classic.is_none() || !release.rebalances_after_downgrade {
            group.update_target(has_new_topics, out);
        }
        if !rebalances {
            group.reconcile(id, Some(&subscription.owned), has_new_topics, out);
        }
        let joined = Joined {
            member: id.clone(),
            generation: group.members[id].epoch,
            protocol_type: CONSUMER_TYPE.into(),
            protocol,
            ..Joined::default()
        };
        if let Some(mut classic) = classic {
            if rebalances {
                classic.rebalance(out);
            }
            self.membership = Membership::Classic(classic);
        } else {
            group.store(out);
            out.cancel(Timer::MemberJoin(id.clone()));
            out.set(Timer::Session(id.clone()), join.session);
            out.set(Timer::MemberSync(id.clone()), join.rebalance);
        }
        out.respond_when_replicated(request, Response::Joined(joined));
        Ok(())
    }
}

impl ConsumerGroup {
    /// Stores and returns the classic group with the same members, if all of them use the classic protocol.
    ///
    /// A `joining` member leads only if it is alone. Kafka: `GroupMetadataManager.convertToClassicGroup`.
    ///
    /// Differs from Kafka: when a group is converted back to the classic protocol, the rebalance timeouts of its
    /// members end. Kafka leaves them running, which is a bug.
    pub(super) fn downgrade(&self, joining: Option<&String>, out: &mut Outbox<'_>) -> Option<ClassicGroup> {
        if !matches!(
            out.context.config.migration,
            Migration::Bidirectional | Migration::Downgrade
        ) {
            return None;
        }
        let convert = |(id, member): (&String, &ConsumerMember)| {
            let (session, protocols) = member.classic.clone()?;
            let converted = ClassicMember {
                client: member.client.clone(),
                session,
                rebalance: member.rebalance,
                protocols,
                assignment: member.target.clone().into(),
                ..ClassicMember::default()
            };
            Some((id.clone(), converted))
        };
        let mut group = ClassicGroup {
            phase: Phase::Stable,
            generation: self.epoch,
            protocol_type: Some(CONSUMER_TYPE.into()),
            leader: Some(self.members.keys().find(|id| Some(*id) != joining).or(joining)?.clone()),
            members: self.members.iter().map(convert).collect::<Option<_>>()?,
            ..ClassicGroup::default()
        };
        group.protocol = group.select_protocol();
        self.members.keys().for_each(|id| out.cancel_rebalance(id));
        group.start_sessions(out);
        out.append([group.entry(None)].into(), None);
        Some(group)
    }

    pub(super) fn classic_sync(&mut self, request: RequestId, sync: &SyncGroup, out: &mut Outbox<'_>) -> Handled {
        let id = &sync.sender.member;
        let (member, session, protocols) = self.classic_member(&sync.sender)?;
        if sync.protocol.is_some() && sync.protocol.as_ref() != protocols.first().map(|first| &first.name) {
            return Err(CoordinatorError::InconsistentGroupProtocol);
        }
        // A member that must revoke partitions gets its assignment, because only that shows it the partitions.
        if self.is_behind(member, out) && member.progress != Progress::Unrevoked {
            return self.ask_to_join(id, out);
        }
        let assignment = member.assigned.clone().into();
        out.cancel(Timer::MemberSync(id.clone()));
        out.set(Timer::Session(id.clone()), session);
        out.respond_when_replicated(request, Response::Synced(assignment));
        Ok(())
    }

    /// Asks a classic member to join again when it can move towards its target.
    pub(super) fn classic_heartbeat(&mut self, request: RequestId, sender: &Sender, out: &mut Outbox<'_>) -> Handled {
        let (member, session, _) = self.classic_member(sender)?;
        out.set(Timer::Session(sender.member.clone()), session);
        let mut missing = member.target.difference(&member.assigned);
        let can_move = match member.progress {
            Progress::Stable => false,
            Progress::Unrevoked => true,
            Progress::Unreleased => !missing.any(|partition| self.is_held(partition, &sender.member)),
        };
        if self.is_behind(member, out) || can_move {
            return self.ask_to_join(&sender.member, out);
        }
        out.respond(request, Response::Done);
        Ok(())
    }

    /// Returns the id of the member that a `LeaveGroup` names.
    pub(super) fn leaving(&self, sender: &Sender) -> Result<String, CoordinatorError> {
        let by_instance = sender.instance.as_ref().filter(|_| sender.member.is_empty());
        let found = by_instance.and_then(|instance| self.static_member(instance));
        let id = found.map_or(&sender.member, |(id, _)| id);
        self.member(id, sender.instance.as_ref()).map(|_| id.clone())
    }

    /// Returns the sender of a classic request, with its session timeout and its assignors.
    fn classic_member(&self, sender: &Sender) -> Result<(&ConsumerMember, Span, &[Protocol]), CoordinatorError> {
        let member = self.member(&sender.member, sender.instance.as_ref())?;
        let (session, protocols) = member.classic.as_ref().ok_or(CoordinatorError::UnknownMemberId)?;
        if sender.generation != member.epoch {
            return Err(CoordinatorError::IllegalGeneration);
        }
        Ok((member, *session, protocols))
    }

    fn is_behind(&self, member: &ConsumerMember, out: &Outbox<'_>) -> bool {
        if out.context.config.release.follows_target_epoch {
            member.epoch < self.target_epoch
        } else {
            member.epoch < self.epoch
        }
    }

    fn ask_to_join(&mut self, id: &str, out: &mut Outbox<'_>) -> Handled {
        if let Some(member) = self.members.get_mut(id).filter(|member| !member.owes_join) {
            member.owes_join = true;
            out.set(Timer::MemberJoin(id.into()), member.rebalance);
        }
        Err(CoordinatorError::RebalanceInProgress)
    }

    /// Returns true if all classic members have this assignor.
    fn is_common(&self, protocol: &Protocol) -> bool {
        let mut classic = self.members.values().filter_map(|member| member.classic.as_ref());
        classic.all(|(_, protocols)| protocols.iter().any(|own| own.name == protocol.name))
    }
}
