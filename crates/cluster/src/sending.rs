//! Gives the records of commands to a producer of [`models::library::producer`], and waits for their results.

use std::collections::BTreeMap;

use models::client::Work;
use models::config::sender::Settings;
use models::message::producing::{Record, Target, Then, Write};
use models::message::{Acks, Command, Knowledge};
use models::replication::segments::{BATCH_BYTES, record_bytes};
use models::state::sender::Sender;
use models::terms::ids::{ClientId, Node, Partition, TopicIndex};
use sim_core::{Action, Span};
use sim_formats::build::FRESH;
use sim_formats::names;
use sim_formats::scenario::extension::Extension;
use sim_formats::scenario::producer::{Configured, configured};
use sim_tools::command::ProduceResult;
use sim_tools::command::client::{Produce, Properties};
use sim_tools::tools::partitioner::KeyHash;
use sim_tools::tools::{Offset, ToolOutput, TopicPartition};

use super::driver::{Goal, Guide};
use super::execute::Ticket;
use super::view::{controlled, live};
use super::{Cluster, NotModelled, Reply};

/// The key and the value of a record. A tombstone has no value.
pub(super) type KeyAndValue = (Option<String>, Option<String>);

/// A producer of one topic.
pub(super) struct Producer<'t> {
    pub(super) topic: &'t str,
    pub(super) settings: Settings,
    client: ClientId,
    keys: Option<KeyHash>,
}

/// Records that were sent.
pub struct Producing {
    /// The ticket of each record.
    pub tickets: Vec<Ticket>,
    /// The time after which the producer has given up all of them.
    pub patience: Span,
}

/// Returns properties behind the defaults of a tool.
pub(super) fn behind(defaults: &[(&str, &str)], set: &[(String, String)]) -> Properties {
    let owned = defaults
        .iter()
        .map(|(name, value)| ((*name).to_owned(), (*value).to_owned()));
    owned.chain(set.iter().cloned()).collect()
}

impl Producer<'_> {
    /// Returns the hash that selects the partition of a record.
    pub(super) fn hash(&self, (key, _): &KeyAndValue) -> Option<u32> {
        self.keys?.of(key.as_deref()?)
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
        let sent = self.send_one_batch(&TopicPartition::new(topic, number), records, (acks, retries))?;
        let is_refused = self.reply(sent.tickets[0]).is_some();
        Ok(match self.results(&sent).remove(0) {
            ProduceResult::Error(_) if acks == Acks::None && !is_refused => {
                ProduceResult::At(number.into(), Offset(-1))
            }
            result => result,
        })
    }

    /// Sends one batch with the client that scripts use, which has no library. It requests metadata first.
    fn send_one_batch(
        &mut self,
        name: &TopicPartition,
        records: &[KeyAndValue],
        (acks, retries): (Acks, u8),
    ) -> Result<Producing, NotModelled> {
        let partition = self.partition_named(name)?;
        let (client, ticket) = (self.producer(FRESH, false)?, self.ticket());
        let texts = records.iter().map(|(key, value)| (key.as_deref(), value.as_deref()));
        if let Some(error) = self.refusal(&name.topic, texts) {
            self.refuse(ticket, error);
        } else {
            let ids = self.clients.send_together(ticket, records.iter().cloned());
            for (id, (_, value)) in ids.iter().zip(records) {
                self.guide.named(*id, value.as_deref().unwrap_or_default());
            }
            let (records, knowledge) = (ids.into_iter().collect(), Knowledge::Fresh);
            self.send_in_turn(
                client,
                Command::Send {
                    partition,
                    records,
                    acks,
                    retries,
                    knowledge,
                },
            );
        }
        let patience = Settings::java(self.version());
        Ok(Producing {
            tickets: vec![ticket],
            patience: patience.delivery + patience.request,
        })
    }

    fn partition_named(&self, name: &TopicPartition) -> Result<Partition, NotModelled> {
        let partition = names::partition(self.timed.world.config(), name);
        partition.ok_or_else(|| NotModelled(format!("there is no partition {name}")))
    }

    fn refuse(&mut self, ticket: Ticket, error: &str) {
        self.replies[ticket.0] = Some(Reply::Produced(ProduceResult::Error(error.to_owned())));
    }

    /// Returns a new producer of a topic. With a name, it continues as the earlier producer with this name and these properties.
    pub(super) fn open_producer<'t>(
        &mut self,
        (topic, name): (&'t str, Option<&str>),
        set: &Properties,
    ) -> Result<Producer<'t>, NotModelled> {
        let index = names::topic(self.timed.world.config(), topic);
        let index = index.ok_or_else(|| NotModelled(format!("there is no partition {topic}-0")))?;
        let preset = self.guide.plan().map_or("", |(built, _)| &built.preset).to_owned();
        let Configured {
            mut settings,
            keys,
            ignored,
        } = configured(&preset, set).map_err(NotModelled)?;
        if settings.idempotent {
            self.require("enable.idempotence", (0, 11))?;
        }
        for property in &ignored {
            self.jobs.note_ignored(&format!("the producer property {property}"));
        }
        let mut properties: Properties = set
            .iter()
            .filter(|(name, _)| !ignored.contains(name))
            .cloned()
            .collect();
        // Differs from Kafka: batches have the size that the topic accepts. There a producer splits them after an error.
        let accepted = self.message_bytes(topic);
        if accepted < u64::from(settings.batch_bytes) {
            settings.batch_bytes = accepted as u32;
            properties.push(("batch.size".to_owned(), accepted.to_string()));
        }
        let mut id = name.map_or(FRESH.to_owned(), |name| format!("{name} of {topic}"));
        id.extend(settings.idempotent.then_some(" (idempotent)"));
        let known = self.sender_like((&id, name.map(|_| index)), &settings);
        let client = known.unwrap_or(ClientId(self.timed.world.config().clients.len() as u16));
        if known.is_none() {
            self.grow(Extension::KafkaProducer {
                id,
                properties: properties.clone(),
            })?;
        }
        if known.is_none() || name.is_none() {
            let id = settings
                .idempotent
                .then(|| self.producer_id(name.map(|name| (name.to_owned(), properties)), index));
            self.perform(&Action::Command(
                Node::Client(client),
                Command::Write(Write::Open(index, id)),
            ));
        }
        Ok(Producer {
            topic,
            settings,
            client,
            keys,
        })
    }

    /// Returns a client with this name and these settings. It writes to this topic, or else it is idle.
    fn sender_like(&self, (name, topic): (&str, Option<TopicIndex>), settings: &Settings) -> Option<ClientId> {
        let config = self.timed.world.config();
        let fits = |own: &Sender| topic.map_or_else(|| own.is_idle(), |topic| own.topic == topic);
        let alike = config.senders.iter().filter(|(_, own)| own.settings == *settings);
        alike.map(|(id, _)| *id).find(|id| {
            config.clients[usize::from(id.0)].name == name
                && matches!(&self.client(*id).work, Work::Sender(own) if fits(own))
        })
    }

    /// Returns a new id from the first live broker, or the one that a named producer has for its other topics. Kafka:
    /// `InitProducerId` goes to any broker.
    fn producer_id(&mut self, named: Option<(String, Properties)>, topic: TopicIndex) -> i64 {
        let known = named
            .as_ref()
            .and_then(|named| self.clients.producer_ids.get_mut(named));
        if let Some((id, topics)) = known
            && topics.insert(topic)
        {
            return *id;
        }
        let broker = live(controlled(&self.timed.world)).next().unwrap_or_default();
        let id = self.coordinators.producer_ids.take(broker);
        self.clients
            .producer_ids
            .extend(named.map(|named| (named, (id, [topic].into()))));
        id
    }

    /// Gives records to a producer. Without a partition, their keys or the partitioner select one. No time passes.
    pub(super) fn send_with(
        &mut self,
        producer: &Producer<'_>,
        (partition, records): (Option<Partition>, &[KeyAndValue]),
        then: Then,
    ) -> Producing {
        let refusals = self.refusals(producer, partition, records);
        let (mut tickets, mut accepted) = (Vec::new(), Vec::new());
        for (at, record @ (key, value)) in records.iter().enumerate() {
            let ticket = self.ticket();
            tickets.push(ticket);
            if let Some(error) = refusals.get(&at) {
                self.refuse(ticket, error);
                continue;
            }
            let id = self.clients.send_together(ticket, [record.clone()].into_iter())[0];
            self.guide.named(id, value.as_deref().unwrap_or_default());
            let by_key = producer.hash(record).map_or(Target::Any, Target::Hash);
            accepted.push(Record {
                id,
                bytes: record_bytes(0, key.as_deref(), value.as_deref()) as u32,
                target: partition.map_or(by_key, Target::Partition),
            });
        }
        let send = Command::Write(Write::Send(accepted, then));
        self.perform(&Action::Command(Node::Client(producer.client), send));
        let own = &producer.settings;
        let block = own.block.unwrap_or(own.delivery);
        let patience = own.delivery + own.request + if partition.is_some() { Span::ZERO } else { block };
        Producing { tickets, patience }
    }

    /// Returns the errors of the records whose batch the topic refuses for its content, by their places.
    ///
    /// Differs from Kafka: they are not sent. The records without a key count as those of one partition.
    fn refusals(
        &self,
        producer: &Producer<'_>,
        partition: Option<Partition>,
        records: &[KeyAndValue],
    ) -> BTreeMap<usize, &'static str> {
        let (own, count) = (&producer.settings, self.partition_count(producer.topic).max(1));
        let mut batches: BTreeMap<Option<u32>, Vec<(u64, Vec<usize>)>> = BTreeMap::new();
        for (at, record @ (key, value)) in records.iter().enumerate() {
            let by_key = producer.hash(record).filter(|_| partition.is_none());
            let queue = batches.entry(by_key.map(|hash| hash % count)).or_default();
            let bytes = |place: usize| record_bytes(place as i64, key.as_deref(), value.as_deref());
            let has_room = |(size, places): &&mut (u64, Vec<usize>)| {
                size + bytes(places.len()) <= own.batch_bytes.into() && (places.len() as u32) < own.batch_records
            };
            match queue.last_mut().filter(has_room) {
                Some((size, places)) => {
                    *size += bytes(places.len());
                    places.push(at);
                }
                None => queue.push((BATCH_BYTES + bytes(0), vec![at])),
            }
        }
        let mut errors = BTreeMap::new();
        for (_, places) in batches.into_values().flatten() {
            let texts = places
                .iter()
                .map(|at| (records[*at].0.as_deref(), records[*at].1.as_deref()));
            if let Some(error) = self.refusal(producer.topic, texts) {
                errors.extend(places.into_iter().map(|at| (at, error)));
            }
        }
        errors
    }

    /// Waits for the result of each record.
    pub(super) fn results(&mut self, sent: &Producing) -> Vec<ProduceResult> {
        let end = self.timed.now() + sent.patience;
        let result = |ticket: &Ticket| {
            self.run(end, &Goal::Replied(*ticket));
            self.produced(*ticket)
        };
        sent.tickets.iter().map(result).collect()
    }

    /// Returns the result of a record so far.
    pub fn produced(&self, ticket: Ticket) -> ProduceResult {
        match self.reply(ticket) {
            Some(Reply::Produced(result)) => result.clone(),
            Some(Reply::Tool(_)) | None => ProduceResult::NoAnswer,
        }
    }

    /// Sends the records of `.produce`, and flushes them unless a property sets a linger. A play has no room for a library's producer.
    pub fn start_producing(&mut self, produce: &Produce) -> Result<Producing, NotModelled> {
        let record = |value: &Option<String>| (produce.key.clone(), value.clone());
        let records: Vec<KeyAndValue> = produce.values.iter().map(record).collect();
        let name = produce.named_partition();
        if let (None, Some(name)) = (self.guide.plan(), &name) {
            return self.send_one_batch(name, &records, (Acks::All, u8::MAX));
        }
        let partition = name.map(|name| self.partition_named(&name)).transpose()?;
        if partition.is_none() && self.partition_count(&produce.topic) == 0 {
            return Err(NotModelled(format!("there is no topic {}", produce.topic)));
        }
        let sets = |names: &[&str]| {
            produce
                .properties
                .iter()
                .any(|(name, _)| names.contains(&name.as_str()))
        };
        let plain = [("acks", "all"), ("retries", "255"), ("enable.idempotence", "false")];
        let mut set = behind(if sets(&["library"]) { &[] } else { &plain }, &produce.properties);
        set.extend(
            produce
                .batches_of
                .map(|count| ("batch.num.messages".to_owned(), count.max(1).to_string())),
        );
        let producer = self.open_producer((&produce.topic, produce.client.as_deref()), &set)?;
        let then = match produce.client {
            _ if sets(&["linger.ms", "queue.buffering.max.ms"]) => Then::Wait,
            Some(_) => Then::Flush,
            None => Then::Close,
        };
        self.guide.producing(producer.client);
        Ok(self.send_with(&producer, (partition, &records), then))
    }

    /// `.produce`: prints only errors, and those of consecutive records once.
    pub(super) fn produce_batches(&mut self, produce: &Produce) -> Result<ToolOutput, NotModelled> {
        let sent = self.start_producing(produce)?;
        let mut results = self.results(&sent);
        results.dedup();
        let client = produce.client.as_deref().unwrap_or(FRESH);
        let failed = results.iter().filter(|result| !matches!(result, ProduceResult::At(..)));
        let errors: Vec<String> = failed.map(|result| format!("{client}: {result}")).collect();
        Ok(match errors.is_empty() {
            true => ToolOutput::default(),
            false => ToolOutput::failure(Vec::new(), errors),
        })
    }
}
