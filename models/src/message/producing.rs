//! Requests of a producer with the rules of a library, their responses, and the records that its application gives it.

use alloc::vec::Vec;
use core::fmt;

use serde::{Deserialize, Serialize};

use crate::terms::ids::{BrokerId, LeaderEpoch, Partition, RecordId, TopicId, TopicIndex};
use crate::terms::{Acks, PartitionResult, Records, Stamp};

/// A request of a producer. A broker reads the next one of a connection after its response.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Request {
    /// `ProduceRequest`, with at most one batch of each partition.
    Produce(Acks, Vec<PartitionBatch>),
    /// One batch of a produce request on its way to its replica. It never travels itself.
    Append(Acks, PartitionBatch),
    /// `MetadataRequest`
    Metadata(TopicIndex),
}

/// The response to a [`Request`].
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Response {
    /// The result of each batch, in the order of the request.
    Produced(Vec<PartitionResult>),
    /// The partitions of a topic in the metadata of a broker, with their leaders.
    Metadata(TopicIndex, TopicId, Vec<Led>),
}

/// A partition with its leader, if it has one.
pub type Led = (Partition, Option<(BrokerId, LeaderEpoch)>);

/// A batch in a produce request.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub struct PartitionBatch {
    pub partition: Partition,
    pub records: Records,
    /// The numbers of an idempotent producer.
    pub stamp: Option<Stamp>,
}

/// A call of an application to its producer.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Write {
    /// Replaces the producer by a new one for this topic. An idempotent one has this producer id.
    Open(TopicIndex, Option<i64>),
    /// `send` for each record, and then another call. The sender sees all of them at once.
    Send(Vec<Record>, Then),
}

/// A record without its bytes.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub struct Record {
    pub id: RecordId,
    /// Its size as the first record of a batch.
    pub bytes: u32,
    pub target: Target,
}

/// The source of a record's partition.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Target {
    /// The application names it.
    Partition(Partition),
    /// The hash of its key, modulo the number of partitions in the producer's metadata.
    Hash(u32),
    /// The partitioner selects it.
    Any,
}

/// The call that follows the last `send`.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
pub enum Then {
    /// No call: a batch that is not full waits for `linger.ms`.
    #[default]
    Wait,
    /// `flush`
    Flush,
    /// `close`: as `flush`, and the producer stops after the last result.
    Close,
}

impl fmt::Display for PartitionBatch {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "[{}", self.partition)?;
        self.records.iter().try_for_each(|record| write!(f, " {record}"))?;
        self.stamp.iter().try_for_each(|stamp| write!(f, " ({stamp})"))?;
        f.write_str("]")
    }
}

impl fmt::Display for Request {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Produce(acks, batches) => {
                f.write_str("Produce")?;
                batches.iter().try_for_each(|batch| write!(f, " {batch}"))?;
                write!(f, " acks={}", acks.text())
            }
            Self::Append(acks, batch) => write!(f, "Append {batch} acks={}", acks.text()),
            Self::Metadata(topic) => write!(f, "Metadata request {topic}"),
        }
    }
}

impl fmt::Display for Response {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Produced(results) => {
                f.write_str("Produced")?;
                results.iter().try_for_each(|result| write!(f, " [{result}]"))
            }
            Self::Metadata(topic, _, partitions) => {
                write!(f, "Metadata answer {topic}")?;
                partitions.iter().try_for_each(|(partition, leader)| match leader {
                    Some((leader, epoch)) => write!(f, " [{partition} leader {leader} {epoch}]"),
                    None => write!(f, " [{partition} no leader]"),
                })
            }
        }
    }
}

impl fmt::Display for Write {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Open(topic, None) => write!(f, "open a producer for {topic}"),
            Self::Open(topic, Some(id)) => write!(f, "open producer {id} for {topic}"),
            Self::Send(records, then) => {
                f.write_str("send")?;
                records.iter().try_for_each(|record| write!(f, " {}", record.id))?;
                f.write_str(match then {
                    Then::Wait => "",
                    Then::Flush => ", flush",
                    Then::Close => ", close",
                })
            }
        }
    }
}
