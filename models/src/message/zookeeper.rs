//! Requests from brokers to ZooKeeper, and its responses.

use alloc::boxed::Box;
use alloc::vec::Vec;
use core::fmt;

use serde::{Deserialize, Serialize};

use super::AlterPartition;
use crate::metadata::{Assignment, Cluster, PartitionState};
use crate::terms::ids::{
    BrokerEpoch, BrokerId, Brokers, ControllerEpoch, Listed, Partition, PartitionEpoch, TopicIndex,
};
use crate::terms::{Choice, TopicSettings};

/// A request by a broker's session.
///
/// Differs from Kafka: one request to ZooKeeper can stand for several calls if nothing relevant can happen between
/// them. For example, the election of a controller includes its first read.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Request {
    /// Starts a session and creates the broker's node in it (`/brokers/ids/B`).
    Connect,
    /// Keeps the session alive.
    Ping,
    /// Closes the session, which deletes its ephemeral nodes.
    Close,
    /// Creates `/controller` and increments `/controller_epoch`. If there is a controller, sets a watch on `/controller` instead.
    Elect,
    /// Reads the children of `/brokers/ids`, and sets a watch on them.
    ReadBrokers,
    /// Reads the changed partitions from `/isr_change_notification` with their states, deletes them, and sets a watch.
    ReadIsrChanges,
    /// Reads `/brokers/topics/T/partitions/P/state`.
    ReadState(Partition),
    Multi {
        /// Epoch of the controller that writes.
        author: ControllerEpoch,
        /// Expected value of `/controller_epoch`. With another value, no write is applied.
        check: Option<ControllerEpoch>,
        /// Writes, in order. Each succeeds or fails independently.
        writes: Vec<Write>,
    },
    /// Creates a node in `/log_dir_event_notification`, because a log directory of the broker is offline.
    LogDirEvent,
    /// Reads the brokers in `/log_dir_event_notification`, and sets a watch.
    ReadLogDirEvents,
}

/// A single write of a controller.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Write {
    /// Creates `/brokers/topics/T` and `/config/topics/T`.
    Topic(TopicIndex, TopicSettings),
    /// Writes the assignment of a partition, including a reassignment, to `/brokers/topics/T`.
    Assignment(Partition, Assignment),
    /// Creates `/admin/delete_topics/T`, which requests the deletion of the topic.
    Delete(TopicIndex),
    /// Deletes all nodes of a topic.
    NoTopic(TopicIndex),
    /// Writes `/config/topics/T`, and notifies all brokers.
    Config(TopicIndex, TopicSettings),
    /// Writes `/brokers/topics/T/partitions/P/state`.
    State(Stored),
}

/// New content of a partition's state node. The write succeeds only if its partition epoch follows the current version of the node.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub struct Stored {
    pub partition: Partition,
    pub state: PartitionState,
    /// How the leader was chosen.
    pub choice: Choice,
}

/// Result of a state write: the new version of the node, or its current content with the epoch of the controller that wrote it.
pub type Changed = Result<PartitionEpoch, Option<Box<(PartitionState, ControllerEpoch)>>>;

/// Target of a watch.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Watch {
    /// Existence of `/controller`.
    Controller,
    /// Children of `/brokers/ids`.
    Brokers,
    /// Children of `/isr_change_notification`.
    IsrChanges,
    /// Children of `/log_dir_event_notification`.
    LogDirEvents,
}

/// A response or notification from ZooKeeper to a session.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum ZkResponse {
    /// The session has started, and the broker is registered.
    Connected(BrokerEpoch),
    /// The ephemeral node of the broker's earlier session still exists (`NODEEXISTS`).
    NodeExists,
    /// The session has expired (`SESSIONEXPIRED`).
    Expired(BrokerEpoch),
    /// The broker is the controller in this epoch. Holds the tree and the topics to delete.
    Elected(ControllerEpoch, Box<Cluster>, Vec<TopicIndex>),
    /// Another broker is the controller. The session has set a watch on `/controller`.
    NotElected,
    /// A watch has fired and is removed.
    Fired(Watch),
    /// Registered brokers, with the epochs of their registrations.
    Brokers(Vec<(BrokerId, BrokerEpoch)>),
    /// Partitions with ISR changes by their leaders, and their current states.
    IsrChanges(Vec<(Partition, PartitionState)>),
    /// State of one partition, if it exists.
    State(Partition, Option<Box<PartitionState>>),
    /// Result of each write.
    Done(Vec<Changed>),
    /// The check of the controller epoch failed (`BADVERSION`), so no write was applied.
    ControllerMoved,
    /// New settings of a topic.
    ///
    /// Differs from Kafka: the notification of a changed topic setting contains that setting. In Kafka, a watch on
    /// `/config/changes` fires, and the broker then reads the setting.
    Config(TopicIndex, TopicSettings),
    /// Brokers that have reported an offline log directory.
    LogDirEvents(Brokers),
}

impl fmt::Display for Request {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Connect => f.write_str("create /brokers/ids"),
            Self::Ping => f.write_str("ping"),
            Self::Close => f.write_str("close session"),
            Self::Elect => f.write_str("create /controller"),
            Self::ReadBrokers => f.write_str("get children /brokers/ids"),
            Self::ReadIsrChanges => f.write_str("get children /isr_change_notification"),
            Self::LogDirEvent => f.write_str("create /log_dir_event_notification"),
            Self::ReadLogDirEvents => f.write_str("get children /log_dir_event_notification"),
            Self::ReadState(partition) => write!(f, "get state of {partition}"),
            Self::Multi { author, check, writes } => {
                write!(f, "multi by {author}")?;
                if check.is_some() {
                    f.write_str(" checked")?;
                }
                writes.iter().try_for_each(|write| write!(f, " [{write}]"))
            }
        }
    }
}

impl fmt::Display for Write {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Topic(topic, _) => write!(f, "create {topic}"),
            Self::Assignment(partition, assignment) => write!(f, "{partition} {assignment}"),
            Self::Delete(topic) => write!(f, "create /admin/delete_topics {topic}"),
            Self::NoTopic(topic) => write!(f, "delete {topic}"),
            Self::Config(topic, _) => write!(f, "config of {topic}"),
            Self::State(stored) => {
                write!(
                    f,
                    "{} {} {}",
                    stored.partition, stored.state, stored.state.partition_epoch
                )
            }
        }
    }
}

impl fmt::Display for Watch {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Controller => "/controller",
            Self::Brokers => "/brokers/ids",
            Self::IsrChanges => "/isr_change_notification",
            Self::LogDirEvents => "/log_dir_event_notification",
        })
    }
}

impl fmt::Display for ZkResponse {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Connected(epoch) => write!(f, "registered {epoch}"),
            Self::NodeExists => f.write_str("NODEEXISTS"),
            Self::Expired(epoch) => write!(f, "SESSIONEXPIRED {epoch}"),
            Self::Elected(epoch, ..) => write!(f, "controller in {epoch}"),
            Self::NotElected => f.write_str("there is a controller"),
            Self::Fired(watch) => write!(f, "watch {watch}"),
            Self::Brokers(brokers) => {
                f.write_str("/brokers/ids")?;
                brokers.iter().try_for_each(|(id, epoch)| write!(f, " {id} {epoch}"))
            }
            Self::IsrChanges(changes) => {
                f.write_str("/isr_change_notification")?;
                let mut changes = changes.iter();
                changes.try_for_each(|(partition, state)| write!(f, " [{partition} {state}]"))
            }
            Self::LogDirEvents(brokers) => write!(f, "/log_dir_event_notification {}", Listed(brokers)),
            Self::State(partition, Some(state)) => write!(f, "{partition} {state}"),
            Self::State(partition, None) => write!(f, "{partition} NONODE"),
            Self::Done(changed) => {
                f.write_str("done")?;
                changed.iter().try_for_each(|changed| match changed {
                    Ok(version) => write!(f, " {version}"),
                    Err(_) => f.write_str(" BADVERSION"),
                })
            }
            Self::ControllerMoved => f.write_str("BADVERSION /controller_epoch"),
            Self::Config(topic, settings) => write!(f, "config of {topic} min.insync.replicas={}", settings.min_isr),
        }
    }
}

/// A request to the tree.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Order {
    /// A request by a broker's session.
    Request(BrokerId, BrokerEpoch, Request),
    /// A partition leader writes its ISR itself.
    Isr(BrokerId, AlterPartition),
    /// The session of a broker has timed out.
    End(BrokerId, BrokerEpoch),
    /// Fires the watches for ISR changes.
    Notice,
}

impl fmt::Display for Order {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Request(from, epoch, request) => write!(f, "{request} of broker {from} ({epoch})"),
            Self::Isr(from, alter) => write!(f, "{alter} of broker {from}"),
            Self::End(id, epoch) => write!(f, "end of the session of broker {id} ({epoch})"),
            Self::Notice => f.write_str("notify of ISR changes"),
        }
    }
}

impl Order {
    /// Returns true if a server can respond from its own tree, without a transaction.
    pub(crate) fn is_local(&self) -> bool {
        match self {
            Self::Request(_, _, Request::Ping | Request::ReadBrokers | Request::ReadState(_)) => true,
            Self::Request(_, _, Request::ReadLogDirEvents) => true,
            Self::Request(_, _, Request::LogDirEvent) => false,
            // Deletes the notifications that it reads, so it is a write.
            Self::Request(_, _, Request::ReadIsrChanges) => false,
            Self::Request(_, _, Request::Connect | Request::Close | Request::Elect | Request::Multi { .. }) => false,
            Self::Isr(..) | Self::End(..) | Self::Notice => false,
        }
    }
}
