//! Maximum sizes of a scenario. Larger scenarios are refused before all other checks.

use std::collections::BTreeMap;

use super::{Finding, error};
use crate::input::messages as say;
use crate::input::path::Path;
use crate::scenario::event::{AdminCommand, Event};
use crate::scenario::schema::{Client, Control, Scenario, Topic};

/// Maximum brokers of a cluster.
pub const BROKERS_MAX: u64 = 100;

/// Maximum controllers of a cluster.
pub const CONTROLLERS_MAX: u64 = 32;

/// Maximum partitions of a cluster, including topics that events create. A topic counts as at least one partition.
pub const PARTITIONS_MAX: u64 = 4_000;

/// Maximum replicas of all assignments together.
pub const REPLICAS_MAX: u64 = PARTITIONS_MAX * BROKERS_MAX;

pub use crate::command::tools::clients::RECORDS_MAX;

/// Maximum events of a script.
pub const EVENTS_MAX: u64 = 10_000;

/// Maximum elements of each other list or map.
pub const ELEMENTS_MAX: u64 = 256;

/// Maximum clients, including the members of groups.
pub const CLIENTS_MAX: u64 = ELEMENTS_MAX;

pub(super) fn check(scenario: &Scenario) -> Vec<Finding> {
    let controllers = match &scenario.control {
        Control::Kraft { controllers } => controllers.len() as u64,
        Control::KraftCombined { nodes } => nodes.len() as u64,
        Control::ZooKeeper { ensemble, .. } => u64::from(*ensemble),
    };
    let count = |len: usize| len as u64;
    let topics = || scenario.topics.iter().chain(created_topics(scenario));
    let config = topics().map(|topic| count(topic.config.len())).max().unwrap_or(0);
    let limits = [
        ("brokers", "brokers", count(scenario.brokers.len()), BROKERS_MAX),
        ("controllers", "control", controllers, CONTROLLERS_MAX),
        ("partitions in all", "topics", partitions(scenario), PARTITIONS_MAX),
        ("replicas in all", "topics", topics().map(assigned).sum(), REPLICAS_MAX),
        ("settings of one topic", "topics", config, ELEMENTS_MAX),
        ("records in all", "clients", records(scenario), RECORDS_MAX),
        ("clients", "clients", clients(scenario), CLIENTS_MAX),
        ("events", "script", count(scenario.script.len()), EVENTS_MAX),
        ("events", "meanwhile", count(scenario.meanwhile.len()), EVENTS_MAX),
        (
            "operator commands",
            "faults",
            count(scenario.faults.admin.len()),
            ELEMENTS_MAX,
        ),
        ("settings", "settings", count(scenario.settings.len()), ELEMENTS_MAX),
        ("switches", "switches", count(scenario.switches.len()), ELEMENTS_MAX),
        (
            "presets of brokers",
            "broker_presets",
            count(scenario.broker_presets.len()),
            ELEMENTS_MAX,
        ),
        (
            "controllers",
            "initial_controllers",
            count(scenario.initial_controllers.len()),
            CONTROLLERS_MAX,
        ),
        ("racks", "racks", count(scenario.racks.len()), ELEMENTS_MAX),
        (
            "properties",
            "properties",
            count(scenario.properties.len()),
            ELEMENTS_MAX,
        ),
        ("omitted properties", "omit", count(scenario.omit.len()), ELEMENTS_MAX),
        ("witnesses", "witnesses", count(scenario.witnesses.len()), ELEMENTS_MAX),
    ];
    let too_many = limits.into_iter().filter(|(_, _, count, max)| count > max);
    let findings = too_many.map(|(what, field, count, max)| {
        error(
            Path::field(field),
            say::TOO_MANY.with(&[("count", &count), ("what", &what), ("max", &max)]),
        )
    });
    findings.chain(sizes_of_topics(scenario)).collect()
}

/// Checks the settings that give a size to topics which a command or a client creates later.
fn sizes_of_topics(scenario: &Scenario) -> impl Iterator<Item = Finding> + '_ {
    let limits = [
        ("num.partitions", "partitions", PARTITIONS_MAX),
        ("offsets.topic.num.partitions", "partitions", PARTITIONS_MAX),
        ("transaction.state.log.num.partitions", "partitions", PARTITIONS_MAX),
        ("default.replication.factor", "replicas", BROKERS_MAX),
    ];
    limits.into_iter().filter_map(|(name, what, max)| {
        let count: u64 = scenario.settings.get(name)?.to_string().parse().ok()?;
        let what = format!("{what} in `{name}`");
        let message = say::TOO_MANY.with(&[("count", &count), ("what", &what), ("max", &max)]);
        (count > max).then(|| error(Path::field("settings").key(name), message))
    })
}

/// Counts the replicas in the assignment of a topic.
fn assigned(topic: &Topic) -> u64 {
    topic.assignment.iter().flatten().map(|row| row.len() as u64).sum()
}

/// Counts the partitions of all topics after they have grown.
fn partitions(scenario: &Scenario) -> u64 {
    let mut grown = BTreeMap::new();
    for (topic, count) in added_partitions(scenario) {
        let most = grown.entry(topic).or_insert(0);
        *most = count.max(*most);
    }
    let topics = scenario.topics.iter().chain(created_topics(scenario));
    topics
        .map(|topic| {
            let grown = grown.get(topic.name.as_str()).copied().unwrap_or(0);
            topic.partition_count().max(grown).max(1)
        })
        .fold(0, u64::saturating_add)
}

/// Returns the topics that events and operator commands enlarge, with their new number of partitions.
fn added_partitions(scenario: &Scenario) -> impl Iterator<Item = (&str, u64)> {
    let by_events = scenario.script.iter().filter_map(|event| match event {
        Event::AddPartitions { topic, partitions, .. } => Some((topic.as_str(), u64::from(*partitions))),
        _ => None,
    });
    let by_commands = scenario.faults.admin.iter().filter_map(|command| match command {
        AdminCommand::AddPartitions { topic, partitions, .. } => Some((topic.as_str(), u64::from(*partitions))),
        _ => None,
    });
    by_events.chain(by_commands)
}

fn clients(scenario: &Scenario) -> u64 {
    let clients = scenario.clients.iter().map(|client| match client {
        Client::Group { members, .. } => u64::from(*members).max(1),
        Client::Producer { .. } | Client::Consumer { .. } | Client::Member { .. } => 1,
        Client::Idempotent { .. } | Client::Transactional { .. } => 1,
    });
    clients.fold(0, u64::saturating_add)
}

fn records(scenario: &Scenario) -> u64 {
    let written = scenario.clients.iter().filter_map(|client| Some(client.writes()?.1));
    let produced = scenario
        .script
        .iter()
        .map(|event| match event {
            Event::Produce { .. } => 1,
            Event::ProduceBatch { records, .. } => u64::from(*records),
            _ => 0,
        })
        .fold(0, u64::saturating_add);
    written.fold(produced, u64::saturating_add)
}

/// Returns the topics that events and operator commands create.
pub(super) fn created_topics(scenario: &Scenario) -> impl Iterator<Item = &Topic> {
    let by_events = scenario.script.iter().filter_map(|event| match event {
        Event::CreateTopic { topic, .. } => Some(topic),
        _ => None,
    });
    let by_commands = scenario.faults.admin.iter().filter_map(|command| match command {
        AdminCommand::CreateTopic { topic } => Some(topic),
        AdminCommand::Elect { .. } | AdminCommand::AlterConfig { .. } | AdminCommand::Reassign { .. } => None,
        AdminCommand::CancelReassignment { .. }
        | AdminCommand::AddPartitions { .. }
        | AdminCommand::DeleteTopic { .. }
        | AdminCommand::DeleteRecords { .. }
        | AdminCommand::AddController { .. }
        | AdminCommand::RemoveController { .. } => None,
    });
    by_events.chain(by_commands)
}
