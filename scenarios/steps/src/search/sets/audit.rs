//! Holds the lists of `reads` against whole states: a test must give the same answer if all other slots have values of another state.

use models::state::slots::{Slot, Value};
use models::{Kafka, World};
use sim_core::{Action, Candidate, Enabled, Purpose, Seeded, Stream, outcome};
use sim_explain::stream::{History, Observed, View};

use crate::events::Trial;
use crate::pattern::{Condition, Event};
use crate::search::cursor::Cursor;
use crate::search::goal::{Goal, Progress};

const STEPS_PER_RUN: usize = 80;
/// One step in so many may be a fault or a command.
const FAULT_EVERY: u64 = 5;

struct Audit<'a, 'c> {
    goal: &'a Goal<'a, 'c>,
    /// The state that fills the slots which a test does not name, for the states before and after a step.
    others: [World<'c>; 2],
    is_omitted: &'a dyn Fn(Slot) -> bool,
}

/// Takes random steps in any order of the lines, and returns the first clause with a test that reads more than its list, without the
/// omitted slots, says.
pub(crate) fn missing_read(goal: &Goal<'_, '_>, runs: usize, is_omitted: &dyn Fn(Slot) -> bool) -> Option<usize> {
    let (stage, mut random) = (goal.stage, Stream::new(0, Purpose::Workload));
    let mut audit = Audit {
        goal,
        others: [stage.start.clone(), stage.start.clone()],
        is_omitted,
    };
    let scripted = goal.gaps.iter().flat_map(|gap| &gap.scripted);
    let scripted: Vec<&Action<Kafka>> = scripted.collect();
    for _ in 0..runs {
        let mut cursor = Cursor::new(&stage.start, &History::default());
        for _ in 0..STEPS_PER_RUN {
            let enabled = Enabled::new(&cursor.world);
            let may_fail = random.below(FAULT_EVERY) == 0;
            let offered = enabled.candidates().filter(|next| may_fail || next.spends.is_none());
            let mut actions: Vec<&Action<Kafka>> = offered.map(|next| &next.action).collect();
            actions.extend(random.pick(&scripted).filter(|_| may_fail).copied());
            let Some(action) = random.pick(&actions) else { continue };
            let (chooser, scratch) = (&mut Seeded(&mut random), &mut goal.scratch());
            let wrong = cursor.take(stage, action, chooser, scratch, |step| {
                (0..goal.clauses.len()).find(|at| !audit.is_right(*at, step))
            });
            if let Some(Some(at)) = wrong {
                return Some(at);
            }
        }
        audit.others = [cursor.world.clone(), cursor.world];
    }
    None
}

impl<'c> Audit<'_, 'c> {
    fn is_right(&mut self, at: usize, step: &Observed<'_, 'c>) -> bool {
        let clause = &self.goal.clauses[at];
        let mut events = clause.any_event().into_iter().chain(&clause.lifted_by);
        self.has_right_permit(at, step)
            && events.all(|event| self.has_right_event(at, event, step))
            && clause
                .condition()
                .is_none_or(|it| self.has_right_condition(at, it, step))
    }

    fn has_right_permit(&mut self, at: usize, step: &Observed<'_, 'c>) -> bool {
        let goal = self.goal;
        let progress = Progress {
            next: at,
            ..Progress::default()
        };
        let candidate = Candidate {
            action: step.action().clone(),
            spends: step.offer.spends,
        };
        let permit = |step: &Observed<'_, 'c>| goal.permit(&progress, &candidate, &step.before);
        permit(step) == self.with_only(&goal.reads_of_permit(&progress, &candidate), &[], step, permit)
    }

    fn has_right_event(&mut self, at: usize, event: &Event, step: &Observed<'_, 'c>) -> bool {
        let (stage, partition) = (self.goal.stage, self.goal.gaps[at].partition);
        let (mut footprint, mut of_step) = (Vec::new(), Vec::new());
        for (node, input) in &step.offer.steps {
            outcome::footprint(&stage.built.config, *node, input, &mut of_step);
            footprint.append(&mut of_step);
        }
        let fits = |step: &Observed<'_, 'c>| event.fits(Trial::new(step, partition));
        // A step that is observed for another event is tested for this one, too.
        let reads = stage.reads_of_event(event, step.offer, &footprint);
        let can_fit = reads.is_some();
        let in_part = self.with_only(&[footprint, reads.unwrap_or_default()].concat(), &[], step, fits);
        fits(step) == in_part && (can_fit || !in_part)
    }

    fn has_right_condition(&mut self, at: usize, condition: &Condition, step: &Observed<'_, 'c>) -> bool {
        let goal = self.goal;
        let holds = |it: &Condition, view: &View<'_, 'c>| it.holds(goal.situation(at, view));
        // The search tests this one level by level.
        *condition == Condition::IsSettled
            || holds(condition, &step.after)
                == condition.alternatives().iter().any(|it| {
                    goal.stage.reads_of_condition(it).iter().any(|reads| {
                        let absent = goal
                            .stage
                            .slots(|slot| matches!(slot, Slot::Replica(..)) && !reads.contains(&slot));
                        self.with_only(reads, &absent, step, |step| holds(it, &step.after))
                    })
                })
    }

    /// Calls a test with a step that has only these slots of its own, and no value in the absent ones.
    fn with_only<T>(
        &mut self,
        reads: &[Slot],
        absent: &[Slot],
        step: &Observed<'_, 'c>,
        test: impl Fn(&Observed<'_, 'c>) -> T,
    ) -> T {
        let (stage, mut saved) = (self.goal.stage, Vec::new());
        let reads = reads
            .iter()
            .filter(|slot| stage.start.has(**slot) && !(self.is_omitted)(**slot));
        let has_history = reads.clone().any(|slot| *slot == Slot::Ledger);
        for slot in reads.chain(absent) {
            let place = stage.start.index(*slot);
            saved.push((place, self.others[0].values()[place].clone()));
            for (world, view) in self.others.iter_mut().zip([step.before, step.after]) {
                let is_absent = absent.contains(slot);
                world.set(
                    place,
                    if is_absent {
                        Value::Lent
                    } else {
                        view.world.values()[place].clone()
                    },
                );
            }
        }
        let no_history = History::default();
        let result = test(&Observed {
            before: stage.view(
                &self.others[0],
                if has_history { step.before.history } else { &no_history },
            ),
            after: stage.view(
                &self.others[1],
                if has_history { step.after.history } else { &no_history },
            ),
            ..*step
        });
        for (place, value) in saved.into_iter().rev() {
            self.others.iter_mut().for_each(|world| world.set(place, value.clone()));
        }
        result
    }
}
