//! Shrinks traces: finds a smaller trace that violates the same property about the same kind of object.

use models::config::Config;
use models::state::slots::Value;
use models::terms::actions::Event;
use models::{Kafka, World};
use sim_core::trace::Decision;
use sim_core::{Action, Recorded, Scratch};

use crate::explore::Found;
use crate::quiescence::{Alone, Ending, Order, is_at_rest, let_alone};
use crate::watch::{Violation, Watch};

/// One pass over a trace.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Pass {
    /// Kind of decisions that it tried to remove.
    pub what: &'static str,
    /// Number of decisions before the pass.
    pub before: usize,
    /// Number of decisions after the pass.
    pub after: usize,
}

/// A shrunk trace.
#[derive(Clone, Debug)]
pub struct Shrunk {
    /// The violation and its decisions.
    pub found: Found,
    /// Result of each pass.
    pub passes: Vec<Pass>,
    /// Number of replayed candidates.
    pub tries: u64,
    /// Whether the trace is 1-minimal.
    pub minimal: Minimal,
}

/// Whether a trace is 1-minimal.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Minimal {
    /// Removing any single decision loses the violation.
    Proved,
    /// The limit for replays was reached first.
    Unknown,
}

/// Shrinks traces of one scenario.
pub struct Shrinker<'c> {
    config: &'c Config,
    initial: Vec<Value>,
    watch: &'c Watch,
    tries: u64,
    tries_max: u64,
    /// Whether the original run ends in a cycle. Only then may a smaller run end in one too.
    circles: bool,
}

impl<'c> Shrinker<'c> {
    /// Creates a shrinker for runs that start from `initial`. It gives up after `tries_max` replays.
    pub fn new(config: &'c Config, initial: Vec<Value>, watch: &'c Watch, tries_max: u64) -> Self {
        Self {
            config,
            initial,
            watch,
            tries: 0,
            tries_max,
            circles: false,
        }
    }

    /// Shrinks a trace by removing decisions and by replacing choices with the default.
    pub fn shrink(mut self, found: &Found) -> Shrunk {
        let mut best = found.clone();
        self.circles = !self.comes_to_rest(&found.decisions);
        let mut passes = Vec::new();
        let steps: [(&'static str, Attempt<'c>); 5] = [
            ("what happens after it or to no effect", Shrinker::replay_only),
            ("faults", Shrinker::drop_faults),
            ("stretches of decisions", Shrinker::drop_stretches),
            ("choices", Shrinker::zero_choices),
            ("single decisions", Shrinker::drop_singles),
        ];
        for (what, attempt) in steps {
            let before = best.decisions.len();
            attempt(&mut self, &mut best);
            passes.push(Pass {
                what,
                before,
                after: best.decisions.len(),
            });
        }
        let minimal = if self.tries < self.tries_max {
            Minimal::Proved
        } else {
            Minimal::Unknown
        };
        Shrunk {
            found: best,
            passes,
            tries: self.tries,
            minimal,
        }
    }

    /// Whether the world is quiescent after these decisions.
    fn comes_to_rest(&self, decisions: &[Decision<Kafka>]) -> bool {
        let mut world = World::new(self.config);
        world.set_values(self.initial.clone());
        let mut scratch = Scratch::default();
        for decision in decisions {
            if let Some(offer) = world.find(&decision.action) {
                world.apply(&offer, &mut Recorded::new(&decision.choices), &mut scratch);
            }
        }
        is_at_rest(&world)
    }

    /// Replays these decisions and skips those that no longer fit. Returns the remaining ones if the violation occurs.
    fn attempt(&mut self, decisions: &[Decision<Kafka>], wanted: &Violation) -> Option<Found> {
        if self.tries >= self.tries_max {
            return None;
        }
        self.tries += 1;
        let mut world = World::new(self.config);
        world.set_values(self.initial.clone());
        let mut scratch = Scratch::watching(self.watch.step_properties.clone());
        let mut kept = Vec::new();
        for decision in decisions {
            let Some(offer) = world.find(&decision.action) else {
                continue;
            };
            world.apply(&offer, &mut Recorded::new(&decision.choices), &mut scratch);
            kept.push(Decision::performed(&decision.action, &scratch));
            if let Some(violation) = self.watch.after(&world, &scratch) {
                return violation.is_like(wanted).then_some(Found {
                    violation,
                    decisions: kept,
                });
            }
        }
        self.attempt_to_rest(&mut world, kept, wanted)
    }

    /// Runs the world without new faults, then checks the wanted liveness property.
    fn attempt_to_rest(
        &self,
        world: &mut World<'_>,
        mut kept: Vec<Decision<Kafka>>,
        wanted: &Violation,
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
        if ending == Ending::Open || (ending == Ending::Circle && !self.circles) {
            return None;
        }
        let violation = self.watch.for_good(world)?;
        let found = Found {
            violation,
            decisions: kept,
        };
        if !found.violation.is_like(wanted) {
            return None;
        }
        Some(match ending {
            Ending::Circle => self.cut_before_the_circle(&start, left_alone_at, found),
            Ending::Rest | Ending::Open => found,
        })
    }

    /// Shortens a run that ends in a cycle. Keeps only the steps up to the point from which on the property fails for
    /// good. Bisection works, because the property then fails for good in all later states as well.
    fn cut_before_the_circle(&self, start: &World<'_>, left_alone_at: usize, found: Found) -> Found {
        let missing_after = |steps: usize| {
            let (mut world, mut scratch) = (start.clone(), Scratch::default());
            for decision in &found.decisions[left_alone_at..][..steps] {
                let offer = world.find(&decision.action).expect("it was possible before");
                world.apply(&offer, &mut Recorded::new(&decision.choices), &mut scratch);
            }
            let missing = self.watch.for_good(&world);
            missing.filter(|missing| missing.is_like(&found.violation))
        };
        let (mut from, mut to) = (0, found.decisions.len() - left_alone_at);
        let mut shortest = found.clone();
        while from < to {
            let half = usize::midpoint(from, to);
            match missing_after(half) {
                Some(violation) => {
                    to = half;
                    shortest.violation = violation;
                    shortest.decisions.truncate(left_alone_at + half);
                }
                None => from = half + 1,
            }
        }
        shortest
    }

    fn keep_if_smaller(&mut self, best: &mut Found, decisions: &[Decision<Kafka>]) -> bool {
        let wanted = best.violation.clone();
        match self.attempt(decisions, &wanted) {
            Some(found) if found.decisions.len() < best.decisions.len() => {
                *best = found;
                true
            }
            Some(_) | None => false,
        }
    }

    fn replay_only(&mut self, best: &mut Found) {
        let decisions = best.decisions.clone();
        self.keep_if_smaller(best, &decisions);
    }

    /// Tries to remove each fault together with the action that undoes it, last fault first.
    fn drop_faults(&mut self, best: &mut Found) {
        let mut at = best.decisions.len();
        while at > 0 {
            at = at.min(best.decisions.len()) - 1;
            if let Action::Environment(event) = best.decisions[at].action.clone() {
                let mut decisions = best.decisions.clone();
                decisions.remove(at);
                if let Some(again) = restarts(event)
                    && let Some(start) = decisions[at..].iter().position(|decision| decision.action == again)
                {
                    decisions.remove(at + start);
                }
                self.keep_if_smaller(best, &decisions);
            }
        }
    }

    /// Removes halves, quarters, eighths, ... (Zeller and Hildebrandt, "Simplifying and Isolating Failure-Inducing
    /// Input", 2002).
    fn drop_stretches(&mut self, best: &mut Found) {
        let mut width = best.decisions.len() / 2;
        while width > 1 {
            let mut from = 0;
            while from < best.decisions.len() {
                let to = (from + width).min(best.decisions.len());
                let decisions = [&best.decisions[..from], &best.decisions[to..]].concat();
                if !self.keep_if_smaller(best, &decisions) {
                    from += width;
                }
            }
            width /= 2;
        }
    }

    fn zero_choices(&mut self, best: &mut Found) {
        for at in 0..best.decisions.len() {
            let Some(decision) = best.decisions.get(at).filter(|decision| !decision.choices.is_empty()) else {
                continue;
            };
            let mut decisions = best.decisions.clone();
            decisions[at] = Decision {
                action: decision.action.clone(),
                choices: Vec::new(),
            };
            let wanted = best.violation.clone();
            if let Some(found) = self.attempt(&decisions, &wanted)
                && found.decisions.len() <= best.decisions.len()
            {
                *best = found;
            }
        }
    }

    /// Removes single decisions until none can be removed.
    fn drop_singles(&mut self, best: &mut Found) {
        let mut at = best.decisions.len();
        while at > 0 {
            at -= 1;
            let mut decisions = best.decisions.clone();
            decisions.remove(at);
            if self.keep_if_smaller(best, &decisions) {
                at = best.decisions.len();
            }
        }
    }
}

type Attempt<'c> = fn(&mut Shrinker<'c>, &mut Found);

/// Returns the action that undoes a fault.
fn restarts(event: Event) -> Option<Action<Kafka>> {
    match event {
        Event::Kill(id) | Event::Power(id) | Event::Stop(id) => Some(Action::Environment(Event::Start(id))),
        Event::Pause(id) => Some(Action::Environment(Event::Resume(id))),
        Event::Stall(id) => Some(Action::Environment(Event::Unstall(id))),
        Event::Cut(a, b) | Event::CutOneWay(a, b) => Some(Action::Environment(Event::Heal(a, b))),
        Event::Start(_) | Event::PowerAll | Event::Wipe(_) | Event::Resume(_) | Event::Unstall(_) => None,
        Event::FailDisk(_) | Event::FillDisk(_) | Event::Heal(..) | Event::Reset(..) | Event::Late(..) => None,
        Event::KillServer(down) => Some(Action::Environment(Event::StartServer(down - 1))),
        Event::KillZooKeeper(id) | Event::PowerZooKeeper(id) => Some(Action::Environment(Event::StartZooKeeper(id))),
        Event::StartZooKeeper(_) => None,
        Event::KillController(id) | Event::PowerController(id) | Event::StopController(id) => {
            Some(Action::Environment(Event::StartController(id)))
        }
        Event::PauseController(id) => Some(Action::Environment(Event::ResumeController(id))),
        Event::StartController(_) | Event::ResumeController(_) | Event::WipeController(_) => None,
        Event::Merge(_) | Event::StartServer(_) | Event::Snapshot(_) => None,
        Event::AddReplica(..) | Event::AddClient(_) | Event::AddBroker(_) => None,
    }
}
