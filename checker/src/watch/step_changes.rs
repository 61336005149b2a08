//! Finds what one step has changed: the offsets of each partition in its logs or in the ledger, and the committed metadata.

use models::fact::Fact;
use models::state::log::Outline;
use models::state::slots::{Slot, Value};
use models::terms::ids::{Offset, Partition};
use models::{Kafka, World};
use sim_core::{Op, Scratch};

use crate::properties::changes::{ChangeKinds, Growth, Offsets};
use crate::properties::shared::ledger;

const NO_OFFSETS: Offsets = Offset::ZERO..Offset::ZERO;

/// The changes of one partition.
#[derive(Clone)]
struct PartitionChanges {
    /// `None` if anything may have changed, as after an election or a truncation.
    offsets: Option<Offsets>,
    kinds: ChangeKinds,
}

const UNCHANGED: PartitionChanges = PartitionChanges {
    offsets: Some(NO_OFFSETS),
    kinds: ChangeKinds::MINOR,
};

/// The changes of the last step.
#[derive(Clone, Default)]
pub(super) struct StepChanges {
    partitions: Vec<PartitionChanges>,
    /// The partitions that are not [`UNCHANGED`].
    changed: Vec<Partition>,
    /// Whether a fact concerns all partitions.
    is_general: bool,
    /// The number of damaged replicas of each partition, after its last fact.
    damaged: Vec<usize>,
    /// The end of the committed entries and the number of elections in the quorum, and whether the step has changed them. Most steps of a
    /// controller could, but only answer an empty fetch.
    quorum_progress: Option<(Offset, u32)>,
    has_quorum_progressed: bool,
}

impl StepChanges {
    /// Reads a step. `outlines` has the logs as they were before it, by the indexes of their slots.
    pub(super) fn read(&mut self, world: &World<'_>, scratch: &Scratch<Kafka>, outlines: &[Option<Outline>]) {
        let partitions = world.config().partitions.len();
        if self.partitions.len() < partitions {
            self.partitions.resize(partitions, UNCHANGED);
            self.damaged.resize(partitions, 0);
        }
        while let Some(partition) = self.changed.pop() {
            self.partitions[usize::from(partition.0)] = UNCHANGED;
        }
        (self.is_general, self.has_quorum_progressed) = (false, false);

        for place in &scratch.written {
            match (&world.slots()[*place], &world.values()[*place]) {
                (Slot::Log(_, partition), Value::Log(log)) => {
                    let before = outlines.get(*place).and_then(Option::as_ref);
                    let Some([appended, passed]) = before.and_then(|before| log.growth_since(before)) else {
                        self.add_all(*partition);
                        continue;
                    };
                    if !appended.is_empty() {
                        self.add(*partition, Growth::Append, appended);
                    }
                    if !passed.is_empty() {
                        self.add(*partition, Growth::HighWatermark, passed);
                    }
                }
                (Slot::Committed, Value::Committed(committed)) => {
                    let progress = Some((committed.ledger.end(), committed.ledger.elections()));
                    self.has_quorum_progressed |= std::mem::replace(&mut self.quorum_progress, progress) != progress;
                }
                _ => {}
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

        match fact {
            Fact::Committed { records, .. } => {
                for stored in records {
                    self.add(partition, Growth::Commit, stored.offset..stored.offset.plus(1));
                }
            }
            Fact::Delivered { records, .. } => {
                // An empty response still shows the high watermark.
                self.add(partition, Growth::Read, NO_OFFSETS);
                for (offset, _) in records {
                    self.add(partition, Growth::Read, *offset..offset.plus(1));
                }
            }
            Fact::Acked { base, records, .. } => {
                return self.add(partition, Growth::Acknowledgement, *base..base.plus(records.len()));
            }
            Fact::Promised { .. } | Fact::EndTold { .. } | Fact::IsrProposed { .. } => return,
            _ => self.add_all(partition),
        }

        let damaged = ledger(world.get(Slot::Ledger)).damaged_replicas(partition);
        if std::mem::replace(&mut self.damaged[usize::from(partition.0)], damaged) != damaged {
            self.add_all(partition);
        }
    }

    fn add(&mut self, partition: Partition, growth: Growth, range: Offsets) {
        let changes = self.changing(partition);
        changes.kinds = changes.kinds.with(growth);
        match &mut changes.offsets {
            Some(known) if known.start == known.end => *known = range,
            Some(known) if !range.is_empty() => *known = known.start.min(range.start)..known.end.max(range.end),
            Some(_) | None => {}
        }
    }

    fn add_all(&mut self, partition: Partition) {
        *self.changing(partition) = PartitionChanges {
            offsets: None,
            kinds: ChangeKinds::ALL,
        };
    }

    fn changing(&mut self, partition: Partition) -> &mut PartitionChanges {
        let changes = &mut self.partitions[usize::from(partition.0)];
        if changes.kinds == UNCHANGED.kinds {
            self.changed.push(partition);
        }
        changes
    }

    /// Returns the kinds of changes for the instances that read a slot which the step may have changed.
    pub(super) fn kinds_at(&self, slot: Slot) -> ChangeKinds {
        match slot {
            Slot::Log(_, partition) => self.kinds_in(partition),
            Slot::Committed if !self.has_quorum_progressed => ChangeKinds::NONE,
            _ => ChangeKinds::ALL,
        }
    }

    pub(super) fn kinds_in(&self, partition: Partition) -> ChangeKinds {
        if self.is_general {
            return ChangeKinds::ALL;
        }
        self.partitions[usize::from(partition.0)].kinds
    }

    /// Returns the changed offsets for an instance of a property, or `None` for any change. An instance without a partition has no offsets.
    pub(super) fn offsets(&self, partition: Option<Partition>) -> Option<Offsets> {
        match partition {
            None => Some(NO_OFFSETS),
            Some(_) if self.is_general => None,
            Some(partition) => self.partitions[usize::from(partition.0)].offsets.clone(),
        }
    }
}
