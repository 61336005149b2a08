//! The acknowledged records that consumers cannot read.

use std::collections::{BTreeMap, BTreeSet};

use checker::losses::Missing;
use models::terms::ids::{Partition, RecordId};

use super::Cluster;
use super::journal::Journal;
use super::outside::is_internal;
use crate::losses::{Loss, losses};

impl<'c> Cluster<'c, Journal<'c, '_>> {
    /// Returns the acknowledged records that consumers cannot read in this state. Leaves out the records of coordinators, and
    /// those of transactions without an acknowledged commit.
    pub fn losses(&self) -> Vec<Loss> {
        let config = self.timed.world.config();
        let is_expected =
            |record| self.clients.marked(record).is_none() || self.applications.ledger.is_committed(record);
        let mut missing: Vec<Missing> = self.guide.acknowledged.missing(&self.timed.world);
        missing.retain(|one| !is_internal(&config.topic_of(one.partition).name) && is_expected(one.record));
        let partitions: BTreeSet<Partition> = missing.iter().map(|one| one.partition).collect();
        for partition in partitions {
            let replaced = self.replaced(partition);
            missing.retain(|one| one.partition != partition || !replaced.contains(&one.record));
        }
        losses(config, missing, |record| self.text(record))
    }

    /// Returns the acknowledged records that a compaction may remove, because their key has a newer one.
    fn replaced(&self, partition: Partition) -> BTreeSet<RecordId> {
        let (mut newest, mut replaced) = (BTreeMap::new(), BTreeSet::new());
        if self.log_settings_of(partition).compacts {
            for record in self.guide.acknowledged.records(partition) {
                let older = self.clients.key(record).and_then(|key| newest.insert(key, record));
                replaced.extend(older);
            }
        }
        replaced
    }
}
