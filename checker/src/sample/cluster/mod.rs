//! Sampling of clusters: each seed is a run of its own. The result is the lowest seed with a violation, for any number of
//! threads.

mod aggregate;
mod run;
mod series;

use std::ops::ControlFlow;
use std::sync::Mutex;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};

use models::Kafka;
use models::config::Config;
use models::settle::settled;
use models::state::slots::Value;
use sim_core::{Registered, StepProperty};

use crate::properties::{Liveness, REGISTERED, STEP};

pub use aggregate::{Part, Run, Thoroughness, Tried};
pub use run::{Found, RunOutcome, Runner, seed_under_way};

/// The name of [`RunOutcome`] in earlier releases.
pub type Outcome = RunOutcome;
pub use series::{Series, median, series};

/// Strategy that picks the next action.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum SamplerKind {
    /// Each run draws its own fault kinds and weights.
    Swarm,
    /// All enabled actions are equally likely.
    Uniform,
    /// A virtual clock with random latencies; faults at random times.
    Timed,
    /// First a class of actions, then one of its actions, with equal chances.
    ClassUniform,
    /// Partial order sampling.
    Pos,
    /// Probabilistic concurrency testing.
    Pct,
    /// Continues from states that it reached before.
    Guided,
}

/// All samplers with their descriptions.
pub const SAMPLERS: &[(&str, SamplerKind, &str)] = &[
    (
        "swarm",
        SamplerKind::Swarm,
        "each run draws its own fault kinds and weights (default)",
    ),
    (
        "uniform",
        SamplerKind::Uniform,
        "all enabled actions are equally likely",
    ),
    (
        "timed",
        SamplerKind::Timed,
        "a virtual clock with random latencies; faults at random times",
    ),
    (
        "class-uniform",
        SamplerKind::ClassUniform,
        "all classes of actions are equally likely, and all actions of a class",
    ),
    (
        "pos",
        SamplerKind::Pos,
        "events have random priorities, drawn anew where they race; few faults, close together",
    ),
    (
        "pct",
        SamplerKind::Pct,
        "lanes and nodes have random priorities that change at a few steps; few faults, close together",
    ),
    (
        "guided",
        SamplerKind::Guided,
        "goes on, as pct does, from situations that it has reached before and seldom left",
    ),
];

/// Plan of an exploration. [`Plan::new`] fills all fields; change the ones that you need.
#[derive(Clone)]
pub struct Plan<'p> {
    /// The cluster, with its fault budget.
    pub config: &'p Config,
    /// Properties of states.
    pub properties: &'p [Registered<Kafka>],
    pub step_properties: &'p [StepProperty<Kafka>],
    /// Liveness properties. If there are any, each run ends with a phase without new faults.
    pub liveness: &'p [Liveness],
    /// Sampling strategy.
    pub sampler: SamplerKind,
    pub first_seed: u64,
    /// Number of seeds.
    pub runs: u64,
    /// Maximum number of steps in a run.
    pub steps_max: usize,
    /// Number of threads. It affects only the speed.
    pub jobs: usize,
    /// Whether to stop at the first violation.
    pub on_violation: OnViolation,
    /// Shard of the seeds: its index and the number of shards.
    pub shard: (u64, u64),
}

impl<'p> Plan<'p> {
    /// Plans 1,000 runs of up to 1,000 steps on one thread, with the default sampler and all safety properties. Stops at
    /// the first violation.
    pub fn new(config: &'p Config) -> Self {
        Self {
            config,
            properties: REGISTERED,
            step_properties: STEP,
            liveness: &[],
            sampler: SamplerKind::Swarm,
            first_seed: 0,
            runs: 1_000,
            steps_max: 1_000,
            jobs: 1,
            on_violation: OnViolation::Stop,
            shard: (0, 1),
        }
    }
}

/// Effect of a violation.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum OnViolation {
    /// Higher seeds are skipped.
    Stop,
    /// All seeds are tried.
    KeepGoing,
}

/// Progress callback. It gets the number of tried seeds and of events, and can interrupt the runs.
pub type Watching<'w> = dyn FnMut(u64, u64) -> ControlFlow<()> + Send + 'w;

/// Number of runs between two calls of the progress callback.
const WATCH_EVERY: u64 = 16;
/// The progress callback follows each run with more events.
const EVENTS_OF_LONG_RUN: u64 = 2_000;

/// Performs the run of a seed. It also gets the place of the seed in its plan.
pub type SeedRunner<'r> = Box<dyn FnMut(u64, u64) -> RunOutcome + 'r>;

/// Turns seeds into runs: a world with a sampler, or a script with a fault plan.
pub trait Source: Sync {
    /// Returns the runner of one thread. `config` is that thread's copy of the plan's configuration.
    fn runner<'r>(&'r self, config: &'r Config) -> SeedRunner<'r>;
}

/// The runs of a plan's sampler from this state.
pub struct FromState<'s>(pub &'s Plan<'s>, pub &'s [Value]);

impl Source for FromState<'_> {
    fn runner<'r>(&'r self, config: &'r Config) -> SeedRunner<'r> {
        let mut runner = Runner::starting(config, self.0, self.1);
        Box::new(move |seed, at| runner.run(seed, at))
    }
}

/// Runs all seeds of a plan, each from the settled cluster.
pub fn explore(plan: &Plan<'_>, watching: &mut Watching<'_>) -> Tried {
    explore_from(plan, settled(plan.config).values(), watching)
}

/// Runs all seeds of a plan, each from this state.
pub fn explore_from(plan: &Plan<'_>, initial: &[Value], watching: &mut Watching<'_>) -> Tried {
    Tried::of(plan, &explore_part(plan, initial, watching))
}

/// Runs the seeds of the plan's shard, each from this state. [`Part::joined`] combines several shards.
pub fn explore_part(plan: &Plan<'_>, initial: &[Value], watching: &mut Watching<'_>) -> Part {
    explore_source(plan, &FromState(plan, initial), watching)
}

/// Runs the seeds of the plan's shard with any source of runs.
pub fn explore_source(plan: &Plan<'_>, source: &dyn Source, watching: &mut Watching<'_>) -> Part {
    let (next, done) = (AtomicU64::new(0), AtomicU64::new(0));
    let (events, lowest) = (AtomicU64::new(0), AtomicU64::new(u64::MAX));
    let stop = AtomicBool::new(false);
    let outcomes = Mutex::new(Vec::new());
    let watching = Mutex::new(watching);
    std::thread::scope(|scope| {
        for _ in 0..plan.jobs.max(1) {
            scope.spawn(|| {
                let config = plan.config.clone();
                let mut run = source.runner(&config);
                loop {
                    let at = next.fetch_add(1, Ordering::Relaxed);
                    let skip = at > lowest.load(Ordering::Relaxed) && plan.on_violation == OnViolation::Stop;
                    if at >= plan.runs || skip || stop.load(Ordering::Relaxed) {
                        break;
                    }
                    if at % plan.shard.1 != plan.shard.0 {
                        continue;
                    }
                    let outcome = run(plan.first_seed.wrapping_add(at), at);
                    if outcome.found.is_some() {
                        lowest.fetch_min(at, Ordering::Relaxed);
                    }
                    let is_long = outcome.events > EVENTS_OF_LONG_RUN;
                    let events = events.fetch_add(outcome.events, Ordering::Relaxed);
                    outcomes
                        .lock()
                        .expect("no thread panics while it holds the outcomes")
                        .push((at, outcome));
                    if done.fetch_add(1, Ordering::Relaxed).is_multiple_of(WATCH_EVERY) || is_long {
                        let mut watching = watching.lock().expect("the watcher does not panic");
                        if watching(at, events).is_break() {
                            stop.store(true, Ordering::Relaxed);
                        }
                    }
                }
            });
        }
    });
    let interrupted = stop.load(Ordering::Relaxed);
    Part::of(outcomes.into_inner().expect("as above"), interrupted)
}
