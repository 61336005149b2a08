//! The actions of clients, as their brokers have seen them. Times are real milliseconds since the cluster has started.

use std::fmt;

use serde::{Deserialize, Serialize};
use sim_core::Digest;

/// Maximum length of the label of a record in characters.
const LABEL_MAX: usize = 48;

/// An action of a client.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Event {
    pub time_ms: u64,
    /// `client.id`
    pub client: String,
    /// Counts the restarts of the client's process.
    pub life: u32,
    pub connection: u64,
    pub action: Action,
}

/// A request that has reached a broker, or a response that has reached its client.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Action {
    Write(Write),
    /// `write` is the first record of the write.
    Acknowledged {
        write: u32,
        offset: i64,
    },
    Refused {
        write: u32,
        error: String,
        is_retriable: bool,
    },
    Read(Delivery),
    /// A commit of an offset, which has failed if it has an error.
    Commit {
        group: String,
        partition: Partition,
        offset: i64,
        error: Option<String>,
    },
    /// The first request of a member of this group.
    Member(String),
    /// A member has asked for a committed offset, and must wait because an open transaction has a later one.
    Unstable {
        group: String,
        partition: Partition,
    },
}

/// One attempt to write a batch.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Write {
    /// The id of its first record. The others have the next ones, and a retry has new ones.
    pub first: u32,
    pub partition: Partition,
    /// -1 is `all`.
    pub acks: i16,
    pub is_idempotent: bool,
    pub is_transactional: bool,
    pub records: Vec<Content>,
}

/// The response to a fetch, for one partition.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Delivery {
    pub partition: Partition,
    /// The offset that the consumer has asked for.
    pub from: i64,
    /// The offset behind the last record.
    pub until: i64,
    /// The base offset and the id of the first record of each batch.
    pub batches: Vec<(u32, u32)>,
    pub is_read_committed: bool,
}

/// A partition of one topic with this name.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Partition {
    pub topic: String,
    pub number: i32,
    /// A topic that is created again has another id.
    pub topic_id: u64,
}

impl fmt::Display for Partition {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}-{}", self.topic, self.number)
    }
}

/// Stands for the key and the value of a record.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Content {
    /// Equal for records with equal keys and values.
    pub digest: u64,
    /// The digest of the key alone.
    pub key: Option<u64>,
    /// The beginning of the value. It stays out of sessions, which CI jobs upload.
    #[serde(default, skip_serializing)]
    pub label: String,
}

impl Content {
    pub fn of(key: Option<&[u8]>, value: Option<&[u8]>) -> Self {
        let key = key.map(|key| Digest::of_bytes(key).0);
        let of_value = value.map_or(0, |value| Digest::of_bytes(value).0);
        Self {
            digest: of_value ^ key.unwrap_or(0).rotate_left(17),
            key,
            label: value.map_or_else(|| "null".to_owned(), label),
        }
    }
}

/// Returns the beginning of a value as text on one line.
pub fn label(value: &[u8]) -> String {
    let text = String::from_utf8_lossy(&value[..value.len().min(4 * LABEL_MAX + 1)]);
    let printable = |letter: char| if letter.is_control() { '.' } else { letter };
    let mut label: String = text.chars().take(LABEL_MAX).map(printable).collect();
    if text.chars().nth(LABEL_MAX).is_some() {
        label.push_str("...");
    }
    label
}
