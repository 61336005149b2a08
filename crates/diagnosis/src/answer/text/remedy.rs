//! Words the line `helps`: the change, what remains with it, and its price.

use sim_core::words::{joined, plural, prose_list};

use super::{Line, noun};
use crate::answer::phrases::bug_name;
use crate::answer::{Answer, Outcome};

impl Answer {
    pub(super) fn remedy_line(&self, head: Option<&Outcome>) -> Option<Line> {
        let (remedy, head) = self.remedy.as_ref().zip(head)?;
        let harm = noun(head.harm);
        let result = match (&remedy.remaining, &remedy.open_bugs[..]) {
            (Some(remaining), _) => format!(
                "prevents this {harm}, but {} can still cause one ({})",
                remaining.needs(),
                remaining.cause.label()
            ),
            (None, _) if remedy.is_exhaustive => format!("no {harm} in any order of events"),
            (None, []) => format!("no {harm} in a short search"),
            (None, bugs) => format!(
                "no {harm} in a short search, but {} {} not ruled out",
                prose_list(bugs.iter().map(|bug| bug_name(bug)), "and"),
                plural(bugs.len(), "is", "are")
            ),
        };
        let sentences = std::iter::once(result.as_str()).chain(remedy.prices.iter().copied());
        Some(Line::Prose(
            "helps",
            format!("{}: {}", remedy.flags, joined(sentences, ". ")),
        ))
    }
}
