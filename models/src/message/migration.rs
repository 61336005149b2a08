//! Messages that only a migrating cluster has. Most of them pass between the migration driver and ZooKeeper.

use alloc::boxed::Box;
use alloc::vec::Vec;
use core::fmt;

use serde::{Deserialize, Serialize};

use super::zk_control::Sender;
use crate::metadata::{Assignment, Cluster, PartitionState};
use crate::terms::ids::{
    BrokerEpoch, Brokers, ControllerEpoch, Directory, Listed, Offset, Partition, TopicId, TopicIndex,
};
use crate::terms::migration::QuorumEpoch;
use crate::terms::{Lane, TopicSettings};

/// A message of a migration.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum MigrationMsg {
    /// `BrokerRegistrationRequest` with `isMigratingZkBroker`.
    Register(BrokerEpoch, Directory),
    /// The topic id that a `LeaderAndIsrRequest` of type `FULL` has for a partition, if it names the partition.
    Full(Sender, Partition, Option<TopicId>),
    /// A request of the driver to ZooKeeper.
    Request(DriverRequest),
    /// A response of ZooKeeper to the driver.
    Response(DriverResponse),
}

impl MigrationMsg {
    /// The lane that carries the message.
    pub(crate) fn lane(&self) -> Lane {
        match self {
            Self::Register(..) => Lane::Control,
            Self::Full(..) => Lane::Channel,
            Self::Request(_) | Self::Response(_) => Lane::Session,
        }
    }
}

/// A position in the metadata log. The epoch decides a comparison first. Kafka: `OffsetAndEpoch`.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
pub struct LogPosition {
    pub epoch: QuorumEpoch,
    /// Differs from Kafka: an offset in `/migration` counts batches of metadata, not records. A new driver waits until its log
    /// has the epoch in that node, but not the offset, because Kafka's idle records reach any offset.
    pub offset: Offset,
}

/// The content and the version of `/migration`. Kafka: `ZkMigrationLeadershipState`.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
pub struct MigrationZnode {
    /// The epoch of the controller that wrote it.
    pub epoch: QuorumEpoch,
    /// How much of the metadata log ZooKeeper has. `None` until the metadata has been copied.
    pub position: Option<LogPosition>,
    pub version: u32,
}

/// A request of the driver. Kafka: `ZkMigrationClient`.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum DriverRequest {
    /// Reads `/migration`, or creates it without a position.
    ReadMigration(QuorumEpoch),
    /// Reads the brokers in `/brokers/ids` and in all assignments.
    ///
    /// Differs from Kafka: ZooKeeper notifies a waiting driver of each change of the brokers, so that a cluster can be quiescent.
    /// Kafka's driver polls.
    ReadBrokers,
    /// Raises `/controller_epoch`, and replaces `/controller` by a persistent node.
    Claim(QuorumEpoch),
    /// Writes `/migration`, whatever its version is.
    Overwrite(MigrationZnode),
    /// Writes `/migration` if it has this version. It does not check `/controller_epoch`.
    Update(MigrationZnode),
    /// Reads all topics.
    ReadTopics,
    /// Changes a topic, if `/controller_epoch` and `/migration` are as the driver has left them.
    Write(ControllerEpoch, MigrationZnode, TopicWrite),
}

/// One operation of `ZkTopicMigrationClient` or `ZkConfigMigrationClient`.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum TopicWrite {
    /// Creates a topic with its partitions, unless the name exists.
    Create(TopicIndex, TopicId, TopicSettings, Vec<(Partition, PartitionState)>),
    /// Deletes the topic of this name.
    Delete(TopicIndex),
    /// Writes the assignments in the node of a topic.
    Assign(TopicIndex, Vec<(Partition, Assignment)>),
    /// Creates state nodes.
    CreateStates(Vec<(Partition, PartitionState)>),
    /// Overwrites state nodes, whatever their versions are.
    SetStates(Vec<(Partition, PartitionState)>),
    /// Writes the settings of a topic, and notifies the brokers.
    Config(TopicIndex, TopicSettings),
    /// Deletes the children of `/admin/delete_topics`.
    ClearDeletions,
}

/// A response to the driver.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum DriverResponse {
    /// `/migration` after a read or a successful write.
    Migration(MigrationZnode),
    /// The brokers that have to register. Empty if no broker has a session.
    Brokers(Brokers),
    /// The new value of `/controller_epoch`.
    Claimed(ControllerEpoch),
    /// `/controller` has the same or a newer KRaft epoch.
    ClaimRefused,
    /// An operator has deleted `/controller`. It stands for the next poll of a driver whose claim was refused.
    Vacant,
    /// All topics, and those with a pending deletion.
    Topics(Box<Cluster>, Vec<TopicIndex>),
    /// `/controller_epoch` or `/migration` has another version.
    BadVersion,
    /// The node to write does not exist.
    NoNode,
}

impl fmt::Display for MigrationMsg {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Register(epoch, _) => write!(f, "Register {epoch} as a ZooKeeper broker"),
            Self::Full(sender, partition, Some(id)) => write!(f, "LeaderAndIsr FULL with {partition} {id} {sender}"),
            Self::Full(sender, partition, None) => write!(f, "LeaderAndIsr FULL without {partition} {sender}"),
            Self::Request(request) => write!(f, "{request}"),
            Self::Response(response) => write!(f, "{response}"),
        }
    }
}

impl fmt::Display for MigrationZnode {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.position {
            Some(position) => write!(f, "/migration with offset {}", position.offset),
            None => f.write_str("/migration without an offset"),
        }
    }
}

impl fmt::Display for DriverRequest {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::ReadMigration(_) => f.write_str("get /migration"),
            Self::ReadBrokers => f.write_str("get all brokers"),
            Self::Claim(epoch) => write!(f, "claim /controller for KRaft epoch {}", epoch.0),
            Self::Overwrite(znode) => write!(f, "set {znode} at any version"),
            Self::Update(znode) => write!(f, "set {znode} at version {}", znode.version),
            Self::ReadTopics => f.write_str("get all topics"),
            Self::Write(_, _, write) => write!(f, "{write}"),
        }
    }
}

impl fmt::Display for TopicWrite {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (verb, states) = match self {
            Self::Create(topic, ..) => return write!(f, "create {topic}"),
            Self::Delete(topic) => return write!(f, "delete {topic}"),
            Self::Assign(topic, _) => return write!(f, "set the assignment of {topic}"),
            Self::Config(topic, _) => return write!(f, "set the config of {topic}"),
            Self::ClearDeletions => return f.write_str("clear /admin/delete_topics"),
            Self::CreateStates(states) => ("create", states),
            Self::SetStates(states) => ("set", states),
        };
        f.write_str(verb)?;
        states
            .iter()
            .try_for_each(|(partition, state)| write!(f, " [{partition} {state}]"))
    }
}

impl fmt::Display for DriverResponse {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Migration(znode) => write!(f, "{znode}, version {}", znode.version),
            Self::Brokers(brokers) => write!(f, "brokers {}", Listed(brokers)),
            Self::Claimed(epoch) => write!(f, "controller epoch {}", epoch.0),
            Self::ClaimRefused => f.write_str("/controller has no older KRaft epoch"),
            Self::Vacant => f.write_str("/controller is deleted"),
            Self::Topics(..) => f.write_str("all topics"),
            Self::BadVersion => f.write_str("BADVERSION"),
            Self::NoNode => f.write_str("NONODE"),
        }
    }
}
