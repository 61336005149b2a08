//! Follows the requests of producers and consumers. Their search for a leader has no counterpart, because a run names the broker.

use models::message::Msg;
use models::state::slots::Slot;
use models::terms::ids::{BrokerId, ClientId, Node, RecordId};
use models::terms::{Code, Lane};
use sim_core::{Arrival, Op};

use super::mapping::Mapping;
use super::{Bridge, Cause};
use crate::action::{Action, Api, Link};
use crate::clients::RETRIABLE;
use crate::cluster::{CallStage, PendingId};

/// A client, and the broker at the other end of its connection.
type Pair = (ClientId, BrokerId);

impl Mapping<'_, '_> {
    /// Sends each batch that the model has sent in this step.
    pub(super) fn send_batches(&mut self) {
        for effect in self.effects {
            if let (Slot::Queue(Node::Client(client), Node::Broker(id), _), Op::Push(Msg::Produce { records, .. })) =
                effect
            {
                self.send_batch((*client, *id), records[0]);
            }
        }
    }

    pub(super) fn deliver_from_client(&mut self, pair: Pair, request: &Msg, arrival: Arrival) {
        match request {
            Msg::Produce { partition, records, .. } => {
                let (client, id) = pair;
                // The client waits only for its last attempt. The earlier ones have outlived their connections.
                let is_last = arrival == Arrival::InOrder
                    && !has_batch(
                        self.after
                            .messages(Node::Client(client), Node::Broker(id), Lane::Client),
                        records[0],
                    );
                let stages = if is_last {
                    [CallStage::Request, CallStage::Late]
                } else {
                    [CallStage::Late, CallStage::Request]
                };
                let call = stages
                    .into_iter()
                    .find_map(|stage| self.find_batch(pair, records[0], stage));
                let Some(call) = call else { return };
                self.kafka.advance(call);
                if self.after.config().idempotent.contains(&client) {
                    self.memory.suspects.add(Cause::ProducerSequence, id, *partition);
                }
            }
            // A read changes nothing at the broker, so Kafka's consumer sends it only now.
            Msg::Read { .. } | Msg::AskEnd { .. } if arrival == Arrival::InOrder => {
                if let Some(call) = self.send(pair) {
                    self.kafka.advance(call);
                }
            }
            _ => {}
        }
    }

    pub(super) fn deliver_to_client(&mut self, (client, id): Pair, response: &Msg) {
        let is_awaited = self.before.awaited_by(client) == Some(id);
        let Some(call) = self.call_of(client).filter(|_| is_awaited) else {
            return;
        };
        let fits = match response {
            Msg::Produced { first, result, .. } => {
                self.memory.batches.get(&call) == Some(first) && self.ends_alike(call, result.err())
            }
            Msg::ReadAnswer { .. } | Msg::End { .. } => true,
            _ => false,
        };
        if fits && self.kafka.stage(call) == Some(CallStage::Response) {
            self.kafka.advance(call);
        }
    }

    pub(super) fn delay_batch(&mut self, pair: Pair, first: RecordId) {
        // An earlier attempt is late already.
        let in_flight = self
            .before
            .messages(Node::Client(pair.0), Node::Broker(pair.1), Lane::Client);
        if !has_batch(&in_flight[1..], first)
            && let Some(call) = self.find_batch(pair, first, CallStage::Request)
        {
            self.delay_attempt(call, first);
        }
    }

    pub(super) fn reset_client(&mut self, (client, id): Pair) {
        let call = self.call_of(client);
        if let Some(call) = call.filter(|call| {
            self.kafka
                .call(*call)
                .is_some_and(|own| own.link.to == Node::Broker(id))
        }) {
            self.kafka.reset(call);
        }
    }

    fn send_batch(&mut self, pair: Pair, first: RecordId) {
        let client = pair.0;
        self.time_out(client);
        // The model's producer also spends retries on requests for metadata, and accepts the response to an earlier attempt.
        while self.next_record(client).is_some_and(|next| next < first) && self.send(pair).is_some() {
            self.kafka.note(Bridge::Retries);
            self.time_out(client);
        }
        if self.next_record(client) == Some(first)
            && let Some(call) = self.send(pair)
        {
            self.memory.batches.insert(call, first);
        }
    }

    fn send(&mut self, (client, id): Pair) -> Option<PendingId> {
        self.time_out(client);
        self.kafka.take(&Action::Send(client, id)).then_some(())?;
        self.call_of(client)
    }

    /// Lets a client close the connection of its request, as after `request.timeout.ms`. A batch that the model has in flight stays so.
    fn time_out(&mut self, client: ClientId) {
        let Some(id) = self.call_of(client) else { return };
        let in_flight = self
            .kafka
            .call(id)
            .map(|call| self.before.messages(call.link.from, call.link.to, Lane::Client));
        if let Some(first) = self.memory.batches.get(&id).copied()
            && in_flight.is_some_and(|messages| has_batch(messages, first))
        {
            self.delay_attempt(id, first);
        }
        self.kafka.reset(id);
        self.kafka.advance(id);
    }

    fn delay_attempt(&mut self, call: PendingId, first: RecordId) {
        if let Some(copy) = self.kafka.delay(call) {
            self.memory.batches.insert(copy, first);
        }
    }

    /// Returns false if Kafka's response would end a batch that the model's producer may send again.
    fn ends_alike(&self, id: PendingId, error_of_model: Option<Code>) -> bool {
        let error = self.kafka.call(id).and_then(|call| call.response.error.as_deref());
        error_of_model.is_none() || error.is_some_and(|error| RETRIABLE.contains(&error))
    }

    /// Returns the call for which a client waits.
    fn call_of(&self, client: ClientId) -> Option<PendingId> {
        let mut calls = self.kafka.cluster().calls.iter();
        let found = calls.find(|(_, call)| call.link.from == Node::Client(client) && call.stage != CallStage::Late);
        found.map(|(id, _)| *id)
    }

    fn find_batch(&self, (client, id): Pair, first: RecordId, stage: CallStage) -> Option<PendingId> {
        let link = Link {
            from: Node::Client(client),
            to: Node::Broker(id),
            api: Api::Produce,
        };
        let mut calls = self.kafka.cluster().calls_of(link);
        let found = calls.find(|(id, call)| call.stage == stage && self.memory.batches.get(id) == Some(&first));
        found.map(|(id, _)| id)
    }

    fn next_record(&self, client: ClientId) -> Option<RecordId> {
        self.kafka.run().batch_of(client)?.first().copied()
    }
}

fn has_batch(messages: &[Msg], first: RecordId) -> bool {
    let mut messages = messages.iter();
    messages.any(|message| matches!(message, Msg::Produce { records, .. } if records[0] == first))
}
