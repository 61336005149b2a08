//! Hosts the handlers of `models::coordinator` on the leaders of `__consumer_offsets` and `__transaction_state`.
//!
//! The entries of a coordinator are records of its simulated topic, so a new leader has only the replicated ones. Timeouts that
//! clients set are real at any speed, because the clocks of the clients are.

mod markers;
mod shard;
mod shared;
mod verification;

use std::collections::BTreeMap;
use std::time::{Duration, Instant};

use kafka_protocol::ResponseError;
use models::coordinator::group::{self, Group};
use models::coordinator::{RequestId, txn};
use models::hosting::runtime::Runtime;
use models::terms::ids::BrokerId;
use sim_cluster::external::{OFFSETS_TOPIC, TRANSACTIONS_TOPIC, TransactionRules};
use sim_cluster::view::edition;
use sim_tools::tools::release::Release;
use uuid::Uuid;

use crate::clock::SystemClock;
use crate::log_queue::LogQueue;
use crate::pending::Pending;
use crate::replicas::ReplicaManager;
use crate::simulation::{PartitionReplica, Simulation};
use shard::{CoordinatorHost, Shard, Timers};
use shared::SharedState;

pub(crate) use verification::Verification;

/// The group coordinators and the transaction coordinators of all brokers. They reach the logs only through a [`ReplicaManager`].
pub(crate) struct Coordinators {
    /// The partitions that their leaders have loaded.
    shards: BTreeMap<PartitionReplica, Shard>,
    shared: SharedState,
    has_consumer_groups: bool,
    transaction_rules: TransactionRules,
    /// The virtual time of the next search for transactions that have timed out.
    next_transaction_check: sim_core::Instant,
    /// The last number that a request or a member has got.
    last_id: u64,
}

impl Coordinators {
    pub(crate) fn new(simulation: &Simulation, clock: SystemClock) -> Self {
        // Clients may outlive a cluster, so the next one at the same ports must not reuse their ids.
        let first_id = simulation.generation() << 32;
        Self {
            shards: BTreeMap::new(),
            shared: SharedState::new(simulation, clock, first_id.cast_signed()),
            has_consumer_groups: edition(simulation.cluster().built()).release() >= Release::V4_0,
            transaction_rules: simulation.cluster().transaction_rules(),
            next_transaction_check: simulation.cluster().now(),
            last_id: first_id,
        }
    }

    /// Returns true if this release has the consumer protocol (KIP-848).
    pub(crate) fn has_consumer_groups(&self) -> bool {
        self.has_consumer_groups
    }

    pub(crate) fn transaction_rules(&self) -> &TransactionRules {
        &self.transaction_rules
    }

    /// Returns an id that no producer has had.
    pub(crate) fn new_producer_id(&mut self) -> i64 {
        self.shared.take_producer_id()
    }

    /// Returns the random part of the id of a new member.
    pub(crate) fn new_member_uuid(&mut self) -> String {
        let number = u128::from(self.new_id());
        Uuid::from_u128(number.wrapping_mul(0x9e37_79b9_7f4a_7c15_f39c_c060_5ced_c835)).to_string()
    }

    /// Returns the groups that exist, each with its coordinator.
    pub(crate) fn groups(&self) -> impl Iterator<Item = (BrokerId, &String, &Group)> {
        let all = self.shards.iter().flat_map(|(replica, shard)| {
            let groups = shard.state().groups.iter();
            groups.map(|(name, hosted)| (replica.broker, name, &hosted.group))
        });
        all.filter(|(.., group)| group.membership.phase().is_some())
    }

    /// Returns the transactions of a coordinator.
    pub(crate) fn transactions(&self, broker: BrokerId) -> impl Iterator<Item = (&String, &txn::Metadata)> {
        let shards = self.shards.iter().filter(move |(replica, _)| replica.broker == broker);
        let all = shards.flat_map(|(_, shard)| &shard.state().transactions);
        all.filter_map(|(id, hosted)| Some((id, hosted.transaction.metadata.as_ref()?)))
    }

    /// Returns a group at its coordinator, if that has any state for it.
    pub(crate) fn describe_group(
        &mut self,
        replicas: &mut ReplicaManager<'_>,
        broker: BrokerId,
        group_id: &str,
        now: Instant,
    ) -> Result<Option<&Group>, ResponseError> {
        let replica = group_replica(replicas.simulation(), broker, group_id)?;
        self.load(replicas, replica, now)?;
        let hosted = self.shards[&replica].state().groups.get(group_id);
        Ok(hosted.map(|hosted| &hosted.group))
    }

    /// Returns the state of a `transactional.id` at its coordinator, if it has one.
    pub(crate) fn describe_transaction(
        &mut self,
        replicas: &mut ReplicaManager<'_>,
        broker: BrokerId,
        transactional_id: &str,
        now: Instant,
    ) -> Result<Option<&txn::Metadata>, ResponseError> {
        let replica = transaction_replica(replicas.simulation(), broker, transactional_id)?;
        self.load(replicas, replica, now)?;
        let hosted = self.shards[&replica].state().transactions.get(transactional_id);
        Ok(hosted.and_then(|hosted| hosted.transaction.metadata.as_ref()))
    }

    /// Passes a request to the coordinator of a group. Fails if this broker is not the coordinator, or is still loading.
    pub(crate) fn handle_group_request(
        &mut self,
        replicas: &mut ReplicaManager<'_>,
        broker: BrokerId,
        group_id: &str,
        request: group::Request,
        now: Instant,
    ) -> Result<Pending<group::Response>, ResponseError> {
        let replica = group_replica(replicas.simulation(), broker, group_id)?;
        self.load(replicas, replica, now)?;
        Ok(self.deliver_to_group(replicas, replica, group_id, request, now))
    }

    /// Passes a request to the coordinator of a `transactional.id`. Fails if this broker is not the coordinator, or is still loading.
    pub(crate) fn handle_transaction_request(
        &mut self,
        replicas: &mut ReplicaManager<'_>,
        broker: BrokerId,
        transactional_id: &str,
        request: txn::Request,
        now: Instant,
    ) -> Result<Pending<txn::Response>, ResponseError> {
        let replica = transaction_replica(replicas.simulation(), broker, transactional_id)?;
        self.load(replicas, replica, now)?;
        let request_id = RequestId(self.new_id());
        let mut runtime = self.runtime(replicas, replica, now);
        Ok(
            match runtime.ask_transaction(&transactional_id.to_owned(), request_id, request) {
                Some(response) => Pending::new(response.into()),
                None => self.shared.await_transaction_response(request_id),
            },
        )
    }

    /// Loads all partitions of an internal topic that a broker leads. Returns the first error after it has tried all.
    pub(crate) fn load_all(
        &mut self,
        replicas: &mut ReplicaManager<'_>,
        broker: BrokerId,
        topic: &str,
        now: Instant,
    ) -> Result<(), ResponseError> {
        let mut result = Ok(());
        for replica in replicas.simulation().leader_replicas(broker, topic) {
            result = result.and(self.load(replicas, replica, now));
        }
        result
    }

    /// Deletes the offsets of all groups for a topic.
    pub(crate) fn on_topic_deleted(&mut self, replicas: &mut ReplicaManager<'_>, topic: &str, now: Instant) {
        let input = group::Input::TopicDeleted(topic.to_owned());
        for shard in self.shards.values_mut() {
            shard.runtime(replicas, &mut self.shared, now).to_all_groups(&input);
        }
    }

    /// Follows the changes of the cluster: loads and drops partitions, reports appends, fires timers, and writes markers.
    pub(crate) fn advance(&mut self, replicas: &mut ReplicaManager<'_>, log: &mut LogQueue, now: Instant) {
        let timers = self.timers_to_check(replicas.simulation().cluster().now());
        let loaded: Vec<PartitionReplica> = self.shards.keys().copied().collect();
        for replica in loaded {
            let shard = self.shards.get_mut(&replica).expect("the partition is loaded");
            if shard.has_lost_leadership(replicas.simulation()) {
                shard.runtime(replicas, &mut self.shared, now).resign();
                self.shards.remove(&replica);
            } else if replicas.simulation().is_serving(replica.broker) {
                shard.advance(replicas, &mut self.shared, log, timers, now);
                self.advance_markers(replicas, log, replica, now);
            }
        }
        let simulation = replicas.simulation();
        let brokers = simulation.config().broker_ids();
        let serving: Vec<BrokerId> = brokers.filter(|id| simulation.is_serving(*id)).collect();
        for broker in serving {
            // A partition that is not committed yet refuses requests itself.
            let _ = self.load_all(replicas, broker, OFFSETS_TOPIC, now);
            let _ = self.load_all(replicas, broker, TRANSACTIONS_TOPIC, now);
        }
    }

    /// Returns the first time after `now` at which a timer of a coordinator is due.
    pub(crate) fn next_deadline(&self, now: Instant) -> Option<Instant> {
        let time_of_day = self.shared.time_of_day(now);
        let deadlines = self.shards.values().flat_map(|shard| shard.state().deadlines.values());
        let next = deadlines.filter(|at| **at > time_of_day).min()?;
        Some(now + Duration::from_micros(next.saturating_since(time_of_day).as_us()))
    }

    /// Loads a partition at its leader, unless that has happened. The whole log must be committed first.
    fn load(
        &mut self,
        replicas: &mut ReplicaManager<'_>,
        replica: PartitionReplica,
        now: Instant,
    ) -> Result<(), ResponseError> {
        let log = replicas.simulation().leader_log(replica);
        let log = log.ok_or(ResponseError::NotCoordinator)?;
        if self.shards.contains_key(&replica) {
            return Ok(());
        }
        if log.high_watermark() < log.end() {
            return Err(ResponseError::CoordinatorLoadInProgress);
        }
        self.shards.insert(replica, Shard::new(replica, log.end(), now));
        self.runtime(replicas, replica, now).follow();
        Ok(())
    }

    /// Returns the runtime of a loaded partition, which takes its inputs.
    fn runtime<'a>(
        &'a mut self,
        replicas: &'a mut ReplicaManager<'_>,
        replica: PartitionReplica,
        now: Instant,
    ) -> Runtime<'a, CoordinatorHost<'a>> {
        let shard = self.shards.get_mut(&replica).expect("the partition is loaded");
        shard.runtime(replicas, &mut self.shared, now)
    }

    fn shard_mut(&mut self, replica: PartitionReplica) -> &mut Shard {
        self.shards.get_mut(&replica).expect("the partition is loaded")
    }

    fn new_id(&mut self) -> u64 {
        self.last_id += 1;
        self.last_id
    }

    fn deliver_to_group(
        &mut self,
        replicas: &mut ReplicaManager<'_>,
        replica: PartitionReplica,
        group_id: &str,
        request: group::Request,
        now: Instant,
    ) -> Pending<group::Response> {
        let request_id = RequestId(self.new_id());
        // The handler may respond at once, so the request is registered first.
        let pending = self.shared.await_group_response(request_id);
        let mut runtime = self.runtime(replicas, replica, now);
        if let Err(error) = runtime.ask_group(&group_id.to_owned(), request_id, request) {
            self.shared
                .complete_group_request(request_id, group::Response::Refused(error));
        }
        pending
    }

    /// Returns the timers that may fire at this virtual time. Kafka looks for expired transactions only periodically.
    fn timers_to_check(&mut self, virtual_now: sim_core::Instant) -> Timers {
        if virtual_now < self.next_transaction_check {
            return Timers::OfGroups;
        }
        self.next_transaction_check = virtual_now + self.transaction_rules.check_interval;
        Timers::All
    }

    /// Sends and retries the markers of one transaction coordinator, and reports those that are replicated.
    fn advance_markers(
        &mut self,
        replicas: &mut ReplicaManager<'_>,
        log: &mut LogQueue,
        coordinator: PartitionReplica,
        now: Instant,
    ) {
        let time_of_day = self.shared.time_of_day(now);
        for mut write in self.shard_mut(coordinator).take_markers() {
            let result = write.poll(replicas, now, time_of_day, |replicas, leader, marker| {
                self.complete_pending_offsets(replicas, leader, marker, now).ok()
            });
            match result {
                None => self.shard_mut(coordinator).keep_marker(write),
                Some(Ok(())) => write.report_written(&mut self.runtime(replicas, coordinator, now)),
                Some(Err(error)) => log.warn(write.describe_refusal(error)),
            }
        }
    }

    /// Passes a marker to the groups of a partition that may have offsets of its transaction.
    fn complete_pending_offsets(
        &mut self,
        replicas: &mut ReplicaManager<'_>,
        replica: PartitionReplica,
        marker: txn::Marker,
        now: Instant,
    ) -> Result<Vec<Pending<group::Response>>, ResponseError> {
        self.load(replicas, replica, now)?;
        let group_ids = self
            .runtime(replicas, replica, now)
            .groups_of_producer(marker.producer.id);
        let mut responses = Vec::new();
        for group_id in group_ids {
            let request = group::Request::EndTransaction(marker.producer.id, marker.outcome);
            responses.push(self.deliver_to_group(replicas, replica, &group_id, request, now));
        }
        Ok(responses)
    }
}

/// Returns a broker's replica of the partition that stores a group.
fn group_replica(simulation: &Simulation, broker: BrokerId, group_id: &str) -> Result<PartitionReplica, ResponseError> {
    let found = simulation.partition_for(broker, OFFSETS_TOPIC, group_id);
    let (_, partition) = found.ok_or(ResponseError::NotCoordinator)?;
    Ok(PartitionReplica { broker, partition })
}

/// Returns a broker's replica of the partition that stores a `transactional.id`.
fn transaction_replica(
    simulation: &Simulation,
    broker: BrokerId,
    transactional_id: &str,
) -> Result<PartitionReplica, ResponseError> {
    if transactional_id.is_empty() {
        return Err(ResponseError::InvalidRequest);
    }
    let found = simulation.partition_for(broker, TRANSACTIONS_TOPIC, transactional_id);
    let (_, partition) = found.ok_or(ResponseError::NotCoordinator)?;
    Ok(PartitionReplica { broker, partition })
}
