//! The client's side of both protocols: the next request of a member, and its partitions after each response.
//!
//! Kafka: `AbstractCoordinator` and `ConsumerCoordinator` for the classic protocol, `ConsumerMembershipManager` for KIP-848.

use alloc::collections::{BTreeMap, BTreeSet};
use alloc::string::String;
use alloc::vec::Vec;

use serde::{Deserialize, Serialize};
use sim_core::Span;

use super::assignor::{Assignor, Library, Subscriber};
use super::message::{
    Assignment, CONSUMER_TYPE, Client, ConsumerHeartbeat, Join, Joined, LEAVE_EPOCH, Metadata, Protocol, Reconciled,
    Request, Response, STATIC_LEAVE_EPOCH, Sender, Subscription, SyncGroup,
};
use crate::coordinator::error::CoordinatorError;
use crate::coordinator::terms::{PartitionCounts, Partitions};

/// The settings of a consumer that concern its group.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Settings {
    pub client: Client,
    pub topics: BTreeSet<String>,
    pub strategy: Strategy,
    pub library: Library,
    /// `session.timeout.ms`
    pub session: Span,
    /// `max.poll.interval.ms`
    pub rebalance: Span,
    /// The version of `JoinGroup`.
    pub join_version: i16,
}

/// The protocol of a member, with its assignors.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Strategy {
    /// `partition.assignment.strategy`, in the order of preference.
    Classic(Vec<Assignor>),
    /// `group.remote.assignor`
    Consumer(Option<Assignor>),
}

/// A member as its own process sees it.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Member {
    /// Empty without an id.
    pub id: String,
    /// The generation, or the member epoch. `None` outside the group.
    pub generation: Option<i32>,
    pub stage: Stage,
    /// The partitions that it may read.
    pub owned: Partitions,
    /// The last assignment with its generation, for the sticky assignors.
    previous: Option<(i32, Partitions)>,
    /// For the leader: the topics that it has divided.
    divided: Option<PartitionCounts>,
}

/// The next request of a member.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Stage {
    /// It joins at once.
    #[default]
    Joining,
    /// It asks for its partitions at once.
    Syncing(SyncGroup),
    /// It confirms new partitions with a heartbeat at once.
    Confirming,
    /// It sends a heartbeat after each interval.
    Stable,
    /// The consumer has ended with this error.
    Failed(CoordinatorError),
}

impl Member {
    /// Returns the member as its commits name it.
    pub fn sender(&self, settings: &Settings) -> Sender {
        Sender {
            member: self.id.clone(),
            instance: settings.client.instance.clone(),
            generation: self.generation.unwrap_or(-1),
        }
    }

    /// Returns the request of the current stage. `uuid` draws the random part of a new id.
    ///
    /// A member with an eager assignor revokes all partitions before it joins.
    pub fn request(&mut self, settings: &Settings, uuid: impl FnOnce() -> String) -> Option<Request> {
        Some(match (&self.stage, &settings.strategy) {
            (Stage::Failed(_), _) => return None,
            (Stage::Syncing(sync), _) => Request::Sync(sync.clone()),
            (Stage::Joining, Strategy::Classic(assignors)) => {
                if !assignors.iter().all(|assignor| assignor.is_cooperative()) {
                    self.owned.clear();
                }
                let uuid = if self.id.is_empty() { uuid() } else { String::new() };
                Request::Join(self.join(settings, assignors, uuid))
            }
            (Stage::Confirming | Stage::Stable, Strategy::Classic(_)) => Request::Heartbeat(self.sender(settings)),
            (Stage::Joining | Stage::Confirming | Stage::Stable, Strategy::Consumer(assignor)) => {
                if self.id.is_empty() {
                    self.id = uuid();
                }
                Request::ConsumerHeartbeat(ConsumerHeartbeat {
                    member: self.id.clone(),
                    epoch: self.generation.unwrap_or(0),
                    client: settings.client.clone(),
                    rebalance: Some(settings.rebalance),
                    topics: Some(settings.topics.clone()),
                    assignor: assignor.map(|assignor| assignor.name().into()),
                    owned: Some(self.owned.clone()),
                })
            }
        })
    }

    /// Gives up all partitions, and returns the request that leaves the group. A static member of the classic protocol sends none.
    pub fn leave(&mut self, settings: &Settings) -> Option<Request> {
        let (sender, is_static) = (self.sender(settings), settings.client.instance.is_some());
        self.lose();
        match settings.strategy {
            _ if sender.member.is_empty() => None,
            Strategy::Classic(_) if is_static => None,
            Strategy::Classic(_) => {
                self.id.clear();
                Some(Request::Leave(sender))
            }
            Strategy::Consumer(_) => Some(Request::ConsumerHeartbeat(ConsumerHeartbeat {
                member: sender.member,
                epoch: if is_static { STATIC_LEAVE_EPOCH } else { LEAVE_EPOCH },
                client: settings.client.clone(),
                ..ConsumerHeartbeat::default()
            })),
        }
    }

    /// Handles the response to [`Member::request`]. `partition_count` is the client's metadata, which only a leader reads.
    pub fn receive(&mut self, response: Response, settings: &Settings, partition_count: &mut dyn FnMut(&str) -> u32) {
        match response {
            Response::Done | Response::Fetched(_) => {}
            Response::Refused(error) => self.refused(error, settings),
            Response::MemberIdRequired(id) => self.id = id,
            Response::Joined(joined) => self.joined(joined, settings, partition_count),
            Response::Synced(Assignment { partitions, .. }) => {
                // A cooperative member joins again, so that its revoked partitions get their new owners (KIP-429).
                let has_revoked = !self.owned.is_subset(&partitions);
                self.stage = if has_revoked { Stage::Joining } else { Stage::Stable };
                let is_sticky =
                    |assignor: &Assignor| matches!(assignor, Assignor::Sticky | Assignor::CooperativeSticky);
                if matches!(&settings.strategy, Strategy::Classic(assignors) if assignors.iter().any(is_sticky)) {
                    self.previous = self.generation.map(|generation| (generation, partitions.clone()));
                }
                self.owned = partitions;
            }
            Response::Reconciled(Reconciled { epoch, assignment, .. }) => {
                self.generation = Some(epoch);
                self.stage = Stage::Stable;
                if let Some(assignment) = assignment.filter(|assignment| *assignment != self.owned) {
                    (self.owned, self.stage) = (assignment, Stage::Confirming);
                }
            }
        }
    }

    /// Returns true if the member is a leader, and the topics differ from those that it has divided.
    pub(crate) fn has_divided_other_topics(&self, partition_count: &dyn Fn(&str) -> u32) -> bool {
        let mut divided = self.divided.iter().flatten();
        self.stage == Stage::Stable && divided.any(|(topic, count)| partition_count(topic) != *count)
    }

    /// Handles an error of the coordinator. A request that failed for lack of a coordinator is repeated.
    pub(crate) fn refused(&mut self, error: CoordinatorError, settings: &Settings) {
        use CoordinatorError as E;
        let is_classic = matches!(settings.strategy, Strategy::Classic(_));
        if [E::NotCoordinator, E::CoordinatorNotAvailable].contains(&error) {
            if matches!(self.stage, Stage::Syncing(_)) {
                self.stage = Stage::Joining;
            }
        } else if error == E::RebalanceInProgress {
            self.stage = Stage::Joining;
        } else if [E::IllegalGeneration, E::UnknownMemberId, E::FencedMemberEpoch].contains(&error)
            || error == E::GroupIdNotFound && self.generation.is_some()
        {
            self.lose();
            if is_classic && error == E::UnknownMemberId {
                self.id.clear();
            }
        } else {
            self.lose();
            self.stage = Stage::Failed(error);
        }
    }

    /// Drops the generation and all partitions, without a commit.
    fn lose(&mut self) {
        (self.generation, self.stage, self.divided) = (None, Stage::Joining, None);
        self.owned.clear();
    }

    fn join(&self, settings: &Settings, assignors: &[Assignor], uuid: String) -> Join {
        let (generation, previous) = self.previous.clone().unwrap_or((-1, Partitions::new()));
        let protocol = |assignor: &Assignor| Protocol {
            name: assignor.name().into(),
            metadata: Metadata {
                bytes: Vec::new(),
                subscription: Some(Subscription {
                    topics: settings.topics.clone(),
                    owned: self.owned.clone(),
                    previous: previous
                        .iter()
                        .filter(|_| *assignor == Assignor::Sticky)
                        .cloned()
                        .collect(),
                    generation,
                }),
            },
        };
        Join {
            version: settings.join_version,
            member: self.id.clone(),
            uuid,
            client: settings.client.clone(),
            session: settings.session,
            rebalance: settings.rebalance,
            protocol_type: CONSUMER_TYPE.into(),
            protocols: assignors.iter().map(protocol).collect(),
        }
    }

    fn joined(&mut self, joined: Joined, settings: &Settings, partition_count: &mut dyn FnMut(&str) -> u32) {
        (self.id, self.generation, self.divided) = (joined.member, Some(joined.generation), None);
        let mut assignments = BTreeMap::new();
        if let Some(assignor) = Assignor::named(&joined.protocol).filter(|_| joined.leader == self.id) {
            let subscriber = |(id, (instance, metadata)): (String, (Option<String>, Metadata))| {
                let own = metadata.subscription.unwrap_or_default();
                let subscriber = Subscriber {
                    instance,
                    topics: own.topics,
                    owned: if assignor == Assignor::Sticky {
                        own.previous
                    } else {
                        own.owned
                    },
                    generation: own.generation,
                };
                (id, subscriber)
            };
            let members: BTreeMap<String, Subscriber> = joined.members.into_iter().map(subscriber).collect();
            let topics = members.values().flat_map(|member| &member.topics);
            let counts: PartitionCounts = topics.map(|topic| (topic.clone(), partition_count(topic))).collect();
            if !joined.skip_assignment {
                let assigned = assignor.assign(settings.library, &members, &counts).into_iter();
                assignments.extend(assigned.map(|(id, partitions)| (id, partitions.into())));
            }
            self.divided = Some(counts);
        }
        self.stage = Stage::Syncing(SyncGroup {
            sender: self.sender(settings),
            protocol: Some(joined.protocol),
            assignments,
        });
    }
}
