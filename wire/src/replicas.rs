//! Reads and appends batches with their bytes. The simulated logs have only the ids of records, and the store has the rest.

use std::borrow::Cow;

use models::coordinator::CoordinatorError;
use models::coordinator::txn::Marker;
use models::message::{Acks, Msg, Relayed, Sequence};
use models::state::log::{Batch as LogBatch, Log};
use models::terms::ids::{Offset, RecordId};
use sim_cluster::admin::{Admin, AdminError};

use crate::admin::AdminManager;
use crate::batch::Batch;
use crate::log_queue::LogQueue;
use crate::pending::Pending;
use crate::producers::{ProducerStateManager, ProducerStates};
use crate::simulation::{PartitionReplica, Simulation};
use crate::store::{BatchContent, RecordStore};

/// Access to the logs of all replicas. It keeps a log, the bytes of its batches and the state of its producers consistent.
pub(crate) struct ReplicaManager<'a> {
    simulation: &'a mut Simulation,
    store: &'a mut RecordStore,
    producers: &'a mut ProducerStates,
}

/// A batch that a broker has received.
pub(crate) struct InFlightAppend {
    pub(crate) replica: PartitionReplica,
    first: RecordId,
    pub(crate) response: Pending<Msg>,
}

impl<'a> ReplicaManager<'a> {
    pub(crate) fn new(
        simulation: &'a mut Simulation,
        store: &'a mut RecordStore,
        producers: &'a mut ProducerStates,
    ) -> Self {
        Self {
            simulation,
            store,
            producers,
        }
    }

    /// Returns the same access for a shorter time, so that another value can hold it.
    pub(crate) fn reborrow(&mut self) -> ReplicaManager<'_> {
        ReplicaManager::new(self.simulation, self.store, self.producers)
    }

    pub(crate) fn simulation(&self) -> &Simulation {
        self.simulation
    }

    /// Lends the simulation to an [`AdminManager`], for a request that both writes to logs and changes topics.
    pub(crate) fn admin<'b>(&'b mut self, log: &'b mut LogQueue) -> AdminManager<'b> {
        AdminManager::new(self.simulation, log)
    }

    /// Returns the producers of a replica. A replica that does not lead has none.
    pub(crate) fn producers(&mut self, replica: PartitionReplica) -> &mut ProducerStateManager {
        self.producers.update(replica, self.simulation, self.store)
    }

    /// Returns the content with which a batch was appended. Returns `None` for a batch of a simulated client.
    pub(crate) fn content(&self, batch: &LogBatch) -> Option<&BatchContent> {
        self.store.get(batch)
    }

    /// Returns a batch of a log as a consumer gets it.
    pub(crate) fn bytes(&self, batch: &LogBatch) -> Cow<'_, Batch> {
        self.store.bytes(self.simulation, batch)
    }

    /// Passes a request for records or offsets to a broker.
    pub(crate) fn read(&mut self, replica: PartitionReplica, request: Relayed) -> Pending<Msg> {
        debug_assert!(!matches!(request, Relayed::Produce { .. }), "an append has bytes");
        self.simulation.send_request(replica, request)
    }

    /// Passes the batch of a producer to a broker, with the result of its sequence check. Returns `None` if the store is full.
    pub(crate) fn append_from_client(
        &mut self,
        replica: PartitionReplica,
        mut batch: Batch,
        acks: Acks,
    ) -> Option<InFlightAppend> {
        batch.appended = Some(self.simulation.time());
        let count = batch.count;
        let (sequence, duplicate) = match batch.producer {
            Some((producer_id, numbered)) => self.producers(replica).check_sequence(producer_id, numbered),
            None => (Sequence::Next, None),
        };
        // A duplicate keeps the ids of the original, so that the broker responds with the original's offset.
        let first = duplicate.or_else(|| self.store.add(BatchContent::Batch(batch)))?;
        let request = Relayed::Produce {
            first,
            count,
            acks,
            sequence,
        };
        Some(InFlightAppend {
            replica,
            first,
            response: self.simulation.send_request(replica, request),
        })
    }

    /// Ends the wait of a broker for the replication of a batch, because the timeout of its request has passed.
    pub(crate) fn expire(&mut self, append: &InFlightAppend) {
        self.simulation.relay(append.replica, Relayed::Expire(append.first));
    }

    /// Appends a batch that a coordinator has made. There is no response if the store is full.
    pub(crate) fn append_from_coordinator(
        &mut self,
        replica: PartitionReplica,
        content: BatchContent,
        acks: Acks,
    ) -> Pending<Msg> {
        let count = content.count();
        let Some(first) = self.store.add(content) else {
            return Pending::default();
        };
        let request = Relayed::Produce {
            first,
            count,
            acks,
            sequence: Sequence::Next,
        };
        self.simulation.send_request(replica, request)
    }

    /// Passes a marker to a leader, unless its log has a later epoch of the producer or of the coordinator.
    pub(crate) fn append_marker(
        &mut self,
        replica: PartitionReplica,
        marker: Marker,
        coordinator_epoch: i32,
        timestamp: sim_core::Instant,
    ) -> Result<Pending<Msg>, CoordinatorError> {
        let entry = self.producers(replica).entry(marker.producer.id);
        entry.check_marker(marker.producer.epoch, Some(coordinator_epoch))?;
        let batch = Batch::of_marker(marker, coordinator_epoch, timestamp);
        Ok(self.append_from_coordinator(replica, BatchContent::Batch(batch), Acks::All))
    }

    /// Moves the log start offset of a leader.
    pub(crate) fn delete_records(&mut self, leader: PartitionReplica, below: Offset) -> Result<(), AdminError> {
        let request = Admin::DeleteRecords(leader.broker, leader.partition, Some(below));
        self.simulation.administer(request)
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
