//! Lets a cluster run by itself, and decides whether it can have the wanted end for ever.

use models::{Kafka, World};
use sim_core::trace::Decision;
use sim_core::{Action, Candidate, Chooser, Enabled, Scratch};
use sim_explain::stream::{History, Observed, View};

use super::consequences::Consequence;
use super::cursor::Cursor;
use super::goal::{Goal, Permit, Progress};
use super::question::End;
use super::stage::Stage;
use crate::conditions::keeps_busy;

/// The length of the longest run that is searched for a cycle.
const STEPS_MAX: usize = 100;

/// Gives each choice its last answer, which is the least harmless one.
struct Adverse;

impl Chooser for Adverse {
    fn choose(&mut self, _what: &'static str, of: u32) -> u32 {
        of.saturating_sub(1)
    }
}

/// Returns the further steps that show the end. They lead to a state in which nothing more happens, or end with a fair cycle.
pub(super) fn stuck<'c>(goal: &Goal<'_, 'c>, progress: &Progress, view: &View<'_, 'c>) -> Option<Vec<Decision<Kafka>>> {
    if !goal.is_end(progress, view) {
        return None;
    }
    let watch = goal.gaps[progress.next].watch.as_ref();
    let has_no_way_out =
        goal.question.end == End::Met(progress.next) && watch.is_some_and(|it| it.for_good(view.world).is_some());
    has_no_way_out.then(Vec::new).or_else(|| {
        let stays = |step: &Observed<'_, 'c>| {
            goal.after(progress, step, Permit::Harmless).contains(progress) && goal.is_end(progress, &step.after)
        };
        let cursor = &mut Cursor::new(view.world, view.history);
        cycle(
            goal.stage,
            cursor,
            goal.scratch(),
            &|view| duties(goal, progress, view),
            &stays,
        )
        .ok()
    })
}

fn duties<'c>(goal: &Goal<'_, 'c>, progress: &Progress, view: &View<'_, 'c>) -> Vec<Candidate<Kafka>> {
    let actions = goal.actions(progress, view).into_iter().map(|(next, _)| next);
    actions.filter(|next| goal.gaps[progress.next].is_duty(next)).collect()
}

/// Returns the steps with which the clients finish their work behind the last clause, and the cluster settles.
pub(crate) fn way_to_rest<'c>(goal: &Goal<'_, 'c>, world: &World<'c>) -> Vec<Decision<Kafka>> {
    let mut progress = goal.beginning();
    progress.next = goal.len() - 1;
    let cursor = &mut Cursor::new(world, &History::default());
    let duties = |view: &View<'_, 'c>| duties(goal, &progress, view);
    cycle(goal.stage, cursor, Scratch::default(), &duties, &|_| true).unwrap_or_else(|so_far| so_far)
}

/// Returns a state in which the cluster rests or begins a fair cycle, if no line happens and no client is called.
pub(crate) fn settled<'c>(stage: &Stage<'c>, world: &World<'c>) -> Option<World<'c>> {
    let duties = |view: &View<'_, 'c>| {
        let is_due = |next: &Candidate<Kafka>| {
            matches!(next.action, Action::Fire(..))
                && Consequence::of(stage, &next.action).is_some_and(|it| it.is_due(stage, view.world))
        };
        let enabled = Enabled::new(view.world);
        let duties = enabled.candidates().filter(|next| keeps_busy(next) || is_due(next));
        duties.cloned().collect()
    };
    let mut cursor = Cursor::new(world, &History::default());
    cycle(stage, &mut cursor, Scratch::default(), &duties, &|_| true)
        .ok()
        .map(|_| cursor.world)
}

/// Performs the duties in turns, with adverse choices, until the cluster rests or repeats a state. An error has the steps so far.
fn cycle<'c>(
    stage: &Stage<'c>,
    cursor: &mut Cursor<'c>,
    mut scratch: Scratch<Kafka>,
    duties: &dyn Fn(&View<'_, 'c>) -> Vec<Candidate<Kafka>>,
    stays: &dyn Fn(&Observed<'_, 'c>) -> bool,
) -> Result<Vec<Decision<Kafka>>, Vec<Decision<Kafka>>> {
    let mut decisions = Vec::<Decision<Kafka>>::new();
    // Each state so far, with the actions that were possible in it.
    let mut visited: Vec<(u64, Vec<Action<Kafka>>)> = Vec::new();
    while decisions.len() < STEPS_MAX {
        let state = cursor.world.fingerprint();
        let possible = duties(&stage.view(&cursor.world, &cursor.history));
        let possible: Vec<Action<Kafka>> = possible.into_iter().map(|next| next.action).collect();
        // A cycle is unfair if it never takes an action that is always possible.
        let is_fair = |start: usize| {
            let is_taken = |action: &Action<Kafka>| decisions[start..].iter().any(|taken| taken.action == *action);
            let pauses = |action: &Action<Kafka>| visited[start..].iter().any(|(_, then)| !then.contains(action));
            possible.iter().all(|action| is_taken(action) || pauses(action))
        };
        if possible.is_empty()
            || visited
                .iter()
                .position(|(earlier, _)| *earlier == state)
                .is_some_and(is_fair)
        {
            return Ok(decisions);
        }
        let last_turn = |action: &&Action<Kafka>| decisions.iter().rposition(|taken| taken.action == **action);
        let action = possible.iter().min_by_key(last_turn).expect("an action is possible");
        if cursor.take(stage, action, &mut Adverse, &mut scratch, stays) != Some(true) {
            break;
        }
        decisions.push(Decision::performed(action, &scratch));
        visited.push((state, possible));
    }
    Err(decisions)
}
