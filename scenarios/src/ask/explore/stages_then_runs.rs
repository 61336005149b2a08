//! Joins the answer of the default stages with that of the single runs which `--runs` adds to them.

use super::{Coverage, Explored};
use crate::ask::search::Findings;
use crate::diagnosis::answer::Extent;

/// Returns the outcomes of both searches. The stages say how far the answer reaches, and the details count only the single runs.
pub(super) fn joined(of_stages: Findings<Explored>, of_runs: Findings<Explored>) -> Findings<Explored> {
    let (mut answer, mut added) = (of_stages.answer, of_runs.answer);
    let mut explored = of_runs.details;

    // What the single runs have not exercised, the stages have, or else they say so themselves.
    added.gaps.clear();
    added.bound = answer.bound;
    if added.extent == Extent::FirstViolation {
        answer.extent = Extent::FirstViolation;
    }
    if answer.head().is_some() || explored.vacuous.is_some() {
        added.extent = answer.extent.clone();
    }
    answer.violated = added.violated.clone().or(answer.violated);
    answer.include(added);

    if explored.first.is_none() {
        explored.first = of_stages.details.first;
        explored.small_world = of_stages.details.small_world;
    }
    if matches!(of_stages.details.coverage, Coverage::Proved(_)) {
        explored.coverage = of_stages.details.coverage;
    }
    explored.vacuous = of_stages.details.vacuous;
    Findings::new(answer, explored)
}
