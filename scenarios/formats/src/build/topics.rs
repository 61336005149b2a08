//! Builds topics and partitions with their settings, and places the replicas that the file does not assign.

use std::collections::BTreeMap;
use std::ops::Range;

use models::config::{Config, Creation, Flush, MessageFormat, PartitionConfig, TRANSACTION_STATE, TopicConfig};
use models::decisions::placement::{Algorithm, Origin, Placer};
use models::message::Command;
use models::terms::ids::{BrokerId, Brokers, Partition, TopicIndex};
use models::terms::tiered::TierSettings;
use models::terms::{Election, TopicSettings, UncleanElection};
use sim_tools::command::steps::Transacting;
use sim_tools::coverage::{Class, Owner, has_class, is_listed};
use sim_tools::ids::{NodeId, PartitionIndex};
use sim_tools::tools::configs::{ClusterConfigs, is_dynamic, on_topics};
use sim_tools::tools::view::{ConfigEntry, PartitionView, TopicView};

use super::{Refusal, refuse};
use crate::internal_topics::{GROUP_OFFSETS, STATE_PARTITIONS};
use crate::names;
use crate::scenario::config_value::ConfigValue;
use crate::scenario::event::{AdminCommand, ElectionKind, Event};
use crate::scenario::schema::{Client, Control, Scenario, Topic};
use crate::scenario::settings::{Scope, node_setting};

pub const MIN_ISR: &str = "min.insync.replicas";
pub const UNCLEAN: &str = "unclean.leader.election.enable";
const FLUSH: &str = "flush.messages";
const FORMAT: &str = "message.format.version";
pub(super) const MIXED_FLUSHES: &str = "topics with and without `flush.messages: 1` cannot be simulated together";

/// Topics and partitions as the model numbers them.
pub(super) struct Placed {
    pub(super) topics: Vec<TopicConfig>,
    pub(super) partitions: Vec<PartitionConfig>,
    pub(super) flush: Flush,
    pub(super) tiers: BTreeMap<TopicIndex, TierSettings>,
    pub(super) settings: Vec<BTreeMap<String, String>>,
}

impl Placed {
    fn empty(scenario: &Scenario) -> Result<Self, Refusal> {
        Ok(Self {
            topics: Vec::new(),
            partitions: Vec::new(),
            flush: flushes(scenario)?,
            tiers: BTreeMap::new(),
            settings: Vec::new(),
        })
    }
}

/// Only this topic, which the script creates.
pub(super) fn alone(scenario: &Scenario, topic: &Topic) -> Result<Placed, Refusal> {
    let mut placed = Placed::empty(scenario)?;
    add(scenario, topic, "script", Existence::Later, &mut placed)?;
    place_later(scenario, &sorted_brokers(scenario), &mut placed);
    Ok(placed)
}

/// All topics of the scenario, those that exist first, then those that events create.
pub(super) fn place(scenario: &Scenario) -> Result<Placed, Refusal> {
    let mut placed = Placed::empty(scenario)?;
    for (at, topic) in scenario.topics.iter().enumerate() {
        add(
            scenario,
            topic,
            &format!("topics[{at}]"),
            Existence::FromTheBeginning,
            &mut placed,
        )?;
    }
    let offsets = uses_groups(scenario).then(|| offsets_topic(scenario, scenario.brokers.len()));
    let states = uses_transactions(scenario).then(|| state_topic(scenario, scenario.brokers.len()));
    for topic in scenario.created_topics().chain(&offsets).chain(&states) {
        if placed.topics.iter().all(|known| known.name != topic.name) {
            add(scenario, topic, "script", Existence::Later, &mut placed)?;
        }
    }
    let brokers = sorted_brokers(scenario);
    place_later(scenario, &brokers, &mut placed);
    place_again(scenario, &mut placed);
    for command in scenario.admin_commands() {
        if let AdminCommand::AddPartitions {
            topic,
            partitions,
            assignment,
        } = command
        {
            grow(
                scenario,
                &brokers,
                &topic,
                partitions,
                assignment.as_deref(),
                &mut placed,
            )?;
        }
    }
    for command in scenario.admin_commands() {
        let AdminCommand::Reassign { topic, to } = command else {
            continue;
        };
        for partition in &mut placed.partitions {
            let is_meant = placed.topics[usize::from(partition.topic.0)].name == topic;
            if let Some(target) = to.get(&PartitionIndex(partition.number)).filter(|_| is_meant) {
                partition.may_move_to(&ids(target));
            }
        }
    }
    Ok(placed)
}

/// Returns the topics that exist from the beginning. All replicas are in sync, and the preferred ones lead.
pub fn layout(scenario: &Scenario) -> Result<Vec<TopicView>, Refusal> {
    let placed = place(scenario)?;
    let mut topics: Vec<TopicView> = Vec::new();
    for (topic, settings) in placed.topics.iter().zip(&placed.settings) {
        let mut settings = settings.clone();
        settings.insert(MIN_ISR.to_owned(), topic.settings.min_isr.to_string());
        topics.push(TopicView {
            name: topic.name.clone(),
            id: None,
            partitions: Vec::new(),
            configs: settings
                .into_iter()
                .map(|(name, value)| ConfigEntry::new(name, value))
                .collect(),
        });
    }
    for partition in &placed.partitions {
        let replicas: Vec<_> = partition.assignment.iter().copied().collect();
        topics[usize::from(partition.topic.0)].partitions.push(PartitionView {
            partition: PartitionIndex(partition.number),
            leader: replicas.first().copied(),
            isr: replicas.clone(),
            replicas,
            reassignment: None,
            elr: Vec::new(),
            last_known_elr: Vec::new(),
        });
    }
    let exists = placed.topics.iter().map(|topic| topic.exists);
    let topics = topics.into_iter().zip(exists).filter(|(_, exists)| *exists);
    Ok(topics.map(|(topic, _)| topic).collect())
}

/// Returns true if the script has consumers in groups, or commands about them.
pub(super) fn uses_groups(scenario: &Scenario) -> bool {
    let has_group = scenario.clients.iter().any(|client| {
        matches!(client, Client::Group { .. }) || matches!(client, Client::Member { .. }) && scenario.loads_with(client)
    });
    has_group
        || scenario.events().any(|event| match event {
            Event::Consume { .. } => true,
            Event::Run { command, .. } => ["kafka-consumer-groups", "--group", ".join "]
                .iter()
                .any(|word| command.contains(word)),
            Event::Transaction { does, .. } => matches!(does, Transacting::Offset { .. }),
            _ => false,
        })
}

/// Returns true if the script has transactional producers.
pub(super) fn uses_transactions(scenario: &Scenario) -> bool {
    let is_transactional = |event: &Event| matches!(event, Event::Transaction { .. });
    let repeats_transactions =
        |client: &Client| matches!(client, Client::Transactional { .. }) && scenario.loads_with(client);
    scenario.script.iter().any(is_transactional) || scenario.clients.iter().any(repeats_transactions)
}

/// Returns the topic of the coordinators of transactions, or else of groups, in a cluster with so many brokers.
pub fn internal_topic(scenario: &Scenario, name: &str, brokers: usize) -> Topic {
    match name {
        TRANSACTION_STATE => state_topic(scenario, brokers),
        _ => offsets_topic(scenario, brokers),
    }
}

/// Returns `__consumer_offsets` as the first consumer of a group creates it.
fn offsets_topic(scenario: &Scenario, brokers: usize) -> Topic {
    let replicas = scenario.number("offsets.topic.replication.factor").unwrap_or(3);
    Topic {
        name: GROUP_OFFSETS.to_owned(),
        assignment: None,
        partitions: Some(scenario.number("offsets.topic.num.partitions").unwrap_or(50)),
        replication: Some(replicas.min(brokers as u32)),
        config: BTreeMap::new(),
    }
}

/// Returns `__transaction_state` as the first transactional producer creates it. In a cluster that is too small for the defaults, it
/// has fewer replicas.
fn state_topic(scenario: &Scenario, brokers: usize) -> Topic {
    let replicas = scenario.number("transaction.state.log.replication.factor").unwrap_or(3);
    let replicas = replicas.min(brokers as u32);
    let min_isr = scenario
        .number("transaction.state.log.min.isr")
        .unwrap_or(2)
        .min(replicas);
    let mut config = BTreeMap::from([(MIN_ISR.to_owned(), ConfigValue::of_text(&min_isr.to_string()))]);
    // Kafka: `TransactionCoordinator.transactionStateTopicConfigs` overrides the default of the brokers.
    if scenario.setting(UNCLEAN).is_some() {
        config.insert(UNCLEAN.to_owned(), ConfigValue::Bool(false));
    }
    Topic {
        name: TRANSACTION_STATE.to_owned(),
        assignment: None,
        partitions: Some(
            scenario
                .number("transaction.state.log.num.partitions")
                .unwrap_or(STATE_PARTITIONS),
        ),
        replication: Some(replicas),
        config,
    }
}

pub(super) fn ids(nodes: &[NodeId]) -> Brokers {
    nodes.iter().map(|node| BrokerId(node.0)).collect()
}

pub(super) fn sorted_brokers(scenario: &Scenario) -> Brokers {
    let mut brokers = ids(&scenario.brokers);
    brokers.sort_unstable();
    brokers
}

/// Topics that an order creates without an assignment: the controller places them when it does.
fn place_later(scenario: &Scenario, brokers: &[BrokerId], placed: &mut Placed) {
    for topic in scenario.created_topics().filter(|topic| topic.assignment.is_none()) {
        let first = scenario.topics.iter().find(|known| known.name == topic.name);
        let at = placed.topics.iter().position(|known| known.name == topic.name);
        if first.is_some_and(|first| first.assignment.is_some()) {
            continue;
        }
        let of_topic = |partition: &&mut PartitionConfig| Some(usize::from(partition.topic.0)) == at;
        for partition in placed.partitions.iter_mut().filter(of_topic) {
            *partition = partition.clone().placed_later(brokers);
        }
    }
}

/// Notes the other replicas with which the commands of a search create a deleted topic, if all of them name the same ones.
fn place_again(scenario: &Scenario, placed: &mut Placed) {
    for (at, first) in scenario.topics.iter().enumerate() {
        let mut assignments = scenario.faults.admin.iter().filter_map(|command| match command {
            AdminCommand::CreateTopic { topic } if topic.name == first.name => Some(topic.assignment.as_ref()),
            _ => None,
        });
        let (Some(Some(rows)), Some(old_rows)) = (assignments.next(), &first.assignment) else {
            continue;
        };
        if rows == old_rows || rows.len() != old_rows.len() || assignments.any(|other| other != Some(rows)) {
            continue;
        }
        let of_topic = placed.partitions.iter_mut().filter(|it| usize::from(it.topic.0) == at);
        for (partition, row) in of_topic.zip(rows) {
            partition.may_move_to(&ids(row));
            partition.recreated_on = Some(ids(row));
        }
    }
}

/// Partitions that a topic gets later: placed as given, or by the controller when it creates them.
fn grow(
    scenario: &Scenario,
    brokers: &[BrokerId],
    topic: &str,
    count: u32,
    rows: Option<&[Vec<NodeId>]>,
    placed: &mut Placed,
) -> Result<(), Refusal> {
    let at = placed.topics.iter().position(|known| known.name == topic);
    let Some(index) = at.map(|at| TopicIndex(at as u16)) else {
        return Ok(());
    };
    let own = placed.partitions.iter().filter(|partition| partition.topic == index);
    let (have, copies) = own.fold((0, 1), |(have, copies), partition| {
        let first = if partition.number == 0 {
            partition.assignment.len()
        } else {
            copies
        };
        (have + 1, first)
    });
    let free = spread(scenario, brokers, have..count, copies);
    for number in have..count {
        let at = (number - have) as usize;
        let assignment = match rows {
            Some(rows) => rows.get(at).map(|row| ids(row)).unwrap_or_default(),
            None => free[at].clone(),
        };
        if assignment.is_empty() {
            let sentence = format!("partition {number} that topic `{topic}` gets has no replicas");
            return Err(refuse("script", sentence));
        }
        let mut partition = PartitionConfig::new(index, number, assignment);
        partition.birth = Creation::Added;
        if rows.is_none() {
            partition = partition.placed_later(brokers);
        }
        placed.partitions.push(partition);
    }
    Ok(())
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Existence {
    FromTheBeginning,
    Later,
}

fn add(scenario: &Scenario, topic: &Topic, path: &str, when: Existence, placed: &mut Placed) -> Result<(), Refusal> {
    let index = TopicIndex(placed.topics.len() as u16);
    let first = scenario.first_partition.get(&topic.name).copied().unwrap_or(0);
    for (number, assignment) in (first..).zip(assignment(scenario, topic, when)?) {
        if assignment.is_empty() {
            return Err(refuse(
                path,
                format!("partition {number} of topic `{}` has no replicas", topic.name),
            ));
        }
        placed.partitions.push(PartitionConfig::new(index, number, assignment));
    }
    placed.topics.push(TopicConfig {
        name: topic.name.clone(),
        settings: settings(scenario, topic),
        inherits_min_isr: !topic.config.contains_key(MIN_ISR),
        exists: when == Existence::FromTheBeginning,
        format: scenario
            .topic_setting(topic, FORMAT)
            .map_or_else(MessageFormat::default, format),
    });
    placed
        .tiers
        .extend(super::tiers::of_topic(scenario, topic, path)?.map(|settings| (index, settings)));
    placed.settings.push(named(scenario, topic));
    Ok(())
}

/// Replicas of each partition of a topic that exists from the beginning.
///
/// Differs from Kafka: a scenario places the replicas of its topics starting at the first rack and broker. Kafka starts
/// at a random one, so write an `assignment` if that matters.
pub(super) fn assignment(scenario: &Scenario, topic: &Topic, when: Existence) -> Result<Vec<Brokers>, Refusal> {
    if let Some(rows) = &topic.assignment {
        return Ok(rows.iter().map(|row| ids(row)).collect());
    }
    let brokers = sorted_brokers(scenario);
    let partitions = u32::try_from(scenario.partitions_of(topic)).unwrap_or(u32::MAX);
    let replication = scenario.replication_of(topic);
    if replication as usize > brokers.len() && when == Existence::Later {
        // The controller refuses it; only the number of replicas counts.
        let row: Brokers = brokers.iter().copied().cycle().take(replication as usize).collect();
        return Ok((0..partitions).map(|_| row.clone()).collect());
    }
    if replication as usize > brokers.len() {
        let sentence = format!("topic `{}` asks for replication {replication}", topic.name);
        return Err(refuse("topics", format!("{sentence} with {} brokers", brokers.len())));
    }
    Ok(spread(scenario, &brokers, 0..partitions, replication as usize))
}

/// Places the partitions with these numbers as the controller does while all brokers run.
pub(super) fn spread(
    scenario: &Scenario,
    brokers: &[BrokerId],
    numbers: Range<u32>,
    replication: usize,
) -> Vec<Brokers> {
    let algorithm = match scenario.control {
        Control::ZooKeeper { .. } => Algorithm::Alternating,
        Control::Kraft { .. } | Control::KraftCombined { .. } => Algorithm::Striped,
    };
    let racks = &scenario.placement_racks();
    let numbers = numbers.start as usize..numbers.end as usize;
    let order = scenario.placement_order;
    Placer {
        algorithm,
        racks,
        order,
    }
    .place(Origin::FirstBroker, brokers, &[], numbers, replication)
}

/// Every setting of a topic that the scenario names, for the topic or for all of them.
fn named(scenario: &Scenario, topic: &Topic) -> BTreeMap<String, String> {
    let own = topic.config.iter();
    let of_topics = scenario.settings.iter().filter_map(|(key, value)| {
        let setting = node_setting(key).filter(|setting| setting.scope == Scope::Topic)?;
        Some((setting.name.to_owned(), value.to_string()))
    });
    of_topics
        .chain(own.map(|(name, value)| (name.clone(), value.to_string())))
        .collect()
}

/// Returns the settings with which a topic starts.
pub fn settings(scenario: &Scenario, topic: &Topic) -> TopicSettings {
    let mut settings = TopicSettings {
        min_isr: 1,
        unclean: if scenario.is_unclean_by_default() {
            UncleanElection::Allowed
        } else {
            UncleanElection::Refused
        },
    };
    for name in [MIN_ISR, UNCLEAN] {
        if let Some(value) = scenario.topic_setting(topic, name) {
            settings = altered(settings, name, value);
        }
    }
    settings
}

/// Settings of a topic after one of them was changed; those that replication does not read change nothing.
pub fn altered(mut settings: TopicSettings, key: &str, value: &ConfigValue) -> TopicSettings {
    let value = value.to_string();
    match key {
        // More than any replication factor is as good as the largest number.
        MIN_ISR => settings.min_isr = value.parse::<u64>().map_or(u8::MAX, |min| min.min(255) as u8),
        UNCLEAN if value == "true" => settings.unclean = UncleanElection::Allowed,
        UNCLEAN => settings.unclean = UncleanElection::Refused,
        _ => {}
    }
    settings
}

/// The order that changes one setting of a topic.
pub fn alteration(topic: TopicIndex, before: TopicSettings, key: &str, value: &ConfigValue) -> Command {
    let settings = altered(before, key, value);
    match key {
        MIN_ISR => Command::SetMinIsr {
            topic: Some(topic),
            values: vec![(topic, settings.min_isr)],
        },
        _ => Command::AlterTopic(topic, settings),
    }
}

/// The order that sets `min.insync.replicas` of the cluster, or of one topic, with what holds for each topic concerned then.
pub fn min_isr_order(config: &Config, given: &ClusterConfigs, topic: Option<TopicIndex>) -> Command {
    let all = (0..config.topics.len()).map(|at| TopicIndex(at as u16));
    let concerned = all.filter(|each| topic.is_none_or(|topic| topic == *each));
    let held = |each: TopicIndex| holding(given, &config.topics[usize::from(each.0)].name).min_isr;
    let values = concerned.map(|each| (each, held(each))).collect();
    Command::SetMinIsr { topic, values }
}

/// Returns the effective settings of a topic: its own values, then those of all brokers.
pub fn holding(given: &ClusterConfigs, topic: &str) -> TopicSettings {
    let stock = TopicSettings::STOCK;
    let min_isr = given.effective(topic, MIN_ISR).and_then(|value| value.parse().ok());
    let unclean = match given.effective(topic, UNCLEAN).or_else(|| given.default_of(UNCLEAN)) {
        Some("true") => UncleanElection::Allowed,
        Some(_) | None => UncleanElection::Refused,
    };
    TopicSettings {
        min_isr: min_isr.unwrap_or(stock.min_isr),
        unclean,
    }
}

/// Returns true if a setting of topics or brokers may change while brokers run. The format and the flushes of a log are fixed.
pub fn is_followed(name: &str) -> bool {
    let name = on_topics(name).unwrap_or(name);
    let is_accepted = |owner| is_listed(owner, name) && !has_class(owner, name, Class::Refused);
    ![FLUSH, FORMAT].contains(&name) && (is_accepted(Owner::Topic) || is_dynamic(name) && is_accepted(Owner::Broker))
}

/// Returns the format of batches with this `message.format.version`. Formats up to 0.10 have no leader epochs.
fn format(version: &ConfigValue) -> MessageFormat {
    let version = version.to_string();
    let mut numbers = version.split(['.', '-']).map(str::parse::<u32>);
    match (numbers.next(), numbers.next()) {
        (Some(Ok(0)), Some(Ok(..=10))) => MessageFormat::WithoutEpochs,
        _ => MessageFormat::WithEpochs,
    }
}

/// `flush.messages`, which all topics share here: each append, or never.
fn flushes(scenario: &Scenario) -> Result<Flush, Refusal> {
    let topics = scenario.all_topics();
    let mut asked = topics.map(|topic| {
        let value = scenario.topic_setting(topic, FLUSH).map(ConfigValue::to_string);
        flush(value.as_deref())
    });
    let first = asked.next().unwrap_or(Flush::Never);
    if asked.any(|other| other != first) {
        return Err(refuse("topics", MIXED_FLUSHES));
    }
    Ok(first)
}

/// A partition of a topic, or all of them, in order.
pub fn partitions(config: &Config, topic: &str, number: Option<PartitionIndex>) -> Vec<Partition> {
    let wanted = |partition: &Partition| number.is_none_or(|number| config.placed(*partition).number == number.0);
    names::partitions(config, topic).filter(wanted).collect()
}

/// The model's word for an election.
pub(crate) fn election(kind: ElectionKind) -> Election {
    match kind {
        ElectionKind::Preferred => Election::Preferred,
        ElectionKind::Unclean => Election::Unclean,
    }
}

/// Converts `flush.messages`.
pub(super) fn flush(value: Option<&str>) -> Flush {
    if value == Some("1") {
        Flush::EveryAppend
    } else {
        Flush::Never
    }
}

pub(super) fn placed_partitions(placed: &Placed, topic: &str, number: Option<PartitionIndex>) -> Vec<Partition> {
    let of_topic = |at: &usize| placed.topics[usize::from(placed.partitions[*at].topic.0)].name == topic;
    let wanted = |at: &usize| number.is_none_or(|number| placed.partitions[*at].number == number.0);
    (0..placed.partitions.len())
        .filter(of_topic)
        .filter(wanted)
        .map(|at| Partition(at as u16))
        .collect()
}
