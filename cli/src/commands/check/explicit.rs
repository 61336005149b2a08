//! Runs a search of single states. Breadth-first search stores fingerprints, the other orders store whole states.

use std::time::Duration;

use checker::cluster;
use checker::exact::{self, ExactOptions, Question};
use models::Kafka;
use models::state::slots::Slot;
use sim_core::Registered;
use sim_core::trace::Decision;
use sim_diagnosis::gaps::Exercise;
use sim_search::engine::{BfsOptions, SearchError, SearchReport, SearchVerdict, Stopped};
use sim_search::interned::Interned;
use sim_search::search::{OnViolation, Search, Traces};
use sim_text::input::diagnostic::{Diagnostic, Kind};

use super::checkpoint::checkpoint;
use super::monitor::Monitor;
use super::outcome::{AcceptedLoss, SearchOutcome};
use super::reductions::Reductions;
use super::state_graph;
use super::workers::processes;
use crate::args::{Check, Order};
use crate::commands::Call;
use crate::exit::CallError;
use crate::process::output::grouped;

/// Maximum states of a search that keeps whole states in memory.
const WHOLE_STATES_MAX: usize = 2_000_000;

/// Searches the scenario within the bounds of the call. `losses` are the properties of lost records that are not selected.
/// `names` has the base name of the checkpoint, and a full description of the world.
pub fn search(
    call: &mut Call<'_>,
    args: &Check,
    question: &Question<'_>,
    losses: &[Registered<Kafka>],
    names: (&str, &str),
) -> Result<SearchOutcome, CallError> {
    let order = args.search.unwrap_or(Order::Bfs);
    let mut outcome = if order == Order::Bfs {
        breadth_first(call, args, question, names)?
    } else {
        refuse_flags_of_breadth_first(args)?;
        in_order(call, args, question, order)
    };
    // A world that needs a checkpoint or several processes is too large for a second search.
    let is_alone = args.checkpoint.is_none() && args.workers.is_none();
    for loss in losses
        .iter()
        .filter(|_| is_alone && outcome.report.verdict == SearchVerdict::Holds)
    {
        outcome.accepted_loss = search_loss(call, question, *loss)?;
        if !matches!(outcome.accepted_loss, AcceptedLoss::None) {
            break;
        }
    }
    if args.process.is_none_or(|own| own == 0) {
        state_graph::search_cycles(call, question, &mut outcome);
    }
    Ok(outcome)
}

/// Searches the same world again, for a violation of `loss`. The default search does that in a fraction of the time.
fn search_loss(call: &Call<'_>, question: &Question<'_>, loss: Registered<Kafka>) -> Result<AcceptedLoss, CallError> {
    let question = Question {
        properties: &[loss],
        step_properties: &[],
        liveness: &[],
        ..*question
    };
    let mut monitor = Monitor::new(&call.settings);
    let options = ExactOptions {
        threads: call.settings.jobs(),
        max_memory: Some(monitor.memory.of_symbolic_search()),
        ..ExactOptions::default()
    };
    let report = exact::search(&question, &options, &mut |reached| monitor.exact(reached));
    Ok(match report.map_err(refusal)?.summary().verdict {
        SearchVerdict::Violated { property, trace } => AcceptedLoss::Found(property, trace),
        SearchVerdict::Holds => AcceptedLoss::None,
        SearchVerdict::Inconclusive(_) => AcceptedLoss::Undecided,
    })
}

fn refuse_flags_of_breadth_first(args: &Check) -> Result<(), CallError> {
    for (given, flag) in [
        (args.exact, "--exact"),
        (args.checkpoint.is_some(), "--checkpoint"),
        (!args.reduce.is_empty(), "--reduce"),
        (args.save_graph.is_some(), "--save-graph"),
        (args.workers.is_some(), "--workers"),
    ] {
        if given {
            return Err(CallError::usage(format!("{flag} needs --search bfs")));
        }
    }
    Ok(())
}

fn breadth_first(
    call: &mut Call<'_>,
    args: &Check,
    question: &Question<'_>,
    (name, subject): (&str, &str),
) -> Result<SearchOutcome, CallError> {
    let mut reductions = Reductions::of(&call.settings, args, question);
    let (names, note, is_eager) = (reductions.names(), reductions.note.take(), reductions.eager.is_some());
    let mut monitor = Monitor::new(&call.settings);
    let mut search = bounds(call, args, &monitor);
    let world = format!("{names:?} {subject}");
    let bounds = format!(
        "{:?} {:?} {:?} {world}",
        args.max_depth, search.max_states, search.on_violation
    );
    search.processes = processes(args, bounds)?;
    let name = match &search.processes {
        Some(processes) => format!("{name}-{}-of-{}", processes.own, processes.addresses.len()),
        None => name.to_owned(),
    };
    let (checkpoint, _lock) = checkpoint(call, args, &name, world)?.unzip();
    search.checkpoint = checkpoint;
    state_graph::save_if_asked(call, args, question)?;
    let world = reductions.world(&call.settings, question);
    let report = cluster::search(&search, &world, &mut |reached| monitor.explicit(reached));
    let mut report = report.map_err(refusal)?;
    monitor.explain(&mut report.verdict);
    finish_search(call, &search, &report, monitor.elapsed());
    Ok(SearchOutcome {
        traces: if names.is_empty() {
            Traces::Shortest
        } else {
            Traces::AsFound
        },
        needs_shortening: is_eager,
        reductions: names,
        reductions_note: note,
        exercise: exercise(question, &world),
        max_depth: args.max_depth,
        ..SearchOutcome::new(report, world.values_per_slot(), call.settings.number("max-states"))
    })
}

/// Returns the faults that a search of this world has met.
fn exercise(question: &Question<'_>, world: &Interned<'_, Kafka>) -> Exercise {
    Exercise {
        fired: exact::fired(question.config, world.values_of(Slot::Faults)),
        ..Exercise::default()
    }
}

/// Returns the bounds of a search of one process without a checkpoint.
fn bounds(call: &Call<'_>, args: &Check, monitor: &Monitor) -> BfsOptions {
    BfsOptions {
        threads: call.settings.jobs(),
        max_states: Some(call.settings.number("max-states")),
        max_depth: args.max_depth,
        max_memory: Some(monitor.memory.of_search()),
        on_violation: on_violation(args),
        exact: args.exact,
        checkpoint: None,
        processes: None,
    }
}

/// Prints the speed of the search. Then removes its checkpoint, or explains how to resume from it.
fn finish_search(call: &mut Call<'_>, search: &BfsOptions, report: &SearchReport<Decision<Kafka>>, took: Duration) {
    let millis = (took.as_millis() as u64).max(1);
    call.out.note(format_args!(
        "{} distinct states and {} transitions a second, {} bytes a state, in {}.{:03} s",
        grouped(report.states * 1000 / millis),
        grouped(report.transitions * 1000 / millis),
        report.memory / report.states.max(1),
        millis / 1000,
        millis % 1000
    ));
    let Some(kept) = &search.checkpoint else { return };
    match report.verdict {
        SearchVerdict::Inconclusive(Stopped::MaxStates | Stopped::MaxMemory | Stopped::Interrupted) => {
            if let Some(why) = &report.unsaved {
                let problem = Diagnostic::warning(Kind::Io, format!("the last checkpoint was not written: {why}"));
                call.out.problems(&[problem]);
            }
            if kept.path.exists() {
                call.out.hint(format_args!(
                    "search saved in {}: run the same command with --resume to continue it",
                    kept.path.display()
                ));
            }
        }
        // The search is complete and does not need its checkpoint.
        SearchVerdict::Holds | SearchVerdict::Violated { .. } | SearchVerdict::Inconclusive(Stopped::MaxDepth) => {
            kept.remove();
        }
    }
}

fn on_violation(args: &Check) -> OnViolation {
    if args.keep_going {
        OnViolation::CountAll
    } else {
        OnViolation::Stop
    }
}

fn refusal(trouble: SearchError) -> CallError {
    let help = match &trouble {
        SearchError::Io(..) => None,
        SearchError::Damaged(..) => Some("remove it and start again without --resume"),
        SearchError::Process(_) => Some("start all processes again; --resume continues from the last checkpoint"),
        SearchError::OtherSubject(_) => Some("scenario, preset, faults and flags must match the saved search"),
    };
    let refusal = CallError::io(trouble.to_string());
    match help {
        Some(help) => refusal.help(help),
        None => refusal,
    }
}

fn in_order(call: &Call<'_>, args: &Check, question: &Question<'_>, order: Order) -> SearchOutcome {
    let search = match order {
        Order::Bfs => Search::breadth_first(),
        Order::Dfs => Search::depth_first(),
        Order::Iterative => Search::iterative(),
    };
    let max_states = usize::try_from(call.settings.number("max-states")).unwrap_or(usize::MAX);
    let max_states = max_states.min(WHOLE_STATES_MAX);
    let search = Search {
        max_depth: args.max_depth,
        on_violation: on_violation(args),
        ..search.max_states(max_states)
    };
    let world = question.world();
    let mut monitor = Monitor::new(&call.settings);
    let mut report = cluster::check_in_order(&search, &world, &mut |reached| monitor.explicit(reached));
    monitor.explain(&mut report.verdict);
    SearchOutcome {
        traces: search.traces(),
        exercise: exercise(question, &world),
        max_depth: args.max_depth,
        ..SearchOutcome::new(report, world.values_per_slot(), max_states as u64)
    }
}
