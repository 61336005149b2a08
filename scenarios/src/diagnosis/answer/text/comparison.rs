//! Words the answers to one question under several releases or settings as a table.

use std::collections::BTreeSet;

use models::rules::plane;
use serde::Serialize;
use sim_core::words::{counted, grouped};
use sim_formats::scenario::schema::{Control, Scenario};
use sim_text::input::wrap;
use sim_tools::coverage::why_inconclusive;

use super::{COLUMNS_MAX, Line, STORY_LINES_MAX, replay_line, under};
use crate::diagnosis::answer::{Answer, Cause, Extent, Outcome, Verdict, phrases};

/// The column of faults wraps if the table is too wide, but it keeps this width.
const NEEDS_WIDTH_MIN: usize = 18;

/// The seeds of a search, and how many of them lose an acknowledged record.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct LosingSeeds {
    pub losing: u64,
    pub seeds: u64,
}

/// The searches of a table.
pub struct Comparison<'c> {
    /// What the rows differ in, such as `release`.
    pub heading: &'static str,
    /// Each answer with the title of its row.
    pub rows: Vec<(&'c str, &'c Answer)>,
    /// The seeds of each row that lose a record, if they were counted.
    pub losing_seeds: Vec<Option<LosingSeeds>>,
    /// Whether the steps of the worst outcome follow the table.
    pub has_story: bool,
}

/// Returns the title of a row, such as `3.9, ZooKeeper`. `named` is what the user has typed, and its version is kept.
pub fn release_title(scenario: &Scenario, named: &str) -> String {
    if plane(&scenario.preset).is_none() {
        return scenario.preset.clone();
    }
    let name = if named.contains('.') { named } else { &scenario.preset };
    let controller = match scenario.control {
        Control::ZooKeeper { .. } => "ZooKeeper",
        Control::Kraft { .. } | Control::KraftCombined { .. } => "KRaft",
    };
    format!("{}, {controller}", name.rsplit('-').next().unwrap_or(name))
}

impl Comparison<'_> {
    /// Returns the verdict, the table, and what limits each row. There must be at least one row.
    pub fn lines(&self) -> Vec<Line> {
        let mut lines = vec![self.verdict_line()];
        lines.extend(self.answers().find_map(Answer::interruption_line));
        lines.extend([Line::Prose("cluster", self.cluster()), Line::Bare(String::new())]);
        lines.extend(self.table());
        lines.push(Line::Bare(String::new()));
        if let Some((title, worst)) = self.worst()
            && self.has_story
        {
            lines.push(Line::Bare(format!("How it happens in {title}:")));
            lines.extend(worst.story_lines(STORY_LINES_MAX).into_iter().skip(1));
        }
        let news = |answer: &Answer| {
            let further = answer
                .further_outcomes()
                .filter(|outcome| answer.names_trace_of(outcome));
            further.map(Outcome::possibility).collect()
        };
        lines.extend(under("also", self.of_each_row(news), Line::Prose));
        lines.extend(self.searched_line());
        if self.has_seeds() {
            let text = "the seeds that lose a record compare the rows, and are no probability in production";
            lines.push(Line::Prose("seeds", text.to_owned()));
        }
        lines.extend(under("however", self.of_each_row(limits_of), Line::Prose));
        lines.extend(under(
            "assumes",
            self.of_each_row(|answer| Vec::from_iter(answer.assumed(!self.has_story))),
            Line::Prose,
        ));
        let named = self
            .answers()
            .flat_map(|answer| answer.outcomes.iter().filter(|outcome| answer.names_trace_of(outcome)));
        let labels = std::iter::once("replay").chain(std::iter::repeat(""));
        lines.extend(
            labels
                .zip(named)
                .filter_map(|(label, outcome)| replay_line(label, outcome)),
        );
        lines
    }

    fn answers(&self) -> impl Iterator<Item = &Answer> {
        self.rows.iter().map(|(_, answer)| *answer)
    }

    fn worst(&self) -> Option<(&str, &Outcome)> {
        let heads = self
            .rows
            .iter()
            .filter_map(|(title, answer)| Some((*title, answer.head()?)));
        heads.min_by_key(|(_, head)| (head.cause != Cause::New, head.further_crashes > 0, head.harm))
    }

    fn verdict_line(&self) -> Line {
        let all = self.rows.len();
        if let Some((_, worst)) = self.worst() {
            let is_same =
                |head: &&Outcome| head.effect() == worst.effect() && head.verdict().plain() == worst.verdict().plain();
            let count = self.answers().filter_map(Answer::head).filter(is_same).count();
            let count = if count == all {
                "each".to_owned()
            } else {
                count.to_string()
            };
            let sentence = format!("faults can {} in {count} of these {all} cases", worst.effect());
            return Line::Verdict(worst.verdict().plain(), sentence);
        }
        if self.answers().any(|answer| answer.verdict() == Verdict::NotAsExpected) {
            return Line::Verdict(Verdict::NotAsExpected, "the expected damage cannot happen".to_owned());
        }
        if self.answers().any(|answer| answer.verdict() == Verdict::Inconclusive) {
            let gaps = BTreeSet::from_iter(self.answers().flat_map(|answer| &answer.not_modelled));
            let why = why_inconclusive(gaps).unwrap_or_else(|| "not every search has reached a result".to_owned());
            return Line::Verdict(Verdict::Inconclusive, why);
        }
        // The table with a story is that of the first command, for which scripts expect `none found`.
        let is_proved = !self.has_story && self.answers().all(|answer| answer.verdict() == Verdict::Holds);
        let verdict = if is_proved { Verdict::Holds } else { Verdict::NoneFound };
        Line::Verdict(verdict, format!("{} in these {all} cases", self.rows[0].1.claim()))
    }

    fn has_seeds(&self) -> bool {
        self.losing_seeds.iter().any(Option::is_some)
    }

    /// Appends the column with the seeds that lose a record to the column of the results.
    fn add_seeds(&self, rows: &mut [[String; 4]]) {
        let cell = |count: &Option<LosingSeeds>| match count {
            Some(count) => format!("{} of {}", grouped(count.losing), grouped(count.seeds)),
            None => "-".to_owned(),
        };
        let cells = ["losing seeds".to_owned()]
            .into_iter()
            .chain(self.losing_seeds.iter().map(cell));
        let width = rows.iter().map(|row| row[1].len()).max().unwrap_or(0);
        for (row, cell) in rows.iter_mut().zip(cells) {
            row[1] = format!("{:width$}  {cell}", row[1]);
        }
    }

    fn has_one_budget(&self) -> bool {
        self.answers()
            .all(|answer| answer.scenario.faults == self.rows[0].1.scenario.faults)
    }

    /// Describes what the clusters of all rows have in common.
    fn cluster(&self) -> String {
        let first = &self.rows[0].1.scenario;
        let mut parts = phrases::settings(first);
        parts.retain(|part| {
            self.answers()
                .all(|answer| phrases::settings(&answer.scenario).contains(part))
        });
        parts.insert(0, "model of Kafka".to_owned());
        if self.answers().all(|answer| answer.scenario.preset == first.preset) {
            parts[0] += &format!(" {}", release_title(first, ""));
        }
        if self.has_one_budget() {
            parts.push(phrases::budget(&first.faults));
        }
        let has_same_switches = self.answers().all(|answer| answer.scenario.switches == first.switches);
        parts.join(", ")
            + &if has_same_switches {
                phrases::switches(first)
            } else {
                String::new()
            }
    }

    fn table(&self) -> Vec<Line> {
        let faults = if self.has_one_budget() { "needs" } else { "with" };
        let mut rows = vec![[self.heading, "result", faults, "cause"].map(str::to_owned)];
        for (title, answer) in &self.rows {
            let [needs, cause] = match answer.head() {
                Some(head) => [head.needs(), head.short_cause_with_fix()],
                None if self.has_one_budget() => Default::default(),
                None => [phrases::needs(&answer.scenario.faults, true), String::new()],
            };
            let has_only_delay = answer.head().is_some_and(|head| head.relief.is_some())
                && !answer.outcomes.iter().any(Outcome::is_loss);
            let result = if has_only_delay {
                format!("{}, no loss found", answer.verdict().word())
            } else {
                answer.verdict().word()
            };
            rows.push([(*title).to_owned(), result, needs, cause]);
        }
        if self.has_seeds() {
            self.add_seeds(&mut rows);
        }
        for column in [2, 3] {
            if rows[1..].iter().all(|row| row[column].is_empty()) {
                rows[0][column].clear();
            }
        }
        let [first, second, third, last] =
            [0, 1, 2, 3].map(|column| rows.iter().map(|row| row[column].len()).max().unwrap_or(0));
        let room = COLUMNS_MAX.saturating_sub(first + second + last + 4 * "  ".len());
        let third = third.min(room.max(NEEDS_WIDTH_MIN));
        let mut lines = Vec::new();
        for [title, result, needs, cause] in &mut rows {
            for needs in wrap::lines(needs, third) {
                let [title, result, cause] = [&mut *title, result, cause].map(std::mem::take);
                let line = format!("  {title:first$}  {result:second$}  {needs:third$}  {cause}");
                lines.push(Line::Bare(line.trim_end().to_owned()));
            }
        }
        lines
    }

    fn searched_line(&self) -> Option<Line> {
        let events = counted(self.answers().map(Answer::events).sum::<u64>(), "event");
        let mut text = format!("{events} with seed {}", self.rows[0].1.seed?);
        if self.answers().any(|answer| answer.verdict() == Verdict::NoneFound) {
            text += ". \"none found\" is not a proof";
        }
        if self.answers().any(|answer| answer.verdict() == Verdict::Holds) {
            text += ". HOLDS means that all states were searched";
        }
        Some(Line::Prose("searched", text))
    }

    /// Returns the sentences about each row behind its title. A sentence that is true of all rows is returned once, without a title.
    fn of_each_row(&self, sentences_of: impl Fn(&Answer) -> Vec<String>) -> Vec<String> {
        let mut all = sentences_of(self.rows[0].1);
        all.retain(|sentence| self.answers().all(|answer| sentences_of(answer).contains(sentence)));
        for (title, answer) in &self.rows {
            let mut sentences = sentences_of(answer);
            sentences.retain(|sentence| !all.contains(sentence));
            all.extend(sentences.iter().map(|sentence| format!("in {title}: {sentence}")));
        }
        all
    }
}

/// Returns everything that could change the result of a row.
fn limits_of(answer: &Answer) -> Vec<String> {
    let mut limits = Vec::from_iter(answer.stand_ins.clone());
    if let Extent::Inconclusive(_, why) = &answer.extent {
        limits.push(why.clone());
    }
    if let (Some(claim), None) = (answer.missing(), answer.head()) {
        limits.push(format!("{claim} was expected, but not found"));
    }
    if !answer.outcomes.iter().any(Outcome::is_loss) {
        limits.extend(answer.without_effect());
    }
    [limits, answer.warnings()].concat()
}
