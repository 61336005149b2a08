//! Runs the seeds of one scenario as a test. Reports and saves the trace of a failing seed.

use std::fmt;
use std::ops::Range;
use std::path::{Path, PathBuf};

use models::config::TimeModel;
use sim_cluster::play::{Options, Played, Until, play};
use sim_formats::build::{Refusal, build};
use sim_formats::scenario::schema::{Faults, Scenario, Start};
use sim_formats::trace::{Run, TraceFile};
use sim_text::whole_file;

use super::{ScenarioErrors, Subject};
use crate::ask::{self, Explored, Question, Strategy, ViolatingRun};
use crate::diagnosis::answer::text::Line;
use crate::diagnosis::answer::{Answer, Claim, Exit, Expected, Extent, Outcome, timed};
use crate::diagnosis::case::{Case, checking};
use crate::diagnosis::catalogue::expected_bug;

/// The name of the scenarios that proptest generates. A test tries many of them, so each gets only its seeds, and no stages.
pub(crate) const GENERATED: &str = "arbitrary";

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
    /// A run has damage that the test neither expects nor accepts.
    Violated(Box<Finding>),
    /// The answer is inconclusive, or lacks the expected damage. It is worded as by `sim explore`.
    Undecided(String),
}

/// A violation and its trace.
#[derive(Clone, Debug)]
pub struct Finding {
    /// The seed of the run, or the first one if the default stages have found it.
    pub seed: u64,
    /// The property that its trace violates.
    pub property: Option<String>,
    /// The answer, as `sim explore` words it.
    pub told: String,
}

/// Searches a scenario as `sim explore --runs` does. Saves the trace of a failure in the folder `out`, which is created if it is missing.
///
/// # Errors
/// Fails wherever `sim` would not exit with 0.
pub fn try_seeds(subject: &Subject, seeds: Range<u64>, out: &Path) -> Result<(), Failed> {
    let why = match &subject.scenario {
        Err(unusable) => FailureReason::Unusable(unusable.clone()),
        Ok(scenario) => match test(scenario, &Expected::of(scenario, subject.fail_on, None), &seeds, out) {
            Ok(None) => return Ok(()),
            Ok(Some(why)) => why,
            Err(refusal) => FailureReason::Unusable(ScenarioErrors(vec![*refusal])),
        },
    };
    Err(Failed {
        subject: subject.given.clone(),
        seeds,
        why,
    })
}

fn test(
    scenario: &Scenario,
    expected: &Expected,
    seeds: &Range<u64>,
    out: &Path,
) -> Result<Option<FailureReason>, Refusal> {
    expected_bug(scenario)?;
    let has_script = !scenario.script.is_empty();
    let has_random_faults = scenario.faults != Faults::default();
    if has_script && !has_random_faults || !has_script && scenario.start == Start::Cold {
        return play_seeds(scenario, expected, seeds, out);
    }
    search(scenario, expected, seeds, out)
}

fn search(
    scenario: &Scenario,
    expected: &Expected,
    seeds: &Range<u64>,
    out: &Path,
) -> Result<Option<FailureReason>, Refusal> {
    // Another property may fail before the expected one.
    let scenario = match &expected.claim {
        Claim::Violates(property) => checking(scenario, &[property]),
        _ => scenario.clone(),
    };
    let mut question = Question::expecting(scenario, expected.clone());
    question.first_seed = seeds.start;
    let is_generated = question.scenario.name == GENERATED;
    if is_generated {
        question.sampling.strategy = Strategy::SingleRuns;
    }
    question.add_single_runs(seeds.end.saturating_sub(seeds.start));
    let findings = ask::explore(&question, &())?;
    if findings.exit == Exit::Expected {
        return Ok(None);
    }
    let Some(failing) = findings.answer.failing() else {
        // A few seeds of one generated scenario need not use each of its faults, because the test tries many scenarios.
        let is_only_unused = is_generated && findings.details.vacuous.is_some() && findings.answer.missing().is_none();
        return Ok((!is_only_unused).then(|| FailureReason::Undecided(findings.to_string())));
    };

    let (seed, trace) = if let Some(case) = &failing.case {
        let seed = first_seed_with(failing, &question, &findings.details);
        (seed, record(case, seed)?)
    } else {
        let played = play_with(failing, &findings.details);
        (played.seed, played.trace()?)
    };
    Ok(Some(failure(failing, &findings.answer, seed, trace, out)))
}

/// Returns the first single run with the bug or the property of an outcome, or else the seed of the default stages.
fn first_seed_with(outcome: &Outcome, question: &Question, explored: &Explored) -> u64 {
    let name = outcome.cause.name().unwrap_or(&outcome.property);
    let groups = explored.groups.iter().filter(|group| group.first.name() == name);
    let places = groups.filter_map(|group| group.places.first());
    places
        .min()
        .map_or(question.first_seed, |place| question.seed_at(*place))
}

/// Returns the play of a script with random faults that has this outcome.
fn play_with<'e>(outcome: &Outcome, explored: &'e Explored) -> &'e Played {
    let of_violation = explored.first.iter().filter_map(|first| match &first.run {
        ViolatingRun::Play(play) => Some(&**play),
        ViolatingRun::WithoutClock(_) => None,
    });
    let mut plays = of_violation.chain(explored.notable.lost.iter().map(|(play, _)| play));
    let play = plays.find(|play| play.outcomes.iter().any(|other| other.is_like(outcome)));
    &play.expect("the outcomes of a script come from these two plays").played
}

/// Plays the script with each seed, as `sim run --seed` does. One seed with the expected damage is enough.
fn play_seeds(
    scenario: &Scenario,
    expected: &Expected,
    seeds: &Range<u64>,
    out: &Path,
) -> Result<Option<FailureReason>, Refusal> {
    let mut unreached = build(scenario, Some(TimeModel::Clock))?.witnesses;
    let mut undecided = Some("no seed has run\n".to_owned());
    let until = Until::Quiet;
    for seed in seeds.clone() {
        let played = play(scenario, &Options { seed, until }, None)?;
        let answer = timed::answer(&played, until, timed::outcomes(&played)).expecting(expected);
        if let Some(failing) = answer.failing() {
            return Ok(Some(failure(failing, &answer, seed, played.trace()?, out)));
        }

        unreached.retain(|name| !played.reached.has(name));
        let told = || text(&timed::text::summary(&answer));
        match answer.exit() {
            Exit::Expected => undecided = None,
            _ if answer.missing().is_some() => undecided = undecided.map(|_| told()),
            _ => return Ok(Some(FailureReason::Undecided(told()))),
        }
    }
    let hollow = (!unreached.is_empty()).then(|| format!("no seed reaches {}\n", unreached.join(", ")));
    Ok(undecided.or(hollow).map(FailureReason::Undecided))
}

fn text(lines: &[Line]) -> String {
    lines.iter().map(|line| line.to_string() + "\n").collect()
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

/// Saves the trace of a failure. A test is about the outcome that fails it, even if an accepted one is worse.
fn failure(failing: &Outcome, answer: &Answer, seed: u64, trace: TraceFile, out: &Path) -> FailureReason {
    let scenario = &answer.scenario;
    let path = out.join(format!("{}-{}-{seed}.trace.ron", scenario.name, scenario.preset));
    let kept = save(&trace, &path).map(|()| path);
    let mut only = Answer::new(scenario, vec![failing.clone()], Extent::FirstViolation).expecting(&answer.expected);
    only.violations.push(failing.property.clone());
    if answer.head().is_some_and(|head| head.is_like(failing)) {
        only.remedy.clone_from(&answer.remedy);
    }
    FailureReason::Violated(Box::new(Finding {
        seed,
        property: trace.header.violated.map(|violated| violated.property),
        told: told(only, &kept),
    }))
}

fn save(trace: &TraceFile, path: &Path) -> Result<(), String> {
    whole_file::write_all(&[(path.to_owned(), trace.to_text())], TraceFile::is_one).map_err(|why| why.to_string())
}

/// Words an answer that has an outcome.
fn told(mut answer: Answer, kept: &Result<PathBuf, String>) -> String {
    let first = &mut answer.outcomes[0];
    first.trace = kept.as_ref().ok().map(|path| path.display().to_string());
    if first.story.is_empty() {
        first.story.push(first.reason.clone());
    }
    let unsaved = kept.clone().err().map(|why| Line::Prose("not saved", why));
    text(&answer.lines(Vec::from_iter(unsaved))).replace("--fail-on new", "`fail_on = new`")
}

impl fmt::Display for Failed {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (subject, seeds) = (&self.subject, format!("{}..{}", self.seeds.start, self.seeds.end));
        match &self.why {
            FailureReason::Unusable(unusable) => write!(f, "{unusable}"),
            FailureReason::Undecided(told) => writeln!(f, "{told}seeds      {seeds} of {subject}"),
            FailureReason::Violated(finding) => {
                let violated = finding.property.iter().map(|property| format!(": VIOLATED {property}"));
                let (seed, violated) = (finding.seed, String::from_iter(violated));
                writeln!(
                    f,
                    "{}seed       {seed} of {subject} (seeds {seeds}){violated}",
                    finding.told
                )
            }
        }
    }
}
