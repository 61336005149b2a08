//! The deleted records that a follower has skipped, so that it lacks the state of their producers.

use std::collections::BTreeMap;

use checker::properties::shared::ledger;
use models::state::log::Log;
use models::state::slots::{Slot, Value};
use models::terms::{BrokerId, Offset, Partition};
use models::{World, authority};

/// For each replica, the log start offset of its leader at which it has begun anew.
#[derive(Clone, Debug, Default)]
pub struct Skips(BTreeMap<(BrokerId, Partition), Offset>);

impl Skips {
    /// Notes that a follower has emptied its log, and begins at this offset.
    pub fn note(&mut self, replica: (BrokerId, Partition), start: Offset) {
        self.0.insert(replica, start);
    }

    /// Returns true if the elected leader of a partition has skipped the committed record with this name.
    pub fn leader_has_skipped(&self, world: &World<'_>, record: &str) -> bool {
        self.0.iter().any(|((id, partition), start)| {
            let leader = authority(world).partition(*partition).and_then(|state| state.leader);
            let committed = &ledger(world.get(Slot::Ledger)).promises(*partition).committed;
            let mut skipped = committed.range(..*start).map(|(_, known)| known.stored.record);
            leader == Some(*id) && skipped.any(|own| own.to_string() == record)
        })
    }
}

/// Returns the log of a replica, if the broker can have one.
pub(crate) fn log<'w>(world: &'w World<'_>, id: BrokerId, partition: Partition) -> Option<&'w Log> {
    let slot = Slot::Log(id, partition);
    match world.has(slot).then(|| world.get(slot)) {
        Some(Value::Log(log)) => Some(log),
        _ => None,
    }
}
