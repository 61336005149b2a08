//! Commands of clients and operators.

use alloc::vec::Vec;
use core::fmt;

use serde::{Deserialize, Serialize};

use super::Relayed;
use super::producing::Write;
use super::upgrade::UpgradeCommand;
use crate::metadata::PartitionState;
use crate::terms::disks::LogCommand;
use crate::terms::ids::{BrokerId, Brokers, ClientId, ControllerId, Listed, Offset, Partition, TopicIndex};
use crate::terms::migration::MigrationCommand;
use crate::terms::tiered::TierCommand;
use crate::terms::{Acks, Election, Records, TopicSettings};

/// Commands of clients and operators.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Command {
    /// A producer sends the next batch of its workload.
    SendNext,
    /// A client sends these records and waits for the response.
    Send {
        partition: Partition,
        records: Records,
        /// The `acks` setting.
        acks: Acks,
        /// The number of retries.
        retries: u8,
        /// Whether the client keeps its metadata.
        knowledge: InitialMetadata,
    },
    /// A consumer polls.
    Poll,
    /// A client refreshes its metadata.
    Refresh,
    /// An operator creates a topic of the configuration.
    CreateTopic(TopicIndex),
    /// An operator changes the settings of a topic.
    AlterTopic(TopicIndex, TopicSettings),
    /// An operator sets `min.insync.replicas`. Setting the same value again still has an effect on the ELR.
    SetMinIsr {
        /// The topic, or the whole cluster if absent (`--entity-type brokers --entity-default`).
        topic: Option<TopicIndex>,
        /// The resulting value of each affected topic.
        values: Vec<(TopicIndex, u8)>,
    },
    /// An operator triggers an election (`kafka-leader-election`).
    Elect(Partition, Election),
    /// An operator reassigns a partition (`kafka-reassign-partitions --execute`).
    Reassign(Partition, #[serde(with = "crate::terms::ids::in_trace::list")] Brokers),
    /// An operator cancels a reassignment (`--cancel`).
    CancelReassignment(Partition),
    /// An operator raises the partition count of a topic (`kafka-topics --alter --partitions`).
    AddPartitions(TopicIndex, u32),
    /// An operator deletes a topic.
    DeleteTopic(TopicIndex),
    /// An operator adds a controller to the voters (`kafka-metadata-quorum add-controller`).
    AddController(ControllerId),
    /// An operator removes a controller from the voters (`kafka-metadata-quorum remove-controller`).
    RemoveController(ControllerId),
    /// An operator deletes the records below an offset, or below the high watermark if absent (`kafka-delete-records`).
    /// The request goes to the partition leader.
    DeleteRecords(Partition, Option<Offset>),
    /// Gives partitions these states. Only the preparation of a start state uses it, before the first step of a run.
    Restore(Vec<(Partition, PartitionState)>),
    /// A client passes on the request of a client outside the simulation. The broker handles it in the same action.
    Relay(ClientId, BrokerId, Partition, Relayed),
    /// An application calls its producer, which has the rules of a library.
    Write(Write),
    /// A broker replaces the log of its replica by a complete copy. Stored traces have this step for a move between log directories.
    MoveLog(Partition),
    /// A command for the tiered storage of a partition. It goes to a broker that may have a replica.
    Tier(Partition, TierCommand),
    /// A step of a migration from ZooKeeper to KRaft, or of its rollback.
    Migration(MigrationCommand),
    /// An operator changes a release, a level or a registration.
    Upgrade(UpgradeCommand),
    /// A command for the segments or the directory of a replica. It goes to the broker of that replica.
    Log(Partition, LogCommand),
}

impl Command {
    /// Whether the command goes to the controller. `DeleteRecords`, `MoveLog`, `Log` and `Tier` go to a broker with a replica.
    pub fn is_for_controller(&self) -> bool {
        if let Self::Upgrade(command) = self {
            return !command.is_for_host();
        }
        !matches!(
            self,
            Self::DeleteRecords(..) | Self::MoveLog(_) | Self::Log(..) | Self::Tier(..)
        )
    }
}

impl fmt::Display for Command {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::SendNext => f.write_str("send the next batch"),
            Self::Send {
                partition,
                records,
                acks,
                ..
            } => {
                write!(f, "send to {partition}")?;
                records.iter().try_for_each(|record| write!(f, " {record}"))?;
                write!(f, " acks={}", acks.text())
            }
            Self::Write(write) => write!(f, "{write}"),
            Self::Migration(command) => write!(f, "{command}"),
            Self::Upgrade(command) => write!(f, "{command}"),
            Self::Poll => f.write_str("poll"),
            Self::Refresh => f.write_str("refresh metadata"),
            Self::Relay(_, to, partition, request) => write!(f, "relay to broker {to}: {}", request.text(partition)),
            Self::CreateTopic(topic) => write!(f, "create {topic}"),
            Self::AlterTopic(topic, settings) => {
                write!(
                    f,
                    "alter {topic}: min.insync.replicas={}, unclean {:?}",
                    settings.min_isr, settings.unclean
                )
            }
            Self::SetMinIsr { topic, values } => {
                match topic {
                    Some(topic) => write!(f, "alter {topic}:")?,
                    None => f.write_str("alter the cluster:")?,
                }
                let mut values = values.iter();
                values.try_for_each(|(topic, min_isr)| write!(f, " {topic} min.insync.replicas={min_isr}"))
            }
            Self::Elect(partition, election) => write!(f, "elect {election:?} {partition}"),
            Self::Reassign(partition, target) => write!(f, "reassign {partition} to {}", Listed(target)),
            Self::CancelReassignment(partition) => write!(f, "cancel the reassignment of {partition}"),
            Self::AddPartitions(topic, count) => write!(f, "give {topic} {count} partitions"),
            Self::DeleteTopic(topic) => write!(f, "delete {topic}"),
            Self::AddController(id) => write!(f, "add controller {id}"),
            Self::RemoveController(id) => write!(f, "remove controller {id}"),
            Self::DeleteRecords(partition, Some(offset)) => write!(f, "delete records of {partition} below {offset}"),
            Self::DeleteRecords(partition, None) => write!(f, "delete the records of {partition}"),
            Self::MoveLog(partition) => write!(f, "move {partition} to another log directory"),
            Self::Log(partition, command) => write!(f, "{command} {partition}"),
            Self::Tier(partition, command) => write!(f, "{command} {partition}"),
            Self::Restore(states) => {
                f.write_str("restore")?;
                let mut states = states.iter();
                states.try_for_each(|(partition, state)| write!(f, " [{partition} {state}]"))
            }
        }
    }
}

/// The metadata that a client starts with.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum InitialMetadata {
    /// No metadata. The client requests it from any broker.
    Fresh,
    /// The metadata that the client already has.
    Kept,
}
