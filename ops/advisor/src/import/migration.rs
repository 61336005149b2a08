//! Recognises a cluster that migrates from ZooKeeper to KRaft by the modes of its nodes.

use std::collections::{BTreeMap, BTreeSet};

use models::rules::NEWEST_WITH_ZOOKEEPER;
use models::terms::migration::{Mode, Phase, Step};
use sim_core::words::labelled_list;
use sim_formats::scenario::migration::Migration;
use sim_formats::scenario::schema::{Control, Scenario};
use sim_tools::ids::NodeId;

use super::nodes::Node;

/// Returns the migration of a cluster with ZooKeeper, if its nodes are in one that can be simulated.
pub(super) fn of(nodes: &[(Option<u32>, Node)], scenario: &Scenario, assumed: &mut Vec<String>) -> Option<Migration> {
    let mut presets = scenario.broker_presets.values().chain([&scenario.preset]);
    let is_modelled =
        matches!(scenario.control, Control::ZooKeeper { .. }) && presets.all(|preset| preset == NEWEST_WITH_ZOOKEEPER);
    if !is_modelled
        || !scenario.zookeeper_racks.is_empty()
        || nodes.iter().all(|(_, node)| node.mode() != Some(Mode::Hybrid))
    {
        return None;
    }
    let controllers = || nodes.iter().filter(|(_, node)| node.is_controller());
    let listed = nodes.iter().flat_map(|(_, node)| node.voters().map(|(id, _)| id));
    let voters: BTreeSet<NodeId> = controllers()
        .filter_map(|(id, _)| *id)
        .chain(listed)
        .map(NodeId)
        .collect();
    if voters.iter().any(|id| scenario.brokers.contains(id)) {
        return None;
    }
    let mut migration = Migration::default();
    let unused = (migration.controller.0..)
        .map(NodeId)
        .find(|id| !scenario.brokers.contains(id));
    migration.controller = voters.first().copied().or(unused)?;
    migration.modes = modes(nodes, scenario, assumed);
    let (phase, usual, state) = match migration.modes.values().min()? {
        Mode::ZooKeeper => (Phase::Provisioned, Mode::ZooKeeper, "the quorum waits for the brokers"),
        Mode::Hybrid => (Phase::DualWrite, Mode::Hybrid, "the quorum has copied the metadata"),
        Mode::Kraft => (Phase::KraftBrokers, Mode::Kraft, "all brokers are in KRaft mode"),
    };
    migration.phase = phase;
    migration.modes.retain(|_, mode| *mode != usual);
    assumed.push(format!(
        "a migration to KRaft in which {state}; `sim plan migration` has its next step"
    ));
    if voters.len() != 1 {
        assumed.push(format!(
            "controller {} stands for the whole quorum",
            migration.controller
        ));
    }
    if controllers().any(|(_, node)| node.mode() == Some(Mode::Kraft)) {
        migration.done.push(Step::Finalize);
        assumed.push("a controller without the migration setting has become active since".to_owned());
    }
    Some(migration)
}

/// Returns the mode of each broker. One without a file has the earliest mode of the others.
fn modes(nodes: &[(Option<u32>, Node)], scenario: &Scenario, assumed: &mut Vec<String>) -> BTreeMap<NodeId, Mode> {
    let brokers = || nodes.iter().filter(|(_, node)| node.is_broker());
    let mut modes: BTreeMap<NodeId, Mode> = brokers()
        .filter_map(|(id, node)| Some((NodeId((*id)?), node.mode()?)))
        .collect();
    let earliest = brokers()
        .filter_map(|(_, node)| node.mode())
        .min()
        .unwrap_or(Mode::ZooKeeper);
    let mut others = scenario.brokers.clone();
    others.retain(|id| !modes.contains_key(id));
    if !others.is_empty() {
        assumed.push(format!(
            "the mode `{}` for {}, without a file",
            earliest.name(),
            labelled_list("broker", &others)
        ));
    }
    modes.extend(others.into_iter().map(|id| (id, earliest)));
    modes
}
