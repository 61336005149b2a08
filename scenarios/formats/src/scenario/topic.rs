//! A topic as a scenario declares it.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use sim_tools::ids::NodeId;

use crate::scenario::config_value::ConfigValue;

/// A topic that exists at the start, or that an event creates. It has either `assignment`, or `partitions` and `replication`. A
/// scenario has up to 4,000 partitions in all, which also limits settings such as `num.partitions`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Topic {
    /// Kafka's rules for topic names apply. Example: `name: "t"`.
    pub name: String,
    /// Replicas of each partition, the preferred leader first. Default: the cluster places them. Example:
    /// `assignment: [[1, 2, 3], [2, 3, 1]]`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub assignment: Option<Vec<Vec<NodeId>>>,
    /// Number of partitions that the cluster places itself. Default: `num.partitions`. Example: `partitions: 3`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub partitions: Option<u32>,
    /// Number of replicas of each of these partitions. Default: `default.replication.factor`. Example: `replication: 2`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub replication: Option<u32>,
    /// Topic settings (see `docs/settings.md`). Example: `config: {"min.insync.replicas": 2}`.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub config: BTreeMap<String, ConfigValue>,
}

impl Topic {
    /// Returns the number of partitions. Default: 1.
    pub fn partition_count(&self) -> u64 {
        match &self.assignment {
            Some(rows) => rows.len() as u64,
            None => u64::from(self.partitions.unwrap_or(1)),
        }
    }

    /// Returns the number of replicas of a partition: the longest row of the assignment. Default: 1.
    pub fn replication_factor(&self) -> u64 {
        match &self.assignment {
            Some(rows) => rows.iter().map(Vec::len).max().unwrap_or(0) as u64,
            None => u64::from(self.replication.unwrap_or(1)),
        }
    }
}
