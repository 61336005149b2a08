//! Reads and appends batches with their bytes. The simulated logs have only the ids of records, and the store has the rest.

use std::borrow::Cow;
use std::cell::RefMut;
use std::rc::Rc;

use models::World;
use models::message::{Msg, Relayed};
use models::replication::{read_remote, remote_store};
use models::state::log::Log;
use models::terms::disks::Damage;
use models::terms::ids::{Offset, Partition, RecordId};
use models::terms::{Acks, Batch as LogBatch};
use sim_cluster::external::{BatchTransaction, ExternalRequest, ProducerStateManager};

use crate::batch::Batch;
use crate::pending::Pending;
use crate::simulation::{Call, PartitionReplica, Simulation};
use crate::store::RecordStore;

/// Access to the logs of all replicas, with the bytes of their batches.
pub(crate) struct ReplicaManager<'a> {
    simulation: &'a mut Simulation,
    store: &'a mut RecordStore,
}

impl<'a> ReplicaManager<'a> {
    pub(crate) fn new(simulation: &'a mut Simulation, store: &'a mut RecordStore) -> Self {
        Self { simulation, store }
    }

    pub(crate) fn simulation(&self) -> &Simulation {
        self.simulation
    }

    pub(crate) fn producers(&self, replica: PartitionReplica) -> RefMut<'_, ProducerStateManager> {
        self.simulation
            .cluster()
            .producer_states(replica.broker, replica.partition)
    }

    /// Returns true if a compaction has removed this record.
    pub(crate) fn is_compacted(&self, replica: PartitionReplica, offset: Offset) -> bool {
        self.simulation
            .cluster()
            .is_compacted(replica.broker, replica.partition, offset)
    }

    /// Returns a batch of a log as a consumer gets it.
    pub(crate) fn bytes(&self, batch: &LogBatch) -> Cow<'_, Batch> {
        self.store.bytes(self.simulation, batch)
    }

    /// Passes a request for records or offsets to a broker.
    pub(crate) fn read(&mut self, replica: PartitionReplica, request: Relayed) -> Pending<Msg> {
        assert!(!matches!(request, Relayed::Produce { .. }), "an append has bytes");
        self.simulation.send_request(replica, request)
    }

    /// Returns the first of so many new ids of records, or `None` if all are used.
    pub(crate) fn reserve(&mut self, count: u32) -> Option<RecordId> {
        self.store.reserve(count)
    }

    /// Passes the batch of a producer to a broker. Its records get the [reserved](Self::reserve) ids from `first` on.
    pub(crate) fn append(
        &mut self,
        replica: PartitionReplica,
        first: RecordId,
        batch: Batch,
        acks: Acks,
        transaction: Option<BatchTransaction>,
    ) -> Rc<Call> {
        let request = ExternalRequest::Produce(batch.for_cluster(first, acks), transaction);
        self.store.insert(first, batch);
        self.simulation.call(replica, request)
    }

    /// Ends the wait of a broker for the replication of a batch, because the timeout of its request has passed.
    pub(crate) fn expire(&mut self, replica: PartitionReplica, first: RecordId) {
        self.simulation.relay(replica, Relayed::Expire(first));
    }
}

/// Returns the batches that consumers can read, from the one with an offset on.
pub(crate) fn committed_batches(log: &Log, from: Offset) -> impl Iterator<Item = &LogBatch> {
    let readable = log.journal().readable();
    let first = readable.partition_point(|batch| batch.end() <= from);
    readable[first..]
        .iter()
        .take_while(|batch| batch.end() <= log.high_watermark())
}

/// Returns the batches of a fetch: those of one remote segment, or else the local ones. The replica's handler reports a failed lookup.
///
/// Differs from Kafka: a real client gets no bytes of a damaged batch. The response ends before it, and a fetch that begins there
/// gets `CORRUPT_MESSAGE`. Kafka sends the batch, so librdkafka delivers a damaged body.
pub(crate) fn fetched_batches<'w>(
    world: &'w World<'_>,
    partition: Partition,
    log: &'w Log,
    from: Offset,
) -> impl Iterator<Item = &'w LogBatch> {
    let is_remote = from < log.local_base();
    let store = remote_store(world, partition).filter(|_| is_remote);
    let remote = store.and_then(|store| read_remote(log, &store.metadata, store, from).ok());
    let is_valid = |batch: &LogBatch| !log.damage_at(batch.base).is_some_and(Damage::is_detected);
    let local = committed_batches(log, from).take_while(move |batch| !is_remote && is_valid(batch));
    remote.into_iter().flatten().chain(local)
}
