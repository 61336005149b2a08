//! Tests one entry: whether sampling and an exhaustive search find it, and whether its scenario is clean with the
//! safeguard on.

use std::time::{Duration, Instant};

use checker::explore::{Found, OnViolation, Plan, SAMPLERS, SamplerKind, Series, median, series};
use checker::properties::applies::NotApplicable;
use models::config::TimeModel;
use models::terms::faults::Fault;
use sim_search::engine::SearchVerdict;

use super::Bug;
use super::card::Kind;
pub use super::limits::{ProgressCallback, Reduction, TrialError, TrialLimits};
use sim_formats::build::{ClusterSetup, build};
use sim_formats::scenario::schema::Scenario;

use super::search::search;
use super::small::SmallWorld;
use super::validate::control;

/// Number of series in the control runs, so that several threads can share the work.
const CONTROL_SERIES: u64 = 16;

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct SamplingResult {
    /// Number of series that found the bug.
    pub found: u64,
    /// Number of series.
    pub seeds: u64,
    /// Median number of events until a violation, with series that were given up. `None` if it is above the limit.
    pub median_events: Option<u64>,
    /// Maximum number of events in a series.
    pub events: u64,
    /// Sampling strategy.
    pub sampler: &'static str,
    /// The lowest seed that violates the property.
    pub first_seed: Option<u64>,
    /// Number of events in all series.
    pub sampled: u64,
    /// Duration. It differs from run to run.
    pub took: Duration,
}

impl SamplingResult {
    /// Returns the estimated time of the median series with the same number of threads. Returns `None` if most series
    /// were given up.
    pub fn median_time(&self) -> Option<Duration> {
        let events = self.median_events?;
        let nanos = self.took.as_nanos() * u128::from(events) / u128::from(self.sampled.max(1));
        Some(Duration::from_nanos(u64::try_from(nanos).unwrap_or(u64::MAX)))
    }
}

/// Result of an exhaustive search.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct SearchResult {
    /// Whether the property is violated.
    pub found: bool,
    /// Number of steps of the violation. It is the shortest one if the search has stored all states.
    pub shortest_steps: Option<usize>,
    /// Number of distinct states.
    pub distinct_states: u64,
    /// Number of steps from the start up to which all states were seen.
    pub complete_to: Option<usize>,
    /// Whether all states were seen.
    pub exhausted: bool,
    /// Fault budget of the search, which is a part of the scenario's budget.
    pub faults: Vec<(Fault, u8)>,
}

/// Results of the control runs.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ControlResult {
    /// Number of sampled events, with the whole fault budget.
    pub events: u64,
    /// The violated property and its seed, if there is one.
    pub violated: Option<(&'static str, u64)>,
    /// Result of the search, with the same fault budget as the search of the entry.
    pub search: SearchResult,
    /// Requested properties that have no instance in the scenario.
    pub not_applicable: Vec<NotApplicable>,
}

impl ControlResult {
    /// Whether no property is violated.
    pub fn is_clean(&self) -> bool {
        self.violated.is_none() && !self.search.found
    }
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct TrialResult {
    pub explore: SamplingResult,
    /// Result of the exhaustive search.
    pub check: SearchResult,
    /// Result of the default search of `sim check` in the same world. `None` unless the limits ask for it.
    pub first: Option<SearchResult>,
    /// Results with the safeguard on. `None` for an accepted risk without a safeguard.
    pub control: Option<ControlResult>,
}

impl TrialResult {
    /// Whether sampling or search found the bug.
    pub fn is_caught(&self) -> bool {
        self.explore.found > 0 || self.check.found || self.first.as_ref().is_some_and(|first| first.found)
    }

    /// Whether the default search has covered all states without the violation that the explicit engine found, which would be a defect.
    pub fn is_missed_by_first(&self) -> bool {
        self.check.found && self.first.as_ref().is_some_and(|first| first.exhausted)
    }

    /// Whether the control runs are clean, if there are any.
    pub fn is_clean(&self) -> bool {
        self.control.as_ref().is_none_or(ControlResult::is_clean)
    }
}

/// Tests one entry.
///
/// # Errors
/// Fails if the watcher interrupts the trial, or if a search cannot continue.
pub fn trial(
    bug: &Bug,
    limits: &TrialLimits,
    on_progress: &mut ProgressCallback<'_>,
) -> Result<TrialResult, TrialError> {
    let mutant = with_only_property(&bug.card.property, bug.scenario.clone());
    let explore = explored(bug, sampler(bug, limits), limits, on_progress)?;
    let small = SmallWorld::of(bug).map_err(TrialError::Refused)?;
    let world = small.world(&mutant);
    let (first, limits) = match limits.check_reduction {
        Reduction::None | Reduction::Eager => (None, limits),
        Reduction::Symbolic => (
            Some(run_search(world.clone(), limits, "check", on_progress)?),
            &TrialLimits {
                check_reduction: Reduction::Eager,
                ..*limits
            },
        ),
    };
    let check = run_search(world, limits, "check", on_progress)?;
    let control = match (&bug.card.kind, bug.card.safeguard.is_empty()) {
        (Kind::Accepted(_), true) => None,
        (Kind::Entry | Kind::Mutation | Kind::Accepted(_), _) => Some(run_control(bug, &small, limits, on_progress)?),
    };
    Ok(TrialResult {
        explore,
        check,
        first,
        control,
    })
}

/// Returns the scenario with only this property.
pub(super) fn with_only_property(property: &str, mut scenario: Scenario) -> Scenario {
    scenario.properties = vec![property.to_owned()];
    scenario
}

pub(super) fn cluster_setup(scenario: &Scenario) -> Result<ClusterSetup, TrialError> {
    build(scenario, Some(TimeModel::Free)).map_err(TrialError::Refused)
}

/// Returns the sampler of an entry. The card overrides the caller's choice.
pub(super) fn sampler(bug: &Bug, limits: &TrialLimits) -> SamplerKind {
    let named = |name: &str| SAMPLERS.iter().find(|(known, ..)| *known == name);
    let own = bug.card.explore.sampler.as_deref().and_then(named);
    own.map_or(limits.sampler, |(_, kind, _)| *kind)
}

fn sampler_name(sampler: SamplerKind) -> &'static str {
    let known = SAMPLERS.iter().find(|(_, kind, _)| *kind == sampler);
    known.expect("all kinds are listed").0
}

/// Returns the maximum number of steps in a run, from the card or else from the scenario, so that `sim explore` makes
/// the same runs.
fn steps(bug: &Bug, limits: &TrialLimits) -> usize {
    let card = bug.card.explore.steps.map(|steps| steps as usize);
    let scenario = bug.scenario.bounds.steps.and_then(|steps| usize::try_from(steps).ok());
    card.or(scenario).unwrap_or(limits.steps)
}

fn sample_series(
    built: &ClusterSetup,
    sampler: SamplerKind,
    (bug, limits): (&Bug, &TrialLimits),
    (count, events): (u64, u64),
    (what, on_progress): (&'static str, &mut ProgressCallback<'_>),
) -> Result<Vec<Series>, TrialError> {
    let plan = Plan {
        sampler,
        runs: 0,
        steps_max: steps(bug, limits),
        jobs: limits.jobs,
        on_violation: OnViolation::KeepGoing,
        ..built.plan()
    };
    let made = series(&plan, count, events, &mut |_, events| on_progress(what, events));
    if (made.len() as u64) < count {
        return Err(TrialError::Interrupted);
    }
    Ok(made)
}

/// Samples an entry with this sampler. Checks only the property on its card.
///
/// # Errors
/// Fails if the watcher interrupts the runs, or if the scenario cannot be simulated.
pub fn explored(
    bug: &Bug,
    sampler: SamplerKind,
    limits: &TrialLimits,
    on_progress: &mut ProgressCallback<'_>,
) -> Result<SamplingResult, TrialError> {
    let built = cluster_setup(&with_only_property(&bug.card.property, bug.scenario.clone()))?;
    let events = bug.card.explore.events.unwrap_or(limits.events);
    let begun = Instant::now();
    let made = sample_series(
        &built,
        sampler,
        (bug, limits),
        (limits.seeds, events),
        ("explore", on_progress),
    )?;
    let found = |series: &Series| series.found.as_ref().map(|(seed, _)| *seed);
    Ok(SamplingResult {
        found: made.iter().filter(|series| series.found.is_some()).count() as u64,
        seeds: limits.seeds,
        median_events: median(&made),
        events,
        sampler: sampler_name(sampler),
        first_seed: made.iter().find_map(found),
        sampled: made.iter().map(|series| series.events).sum(),
        took: begun.elapsed(),
    })
}

pub(super) fn run_search(
    scenario: Scenario,
    limits: &TrialLimits,
    what: &'static str,
    on_progress: &mut ProgressCallback<'_>,
) -> Result<SearchResult, TrialError> {
    let report = search(&cluster_setup(&scenario)?, limits, what, on_progress)?;
    let steps = match &report.verdict {
        SearchVerdict::Violated { trace, .. } => Some(trace.len()),
        SearchVerdict::Holds | SearchVerdict::Inconclusive(_) => None,
    };
    Ok(SearchResult {
        found: steps.is_some(),
        shortest_steps: steps,
        distinct_states: report.states,
        complete_to: report.complete_to,
        exhausted: matches!(report.verdict, SearchVerdict::Holds),
        faults: scenario.faults.listed().collect(),
    })
}

/// Runs the scenario with its safeguard on, and checks all its properties.
fn run_control(
    bug: &Bug,
    small: &SmallWorld,
    limits: &TrialLimits,
    on_progress: &mut ProgressCallback<'_>,
) -> Result<ControlResult, TrialError> {
    let scenario = control(bug);
    let whole = cluster_setup(&scenario)?;
    let events = limits.control_events.div_ceil(CONTROL_SERIES);
    let sampler = sampler(bug, limits);
    let made = sample_series(
        &whole,
        sampler,
        (bug, limits),
        (CONTROL_SERIES, events),
        ("control", on_progress),
    )?;
    let violated = |series: &Series| {
        let (seed, Found { violation, .. }) = series.found.as_ref()?;
        Some((violation.property, *seed))
    };
    let scenario = small.world(&scenario);
    Ok(ControlResult {
        events: made.iter().map(|series| series.events).sum(),
        violated: made.iter().find_map(violated),
        search: run_search(scenario, limits, "control", on_progress)?,
        not_applicable: whole.not_applicable,
    })
}
