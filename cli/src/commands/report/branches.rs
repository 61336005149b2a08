//! Runs the counterfactuals of `sim explain` and keeps their steps, so that the page can show each one as a timeline.

use checker::causality::{Causality, Counterfactual, Explanation, Judge, Outcome, TraceChange, counterfactuals};
use checker::narrate::ReplayedTrace;
use models::config::Config;
use models::state::slots::Value;

use super::cells::Known;
use super::course::CourseBuilder;
use super::data::{Branch, Course, LeftOut};
use crate::commands::explain::{as_rivals, rivals};
use crate::commands::replay::Opened;

/// Maximum length of a trace with counterfactuals. Each of them replays the whole trace.
const TRACE_STEPS_MAX: usize = 400;
/// Maximum number of steps of a branch after its fork.
const BRANCH_STEPS_MAX: usize = 20;
/// Maximum size of all branches of a trace in bytes.
const BYTES_MAX: usize = 200_000;

/// Returns all counterfactuals of a violation, with what a limit left out.
pub fn branches(
    opened: &Opened,
    teller: &CourseBuilder<'_, '_>,
    explanation: &Explanation,
) -> (Vec<Branch>, Vec<LeftOut>) {
    let tale = teller.tale;
    let Some(judge) = Judge::named(&explanation.finding.property) else {
        return (Vec::new(), Vec::new());
    };
    if opened.follows_no_promise() {
        return (Vec::new(), Vec::new());
    }
    if tale.last() + opened.extent.as_ref().map_or(0, |extent| extent.skipped) > TRACE_STEPS_MAX {
        return (Vec::new(), vec![LeftOut::Counterfactuals]);
    }
    let configs = rivals(opened);
    let others = as_rivals(&configs);
    let rows = counterfactuals(tale, explanation, &others, &judge);
    let own = rows.len() - others.len();
    let mut branches: Vec<Branch> = rows.iter().map(|row| branch(tale, explanation, row)).collect();
    // Courses without a loss come first, those near the end of the trace before the others.
    let mut order: Vec<usize> = (0..rows.len())
        .filter(|at| rows[*at].outcome != Outcome::NeverPromised)
        .collect();
    order.sort_by_key(|at| (rows[*at].outcome != Outcome::Holds, std::cmp::Reverse(branches[*at].at)));
    let (mut bytes, mut left_out) = (0, Vec::new());
    for at in order {
        if bytes > BYTES_MAX {
            left_out = vec![LeftOut::BranchSteps];
            break;
        }
        let (config, initial) = match at.checked_sub(own) {
            None => (tale.config(), tale.initial()),
            Some(at) => (others[at].config, others[at].initial.as_slice()),
        };
        let course = course(teller, &rows[at], config, initial);
        bytes += serde_json::to_string(&course).map_or(0, |text| text.len());
        branches[at].course = course;
    }
    (merged(branches), left_out)
}

fn branch(tale: &ReplayedTrace<'_>, explanation: &Explanation, row: &Counterfactual) -> Branch {
    let at = match &row.change {
        TraceChange::ArrivesBefore(step) | TraceChange::Without(step) => Some(*step),
        TraceChange::Delivered(message) => Some(message.lost),
        TraceChange::Under(_) => None,
    };
    let outcome = match row.outcome {
        Outcome::Holds => "holds",
        Outcome::Same => "same",
        Outcome::Other(_) => "other",
        Outcome::NeverPromised => "never-promised",
        Outcome::Unsettled => "unsettled",
    };
    let text = match &row.change {
        TraceChange::Under(rules) => rules.clone(),
        change => change.text(tale),
    };
    Branch {
        at,
        text,
        outcome,
        says: row.outcome.text(explanation),
        course: None,
    }
}

/// Returns the steps of a counterfactual after its fork. Returns `None` if they do not replay.
fn course(own: &CourseBuilder<'_, '_>, row: &Counterfactual, config: &Config, initial: &[Value]) -> Option<Course> {
    let tale = ReplayedTrace::outline(config, initial, &row.decisions).ok()?;
    let pairs = own.tale.steps().iter().zip(tale.steps());
    let fork = pairs
        .take_while(|(old, new)| old.action == new.action && old.digest == new.digest)
        .count();
    let causality = Causality::of(&tale);
    let teller = CourseBuilder {
        tale: &tale,
        causality: &causality,
        ..*own
    };
    let mut known = Known::default();
    known.update(own.built, &own.tale.world_after(fork));
    let to = tale.last().min(fork + BRANCH_STEPS_MAX);
    let (start, steps) = teller.steps(Some(known), fork, to);
    Some(Course {
        fork,
        start,
        steps,
        arrows: teller.arrows(fork, to),
        more: tale.last() - to,
    })
}

/// Merges rule sets under which the same steps go the same way.
fn merged(branches: Vec<Branch>) -> Vec<Branch> {
    let mut merged: Vec<Branch> = Vec::new();
    for branch in branches {
        let same = |other: &&mut Branch| {
            branch.at.is_none()
                && other.at.is_none()
                && other.outcome == branch.outcome
                && other.course == branch.course
        };
        match merged.iter_mut().find(same) {
            Some(other) => other.text = format!("{}, {}", other.text, branch.text),
            None => merged.push(branch),
        }
    }
    merged
}
