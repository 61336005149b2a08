//! Runs the handlers of the groups of one partition of `__consumer_offsets`, and performs their effects.

use alloc::collections::BTreeMap;
use alloc::vec::Vec;

use sim_core::Span;

use super::{Host, Record, Runtime};
use crate::coordinator::group::{Context, Effect, Entry, Group, Input, Request, Timer};
use crate::coordinator::{CoordinatorError, RequestId};
use crate::state::coordinator::{ClockedTimer, HostedGroup};

/// `offsets.commit.timeout.ms`
const APPEND_TIMEOUT: Span = Span::from_s(5);

impl<H: Host> Runtime<'_, H> {
    /// Handles a request for a group. The host gets its response now, or with a later input.
    ///
    /// # Errors
    /// If the replica does not lead, or if the request needs an append and too few replicas are in sync. It has no effect then.
    pub fn ask_group(&mut self, name: &H::Group, id: RequestId, request: Request) -> Result<(), CoordinatorError> {
        self.state.epoch.ok_or(CoordinatorError::NotCoordinator)?;
        let waits_for_members = matches!(request, Request::Join(_) | Request::Sync(_));
        let input = Input::Request(id, request);
        if !self.accepts_writes() {
            let mut copy = self.state.groups.get(name).cloned().unwrap_or_default().group;
            let effects = in_context(&self.host, |context| copy.handle(input.clone(), context));
            if effects.iter().any(|effect| matches!(effect, Effect::Append(_))) {
                return Err(CoordinatorError::CoordinatorNotAvailable);
            }
        }
        if !waits_for_members {
            self.arm(ClockedTimer::Append(name.clone(), id), self.host.now() + APPEND_TIMEOUT);
        }
        self.to_group(name, input);
        Ok(())
    }

    /// Returns the groups that get the marker of a producer id, because they may have offsets of its transaction.
    pub fn groups_of_producer(&self, producer: i64) -> Vec<H::Group> {
        let is_concerned = |group: &Group| group.is_writing() || group.offsets.pending.contains_key(&producer);
        let concerned = self.state.groups.iter().filter(|(_, own)| is_concerned(&own.group));
        concerned.map(|(name, _)| name.clone()).collect()
    }

    /// Gives each group an input.
    pub fn to_all_groups(&mut self, input: &Input) {
        for name in self.state.groups.keys().cloned().collect::<Vec<_>>() {
            self.to_group(&name, input.clone());
        }
    }

    /// Gives a group an input, and performs the effects.
    pub fn to_group(&mut self, name: &H::Group, input: Input) {
        let group = &mut self.state.groups.entry(name.clone()).or_default().group;
        let effects = in_context(&self.host, |context| group.handle(input, context));
        self.perform_for_group(name, effects);
    }

    pub(in crate::hosting) fn load_groups(&mut self, stored: BTreeMap<H::Group, Vec<Entry>>) {
        for (name, entries) in stored {
            let (group, effects) = in_context(&self.host, |context| Group::load(&entries, context));
            self.state.groups.entry(name.clone()).or_default().group = group;
            self.perform_for_group(&name, effects);
        }
    }

    fn perform_for_group(&mut self, name: &H::Group, effects: Vec<Effect>) {
        for effect in effects {
            let own = self.state.groups.get_mut(name).expect("the group has had an input");
            match effect {
                Effect::Respond(id, response) => {
                    self.state.deadlines.remove(&ClockedTimer::Append(name.clone(), id));
                    self.host.respond_for_group(own, id, response);
                }
                Effect::SetTimer(timer, span) if H::HAS_CLOCK => {
                    self.arm(ClockedTimer::Group(name.clone(), timer), self.host.now() + span);
                }
                Effect::SetTimer(timer @ (Timer::InitialDelay | Timer::Session(_)), _) => {
                    own.timers.insert(timer);
                }
                Effect::SetTimer(
                    Timer::Join | Timer::Sync | Timer::Rebalance(_) | Timer::MemberJoin(_) | Timer::MemberSync(_),
                    _,
                ) => {}
                Effect::CancelTimer(timer) => {
                    own.timers.remove(&timer);
                    self.state.deadlines.remove(&ClockedTimer::Group(name.clone(), timer));
                }
                Effect::Append(entries) => self.append(Record::Group(name.clone(), entries)),
            }
        }
        // A slot keeps all groups of its configuration.
        if H::HAS_CLOCK && self.state.groups[name] == HostedGroup::default() {
            self.state.groups.remove(name);
        }
    }
}

pub(in crate::hosting) fn in_context<T>(host: &impl Host, handler: impl FnOnce(&Context<'_>) -> T) -> T {
    handler(&Context {
        config: &host.group_config(),
        now: host.now(),
        partition_count: &|topic| host.partition_count(topic),
    })
}
