//! The world of a scenario: the values of all slots, the possible actions, and their execution.

mod grow;

use alloc::sync::Arc;
use alloc::vec::Vec;

use crate::chooser::{Choice, Chooser, Harmless};
use crate::context::{Context, Effects, Since};
use crate::digest::{Digest, content};
use crate::directory::Directory;
use crate::fingerprint::Fingerprint;
use crate::footprint::{Access, Footprint, Stage};
use crate::model::{Input, Model};
use crate::offer::{Action, Offer, Op};
use crate::offers::Offers;
use crate::outcome;
use crate::property::{Failure, StepProperty};
use crate::shared::Shared;

pub use grow::Grow;

/// The complete state of a scenario: an array of slots with their values, and the static configuration.
pub struct World<'m, M: Model> {
    config: Shared<'m, M::Config>,
    slots: Arc<Vec<M::Slot>>,
    directory: Arc<Directory>,
    values: Vec<M::Value>,
}

impl<M: Model> Clone for World<'_, M> {
    fn clone(&self) -> Self {
        Self {
            config: self.config.clone(),
            slots: Arc::clone(&self.slots),
            directory: Arc::clone(&self.directory),
            values: self.values.clone(),
        }
    }
}

/// The values of a world, from which a step borrows its footprint.
pub struct Lender<'s, M: Model> {
    directory: &'s Directory,
    values: &'s mut [M::Value],
    touched: &'s mut Vec<usize>,
    written: &'s mut Vec<usize>,
}

impl<M: Model> Lender<'_, M> {
    /// Marks the slots of a footprint as touched. Returns all values, and the places of those slots.
    #[inline(never)]
    pub(crate) fn locate<F: Footprint<M>>(&mut self, key: F::Key) -> (&mut [M::Value], &[usize]) {
        let first = self.touched.len();
        F::visit(
            key,
            #[inline(always)]
            |slot, access| {
                let place = self.directory.index::<M>(slot);
                self.touched.push(place);
                if access == Access::Write {
                    self.written.push(place);
                }
            },
        );
        (self.values, &self.touched[first..])
    }
}

/// Appends the elements of `from`, which is mostly empty.
#[inline]
fn hand_over<T>(from: &mut Vec<T>, to: &mut Vec<T>) {
    if !from.is_empty() {
        to.append(from);
    }
}

/// Nearly all actions of a small world have fewer operations.
const OPS_USUAL: usize = 32;

/// The effects of the last action, for drivers and reports. Reusing it for each action avoids allocations.
pub struct Scratch<M: Model> {
    /// The operations in the order of their execution: those of the action, then those of its steps.
    pub ops: Vec<(M::Slot, Op<M>)>,
    /// The indexes of all slots that the action has read or may have changed. An index can occur more than once.
    pub touched: Vec<usize>,
    /// Like `touched`, without the slots that a step can only read.
    pub written: Vec<usize>,
    /// The index of the slot of each operation.
    pub operated: Vec<usize>,
    /// The timers that were armed.
    pub armed: Vec<(M::Node, M::Timer, Since<M>)>,
    /// The moments that were stamped.
    pub stamped: Vec<(M::Node, M::Moment, Since<M>)>,
    /// The choices and their answers.
    pub choices: Vec<Choice>,
    /// The step properties that a fact of this action violates.
    pub failures: Vec<(&'static str, Failure)>,
    /// The step properties to check.
    pub step_properties: Vec<StepProperty<M>>,
    effects: Effects<M>,
}

impl<M: Model> Default for Scratch<M> {
    fn default() -> Self {
        Self {
            ops: Vec::new(),
            touched: Vec::new(),
            written: Vec::new(),
            operated: Vec::new(),
            armed: Vec::new(),
            stamped: Vec::new(),
            choices: Vec::new(),
            failures: Vec::new(),
            step_properties: Vec::new(),
            effects: Effects::default(),
        }
    }
}

/// A copy checks the same properties, and has no effects yet.
impl<M: Model> Clone for Scratch<M> {
    fn clone(&self) -> Self {
        Self::watching(self.step_properties.clone())
    }
}

impl<M: Model> Scratch<M> {
    /// Returns an empty scratch that checks these step properties.
    pub fn watching(step_properties: Vec<StepProperty<M>>) -> Self {
        Self {
            ops: Vec::with_capacity(OPS_USUAL),
            touched: Vec::with_capacity(2 * OPS_USUAL),
            written: Vec::with_capacity(2 * OPS_USUAL),
            operated: Vec::with_capacity(OPS_USUAL),
            step_properties,
            ..Self::default()
        }
    }

    fn begin(&mut self) {
        self.ops.clear();
        self.touched.clear();
        self.written.clear();
        self.operated.clear();
        self.armed.clear();
        self.stamped.clear();
        self.choices.clear();
        self.failures.clear();
    }
}

impl<'m, M: Model> World<'m, M> {
    /// Creates the world with the initial values of the model's layout.
    pub fn new(config: &'m M::Config) -> Self {
        Self::sharing(Shared::Borrowed(config))
    }

    /// Like [`World::new`], for a configuration that the world may own.
    pub fn sharing(config: Shared<'m, M::Config>) -> Self {
        let (slots, values): (Vec<_>, Vec<_>) = M::layout(&config).into_iter().unzip();
        assert!(
            slots.is_sorted_by(|a, b| a < b),
            "a layout lists its slots in ascending order, each once"
        );
        Self {
            config,
            directory: Arc::new(Directory::new(slots.iter().map(|slot| M::key(*slot)))),
            slots: slots.into(),
            values,
        }
    }

    /// The static configuration.
    pub fn config(&self) -> &M::Config {
        &self.config
    }

    /// The same configuration, for a caller that changes the world while it reads it.
    pub fn shared_config(&self) -> Shared<'m, M::Config> {
        self.config.clone()
    }

    /// The names of all slots, in ascending order. Slots that `World::grow` has added follow in the order of their addition.
    pub fn slots(&self) -> &[M::Slot] {
        &self.slots
    }

    /// The values of all slots, in the order of [`World::slots`].
    pub fn values(&self) -> &[M::Value] {
        &self.values
    }

    /// Replaces the values of all slots, and so the whole state.
    pub fn set_values(&mut self, values: Vec<M::Value>) {
        assert_eq!(values.len(), self.slots.len(), "a state has a value for each slot");
        self.values = values;
    }

    /// Replaces the value of the slot with this index.
    pub fn set(&mut self, place: usize, value: M::Value) {
        self.values[place] = value;
    }

    /// Consumes the world, and returns the values of all slots.
    pub fn into_values(self) -> Vec<M::Value> {
        self.values
    }

    /// The index of a slot.
    pub fn index(&self, slot: M::Slot) -> usize {
        self.directory.index::<M>(slot)
    }

    /// Whether the scenario has this slot.
    pub fn has(&self, slot: M::Slot) -> bool {
        self.directory.find(M::key(slot)).is_some()
    }

    /// The value of a slot.
    pub fn get(&self, slot: M::Slot) -> &M::Value {
        &self.values[self.index(slot)]
    }

    /// The value of a slot, if the scenario has it. It is inlined, so it is several times faster than [`World::get`] for a caller
    /// that names one kind of slot.
    #[inline(always)]
    pub fn lookup(&self, slot: M::Slot) -> Option<&M::Value> {
        Some(&self.values[self.directory.find(M::key(slot))?])
    }

    /// Collects all possible actions, in canonical order.
    pub fn enabled(&self, out: &mut Vec<Offer<M>>) {
        out.clear();
        let mut offers = Offers::whole(out);
        for (slot, value) in self.slots.iter().zip(&self.values) {
            M::offers(&self.config, *slot, value, &mut offers);
        }
        let mut affords = self.affording();
        out.retain(|offer| affords(offer.spends));
    }

    /// Whether the budget allows this fault. Always true for `None`.
    pub fn affords(&self, fault: Option<M::Fault>) -> bool {
        self.affording()(fault)
    }

    /// Returns [`affords`](Self::affords) for many faults in turn. It finds the budget only once.
    fn affording(&self) -> impl FnMut(Option<M::Fault>) -> bool {
        let mut budget = None;
        move |fault| {
            fault.is_none_or(|fault| {
                let budget = *budget.get_or_insert_with(|| self.get(M::faults()));
                M::allows(budget, fault)
            })
        }
    }

    /// Finds an action by its identity, with the offers of a single slot. Returns `None` unless the action is possible
    /// now, or a script may perform it at any time.
    pub fn find(&self, action: &Action<M>) -> Option<Offer<M>> {
        let mut buffer = None;
        self.find_in(action, &mut buffer)?;
        buffer
    }

    /// Like [`World::find`], but builds the offer in `buffer`, whose memory a driver reuses for each action.
    pub fn find_in<'b>(&self, action: &Action<M>, buffer: &'b mut Option<Offer<M>>) -> Option<&'b Offer<M>> {
        let slot = M::offered_by(&self.config, action);
        self.find_at(self.directory.find(M::key(slot)), action, buffer)
    }

    /// Like [`World::find_in`], for a caller that has the index of the slot that offers the action, or knows that there is none.
    pub(crate) fn find_at<'b>(
        &self,
        place: Option<usize>,
        action: &Action<M>,
        buffer: &'b mut Option<Offer<M>>,
    ) -> Option<&'b Offer<M>> {
        let mut offers = Offers::one(action, buffer);
        if let Some(place) = place {
            M::offers(&self.config, self.slots[place], &self.values[place], &mut offers);
        }
        if offers.has_found() && buffer.as_ref().is_some_and(|offer| self.affords(offer.spends)) {
            return buffer.as_ref();
        }
        Some(buffer.insert(M::scripted(&self.config, action)?))
    }

    /// Like [`World::find_in`], for an action that [`Enabled`](crate::Enabled) lists for the slot with this index.
    pub fn listed<'b>(&self, place: usize, action: &Action<M>, buffer: &'b mut Option<Offer<M>>) -> &'b Offer<M> {
        let mut offers = Offers::one(action, buffer);
        M::offers(&self.config, self.slots[place], &self.values[place], &mut offers);
        let has_found = offers.has_found();
        buffer
            .as_ref()
            .filter(|_| has_found)
            .expect("a listed action is possible")
    }

    /// Performs exactly one action. Its effects are in `scratch` afterwards.
    pub fn apply(&mut self, offer: &Offer<M>, chooser: &mut dyn Chooser, scratch: &mut Scratch<M>) {
        scratch.begin();
        // The steps append their operations to those of the action, so that none of them is moved.
        core::mem::swap(&mut scratch.ops, &mut scratch.effects.ops);
        if let Some(fault) = offer.spends {
            scratch.effects.ops.push((M::faults(), Op::Spend(fault)));
        }
        for op in &offer.ops {
            scratch.effects.ops.push(op.clone());
        }
        if !scratch.effects.ops.is_empty() {
            self.operate(0, 0, scratch);
        }
        for (node, input) in &offer.steps {
            self.step(*node, input, chooser, scratch);
        }
        core::mem::swap(&mut scratch.ops, &mut scratch.effects.ops);
    }

    /// Performs one action with the harmless answer to every choice.
    pub fn apply_default(&mut self, offer: &Offer<M>, scratch: &mut Scratch<M>) {
        self.apply(offer, &mut Harmless, scratch);
    }

    fn step(&mut self, node: M::Node, input: &Input<M>, chooser: &mut dyn Chooser, scratch: &mut Scratch<M>) {
        let (done, footprint) = (scratch.effects.ops.len(), scratch.touched.len());
        let lender = Lender {
            directory: &self.directory,
            values: &mut self.values,
            touched: &mut scratch.touched,
            written: &mut scratch.written,
        };
        let (config, arrival) = (&*self.config, outcome::arrival(input));
        let mut context = Context::new(node, config, arrival, chooser, &mut scratch.effects);
        M::step(config, node, input, &mut Stage::Lend(lender, &mut context));
        hand_over(&mut scratch.effects.armed, &mut scratch.armed);
        hand_over(&mut scratch.effects.stamped, &mut scratch.stamped);
        hand_over(&mut scratch.effects.choices, &mut scratch.choices);
        if scratch.effects.ops.len() > done {
            self.operate(done, footprint, scratch);
        }
    }

    /// Performs the operations behind the first `done`. The footprint of their step begins at this index of the touched slots.
    fn operate(&mut self, done: usize, footprint: usize, scratch: &mut Scratch<M>) {
        let footprint = footprint..scratch.touched.len();
        for (slot, op) in &scratch.effects.ops[done..] {
            let place = self.directory.index::<M>(*slot);
            assert!(
                scratch.touched[footprint.clone()].iter().all(|own| *own != place),
                "a step operated on {slot}, which is in its own footprint"
            );
            if let Op::Record(node, fact) = op {
                for property in &scratch.step_properties {
                    if let Err(failure) = (property.check)(&self.config, &self.values[place], *node, fact) {
                        scratch.failures.push((property.name, failure));
                    }
                }
            }
            M::operate(&mut self.values[place], op);
            scratch.touched.push(place);
            scratch.written.push(place);
            scratch.operated.push(place);
        }
    }

    /// Returns the content digest of each slot.
    pub fn digests(&self) -> Vec<Digest> {
        let mut bytes = Vec::new();
        self.values.iter().map(|value| content(value, &mut bytes)).collect()
    }

    /// Returns the fingerprint of the whole state, which is the sum of the slots' mixed digests.
    pub fn fingerprint(&self) -> u64 {
        Fingerprint::of(self).value()
    }
}
