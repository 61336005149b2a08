//! Shrinks traces: finds a smaller trace that violates the same property about the same kind of object.

mod passes;
mod replay;

use std::collections::BTreeMap;
use std::sync::Mutex;

use models::config::Config;
use models::state::slots::Value;
use models::terms::Event;
use models::{Kafka, World};
use sim_core::trace::Decision;
use sim_core::{Action, Recorded, Scratch};

use crate::explore::Found;
use crate::quiescence::{Alone, Ending, Order, is_at_rest, let_alone};
use crate::watch::{Violation, Watch};

pub use passes::{Experiment, Minimal, Pass, Shrunk, shrink, shrink_keeping_faults};
pub use replay::{LenientReplay, is_fault};

/// Shrinks traces of one scenario.
pub struct Shrinker<'c> {
    config: &'c Config,
    initial: Vec<Value>,
    watch: &'c Watch,
    tries_max: u64,
    /// Whether the original run ends in a cycle. Only then may a smaller run end in one too.
    circles: bool,
    is_stopped: &'c (dyn Fn() -> bool + Sync),
    /// The results of [`Watch::for_good`], by fingerprint. Each is a search, and many attempts end in the same state.
    judged: Mutex<BTreeMap<u64, Option<Violation>>>,
}

impl<'c> Shrinker<'c> {
    /// Creates a shrinker for runs that start from `initial`. It gives up after `tries_max` replays.
    pub fn new(config: &'c Config, initial: Vec<Value>, watch: &'c Watch, tries_max: u64) -> Self {
        Self {
            config,
            initial,
            watch,
            tries_max,
            circles: false,
            is_stopped: &|| false,
            judged: Mutex::default(),
        }
    }

    /// Lets an attempt end in a cycle in which a liveness property fails for good, and not only in a quiescent state.
    #[must_use]
    pub fn with_cycles(self) -> Self {
        Self { circles: true, ..self }
    }

    /// Gives up as soon as `is_stopped` returns true.
    #[must_use]
    pub fn until(self, is_stopped: &'c (dyn Fn() -> bool + Sync)) -> Self {
        Self { is_stopped, ..self }
    }

    /// Shrinks a trace by removing decisions and by replacing choices with the default.
    pub fn shrink(mut self, found: &Found) -> Shrunk {
        self.circles = !self.comes_to_rest(&found.decisions);
        let mut shrunk = shrink(&self, found, self.tries_max);
        while let Some(merged) = self.without_separate_stop(&shrunk.found) {
            let again = shrink(&self, &merged, self.tries_max.saturating_sub(shrunk.tries));
            (shrunk.found, shrunk.minimal) = (again.found, again.minimal);
            shrunk.tries += again.tries;
            if let Some(last) = shrunk.passes.last_mut() {
                last.after = shrunk.found.decisions.len();
            }
        }
        if (self.is_stopped)() {
            shrunk.minimal = Minimal::Unknown;
        }
        shrunk
    }

    /// Returns a run with one fault less, in which a fault of a disk takes the place of the stop before it. Such a fault stops its
    /// process itself.
    fn without_separate_stop(&self, found: &Found) -> Option<Found> {
        found.decisions.iter().enumerate().find_map(|(position, fault)| {
            let merged = with_stop(&fault.action)?;
            let start = restarts(merged)?;
            let earlier = &found.decisions[..position];
            let stop = earlier.iter().rposition(
                |decision| matches!(decision.action, Action::Environment(event) if restarts(event).as_ref() == Some(&start)),
            )?;
            if earlier[stop..].iter().any(|decision| decision.action == start) {
                return None;
            }

            let mut decisions = found.decisions.clone();
            decisions[stop] = decisions.remove(position);
            decisions[stop].action = Action::Environment(merged);
            self.attempt(&decisions, found)
        })
    }

    /// Whether the world is quiescent after these decisions.
    fn comes_to_rest(&self, decisions: &[Decision<Kafka>]) -> bool {
        let mut replay = LenientReplay::new(self.config, &self.initial, self.watch);
        for decision in decisions {
            replay.apply(decision);
        }
        is_at_rest(&replay.world)
    }

    /// Replays these decisions and skips those that no longer fit. Returns the remaining ones if the violation occurs.
    fn replay(&self, decisions: &[Decision<Kafka>], wanted: &Violation, limit: usize) -> Option<Found> {
        let mut replay = LenientReplay::new(self.config, &self.initial, self.watch);
        for decision in decisions {
            if replay.apply(decision)
                && let Some(violation) = replay.violation()
            {
                return violation.is_like(wanted).then_some(Found {
                    violation,
                    decisions: replay.applied,
                });
            }
        }
        self.attempt_to_rest(&mut replay.world, replay.applied, wanted, limit)
    }

    /// Runs the world without new faults, then checks the wanted liveness property.
    fn attempt_to_rest(
        &self,
        world: &mut World<'_>,
        mut kept: Vec<Decision<Kafka>>,
        wanted: &Violation,
        limit: usize,
    ) -> Option<Found> {
        if !self.watch.ends.iter().any(|property| property.name == wanted.property) {
            return None;
        }
        let mut scratch = Scratch::watching(self.watch.step_properties.clone());
        let (start, left_alone_at) = (world.clone(), kept.len());
        let ending = let_alone(world, &mut scratch, Order::Canonical, |world, scratch, action| {
            kept.push(Decision::performed(action, scratch));
            match self.watch.after(world, scratch) {
                Some(_) => Alone::Ends,
                None => Alone::GoesOn,
            }
        });
        match ending {
            Ending::Rest => Some(Found {
                violation: self
                    .watch
                    .for_good(world)
                    .filter(|violation| violation.is_like(wanted))?,
                decisions: kept,
            }),
            Ending::Circle if self.circles && left_alone_at < limit => {
                kept.truncate(limit - 1);
                self.cut_before_the_circle(&start, left_alone_at, kept, wanted)
            }
            Ending::Circle | Ending::Open => None,
        }
    }

    /// Shortens a run that leads to a cycle. Keeps only the steps up to the point from which on the property fails for
    /// good, if there is one. Bisection works, because the property then fails for good in all later states as well.
    fn cut_before_the_circle(
        &self,
        start: &World<'_>,
        left_alone_at: usize,
        mut decisions: Vec<Decision<Kafka>>,
        wanted: &Violation,
    ) -> Option<Found> {
        let violation_after = |steps: usize| {
            let (mut world, mut scratch) = (start.clone(), Scratch::default());
            for decision in &decisions[left_alone_at..steps] {
                let offer = world.find(&decision.action).expect("it was possible before");
                world.apply(&offer, &mut Recorded::new(&decision.choices), &mut scratch);
            }
            let mut judged = self.judged.lock().expect("no search has panicked");
            let violation = judged
                .entry(world.fingerprint())
                .or_insert_with(|| self.watch.for_good(&world));
            violation.clone().filter(|violation| violation.is_like(wanted))
        };
        let (mut from, mut to) = (left_alone_at, decisions.len());
        let mut violation = violation_after(to)?;
        while from < to {
            let half = usize::midpoint(from, to);
            match violation_after(half) {
                Some(earlier) => (to, violation) = (half, earlier),
                None => from = half + 1,
            }
        }
        decisions.truncate(to);
        Some(Found { violation, decisions })
    }
}

impl Experiment for Shrinker<'_> {
    type Input = Decision<Kafka>;
    type Failing = Found;

    fn inputs(run: &Found) -> &[Decision<Kafka>] {
        &run.decisions
    }

    fn attempt(&self, decisions: &[Decision<Kafka>], wanted: &Found) -> Option<Found> {
        self.attempt_below(usize::MAX, decisions, wanted)
    }

    fn attempt_below(&self, limit: usize, decisions: &[Decision<Kafka>], wanted: &Found) -> Option<Found> {
        if (self.is_stopped)() {
            return None;
        }
        self.replay(decisions, &wanted.violation, limit)
    }

    fn is_fault(decision: &Decision<Kafka>) -> bool {
        is_fault(decision)
    }

    fn undoes(fault: &Decision<Kafka>, later: &Decision<Kafka>) -> bool {
        matches!(fault.action, Action::Environment(event) if restarts(event).as_ref() == Some(&later.action))
    }

    fn plainer(decision: &Decision<Kafka>) -> Option<Decision<Kafka>> {
        (!decision.choices.is_empty()).then(|| Decision {
            action: decision.action.clone(),
            choices: Vec::new(),
        })
    }
}

/// Returns the event with which a fault of a stopped process happens to a running one.
fn with_stop(action: &Action<Kafka>) -> Option<Event> {
    match *action {
        Action::Environment(event @ (Event::Wipe(_) | Event::WipeController(_))) => Some(event),
        Action::Environment(Event::Disk(id, event)) => Some(Event::KillAndDisk(id, event)),
        _ => None,
    }
}

/// Returns the action that undoes a fault.
fn restarts(event: Event) -> Option<Action<Kafka>> {
    match event {
        Event::Kill(id) | Event::Power(id) | Event::Stop(id) | Event::Wipe(id) | Event::KillAndDisk(id, _) => {
            Some(Action::Environment(Event::Start(id)))
        }
        Event::Pause(id) => Some(Action::Environment(Event::Resume(id))),
        Event::Stall(id) => Some(Action::Environment(Event::Unstall(id))),
        Event::Cut(a, b) | Event::CutOneWay(a, b) => Some(Action::Environment(Event::Heal(a, b))),
        Event::Start(_) | Event::PowerAll | Event::Resume(_) | Event::Unstall(_) => None,
        Event::FailDisk(_) | Event::FillDisk(_) | Event::Heal(..) | Event::Reset(..) | Event::Late(..) => None,
        Event::KillServer(down) => Some(Action::Environment(Event::StartServer(down - 1))),
        Event::KillZooKeeper(id) | Event::PowerZooKeeper(id) => Some(Action::Environment(Event::StartZooKeeper(id))),
        Event::StartZooKeeper(_) | Event::Disk(..) => None,
        Event::CutRack(node) => Some(Action::Environment(Event::HealRack(node))),
        Event::PowerRack(_) | Event::WipeRack(_) | Event::HealRack(_) => None,
        Event::KillController(id)
        | Event::PowerController(id)
        | Event::StopController(id)
        | Event::WipeController(id) => Some(Action::Environment(Event::StartController(id))),
        Event::PauseController(id) => Some(Action::Environment(Event::ResumeController(id))),
        Event::StartController(_) | Event::ResumeController(_) => None,
        Event::Merge(_) | Event::StartServer(_) | Event::Snapshot(_) => None,
        Event::AddReplica(..) | Event::AddClient(_) | Event::AddBroker(_) => None,
    }
}
