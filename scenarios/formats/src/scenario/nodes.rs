//! The nodes of a scenario, their racks, and whether they form a quorum.

use std::collections::{BTreeMap, BTreeSet};

use models::config::TimeModel;
use models::terms::faults::Fault;
use models::terms::ids::{ControllerId, Node};
use sim_tools::command::Nodes;
use sim_tools::deployment::Process;
use sim_tools::ids::NodeId;

use crate::scenario::schema::{Control, RackAwareness, Scenario};

impl Scenario {
    /// Returns the brokers and the dedicated controllers, with the names that commands use for them.
    pub fn nodes(&self) -> Nodes {
        let controllers = match &self.control {
            Control::Kraft { controllers } => Some(&controllers[..]),
            Control::KraftCombined { .. } => Some(&[][..]),
            Control::ZooKeeper { .. } => None,
        };
        let nodes = self.racks.iter().map(|(id, rack)| (Process::Node(*id), rack));
        let servers = self.zookeeper_racks.iter();
        let servers = servers.map(|(number, rack)| (Process::ZooKeeper(*number), rack));
        let permanent = controllers.and_then(<[_]>::first).filter(|_| !has_quorum(self));
        Nodes::new(&self.brokers, controllers)
            .with_migration_controller(self.migration.as_ref().map(|migration| migration.controller))
            .with_racks(nodes.chain(servers))
            .with_deployment(&self.deployment)
            .with_permanent(permanent.copied())
            .with_log_dirs(self.log_dirs())
    }

    /// Returns the paths in the setting `log.dirs`. Without it, each broker has one directory.
    pub fn log_dirs(&self) -> Vec<String> {
        let paths = self
            .settings
            .get("log.dirs")
            .map(ToString::to_string)
            .unwrap_or_default();
        let paths = paths.split(',').map(str::trim).filter(|path| !path.is_empty());
        paths.map(str::to_owned).collect()
    }

    /// Returns the racks that the placement of replicas follows. Returns none if all brokers have the same rack.
    pub fn placement_racks(&self) -> BTreeMap<NodeId, String> {
        let different: BTreeSet<_> = self.brokers.iter().map(|id| self.racks.get(id)).collect();
        let mut racks = self.racks.clone();
        let is_followed = self.placement == RackAwareness::ByRacks && different.len() > 1;
        racks.retain(|id, _| is_followed && self.brokers.contains(id));
        racks
    }

    /// Returns the nodes that fail with each rack, the brokers first, if the fault budget lets racks fail.
    pub(crate) fn rack_members(&self, pace: TimeModel) -> BTreeMap<String, Vec<Node>> {
        let mut members: BTreeMap<String, Vec<Node>> = BTreeMap::new();
        if pace == TimeModel::Clock || Fault::OF_RACKS.iter().all(|fault| self.faults.number(*fault) == 0) {
            return members;
        }
        let controllers = match &self.control {
            Control::Kraft { controllers } => &controllers[..],
            Control::KraftCombined { .. } | Control::ZooKeeper { .. } => &[],
        };
        let brokers = self.brokers.iter().map(|id| (id, Node::Broker(*id)));
        let separate = controllers.iter().filter(|id| !self.brokers.contains(id));
        for (id, node) in brokers.chain(separate.map(|id| (id, Node::Voter(ControllerId(id.0))))) {
            if let Some(rack) = self.racks.get(id) {
                members.entry(rack.clone()).or_default().push(node);
            }
        }
        members
    }

    /// Places the replicas as if the brokers had no racks.
    pub fn ignore_racks_in_placement(&mut self) {
        if !self.placement_racks().is_empty() {
            self.placement = RackAwareness::IgnoreRacks;
        }
    }

    /// Replaces the control plane. The new voters get the racks of the old ones if they are as many and are not brokers.
    pub fn replace_control(&mut self, control: Control) -> Control {
        let racks: Vec<String> = match &self.control {
            Control::Kraft { controllers: ids } | Control::KraftCombined { nodes: ids } => {
                ids.iter().filter_map(|id| self.racks.get(id).cloned()).collect()
            }
            Control::ZooKeeper { .. } => std::mem::take(&mut self.zookeeper_racks).into_values().collect(),
        };
        let had_own_racks = self.racks.keys().any(|id| !self.brokers.contains(id));
        let is_carried = had_own_racks || matches!(self.control, Control::ZooKeeper { .. });
        self.racks.retain(|id, _| self.brokers.contains(id));
        match &control {
            Control::Kraft { controllers } if is_carried && controllers.len() == racks.len() => {
                self.racks.extend(controllers.iter().copied().zip(racks));
            }
            Control::ZooKeeper { ensemble, .. } if is_carried && *ensemble as usize == racks.len() => {
                self.zookeeper_racks = (1..).zip(racks).collect();
            }
            Control::Kraft { .. } | Control::KraftCombined { .. } | Control::ZooKeeper { .. } => {}
        }
        std::mem::replace(&mut self.control, control)
    }
}

/// Whether several controllers decide, or one that can fail because it is a broker or has a rack.
pub fn has_quorum(scenario: &Scenario) -> bool {
    match &scenario.control {
        Control::Kraft { controllers } => {
            controllers.len() > 1 || controllers.iter().any(|id| scenario.racks.contains_key(id))
        }
        Control::KraftCombined { .. } => true,
        Control::ZooKeeper { .. } => false,
    }
}
