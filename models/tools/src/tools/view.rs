//! The input of `kafka-topics --describe`: topics as the metadata of one broker shows them.

use models::terms::ids::BrokerId;

use crate::ids::{PartitionIndex, TopicId};
use crate::tools::java_hash::{bucket, string_hash};
use crate::tools::release::Dialect;

/// The setting that two of the filters compare with the ISR.
pub const MIN_INSYNC_REPLICAS: &str = "min.insync.replicas";

/// One topic as a broker's metadata shows it.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct TopicView {
    pub name: String,
    /// Its id. `None` before 2.8.
    pub id: Option<TopicId>,
    /// Its partitions, in any order.
    pub partitions: Vec<PartitionView>,
    /// All settings that differ from their defaults, from any source, in any order.
    pub configs: Vec<ConfigEntry>,
}

/// A setting of a topic that differs from its default.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ConfigEntry {
    /// Name of the topic setting.
    pub name: String,
    /// Its value as text.
    pub value: String,
}

/// One partition as a broker's metadata shows it.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct PartitionView {
    /// Its number.
    pub partition: PartitionIndex,
    /// Its leader. `None` if the responding broker considers the leader dead.
    pub leader: Option<BrokerId>,
    /// Its replicas, the preferred leader first. During a reassignment, these are the replicas of both assignments.
    pub replicas: Vec<BrokerId>,
    /// Its in-sync replicas, in the stored order.
    pub isr: Vec<BrokerId>,
    /// The reassignment that the controller reports, if one is active.
    pub reassignment: Option<Reassignment>,
    /// KIP-966: replicas outside the ISR that hold every committed record.
    pub elr: Vec<BrokerId>,
    /// KIP-966: the last leader, once no replica is eligible.
    pub last_known_elr: Vec<BrokerId>,
}

/// An active reassignment, as the controller lists it.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Reassignment {
    /// Replicas of both assignments. The metadata of a lagging broker may show others.
    pub replicas: Vec<BrokerId>,
    /// Replicas to add.
    pub adding: Vec<BrokerId>,
    /// Replicas to remove.
    pub removing: Vec<BrokerId>,
}

impl ConfigEntry {
    /// Returns a setting with this name and value.
    pub fn new(name: impl Into<String>, value: impl Into<String>) -> ConfigEntry {
        ConfigEntry {
            name: name.into(),
            value: value.into(),
        }
    }
}

impl TopicView {
    /// Returns the effective `min.insync.replicas` of the topic. Default: 1.
    pub fn min_insync_replicas(&self) -> usize {
        let set = self.configs.iter().find(|config| config.name == MIN_INSYNC_REPLICAS);
        set.and_then(|config| config.value.parse().ok()).unwrap_or(1)
    }

    /// Sorts the partitions by number, and the settings as tables list them.
    pub fn in_table_order(mut self) -> TopicView {
        self.partitions.sort_by_key(|partition| partition.partition);
        self.configs = config_order(self.configs);
        self
    }
}

impl PartitionView {
    /// Returns the target number of replicas, without those that a reassignment adds.
    pub fn replication_factor(&self, dialect: Dialect) -> usize {
        match &self.reassignment {
            Some(change) if self.shows(change, dialect) => change.replicas.len().saturating_sub(change.adding.len()),
            Some(_) | None => self.replicas.len(),
        }
    }

    /// Returns true if the metadata still has replicas that the reassignment adds or removes. 2.5 checks only removed
    /// replicas.
    fn shows(&self, change: &Reassignment, dialect: Dialect) -> bool {
        let moves = |id: &BrokerId| match dialect {
            Dialect::Zk2_5 => change.removing.contains(id),
            Dialect::Zk3_9 | Dialect::Kraft3_7 | Dialect::Kraft3_9 | Dialect::Kraft4_3 => {
                change.removing.contains(id) || change.adding.contains(id)
            }
        };
        self.replicas.iter().any(moves)
    }
}

/// Number of buckets in the hash map for the 25 to 48 settings of a topic.
pub(super) const CONFIG_BUCKETS: usize = 64;

/// Settings that share a bucket, in the order in which brokers send them.
///
/// Recorded for `segment.bytes` and `retention.ms`.
pub(super) const SHARED_BUCKETS: [&str; 10] = [
    "min.insync.replicas",
    "message.downconversion.enable",
    "segment.bytes",
    "retention.ms",
    "file.delete.delay.ms",
    "max.compaction.lag.ms",
    "index.interval.bytes",
    "min.cleanable.dirty.ratio",
    "retention.bytes",
    "delete.retention.ms",
];

/// Sorts the settings of a topic as in the column `Configs:`.
pub fn config_order(configs: Vec<ConfigEntry>) -> Vec<ConfigEntry> {
    let mut ordered = configs;
    ordered.sort_by(|a, b| {
        let place = |config: &ConfigEntry| {
            let sent = SHARED_BUCKETS.iter().position(|name| *name == config.name);
            (
                bucket(string_hash(&config.name), CONFIG_BUCKETS),
                sent.unwrap_or(SHARED_BUCKETS.len()),
            )
        };
        place(a).cmp(&place(b)).then_with(|| a.name.cmp(&b.name))
    });
    ordered
}
