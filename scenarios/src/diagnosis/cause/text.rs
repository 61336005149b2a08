//! Prints causes in words, in the columns of an explanation.

use sim_core::words::{counted, grouped, truncated_list};
use sim_explain::causality::paragraph;

use super::{Cause, Causes, Diagnosis, Evidence, Refutation};
use crate::diagnosis::answer::{self, Outcome};
use crate::diagnosis::known::{Known, KnownKind, Status};
use crate::diagnosis::search::Coverage;

/// Maximum number of rules to name.
const NAMES_MAX: usize = 6;
const UNCONFIRMED: &str = "The searches have not confirmed this within their budget.";

impl Diagnosis {
    /// Returns the known defect, the causes with their searches, and the rules that only seem to be causes.
    pub fn text(&self) -> String {
        let mut text = self.known.map(known).unwrap_or_default();
        for (cause, label) in self.causes.labelled() {
            text += &cause.text(label);
            text += &paragraph("searched", None, &self.searched(cause));
        }
        if !self.smallest_cure.is_empty() || self.causes.found.is_empty() && self.known.is_none() {
            text += &self.without_cause();
        }
        let labels = std::iter::once("no cause").chain(std::iter::repeat(""));
        for ((rule, value, refutation), label) in self.refuted.iter().zip(labels) {
            let why = match refutation {
                Refutation::FoundAgain(steps) => format!("a search finds the violation in {}", counted(*steps, "step")),
                Refutation::Breaks(property) => format!("it violates {property} instead"),
            };
            let words = format!("{rule}={value} prevents only these steps: {why}.");
            text += &paragraph(label, None, &words);
        }
        text
    }

    /// Returns one cause. `outcome` is what a search or a replay reports for the same violation, so that all commands agree.
    pub fn short_text(&self, outcome: Option<&Outcome>) -> String {
        let Some(outcome) = outcome.filter(|outcome| outcome.cause != answer::Cause::New) else {
            return match (
                self.known,
                self.causes.labelled().min_by_key(|(_, label)| *label != "cause"),
            ) {
                (Some(bug), _) => known(bug),
                (None, Some((cause, label))) => cause.text(label) + &paragraph("searched", None, &self.searched(cause)),
                (None, None) => self.without_cause(),
            };
        };
        let mut text = paragraph("cause", None, &outcome.cause_sentence());
        let answer::Cause::Bug { known, .. } = outcome.cause else {
            return text;
        };
        text += &paragraph("", None, &format!("sim list bugs {}", known.name));
        if let Some(fix) = self
            .causes
            .found
            .iter()
            .find(|cause| known.fix().contains_key(cause.rule))
            && let Some(parts) = &fix.parts
        {
            text += &paragraph("the bug", Some(parts.step), &parts.here);
            text += &paragraph("if fixed", Some(parts.step), &parts.otherwise);
        }
        text
    }

    /// Says that no single rule is the cause, and which rules are the cause together.
    fn without_cause(&self) -> String {
        if self.smallest_cure.is_empty() {
            return self.causes.text();
        }
        let rules = self.smallest_cure.iter().map(|(rule, value)| format!("{rule}={value}"));
        let rules = rules.collect::<Vec<_>>().join(" and ");
        let words =
            format!("no rule by itself, but {rules} together. The same steps still fail if one of them is missing.");
        self.causes.without_single_rule(&words)
    }

    /// Describes the search for a cause.
    fn searched(&self, cause: &Cause) -> String {
        let result = match self.confirmed[cause.rule] {
            Coverage::Events(0) => return format!("nothing. {UNCONFIRMED}"),
            Coverage::AllStates(states) => format!("the violation is then in none of all {} states", grouped(states)),
            Coverage::Events(events) => format!("{} events then show no such violation", grouped(events)),
        };
        let caveat = match self.evidence(cause) {
            Evidence::AllStates => "",
            Evidence::Sampled => " That is no proof.",
            Evidence::Weak if self.is_out_of_reach => {
                " That is weak evidence, because within their budget the searches also miss it under the rules of the trace."
            }
            Evidence::Weak => " That is weak evidence, because the budget has ended before the rule was confirmed.",
        };
        format!("with the faults, commands and records of this trace, {result}.{caveat}")
    }
}

fn known(known: &Known) -> String {
    let Known { name, title, page, .. } = known;
    let words = match known.kind {
        KnownKind::Defect if known.status == Status::Withdrawn => format!("{name}, an error of the model: {title}"),
        KnownKind::Defect if known.is_historic() => format!("{name}, a defect that later releases have fixed: {title}"),
        KnownKind::Defect => format!("{name}, a defect of Kafka: {title}"),
        KnownKind::Accepted => format!("{name}. Kafka accepts this: {title}"),
        KnownKind::Limit => format!("{name}, a limit of Kafka: {title}"),
    };
    paragraph("known", None, &format!("{words}. See {page}"))
}

impl Causes {
    /// Returns all causes as text, or a statement that no single rule is one.
    pub fn text(&self) -> String {
        if self.found.is_empty() {
            return self.without_single_rule(&self.none());
        }
        self.labelled().map(|(cause, label)| cause.text(label)).collect()
    }

    /// Returns each cause with its label. Only a confirmed one is called a cause.
    fn labelled(&self) -> impl Iterator<Item = (&Cause, &'static str)> {
        let mut next = "cause";
        self.found.iter().map(move |cause| {
            if self.unconfirmed.contains(&cause.rule) {
                (cause, "maybe")
            } else {
                (cause, std::mem::replace(&mut next, "also"))
            }
        })
    }

    fn without_single_rule(&self, words: &str) -> String {
        if self.unconfirmed.is_empty() {
            paragraph("cause", None, words)
        } else {
            paragraph("maybe", None, &format!("{words} {UNCONFIRMED}"))
        }
    }

    fn none(&self) -> String {
        let Self { older, newest, .. } = self;
        if older.is_empty() {
            return format!("no rule. No rule is older than in {newest}, and no change of one removes the violation.");
        }
        let names = truncated_list(older.iter().map(|(name, _)| name), NAMES_MAX);
        let together = match (older.len(), self.together) {
            (1, _) => "",
            (_, true) => "; all together do",
            (_, false) => ", nor do all together",
        };
        let rules = if older.len() == 1 { "rule is" } else { "rules are" };
        format!(
            "no rule by itself. {} {rules} older than in {newest} ({names}); none removes the violation when it alone is \
             changed{together}.",
            older.len()
        )
    }
}

impl Cause {
    fn text(&self, label: &str) -> String {
        let Self {
            rule, value, instead, ..
        } = self;
        let source = self.source.replace("no release", "no release does so");
        let about = sentence(self.about);
        let words = match *instead {
            "on" => format!("{rule} is {value}. With it on the same steps violate nothing: {about} ({source})."),
            _ => {
                format!("{rule} is {value}. With {instead} the same steps violate nothing. It says {about} ({source}).")
            }
        };
        let mut text = paragraph(label, None, &words);
        if let Some(parts) = &self.parts {
            text += &paragraph("here", Some(parts.step), &parts.here);
            text += &paragraph("otherwise", Some(parts.step), &parts.otherwise);
        }
        text
    }
}

/// Adapts a sentence for use at the end of another one.
fn sentence(text: &str) -> String {
    let text = text.trim_end_matches('.');
    let mut letters = text.chars();
    let first = letters.next().map(|letter| letter.to_ascii_lowercase());
    first.into_iter().chain(letters).collect()
}
