//! `SyncGroup`, `Heartbeat`, `LeaveGroup` and the timeouts of the classic protocol.

use alloc::collections::BTreeMap;
use alloc::string::String;
use alloc::vec::Vec;

use super::effect::{Handled, Outbox, Timer};
use super::message::{Assignment, Response, Sender, SyncGroup};
use super::state::{ClassicGroup, ClassicMember, Deferred, Entry, Membership, Phase};
use crate::coordinator::error::CoordinatorError;
use crate::coordinator::terms::RequestId;

impl ClassicGroup {
    /// Kafka: `GroupMetadataManager.classicGroupSyncToClassicGroup`.
    pub(super) fn sync(&mut self, request: RequestId, sync: SyncGroup, out: &mut Outbox<'_>) -> Handled {
        self.validate_generation(&sync.sender)?;
        if sync.protocol.is_some() && sync.protocol != self.protocol {
            return Err(CoordinatorError::InconsistentGroupProtocol);
        }
        if self.phase == Phase::PreparingRebalance {
            return Err(CoordinatorError::RebalanceInProgress);
        }
        let id = &sync.sender.member;
        let member = self.members.get_mut(id).ok_or(CoordinatorError::UnknownMemberId)?;
        member.owes_sync = false;
        if self.phase == Phase::Stable {
            out.respond(request, Response::Synced(member.assignment.clone()));
        } else {
            out.refuse(member.syncing.replace(request), CoordinatorError::RebalanceInProgress);
            if self.leader.as_ref() == Some(id) {
                let entry = self.entry(Some(&sync.assignments));
                out.append(
                    [entry].into(),
                    Some(Deferred::Assign(self.generation, sync.assignments)),
                );
            }
        }
        if self.members.values().all(|member| !member.owes_sync) {
            out.cancel(Timer::Sync);
        }
        Ok(())
    }

    /// Hands out a replicated assignment, unless another rebalance has begun.
    pub(super) fn assign(&mut self, generation: i32, mut all: BTreeMap<String, Assignment>, out: &mut Outbox<'_>) {
        if self.phase != Phase::CompletingRebalance || self.generation != generation {
            return;
        }
        self.phase = Phase::Stable;
        for (id, member) in &mut self.members {
            member.assignment = all.remove(id).unwrap_or_default();
            if let Some(request) = member.syncing.take() {
                out.respond(request, Response::Synced(member.assignment.clone()));
                out.set(Timer::Session(id.clone()), member.session);
            }
        }
    }

    pub(super) fn heartbeat(&self, request: RequestId, sender: &Sender, out: &mut Outbox<'_>) -> Handled {
        self.validate_generation(sender)?;
        self.extend_session(&sender.member, out);
        if self.phase == Phase::PreparingRebalance {
            return Err(CoordinatorError::RebalanceInProgress);
        }
        out.respond(request, Response::Done);
        Ok(())
    }

    pub(super) fn leave(&mut self, request: RequestId, sender: &Sender, out: &mut Outbox<'_>) -> Handled {
        let by_instance = sender.instance.as_ref().filter(|_| sender.member.is_empty());
        let id = by_instance.and_then(|instance| self.static_member(instance));
        let id = id.unwrap_or(&sender.member).clone();
        if !self.pending.remove(&id) {
            self.validate(&id, sender.instance.as_ref())?;
        }
        self.remove(&id, out);
        if self.phase != Phase::Empty {
            self.rebalance(out);
        }
        out.respond_when_replicated(request, Response::Done);
        Ok(())
    }

    /// Removes a member without heartbeats. A member that waits for a response stays, unless it is new.
    pub(super) fn expire_session(&mut self, id: &str, out: &mut Outbox<'_>) {
        let waits = |member: &ClassicMember| !member.is_new && (member.joining.is_some() || member.syncing.is_some());
        if self.members.get(id).is_some_and(|member| !waits(member)) {
            self.remove(id, out);
            if self.phase != Phase::PreparingRebalance {
                return self.rebalance(out);
            }
        } else if !self.pending.remove(id) {
            return;
        }
        if self.have_all_joined() {
            self.complete_join(out);
        }
    }

    /// Removes the members that have not asked for their assignment (KAFKA-12890).
    pub(super) fn expire_sync(&mut self, out: &mut Outbox<'_>) {
        if self.members.values().any(|member| member.owes_sync) {
            self.remove_all(|member| member.owes_sync, out);
            self.rebalance(out);
        }
    }

    /// Returns the rebalance timeout that runs, with the members that it would remove. `None` if it would remove none.
    pub(crate) fn awaited(&self) -> Option<(Timer, Vec<&ClassicMember>)> {
        let members = self.members.values();
        let (timer, awaited): (_, Vec<_>) = match self.phase {
            Phase::PreparingRebalance if self.delay.is_some() => return None,
            Phase::PreparingRebalance => (Timer::Join, members.filter(|member| member.joining.is_none()).collect()),
            _ => (Timer::Sync, members.filter(|member| member.owes_sync).collect()),
        };
        let is_removed = |member: &&ClassicMember| timer == Timer::Sync || member.client.instance.is_none();
        awaited.iter().any(is_removed).then_some((timer, awaited))
    }

    pub(super) fn extend_session(&self, id: &str, out: &mut Outbox<'_>) {
        if let Some(member) = self.members.get(id) {
            out.set(Timer::Session(id.into()), member.session);
        }
    }

    pub(super) fn start_sessions(&self, out: &mut Outbox<'_>) {
        for (id, member) in &self.members {
            out.set(Timer::Session(id.clone()), member.session);
        }
    }

    /// Refuses each `JoinGroup` and `SyncGroup` that waits.
    pub(super) fn refuse_all(&mut self, error: CoordinatorError, out: &mut Outbox<'_>) {
        for member in self.members.values_mut() {
            out.refuse(member.joining.take(), error);
            out.refuse(member.syncing.take(), error);
        }
    }

    pub(super) fn remove_all(&mut self, is_removed: impl Fn(&ClassicMember) -> bool, out: &mut Outbox<'_>) {
        let removed = self.members.iter().filter(|(_, member)| is_removed(member));
        for id in removed.map(|(id, _)| id.clone()).collect::<Vec<_>>() {
            self.remove(&id, out);
        }
    }

    fn remove(&mut self, id: &str, out: &mut Outbox<'_>) {
        out.cancel(Timer::Session(id.into()));
        if let Some(member) = self.members.remove(id) {
            out.refuse(member.joining, CoordinatorError::UnknownMemberId);
            out.refuse(member.syncing, CoordinatorError::UnknownMemberId);
        }
        if self.leader.as_deref() == Some(id) {
            self.leader = self.members.keys().next().cloned();
        }
    }

    /// Returns the id of the member with this `group.instance.id`.
    pub(super) fn static_member(&self, instance: &String) -> Option<&String> {
        let mut members = self.members.iter();
        let found = members.find(|(_, member)| member.client.instance.as_ref() == Some(instance));
        found.map(|(id, _)| id)
    }

    /// Kafka: `ClassicGroup.validateMember`.
    pub(super) fn validate(&self, id: &str, instance: Option<&String>) -> Handled {
        match instance.map(|instance| self.static_member(instance)) {
            Some(Some(current)) if current != id => Err(CoordinatorError::FencedInstanceId),
            Some(Some(_)) | None if self.members.contains_key(id) => Ok(()),
            Some(_) | None => Err(CoordinatorError::UnknownMemberId),
        }
    }

    pub(super) fn validate_generation(&self, sender: &Sender) -> Handled {
        self.validate(&sender.member, sender.instance.as_ref())?;
        if sender.generation == self.generation {
            Ok(())
        } else {
            Err(CoordinatorError::IllegalGeneration)
        }
    }

    /// Returns the group as a new coordinator loads it, with new assignments or with the current ones.
    pub(super) fn entry(&self, assignments: Option<&BTreeMap<String, Assignment>>) -> Entry {
        let mut stored = self.clone();
        stored.pending.clear();
        if !stored.members.is_empty() {
            stored.phase = Phase::Stable;
        }
        for (id, member) in &mut stored.members {
            (member.joining, member.syncing, member.is_new, member.owes_sync) = (None, None, false, false);
            // Kafka: `GroupMetadataValue` has one subscription for each member, that of the selected protocol.
            member
                .protocols
                .retain(|own| self.protocol.as_ref().is_none_or(|name| *name == own.name));
            if let Some(assignments) = assignments {
                member.assignment = assignments.get(id).cloned().unwrap_or_default();
            }
        }
        Entry::Group(Membership::Classic(stored))
    }
}
