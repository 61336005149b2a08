//! `JoinGroup` of the classic protocol, from the start of a rebalance to the next generation.
//!
//! Kafka: `GroupMetadataManager.classicGroupJoinToClassicGroup`.

use alloc::collections::BTreeMap;
use alloc::format;
use alloc::string::String;

use sim_core::Span;

use super::effect::{Handled, Outbox, Timer};
use super::message::{Assignment, Join, Joined, Response};
use super::state::{ClassicGroup, ClassicMember, InitialDelay, Phase};
use crate::coordinator::error::CoordinatorError;
use crate::coordinator::terms::RequestId;

/// The session of a member during its first `JoinGroup`. Kafka: `CLASSIC_GROUP_NEW_MEMBER_JOIN_TIMEOUT_MS`.
const NEW_MEMBER_SESSION: Span = Span::from_s(300);

impl Join {
    /// Returns true if the request only gets a member id (KIP-394).
    pub(super) fn needs_id(&self) -> bool {
        self.member.is_empty() && self.client.instance.is_none() && self.version >= 4
    }
}

impl ClassicGroup {
    pub(super) fn join(&mut self, request: RequestId, join: Join, out: &mut Outbox<'_>) -> Handled {
        if !self.supports(&join) {
            return Err(CoordinatorError::InconsistentGroupProtocol);
        }
        if join.member.is_empty() {
            self.join_without_id(request, join, out);
        } else if self.pending.remove(&join.member) {
            self.add(request, join.member.clone(), join, out);
        } else {
            self.validate(&join.member, join.client.instance.as_ref())?;
            self.rejoin(request, join, out);
        }
        Ok(())
    }

    /// Returns true if the new member has an assignor that all members have.
    fn supports(&self, join: &Join) -> bool {
        if self.phase == Phase::Empty {
            return !join.protocol_type.is_empty() && !join.protocols.is_empty();
        }
        self.protocol_type.as_ref() == Some(&join.protocol_type)
            && join.protocols.iter().any(|protocol| self.is_common(&protocol.name))
    }

    fn is_common(&self, protocol: &str) -> bool {
        self.members.values().all(|member| member.metadata(protocol).is_some())
    }

    /// Each member votes for its first assignor that all members have.
    ///
    /// Differs from Kafka: if the members' vote for an assignor is a tie, the first name wins. In Kafka, the order of a
    /// hash map decides.
    pub(super) fn select_protocol(&self) -> Option<String> {
        let mut votes: BTreeMap<&String, usize> = BTreeMap::new();
        for member in self.members.values() {
            let vote = member
                .protocols
                .iter()
                .find(|protocol| self.is_common(&protocol.name))?;
            *votes.entry(&vote.name).or_default() += 1;
        }
        let most = votes.into_iter().rev().max_by_key(|(_, count)| *count);
        most.map(|(name, _)| name.clone())
    }

    fn join_without_id(&mut self, request: RequestId, join: Join, out: &mut Outbox<'_>) {
        let instance = join.client.instance.as_ref();
        let id = format!("{}-{}", instance.unwrap_or(&join.client.id), join.uuid);
        if let Some(old) = instance.and_then(|instance| self.static_member(instance)).cloned() {
            self.replace(request, &old, id, join, out);
        } else if join.needs_id() {
            self.pending.insert(id.clone());
            out.set(Timer::Session(id.clone()), join.session);
            out.respond(request, Response::MemberIdRequired(id));
        } else {
            self.add(request, id, join, out);
        }
    }

    fn add(&mut self, request: RequestId, id: String, join: Join, out: &mut Outbox<'_>) {
        if let Some(delay) = &mut self.delay {
            delay.has_new_member = true;
        }
        if self.members.is_empty() {
            self.protocol_type = Some(join.protocol_type.clone());
        }
        self.leader.get_or_insert_with(|| id.clone());
        out.set(Timer::Session(id.clone()), NEW_MEMBER_SESSION);
        let member = self.members.entry(id).or_default();
        (member.is_new, member.client) = (true, join.client.clone());
        member.update(request, join, out);
        self.rebalance(out);
    }

    /// A member gets the current generation again, unless it is the leader of a stable group or its metadata has changed.
    fn rejoin(&mut self, request: RequestId, join: Join, out: &mut Outbox<'_>) {
        let is_leader = self.leader.as_ref() == Some(&join.member);
        let Some(member) = self.members.get_mut(&join.member) else {
            return;
        };
        let is_current = self.phase == Phase::CompletingRebalance || self.phase == Phase::Stable && !is_leader;
        if is_current && member.protocols == join.protocols {
            return out.respond(request, Response::Joined(self.joined(&join.member)));
        }
        member.update(request, join, out);
        self.rebalance(out);
    }

    /// A static member takes the place of its predecessor. A stable group needs no rebalance for it (KIP-345).
    fn replace(&mut self, request: RequestId, old: &str, id: String, join: Join, out: &mut Outbox<'_>) {
        let (version, old_leader) = (join.version, self.leader.clone());
        let mut member = self.members.remove(old).unwrap_or_default();
        out.refuse(member.joining.take(), CoordinatorError::FencedInstanceId);
        out.refuse(member.syncing.take(), CoordinatorError::FencedInstanceId);
        out.cancel(Timer::Session(old.into()));
        out.set(Timer::Session(id.clone()), member.session);
        if !out.context.config.release.keeps_first_client {
            member.client = join.client.clone();
        }
        member.update(request, join, out);
        member.owes_sync = false;
        self.members.insert(id.clone(), member);
        if old_leader.as_deref() == Some(old) {
            self.leader = Some(id.clone());
        }
        if self.phase == Phase::CompletingRebalance && !out.context.config.safeguards.static_rebalance {
            self.members.entry(id.clone()).or_default().joining = None;
            let mut joined = self.joined(&id);
            (joined.leader, joined.members) = (old_leader.unwrap_or_default(), BTreeMap::new());
            return out.respond(request, Response::Joined(joined));
        }
        if self.phase != Phase::Stable || self.select_protocol() != self.protocol {
            return self.rebalance(out);
        }
        self.members.entry(id.clone()).or_default().joining = None;
        let mut joined = self.joined(&id);
        if version >= 9 {
            joined.skip_assignment = joined.leader == id;
        } else {
            // The id of the old leader keeps an older client from computing an assignment.
            joined.leader = old_leader.unwrap_or_default();
            joined.members.clear();
        }
        out.append([self.entry(None)].into(), None);
        out.respond_when_replicated(request, Response::Joined(joined));
    }

    /// Starts a rebalance, or completes the running one if all members have joined.
    pub(super) fn rebalance(&mut self, out: &mut Outbox<'_>) {
        let before = self.phase;
        if before == Phase::CompletingRebalance {
            for (id, member) in &mut self.members {
                member.assignment = Assignment::default();
                if member.syncing.is_some() {
                    out.refuse(member.syncing.take(), CoordinatorError::RebalanceInProgress);
                    out.set(Timer::Session(id.clone()), member.session);
                }
            }
        }
        if before != Phase::PreparingRebalance {
            self.members.values_mut().for_each(|member| member.owes_sync = false);
            out.cancel(Timer::Sync);
        }
        self.phase = Phase::PreparingRebalance;
        if before == Phase::Empty {
            let current = out.context.config.initial_delay;
            self.emptied = None;
            self.delay = Some(InitialDelay {
                current,
                left: self.rebalance_timeout().saturating_sub(current),
                has_new_member: false,
            });
            out.set(Timer::InitialDelay, current);
        } else if self.delay.is_none() && self.have_all_joined() {
            self.complete_join(out);
        } else if before != Phase::PreparingRebalance {
            out.set(Timer::Join, self.rebalance_timeout());
        }
    }

    pub(super) fn have_all_joined(&self) -> bool {
        self.pending.is_empty() && self.members.values().all(|member| member.joining.is_some())
    }

    fn rebalance_timeout(&self) -> Span {
        let timeouts = self.members.values().map(|member| member.rebalance);
        timeouts.max().unwrap_or_default()
    }

    /// Waits again if a member has joined during the delay, up to the rebalance timeout (KIP-134).
    pub(super) fn end_initial_delay(&mut self, out: &mut Outbox<'_>) {
        match &mut self.delay {
            Some(delay) if delay.has_new_member && delay.left > Span::default() => {
                *delay = InitialDelay {
                    current: out.context.config.initial_delay.min(delay.left),
                    left: delay.left.saturating_sub(delay.current),
                    has_new_member: false,
                };
                out.set(Timer::InitialDelay, delay.current);
            }
            Some(_) => self.complete_join(out),
            None => {}
        }
    }

    /// Removes the dynamic members that have not joined, and starts the next generation.
    pub(super) fn complete_join(&mut self, out: &mut Outbox<'_>) {
        if self.phase != Phase::PreparingRebalance {
            return;
        }
        let timer = self.delay.take().map_or(Timer::Join, |_| Timer::InitialDelay);
        out.cancel(timer);
        self.remove_all(
            |member| member.joining.is_none() && member.client.instance.is_none(),
            out,
        );
        let has_joined = |id: &&String| self.members.get(*id).is_some_and(|member| member.joining.is_some());
        match self.leader.iter().chain(self.members.keys()).find(has_joined).cloned() {
            Some(leader) => self.leader = Some(leader),
            // Only absent static members are left. Their sessions end the wait.
            None if !self.members.is_empty() => return out.set(Timer::Join, self.rebalance_timeout()),
            None => {}
        }
        self.generation += 1;
        self.protocol = self.select_protocol();
        if self.members.is_empty() {
            (self.phase, self.emptied) = (Phase::Empty, Some(out.context.now));
            return out.append([self.entry(None)].into(), None);
        }
        self.phase = Phase::CompletingRebalance;
        for (id, member) in &self.members {
            if let Some(request) = member.joining {
                out.respond(request, Response::Joined(self.joined(id)));
            }
        }
        self.start_sessions(out);
        for (id, member) in &mut self.members {
            if member.is_new && !out.context.config.safeguards.new_member_session {
                out.cancel(Timer::Session(id.clone()));
            }
            (member.joining, member.is_new, member.owes_sync) = (None, false, true);
        }
        out.set(Timer::Sync, self.rebalance_timeout());
    }

    /// Returns the response to a member for the current generation.
    fn joined(&self, id: &str) -> Joined {
        let protocol = self.protocol.clone().unwrap_or_default();
        let leader = self.leader.clone().unwrap_or_default();
        let members = self.members.iter().filter(|_| leader == id).map(|(id, member)| {
            let metadata = member.metadata(&protocol).cloned().unwrap_or_default();
            (id.clone(), (member.client.instance.clone(), metadata))
        });
        Joined {
            member: id.into(),
            generation: self.generation,
            protocol_type: self.protocol_type.clone().unwrap_or_default(),
            members: members.collect(),
            protocol,
            leader,
            skip_assignment: false,
        }
    }
}

impl ClassicMember {
    /// Takes the settings of a `JoinGroup`, which then waits. The successor of a static member keeps its `client.id`.
    fn update(&mut self, request: RequestId, join: Join, out: &mut Outbox<'_>) {
        // Differs from Kafka: a waiting `JoinGroup` request gets an error when its member sends another one. Kafka
        // never responds to the replaced request.
        out.refuse(self.joining.replace(request), CoordinatorError::RebalanceInProgress);
        (self.session, self.rebalance) = (join.session, join.rebalance);
        self.protocols = join.protocols;
    }
}
