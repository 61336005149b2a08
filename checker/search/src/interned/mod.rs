//! Any model as a world for [`engine`](crate::engine): a state is an array of IDs, one per slot, and each local step runs once.
//!
//! | file | job |
//! |---|---|
//! | `arena` | the IDs of values, operations and steps |
//! | [`reduction`] | steps that a search takes at once |
//! | `plan` | the offers of a value, as IDs |
//! | `memory` | tables of IDs |
//! | `graph` | all states and steps in memory; endless fair runs |
//! | `successors` | the successors of a state, as differences to it |
//! | `states`, `search` | states as arrays of IDs; runs the engine on them |
//! | `symbolic` | the world for the search over sets of states |
//! | `system` | the world as a [`System`](crate::System), for searches in any order |
//! | `worker` | the cache of one thread: offers, outcomes of steps, results of operations, verdicts |
//!
//! Each handler, operation and property runs at most once per thread on the same IDs. After that, a transition is a few look-ups. This
//! relies on the contract of the core. A step reads and writes only its footprint, and other slots change by operations on one slot. One
//! slot alone determines its offers, and a property reads at most three slots.

mod arena;
mod fair_cycle;
mod graph;
mod memory;
mod plan;
pub mod reduction;
pub(crate) mod search;
mod states;
mod successors;
mod symbolic;
mod system;
mod worker;

use serde::de::DeserializeOwned;
use sim_core::{Action, Failure, Instance, Model, Offer, Offers, Op, Registered, StepProperty, World};

use crate::engine::Marks;
use arena::{Arena, Code};
pub use graph::{Graph, Lasso, TooLarge};
use reduction::AtOnce;
pub use successors::Successors;
pub use system::{Ids, InternedSystem, Numbered};
pub use worker::Worker;

/// Names of the kinds of actions, in the order of [`Action`].
pub(crate) const KINDS: [&str; 5] = ["deliver", "deliver late", "fire", "command", "environment"];

/// A model whose values all threads can read.
pub trait Shareable:
    Model<
        Config: Send + Sync,
        Node: Send + Sync,
        Slot: Send + Sync,
        Value: Send + Sync + DeserializeOwned,
        Msg: Send + Sync,
        Fact: Send + Sync,
        Command: Send + Sync,
        Event: Send + Sync,
        Timer: Send + Sync,
        Fault: Send + Sync,
        Local: Send + Sync,
        Mark: Send + Sync,
    >
{
}

impl<M> Shareable for M where
    M: Model<
            Config: Send + Sync,
            Node: Send + Sync,
            Slot: Send + Sync,
            Value: Send + Sync + DeserializeOwned,
            Msg: Send + Sync,
            Fact: Send + Sync,
            Command: Send + Sync,
            Event: Send + Sync,
            Timer: Send + Sync,
            Fault: Send + Sync,
            Local: Send + Sync,
            Mark: Send + Sync,
        >
{
}

/// Returns the witnesses that an operation reaches: bit `i` is the `i`-th of them.
pub type WitnessFn<M> = fn(&<M as Model>::Config, &Op<M>) -> u32;

/// Whether the second of two deliveries is the response to the first.
pub type Answers<M> = fn(&Offer<M>, &Offer<M>) -> bool;

/// The properties of quiescent states, in which no step happens by itself and no fault lasts. Each fair run without further faults ends
/// in such a state, or repeats a cycle indefinitely.
pub struct AtRest<M: Model> {
    /// Whether an offer happens by itself, or ends a fault.
    pub goes_on: fn(&Offer<M>) -> bool,
    /// Names and checks.
    pub properties: Vec<(&'static str, QuiescentCheck<M>)>,
}

/// Checks a quiescent world.
pub type QuiescentCheck<M> = fn(&World<'_, M>) -> Result<(), Failure>;

/// Maps a value to its counterpart in another state.
pub type Renamed<M> = Box<dyn Fn(&<M as Model>::Value) -> <M as Model>::Value + Sync>;

/// A symmetry of two interchangeable nodes. It maps each state to its image.
pub struct Mirror<M: Model> {
    /// Returns the counterpart of a slot in the image.
    pub slot: Box<dyn Fn(M::Slot) -> M::Slot + Sync>,
    /// Returns a value without the parts that no handler reads.
    pub plain: Renamed<M>,
    /// Returns the counterpart of a value in the image, also without those parts.
    pub value: Renamed<M>,
}

/// A property on certain slots.
struct Placed<M: Model> {
    instance: Instance<M>,
    places: Vec<u16>,
    /// The property's bit.
    bit: u32,
}

/// A world in which each value has an ID.
pub struct Interned<'c, M: Model> {
    initial: World<'c, M>,
    names: Vec<&'static str>,
    witnesses: Vec<&'static str>,
    witnessing: WitnessFn<M>,
    instances: Vec<Placed<M>>,
    /// Per slot, the instances that read it.
    readers: Vec<Vec<u32>>,
    /// Step properties with their bits.
    on_steps: Vec<(StepProperty<M>, u32)>,
    goes_on: fn(&Offer<M>) -> bool,
    /// Properties of quiescent states, with their bits.
    at_rest: Vec<(QuiescentCheck<M>, u32)>,
    /// Selects the actions that never happen.
    is_omitted: fn(&Action<M>) -> bool,
    /// Recognises the responses that are delivered together with their requests.
    round_trips: Option<Answers<M>>,
    /// The steps that are taken at once, and the places of the slots that can offer them.
    at_once: Option<(Box<dyn AtOnce<M> + 'c>, Vec<u16>)>,
    /// The symmetry, and the place of each slot in the image.
    mirror: Option<(Mirror<M>, Vec<usize>)>,
    arena: Arena<M>,
}

impl<'c, M: Shareable> Interned<'c, M> {
    /// Creates a world from its initial state and its properties.
    ///
    /// # Panics
    /// When the world has more than 65,535 slots, or there are more than 32 properties or witnesses.
    pub fn new(
        initial: World<'c, M>,
        properties: &[Registered<M>],
        on_steps: &[StepProperty<M>],
        witnesses: Vec<&'static str>,
        witnessing: WitnessFn<M>,
    ) -> Self {
        let slots = initial.slots().len();
        assert!(slots <= usize::from(u16::MAX), "a world has at most 65,535 slots");
        let mut names: Vec<&'static str> = Vec::new();
        let mut bit = |name: &'static str| {
            let at = names.iter().position(|known| *known == name).unwrap_or_else(|| {
                names.push(name);
                names.len() - 1
            });
            1 << at
        };
        let mut instances = Vec::new();
        for property in properties {
            let bit = bit(property.name);
            for instance in (property.instances)(initial.config()) {
                let places = instance.slots.iter().map(|slot| initial.index(*slot) as u16).collect();
                instances.push(Placed { instance, places, bit });
            }
        }
        let on_steps = on_steps
            .iter()
            .map(|property| (*property, bit(property.name)))
            .collect();
        let mut readers = vec![Vec::new(); slots];
        for (at, placed) in (0..).zip(&instances) {
            for place in &placed.places {
                readers[usize::from(*place)].push(at);
            }
        }
        Self {
            arena: Arena::new(initial.slots()),
            initial,
            names,
            witnesses,
            witnessing,
            instances,
            readers,
            on_steps,
            goes_on: |_| true,
            at_rest: Vec::new(),
            is_omitted: |_| false,
            round_trips: None,
            at_once: None,
            mirror: None,
        }
    }

    /// Returns the same world, in which these actions never happen.
    #[must_use]
    pub fn without_actions(self, is_omitted: fn(&Action<M>) -> bool) -> Self {
        Self { is_omitted, ..self }
    }

    /// Returns the same world, in which a request and its immediate response are one step, as in the published specifications. A
    /// violation in it is real. A verdict that holds covers only such round trips.
    #[must_use]
    pub fn with_round_trips(self, answers: Answers<M>) -> Self {
        Self {
            round_trips: Some(answers),
            ..self
        }
    }

    /// Returns the same world without the states before these steps. [`reduction`] has the conditions.
    #[must_use]
    pub fn with_steps_at_once(mut self, steps: Box<dyn AtOnce<M> + 'c>) -> Self {
        let slots = (0..).zip(self.initial.slots());
        let sources = slots.filter(|(_, slot)| steps.is_source(**slot));
        let sources = sources.map(|(at, _)| at).collect();
        self.at_once = Some((steps, sources));
        self
    }

    /// Returns the same world, in which a state and its image count as one. This is sound only if each step and each property has an
    /// image, too. The initial state need not be its own image.
    #[must_use]
    pub fn with_mirror(mut self, mirror: Mirror<M>) -> Self {
        let places = self.initial.slots().iter();
        let places = places.map(|slot| self.initial.index((mirror.slot)(*slot)));
        let places = places.collect();
        self.mirror = Some((mirror, places));
        self
    }

    /// Returns the same world with these properties of quiescent states.
    #[must_use]
    pub fn resting(mut self, at_rest: AtRest<M>) -> Self {
        self.goes_on = at_rest.goes_on;
        for (name, check) in at_rest.properties {
            self.at_rest.push((check, 1 << self.names.len()));
            self.names.push(name);
        }
        self
    }

    /// Returns the liveness properties that this quiescent state violates.
    pub(crate) fn violated_at_rest(&self, state: &[u32]) -> u32 {
        let world = self.world(state);
        let violated = self.at_rest.iter().filter(|(check, _)| check(&world).is_err());
        violated.fold(0, |bits, (_, bit)| bits | bit)
    }

    /// Returns the actions that a value of a slot makes possible if the budget allows them.
    fn offers(&self, at: usize, value: u32) -> Vec<Offer<M>> {
        let (slot, value) = (self.initial.slots()[at], self.arena.get(at, value));
        let mut offers = Vec::new();
        M::offers(self.initial.config(), slot, value, &mut Offers::whole(&mut offers));
        offers.retain(|offer| !(self.is_omitted)(&offer.action));
        offers
    }

    /// Returns a value after the operations with this ID, with the step properties that they violate and the witnesses that they reach.
    fn operate(&self, operations: u32, value: u32) -> (u32, Marks) {
        let (arena, config) = (&self.arena, self.initial.config());
        arena.count(Code::Operation, 1);
        let (at, operations) = arena.ops_of(operations);
        let (mut after, mut marks) = (arena.get(at, value).clone(), Marks::default());
        for operation in operations {
            if let Op::Record(node, fact) = operation {
                for (property, bit) in &self.on_steps {
                    if (property.check)(config, &after, *node, fact).is_err() {
                        marks.violated |= bit;
                    }
                }
            }
            marks.reached |= (self.witnessing)(config, operation);
            M::operate(&mut after, operation);
        }
        (arena.value(at, after), marks)
    }

    /// Whether an instance of a property holds for these values of its slots.
    fn holds(&self, instance: usize, values: &[u32]) -> bool {
        let (arena, placed) = (&self.arena, &self.instances[instance]);
        arena.count(Code::Property, 1);
        let values = placed.places.iter().zip(values);
        let values: Vec<&M::Value> = values.map(|(place, id)| arena.get(usize::from(*place), *id)).collect();
        (placed.instance.check)(self.initial.config(), &values).is_ok()
    }

    /// Returns the world with these values.
    fn world(&self, state: &[u32]) -> World<'c, M> {
        let arena = &self.arena;
        let values = state.iter().enumerate().map(|(at, id)| arena.get(at, *id).clone());
        let values: Vec<M::Value> = values.collect();
        let mut world = self.initial.clone();
        world.set_values(values);
        world
    }

    /// Returns the shares of a value in the fingerprints of a state and of its image. Without a mirror, the second one is 0.
    fn mixes(&self, at: usize, id: u32) -> (u64, u64) {
        let arena = &self.arena;
        let Some((mirror, places)) = &self.mirror else {
            return (arena.mix(at, id), 0);
        };
        let (plain, image) = ((mirror.plain)(arena.get(at, id)), (mirror.value)(arena.get(at, id)));
        (Arena::<M>::worth(at, &plain), Arena::<M>::worth(places[at], &image))
    }

    /// Returns the names of the properties in this set.
    fn named(&self, bits: u32) -> Vec<&'static str> {
        let names = self.names.iter().enumerate();
        names
            .filter(|(at, _)| bits & (1 << at) != 0)
            .map(|(_, name)| *name)
            .collect()
    }

    /// Returns the number of distinct values of each slot, highest first.
    pub fn values_per_slot(&self) -> Vec<(M::Slot, usize)> {
        let arena = &self.arena;
        let counts = self.initial.slots().iter().zip(arena.values_per_slot());
        let mut counts: Vec<_> = counts.map(|(slot, count)| (*slot, count)).collect();
        counts.sort_by_key(|(slot, count)| (std::cmp::Reverse(*count), *slot));
        counts
    }

    /// Returns the values that a slot has had in the searches so far.
    pub fn values_of(&self, slot: M::Slot) -> impl Iterator<Item = &M::Value> {
        let at = self.initial.index(slot);
        let count = self.arena.values_per_slot().nth(at).unwrap_or(0);
        (0..count as u32).map(move |id| self.arena.get(at, id))
    }

    /// Returns the numbers of calls of handlers, operations and properties, by all threads.
    pub fn runs(&self) -> (u64, u64, u64) {
        self.arena.runs()
    }
}

/// The place of an action's kind in [`KINDS`].
fn kind<M: Model>(action: &Action<M>) -> u8 {
    match action {
        Action::Deliver(_) => 0,
        Action::DeliverOverdue(_) => 1,
        Action::Fire(..) => 2,
        Action::Command(..) => 3,
        Action::Environment(_) => 4,
    }
}
