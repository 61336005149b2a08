//! Runs [`models::hosting::runtime`] on each leader of an internal topic, with the wall clock and the store of records.

use std::collections::BTreeMap;
use std::time::{Duration, Instant};

use models::coordinator::{RequestId, TopicPartition, group, txn};
use models::hosting::runtime::{self, Host, Record, Runtime};
use models::message::{Acks, Msg};
use models::replication::Leadership;
use models::state::coordinator::{ClockedTimer, Coordinator, HostedGroup, HostedTransaction};
use models::state::log::{Batch, Log};
use models::terms::ids::{BrokerId, Offset, Partition};
use sim_cluster::external::OFFSETS_TOPIC;

use super::markers::MarkerWrite;
use super::shared::SharedState;
use crate::log_queue::LogQueue;
use crate::pending::Pending;
use crate::replicas::ReplicaManager;
use crate::simulation::{PartitionReplica, Simulation};
use crate::store::BatchContent;

/// `offsets.retention.check.interval.ms`
const RETENTION_CHECK: Duration = Duration::from_secs(600);
/// The number of readable batches from which a partition is compacted.
const COMPACT_FROM: usize = 2_000;

/// The coordinator on one replica.
pub(super) struct Shard {
    state: Coordinator<String, String>,
    host_state: HostState,
}

/// The part of a coordinator that only this host has.
struct HostState {
    replica: PartitionReplica,
    /// The end of the log after the last append. Another one shows that the replica has had another role meanwhile.
    end: Offset,
    markers: Vec<MarkerWrite>,
    /// The response to the batch with the result of a compaction.
    compaction: Option<Pending<Msg>>,
    retention_check: Instant,
}

/// The replica of a coordinator during one input.
pub(super) struct CoordinatorHost<'a> {
    replicas: ReplicaManager<'a>,
    shared: &'a mut SharedState,
    state: &'a mut HostState,
    now: Instant,
}

/// The timers that may fire.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Timers {
    OfGroups,
    All,
}

impl Shard {
    /// Returns a coordinator that has not read its log yet.
    pub(super) fn new(replica: PartitionReplica, log_end: Offset, now: Instant) -> Self {
        Self {
            state: Coordinator::default(),
            host_state: HostState {
                replica,
                end: log_end,
                markers: Vec::new(),
                compaction: None,
                retention_check: now + RETENTION_CHECK,
            },
        }
    }

    pub(super) fn state(&self) -> &Coordinator<String, String> {
        &self.state
    }

    /// Returns the runtime that takes the inputs of this coordinator.
    pub(super) fn runtime<'a>(
        &'a mut self,
        replicas: &'a mut ReplicaManager<'_>,
        shared: &'a mut SharedState,
        now: Instant,
    ) -> Runtime<'a, CoordinatorHost<'a>> {
        let host = CoordinatorHost {
            replicas: replicas.reborrow(),
            shared,
            state: &mut self.host_state,
            now,
        };
        Runtime {
            state: &mut self.state,
            host,
        }
    }

    /// Returns true if the replica does not lead, or has had another role since the last append.
    pub(super) fn has_lost_leadership(&self, simulation: &Simulation) -> bool {
        simulation.leader_log(self.host_state.replica).map(Log::end) != Some(self.host_state.end)
    }

    /// Follows the high watermark, and does the work that is due.
    pub(super) fn advance(
        &mut self,
        replicas: &mut ReplicaManager<'_>,
        shared: &mut SharedState,
        log: &mut LogQueue,
        timers: Timers,
        now: Instant,
    ) {
        let mut runtime = self.runtime(replicas, shared, now);
        runtime.follow();
        while let Some(alarm) =
            runtime.fire(|alarm| timers == Timers::All || !matches!(alarm, ClockedTimer::Transaction(..)))
        {
            if let ClockedTimer::Transaction(id, txn::Timer::Timeout) = alarm {
                log.info(format!("transactional.id={id}: its transaction has timed out"));
            }
        }
        if now >= runtime.host.state.retention_check {
            runtime.host.state.retention_check = now + RETENTION_CHECK;
            runtime.to_all_groups(&group::Input::RetentionChecked);
        }
        runtime.catch_up();
        runtime.host.compact();
    }

    /// Removes and returns the markers that are not replicated yet.
    pub(super) fn take_markers(&mut self) -> Vec<MarkerWrite> {
        std::mem::take(&mut self.host_state.markers)
    }

    /// Puts back a marker that still has no result.
    pub(super) fn keep_marker(&mut self, write: MarkerWrite) {
        self.host_state.markers.push(write);
    }
}

impl CoordinatorHost<'_> {
    /// Writes a batch. If the store is full, the log does not get the expected end, and the coordinator resigns.
    fn write(&mut self, stored: BatchContent) -> Pending<Msg> {
        self.state.end = self.state.end.plus(stored.count() as usize);
        // A leader refuses `acks=all` with too few replicas, but the entry of a timer waits in the log.
        let accepts = self.leadership().is_some_and(|leadership| leadership.accepts_writes);
        let acks = if accepts { Acks::All } else { Acks::None };
        self.replicas.append_from_coordinator(self.state.replica, stored, acks)
    }

    /// Appends the last entry of each key to a long log. The records before it are deleted when it is replicated.
    ///
    /// Differs from Kafka: its log cleaner rewrites the segments of each replica.
    fn compact(&mut self) {
        if let Some(response) = self.state.compaction.take_if(|response| response.get().is_some())
            && let Some(Msg::Produced { result: Ok(base), .. }) = response.get()
        {
            let _ = self.replicas.delete_records(self.state.replica, *base);
        }
        let simulation = self.replicas.simulation();
        let PartitionReplica { broker, partition } = self.state.replica;
        let log = simulation.log(broker, partition);
        let is_long = log.is_some_and(|log| undeleted(log).len() >= COMPACT_FROM);
        let has_groups = simulation.config().topic_of(partition).name == OFFSETS_TOPIC;
        if !is_long
            || self.state.compaction.is_some()
            || self.leadership().is_none_or(|leadership| !leadership.accepts_writes)
        {
            return;
        }
        let runtime::Stored { groups, transactions } = self.stored();
        let named = |(name, entries): (String, Vec<group::Entry>)| {
            let kept = compacted(entries).into_iter();
            kept.map(move |entry| (name.clone(), entry))
        };
        let stored = match has_groups {
            true => BatchContent::Entries(groups.into_iter().flat_map(named).collect()),
            false => BatchContent::States(transactions.into_iter().filter(|(_, last)| last.is_some()).collect()),
        };
        self.state.compaction = Some(self.write(stored));
    }
}

impl Host for CoordinatorHost<'_> {
    type Group = String;
    type Transaction = String;

    fn now(&self) -> sim_core::Instant {
        self.shared.time_of_day(self.now)
    }

    fn leadership(&self) -> Option<Leadership> {
        Leadership::of(
            self.replicas.simulation().cluster().world(),
            self.state.replica.broker,
            self.state.replica.partition,
        )
    }

    fn stored(&self) -> runtime::Stored<String, String> {
        let log = self
            .replicas
            .simulation()
            .log(self.state.replica.broker, self.state.replica.partition);
        let mut records = Vec::new();
        for batch in log.map(undeleted).unwrap_or_default() {
            match self.replicas.content(batch) {
                Some(BatchContent::Entries(entries)) => {
                    let entries = entries.iter().cloned();
                    records.extend(entries.map(|(name, entry)| Record::Group(name, vec![entry])));
                }
                Some(BatchContent::States(states)) => {
                    records.extend(states.iter().cloned().map(|(id, entry)| Record::Transaction(id, entry)));
                }
                Some(BatchContent::Batch(_)) | None => {}
            }
        }
        records.into_iter().collect()
    }

    fn append(&mut self, record: Record<String, String>) -> Offset {
        self.write(match record {
            Record::Group(name, entries) => {
                BatchContent::Entries(entries.into_iter().map(|entry| (name.clone(), entry)).collect())
            }
            Record::Transaction(id, entry) => BatchContent::States(vec![(id, entry)]),
        });
        self.state.end
    }

    fn group_config(&self) -> group::Config {
        self.shared.group_config()
    }

    fn transaction_config(&self) -> txn::Config {
        self.shared.transaction_config()
    }

    fn partition_count(&self, topic: &str) -> u32 {
        let simulation = self.replicas.simulation();
        simulation
            .partitions(simulation.image(self.state.replica.broker), topic)
            .count() as u32
    }

    fn partition(&self, name: &TopicPartition) -> Option<Partition> {
        let simulation = self.replicas.simulation();
        simulation
            .partition(simulation.controller_metadata(), &name.topic, name.partition)
            .ok()
    }

    fn next_producer_id(&self, _: &String) -> i64 {
        self.shared.next_producer_id()
    }

    fn take_producer_id(&mut self) {
        self.shared.take_producer_id();
    }

    fn respond_for_group(&mut self, _: &mut HostedGroup, request: RequestId, response: group::Response) {
        self.shared.complete_group_request(request, response);
    }

    fn respond_for_transaction(&mut self, _: &mut HostedTransaction, request: RequestId, response: txn::Response) {
        self.shared.complete_transaction_request(request, response);
    }

    /// A [`MarkerWrite`] finds the leader and retries by itself, so the coordinator's own broker stands for the receiver.
    fn send_marker(&mut self, id: &String, partition: Partition, marker: txn::Marker) -> Option<BrokerId> {
        let simulation = self.replicas.simulation();
        let write = MarkerWrite::new(simulation, self.state.replica, id, partition, marker, self.now);
        self.state.markers.push(write);
        Some(self.state.replica.broker)
    }

    fn resigned(&mut self, _: &BTreeMap<String, HostedGroup>) {
        self.state.markers.clear();
    }
}

/// Returns the fewest entries from which a coordinator loads the same group.
fn compacted(entries: Vec<group::Entry>) -> Vec<group::Entry> {
    use group::{Entry, Membership};
    let mut offsets = group::Offsets::default();
    entries.iter().for_each(|entry| offsets.replay(entry));
    let last = entries.into_iter().rfind(|entry| matches!(entry, Entry::Group(_)));
    let members = last.filter(|entry| *entry != Entry::Group(Membership::Absent));
    let committed = offsets.committed.into_iter();
    let committed = committed.map(|(partition, offset)| Entry::Offset(partition, Some(offset)));
    let pending = offsets.pending.into_iter().flat_map(|(producer, offsets)| {
        let current = offsets.into_iter();
        current.filter_map(move |(partition, offset)| Some(Entry::PendingOffset(producer, partition, offset?)))
    });
    members.into_iter().chain(committed).chain(pending).collect()
}

/// Returns the batches that a new coordinator reads.
fn undeleted(log: &Log) -> &[Batch] {
    let readable = log.journal().readable();
    &readable[readable.partition_point(|batch| batch.end() <= log.start())..]
}
