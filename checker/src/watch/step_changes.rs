//! Finds the offsets of each partition at which one step has changed the logs or the ledger.

use models::fact::Fact;
use models::state::log::Outline;
use models::state::slots::{Slot, Value};
use models::terms::ids::{Offset, Partition};
use models::{Kafka, World};
use sim_core::{Op, Scratch};

use crate::properties::changes::Offsets;
use crate::properties::shared::ledger;

const NO_OFFSETS: Offsets = Offset::ZERO..Offset::ZERO;

/// The changes of the last step.
#[derive(Clone, Default)]
pub(super) struct StepChanges {
    /// By partition. `None` if anything may have changed, as after an election or a truncation.
    offsets: Vec<Option<Offsets>>,
    /// The partitions whose `offsets` are not empty.
    changed: Vec<Partition>,
    /// Whether a fact concerns all partitions.
    is_general: bool,
    /// The number of damaged replicas of each partition, after its last fact.
    damaged: Vec<usize>,
}

impl StepChanges {
    /// Reads a step. `outlines` has the logs as they were before it, by the indexes of their slots.
    pub(super) fn read(&mut self, world: &World<'_>, scratch: &Scratch<Kafka>, outlines: &[Option<Outline>]) {
        let partitions = world.config().partitions.len();
        self.offsets.resize(partitions, Some(NO_OFFSETS));
        self.damaged.resize(partitions, 0);
        for partition in self.changed.drain(..) {
            self.offsets[usize::from(partition.0)] = Some(NO_OFFSETS);
        }
        self.is_general = false;

        for place in &scratch.written {
            if let (Slot::Log(_, partition), Value::Log(log)) = (world.slots()[*place], &world.values()[*place]) {
                let before = outlines.get(*place).and_then(Option::as_ref);
                match before.and_then(|before| log.growth_since(before)) {
                    Some(ranges) => ranges.into_iter().for_each(|range| self.add(partition, range)),
                    None => self.add_all(partition),
                }
            }
        }
        for (_, op) in &scratch.ops {
            if let Op::Record(_, fact) = op {
                self.read_fact(world, fact);
            }
        }
    }

    fn read_fact(&mut self, world: &World<'_>, fact: &Fact) {
        let Some(partition) = fact.partition() else {
            self.is_general |= matches!(fact, Fact::Registered(..) | Fact::Progress(_));
            return;
        };

        let single = |offset: Offset| offset..offset.plus(1);
        match fact {
            Fact::Committed { records, .. } => {
                records
                    .iter()
                    .for_each(|stored| self.add(partition, single(stored.offset)));
            }
            Fact::Delivered { records, .. } => {
                records
                    .iter()
                    .for_each(|(offset, _)| self.add(partition, single(*offset)));
            }
            Fact::Acked { base, records, .. } => return self.add(partition, *base..base.plus(records.len())),
            Fact::Promised { .. } | Fact::EndTold { .. } | Fact::IsrProposed { .. } => return,
            _ => self.add_all(partition),
        }

        let damaged = ledger(world.get(Slot::Ledger)).damaged_replicas(partition);
        if std::mem::replace(&mut self.damaged[usize::from(partition.0)], damaged) != damaged {
            self.add_all(partition);
        }
    }

    fn add(&mut self, partition: Partition, range: Offsets) {
        match &mut self.offsets[usize::from(partition.0)] {
            Some(_) if range.is_empty() => {}
            Some(known) if known.start == known.end => {
                *known = range;
                self.changed.push(partition);
            }
            Some(known) => *known = known.start.min(range.start)..known.end.max(range.end),
            None => {}
        }
    }

    fn add_all(&mut self, partition: Partition) {
        self.offsets[usize::from(partition.0)] = None;
        self.changed.push(partition);
    }

    /// Returns the changed offsets for an instance of a property, or `None` for any change. An instance without a partition has no offsets.
    pub(super) fn offsets(&self, partition: Option<Partition>) -> Option<Offsets> {
        match partition {
            None => Some(NO_OFFSETS),
            Some(_) if self.is_general => None,
            Some(partition) => self.offsets[usize::from(partition.0)].clone(),
        }
    }
}
