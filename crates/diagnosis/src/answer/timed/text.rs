//! Words the answer of a single run.

use checker::properties::shared::{Quiet, is_governed, ledger};
use models::state::slots::Slot;
use sim_cluster::play::{Ended, Played};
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

/// Returns the properties that a play counts as checked although its last state has exempted them, and the reason.
pub fn not_evaluated(played: &Played) -> Option<(Vec<&'static str>, &'static str)> {
    let world = played.world();
    if played.ended != Ended::Quiet || Quiet::new(&world).is_some() {
        return None;
    }
    let built = &played.built;
    let mut names: Vec<&str> = built.liveness.iter().map(|property| property.name).collect();
    names.retain(|name| {
        built.properties.iter().all(|property| property.name != *name)
            && played
                .violations
                .iter()
                .all(|(_, violation)| violation.property != *name)
    });
    let reason = match (is_governed(&world), built.config.has_zookeeper()) {
        (false, false) => "the controller quorum has no majority or no leader at the end",
        (false, true) => "no controller is active at the end",
        (true, _) if ledger(world.get(Slot::Ledger)).is_told_late() => {
            "a broker has applied an outdated list of brokers"
        }
        (true, _) => "a fault lasts to the end",
    };
    (!names.is_empty()).then_some((names, reason))
}
