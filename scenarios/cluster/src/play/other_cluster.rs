//! Processes on a disk that was formatted for another cluster. The cluster rejects them, so that their nodes are down in the model.

use models::terms::Event as Happening;
use sim_core::Action;
use sim_tools::ids::NodeId;
use sim_tools::tools::storage::inconsistent_cluster_id;

use super::Player;
use crate::journal::NOT_POSSIBLE;
use crate::view::CLUSTER_ID;

/// The cluster id on such a disk.
const OTHER_CLUSTER_ID: &str = "AAAAAAAAAAAAAAAAAAAAAg";

impl Player<'_, '_> {
    /// Starts a process on such a disk. With ZooKeeper it ends at once. With KRaft it continues to run.
    pub(super) fn start_on_foreign_disk(&mut self, node: NodeId, start: Happening) {
        let sentence = format!("{start} on a disk of another cluster");
        if self.foreign.contains(&node) || self.cluster.world().find(&Action::Environment(start)).is_none() {
            return self.add_event_line(format!("{sentence}{NOT_POSSIBLE}"));
        }
        self.add_event_line(sentence);
        let ids = (CLUSTER_ID, OTHER_CLUSTER_ID);
        let refused = inconsistent_cluster_id(self.cluster.cluster_settings().release(), node.0, self.votes(node), ids);
        self.add_line(refused);
        if !self.built.config.has_zookeeper() {
            self.foreign.insert(node);
        }
    }

    /// Stops such a process. Returns false if this node does not run one.
    pub(super) fn stop_foreign(&mut self, node: NodeId, stop: Happening) -> bool {
        let ran = self.foreign.remove(&node);
        if ran {
            self.add_event_line(stop.to_string());
        }
        ran
    }

    /// Returns true if the node is a controller. Controllers request votes before they fetch.
    fn votes(&self, node: NodeId) -> bool {
        let combined = self.built.config.quorum.as_ref().zip(self.built.broker(node));
        self.built.controller(node).is_some()
            || combined.is_some_and(|(roster, id)| roster.is_controller(roster.host(id)))
    }
}
