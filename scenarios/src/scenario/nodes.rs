//! The nodes of a scenario, and whether they form a quorum.

use crate::command::Nodes;
use crate::scenario::schema::{Control, Scenario};

impl Nodes {
    /// Returns the nodes of a scenario.
    pub fn of(scenario: &Scenario) -> Self {
        let controllers = match &scenario.control {
            Control::Kraft { controllers } => Some(&controllers[..]),
            Control::KraftCombined { .. } => Some(&[][..]),
            Control::ZooKeeper { .. } => None,
        };
        Self::new(&scenario.brokers, controllers)
    }
}

/// Whether several controllers decide, or one that is a broker.
pub(crate) fn has_quorum(scenario: &Scenario) -> bool {
    match &scenario.control {
        Control::Kraft { controllers } => controllers.len() > 1,
        Control::KraftCombined { .. } => true,
        Control::ZooKeeper { .. } => false,
    }
}
