//! The nodes of a scenario, and whether they form a quorum.

use sim_tools::command::{HasNodes, Nodes};

use crate::scenario::schema::{Control, Scenario};

impl HasNodes for Scenario {
    fn nodes(&self) -> Nodes {
        let controllers = match &self.control {
            Control::Kraft { controllers } => Some(&controllers[..]),
            Control::KraftCombined { .. } => Some(&[][..]),
            Control::ZooKeeper { .. } => None,
        };
        Nodes::new(&self.brokers, controllers)
    }
}

/// Whether several controllers decide, or one that is a broker.
pub fn has_quorum(scenario: &Scenario) -> bool {
    match &scenario.control {
        Control::Kraft { controllers } => controllers.len() > 1,
        Control::KraftCombined { .. } => true,
        Control::ZooKeeper { .. } => false,
    }
}
