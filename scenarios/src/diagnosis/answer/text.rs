//! Lays out the rows of an answer: a short form by default, and the details for `-v`.

mod cause;
mod comparison;
mod coverage;
mod exit_code;
mod outcome;
mod remedy;
mod second_line;

use std::fmt;

use checker::properties::{Harm, no_committed_loss};
use sim_core::words::counted;
use sim_text::input::quote::quoted;
use sim_text::input::wrap;

use super::{Answer, Extent, Origin, Outcome, Verdict, phrases};
use crate::diagnosis::remaining::NO_PROMISED_LOSS;

pub use comparison::{Comparison, LosingSeeds, release_title};

/// The size of an ordinary answer. Short steps of its story share a line to reach it.
const USUAL_LINES: usize = 12;
const COLUMNS_MAX: usize = 100;
const LABEL_WIDTH: usize = 11;
/// A story may have this many lines, however long the rest of the answer is.
const STORY_LINES_MIN: usize = 3;
const STORY_LINES_MAX: usize = 5;

/// A paragraph of an answer, behind its label.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Line {
    /// The first line: its word, and the sentence behind it.
    Verdict(Verdict, String),

    /// It is wrapped.
    Prose(&'static str, String),
    /// It has a command or a path, and stays in one line.
    Whole(&'static str, String),
    /// It has no label, such as a step or the row of a table.
    Bare(String),
}

impl fmt::Display for Line {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Verdict(verdict, sentence) => Self::Prose("verdict", format!("{verdict}: {sentence}")).fmt(f),

            Self::Prose(label, text) => {
                let lines = wrap::lines(text, COLUMNS_MAX - LABEL_WIDTH);
                write!(
                    f,
                    "{label:LABEL_WIDTH$}{}",
                    lines.join(&format!("\n{:LABEL_WIDTH$}", ""))
                )
            }
            Self::Whole(label, text) => write!(f, "{label:LABEL_WIDTH$}{text}"),
            Self::Bare(text) => f.write_str(text),
        }
    }
}

/// Gives only the first of some lines a label.
pub fn under(
    label: &'static str,
    texts: impl IntoIterator<Item = String>,
    line: fn(&'static str, String) -> Line,
) -> impl Iterator<Item = Line> {
    let labels = std::iter::once(label).chain(std::iter::repeat(""));
    labels.zip(texts).map(move |(label, text)| line(label, text))
}

impl Answer {
    /// Returns the short form. The caller's `closing` lines come last, and count towards the size.
    pub fn lines(&self, closing: Vec<Line>) -> Vec<Line> {
        self.lines_about(phrases::cluster(&self.scenario), closing)
    }

    /// Like [`lines`](Self::lines), for a cluster that is not the model.
    pub fn lines_about(&self, cluster: String, closing: Vec<Line>) -> Vec<Line> {
        let head = self.head();
        let sentence = match head {
            None => self.with_missing_damage(self.without_outcome()),
            Some(head) if head.relief.is_some() && !self.outcomes.iter().any(Outcome::is_loss) => {
                format!("no loss was found, but {}", head.headline())
            }
            Some(head) => head.headline(),
        };
        let verdict = self.verdict();
        let mut top = match self.other_harms(head) {
            None => vec![Line::Verdict(verdict, sentence)],
            Some(others) if LABEL_WIDTH + format!("{verdict}: {sentence}.").len() > COLUMNS_MAX => {
                vec![Line::Verdict(
                    verdict,
                    format!("{}. {others}", sentence.trim_end_matches('.')),
                )]
            }
            Some(others) => vec![
                Line::Verdict(verdict, format!("{}.", sentence.trim_end_matches('.'))),
                Line::Prose("", others),
            ],
        };
        top.extend(self.interruption_line());
        top.push(Line::Prose("cluster", self.cluster(head, cluster)));
        top.extend(
            self.stand_ins
                .iter()
                .map(|stand_ins| Line::Prose("", stand_ins.clone())),
        );

        let mut rest = head.map(Outcome::cause_lines).unwrap_or_default();
        rest.extend(self.remedy_line(head));
        let news = self.further_outcomes().filter(|outcome| self.is_news(outcome));
        rest.extend(news.map(|outcome| also_line(outcome, head)));
        rest.extend(self.violation_line());
        rest.extend(self.searched_line(head));
        rest.extend(self.warnings().into_iter().map(|text| Line::Prose("however", text)));
        rest.extend(self.assumed(true).map(|text| Line::Prose("assumes", text)));
        rest.extend(head.and_then(|head| replay_line("replay", head)));
        rest.extend(closing);
        rest.extend(self.exit_line());

        let used: usize = top
            .iter()
            .chain(&rest)
            .map(|line| line.to_string().lines().count())
            .sum();
        let room = USUAL_LINES
            .saturating_sub(used + 2)
            .clamp(STORY_LINES_MIN, STORY_LINES_MAX);
        [top, head.map(|head| head.story_lines(room)).unwrap_or_default(), rest].concat()
    }

    /// Returns what `-v` adds: the late messages, the outcomes that nobody has asked about, and the runs that were all searched.
    pub fn detail_lines(&self) -> Vec<Line> {
        let mut lines = self.timing_lines();
        lines.extend(self.simpler_cluster_line());
        for outcome in self.further_outcomes().filter(|outcome| !self.names_trace_of(outcome)) {
            lines.push(Line::Prose("also", outcome.summary()));
            lines.extend(replay_line("", outcome));
        }
        lines.extend(self.absent_harms(|_| true).map(|text| Line::Prose("not found", text)));
        lines
    }

    /// Whether the short form prints the trace of one of its outcomes.
    pub fn names_trace_of(&self, outcome: &Outcome) -> bool {
        self.is_head(outcome) || self.is_news(outcome)
    }

    fn is_head(&self, outcome: &Outcome) -> bool {
        self.head().is_some_and(|head| std::ptr::eq(head, outcome))
    }

    fn further_outcomes(&self) -> impl Iterator<Item = &Outcome> {
        self.outcomes.iter().filter(|outcome| !self.is_head(outcome))
    }

    /// A producer without idempotence can always write duplicates, so such an outcome is shown only if the user has asked about it.
    /// The same goes for an outage beside a loss.
    fn is_news(&self, outcome: &Outcome) -> bool {
        let is_beside_loss =
            !outcome.counts() && outcome.harm >= Harm::Stuck && self.head().is_some_and(Outcome::is_loss);
        self.is_asked_by_name(outcome.harm) || !outcome.is_minor() && !is_beside_loss
    }

    /// Other origins say in their own words why they have stopped.
    fn interruption_line(&self) -> Option<Line> {
        let is_cut_short = self.is_interrupted && matches!(self.origin, Origin::Explore | Origin::Check);
        is_cut_short.then(|| Line::Prose("stopped", "interrupted before the end of the search".to_owned()))
    }

    fn cluster(&self, head: Option<&Outcome>, cluster: String) -> String {
        let scenario = &self.scenario;
        let mut parts = vec![cluster];
        if matches!(self.origin, Origin::Explore | Origin::Check) {
            parts.extend(phrases::quorum(scenario));
        }
        // Every other verdict names its faults itself.
        if head.is_none() && matches!(self.extent, Extent::Inconclusive(..)) {
            parts.push(phrases::budget(&scenario.faults));
        }
        let steps = scenario
            .prelude
            .as_ref()
            .map(|prelude| counted(prelude.decisions.len(), "step"));
        parts.extend(steps.map(|steps| format!("after the {steps} of its lines")));
        parts.join(", ")
    }

    /// Says if the trace leaves out the controllers, the clients or the partitions that play no part in it.
    fn simpler_cluster_line(&self) -> Option<Line> {
        let (shown, asked) = (&self.head()?.case.as_ref()?.scenario, &self.scenario);
        let is_simpler =
            shown.control != asked.control || shown.clients != asked.clients || shown.topics != asked.topics;
        is_simpler.then(|| Line::Prose("note", "the trace has a simpler cluster than your scenario".to_owned()))
    }

    /// Names the violated property, which decides the exit code, unless the verdict has said as much.
    fn violation_line(&self) -> Option<Line> {
        let property = self.violated.as_ref()?;
        let is_loss = property == no_committed_loss::ABOUT.name;
        let word = if is_loss && self.origin != Origin::Check && self.outcomes.iter().any(Outcome::is_loss) {
            Verdict::Harm(Harm::Lost)
        } else {
            Verdict::Violated
        };
        let meaning = if property == NO_PROMISED_LOSS {
            ": your settings do not allow the loss by a bug"
        } else {
            ""
        };
        (!is_loss || self.verdict().plain() != word)
            .then(|| Line::Prose("property", format!("{word} {property}{meaning}")))
    }
}

fn also_line(outcome: &Outcome, head: Option<&Outcome>) -> Line {
    let cause = outcome.short_cause_with_fix();
    let mut text = match head {
        Some(head) if head.headline() == outcome.headline() && !outcome.cause.is_allowed() => {
            format!("the same faults also do that in another way ({cause})")
        }
        Some(_) | None => format!("{} ({cause})", outcome.headline()),
    };
    text.extend(
        outcome
            .trace
            .iter()
            .map(|trace| format!(": `sim replay {}`", quoted(trace))),
    );
    Line::Prose("also", text)
}

fn replay_line(label: &'static str, outcome: &Outcome) -> Option<Line> {
    Some(Line::Whole(
        label,
        format!("sim replay {}", quoted(outcome.trace.as_ref()?)),
    ))
}

fn noun(harm: Harm) -> &'static str {
    match harm {
        Harm::Lost => "loss",
        Harm::Duplicated => "duplicate",
        Harm::Reordered => "reordering",
        Harm::ReadThenGone => "vanished read",
        Harm::BrokenTransaction => "broken transaction",
        Harm::SkippedOffset => "skipped record",
        Harm::Stuck => "lasting outage",
        Harm::BrokenInvariant => "violation",
        Harm::Delayed => "delay",
    }
}
