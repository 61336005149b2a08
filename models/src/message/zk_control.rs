//! Requests that the controller of a cluster with ZooKeeper sends to brokers.

use alloc::vec::Vec;
use core::fmt;

use serde::{Deserialize, Serialize};

use crate::metadata::PartitionState;
use crate::terms::TopicSettings;
use crate::terms::ids::{
    BrokerEpoch, BrokerId, Brokers, ControllerEpoch, LeaderEpoch, Listed, Partition, TopicId, TopicIndex,
};

/// Identifies the sending controller and the intended receiver.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub struct Sender {
    pub controller: BrokerId,
    pub epoch: ControllerEpoch,
    /// Epoch of the receiving broker, if requests include it (KIP-380).
    pub broker_epoch: Option<BrokerEpoch>,
}

/// Sets the role of a replica (`LeaderAndIsrRequest`).
///
/// Differs from Kafka: a `LeaderAndIsr` request covers one partition. In Kafka it covers many, but a broker handles
/// them separately.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub struct LeaderAndIsr {
    pub sender: Sender,
    pub partition: Partition,
    /// Topic id. Brokers check it if logs store topic ids (KIP-516).
    pub topic: TopicId,
    pub state: PartitionState,
    /// Settings of the topic.
    ///
    /// Differs from Kafka: a `LeaderAndIsr` request contains the settings of the topic. In Kafka, a broker reads them
    /// from ZooKeeper when it creates a log.
    pub settings: TopicSettings,
}

/// Updates the metadata that a broker returns to clients (`UpdateMetadataRequest`).
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub struct UpdateMetadata {
    pub sender: Sender,
    /// Live brokers.
    pub brokers: Brokers,
    /// Partitions with a new state.
    pub partitions: Vec<(Partition, PartitionState, TopicSettings, TopicId)>,
    /// Deleted topics. In Kafka, a special leader id marks their partitions.
    pub deleted: Vec<TopicIndex>,
    /// Whether the receiver may see this controller for the first time.
    pub occasion: MetadataReason,
}

/// Reason for sending metadata.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum MetadataReason {
    /// The controller or the receiving broker has just started.
    Beginning,
    /// The metadata has changed.
    Change,
}

/// Stops a replica (`StopReplicaRequest`).
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub struct StopReplica {
    pub sender: Sender,
    pub partition: Partition,
    /// Leader epoch of the decision, if requests include it (KIP-570).
    pub leader_epoch: Option<LeaderEpoch>,
    pub fate: Fate,
}

/// Whether the log of a stopped replica is deleted.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Fate {
    Kept,
    Deleted,
}

/// A `LeaderAndIsrResponse` with `KAFKA_STORAGE_ERROR`: the replica is in an offline log directory. The controller needs no other response.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub struct StorageError {
    pub partition: Partition,
    /// With these two, the controller ignores a response whose connection it has closed since.
    pub(crate) controller_epoch: ControllerEpoch,
    pub(crate) broker_epoch: BrokerEpoch,
}

impl fmt::Display for Sender {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.epoch)?;
        match self.broker_epoch {
            Some(epoch) => write!(f, " for {epoch}"),
            None => Ok(()),
        }
    }
}

impl fmt::Display for LeaderAndIsr {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let version = self.state.partition_epoch;
        write!(
            f,
            "LeaderAndIsr {} {} {version} {}",
            self.partition, self.state, self.sender
        )
    }
}

impl fmt::Display for UpdateMetadata {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "UpdateMetadata {} brokers {}", self.sender, Listed(&self.brokers))?;
        let mut partitions = self.partitions.iter();
        partitions.try_for_each(|(partition, state, ..)| write!(f, " [{partition} {state}]"))?;
        self.deleted
            .iter()
            .try_for_each(|topic| write!(f, " [{topic} deleted]"))
    }
}

impl fmt::Display for StopReplica {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "StopReplica {}", self.partition)?;
        if self.fate == Fate::Deleted {
            f.write_str(" deleted")?;
        }
        if let Some(epoch) = self.leader_epoch {
            write!(f, " {epoch}")?;
        }
        write!(f, " {}", self.sender)
    }
}
