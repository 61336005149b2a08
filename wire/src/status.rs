//! The state of a cluster as plain data, for tests and for the page.

use std::fmt;

use models::state::broker::Stage;
use models::terms::ids::{BrokerId, Listed};
use serde::Serialize;
use sim_cluster::losses::Loss;

use crate::coordinators::Coordinators;
use crate::listeners::Endpoints;
use crate::server::Server;
use crate::simulation::Simulation;
use crate::store::{RecordStore, record_id};

/// The state of a cluster.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Status {
    /// The virtual time since the cluster has started.
    pub time_ms: u64,
    /// The number of connections of clients.
    pub connections: usize,
    /// The estimated memory for records in bytes.
    pub memory: usize,
    /// By id.
    pub brokers: Vec<BrokerStatus>,
    /// By name, as the controller has them.
    pub partitions: Vec<PartitionStatus>,
    /// By coordinator.
    pub groups: Vec<GroupStatus>,
    /// The first violation of each property, if the cluster checks them.
    pub violations: Vec<String>,
    /// The latest lines of the log.
    pub log: Vec<String>,
}

/// The state of a broker.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct BrokerStatus {
    /// `node.id`
    pub id: u32,
    /// `up`, `down`, `starting`, `stopping` or `paused`
    pub state: &'static str,
    /// One for each listener.
    pub addresses: Vec<String>,
}

/// The state of a partition.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct PartitionStatus {
    /// Such as `orders-0`.
    pub name: String,
    /// `None` while it is offline.
    pub leader: Option<u32>,
    /// The preferred leader first.
    pub replicas: Vec<u32>,
    /// The in-sync replicas.
    pub isr: Vec<u32>,
    /// The log start offset of the leader.
    pub start: Option<u32>,
    /// The high watermark of the leader.
    pub end: Option<u32>,
}

/// The state of a group.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct GroupStatus {
    /// `group.id`
    pub name: String,
    /// The id of the broker.
    pub coordinator: u32,
    /// Such as `Stable`.
    pub state: String,
    /// The number of members.
    pub members: usize,
}

impl Status {
    pub(crate) fn of(server: &mut Server) -> Self {
        server.write_log();
        let simulation = server.simulation();
        let groups = Coordinators(simulation)
            .groups()
            .map(|(broker, name, group)| GroupStatus {
                name: name.clone(),
                coordinator: broker.0,
                state: format!("{:?}", group.membership.phase().unwrap_or_default()),
                members: group.membership.members().len(),
            });
        Self {
            time_ms: simulation.time().as_us() / 1_000,
            connections: server.connections(),
            memory: server.store().weight(),
            brokers: simulation
                .config()
                .broker_ids()
                .map(|id| broker(simulation, server.endpoints(), id))
                .collect(),
            partitions: partitions(simulation),
            groups: groups.collect(),
            violations: server.violations.clone(),
            log: server.recent.iter().cloned().collect(),
        }
    }
}

fn broker(simulation: &Simulation, endpoints: &Endpoints, id: BrokerId) -> BrokerStatus {
    let life = simulation.life(id);
    BrokerStatus {
        id: id.0,
        state: match life.stage {
            Stage::Down => "down",
            _ if life.timers.is_frozen() => "paused",
            Stage::Registering(_) | Stage::Loaded => "starting",
            Stage::Serving => "up",
            Stage::Stopping | Stage::Leaving(_) => "stopping",
        },
        addresses: endpoints
            .of_broker(id)
            .map(|endpoint| format!("{}:{}", endpoints.host(), endpoint.port))
            .collect(),
    }
}

fn partitions(simulation: &Simulation) -> Vec<PartitionStatus> {
    let metadata = simulation.controller_metadata();
    let all = simulation
        .topic_names(metadata)
        .flat_map(|topic| simulation.partitions(metadata, topic));
    let ids = |brokers: &[BrokerId]| brokers.iter().map(|id| id.0).collect();
    let rows = all.filter_map(|(_, partition)| {
        let state = metadata.partition(partition)?;
        let log = state.leader.and_then(|leader| simulation.log(leader, partition));
        Some(PartitionStatus {
            name: simulation.config().partition_name(partition),
            leader: state.leader.map(|id| id.0),
            replicas: ids(&state.replicas),
            isr: ids(&state.isr),
            start: log.map(|log| log.start().0),
            end: log.map(|log| log.high_watermark().0),
        })
    });
    rows.collect()
}

/// Returns the acknowledged records that consumers cannot read. Those of batches without compression have their values.
pub(crate) fn losses(simulation: &Simulation, store: &RecordStore) -> Vec<Loss> {
    let mut losses = simulation.cluster().losses();
    for record in losses.iter_mut().flat_map(|loss| &mut loss.records) {
        if let Some(value) = record_id(&record.value).and_then(|id| store.value(id)) {
            record.value = String::from_utf8_lossy(value).into_owned();
        }
    }
    losses
}

/// One line for each broker, partition, group and violation.
impl fmt::Display for Status {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let listed = |ids: &[u32]| Listed(&ids.iter().copied().map(BrokerId).collect::<Vec<_>>()).to_string();
        let or_none = |number: Option<u32>| number.map_or_else(|| "none".to_owned(), |number| number.to_string());
        for one in &self.brokers {
            writeln!(f, "broker {}  {}  {}", one.id, one.state, one.addresses.join(","))?;
        }
        for one in &self.partitions {
            let (leader, replicas, isr, end) = (
                or_none(one.leader),
                listed(&one.replicas),
                listed(&one.isr),
                or_none(one.end),
            );
            writeln!(
                f,
                "{}  leader {leader}  replicas {replicas}  isr {isr}  end {end}",
                one.name
            )?;
        }
        for one in &self.groups {
            writeln!(
                f,
                "group {}  {}  coordinator {}  members {}",
                one.name, one.state, one.coordinator, one.members
            )?;
        }
        self.violations
            .iter()
            .try_for_each(|violation| writeln!(f, "VIOLATED {violation}"))
    }
}
