//! Searches a world exhaustively for one entry. If no state violates a property, also looks for endless cycles.

use std::ops::ControlFlow;

use checker::cluster::{self, in_a_circle};
use checker::exact::{self, ExactOptions, ExactProgress};
use checker::reduction::Steps;
use models::Kafka;
use sim_core::trace::Decision;
use sim_formats::build::ClusterSetup;
use sim_search::engine::{BfsOptions, SearchError, SearchReport, SearchVerdict, Stopped};
use sim_search::interned::Graph;

use super::limits::{ProgressCallback, Reduction, TrialError, TrialLimits};
use crate::diagnosis::case::shortened;

/// Maximum number of replays that shorten the trace of a search.
const TRIES_MAX: u64 = 2_000;
/// The work of a symbolic search that takes about as long as one stored state of the explicit engine.
const WORK_OF_A_STATE: u64 = 100;

/// Receives a number of states or nodes. The search ends if it breaks.
type Watcher<'w> = dyn FnMut(u64) -> ControlFlow<()> + 'w;

/// Searches a world within these limits. `what` is the name of this phase for the progress callback. The verdict is inconclusive if the
/// graph for the cycles does not fit into memory.
///
/// # Errors
/// Fails if the watcher interrupts the search, or if it cannot write to disk.
pub fn search(
    built: &ClusterSetup,
    limits: &TrialLimits,
    what: &'static str,
    on_progress: &mut ProgressCallback<'_>,
) -> Result<SearchReport<Decision<Kafka>>, TrialError> {
    let mut is_interrupted = false;
    let mut watch = |so_far: u64| {
        let flow = on_progress(what, so_far);
        is_interrupted |= flow.is_break();
        flow
    };
    let searched = match limits.check_reduction {
        Reduction::None | Reduction::Eager => explicit(built, limits, &mut watch),
        Reduction::Symbolic => default_search(built, limits, &mut watch),
    };
    let (mut report, needs_shortening) = searched.map_err(TrialError::Trouble)?;
    match &mut report.verdict {
        SearchVerdict::Violated { property, trace } if needs_shortening => {
            let found = shortened(built, trace, TRIES_MAX);
            (*property, *trace) = (found.violation.property, found.decisions);
        }
        SearchVerdict::Holds if !built.liveness.is_empty() => {
            report.verdict = in_cycles(built, limits, report.states, &mut watch);
        }
        SearchVerdict::Holds | SearchVerdict::Violated { .. } | SearchVerdict::Inconclusive(_) => {}
    }
    if is_interrupted {
        Err(TrialError::Interrupted)
    } else {
        Ok(report)
    }
}

/// Runs the explicit engine. Also returns whether a trace has steps that its violation does not need.
fn explicit(
    built: &ClusterSetup,
    limits: &TrialLimits,
    watch: &mut Watcher<'_>,
) -> Result<(SearchReport<Decision<Kafka>>, bool), SearchError> {
    let steps = Steps::new(&built.config, &built.properties).ok();
    let steps = steps.filter(|_| limits.check_reduction == Reduction::Eager);
    let is_eager = steps.is_some();
    let world = match steps {
        Some(steps) => built.question().world().with_steps_at_once(Box::new(steps)),
        None => built.question().world(),
    };
    let bounds = BfsOptions {
        threads: limits.jobs,
        max_states: Some(limits.check_states),
        max_memory: Some(limits.check_memory),
        ..BfsOptions::default()
    };
    let report = cluster::search(&bounds, &world, &mut |reached| watch(reached.states as u64))?;
    Ok((report, is_eager))
}

/// Like [`explicit`], with the default search of `sim check`.
fn default_search(
    built: &ClusterSetup,
    limits: &TrialLimits,
    watch: &mut Watcher<'_>,
) -> Result<(SearchReport<Decision<Kafka>>, bool), SearchError> {
    let options = ExactOptions {
        threads: limits.jobs,
        max_memory: Some(limits.check_memory),
        max_work: Some(limits.check_states.saturating_mul(WORK_OF_A_STATE)),
        max_states: Some(limits.check_states),
        tolerated: Vec::new(),
    };
    let report = exact::search(&built.question(), &options, &mut |reached| match reached {
        ExactProgress::BreadthFirst(reached) => watch(reached.states as u64),
        ExactProgress::Symbolic(reached) => watch(reached.nodes),
    })?;
    Ok((report.summary(), report.symbolic.is_some() || report.is_eager))
}

/// Returns the verdict of the fair cycles of a world that has at least this many states.
fn in_cycles(
    built: &ClusterSetup,
    limits: &TrialLimits,
    states: u64,
    watch: &mut Watcher<'_>,
) -> SearchVerdict<Decision<Kafka>> {
    let world = built.question().world();
    let most = Graph::capacity(&world, limits.check_memory);
    let graph =
        (states <= most as u64).then(|| cluster::graph(&world, most, &mut |states| watch(states as u64).is_continue()));
    let Some(Ok(graph)) = graph else {
        return SearchVerdict::Inconclusive(Stopped::MaxMemory);
    };
    match in_a_circle(&graph, &built.liveness) {
        Some((property, lasso)) => SearchVerdict::Violated {
            property,
            trace: lasso.stem.into_iter().chain(lasso.cycle).collect(),
        },
        None => SearchVerdict::Holds,
    }
}
