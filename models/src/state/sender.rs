//! The state of a producer with the rules of a library, and of its connection in a broker.

use alloc::collections::{BTreeMap, VecDeque};
use alloc::vec::Vec;

use serde::{Deserialize, Serialize};

use crate::coordinator::txn::Producer;
use crate::message::producing::{Record, Then};
use crate::terms::ids::{BrokerId, Brokers, LeaderEpoch, Partition, RecordId, TopicId, TopicIndex};
use crate::terms::{BatchTimer, Code, PartitionResult, Records, Stamp};

/// A producer of one topic. Kafka: `KafkaProducer`.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub struct Sender {
    pub topic: TopicIndex,
    /// The number of records of its workload that are left.
    pub left: u32,
    /// The last call of its application.
    pub then: Then,
    /// The records that wait for the partitions of the topic.
    pub unplaced: Vec<Record>,
    pub metadata: Metadata,
    pub sticky: Sticky,
    /// The batches that wait for a request. No queue is empty. Kafka: `RecordAccumulator`.
    pub queues: BTreeMap<Partition, VecDeque<Batch>>,
    /// The requests without a response on each connection, oldest first. No list is empty. Kafka: `InFlightRequests`.
    pub requests: BTreeMap<BrokerId, VecDeque<Vec<Batch>>>,
    /// The batches whose retry has failed with an exception (KAFKA-13794). Only their delivery timeout ends them.
    pub stranded: Vec<Batch>,
    /// The id and the epoch of an idempotent producer.
    pub producer: Option<Producer>,
    pub sequences: BTreeMap<Partition, Sequences>,
}

/// The view of a producer on its topic. Kafka: `ProducerMetadata`.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
pub struct Metadata {
    pub id: TopicId,
    /// The partitions in the order of their numbers.
    pub partitions: Vec<Partition>,
    pub leaders: BTreeMap<Partition, BrokerId>,
    /// The largest leader epoch that the producer has received.
    pub epochs: BTreeMap<Partition, LeaderEpoch>,
    /// Whether an error or its age requires an update.
    pub outdated: bool,
    /// The broker with the last request, until its response.
    pub asked: Option<BrokerId>,
    /// The brokers that have refused a request since the last response, or with a clock have let one time out.
    pub unreachable: Brokers,
    /// With a clock: the brokers that have responded on a connection that is still open.
    pub connected: Brokers,
    /// With a clock: the number of backoffs since the last newer leader epoch. Kafka: `Metadata.equivalentResponseCount`.
    pub backoffs: u8,
}

/// The state of the partitioner.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
pub struct Sticky {
    /// The partition of the next record without a key, unless it needs a draw.
    pub partition: Option<Partition>,
    /// The bytes that this partition has got since its draw.
    pub bytes: u32,
    /// The number after that of the last partition. The alternatives of a draw begin there.
    pub next: u32,
}

/// A batch without a result, or an expired one in flight. Kafka: `ProducerBatch`.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub struct Batch {
    pub partition: Partition,
    pub records: Records,
    pub bytes: u32,
    /// Whether it takes no further record.
    pub closed: bool,
    /// Its linger or its backoff, while that timer runs.
    pub pause: Option<BatchTimer>,
    /// The number of failed attempts. Without a clock and without a limit of retries, it is at most 1.
    pub attempts: u8,
    /// With a clock: the last error.
    pub error: Option<Code>,
    /// An idempotent producer sets it when it sends the batch for the first time.
    pub stamp: Option<Stamp>,
    /// Whether the stamp has changed since its last request.
    pub renumbered: bool,
    /// Whether it is in `TxnPartitionEntry.inflightBatchesBySequence`.
    pub tracked: bool,
    /// Whether it has reached `delivery.timeout.ms`. While it is still tracked, its producer has not noticed that.
    pub expired: bool,
}

/// The sequence numbers of a producer in one partition. Kafka: `TxnPartitionEntry`.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
pub struct Sequences {
    /// The producer epoch in which they began.
    pub epoch: i16,
    /// The number of the next new record.
    pub next: i32,
    /// The number after the largest acknowledged one.
    pub acked: i32,
    /// The number after a batch that has expired during a retry, so that the log may or may not have it.
    pub unresolved: Option<i32>,
}

impl Sender {
    /// Returns a producer without metadata. An idempotent one has an id.
    pub fn new(topic: TopicIndex, left: u32, id: Option<i64>) -> Self {
        Self {
            topic,
            left,
            then: Then::Wait,
            unplaced: Vec::new(),
            metadata: Metadata::default(),
            sticky: Sticky::default(),
            queues: BTreeMap::new(),
            requests: BTreeMap::new(),
            stranded: Vec::new(),
            producer: id.map(|id| Producer { id, epoch: 0 }),
            sequences: BTreeMap::new(),
        }
    }

    /// Returns the batches in flight, including expired ones.
    pub fn in_flight(&self) -> impl Iterator<Item = &Batch> {
        self.requests.values().flatten().flatten()
    }

    /// Returns the batches without a result.
    pub fn batches(&self) -> impl Iterator<Item = &Batch> {
        let all = self.in_flight().chain(self.queues.values().flatten());
        all.chain(&self.stranded).filter(|batch| !batch.has_result())
    }

    /// Returns the records without a result.
    pub fn records(&self) -> impl Iterator<Item = RecordId> + '_ {
        let batched = self.batches().flat_map(|batch| batch.records.iter().copied());
        batched.chain(self.unplaced.iter().map(|record| record.id))
    }

    /// Returns true if each record has a result, and each request has ended.
    pub fn is_idle(&self) -> bool {
        self.unplaced.is_empty() && self.queues.is_empty() && self.requests.is_empty() && self.stranded.is_empty()
    }
}

impl Batch {
    /// Returns the record that names the batch in timers and results.
    pub fn first(&self) -> RecordId {
        self.records[0]
    }

    /// Whether it has expired in flight, and the application has got that error.
    pub(crate) fn has_result(&self) -> bool {
        self.expired && !self.tracked
    }

    /// Whether it has reached its delivery timeout, and its producer has not noticed that.
    pub(crate) fn is_overdue(&self) -> bool {
        self.expired && self.tracked
    }
}

/// The produce request that a broker is handling on the connection of one producer. Kafka: `DelayedProduce`.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
pub struct Connection {
    /// The partition and the first record of each batch, with its result if it has one.
    pub batches: Vec<(Partition, RecordId, Option<PartitionResult>)>,
}

impl Connection {
    /// Keeps the result of a batch. Ignores results for the requests of closed connections.
    pub(crate) fn complete(&mut self, result: PartitionResult) {
        let mut batches = self.batches.iter_mut();
        let own = batches.find(|(partition, first, _)| (*partition, *first) == (result.partition, result.first));
        if let Some((.., known)) = own {
            known.get_or_insert(result);
        }
    }

    /// Returns true if there is a request, and each of its batches has a result.
    pub(crate) fn is_complete(&self) -> bool {
        !self.batches.is_empty() && self.batches.iter().all(|(.., result)| result.is_some())
    }
}
