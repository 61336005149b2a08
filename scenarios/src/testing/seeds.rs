//! Runs the seeds of one scenario as a test. Reports and saves the trace of a failing seed.

use std::fmt;
use std::ops::{ControlFlow, Range};
use std::path::{Path, PathBuf};

use checker::explore::{Found, OnViolation, Plan, SamplerKind, explore};
use checker::properties::Liveness;
use checker::shrink::{Minimal, Shrinker};
use checker::watch::Watch;
use checker::witness::Reached;
use models::Kafka;
use models::config::TimeModel;
use sim_cluster::play::{AfterViolation, Options, Until, play_and};
use sim_core::{Registered, StepProperty};
use sim_diagnosis::answer::text::Line;
use sim_diagnosis::answer::{Answer, Extent, Threshold, timed};
use sim_diagnosis::case::Case;
use sim_diagnosis::judge::Judge;
use sim_diagnosis::survey::Survey;
use sim_formats::build::{ClusterSetup, Refusal, build};
use sim_formats::expect::{ExpectationResult, Verdict, meets};
use sim_formats::scenario::schema::{Expectation, Scenario, Start};
use sim_formats::trace::{Run, TraceFile};

use super::{ScenarioErrors, Subject, outcomes};
use crate::{catalogued, expected_bug};

/// Default maximum number of steps in a run.
const STEPS_MAX: u64 = 1_000;
/// Maximum number of replays for shrinking.
const TRIES_MAX: u64 = 20_000;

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
    /// A seed violates a property, or has an outcome that `fail_on` counts.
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
    /// The answer, as `sim explore` words it.
    pub told: String,
    /// Path of the saved trace, or the reason why it was not saved.
    pub kept: Result<PathBuf, String>,
}

/// Result of shrinking.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Shrinking {
    /// Number of steps before shrinking, and whether the result is proved to be 1-minimal.
    From(usize, Minimal),
    /// The run is kept as it was judged: that of a script, or the shrunk one of an outcome that `fail_on` counts.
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
    compare_with_expectation(scenario, Threshold::of(scenario, subject.fail_on), &seeds, out).map_err(failed)
}

fn compare_with_expectation(
    scenario: &Scenario,
    threshold: Option<Threshold>,
    seeds: &Range<u64>,
    out: &Path,
) -> Result<Passed, FailureReason> {
    let refused = |refusal: Refusal| FailureReason::Unusable(ScenarioErrors(vec![*refusal]));
    expected_bug(scenario).map_err(refused)?;
    let pace = if scenario.script.is_empty() && scenario.start == Start::Settled {
        TimeModel::Free
    } else {
        TimeModel::Clock
    };
    let built = build(scenario, Some(pace)).map_err(refused)?;
    if let Some(threshold) = threshold {
        return compare_with_threshold(scenario, &built, &threshold, seeds, out);
    }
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
    passed(&built, outcome.reached, outcome.runs, seed)
}

fn compare_with_threshold(
    scenario: &Scenario,
    built: &ClusterSetup,
    threshold: &Threshold,
    seeds: &Range<u64>,
    out: &Path,
) -> Result<Passed, FailureReason> {
    let refused = |refusal: Refusal| FailureReason::Unusable(ScenarioErrors(vec![*refusal]));
    let surveyed = match built.config.pace {
        TimeModel::Free => outcomes::of_samples(scenario, &plan(scenario, built, seeds), seeds, threshold),
        TimeModel::Clock => outcomes::of_plays(scenario, seeds, threshold),
    };
    let surveyed = surveyed.map_err(refused)?;
    let Some(failing) = threshold.failing(&surveyed.answer) else {
        return match (&threshold.expected, surveyed.expected_seed) {
            (Some(expected), None) => Err(FailureReason::NotFound(expected.clone())),
            (_, seed) => passed(built, surveyed.reached, surveyed.runs, seed),
        };
    };
    let seed = seeds.start + surveyed.runs - 1;
    let until = Until::Quiet;
    let trace = match &failing.case {
        Some(case) => record_trace(&case.scenario, seed, &case.found),
        None => {
            play_and(AfterViolation::GoOn, scenario, &Options { seed, until }, None).and_then(|played| played.trace())
        }
    };
    let trace = trace.map_err(refused)?;
    let path = trace_path(scenario, seed, out);
    let kept = save(&trace, out, &path).map(|()| path);
    // The test is about the outcome that fails it, even if an accepted one is worse.
    let answer = Answer::new(scenario, vec![failing.clone()], surveyed.answer.extent.clone());
    Err(FailureReason::Violated(Box::new(Finding {
        seed,
        trace,
        expected: scenario.expect.clone(),
        shrinking: Shrinking::Whole,
        told: told(answer, &kept),
        kept,
    })))
}

/// Returns the result of seeds without a failure. `seed` is that of the expected violation.
fn passed(built: &ClusterSetup, reached: Reached, runs: u64, seed: Option<u64>) -> Result<Passed, FailureReason> {
    let mut missing = built.witnesses.clone();
    missing.retain(|name| !reached.has(name));
    if seed.is_none() && !missing.is_empty() {
        return Err(FailureReason::Hollow(missing));
    }
    Ok(Passed { runs, seed })
}

fn plan<'b>(scenario: &Scenario, built: &'b ClusterSetup, seeds: &Range<u64>) -> Plan<'b> {
    Plan {
        sampler: SamplerKind::Swarm,
        first_seed: seeds.start,
        runs: seeds.end.saturating_sub(seeds.start),
        steps_max: usize::try_from(scenario.bounds.steps.unwrap_or(STEPS_MAX)).unwrap_or(usize::MAX),
        jobs: 1,
        on_violation: OnViolation::Stop,
        shard: (0, 1),
        ..built.plan()
    }
}

fn sample_seeds(scenario: &Scenario, built: &ClusterSetup, seeds: &Range<u64>) -> Result<SeedsResult, Refusal> {
    let (properties, step_properties, liveness) = properties_to_check(scenario, built);
    let plan = Plan {
        properties: &properties,
        step_properties: &step_properties,
        liveness: &liveness,
        ..plan(scenario, built, seeds)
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
    let path = trace_path(scenario, seed, out);
    let mut kept = save(&trace, out, &path);
    let mut shrinking = Shrinking::Whole;
    let outcomes = if let Some(found) = found {
        let world = built.initial();
        let (properties, step_properties, liveness) = properties_to_check(scenario, built);
        let watch = Watch::new(&world, &properties, &step_properties).ending(&liveness);
        let shrunk = Shrinker::new(&built.config, world.into_values(), &watch, TRIES_MAX).shrink(&found);
        shrinking = Shrinking::From(found.decisions.len(), shrunk.minimal);
        trace = record_trace(scenario, seed, &shrunk.found)?;
        kept = kept.and_then(|()| save(&trace, out, &path));
        let case = Case {
            scenario: scenario.clone(),
            found: shrunk.found,
        };
        let judge = Judge::of(scenario);
        let mut survey = Survey::new(judge, catalogued, seed);
        survey.add(&judge.judge_whole(&case));
        survey.answer(Extent::FirstViolation, &[]).outcomes
    } else {
        // The harm of a broken invariant comes after the end of the trace.
        let until = Until::Quiet;
        timed::outcomes(
            &play_and(AfterViolation::GoOn, scenario, &Options { seed, until }, None)?,
            catalogued,
        )
    };
    let kept = kept.map(|()| path);
    Ok(Finding {
        seed,
        expected: scenario.expect.clone(),
        told: told(Answer::new(scenario, outcomes, Extent::FirstViolation), &kept),
        trace,
        shrinking,
        kept,
    })
}

fn trace_path(scenario: &Scenario, seed: u64, out: &Path) -> PathBuf {
    out.join(format!("{}-{}-{seed}.trace.ron", scenario.name, scenario.preset))
}

fn save(trace: &TraceFile, out: &Path, path: &Path) -> Result<(), String> {
    std::fs::create_dir_all(out).map_err(|why| format!("cannot make the folder {}: {why}", out.display()))?;
    trace
        .save(path)
        .map_err(|problem| problem.to_string().trim_end().to_owned())
}

/// Words an answer that has an outcome.
fn told(mut answer: Answer, kept: &Result<PathBuf, String>) -> String {
    let first = &mut answer.outcomes[0];
    first.trace = kept.as_ref().ok().map(|path| path.display().to_string());
    if first.story.is_empty() {
        first.story.push(first.reason.clone());
    }
    let unsaved = kept.clone().err().map(|why| Line::Prose("not saved", why));
    let lines = answer.lines(catalogued, Vec::from_iter(unsaved));
    let text: String = lines.iter().map(|line| line.to_string() + "\n").collect();
    text.replace("--fail-on new", "`fail_on = new`")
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
                write!(
                    f,
                    "{}seed       {} of {subject} (seeds {seeds})",
                    finding.told, finding.seed
                )?;
                if let Some(violated) = &finding.trace.header.violated {
                    write!(f, ": VIOLATED {}", violated.property)?;
                }
                writeln!(f)?;
                if let Expectation::Violates(name) = &finding.expected {
                    writeln!(f, "expected   {name}")?;
                }
                let Shrinking::From(before, minimal) = finding.shrinking else {
                    return Ok(());
                };
                let remark = match minimal {
                    Minimal::Proved => "none of which can be left out",
                    Minimal::Unknown => "perhaps not the fewest: sim shrink makes it smaller",
                };
                writeln!(f, "events     {before} -> {}, {remark}", finding.trace.steps.len())
            }
        }
    }
}
