//! The moves of each phase: the actions that its gap permits, and the tests that lead to a later phase without a step.

mod filters;
mod whole_states;

use std::rc::Rc;

use indexmap::IndexSet;
use models::Kafka;
use models::state::slots::Slot;
use models::terms::faults::Fault;
use rustc_hash::{FxBuildHasher, FxHashMap};
use sim_core::{Action, Candidate, Model, Offer, Offers};
use sim_search::symbolic::source::{Duty, Instance, ModelSource, Offered, Outcome, Phase, Place, SlotChange, Source};

use super::effort::Effort;
use super::partial::PartialWorld;
use crate::pattern::{Condition, Event};
use crate::search::consequences::is_flooded;
use crate::search::goal::{Goal, Permit, Progress};

/// The time of a test, of a handler and of an observed step, as work.
const WORK_OF_TEST: u64 = 15;
const WORK_OF_HANDLER: u64 = 40;
const WORK_OF_OBSERVING: u64 = 100;
/// The memory of an entry in each table, with its heap and its cell in the index.
const BYTES_OF_LIST: usize = 200;
const BYTES_OF_STEP: usize = 1_500;
const BYTES_OF_MOVE: usize = 250;
const BETWEEN_ESTIMATES: u64 = 256;

/// An action of the model with all its effects.
struct Step {
    offer: Offer<Kafka>,
    candidate: Candidate<Kafka>,
    offered: Offered,
    duty: Duty,
}

/// The number of an action that a value offers, with its step once a phase has needed that.
type Listed = (usize, Option<Rc<Step>>);

/// Something that can happen in one phase.
#[derive(Clone)]
enum Move<'g> {
    Step {
        step: Rc<Step>,
        /// `None` if that depends on the state.
        permit: Option<Permit>,
        /// Whether the step can change the progress, or be barred.
        is_observed: bool,
    },
    /// The states that pass a test also belong to this phase.
    Test(Test<'g>, u32),
}

#[derive(Clone)]
enum Test<'g> {
    None,
    /// A condition of the clause with this index.
    Holds(usize, &'g Condition),
    /// Nothing is left to happen in the slots of one level.
    IsQuiescent,
    Violates(Rc<sim_core::Instance<Kafka>>),
    /// An earlier step has violated this property, as a bit.
    HasViolated(u32),
}

pub(super) struct Lines<'g, 'c> {
    goal: &'g Goal<'g, 'c>,
    world: PartialWorld<'g, 'c>,
    levels: &'g [Vec<Place>],
    effort: &'g Effort,
    /// Each progress, with the number of levels that have passed the test of "the cluster settles".
    phases: IndexSet<(Progress, usize), FxBuildHasher>,
    current: u32,
    actions: IndexSet<Action<Kafka>, FxBuildHasher>,
    /// By slot and value.
    candidates: FxHashMap<(Place, u32), Vec<Listed>>,
    /// Each action with the fault that it spends.
    named: IndexSet<(Duty, Option<Fault>), FxBuildHasher>,
    /// By phase and action: whether it can ever be permitted.
    is_possible: FxHashMap<(u32, usize), bool>,
    steps: FxHashMap<(usize, u32), Rc<Step>>,
    /// Each move with its phase.
    moves: Vec<(u32, Move<'g>)>,
    /// By phase, action and offer.
    moves_of_steps: FxHashMap<(u32, usize, u32), Offered>,
    tests: FxHashMap<u32, Vec<Offered>>,
    /// The moves of a trace, each with the state after it.
    traced: Vec<(u32, Vec<u32>)>,
    calls: u64,
}

impl<'g, 'c> Lines<'g, 'c> {
    pub(super) fn new(
        goal: &'g Goal<'g, 'c>,
        handlers: Box<dyn ModelSource<Kafka> + 'g>,
        levels: &'g [Vec<Place>],
        effort: &'g Effort,
    ) -> Self {
        let has_messages = goal
            .question
            .clauses
            .iter()
            .any(|clause| clause.any_event().and_then(Event::message).is_some());
        Self {
            goal,
            world: PartialWorld::new(
                goal.stage,
                handlers,
                has_messages && goal.stage.built.config.coordination.is_some(),
            ),
            levels,
            effort,
            phases: IndexSet::from_iter([(goal.beginning(), 0)]),
            current: 0,
            actions: IndexSet::default(),
            candidates: FxHashMap::default(),
            named: IndexSet::default(),
            is_possible: FxHashMap::default(),
            steps: FxHashMap::default(),
            moves: Vec::new(),
            moves_of_steps: FxHashMap::default(),
            tests: FxHashMap::default(),
            traced: Vec::new(),
            calls: 0,
        }
    }

    fn progress(&self, phase: u32) -> &Progress {
        &self.phases[phase as usize].0
    }

    /// The handlers can make many new values before the diagram does any work, and only that work calls the watcher.
    fn is_void(&mut self) -> bool {
        self.calls += 1;
        if self.calls.is_multiple_of(BETWEEN_ESTIMATES) && self.goal.stage.exceeds_memory(self.bytes() as u64) {
            self.effort.is_void.set(true);
        }
        self.effort.is_void.get()
    }

    fn slot(&self, place: Place) -> Slot {
        self.goal.stage.start.slots()[usize::from(place)]
    }

    fn offers_in(&mut self, phase: u32, place: Place, value: u32) -> Vec<Offered> {
        let is_of_phase = place == self.budget();
        if is_of_phase && value != phase
            || self.progress(phase).next == self.goal.len() && self.progress(phase).untested.is_empty()
        {
            return Vec::new();
        }
        let mut offered = if is_of_phase { self.tests_of(phase) } else { Vec::new() };
        if !self.progress(phase).untested.is_empty() {
            return offered;
        }
        self.effort.add(1);
        let mut candidates = self
            .candidates
            .remove(&(place, value))
            .unwrap_or_else(|| self.candidates_of(place, value));
        for (name, step) in &mut candidates {
            if self.is_possible(phase, *name) {
                *step = step.take().or_else(|| self.step(*name, place, value));
                offered.extend(step.as_ref().map(|step| self.move_of(phase, *name, step)));
            }
        }
        self.candidates.insert((place, value), candidates);
        offered
    }

    fn listed(&self, place: Place, value: u32) -> Vec<Candidate<Kafka>> {
        let (start, mut listed) = (&self.goal.stage.start, Vec::new());
        Kafka::offers(
            start.config(),
            self.slot(place),
            self.world.value(place, value),
            &mut Offers::names(&mut listed),
        );
        listed.retain(|candidate| start.affords(candidate.spends));
        listed
    }

    fn candidates_of(&mut self, place: Place, value: u32) -> Vec<Listed> {
        if is_flooded(self.world.value(place, value)) {
            self.effort.is_void.set(true);
        }
        let mut listed = self.listed(place, value);
        if place == self.budget() {
            let scripted = &self.goal.gaps[self.progress(value).next].scripted;
            listed.extend(scripted.iter().map(|action| Candidate {
                action: action.clone(),
                spends: None,
            }));
        }
        let number = |Candidate { action, spends }| {
            self.named
                .insert_full((self.actions.insert_full(action).0 as Duty, spends))
                .0
        };
        listed.into_iter().map(number).map(|name| (name, None)).collect()
    }

    fn candidate(&self, name: usize) -> Candidate<Kafka> {
        let (action, spends) = self.named[name];
        Candidate {
            action: self.actions[action as usize].clone(),
            spends,
        }
    }

    fn is_possible(&mut self, phase: u32, name: usize) -> bool {
        if let Some(known) = self.is_possible.get(&(phase, name)) {
            return *known;
        }
        let candidate = self.candidate(name);
        let is_possible = !self.goal.reads_of_permit(self.progress(phase), &candidate).is_empty()
            || self
                .goal
                .permit(self.progress(phase), &candidate, &self.goal.stage.first_view())
                .is_some();
        *self.is_possible.entry((phase, name)).or_insert(is_possible)
    }

    fn step(&mut self, name: usize, place: Place, value: u32) -> Option<Rc<Step>> {
        self.effort.add(WORK_OF_HANDLER);
        let (config, candidate) = (&self.goal.stage.built.config, self.candidate(name));
        let of_slot = Offers::find(
            config,
            self.slot(place),
            self.world.value(place, value),
            &candidate.action,
        );
        let offer = Offer {
            spends: None,
            ..of_slot.or_else(|| Kafka::scripted(config, &candidate.action))?
        };
        let offered = self.world.handlers.add_offer(offer.clone());
        let duty = self.named[name].0;
        let known = self.steps.entry((name, offered.offer));
        Some(Rc::clone(known.or_insert_with(|| {
            Rc::new(Step {
                offer,
                candidate,
                offered,
                duty,
            })
        })))
    }

    fn move_of(&mut self, phase: u32, name: usize, step: &Rc<Step>) -> Offered {
        let key = (phase, name, step.offered.offer);
        if let Some(known) = self.moves_of_steps.get(&key) {
            return known.clone();
        }
        let (goal, progress) = (self.goal, self.progress(phase));
        let of_permit = goal.reads_of_permit(progress, &step.candidate);
        let permit = goal
            .permit(progress, &step.candidate, &goal.stage.first_view())
            .filter(|_| of_permit.is_empty());
        let footprint: Vec<Slot> = step.offered.reads.iter().map(|place| self.slot(*place)).collect();
        let of_events = goal.reads_of_step(progress, &step.offer, &footprint);
        let taken = Move::Step {
            step: Rc::clone(step),
            permit,
            // The handlers do not know the numbers that the ledger has here.
            is_observed: !of_events.is_empty() || of_permit.contains(&Slot::Ledger),
        };
        let offered = self.add_move(phase, taken, &[footprint, of_permit, of_events.concat()].concat());
        self.moves_of_steps.entry(key).or_insert(offered).clone()
    }

    fn add_move(&mut self, phase: u32, taken: Move<'g>, slots: &[Slot]) -> Offered {
        let start = &self.goal.stage.start;
        let mut reads: Vec<Place> = slots
            .iter()
            .filter(|slot| start.has(**slot))
            .map(|slot| start.index(*slot) as Place)
            .collect();
        reads.sort_unstable();
        reads.dedup();
        self.moves.push((phase, taken));
        Offered {
            offer: self.moves.len() as u32 - 1,
            reads,
            spend: None,
        }
    }

    fn observe(&mut self, phase: u32, step: &Step, permit: Permit, read: &[(Place, u32)], outcomes: &mut Vec<Outcome>) {
        let (progress, place) = (self.progress(phase).clone(), self.budget());
        self.world.load(read);
        self.world.observe(&step.offer, read, &mut |step, outcome| {
            self.effort.add(WORK_OF_OBSERVING);
            for further in self.goal.after_in(&progress, step, permit, None) {
                let mut outcome = outcome.clone();
                if further != progress {
                    let target = self.phases.insert_full((further, 0)).0 as u32;
                    outcome.changes.push((place, SlotChange::Replace(phase, target)));
                }
                outcomes.push(outcome);
            }
        });
    }

    /// Returns the duty of a move, also if only some states permit it.
    fn duty_if_permitted(&self, number: u32) -> Option<Duty> {
        match &self.moves[number as usize] {
            (phase, Move::Step { step, .. }) => self.goal.gaps[self.progress(*phase).next]
                .is_duty(&step.candidate)
                .then_some(step.duty),
            // A run cannot stay in a phase that lacks its violation.
            (_, Move::Test(..)) => Some(Duty::from(u16::MAX)),
        }
    }
}

impl Source for Lines<'_, '_> {
    fn initial(&mut self) -> Vec<u32> {
        let mut initial = self.world.initial.clone();
        initial[usize::from(self.budget())] = 0;
        initial
    }

    fn budget(&self) -> Place {
        self.levels[0][0]
    }

    fn phase(&self, value: u32) -> Phase {
        let (progress, level) = &self.phases[value as usize];
        let reached = progress
            .untested
            .first()
            .map_or(progress.next, |at| self.goal.start_of_group(*at));
        let bound = progress
            .messages
            .iter()
            .filter(|(_, message)| message.is_some())
            .count();
        let marks = progress.early.len() + progress.once.len() + progress.used.len() + bound;
        let within = (usize::from(!progress.untested.is_empty()) << 15) + marks + level;
        Phase {
            turn: (reached << 16) + within,
            reached,
            is_judged_at_end: progress.untested.is_empty() && self.goal.question.judged() == Some(progress.next),
        }
    }

    fn begin_phase(&mut self, value: u32) {
        self.current = value;
    }

    fn offers(&mut self, place: Place, value: u32) -> Vec<Offered> {
        self.offers_in(self.current, place, value)
    }

    fn duty(&self, offer: u32) -> Option<Duty> {
        let is_certain = matches!(self.moves[offer as usize].1, Move::Step { permit: Some(_), .. });
        self.duty_if_permitted(offer).filter(|_| is_certain)
    }

    fn perform(&mut self, offer: u32, read: &[(Place, u32)], outcomes: &mut Vec<Outcome>) {
        if self.is_void() {
            return;
        }
        let first = outcomes.len();
        match self.moves[offer as usize].clone() {
            (phase, Move::Test(test, target)) => {
                let changes = [(self.budget(), SlotChange::Replace(phase, target))]
                    .into_iter()
                    .collect();
                outcomes.extend(self.passes(&test, read).then_some(Outcome { changes, violated: 0 }));
            }
            (
                phase,
                Move::Step {
                    step,
                    permit,
                    is_observed,
                },
            ) => {
                self.effort.add(WORK_OF_HANDLER);
                let permit = permit.or_else(|| {
                    self.world.load(read);
                    self.goal
                        .permit(self.progress(phase), &step.candidate, &self.world.view())
                });
                match permit {
                    None => {}
                    Some(Permit::Harmless) if !is_observed => {
                        self.world.handlers.perform(step.offered.offer, read, outcomes)
                    }
                    Some(permit) => self.observe(phase, &step, permit, read, outcomes),
                }
            }
        }
        outcomes[first..]
            .iter_mut()
            .for_each(|outcome| self.world.add_past(outcome));
    }

    fn operate(&mut self, operations: u32, value: u32) -> (u32, u32) {
        if self.is_void() {
            return (value, 0);
        }
        (self.world.operate(operations, value), 0)
    }

    fn fair_cycle(&mut self, states: &[Vec<u32>]) -> Option<(u32, usize, Vec<u16>)> {
        self.wanted_end(states)
    }

    fn step_between(&mut self, from: &[u32], to: &[u32], _violated: u32) -> Option<u16> {
        self.effort.is_tracing.set(true);
        let successor = self.successors(from).into_iter().find(|(_, next)| next == to)?;
        Some(self.trace(successor))
    }

    fn bytes(&self) -> usize {
        let offers = self.candidates.values().len() * BYTES_OF_LIST + self.steps.len() * BYTES_OF_STEP;
        self.world.bytes() + offers + self.moves.len() * BYTES_OF_MOVE
    }

    // The lines have no budget, and their tests are moves.
    fn affords(&self, _budget: u32, _spend: u32) -> bool {
        true
    }

    fn instances(&self) -> Vec<Instance> {
        Vec::new()
    }

    fn holds(&self, _instance: usize, _values: &[u32]) -> bool {
        true
    }

    fn judges_quiescent_states(&self) -> bool {
        false
    }

    fn is_quiescent(&self, _place: Place, _value: u32) -> bool {
        false
    }

    fn violated_when_quiescent(&self, _state: &[u32]) -> u32 {
        0
    }
}
