//! Words an answer.

mod coverage;
mod remedy;
mod second_line;

use std::fmt;

use checker::properties::{self, Kept, no_committed_loss};
use sim_formats::scenario::schema::Client;

use sim_core::words::counted;
use sim_text::input::quote::quoted;
use sim_text::input::wrap;

use super::outcome::{NO_EXCEPTION, STEP_ENDS};
use super::phrases::{self, bug_name};
use super::{Allowed, Answer, Cause, Extent, Harm, Origin, Outcome, Threshold, Verdict};
use crate::case::Case;
use crate::catalogue::Catalogue;
use crate::gaps::Gap;

/// The size of an ordinary answer.
const LINES_MAX: usize = 20;
const COLUMNS_MAX: usize = 100;
const LABEL_WIDTH: usize = 11;
/// A story may have this many lines, however long the rest of the answer is.
const STORY_LINES_MIN: usize = 5;
const STORY_LINES_MAX: usize = 7;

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

impl Cause {
    /// Returns `allowed: acks=1`, `known bug KIP-966`, `min-isr, found by this project` or `NEW`.
    pub fn label(&self) -> String {
        match self {
            Self::Allowed { by, .. } => format!("allowed: {by}"),
            Self::Bug { known, .. } if known.is_withdrawn => format!("error of the model: {}", known.name),
            Self::Bug { known, is_ours, .. } if *is_ours => format!("{}, found by this project", known.name),
            Self::Bug { known, .. } => format!("known bug {}", bug_name(&known.name)),
            Self::New => "NEW".to_owned(),
        }
    }

    /// Like [`label`](Self::label), with the first release that has a fix.
    pub fn label_with_fix(&self) -> String {
        let fixed_in = match self {
            Self::Bug { fixed_in, .. } => fixed_in.and_then(|releases| releases.split([' ', ',', ';']).next()),
            Self::Allowed { .. } | Self::New => None,
        };
        fixed_in.map_or_else(
            || self.label(),
            |release| format!("{}, fixed in {release}", self.label()),
        )
    }

    /// Returns the lines `why` and `fixed`.
    pub fn lines(&self) -> Vec<Line> {
        match self {
            Self::Allowed { why, .. } => vec![Line::Prose("why", why.clone())],
            Self::Bug { known, fixed_in, .. } => {
                let more = format!("sim list bugs {}", known.name);
                let fixed = match fixed_in {
                    Some(releases) => Line::Whole("fixed", format!("in {releases}. More: `{more}`")),
                    None => Line::Whole("more", more),
                };
                vec![Line::Prose("why", known.title.clone()), fixed]
            }
            Self::New => vec![Line::Prose(
                "why",
                "the settings do not allow this, and it is no known bug of this release".to_owned(),
            )],
        }
    }
}

impl Outcome {
    fn kept(&self) -> Option<Kept> {
        properties::find(&self.property)?.kept
    }

    /// Returns what faults can do, such as `lose an acknowledged record`.
    fn effect(&self) -> String {
        let effect = match (self.harm, self.property.as_str()) {
            (_, NO_EXCEPTION) => return format!("make Kafka throw {}", self.subject),
            (_, STEP_ENDS) => return format!("make Kafka's code {}", self.subject),
            (Harm::Lost, _) if self.kept() == Some(Kept::Sent) => "lose a record that was sent",
            (Harm::Lost, _) if matches!(self.cause, Cause::Allowed { by, .. } if by == Allowed::SilentDamage) => {
                "destroy the leader's copy of an acknowledged record"
            }
            (Harm::Lost, _) => "lose an acknowledged record",
            (Harm::Duplicated, _) => "store a record twice",
            (Harm::Reordered, _) => "change the order of a producer's records",
            (Harm::ReadThenGone, _) => "remove a record that a consumer has read",
            (Harm::BrokenTransaction, _) => "break a transaction",
            (Harm::SkippedOffset, _) => "make a consumer skip a record",
            (Harm::Stuck | Harm::Delayed, property) => {
                properties::find(property).map_or("keep the cluster from recovering", |entry| entry.outage)
            }
            (Harm::BrokenInvariant, _) if self.relief.is_some() => "leave a leader without a record",
            (Harm::BrokenInvariant, property) => return format!("break the property {property}"),
        };
        self.relief.map_or(effect.to_owned(), |relief| {
            format!("{effect} {}", phrases::until(relief))
        })
    }

    fn has_unclean_recovery(&self) -> bool {
        self.case.iter().any(|case| case.scenario.unclean_recovery().is_some())
    }

    /// Returns the end of a verdict: the bug, or the setting to blame.
    fn ending(&self) -> String {
        let Cause::Allowed { by, .. } = self.cause else {
            return format!(" ({})", self.cause.label());
        };
        let has_followers = |case: &Case| {
            case.scenario
                .topics
                .iter()
                .any(|topic| case.scenario.replication_of(topic) > 1)
        };
        let setting = match by {
            Allowed::SilentDamage | Allowed::Risk(_) => return ". Kafka does not promise otherwise.".to_owned(),
            Allowed::AcksNone | Allowed::AcksOne | Allowed::NoIdempotence | Allowed::ResetToLatest => &by.to_string(),
            Allowed::UncleanElection if self.faults.admin.is_empty() && self.has_unclean_recovery() => {
                "unclean.recovery.strategy=aggressive"
            }
            Allowed::UncleanElection if self.faults.admin.is_empty() => "unclean.leader.election.enable=true",
            Allowed::UncleanElection => "An unclean election",
            // No number of copies helps if all brokers lose power.
            Allowed::OneCopyPromised if self.faults.power_all == 0 => match &self.case {
                Some(case) if !has_followers(case) => "replication.factor=1",
                Some(case) if case.needs_unclean_setting() => {
                    "With unclean.leader.election.enable=true, min.insync.replicas=1"
                }
                Some(_) | None => "min.insync.replicas=1",
            },
            _ => return ". Kafka does not promise to survive this.".to_owned(),
        };
        format!(". {setting} allows this.")
    }

    /// Returns its faults. Only a narrow race also names its delays, because one message is often under way.
    fn needs(&self) -> String {
        match &self.delays {
            Some(delays) if self.is_narrow() => phrases::spent_with_delays(&self.faults, delays.len()),
            Some(_) | None => phrases::spent(&self.faults),
        }
    }

    /// Words it as the result of a search: `one crash can lose an acknowledged record. acks=1 allows this.`
    pub fn possibility(&self) -> String {
        let has_prelude = self.case.as_ref().is_some_and(|case| case.scenario.prelude.is_some());
        let subject = match self.further_crashes {
            0 if self.case.is_none() && self.fault_count() == 0 => "a run can".to_owned(),
            0 if has_prelude => format!("after these steps, {} can", phrases::spent(&self.faults)),
            0 => format!("{} can", self.needs()),
            further => {
                let mut within_budget = self.faults.clone();
                within_budget.kill -= further;
                format!(
                    "{} can violate a property, and {} would",
                    phrases::spent(&within_budget),
                    phrases::further_crashes(further)
                )
            }
        };
        format!("{subject} {}{}", self.effect(), self.ending())
    }

    /// Words it as the result of a single run: `LOST: m1 was acknowledged, and is gone (known bug KIP-101, fixed in 0.11.0)`.
    pub fn event(&self) -> String {
        format!("{}: {}", self.verdict(), self.happening())
    }

    /// Like [`event`](Self::event), without the first word.
    pub fn happening(&self) -> String {
        let what = match (self.relief, self.kept()) {
            (Some(relief), _) => format!("{}. That lasts {}", self.reason, phrases::until(relief)),
            (None, Some(Kept::Acknowledged)) => format!("{} was acknowledged, and is gone", self.subject),
            (None, _) => self.reason.clone(),
        };
        format!("{what} ({})", self.cause.label_with_fix())
    }

    /// Returns `lost (known bug KIP-966)`.
    pub fn summary(&self) -> String {
        self.summary_with(&self.cause.label())
    }

    fn summary_with(&self, cause: &str) -> String {
        let what = match (self.harm, self.further_crashes) {
            _ if self.property == NO_EXCEPTION => self.subject.clone(),
            (Harm::BrokenInvariant, _) => format!("{} violated", self.property),
            (harm, 0) => harm.word().to_owned(),
            (harm, further) => format!("{} after {}", harm.word(), phrases::further_crashes(further)),
        };
        format!("{what} ({cause})")
    }

    /// Returns its numbered steps between empty lines. Short steps share a line if there would be more than `lines_max`.
    pub fn story_lines(&self, lines_max: usize) -> Vec<Line> {
        const TEXT_WIDTH: usize = COLUMNS_MAX - "  1  ".len();
        let mut steps = self.story.sentences(self.harm, lines_max);
        while steps.len() > lines_max {
            let widths = steps.windows(2).map(|pair| pair[0].len() + "; ".len() + pair[1].len());
            let narrowest = widths.enumerate().min_by_key(|(_, width)| *width);
            let Some((first, _)) = narrowest.filter(|(_, width)| *width <= TEXT_WIDTH) else {
                break;
            };
            let second = steps.remove(first + 1);
            steps[first] += &format!("; {second}");
        }
        let numbered = (1..)
            .zip(&steps)
            .map(|(number, step)| format!("{number:>3}  {}", wrap::lines(step, TEXT_WIDTH).join("\n     ")));
        let margin = (!steps.is_empty()).then(String::new);
        margin
            .clone()
            .into_iter()
            .chain(numbered)
            .chain(margin)
            .map(Line::Bare)
            .collect()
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
    /// Returns all lines. The caller's `closing` lines come last, and count towards the size.
    pub fn lines(&self, catalogue: Catalogue, closing: Vec<Line>) -> Vec<Line> {
        self.lines_about(phrases::cluster(&self.scenario, catalogue), closing)
    }

    /// Like [`lines`](Self::lines), for a cluster that is not the model.
    pub fn lines_about(&self, cluster: String, closing: Vec<Line>) -> Vec<Line> {
        let head = self.head();
        let sentence = match head {
            None => self.without_outcome(),
            Some(head) if head.relief.is_some() && !self.outcomes.iter().any(Outcome::is_loss) => {
                format!("no loss was found, but {}", head.possibility())
            }
            Some(head) => head.possibility(),
        };
        let verdict = self.verdict();
        let mut top = match self.other_harms(head) {
            None => vec![Line::Verdict(verdict, sentence)],
            Some(others) if LABEL_WIDTH + format!("{verdict}: {sentence}").len() > COLUMNS_MAX => {
                vec![Line::Verdict(
                    verdict,
                    format!("{}. {others}", sentence.trim_end_matches('.')),
                )]
            }
            Some(others) => vec![Line::Verdict(verdict, sentence), Line::Prose("", others)],
        };
        top.extend(self.interruption_line());
        top.push(Line::Prose("cluster", self.cluster(head, cluster)));
        top.extend(
            self.stand_ins
                .iter()
                .map(|stand_ins| Line::Prose("", stand_ins.clone())),
        );

        let mut rest = head.map(|head| self.race_lines(head)).unwrap_or_default();
        rest.extend(head.iter().flat_map(|head| head.cause.lines()));
        rest.extend(self.remedy_line(head));
        let others = self
            .outcomes
            .iter()
            .filter(|outcome| head.is_none_or(|head| !std::ptr::eq(head, *outcome)));
        rest.extend(under("also", others.flat_map(with_trace), Line::Whole));
        rest.extend(self.violation_line());
        rest.extend(self.extent_line(head));
        rest.extend(self.assumptions_line());
        rest.extend(self.open_bugs_line());
        // Another bug or an unused fault cannot undo a loss that was found.
        let matters =
            |gap: &&Gap| !head.is_some_and(Outcome::is_loss) || matches!(gap, Gap::EndedRuns(_) | Gap::Omitted(_));
        rest.extend(under(
            "gaps",
            self.gaps.iter().filter(matters).map(Gap::to_string),
            Line::Prose,
        ));
        let trace = head.and_then(|head| head.trace.as_deref());
        rest.extend(trace.map(|trace| Line::Whole("see it", format!("sim replay {}", quoted(trace)))));
        rest.extend(closing);

        let used: usize = top
            .iter()
            .chain(&rest)
            .map(|line| line.to_string().lines().count())
            .sum();
        let room = LINES_MAX
            .saturating_sub(used + 2)
            .clamp(STORY_LINES_MIN, STORY_LINES_MAX);
        [top, head.map(|head| head.story_lines(room)).unwrap_or_default(), rest].concat()
    }

    /// Other origins say in their own words why they have stopped.
    fn interruption_line(&self) -> Option<Line> {
        let is_cut_short = self.is_interrupted && matches!(self.origin, Origin::Explore | Origin::Check);
        is_cut_short.then(|| Line::Prose("stopped", "interrupted before the end of the search".to_owned()))
    }

    fn cluster(&self, head: Option<&Outcome>, cluster: String) -> String {
        let scenario = &self.scenario;
        let mut parts = vec![cluster];
        // Kafka's own producer is idempotent by default, so a duplicate below a green needs its reason here.
        let is_of_retry = |outcome: &Outcome| {
            matches!(
                outcome.cause,
                Cause::Allowed {
                    by: Allowed::NoIdempotence,
                    ..
                }
            )
        };
        let is_unset = scenario
            .clients
            .iter()
            .any(|client| matches!(client, Client::Producer { idempotent: None, .. }));
        parts.extend(
            (head.is_none() && is_unset && self.outcomes.iter().any(is_of_retry)).then(|| "no idempotence".to_owned()),
        );
        let records = self.records();
        // The verdict of a proof has the records itself.
        let is_proof = matches!(self.extent, Extent::AllStates(_));
        parts.extend((head.is_none() && records > 0 && !is_proof).then(|| counted(records, "record")));
        // The verdict names the budget of a green, and the faults of an outcome. Beside those, the budget is worth no second line.
        let budget = phrases::budget(&scenario.faults);
        let fits = LABEL_WIDTH + parts[0].len() + ", ".len() + budget.len() <= COLUMNS_MAX;
        let is_inconclusive = matches!(self.extent, Extent::Inconclusive(..));
        parts.extend(head.map_or(is_inconclusive, |_| fits).then_some(budget));
        let steps = scenario
            .prelude
            .as_ref()
            .map(|prelude| counted(prelude.decisions.len(), "step"));
        parts.extend(steps.map(|steps| format!("after the {steps} of its lines")));
        let shown = head.and_then(|head| head.case.as_ref()).map(|case| &case.scenario);
        let is_simpler = shown.is_some_and(|shown| {
            shown.control != scenario.control || shown.clients != scenario.clients || shown.topics != scenario.topics
        });
        parts.join(", ")
            + if is_simpler {
                ". The trace has a simpler cluster"
            } else {
                ""
            }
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
        (!is_loss || self.verdict().plain() != word).then(|| Line::Prose("property", format!("{word} {property}")))
    }
}

impl Threshold {
    /// Says why an answer does not pass, unless its verdict is the reason.
    pub fn line(&self, answer: &Answer) -> Option<Line> {
        let text = match (self.failing(answer), &self.expected) {
            (Some(outcome), Some(expected)) => format!("{expected}, and not: {}", outcome.summary()),
            (Some(outcome), None) if answer.head().is_none() => format!("no harm, and not: {}", outcome.summary()),
            (Some(_), None) => return None,
            (None, _) => format!("{}, which was not found", self.missing(answer)?),
        };
        Some(Line::Prose("expected", text))
    }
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

/// Returns the summary of an outcome with its trace, in two lines if one is too narrow.
fn with_trace(outcome: &Outcome) -> Vec<String> {
    let mut summary = outcome.summary();
    let Some(trace) = &outcome.trace else {
        return vec![summary];
    };
    let fits = |summary: &str| LABEL_WIDTH + summary.len() + 3 + trace.len() <= COLUMNS_MAX;
    // Who has found a bug is not worth a second line.
    if let Cause::Bug {
        known, is_ours: true, ..
    } = outcome.cause
        && !fits(&summary)
    {
        summary = outcome.summary_with(&format!("bug {}", known.name));
    }
    if fits(&summary) {
        return vec![format!("{summary}   {trace}")];
    }
    vec![summary, format!("  {trace}")]
}

/// Returns the lines for one scenario under several sets of rules, each with its name: a table, and the steps of its first outcome.
pub fn comparison(answers: &[(&str, &Answer)], closing: Vec<Line>) -> Vec<Line> {
    let Some((_, first)) = answers.first() else {
        return closing;
    };
    let heads = || answers.iter().filter_map(|(name, answer)| Some((name, answer.head()?)));
    let worst = heads().min_by_key(|(_, head)| (head.cause != Cause::New, head.harm));
    let is_open = answers
        .iter()
        .any(|(_, answer)| matches!(answer.extent, Extent::Inconclusive(..)));
    let verdict = match worst {
        Some((_, worst)) => {
            let count = heads().filter(|(_, head)| head.effect() == worst.effect()).count();
            let share = if count == answers.len() {
                "each".to_owned()
            } else {
                count.to_string()
            };
            let sentence = format!("faults can {} under {share} of these rules", worst.effect());
            Line::Verdict(worst.verdict().plain(), sentence)
        }
        None if is_open => Line::Verdict(Verdict::Inconclusive, "see the table".to_owned()),
        None => Line::Verdict(Verdict::NoneFound, format!("{} under these rules", first.claim())),
    };
    let cluster = format!(
        "{}, {}",
        phrases::settings(&first.scenario).join(", "),
        phrases::budget(&first.scenario.faults)
    );
    let mut lines = vec![verdict];
    lines.extend(answers.iter().find_map(|(_, answer)| answer.interruption_line()));
    lines.push(Line::Prose("model", cluster + &phrases::switches(&first.scenario)));
    lines.push(Line::Bare(String::new()));
    lines.extend(table(answers));
    lines.push(Line::Bare(String::new()));
    if let Some((name, head)) = worst {
        lines.push(Line::Bare(format!("With {name}:")));
        lines.extend(head.story_lines(STORY_LINES_MAX).into_iter().skip(1));
        for trace in head.trace.iter().map(|trace| quoted(trace)) {
            lines.push(Line::Whole("see it", format!("sim replay {trace}")));
            lines.push(Line::Whole("why", format!("sim explain {trace}")));
        }
    }
    let green = answers
        .iter()
        .filter(|(_, answer)| !answer.outcomes.iter().any(Outcome::is_loss));
    let gaps = green.flat_map(|(name, answer)| answer.gaps.iter().map(move |gap| format!("{name}: {gap}")));
    lines
        .into_iter()
        .chain(under("gaps", gaps, Line::Prose))
        .chain(closing)
        .collect()
}

/// Returns a row for each answer. Rows with equal results are joined.
fn table(answers: &[(&str, &Answer)]) -> Vec<Line> {
    let mut rows = vec![["rules", "verdict", "after", "cause"].map(str::to_owned)];
    for (name, answer) in answers {
        let [after, cause] = match (answer.head(), &answer.extent) {
            (Some(head), _) if head.is_narrow() => {
                let delays = head.delays.iter().flatten().count();
                [
                    format!("{}, {delays} delays", phrases::spent(&head.faults)),
                    head.cause.label_with_fix(),
                ]
            }
            (Some(head), _) => [phrases::spent(&head.faults), head.cause.label_with_fix()],
            (None, Extent::AllStates(_)) => ["any order of events".to_owned(), "-".to_owned()],
            (None, Extent::Sample(runs)) => [runs.clone(), "a random search is not a proof".to_owned()],
            (None, _) => ["-".to_owned(), answer.without_outcome()],
        };
        let row = [(*name).to_owned(), answer.verdict().word(), after, cause];
        match rows.iter_mut().find(|earlier| earlier[1..] == row[1..]) {
            Some(earlier) => earlier[0] += &format!(", {name}"),
            None => rows.push(row),
        }
    }
    let width = |column: usize| rows.iter().map(|row| row[column].len()).max().unwrap_or(0);
    let line = |[rules, verdict, after, cause]: &[String; 4]| {
        Line::Bare(format!(
            "  {rules:0$}  {verdict:1$}  {after:2$}  {cause}",
            width(0),
            width(1),
            width(2)
        ))
    };
    rows.iter().map(line).collect()
}
