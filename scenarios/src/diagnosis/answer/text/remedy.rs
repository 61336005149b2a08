//! Words the row `try`: the change, what remains with it, and its price.

use sim_core::words::{labelled_list, plural, prose_list};

use super::{Line, noun};
use crate::diagnosis::answer::{Answer, Outcome, phrases};
use crate::diagnosis::known::bug_name;

impl Answer {
    pub(super) fn remedy_line(&self, head: Option<&Outcome>) -> Option<Line> {
        let (remedy, head) = self.remedy.as_ref().zip(head)?;
        let harm = noun(head.harm);
        let subject = if remedy.has_several_steps {
            "Together they prevent"
        } else {
            "That prevents"
        };
        let mut result = match &remedy.remaining {
            Some(race) if race.is_narrow() && !race.cause.is_allowed() => {
                format!(
                    "{subject} this {harm}, but not another that needs late messages ({})",
                    race.short_cause()
                )
            }
            Some(remaining) if remaining.needs_lag && !head.needs_lag => format!(
                "{subject} this {harm}, but not another if the followers lag{}",
                remaining.cause_clause()
            ),
            Some(remaining) if remaining.faults == head.faults => {
                format!(
                    "That removes this cause, but the same faults have another ({})",
                    remaining.short_cause()
                )
            }
            Some(remaining) => format!(
                "{subject} this {harm}, but not another with {}{}",
                phrases::needs(&remaining.faults_beside_lag(), false),
                remaining.cause_clause()
            ),
            None if remedy.has_several_steps && !remedy.is_exhaustive => {
                format!("With all changes, a short search finds no {harm}")
            }
            None if remedy.is_exhaustive => format!("These faults then cause no {harm}"),
            None => format!("A short search with these faults finds no {harm}"),
        };
        if !remedy.open_bugs.is_empty() {
            let bugs = labelled_list("bug", remedy.open_bugs.iter().map(|bug| bug_name(bug)));
            result += &format!(
                ", although the {bugs} {} not ruled out",
                plural(remedy.open_bugs.len(), "is", "are")
            );
        }
        if remedy.has_several_steps {
            result = format!("The first change alone is not enough. {result}");
        }
        let prices = remedy
            .prices
            .iter()
            .map(|price| price[..1].to_lowercase() + &price[1..]);
        let has_reservation = remedy.remaining.is_some() || !remedy.open_bugs.is_empty();
        match prose_list(prices, "and") {
            none if none.is_empty() => {}
            prices if has_reservation => result += &format!(". The price is that {prices}"),
            prices => result += &format!(", but {prices}"),
        }
        Some(Line::Prose("try", format!("{}. {result}", remedy.flags)))
    }
}
