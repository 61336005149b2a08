//! Reads the state of a cluster with ZooKeeper: znodes, candidates for the controller, metadata updates.

use std::collections::{BTreeMap, BTreeSet};

use models::message::Msg;
use models::message::zookeeper::Request;
use models::metadata::{Cluster, PartitionState};
use models::state::broker::Stage;
use models::state::slots::Slot;
use models::state::zookeeper::{Path, Znode};
use models::terms::Lane;
use models::terms::ids::{BrokerId, Node, Partition, PartitionEpoch};
use models::world::migration::MigrationView;
use models::{Kafka, World};
use serde_json::{Value as Json, json};
use sim_cluster::NotModelled;
use sim_cluster::state::{image, life, next_message, tree};
use sim_core::Timed;
use sim_tools::ids::NodeId;

use super::StateChange;
use super::build::Blueprint;
use super::state_change::shown;

/// The `timestamp` of each znode. The tree of the model has no times.
const CREATED: &str = "1600000000000";

/// Returns the brokers that can become the controller: those with a session that run.
pub(super) fn candidates(world: &World<'_>, blueprint: &Blueprint) -> Vec<NodeId> {
    let Some(tree) = tree(world) else { return Vec::new() };
    let can = |id: &BrokerId| {
        let life = life(world, *id);
        tree.is_session(*id, life.epoch) && life.stage != Stage::Down && !life.timers.is_frozen()
    };
    blueprint.config().broker_ids().filter(can).collect()
}

/// Returns true if the next request of this broker makes it the controller.
pub(super) fn is_elected_next(world: &World<'_>, id: BrokerId) -> bool {
    let lane = Slot::Queue(Node::Broker(id), Node::ZooKeeper, Lane::Session);
    let asks = matches!(next_message(world, lane), Some(Msg::Zk(_, request)) if **request == Request::Elect);
    asks && tree(world).is_some_and(|tree| tree.controller.is_none())
}

/// Returns version and content of a znode, or `None` if it does not exist.
pub(super) fn znode(world: &World<'_>, blueprint: &Blueprint, path: &str) -> Result<Option<(u32, Json)>, NotModelled> {
    let none = || NotModelled(format!("the znode {path} is not modelled"));
    let tree = tree(world).ok_or_else(none)?;
    let old = blueprint.head.version.line() < (3, 4);
    Ok(match tree.get(parsed(blueprint, path).ok_or_else(none)?) {
        None => None,
        Some(Znode::Controller(id)) if old => Some((0, json!({"version": 1, "brokerid": id.0, "timestamp": CREATED}))),
        Some(Znode::Controller(id)) => {
            let claim = MigrationView::of(world).and_then(|view| view.nodes.claimed_in);
            let epoch = claim.map_or(-1, |epoch| i64::from(epoch.0));
            let fields = json!({"version": 2, "brokerid": id.0, "timestamp": CREATED, "kraftControllerEpoch": epoch});
            Some((0, fields))
        }
        Some(Znode::ControllerEpoch(epoch)) => {
            // Kafka: `KafkaZkClient.registerControllerAndIncrementControllerEpoch` (2.1) creates it with 0, then writes 1.
            let created = u32::from(blueprint.head.version.line() < (2, 1));
            Some((epoch.0.saturating_sub(created), json!(epoch.0)))
        }
        Some(Znode::State(state, author)) => {
            let isr: Vec<u32> = state.isr.iter().map(|id| id.0).collect();
            let mut fields = json!({
                "controller_epoch": author.0,
                "leader": state.leader.map_or(-1, |leader| leader.0 as i32),
                "version": 1,
                "leader_epoch": state.leader_epoch.0,
                "isr": isr,
            });
            if state.recovery == models::metadata::Recovery::Recovering && !old {
                fields["leader_recovery_state"] = json!(1);
            }
            Some((state.partition_epoch.0, fields))
        }
        Some(Znode::Broker(_)) => {
            let id = path
                .rsplit('/')
                .next()
                .and_then(|id| id.parse().ok())
                .ok_or_else(none)?;
            Some((1, registration(blueprint, id)))
        }
        Some(Znode::Topic | Znode::Config(_)) => return Err(none()),
    })
}

/// Returns the znode of a broker of 3.9.
fn registration(blueprint: &Blueprint, id: NodeId) -> Json {
    let address = blueprint.head.address_of(id);
    let address = address.trim_start_matches('/');
    let (host, port) = address.rsplit_once(':').unwrap_or((address, "0"));
    json!({
        "features": {},
        "listener_security_protocol_map": {"PLAINTEXT": "PLAINTEXT"},
        "endpoints": [format!("PLAINTEXT://{address}")],
        "jmx_port": -1,
        "port": port.parse::<u32>().unwrap_or(0),
        "host": host,
        "version": 5,
        "timestamp": CREATED,
    })
}

/// Parses paths such as `/controller`, `/brokers/ids/1` and `/brokers/topics/t/partitions/0/state`.
fn parsed(blueprint: &Blueprint, path: &str) -> Option<Path> {
    match path {
        "/controller" => return Some(Path::Controller),
        "/controller_epoch" => return Some(Path::ControllerEpoch),
        _ => {}
    }
    if let Some(id) = path.strip_prefix("/brokers/ids/") {
        return id.parse().ok().map(Path::Broker);
    }
    let rest = path.strip_prefix("/brokers/topics/")?.strip_suffix("/state")?;
    let (topic, number) = rest.split_once("/partitions/")?;
    let name = sim_tools::ids::TopicPartition::new(topic, number.parse::<u32>().ok()?);
    blueprint.partition(&name).map(Path::State)
}

/// The states of partitions that brokers have reported. The first report of a state counts.
#[derive(Debug, Default)]
pub(super) struct MetadataUpdates {
    last: BTreeMap<Partition, PartitionEpoch>,
    shown: BTreeSet<(Partition, PartitionEpoch, Option<BrokerId>)>,
}

impl MetadataUpdates {
    /// Returns the new states after the last action.
    pub(super) fn note(&mut self, blueprint: &Blueprint, timed: &Timed<'_, Kafka>) -> Vec<StateChange> {
        let mut changes = Vec::new();
        for place in &timed.scratch.touched {
            let Slot::Image(id) = timed.world.slots()[*place] else {
                continue;
            };
            let image = image(&timed.world, id);
            for (partition, state) in image.partitions() {
                if let Some(state) = self.is_new(partition, &masked(image, state)) {
                    changes.push(StateChange {
                        partition: blueprint.name(partition),
                        state: shown(&state),
                    });
                }
            }
        }
        changes
    }

    fn is_new(&mut self, partition: Partition, state: &PartitionState) -> Option<PartitionState> {
        let version = state.partition_epoch;
        let last = self.last.get(&partition).copied();
        if last.is_some_and(|known| known > version) || !self.shown.insert((partition, version, state.leader)) {
            return None;
        }
        self.last.insert(partition, version);
        Some(state.clone())
    }
}

/// Removes a leader that this broker considers dead. Kafka: `ZkMetadataCache.getPartitionMetadata`.
fn masked(image: &Cluster, state: &PartitionState) -> PartitionState {
    PartitionState {
        leader: state.leader.filter(|id| image.is_active(*id)),
        ..state.clone()
    }
}

/// Returns true if this is the id of a ZooKeeper server. The recorder numbers them from 21.
pub(super) fn is_server(blueprint: &Blueprint, id: NodeId) -> bool {
    let servers = blueprint.head.zookeepers;
    (21..21 + servers).contains(&id.0)
}
