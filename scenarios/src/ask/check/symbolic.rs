//! Runs the default search, which is symbolic.

use std::ops::ControlFlow;

use checker::exact::{self, ExactOptions, ExactProgress, ExactReport, Question as Cluster};
use models::Kafka;
use sim_core::Registered;
use sim_formats::build::Refusal;
use sim_search::engine::SearchVerdict;
use sim_search::search::Traces;
use sim_search::symbolic::FairCycles;

use super::monitor::{Monitor, refusal};
use super::random_runs::{RandomRuns, Shortcut};
use super::{AcceptedLoss, Cycles, SearchOutcome, SymbolicExtent};
use crate::ask::Question;
use crate::ask::host::Progress;
use crate::ask::search::Search;

/// The work of [`is_safe`]. It takes some seconds.
const WORK_OF_SAFETY: u64 = 30_000_000;

pub(super) fn options(question: &Question) -> ExactOptions {
    ExactOptions {
        threads: question.jobs,
        max_memory: Some(question.exhaustive.bytes_max),
        ..ExactOptions::default()
    }
}

/// Searches all states, and then the fair cycles. `losses` are the properties of lost records that are not selected, and `others` those
/// of other outcomes. A search that takes long asks `shortcut` for a violation.
pub(super) fn search(
    search: &Search<'_>,
    cluster: &Cluster<'_>,
    losses: &[Registered<Kafka>],
    others: &[Registered<Kafka>],
    work_max: Option<u64>,
    shortcut: Shortcut<'_>,
) -> Result<SearchOutcome, Refusal> {
    let mut monitor = Monitor::begin(search.host);
    let options = ExactOptions {
        tolerated: [losses, others].concat(),
        max_work: work_max,
        ..options(search.question)
    };
    let mut announce = |states: u128| {
        if cluster.property_count() > cluster.liveness.len() {
            let _ = search.host.progress(Progress::SafetyHolds(states));
        }
    };
    let before_cycles = (!cluster.liveness.is_empty()).then_some(&mut announce as &mut dyn FnMut(u128));
    let (found, cycles) = with_random_runs(cluster, &options, &mut monitor, before_cycles, shortcut)?;
    let mut report = found.summary();
    monitor.explain(&mut report.verdict);
    let mut outcome = SearchOutcome::new(
        report,
        found.values.clone(),
        search.question.exhaustive.bounds.max_states,
    );
    outcome.unreached = found.unreached();
    let Some(symbolic) = &found.symbolic else {
        if found.is_eager {
            (outcome.traces, outcome.needs_shortening) = (Traces::AsFound, true);
            outcome.reductions.push("eager");
        }
        return Ok(outcome);
    };
    let _ = monitor.tick(Progress::SymbolicEnded(symbolic));
    outcome.exercise.fired = exact::fired(cluster.config, &symbolic.decided);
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
        decided_faults: found.decided_faults(cluster.config),
    });
    (outcome.traces, outcome.needs_shortening) = (Traces::AsFound, true);
    let is_searched = !cluster.liveness.is_empty() && symbolic.verdict == SearchVerdict::Holds;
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
    cluster: &Cluster<'_>,
    options: &ExactOptions,
    monitor: &mut Monitor<'_>,
    before_cycles: Option<&mut dyn FnMut(u128)>,
    shortcut: Shortcut<'_>,
) -> Result<(ExactReport, FairCycles<Kafka>), Refusal> {
    let mut runs = RandomRuns::new(cluster, shortcut);
    let mut watch = |reached| match reached {
        ExactProgress::Symbolic(progress) if runs.keep_up_with(progress.work) => ControlFlow::Break(()),
        _ => monitor.tick(Progress::States(reached)),
    };
    let searched = exact::search_with_cycles(cluster, options, &mut watch, before_cycles);
    let (mut report, cycles) = searched.map_err(refusal)?;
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
pub(super) fn is_safe(search: &Search<'_>, cluster: &Cluster<'_>) -> bool {
    let mut monitor = Monitor::begin(search.host);
    let options = ExactOptions {
        max_work: Some(WORK_OF_SAFETY),
        ..options(search.question)
    };
    let safety = Cluster {
        liveness: &[],
        ..*cluster
    };
    let mut watch = |reached| monitor.tick(Progress::States(ExactProgress::Symbolic(reached)));
    exact::symbolic(&safety, &options, &mut watch).0.verdict == SearchVerdict::Holds
}
