//! Runs the default search, which is symbolic, and decides which calls need the explicit engine instead.

use checker::exact::{self, ExactOptions, Question};
use models::Kafka;
use sim_core::Registered;
use sim_search::engine::SearchVerdict;
use sim_search::search::Traces;

use super::monitor::Monitor;
use super::outcome::{AcceptedLoss, SearchOutcome, SymbolicExtent};
use crate::args::{Check, Reduce};
use crate::commands::Call;
use crate::exit::CallError;
use crate::process::output::grouped;
use crate::settings::{Settings, Source};

/// Whether the call asks for nothing that only a search of single states has: an order, a bound, a count, a reduction or a checkpoint.
pub fn is_selected(settings: &Settings, args: &Check) -> bool {
    let has_reduction = [Reduce::None, Reduce::Eager, Reduce::Coarse]
        .into_iter()
        .any(|how| settings.reduces(how));
    let has_bound = args.max_depth.is_some() || *settings.source("max-states") != Source::Default;
    let is_shared = args.checkpoint.is_some() || args.workers.is_some();
    !(has_reduction || has_bound || is_shared || args.search.is_some() || args.exact || args.keep_going)
}

/// Searches all states. `loss` is the property of the losses that Kafka accepts, if they are in question.
pub fn search(
    call: &mut Call<'_>,
    question: &Question<'_>,
    loss: Option<Registered<Kafka>>,
) -> Result<SearchOutcome, CallError> {
    let mut monitor = Monitor::new(&call.settings);
    let options = ExactOptions {
        threads: call.settings.jobs(),
        max_memory: Some(monitor.memory.of_symbolic_search()),
        tolerated: loss.into_iter().collect(),
        ..ExactOptions::default()
    };
    let found = exact::search(question, &options, &mut |reached| monitor.exact(reached));
    let found = found.map_err(|error| CallError::io(error.to_string()))?;
    let mut report = found.summary();
    monitor.explain(&mut report.verdict);
    if monitor.memory.is_reached() {
        call.out
            .hint("the measured memory of the process has ended the search, so its counts can differ between runs");
    }
    let mut outcome = SearchOutcome::new(report, found.values.clone(), call.settings.number("max-states"));
    outcome.unreached = found.unreached();
    let Some(symbolic) = &found.symbolic else {
        if found.is_eager {
            (outcome.traces, outcome.needs_shortening) = (Traces::AsFound, true);
            outcome.reductions.push("eager");
        }
        return Ok(outcome);
    };
    call.out.note(format_args!(
        "a diagram of {} edges, after following {}, in {:.3} s and {} MiB",
        grouped(symbolic.edges),
        grouped(symbolic.work),
        monitor.elapsed().as_secs_f64(),
        grouped(symbolic.memory >> 20)
    ));
    outcome.accepted_loss = match symbolic.tolerated.first() {
        Some((_, trace)) => AcceptedLoss::Found(trace.clone()),
        None if loss.is_some() && symbolic.verdict == SearchVerdict::Holds => AcceptedLoss::None,
        None => AcceptedLoss::Undecided,
    };
    outcome.symbolic = Some(SymbolicExtent {
        states: symbolic.states,
        nodes: symbolic.nodes,
        breadth_first_states: found.breadth_first.states,
        decided_faults: found.decided_faults(question.config),
    });
    (outcome.traces, outcome.needs_shortening) = (Traces::AsFound, true);
    Ok(outcome)
}
