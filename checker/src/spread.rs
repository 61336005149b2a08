//! Follows damage from the files of one replica to the others, for the report of lost records.

use std::collections::{BTreeMap, BTreeSet};

use models::fact::{DiskFact, Stored};
use models::state::ledger::Ledger;
use models::state::slots::Slot;
use models::terms::ids::{BrokerId, Offset, Partition, RecordId};
use models::{Kafka, World};
use sim_core::Action;

use crate::copies::CopyLossCause;
use crate::damage::{Harm, has_damage, is_cut_off};
use crate::properties::shared::{ledger, log};

/// The offsets of a log after the last action.
#[derive(Clone, Copy, Debug)]
struct Bounds {
    start: Offset,
    high_watermark: Offset,
    end: Offset,
}

/// Committed records that a follower has given up with its leader's log start offset.
#[derive(Clone, Debug)]
pub(crate) struct Adoption {
    pub(crate) broker: BrokerId,
    pub(crate) partition: Partition,
    pub(crate) records: Vec<Stored>,
    pub(crate) cause: CopyLossCause,
}

/// The harm so far. It stays empty, and costs nothing, in a run without faults of files.
#[derive(Clone, Debug, Default)]
pub(crate) struct Spread {
    /// The first harm to each record on each broker.
    harms: BTreeMap<(Partition, RecordId), Vec<Harm>>,
    partitions: BTreeSet<Partition>,
    /// The replicas of these partitions.
    bounds: BTreeMap<(BrokerId, Partition), Bounds>,
    /// Those of the last action.
    pub(crate) adoptions: Vec<Adoption>,
}

impl Spread {
    /// Begins in a world whose earlier damage is known only to its ledger.
    pub(crate) fn of(world: &World<'_>, ledger: &Ledger) -> Self {
        let partitions = world.config().all_partitions();
        let mut spread = Self {
            partitions: partitions.filter(|own| has_damage(ledger, *own)).collect(),
            ..Self::default()
        };
        spread.note_bounds(world);
        spread
    }

    pub(crate) fn note_fact(&mut self, world: &World<'_>, (broker, partition): (BrokerId, Partition), fact: &DiskFact) {
        let Some(log) = log(world, broker, partition) else {
            return;
        };
        self.partitions.insert(partition);
        let harm = Harm::of(broker, fact, log);
        for stored in &fact.records {
            let harms = self.harms.entry((partition, stored.record)).or_default();
            if harms.iter().any(|known| known.brokers.contains(&broker)) {
                continue;
            }
            match harms.iter_mut().find(|known| known.effect == harm.effect) {
                Some(known) => {
                    known.brokers.push(broker);
                    known.brokers.sort_unstable();
                }
                None => harms.push(harm.clone()),
            }
        }
    }

    /// Finds the followers that have adopted a log start offset in the last action. Call it after the facts of that action.
    pub(crate) fn note_action(&mut self, world: &World<'_>, action: &Action<Kafka>) {
        self.adoptions.clear();
        for (&(broker, partition), before) in &self.bounds {
            let Some(log) = log(world, broker, partition).filter(|log| log.start() > before.start) else {
                continue;
            };
            let Some(cause) = CopyLossCause::of_log_start(action, log.start()) else {
                continue;
            };
            let ledger = ledger(world.get(Slot::Ledger));
            let committed = ledger.promises(partition).committed.range(before.start..log.start());
            let had = committed.filter(|(offset, _)| **offset < before.end);
            let records = had.filter(|(offset, _)| is_cut_off(ledger, partition, log, **offset));
            self.adoptions.push(Adoption {
                broker,
                partition,
                records: records.map(|(_, known)| known.stored).collect(),
                cause,
            });
        }
        self.note_bounds(world);
    }

    fn note_bounds(&mut self, world: &World<'_>) {
        for partition in &self.partitions {
            for broker in world.config().placed(*partition).hosts.iter() {
                if let Some(log) = log(world, *broker, *partition) {
                    let bounds = Bounds {
                        start: log.start(),
                        high_watermark: log.high_watermark(),
                        end: log.end(),
                    };
                    self.bounds.insert((*broker, *partition), bounds);
                }
            }
        }
    }

    /// Whether a replica of a harmed partition had an offset below its high watermark before the last action.
    pub(crate) fn was_committed_at(&self, replica: (BrokerId, Partition), offset: Offset) -> bool {
        let bounds = self.bounds.get(&replica);
        bounds.is_some_and(|bounds| offset < bounds.high_watermark)
    }

    /// Returns the events that have harmed a record, in their order.
    pub(crate) fn harms(&self, partition: Partition, record: RecordId) -> &[Harm] {
        self.harms.get(&(partition, record)).map_or(&[], Vec::as_slice)
    }
}
