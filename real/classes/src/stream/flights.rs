//! Follows the calls of Kafka's classes as the messages of a stream. Those of the model are in queues, which a JVM does not have.

use std::collections::{BTreeMap, BTreeSet};

use models::config::{ClientKind, Config};
use models::terms::ids::{BrokerId, ClientId, Node, Offset, Partition, RecordId};
use models::terms::{Acks, Lane};
use sim_explain::stream::{Cause, Fact, Field, Message, MessageId, Party, Step};

use crate::action::{Action, Api, Link};
use crate::cluster::{Call, CallStage, Cluster, PendingId};
use crate::observed::ObservedStep;

/// The messages in flight that are about one partition, or about none.
pub(super) struct Flights<'r> {
    config: &'r Config,
    partition: Partition,
    name: String,
    /// The number of messages so far.
    sent: u32,
    flights: BTreeMap<Flight, MessageId>,
    offered: BTreeSet<RecordId>,
}

/// A message in flight.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Flight {
    Request(PendingId),
    Response(PendingId),
    /// A decision that a broker has once it has applied this number of batches.
    Metadata(BrokerId, u32),
}

impl<'r> Flights<'r> {
    pub(super) fn new(config: &'r Config, partition: Partition) -> Self {
        Self {
            config,
            partition,
            name: config.partition_name(partition),
            sent: 0,
            flights: BTreeMap::new(),
            offered: BTreeSet::new(),
        }
    }

    /// Adds the messages that a step delivers, drops and sends, and what they mean to a producer.
    pub(super) fn follow(&mut self, step: ObservedStep<'_>, recorded: &mut Step) {
        (recorded.also_delivered, recorded.dropped) = self.end_flights(step);
        if !recorded.also_delivered.is_empty() {
            recorded.cause = Cause::Delivered(recorded.also_delivered.remove(0));
        }
        recorded.sent = self.send(step);
        recorded.facts.splice(..0, self.of_producer(step));
    }

    fn party(&self, node: Node) -> Party {
        match node {
            Node::Broker(id) => Party::Broker(id),
            Node::Client(id) => Party::Client(self.config.clients[usize::from(id.0)].name.clone()),
            _ => Party::Controller,
        }
    }

    fn acks(&self, client: ClientId) -> Acks {
        match &self.config.clients[usize::from(client.0)].kind {
            ClientKind::Producer(producer) => producer.acks,
            ClientKind::Consumer(_) => Acks::None,
        }
    }

    /// Returns the messages that a step delivers, and those that it drops.
    fn end_flights(&mut self, step: ObservedStep<'_>) -> (Vec<MessageId>, Vec<MessageId>) {
        let arrives = matches!(
            step.action,
            Action::Request(_) | Action::LateRequest(_) | Action::Response(_)
        );
        let arrived = step.call().filter(|_| arrives).map(|(id, _)| id);
        let stage = |id: &PendingId| step.after.calls.get(id).map(|call| call.stage);
        let (mut delivered, mut dropped) = (Vec::new(), Vec::new());
        self.flights.retain(|flight, message| {
            let has_arrived = match flight {
                Flight::Request(id) if matches!(stage(id), Some(CallStage::Request | CallStage::Late)) => return true,
                Flight::Response(id) if stage(id) == Some(CallStage::Response) => return true,
                Flight::Request(id) | Flight::Response(id) => arrived == Some(*id),
                Flight::Metadata(id, _) if !step.after.broker(*id).is_up() => false,
                Flight::Metadata(id, batches) if step.after.broker(*id).applied < *batches => return true,
                Flight::Metadata(..) => true,
            };
            if has_arrived { &mut delivered } else { &mut dropped }.push(*message);
            false
        });
        (delivered, dropped)
    }

    fn send(&mut self, step: ObservedStep<'_>) -> Vec<Message> {
        let requests = step.requests().map(|(id, call)| (Flight::Request(id), call));
        let responses = step.responses().map(|(id, call)| (Flight::Response(id), call));
        let calls = requests.chain(responses);
        let mut sent: Vec<_> = calls
            .filter_map(|(flight, call)| Some((flight, self.of_call(step, call)?)))
            .collect();
        if step.before.partitions[&self.partition] != step.after.partitions[&self.partition] {
            let running = step.after.brokers.iter().filter(|(_, broker)| broker.is_up());
            sent.extend(running.map(|(id, _)| {
                (
                    Flight::Metadata(*id, step.after.batches),
                    self.of_decision(step.after, *id),
                )
            }));
        }
        let numbered = sent.into_iter().map(|(flight, message)| {
            let id = MessageId(self.sent);
            self.sent += 1;
            self.flights.insert(flight, id);
            Message { id, ..message }
        });
        numbered.collect()
    }

    fn message(&self, api: &str, connection: (Node, Node, Lane)) -> Message {
        Message {
            id: MessageId::default(),
            from: self.party(connection.0),
            to: self.party(connection.1),
            partition: (connection.2 != Lane::Control).then(|| self.name.clone()),
            api: api.to_owned(),
            response: false,
            fields: Vec::new(),
            records: Vec::new(),
            is_background: false,
            connection,
        }
    }

    fn of_decision(&self, cluster: &Cluster, to: BrokerId) -> Message {
        let state = &cluster.partitions[&self.partition];
        let leader = state
            .leader
            .map_or_else(|| Field::Text("none".to_owned()), |id| Field::Number(id.0));
        Message {
            fields: vec![
                ("leader", leader),
                ("epoch", Field::Number(state.leader_epoch.0)),
                ("isr", Field::Brokers(state.isr.to_vec())),
            ],
            ..self.message(
                "PartitionChangeRecord",
                (Node::Controller, Node::Broker(to), Lane::Metadata),
            )
        }
    }

    /// Returns `None` for a message that is only about other partitions.
    fn of_call(&self, step: ObservedStep<'_>, call: &Call) -> Option<Message> {
        let (link, is_response) = (call.link, call.stage == CallStage::Response);
        let (content, from, to) = if is_response {
            (&call.response, link.to, link.from)
        } else {
            (&call.request, link.from, link.to)
        };
        let part = content.partitions.iter().find(|part| part.partition == self.partition);
        let is_of_other_client = matches!(link.from, Node::Client(id) if self.config.target(id) != self.partition);
        if is_of_other_client || part.is_none() && !content.partitions.is_empty() {
            return None;
        }
        let mut message = self.message(link.api.name(), (from, to, lane(link, self.partition)));
        message.response = is_response;
        // A fetch session omits a partition for which nothing has changed.
        let is_empty_fetch = link.api == Api::Fetch && part.is_none();
        message.is_background = is_empty_fetch || link.api == Api::BrokerHeartbeat && !content.wants_shutdown;
        let offset = |name, offset: Option<Offset>| offset.map(|offset| (name, Field::Number(offset.0)));
        let fields = &mut message.fields;
        if let Some(error) = content.error.as_ref().or(part.and_then(|part| part.error.as_ref())) {
            fields.push(("error", Field::Text(error.clone())));
        } else if let Some(part) = part {
            fields.extend(offset("offset", part.offset));
            fields.extend(offset("end_offset", part.diverging_end));
            fields.extend(offset("high_watermark", part.high_watermark));
            fields.extend((!part.isr.is_empty()).then(|| ("isr", Field::Brokers(part.isr.to_vec()))));
            message.records.extend(
                part.records
                    .iter()
                    .map(|stored| (stored.record.to_string(), Some(stored.epoch))),
            );
        }
        fields.extend(offset("offset", content.offset));
        fields.extend(
            content
                .wants_shutdown
                .then(|| ("wantShutDown", Field::Text("true".to_owned()))),
        );
        if let (Node::Client(client), Api::Produce, false) = (link.from, link.api, is_response) {
            fields.push(("acks", Field::Text(self.acks(client).text().to_owned())));
            message
                .records
                .extend(step.records().iter().map(|record| (record.to_string(), None)));
        }
        Some(message)
    }

    /// Reports the first attempt of a batch, and its end without an acknowledgement. The first record stands for its batch.
    fn of_producer(&mut self, step: ObservedStep<'_>) -> Option<Fact> {
        let client = match step.action {
            Action::Send(client, _)
            | Action::Response(Link {
                from: Node::Client(client),
                ..
            }) => *client,
            _ => return None,
        };
        let first = *step
            .records()
            .first()
            .filter(|_| self.config.target(client) == self.partition)?;
        let record = first.to_string();
        let Some((_, call)) = step.call() else {
            let (partition, acks) = (self.name.clone(), self.acks(client).text());
            return self.offered.insert(first).then_some(Fact::Offered {
                partition,
                record,
                acks,
            });
        };
        let is_over = step.run.batch(step.number, client).first() != Some(&first);
        let error = call.response.error.clone().unwrap_or_else(|| "no response".to_owned());
        (is_over && step.promises().is_empty()).then_some(Fact::Failed { record, error })
    }
}

/// Returns the connection of the model that has the calls of a link.
pub(super) fn lane(link: Link, partition: Partition) -> Lane {
    match (link.from, link.api) {
        (Node::Client(_), _) => Lane::Client,
        (_, Api::Fetch) => Lane::Fetch(partition),
        (_, Api::AlterPartition) => Lane::Alter(partition),
        _ => Lane::Control,
    }
}
