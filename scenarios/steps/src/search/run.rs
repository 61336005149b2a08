//! Follows given decisions against the clauses, and removes those that no clause needs.

use std::collections::BTreeMap;

use models::{Kafka, World};
use sim_core::trace::Decision;
use sim_core::{Action, Candidate, Scratch};
use sim_explain::stream::{History, Observed};

use super::cursor::Cursor;
use super::goal::{Goal, Progress};
use super::question::{Leeway, Matching, Question, Searched};
use super::stage::Stage;
use super::stuck::stuck;

/// A step stays if the run still differs so many steps after its removal. This keeps the time in proportion to the length.
const LOOKAHEAD: usize = 120;

/// A run with the places of its clauses.
#[derive(Clone)]
pub(crate) struct FollowedRun {
    pub(crate) decisions: Vec<Decision<Kafka>>,
    /// The index of the next clause at the start and after each decision.
    pub(crate) counts: Vec<usize>,
    /// The step of each clause that has happened before its turn.
    pub(crate) early: BTreeMap<usize, usize>,
}

/// Performs decisions from the start, and calls `visit` for each step until it returns false. Returns the last state, unless a
/// decision is not possible or `visit` has ended the run.
pub(crate) fn walk<'c>(
    stage: &Stage<'c>,
    decisions: &[Decision<Kafka>],
    scratch: &mut Scratch<Kafka>,
    mut visit: impl FnMut(&Observed<'_, 'c>) -> bool,
) -> Option<(World<'c>, History)> {
    let mut cursor = Cursor::new(&stage.start, &History::default());
    for decision in decisions {
        cursor
            .repeat(stage, decision, scratch, &mut visit)
            .filter(|goes_on| *goes_on)?;
    }
    Some((cursor.world, cursor.history))
}

/// A state of a run, with each progress that the run can have there.
struct Point<'c> {
    world: World<'c>,
    history: History,
    ways: Vec<Progress>,
}

/// Returns each progress after a step, with the position of one before it that leads there.
fn ways_after<'c>(goal: &Goal<'_, 'c>, ways: &[Progress], step: &Observed<'_, 'c>) -> (Vec<Progress>, Vec<usize>) {
    let (mut later, mut parents) = (Vec::new(), Vec::new());
    let candidate = Candidate {
        action: step.action().clone(),
        spends: step.offer.spends,
    };
    for (parent, progress) in ways.iter().enumerate() {
        // A script may give any command at any time, but a search only those that are offered.
        let permit = match candidate.action {
            Action::Command(..) | Action::Environment(_) => {
                let mut actions = goal.actions(progress, &step.before).into_iter();
                actions
                    .find(|(offered, _)| offered.action == candidate.action)
                    .map(|(_, permit)| permit)
            }
            _ => goal.permit(progress, &candidate, &step.before),
        };
        for outcome in permit.map(|it| goal.after(progress, step, it)).unwrap_or_default() {
            if !later.contains(&outcome) {
                later.push(outcome);
                parents.push(parent);
            }
        }
    }
    (later, parents)
}

/// Returns the points of a run and the counts of one way through them, if it has all clauses. It ends as soon as it has them.
fn follow<'c>(goal: &Goal<'_, 'c>, decisions: &[Decision<Kafka>]) -> Option<(Vec<Point<'c>>, Vec<usize>)> {
    let (mut cursor, mut scratch) = (Cursor::new(&goal.stage.start, &History::default()), goal.scratch());
    let point = |cursor: &Cursor<'c>, ways| Point {
        world: cursor.world.clone(),
        history: cursor.history.clone(),
        ways,
    };
    let mut points = vec![point(&cursor, goal.starts())];
    let mut parents = vec![Vec::new()];
    for decision in decisions {
        let ways = &points.last()?.ways;
        if ways.iter().any(|way| way.next == goal.len()) {
            break;
        }
        let (later, of_step) =
            cursor.repeat(goal.stage, decision, &mut scratch, |step| ways_after(goal, ways, step))?;
        points.push(point(&cursor, later));
        parents.push(of_step);
    }
    let view = goal.stage.view(&cursor.world, &cursor.history);
    let mut way = points
        .last()?
        .ways
        .iter()
        .position(|way| way.next == goal.len() || goal.is_end(way, &view))?;
    let mut counts = vec![0; points.len()];
    for at in (0..points.len()).rev() {
        counts[at] = points[at].ways[way].next;
        way = parents[at].get(way).copied().unwrap_or(0);
    }
    Some((points, counts))
}

/// Whether these decisions are a run of the clauses, with [`Matching::Any`].
pub(super) fn is_run_of(stage: &Stage<'_>, question: &Question<'_>, decisions: &[Decision<Kafka>]) -> bool {
    follow(&Goal::new(stage, question, Matching::Any), decisions).is_some()
}

/// Returns the run of a search without the steps that it can do without. If it has to go on for ever, it ends with its cycle.
pub(crate) fn finished(stage: &Stage<'_>, question: &Question<'_>, searched: &Searched) -> FollowedRun {
    let question = question.before(searched.reached).with(searched.leeway);
    let goal = Goal::new(stage, &question, searched.matching);
    let mut decisions = searched.decisions.clone();
    loop {
        let (mut points, mut counts) = follow(&goal, &decisions).expect("the search has found this run");
        decisions.truncate(points.len() - 1);
        let last = points.last().expect("a run has a first state");
        let cycle = last
            .ways
            .iter()
            .find_map(|way| stuck(&goal, way, &stage.view(&last.world, &last.history)));
        if !remove_steps(&goal, &mut decisions, &mut points) {
            decisions.extend(cycle.unwrap_or_default());
            counts.resize(decisions.len() + 1, counts[counts.len() - 1]);
            counts[decisions.len()] = goal.len();
            let marked = points.iter().enumerate().rev().flat_map(|(step, point)| {
                point
                    .ways
                    .iter()
                    .flat_map(|way| &way.early)
                    .map(move |clause| (*clause, step))
            });
            return FollowedRun {
                decisions,
                counts,
                early: marked.collect(),
            };
        }
    }
}

/// Tries to remove each step and each loop, and returns whether the run is shorter.
fn remove_steps<'c>(goal: &Goal<'_, 'c>, decisions: &mut Vec<Decision<Kafka>>, points: &mut Vec<Point<'c>>) -> bool {
    let length = decisions.len();
    // A useless step can enable further useless ones, so the later ones go first.
    for at in (0..length).rev() {
        let is_same =
            |later: &Point<'_>| later.ways == points[at].ways && later.world.values() == points[at].world.values();
        if let Some(last) = points[at + 1..decisions.len()]
            .iter()
            .take(LOOKAHEAD)
            .rposition(is_same)
        {
            decisions.drain(at..=at + last);
            points.drain(at + 1..=at + 1 + last);
        } else if let Some(changed) = steps_that_differ(goal, &decisions[at + 1..], &points[at..]) {
            decisions.remove(at);
            points.remove(at + 1);
            let mut cursor = Cursor::new(&points[at].world, &points[at].history);
            for next in at..at + changed {
                let ways = cursor.repeat(goal.stage, &decisions[next], &mut goal.scratch(), |step| {
                    ways_after(goal, &points[next].ways, step).0
                });
                points[next + 1] = Point {
                    world: cursor.world.clone(),
                    history: cursor.history.clone(),
                    ways: ways.expect("this step was just taken"),
                };
            }
        }
    }
    decisions.len() < length
}

/// Takes the decisions behind a removed one from the point before it. If the run is still whole, returns how many of its states differ.
fn steps_that_differ<'c>(goal: &Goal<'_, 'c>, later: &[Decision<Kafka>], points: &[Point<'c>]) -> Option<usize> {
    let (mut cursor, mut scratch) = (Cursor::new(&points[0].world, &points[0].history), goal.scratch());
    let mut ways = points[0].ways.clone();
    for (count, (decision, known)) in later.iter().zip(&points[2..]).enumerate() {
        ways = cursor.repeat(goal.stage, decision, &mut scratch, |step| {
            ways_after(goal, &ways, step).0
        })?;
        if ways.is_empty() || count == LOOKAHEAD {
            return None;
        }
        if ways == known.ways && cursor.history == known.history && cursor.world.values() == known.world.values() {
            return Some(count);
        }
    }
    let view = goal.stage.view(&cursor.world, &cursor.history);
    let is_whole = |way: &Progress| way.next == goal.len() || stuck(goal, way, &view).is_some();
    ways.iter().any(is_whole).then_some(later.len())
}

/// Returns the positions of the restarts and faults of a run that no numbered line names.
pub(crate) fn unnamed_steps(stage: &Stage<'_>, question: &Question<'_>, run: &FollowedRun) -> Vec<usize> {
    let strict = question.with(Leeway::Strict);
    let goal = Goal::new(stage, &strict, Matching::Earliest);
    let (mut unnamed, mut at) = (Vec::new(), 0);
    walk(stage, &run.decisions, &mut Scratch::default(), |step| {
        let progress = Progress {
            next: run.counts[at],
            ..Progress::default()
        };
        let candidate = Candidate {
            action: step.action().clone(),
            spends: step.offer.spends,
        };
        let matters = candidate.spends.is_some() || matches!(candidate.action, Action::Environment(_));
        unnamed.extend((matters && goal.permit(&progress, &candidate, &step.before).is_none()).then_some(at));
        at += 1;
        true
    });
    unnamed
}
