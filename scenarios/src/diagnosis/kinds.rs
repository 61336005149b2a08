//! Small clusters that stand for a large one: each has one of its partitions, with only the replicas and the clients of that.

use std::collections::BTreeMap;

use models::config::{ClientKind, Config, TimeModel};
use models::terms::faults::Fault;
use models::terms::ids::Partition;
use models::world::settle::settled;
use sim_core::words::{counted, grouped, plural, prose_list};
use sim_formats::build::{ClusterSetup, build};
use sim_formats::scenario::nodes::has_quorum;
use sim_formats::scenario::schema::{Client, Control, Scenario, Topic};
use sim_tools::ids::NodeId;

use crate::diagnosis::case::{Case, first_error};
use crate::diagnosis::roles::{Roles, written_partitions};

/// Up to this size, random faults meet the replicas of one partition often enough.
const BROKERS_MAX: usize = 5;
pub(crate) const PARTITIONS_MAX: usize = 8;
/// No known bug needs more records.
const RECORDS_MAX: u32 = 4;

/// A partition that stands for all with the same settings, clients and number of replicas.
#[derive(Clone)]
pub(crate) struct Kind {
    pub scenario: Scenario,
    partition: Partition,
}

/// Returns the kinds of the partitions with a client. There are none if the cluster is small, or if its partitions depend on each
/// other, as with commands, coordinators and an outage at the start.
pub(crate) fn kinds(scenario: &Scenario, built: &ClusterSetup) -> Vec<Kind> {
    let config = &built.config;
    let is_large =
        config.partitions.len() > PARTITIONS_MAX || config.brokers.len() > BROKERS_MAX && config.partitions.len() > 1;
    if is_large {
        of_any_size(scenario, config)
    } else {
        Vec::new()
    }
}

/// Returns the simplest clusters with the same losses: each has one partition, one controller and no consumer, as far as possible.
pub(crate) fn simplest(scenario: &Scenario, config: &Config) -> Vec<Kind> {
    simplified(scenario, config, with_one_controller)
}

/// Returns the clusters in which the guided search looks for a loss. A race between replicas shows soonest in the simplest ones, but
/// if the controllers can fail, the search needs them too.
pub(crate) fn for_races(scenario: &Scenario, config: &Config) -> Vec<Kind> {
    let mut kinds = simplified(scenario, config, Scenario::clone);
    for simple in simplest(scenario, config) {
        if kinds.iter().all(|kind| kind.scenario != simple.scenario) {
            kinds.push(simple);
        }
    }
    kinds
}

/// Returns clusters with one partition and no consumer. `control_plane` may also simplify their controllers.
fn simplified(scenario: &Scenario, config: &Config, control_plane: fn(&Scenario) -> Scenario) -> Vec<Kind> {
    let mut kinds = if config.partitions.len() > 1 {
        of_any_size(scenario, config)
    } else {
        Vec::new()
    };
    if kinds.is_empty() {
        kinds.push(Kind {
            scenario: scenario.clone(),
            partition: Partition(0),
        });
    }
    for kind in &mut kinds {
        let mut simple = control_plane(&kind.scenario);
        simple
            .clients
            .retain(|client| !matches!(client, Client::Consumer { .. }));
        let is_valid = first_error(&simple).is_none();
        if is_valid && scenario.prelude.is_none() && build(&simple, Some(TimeModel::Free)).is_ok() {
            kind.scenario = simple;
        }
    }
    kinds
}

/// With ZooKeeper, the first broker starts as the controller, but in Kafka any can. A leader that is the controller can return without
/// its data before another one notices. So this returns the simplest clusters in which it is not, with these two brokers exchanged.
pub(crate) fn led_by_controller(scenario: &Scenario, config: &Config) -> Vec<Kind> {
    if !scenario.broker_presets.is_empty() || !config.has_zookeeper() || !config.can_lose_data() {
        return Vec::new();
    }

    let exchanged = |mut kind: Kind| {
        let controller = config.broker_ids().next()?;
        let replicas = kind.scenario.topics[0].assignment.as_mut()?.first_mut()?;
        let leader = *replicas.first().filter(|id| **id != controller)?;
        let other = |id: NodeId| match id {
            _ if id == leader => controller,
            _ if id == controller => leader,
            _ => id,
        };
        replicas.iter_mut().for_each(|id| *id = other(*id));
        kind.scenario.racks = std::mem::take(&mut kind.scenario.racks)
            .into_iter()
            .map(|(id, rack)| (other(id), rack))
            .collect();
        kind.scenario = with_one_controller(&kind.scenario);
        Some(kind)
    };
    of_any_size(scenario, config)
        .into_iter()
        .filter_map(exchanged)
        .collect()
}

/// A healthy quorum decides as one controller does.
fn with_one_controller(scenario: &Scenario) -> Scenario {
    let mut simple = scenario.clone();
    if let Control::ZooKeeper { protocol, .. } = &mut simple.control {
        *protocol = None;
    } else if has_quorum(scenario) && !can_lose_majority_with_racks(scenario) {
        let unused = (101..).filter(|id| !scenario.brokers.contains(&NodeId(*id)));
        simple.replace_control(Control::kraft(unused.take(1)));
    }
    simple
}

/// Whether the racks that may be down together, or cut off together, have so many voters that the others are no majority.
fn can_lose_majority_with_racks(scenario: &Scenario) -> bool {
    let racks: Vec<Option<&String>> = match &scenario.control {
        Control::Kraft { controllers: ids } | Control::KraftCombined { nodes: ids } => {
            ids.iter().map(|id| scenario.racks.get(id)).collect()
        }
        Control::ZooKeeper { ensemble, .. } => (1..=*ensemble).map(|id| scenario.zookeeper_racks.get(&id)).collect(),
    };
    let size = |rack: &&String| racks.iter().filter(|other| **other == Some(rack)).count();
    let largest = racks.iter().flatten().map(size).max();
    let faults = &scenario.faults;
    let failing = faults.rack_power.saturating_add(faults.rack_wipe).max(faults.rack_cut);
    2 * usize::from(failing) * largest.unwrap_or(0) >= racks.len()
}

fn of_any_size(scenario: &Scenario, config: &Config) -> Vec<Kind> {
    let is_coupled = !scenario.faults.admin.is_empty() || config.coordination.is_some() || scenario.migration.is_some();
    if is_coupled || scenario.prelude.is_some() || scenario.state != Default::default() {
        return Vec::new();
    }
    let mut all: Vec<Kind> = Vec::new();
    for partition in written_partitions(config) {
        let Some(small) = alone(scenario, config, partition) else {
            return Vec::new();
        };
        if !small.clients.is_empty() && all.iter().all(|kind| anonymous(&kind.scenario) != anonymous(&small)) {
            all.push(Kind {
                scenario: small,
                partition,
            });
        }
    }
    all
}

/// Returns `searched: t-0, which stands for the 1 kind of its 120 partitions`.
pub(crate) fn description(kinds: &[Kind], config: &Config) -> String {
    let names = prose_list(kinds.iter().map(|kind| config.partition_name(kind.partition)), "and");
    let what = if kinds.len() == 1 {
        "the only kind".to_owned()
    } else {
        format!("the {}", counted(kinds.len(), "kind"))
    };
    let verb = plural(kinds.len(), "stands", "stand");
    format!(
        "searched: {names}, which {verb} for {what} with clients among its {} partitions",
        grouped(config.partitions.len())
    )
}

fn alone(scenario: &Scenario, config: &Config, partition: Partition) -> Option<Scenario> {
    let name = &config.topic_of(partition).name;
    let replicas = config.placed(partition).assignment.to_vec();
    let topic = scenario.topics.iter().find(|topic| topic.name == *name)?;
    let mut small = scenario.clone();
    small.topics = vec![Topic {
        assignment: Some(vec![replicas.clone()]),
        partitions: None,
        replication: None,
        ..topic.clone()
    }];
    let is_controller = |id| match &scenario.control {
        Control::KraftCombined { nodes } => nodes.contains(&id),
        // The first broker becomes the controller.
        Control::ZooKeeper { .. } => config.broker_ids().next() == Some(id),
        Control::Kraft { .. } => false,
    };
    let stays = |id| replicas.contains(&id) || is_controller(id) || !scenario.brokers.contains(&id);
    small.brokers.retain(|id| stays(*id));
    small.racks.retain(|id, _| stays(*id));
    small.broker_presets.retain(|id, _| stays(*id));
    small.deployment.clear();
    small.first_partition.clear();
    small.clients.retain(|client| client.topic() == name);
    let shares = config.clients.iter().filter_map(|client| match &client.kind {
        ClientKind::Producer(producer) if producer.partition == partition => Some(producer.batches),
        ClientKind::Producer(_) | ClientKind::Consumer(_) => None,
    });
    let batches = shares.max().unwrap_or(1).clamp(1, RECORDS_MAX);
    for client in &mut small.clients {
        match client {
            Client::Producer {
                partition,
                records,
                batch,
                ..
            } => (*partition, *records) = (None, (*records).min(batches * batch.unwrap_or(1))),
            Client::Idempotent { partition, records, .. } | Client::KafkaProducer { partition, records, .. } => {
                (*partition, *records) = (None, RECORDS_MAX.min(*records))
            }
            _ => {}
        }
    }
    build(&small, Some(TimeModel::Free)).is_ok().then_some(small)
}

pub fn has_rack_faults(scenario: &Scenario) -> bool {
    scenario
        .faults
        .listed()
        .any(|(fault, _)| Fault::OF_RACKS.contains(&fault))
}

/// Returns what tells the kind of a small cluster.
fn anonymous(small: &Scenario) -> impl PartialEq {
    let mut clients = small.clients.clone();
    for client in &mut clients {
        if let Client::Producer { id, topic, .. }
        | Client::Idempotent { id, topic, .. }
        | Client::KafkaProducer { id, topic, .. }
        | Client::Consumer { id, topic, .. } = client
        {
            id.clear();
            topic.clear();
        }
    }
    let mut replicas_by_rack: BTreeMap<Option<&String>, usize> = BTreeMap::new();
    if has_rack_faults(small) {
        for id in small.topics[0].assignment.iter().flatten().flatten() {
            *replicas_by_rack.entry(small.racks.get(id)).or_default() += 1;
        }
    }
    (
        replicas_by_rack,
        clients,
        &small.topics[0].config,
        small.topics[0].replication_factor(),
        &small.broker_presets,
    )
}

impl Kind {
    /// Repeats a run of the small cluster in the large one.
    pub(crate) fn lift(&self, case: &Case, large: &Scenario) -> Option<Case> {
        if case.scenario.control != large.control {
            return None;
        }
        let small = case.scenario.clone();
        let scenario = Scenario {
            faults: small.faults,
            switches: small.switches,
            properties: small.properties,
            omit: small.omit,
            expect: small.expect,
            ..large.clone()
        };
        let config = build(&scenario, Some(TimeModel::Free)).ok()?.config;
        let replicas = &config.placed(self.partition).assignment;
        let roles = Roles::of(&case.built().config, &config, self.partition, replicas);
        let found = roles.replay(&case.found.decisions, &settled(&config), case.property())?;
        Some(Case { scenario, found })
    }
}
