//! The deleted records that a follower has skipped, so that it lacks the state of their producers.

use std::collections::BTreeMap;

use checker::properties::shared::ledger;
use models::World;
use models::state::log::Log;
use models::state::slots::Slot;
use models::terms::ids::{BrokerId, Offset, Partition, RecordId};
use models::terms::{Batch, Header};
use models::world::authority;
use sim_cluster::state::replica_log;

/// For each replica, the log start offset of its leader at which it has begun anew.
#[derive(Clone, Debug, Default)]
pub struct Skips(BTreeMap<(BrokerId, Partition), Offset>);

impl Skips {
    /// Notes that a follower has emptied its log, and begins at this offset.
    pub fn note(&mut self, replica: (BrokerId, Partition), start: Offset) {
        self.0.insert(replica, start);
    }

    /// Returns true if the elected leader of a partition has skipped the committed record with this name, and knew nothing of its
    /// producer when it stored that record again.
    pub fn leader_has_skipped(&self, world: &World<'_>, record: &str) -> bool {
        self.0.iter().any(|((id, partition), start)| {
            let leader = authority(world).partition(*partition).and_then(|state| state.leader);
            let committed = &ledger(world.get(Slot::Ledger)).promises(*partition).committed;
            let mut skipped = committed.range(..*start).map(|(_, known)| known.stored.record);
            let log = replica_log(world, *id, *partition).filter(|_| leader == Some(*id));
            let named = skipped.find(|skipped| skipped.to_string() == record);
            log.zip(named)
                .is_some_and(|(log, record)| !knew_producer(log, *start, record))
        })
    }
}

/// Whether the last copy of a record follows another copy from `start` on, or a batch of its producer with a later sequence number.
fn knew_producer(log: &Log, start: Offset, record: RecordId) -> bool {
    let stamp = |batch: &Batch| match batch.header.as_deref() {
        Some(Header::Data(stamp)) => Some(*stamp),
        _ => None,
    };
    let mut batches = log
        .batches()
        .iter()
        .rev()
        .filter(|batch| batch.base >= start.max(log.start()));
    let retry = batches.find(|batch| batch.records.contains(&record)).and_then(stamp);
    batches.any(|batch| {
        let stamps = stamp(batch).zip(retry);
        let is_ahead =
            stamps.is_some_and(|(known, retry)| known.producer == retry.producer && known.sequence > retry.sequence);
        is_ahead || batch.records.contains(&record)
    })
}

#[cfg(test)]
mod tests {
    use models::coordinator::txn::Producer;
    use models::terms::Stamp;
    use models::terms::ids::LeaderEpoch;

    use super::*;

    /// Judges the retry of `m1` in a log that has skipped it. Each batch has a producer epoch and a record.
    fn knew(batches: &[(i16, u32)]) -> bool {
        let mut log = Log::default();
        log.begin_at(Offset(1));
        for &(epoch, record) in batches {
            let stamp = Stamp {
                producer: Producer { id: 9, epoch },
                sequence: record as i32,
                transactional: false,
            };
            log.append(Batch {
                base: log.end(),
                epoch: LeaderEpoch(0),
                records: [RecordId(record)].into_iter().collect(),
                header: Some(Header::Data(stamp).into()),
            });
        }
        knew_producer(&log, Offset(1), RecordId(1))
    }

    #[test]
    fn a_skip_explains_only_a_retry_that_the_leader_could_not_recognise() {
        assert!(!knew(&[(0, 1), (0, 2)]));
        assert!(!knew(&[(0, 2), (1, 1)]));
        assert!(knew(&[(0, 1), (0, 1)]));
        assert!(knew(&[(0, 2), (0, 1)]));
    }
}
