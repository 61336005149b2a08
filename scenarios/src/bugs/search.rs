//! Searches a world exhaustively for one entry. If no state violates a property, also looks for endless cycles.

use std::ops::ControlFlow;

use checker::cluster::{self, at_rest, in_a_circle, interned};
use checker::reduction::{FirstSteps, Steps, Uncovered, shortened};
use models::Kafka;
use models::settle::settled;
use sim_core::trace::Decision;
use sim_formats::build::ClusterSetup;
use sim_search::engine::{BfsOptions, SearchReport, SearchVerdict};
use sim_search::interned::Graph;

use super::limits::{ProgressCallback, Reduction, TrialError, TrialLimits};

/// Maximum number of replays that shorten the trace of a search.
const TRIES_MAX: u64 = 2_000;

/// Returns the steps of a world that go first in a search.
///
/// # Errors
/// Fails if the rule does not cover this world or one of its properties.
pub fn first_steps(built: &ClusterSetup) -> Result<FirstSteps<'_>, Uncovered> {
    let states = built.properties.iter().map(|property| property.name);
    let steps = built.step_properties.iter().map(|property| property.name);
    let ends = built.liveness.iter().map(|property| property.name);
    FirstSteps::new(&built.config, states.chain(steps).chain(ends))
}

/// Searches a world within these limits. `what` is the name of this phase for the progress callback.
///
/// # Errors
/// Fails if the watcher interrupts the search, or if it cannot write to disk.
pub fn search(
    built: &ClusterSetup,
    limits: &TrialLimits,
    what: &'static str,
    on_progress: &mut ProgressCallback<'_>,
) -> Result<SearchReport<Decision<Kafka>>, TrialError> {
    let space = interned(&built.config, &built.properties, &built.step_properties);
    let space = space.resting(at_rest(&built.liveness));
    let steps = match limits.check_reduction {
        Reduction::None => None,
        Reduction::Eager | Reduction::First => Steps::new(&built.config, &built.properties).ok(),
    };
    let is_eager = steps.is_some();
    let space = match steps {
        Some(steps) => space.with_steps_at_once(Box::new(steps)),
        None => space,
    };
    let space = match first_steps(built) {
        Ok(steps) if limits.check_reduction == Reduction::First => steps.reduce(space),
        Ok(_) | Err(_) => space,
    };
    let bounds = BfsOptions {
        threads: limits.jobs,
        max_states: Some(limits.check_states),
        max_memory: Some(limits.check_memory),
        ..BfsOptions::default()
    };
    let mut flow = ControlFlow::Continue(());
    let report = cluster::search(&bounds, &space, &mut |come| {
        flow = on_progress(what, come.states as u64);
        flow
    });
    let mut report = report.map_err(TrialError::Trouble)?;
    if let (SearchVerdict::Violated { trace, .. }, true) = (&mut report.verdict, is_eager) {
        let watch = built.watch(&settled(&built.config));
        let found = shortened(&built.config, &watch, trace, TRIES_MAX);
        *trace = found
            .expect("a search replays its own trace to the violation")
            .decisions;
    }
    // Cycles are only in the whole graph.
    let space = space.without_steps_at_once();
    if flow.is_continue() && matches!(report.verdict, SearchVerdict::Holds) && !built.liveness.is_empty() {
        let most = Graph::capacity(&space, limits.check_memory);
        let graph = cluster::graph(&space, most, &mut |states| {
            flow = on_progress(what, states as u64);
            flow.is_continue()
        });
        // No quiescent state violates a liveness property, but some runs may repeat a cycle forever.
        if let Some((property, lasso)) = graph.ok().and_then(|graph| in_a_circle(&graph, &built.liveness)) {
            let trace = lasso.stem.into_iter().chain(lasso.cycle).collect();
            report.verdict = SearchVerdict::Violated { property, trace };
        }
    }
    match flow {
        ControlFlow::Continue(()) => Ok(report),
        ControlFlow::Break(()) => Err(TrialError::Interrupted),
    }
}
