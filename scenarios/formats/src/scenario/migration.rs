//! The part of a scenario that lets a cluster with ZooKeeper migrate to KRaft.

use std::collections::BTreeMap;

use models::terms::migration::{Mode, Phase, Step};
use serde::{Deserialize, Serialize};
use sim_tools::ids::NodeId;

use super::defaults::is_default;

/// The largest epoch that a scenario or an operator may set.
pub const EPOCH_MAX: u32 = models::terms::ids::COUNTER_MAX - 1;

/// The quorum that a cluster with ZooKeeper migrates to, and the steps of its operator.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct Migration {
    /// Id of the controller, which stands for the whole quorum. Default: 3000.
    pub controller: NodeId,
    /// The phase at step 1. Default: `ZooKeeper`.
    #[serde(skip_serializing_if = "is_default")]
    pub phase: Phase,
    /// Brokers that were restarted in another mode after that phase.
    #[serde(skip_serializing_if = "is_default")]
    pub modes: BTreeMap<NodeId, Mode>,
    /// The epoch of the first leader of the quorum. Each election raises it, also one that fails. Default: 1.
    pub quorum_epoch: u32,
    /// Further steps before step 1. The cluster settles after each of them.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub done: Vec<Step>,
    /// Steps that a search takes in this order, each at any moment.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub steps: Vec<Step>,
    /// How often a search may give the quorum another leader. Default: 0.
    #[serde(skip_serializing_if = "is_default")]
    pub failovers: u8,
}

impl Default for Migration {
    fn default() -> Self {
        Self {
            controller: NodeId(3000),
            phase: Phase::default(),
            modes: BTreeMap::new(),
            quorum_epoch: 1,
            done: Vec::new(),
            steps: Vec::new(),
            failovers: 0,
        }
    }
}

impl Migration {
    /// Returns the reason why a step is not possible with these brokers.
    pub(crate) fn problem_of(&self, brokers: &[NodeId], step: Step) -> Option<String> {
        match step {
            Step::RestartAs { node, mode } | Step::Configure { node, mode } if node == self.controller => {
                (mode == Mode::ZooKeeper).then(|| "the mode of the controller is `Hybrid` or `Kraft`".to_owned())
            }
            Step::RestartAs { node, .. } | Step::Configure { node, .. } if !brokers.contains(&node) => {
                Some(format!("node {node} is neither a broker nor the controller"))
            }
            Step::SetControllerEpoch(epoch) if epoch > EPOCH_MAX => {
                Some(format!("the epoch must be at most {EPOCH_MAX}"))
            }
            _ => None,
        }
    }
}
