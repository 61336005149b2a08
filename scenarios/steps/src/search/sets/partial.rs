//! A world of which only some slots are known. The others keep old values, which no test may read.
//!
//! The history of a run and its violated step properties are no slots of the model, so they share a number with the ledger.

use indexmap::IndexSet;
use models::state::slots::{Slot, Value};
use models::terms::ids::Node;
use models::{Kafka, World};
use rustc_hash::{FxBuildHasher, FxHashMap};
use sim_core::{ChoiceEnumerator, Chooser, Effects, Model, Offer, Op, Scratch, outcome};
use sim_explain::stream::{History, Observed, View};
use sim_search::symbolic::source::{ModelSource, Outcome, Place, SlotChange};

use crate::search::consequences::bytes_of_messages;
use crate::search::stage::Stage;

/// It marks the numbers of operations on the ledger and the history.
const ON_PAST: u32 = 1 << 31;

/// The content of the ledger's slot.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
struct Past {
    ledger: u32,
    history: usize,
    /// The step properties, as bits.
    violated: u32,
}

pub(super) struct PartialWorld<'p, 'c> {
    stage: &'p Stage<'c>,
    pub(super) handlers: Box<dyn ModelSource<Kafka> + 'p>,
    pub(super) initial: Vec<u32>,
    ledger: Place,
    pasts: IndexSet<Past, FxBuildHasher>,
    histories: IndexSet<History, FxBuildHasher>,
    /// Lists of operations that change the past, and their known results.
    changes_of_past: IndexSet<Vec<u32>, FxBuildHasher>,
    later_pasts: FxHashMap<(u32, u32), u32>,
    /// Whether the history has to keep the requests to coordinators.
    keeps_requests: bool,
    world: World<'c>,
    /// By slot: the number of its value in `world`.
    loaded: Vec<Option<u32>>,
    /// The state after the last step.
    after: World<'c>,
    /// By slot: whether `after` can differ from `world`. A test must not take such an old difference for a change by its step.
    differs: Vec<bool>,
    /// By slot: the number of values whose messages are in `message_bytes`.
    counted: Vec<u32>,
    message_bytes: usize,
}

impl<'p, 'c> PartialWorld<'p, 'c> {
    pub(super) fn new(
        stage: &'p Stage<'c>,
        mut handlers: Box<dyn ModelSource<Kafka> + 'p>,
        keeps_requests: bool,
    ) -> Self {
        let mut initial = handlers.initial();
        let ledger = stage.start.index(Slot::Ledger);
        let past = Past {
            ledger: std::mem::take(&mut initial[ledger]),
            history: 0,
            violated: 0,
        };
        Self {
            stage,
            handlers,
            loaded: vec![None; initial.len()],
            differs: vec![false; initial.len()],
            counted: vec![0; initial.len()],
            message_bytes: 0,
            initial,
            ledger: ledger as Place,
            pasts: IndexSet::from_iter([past]),
            histories: IndexSet::from_iter([History::default()]),
            changes_of_past: IndexSet::default(),
            later_pasts: FxHashMap::default(),
            keeps_requests,
            world: stage.start.clone(),
            after: stage.start.clone(),
        }
    }

    pub(super) fn value(&self, place: Place, number: u32) -> &Value {
        match self.stage.start.slots()[usize::from(place)] {
            // Its number is that of the phase.
            Slot::Faults => self.stage.start.get(Slot::Faults),
            Slot::Ledger => self.handlers.value(place, self.pasts[number as usize].ledger),
            _ => self.handlers.value(place, number),
        }
    }

    pub(super) fn bytes(&self) -> usize {
        /// A history with its heap, and an entry of the other tables.
        const BYTES: (usize, usize) = (500, 64);
        let entries = self.pasts.len() + self.changes_of_past.len() + self.later_pasts.len();
        self.handlers.bytes() + self.message_bytes + self.histories.len() * BYTES.0 + entries * BYTES.1
    }

    /// Counts the messages in the values of a queue up to this one.
    fn count_messages(&mut self, place: Place, newest: u32) {
        let counted = &mut self.counted[usize::from(place)];
        if *counted <= newest && matches!(self.world.slots()[usize::from(place)], Slot::Queue(..)) {
            let values = (*counted..=newest).map(|number| self.handlers.value(place, number));
            self.message_bytes += values.map(bytes_of_messages).sum::<usize>();
            *counted = newest + 1;
        }
    }

    /// Returns the step properties that were violated on the way to this value of the ledger's slot.
    pub(super) fn violated(&self, past: u32) -> u32 {
        self.pasts[past as usize].violated
    }

    pub(super) fn load(&mut self, read: &[(Place, u32)]) {
        for &(place, number) in read {
            if self.loaded[usize::from(place)].replace(number) != Some(number) {
                self.world.set(place.into(), self.value(place, number).clone());
                self.differs[usize::from(place)] = true;
            }
        }
    }

    /// Like [`load`](Self::load), and removes all other replicas.
    pub(super) fn load_only(&mut self, read: &[(Place, u32)]) {
        for (place, slot) in self.stage.start.slots().iter().enumerate() {
            if matches!(slot, Slot::Replica(..)) && read.iter().all(|(known, _)| usize::from(*known) != place) {
                self.world.set(place, Value::Lent);
                self.loaded[place] = None;
                self.differs[place] = true;
            }
        }
        self.load(read);
    }

    pub(super) fn view(&self) -> View<'_, 'c> {
        let past = self.pasts[self.loaded[usize::from(self.ledger)].unwrap_or(0) as usize];
        self.stage.view(&self.world, &self.histories[past.history])
    }

    /// Performs an offer on the loaded slots with each answer to its choices, and calls `visit` for each step.
    pub(super) fn observe(
        &mut self,
        offer: &Offer<Kafka>,
        read: &[(Place, u32)],
        visit: &mut dyn FnMut(&Observed<'_, 'c>, Outcome),
    ) {
        let mut answers = ChoiceEnumerator::default();
        loop {
            for (place, differs) in self.differs.iter_mut().enumerate() {
                if std::mem::take(differs) {
                    self.after.set(place, self.world.values()[place].clone());
                }
            }
            for (place, _) in read {
                self.differs[usize::from(*place)] = true;
            }
            let scratch = self.apply(offer, read, &mut answers);
            let outcome = self.outcome(&scratch, read);
            let before = self.view();
            let after = View {
                world: &self.after,
                ..before
            };
            visit(
                &Observed {
                    before,
                    after,
                    offer,
                    scratch: &scratch,
                },
                outcome,
            );
            if !answers.advance() {
                return;
            }
        }
    }

    /// Whether the operations on a slot are applied at once. Otherwise they become part of the outcome.
    fn is_known(&self, place: usize, read: &[(Place, u32)]) -> bool {
        place != usize::from(self.ledger) && read.iter().any(|(known, _)| usize::from(*known) == place)
    }

    /// Like [`World::apply`], which needs all slots.
    fn apply(&mut self, offer: &Offer<Kafka>, read: &[(Place, u32)], chooser: &mut dyn Chooser) -> Scratch<Kafka> {
        let (config, start) = (&self.stage.built.config, &self.stage.start);
        let mut scratch = Scratch::default();
        self.apply_operations(offer.ops.to_vec(), read, &mut scratch);
        for (node, input) in &offer.steps {
            let (mut slots, mut effects) = (Vec::new(), Effects::default());
            outcome::footprint(config, *node, input, &mut slots);
            let mut values: Vec<Value> = slots.iter().map(|slot| self.after.get(*slot).clone()).collect();
            outcome::run(config, *node, input, &mut values, chooser, &mut effects);
            for (slot, value) in slots.into_iter().zip(values) {
                self.after.set(start.index(slot), value);
                scratch.written.push(start.index(slot));
            }
            scratch.choices.append(&mut effects.choices);
            self.apply_operations(effects.ops, read, &mut scratch);
        }
        scratch
    }

    fn apply_operations(
        &mut self,
        operations: Vec<(Slot, Op<Kafka>)>,
        read: &[(Place, u32)],
        scratch: &mut Scratch<Kafka>,
    ) {
        for (slot, operation) in &operations {
            let place = self.after.index(*slot);
            if self.is_known(place, read) {
                let mut value = self.after.values()[place].clone();
                Kafka::operate(&mut value, operation);
                self.after.set(place, value);
            }
        }
        scratch.ops.extend(operations);
    }

    fn outcome(&self, scratch: &Scratch<Kafka>, read: &[(Place, u32)]) -> Outcome {
        let mut outcome = Outcome::default();
        for &(place, before) in read {
            let value = &self.after.values()[usize::from(place)];
            if *value != self.world.values()[usize::from(place)] {
                outcome.changes.push((
                    place,
                    SlotChange::Replace(before, self.handlers.add_value(place, value.clone())),
                ));
            }
        }
        for (slot, _) in &scratch.ops {
            let place = self.world.index(*slot) as Place;
            if !self.is_known(place.into(), read) && outcome.changes.iter().all(|(changed, _)| *changed != place) {
                let on_slot = scratch
                    .ops
                    .iter()
                    .filter(|(other, _)| other == slot)
                    .map(|(_, op)| op.clone());
                outcome.changes.push((
                    place,
                    SlotChange::Operate(self.handlers.add_operations(place, on_slot.collect())),
                ));
            }
        }
        outcome
    }

    /// Makes the operations of an outcome on the ledger change the history, too.
    pub(super) fn add_past(&mut self, outcome: &mut Outcome) {
        for &(place, change) in &outcome.changes {
            if let SlotChange::Replace(_, after) = change {
                self.count_messages(place, after);
            }
        }
        let is_request =
            |place: Place| matches!(self.world.slots()[usize::from(place)], Slot::Queue(Node::Client(_), ..));
        let of_past = outcome.changes.iter().filter_map(|&(place, change)| match change {
            SlotChange::Operate(number) if place == self.ledger || self.keeps_requests && is_request(place) => {
                Some(number)
            }
            SlotChange::Operate(_) | SlotChange::Replace(..) => None,
        });
        let numbers: Vec<u32> = of_past.collect();
        if !numbers.is_empty() {
            let number = self.changes_of_past.insert_full(numbers).0 as u32 | ON_PAST;
            outcome.changes.retain(|(place, _)| *place != self.ledger);
            outcome.changes.push((self.ledger, SlotChange::Operate(number)));
        }
    }

    pub(super) fn operate(&mut self, operations: u32, value: u32) -> u32 {
        if operations & ON_PAST == 0 {
            let (after, _) = self.handlers.operate(operations, value);
            self.count_messages(self.handlers.operations(operations).0, after);
            return after;
        }
        *self.later_pasts.entry((operations, value)).or_insert_with(|| {
            let (mut past, mut scratch) = (self.pasts[value as usize], Scratch::default());
            for &number in &self.changes_of_past[(operations ^ ON_PAST) as usize] {
                let (place, list) = self.handlers.operations(number);
                let slot = self.world.slots()[usize::from(place)];
                scratch.ops.extend(list.iter().map(|op| (slot, op.clone())));
                if place == self.ledger {
                    let (ledger, violated) = self.handlers.operate(number, past.ledger);
                    past.ledger = ledger;
                    past.violated |= violated;
                }
            }
            if let Some(later) = self.histories[past.history].after(&self.stage.start, &scratch) {
                past.history = self.histories.insert_full(later).0;
            }
            self.pasts.insert_full(past).0 as u32
        })
    }
}
