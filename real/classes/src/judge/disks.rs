//! Derives the facts about disks. A record counts as damaged only if a fault has hit it, or if a rule lets a start remove it.

use models::fact::{DiskFact, Fact, Stored};
use models::state::ledger::Ledger;
use models::terms::disks::{CheckpointFile, DirectoryChange, DiskEffect, DiskEvent, FileFault, Position, TextFault};

use super::facts::ReplicaChange;
use crate::cluster::Cluster;

impl ReplicaChange<'_> {
    /// Returns the fact for what an event of its broker's disks has done to the replica.
    pub(super) fn hit_by(&self, event: DiskEvent, cluster: &Cluster, ledger: &Ledger) -> Option<Fact> {
        let removed = self.earlier_records(|stored| !self.records.contains(stored));
        match event {
            DiskEvent::Replica(partition, _) if partition == self.partition => {
                let fault = cluster.broker(self.id).disks.last_fault?;
                let records = self.misstated_by(fault, ledger).unwrap_or(removed);
                Some(self.fact(DiskEffect::Fault(fault), records))
            }
            DiskEvent::Directory(_, DirectoryChange::Replace | DirectoryChange::Drop | DirectoryChange::Restore(_)) => {
                Some(Fact::Lost {
                    partition: self.partition,
                    from: removed.first()?.offset,
                    records: removed.into(),
                })
            }
            DiskEvent::Replica(..) | DiskEvent::Directory(..) => None,
        }
    }

    /// Returns the fact for a replica that goes offline, or whose start removes records because of a fault.
    pub(super) fn reaction_to_disks(&self, cluster: &Cluster) -> Option<Fact> {
        let broker = cluster.broker(self.id);
        if self.before.replica.is_some() {
            let is_offline = broker.offline.contains(&self.partition);
            return is_offline.then(|| self.fact(DiskEffect::Offline, Vec::new()));
        }
        // A start also deletes the folder of a replica that the broker no longer has.
        let is_assigned = cluster.partitions.get(&self.partition)?.replicas.contains(&self.id);
        let is_counted = |stored: &Stored| self.now.is_none_or(|now| stored.offset < now.end);
        let missing = self.earlier_records(|stored| !self.records.contains(stored) || !is_counted(stored));
        let first = missing.first().filter(|_| is_assigned)?;
        match broker.disks.at_risk.get(&self.partition) {
            Some((from, effect)) if first.offset >= *from => Some(self.fact(*effect, missing)),
            _ => broker
                .disks
                .is_full()
                .then(|| self.fact(DiskEffect::EmptiedOnFullDisk, missing)),
        }
    }

    /// Returns the records that the broker counts, in their order. It commits by offsets, so that includes damaged ones.
    pub(super) fn records_as_written(&self, cluster: &Cluster) -> Vec<Stored> {
        let mut records = self.records.to_vec();
        let damaged = cluster.broker(self.id).disks.damaged.iter();
        for (_, stored) in damaged.filter(|(partition, _)| *partition == self.partition) {
            records.retain(|own| (own.offset, own.record) != (stored.offset, stored.record));
            if records.iter().all(|own| own.offset != stored.offset) {
                records.push(*stored);
            }
            records.sort_by_key(|own| own.offset);
        }
        records
    }

    /// Returns the records of which a small file now says something wrong.
    fn misstated_by(&self, fault: FileFault, ledger: &Ledger) -> Option<Vec<Stored>> {
        let committed = &ledger.promises(self.partition).committed;
        Some(match fault {
            // Followers truncate by the epochs of all records.
            FileFault::EpochFile(TextFault::Removed | TextFault::WrongNumber(_)) => self.earlier_records(|_| true),
            FileFault::WrongCheckpoint(CheckpointFile::LogStartOffsets, Position::At(start)) => {
                self.earlier_records(|stored| stored.offset < start)
            }
            FileFault::WrongCheckpoint(CheckpointFile::HighWatermarks, Position::At(end)) => {
                self.earlier_records(|stored| stored.offset < end && !committed.contains_key(&stored.offset))
            }
            _ => return None,
        })
    }

    fn earlier_records(&self, fits: impl Fn(&Stored) -> bool) -> Vec<Stored> {
        self.before.records.iter().copied().filter(fits).collect()
    }

    fn fact(&self, effect: DiskEffect, records: Vec<Stored>) -> Fact {
        Fact::Disk(self.partition, Box::new(DiskFact::new(effect, records)))
    }
}
