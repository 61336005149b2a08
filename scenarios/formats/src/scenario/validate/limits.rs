//! Maximum sizes of a scenario. Larger scenarios are refused before all other checks.

use sim_text::input::messages as say;
use sim_text::input::path::Path;

use super::{Finding, error};
use crate::scenario::event::Event;
use crate::scenario::schema::{Client, Control, Scenario, Topic};

/// Maximum brokers of a cluster.
pub const BROKERS_MAX: u64 = 100;

/// Maximum controllers of a cluster.
pub const CONTROLLERS_MAX: u64 = 32;

/// Maximum partitions of a cluster, including topics that events create. A topic counts as at least one partition.
pub const PARTITIONS_MAX: u64 = 4_000;

/// Maximum replicas of all assignments together.
pub const REPLICAS_MAX: u64 = PARTITIONS_MAX * BROKERS_MAX;

use sim_tools::command::tools::clients::RECORDS_MAX;

/// Maximum events of a script.
pub const EVENTS_MAX: u64 = 10_000;

/// Maximum records, and maximum events in `meanwhile`, of a scenario with a `load`.
const RECORDS_OF_LOAD_MAX: u64 = 2_000_000_000;
const EVENTS_OF_LOAD_MAX: u64 = 1_000_000;

/// Maximum elements of each other list or map.
pub const ELEMENTS_MAX: u64 = 256;

/// Maximum clients, including the members of groups. A group may have a member for each partition.
pub const CLIENTS_MAX: u64 = PARTITIONS_MAX;

pub(super) fn check(scenario: &Scenario) -> Vec<Finding> {
    let controllers = match &scenario.control {
        Control::Kraft { controllers } => controllers.len() as u64,
        Control::KraftCombined { nodes } => nodes.len() as u64,
        Control::ZooKeeper { ensemble, .. } => u64::from(*ensemble),
    };
    let topics = || scenario.all_topics();
    let sizes = scenario.sizes();
    let partitions = |first: &dyn Fn(&Topic) -> u64| {
        let size = |topic: &Topic| first(topic).max(sizes[topic.name.as_str()].grown).max(1);
        topics().map(size).fold(0, u64::saturating_add)
    };
    let named = partitions(&Topic::partition_count);
    let all = if named > PARTITIONS_MAX {
        0
    } else {
        partitions(&|topic| scenario.partitions_of(topic).min(PARTITIONS_MAX))
    };
    let config = topics().map(|topic| topic.config.len() as u64).max().unwrap_or(0);
    let (records_max, meanwhile_max) = match scenario.load {
        Some(_) => (RECORDS_OF_LOAD_MAX, EVENTS_OF_LOAD_MAX),
        None => (RECORDS_MAX, EVENTS_MAX),
    };
    let totals = [
        ("controllers", "control", controllers, CONTROLLERS_MAX),
        ("partitions in all", "topics", named, PARTITIONS_MAX),
        ("partitions with `num.partitions`", "topics", all, u16::MAX.into()),
        ("replicas in all", "topics", topics().map(assigned).sum(), REPLICAS_MAX),
        ("settings of one topic", "topics", config, ELEMENTS_MAX),
        ("records in all", "clients", records(scenario), records_max),
        ("clients", "clients", clients(scenario), CLIENTS_MAX),
    ];
    let (presets, initial) = (&scenario.broker_presets, &scenario.initial_controllers);
    let lengths = [
        ("brokers", "brokers", scenario.brokers.len(), BROKERS_MAX),
        ("events", "script", scenario.script.len(), EVENTS_MAX),
        ("events", "meanwhile", scenario.meanwhile.len(), meanwhile_max),
        ("operator commands", "faults", scenario.faults.admin.len(), ELEMENTS_MAX),
        ("settings", "settings", scenario.settings.len(), ELEMENTS_MAX),
        ("switches", "switches", scenario.switches.len(), ELEMENTS_MAX),
        ("releases of brokers", "broker_presets", presets.len(), ELEMENTS_MAX),
        ("controllers", "initial_controllers", initial.len(), CONTROLLERS_MAX),
        ("racks", "racks", scenario.racks.len(), ELEMENTS_MAX),
        ("properties", "properties", scenario.properties.len(), ELEMENTS_MAX),
        ("omitted properties", "omit", scenario.omit.len(), ELEMENTS_MAX),
        ("witnesses", "witnesses", scenario.witnesses.len(), ELEMENTS_MAX),
    ];
    let lengths = lengths.map(|(what, field, length, max)| (what, field, length as u64, max));
    let limits = lengths.into_iter().chain(totals);
    let too_many = limits.filter(|(_, _, count, max)| count > max);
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
        let count: u64 = scenario.number(name)?;
        let what = format!("{what} in `{name}`");
        let message = say::TOO_MANY.with(&[("count", &count), ("what", &what), ("max", &max)]);
        (count > max).then(|| error(Path::field("settings").key(name), message))
    })
}

/// Counts the replicas in the assignment of a topic.
fn assigned(topic: &Topic) -> u64 {
    topic.assignment.iter().flatten().map(|row| row.len() as u64).sum()
}

fn clients(scenario: &Scenario) -> u64 {
    let clients = scenario.clients.iter().map(|client| match client {
        Client::Group { members, .. } => u64::from(*members).max(1),
        Client::Producer { .. } | Client::Consumer { .. } | Client::Member { .. } => 1,
        Client::KafkaProducer { .. } | Client::Idempotent { .. } | Client::Transactional { .. } => 1,
    });
    clients.fold(0, u64::saturating_add)
}

fn records(scenario: &Scenario) -> u64 {
    let written = scenario.clients.iter().filter_map(Client::records);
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
