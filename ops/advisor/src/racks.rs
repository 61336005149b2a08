//! Spreads the nodes of a scenario over racks, and sets the number of its controllers.

use sim_formats::scenario::schema::{Control, Scenario};
use sim_tools::ids::NodeId;

/// Racks are named by letters.
pub const RACKS_MAX: usize = 26;
/// The smallest number of voters, and of their sites, that survives the loss of one.
pub(crate) const QUORUM: usize = 3;

/// Returns the names of so many racks, in turn and without an end.
pub(crate) fn names(count: usize) -> impl Iterator<Item = String> {
    ('a'..='z').take(count).map(String::from).cycle()
}

/// Puts the brokers into so many racks in turn, and likewise the separate controllers or the ZooKeeper servers.
///
/// With two racks, these have a third site. A single controller then stands for their majority, and has no rack.
pub fn spread(scenario: &mut Scenario, count: usize) {
    if count >= QUORUM && voters(scenario) == 1 {
        set_voters(scenario, QUORUM);
    }
    scenario.racks = scenario.brokers.iter().copied().zip(names(count)).collect();
    scenario.zookeeper_racks.clear();
    let sites = names(if count == 2 { QUORUM } else { count });
    match &scenario.control {
        _ if voters(scenario) == 1 => {}
        Control::Kraft { controllers } => scenario.racks.extend(controllers.iter().copied().zip(sites)),
        Control::ZooKeeper { ensemble, .. } => scenario.zookeeper_racks = (1..=*ensemble).zip(sites).collect(),
        Control::KraftCombined { .. } => {}
    }
}

/// Returns the number of controllers, or of ZooKeeper servers.
pub fn voters(scenario: &Scenario) -> usize {
    match &scenario.control {
        Control::Kraft { controllers: ids } | Control::KraftCombined { nodes: ids } => ids.len(),
        Control::ZooKeeper { ensemble, .. } => *ensemble as usize,
    }
}

/// Changes that number. Combined nodes stay combined, so they are at most as many as the brokers.
pub fn set_voters(scenario: &mut Scenario, count: usize) {
    let mut control = scenario.control.clone();
    match &mut control {
        Control::Kraft { controllers } => {
            let known = controllers.clone();
            let unused = (101..)
                .map(NodeId)
                .filter(|id| !known.contains(id) && !scenario.brokers.contains(id));
            *controllers = known.iter().copied().chain(unused).take(count).collect();
        }
        Control::KraftCombined { nodes } => *nodes = scenario.brokers.iter().copied().take(count).collect(),
        Control::ZooKeeper { ensemble, .. } => *ensemble = count as u32,
    }
    scenario.replace_control(control);
}
