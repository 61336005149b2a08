//! Words the answer of a single run.

use sim_formats::scenario::schema::Scenario;

use crate::answer::text::Line;
use crate::answer::{Outcome, phrases};
use crate::catalogue::Catalogue;

/// Returns the line `verdict`, and a line for each further outcome.
pub fn events(outcomes: &[Outcome]) -> Vec<Line> {
    let labels = ["verdict", "also"].into_iter().chain(std::iter::repeat(""));
    labels
        .zip(outcomes)
        .map(|(label, outcome)| Line::Prose(label, outcome.event()))
        .collect()
}

/// Returns the first lines of the answer: the outcomes and the cluster.
pub fn heading(outcomes: &[Outcome], scenario: &Scenario, catalogue: Catalogue) -> Vec<Line> {
    let mut lines = events(outcomes);
    if lines.is_empty() {
        let text = "this run loses no acknowledged record, and breaks no checked property";
        lines.push(Line::Prose("verdict", format!("none found: {text}")));
    }
    lines.insert(1, Line::Prose("cluster", phrases::cluster(scenario, catalogue)));
    lines
}
