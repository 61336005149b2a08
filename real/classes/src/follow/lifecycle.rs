//! Follows the life of a broker: its registration, its heartbeats, its metadata and its controlled shutdown.
//!
//! A response of the controller changes no compared value, so Kafka's lifecycle manager gets most of them at once.

use models::message::{Msg, RequestedState};
use models::metadata::BrokerState;
use models::state::broker::Stage as ModelStage;
use models::state::replica::{FetchState, Role};
use models::terms::Lane;
use models::terms::ids::{BrokerEpoch, BrokerId, Node};
use sim_core::Arrival;

use super::disks::offline_replicas;
use super::mapping::{Mapping, ROUNDS_MAX};
use super::{Bridge, Cause};
use crate::action::{Action, Api, Batches, Link, Timer};
use crate::cluster::{Call, CallStage, PendingId, Session, Stage};

impl Mapping<'_, '_> {
    pub(super) fn register(&mut self, id: BrokerId, epoch: BrokerEpoch, arrival: Arrival) {
        let known = self.before.registration(id);
        let is_accepted = self.after.registration(id).epoch != known.epoch;
        let overdue = self.take_overdue(id, arrival);
        if is_accepted && known.is_fenced() {
            self.kafka.bridge(Bridge::FencedSession, &Action::SessionEnds(id));
        }
        // Kafka would write the registration again, and the broker would need that record to be unfenced. So this one never arrives.
        if epoch == known.epoch {
            return;
        }
        if is_accepted {
            let is_reused = self
                .memory
                .registered
                .entry((id, epoch))
                .and_modify(|twice| *twice = true);
            is_reused.or_insert(false);
        }
        self.note_reused_epoch(id);
        if let Some(call) = overdue {
            self.kafka.advance(call);
        }
        let life = self.after.life(id);
        let must_repeat = arrival == Arrival::Overdue && is_accepted && life.is_up() && life.epoch == epoch;
        if must_repeat {
            self.kafka.note(Bridge::RepeatedRegistration);
        }
        if (arrival == Arrival::InOrder || must_repeat)
            && let Some(call) = self.send_registration(id)
        {
            self.kafka.advance(call);
            // The model's broker gets its epoch with its first metadata, so a successful response waits for that.
            if self.kafka.call(call).is_some_and(|own| own.response.error.is_some()) {
                self.kafka.advance(call);
            }
        }
    }

    pub(super) fn heartbeat(&mut self, id: BrokerId, wish: RequestedState, arrival: Arrival) {
        self.note_reused_epoch(id);
        let copy = match arrival {
            Arrival::InOrder => self.take_early_heartbeat(id, wish),
            Arrival::Overdue => self.take_overdue(id, arrival),
        };
        match copy {
            Some(call) => self.kafka.advance(call),
            None if arrival == Arrival::InOrder => self.exchange_heartbeat(id, wish),
            None => {}
        }
        if self.after.registration(id).is_fenced() {
            self.end_controlled_shutdown(id);
        }
        self.note_kept_shutdown(id);
    }

    /// Kafka names a failed directory in a heartbeat. The model has a message of its own, which also follows each registration.
    pub(super) fn report_failed_directories(&mut self, id: BrokerId) {
        let wish = match self.after.registration(id).state {
            BrokerState::ShuttingDown => RequestedState::ShutDown,
            BrokerState::Unfenced => RequestedState::Serve,
            BrokerState::Fenced | BrokerState::Controlling => return,
        };
        // The heartbeat in flight can be from before the failure.
        for _ in 0..2 {
            if offline_replicas(self.after, self.kafka.cluster(), id).is_gt() {
                self.exchange_heartbeat(id, wish);
            }
        }
    }

    /// Notes a heartbeat that unfences a broker whose registration has been in a controlled shutdown.
    fn note_kept_shutdown(&mut self, id: BrokerId) {
        let registration = self.after.registration(id);
        if registration.state == BrokerState::ShuttingDown {
            self.memory.shutdowns.insert((id, registration.epoch));
        }
        let is_unfenced = self.before.registration(id).is_fenced() && registration.state == BrokerState::Unfenced;
        if is_unfenced && self.is_shutting_down(id) && self.memory.shutdowns.contains(&(id, registration.epoch)) {
            self.memory.suspects.add_for_broker(Cause::KeptShutdown, id);
        }
    }

    /// Applies this number of the model's messages of metadata as one delta.
    pub(super) fn apply_metadata(&mut self, id: BrokerId, messages: usize) {
        let in_flight = self.memory.metadata.entry(id).or_default();
        let end = in_flight.drain(..messages.min(in_flight.len())).next_back();
        // The model's broker ignores metadata until it has a snapshot.
        let has_metadata = self.after.image(id).partitions().next().is_some();
        let Some(end) = end.filter(|_| has_metadata) else {
            return;
        };
        if !matches!(self.after.life(id).stage, ModelStage::Registering(_)) {
            let link = Link::to_controller(id, Api::BrokerRegistration);
            if let Some(call) = self.kafka.find(link, CallStage::Response, |_| true) {
                self.kafka.advance(call);
            }
        }
        self.send_fetches_of_old_epoch(id);
        if self.stops_fetcher(id) {
            self.stop_before_heartbeats(id);
        }
        let broker = self.kafka.cluster().broker(id);
        // All batches from before the start of the process count as one.
        let first = broker.backlog.max(broker.applied + 1);
        let batches = if end == self.kafka.cluster().batches {
            Batches::All
        } else {
            Batches::Next((end + 1).saturating_sub(first))
        };
        if end >= first {
            self.kafka.take(&Action::Metadata(id, batches));
        }
    }

    /// Notes the end of Kafka's metadata log for each message of metadata that the step has sent to a broker.
    pub(super) fn note_metadata(&mut self, id: BrokerId) {
        let in_flight = self.after.messages(Node::Controller, Node::Broker(id), Lane::Metadata);
        let ends = self.memory.metadata.entry(id).or_default();
        ends.resize(in_flight.len(), self.kafka.cluster().batches);
    }

    pub(super) fn stop(&mut self, id: BrokerId) {
        if !self.try_to_stop(id) {
            self.kafka.note(Bridge::LaterStop);
        }
    }

    /// Ends the process after its controlled shutdown.
    pub(super) fn exit(&mut self, id: BrokerId) {
        for _ in 0..ROUNDS_MAX {
            if self.kafka.take(&Action::Fire(id, Timer::Exit)) {
                return;
            }
            if self.kafka.cluster().broker(id).stage != Stage::Stopping {
                break;
            }
            self.exchange_heartbeat(id, RequestedState::ShutDown);
        }
        self.kafka.take(&Action::Kill(id));
    }

    /// Takes the steps of a broker that the model has taken earlier, or does not have.
    pub(super) fn catch_up_lifecycle(&mut self, id: BrokerId) {
        if !self.has_heartbeat_to_serve(id) {
            self.memory.early.remove(&id);
        }
        let broker = self.kafka.cluster().broker(id);
        // A late heartbeat has unfenced it, but only a response lets it accept connections.
        if broker.stage == Stage::Loaded && broker.is_active() && broker.session == Session::Live {
            self.kafka.note(Bridge::StartHeartbeats);
            self.exchange_heartbeat(id, RequestedState::Serve);
        }
        if self.after.life(id).stage == ModelStage::Stopping {
            self.try_to_stop(id);
            self.flush_repeated_heartbeat(id);
        }
    }

    /// Completes a heartbeat from before a controlled shutdown, which Kafka repeats after a disconnect. That has no effect as long as
    /// the broker is unfenced.
    fn flush_repeated_heartbeat(&mut self, id: BrokerId) {
        if !self.kafka.cluster().broker(id).is_active() || self.has_heartbeat_to_serve(id) {
            return;
        }
        let link = Link::to_controller(id, Api::BrokerHeartbeat);
        let is_earlier = |call: &Call| !call.request.wants_shutdown && !call.request.wants_fence;
        for _ in 0..ROUNDS_MAX {
            let Some((call, stage)) = self
                .kafka
                .awaited(link, is_earlier)
                .map(|(call, own)| (call, own.stage))
            else {
                return;
            };
            if stage == CallStage::Request {
                self.kafka.note(Bridge::RepeatedHeartbeat);
            }
            self.kafka.advance(call);
        }
    }

    /// Returns true if the model has a heartbeat in flight that asks to be unfenced.
    fn has_heartbeat_to_serve(&self, id: BrokerId) -> bool {
        self.heartbeats_to_serve(id) > 0
    }

    fn heartbeats_to_serve(&self, id: BrokerId) -> usize {
        let in_flight = self.after.messages(Node::Broker(id), Node::Controller, Lane::Control);
        let is_to_serve = |request: &&Msg| matches!(request, Msg::Heartbeat(_, RequestedState::Serve));
        in_flight.iter().filter(is_to_serve).count()
    }

    /// Returns true if the step stops a fetcher of the model, because its broker is in a controlled shutdown and outside the ISR.
    fn stops_fetcher(&self, id: BrokerId) -> bool {
        let is_stopped = |partition| {
            let replica = self.after.replica(id, partition);
            let is_idle = replica.is_some_and(
                |own| matches!(&own.role, Role::Follower(own) if own.leader.is_some() && own.fetch == FetchState::Idle),
            );
            is_idle && replica != self.before.replica(id, partition)
        };
        self.after.life(id).stage == ModelStage::Stopping && self.after.config().hosted(id).any(is_stopped)
    }

    /// Begins a controlled shutdown that has waited for earlier heartbeats, and leaves those in flight. Kafka has one request in
    /// flight, so all but the last outlive their connections.
    fn stop_before_heartbeats(&mut self, id: BrokerId) {
        if self.kafka.cluster().broker(id).stage != Stage::Serving {
            return;
        }
        for _ in 1..self.heartbeats_to_serve(id) {
            let call = self.send_heartbeat(id, RequestedState::Serve);
            let copy = call.and_then(|call| self.kafka.delay(call));
            self.memory.early.entry(id).or_default().extend(copy);
        }
        self.send_heartbeat(id, RequestedState::Serve);
        self.kafka.take(&Action::Stop(id));
    }

    /// Returns the copy of a heartbeat that a broker has sent before its controlled shutdown.
    fn take_early_heartbeat(&mut self, id: BrokerId, wish: RequestedState) -> Option<PendingId> {
        let copies = self.memory.early.get_mut(&id);
        copies.filter(|_| wish == RequestedState::Serve)?.pop_front()
    }

    pub(super) fn delay_control(&mut self, id: BrokerId, request: &Msg) {
        if let Msg::Heartbeat(_, wish) = request
            && let Some(copy) = self.take_early_heartbeat(id, *wish)
        {
            return self.memory.overdue.entry(id).or_default().push_back(Some(copy));
        }
        let call = match request {
            Msg::Heartbeat(_, wish) => self.send_heartbeat(id, *wish),
            _ => self.send_registration(id),
        };
        let copy = call.and_then(|call| self.kafka.delay(call));
        self.memory.overdue.entry(id).or_default().push_back(copy);
    }

    /// A heartbeat needs no reset, because Kafka's broker sends it only when the model delivers it.
    pub(super) fn reset_registration(&mut self, id: BrokerId) {
        let link = Link::to_controller(id, Api::BrokerRegistration);
        if let Some(call) = self.kafka.find(link, CallStage::Request, |_| true) {
            self.kafka.reset(call);
        }
    }

    /// Notes a request of a broker whose registration has an epoch for the second time.
    pub(super) fn note_reused_epoch(&mut self, id: BrokerId) {
        let epoch = self.after.registration(id).epoch;
        if self.memory.registered.get(&(id, epoch)) == Some(&true) {
            self.memory.suspects.add_for_broker(Cause::ReusedEpoch, id);
        }
    }

    fn take_overdue(&mut self, id: BrokerId, arrival: Arrival) -> Option<PendingId> {
        match arrival {
            Arrival::InOrder => None,
            Arrival::Overdue => self.memory.overdue.get_mut(&id)?.pop_front()?,
        }
    }

    /// Begins the controlled shutdown, unless the model has yet to deliver an earlier heartbeat. Returns true if it has begun now.
    fn try_to_stop(&mut self, id: BrokerId) -> bool {
        let is_serving = self.kafka.cluster().broker(id).stage == Stage::Serving;
        is_serving && !self.has_heartbeat_to_serve(id) && self.kafka.take(&Action::Stop(id))
    }

    /// Kafka's controller fences a stopping broker only when all others have read the records of its shutdown, or after its session.
    fn end_controlled_shutdown(&mut self, id: BrokerId) {
        if !self.is_shutting_down(id) {
            return;
        }
        let cluster = self.kafka.cluster();
        let others = cluster.brokers.iter();
        let others = others
            .filter(|(_, other)| other.stage == Stage::Serving && other.is_active() && other.session == Session::Live);
        for other in others.map(|(other, _)| *other).collect::<Vec<_>>() {
            self.exchange_heartbeat(other, RequestedState::Serve);
        }
        if self.kafka.cluster().broker(id).session == Session::Live {
            self.exchange_heartbeat(id, RequestedState::ShutDown);
        }
        if self.is_shutting_down(id) {
            self.kafka.bridge(Bridge::ShutdownTimeout, &Action::SessionEnds(id));
        } else {
            self.kafka.note(Bridge::ShutdownHeartbeats);
        }
    }

    fn is_shutting_down(&self, id: BrokerId) -> bool {
        let registration = self.kafka.cluster().broker(id).registration;
        matches!(registration, Some((_, BrokerState::ShuttingDown)))
    }

    /// Lets a broker go on until its registration is in flight. Returns `None` if the controller has accepted it already.
    fn send_registration(&mut self, id: BrokerId) -> Option<PendingId> {
        let link = Link::to_controller(id, Api::BrokerRegistration);
        for _ in 0..ROUNDS_MAX {
            match self.kafka.awaited(link, |_| true).map(|(call, own)| (call, own.stage)) {
                Some((call, CallStage::Request)) => return Some(call),
                Some((call, CallStage::Closed)) => self.kafka.advance(call),
                Some(_) => return None,
                None if self.kafka.cluster().broker(id).epoch.is_some() => return None,
                None => self.kafka.take(&Action::Fire(id, Timer::Heartbeat)).then_some(())?,
            }
        }
        None
    }

    fn exchange_heartbeat(&mut self, id: BrokerId, wish: RequestedState) {
        if let Some(call) = self.send_heartbeat(id, wish) {
            self.kafka.exchange(call);
        }
    }

    /// Lets a broker go on until a heartbeat with this wish is in flight.
    fn send_heartbeat(&mut self, id: BrokerId, wish: RequestedState) -> Option<PendingId> {
        let link = Link::to_controller(id, Api::BrokerHeartbeat);
        let wants_shutdown = wish == RequestedState::ShutDown;
        if wants_shutdown && self.kafka.cluster().broker(id).stage != Stage::Stopping {
            return None;
        }
        for _ in 0..ROUNDS_MAX {
            let Some((call, own)) = self.kafka.awaited(link, |_| true) else {
                self.kafka.take(&Action::Fire(id, Timer::Heartbeat)).then_some(())?;
                continue;
            };
            match (own.stage, own.request.wants_fence, own.request.wants_shutdown) {
                (CallStage::Request, true, _) => self.kafka.note(Bridge::StartHeartbeats),
                (CallStage::Request, false, false) if wants_shutdown => {
                    self.memory.suspects.add_for_broker(Cause::RepeatedHeartbeat, id);
                }
                (CallStage::Request, false, _) => return Some(call),
                _ => {}
            }
            self.kafka.advance(call);
        }
        None
    }
}
