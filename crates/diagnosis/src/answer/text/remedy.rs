//! Words the row `try`: the change, what remains with it, and its price.

use sim_core::words::{joined, labelled_list, plural};

use super::{Line, noun};
use crate::answer::phrases::{self, bug_name};
use crate::answer::{Answer, Outcome};

impl Answer {
    pub(super) fn remedy_line(&self, head: Option<&Outcome>) -> Option<Line> {
        let (remedy, head) = self.remedy.as_ref().zip(head)?;
        let harm = noun(head.harm);
        let mut result = match &remedy.remaining {
            Some(race) if race.is_narrow() && !race.cause.is_allowed() => {
                format!(
                    "That prevents this {harm}, but not another that needs late messages ({})",
                    race.short_cause()
                )
            }
            Some(remaining) if remaining.faults == head.faults => {
                format!(
                    "That removes this cause, but the same faults have another ({})",
                    remaining.short_cause()
                )
            }
            Some(remaining) => format!(
                "That prevents this {harm}, but not another with {} ({})",
                phrases::needs(&remaining.faults, false),
                remaining.short_cause()
            ),
            None if remedy.is_exhaustive => format!("These faults then cause no {harm}"),
            None => format!("A short search with these faults finds no {harm}"),
        };
        if !remedy.open_bugs.is_empty() {
            let bugs = labelled_list("Kafka bug", remedy.open_bugs.iter().map(|bug| bug_name(bug)));
            result += &format!(
                ", although the {bugs} {} not ruled out",
                plural(remedy.open_bugs.len(), "is", "are")
            );
        }
        let sentences = [remedy.flags.as_str(), &result]
            .into_iter()
            .chain(remedy.prices.iter().copied());
        Some(Line::Prose("try", joined(sentences, ". ")))
    }
}
