//! Finds the committed records that are stored twice or out of order, and the replicas that differ from their leader.

use std::collections::BTreeMap;

use models::World;
use models::terms::ids::{BrokerId, ClientId, Offset, RecordId};

use crate::context::Context;
use crate::external::is_internal;
use crate::files::Files;
use crate::irregularities::{IrregularRecord, Irregularity, IrregularityKind};
use crate::metadata::elected_leader;
use crate::state::{Place, controlled, replica_log};

/// A record, and the offsets at which a replica has it.
type Copies = (RecordId, Vec<Offset>);

/// Returns the irregular records of all partitions with a leader. Leaves out the topics of coordinators.
pub(crate) fn irregular_records(context: &dyn Context<'_>, files: &Files) -> Vec<Irregularity> {
    let world = context.world();
    let config = world.config();
    let mut found = Vec::new();
    for partition in config.all_partitions() {
        let is_of_clients = !is_internal(&config.topic_of(partition).name);
        let Some(leader) = elected_leader(world, partition).filter(|_| is_of_clients) else {
            continue;
        };
        let mut add = |kind: IrregularityKind, broker: BrokerId, allowed: bool, copies: Vec<Copies>| {
            let named = |(record, offsets): &Copies| IrregularRecord {
                value: context.record_value(*record),
                offsets: offsets.iter().map(|offset| offset.0).collect(),
            };
            found.extend((!copies.is_empty()).then(|| Irregularity {
                kind,
                partition: config.partition_name(partition),
                broker: broker.0,
                allowed,
                reason: kind.reason(allowed),
                records: copies.iter().map(named).collect(),
            }));
        };
        let stored = copies(&files.readable(world, leader, partition));
        let duplicates = stored.iter().filter(|(_, offsets)| offsets.len() > 1).cloned();
        for (kind, records) in [
            (IrregularityKind::Duplicate, duplicates.collect()),
            (IrregularityKind::OutOfOrder, overtaken(context, &stored)),
        ] {
            let is_allowed = |copies: &Copies| !is_idempotent(context, (leader, partition), copies);
            let (allowed, others) = records.into_iter().partition(is_allowed);
            add(kind, leader, false, others);
            add(kind, leader, true, allowed);
        }
        // A replica outside the ISR may still truncate its log.
        let isr = controlled(world).partition(partition).map(|state| &state.isr);
        for follower in isr.into_iter().flatten().filter(|id| **id != leader) {
            let different = differences(world, (*follower, partition), leader);
            add(IrregularityKind::ReplicasDiffer, *follower, false, different);
        }
    }
    found
}

/// Returns the copies of each record, by its first offset. Returns nothing for a log that is certain to be regular.
fn copies(stored: &[(Offset, RecordId)]) -> Vec<Copies> {
    // Each producer numbers its records in the order in which it sends them.
    if stored.is_sorted_by(|(_, earlier), (_, later)| earlier < later) {
        return Vec::new();
    }
    let mut offsets: BTreeMap<RecordId, Vec<Offset>> = BTreeMap::new();
    for (offset, record) in stored {
        offsets.entry(*record).or_default().push(*offset);
    }
    let mut copies: Vec<Copies> = offsets.into_iter().collect();
    copies.sort_by_key(|(_, offsets)| offsets[0]);
    copies
}

/// Returns the records whose first copy follows a later record of the same producer.
fn overtaken(context: &dyn Context<'_>, stored: &[Copies]) -> Vec<Copies> {
    let mut latest: BTreeMap<ClientId, RecordId> = BTreeMap::new();
    let is_overtaken = |(record, _): &&Copies| {
        producer_of(context, *record).is_some_and(|producer| {
            let latest = latest.entry(producer).or_insert(*record);
            *latest = (*latest).max(*record);
            record < latest
        })
    };
    stored.iter().filter(is_overtaken).cloned().collect()
}

/// Returns the producer of a record of a workload, or of a tool with a client library.
fn producer_of(context: &dyn Context<'_>, record: RecordId) -> Option<ClientId> {
    let config = context.world().config();
    let has_in_workload = |client: &ClientId| config.records_of(*client).contains(&record.0);
    match context.core().records.value(record) {
        Some(_) => context.core().records.producer(record),
        None => config.client_ids().find(has_in_workload),
    }
}

/// Returns true if the producer of a record numbers its batches (KIP-98).
fn is_idempotent(context: &dyn Context<'_>, (leader, partition): Place, (record, offsets): &Copies) -> bool {
    let config = context.world().config();
    let batch = replica_log(context.world(), leader, partition).and_then(|log| log.batch_at(offsets[0]));
    let has_setting = |producer: ClientId| {
        let sender = config.senders.get(&producer);
        config.idempotent.contains(&producer) || sender.is_some_and(|sender| sender.settings.idempotent)
    };
    batch.is_some_and(|batch| batch.header.is_some())
        || context.core().records.marked(*record).is_some()
        || producer_of(context, *record).is_some_and(has_setting)
}

/// Returns the records of a follower at the offsets at which its leader has others, below both high watermarks.
fn differences(world: &World<'_>, (follower, partition): Place, leader: BrokerId) -> Vec<Copies> {
    let logs = replica_log(world, follower, partition).zip(replica_log(world, leader, partition));
    let Some((own, of_leader)) = logs else {
        return Vec::new();
    };
    let start = own.start().max(of_leader.start());
    let end = own.high_watermark().min(of_leader.high_watermark());
    let differs = |offset, record| of_leader.at(offset).is_some_and(|(other, _)| other != record);
    let different = own
        .records(start, end)
        .filter(|(offset, record, _)| differs(*offset, *record));
    different.map(|(offset, record, _)| (record, vec![offset])).collect()
}
