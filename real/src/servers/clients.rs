//! Describes the clients of a scenario to `servers/clients/Application.java`, which runs them on Kafka's Java clients.

use std::collections::BTreeMap;

use serde::Serialize;
use sim_formats::build::model_acks;
use sim_formats::scenario::producer::IN_FLIGHT_MAX;
use sim_formats::scenario::schema::{Client, Reset, Scenario, TransactionEnd, Wants};
use sim_tools::command::steps::Isolation;
use sim_tools::groups::Protocol;

/// A process with a producer, a consumer, or both.
#[derive(Clone, Default, Serialize)]
pub(super) struct Application {
    pub name: String,
    /// The topics that it reads and writes.
    source: Option<String>,
    target: Option<String>,
    /// The partitions that it writes in turn. Without any, the partitioner chooses.
    partitions: Vec<u64>,
    /// The number of records in all, or in each transaction, and of those that it sends at once.
    records: u32,
    burst: u32,
    /// Under a load, the time between two bursts.
    pause_us: Option<u64>,
    ends: Vec<TransactionEnd>,
    pub producer: Properties,
    pub consumer: Properties,
}

#[derive(Clone, Default, Serialize)]
pub(super) struct Properties(pub BTreeMap<String, String>);

impl Properties {
    fn set(&mut self, name: &str, value: Option<impl ToString>) -> &mut Self {
        self.0.extend(value.map(|value| (name.to_owned(), value.to_string())));
        self
    }
}

/// Returns the processes of a client, or the part of it that Java's clients lack.
pub(super) fn applications(client: &Client, scenario: &Scenario) -> Result<Vec<Application>, &'static str> {
    let mut application = Application {
        name: client.id().to_owned(),
        burst: 1,
        ..Application::default()
    };
    application.write(client, scenario)?;
    application.read(client)?;
    application.follow_load(scenario)?;
    Ok(match client {
        Client::Group { id, members, .. } => (1..=*members)
            .map(|number| Application {
                name: format!("{id}-{number}"),
                ..application.clone()
            })
            .collect(),
        _ => vec![application],
    })
}

impl Application {
    /// Returns the number of records that it writes by itself.
    pub(crate) fn records(&self) -> u64 {
        u64::from(self.records) * self.ends.len().max(1) as u64
    }

    fn write(&mut self, client: &Client, scenario: &Scenario) -> Result<(), &'static str> {
        const IN_FLIGHT: &str = "max.in.flight.requests.per.connection";
        let topic = scenario.topics.iter().find(|topic| topic.name == client.topic());
        self.partitions = (0..topic.map_or(0, |topic| topic.partition_count())).collect();
        let producer = &mut self.producer;
        self.records = *match client {
            Client::Producer {
                acks,
                records,
                idempotent,
                retries,
                timeout,
                batch,
                ..
            } => {
                let timeout_ms = timeout.map(|time| time.micros() / 1_000);
                producer.set("acks", Some(model_acks(*acks).text()));
                producer.set("retries", *retries);
                producer
                    .set("enable.idempotence", idempotent.or(Some(false)))
                    .set(IN_FLIGHT, Some(1));
                producer
                    .set("delivery.timeout.ms", timeout_ms)
                    .set("linger.ms", Some(0));
                producer.set("request.timeout.ms", timeout_ms.map(|ms| ms.min(30_000)));
                self.burst = batch.unwrap_or(1).max(1);
                records
            }
            Client::Idempotent { records, in_flight, .. } => {
                producer.set("enable.idempotence", Some(true)).set("acks", Some("all"));
                producer.set(IN_FLIGHT, *in_flight).set("batch.size", Some(0));
                self.burst = in_flight.unwrap_or(IN_FLIGHT_MAX).max(1);
                records
            }
            Client::KafkaProducer {
                records,
                burst,
                properties,
                ..
            } => {
                producer
                    .0
                    .extend(properties.iter().map(|(name, value)| (name.clone(), value.to_string())));
                if producer.0.remove("library").is_some_and(|library| library != "java") {
                    return Err("a client of librdkafka");
                }
                self.partitions.clear();
                self.burst = burst.unwrap_or(1).max(1);
                records
            }
            Client::Transactional { epoch: Some(_), .. } => return Err("the first `epoch` of a producer"),
            Client::Transactional {
                id,
                records,
                ends,
                transactional_id,
                ..
            } => {
                producer.set("transactional.id", transactional_id.as_ref().or(Some(id)));
                self.ends.clone_from(ends);
                records
            }
            Client::Consumer { .. } | Client::Group { .. } | Client::Member { .. } => return Ok(()),
        };
        self.target = Some(client.topic().to_owned());
        if let Some(only) = client.partition() {
            self.partitions = vec![only.0.into()];
        }
        Ok(())
    }

    /// Lets a producer write its share of the scenario's load, if that has one.
    fn follow_load(&mut self, scenario: &Scenario) -> Result<(), &'static str> {
        let (Some(load), Some(target), None) = (&scenario.load, &self.target, &self.source) else {
            return Ok(());
        };
        let topic = scenario.topics.iter().find(|topic| topic.name == *target);
        let policy = topic.and_then(|topic| topic.config.get("cleanup.policy"));
        if policy.is_some_and(|policy| policy.to_string().contains("compact")) {
            return Err("a `load` on a compacted topic");
        }

        let producers = scenario.writes().count() as u64;
        let per_record_us = (producers * 1_000_000 / u64::from(load.rate)).max(1);
        let records = u32::try_from(load.lasts.micros().div_ceil(per_record_us)).unwrap_or(u32::MAX);
        self.pause_us = Some(per_record_us * u64::from(self.burst));
        if self.ends.is_empty() {
            self.records = records;
        } else {
            // Beyond this number, the scenario is refused for its size.
            let transactions = records.div_ceil(self.records.max(1)).min(u16::MAX.into());
            self.ends = self.ends.iter().copied().cycle().take(transactions as usize).collect();
        }
        Ok(())
    }

    fn read(&mut self, client: &Client) -> Result<(), &'static str> {
        let consumer = &mut self.consumer;
        let (topic, reset, protocol) = match client {
            Client::Consumer {
                wants: Wants::EndOffset,
                ..
            } => return Err("a consumer that `wants: EndOffset`"),
            Client::Member {
                join_version: Some(_), ..
            } => return Err("the `join_version` of a member"),
            Client::Member { stops: Some(_), .. } => return Err("a member that `stops`"),
            Client::Consumer { topic, reset, rack, .. } => {
                consumer.set("client.rack", rack.as_ref());
                (topic, *reset, Protocol::Classic)
            }
            Client::Group { id, topic, reset, .. } => {
                consumer.set("group.id", Some(id));
                (topic, *reset, Protocol::Classic)
            }
            Client::Member {
                group,
                topic,
                protocol,
                assignor,
                reset,
                isolation,
                instance,
                ..
            } => {
                consumer
                    .set("group.id", Some(group))
                    .set("group.instance.id", instance.as_ref());
                consumer.set(
                    "isolation.level",
                    (*isolation == Isolation::ReadCommitted).then_some("read_committed"),
                );
                match protocol {
                    Protocol::Classic => {
                        consumer.set("partition.assignment.strategy", assignor.as_deref().map(assignor_class))
                    }
                    Protocol::Consumer => consumer.set("group.remote.assignor", assignor.as_ref()),
                };
                (topic, *reset, *protocol)
            }
            Client::Transactional {
                reads: Some(source), ..
            } => {
                consumer
                    .set("group.id", Some(&source.group))
                    .set("isolation.level", Some("read_committed"));
                (&source.topic, Reset::Earliest, source.protocol)
            }
            Client::Producer { .. }
            | Client::Idempotent { .. }
            | Client::KafkaProducer { .. }
            | Client::Transactional { .. } => return Ok(()),
        };
        consumer
            .set("auto.offset.reset", Some(format!("{reset:?}").to_lowercase()))
            .set("enable.auto.commit", Some(false));
        consumer.set("group.protocol", (protocol == Protocol::Consumer).then_some("consumer"));
        self.source = Some(topic.clone());
        Ok(())
    }
}

/// Returns the class of an assignor that a scenario names by its protocol name.
pub(super) fn assignor_class(name: &str) -> String {
    let mut classes = ["Range", "RoundRobin", "Sticky", "CooperativeSticky"].into_iter();
    let class = classes.find(|class| class.eq_ignore_ascii_case(&name.replace('-', "")));
    class.map_or_else(
        || name.to_owned(),
        |class| format!("org.apache.kafka.clients.consumer.{class}Assignor"),
    )
}
