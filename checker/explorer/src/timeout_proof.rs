//! Searches all states of a cluster in which cut links, stalled disks and pauses cause their timeouts.

use std::ops::ControlFlow;

use checker::exact::{Question, symbolic_parts};
use models::config::Config;
use models::state::slots::Slot;
use models::terms::faults::Fault;
use models::world::authority_slot;
use models::{Kafka, World};
use sim_core::trace::Decision;
use sim_core::{Action, Budget, Model, Offer, Offers};
use sim_search::symbolic::limits::{Limits, SymbolicProgress};
use sim_search::symbolic::run;
use sim_search::symbolic::source::{Duty, Instance, ModelSource, Offered, Outcome, Place, SlotChange, Source};

use crate::stepper::decisions_of;
use crate::timeouts::{CAUSES_OF_TIMEOUTS, Obstacle, is_of_write, without_budget};

/// The result of [`prove_with_timeouts`].
pub struct TimeoutProof {
    /// The number of states, if all were searched.
    pub states: Option<u128>,
    /// The runs that violate a property, each with its name.
    pub violations: Vec<(&'static str, Vec<Decision<Kafka>>)>,
}

/// Searches the states, the steps and the fair cycles of a question. A violation of a `tolerated` property does not end the search.
///
/// Followers can lag without a limit. Retries would never end, so each such fault lets one write time out. If the
/// budget has spurious timeouts, those of writes count among them.
pub fn prove_with_timeouts(
    question: &Question<'_>,
    tolerated: &[&str],
    bytes_max: u64,
    watch: &mut dyn FnMut(SymbolicProgress) -> ControlFlow<()>,
) -> TimeoutProof {
    let mut config = question.config.clone();
    let has_spurious = config.faults.left(Fault::Expiry).allows();
    if !has_spurious {
        let causes = CAUSES_OF_TIMEOUTS.map(|fault| crate::faults::number(&config.faults, fault));
        config.faults.set(
            Fault::Expiry,
            Budget::Left(causes.into_iter().fold(0, u8::saturating_add)),
        );
    }
    let space = Question {
        config: &config,
        ..*question
    }
    .world();
    let (handlers, levels) = symbolic_parts(&config, &space);
    let mut source = WithTimeouts {
        handlers,
        config: &config,
        world: without_budget(&config),
        is_omitted: question.is_omitted,
        has_spurious,
        offers: indexmap::IndexMap::default(),
        steps: Vec::new(),
    };
    let names = names_of_bits(question);
    let tolerated = (0..names.len()).filter(|bit| tolerated.contains(&names[*bit]));
    let tolerated = tolerated.fold(0, |bits, bit| bits | 1 << bit);
    let mut watch = |progress| watch(progress);
    let mut nothing = |_| {};
    let has_liveness = !question.liveness.is_empty();
    let before_cycles = has_liveness.then_some(&mut nothing as &mut dyn FnMut(u128));
    let found = run::search(
        &mut source,
        &levels,
        tolerated,
        Limits::new(None, Some(bytes_max), &mut watch),
        before_cycles,
    );

    let is_complete =
        found.stopped.is_none() && found.violation.is_none() && (!has_liveness || found.cycle == Some(None));
    let in_cycle = found.cycle.flatten().map(|(run, _)| run);
    let runs = found.violation.into_iter().chain(in_cycle).chain(found.tolerated);
    let named = |(bit, steps): (u32, Vec<u16>)| {
        let steps = steps.iter().map(|step| &source.steps[usize::from(*step)]);
        let decisions = decisions_of(
            &mut source.world.clone(),
            steps.map(|(action, outcome)| (action, *outcome)),
        );
        (names[bit.trailing_zeros() as usize], decisions)
    };
    TimeoutProof {
        states: is_complete.then_some(found.states),
        violations: runs.map(named).collect(),
    }
}

/// The checks of states and of steps of a property share a bit, and its check of liveness has another one.
fn names_of_bits(question: &Question<'_>) -> Vec<&'static str> {
    let mut names: Vec<&str> = question.properties.iter().map(|property| property.name).collect();
    for property in question.step_properties {
        if !names.contains(&property.name) {
            names.push(property.name);
        }
    }
    names.extend(question.liveness.iter().map(|property| property.name));
    names
}

/// The handlers of a cluster, with a further offer for each timeout and each obstacle that can cause it.
struct WithTimeouts<'s> {
    handlers: Box<dyn ModelSource<Kafka> + 's>,
    config: &'s Config,
    /// The first state.
    world: World<'s>,
    is_omitted: fn(&Action<Kafka>) -> bool,
    has_spurious: bool,
    /// By the offer of the handlers, and the obstacle without which it has no outcome.
    offers: indexmap::IndexMap<(u32, Option<Obstacle>), Action<Kafka>, rustc_hash::FxBuildHasher>,
    /// The steps of traces, each with the number of its outcome.
    steps: Vec<(Action<Kafka>, usize)>,
}

impl WithTimeouts<'_> {
    fn add(&mut self, offer: Offer<Kafka>, obstacle: Option<Obstacle>) -> Offered {
        let action = offer.action.clone();
        let mut offered = self.handlers.add_offer(offer);
        if let Some(obstacle) = obstacle {
            offered.reads.push(self.place(obstacle.slot()));
            if is_of_write(&action) {
                offered.reads.push(self.place(authority_slot(self.config)));
            }
            offered.reads.sort_unstable();
            offered.reads.dedup();
        }
        offered.offer = self.offers.insert_full((offered.offer, obstacle), action).0 as u32;
        offered
    }

    fn place(&self, slot: Slot) -> Place {
        self.world.index(slot) as Place
    }

    /// Returns the state after an outcome, and the step properties that it violates.
    fn after(&mut self, state: &[u32], outcome: &Outcome) -> (Vec<u32>, u32) {
        let mut next = state.to_vec();
        let mut violated = outcome.violated;
        for (place, change) in &outcome.changes {
            let value = &mut next[usize::from(*place)];
            let (after, bits) = match *change {
                SlotChange::Replace(_, after) => (after, 0),
                SlotChange::Operate(operations) => self.operate(operations, *value),
            };
            *value = after;
            violated |= bits;
        }
        (next, violated)
    }
}

impl Source for WithTimeouts<'_> {
    fn offers(&mut self, place: Place, value: u32) -> Vec<Offered> {
        let config = self.config;
        let is_in_budget = |fault| config.faults.left(fault).allows();
        let mut offers = Vec::new();
        let slot = self.world.slots()[usize::from(place)];
        Kafka::offers(
            config,
            slot,
            self.handlers.value(place, value),
            &mut Offers::whole(&mut offers),
        );
        offers.retain(|offer| !(self.is_omitted)(&offer.action) && offer.spends.is_none_or(is_in_budget));
        let mut all = Vec::new();
        for offer in offers {
            let is_timeout = offer.spends == Some(Fault::Expiry);
            for obstacle in Obstacle::all(config, &offer.action) {
                if is_timeout && obstacle.faults().iter().any(|(fault, _)| is_in_budget(*fault)) {
                    let spends = if is_of_write(&offer.action) { offer.spends } else { None };
                    all.push(self.add(
                        Offer {
                            spends,
                            ..offer.clone()
                        },
                        Some(obstacle),
                    ));
                }
            }
            if !is_timeout || self.has_spurious {
                all.push(self.add(offer, None));
            }
        }
        all
    }

    fn perform(&mut self, offer: u32, read: &[(Place, u32)], outcomes: &mut Vec<Outcome>) {
        let (&(inner, obstacle), action) = self
            .offers
            .get_index(offer as usize)
            .expect("this source has made the offer");
        let slots = |slot| {
            let value = read.iter().find(|(place, _)| *place == self.place(slot));
            let (place, value) = value.expect("the offer reads the slots of its obstacle");
            self.handlers.value(*place, *value)
        };
        if obstacle.is_none_or(|obstacle| obstacle.lasts(&slots) && obstacle.is_in_way_of(self.config, action, &slots))
        {
            self.handlers.perform(inner, read, outcomes);
        }
    }

    fn step_between(&mut self, from: &[u32], to: &[u32], violated: u32) -> Option<u16> {
        let budget = from[usize::from(self.budget())];
        let mut offers: Vec<Offered> = (0..)
            .zip(from)
            .flat_map(|(place, value)| self.offers(place, *value))
            .collect();
        offers.retain(|offered| offered.spend.is_none_or(|spend| self.affords(budget, spend)));
        for offered in offers {
            let read: Vec<_> = offered
                .reads
                .iter()
                .map(|place| (*place, from[usize::from(*place)]))
                .collect();
            let mut outcomes = Vec::new();
            self.perform(offered.offer, &read, &mut outcomes);
            let mut successors = outcomes.iter().map(|outcome| self.after(from, outcome));
            if let Some(outcome) = successors.position(|(next, bits)| next == to && bits & violated == violated) {
                let step = (self.offers[offered.offer as usize].clone(), outcome);
                if !self.steps.contains(&step) {
                    self.steps.push(step.clone());
                }
                return self
                    .steps
                    .iter()
                    .position(|known| *known == step)
                    .map(|number| number as u16);
            }
        }
        None
    }

    /// A fault ends in each fair run, so no run has to wait for a timeout that it causes.
    fn duty(&self, offer: u32) -> Option<Duty> {
        match self.offers.keys()[offer as usize] {
            (inner, None) => self.handlers.duty(inner),
            (_, Some(_)) => None,
        }
    }

    /// The trace ends where the cycle begins.
    fn fair_cycle(&mut self, states: &[Vec<u32>]) -> Option<(u32, usize, Vec<u16>)> {
        let (property, first, _) = self.handlers.fair_cycle(states)?;
        Some((property, first, Vec::new()))
    }

    fn initial(&mut self) -> Vec<u32> {
        self.handlers.initial()
    }

    fn budget(&self) -> Place {
        self.handlers.budget()
    }

    fn affords(&self, budget: u32, spend: u32) -> bool {
        self.handlers.affords(budget, spend)
    }

    fn operate(&mut self, operations: u32, value: u32) -> (u32, u32) {
        self.handlers.operate(operations, value)
    }

    fn instances(&self) -> Vec<Instance> {
        self.handlers.instances()
    }

    fn holds(&self, instance: usize, values: &[u32]) -> bool {
        self.handlers.holds(instance, values)
    }

    fn judges_quiescent_states(&self) -> bool {
        self.handlers.judges_quiescent_states()
    }

    fn is_quiescent(&self, place: Place, value: u32) -> bool {
        self.handlers.is_quiescent(place, value)
    }

    fn violated_when_quiescent(&self, state: &[u32]) -> u32 {
        self.handlers.violated_when_quiescent(state)
    }

    fn bytes(&self) -> usize {
        self.handlers.bytes()
    }
}
