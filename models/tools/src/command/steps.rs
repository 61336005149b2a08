//! The actions of clients that commands and scenario files share.

use serde::{Deserialize, Serialize};
use sim_text::input::time_span::TimeSpan;

use crate::ids::PartitionIndex;

/// Kafka's `isolation.level`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Isolation {
    /// All records, also those of open and aborted transactions.
    #[default]
    ReadUncommitted,
    /// Records up to the first open transaction, without those of aborted transactions.
    ReadCommitted,
}

/// A change of a consumer's process.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum ConsumerChange {
    /// It commits, leaves its group, and ends.
    Close,
    /// It is killed.
    Kill,
    /// It is suspended (`SIGSTOP`).
    Pause,
    /// It continues (`SIGCONT`).
    Resume,
}

impl ConsumerChange {
    /// Returns the event as a verb.
    pub fn verb(self) -> &'static str {
        match self {
            Self::Close => "close",
            Self::Kill => "kill",
            Self::Pause => "pause",
            Self::Resume => "resume",
        }
    }
}

/// An action of a transactional producer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub enum Transacting {
    /// Registers a `transactional.id`. This fences older clients with the same id, and aborts their transaction.
    Init {
        /// `transactional.id`
        id: String,
        /// `transaction.timeout.ms`
        #[serde(default, skip_serializing_if = "Option::is_none")]
        timeout: Option<TimeSpan>,
    },
    /// Writes a record. The first one begins a transaction.
    Write {
        /// Name of the topic.
        topic: String,
        /// The partition. Default: the first partition.
        #[serde(default, skip_serializing_if = "is_first")]
        partition: PartitionIndex,
        value: String,
    },
    /// Adds an offset of a consumer group. The group gets it if the transaction is committed.
    Offset {
        group: String,
        /// Name of the topic.
        topic: String,
        /// The partition. Default: the first partition.
        #[serde(default, skip_serializing_if = "is_first")]
        partition: PartitionIndex,
        offset: u32,
    },
    /// Commits the transaction.
    Commit,
    /// Aborts the transaction.
    Abort,
}

pub fn is_first(partition: &PartitionIndex) -> bool {
    *partition == PartitionIndex::default()
}
