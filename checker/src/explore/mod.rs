//! Sampling of clusters: each seed is a run of its own. The result is the lowest seed with a violation, for any number of
//! threads.

mod aggregate;
mod plan;
mod run;
mod series;
mod source;

use std::sync::Mutex;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};

use models::state::slots::Value;
use models::world::settle::settled;

pub use crate::sample::strategy::kind::{SAMPLERS, SamplerKind};
pub use aggregate::{Coverage, Part, Run, Tried};
pub use plan::{OnViolation, Plan, Watching};
pub use run::{Found, RunOutcome, Runner, seed_under_way};
pub use series::{Series, median, series};
pub use source::{FromState, SeedRunner, Source};

/// Number of runs between two calls of the progress callback.
const WATCH_EVERY: u64 = 16;
/// The progress callback follows each run with more events.
const EVENTS_OF_LONG_RUN: u64 = 2_000;

/// Runs all seeds of a plan, each from the settled cluster.
pub fn explore(plan: &Plan<'_>, watching: &mut Watching<'_>) -> Tried {
    explore_from(plan, settled(plan.config).values(), watching)
}

/// Runs all seeds of a plan, each from this state.
pub fn explore_from(plan: &Plan<'_>, initial: &[Value], watching: &mut Watching<'_>) -> Tried {
    Tried::of(plan, &explore_part(plan, initial, watching))
}

/// Runs the seeds of the plan's shard, each from this state. [`Part::joined`] combines several shards.
fn explore_part(plan: &Plan<'_>, initial: &[Value], watching: &mut Watching<'_>) -> Part {
    explore_source(plan, &FromState(plan, initial), watching)
}

/// Runs the seeds of the plan's shard with any source of runs.
pub fn explore_source(plan: &Plan<'_>, source: &dyn Source, watching: &mut Watching<'_>) -> Part {
    let (next, done) = (AtomicU64::new(0), AtomicU64::new(0));
    let (events, lowest) = (AtomicU64::new(0), AtomicU64::new(u64::MAX));
    let stop = AtomicBool::new(false);
    let outcomes = Mutex::new(Vec::new());
    let watching = Mutex::new(watching);
    let run_seeds = || {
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
    };
    // One job needs no thread, which WebAssembly lacks.
    std::thread::scope(|scope| {
        for _ in 1..plan.jobs {
            scope.spawn(run_seeds);
        }
        run_seeds();
    });
    let interrupted = stop.load(Ordering::Relaxed);
    Part::of(outcomes.into_inner().expect("as above"), interrupted)
}
