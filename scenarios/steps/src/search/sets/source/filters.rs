//! The moves without a step. Each lets the states that pass a test into a later phase.

use std::rc::Rc;

use indexmap::IndexSet;
use models::state::slots::{Slot, Value};
use rustc_hash::FxBuildHasher;
use sim_search::symbolic::source::{Offered, Place};

use super::{Lines, Move, Test, WORK_OF_TEST};
use crate::conditions::keeps_busy;
use crate::pattern::{Condition, Pattern};
use crate::search::goal::{Moment, Progress};

impl<'g> Lines<'g, '_> {
    fn add_test(&mut self, phase: u32, test: Test<'g>, slots: &[Slot], target: (Progress, usize)) -> Offered {
        let target = self.phases.insert_full(target).0 as u32;
        self.add_move(phase, Move::Test(test, target), slots)
    }

    pub(super) fn tests_of(&mut self, phase: u32) -> Vec<Offered> {
        if let Some(known) = self.tests.get(&phase) {
            return known.clone();
        }
        let (goal, (progress, level)) = (self.goal, self.phases[phase as usize].clone());
        let mut tests = Vec::new();
        let further = if progress.untested.is_empty() {
            goal.still_ahead(&progress)
                .for_each(|at| tests.extend(self.tests_ahead(phase, at)));
            goal.pass(
                &progress,
                Moment {
                    step: None,
                    state: None,
                },
            )
        } else {
            Some(progress)
        };
        tests.extend(
            further
                .into_iter()
                .flat_map(|further| self.tests_of_condition(phase, further, level)),
        );
        self.tests.entry(phase).or_insert(tests).clone()
    }

    /// Returns the tests of the first untested condition of a progress.
    fn tests_of_condition(&mut self, phase: u32, mut progress: Progress, level: usize) -> Vec<Offered> {
        let goal = self.goal;
        let Some((at, Pattern::Condition(condition))) =
            progress.untested.first().map(|at| (*at, &goal.clauses[*at].pattern))
        else {
            return vec![self.add_test(phase, Test::None, &[], (progress, 0))];
        };
        let condition = progress.tested(at, condition);
        progress.early.retain(|early| *early != at);
        let next_level = if *condition == Condition::IsSettled {
            (level + 1) % self.levels.len()
        } else {
            0
        };
        if next_level == 0 {
            progress.untested.remove(0);
        }
        if *condition == Condition::IsSettled {
            let slots: Vec<Slot> = self.levels[level].iter().map(|place| self.slot(*place)).collect();
            let target = (progress, next_level);
            return vec![self.add_test(phase, Test::IsQuiescent, &slots, target)];
        }
        let tests = self.ways_to_hold(at, condition).into_iter();
        tests
            .map(|(slots, test)| self.add_test(phase, test, &slots, (progress.clone(), 0)))
            .collect()
    }

    fn ways_to_hold(&self, at: usize, condition: &'g Condition) -> Vec<(Vec<Slot>, Test<'g>)> {
        let tests = |it: &'g Condition| {
            self.goal
                .stage
                .reads_of_condition(it)
                .into_iter()
                .map(move |slots| (slots, Test::Holds(at, it)))
        };
        condition.alternatives().iter().flat_map(tests).collect()
    }

    /// Returns the tests of a property or a condition that counts before its turn.
    fn tests_ahead(&mut self, phase: u32, at: usize) -> Vec<Offered> {
        let goal = self.goal;
        let (built, name) = (goal.stage.built, goal.clauses[at].property());
        let of_states = built.properties.iter().filter(|known| Some(known.name) == name);
        let instances = of_states.flat_map(|known| (known.instances)(&built.config));
        let of_instances = instances.map(|instance| (instance.slots.clone(), Test::Violates(Rc::new(instance))));
        let of_steps = self.bit_of(at).map(|bit| (vec![Slot::Ledger], Test::HasViolated(bit)));
        let of_condition = goal
            .early_condition(at, self.progress(phase))
            .map(|it| self.ways_to_hold(at, it));
        let target = self.progress(phase).clone().with_early(at);
        of_instances
            .chain(of_steps)
            .chain(of_condition.unwrap_or_default())
            .map(|(slots, test)| self.add_test(phase, test, &slots, (target.clone(), 0)))
            .collect()
    }

    /// Returns the step property of a clause as a bit.
    fn bit_of(&self, at: usize) -> Option<u32> {
        let names: IndexSet<&str, FxBuildHasher> = self
            .goal
            .scratch()
            .step_properties
            .iter()
            .map(|known| known.name)
            .collect();
        Some(1 << names.get_index_of(self.goal.clauses[at].property()?)?)
    }

    pub(super) fn passes(&mut self, test: &Test<'_>, read: &[(Place, u32)]) -> bool {
        self.effort.add(WORK_OF_TEST);
        match test {
            Test::None => true,
            Test::Holds(at, condition) => {
                self.effort.add(WORK_OF_TEST);
                self.world.load_only(read);
                condition.holds(self.goal.situation(*at, &self.world.view()))
            }
            Test::IsQuiescent => !read
                .iter()
                .any(|(place, value)| self.listed(*place, *value).iter().any(keeps_busy)),
            Test::Violates(instance) => {
                let of_slot = |slot: &Slot| read.iter().find(|(place, _)| self.slot(*place) == *slot);
                let values: Vec<&Value> = instance
                    .slots
                    .iter()
                    .filter_map(of_slot)
                    .map(|(place, value)| self.world.value(*place, *value))
                    .collect();
                (instance.check)(&self.goal.stage.built.config, &values).is_err()
            }
            Test::HasViolated(bit) => self.world.violated(read[0].1) & bit != 0,
        }
    }
}
