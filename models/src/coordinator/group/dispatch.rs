//! Passes each input of a group to its handler, and loads a group from its log.

use alloc::vec::Vec;
use core::mem;

use super::effect::{Context, Effect, Handled, Input, Outbox, Timer};
use super::message::{ConsumerHeartbeat, Join, Request, Response};
use super::state::{ClassicGroup, ConsumerGroup, Deferred, Entry, Group, Membership, Offsets, Phase};
use crate::coordinator::error::CoordinatorError;
use crate::coordinator::terms::RequestId;

impl Group {
    /// Returns the group that a new coordinator reads from its log, and the timers of its members.
    ///
    /// Kafka: `CoordinatorLoaderImpl`, `GroupMetadataManager.onLoaded`.
    pub fn load<'e>(entries: impl IntoIterator<Item = &'e Entry>, context: &Context<'_>) -> (Self, Vec<Effect>) {
        let mut group = Self::default();
        let mut stored = None;
        for entry in entries {
            match entry {
                Entry::Group(membership) => stored = Some(membership),
                Entry::Offset(..) | Entry::PendingOffset(..) | Entry::Marker(..) => group.offsets.replay(entry),
            }
        }
        group.offsets.mark_loaded(context.config);
        group.membership = stored.cloned().unwrap_or_default();
        if group.membership == Membership::Absent && !group.offsets.is_empty() {
            group.membership = Membership::Classic(ClassicGroup::default());
        }
        let mut out = Outbox::new(context, &mut group.writes);
        match &group.membership {
            Membership::Absent => {}
            Membership::Classic(classic) => classic.start_sessions(&mut out),
            Membership::Consumer(consumer) => consumer.start_timers(&mut out),
        }
        let effects = out.effects;
        (group, effects)
    }

    /// Handles an input, and returns its effects in order.
    pub fn handle(&mut self, input: Input, context: &Context<'_>) -> Vec<Effect> {
        let mut writes = mem::take(&mut self.writes);
        let mut out = Outbox::new(context, &mut writes);
        match input {
            Input::Request(id, request) => {
                if let Err(error) = self.request(id, request, &mut out) {
                    out.respond(id, Response::Refused(error));
                }
            }
            Input::Fired(timer) => self.fired(&timer, &mut out),
            Input::Appended => self.appended(&mut out),
            Input::RetentionChecked => self.expire(&mut out),
            Input::TopicDeleted(topic) => self.delete_topic(&topic, &mut out),
            Input::Resigned => self.resign(&mut out),
        }
        let effects = out.effects;
        self.writes = writes;
        effects
    }

    /// Returns true if an append is not replicated yet.
    pub fn is_writing(&self) -> bool {
        !self.writes.is_empty()
    }

    fn request(&mut self, id: RequestId, request: Request, out: &mut Outbox<'_>) -> Handled {
        use Membership::{Absent, Classic, Consumer};
        match (request, &mut self.membership) {
            (Request::Join(join), _) => self.join(id, join, out),
            (Request::Sync(_) | Request::Heartbeat(_) | Request::Leave(_), Absent) => {
                Err(CoordinatorError::UnknownMemberId)
            }
            (Request::Sync(sync), Classic(group)) => group.sync(id, sync, out),
            (Request::Sync(sync), Consumer(group)) => group.classic_sync(id, &sync, out),
            (Request::Heartbeat(sender), Classic(group)) => group.heartbeat(id, &sender, out),
            (Request::Heartbeat(sender), Consumer(group)) => group.classic_heartbeat(id, &sender, out),
            (Request::Leave(sender), Classic(group)) => group.leave(id, &sender, out),
            (Request::Leave(sender), Consumer(group)) => {
                let member = group.leaving(&sender)?;
                self.fence(&member, out);
                out.respond_when_replicated(id, Response::Done);
                Ok(())
            }
            (Request::ConsumerHeartbeat(heartbeat), _) => self.consumer_heartbeat(id, heartbeat, out),
            (Request::Commit(commit), _) => self.commit(id, commit, out),
            (
                Request::Fetch {
                    partitions,
                    require_stable,
                },
                _,
            ) => {
                let is_deleted = self.membership == Absent && out.writes.is_empty();
                match out.writes.back_mut().filter(|_| require_stable) {
                    Some(write) => write.deferred.push(Deferred::Fetch(id, partitions)),
                    None if is_deleted => {
                        out.respond(id, Offsets::default().fetch(partitions, require_stable));
                    }
                    None => out.respond(id, self.offsets.fetch(partitions, require_stable)),
                }
                Ok(())
            }
            (Request::DeleteOffsets(partitions), _) => self.delete_offsets(id, partitions, out),
            (Request::Delete, _) => self.delete(id, out),
            (Request::EndTransaction(producer, outcome), _) => {
                let respond = Deferred::Respond(id, Response::Done);
                out.append([Entry::Marker(producer, outcome)].into(), Some(respond));
                Ok(())
            }
        }
    }

    /// Kafka: `GroupMetadataManager.classicGroupJoin`. An empty consumer group becomes a new classic group.
    fn join(&mut self, id: RequestId, join: Join, out: &mut Outbox<'_>) -> Handled {
        let config = out.context.config;
        if !(config.session_min..=config.session_max).contains(&join.session) {
            return Err(CoordinatorError::InvalidSessionTimeout);
        }
        match &mut self.membership {
            Membership::Classic(group) => group.join(id, join, out),
            Membership::Consumer(group) if !group.members.is_empty() => self.join_consumer_group(id, join, out),
            Membership::Absent | Membership::Consumer(_) if !join.member.is_empty() => {
                Err(CoordinatorError::UnknownMemberId)
            }
            Membership::Absent | Membership::Consumer(_) => {
                let mut group = ClassicGroup::default();
                group.join(id, join, out)?;
                if config.release.stores_new_groups {
                    out.append([ClassicGroup::default().entry(None)].into(), None);
                }
                self.membership = Membership::Classic(group);
                Ok(())
            }
        }
    }

    /// Kafka: `GroupMetadataManager.getOrMaybeCreateConsumerGroup`. An empty classic group becomes a new consumer group.
    fn consumer_heartbeat(&mut self, id: RequestId, heartbeat: ConsumerHeartbeat, out: &mut Outbox<'_>) -> Handled {
        heartbeat.validate()?;
        let first_epoch = i32::from(out.context.config.release.follows_target_epoch);
        let mut group = match &mut self.membership {
            Membership::Consumer(_) if heartbeat.epoch < 0 => return self.consumer_leave(id, heartbeat, out),
            Membership::Consumer(group) => return group.heartbeat(id, heartbeat, out),
            Membership::Absent | Membership::Classic(_) if heartbeat.epoch != 0 => {
                return Err(CoordinatorError::GroupIdNotFound);
            }
            Membership::Classic(classic) if classic.phase != Phase::Empty => classic.upgrade(out)?,
            Membership::Absent | Membership::Classic(_) => ConsumerGroup {
                epoch: first_epoch,
                target_epoch: first_epoch,
                ..ConsumerGroup::default()
            },
        };
        let handled = group.heartbeat(id, heartbeat, out);
        self.membership = Membership::Consumer(group);
        handled
    }

    fn fired(&mut self, timer: &Timer, out: &mut Outbox<'_>) {
        match (&mut self.membership, timer) {
            (Membership::Classic(group), Timer::InitialDelay) => group.end_initial_delay(out),
            (Membership::Classic(group), Timer::Join) => group.complete_join(out),
            (Membership::Classic(group), Timer::Sync) => group.expire_sync(out),
            (Membership::Classic(group), Timer::Session(member)) => group.expire_session(member, out),
            (
                Membership::Consumer(_),
                Timer::Session(member)
                | Timer::Rebalance(member)
                | Timer::MemberJoin(member)
                | Timer::MemberSync(member),
            ) => self.fence(member, out),
            // The group has changed its type since the timer was set.
            (Membership::Absent, _)
            | (Membership::Classic(_), Timer::Rebalance(_) | Timer::MemberJoin(_) | Timer::MemberSync(_))
            | (Membership::Consumer(_), Timer::InitialDelay | Timer::Join | Timer::Sync) => {}
        }
    }

    fn appended(&mut self, out: &mut Outbox<'_>) {
        let Some(write) = out.writes.pop_front() else { return };
        write.offsets.iter().for_each(|entry| self.offsets.replay(entry));
        for deferred in write.deferred {
            match deferred {
                Deferred::Respond(id, response) => out.respond(id, response),
                Deferred::Fetch(id, partitions) => out.respond(id, self.offsets.fetch(partitions, true)),
                Deferred::Assign(generation, assignments) => {
                    if let Membership::Classic(group) = &mut self.membership {
                        group.assign(generation, assignments, out);
                    }
                }
            }
        }
    }

    /// Refuses all requests that wait. Kafka: `GroupMetadataManager.onUnloaded`.
    fn resign(&mut self, out: &mut Outbox<'_>) {
        for deferred in mem::take(out.writes).into_iter().flat_map(|write| write.deferred) {
            match deferred {
                Deferred::Respond(id, _) | Deferred::Fetch(id, _) => {
                    out.refuse(Some(id), CoordinatorError::NotCoordinator);
                }
                Deferred::Assign(..) => {}
            }
        }
        if let Membership::Classic(group) = &mut self.membership {
            group.refuse_all(CoordinatorError::NotCoordinator, out);
        }
    }
}
