//! The state of brokers and partitions at the start, in the words of `kafka-topics --describe`.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use sim_tools::ids::{NodeId, PartitionIndex};

use crate::scenario::defaults::is_default;

/// A run can begin in an outage. `sim new scenario` writes the state of a pasted table in this form (see `docs/inputs.md`).
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct StartState {
    /// Brokers that crashed earlier and are down. Example: `down: [3]`.
    #[serde(skip_serializing_if = "is_default")]
    pub down: Vec<NodeId>,
    /// Brokers that were shut down cleanly and are down. Example: `stopped: [2]`.
    #[serde(skip_serializing_if = "is_default")]
    pub stopped: Vec<NodeId>,
    /// States of partitions, by topic and number. Their topics need an `assignment`. Others have the state that the controller gives
    /// them. Example: `partitions: {"t": {0: (leader: 1, isr: [1])}}`.
    #[serde(skip_serializing_if = "is_default")]
    pub partitions: BTreeMap<String, BTreeMap<PartitionIndex, PartitionStart>>,
    /// With a clock, running replicas outside `isr` do not fetch until their broker restarts or the leader changes, unless a
    /// reassignment adds them. An imported table has this. Example: `stuck_followers: true`.
    #[serde(skip_serializing_if = "is_default")]
    pub stuck_followers: bool,
}

/// The fields are the columns of `kafka-topics --describe`. Replicas outside `isr` and `elr` start behind the leader, and
/// catch up if their broker runs. In a search without a clock, that can happen at any step.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct PartitionStart {
    /// The leader. Default: the partition has none. Example: `leader: 1`.
    #[serde(skip_serializing_if = "is_default")]
    pub leader: Option<NodeId>,
    /// The in-sync replicas. Example: `isr: [1, 2]`.
    #[serde(skip_serializing_if = "is_default")]
    pub isr: Vec<NodeId>,
    /// The eligible leader replicas (KIP-966). Example: `elr: [2]`.
    #[serde(skip_serializing_if = "is_default")]
    pub elr: Vec<NodeId>,
    /// The last leader, if no replica is in sync or eligible. Example: `last_known_elr: [2]`.
    #[serde(skip_serializing_if = "is_default")]
    pub last_known_elr: Vec<NodeId>,
    /// Replicas that a running reassignment adds. They are part of the assignment of the topic. Example: `adding: [4]`.
    #[serde(skip_serializing_if = "is_default")]
    pub adding: Vec<NodeId>,
    /// Replicas that a running reassignment removes. They are part of the assignment of the topic. Example: `removing: [1]`.
    #[serde(skip_serializing_if = "is_default")]
    pub removing: Vec<NodeId>,
}

impl StartState {
    /// Returns true if the cluster starts settled.
    pub fn is_settled(&self) -> bool {
        self.down.is_empty() && self.stopped.is_empty() && self.partitions.is_empty()
    }

    /// Returns all brokers that are down.
    pub fn offline(&self) -> impl Iterator<Item = NodeId> + '_ {
        self.down.iter().chain(&self.stopped).copied()
    }

    /// Returns the state of a partition, if it has one.
    pub fn partition(&self, topic: &str, number: u32) -> Option<&PartitionStart> {
        self.partitions.get(topic)?.get(&PartitionIndex(number))
    }
}

impl PartitionStart {
    /// Returns the fields that list replicas, with their names.
    pub(crate) fn lists(&self) -> [(&'static str, &[NodeId]); 5] {
        [
            ("isr", &self.isr),
            ("elr", &self.elr),
            ("last_known_elr", &self.last_known_elr),
            ("adding", &self.adding),
            ("removing", &self.removing),
        ]
    }
}
