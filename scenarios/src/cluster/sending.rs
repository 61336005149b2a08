//! A producer with Kafka's properties: it chooses partitions, and sends batches through a client of the model.

use models::message::{Acks, Command, Knowledge};
use models::replication::segments::{BATCH_BYTES, record_bytes};
use models::terms::ids::ClientId;
use sim_core::Span;

use super::build::{FRESH, NEVER};
use super::driver::{Goal, Guide};
use super::execute::Ticket;
use super::libraries::is_librdkafka;
use super::view::{controlled, live};
use super::{Cluster, NotModelled, Reply, names};
use crate::command::ProduceResult;
use crate::command::client::{Produce, Properties};
use crate::command::tools::values;
use crate::input::time_span::TimeSpan;
use crate::tools::partitioner::{Partitioner, Stickiness};
use crate::tools::{Offset, ToolOutput, TopicPartition};

/// `delivery.timeout.ms`
const DELIVERY_TIMEOUT: Span = Span::from_s(120);
/// `request.timeout.ms`
const REQUEST_TIMEOUT: Span = Span::from_s(30);
/// The longest timeout of a producer. Kafka allows 24 days.
const TIMEOUT_MAX: Span = Span::from_s(3_600);
/// `batch.size`
const BATCH_SIZE: u64 = 16_384;

/// The key and the value of a record. A tombstone has no value.
pub(super) type KeyAndValue = (Option<String>, Option<String>);

/// A producer of one topic.
pub(super) struct Producer<'t> {
    pub(super) topic: &'t str,
    pub(super) batch_size: u64,
    partitions: u32,
    /// The name of a producer that keeps its metadata.
    client: Option<&'t str>,
    /// The id of an idempotent producer.
    id: Option<i64>,
    acks: Acks,
    retries: u8,
    /// `delivery.timeout.ms` and `request.timeout.ms`, if properties set them.
    timeouts: (Option<Span>, Option<Span>),
    partitioner: Partitioner,
    /// The partition of the next record without a key, and the bytes that it has got.
    sticky: (u32, u64),
}

/// The batches of `.produce` that were sent.
pub(crate) struct Producing {
    /// The ticket of each batch, with its number of records.
    pub(crate) batches: Vec<(Ticket, usize)>,
    /// The time after which the producer has given up all of them.
    pub(crate) patience: Span,
}

impl Producer<'_> {
    /// Returns the timeouts of a delivery and of a request.
    fn times(&self) -> (Span, Span) {
        let (delivery, request) = self.timeouts;
        (delivery.unwrap_or(DELIVERY_TIMEOUT), request.unwrap_or(REQUEST_TIMEOUT))
    }

    /// Returns the partition of the next record. `further` are other bytes that go along, such as the head of its own batch.
    ///
    /// Kafka: `BuiltInPartitioner`, `DefaultPartitioner`.
    /// Differs from Kafka: it begins with partition 0 and continues with the next one, where Kafka draws them.
    pub(super) fn partition(&mut self, (key, value): &KeyAndValue, further: u64) -> u32 {
        if let Some(partition) = self.partitioner.by_key(key.as_deref(), self.partitions) {
            return partition;
        }
        let (partition, before) = self.sticky;
        let bytes = before + further + record_bytes(0, None, value.as_deref());
        let head = BATCH_BYTES.saturating_sub(further);
        let is_full = head + bytes >= self.batch_size;
        let moves_on = match self.partitioner.others {
            Stickiness::None => true,
            Stickiness::Batch => is_full || further > 0,
            Stickiness::Bytes => is_full,
        };
        self.sticky = match moves_on {
            true => ((partition + 1) % self.partitions.max(1), 0),
            false => (partition, bytes),
        };
        partition
    }
}

impl<'c, G: Guide<'c>> Cluster<'c, G> {
    /// Sends records with their keys in one batch, and waits for the response. 255 `retries` are no limit. A value of `None` is
    /// a tombstone. With `acks=0` the offset is -1.
    ///
    /// # Errors
    /// If the partition does not exist.
    pub fn send_records(
        &mut self,
        (topic, number): (&str, u32),
        records: &[KeyAndValue],
        acks: Acks,
        retries: u8,
    ) -> Result<ProduceResult, NotModelled> {
        let producer = Producer {
            acks,
            ..self.configured((topic, None), retries, &Vec::new())?
        };
        self.send_and_wait(&producer, number, records)
    }

    /// Returns a producer of a topic with these properties. With the name of a client, it continues the work of that client.
    ///
    /// The cluster of a script has one client for all commands, so idempotence and timeouts have no effect there.
    pub(super) fn configured<'t>(
        &mut self,
        (topic, client): (&'t str, Option<&'t str>),
        retries: u8,
        set: &Properties,
    ) -> Result<Producer<'t>, NotModelled> {
        let sticky = client.and_then(|name| self.clients.sticky.get(&(name.to_owned(), topic.to_owned())));
        let mut producer = Producer {
            topic,
            batch_size: BATCH_SIZE,
            partitions: self.partition_count(topic),
            client,
            id: None,
            acks: Acks::All,
            retries,
            timeouts: (None, None),
            partitioner: self.java_partitioner(),
            sticky: sticky.copied().unwrap_or_default(),
        };
        let (grows, mut idempotence) = (self.guide.plan().is_some(), "false".to_owned());
        for (name, value) in &self.with_producer_defaults(set) {
            let refusal = |why: &str| NotModelled(format!("the producer property {name}={value} {why}"));
            let number = || value.parse::<u64>().map_err(|_| refusal("needs a number"));
            let time = || number().map(|ms| Span::from_us(ms.max(1).saturating_mul(1_000)).min(TIMEOUT_MAX));
            match name.as_str() {
                "acks" => producer.acks = values::acks(value).map_err(NotModelled)?,
                "enable.idempotence" if value == "default" && is_librdkafka(set) => {}
                "enable.idempotence" if grows || value == "default" => value.clone_into(&mut idempotence),
                "delivery.timeout.ms" | "message.timeout.ms" if grows => producer.timeouts.0 = Some(time()?),
                "request.timeout.ms" if grows => producer.timeouts.1 = Some(time()?),
                "batch.size" => producer.batch_size = number()?,
                "retries" => producer.retries = u8::try_from(number()?).unwrap_or(u8::MAX),
                "partitioner.class" if value.ends_with(".RoundRobinPartitioner") => {
                    producer.partitioner = Partitioner::ROUND_ROBIN
                }
                "partitioner.class" => {
                    return Err(refusal("is not modelled: RoundRobinPartitioner and the default are"));
                }
                "partitioner" if is_librdkafka(set) => {
                    let unknown = || refusal("is not modelled: consistent_random, murmur2_random and random are");
                    producer.partitioner = Partitioner::of_librdkafka(value).ok_or_else(unknown)?;
                }
                "library" if value == "java" || is_librdkafka(set) => {}
                "library" => return Err(refusal("is not modelled: java and librdkafka are")),
                "transactional.id" => return Err(refusal("is not modelled: use `.transaction`")),
                "bootstrap.servers" | "client.id" => {}
                _ => self.jobs.note_ignored(&format!("the producer property {name}")),
            }
        }
        if grows && self.is_idempotent(&producer, &idempotence)? {
            producer.id = Some(self.producer_id(client));
        }
        Ok(producer)
    }

    /// Applies `enable.idempotence`. `default` is the default of the Java client (KIP-679).
    ///
    /// Kafka: `ProducerConfig.postProcessAndValidateIdempotenceConfigs`.
    fn is_idempotent(&self, producer: &Producer<'_>, value: &str) -> Result<bool, NotModelled> {
        let is_possible = producer.acks == Acks::All && producer.retries > 0;
        match value.trim().to_lowercase().as_str() {
            "default" => Ok(is_possible && self.version() >= (3, 0)),
            "false" => Ok(false),
            "true" if is_possible => self.require("enable.idempotence", (0, 11)).map(|()| true),
            "true" => Err(NotModelled(
                "enable.idempotence=true needs acks=all and retries above 0".to_owned(),
            )),
            _ => Err(NotModelled(format!(
                "enable.idempotence is true or false, not `{value}`"
            ))),
        }
    }

    /// Returns the id of a client, or a new one from the first live broker. Kafka: `InitProducerId` goes to any broker.
    fn producer_id(&mut self, client: Option<&str>) -> i64 {
        if let Some(id) = client.and_then(|name| self.clients.producer_ids.get(name)) {
            return *id;
        }
        let broker = live(controlled(&self.timed.world)).next().unwrap_or_default();
        let id = self.coordinators.producer_ids.take(broker);
        self.clients
            .producer_ids
            .extend(client.map(|name| (name.to_owned(), id)));
        id
    }

    /// Returns the client of the model that writes for a producer. A named producer has one for each partition.
    fn client_of(&mut self, producer: &Producer<'_>, number: u32) -> Result<ClientId, NotModelled> {
        let mut name = match producer.client.filter(|_| self.guide.plan().is_some()) {
            Some(client) => format!("{client} of {}-{number}", producer.topic),
            None => FRESH.to_owned(),
        };
        let time = |span: Span| TimeSpan::from_micros(span.as_us());
        let (delivery, request) = producer.times();
        let timeouts = (producer.timeouts != (None, None)).then(|| (time(delivery), time(request)));
        name.extend(producer.id.map(|_| " (idempotent)"));
        name.extend(timeouts.map(|(delivery, request)| format!(" (timeouts {delivery}, {request})")));
        self.producer_with(&name, producer.id.is_some(), timeouts)
    }

    /// Sends a batch to a partition. The response has its offset or its error.
    fn start_batch(
        &mut self,
        producer: &Producer<'_>,
        number: u32,
        records: &[KeyAndValue],
    ) -> Result<Ticket, NotModelled> {
        let name = TopicPartition::new(producer.topic, number);
        let partition = names::partition(self.timed.world.config(), &name);
        let partition = partition.ok_or_else(|| NotModelled(format!("there is no partition {name}")))?;
        let (client, ticket) = (self.client_of(producer, number)?, self.ticket());
        let texts = records.iter().map(|(key, value)| (key.as_deref(), value.as_deref()));
        if let Some(error) = self.refusal(producer.topic, texts) {
            self.replies[ticket.0] = Some(Reply::Produced(ProduceResult::Error(error.to_owned())));
            return Ok(ticket);
        }
        let ids = self.clients.send_together(ticket, number, records.iter().cloned());
        for (id, (_, value)) in ids.iter().zip(records) {
            self.guide.named(*id, value.as_deref().unwrap_or_default());
        }
        if let Some(id) = producer.id {
            self.clients.number(&ids, (id, partition), self.timed.now());
        }
        let batch = Command::Send {
            partition,
            records: ids.into_iter().collect(),
            acks: producer.acks,
            retries: producer.retries,
            knowledge: producer.client.map_or(Knowledge::Fresh, |_| Knowledge::Kept),
        };
        self.send_in_turn(client, batch);
        Ok(ticket)
    }

    /// Sends one batch, and waits for the response.
    pub(super) fn send_and_wait(
        &mut self,
        producer: &Producer<'_>,
        number: u32,
        records: &[KeyAndValue],
    ) -> Result<ProduceResult, NotModelled> {
        let ticket = self.start_batch(producer, number, records)?;
        let is_refused = self.reply(ticket).is_some();
        let (delivery, request) = producer.times();
        self.run(self.timed.now() + delivery + request, &Goal::Replied(ticket));
        Ok(match self.reply(ticket) {
            Some(_) if producer.acks == Acks::None && !is_refused => ProduceResult::At(number.into(), Offset(-1)),
            _ => self.produced(ticket),
        })
    }

    /// Returns the result of a batch so far.
    pub(crate) fn produced(&self, ticket: Ticket) -> ProduceResult {
        match self.reply(ticket) {
            Some(Reply::Produced(result)) => result.clone(),
            Some(Reply::Tool(_)) | None => ProduceResult::NoAnswer,
        }
    }

    /// Sends the batches of `.produce`.
    pub(crate) fn start_producing(&mut self, produce: &Produce) -> Result<Producing, NotModelled> {
        let mut producer = self.configured(
            (&produce.topic, produce.client.as_deref()),
            u8::MAX,
            &produce.properties,
        )?;
        if producer.partitions == 0 && produce.partition.is_none() {
            return Err(NotModelled(format!("there is no topic {}", produce.topic)));
        }
        let record = |value: &Option<String>| (produce.key.clone(), value.clone());
        let records: Vec<KeyAndValue> = produce.values.iter().map(record).collect();
        let mut batches = Vec::new();
        for batch in records.chunks(produce.batches_of.map_or(usize::MAX, |count| count.max(1) as usize)) {
            let number = produce.partition.unwrap_or_else(|| self.chosen(&mut producer, batch));
            batches.push((self.start_batch(&producer, number, batch)?, batch.len()));
        }
        let key = produce.client.clone().map(|name| (name, produce.topic.clone()));
        self.clients.sticky.extend(key.map(|key| (key, producer.sticky)));
        let (delivery, request) = producer.times();
        let patience = Span::from_us((delivery + request).as_us().saturating_mul(batches.len() as u64)).min(NEVER);
        Ok(Producing { batches, patience })
    }

    /// Returns the partition that a producer chooses for a batch.
    fn chosen(&mut self, producer: &mut Producer<'_>, batch: &[KeyAndValue]) -> u32 {
        if batch[0].0.is_none() && producer.sticky.1 == 0 && producer.partitioner.others != Stickiness::None {
            producer.sticky.0 = self.guide.drawn_partition().unwrap_or(producer.sticky.0);
        }
        let others = batch[1..]
            .iter()
            .map(|(_, value)| record_bytes(0, None, value.as_deref()));
        producer.partition(&batch[0], BATCH_BYTES + others.sum::<u64>())
    }

    /// `.produce`: prints only errors.
    pub(super) fn produce_batches(&mut self, produce: &Produce) -> Result<ToolOutput, NotModelled> {
        let Producing { batches, patience } = self.start_producing(produce)?;
        let (end, client) = (
            self.timed.now() + patience,
            produce.client.as_deref().unwrap_or("fresh client"),
        );
        let mut errors = Vec::new();
        for (ticket, _) in batches {
            self.run(end, &Goal::Replied(ticket));
            match self.produced(ticket) {
                ProduceResult::At(..) => {}
                other => errors.push(format!("{client}: {other}")),
            }
        }
        Ok(match errors.is_empty() {
            true => ToolOutput::default(),
            false => ToolOutput::failure(Vec::new(), errors),
        })
    }
}
