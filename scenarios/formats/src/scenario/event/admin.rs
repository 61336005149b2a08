//! The operator commands that a search may place at any moment.

use std::collections::BTreeMap;

use models::terms::migration::Mode;
use serde::{Deserialize, Serialize};
use sim_tools::command::steps::is_first;
use sim_tools::ids::{NodeId, PartitionIndex};

use crate::scenario::config_value::ConfigValue;
use crate::scenario::schema::Topic;

/// An operator command in the list `admin` of the fault budget. It happens at most once, at a moment that the search chooses. With
/// `RestartAs` and the commands below it, a search explores an upgrade (see `docs/scenarios.md#search-an-upgrade`).
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub enum AdminCommand {
    /// Acts as the event [`Elect`](super::Event::Elect).
    Elect {
        /// Name of the topic.
        topic: String,
        /// The partition. Default: all partitions of the topic.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        partition: Option<PartitionIndex>,
        /// Type of the election.
        kind: ElectionKind,
    },
    /// Acts as the event [`AlterConfig`](super::Event::AlterConfig). A search can change `min.insync.replicas` and
    /// `unclean.leader.election.enable`. For a tiered topic, it can also change `remote.storage.enable`,
    /// `remote.log.copy.disable`, `retention.ms` and `retention.bytes`.
    AlterConfig {
        /// Name of the topic.
        topic: String,
        /// Property name of the setting.
        key: String,
        /// The new value.
        value: ConfigValue,
    },
    /// Acts as the event [`CreateTopic`](super::Event::CreateTopic).
    CreateTopic {
        /// The topic, as in `topics`.
        topic: Topic,
    },
    /// Acts as the event [`Reassign`](super::Event::Reassign). Each partition moves at a moment of its own.
    Reassign {
        /// Name of the topic.
        topic: String,
        /// The target replicas of the partitions, the preferred leader first.
        to: Moves,
    },
    /// Acts as the event [`CancelReassignment`](super::Event::CancelReassignment).
    CancelReassignment {
        /// Name of the topic.
        topic: String,
        /// The partition. Default: all partitions of the topic.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        partition: Option<PartitionIndex>,
    },
    /// Acts as the event [`AddPartitions`](super::Event::AddPartitions).
    AddPartitions {
        /// Name of the topic.
        topic: String,
        /// The new total number of partitions.
        partitions: u32,
        /// Replicas of each new partition, the preferred leader first. Default: the cluster places them.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        assignment: Option<Vec<Vec<NodeId>>>,
    },
    /// Acts as the event [`DeleteTopic`](super::Event::DeleteTopic).
    DeleteTopic {
        /// Name of the topic.
        topic: String,
    },
    /// Acts as the event [`DeleteRecords`](super::Event::DeleteRecords).
    DeleteRecords {
        /// Name of the topic.
        topic: String,
        /// The partition. Default: the first partition.
        #[serde(default, skip_serializing_if = "is_first")]
        partition: PartitionIndex,
        /// Deletes the records below this offset. Default: all committed records.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        below: Option<u32>,
    },
    /// Acts as the event [`AddController`](super::Event::AddController).
    AddController { controller: NodeId },
    /// Acts as the event [`RemoveController`](super::Event::RemoveController).
    RemoveController { controller: NodeId },
    /// Shuts a node down cleanly, and starts it as something else. This is `.upgrade` of the shell.
    RestartAs {
        node: NodeId,
        /// With KRaft: its next release, such as `"4.1"`.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        release: Option<String>,
        /// In a migration: its next mode.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        mode: Option<Mode>,
    },
    /// Raises feature levels (`kafka-features upgrade`). They are written as in `features`.
    UpgradeFeatures { to: BTreeMap<String, ConfigValue> },
    /// Lowers feature levels (`kafka-features downgrade`).
    DowngradeFeatures { to: BTreeMap<String, ConfigValue> },
    /// Removes the registration of a broker, or of a dedicated controller (`kafka-cluster unregister`).
    Unregister { node: NodeId },
    /// Ends a controller, and gives it a new disk that is formatted with `--standalone`.
    FormatStandalone { controller: NodeId },
    /// Moves one replica of a partition to another log directory of its broker. The search chooses the broker.
    MoveToDirectory {
        /// Name of the topic.
        topic: String,
        /// The partition. Default: the first partition.
        #[serde(default, skip_serializing_if = "is_first")]
        partition: PartitionIndex,
        /// The place of the directory in `log.dirs`, from 1.
        directory: u8,
    },
}

/// Types of leader elections.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum ElectionKind {
    /// Elects the first replica of the assignment, if it is in sync.
    Preferred,
    /// Elects a replica outside the ISR if no other replica can lead.
    Unclean,
}

/// The target replicas of a topic, by partition.
pub type Moves = BTreeMap<PartitionIndex, Vec<NodeId>>;
