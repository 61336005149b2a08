//! Finds the changes after which the replicas of a partition can restart.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use super::super::{Layout, Partition};
use super::limits::{BlockedPartition, in_sync};

/// A change that makes a restart possible.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Change {
    /// These replicas are out of sync or down. They have to catch up first, or their brokers have to start. Without any, no
    /// replica can lead.
    BringBack(Vec<u32>),
    /// The partition needs more replicas.
    AddReplicas {
        /// Brokers that can take them. There are fewer if the cluster is too small.
        on: Vec<u32>,
        /// The number of replicas to add.
        count: usize,
        /// A lower `min.insync.replicas` that would do as well, if there is one.
        min_isr: Option<usize>,
    },
}

/// A partition that refuses writes as soon as one of its in-sync replicas stops, and the change to make first.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Advice {
    /// The index of the partition in the layout.
    pub partition: usize,
    /// The in-sync replicas among the brokers to restart.
    pub brokers: Vec<u32>,
    /// The change to make first.
    pub change: Change,
}

/// Returns the changes for all blocked partitions, after the brokers in `returned` have joined all ISRs again.
pub(super) fn of(layout: &Layout, blocked: &[BlockedPartition], returned: &BTreeSet<u32>) -> Vec<Advice> {
    let mut load: BTreeMap<u32, usize> = layout.brokers.iter().map(|id| (*id, 0)).collect();
    for id in layout.partitions.iter().flat_map(|one| &one.replicas) {
        *load.entry(*id).or_default() += 1;
    }
    let mut advice = Vec::new();
    for one in blocked {
        let partition = &layout.partitions[one.partition];
        let in_sync = in_sync(layout, partition, returned);
        let missing = partition.replicas.iter().filter(|id| !in_sync.contains(id));
        let change = if partition.leader.is_none() && in_sync.is_empty() {
            Change::BringBack(partition.isr.iter().chain(&partition.elr).copied().collect())
        } else if partition.replicas.len() > partition.min_isr {
            Change::BringBack(missing.copied().collect())
        } else {
            more_replicas(layout, partition, &mut load)
        };
        advice.push(Advice {
            partition: one.partition,
            brokers: one.brokers.clone(),
            change,
        });
    }
    advice
}

/// Selects brokers for more replicas: in a rack of their own if possible, and with few replicas.
fn more_replicas(layout: &Layout, partition: &Partition, load: &mut BTreeMap<u32, usize>) -> Change {
    let replicas = partition.replicas.len();
    let count = partition.min_isr.max(1) + 1 - replicas;
    let mut all = partition.replicas.clone();
    for _ in 0..count {
        let racks: BTreeSet<_> = all.iter().filter_map(|id| layout.racks.get(id)).collect();
        let is_new_rack = |id: &u32| layout.racks.get(id).is_some_and(|rack| !racks.contains(rack));
        let free = layout
            .brokers
            .iter()
            .filter(|id| !all.contains(id) && !layout.down.contains(id));
        let Some(best) = free.copied().min_by_key(|id| (Reverse(is_new_rack(id)), load[id], *id)) else {
            break;
        };
        *load.entry(best).or_default() += 1;
        all.push(best);
    }
    // A change of min.insync.replicas can clear the ELR of a partition without a leader, which then gets none again.
    let may_lower = replicas > 1 && layout.partitions.iter().all(|one| one.leader.is_some());
    Change::AddReplicas {
        on: all.split_off(replicas),
        count,
        min_isr: may_lower.then_some(replicas - 1),
    }
}
