//! The records of one partition that disks have damaged without an error.

use alloc::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

use crate::fact::Stored;
use crate::terms::disks::Damage;
use crate::terms::ids::{BrokerId, LeaderEpoch, Offset, RecordId};

/// The damage so far. A broker that fetches a record again stays listed, because nothing tells Kafka that it has to.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
pub(super) struct SilentDamage {
    /// The brokers whose files have had a fault, even one that has cost no record.
    brokers: BTreeSet<BrokerId>,
    /// For each damaged record: the epoch of its batch, and the brokers that have damaged it.
    records: BTreeMap<(Offset, RecordId), (LeaderEpoch, BTreeSet<BrokerId>)>,
}

impl SilentDamage {
    pub(super) const NONE: Self = Self {
        brokers: BTreeSet::new(),
        records: BTreeMap::new(),
    };

    pub(super) fn add(&mut self, broker: BrokerId, records: &[Stored]) {
        self.brokers.insert(broker);
        for stored in records {
            let entry = self.records.entry((stored.offset, stored.record));
            entry.or_insert((stored.epoch, BTreeSet::new())).1.insert(broker);
        }
    }

    pub(super) fn brokers(&self) -> impl Iterator<Item = BrokerId> + '_ {
        self.brokers.iter().copied()
    }

    pub(super) fn has_offset(&self, broker: BrokerId, offset: Offset) -> bool {
        let mut entries = self.records.iter();
        entries.any(|((own, _), (_, brokers))| *own == offset && brokers.contains(&broker))
    }

    pub(super) fn records(&self) -> impl Iterator<Item = Stored> + '_ {
        let entries = self.records.iter();
        entries.map(|(&(offset, record), &(epoch, _))| Stored { offset, record, epoch })
    }

    /// The brokers that have damaged this record. It may stand at the offset that a damaged batch claims.
    pub(super) fn brokers_of(&self, offset: Offset, record: RecordId) -> impl Iterator<Item = BrokerId> + '_ {
        let written_at = offset.0.checked_sub(Damage::OFFSET_RAISE).map(Offset);
        let found = self
            .records
            .get(&(offset, record))
            .or_else(|| self.records.get(&(written_at?, record)));
        found.into_iter().flat_map(|(_, brokers)| brokers.iter().copied())
    }
}
