//! Builds the clients. A client of the scenario that works on several partitions is several clients of the model.

use std::collections::{BTreeMap, BTreeSet};

use models::config::coordination::Coordination;
use models::config::sender::SenderConfig;
use models::config::{ClientConfig, ClientKind, ConsumerConfig, ProducerConfig, TimeModel, Wants};
use models::terms::Acks;
use models::terms::ids::{BrokerId, Brokers, ClientId, Partition, RecordId};

use super::coordination::{Applications, is_hosted, model_reset, rules};
use super::topics::{Placed, placed_partitions, uses_transactions};
use super::{Refusal, byte, refuse};
use crate::internal_topics::{COORDINATOR, GROUP_OFFSETS, TRANSACTIONS, plain_producer, writer};
use crate::scenario::event::Event;
use crate::scenario::producer::configured;
use crate::scenario::schema::{self, Client, Scenario};
use crate::scenario::settings::SELECTOR;

/// The name of the client that writes what the script writes without naming one.
pub const FRESH: &str = "fresh client";

/// How often a batch is sent again where a scenario without a clock does not say it: retries have to end.
pub(crate) const RETRIES_FREE: u8 = 1;

/// Clients of the model, and the records that the script writes.
#[derive(Clone, Debug)]
pub struct Roster {
    members: Vec<Member>,
    first_scripted: u32,
}

#[derive(Clone, Debug)]
struct Member {
    /// The client's name in the scenario; none for the fresh one.
    id: Option<String>,
    config: ClientConfig,
    sender: Option<SenderConfig>,
}

impl Member {
    fn new(id: Option<String>, config: ClientConfig) -> Self {
        let sender = None;
        Self { id, config, sender }
    }
}

impl Roster {
    pub(super) fn configs(&self) -> Vec<ClientConfig> {
        self.members.iter().map(|member| member.config.clone()).collect()
    }

    pub(super) fn senders(&self) -> BTreeMap<ClientId, SenderConfig> {
        let members = (0..=u16::MAX).map(ClientId).zip(&self.members);
        members
            .filter_map(|(id, member)| Some((id, member.sender.clone()?)))
            .collect()
    }

    /// Appends a client that no client of the scenario stands for.
    pub(super) fn add(&mut self, config: ClientConfig) {
        let id = (config.name != FRESH).then(|| config.name.clone());
        self.members.push(Member::new(id, config));
    }

    pub(super) fn values(&self, scenario: &Scenario) -> BTreeMap<RecordId, String> {
        let produced = scenario.script.iter().filter_map(|event| match event {
            Event::Produce { value, .. } => Some(value.clone()),
            _ => None,
        });
        produced
            .enumerate()
            .map(|(at, value)| (self.scripted(at), value))
            .collect()
    }

    /// Returns the clients of the idempotent producers. Transactional producers are idempotent.
    pub(super) fn idempotent(&self, scenario: &Scenario) -> BTreeSet<ClientId> {
        let idempotent = scenario.clients.iter().filter(|client| client.is_idempotent());
        let names: Vec<&str> = idempotent.map(Client::id).collect();
        let members = self.members.iter().enumerate();
        let own = members.filter(|(_, member)| {
            let is_named = |id: &str| names.contains(&id) || id == TRANSACTIONS;
            member.id.as_deref().is_some_and(is_named) || member.sender.iter().any(|own| own.settings.idempotent)
        });
        own.map(|(at, _)| ClientId(at as u16)).collect()
    }

    /// The record of the script's `at`-th write, from 0.
    pub fn scripted(&self, at: usize) -> RecordId {
        RecordId(self.first_scripted + at as u32)
    }

    /// The client that writes to this partition under this name; the fresh one without a name.
    pub fn writer(&self, id: Option<&str>, partition: Partition) -> Option<ClientId> {
        let clients = (0..=u16::MAX).map(ClientId).take(self.members.len());
        let mut named = clients.filter(|client| self.source(*client).unwrap_or(FRESH) == id.unwrap_or(FRESH));
        let of_partition = |client: &ClientId| {
            self.producer(*client)
                .is_some_and(|producer| producer.partition == partition)
        };
        named.clone().find(of_partition).or_else(|| named.next())
    }

    /// The name that a client has in the scenario; none for the one that writes what the script writes without naming one.
    pub fn source(&self, client: ClientId) -> Option<&str> {
        self.members[usize::from(client.0)].id.as_deref()
    }

    /// The settings of a producer.
    pub fn producer(&self, client: ClientId) -> Option<&ProducerConfig> {
        match &self.members[usize::from(client.0)].config.kind {
            ClientKind::Producer(producer) => Some(producer),
            ClientKind::Consumer(_) => None,
        }
    }
}

/// The model numbers clients with 16 bits. A client of a topic with several partitions is one in the model for each of them.
const MEMBERS_MAX: usize = 1 << 16;

/// Returns the clients of the model for those of the scenario.
fn named(
    scenario: &Scenario,
    placed: &Placed,
    pace: TimeModel,
    mut hosted: Option<&mut Applications<'_>>,
) -> Result<Vec<Member>, Refusal> {
    let mut members = Vec::new();
    for (at, client) in scenario.clients.iter().enumerate() {
        let path = format!("clients[{at}]");
        if let Some(properties) = client
            .properties()
            .filter(|_| pace == TimeModel::Clock || !client.is_pipelined())
        {
            members.push(with_library(scenario, placed, (client, &properties), &path)?);
            continue;
        }
        let is_in_slots = pace == TimeModel::Free && (is_hosted(scenario) || client.is_pipelined());
        if let Some(hosted) = hosted.as_mut().filter(|_| is_in_slots) {
            let id = Some(client.id().to_owned());
            let added = hosted.add(client, members.len(), &path)?;
            members.extend(added.into_iter().map(|config| Member::new(id.clone(), config)));
        }
        // A play starts the members of groups as processes of their own.
        if !matches!(client, Client::Producer { .. } | Client::Consumer { .. }) {
            continue;
        }
        let partitions = placed_partitions(placed, client.topic(), client.partition());
        let share = partitions.len() as u32;
        for (turn, partition) in partitions.into_iter().enumerate() {
            let mut kind = kind(client, partition, (turn as u32, share), pace, &path)?;
            if let (ClientKind::Consumer(consumer), Client::Consumer { rack: Some(rack), .. }) = (&mut kind, client) {
                consumer.nearby = nearby(scenario, rack);
            }
            let name = match share {
                1 => client.id().to_owned(),
                _ => format!("{}-{turn}", client.id()),
            };
            members.push(Member::new(Some(client.id().to_owned()), ClientConfig { name, kind }));
        }
    }
    Ok(members)
}

/// Returns the settings of a producer with these properties, without a workload.
pub(super) fn sender(
    scenario: &Scenario,
    properties: &[(String, String)],
    path: &str,
) -> Result<SenderConfig, Refusal> {
    Ok(SenderConfig {
        settings: configured(&scenario.preset, properties)
            .map_err(|why| refuse(path, why))?
            .settings,
        rules: rules(scenario)?,
        partition: None,
        burst: 1,
    })
}

/// Returns the client of the model for a producer with the rules of a library.
fn with_library(
    scenario: &Scenario,
    placed: &Placed,
    (client, properties): (&Client, &[(String, String)]),
    path: &str,
) -> Result<Member, Refusal> {
    let first = placed_partitions(placed, client.topic(), client.partition())
        .first()
        .copied();
    let partition = first.ok_or_else(|| refuse(path, format!("topic `{}` has no such partition", client.topic())))?;
    let sender = SenderConfig {
        partition: client.partition().map(|_| partition),
        burst: client.burst(),
        ..sender(scenario, properties, path)?
    };
    let kind = ClientKind::Producer(ProducerConfig {
        partition,
        acks: sender.settings.acks,
        batches: client.records().unwrap_or(0) as u32,
        batch_records: 1,
        retries: sender.settings.retries,
    });
    let name = client.id().to_owned();
    Ok(Member {
        id: Some(name.clone()),
        config: ClientConfig { name, kind },
        sender: Some(sender),
    })
}

/// All clients of the scenario; a fresh one if it is needed. A world with coordinators in its slots has their configuration, too.
pub(super) fn enlist(
    scenario: &Scenario,
    placed: &Placed,
    pace: TimeModel,
) -> Result<(Roster, Option<Coordination>), Refusal> {
    let is_hosted = pace == TimeModel::Free && is_hosted(scenario);
    let has_slots = is_hosted || pace == TimeModel::Free && scenario.clients.iter().any(Client::is_pipelined);
    let mut hosted = has_slots.then(|| Applications::new(scenario, placed)).transpose()?;
    let mut members = named(scenario, placed, pace, hosted.as_mut())?;
    let first_scripted = 1 + members.iter().map(|member| member.config.kind.records()).sum::<u32>();
    // A scenario declares the fresh client to give it retries or idempotence.
    let is_declared = members.iter().any(|member| member.config.name == FRESH);
    if let Some(partition) = first_fresh(scenario, placed).filter(|_| !is_declared) {
        let config = plain_producer(FRESH, partition, 0, retries_default(pace));
        members.push(Member::new(None, config));
    }
    if let Some(partition) = placed_partitions(placed, GROUP_OFFSETS, None)
        .first()
        .filter(|_| !is_hosted)
    {
        let id = Some(COORDINATOR.to_owned());
        let config = writer(COORDINATOR, *partition);
        members.push(Member::new(id, config));
    }
    if uses_transactions(scenario) && !placed.partitions.is_empty() {
        let config = writer(TRANSACTIONS, Partition(0));
        let id = Some(config.name.clone());
        members.push(Member::new(id, config));
    }
    if members.len() > MEMBERS_MAX {
        let sentence = format!(
            "the clients have {} partitions together: at most {MEMBERS_MAX} can be simulated",
            members.len()
        );
        return Err(refuse("clients", sentence));
    }
    let roster = Roster {
        members,
        first_scripted,
    };
    Ok((roster, hosted.map(|hosted| hosted.coordination)))
}

/// The part that one model client has of a client: `turn` of so many that `share` its records.
fn kind(
    client: &Client,
    partition: Partition,
    (turn, share): (u32, u32),
    pace: TimeModel,
    path: &str,
) -> Result<ClientKind, Refusal> {
    match client {
        Client::Producer {
            acks,
            records,
            retries,
            batch,
            ..
        } => {
            let batch = batch.unwrap_or(1);
            let own = records / share + u32::from(turn < records % share);
            if own % batch != 0 {
                let sentence = format!("{own} records for one partition do not fill batches of {batch}");
                return Err(refuse(path, sentence));
            }
            Ok(ClientKind::Producer(ProducerConfig {
                partition,
                acks: model_acks(*acks),
                batches: own / batch,
                batch_records: byte(path, "a batch of", u64::from(batch))?,
                // Differs from Kafka: in a timed run, 255 retries or more count as unlimited. In Kafka,
                // `delivery.timeout.ms` usually ends them earlier anyway.
                retries: retries.map_or_else(|| retries_default(pace), |given| given.min(255) as u8),
            }))
        }
        Client::Consumer { reset, wants, .. } => Ok(ClientKind::Consumer(ConsumerConfig {
            partition,
            reset: model_reset(*reset),
            wants: match wants {
                schema::Wants::Records => Wants::Records,
                schema::Wants::EndOffset => Wants::EndOffset,
            },
            nearby: Brokers::new(),
        })),
        Client::Group { .. }
        | Client::Member { .. }
        | Client::Idempotent { .. }
        | Client::Transactional { .. }
        | Client::KafkaProducer { .. } => {
            unreachable!("only plain producers and consumers are divided by partition")
        }
    }
}

/// Returns the brokers in this rack, if the cluster has a replica selector.
fn nearby(scenario: &Scenario, rack: &str) -> Brokers {
    if !scenario.settings.contains_key(SELECTOR) {
        return Brokers::new();
    }
    let there = scenario
        .racks
        .iter()
        .filter(|(id, own)| *own == rack && scenario.brokers.contains(id));
    there.map(|(node, _)| BrokerId(node.0)).collect()
}

/// Kafka tries until the delivery timeout, as the model does with `u8::MAX`; without a clock there is none.
fn retries_default(pace: TimeModel) -> u8 {
    match pace {
        TimeModel::Clock => u8::MAX,
        TimeModel::Free => RETRIES_FREE,
    }
}

/// The partition that the script's first write without a client goes to.
fn first_fresh(scenario: &Scenario, placed: &Placed) -> Option<Partition> {
    scenario.script.iter().find_map(|event| match event {
        Event::Produce {
            client: None,
            topic,
            partition,
            ..
        } => placed_partitions(placed, topic, Some(*partition)).first().copied(),
        Event::ProduceBatch { topic, partition, .. } => placed_partitions(placed, topic, *partition).first().copied(),
        _ => None,
    })
}

/// The model's word for an `acks` of the scenario.
pub fn model_acks(acks: schema::Acks) -> Acks {
    match acks {
        schema::Acks::All => Acks::All,
        schema::Acks::One => Acks::Leader,
        schema::Acks::None => Acks::None,
    }
}
