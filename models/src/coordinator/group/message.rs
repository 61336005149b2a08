//! Requests to a group coordinator, and its responses.

use alloc::collections::{BTreeMap, BTreeSet};
use alloc::string::String;
use alloc::vec::Vec;

use serde::{Deserialize, Serialize};
use sim_core::{Instant, Span};

use crate::coordinator::error::CoordinatorError;
use crate::coordinator::terms::{Partitions, TopicPartition, TxnResult};

/// The protocol type of consumers. The coordinator reads the metadata of no other type.
pub const CONSUMER_TYPE: &str = "consumer";
/// The epoch in the heartbeat of a member that leaves.
pub const LEAVE_EPOCH: i32 = -1;
/// The epoch in the heartbeat of a static member that leaves and keeps its partitions.
pub const STATIC_LEAVE_EPOCH: i32 = -2;

/// A request for one group.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Request {
    /// `JoinGroup`. The response is [`Response::Joined`] or [`Response::MemberIdRequired`].
    Join(Join),
    /// `SyncGroup`. The response is [`Response::Synced`].
    Sync(SyncGroup),
    /// `Heartbeat`
    Heartbeat(Sender),
    /// `LeaveGroup` for one member. An operator names a static member by its instance id alone.
    Leave(Sender),
    /// `ConsumerGroupHeartbeat`. The response is [`Response::Reconciled`].
    ConsumerHeartbeat(ConsumerHeartbeat),
    /// `OffsetCommit` and `TxnOffsetCommit`
    Commit(Commit),
    /// `OffsetFetch`. The response is [`Response::Fetched`].
    Fetch {
        /// `None` asks for all partitions with an offset.
        partitions: Option<Partitions>,
        /// Whether the response waits for commits in flight, and refuses offsets of open transactions (KIP-447).
        require_stable: bool,
    },
    /// `OffsetDelete`. Deletes none of the offsets if a member subscribes to one of the topics.
    DeleteOffsets(Partitions),
    /// `DeleteGroups`
    Delete,
    /// `WriteTxnMarkers` for the offsets of this producer id.
    EndTransaction(i64, TxnResult),
}

/// A response. A request without a response of its own gets [`Response::Done`], and each may get [`Response::Refused`].
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Response {
    Done,
    Refused(CoordinatorError),
    /// The member must join again with this id (KIP-394).
    MemberIdRequired(String),
    Joined(Joined),
    Synced(Assignment),
    Reconciled(Reconciled),
    Fetched(Fetched),
}

/// The offset of each partition, or `None` without one.
pub type Fetched = BTreeMap<TopicPartition, Result<Option<Committed>, CoordinatorError>>;

/// The process behind a member.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Client {
    /// `client.id`
    pub id: String,
    pub host: String,
    /// `group.instance.id`
    pub instance: Option<String>,
}

/// The member that sends a request. The default is a client outside the group.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Sender {
    pub member: String,
    /// `group.instance.id`
    pub instance: Option<String>,
    /// The generation, or the member epoch.
    pub generation: i32,
}

impl Default for Sender {
    fn default() -> Self {
        Self {
            member: String::new(),
            instance: None,
            generation: -1,
        }
    }
}

/// `JoinGroup`
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Join {
    /// From version 4 on, a new member gets its id first. From version 9 on, a static leader can skip the assignment.
    pub version: i16,
    /// Empty for a new member.
    pub member: String,
    /// The random part of the id for a new member. The host draws it.
    pub uuid: String,
    pub client: Client,
    pub session: Span,
    pub rebalance: Span,
    pub protocol_type: String,
    /// In the order of preference.
    pub protocols: Vec<Protocol>,
}

/// An assignor that a member supports.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Protocol {
    pub name: String,
    pub metadata: Metadata,
}

/// The data that a member sends to the leader.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Metadata {
    /// The encoding of a real client. The coordinator only compares and forwards it.
    pub bytes: Vec<u8>,
    /// The content, if the host can decode it. The expiry of offsets and the conversion of a group need it.
    pub subscription: Option<Subscription>,
}

/// Kafka: `ConsumerProtocolSubscription`.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Subscription {
    pub topics: BTreeSet<String>,
    /// The partitions that the member keeps during the rebalance.
    pub owned: Partitions,
    /// The user data of the eager sticky assignor: the last assignment.
    pub previous: Partitions,
    /// The generation of the last assignment.
    pub generation: i32,
}

/// The data that the leader sends to a member.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Assignment {
    /// The encoding of a real client. Empty if the coordinator has assigned the partitions: then the host encodes them.
    pub bytes: Vec<u8>,
    /// The content, if the host can decode it.
    pub partitions: Partitions,
}

impl From<Partitions> for Assignment {
    fn from(partitions: Partitions) -> Self {
        let bytes = Vec::new();
        Self { bytes, partitions }
    }
}

/// The response to `JoinGroup`.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Joined {
    pub member: String,
    pub generation: i32,
    pub protocol_type: String,
    pub protocol: String,
    /// Empty if the coordinator assigns the partitions.
    pub leader: String,
    /// For the leader: all members by id, with their instance ids.
    pub members: BTreeMap<String, (Option<String>, Metadata)>,
    /// Whether the leader keeps the current assignment (KIP-814).
    pub skip_assignment: bool,
}

impl Joined {
    /// Drops the partitions of the members without the latest generation. Kafka: `AbstractStickyAssignor` before KAFKA-14639.
    pub(crate) fn drop_older_claims(&mut self) {
        let all = self
            .members
            .values_mut()
            .filter_map(|(_, own)| own.subscription.as_mut());
        let all: Vec<&mut Subscription> = all.collect();
        let latest = all.iter().map(|own| own.generation).max();
        for older in all.into_iter().filter(|own| Some(own.generation) < latest) {
            older.owned.clear();
        }
    }
}

/// `SyncGroup`
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct SyncGroup {
    pub sender: Sender,
    /// The selected protocol. `None` before version 5.
    pub protocol: Option<String>,
    /// From the leader: the assignment of each member.
    pub assignments: BTreeMap<String, Assignment>,
}

/// `ConsumerGroupHeartbeat`. A field without a value has not changed since the last request.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct ConsumerHeartbeat {
    /// The client draws it (KIP-1082). For version 0, the host does.
    pub member: String,
    /// 0 to join, [`LEAVE_EPOCH`] or [`STATIC_LEAVE_EPOCH`] to leave.
    pub epoch: i32,
    pub client: Client,
    pub rebalance: Option<Span>,
    pub topics: Option<BTreeSet<String>>,
    /// `group.remote.assignor`
    pub assignor: Option<String>,
    pub owned: Option<Partitions>,
}

/// The response to `ConsumerGroupHeartbeat`.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Reconciled {
    pub member: String,
    pub epoch: i32,
    /// The time until the next heartbeat.
    pub interval: Span,
    /// `None` if it has not changed.
    pub assignment: Option<Partitions>,
}

/// `OffsetCommit` and `TxnOffsetCommit`
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Commit {
    pub sender: Sender,
    /// The producer id, if the offsets belong to a transaction.
    pub producer: Option<i64>,
    pub offsets: Vec<(TopicPartition, Committed)>,
}

/// A committed offset.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Committed {
    pub offset: i64,
    pub leader_epoch: Option<i32>,
    pub metadata: String,
    /// The time of the commit. The coordinator sets it.
    pub time: Instant,
}

impl Committed {
    /// Returns an offset without leader epoch and metadata.
    pub fn at(offset: i64) -> Self {
        Self {
            offset,
            ..Self::default()
        }
    }
}
