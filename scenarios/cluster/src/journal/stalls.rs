//! Notes the times in which writes wait for a member of the ISR, and those in which the control plane has no majority.

use std::collections::{BTreeMap, BTreeSet};

use models::state::slots::{Slot, Value};
use models::terms::ids::Partition;
use models::world::authority_slot;
use models::{Kafka, World};
use sim_core::{Action, Span};
use sim_explain::stream::availability::{self, Stall, Writes};

use super::outages::{Outage, Periods};
use crate::state::life;

/// The stalled writes and the lost majorities so far.
#[derive(Clone, Debug, Default)]
pub(crate) struct Stalls {
    periods: Periods,
    /// The first cause of each period.
    causes: Vec<Stall>,
    /// The beginning and the end of each time without a majority.
    without_majority: Vec<(Span, Option<Span>)>,
    /// Whether each process ran at the last check, by its slot.
    running: BTreeMap<Slot, bool>,
    /// Whether any fault has happened. Before that no write stalls, so a run without faults pays nothing.
    has_had_fault: bool,
}

impl Stalls {
    /// Checks the partitions whose writes may have begun or ceased to stall by the last action.
    pub(super) fn note(&mut self, world: &World<'_>, action: &Action<Kafka>, written: &[usize], now: Span) {
        let mut is_all_due = matches!(action, Action::Environment(_));
        self.has_had_fault |= is_all_due;
        if !self.has_had_fault {
            return;
        }
        let mut partitions = BTreeSet::new();
        for slot in written.iter().map(|place| world.slots()[*place]) {
            match slot {
                Slot::Life(_) | Slot::RaftManager(_) => {
                    let runs = runs(world, slot);
                    is_all_due |= self.running.insert(slot, runs) != Some(runs);
                }
                Slot::Replica(_, partition) => partitions.extend([partition]),
                // The other control plane may be in charge now.
                Slot::MigrationStatus => is_all_due = true,
                // An election or a smaller ISR can end a stall before the leader has learned of it.
                _ if slot == authority_slot(world.config()) => partitions.extend(self.periods.open()),
                _ => {}
            }
        }
        if is_all_due {
            partitions = world.config().all_partitions().collect();
            self.note_majority(availability::has_majority(world), now);
        }
        for partition in partitions {
            self.note_partition(world, partition, now);
        }
    }

    fn note_partition(&mut self, world: &World<'_>, partition: Partition, now: Span) {
        let stall = match availability::writes(world, partition) {
            Writes::Stalled(stall) => Some(stall),
            Writes::Ok | Writes::Refused | Writes::NoLeader => None,
        };
        self.periods.judge(partition, stall.is_none(), now);
        if self.periods.all().len() > self.causes.len() {
            self.causes.extend(stall);
        }
    }

    fn note_majority(&mut self, has_majority: bool, now: Span) {
        match (self.without_majority.last_mut(), has_majority) {
            (Some((_, end @ None)), true) => *end = Some(now),
            (Some((_, Some(_))) | None, false) => self.without_majority.push((now, None)),
            _ => {}
        }
    }

    /// Returns each time in which a partition stalled, with its cause.
    pub(super) fn all(&self) -> impl Iterator<Item = (&Outage, Stall)> {
        self.periods.all().iter().zip(self.causes.iter().copied())
    }

    pub(super) fn without_majority(&self) -> &[(Span, Option<Span>)] {
        &self.without_majority
    }
}

/// Returns true if the process of a broker or of a member of the quorum runs.
fn runs(world: &World<'_>, slot: Slot) -> bool {
    match (slot, world.get(slot)) {
        (Slot::Life(id), _) => life(world, id).is_up(),
        (_, Value::RaftManager(manager)) => manager.member.is_up(),
        (_, other) => panic!("{slot} holds no process: {other:?}"),
    }
}
