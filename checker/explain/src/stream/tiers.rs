//! Reads which records of a tiered partition are on the disks, and which are in the remote store.

use std::collections::BTreeMap;

use models::fact::Stored;
use models::state::slots::{Slot, Value};
use models::state::tiered::RemoteStore;
use models::terms::ids::Partition;
use models::terms::tiered::{Extent, StoreHealth};

use crate::stream::scope::Scope;
use crate::stream::step::{LocalTier, Party, RECORDS_MAX, RemoteTier, State};

/// Returns the state of a tier, if this slot holds one of a recorded partition.
pub(crate) fn of_slot(scope: Scope<'_, '_>, slot: Slot) -> Option<(Party, Partition, State)> {
    match (slot, scope.world.get(slot)) {
        (Slot::Log(broker, partition), Value::Log(log)) if scope.has(partition) => {
            scope.config().tier_settings(partition)?;
            let start = log.local_base();
            let epochs_start = log.epochs().first().map_or(start, |(_, first)| start.min(*first));
            Some((
                Party::Broker(broker),
                partition,
                State::LocalTier(LocalTier { start, epochs_start }),
            ))
        }
        (Slot::RemoteStore(partition), Value::RemoteStore(store)) if scope.has(partition) => {
            Some((Party::Store, partition, State::RemoteTier(remote_tier(scope, store))))
        }
        _ => None,
    }
}

fn remote_tier(scope: Scope<'_, '_>, store: &RemoteStore) -> RemoteTier {
    let mut extents = Vec::new();
    let mut records = BTreeMap::new();
    for segment in store.metadata.segments() {
        let Some(files) = store.objects.get(&segment.id) else {
            continue;
        };
        extents.push(segment.extent);
        let last_batches = files.batches.iter().rev().take(RECORDS_MAX);
        for batch in last_batches.take_while(|batch| batch.base >= segment.extent.base) {
            let epoch = batch.epoch;
            records.extend(
                batch
                    .offsets()
                    .map(|(offset, record)| (offset, Stored { offset, record, epoch })),
            );
        }
    }
    let last_records = records.values().skip(records.len().saturating_sub(RECORDS_MAX));
    RemoteTier {
        is_up: store.health == StoreHealth::Up,
        ranges: merged(extents),
        records: last_records.map(|stored| scope.record(stored)).collect(),
    }
}

fn merged(mut extents: Vec<Extent>) -> Vec<Extent> {
    extents.sort_unstable();
    let mut ranges: Vec<Extent> = Vec::new();
    for extent in extents {
        match ranges.last_mut().filter(|last| extent.base <= last.end) {
            Some(last) => last.end = last.end.max(extent.end),
            None => ranges.push(extent),
        }
    }
    ranges
}
