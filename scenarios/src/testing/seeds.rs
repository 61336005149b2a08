//! Runs the seeds of one scenario as a test. Reports and saves the trace of a failing seed.

use std::fmt;
use std::ops::{ControlFlow, Range};
use std::path::{Path, PathBuf};

use checker::explore::{Found, OnViolation, Plan, SamplerKind, explore};
use checker::narrate::{Layout, ReplayedTrace, page, violated};
use checker::properties::Liveness;
use checker::shrink::{Minimal, Shrinker};
use checker::watch::Watch;
use checker::witness::Reached;
use models::Kafka;
use models::config::TimeModel;
use sim_cluster::play::{AfterViolation, Options, Until, play_and};
use sim_core::{Registered, StepProperty};
use sim_formats::build::{ClusterSetup, Refusal, build};
use sim_formats::expect::{ExpectationResult, Verdict, meets};
use sim_formats::scenario::schema::{Expectation, Scenario, Start};
use sim_formats::trace::{Run, TraceFile};
use sim_text::input::quote::quoted;

use super::{ScenarioErrors, Subject};

/// Default maximum number of steps in a run.
const STEPS_MAX: u64 = 1_000;
/// Maximum number of replays for shrinking.
const TRIES_MAX: u64 = 20_000;
/// Maximum number of steps of a trace in the test output.
const STEPS_SHOWN: usize = 16;

/// Seeds that met the expectation of the scenario.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Passed {
    /// Number of seeds that ran. An expected violation ends the test at the first seed that has it.
    pub runs: u64,
    /// Seed of the expected violation, if it occurred.
    pub seed: Option<u64>,
}

/// Seeds that did not meet the expectation.
#[derive(Clone, Debug)]
pub struct Failed {
    /// Name or path of the scenario, as given.
    pub subject: String,
    pub seeds: Range<u64>,
    /// Reason for the failure.
    pub why: FailureReason,
}

/// Reason for a failure.
#[derive(Clone, Debug)]
pub enum FailureReason {
    /// The scenario cannot be simulated.
    Unusable(ScenarioErrors),
    /// A seed violates a property.
    Violated(Box<Finding>),
    /// The expected violation did not occur.
    NotFound(String),
    /// Witnesses that the scenario names were not reached, so the green result is hollow.
    Hollow(Vec<String>),
}

/// A violation and its trace.
#[derive(Clone, Debug)]
pub struct Finding {
    /// Lowest seed with a violation.
    pub seed: u64,
    /// The trace, shrunk if possible.
    pub trace: TraceFile,
    /// Expectation of the scenario.
    pub expected: Expectation,
    /// Result of shrinking.
    pub shrinking: Shrinking,
    /// The trace in words.
    pub told: String,
    /// Path of the saved trace, or the reason why it was not saved.
    pub kept: Result<PathBuf, String>,
}

/// Result of shrinking.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Shrinking {
    /// Number of steps before shrinking, and whether the result is proved to be 1-minimal.
    From(usize, Minimal),
    /// The run of a script is kept whole.
    Whole,
}

/// Result of the seeds, before the comparison with the expectation.
struct SeedsResult {
    runs: u64,
    reached: Reached,
    first: Option<(u64, TraceFile, Option<Found>)>,
}

/// Runs these seeds. Saves the trace of a failing one in the folder `out`, which is created if it is missing.
///
/// # Errors
/// Fails if the seeds do not meet the expectation of the scenario.
pub fn try_seeds(subject: &Subject, seeds: Range<u64>, out: &Path) -> Result<Passed, Failed> {
    let failed = |why| Failed {
        subject: subject.given.clone(),
        seeds: seeds.clone(),
        why,
    };
    let scenario = match &subject.scenario {
        Ok(scenario) => scenario,
        Err(unusable) => return Err(failed(FailureReason::Unusable(unusable.clone()))),
    };
    compare_with_expectation(scenario, &seeds, out).map_err(failed)
}

fn compare_with_expectation(scenario: &Scenario, seeds: &Range<u64>, out: &Path) -> Result<Passed, FailureReason> {
    let refused = |refusal: Refusal| FailureReason::Unusable(ScenarioErrors(vec![*refusal]));
    let pace = if scenario.script.is_empty() && scenario.start == Start::Settled {
        TimeModel::Free
    } else {
        TimeModel::Clock
    };
    let built = build(scenario, Some(pace)).map_err(refused)?;
    let outcome = match pace {
        TimeModel::Free => sample_seeds(scenario, &built, seeds),
        TimeModel::Clock => play_seeds(scenario, seeds),
    };
    let outcome = outcome.map_err(refused)?;
    let property = outcome
        .first
        .as_ref()
        .and_then(|(_, trace, _)| trace.header.violated.as_ref());
    let verdict = property.map_or(Verdict::NoneFound, |violated| Verdict::Violated(&violated.property));
    let seed = outcome.first.as_ref().map(|(seed, ..)| *seed);
    match (meets(&scenario.expect, verdict), outcome.first, &scenario.expect) {
        (ExpectationResult::AsExpected, ..) => {}
        (_, Some((seed, trace, found)), _) => {
            let finding = keep(scenario, &built, seed, trace, found, out).map_err(refused)?;
            return Err(FailureReason::Violated(Box::new(finding)));
        }
        (_, None, Expectation::Violates(property)) => return Err(FailureReason::NotFound(property.clone())),
        (_, None, Expectation::Holds | Expectation::Any) => {}
    }
    let missing: Vec<String> = built
        .witnesses
        .iter()
        .filter(|name| !outcome.reached.has(name))
        .cloned()
        .collect();
    if seed.is_none() && !missing.is_empty() {
        return Err(FailureReason::Hollow(missing));
    }
    Ok(Passed {
        runs: outcome.runs,
        seed,
    })
}

fn sample_seeds(scenario: &Scenario, built: &ClusterSetup, seeds: &Range<u64>) -> Result<SeedsResult, Refusal> {
    let (properties, step_properties, liveness) = properties_to_check(scenario, built);
    let plan = Plan {
        config: &built.config,
        properties: &properties,
        step_properties: &step_properties,
        liveness: &liveness,
        sampler: SamplerKind::Swarm,
        first_seed: seeds.start,
        runs: seeds.end.saturating_sub(seeds.start),
        steps_max: usize::try_from(scenario.bounds.steps.unwrap_or(STEPS_MAX)).unwrap_or(usize::MAX),
        jobs: 1,
        on_violation: OnViolation::Stop,
        shard: (0, 1),
    };
    let tried = explore(&plan, &mut |_, _| ControlFlow::Continue(()));
    let first = match tried.first {
        Some((seed, found)) => Some((seed, record_trace(scenario, seed, &found)?, Some(found))),
        None => None,
    };
    Ok(SeedsResult {
        runs: tried.runs,
        reached: tried.thoroughness.reached,
        first,
    })
}

/// Returns the properties to check. With an expected violation, these are only its own, because others may fail
/// earlier.
fn properties_to_check(
    scenario: &Scenario,
    built: &ClusterSetup,
) -> (Vec<Registered<Kafka>>, Vec<StepProperty<Kafka>>, Vec<Liveness>) {
    let wanted = |name: &str| match &scenario.expect {
        Expectation::Violates(property) => property == name,
        Expectation::Holds | Expectation::Any => true,
    };
    let states = built.properties.iter().filter(|property| wanted(property.name));
    let steps = built.step_properties.iter().filter(|property| wanted(property.name));
    let ends = built.liveness.iter().filter(|property| wanted(property.name));
    (
        states.copied().collect(),
        steps.copied().collect(),
        ends.copied().collect(),
    )
}

fn record_trace(scenario: &Scenario, seed: u64, found: &Found) -> Result<TraceFile, Refusal> {
    let (decisions, violation) = (&found.decisions, Some(&found.violation));
    TraceFile::record(&Run {
        scenario,
        pace: TimeModel::Free,
        seed,
        decisions,
        violation,
    })
}

fn play_seeds(scenario: &Scenario, seeds: &Range<u64>) -> Result<SeedsResult, Refusal> {
    let mut outcome = SeedsResult {
        runs: 0,
        reached: Reached::default(),
        first: None,
    };
    for seed in seeds.clone() {
        let played = play_and(
            AfterViolation::Stop,
            scenario,
            &Options {
                seed,
                until: Until::Quiet,
            },
            None,
        )?;
        outcome.runs += 1;
        outcome.reached.0 |= played.reached.0;
        if played.violation.is_some() {
            outcome.first = Some((seed, played.trace()?, None));
            break;
        }
    }
    Ok(outcome)
}

/// Saves the trace at once, then shrinks it and saves the result. The trace therefore survives an interrupted test.
fn keep(
    scenario: &Scenario,
    built: &ClusterSetup,
    seed: u64,
    mut trace: TraceFile,
    found: Option<Found>,
    out: &Path,
) -> Result<Finding, Refusal> {
    let path = out.join(format!("{}-{}-{seed}.trace.ron", scenario.name, scenario.preset));
    let mut kept = save(&trace, out, &path);
    let mut shrinking = Shrinking::Whole;
    if let Some(found) = found {
        let world = built.initial();
        let (properties, step_properties, liveness) = properties_to_check(scenario, built);
        let watch = Watch::new(&world, &properties, &step_properties).ending(&liveness);
        let shrunk = Shrinker::new(&built.config, world.into_values(), &watch, TRIES_MAX).shrink(&found);
        shrinking = Shrinking::From(found.decisions.len(), shrunk.minimal);
        trace = record_trace(scenario, seed, &shrunk.found)?;
        kept = kept.and_then(|()| save(&trace, out, &path));
    }
    Ok(Finding {
        seed,
        expected: scenario.expect.clone(),
        told: trace_summary(built, &trace),
        trace,
        shrinking,
        kept: kept.map(|()| path),
    })
}

fn save(trace: &TraceFile, out: &Path, path: &Path) -> Result<(), String> {
    std::fs::create_dir_all(out).map_err(|why| format!("cannot make the folder {}: {why}", out.display()))?;
    trace
        .save(path)
        .map_err(|problem| problem.to_string().trim_end().to_owned())
}

/// Returns the first steps of a trace, one sentence each, and its end.
fn trace_summary(built: &ClusterSetup, trace: &TraceFile) -> String {
    let initial = built.initial().into_values();
    let (decisions, layout) = (trace.decisions(), Layout::default());
    let replayed =
        ReplayedTrace::of(&built.config, &initial, &decisions).expect("a trace fits right after it was recorded");
    let (last, shown) = (replayed.last(), STEPS_SHOWN.min(replayed.last()));
    let mut told = page(&replayed, 1, shown, layout);
    if last > shown + 1 {
        told += &format!("  .. {} steps ..\n", last - shown - 1);
    }
    if last > shown {
        told += &page(&replayed, last, last, layout);
    }
    if let Some(wrong) = &trace.header.violated {
        told += &violated(&wrong.property, &wrong.reason);
    }
    told
}

impl fmt::Display for Failed {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (subject, seeds) = (&self.subject, format!("{}..{}", self.seeds.start, self.seeds.end));
        match &self.why {
            FailureReason::Unusable(unusable) => write!(f, "{unusable}"),
            FailureReason::NotFound(property) => {
                writeln!(
                    f,
                    "{subject} is expected to violate {property}, and none of the seeds {seeds} does"
                )?;
                writeln!(f, "  try more of them, or a search: sim check {subject}")
            }
            FailureReason::Hollow(missing) => {
                let never = missing.join(", ");
                writeln!(f, "{subject} holds hollowly: none of the seeds {seeds} reaches {never}")?;
                writeln!(f, "  try more of them, or more faults")
            }
            FailureReason::Violated(finding) => {
                let steps = finding.trace.steps.len();
                let seed = finding.seed;
                let wrong = finding.trace.header.violated.as_ref();
                let property = wrong.map_or("nothing", |wrong| wrong.property.as_str());
                writeln!(
                    f,
                    "seed {seed} of {subject} (rules {}) violates {property}",
                    finding.trace.header.preset
                )?;
                match &finding.expected {
                    Expectation::Violates(other) => writeln!(f, "  expected  a violation of {other}")?,
                    Expectation::Holds | Expectation::Any => writeln!(f, "  expected  holds; seeds {seeds}")?,
                }
                match finding.shrinking {
                    Shrinking::Whole => writeln!(f, "  events    {steps}")?,
                    Shrinking::From(before, Minimal::Proved) => {
                        writeln!(f, "  events    {before} -> {steps}, none of which can be left out")?;
                    }
                    Shrinking::From(before, Minimal::Unknown) => {
                        writeln!(
                            f,
                            "  events    {before} -> {steps}, perhaps not the fewest: sim shrink makes it smaller"
                        )?;
                    }
                }
                write!(f, "\n{}\n", finding.told)?;
                match &finding.kept {
                    Ok(path) => {
                        writeln!(f, "  trace     {}", path.display())?;
                        writeln!(
                            f,
                            "  repeat    sim replay {} --diff",
                            quoted(&path.display().to_string())
                        )
                    }
                    Err(why) => writeln!(f, "  the trace was not kept: {why}"),
                }
            }
        }
    }
}
