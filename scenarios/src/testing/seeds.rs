//! Runs the seeds of one scenario as a test. Reports and saves the trace of a failing seed.

use std::fmt;
use std::ops::Range;
use std::path::{Path, PathBuf};

use checker::shrink::Minimal;
use checker::witness::Reached;
use models::config::TimeModel;
use sim_cluster::AfterViolation;
use sim_cluster::play::{Options, Until, play_and};
use sim_formats::build::{Refusal, build};
use sim_formats::scenario::schema::{Expectation, FailOn, Scenario, Start};
use sim_formats::trace::{Run, TraceFile};

use super::{ScenarioErrors, Subject};
use crate::ask::question::Repeats;
use crate::ask::{self, Question};
use crate::ask::{Explored, Strategy, ViolatingRun};
use crate::diagnosis::answer::text::Line;
use crate::diagnosis::answer::{Answer, Claim, Exit, Expected, Extent, Outcome, timed};
use crate::diagnosis::case::{Case, checking};
use crate::diagnosis::catalogue::expected_bug;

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
}

/// Result of shrinking.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Shrinking {
    /// Number of steps before shrinking, and whether the result is proved to be 1-minimal.
    From(usize, Minimal),
    /// The run is kept as it was judged: that of a script, or the shrunk one of an outcome that `fail_on` counts.
    Whole,
}

/// The result of the seeds.
enum Tested {
    /// None has failed. They have reached these witnesses.
    Passed(Passed, Reached),
    Failed(Box<Finding>),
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
    let expected = Expected::of(scenario, subject.fail_on, None);
    let awaited = match (&expected.threshold, &expected.claim) {
        (Some(threshold), _) => threshold.expected.as_ref(),
        (None, Claim::Violates(property)) => Some(property),
        (None, _) => None,
    };
    let has_clock = !scenario.script.is_empty() || scenario.start == Start::Cold;
    let refused = |refusal: Refusal| failed(FailureReason::Unusable(ScenarioErrors(vec![*refusal])));
    expected_bug(scenario).map_err(refused)?;
    let pace = if has_clock { TimeModel::Clock } else { TimeModel::Free };
    let mut missing = build(scenario, Some(pace)).map_err(refused)?.witnesses;
    let run_seeds = if has_clock { play_seeds } else { sample_seeds };
    let (passed, reached) = match run_seeds(scenario, &expected, &seeds, out).map_err(refused)? {
        Tested::Passed(passed, reached) => (passed, reached),
        Tested::Failed(finding) => return Err(failed(FailureReason::Violated(finding))),
    };
    missing.retain(|name| !reached.has(name));
    match awaited {
        _ if passed.seed.is_some() => Ok(passed),
        Some(name) => Err(failed(FailureReason::NotFound(name.clone()))),
        None if missing.is_empty() => Ok(passed),
        None => Err(failed(FailureReason::Hollow(missing))),
    }
}

/// Returns the question of `sim explore --runs`, whose seeds have had the same runs in each release.
fn question(scenario: &Scenario, expected: &Expected, seeds: &Range<u64>) -> Question {
    // Another property may fail before the expected one.
    let scenario = match &expected.claim {
        Claim::Violates(property) => checking(scenario, &[property]),
        Claim::Holds | Claim::SomeViolation | Claim::Any => scenario.clone(),
    };
    let mut question = Question::expecting(scenario, expected.clone());
    question.first_seed = seeds.start;
    question.seeds = seeds.end.saturating_sub(seeds.start);
    question.sampling.strategy = Strategy::SingleRuns;
    question.sampling.small_world = None;
    // A test needs only what can fail it.
    question.sampling.passes_known_bugs = expected.threshold.is_some();
    question.sampling.repeats = match expected.fail_on() {
        None => Repeats::None,
        Some(FailOn::Any) => Repeats::All,
        Some(_) => Repeats::Some,
    };
    question
}

fn sample_seeds(scenario: &Scenario, expected: &Expected, seeds: &Range<u64>, out: &Path) -> Result<Tested, Refusal> {
    let question = question(scenario, expected, seeds);
    let findings = ask::explore(&question, &())?;
    let (answer, explored) = (findings.answer, findings.details);
    let runs = explored.tried.runs;
    let passed = |seed| Tested::Passed(Passed { runs, seed }, explored.tried.thoroughness.reached);
    let Some(threshold) = &expected.threshold else {
        let Some(first) = &explored.first else {
            return Ok(passed(None));
        };
        let (Exit::Unexpected, ViolatingRun::WithoutClock(run), Some(seed)) = (findings.exit, &first.run, first.seed)
        else {
            return Ok(passed(first.seed));
        };
        let shrinking = Shrinking::From(first.steps_before, run.1.minimal);
        let answer = Answer::new(scenario, answer.outcomes, Extent::FirstViolation);
        return Ok(failure(answer, seed, record(&run.0, seed)?, shrinking, out));
    };
    let Some(failing) = threshold.failing(&answer) else {
        let found = if threshold.missing(&answer).is_none() {
            threshold.expected.as_ref()
        } else {
            None
        };
        return Ok(passed(found.map(|name| first_seed_with(name, &question, &explored))));
    };
    let seed = first_seed_with(failing.cause.name().unwrap_or(&failing.property), &question, &explored);
    let trace = record(failing.case.as_ref().expect("a run without a clock has its case"), seed)?;
    Ok(failure(only(failing, &answer), seed, trace, Shrinking::Whole, out))
}

/// Returns the first seed with a bug or a property. An outcome that no seed has as a violation comes from the first that can have it.
fn first_seed_with(name: &str, question: &Question, explored: &Explored) -> u64 {
    let groups = explored
        .groups
        .iter()
        .filter(|group| [group.first.name(), group.first.case.property()].contains(&name));
    let of_group = groups.map(|group| question.seed_at(group.places[0])).min();
    let tried = &explored.tried;
    let of_runs = tried
        .first
        .as_ref()
        .map(|(seed, _)| *seed)
        .or(tried.losing.map(|(_, seed)| seed));
    of_group.or(of_runs).unwrap_or(question.first_seed)
}

/// Plays the script with each seed, as `sim run --seed` does.
fn play_seeds(scenario: &Scenario, expected: &Expected, seeds: &Range<u64>, out: &Path) -> Result<Tested, Refusal> {
    let mut passed = Passed { runs: 0, seed: None };
    let mut reached = Reached::default();
    let until = Until::Quiet;
    for seed in seeds.clone() {
        let play = |after| play_and(after, scenario, &Options { seed, until }, None);
        // The harm of a broken invariant comes after that violation.
        let played = play(AfterViolation::GoOn)?;
        passed.runs += 1;
        reached.0 |= played.reached.0;
        let answer = timed::answer(&played, until, timed::outcomes(&played));
        if expected.exit(&answer) == Exit::Unexpected {
            let failing = expected.threshold.iter().find_map(|it| it.failing(&answer));
            let (answer, played) = match failing {
                Some(failing) => (only(failing, &answer), played),
                None => (
                    Answer::new(scenario, answer.outcomes, Extent::FirstViolation),
                    play(AfterViolation::Stop)?,
                ),
            };
            return Ok(failure(answer, seed, played.trace()?, Shrinking::Whole, out));
        }
        match &expected.threshold {
            Some(threshold) if threshold.expected.is_some() && threshold.missing(&answer).is_none() => {
                passed.seed.get_or_insert(seed);
            }
            None if answer.violated.is_some() => {
                passed.seed = Some(seed);
                break;
            }
            Some(_) | None => {}
        }
    }
    Ok(Tested::Passed(passed, reached))
}

/// A test is about the outcome that fails it, even if an accepted one is worse.
fn only(failing: &Outcome, answer: &Answer) -> Answer {
    Answer::new(&answer.scenario, vec![failing.clone()], answer.extent.clone())
}

fn record(case: &Case, seed: u64) -> Result<TraceFile, Refusal> {
    TraceFile::record(&Run {
        scenario: &case.scenario,
        pace: TimeModel::Free,
        seed,
        decisions: &case.found.decisions,
        violation: Some(&case.found.violation),
    })
}

/// Saves the trace of a failing seed.
fn failure(answer: Answer, seed: u64, trace: TraceFile, shrinking: Shrinking, out: &Path) -> Tested {
    let scenario = &answer.scenario;
    let path = out.join(format!("{}-{}-{seed}.trace.ron", scenario.name, scenario.preset));
    let kept = save(&trace, out, &path).map(|()| path);
    Tested::Failed(Box::new(Finding {
        seed,
        expected: scenario.expect.clone(),
        told: told(answer, &kept),
        trace,
        shrinking,
    }))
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
    let lines = answer.lines(Vec::from_iter(unsaved));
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
