//! Writes the markers of transactions to the leaders of their partitions. Kafka: `TransactionMarkerChannelManager`.
//!
//! Differs from Kafka: the request to another broker takes no time. It waits while the link is cut.

use std::time::{Duration, Instant};

use models::coordinator::group::Response;
use models::coordinator::txn::Marker;
use models::coordinator::{CoordinatorError, TopicPartition};
use models::hosting::runtime::{Host, Runtime};
use models::message::Msg;
use models::terms::ids::Partition;
use sim_cluster::external::OFFSETS_TOPIC;

use super::shared::APPEND_TIMEOUT;
use crate::pending::Pending;
use crate::replicas::ReplicaManager;
use crate::simulation::{PartitionReplica, Simulation};

/// The pause before a coordinator repeats a marker that a leader has refused.
const BACKOFF: Duration = Duration::from_millis(100);

/// The responses of the groups that have offsets of a transaction.
type GroupResponses = Vec<Pending<Response>>;

/// A marker that is retried until it is replicated.
pub(super) struct MarkerWrite {
    coordinator: PartitionReplica,
    transactional_id: String,
    partition: Partition,
    /// The name of `partition`. A topic that is created again has the same name, but other partitions.
    name: TopicPartition,
    marker: Marker,
    stage: Stage,
}

enum Stage {
    /// The next attempt is at this time.
    Due(Instant),
    SentToLeader {
        leader: PartitionReplica,
        response: Pending<Msg>,
        sent_at: Instant,
    },
    SentToGroups(GroupResponses),
}

impl MarkerWrite {
    pub(super) fn new(
        simulation: &Simulation,
        coordinator: PartitionReplica,
        transactional_id: &str,
        partition: Partition,
        marker: Marker,
        now: Instant,
    ) -> Self {
        Self {
            coordinator,
            transactional_id: transactional_id.to_owned(),
            partition,
            name: simulation.config().topic_partition(partition),
            marker,
            stage: Stage::Due(now),
        }
    }

    /// Returns the result, as soon as there is one. A marker for `__consumer_offsets` goes through `send_to_groups`.
    pub(super) fn poll(
        &mut self,
        replicas: &mut ReplicaManager<'_>,
        now: Instant,
        time_of_day: sim_core::Instant,
        send_to_groups: impl FnOnce(&mut ReplicaManager<'_>, PartitionReplica, Marker) -> Option<GroupResponses>,
    ) -> Option<Result<(), CoordinatorError>> {
        let simulation = replicas.simulation();
        let found = simulation.partition(simulation.controller_metadata(), &self.name.topic, self.name.partition);
        let Ok(partition) = found else {
            // A deleted partition needs no marker.
            return Some(Ok(()));
        };
        let current_leader = simulation.reachable_leader(self.coordinator.broker, partition);
        let current_leader = current_leader.map(|broker| PartitionReplica { broker, partition });
        if matches!(self.stage, Stage::Due(at) if at <= now) {
            let coordinator = simulation.replica(self.coordinator.broker, self.coordinator.partition)?;
            let coordinator_epoch = coordinator.leader_epoch.0.into();
            let leader = current_leader.filter(|leader| simulation.leader_log(*leader).is_some())?;
            self.stage = if self.name.topic == OFFSETS_TOPIC {
                Stage::SentToGroups(send_to_groups(replicas, leader, self.marker)?)
            } else {
                match replicas.append_marker(leader, self.marker, coordinator_epoch, time_of_day) {
                    Ok(response) => Stage::SentToLeader {
                        leader,
                        response,
                        sent_at: now,
                    },
                    Err(error) => return Some(Err(error)),
                }
            };
        }
        let is_written = match &self.stage {
            Stage::Due(_) => return None,
            Stage::SentToLeader {
                leader,
                response,
                sent_at,
            } => match response.get() {
                None if current_leader == Some(*leader) && now < *sent_at + APPEND_TIMEOUT => return None,
                response => matches!(response, Some(Msg::Produced { result: Ok(_), .. })),
            },
            Stage::SentToGroups(pending) => {
                let responses: Vec<&Response> = pending.iter().map(|one| one.get()).collect::<Option<_>>()?;
                responses.iter().all(|response| **response == Response::Done)
            }
        };
        self.stage = Stage::Due(now + BACKOFF);
        is_written.then_some(Ok(()))
    }

    /// Reports to the coordinator that the marker is replicated.
    pub(super) fn report_written(self, runtime: &mut Runtime<'_, impl Host<Transaction = String>>) {
        let partition = (self.partition, self.name);
        let sent = (self.marker, self.coordinator.broker);
        runtime.marked(&self.transactional_id, partition, sent, Ok(()));
        runtime.catch_up();
    }

    /// Returns the line for the server's log about a leader that has fenced the marker.
    pub(super) fn describe_refusal(&self, error: CoordinatorError) -> String {
        format!(
            "transactional.id={}: {} refuses its marker with {error}, so the transaction does not end",
            self.transactional_id, self.name
        )
    }
}
