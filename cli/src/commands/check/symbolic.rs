//! Runs the default search, which is symbolic, and decides which calls need the explicit engine instead.

use std::ops::ControlFlow;

use checker::exact::{self, ExactOptions, ExactProgress, ExactReport, Question};
use models::Kafka;
use sim_core::Registered;
use sim_search::engine::SearchVerdict;
use sim_search::search::Traces;
use sim_search::symbolic::FairCycles;

use super::monitor::Monitor;
use super::outcome::{AcceptedLoss, Cycles, SearchOutcome, SymbolicExtent};
use super::random_runs::{RandomRuns, Shortcut};
use crate::args::{Check, Reduce};
use crate::commands::Call;
use crate::exit::CallError;
use crate::process::output::grouped;
use crate::settings::{Settings, Source};

/// From this size on, the search for fair cycles can take long enough to announce the verdict on safety before it.
const STATES_WORTH_A_WAIT: u128 = 1_000_000;
/// The work of [`is_safe`]. It takes some seconds.
const WORK_OF_SAFETY: u64 = 30_000_000;

/// Whether the call asks for nothing that only a search of single states has: an order, a bound, a count, a reduction or a checkpoint.
pub fn is_selected(settings: &Settings, args: &Check) -> bool {
    let has_reduction = [Reduce::None, Reduce::Eager, Reduce::Coarse]
        .into_iter()
        .any(|how| settings.reduces(how));
    let has_bound = args.max_depth.is_some() || *settings.source("max-states") != Source::Default;
    let is_shared = args.checkpoint.is_some() || args.workers.is_some();
    !(has_reduction || has_bound || is_shared || args.search.is_some() || args.exact || args.keep_going)
}

/// Searches all states, and then the fair cycles. `losses` are the properties of lost records that are not selected, and `others` those
/// of other outcomes. A search that takes long asks `shortcut` for a violation.
pub fn search(
    call: &mut Call<'_>,
    question: &Question<'_>,
    losses: &[Registered<Kafka>],
    others: &[Registered<Kafka>],
    shortcut: Shortcut<'_>,
) -> Result<SearchOutcome, CallError> {
    let mut monitor = Monitor::new(&call.settings);
    let options = ExactOptions {
        threads: call.settings.jobs(),
        max_memory: Some(monitor.memory.of_symbolic_search()),
        tolerated: [losses, others].concat(),
        ..ExactOptions::default()
    };
    let mut announce = |states: u128| {
        if states >= STATES_WORTH_A_WAIT && question.property_count() > question.liveness.len() {
            let safety = format!("safety holds in all {} states", grouped(states));
            call.out.hint(format_args!("{safety}; now searching the fair cycles"));
        }
    };
    let before_cycles = (!question.liveness.is_empty()).then_some(&mut announce as &mut dyn FnMut(u128));
    let (found, cycles) = with_random_runs(question, &options, &mut monitor, before_cycles, shortcut)?;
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
    outcome.exercise.fired = exact::fired(question.config, &symbolic.decided);
    let trace_of = |loss: &Registered<Kafka>| symbolic.tolerated.iter().find(|(name, _)| *name == loss.name);
    outcome.accepted_loss = match losses.iter().find_map(trace_of) {
        Some((property, trace)) => AcceptedLoss::Found(property, trace.clone()),
        None if !losses.is_empty() && symbolic.verdict == SearchVerdict::Holds => AcceptedLoss::None,
        None => AcceptedLoss::Undecided,
    };
    let decided = others
        .iter()
        .filter(|other| symbolic.verdict == SearchVerdict::Holds || trace_of(other).is_some());
    outcome.tolerated = decided
        .map(|other| (other.name, trace_of(other).map(|(_, trace)| trace.clone())))
        .collect();
    outcome.symbolic = Some(SymbolicExtent {
        states: symbolic.states,
        nodes: symbolic.nodes,
        breadth_first_states: found.breadth_first.states,
        decided_faults: found.decided_faults(question.config),
    });
    (outcome.traces, outcome.needs_shortening) = (Traces::AsFound, true);
    let is_searched = !question.liveness.is_empty() && symbolic.verdict == SearchVerdict::Holds;
    note_cycles(&mut outcome, cycles, is_searched);
    Ok(outcome)
}

fn note_cycles(outcome: &mut SearchOutcome, cycles: FairCycles<Kafka>, is_searched: bool) {
    match cycles {
        FairCycles::None => outcome.cycles = Cycles::None,
        FairCycles::Found {
            property,
            trace,
            length,
        } => outcome.set_cycle(property, trace, length),
        FairCycles::Undecided if is_searched => outcome.cycles = Cycles::Undecided,
        FairCycles::Undecided => {}
    }
}

/// Runs the default search. A violation that a random run finds meanwhile ends it, and becomes its verdict.
fn with_random_runs(
    question: &Question<'_>,
    options: &ExactOptions,
    monitor: &mut Monitor,
    before_cycles: Option<&mut dyn FnMut(u128)>,
    shortcut: Shortcut<'_>,
) -> Result<(ExactReport, FairCycles<Kafka>), CallError> {
    let mut runs = RandomRuns::new(question, shortcut);
    let mut watch = |reached| match reached {
        ExactProgress::Symbolic(progress) if runs.keep_up_with(progress.work) => ControlFlow::Break(()),
        _ => monitor.exact(reached),
    };
    let searched = exact::search_with_cycles(question, options, &mut watch, before_cycles);
    let (mut report, cycles) = searched.map_err(|error| CallError::io(error.to_string()))?;
    if let Some((found, symbolic)) = runs.found.zip(report.symbolic.as_mut()) {
        symbolic.verdict = SearchVerdict::Violated {
            property: found.violation.property,
            trace: found.decisions,
        };
    }
    Ok((report, cycles))
}

/// Whether safety holds in all states, as far as a bounded search without liveness can tell. A violation of liveness has ended the
/// first search before that was known.
pub fn is_safe(call: &Call<'_>, question: &Question<'_>) -> bool {
    let mut monitor = Monitor::new(&call.settings);
    let options = ExactOptions {
        max_memory: Some(monitor.memory.of_symbolic_search()),
        max_work: Some(WORK_OF_SAFETY),
        ..ExactOptions::default()
    };
    let safety = Question {
        liveness: &[],
        ..*question
    };
    let mut watch = |reached| monitor.exact(ExactProgress::Symbolic(reached));
    exact::symbolic(&safety, &options, &mut watch).0.verdict == SearchVerdict::Holds
}
