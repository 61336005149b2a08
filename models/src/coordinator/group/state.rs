//! The state of a group, and the entries of its log.

use alloc::collections::{BTreeMap, BTreeSet, VecDeque};
use alloc::string::String;
use alloc::vec::Vec;

use serde::{Deserialize, Serialize};
use sim_core::{Instant, Span};

use super::assignor::Assignor;
use super::message::{Assignment, CONSUMER_TYPE, Client, Committed, Metadata, Protocol, Response};
use super::release::Release;
use crate::coordinator::terms::{PartitionCounts, Partitions, RequestId, TopicPartition, TxnResult};

/// A `group.id` at its coordinator. The default is a group that does not exist.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Group {
    pub membership: Membership,
    /// The offsets whose entries are replicated.
    pub offsets: Offsets,
    /// The appends that are not replicated yet, oldest first.
    pub(super) writes: VecDeque<Write>,
}

/// The members of a group, by its type.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Membership {
    /// The group does not exist.
    #[default]
    Absent,
    Classic(ClassicGroup),
    Consumer(ConsumerGroup),
}

/// The state of a group, as tools print it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Phase {
    #[default]
    Empty,
    /// A classic group waits for the `JoinGroup` of its members.
    PreparingRebalance,
    /// A classic group waits for the assignment of its leader.
    CompletingRebalance,
    /// A consumer group computes a new target with the next heartbeat.
    Assigning,
    /// The members of a consumer group move to their targets.
    Reconciling,
    Stable,
}

/// A group whose leader assigns the partitions.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct ClassicGroup {
    pub phase: Phase,
    pub generation: i32,
    /// `None` if the group never had members.
    pub protocol_type: Option<String>,
    /// The assignor of this generation.
    pub protocol: Option<String>,
    pub leader: Option<String>,
    pub members: BTreeMap<String, ClassicMember>,
    /// The ids of new members whose second `JoinGroup` is missing.
    pub(super) pending: BTreeSet<String>,
    /// Set during the first rebalance after the group was empty.
    pub(super) delay: Option<InitialDelay>,
    /// The time at which the last member left.
    pub(super) emptied: Option<Instant>,
}

/// The progress of `group.initial.rebalance.delay.ms`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub(super) struct InitialDelay {
    /// The length of the running timer.
    pub(super) current: Span,
    /// The remainder of the rebalance timeout.
    pub(super) left: Span,
    /// Whether a member has joined since the timer was set.
    pub(super) has_new_member: bool,
}

/// A member of a classic group.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct ClassicMember {
    pub client: Client,
    pub session: Span,
    pub rebalance: Span,
    pub protocols: Vec<Protocol>,
    pub assignment: Assignment,
    /// The `JoinGroup` that waits for the other members.
    pub(super) joining: Option<RequestId>,
    /// The `SyncGroup` that waits for the leader.
    pub(super) syncing: Option<RequestId>,
    /// Whether it has not completed its first `JoinGroup`.
    pub(super) is_new: bool,
    /// Whether its `SyncGroup` for this generation is missing.
    pub(super) owes_sync: bool,
}

/// A group whose coordinator assigns the partitions (KIP-848).
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct ConsumerGroup {
    pub epoch: i32,
    /// The group epoch for which the targets were computed.
    pub target_epoch: i32,
    /// The time at which the targets were computed, if it delays the next ones.
    pub(super) targeted: Option<Instant>,
    /// The subscribed topics at this epoch.
    pub topics: PartitionCounts,
    pub members: BTreeMap<String, ConsumerMember>,
}

/// A member of a consumer group.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct ConsumerMember {
    pub client: Client,
    pub epoch: i32,
    pub(super) previous_epoch: i32,
    pub progress: Progress,
    pub topics: BTreeSet<String>,
    pub assignor: Option<Assignor>,
    pub rebalance: Span,
    pub assigned: Partitions,
    /// The partitions whose revocation it has not confirmed.
    pub revoking: Partitions,
    /// The epoch at which it got each partition of `assigned` and `revoking`.
    pub(super) since: BTreeMap<TopicPartition, i32>,
    pub target: Partitions,
    /// Session timeout and assignors of a member that uses the classic protocol.
    pub classic: Option<(Span, Vec<Protocol>)>,
    /// Whether a response has asked this classic member to join again.
    pub(super) owes_join: bool,
}

/// The progress of a member towards its target. Kafka: `MemberState`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Progress {
    #[default]
    Stable,
    /// It must revoke partitions.
    Unrevoked,
    /// It waits for partitions that another member must revoke.
    Unreleased,
}

/// The offsets of a group.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Offsets {
    pub committed: BTreeMap<TopicPartition, Committed>,
    /// The offsets of open transactions, by producer id. `None` if a later commit has replaced the offset.
    pub pending: BTreeMap<i64, BTreeMap<TopicPartition, Option<Committed>>>,
}

/// A record of `__consumer_offsets`.
///
/// Differs from Kafka: one record of `__consumer_offsets` has all members of a group with the consumer protocol. Kafka
/// writes several records for each member, in one batch.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Entry {
    /// `None` deletes the offset.
    Offset(TopicPartition, Option<Committed>),
    /// An offset in the transaction of a producer id.
    PendingOffset(i64, TopicPartition, Committed),
    /// The end of the transaction of a producer id.
    Marker(i64, TxnResult),
    Group(Membership),
}

/// An append that waits for its replication.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub(super) struct Write {
    /// The entries about offsets. They take effect after the replication.
    pub(super) offsets: Vec<Entry>,
    pub(super) deferred: Vec<Deferred>,
}

/// Work that follows the replication of an append.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub(super) enum Deferred {
    Respond(RequestId, Response),
    /// A fetch of stable offsets.
    Fetch(RequestId, Option<Partitions>),
    /// The leader's assignment for a generation.
    Assign(i32, BTreeMap<String, Assignment>),
}

impl ClassicGroup {
    /// Returns true if `DescribeGroups` has the assignments of the members. During a rebalance, they are those of the last generation.
    pub fn describes_assignments(&self, release: Release) -> bool {
        self.phase == Phase::Stable || release.describes_last_assignments
    }
}

impl ConsumerMember {
    /// Returns its partitions as `ConsumerGroupDescribe` has them. Kafka: `ConsumerGroupMember.asConsumerGroupDescribeMember`.
    pub fn described_partitions(&self, release: Release) -> Partitions {
        let unrevoked = self.revoking.iter().filter(|_| release.describes_unrevoked);
        self.assigned.iter().chain(unrevoked).cloned().collect()
    }
}

impl Membership {
    /// Returns the state. `None` if the group does not exist.
    pub fn phase(&self) -> Option<Phase> {
        match self {
            Self::Absent => None,
            Self::Classic(group) => Some(group.phase),
            Self::Consumer(group) => Some(group.phase()),
        }
    }

    /// Returns the generation, or the group epoch.
    pub fn generation(&self) -> i32 {
        match self {
            Self::Absent => 0,
            Self::Classic(group) => group.generation,
            Self::Consumer(group) => group.epoch,
        }
    }

    /// Returns the generation of a member, or its member epoch. `None` if the group has no such member.
    pub fn member_generation(&self, id: &str) -> Option<i32> {
        match self {
            Self::Absent => None,
            Self::Classic(group) => group.members.contains_key(id).then_some(group.generation),
            Self::Consumer(group) => group.members.get(id).map(|member| member.epoch),
        }
    }

    /// Returns the id, the client and the assigned partitions of each member.
    pub fn members(&self) -> Vec<(&String, &Client, &Partitions)> {
        match self {
            Self::Absent => Vec::new(),
            Self::Classic(group) => {
                let members = group.members.iter();
                members
                    .map(|(id, one)| (id, &one.client, &one.assignment.partitions))
                    .collect()
            }
            Self::Consumer(group) => {
                let members = group.members.iter();
                members.map(|(id, one)| (id, &one.client, &one.assigned)).collect()
            }
        }
    }

    /// Returns the topics that the members subscribe to. `None` if the coordinator cannot read a subscription.
    pub fn topics(&self) -> Option<BTreeSet<&String>> {
        let mut topics = BTreeSet::new();
        match self {
            Self::Absent => {}
            Self::Classic(group) => {
                for member in group.members.values() {
                    topics.extend(&member.protocols.first()?.metadata.subscription.as_ref()?.topics);
                }
            }
            Self::Consumer(group) => topics.extend(group.members.values().flat_map(|member| &member.topics)),
        }
        Some(topics)
    }
}

impl ClassicGroup {
    /// Returns true if the members are consumers.
    pub(crate) fn has_consumers(&self) -> bool {
        self.protocol_type.as_deref() == Some(CONSUMER_TYPE)
    }
}

impl ClassicMember {
    /// Returns the metadata for an assignor.
    pub fn metadata(&self, protocol: &str) -> Option<&Metadata> {
        let found = self.protocols.iter().find(|own| own.name == protocol);
        found.map(|own| &own.metadata)
    }
}

impl ConsumerGroup {
    /// Returns the state. Kafka: `ConsumerGroup.maybeUpdateGroupState`.
    pub fn phase(&self) -> Phase {
        if self.members.is_empty() {
            Phase::Empty
        } else if self.epoch > self.target_epoch {
            Phase::Assigning
        } else if self
            .members
            .values()
            .all(|member| member.has_reached(self.target_epoch))
        {
            Phase::Stable
        } else {
            Phase::Reconciling
        }
    }

    /// Returns the assignor that most members ask for.
    pub fn assignor(&self) -> Assignor {
        let votes = |assignor: &Assignor| {
            let members = self.members.values();
            members.filter(|member| member.assignor == Some(*assignor)).count()
        };
        // The last maximum wins, so the default wins a tie.
        let most = Assignor::REMOTE.into_iter().rev().max_by_key(votes);
        most.unwrap_or(Assignor::Uniform)
    }
}

impl ConsumerMember {
    /// Returns true if the member has its target of this epoch.
    pub(crate) fn has_reached(&self, epoch: i32) -> bool {
        self.progress == Progress::Stable && self.epoch == epoch
    }
}
