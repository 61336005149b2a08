//! Converts partitions to groups of brokers of which only some may be down together.

use std::collections::{BTreeMap, BTreeSet};

use super::super::{Layout, Partition};

/// The in-sync replicas that a partition keeps during a restart.
#[derive(Clone, Copy, Debug)]
pub(super) struct RequiredIsr {
    /// The number for partitions that have more than `min.insync.replicas`.
    pub(super) keep: usize,
}

impl RequiredIsr {
    /// Returns the number for one partition.
    pub(super) fn of(self, partition: &Partition) -> usize {
        let others = partition.replicas.len().saturating_sub(1);
        partition.min_isr.max(self.keep.min(others)).max(1)
    }
}

/// A partition that refuses writes as soon as one of its in-sync replicas stops, or that gets no leader.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct BlockedPartition {
    /// The index of the partition in the layout.
    pub(super) partition: usize,
    /// The in-sync replicas among the brokers to restart.
    pub(super) brokers: Vec<u32>,
}

/// The limits of a round.
#[derive(Debug, Default)]
pub(super) struct Limits {
    /// Groups of brokers in ascending order. Each has the number of brokers that may be down together, and the first
    /// partition with these replicas.
    pub(super) groups: BTreeMap<Vec<u32>, (usize, usize)>,
    /// The partitions that allow no broker to stop.
    pub(super) blocked: Vec<BlockedPartition>,
}

impl Limits {
    /// Returns the limits for the restart of `brokers`, after the brokers in `returned` have joined all ISRs again.
    pub(super) fn of(
        layout: &Layout,
        brokers: &BTreeSet<u32>,
        returned: &BTreeSet<u32>,
        required: RequiredIsr,
    ) -> Self {
        let mut limits = Self::default();
        for (index, partition) in layout.partitions.iter().enumerate() {
            let in_sync = in_sync(layout, partition, returned);
            let mut stopped: Vec<u32> = in_sync.iter().filter(|id| brokers.contains(id)).copied().collect();
            stopped.sort_unstable();
            let spare = in_sync.len().saturating_sub(required.of(partition));
            let is_leaderless = partition.leader.is_none() && in_sync.is_empty();
            if stopped.is_empty() && !is_leaderless {
                continue;
            }
            if spare == 0 {
                limits.blocked.push(BlockedPartition {
                    partition: index,
                    brokers: stopped.clone(),
                });
            }
            // Replicas of a blocked partition restart one by one, so that it keeps a leader for its consumers.
            let spare = spare.max(1);
            if spare < stopped.len() {
                let least = limits.groups.entry(stopped).or_insert((spare, index));
                *least = (spare, index).min(*least);
            }
        }
        limits
    }
}

/// Returns the replicas of a partition that are in sync after the brokers in `returned` have joined the ISR again. Without an
/// electable replica, no other one can join.
pub(super) fn in_sync(layout: &Layout, partition: &Partition, returned: &BTreeSet<u32>) -> Vec<u32> {
    let is_up = |id: &u32| !layout.down.contains(id) || returned.contains(id);
    let mut electable = partition.isr.iter().chain(&partition.elr);
    if partition.leader.is_none() && !electable.any(is_up) {
        return Vec::new();
    }
    let replicas = partition.replicas.iter().copied();
    replicas
        .filter(|id| returned.contains(id) || partition.isr.contains(id) && is_up(id))
        .collect()
}

/// Returns those of the brokers that can restart together before anything else, because no partition needs them now.
pub(super) fn restartable_now(layout: &Layout, brokers: &BTreeSet<u32>, required: RequiredIsr) -> BTreeSet<u32> {
    let mut chosen = BTreeSet::new();
    for broker in brokers {
        chosen.insert(*broker);
        let voters_down = layout
            .voters
            .iter()
            .filter(|id| layout.down.contains(id) || chosen.contains(id));
        let keeps_quorum = !layout.voters.contains(broker) || 2 * voters_down.count() < layout.voters.len();
        let keeps_writes = |one: &Partition| {
            if !one.isr.contains(broker) {
                return true;
            }
            let in_sync = in_sync(layout, one, &BTreeSet::new());
            let left = in_sync.iter().filter(|id| !chosen.contains(id)).count();
            left >= required.of(one)
        };
        if !keeps_quorum || !layout.partitions.iter().all(keeps_writes) {
            chosen.remove(broker);
        }
    }
    chosen
}
