//! Runs the counterfactuals of `sim explain` and keeps their steps, so that the page can show each one as a timeline.

use models::config::Config;
use sim_explain::causality::{
    AlternativeRules, Causality, Counterfactual, Explanation, Judge, Outcome, TraceChange, counterfactuals,
};
use sim_explain::narrate::ReplayedTrace;

use super::cells::CellTracker;
use super::course::CourseBuilder;
use super::data::{Branch, Course, LeftOut};
use super::input::CounterfactualInput;
use super::pictures::add_reel;
use crate::viewer::footage::trace_footage;
use crate::viewer::{Film, Size};

/// Maximum length of a trace with counterfactuals. Each of them replays the whole trace.
const TRACE_STEPS_MAX: usize = 400;
/// Maximum number of steps of a branch after its fork.
const BRANCH_STEPS_MAX: usize = 20;
/// Maximum size of all branches of a trace in bytes.
const BYTES_MAX: usize = 200_000;
/// Number of branches with pictures.
const REELS_MAX: usize = 4;

/// Returns all counterfactuals of a violation, with what a limit left out. Adds the pictures of a partition in the first ones to the film.
pub fn branches(
    builder: &CourseBuilder<'_, '_>,
    explanation: &Explanation,
    input: CounterfactualInput<'_>,
    film: &mut Film,
    partition: Option<&str>,
) -> (Vec<Branch>, Vec<LeftOut>) {
    let replayed = builder.replayed;
    let Some(judge) = Judge::named(&explanation.finding.property) else {
        return (Vec::new(), Vec::new());
    };
    if replayed.last() + input.skipped_steps > TRACE_STEPS_MAX {
        return (Vec::new(), vec![LeftOut::Counterfactuals]);
    }
    let fix = (input.fix)();
    let has_fix = fix.is_some();
    let configs: Vec<(String, Config)> = fix.into_iter().chain((input.other_rules)()).collect();
    let others: Vec<AlternativeRules<'_>> = configs
        .iter()
        .map(|(name, config)| AlternativeRules::settled(name, config))
        .collect();
    let rows = counterfactuals(replayed, explanation, &others, &judge);
    // The rows under the rules of the trace come first, then one row for each other set of rules.
    let same_rules_rows = rows.len() - others.len();
    let mut branches: Vec<Branch> = rows.iter().map(|row| branch(replayed, explanation, row)).collect();
    if has_fix {
        branches[same_rules_rows].is_fix = true;
    }
    // The fix comes first, and then courses without a loss, those near the end of the trace before the others.
    let mut order: Vec<usize> = (0..rows.len())
        .filter(|at| branches[*at].is_fix || rows[*at].outcome != Outcome::NeverPromised)
        .collect();
    order.sort_by_key(|at| {
        (
            !branches[*at].is_fix,
            rows[*at].outcome != Outcome::Holds,
            std::cmp::Reverse(branches[*at].at),
        )
    });
    let mut bytes = 0;
    let mut left_out = Vec::new();
    for (rank, at) in order.into_iter().enumerate() {
        if bytes > BYTES_MAX {
            left_out = vec![LeftOut::BranchSteps];
            break;
        }
        let (config, initial) = match at.checked_sub(same_rules_rows) {
            None => (replayed.config(), replayed.initial()),
            Some(at) => (others[at].config, others[at].initial.as_slice()),
        };
        let Ok(rerun) = ReplayedTrace::of(config, initial, &rows[at].decisions) else {
            continue;
        };
        let course = course(builder, &rerun);
        if rank < REELS_MAX {
            let footage = trace_footage(builder.setup, &rerun, partition, None);
            let actions = course.fork..course.fork + course.steps.len();
            branches[at].reel = Some(add_reel(film, &branches[at].text, footage, actions, Size::Narrow));
        }
        bytes += serde_json::to_string(&course).map_or(0, |text| text.len());
        branches[at].course = Some(course);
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
        is_fix: false,
        reel: None,
        course: None,
    }
}

/// Returns the steps of a counterfactual after its fork.
fn course(original: &CourseBuilder<'_, '_>, replayed: &ReplayedTrace<'_>) -> Course {
    let pairs = original.replayed.steps().iter().zip(replayed.steps());
    let fork = pairs
        .take_while(|(old, new)| old.action == new.action && old.digest == new.digest)
        .count();
    let causality = Causality::of(replayed);
    let builder = CourseBuilder {
        replayed,
        causality: &causality,
        ..*original
    };
    let mut tracker = CellTracker::default();
    tracker.update(original.setup, &original.replayed.world_after(fork));
    let to = replayed.last().min(fork + BRANCH_STEPS_MAX);
    let (start, steps) = builder.steps(Some(tracker), fork, to);
    Course {
        fork,
        start,
        steps,
        arrows: builder.arrows(fork, to),
        more: replayed.last() - to,
    }
}

/// Merges rule sets under which the same steps go the same way.
fn merge_equal_rules(branches: Vec<Branch>) -> Vec<Branch> {
    let mut merged: Vec<Branch> = Vec::new();
    for branch in branches {
        let same = |other: &&mut Branch| {
            branch.at.is_none()
                && other.at.is_none()
                && !other.is_fix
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
