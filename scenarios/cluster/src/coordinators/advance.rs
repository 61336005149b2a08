//! Lets the coordinators work: follows the roles of their replicas, delivers requests, and fires timers.

use std::collections::BTreeMap;

use models::World;
use models::config::TRANSACTION_STATE;
use models::coordinator::{group, txn};
use models::hosting::runtime::Runtime;
use models::state::coordinator::ClockedTimer;
use models::state::slots::Slot;
use sim_core::{Instant, Span};
use sim_formats::internal_topics::GROUP_OFFSETS;

use super::calls::{Call, ClientNotice, RequestNumber, Retries, Sender};
use super::context::CoordinatorContext;
use super::host::{CoordinatorHost, Effect};
use super::requests::{Completion, Progress, SendOrder};
use super::serve::SentMarker;
use super::shards::{Coordinators, MemberTimeout, Shard};
use crate::context::{Context, Core};
use crate::metadata::{is_deposed, partition_for};
use crate::state::{Place, coordinator_role, is_registering, life, serves};

impl Coordinators {
    /// Notes the slots that the last action may have changed. A process that ends loses its coordinators and its connections at once.
    pub(crate) fn on_step(&mut self, core: &Core<'_>) {
        let world = core.world();
        for place in &core.timed.scratch.written {
            match world.slots()[*place] {
                Slot::Life(id) if !life(world, id).is_up() => {
                    self.shards.retain(|(broker, _), _| *broker != id);
                    self.deposed.retain(|(broker, _)| *broker != id);
                    self.producer_ids.release(id);
                    self.requests.break_connections(core, id);
                    self.is_dirty = true;
                }
                Slot::Life(id) if is_registering(world, id) => {
                    self.requests.reset_connections(core, id);
                    self.is_dirty = true;
                }
                Slot::Life(_) | Slot::Image(_) | Slot::Links => self.is_dirty = true,
                Slot::Replica(_, partition) | Slot::Log(_, partition) => {
                    self.is_dirty |= self.homes.contains(&partition) || self.requests.concern(partition);
                }
                _ => {}
            }
        }
    }

    /// Returns false if [`Self::advance`] has nothing to do at this time.
    #[inline]
    pub(crate) fn has_work(&self, now: Instant) -> bool {
        let is_used = !self.homes.is_empty() || self.external.is_some();
        is_used && (self.is_dirty || self.next.is_some_and(|at| at <= now))
    }

    /// Follows the replicas, moves the requests on, and fires the timers that are due. Returns the results for clients, in order.
    #[must_use]
    pub(crate) fn advance(&mut self, context: &mut dyn CoordinatorContext<'_>) -> Vec<ClientNotice> {
        let mut notices = Vec::new();
        let now = context.now();
        while self.has_work(now) {
            self.is_dirty = false;
            self.follow_replicas(context, &mut notices);
            self.advance_requests(context, &mut notices);
            for place in self.serving_places(context.world()) {
                self.fire_timers(context, place);
            }
            // The clock of external clients is an input, so virtual time does not wait for its timers.
            let timers = self.deadlines(context.world()).filter(|_| self.external.is_none());
            self.next = timers.chain(self.requests.deadlines()).filter(|at| *at > now).min();
        }
        notices
    }

    /// Returns the deadlines of the timers of all coordinators that work.
    pub(crate) fn deadlines(&self, world: &World<'_>) -> impl Iterator<Item = Instant> {
        let shards = self.shards.iter().filter(|((id, _), _)| serves(world, *id));
        shards.flat_map(|(_, shard)| shard.deadlines.values().copied())
    }

    /// Sends a request to the broker that the metadata of its sender names.
    pub(crate) fn request_once(
        &mut self,
        context: &mut dyn Context<'_>,
        sender: Sender,
        (broker, partition): Place,
        call: Call,
    ) -> RequestNumber {
        let number = self.request(context.now(), sender, partition, call, Retries::Once);
        self.requests.transmit(context, number, broker);
        number
    }

    /// Makes up for the heartbeats of a time that was skipped.
    pub(crate) fn extend_sessions(&mut self, world: &World<'_>, skipped: Span) {
        for ((broker, _), shard) in &mut self.shards {
            if serves(world, *broker) && self.external.is_none() {
                shard.extend_sessions(skipped);
            }
        }
    }

    /// Gives the coordinator on a replica an input, and performs the effects.
    pub(super) fn coordinate<T>(
        &mut self,
        context: &mut dyn CoordinatorContext<'_>,
        place: Place,
        input: impl FnOnce(&mut Runtime<'_, CoordinatorHost<'_, '_>>) -> T,
    ) -> T {
        let mut state = self.shards.remove(&place).unwrap_or_default();
        let mut runtime = Runtime {
            state: &mut state,
            host: CoordinatorHost::new(self, context, place),
        };
        let result = input(&mut runtime);
        let effects = runtime.host.effects;
        let time = context.core().time_of_day();
        if let Some(logs) = &mut context.core_mut().logs {
            logs.on_coordinator(place, &state, time);
        }
        match state.epoch {
            Some(_) => drop(self.shards.insert(place, state)),
            None => drop(self.deposed.remove(&place)),
        }
        self.is_dirty |= !effects.is_empty();
        self.perform_effects(context, place, effects);
        result
    }

    fn perform_effects(&mut self, context: &mut dyn CoordinatorContext<'_>, place: Place, effects: Vec<Effect>) {
        for effect in effects {
            match effect {
                Effect::Append(record) => self.append_entries(context, place, record),
                Effect::Respond(request, reply) => self.requests.respond(context, request, reply),
                Effect::Mark(id, leader, marker) => {
                    let epoch = coordinator_role(context.world(), place).map_or(0, |role| role.epoch.signed());
                    self.request_once(context, Sender::Broker(place, id), leader, Call::Mark(marker, epoch));
                }
                Effect::TakeProducerId => drop(self.producer_ids.take(place.0)),
            }
        }
    }

    fn follow_replicas(&mut self, context: &mut dyn CoordinatorContext<'_>, notices: &mut Vec<ClientNotice>) {
        for home in self.homes.clone() {
            for id in context.world().config().placed(home).hosts.clone() {
                let place = (id, home);
                let was_loaded = self.shards.contains_key(&place);
                let runs = serves(context.world(), id) || is_registering(context.world(), id);
                if !runs || !was_loaded && coordinator_role(context.world(), place).is_none() {
                    continue;
                }
                if self.is_loading(context.world(), place) {
                    continue;
                }
                self.coordinate(context, place, |runtime| runtime.follow());
                if !was_loaded {
                    self.note_loaded(context, place, notices);
                }
                self.note_replicated(context, place);
            }
        }
    }

    /// Notes the groups and the transactional ids that a replica has taken over from another coordinator.
    fn note_loaded(
        &mut self,
        context: &mut dyn CoordinatorContext<'_>,
        (broker, home): Place,
        notices: &mut Vec<ClientNotice>,
    ) {
        let stored_here = |topic, all: &BTreeMap<String, bool>| -> Vec<String> {
            let names = all
                .keys()
                .filter(|name| partition_for(context.world(), topic, name) == Some(home));
            names.cloned().collect()
        };
        let groups = stored_here(GROUP_OFFSETS, &self.groups);
        let ids = stored_here(TRANSACTION_STATE, &self.ids);
        let text = format!("broker {broker} coordinates it now");
        for name in groups {
            if self.groups.insert(name.clone(), true) == Some(true) {
                context.note(format!("group {name}: {text}"));
                notices.push(ClientNotice::OffsetsInDoubt(name));
            }
        }
        for id in ids {
            if self.ids.insert(id.clone(), true) == Some(true) {
                context.note(format!("transactional.id={id}: {text}"));
            }
        }
    }

    fn fire_timers(&mut self, context: &mut dyn CoordinatorContext<'_>, place: Place) {
        let now = self.now(context.core());
        let is_due = |shard: &Shard| shard.deadlines.values().any(|at| *at <= now);
        while self.at(place).is_some_and(is_due) {
            self.is_dirty = true;
            let fired = self.coordinate(context, place, |runtime| runtime.fire(|_| true));
            if let Some(ClockedTimer::Group(name, timer)) = &fired {
                let timeout = match timer {
                    group::Timer::InitialDelay => continue,
                    group::Timer::Session(_) => MemberTimeout::Session,
                    _ => MemberTimeout::Rebalance,
                };
                self.last_timeouts.insert(name.clone(), (now, timeout));
            }
            if let Some(ClockedTimer::Transaction(id, timer)) = fired {
                let text = match timer {
                    _ if is_deposed(context.world(), place) => continue,
                    txn::Timer::Timeout => "its transaction has timed out",
                    txn::Timer::Expiry => "expired, because it was not used",
                };
                context.note(format!("transactional.id={id}: {text}"));
            }
        }
    }

    /// Moves each request on by one stage, if that is due.
    fn advance_requests(&mut self, context: &mut dyn CoordinatorContext<'_>, notices: &mut Vec<ClientNotice>) {
        for attempt in self.requests.take_late() {
            if let Some(arrival) = self.requests.advance_late(context.core(), attempt) {
                self.serve(context, arrival.place, arrival.id, arrival.call);
            }
        }
        let mut order = SendOrder::default();
        for number in self.requests.numbers() {
            match self.requests.advance(context, number, &mut order) {
                Some(Progress::Arrived(arrival)) => self.serve(context, arrival.place, arrival.id, arrival.call),
                Some(Progress::Completed(completion)) => self.complete(context, completion, notices),
                None => {}
            }
        }
    }

    /// Gives a sender the result of its request.
    fn complete(
        &mut self,
        context: &mut dyn CoordinatorContext<'_>,
        completion: Completion,
        notices: &mut Vec<ClientNotice>,
    ) {
        let Completion {
            number,
            sender,
            call,
            receiver,
            reply,
        } = completion;
        self.is_dirty = true;
        match (sender, call) {
            (Sender::Client(client), call) => {
                let call = Box::new(call);
                notices.push(ClientNotice::Response {
                    client,
                    number,
                    call,
                    reply,
                });
            }
            // A tool reads the state of the coordinator afterwards.
            (Sender::Tool, _) => {}
            (Sender::External, _) => self.requests.reply_to_external(number, reply),
            (Sender::Broker(from, transactional_id), Call::Mark(marker, coordinator_epoch)) => {
                let to = receiver.expect("a marker is sent at once");
                let sent = SentMarker {
                    from,
                    coordinator_epoch,
                    transactional_id,
                    to,
                    marker,
                };
                self.on_marker_response(context, &sent, &reply);
            }
            (Sender::Broker(place, _), Call::Verify(asked)) => {
                self.on_verification_response(context, place, &asked, reply)
            }
            (Sender::Broker(..), call) => unreachable!("a broker sends only markers and verifications, not {call:?}"),
        }
    }
}
