//! The default search of `sim check`. Only its symbolic search, which covers all states, can end with a verdict that holds.
//!
//! The symbolic search takes the runs with few faults first, and goes deep. So breadth-first searches run beside it: they find a shallow defect
//! whatever its number of faults, and its shortest trace. Work decides when each one runs, never the clock.

mod levels;

use std::ops::ControlFlow;

use models::Kafka;
use models::config::Config;
use models::state::slots::{Slot, Value};
use models::terms::faults::{Fault, Faults};
use sim_core::trace::Decision;
use sim_core::{Action, Budget, Registered, StepProperty};
use sim_search::engine::{BfsOptions, SearchError, SearchReport, SearchVerdict, Stopped};
use sim_search::interned::Interned;
use sim_search::search::Progress;
use sim_search::symbolic::limits::SymbolicProgress;
use sim_search::symbolic::source::{ModelSource, Place};
use sim_search::symbolic::{FairCycles, SymbolicOptions, SymbolicReport};

use crate::cluster::{self, at_rest, interned};
use crate::properties::Liveness;
use crate::reduction::Steps;

/// States of the breadth-first search that comes first. It takes some hundredths of a second.
const FIRST_STATES: u64 = 10_000;
/// States of the second one, which takes about a second. Each later one has four times as many, and takes steps at once.
const SECOND_STATES: u64 = 1_000_000;
/// The work of the symbolic search at which the second one runs. It takes some seconds. Each later one runs at ten times the work.
const SECOND_WORK: u64 = 30_000_000;
/// Memory of a breadth-first search for each state, with its tables of moves.
const BYTES_OF_A_STATE: u64 = 1 << 10;

/// A cluster with the properties to check.
#[derive(Clone, Copy)]
pub struct Question<'c> {
    pub config: &'c Config,
    pub properties: &'c [Registered<Kafka>],
    pub step_properties: &'c [StepProperty<Kafka>],
    /// They are checked in quiescent states. Only [`search_with_cycles`] also checks them in fair cycles.
    pub liveness: &'c [Liveness],
    /// Selects actions that never happen.
    pub is_omitted: fn(&Action<Kafka>) -> bool,
}

/// The bounds of [`search`].
#[derive(Clone, Default)]
pub struct ExactOptions {
    /// Threads of the breadth-first searches; 0 counts as 1. No result depends on it.
    pub threads: usize,
    /// Maximum estimated memory in bytes.
    pub max_memory: Option<u64>,
    /// Maximum [work](SymbolicProgress::work) of the symbolic search.
    pub max_work: Option<u64>,
    /// Maximum states of each breadth-first search.
    pub max_states: Option<u64>,
    /// Further properties. The report has a trace for each one that is violated, but the verdict ignores them.
    pub tolerated: Vec<Registered<Kafka>>,
}

/// The progress of the search that is running.
#[derive(Clone, Copy, Debug)]
pub enum ExactProgress {
    BreadthFirst(Progress),
    Symbolic(SymbolicProgress),
}

/// Receives the progress of a search. The search ends if it breaks.
pub type Watcher<'w> = dyn FnMut(ExactProgress) -> ControlFlow<()> + 'w;

/// The result of [`search`].
pub struct ExactReport {
    /// The last breadth-first search.
    pub breadth_first: SearchReport<Decision<Kafka>>,
    /// Whether that search has taken steps at once. Otherwise its trace of a violation is the shortest one.
    pub is_eager: bool,
    /// `None` if that search has given the verdict.
    pub symbolic: Option<SymbolicReport<Kafka>>,
    /// The number of distinct values of each slot, highest first.
    pub values: Vec<(Slot, usize)>,
}

impl<'c> Question<'c> {
    /// Returns the cluster as a world for any search.
    pub fn world(&self) -> Interned<'c, Kafka> {
        self.world_with(self.properties)
    }

    /// Returns the number of distinct properties.
    pub fn property_count(&self) -> usize {
        let of_states = self.properties.iter().map(|property| property.name);
        let of_steps = self.step_properties.iter().map(|property| property.name);
        of_states
            .chain(of_steps)
            .collect::<std::collections::BTreeSet<_>>()
            .len()
            + self.liveness.len()
    }

    fn world_with(&self, properties: &[Registered<Kafka>]) -> Interned<'c, Kafka> {
        let world = interned(self.config, properties, self.step_properties);
        world.resting(at_rest(self.liveness)).without_actions(self.is_omitted)
    }
}

/// Searches all states of a cluster.
///
/// # Errors
/// Fails if a breadth-first search cannot write its temporary file.
///
/// # Panics
/// If there are more than 32 properties.
pub fn search(
    question: &Question<'_>,
    options: &ExactOptions,
    watch: &mut Watcher<'_>,
) -> Result<ExactReport, SearchError> {
    search_with_cycles(question, options, watch, None).map(|(report, _)| report)
}

/// Like [`search`]. If no state or step violates a property and there is a `before_cycles`, it calls that with the number of states,
/// and then looks for fair cycles.
///
/// # Errors
/// Same as [`search`].
///
/// # Panics
/// If there are more than 32 properties.
pub fn search_with_cycles(
    question: &Question<'_>,
    options: &ExactOptions,
    watch: &mut Watcher<'_>,
    before_cycles: Option<&mut dyn FnMut(u128)>,
) -> Result<(ExactReport, FairCycles<Kafka>), SearchError> {
    let mut last = breadth_first(question, options, FIRST_STATES, 0, watch)?;
    if last.is_final() {
        return Ok((last, FairCycles::Undecided));
    }
    let (mut next_work, mut next_states) = (SECOND_WORK, SECOND_STATES);
    let mut failure = None;
    let (symbolic, values, cycles) = search_diagram(question, options, before_cycles, &mut |progress| {
        if progress.work >= next_work && last.has_more_states() {
            match breadth_first(question, options, next_states, progress.memory, watch) {
                Ok(report) => last = report,
                Err(error) => failure = Some(error),
            }
            (next_work, next_states) = (next_work * 10, next_states * 4);
        }
        if last.is_final() || failure.is_some() {
            ControlFlow::Break(())
        } else {
            watch(ExactProgress::Symbolic(progress))
        }
    });
    failure.map_or(Ok(()), Err)?;
    let last_states = match symbolic.verdict {
        SearchVerdict::Holds | SearchVerdict::Inconclusive(Stopped::Interrupted) => 0,
        SearchVerdict::Violated { .. } if next_work > SECOND_WORK => 0,
        // A shorter trace is worth a part of the time so far.
        SearchVerdict::Violated { .. } => {
            (symbolic.work / (SECOND_WORK / SECOND_STATES)).clamp(SECOND_STATES / 10, SECOND_STATES)
        }
        SearchVerdict::Inconclusive(_) => next_states,
    };
    if last_states > 0 && last.has_more_states() {
        last = breadth_first(question, options, last_states, 0, watch)?;
    }
    if !matches!(last.breadth_first.verdict, SearchVerdict::Violated { .. }) {
        (last.symbolic, last.values) = (Some(symbolic), values);
    }
    Ok((last, cycles))
}

/// Runs only the symbolic search. Also returns the number of distinct values of each slot, highest first.
///
/// # Panics
/// If there are more than 32 properties.
pub fn symbolic(
    question: &Question<'_>,
    options: &ExactOptions,
    watch: &mut dyn FnMut(SymbolicProgress) -> ControlFlow<()>,
) -> (SymbolicReport<Kafka>, Vec<(Slot, usize)>) {
    let (report, values, _) = search_diagram(question, options, None, watch);
    (report, values)
}

/// Returns the handlers of a cluster and the slots of each level, for a symbolic search with a source of its own.
pub fn symbolic_parts<'w>(
    config: &Config,
    world: &'w Interned<'_, Kafka>,
) -> (Box<dyn ModelSource<Kafka> + 'w>, Vec<Vec<Place>>) {
    (
        world.symbolic_source(),
        world.levels(|slot| levels::level(config, slot)),
    )
}

fn search_diagram(
    question: &Question<'_>,
    options: &ExactOptions,
    before_cycles: Option<&mut dyn FnMut(u128)>,
    watch: &mut dyn FnMut(SymbolicProgress) -> ControlFlow<()>,
) -> (SymbolicReport<Kafka>, Vec<(Slot, usize)>, FairCycles<Kafka>) {
    let world = question.world_with(&[question.properties, &options.tolerated].concat());
    let bounds = SymbolicOptions {
        max_memory: options.max_memory,
        max_work: options.max_work,
        tolerated: options.tolerated.iter().map(|property| property.name).collect(),
    };
    let level = |slot| levels::level(question.config, slot);
    let (report, cycles) = world.search_with_cycles(level, &bounds, watch, before_cycles);
    (report, world.values_per_slot(), cycles)
}

/// Searches about this many states breadth-first, or as many as fit. The symbolic search occupies `occupied` bytes meanwhile.
fn breadth_first(
    question: &Question<'_>,
    options: &ExactOptions,
    states: u64,
    occupied: u64,
    watch: &mut Watcher<'_>,
) -> Result<ExactReport, SearchError> {
    // In the first search, threads would cost more than they save.
    let threads = if states > FIRST_STATES {
        options.threads.max(1)
    } else {
        1
    };
    let free = options
        .max_memory
        .map_or(u64::MAX, |bytes| bytes.saturating_sub(occupied));
    let allowed = options.max_states.unwrap_or(u64::MAX).min(free / BYTES_OF_A_STATE);
    let bounds = BfsOptions {
        threads,
        max_states: Some(states.min(allowed)),
        ..BfsOptions::default()
    };
    let steps = Steps::new(question.config, question.properties)
        .ok()
        .filter(|_| states > SECOND_STATES);
    let is_eager = steps.is_some();
    let world = match steps {
        Some(steps) => question.world().with_steps_at_once(Box::new(steps)),
        None => question.world(),
    };
    let report = cluster::search(&bounds, &world, &mut |progress| {
        watch(ExactProgress::BreadthFirst(progress))
    })?;
    Ok(ExactReport {
        breadth_first: report,
        is_eager,
        symbolic: None,
        values: world.values_per_slot(),
    })
}

impl ExactReport {
    /// Returns the verdict and the states of the search that has decided. Depth and transitions are those of the breadth-first search.
    pub fn summary(&self) -> SearchReport<Decision<Kafka>> {
        let mut summary = self.breadth_first.clone();
        let Some(symbolic) = &self.symbolic else { return summary };
        summary.verdict = symbolic.verdict.clone();
        summary.states = u64::try_from(symbolic.states).unwrap_or(u64::MAX);
        summary.exact = true;
        summary.memory = symbolic.memory;
        if let SearchVerdict::Violated { property, .. } = symbolic.verdict {
            let violated = summary.properties.iter_mut().filter(|counted| counted.name == property);
            violated.take(1).for_each(|counted| counted.violating_states = 1);
        }
        summary
    }

    /// Returns the witnesses that no search has reached.
    pub fn unreached(&self) -> Vec<&'static str> {
        let is_reached = |name: &&str| self.symbolic.iter().any(|symbolic| symbolic.reached.contains(name));
        self.breadth_first
            .unreached()
            .filter(|name| !is_reached(name))
            .collect()
    }

    /// Returns the largest fault budgets within which no run violates a property, those with the most faults first.
    pub fn decided_faults(&self, config: &Config) -> Vec<Vec<(Fault, u8)>> {
        let decided = self.symbolic.iter().flat_map(|symbolic| &symbolic.decided);
        let all: Vec<Vec<(Fault, u8)>> = decided.map(|value| spent(&config.faults, value)).collect();
        let covers = |larger: &[(Fault, u8)], (fault, number): &(Fault, u8)| {
            larger.iter().any(|(kind, more)| kind == fault && more >= number)
        };
        let is_within =
            |own: &[(Fault, u8)], other: &[(Fault, u8)]| own != other && own.iter().all(|kind| covers(other, kind));
        let largest = all.iter().filter(|own| !all.iter().any(|other| is_within(own, other)));
        let mut largest: Vec<Vec<(Fault, u8)>> = largest.cloned().collect();
        largest.sort_by_key(|own| std::cmp::Reverse(own.iter().map(|(_, number)| u32::from(*number)).sum::<u32>()));
        largest
    }

    /// Whether a larger breadth-first search would see more.
    fn has_more_states(&self) -> bool {
        self.breadth_first.verdict == SearchVerdict::Inconclusive(Stopped::MaxStates)
    }

    /// Whether a breadth-first search has left nothing to do.
    fn is_final(&self) -> bool {
        let verdict = &self.breadth_first.verdict;
        matches!(
            verdict,
            SearchVerdict::Violated { .. } | SearchVerdict::Inconclusive(Stopped::Interrupted)
        )
    }
}

/// Returns the kinds of faults that were spent on the way to any of these values of the budget, one bit each.
pub fn fired<'v>(config: &Config, budgets: impl IntoIterator<Item = &'v Value>) -> u32 {
    let faults = budgets.into_iter().flat_map(|value| spent(&config.faults, value));
    faults.fold(0, |bits, (fault, _)| bits | 1 << fault as u32)
}

/// Returns the faults that have happened between two budgets.
fn spent(initial: &Faults, value: &Value) -> Vec<(Fault, u8)> {
    let Value::Faults(left) = value else {
        panic!("the slot of the budget holds {value:?}")
    };
    let of_kind = |(fault, budget)| match (budget, left.left(fault)) {
        (Budget::Left(before), Budget::Left(after)) if after < before => Some((fault, before - after)),
        _ => None,
    };
    initial.iter().filter_map(of_kind).collect()
}
