//! Clients: the workload of a scenario, requests in progress, and the contents of the records that were sent.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use models::Kafka;
use models::client::{Client, Work as Progress};
use models::config::{ClientKind, Config};
use models::fact::Fact;
use models::message::producing::Request;
use models::message::{Acks, Code, Command, Lane, Msg};
use models::replication::segments::{BATCH_BYTES, StoredBatch, StoredRecord, record_bytes};
use models::state::log;
use models::state::slots::{Slot, Value};
use models::terms::actions::Timer;
use models::terms::ids::{ClientId, Node, Partition, RecordId, TopicIndex};
use models::terms::{Header, Stamp};
use sim_core::{Action, Instant, Op, Span};
use sim_tools::command::ProduceResult;
use sim_tools::command::client::Properties;
use sim_tools::ids::Offset;

use super::Cluster;
use super::coordinators::Mark;
use super::driver::{Guide, Work};
use super::execute::{Reply, Ticket};

/// The interval between two batches of a workload.
pub(crate) const PRODUCER_PAUSE: Span = Span::from_ms(100);
/// The interval between two fetches of a workload (Kafka: `fetch.max.wait.ms`).
const CONSUMER_PAUSE: Span = Span::from_ms(500);

/// The workload of a scenario's clients: each continues after a pause.
#[derive(Clone, Debug, Default)]
pub(crate) struct Workload {
    /// The time at which each client continues.
    times: Vec<Instant>,
    /// The earliest of these times.
    next: Instant,
}

impl Workload {
    /// Returns the workload of so many clients, which all begin at this time.
    pub(crate) fn new(clients: usize, begin: Instant) -> Self {
        Self {
            times: vec![begin; clients],
            next: begin,
        }
    }

    /// Adds clients up to this number. They begin at this time.
    pub(super) fn grow(&mut self, clients: usize, begin: Instant) {
        if self.times.len() < clients {
            self.times.resize(clients, begin);
            self.next = begin;
        }
    }

    /// Returns the time at which the next client continues.
    pub(super) fn next(&self) -> Option<Instant> {
        (!self.times.is_empty()).then_some(self.next)
    }
}

/// Requests of clients in progress, and the contents of all records that they sent.
#[derive(Clone, Debug, Default)]
pub(crate) struct Clients {
    /// The number of the first record.
    first: u32,
    contents: Vec<Content>,
    bytes: u64,
    /// The records whose result a command awaits.
    producing: BTreeMap<RecordId, Ticket>,
    /// The time of each result, by the number of its ticket.
    answered: BTreeMap<usize, Instant>,
    /// The batches that wait until their producer has the response to its last one.
    queued: BTreeMap<ClientId, VecDeque<Command>>,
    /// The id of each idempotent producer with a name, and the topics to which it has written.
    pub(super) producer_ids: BTreeMap<(String, Properties), (i64, BTreeSet<TopicIndex>)>,
}

/// Key and value of a record.
#[derive(Clone, Debug)]
struct Content {
    key: Option<String>,
    value: Option<String>,
    /// The part that belongs to a transaction.
    mark: Option<Mark>,
    numbered: Option<Numbered>,
}

/// The identity of a record of an idempotent producer without a transaction (KIP-98).
#[derive(Clone, Copy, Debug)]
pub(super) struct Numbered {
    /// Its producer and its own sequence number.
    pub(super) stamp: Stamp,
    pub(super) time: Instant,
}

impl Clients {
    /// Returns clients that number their records from here on.
    pub(super) fn numbered_from(first: RecordId) -> Self {
        Self {
            first: first.0,
            ..Self::default()
        }
    }

    /// Adds records that are sent in one batch, each with its key and value, and returns their numbers.
    pub(super) fn send_together(
        &mut self,
        ticket: Ticket,
        contents: impl Iterator<Item = (Option<String>, Option<String>)>,
    ) -> Vec<RecordId> {
        let records: Vec<RecordId> = contents.map(|(key, value)| self.record(key, value)).collect();
        if let Some(first) = records.first() {
            self.producing.insert(*first, ticket);
        }
        records
    }

    /// Adds a record, and returns its number.
    pub(super) fn record(&mut self, key: Option<String>, value: Option<String>) -> RecordId {
        let sent = u32::try_from(self.contents.len()).expect("a run has fewer records than a number can count");
        self.bytes += BATCH_BYTES + record_bytes(0, key.as_deref(), value.as_deref());
        self.contents.push(Content {
            key,
            value,
            mark: None,
            numbered: None,
        });
        RecordId(self.first + sent)
    }

    /// Returns the content of a record, if one of these clients sent it.
    fn content(&self, record: RecordId) -> Option<&Content> {
        self.contents.get(record.0.checked_sub(self.first)? as usize)
    }

    /// Notes the numbers of records that an idempotent producer sends. They keep the time of their first attempt.
    fn number(&mut self, records: &[RecordId], first: Stamp, now: Instant) {
        for (record, sequence) in records.iter().zip(first.sequence..) {
            let place = record.0.checked_sub(self.first);
            if let Some(content) = place.and_then(|place| self.contents.get_mut(place as usize)) {
                let time = content.numbered.map_or(now, |own| own.time);
                content.numbered = Some(Numbered {
                    stamp: Stamp { sequence, ..first },
                    time,
                });
            }
        }
    }

    pub(super) fn numbered(&self, record: RecordId) -> Option<Numbered> {
        self.content(record)?.numbered
    }

    /// Removes the next batch that waits for this producer.
    pub(super) fn next_batch(&mut self, client: ClientId) -> Option<Command> {
        let batch = self.queued.get_mut(&client)?.pop_front();
        self.queued.retain(|_, batches| !batches.is_empty());
        batch
    }

    /// Notes that a record belongs to a transaction.
    pub(super) fn mark(&mut self, record: RecordId, mark: Mark) {
        self.contents[(record.0 - self.first) as usize].mark = Some(mark);
    }

    /// Returns true if a record is the end of a transaction. Consumers skip it.
    pub(super) fn is_marker(&self, record: RecordId) -> bool {
        matches!(self.marked(record), Some(Mark::Ended(..)))
    }

    /// Returns the part of a record that belongs to a transaction.
    pub(super) fn marked(&self, record: RecordId) -> Option<Mark> {
        self.content(record)?.mark
    }

    /// Returns the key of a record, if it has one.
    pub(super) fn key(&self, record: RecordId) -> Option<&str> {
        self.content(record)?.key.as_deref()
    }

    /// Returns the value of a record, if one of these clients sent it. The tools print `null` for a tombstone.
    pub(super) fn value(&self, record: RecordId) -> Option<&str> {
        let content = self.content(record)?;
        Some(content.value.as_deref().unwrap_or("null"))
    }

    /// Notes an operation of an action. Returns the results that it gives to commands. With `acks=0` the offset is -1.
    pub(super) fn note(&mut self, config: &Config, op: &Op<Kafka>, now: Instant) -> Vec<(Ticket, Reply)> {
        let at =
            |partition: Partition, offset| ProduceResult::At(config.placed(partition).number.into(), Offset(offset));
        let mut results = Vec::new();
        match op {
            Op::Record(
                _,
                Fact::Acked {
                    partition,
                    base,
                    records,
                    ..
                },
            ) => {
                let offsets = records.iter().zip(i64::from(base.0)..);
                results.extend(offsets.map(|(record, offset)| (*record, at(*partition, offset))));
            }
            Op::Record(_, Fact::GaveUp { first, rest, code, .. }) => {
                let records = rest.iter().chain([first]);
                results.extend(records.map(|record| (*record, ProduceResult::Error(error(*code)))));
            }
            Op::Push(Msg::Request(request)) => {
                let Request::Produce(acks, batches) = &**request else {
                    return Vec::new();
                };
                for batch in batches {
                    batch
                        .stamp
                        .iter()
                        .for_each(|stamp| self.number(&batch.records, *stamp, now));
                    let unasked = batch.records.iter().filter(|_| *acks == Acks::None);
                    results.extend(unasked.map(|record| (*record, at(batch.partition, -1))));
                }
            }
            _ => return Vec::new(),
        }
        let reply = |(record, result)| {
            let ticket = self.producing.remove(&record)?;
            self.answered.insert(ticket.0, now);
            Some((ticket, Reply::Produced(result)))
        };
        results.into_iter().filter_map(reply).collect()
    }

    /// Returns the time at which the producer got the result of a record.
    pub(super) fn answered_at(&self, ticket: Ticket) -> Option<Instant> {
        self.answered.get(&ticket.0).copied()
    }

    /// Returns the number of bytes of all records, as if each were a batch.
    pub(super) fn bytes(&self) -> u64 {
        self.bytes
    }

    /// Converts a batch to the form in which files have it. `time` is in milliseconds.
    pub(super) fn stored(&self, batch: &log::Batch, time: i64) -> StoredBatch {
        let first = batch.offsets().next().map(|(_, record)| record);
        let mark = first.and_then(|record| self.marked(record));
        let record = |(offset, record): (models::terms::ids::Offset, RecordId)| {
            let content = self.content(record);
            StoredRecord {
                offset: i64::from(offset.0),
                key: content.and_then(|content| content.key.clone()),
                value: match content {
                    Some(content) => content.value.clone(),
                    None => Some(record.to_string()),
                },
            }
        };
        let ends = mark.and_then(|mark| match mark {
            Mark::Written(..) => None,
            Mark::Ended(_, outcome, ..) => Some(outcome),
        });
        let records = batch.offsets().filter(|_| ends.is_none());
        StoredBatch {
            base: i64::from(batch.base.0),
            last: i64::from(batch.end().0) - 1,
            epoch: i32::from(batch.epoch.0),
            time,
            producer: mark.map(|mark| match mark {
                Mark::Written(producer, sequence, _) => (producer.id as u32, producer.epoch as u16, sequence),
                Mark::Ended(producer, ..) => (producer.id as u32, producer.epoch as u16, 0),
            }),
            idempotent: match batch.header.as_deref() {
                Some(Header::Data(own)) if !own.transactional => {
                    Some((own.producer.id as u32, own.producer.epoch as u16, own.sequence as u32))
                }
                _ => None,
            },
            ends,
            horizon: None,
            records: records.map(record).collect(),
        }
    }
}

impl<'c, G: Guide<'c>> Cluster<'c, G> {
    /// Lets the clients of the scenario continue whose pause is over.
    pub(super) fn continue_workload(&mut self) {
        let now = self.timed.now();
        if self.workload.next > now {
            return;
        }
        for at in 0..self.workload.times.len() {
            if self.workload.times[at] <= now && !self.guide.is_over() {
                let client = ClientId(at as u16);
                self.workload.times[at] = now + self.pause(client);
                self.continue_client(client);
            }
        }
        self.workload.next = self.workload.times.iter().copied().min().unwrap_or(now);
    }

    fn pause(&self, client: ClientId) -> Span {
        match &self.timed.world.config().clients[usize::from(client.0)].kind {
            ClientKind::Producer(_) => PRODUCER_PAUSE,
            ClientKind::Consumer(_) => CONSUMER_PAUSE,
        }
    }

    /// Lets a client continue its workload. The request to a broker that is down fails.
    ///
    /// Differs from Kafka: the request times out early, where Kafka's client detects a refused connection at once.
    fn continue_client(&mut self, client: ClientId) {
        let node = Node::Client(client);
        let refused = self.client(client).waits_for.is_some_and(|broker| {
            let slot = Slot::Queue(node, Node::Broker(broker), Lane::Client);
            matches!(self.timed.world.get(slot), Value::Queue(queue) if !queue.is_attended())
        });
        if refused {
            self.perform(&Action::Fire(node, Timer::Request));
        } else if let Some(command) = self.client(client).next_command() {
            self.perform(&Action::Command(node, command));
        }
    }

    /// Returns true if a producer has something left to send.
    pub(super) fn has_work(&self) -> bool {
        let works = |client| match &self.client(client).work {
            Progress::Producer { left, sending } => *left > 0 || sending.is_some(),
            Progress::Sender(own) => own.left > 0 || !own.is_idle(),
            Progress::Consumer(_) | Progress::Relay(_) | Progress::Application(_) => false,
        };
        self.timed.world.config().client_ids().any(works)
    }

    /// Sends a batch now, or behind the earlier batches of its producer. A broker handles one request of a connection at a time.
    pub(super) fn send_in_turn(&mut self, client: ClientId, batch: Command) {
        if self.client(client).is_idle() && !self.clients.queued.contains_key(&client) {
            self.perform(&Action::Command(Node::Client(client), batch));
        } else {
            self.clients.queued.entry(client).or_default().push_back(batch);
        }
    }

    /// Schedules the next batch that waits for each idle producer.
    pub(super) fn schedule_clients(&mut self) {
        let waits = |client: &ClientId| {
            let is_for = |work: &Work| matches!(work, Work::Write(other) if other == client);
            self.client(*client).is_idle() && !self.agenda.iter().any(|(_, work)| is_for(work))
        };
        let idle: Vec<ClientId> = self.clients.queued.keys().copied().filter(waits).collect();
        for client in idle {
            self.schedule(Span::ZERO, Work::Write(client));
        }
    }

    pub(super) fn client(&self, client: ClientId) -> &Client {
        match self.timed.world.get(Slot::Client(client)) {
            Value::Client(client) => client,
            other => panic!("the slot of a client holds {other:?}"),
        }
    }
}

/// Returns the error that librdkafka reports. Its own errors begin with an underscore.
fn error(code: Option<Code>) -> String {
    match code {
        None => "_MSG_TIMED_OUT".to_owned(),
        Some(Code::NetworkException) => "_TRANSPORT".to_owned(),
        Some(code) => code.name().to_owned(),
    }
}
