//! A world of value IDs that performs one action at a time, and can undo it. Each handler runs once for the same values.

use std::ops::Range;

use indexmap::IndexSet;
use models::state::slots::{Slot, Value};
use models::terms::faults::Fault;
use models::terms::ids::Node;
use models::{Kafka, World};
use rustc_hash::{FxBuildHasher, FxHashMap};
use sim_core::trace::Decision;
use sim_core::{Action, ChoiceEnumerator, Model, Offer, Offers, Scratch};
use sim_search::symbolic::source::{Instance, ModelSource, Offered, Outcome, Place, SlotChange};

use crate::prompt::Urgency;
use crate::timeouts::can_cause_timeouts;

/// A handler takes about as long as so many known steps.
const WORK_OF_HANDLER: u64 = 20;

/// An action that a value makes possible.
#[derive(Clone, Copy)]
pub(crate) struct Possible {
    /// Equal actions have the same number.
    pub action: u32,
    pub spends: Option<Fault>,
    pub urgency: Urgency,
    /// Whether its choices are only those of a client, such as the broker that it asks for metadata.
    pub is_of_client: bool,
    offer: u32,
}

pub(crate) struct Stepper<'s> {
    /// The first state, without a fault budget. The caller counts the faults.
    pub start: World<'s>,
    pub fingerprint: u64,
    pub work: u64,
    handlers: Box<dyn ModelSource<Kafka> + 's>,
    state: Vec<u32>,
    undo: Vec<(Place, u32)>,
    /// By slot and value: a part of `possible`.
    listed: Vec<Vec<Option<Range<usize>>>>,
    /// By slot: that part for its present value.
    present: Vec<Range<usize>>,
    /// The slots for which that part is not empty, one bit each.
    offering: Vec<u64>,
    possible: Vec<Possible>,
    offers: Vec<Offered>,
    actions: IndexSet<Action<Kafka>, FxBuildHasher>,
    /// By the fingerprint of an offer and the values that it reads: a part of `outcomes`.
    performed: FxHashMap<u64, Range<usize>>,
    outcomes: Vec<Outcome>,
    instances: Vec<Instance>,
    /// By slot: the instances that read it.
    readers: Vec<Vec<usize>>,
    verdicts: FxHashMap<(usize, [u32; 3]), bool>,
}

/// Hashes two numbers, with the finaliser of SplitMix64.
pub(crate) fn mix(one: u64, other: u64) -> u64 {
    let mut bits = one
        .wrapping_add(1)
        .wrapping_mul(0x9E37_79B9_7F4A_7C15)
        .wrapping_add(other);
    bits = (bits ^ bits >> 30).wrapping_mul(0xBF58_476D_1CE4_E5B9);
    bits = (bits ^ bits >> 27).wrapping_mul(0x94D0_49BB_1331_11EB);
    bits ^ bits >> 31
}

impl<'s> Stepper<'s> {
    pub(crate) fn new(start: World<'s>, mut handlers: Box<dyn ModelSource<Kafka> + 's>) -> Self {
        let state = handlers.initial();
        let instances = handlers.instances();
        let mut readers = vec![Vec::new(); state.len()];
        for (index, instance) in instances.iter().enumerate() {
            instance
                .places
                .iter()
                .for_each(|place| readers[usize::from(*place)].push(index));
        }
        let mut stepper = Self {
            start,
            fingerprint: 0,
            work: 0,
            handlers,
            undo: Vec::new(),
            listed: vec![Vec::new(); state.len()],
            present: vec![0..0; state.len()],
            offering: vec![0; state.len().div_ceil(64)],
            possible: Vec::new(),
            offers: Vec::new(),
            actions: IndexSet::default(),
            performed: FxHashMap::default(),
            outcomes: Vec::new(),
            instances,
            readers,
            verdicts: FxHashMap::default(),
            state: state.clone(),
        };
        for (place, value) in (0..).zip(state) {
            stepper.set(place, value);
        }
        stepper
    }

    /// Makes this world the first state.
    pub(crate) fn restart(&mut self, world: World<'s>) {
        self.undo.clear();
        for (place, value) in (0..).zip(world.values()) {
            self.set(place, self.handlers.add_value(place, value.clone()));
        }
        self.start = world;
    }

    pub(crate) fn action(&self, number: u32) -> &Action<Kafka> {
        &self.actions[number as usize]
    }

    pub(crate) fn get(&self, slot: Slot) -> &Value {
        let place = self.start.index(slot);
        self.handlers.value(place as Place, self.state[place])
    }

    /// Returns the actions of this state in the order of their slots.
    pub(crate) fn possible(&self) -> impl Iterator<Item = Possible> {
        let (mut word, mut bits, mut part) = (0, self.offering[0], 0..0);
        std::iter::from_fn(move || {
            while part.is_empty() {
                while bits == 0 {
                    word += 1;
                    bits = *self.offering.get(word)?;
                }
                part = self.present[word * 64 + bits.trailing_zeros() as usize].clone();
                bits &= bits - 1;
            }
            part.next().map(|position| self.possible[position])
        })
    }

    /// Returns the ways in which an action can end, for [`apply`](Self::apply).
    pub(crate) fn outcomes(&mut self, possible: Possible) -> Range<usize> {
        let offered = &self.offers[possible.offer as usize];
        let read = offered
            .reads
            .iter()
            .map(|place| (*place, self.state[usize::from(*place)]));
        let key = read
            .clone()
            .fold(offered.offer.into(), |key, (_, value)| mix(key, value.into()));
        let outcomes = self.performed.entry(key).or_insert_with(|| {
            let first = self.outcomes.len();
            self.handlers
                .perform(offered.offer, &Vec::from_iter(read), &mut self.outcomes);
            self.work += WORK_OF_HANDLER * (self.outcomes.len() - first) as u64;
            first..self.outcomes.len()
        });
        outcomes.clone()
    }

    pub(crate) fn apply(&mut self, outcome: usize) {
        self.work += 1;
        for index in 0..self.outcomes[outcome].changes.len() {
            let (place, change) = self.outcomes[outcome].changes[index];
            let before = self.state[usize::from(place)];
            let after = match change {
                SlotChange::Replace(_, after) => after,
                SlotChange::Operate(operations) => self.handlers.operate(operations, before).0,
            };
            if after != before {
                self.undo.push((place, before));
                self.set(place, after);
            }
        }
    }

    /// Returns the point to which [`back_to`](Self::back_to) can return.
    pub(crate) fn savepoint(&self) -> usize {
        self.undo.len()
    }

    pub(crate) fn back_to(&mut self, savepoint: usize) {
        while self.undo.len() > savepoint
            && let Some((place, value)) = self.undo.pop()
        {
            self.set(place, value);
        }
    }

    /// Checks the slots that have changed since a savepoint, and returns the violated properties as bits.
    pub(crate) fn violated_since(&mut self, savepoint: usize) -> u32 {
        let mut violated = 0;
        for &index in self.undo[savepoint..]
            .iter()
            .flat_map(|(place, _)| &self.readers[usize::from(*place)])
        {
            let instance = &self.instances[index];
            let mut values = [0; 3];
            for (value, place) in values.iter_mut().zip(&instance.places) {
                *value = self.state[usize::from(*place)];
            }
            if !*self
                .verdicts
                .entry((index, values))
                .or_insert_with(|| self.handlers.holds(index, &values))
            {
                violated |= instance.property;
            }
        }
        violated
    }

    fn set(&mut self, place: Place, value: u32) {
        let index = usize::from(place);
        let before = std::mem::replace(&mut self.state[index], value);
        self.fingerprint ^= mix(place.into(), before.into()) ^ mix(place.into(), value.into());
        self.present[index] = match self.listed[index].get(value as usize) {
            Some(Some(part)) => part.clone(),
            Some(None) | None => self.list(place, value),
        };
        let word = &mut self.offering[index / 64];
        *word = *word & !(1 << (index % 64)) | u64::from(!self.present[index].is_empty()) << (index % 64);
    }

    #[cold]
    fn list(&mut self, place: Place, value: u32) -> Range<usize> {
        let config = self.start.config();
        let mut offers = Vec::new();
        let slot = self.start.slots()[usize::from(place)];
        Kafka::offers(
            config,
            slot,
            self.handlers.value(place, value),
            &mut Offers::whole(&mut offers),
        );
        let can_happen =
            |fault| config.faults.left(fault).allows() || fault == Fault::Expiry && can_cause_timeouts(config);
        let first = self.possible.len();
        for offer in offers.into_iter().filter(|offer| offer.spends.is_none_or(can_happen)) {
            self.possible.push(Possible {
                action: self.actions.insert_full(offer.action.clone()).0 as u32,
                spends: offer.spends,
                is_of_client: offer.steps.iter().all(|(node, _)| matches!(node, Node::Client(_))),
                urgency: if offer.spends.is_some() {
                    Urgency::Anytime
                } else {
                    Urgency::of(&offer.action)
                },
                offer: self.offers.len() as u32,
            });
            self.offers
                .push(self.handlers.add_offer(Offer { spends: None, ..offer }));
        }
        self.work += WORK_OF_HANDLER;
        let listed = &mut self.listed[usize::from(place)];
        listed.resize(listed.len().max(value as usize + 1), None);
        listed[value as usize].insert(first..self.possible.len()).clone()
    }
}

/// Performs actions, each with the number of its outcome, and returns them as a trace stores them.
pub(crate) fn decisions_of<'a>(
    world: &mut World<'_>,
    steps: impl Iterator<Item = (&'a Action<Kafka>, usize)>,
) -> Vec<Decision<Kafka>> {
    let mut scratch = Scratch::default();
    let perform = |(action, outcome)| {
        let offer = world.find(action).expect("the search has taken this step");
        let mut choices = ChoiceEnumerator::default();
        for _ in 0..outcome {
            world.clone().apply(&offer, &mut choices, &mut scratch);
            assert!(choices.advance(), "the search has seen this outcome");
        }
        world.apply(&offer, &mut choices, &mut scratch);
        Decision::performed(action, &scratch)
    };
    steps.map(perform).collect()
}
