//! Random runs of the clauses, from a fixed seed. Each gives the actions random priorities, as PCT does.
//!
//! Reports often need one follower or one message to be slow for several lines. A low priority gives that at once, whereas the
//! search of single states would have to choose it again in each state.

use models::Kafka;
use rustc_hash::FxHashMap;
use sim_core::trace::Decision;
use sim_core::{Action, Purpose, Seeded, Stream};
use sim_explain::stream::History;

use super::cursor::Cursor;
use super::goal::{Goal, Permit, Progress};
use super::question::Searched;
use super::stuck::stuck;

/// A run is given up after so many steps in one gap.
const GAP_STEPS_MAX: usize = 150;
const PRIORITIES: u64 = 1 << 16;
/// After so many turns in one gap an action waits for the others, because retries would go on for ever.
const TURNS_MAX: u64 = 5;

/// The habits of one run.
struct Schedule {
    priorities: FxHashMap<Action<Kafka>, u64>,
    /// Whether each fault of a line comes without a delay.
    is_hasty: bool,
}

/// A run at the start of a gap.
#[derive(Clone)]
struct Entry<'c> {
    cursor: Cursor<'c>,
    progress: Progress,
    decisions: Vec<Decision<Kafka>>,
}

pub(super) struct Walks<'g, 'c> {
    goal: &'g Goal<'g, 'c>,
    random: Stream,
    /// The gaps of the latest run that has come as far as any.
    best: Vec<Entry<'c>>,
    steps: u64,
}

impl<'g, 'c> Walks<'g, 'c> {
    pub(super) fn new(goal: &'g Goal<'g, 'c>) -> Self {
        let start = Entry {
            cursor: Cursor::new(&goal.stage.start, &History::default()),
            progress: goal.starts().pop().expect("a run can begin"),
            decisions: Vec::new(),
        };
        Self {
            goal,
            random: Stream::new(0, Purpose::Workload),
            best: vec![start],
            steps: 0,
        }
    }

    /// Goes on until a run has all clauses, or this number of steps has been taken in all.
    pub(super) fn run(&mut self, steps_max: u64) -> Searched {
        while self.last().progress.next < self.goal.len() && self.steps < steps_max {
            let first = (self.random.below(2) * self.random.below(self.best.len() as u64)) as usize;
            let mut schedule = Schedule {
                priorities: FxHashMap::default(),
                is_hasty: self.random.below(2) == 0,
            };
            let entries = std::iter::successors(Some(self.best[first].clone()), |entry| {
                self.cross(entry.clone(), &mut schedule)
            });
            let entries: Vec<Entry<'c>> = entries.collect();
            if entries
                .last()
                .is_some_and(|last| last.progress.next >= self.last().progress.next)
            {
                self.best.splice(first.., entries);
            }
        }
        Searched {
            decisions: self.last().decisions.clone(),
            reached: self.last().progress.next,
            leeway: self.goal.question.leeway,
            ..Searched::default()
        }
    }

    fn last(&self) -> &Entry<'c> {
        self.best.last().expect("a run has a start")
    }

    /// Takes steps until the next clause is fulfilled.
    fn cross(&mut self, mut run: Entry<'c>, schedule: &mut Schedule) -> Option<Entry<'c>> {
        let (goal, gap) = (self.goal, run.progress.next);
        let mut scratch = (gap < goal.len()).then(|| goal.scratch())?;
        let mut turns = FxHashMap::<Action<Kafka>, u64>::default();
        let is_hasty = schedule.is_hasty || self.random.below(2) == 0;
        let priorities = &mut schedule.priorities;
        for _ in 0..GAP_STEPS_MAX {
            self.steps += 1;
            let actions = goal.actions(&run.progress, &goal.stage.view(&run.cursor.world, &run.cursor.history));
            let next = actions.into_iter().min_by_key(|(next, permit)| {
                let taken = turns.get(&next.action).copied().unwrap_or(0);
                let priority = *priorities
                    .entry(next.action.clone())
                    .or_insert_with(|| self.random.below(PRIORITIES));
                match permit {
                    Permit::Harmless => (taken / TURNS_MAX, priority),
                    Permit::Implied | Permit::Named => (taken, if is_hasty { 0 } else { priority }),
                }
            });
            let Some((next, permit)) = next else { break };
            let before =
                (permit == Permit::Named || !goal.gaps[gap].barred.is_empty() || !run.progress.messages.is_empty())
                    .then(|| run.cursor.clone());
            let outcomes = run.cursor.take(
                goal.stage,
                &next.action,
                &mut Seeded(&mut self.random),
                &mut scratch,
                |step| goal.after(&run.progress, step, permit),
            )?;
            *turns.entry(next.action.clone()).or_default() += if outcomes.is_empty() { TURNS_MAX } else { 1 };
            let Some(progress) = self.random.pick(&outcomes) else {
                run.cursor = before?;
                continue;
            };
            run.progress = progress.clone();
            run.decisions.push(Decision::performed(&next.action, &scratch));
            if progress.next > gap {
                return Some(run);
            }
            // An action that has been urgent may be slow the next time.
            if self.random.below(3) == 0 {
                priorities.remove(&next.action);
            }
        }
        if !goal.clauses[gap].is_immediate {
            goal.stage.note_stalls(&run.cursor.world);
        }
        stuck(
            goal,
            &run.progress,
            &goal.stage.view(&run.cursor.world, &run.cursor.history),
        )?;
        run.progress.next = goal.len();
        Some(run)
    }
}
