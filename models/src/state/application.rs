//! The state of a member of a group, and of a producer that numbers its batches.

use alloc::boxed::Box;
use alloc::collections::{BTreeMap, BTreeSet};
use alloc::vec::Vec;

use serde::{Deserialize, Serialize};

use crate::config::Config;
use crate::coordinator::TxnResult;
use crate::coordinator::group::member::Member;
use crate::coordinator::txn::Producer;
use crate::fact::Polled;
use crate::message::coordination::Turn;
use crate::terms::Mark;
use crate::terms::ids::{BrokerId, ClientId, LeaderEpoch, Offset, Partition, RecordId};

/// A client that works with several partitions, or with a coordinator.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub struct Application {
    /// Its metadata and its connections.
    pub network: Network,
    /// The progress of its workload.
    pub job: Job,
}

/// The metadata of a client, and its request in flight.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
pub struct Network {
    /// The known leaders. A coordinator is the leader of a partition of an internal topic.
    pub leaders: BTreeMap<Partition, (BrokerId, LeaderEpoch)>,
    /// The partition whose leader the next request needs.
    pub lookup: Option<Partition>,
    /// The broker with a request in flight. Batches have their own.
    pub asked: Option<BrokerId>,
    /// The number of connections that were closed with a request in flight.
    pub turn: Turn,
}

/// The workload of an application.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Job {
    /// Reads the partitions that its group assigns, and commits after each poll.
    Member(Subscriber),
    /// Writes numbered batches.
    Producer(Numbering),
    /// Reads as a member, and writes its results and its offsets in one transaction after each poll.
    Processor(Box<Processor>),
}

/// A member with a transactional producer.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
pub struct Processor {
    pub subscriber: Subscriber,
    pub numbering: Numbering,
    /// The input and the progress of its open transaction.
    pub transaction: Option<(Polled, Processing)>,
}

/// The progress of a processor's transaction.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Processing {
    /// It writes its records.
    Records,
    /// `sendOffsetsToTransaction`
    Offsets,
    /// It has requested this end.
    End(TxnResult),
}

impl Job {
    /// Returns the state of the member, if the client is one.
    pub fn subscriber(&self) -> Option<&Subscriber> {
        match self {
            Self::Member(subscriber) => Some(subscriber),
            Self::Processor(own) => Some(&own.subscriber),
            Self::Producer(_) => None,
        }
    }

    /// Returns the state of the producer, if the client is one.
    pub fn numbering(&self) -> Option<&Numbering> {
        match self {
            Self::Producer(numbering) => Some(numbering),
            Self::Processor(own) => Some(&own.numbering),
            Self::Member(_) => None,
        }
    }
}

impl Subscriber {
    /// Returns true if the member sends no further request.
    pub fn has_stopped(&self) -> bool {
        self.task == Some(Task::Stopped)
    }
}

/// A member of a group.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
pub struct Subscriber {
    /// Whether it has polled. The first poll joins the group.
    pub started: bool,
    /// Its side of the rebalance protocol.
    pub member: Member,
    pub positions: BTreeMap<Partition, Position>,
    /// The request that is in flight, or that waits for a leader.
    pub task: Option<Task>,
    /// Whether its next heartbeat may change something.
    pub heartbeat_due: bool,
}

/// The position of a member in a partition.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Position {
    /// It needs the committed offset.
    Unknown,
    /// It needs the offset that `auto.offset.reset` selects. In a search, this is the end of the log.
    Latest,
    /// It has no offset and reads nothing (`auto.offset.reset=none`).
    Missing,
    /// It reads this offset next.
    At(Offset),
}

impl Position {
    /// Returns the offset that the member reads next, if it has one.
    pub(crate) fn offset(self) -> Option<Offset> {
        match self {
            Self::At(offset) => Some(offset),
            Self::Unknown | Self::Latest | Self::Missing => None,
        }
    }
}

/// A request of a member.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Task {
    /// The next request of the rebalance protocol, or a heartbeat.
    Membership,
    /// `OffsetFetch`
    Offsets,
    /// `ListOffsets`
    End(Partition),
    /// `Fetch`
    Read(Partition, Offset),
    /// `OffsetCommit`
    Commit(Partition, Offset),
    /// It sends no further request.
    Stopped,
}

/// An idempotent or transactional producer. Kafka: `TransactionManager`.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
pub struct Numbering {
    /// Its id and epoch. A transactional producer gets them from its coordinator.
    pub producer: Option<Producer>,
    /// The number of records of its workload that it has taken or skipped.
    pub taken: u32,
    /// The batches without a result. Those of a partition are a heap of their sequence numbers, and usually sorted.
    pub batches: Vec<Unacked>,
    /// The sequence numbers of this epoch.
    pub sequences: BTreeMap<Partition, Sequences>,
    /// The number of transactions that have ended.
    pub ended: u8,
    /// The partitions that it has added to the open transaction.
    pub added: BTreeSet<Partition>,
    /// The request to its coordinator that is in flight, or that waits for a leader.
    pub request: Option<TxnRequest>,
    /// Whether it has stopped after a fatal error.
    pub failed: bool,
}

/// The sequence numbers of a producer in one partition.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
pub struct Sequences {
    /// The number of the next new batch.
    pub next: i32,
    /// The number after the largest acknowledged one.
    pub acked: i32,
}

/// A batch of one record without a result.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub struct Unacked {
    pub partition: Partition,
    pub record: RecordId,
    /// The sequence number.
    pub sequence: i32,
    /// Its current attempt.
    pub attempt: Attempt,
}

/// The state of a batch's current attempt.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Attempt {
    /// It was never sent.
    New,
    /// It is in flight to this broker, with this producer epoch.
    Sent(BrokerId, i16),
    /// It is sent again when it is the oldest batch of its partition.
    Failed,
}

/// A request of a producer to its transaction coordinator.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum TxnRequest {
    /// `InitProducerId`
    Init,
    /// `AddPartitionsToTxn`
    Add(Partition),
    /// `EndTxn` as the workload plans it.
    End(TxnResult),
    /// `EndTxn` after a batch has failed. The next transaction needs a new epoch.
    Abandon,
}

impl Application {
    /// Returns the client at its start, if it is a member or numbers its batches. Its metadata has the preferred leaders.
    pub fn new(config: &Config, id: ClientId) -> Option<Self> {
        let coordination = config.coordination.as_ref()?;
        let (member, producer) = (coordination.members.get(&id), coordination.producers.get(&id));
        let mut partitions: Vec<Partition> = Vec::new();
        if member.is_some() {
            partitions.extend(config.subscribed(id).chain([coordination.home_of(id)]));
        }
        if let Some(own) = producer {
            let home = own.transactions.iter().map(|own| coordination.transaction(own.id).home);
            partitions.extend(own.partitions.iter().copied().chain(home));
        }
        let job = match (member, producer) {
            (Some(_), None) => Job::Member(Subscriber::default()),
            (Some(_), Some(_)) => Job::Processor(Box::default()),
            (None, Some(own)) => {
                let producer = Producer {
                    id: id.0.into(),
                    epoch: 0,
                };
                Job::Producer(Numbering {
                    producer: own.transactions.is_none().then_some(producer),
                    ..Numbering::default()
                })
            }
            (None, None) => return None,
        };
        let preferred = |partition| {
            Some((
                partition,
                (*config.placed(partition).assignment.first()?, LeaderEpoch(0)),
            ))
        };
        let network = Network {
            leaders: partitions.into_iter().filter_map(preferred).collect(),
            ..Network::default()
        };
        Some(Self { network, job })
    }

    /// Returns true without a request that is in flight or waits.
    pub(crate) fn is_idle(&self) -> bool {
        let (member, producer) = (self.job.subscriber(), self.job.numbering());
        self.network.asked.is_none()
            && member.is_none_or(|own| own.task.is_none() || own.has_stopped())
            && producer.is_none_or(|own| own.request.is_none() && own.batches.is_empty())
    }

    /// Applies the result of a lookup, or the notice of a coordinator.
    pub(crate) fn mark(&mut self, mark: Mark) {
        match (mark, &mut self.job) {
            (Mark::Leader(partition, leader, epoch), _) => {
                self.network.leaders.insert(partition, (leader, epoch));
            }
            (Mark::HeartbeatDue, Job::Member(subscriber)) => subscriber.heartbeat_due = true,
            (Mark::HeartbeatDue, Job::Processor(own)) => own.subscriber.heartbeat_due = true,
            (mark, job) => panic!("no such operation on {job:?}: {mark}"),
        }
    }
}
