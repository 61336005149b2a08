//! The state of a consumer, its settings, and the interface to its host.

use alloc::collections::{BTreeMap, BTreeSet, VecDeque};
use alloc::string::String;
use alloc::vec::Vec;

use sim_core::{Instant, Span};

use crate::coordinator::group::member::{self, Member};
use crate::coordinator::group::{Reconciled, Request, Response};
use crate::coordinator::{CoordinatorError, PartitionCounts, Partitions, TopicPartition};
use crate::message::EpochEnd;
use crate::state::application::Position;
use crate::terms::Code;
use crate::terms::ids::{BrokerId, LeaderEpoch, Offset, RecordId, TopicId};

/// The interval between two reads (`fetch.max.wait.ms`), and between two tries to get the committed offsets.
pub const POLL: Span = Span::from_ms(500);

/// Offsets by partition.
pub type Offsets = BTreeMap<TopicPartition, i64>;

/// The properties of a consumer, after the defaults of its library and release.
#[derive(Clone, Debug)]
pub struct Settings {
    /// The part that its coordinator gets.
    pub member: member::Settings,
    /// `heartbeat.interval.ms`
    pub heartbeat: Span,
    /// `auto.commit.interval.ms`. `None` commits only on request.
    pub auto_commit: Option<Span>,
    /// Whether it commits the offset behind the records of each poll.
    pub commits_records: bool,
    pub reset: ResetPolicy,
    /// `metadata.max.age.ms`
    pub metadata_age: Span,
    /// Whether `OffsetFetch` waits for open transactions (KIP-447).
    pub require_stable: bool,
    /// Whether it uses leader epochs in its metadata, its requests and its positions (KIP-320).
    pub has_epochs: bool,
    /// `offsets.retention.minutes` of its coordinator.
    pub retention: Span,
}

/// A value of `auto.offset.reset`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ResetPolicy {
    Earliest,
    Latest,
    /// `by_duration`: the first record that is at most this old (KIP-1106).
    Age(Span),
    /// `none`
    Fail,
}

/// The purpose of a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Purpose {
    /// The next step of its [`Member`].
    Membership,
    /// A heartbeat while its application does not poll.
    Background,
    Fetch,
    Commit,
    Leave,
}

/// Whether a request is repeated after a retriable error.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Delivery {
    Once,
    /// It is repeated for `default.api.timeout.ms`, like that of `commitSync`.
    Repeated,
}

/// A partition in the metadata of a broker or of a consumer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Leader {
    pub topic: TopicId,
    /// `None` without a leader, and after an error of the last one.
    pub broker: Option<BrokerId>,
    pub epoch: LeaderEpoch,
}

/// A request to the broker that a consumer takes for the leader of a partition.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Question {
    pub broker: BrokerId,
    /// The leader epoch in the metadata of the consumer.
    pub current: Option<LeaderEpoch>,
    pub query: Query,
}

/// The content of a [`Question`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Query {
    /// `ListOffsets`
    Offset(ResetPolicy),
    /// `OffsetsForLeaderEpoch`
    EpochEnd(LeaderEpoch),
    /// `Fetch`
    Records(Offset),
}

/// The result of a [`Question`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Found {
    Offset(Offset),
    EpochEnd(EpochEnd),
    Records(Vec<Record>),
    /// An error, with the new leader if the response names one (KIP-951).
    Error(Code, Option<(BrokerId, LeaderEpoch)>),
}

/// An offset in the response to a fetch.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Record {
    pub offset: Offset,
    pub id: RecordId,
    /// The leader epoch of its batch, if the message format has one.
    pub epoch: Option<LeaderEpoch>,
    /// Whether the application gets nothing at this offset: it has a marker, or a record that is aborted or compacted.
    pub is_hidden: bool,
}

/// The progress of a consumer at the leader of a partition. Kafka: `SubscriptionState.FetchPosition`.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Cursor {
    /// The leader epoch of the record before the position.
    pub(super) epoch: Option<LeaderEpoch>,
    /// The leader epoch in which the position was last found valid.
    pub(super) validated: Option<LeaderEpoch>,
    /// The position that a reset in progress replaces.
    pub(super) invalid: Option<Offset>,
    /// The request in flight.
    pub(super) asked: Option<Question>,
}

/// The reason why a consumer ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fatal {
    /// Its coordinator has refused it.
    Refused(CoordinatorError),
    /// A partition has no committed offset, with `auto.offset.reset=none`.
    NoOffset,
    /// A position is outside the log, with `auto.offset.reset=none`.
    OutOfRange,
    /// The log was truncated below a position, with `auto.offset.reset=none`.
    Truncated,
    /// The next batch of a partition is damaged.
    Corrupt,
}

/// An event that the application or its log would show.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Notice {
    /// A call of the rebalance listener: `assigned`, `revoked` or `lost`.
    Listener(&'static str, Partitions),
    /// It has had no coordinator for a whole session.
    SessionOver,
    /// It leaves after `max.poll.interval.ms`.
    PollOver,
    /// It begins to read a partition at `first`. `stored` is the offset that its coordinator had.
    Begins {
        partition: TopicPartition,
        stored: Option<i64>,
        first: Offset,
    },
    /// Its position was out of range.
    Reset {
        partition: TopicPartition,
        from: Offset,
        to: Offset,
    },
    /// The log of a new leader diverges before its position, so it continues at `to`.
    Truncated {
        partition: TopicPartition,
        from: Offset,
        to: Offset,
    },
    /// Its position has passed these offsets, and its application gets their records.
    Read(TopicPartition, Vec<Record>),
    /// A commit has failed at once, because the member has no generation.
    CommitFailed,
}

/// The process around a consumer: its clock, its connections and its application.
pub trait Host {
    fn now(&self) -> Instant;

    /// Returns the number of partitions in the current metadata of the brokers, or 0 without such a topic.
    fn partition_count(&self, topic: &str) -> u32;

    /// Returns true if the coordinator was found. Otherwise begins or continues the lookup.
    fn find_coordinator(&mut self) -> bool;

    /// Returns true if the coordinator that was found responds.
    fn reaches_coordinator(&self) -> bool;

    /// Returns the random part of a new member id.
    fn draw_id(&mut self) -> String;

    /// Sends a request to the coordinator. Its result comes through [`Consumer::deliver`].
    fn send(&mut self, purpose: Purpose, request: Request, delivery: Delivery);

    /// Returns the partitions of these topics in the metadata of any broker.
    fn look_up(&mut self, topics: &BTreeSet<String>) -> Vec<(TopicPartition, Leader)>;

    /// Sends a request to a leader. Its result comes through [`Consumer::deliver_from_leader`].
    ///
    /// Returns false instead for a fetch that finds no records. It would only wait for the next poll.
    fn ask_leader(&mut self, partition: &TopicPartition, question: Question) -> bool;

    fn notice(&mut self, notice: Notice);
}

/// A consumer in a group.
#[derive(Clone, Debug)]
pub struct Consumer {
    pub settings: Settings,
    /// Its side of the rebalance protocol.
    pub member: Member,
    /// The number of records that its application still takes before it stops polling. `None` is unlimited.
    pub records_left: Option<u32>,
    /// The error that ends it.
    pub failure: Option<Fatal>,
    /// The number of partitions of each topic in its metadata.
    pub metadata: PartitionCounts,
    /// The partitions of its topics in its metadata.
    pub leaders: BTreeMap<TopicPartition, Leader>,
    pub next_metadata: Instant,
    pub(super) next_heartbeat: Instant,
    /// The time of the last response of a coordinator about its membership.
    pub last_contact: Instant,
    pub(super) last_poll: Instant,
    pub(super) last_commit: Instant,
    pub(super) next_commit: Instant,
    /// The earliest time of its next `OffsetFetch`.
    pub(super) next_fetch: Instant,
    /// The earliest time at which it looks a missing leader up.
    pub(super) next_lookup: Instant,
    /// The purposes of its requests without a response.
    pub(super) awaited: Vec<Purpose>,
    /// The responses that it has not read yet.
    pub(super) responses: VecDeque<(Purpose, Response)>,
    /// With the consumer protocol: the assignment that has arrived while its application did not poll.
    pub(super) unapplied: Option<Reconciled>,
    /// The responses of leaders that wait for its next poll.
    pub(super) completed: Vec<(TopicPartition, Question, Found)>,
    pub(super) positions: BTreeMap<TopicPartition, Position>,
    pub(super) cursors: BTreeMap<TopicPartition, Cursor>,
    /// The offsets that it has committed or is committing.
    pub(super) committed: Offsets,
    /// Its partitions at the last call of its rebalance listener.
    pub(super) announced: Partitions,
}

impl Consumer {
    /// Returns a consumer that joins with its first [`Consumer::converse`].
    pub fn new(settings: Settings, now: Instant) -> Self {
        Self {
            settings,
            member: Member::default(),
            records_left: None,
            failure: None,
            metadata: PartitionCounts::new(),
            leaders: BTreeMap::new(),
            next_metadata: now,
            next_heartbeat: now,
            last_contact: now,
            last_poll: now,
            last_commit: now,
            next_commit: now,
            next_fetch: now,
            next_lookup: now,
            awaited: Vec::new(),
            responses: VecDeque::new(),
            unapplied: None,
            completed: Vec::new(),
            positions: BTreeMap::new(),
            cursors: BTreeMap::new(),
            committed: Offsets::new(),
            announced: Partitions::new(),
        }
    }

    /// Keeps the result of a request until the next [`Consumer::converse`].
    pub fn deliver(&mut self, purpose: Purpose, response: Response) {
        self.responses.push_back((purpose, response));
    }

    /// Keeps the result of a request to a leader until the next [`Consumer::poll`].
    pub fn deliver_from_leader(&mut self, partition: TopicPartition, question: Question, found: Found) {
        self.completed.push((partition, question, found));
    }

    /// Returns true if its application calls `poll`.
    pub fn polls(&self) -> bool {
        self.records_left != Some(0)
    }

    /// Returns true if such a request has no result.
    pub(crate) fn awaits(&self, purpose: Purpose) -> bool {
        self.awaited.contains(&purpose)
    }

    /// Returns the next offset to read of each partition that has one.
    pub fn offsets(&self) -> impl Iterator<Item = (&TopicPartition, Offset)> {
        let positions = self.positions.iter();
        positions.filter_map(|(partition, position)| Some((partition, position.offset()?)))
    }

    pub(super) fn send(&mut self, host: &mut impl Host, purpose: Purpose, request: Request, delivery: Delivery) {
        host.send(purpose, request, delivery);
        self.awaited.push(purpose);
    }
}

impl core::fmt::Display for Fatal {
    fn fmt(&self, f: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
        match self {
            Self::Refused(error) => write!(f, "{error}"),
            Self::NoOffset => f.write_str("NoOffsetForPartitionException"),
            Self::OutOfRange => f.write_str("OffsetOutOfRangeException"),
            Self::Truncated => f.write_str("LogTruncationException"),
            Self::Corrupt => f.write_str("CorruptRecordException"),
        }
    }
}
