//! The ids in commands, tables, recordings and scenario files, with Kafka's text form.

use std::fmt;
use std::num::ParseIntError;
use std::str::FromStr;

/// Kafka's `node.id` of a broker or a controller. A broker and a controller with the same id share a process.
pub use models::terms::ids::BrokerId as NodeId;
use serde::{Deserialize, Serialize};

/// Number of a partition within its topic, from 0.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(transparent)]
pub struct PartitionIndex(pub u32);

impl From<u32> for PartitionIndex {
    fn from(number: u32) -> Self {
        Self(number)
    }
}

impl FromStr for PartitionIndex {
    type Err = ParseIntError;

    fn from_str(text: &str) -> Result<Self, ParseIntError> {
        text.parse().map(Self)
    }
}

/// The leader of a partition or of a quorum. Kafka writes -1 if there is none.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Leader(pub Option<NodeId>);

impl Leader {
    /// Converts a number of Kafka's protocol.
    pub fn of(number: impl TryInto<u32>) -> Self {
        Self(number.try_into().ok().map(NodeId))
    }
}

impl fmt::Display for Leader {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.0 {
            Some(id) => id.fmt(f),
            None => f.pad("-1"),
        }
    }
}

impl FromStr for Leader {
    type Err = ParseIntError;

    fn from_str(text: &str) -> Result<Self, ParseIntError> {
        text.parse::<i32>().map(Self::of)
    }
}

/// Offset of a record in a log, or the log end offset. It has Kafka's width, because real logs are longer than simulated ones.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Offset(pub i64);

/// Epoch of the leader of a partition.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct LeaderEpoch(pub i32);

/// Id of a topic. Kafka prints it as 22 characters of base64url.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct TopicId(pub u128);

/// Id of a log directory (`directory.id` in `meta.properties`). Kafka prints it like a topic id.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct DirectoryId(pub u128);

impl DirectoryId {
    /// The id of an unassigned directory. Voters that the configuration lists have this id.
    pub const UNASSIGNED: DirectoryId = DirectoryId(0);

    /// Returns the id of a node's directory. `before` is the number of its earlier directories.
    ///
    /// Differs from Kafka: tools print the same directory ids in every run. Kafka's are random.
    pub const fn of_node(node: u32, before: u32) -> DirectoryId {
        DirectoryId(((node as u128) << 64) | (before as u128 + 1))
    }
}

impl fmt::Display for DirectoryId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        TopicId(self.0).fmt(f)
    }
}

/// A partition of a topic. Displayed as in Kafka: `orders-0`.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct TopicPartition {
    /// Name of the topic.
    pub topic: String,
    /// Number of the partition.
    pub partition: PartitionIndex,
}

impl TopicPartition {
    /// Returns partition `partition` of `topic`.
    pub fn new(topic: impl Into<String>, partition: impl Into<PartitionIndex>) -> TopicPartition {
        TopicPartition {
            topic: topic.into(),
            partition: partition.into(),
        }
    }
}

/// Parses `orders-0`. The number follows the last `-`, because topic names may contain this character.
impl FromStr for TopicPartition {
    type Err = ();

    fn from_str(text: &str) -> Result<Self, ()> {
        let (topic, number) = text.rsplit_once('-').ok_or(())?;
        let is_plain = number.bytes().all(|byte| byte.is_ascii_digit());
        if topic.is_empty() || topic.contains(char::is_whitespace) || !is_plain {
            return Err(());
        }
        Ok(Self::new(topic, number.parse::<u32>().map_err(|_| ())?))
    }
}

/// Parses `1,2,3`. An empty text is an empty list.
pub fn list<T: FromStr>(text: &str) -> Option<Vec<T>> {
    if text.is_empty() {
        return Some(Vec::new());
    }
    text.split(',').map(|part| part.parse().ok()).collect()
}

macro_rules! display_as_number {
    ($($id:ty),*) => { $(
        impl fmt::Display for $id {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                fmt::Display::fmt(&self.0, f)
            }
        }
    )* };
}

display_as_number!(PartitionIndex, Offset, LeaderEpoch);

impl fmt::Display for TopicPartition {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}-{}", self.topic, self.partition)
    }
}

const BASE64_URL: &[u8; 64] = b"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";

/// Length of a printed id. The first 21 characters have six bits each, and the last one has the remaining two.
const TOPIC_ID_CHARS: usize = 22;

impl TopicId {
    /// The id that no topic has. Kafka never prints it.
    pub(crate) const ZERO: TopicId = TopicId(0);

    /// Returns the id of the topic that was created as number `index`, from 0. The first id is `AAAAAAAAAAAAAAAAAAAAAQ`.
    ///
    /// Differs from Kafka: tools print the same topic ids in every run. Kafka's are random.
    pub const fn from_index(index: u32) -> TopicId {
        TopicId(index as u128 + 1)
    }
}

impl fmt::Display for TopicId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for place in 0..TOPIC_ID_CHARS {
            let sextet = match 122_usize.checked_sub(6 * place) {
                Some(shift) => self.0 >> shift,
                None => self.0 << 4,
            };
            let index = usize::try_from(sextet & 63).expect("six bits fit into any index");
            write!(f, "{}", char::from(BASE64_URL[index]))?;
        }
        Ok(())
    }
}

impl FromStr for TopicId {
    type Err = NotATopicId;

    fn from_str(text: &str) -> Result<TopicId, NotATopicId> {
        if text.len() != TOPIC_ID_CHARS {
            return Err(NotATopicId);
        }
        let mut id = 0_u128;
        for (place, byte) in text.bytes().enumerate() {
            let sextet = BASE64_URL.iter().position(|known| *known == byte).ok_or(NotATopicId)?;
            if place + 1 < TOPIC_ID_CHARS {
                id = (id << 6) | sextet as u128;
            } else if sextet % 16 == 0 {
                id = (id << 2) | (sextet as u128 >> 4);
            } else {
                return Err(NotATopicId);
            }
        }
        Ok(TopicId(id))
    }
}

/// The text is not 22 characters of base64url for 16 bytes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NotATopicId;

impl fmt::Display for NotATopicId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a topic id has 22 characters of base64url")
    }
}

impl std::error::Error for NotATopicId {}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_topic_may_contain_dashes() {
        let partition: TopicPartition = "0204-multi-topic-2".parse().unwrap();
        assert_eq!(partition, TopicPartition::new("0204-multi-topic", PartitionIndex(2)));
        assert_eq!(partition.to_string(), "0204-multi-topic-2");
    }

    #[test]
    fn lists_of_nodes_may_be_empty() {
        assert_eq!(list::<NodeId>(""), Some(vec![]));
        assert_eq!(list("1,2"), Some(vec![NodeId(1), NodeId(2)]));
        assert_eq!(list::<NodeId>("1,,2"), None);
    }

    #[test]
    fn a_missing_leader_is_minus_one() {
        assert_eq!("-1".parse(), Ok(Leader(None)));
        assert_eq!(format!("{:<3}|{:<3}|", Leader(None), Leader::of(7)), "-1 |7  |");
    }

    #[test]
    fn topic_ids_count_up_in_base64url() {
        assert_eq!(TopicId::from_index(0).to_string(), "AAAAAAAAAAAAAAAAAAAAAQ");
        assert_eq!(TopicId::from_index(3).to_string(), "AAAAAAAAAAAAAAAAAAAABA");
        assert_eq!(TopicId(u128::MAX).to_string(), "_____________________w");
    }

    #[test]
    fn topic_ids_of_real_clusters_are_read_and_printed_again() {
        for id in [
            "0096_GK8S7SaqekSt480yg",
            "iZUHE5WgTl6Pu4ynkqzf9g",
            "d2hbC-MmTfi_n3O1dRcSYQ",
        ] {
            assert_eq!(id.parse::<TopicId>().map(|id| id.to_string()).as_deref(), Ok(id));
        }
        assert!("AAAAAAAAAAAAAAAAAAAAAB".parse::<TopicId>().is_err());
        assert!("too-short".parse::<TopicId>().is_err());
    }
}
