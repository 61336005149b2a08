//! Prepares and runs the search. Breadth-first search stores fingerprints, the other orders store whole states.

use std::fs::File;
use std::path::{Path, PathBuf};
use std::time::Duration;
use std::{fs, io};

use checker::cluster::{self, answers_a_fetch, at_rest, interned};
use models::Kafka;
use models::state::slots::Slot;
use sim_core::trace::Decision;
use sim_formats::build::ClusterSetup;
use sim_search::engine::{BfsOptions, Checkpointing, SearchError, SearchReport, SearchVerdict, Stopped};
use sim_search::search::{OnViolation, Progress as SearchProgress, Search, Traces};
use sim_text::input::diagnostic::{Diagnostic, Kind};

pub use super::state_graph::LivenessCheck;
use crate::args::{Check, Order};
use crate::commands::Call;
use crate::commands::check::reductions::{EAGER, Reductions};
use crate::commands::check::state_graph;
use crate::commands::check::workers::processes;
use crate::exit::CallError;
use crate::interrupt;
use crate::output::grouped;
use crate::progress::Progress;

/// Maximum states of a search that keeps whole states in memory.
const WHOLE_STATES_MAX: usize = 2_000_000;
/// Interval between two checkpoints.
const BETWEEN_CHECKPOINTS: Duration = Duration::from_secs(60);

/// The result of a search in any order.
pub struct SearchOutcome {
    pub report: SearchReport<Decision<Kafka>>,
    /// Whether the trace of a violation is the shortest.
    pub traces: Traces,
    /// The active reductions.
    pub reductions: Vec<&'static str>,
    /// Why a selected reduction is off or limited.
    pub reductions_note: Option<String>,
    /// How liveness properties were judged.
    pub ends: LivenessCheck,
    /// Number of values of each slot, the largest first.
    pub values: Vec<(Slot, usize)>,
    pub max_depth: Option<usize>,
    pub max_states: u64,
}

impl SearchOutcome {
    /// Whether the trace of a violation contains steps that the search has taken at once.
    pub fn has_steps_at_once(&self) -> bool {
        self.reductions.contains(&EAGER) && !matches!(self.ends, LivenessCheck::Cycle(_))
    }
}

/// Searches the scenario within the bounds of the call.
pub fn search(
    call: &mut Call<'_>,
    args: &Check,
    built: &ClusterSetup,
    name: &str,
    subject: &str,
) -> Result<SearchOutcome, CallError> {
    let order = args.search.unwrap_or(Order::Bfs);
    if order == Order::Bfs {
        return breadth_first(call, args, built, name, subject);
    }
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
    if args.max_mem.is_some() {
        call.ignores(
            "--max-mem has no effect with this order of search",
            "--search bfs has this bound",
        );
    }
    Ok(in_order(call, args, built, order))
}

fn breadth_first(
    call: &mut Call<'_>,
    args: &Check,
    built: &ClusterSetup,
    name: &str,
    subject: &str,
) -> Result<SearchOutcome, CallError> {
    let reductions = Reductions::of(&call.settings, args, built);
    let names = reductions.names();
    let mut search = bounds(call, args);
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
    let space = interned(&built.config, &built.properties, &built.step_properties);
    let space = space.resting(at_rest(&built.liveness));
    let space = if reductions.coarse {
        space.with_round_trips(answers_a_fetch)
    } else {
        space
    };
    if let Some(path) = &args.save_graph {
        state_graph::save(call, &space, path)?;
    }
    let is_reduced = reductions.coarse || reductions.eager.is_some();
    let space = match reductions.eager {
        Some(steps) => space.with_steps_at_once(Box::new(steps)),
        None => space,
    };
    let space = match reductions.first {
        Some(steps) => steps.reduce(space),
        None => space,
    };
    let mut progress = Progress::new(call.settings.verbosity);
    let report = cluster::search(&search, &space, &mut |reached| {
        progress.tick(|seconds| progress_text(reached, seconds));
        interrupt::flow()
    });
    let mut report = report.map_err(refusal)?;
    finish_search(call, &search, &report, progress.elapsed());
    let values = space.values_per_slot();
    // Cycles are only in the whole graph.
    let space = space.without_steps_at_once();
    let ends = match args.process {
        Some(1..) => LivenessCheck::NotJudged,
        Some(0) | None => state_graph::check_liveness(call, built, &space, &mut report),
    };
    let is_shortest = !is_reduced && !matches!(ends, LivenessCheck::Cycle(_));
    let traces = if is_shortest { Traces::Shortest } else { Traces::AsFound };
    Ok(SearchOutcome {
        report,
        traces,
        reductions: names,
        reductions_note: reductions.note,
        ends,
        values,
        max_depth: args.max_depth,
        max_states: call.settings.number("max-states"),
    })
}

/// Returns the bounds of a search of one process without a checkpoint.
fn bounds(call: &Call<'_>, args: &Check) -> BfsOptions {
    BfsOptions {
        threads: call.settings.jobs(),
        max_states: Some(call.settings.number("max-states")),
        max_depth: args.max_depth,
        max_memory: Some(call.settings.memory()),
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

/// Returns the checkpoint of the search and its lock, if `--checkpoint` asks for one.
fn checkpoint(
    call: &mut Call<'_>,
    args: &Check,
    name: &str,
    world: String,
) -> Result<Option<(Checkpointing, Lock)>, CallError> {
    let Some(folder) = &args.checkpoint else {
        return Ok(None);
    };
    let path = PathBuf::from(folder).join(format!("{name}.checkpoint"));
    fs::create_dir_all(folder).map_err(|error| CallError::io(format!("{folder}: {error}")))?;
    let lock = Lock::of(&path)?;
    if path.exists() && !args.resume {
        let text = format!("{} contains an unfinished search", path.display());
        let refusal = CallError::usage(text);
        return Err(refusal.help("--resume continues it; remove the file to start again"));
    }
    let mut kept = Checkpointing {
        path,
        every: BETWEEN_CHECKPOINTS,
        world,
        resume: args.resume,
    };
    if kept.resume {
        resume(call, &mut kept).map_err(|error| CallError::io(format!("{}: {error}", kept.path.display())))?;
    }
    Ok(Some((kept, lock)))
}

/// Lock of a checkpoint, so that only one search uses it.
struct Lock {
    /// A separate file, because each write replaces the checkpoint.
    path: PathBuf,
    _file: File,
}

impl Lock {
    fn of(checkpoint: &Path) -> Result<Lock, CallError> {
        let path = checkpoint.with_extension("lock");
        loop {
            let mut options = File::options();
            let file = options.create(true).truncate(false).write(true).open(&path);
            let file = file.map_err(|error| CallError::io(format!("{}: {error}", path.display())))?;
            if is_locked(&file) {
                let refusal = CallError::io(format!("another search uses {}", checkpoint.display()));
                return Err(refusal.help("wait until it ends, or choose another folder with --checkpoint"));
            }
            // The previous search has removed this file after it was opened, so a new one is needed.
            if path.exists() {
                return Ok(Lock { path, _file: file });
            }
        }
    }
}

/// Tries to lock the file. Returns true if another process holds the lock. Some network file systems do not support locks.
#[cfg(unix)]
fn is_locked(file: &File) -> bool {
    use rustix::fs::{FlockOperation, flock};
    flock(file, FlockOperation::NonBlockingLockExclusive) == Err(rustix::io::Errno::WOULDBLOCK)
}

/// Only Unix has locks.
#[cfg(not(unix))]
fn is_locked(_file: &File) -> bool {
    false
}

impl Drop for Lock {
    fn drop(&mut self) {
        // A remaining lock file does no harm, because its lock is free.
        drop(fs::remove_file(&self.path));
    }
}

/// Resumes from the checkpoint. If another build wrote it, renames the checkpoint and starts a new search.
fn resume(call: &mut Call<'_>, kept: &mut Checkpointing) -> io::Result<()> {
    if kept.is_of_another_build()? {
        let old = kept.path.with_extension("checkpoint.old");
        fs::rename(&kept.path, &old)?;
        call.out.hint(format_args!(
            "the search starts again: another build of sim wrote {}, which is now {}",
            kept.path.display(),
            old.display()
        ));
        kept.resume = false;
    } else {
        call.out.note(format_args!("continuing from {}", kept.path.display()));
    }
    Ok(())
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

fn progress_text(reached: SearchProgress, seconds: u64) -> String {
    let (states, frontier) = (grouped(reached.states), grouped(reached.frontier));
    let speed = grouped(reached.states as u64 / seconds);
    format!(
        "{states} states, frontier {frontier}, depth {}, {speed} states/s, {} MiB",
        reached.depth,
        grouped(reached.memory >> 20)
    )
}

fn in_order(call: &Call<'_>, args: &Check, built: &ClusterSetup, order: Order) -> SearchOutcome {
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
    let space = interned(&built.config, &built.properties, &built.step_properties);
    let mut progress = Progress::new(call.settings.verbosity);
    let report = cluster::check_in_order(&search, &space, &mut |reached| {
        progress.tick(|seconds| progress_text(reached, seconds));
        interrupt::flow()
    });
    SearchOutcome {
        traces: search.traces(),
        report,
        reductions: Vec::new(),
        reductions_note: None,
        ends: LivenessCheck::NotJudged,
        values: space.values_per_slot(),
        max_depth: args.max_depth,
        max_states: max_states as u64,
    }
}
