//! Random walks through any [`System`], and shrinking of the violations that they find. They are independent of Kafka;
//! clusters are sampled by [`cluster`](crate::explore).

use std::fmt::{self, Display, Formatter};
use std::ops::{ControlFlow, Range};

use sim_core::words::counted_as;
use sim_core::{Purpose, Stream};
use sim_search::search::Trace;
use sim_search::{Findings, Steps, System};

use super::{Run, sample};

/// Seeds to try one after the other, each with a walk of its own.
///
/// Each step takes one of the possible actions with equal probability. A seed gives the same walk on every machine.
#[derive(Clone, Debug)]
pub struct Sampling {
    pub seeds: Range<u64>,
    /// Maximum number of steps in a walk.
    pub steps_max: usize,
}

/// Result of the walks.
pub struct Sampled<S: System> {
    /// Number of walks.
    pub runs: u64,
    /// Number of steps in all walks.
    pub steps: u64,
    /// Witnesses that were reached, in the system's order.
    pub reached: Vec<&'static str>,
    /// The first violation, which ends the walks.
    pub found: Option<Violating<S>>,
}

/// A walk that ends in a violation.
pub struct Violating<S: System> {
    pub seed: u64,
    pub property: &'static str,
    /// The walk.
    pub trace: Trace<S>,
}

impl Sampling {
    /// Creates walks of at most a thousand steps from these seeds.
    pub fn seeds(seeds: Range<u64>) -> Self {
        Self {
            seeds,
            steps_max: 1_000,
        }
    }

    /// Walks through `system` until a property is violated or all seeds are used.
    pub fn run<S: System>(&self, system: &S) -> Sampled<S> {
        let mut judge = Judge::new(system);
        let (mut runs, mut steps, mut found) = (0, 0, None);
        for seed in self.seeds.clone() {
            runs += 1;
            found = self.walk(&mut judge, seed, &mut steps);
            if found.is_some() {
                break;
            }
        }
        let witnesses = system.witnesses().into_iter();
        Sampled {
            runs,
            steps,
            reached: witnesses.filter(|witness| judge.reached.contains(witness)).collect(),
            found,
        }
    }

    /// Performs the walk of this seed, and adds the number of its steps to `steps`.
    fn walk<S: System>(&self, judge: &mut Judge<'_, S>, seed: u64, steps: &mut u64) -> Option<Violating<S>> {
        let mut schedule = Stream::new(seed, Purpose::Schedule);
        let start = schedule.pick(&judge.system.initial())?.clone();
        let mut walk = Walk {
            system: judge.system,
            steps: Steps::default(),
            trace: Trace::starting_in(start.clone()),
            schedule,
        };
        let of_start = judge.violated(&start, Findings::default());
        let property = of_start.or_else(|| {
            sample(&mut walk, self.steps_max, |walk, found| {
                match judge.violated(walk.trace.last(), found) {
                    Some(property) => ControlFlow::Break(property),
                    None => ControlFlow::Continue(()),
                }
            })
        });
        *steps += walk.trace.len() as u64;
        let trace = walk.trace;
        property.map(|property| Violating { seed, property, trace })
    }
}

/// One walk. Each step takes one of the possible actions with equal probability.
struct Walk<'s, S: System> {
    system: &'s S,
    steps: Steps<S>,
    trace: Trace<S>,
    schedule: Stream,
}

impl<S: System> Run for Walk<'_, S> {
    type Performed = Findings;

    fn step(&mut self) -> Option<Findings> {
        let steps = self.steps.of(self.system, self.trace.last());
        if steps.is_empty() {
            return None;
        }
        let step = steps.swap_remove(self.schedule.below(steps.len() as u64) as usize);
        self.trace.push(step.action, step.state);
        Some(step.found)
    }
}

/// Judges the states and steps of walks.
struct Judge<'s, S> {
    system: &'s S,
    reached: Vec<&'static str>,
}

impl<'s, S: System> Judge<'s, S> {
    fn new(system: &'s S) -> Self {
        let reached = Vec::new();
        Self { system, reached }
    }

    /// Returns the first property, in the system's order, that the step or the state violates.
    fn violated(&mut self, state: &S::State, mut found: Findings) -> Option<&'static str> {
        self.system.judge(state, &mut found);
        for &witness in found.witnesses() {
            if !self.reached.contains(&witness) {
                self.reached.push(witness);
            }
        }
        self.system
            .properties()
            .into_iter()
            .find(|property| found.violates(property))
    }
}

impl<S: System> Violating<S> {
    /// Returns the same violation with fewer steps. None of the remaining steps can be removed.
    ///
    /// To remove a step, the other actions are repeated in order, as far as they are still possible.
    #[must_use]
    pub fn shrink(&self, system: &S) -> Self {
        let mut best = self.clone();
        let mut width = best.trace.len().div_ceil(2);
        while width > 0 {
            let mut from = 0;
            let before = best.trace.len();
            while from < best.trace.len() {
                match best.without(system, from..(from + width).min(best.trace.len())) {
                    Some(smaller) => best = smaller,
                    None => from += width,
                }
            }
            // Repeats the pass over single steps until none can be removed.
            width = if width == 1 && best.trace.len() < before {
                1
            } else {
                width / 2
            };
        }
        best
    }

    /// Returns the walk without these steps, if it is shorter and still violates the property.
    fn without(&self, system: &S, range: Range<usize>) -> Option<Self> {
        let start = self.trace.states().next()?;
        let kept = self
            .trace
            .actions()
            .enumerate()
            .filter(|(at, _)| !range.contains(at))
            .map(|(_, action)| action);
        let (mut judge, mut steps) = (Judge::new(system), Steps::default());
        let mut trace = Trace::starting_in(start.clone());
        let mut violated = judge.violated(start, Findings::default());
        for action in kept {
            if violated.is_some() {
                break;
            }
            let steps = steps.of(system, trace.last());
            let Some(at) = steps.iter().position(|step| step.action == *action) else {
                continue;
            };
            let step = steps.swap_remove(at);
            violated = judge.violated(&step.state, step.found);
            trace.push(step.action, step.state);
        }
        let smaller = violated == Some(self.property) && trace.len() < self.trace.len();
        smaller.then_some(Self {
            seed: self.seed,
            property: self.property,
            trace,
        })
    }
}

impl<S: System> Clone for Violating<S> {
    fn clone(&self) -> Self {
        Self {
            seed: self.seed,
            property: self.property,
            trace: self.trace.clone(),
        }
    }
}

/// Prints a headline and one line per step.
impl<S: System> Display for Violating<S> {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        let steps = counted_as(self.trace.len(), "step", "steps");
        write!(
            f,
            "seed {} violates {} in {steps}\n{}",
            self.seed, self.property, self.trace
        )
    }
}

/// Prints the number of walks and steps, and the violation if there is one.
impl<S: System> Display for Sampled<S> {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        let (runs, steps) = (
            counted_as(self.runs, "run", "runs"),
            counted_as(self.steps, "step", "steps"),
        );
        writeln!(f, "sampled    {runs}, {steps}")?;
        match &self.found {
            Some(found) => write!(f, "{found}"),
            None => writeln!(f, "no violation seen: that is no proof, other runs exist"),
        }
    }
}
