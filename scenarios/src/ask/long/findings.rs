//! The answer of long runs, and its lines.

use std::fmt;

use checker::properties::Harm;
use models::config::TimeModel;
use sim_core::words::{counted, prose_list};
use sim_formats::build::span;
use sim_formats::scenario::schema::{FailOn, Scenario};
use sim_formats::trace::TraceFile;

use super::coverage::time_in_words;
use super::{Coverage, Finding, LongRuns, RunSummary};
use crate::ask::explore::unjudged_records;
use crate::ask::host::{Host, Stop};
use crate::diagnosis::answer::text::Line;
use crate::diagnosis::answer::{Answer, Claim, Doubt, Exit, Extent, Outcome, Verdict, phrases};
use crate::diagnosis::unmodelled;

/// The kinds of faults and of accepted damage that the short answer names.
const NAMED_MAX: usize = 4;

/// The answer to [`LongRuns`].
#[non_exhaustive]
pub struct LongFindings {
    /// It has the damage of [`Self::told`].
    pub answer: Answer,
    pub exit: Exit,
    pub coverage: Coverage,
    pub runs: Vec<RunSummary>,
    /// The first finding of each kind.
    pub findings: Vec<Finding>,
    /// The position of the finding that decides the verdict. `None` if the user accepts all of them.
    pub told: Option<usize>,
    /// For a single run without damage, a trace from which `sim report` draws it.
    pub clean_trace: Option<TraceFile>,
    /// The clusters and the runs in words.
    clusters: (&'static str, String),
    extent: String,
}

impl LongFindings {
    pub(super) fn new(question: &LongRuns, runs: Vec<RunSummary>, all: Vec<Finding>, host: &dyn Host) -> Self {
        let mut findings: Vec<Finding> = Vec::new();
        for finding in all {
            if findings.iter().all(|earlier| earlier.kind() != finding.kind()) {
                findings.push(finding);
            }
        }
        let expected = &question.expected;
        let fails = |finding: &Finding| {
            finding
                .outcomes
                .iter()
                .any(|outcome| !expected.accepts_outcome(outcome))
        };
        let is_awaited = !matches!(expected.claim, Claim::Holds) && !findings.is_empty();
        let told = findings.iter().position(fails).or(is_awaited.then_some(0));

        let coverage = Coverage::of(&runs);
        let extent = match (coverage.incomplete, coverage.runs) {
            (0, runs) => format!("{} of {}", counted(runs, "run"), time_in_words(span(question.lasts))),
            (_, runs) => format!("{} of {}", time_in_words(coverage.time), counted(runs, "run")),
        };
        let mut answer = match told {
            Some(position) => with_damage(question, &findings[position], &extent),
            None => without_damage(question, &coverage, &runs, &extent),
        };
        // An accepted loss has a row of its own, so the answer must not deny it.
        if told.is_none()
            && findings
                .iter()
                .flat_map(|finding| &finding.outcomes)
                .any(Outcome::is_loss)
        {
            answer.watched.clear();
        }
        answer.is_interrupted = host.stop() == Some(Stop::Interrupt);
        answer.expected.clone_from(expected);
        Self {
            exit: answer.exit(),
            clusters: clusters(question, &coverage),
            answer,
            coverage,
            runs,
            findings,
            told,
            clean_trace: None,
            extent,
        }
    }

    /// Returns the short form. `again` returns the command that repeats the run of a seed, and `closing` has commands for the saved files.
    pub fn lines(&self, again: &dyn Fn(u64) -> String, mut closing: Vec<Line>) -> Vec<Line> {
        let Some(finding) = self.told.map(|position| &self.findings[position]) else {
            let mut lines = self.lines_without_damage(again);
            lines.append(&mut closing);
            return lines;
        };
        closing.push(Line::Whole("again", again(finding.seed)));
        closing.extend(self.accepted_lines(again, self.accepted_lines_max()));

        let scenario = &finding.reproduction.scenario;
        let partitions: u64 = scenario.topics.iter().map(|topic| scenario.partitions_of(topic)).sum();
        let sizes = format!(
            "{}, {}",
            counted(scenario.brokers.len(), "broker"),
            counted(partitions, "partition")
        );
        let mut lines = self.answer.lines_about(
            format!(
                "model of {}, {sizes}, {}",
                phrases::release(scenario),
                settings(scenario)
            ),
            closing,
        );
        for line in &mut lines {
            if let Line::Prose(label @ "searched", text) = line {
                (*label, *text) = ("found", where_found(finding));
            }
        }
        lines
    }

    fn lines_without_damage(&self, again: &dyn Fn(u64) -> String) -> Vec<Line> {
        let coverage = &self.coverage;
        let mut closing = vec![
            Line::Prose("records", coverage.records_in_words()),
            Line::Prose("faults", coverage.faults_in_words(NAMED_MAX)),
        ];
        closing.extend(self.accepted_lines(again, self.accepted_lines_max()));
        let mut unsettled = self.runs.iter().filter(|run| run.is_unsettled);
        closing.extend(unsettled.next().map(|first| {
            let runs = counted(1 + unsettled.count(), "run");
            Line::Whole(
                "unsettled",
                format!("the cluster did not settle at the end of {runs}: {}", again(first.seed)),
            )
        }));
        if coverage.missed().next().is_some() {
            let named: Vec<&str> = coverage.missed().take(2).collect();
            let others = coverage.missed().count() - named.len();
            let others = (others > 0).then(|| counted(others, "other situation"));
            let missed = prose_list(named.into_iter().chain(others.as_deref()), "or");
            closing.push(Line::Prose(
                "missed",
                format!("no run reached {missed} (-v lists them)"),
            ));
        }

        let mut lines = self.answer.lines(closing);
        lines.retain(|line| !matches!(line, Line::Prose("searched", _)));
        for line in &mut lines {
            match line {
                Line::Verdict(Verdict::NoneFound, sentence) if self.answer.expected.claim == Claim::Holds => {
                    *sentence = self.all_clear()
                }
                Line::Prose(label @ "cluster", text) => (*label, *text) = self.clusters.clone(),
                _ => {}
            }
        }
        lines
    }

    fn all_clear(&self) -> String {
        let claim = match self.answer.expected.fail_on {
            _ if self.findings.is_empty() && self.answer.scenario.properties.is_empty() => {
                "no record was lost, and each property held"
            }
            _ if self.findings.is_empty() => "no checked property was violated",
            FailOn::New => "no damage was new",
            _ => "the settings allow all damage",
        };
        format!("{claim}, in {}", self.extent)
    }

    /// A story leaves less room in the short form.
    fn accepted_lines_max(&self) -> usize {
        if self.told.is_some() { 2 } else { NAMED_MAX }
    }

    /// Returns a row for each kind of damage that the verdict does not tell.
    fn accepted_lines(&self, again: &dyn Fn(u64) -> String, lines_max: usize) -> Vec<Line> {
        let untold = self
            .findings
            .iter()
            .enumerate()
            .filter(|(position, _)| Some(*position) != self.told);
        let row = |(_, finding): (usize, &Finding)| {
            let kind = finding.kind();
            let runs = self.runs.iter().filter(|run| run.damage.contains(&kind)).count();
            let is_accepted = finding
                .outcomes
                .iter()
                .all(|outcome| self.answer.expected.accepts_outcome(outcome));
            Line::Whole(
                if is_accepted { "known" } else { "also" },
                format!("{kind} in {}: {}", counted(runs, "run"), again(finding.seed)),
            )
        };
        let mut lines: Vec<Line> = untold.map(row).collect();
        if lines.len() > lines_max {
            let further = counted(lines.len() - lines_max, "further kind");
            lines.truncate(lines_max);
            lines.push(Line::Prose("", format!("-v has {further} of damage")));
        }
        lines
    }

    /// Returns what `-v` adds: the remaining damage, all kinds of faults, and the runs that have reached each goal.
    pub fn detail_lines(&self, again: &dyn Fn(u64) -> String) -> Vec<Line> {
        let coverage = &self.coverage;
        let reached = coverage.reached.iter().filter(|(_, runs)| *runs > 0);
        let reached: Vec<String> = reached
            .map(|(goal, runs)| format!("{goal} ({})", counted(runs, "run")))
            .collect();
        let missed: Vec<&str> = coverage.missed().collect();

        let mut lines = self.accepted_lines(again, usize::MAX);
        lines.drain(..self.accepted_lines_max().min(lines.len()));
        lines.extend([
            Line::Prose(
                "simulated",
                format!(
                    "{} in {}, {}",
                    counted(coverage.steps, "event"),
                    time_in_words(coverage.time),
                    coverage.records_in_words()
                ),
            ),
            Line::Prose("all faults", coverage.faults_in_words(usize::MAX)),
            Line::Prose("reached", reached.join(", ")),
        ]);
        lines.extend((!missed.is_empty()).then(|| Line::Prose("never", missed.join(", "))));
        lines
    }
}

/// Prints the answer as `sim` does, with seeds in place of commands.
impl fmt::Display for LongFindings {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let lines = self.lines(&|seed| format!("seed {seed}"), Vec::new());
        lines.iter().try_for_each(|line| writeln!(f, "{line}"))
    }
}

fn with_damage(question: &LongRuns, finding: &Finding, extent: &str) -> Answer {
    let mut answer = Answer::new(
        &finding.reproduction.scenario,
        finding.outcomes.clone(),
        Extent::Sample(extent.to_owned()),
    );
    // A long run checks `no-acked-loss` without being asked, so the name of that property would be no news.
    let property = finding.reproduction.violation.property;
    if Harm::of(property) != Harm::Lost || question.expected.expects_violation() {
        answer.violated = Some(property.to_owned());
        answer.violations = vec![property.to_owned()];
    }
    answer
}

fn without_damage(question: &LongRuns, coverage: &Coverage, runs: &[RunSummary], extent: &str) -> Answer {
    let scenario = &question.scenarios[0];
    let mut required = scenario
        .witnesses
        .iter()
        .filter(|goal| coverage.missed().any(|missed| missed == *goal))
        .peekable();
    let doubt = if let Some(why) = unjudged_records(scenario) {
        Some(why.to_owned())
    } else if runs.is_empty() {
        Some("no run has begun".to_owned())
    } else if coverage.tally.acknowledged == 0 && scenario.properties.is_empty() {
        Some("no record was acknowledged, so none could be lost".to_owned())
    } else if required.peek().is_some() {
        Some(format!("no run reaches {}", prose_list(required, "and")))
    } else {
        coverage
            .faults
            .is_empty()
            .then(|| format!("no fault has happened in {extent}"))
    };

    let extent = doubt.map_or_else(
        || Extent::Sample(extent.to_owned()),
        |why| Extent::Inconclusive(Doubt::Incomplete, why),
    );
    let mut answer = Answer::new(scenario, Vec::new(), extent);
    answer.watched.push(Harm::Lost);
    let gaps = question
        .scenarios
        .iter()
        .flat_map(|scenario| unmodelled::settings(scenario, TimeModel::Clock));
    answer.withdraw_all_clear(gaps);
    answer
}

fn clusters(question: &LongRuns, coverage: &Coverage) -> (&'static str, String) {
    let releases = prose_list(question.scenarios.iter().map(phrases::release), "and");
    let label = if question.draws.is_some() && coverage.runs > 1 {
        "clusters"
    } else {
        "cluster"
    };
    match question.draws {
        Some(_) => (
            label,
            format!("model of {releases}, drawn with {}", coverage.sizes_in_words()),
        ),
        None => (
            label,
            format!(
                "model of {releases}, {}, {}",
                coverage.sizes_in_words(),
                settings(&question.scenarios[0])
            ),
        ),
    }
}

/// Returns the settings of a cluster in words. The number of its brokers stands beside that of its partitions.
fn settings(scenario: &Scenario) -> String {
    let mut settings = phrases::settings(scenario);
    settings.retain(|words| *words != counted(scenario.brokers.len(), "broker"));
    settings.join(", ")
}

fn where_found(finding: &Finding) -> String {
    let moment = format!("after {} of seed {}", time_in_words(finding.time), finding.seed);
    match (finding.reproduction.is_shortened, finding.reproduction.is_small()) {
        (true, _) => format!("{moment}. The story repeats it on a new cluster"),
        (false, true) => format!("{moment}. The story has the last faults"),
        (false, false) => {
            format!("{moment}. The story has the last faults, and a replay first repeats the run up to them")
        }
    }
}
