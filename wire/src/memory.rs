//! Keeps the memory of a cluster below its limit: deletes the oldest records, and releases those that are deleted.

use std::collections::BTreeSet;

use models::message::Relayed;
use models::state::log::Log;
use models::terms::ids::{BrokerId, Offset, Partition, RecordId};
use sim_cluster::admin::Admin;
use sim_cluster::outside::is_internal;

use crate::edge::Edge;
use crate::store::Stored;

/// The weight of the store below which the values of lost records are kept, so that sentences can name them.
const SMALL: usize = 16 << 20;

/// The limit on the memory for records.
pub(crate) struct Memory {
    limit: usize,
    /// The weight of the store after the last collection.
    collected: usize,
}

impl Memory {
    pub(crate) fn new(limit: usize) -> Self {
        Self { limit, collected: 0 }
    }

    /// Releases deleted records. Above the limit, deletes the older half of each large partition, as retention would.
    pub(crate) fn maintain(&mut self, edge: &mut Edge) {
        let has_forgotten = forget(edge);
        let weight = edge.store.weight();
        let has_grown = weight > self.collected + self.collected / 4;
        if weight < SMALL.min(self.limit) || !(has_forgotten || has_grown || weight > self.limit) {
            return;
        }
        collect(edge);
        self.collected = edge.store.weight();
        let partitions = weights(edge);
        let total: usize = partitions.iter().map(|(.., weight)| weight).sum();
        if total <= self.limit {
            return;
        }
        let average = total / partitions.len();
        for (leader, partition, weight) in partitions.into_iter().filter(|(.., weight)| *weight >= average) {
            let kept = weight / 2 * (self.limit >> 10) / (total >> 10).max(1);
            let below = newest_within(edge, leader, partition, kept);
            if edge
                .simulation
                .administer(Admin::DeleteRecords(leader, partition, Some(below)))
                .is_ok()
            {
                let name = edge.simulation.config().partition_name(partition);
                let line = format!("{name}  the memory for records is full: the log now starts at offset {below}");
                edge.notes.push(line);
            }
        }
    }
}

/// Returns the logs of a partition on the brokers that work.
fn working_logs(edge: &Edge, partition: Partition) -> impl Iterator<Item = (BrokerId, &Log)> {
    let simulation = &edge.simulation;
    let state = simulation.controlled().partition(partition);
    let replicas = state.into_iter().flat_map(|state| state.replicas.iter().copied());
    replicas
        .filter(|id| simulation.works(*id))
        .filter_map(move |id| Some((id, simulation.log(id, partition)?)))
}

/// Lets replicas drop the records that all of them have deleted. Returns true if there were any.
fn forget(edge: &mut Edge) -> bool {
    let mut due = Vec::new();
    for (partition, _) in edge.simulation.controlled().partitions() {
        let starts = working_logs(edge, partition).map(|(_, log)| log.start());
        let below = starts.min().unwrap_or(Offset::ZERO);
        let has_deleted = |log: &Log| log.batches().first().is_some_and(|batch| batch.end() <= below);
        let holders = working_logs(edge, partition).filter(|(_, log)| has_deleted(log));
        due.extend(holders.map(|(id, _)| (id, partition, below)));
    }
    for (id, partition, below) in &due {
        edge.simulation.relay(*id, *partition, Relayed::Forget(*below));
    }
    !due.is_empty()
}

/// Drops the content of the batches that no log has.
fn collect(edge: &mut Edge) {
    let batches = edge.simulation.logs().flat_map(Log::batches);
    let kept: BTreeSet<RecordId> = batches.filter_map(|batch| batch.records.first().copied()).collect();
    edge.store.retain(&kept);
}

/// Returns the partitions whose records may be deleted, each with its leader and the weight of its readable records.
fn weights(edge: &Edge) -> Vec<(BrokerId, Partition, usize)> {
    let simulation = &edge.simulation;
    let weighed = simulation.controlled().partitions().filter_map(|(partition, state)| {
        let leader = state.leader.filter(|id| simulation.works(*id))?;
        let log = simulation.log(leader, partition)?;
        let readable = log.batches().iter().filter(|batch| batch.end() > log.start());
        let weight = readable.filter_map(|batch| edge.store.get(batch)).map(Stored::weight);
        (!is_internal(&simulation.config().topic_of(partition).name)).then(|| (leader, partition, weight.sum()))
    });
    weighed.collect()
}

/// Returns the offset from which the records of a log weigh at most `kept`, or the high watermark.
fn newest_within(edge: &Edge, leader: BrokerId, partition: Partition, kept: usize) -> Offset {
    let Some(log) = edge.simulation.log(leader, partition) else {
        return Offset::ZERO;
    };
    let mut weight = 0;
    let too_old = log.batches().iter().rev().find(|batch| {
        weight += edge.store.get(batch).map_or(0, Stored::weight);
        weight > kept
    });
    too_old.map_or(log.start(), |batch| batch.end().min(log.high_watermark()))
}
