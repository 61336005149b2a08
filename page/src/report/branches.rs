//! Runs the counterfactuals of `sim explain` and keeps their steps, so that the page can show each one as a timeline.

use checker::causality::{
    AlternativeRules, Causality, Counterfactual, Explanation, Judge, Outcome, TraceChange, counterfactuals,
};
use checker::narrate::ReplayedTrace;
use models::config::Config;
use models::state::slots::Value;

use super::cells::CellTracker;
use super::course::CourseBuilder;
use super::data::{Branch, Course, LeftOut};
use super::input::CounterfactualInput;

/// Maximum length of a trace with counterfactuals. Each of them replays the whole trace.
const TRACE_STEPS_MAX: usize = 400;
/// Maximum number of steps of a branch after its fork.
const BRANCH_STEPS_MAX: usize = 20;
/// Maximum size of all branches of a trace in bytes.
const BYTES_MAX: usize = 200_000;

/// Returns all counterfactuals of a violation, with what a limit left out.
pub fn branches(
    builder: &CourseBuilder<'_, '_>,
    explanation: &Explanation,
    input: CounterfactualInput<'_>,
) -> (Vec<Branch>, Vec<LeftOut>) {
    let replayed = builder.replayed;
    let Some(judge) = Judge::named(&explanation.finding.property) else {
        return (Vec::new(), Vec::new());
    };
    if replayed.last() + input.skipped_steps > TRACE_STEPS_MAX {
        return (Vec::new(), vec![LeftOut::Counterfactuals]);
    }
    let configs = (input.other_rules)();
    let others: Vec<AlternativeRules<'_>> = configs
        .iter()
        .map(|(name, config)| AlternativeRules::settled(name, config))
        .collect();
    let rows = counterfactuals(replayed, explanation, &others, &judge);
    // The rows under the rules of the trace come first, then one row for each other set of rules.
    let same_rules_rows = rows.len() - others.len();
    let mut branches: Vec<Branch> = rows.iter().map(|row| branch(replayed, explanation, row)).collect();
    // Courses without a loss come first, those near the end of the trace before the others.
    let mut order: Vec<usize> = (0..rows.len())
        .filter(|at| rows[*at].outcome != Outcome::NeverPromised)
        .collect();
    order.sort_by_key(|at| (rows[*at].outcome != Outcome::Holds, std::cmp::Reverse(branches[*at].at)));
    let mut bytes = 0;
    let mut left_out = Vec::new();
    for at in order {
        if bytes > BYTES_MAX {
            left_out = vec![LeftOut::BranchSteps];
            break;
        }
        let (config, initial) = match at.checked_sub(same_rules_rows) {
            None => (replayed.config(), replayed.initial()),
            Some(at) => (others[at].config, others[at].initial.as_slice()),
        };
        let course = course(builder, &rows[at], config, initial);
        bytes += serde_json::to_string(&course).map_or(0, |text| text.len());
        branches[at].course = course;
    }
    (merge_equal_rules(branches), left_out)
}

fn branch(replayed: &ReplayedTrace<'_>, explanation: &Explanation, row: &Counterfactual) -> Branch {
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
        change => change.text(replayed),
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
fn course(
    original: &CourseBuilder<'_, '_>,
    row: &Counterfactual,
    config: &Config,
    initial: &[Value],
) -> Option<Course> {
    let replayed = ReplayedTrace::outline(config, initial, &row.decisions).ok()?;
    let pairs = original.replayed.steps().iter().zip(replayed.steps());
    let fork = pairs
        .take_while(|(old, new)| old.action == new.action && old.digest == new.digest)
        .count();
    let causality = Causality::of(&replayed);
    let builder = CourseBuilder {
        replayed: &replayed,
        causality: &causality,
        ..*original
    };
    let mut tracker = CellTracker::default();
    tracker.update(original.setup, &original.replayed.world_after(fork));
    let to = replayed.last().min(fork + BRANCH_STEPS_MAX);
    let (start, steps) = builder.steps(Some(tracker), fork, to);
    Some(Course {
        fork,
        start,
        steps,
        arrows: builder.arrows(fork, to),
        more: replayed.last() - to,
    })
}

/// Merges rule sets under which the same steps go the same way.
fn merge_equal_rules(branches: Vec<Branch>) -> Vec<Branch> {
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
