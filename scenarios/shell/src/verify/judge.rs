//! Finds the commands to which each output of the notes belongs, and judges it.

use std::collections::BTreeSet;
use std::ops::Range;

use sim_core::words::{counted, prose_list};

use crate::notes::{NoteLine, Passage, Position, is_tool_output};
use crate::verify::compare::{Comparison, Difference, Rules, compare, with_sums};
use crate::verify::forms;
use crate::verify::items::{self, Item, Parsed, Syntax, TOTAL};
use crate::verify::run::{Run, Step};
use crate::verify::values::Ids;

/// Maximum number of commands before an output that may have printed it.
const CANDIDATES_MAX: usize = 12;
/// Maximum number of pairs of lines that all comparisons of a run may look at.
const PAIRS_MAX: usize = 50_000_000;
const UNRELATED: &str = "no command before it prints such lines";

/// The result for an output of the notes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Outcome {
    /// It agrees. The sentences name the parts that were not compared.
    Agrees(Vec<String>),
    Differs(Vec<Difference>),
    NotCompared(&'static str),
}

/// An output of the notes.
#[derive(Clone, Debug)]
pub(crate) struct Judged {
    /// The index of the last command before it.
    pub(crate) step: usize,
    /// The number of its first line.
    pub(crate) line: usize,
    pub(crate) outcome: Outcome,
}

/// The output of one command or of several in a row.
struct Candidate {
    steps: Range<usize>,
    /// Whether the notes may show any part of it, as of a consumer in another terminal.
    is_excerpt: bool,
}

struct Judge<'r> {
    run: &'r Run<'r>,
    ids: Ids,
    /// The steps that have an output in the notes already.
    taken: BTreeSet<usize>,
    pairs_left: usize,
}

/// Judges all outputs in the order of the notes.
pub(crate) fn outputs(run: &Run<'_>) -> Vec<Judged> {
    let mut judge = Judge {
        run,
        ids: Ids::default(),
        taken: BTreeSet::new(),
        pairs_left: PAIRS_MAX,
    };
    let mut all = Vec::new();
    for (at, step) in run.steps.iter().enumerate() {
        for passage in step.command.shown() {
            let outcome = judge.passage(at, passage);
            let line = passage.lines.first().map_or(0, |line| line.number);
            all.extend(outcome.map(|outcome| Judged {
                step: at,
                line,
                outcome,
            }));
        }
    }
    all
}

impl Judge<'_> {
    /// Returns `None` for lines that are no output after all, such as an ordinary comment.
    fn passage(&mut self, at: usize, passage: &Passage) -> Option<Outcome> {
        let step = &self.run.steps[at];
        let has_known_form = passage.lines.iter().any(|line| is_tool_output(&line.text));
        let parsed = items::parse(&passage.lines, forms::syntax(step).unwrap_or(Syntax::Tool));
        let is_comment = passage.position == Position::Comments && !has_known_form;
        if parsed.items.is_empty() {
            return (parsed.logs > 0 && !is_comment).then_some(Outcome::NotCompared("it has only lines of a log"));
        }
        let is_further = self.taken.contains(&at);
        let mut results = Vec::new();
        for candidate in self.candidates(at, passage) {
            match self.compare(&candidate, passage) {
                Ok((comparison, remarks)) if comparison.differences.is_empty() && comparison.related > 0 => {
                    self.ids = comparison.ids;
                    self.taken.extend(candidate.steps.filter(|_| !candidate.is_excerpt));
                    return Some(Outcome::Agrees(remarks));
                }
                result => results.push((candidate, result.map(|(comparison, _)| comparison))),
            }
        }
        let own = results
            .iter()
            .position(|(candidate, _)| candidate.steps == (at..at + 1));
        let reason = own.and_then(|own| results[own].1.as_ref().err().copied());
        let has_rows = parsed.items.iter().any(|item| !item.cells.is_empty());
        // A block below a producer often shows the terminal of a consumer.
        let is_misplaced = forms::only_changes(step) && (has_rows || (step.produces() && !parsed.items[0].is_optional));
        let is_certain = match passage.position {
            Position::Below => true,
            Position::LaterBlock => !is_misplaced,
            Position::Comments | Position::LaterSection => has_known_form && !is_misplaced,
        };
        let counts = |(index, (candidate, result)): (usize, (Candidate, Result<Comparison, _>))| {
            let comparison = result.ok()?;
            let is_own = Some(index) == own && is_certain;
            (is_own || (comparison.related > 0 && !is_further)).then_some((candidate, comparison))
        };
        let differing = results.into_iter().enumerate().filter_map(counts);
        match differing.min_by_key(|(_, found)| (found.related == 0, found.differences.len())) {
            Some((candidate, comparison)) => {
                self.ids = comparison.ids;
                self.taken.extend(candidate.steps.filter(|_| !candidate.is_excerpt));
                Some(Outcome::Differs(comparison.differences))
            }
            None if is_comment => None,
            None if is_further => Some(Outcome::NotCompared("it follows another output without a command")),
            None => Some(Outcome::NotCompared(reason.unwrap_or(UNRELATED))),
        }
    }

    /// Returns the outputs that a passage behind a step may show, the most probable one first.
    fn candidates(&self, at: usize, passage: &Passage) -> Vec<Candidate> {
        let steps = &self.run.steps;
        let command = steps[at].command;
        let is_transcript =
            passage.position == Position::Comments || (passage.position == Position::Below && command.has_prompt());
        let is_in_group = |earlier: &usize| {
            let other = steps[*earlier].command;
            let has_output = other.shown().iter().any(|shown| shown.position != Position::Comments);
            !is_transcript && other.block() == command.block() && !has_output
        };
        let earlier = (0..at)
            .rev()
            .take_while(is_in_group)
            .filter(|at| !steps[*at].command.is_remark());
        let group: Vec<usize> = [at].into_iter().chain(earlier).take(CANDIDATES_MAX).collect();
        let free = || group.iter().copied().filter(|at| !self.taken.contains(at));
        let together = free()
            .filter(|first| *first != at && !self.taken.contains(&at))
            .map(|first| first..at + 1);
        let ranges = free().map(|at| at..at + 1).chain(together);
        let mut all: Vec<Candidate> = ranges
            .map(|steps| Candidate {
                steps,
                is_excerpt: false,
            })
            .collect();
        if steps[at].produces() && passage.position != Position::Comments {
            let consumers = (0..at)
                .rev()
                .filter(|at| !steps[*at].later.is_empty())
                .take(CANDIDATES_MAX);
            all.extend(consumers.map(|at| Candidate {
                steps: at..at + 1,
                is_excerpt: true,
            }));
        }
        all
    }

    /// Compares a passage with an output. Returns also the sentences about the parts that were not compared.
    fn compare(&mut self, candidate: &Candidate, passage: &Passage) -> Result<(Comparison, Vec<String>), &'static str> {
        let steps = &self.run.steps[candidate.steps.clone()];
        let syntax = match steps {
            [step] => forms::syntax(step)?,
            _ => Syntax::Tool,
        };
        let comparable = steps.iter().filter(|step| forms::syntax(step).is_ok());
        let mut own: Vec<Item> = comparable.flat_map(|step| own_items(step, syntax)).collect();
        let mut shown = items::parse(&passage.lines, syntax);
        // A consumer prints its total when it ends, and the notes do not say when the author has ended it.
        if steps.iter().any(|step| !step.later.is_empty()) || !own.iter().any(|item| item.text.starts_with(TOTAL)) {
            shown.items.retain(|item| !item.text.starts_with(TOTAL));
        }
        if shown.items.is_empty() {
            return Err("the consumer has not ended");
        }
        own.iter_mut().for_each(|item| item.is_optional |= candidate.is_excerpt);
        let pairs = shown.items.len().saturating_mul(own.len());
        self.pairs_left = self.pairs_left.checked_sub(pairs).ok_or("the outputs are too long")?;
        let rules = Rules {
            syntax,
            is_ordered: matches!(steps, [step] if step.reads_in_order),
        };
        let exact = compare(&shown, &own, rules, &self.ids);
        let mut remarks = Vec::from_iter((shown.logs > 0).then(|| format!("{} of a log", counted(shown.logs, "line"))));
        if !exact.further_columns.is_empty() {
            remarks.push(format!(
                "{}, which the notes lack",
                prose_list(&exact.further_columns, "and")
            ));
        }
        if exact.differences.is_empty() || self.run.spread.is_empty() {
            return Ok((exact, remarks));
        }
        let reads_one_of_several = steps.iter().filter_map(Step::consumer).any(|call| {
            call.words.has("--partition")
                && call
                    .words
                    .flag("--topic")
                    .is_some_and(|topic| self.run.spread.contains(topic))
        });
        if reads_one_of_several {
            return Err("records without a key go to random partitions");
        }
        let summed = Parsed {
            items: with_sums(&shown.items, &self.run.spread),
            ..shown
        };
        let by_sums = compare(&summed, &with_sums(&own, &self.run.spread), rules, &self.ids);
        remarks.push("the partitions of records without a key, of which only the sums count".to_owned());
        Ok((if by_sums.differences.is_empty() { by_sums } else { exact }, remarks))
    }
}

/// Returns the items that a step has printed. Notes may leave out its errors, and the records that it gets later.
fn own_items(step: &Step<'_>, syntax: Syntax) -> Vec<Item> {
    let all = step.output.iter().chain(&step.later).cloned().enumerate();
    let lines: Vec<NoteLine> = all.map(|(number, text)| NoteLine { number, text }).collect();
    let mut items = items::parse(&lines, syntax).items;
    for item in &mut items {
        let is_warning = !step.effects.has_failed && step.effects.errors.contains(&lines[item.line].text);
        item.is_optional |= is_warning || item.line >= step.output.len();
    }
    items
}
