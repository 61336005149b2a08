//! The part of a server that writes the input of a program under test, and reads what the user's producer has made for it.

use std::collections::BTreeMap;

use models::coordinator::TxnResult;
use models::coordinator::txn::{Marker, Producer};
use models::terms::Acks;
use models::terms::ids::Offset;
use sim_cluster::external::ExternalRequest;

use super::Server;
use crate::batch::{Batch, Payload};
use crate::evidence::state_of;
use crate::judge::evidence::RecordState;
use crate::replicas::{ReplicaManager, committed_batches};
use crate::simulation::PartitionReplica;

/// A transaction of the upstream service. It has one record, and no coordinator knows it.
#[derive(Clone, Copy)]
pub(crate) struct OpenTransaction {
    leader: PartitionReplica,
    producer_id: i64,
}

impl Server {
    /// Writes a record with `acks=all` to one of the partitions of a topic.
    ///
    /// Returns the partition and the lowest offset that the record can get, or `None` if the partition has no leader that serves.
    pub(crate) fn feed(&mut self, topic: &str, choice: usize, payload: Payload) -> Option<(i32, i64)> {
        let (number, leader) = self.chosen_leader(topic, choice)?;
        let end = self.simulation().leader_log(leader)?.end();
        self.append(leader, payload, None)?;
        Some((number, end.0.into()))
    }

    /// Like [`Server::feed`], but in a transaction of its own.
    pub(crate) fn feed_in_transaction(
        &mut self,
        topic: &str,
        choice: usize,
        payload: Payload,
    ) -> Option<OpenTransaction> {
        let (_, leader) = self.chosen_leader(topic, choice)?;
        let producer_id = self.components.simulation.new_producer_id(leader.broker);
        self.append(leader, payload, Some(producer_id))?;
        Some(OpenTransaction { leader, producer_id })
    }

    pub(crate) fn abort(&mut self, transaction: OpenTransaction) {
        let marker = Marker {
            producer: Producer {
                id: transaction.producer_id,
                epoch: 0,
            },
            outcome: TxnResult::Abort,
        };
        let request = ExternalRequest::Marker(marker, 0);
        self.components.simulation.call(transaction.leader, request);
    }

    /// Returns the records of a topic that a consumer with `read_committed` gets from these offsets on, and advances the offsets.
    pub(crate) fn read_payloads(&self, topic: &str, positions: &mut BTreeMap<i32, Offset>) -> Vec<Payload> {
        let (simulation, store) = (self.simulation(), self.store());
        let mut payloads = Vec::new();
        for (number, leader) in self.leaders(topic) {
            let Some((leader, log)) = leader.and_then(|leader| Some((leader, simulation.leader_log(leader)?))) else {
                continue;
            };
            let position = positions.entry(number).or_insert(Offset(0));
            for batch in committed_batches(log, *position) {
                let bytes = store.bytes(simulation, batch);
                match state_of(simulation, leader, batch.base, &bytes) {
                    RecordState::Plain | RecordState::Committed => payloads.extend(bytes.payloads()),
                    RecordState::Aborted => {}
                    RecordState::Undecided => break,
                }
                *position = batch.end();
            }
        }
        payloads
    }

    /// Returns each partition of a topic with its leader, if that serves.
    fn leaders(&self, topic: &str) -> Vec<(i32, Option<PartitionReplica>)> {
        let simulation = self.simulation();
        let metadata = simulation.controller_metadata();
        let leaders = simulation.partitions(metadata, topic).map(|(number, partition)| {
            let elected = metadata.partition(partition).and_then(|state| state.leader);
            let serving = elected.filter(|id| simulation.is_serving(*id) && simulation.is_leader(*id, partition));
            (number, serving.map(|broker| PartitionReplica { broker, partition }))
        });
        leaders.collect()
    }

    fn chosen_leader(&self, topic: &str, choice: usize) -> Option<(i32, PartitionReplica)> {
        let leaders = self.leaders(topic);
        let (number, leader) = leaders[choice.checked_rem(leaders.len())?];
        Some((number, leader?))
    }

    fn append(&mut self, leader: PartitionReplica, payload: Payload, producer_id: Option<i64>) -> Option<()> {
        let all = &mut self.components;
        let batch = Batch::of_payload(payload, producer_id, all.simulation.timestamp());
        let mut replicas = ReplicaManager::new(&mut all.simulation, &mut all.store);
        let first = replicas.reserve(1)?;
        replicas.append(leader, first, batch, Acks::All, None);
        all.observer.arrivals.insert(first.0, all.observer.now_ms());
        Some(())
    }
}
