//! Follows the fetches of followers and their responses.
//!
//! A fetcher of Kafka has one request in flight, whereas the model's follower sends the first request of a leader epoch at once. So a
//! fetcher is brought to the position of a request only when the model delivers that request.

use models::fact::Fact;
use models::message::{Fetch, FetchResult, Fetched, Msg};
use models::state::replica::Role;
use models::state::slots::Slot;
use models::terms::Lane;
use models::terms::ids::{BrokerId, Node, Partition};
use sim_core::{Arrival, Op};

use super::known::{has_other_follower_ends, lacks_offset};
use super::mapping::{Mapping, ROUNDS_MAX};
use super::model::Model;
use super::{Bridge, Cause};
use crate::action::{Action, Link, Timer};
use crate::cluster::{Call, CallStage, FetchPosition, PendingId};

/// A follower, and the broker from which it fetches.
type Pair = (BrokerId, BrokerId);

impl Mapping<'_, '_> {
    pub(super) fn deliver_fetch(&mut self, pair: Pair, fetch: &Fetch, arrival: Arrival) {
        let position = position_of(fetch);
        let in_order = match arrival {
            Arrival::InOrder => self.send_fetch(pair, position),
            Arrival::Overdue => None,
        };
        let (follower, leader) = pair;
        self.memory.spares.remove(&(pair, fetch.partition));
        let log = self.before.log(leader, fetch.partition);
        if log.is_some_and(|log| lacks_offset(log, position.offset)) {
            self.memory.suspects.add(Cause::OffsetInGap, leader, fetch.partition);
        }
        match in_order.or_else(|| self.find_fetch(pair, position, CallStage::Late)) {
            Some(call) => {
                self.note_shared_fetch(pair, call);
                self.serve_fetch(pair, position, call);
            }
            None if self.before.leading(leader, fetch.partition) != self.after.leading(leader, fetch.partition) => {
                self.note_unsent_fetch((follower, leader), position);
            }
            // The leader has refused it, so it does not matter that Kafka's follower has not sent it.
            None => {}
        }
    }

    pub(super) fn deliver_fetched(&mut self, pair: Pair, response: &Fetched) {
        let position = position_of_response(response);
        let found = |stage| self.find_fetch(pair, position, stage);
        let Some(call) = found(CallStage::Response).or_else(|| found(CallStage::Closed)) else {
            return;
        };
        self.note_renewed_session(pair.0, response, call);
        self.note_outdated_range(pair, response);
        if let FetchResult::Records { batches, .. } = &response.result
            && batches.len() == usize::from(self.after.config().fetch_batches)
        {
            self.memory.suspects.add(Cause::FetchSize, pair.0, position.partition);
        }
        self.note_shared_fetch(pair, call);
        self.kafka.advance(call);
    }

    /// Ends the wait of each fetch to which the model's leader has responded, so that both responses have the same state.
    pub(super) fn complete_fetches(&mut self) {
        for effect in self.effects {
            if let (Slot::Queue(Node::Broker(leader), Node::Broker(follower), _), Op::Push(Msg::Fetched(response))) =
                effect
                && let Some(call) =
                    self.find_fetch((*follower, *leader), position_of_response(response), CallStage::Parked)
            {
                self.kafka.advance(call);
            }
        }
    }

    /// Lets a follower fetch again if the model has proposed it for the ISR while its fetch was waiting.
    pub(super) fn repeat_fetches_for_expansions(&mut self) {
        for (_, effect) in self.effects {
            if let Op::Record(Node::Broker(leader), Fact::IsrProposed { partition, isr }) = effect
                && let Some((follower, position)) = self.waiting_candidate(*leader, *partition, isr)
            {
                let spare = self.memory.spares.remove(&((follower, *leader), *partition));
                let spare = spare.filter(|call| {
                    self.kafka
                        .call(*call)
                        .is_some_and(|own| own.request.session.contains(&position))
                });
                match spare.or_else(|| self.send_fetch((follower, *leader), position)) {
                    Some(call) => {
                        self.kafka.note(Bridge::RepeatedFetch);
                        self.serve_fetch((follower, *leader), position, call);
                    }
                    None => self
                        .memory
                        .suspects
                        .add(Cause::ExpansionWithoutFetch, *leader, *partition),
                }
            }
        }
    }

    /// Leaves a copy of each waiting fetch of a follower outside the ISR in flight, if this step keeps the follower from repeating it.
    /// The model's leader can propose the follower for that fetch at any later time.
    pub(super) fn keep_spare_fetches(&mut self) {
        let config = self.before.config();
        for follower in config.broker_ids() {
            for partition in config.hosted(follower) {
                let Some((leader, position)) = self.waiting_outside_isr(follower, partition) else {
                    continue;
                };
                let key = ((follower, leader), partition);
                if self.memory.spares.contains_key(&key) || !self.changes_fetcher(follower, partition) {
                    continue;
                }
                let Some(copy) = self.delay_full_fetch(key.0, position) else {
                    continue;
                };
                self.kafka.note(Bridge::SpareFetch);
                self.memory.spares.insert(key, copy);
                self.memory.copies.insert(copy);
                // The model's leader can still respond to the waiting fetch.
                if let Some(call) = self.send_fetch(key.0, position) {
                    self.kafka.advance(call);
                }
            }
        }
    }

    /// Returns the leader at which a follower's fetch waits, with its position, unless the follower is in the ISR.
    fn waiting_outside_isr(&self, follower: BrokerId, partition: Partition) -> Option<(BrokerId, FetchPosition)> {
        let replica = self.kafka.cluster().replica(follower, partition)?;
        let leader = replica.leader?;
        let leading = self.before.leading(leader, partition)?;
        let position = FetchPosition {
            partition,
            offset: leading.peer(follower)?.parked?,
            epoch: self.before.replica(leader, partition)?.leader_epoch,
        };
        (!leading.isr.contains(&follower)).then_some((leader, position))
    }

    /// Returns true if the step ends a follower, or gives its fetches another leader epoch or broker epoch.
    fn changes_fetcher(&self, follower: BrokerId, partition: Partition) -> bool {
        let epochs = |model: Model<'_>| {
            let replica = model
                .replica(follower, partition)
                .filter(|own| own.role != Role::Offline);
            let registration = model.image(follower).broker(follower);
            (replica.map(|own| own.leader_epoch), registration.map(|own| own.epoch))
        };
        epochs(self.before) != epochs(self.after)
    }

    /// Sends the fetches that the model has in flight, before new metadata moves the follower to another leader epoch.
    pub(super) fn send_fetches_of_old_epoch(&mut self, follower: BrokerId) {
        let config = self.before.config();
        for partition in config.hosted(follower) {
            if self.before.replica(follower, partition) == self.after.replica(follower, partition) {
                continue;
            }
            for leader in config.broker_ids() {
                let in_flight =
                    self.before
                        .messages(Node::Broker(follower), Node::Broker(leader), Lane::Fetch(partition));
                if let Some(position) = positions_in(in_flight).next_back() {
                    self.send_fetch((follower, leader), position);
                }
            }
        }
    }

    pub(super) fn delay_fetch(&mut self, pair: Pair, fetch: &Fetch) {
        let position = position_of(fetch);
        // A fetcher that has moved to another leader epoch cannot send this fetch again.
        let replica = self.kafka.cluster().replica(pair.0, position.partition);
        if replica.is_some_and(|own| own.leader_epoch == position.epoch) {
            self.delay_full_fetch(pair, position);
        } else if let Some(call) = self.send_fetch(pair, position) {
            let copy = self.kafka.delay(call);
            self.memory.incremental.extend(copy);
        }
    }

    pub(super) fn reset_fetches(&mut self, pair: Pair, partition: Partition) {
        let calls = self.kafka.cluster().calls_of(link(pair));
        let calls = calls.filter(|(_, call)| position_in(call, partition).is_some());
        for call in calls.map(|(call, _)| call).collect::<Vec<_>>() {
            self.note_shared_fetch(pair, call);
            self.reset_fetch(pair, partition, call);
        }
    }

    /// Delivers a fetch. If the leader no longer has its session, the follower repeats it as a full fetch.
    ///
    /// That happens if the leader has restarted while the follower had a response in flight, so that it has seen no disconnect.
    fn serve_fetch(&mut self, pair: Pair, position: FetchPosition, call: PendingId) {
        let ((follower, leader), partition) = (pair, position.partition);
        self.kafka.advance(call);
        let is_refused = self.kafka.call(call).is_some_and(has_session_error);
        if is_refused {
            self.memory.disconnected.insert((follower, partition));
            self.kafka.advance(call);
            if let Some(full) = self.send_fetch(pair, position) {
                self.kafka.note(Bridge::NewSession);
                return self.kafka.advance(full);
            }
        }
        // A late request gets no response, so only the leader's state shows that it was refused.
        if (is_refused || self.memory.incremental.remove(&call))
            && has_other_follower_ends(self.after, self.kafka.cluster(), leader, partition)
        {
            self.memory.suspects.add(Cause::ClosedSession, leader, partition);
        }
    }

    /// Returns the new member of the model's proposal with the position of its waiting fetch, unless Kafka's leader has a proposal.
    fn waiting_candidate(
        &self,
        leader: BrokerId,
        partition: Partition,
        isr: &[BrokerId],
    ) -> Option<(BrokerId, FetchPosition)> {
        let replica = self.kafka.cluster().replica(leader, partition)?;
        replica.leadership.as_ref().filter(|own| own.proposal.is_empty())?;
        let leading = self.after.leading(leader, partition)?;
        let follower = *isr.iter().find(|id| !leading.isr.contains(id))?;
        let position = FetchPosition {
            partition,
            offset: leading.peer(follower)?.parked?,
            epoch: replica.leader_epoch,
        };
        Some((follower, position))
    }

    fn find_fetch(&self, pair: Pair, position: FetchPosition, stage: CallStage) -> Option<PendingId> {
        let calls = self.kafka.cluster().calls_of(link(pair));
        let mut calls = calls.filter(|(id, call)| call.stage == stage && !self.memory.copies.contains(id));
        calls
            .find(|(_, call)| call.request.session.contains(&position))
            .map(|(id, _)| id)
    }

    /// Lets a fetcher go on until a request with this position is in flight. Returns `None` if it cannot send one.
    fn send_fetch(&mut self, pair: Pair, position: FetchPosition) -> Option<PendingId> {
        let (follower, leader) = pair;
        for _ in 0..ROUNDS_MAX {
            if let Some(call) = self.find_fetch(pair, position, CallStage::Request) {
                return Some(call);
            }
            let replica = self.kafka.cluster().replica(follower, position.partition)?;
            if (replica.leader, replica.leader_epoch, replica.end) != (Some(leader), position.epoch, position.offset) {
                return None;
            }
            // After an error, a fetcher removes the partition from its session with a request that has none.
            let is_in_the_way =
                |call: &Call| call.request.session.is_empty() || position_in(call, position.partition).is_some();
            match self.kafka.awaited(link(pair), is_in_the_way) {
                Some((call, _)) => self.end_fetch(pair, call, position),
                None => self
                    .kafka
                    .take(&Action::Fire(follower, Timer::Backoff(leader)))
                    .then_some(())?,
            }
        }
        None
    }

    /// Takes one step towards the end of a call that keeps a fetcher from its next request, without a change of either replica.
    fn end_fetch(&mut self, pair: Pair, id: PendingId, next: FetchPosition) {
        let Some(call) = self.kafka.call(id) else { return };
        let (follower, leader) = (Node::Broker(pair.0), Node::Broker(pair.1));
        let Some(position) = position_in(call, next.partition) else {
            return self.kafka.advance(id);
        };
        let in_flight = self.before.messages(follower, leader, Lane::Fetch(next.partition));
        match call.stage {
            // The model is going to deliver this request, and to ignore its response.
            CallStage::Request if positions_in(in_flight).any(|own| own == position) => {
                self.kafka.note(Bridge::EarlierFetch);
                self.memory.disconnected.insert((pair.0, next.partition));
                self.kafka.delay(id);
            }
            CallStage::Request => self.reset_fetch(pair, next.partition, id),
            CallStage::Response if self.would_change_follower(pair.0, call, position) => {
                self.reset_fetch(pair, next.partition, id);
            }
            CallStage::Response => {
                self.kafka.note(Bridge::EarlierFetch);
                self.kafka.advance(id);
            }
            CallStage::Parked | CallStage::Closed | CallStage::Handled | CallStage::Late => self.kafka.advance(id),
        }
    }

    fn would_change_follower(&self, follower: BrokerId, call: &Call, position: FetchPosition) -> bool {
        let cluster = self.kafka.cluster();
        let Some(replica) = cluster.replica(follower, position.partition) else {
            return false;
        };
        let checks_epoch = self.after.config().rules(follower).fetched_epoch().is_on();
        if checks_epoch && position.epoch != replica.leader_epoch {
            return false;
        }
        // The event of a response lacks the log start offset, so that of the leader stands for it.
        let leader = replica.leader.and_then(|id| cluster.replica(id, position.partition));
        let has_higher_start = leader.is_some_and(|own| own.start > replica.start);
        call.response.partitions.iter().any(|fields| {
            let is_plain = fields.error.is_none() && fields.diverging_end.is_none() && fields.records.is_empty();
            !is_plain || has_higher_start || fields.high_watermark != Some(replica.high_watermark)
        })
    }

    /// Notes a response that only one of the two sessions omits, after a broken connection.
    fn note_renewed_session(&mut self, follower: BrokerId, response: &Fetched, call: PendingId) {
        let (FetchResult::Records { .. }, partition) = (&response.result, response.partition) else {
            return;
        };
        let role = self.after.replica(follower, partition).map(|own| &own.role);
        let is_omitted_by_model = matches!(role, Some(Role::Follower(own)) if own.session.ignored.is_some());
        let is_omitted_by_kafka = self.kafka.call(call).is_some_and(|own| {
            let mut partitions = own.response.partitions.iter();
            own.stage == CallStage::Response && partitions.all(|fields| fields.partition != partition)
        });
        if is_omitted_by_model != is_omitted_by_kafka && self.memory.disconnected.contains(&(follower, partition)) {
            self.memory.suspects.add(Cause::RenewedSession, follower, partition);
        }
        if !is_omitted_by_model {
            self.memory.disconnected.remove(&(follower, partition));
        }
    }

    /// Notes a response to a fetch out of range, if the leader no longer has that range or that leader epoch.
    fn note_outdated_range(&mut self, (follower, leader): Pair, response: &Fetched) {
        let (&FetchResult::OutOfRange { start, end }, partition) = (&response.result, response.partition) else {
            return;
        };
        let replica = self.kafka.cluster().replica(leader, partition);
        let now = replica.map(|own| (own.start, own.end, Some(own.leader_epoch)));
        if now != Some((start, end, response.epoch)) {
            self.memory.suspects.add(Cause::OutdatedRange, follower, partition);
        }
    }

    /// Breaks the connection of a fetch.
    fn reset_fetch(&mut self, (follower, _): Pair, partition: Partition, call: PendingId) {
        self.memory.disconnected.insert((follower, partition));
        self.kafka.reset(call);
    }

    /// Lets a fetch outlive its connection. Returns its copy.
    ///
    /// The next request closes the session, after which a leader refuses an incremental fetch. So the copy is a full fetch, which a
    /// fetcher sends after a disconnect.
    fn delay_full_fetch(&mut self, pair: Pair, position: FetchPosition) -> Option<PendingId> {
        let incremental = self.send_fetch(pair, position)?;
        self.reset_fetch(pair, position.partition, incremental);
        self.kafka.note(Bridge::FullFetch);
        let full = self.send_fetch(pair, position)?;
        self.kafka.delay(full)
    }

    fn note_unsent_fetch(&mut self, (follower, leader): Pair, position: FetchPosition) {
        // A fetcher that is at this position and sends nothing has stopped, which would be a new difference.
        let replica = self.kafka.cluster().replica(follower, position.partition);
        if replica.is_none_or(|own| own.leader_epoch != position.epoch) {
            self.memory
                .suspects
                .add(Cause::ImmediateFetch, leader, position.partition);
        }
    }

    fn note_shared_fetch(&mut self, (follower, leader): Pair, id: PendingId) {
        let session = self.kafka.call(id).map_or(&[][..], |call| &call.request.session);
        for position in session.iter().filter(|_| session.len() > 1) {
            self.memory
                .suspects
                .add(Cause::SharedFetch, follower, position.partition);
            self.memory.suspects.add(Cause::SharedFetch, leader, position.partition);
        }
    }
}

fn link((follower, leader): Pair) -> Link {
    Link::fetch(follower, leader)
}

fn has_session_error(call: &Call) -> bool {
    let error = call.response.error.as_deref();
    matches!(
        error,
        Some("FETCH_SESSION_ID_NOT_FOUND" | "INVALID_FETCH_SESSION_EPOCH")
    )
}

fn position_of(fetch: &Fetch) -> FetchPosition {
    FetchPosition {
        partition: fetch.partition,
        offset: fetch.from,
        epoch: fetch.epoch.unwrap_or_default(),
    }
}

fn position_of_response(response: &Fetched) -> FetchPosition {
    FetchPosition {
        partition: response.partition,
        offset: response.from,
        epoch: response.epoch.unwrap_or_default(),
    }
}

/// Returns the positions of the requests among the model's messages. Two brokers have one queue for requests and responses.
fn positions_in(messages: &[Msg]) -> impl DoubleEndedIterator<Item = FetchPosition> {
    messages.iter().filter_map(|message| match message {
        Msg::Fetch(fetch) => Some(position_of(fetch)),
        _ => None,
    })
}

fn position_in(call: &Call, partition: Partition) -> Option<FetchPosition> {
    let mut session = call.request.session.iter();
    session.find(|position| position.partition == partition).copied()
}
