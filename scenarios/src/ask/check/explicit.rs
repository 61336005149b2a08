//! Runs a search of single states. Breadth-first search stores fingerprints, the other orders store whole states.

use checker::cluster::{self, in_a_circle};
use checker::exact::{self, ExactProgress, Question as Cluster};
use models::Kafka;
use models::state::slots::Slot;
use sim_core::Registered;
use sim_formats::build::Refusal;
use sim_search::engine::{BfsOptions, SearchVerdict};
use sim_search::interned::{Graph, Interned};
use sim_search::search::{OnViolation, Order, Search as InOrder, Traces};

use super::monitor::{Monitor, refusal};
use super::{AcceptedLoss, Cycles, Reductions, SearchOutcome, symbolic};
use crate::ask::Question;
use crate::ask::host::Progress;
use crate::ask::search::Search;
use crate::diagnosis::gaps::Exercise;

/// Maximum states of a search that keeps whole states in memory.
const WHOLE_STATES_MAX: u64 = 2_000_000;

/// Searches within the bounds of the question. `losses` are the properties of lost records that are not selected.
pub(super) fn search(
    search: &Search<'_>,
    order: Order,
    losses: &[Registered<Kafka>],
) -> Result<SearchOutcome, Refusal> {
    let options = &search.question.exhaustive;
    let cluster = &options.cluster(search.built);
    let mut outcome = if order == Order::BreadthFirst {
        breadth_first(search)?
    } else {
        in_order(search, cluster, order)
    };
    if outcome.report.verdict != SearchVerdict::Holds {
        return Ok(outcome);
    }
    for loss in if options.is_shared() { &[] } else { losses } {
        outcome.accepted_loss = search_loss(search, cluster, *loss)?;
        if !matches!(outcome.accepted_loss, AcceptedLoss::None) {
            break;
        }
    }
    if !cluster.liveness.is_empty() {
        search_cycles(search, cluster, &mut outcome);
    }
    Ok(outcome)
}

/// Searches the same world again, for a violation of `loss`. The default search does that in a fraction of the time.
fn search_loss(search: &Search<'_>, cluster: &Cluster<'_>, loss: Registered<Kafka>) -> Result<AcceptedLoss, Refusal> {
    let cluster = Cluster {
        properties: &[loss],
        step_properties: &[],
        liveness: &[],
        ..*cluster
    };
    let mut monitor = Monitor::begin(search.host);
    let options = symbolic::options(search.question);
    let report = exact::search(&cluster, &options, &mut |reached| {
        monitor.tick(Progress::States(reached))
    });
    Ok(match report.map_err(refusal)?.summary().verdict {
        SearchVerdict::Violated { property, trace } => AcceptedLoss::Found(property, trace),
        SearchVerdict::Holds => AcceptedLoss::None,
        SearchVerdict::Inconclusive(_) => AcceptedLoss::Undecided,
    })
}

pub(super) fn breadth_first(search: &Search<'_>) -> Result<SearchOutcome, Refusal> {
    let (question, options) = (search.question, &search.question.exhaustive);
    let cluster = &options.cluster(search.built);
    let mut reductions = Reductions::of(question, cluster);
    let (names, note, is_eager) = (reductions.names(), reductions.note.take(), reductions.eager.is_some());
    let bounds = BfsOptions {
        threads: question.jobs,
        on_violation: on_violation(question),
        ..options.bounds.clone()
    };
    let world = reductions.world(options, cluster);
    let mut monitor = Monitor::begin(search.host);
    let mut watch = |reached| monitor.tick(Progress::States(ExactProgress::BreadthFirst(reached)));
    let mut report = cluster::search(&bounds, &world, &mut watch).map_err(refusal)?;
    monitor.explain(&mut report.verdict);
    let _ = monitor.tick(Progress::BreadthFirstEnded(&report));
    Ok(SearchOutcome {
        traces: if names.is_empty() {
            Traces::Shortest
        } else {
            Traces::AsFound
        },
        needs_shortening: is_eager,
        reductions: names,
        reductions_note: note,
        exercise: exercise(cluster, &world),
        ..SearchOutcome::new(report, world.values_per_slot(), bounds.max_states)
    })
}

fn in_order(search: &Search<'_>, cluster: &Cluster<'_>, order: Order) -> SearchOutcome {
    let bounds = &search.question.exhaustive.bounds;
    let max_states = WHOLE_STATES_MAX.min(bounds.max_states.unwrap_or(u64::MAX));
    let in_order = InOrder {
        order,
        max_depth: bounds.max_depth,
        on_violation: on_violation(search.question),
        ..InOrder::breadth_first().max_states(max_states as usize)
    };
    let world = cluster.world();
    let mut monitor = Monitor::begin(search.host);
    let mut watch = |reached| monitor.tick(Progress::States(ExactProgress::BreadthFirst(reached)));
    let mut report = cluster::check_in_order(&in_order, &world, &mut watch);
    monitor.explain(&mut report.verdict);
    SearchOutcome {
        traces: in_order.traces(),
        exercise: exercise(cluster, &world),
        ..SearchOutcome::new(report, world.values_per_slot(), Some(max_states))
    }
}

/// Judges the liveness properties in the fair cycles, which needs the whole graph of states.
fn search_cycles(search: &Search<'_>, cluster: &Cluster<'_>, outcome: &mut SearchOutcome) {
    outcome.cycles = Cycles::Undecided;
    let options = &search.question.exhaustive;
    let world = options.world_with_all_cycles(cluster);
    let most = Graph::capacity(&world, options.bounds.max_memory.unwrap_or(options.bytes_max));
    if outcome.report.states > most as u64 {
        return;
    }
    let mut monitor = Monitor::begin(search.host);
    let Ok(graph) = cluster::graph(&world, most, &mut |states| {
        monitor.tick(Progress::Graph(states)).is_continue()
    }) else {
        return;
    };
    outcome.cycles = Cycles::None;
    if let Some((property, lasso)) = in_a_circle(&graph, cluster.liveness) {
        let length = lasso.cycle.len();
        outcome.set_cycle(property, lasso.stem.into_iter().chain(lasso.cycle).collect(), length);
    }
}

/// Returns the faults that a search of this world has met.
fn exercise(cluster: &Cluster<'_>, world: &Interned<'_, Kafka>) -> Exercise {
    Exercise {
        fired: exact::fired(cluster.config, world.values_of(Slot::Faults)),
        ..Exercise::default()
    }
}

fn on_violation(question: &Question) -> OnViolation {
    if question.keeps_going {
        OnViolation::CountAll
    } else {
        OnViolation::Stop
    }
}
