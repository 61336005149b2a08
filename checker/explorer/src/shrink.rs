//! Shrinks the trace of an exploration.
//!
//! The explorer makes many requests overdue. The passes of [`Shrinker`] only remove steps, so they cannot replace an overdue request by one
//! that arrives in order. This module tries that, too.

use checker::explore::Found;
use checker::shrink::{Experiment, LenientReplay, Shrinker, Shrunk};
use checker::watch::Watch;
use models::Kafka;
use models::config::Config;
use models::state::slots::{Slot, Value};
use models::terms::Event;
use models::world::settle::settled;
use sim_core::Action;
use sim_core::trace::Decision;

/// Returns a smaller trace with the same violation. Each round of shrinking gives up after `tries_max` replays.
/// It also gives up as soon as `is_stopped` returns true.
pub fn shrink_until(
    config: &Config,
    watch: &Watch,
    found: &Found,
    tries_max: u64,
    is_stopped: &(dyn Fn() -> bool + Sync),
) -> Shrunk {
    let initial = settled(config).into_values();
    let round = |found: &Found| {
        Shrinker::new(config, initial.clone(), watch, tries_max)
            .until(is_stopped)
            .shrink(found)
    };
    let mut shrunk = round(found);
    loop {
        let found = &shrunk.found;
        let mut candidates = (0..found.decisions.len()).filter_map(|step| in_order(&found.decisions, step));
        match candidates.find_map(|decisions| replay(config, (&initial, watch), &decisions, found)) {
            Some(simpler) => shrunk = round(&simpler),
            None => return shrunk,
        }
    }
}

/// Like [`shrink_until`], but each smaller trace must also meet a condition.
pub fn shrink_keeping(
    config: &Config,
    watch: &Watch,
    found: &Found,
    tries_max: u64,
    is_stopped: &(dyn Fn() -> bool + Sync),
    condition: &dyn Fn(&Found) -> bool,
) -> Shrunk {
    let shrinker = Shrinker::new(config, settled(config).into_values(), watch, tries_max).until(is_stopped);
    checker::shrink::shrink(&Keeping { shrinker, condition }, found, tries_max)
}

struct Keeping<'k> {
    shrinker: Shrinker<'k>,
    condition: &'k dyn Fn(&Found) -> bool,
}

impl Experiment for Keeping<'_> {
    type Input = Decision<Kafka>;
    type Failing = Found;

    fn inputs(run: &Found) -> &[Decision<Kafka>] {
        &run.decisions
    }

    fn attempt(&self, decisions: &[Decision<Kafka>], wanted: &Found) -> Option<Found> {
        self.shrinker.attempt(decisions, wanted).filter(self.condition)
    }

    fn is_fault(decision: &Decision<Kafka>) -> bool {
        Shrinker::is_fault(decision)
    }

    fn undoes(fault: &Decision<Kafka>, later: &Decision<Kafka>) -> bool {
        Shrinker::undoes(fault, later)
    }

    fn plainer(decision: &Decision<Kafka>) -> Option<Decision<Kafka>> {
        Shrinker::plainer(decision)
    }
}

/// If this step makes a request overdue, returns the decisions without it. The request then arrives on its connection.
fn in_order(decisions: &[Decision<Kafka>], step: usize) -> Option<Vec<Decision<Kafka>>> {
    let Action::Environment(Event::Late(from, to, lane)) = decisions[step].action else {
        return None;
    };
    let (queue, mut others) = (Slot::Queue(from, to, lane), decisions.to_vec());
    others.remove(step);
    let mut later = others[step..].iter_mut();
    later
        .find(|decision| decision.action == Action::DeliverOverdue(queue))?
        .action = Action::Deliver(queue);
    Some(others)
}

/// Returns the steps up to the first violation of safety, if it is like the wanted one.
fn replay(
    config: &Config,
    (initial, watch): (&[Value], &Watch),
    decisions: &[Decision<Kafka>],
    wanted: &Found,
) -> Option<Found> {
    let mut replay = LenientReplay::new(config, initial, watch);
    let violation = decisions
        .iter()
        .find_map(|decision| replay.apply(decision).then(|| replay.violation())?)?;
    violation.is_like(&wanted.violation).then_some(Found {
        violation,
        decisions: replay.applied,
    })
}
