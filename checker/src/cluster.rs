//! The cluster world as a searchable system. It clones and hashes whole states: slow and simple, as a reference for the
//! fast search.

use std::cell::RefCell;
use std::fmt;
use std::hash::BuildHasher;
use std::ops::ControlFlow;
use std::sync::Arc;

use models::config::Config;
use models::message::Msg;
use models::state::slots::{Slot, Value};
use models::world::settle::{goes_on, settled};
use models::{Kafka, World};
use rustc_hash::{FxBuildHasher, FxHashSet};
use sim_core::trace::Decision;
use sim_core::{
    Action, ChoiceEnumerator, Input, Instance, Offer, Registered, Scratch, StepProperty, content, slot_mix,
};
use sim_search::engine::{self, BfsOptions, SearchError, SearchReport};
use sim_search::interned::{AtRest, Graph, Interned, InternedSystem, Lasso, TooLarge};
use sim_search::search::drawing::Drawing;
use sim_search::search::{Progress, Report, Search};
use sim_search::{Findings, Steps, System};

use crate::properties::Liveness;
use crate::witness::{self, Reached};

/// One decision of a search: an action and the answers to its choices.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct Decided {
    pub action: Action<Kafka>,
    /// Answers to its choices, without trailing zeros.
    pub choices: Vec<u32>,
}

impl fmt::Display for Decided {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.action)?;
        if self.choices.is_empty() {
            Ok(())
        } else {
            write!(f, " {:?}", self.choices)
        }
    }
}

/// A state: the values of all slots. Unchanged values are shared.
pub type Shared = Vec<Arc<Value>>;

/// A cluster with the properties to check.
pub struct Cluster<'c> {
    config: &'c Config,
    slots: Vec<Slot>,
    initial: Vec<Value>,
    instances: Vec<(Instance<Kafka>, Vec<usize>)>,
    step_properties: Vec<StepProperty<Kafka>>,
    names: Vec<&'static str>,
    /// Hashes of the values that each slot had, for statistics only.
    contents: RefCell<Vec<FxHashSet<u64>>>,
}

impl<'c> Cluster<'c> {
    /// Creates the system from the settled cluster of this configuration.
    pub fn new(config: &'c Config, properties: &[Registered<Kafka>], step_properties: &[StepProperty<Kafka>]) -> Self {
        let world = settled(config);
        let slots = world.slots().to_vec();
        let instances = properties.iter().flat_map(|property| (property.instances)(config));
        let placed = |instance: Instance<Kafka>| {
            let places = instance.slots.iter().map(|slot| world.index(*slot)).collect();
            (instance, places)
        };
        let instances = instances.map(placed).collect();
        let names = properties
            .iter()
            .map(|p| p.name)
            .chain(step_properties.iter().map(|p| p.name))
            .collect();
        let contents = RefCell::new(vec![FxHashSet::default(); slots.len()]);
        Self {
            config,
            contents,
            slots,
            initial: world.into_values(),
            instances,
            step_properties: step_properties.to_vec(),
            names,
        }
    }

    fn world(&self, state: &Shared) -> World<'c> {
        let mut world = World::new(self.config);
        world.set_values(state.iter().map(|value| Value::clone(value)).collect());
        world
    }

    fn share(before: &Shared, world: World<'_>) -> Shared {
        // `collect` would reuse the allocation of the values, which is many times larger than that of the pointers.
        let mut shared = Vec::with_capacity(before.len());
        for (value, old) in world.into_values().into_iter().zip(before) {
            shared.push(if **old == value {
                Arc::clone(old)
            } else {
                Arc::new(value)
            });
        }
        shared
    }

    fn expand(&self, state: &Shared, world: &World<'c>, offer: &Offer<Kafka>, steps: &mut Steps<Self>) {
        let mut enumerator = ChoiceEnumerator::default();
        let mut scratch = Scratch::watching(self.step_properties.clone());
        loop {
            let mut next = world.clone();
            next.apply(offer, &mut enumerator, &mut scratch);
            let Decision { action, choices } = Decision::performed(&offer.action, &scratch);
            let mut reached = Reached::default();
            reached.note(self.config, &scratch);
            let found = steps.add(Decided { action, choices }, Self::share(state, next));
            for (name, _) in &scratch.failures {
                found.violated(name);
            }
            for name in reached.names() {
                found.reached(name);
            }
            if !enumerator.advance() {
                return;
            }
        }
    }

    /// Returns the number of distinct values of each slot in the judged states, highest first.
    pub fn values_per_slot(&self) -> Vec<(Slot, usize)> {
        let contents = self.contents.borrow();
        let mut counts: Vec<_> = self
            .slots
            .iter()
            .zip(contents.iter())
            .map(|(slot, seen)| (*slot, seen.len()))
            .collect();
        counts.sort_by_key(|(slot, count)| (std::cmp::Reverse(*count), *slot));
        counts
    }
}

/// Returns the settled cluster of this configuration as a space for the fast search.
pub fn interned<'c>(
    config: &'c Config,
    properties: &[Registered<Kafka>],
    step_properties: &[StepProperty<Kafka>],
) -> Interned<'c, Kafka> {
    let witnesses = witness::ALL.iter().map(|(name, _)| *name).collect();
    Interned::new(settled(config), properties, step_properties, witnesses, witness::of_op)
}

/// Wraps these liveness properties for a search that checks them in quiescent states.
pub fn at_rest(properties: &[Liveness]) -> AtRest<Kafka> {
    AtRest {
        goes_on,
        properties: properties
            .iter()
            .map(|property| (property.name, property.check))
            .collect(),
    }
}

/// Searches a cluster with the optimization level of this crate. [`BfsOptions::run`] is generic: a direct call compiles the search in
/// the caller's crate.
///
/// # Errors
/// Same as [`BfsOptions::run`].
pub fn search(
    bounds: &BfsOptions,
    space: &Interned<'_, Kafka>,
    watch: &mut dyn FnMut(Progress) -> ControlFlow<()>,
) -> Result<SearchReport<Decision<Kafka>>, SearchError> {
    engine::search(bounds, space, watch)
}

/// Searches a cluster in any order, on one thread, with the optimization level of this crate.
pub fn search_in_order<'s, 'c>(
    search: &Search,
    system: &InternedSystem<'s, 'c, Kafka>,
    watch: &mut dyn FnMut(Progress) -> ControlFlow<()>,
) -> Report<InternedSystem<'s, 'c, Kafka>> {
    search.run_watched(system, watch)
}

/// Like [`search_in_order`], with the report of [`search`].
pub fn check_in_order(
    search: &Search,
    space: &Interned<'_, Kafka>,
    watch: &mut dyn FnMut(Progress) -> ControlFlow<()>,
) -> SearchReport<Decision<Kafka>> {
    let system = InternedSystem::new(space);
    engine::systems::search(&system, search, watch).summary(|trace| system.decisions(trace))
}

/// Explores all states of a cluster and their steps, with the optimization level of this crate.
///
/// # Errors
/// Same as [`Graph::explore`].
pub fn graph<'s, 'c>(
    space: &'s Interned<'c, Kafka>,
    max_states: usize,
    watch: &mut dyn FnMut(usize) -> bool,
) -> Result<Graph<'s, 'c, Kafka>, TooLarge> {
    Graph::explore(space, max_states, watch)
}

/// Draws all states and steps of a cluster, with the optimization level of this crate.
pub fn drawing(graph: &Graph<'_, '_, Kafka>) -> Drawing {
    graph.drawing(|Decision { action, choices }| Decided { action, choices }.to_string())
}

/// Returns the first of these properties that fails somewhere in a cycle that a fair run can repeat forever, and that
/// run.
pub fn in_a_circle(graph: &Graph<'_, '_, Kafka>, properties: &[Liveness]) -> Option<(&'static str, Lasso<Kafka>)> {
    properties.iter().find_map(|property| {
        let lasso = graph.lasso(&|world| (property.check)(world).is_err())?;
        Some((property.name, lasso))
    })
}

/// Whether the second delivery is the response to the fetch request of the first. Kafka: `FetchRequest`,
/// `FetchResponse`.
pub fn answers_a_fetch(request: &Offer<Kafka>, answer: &Offer<Kafka>) -> bool {
    let (
        [
            (
                leader,
                Input::Received {
                    from: follower,
                    msg: Msg::Fetch(_),
                    ..
                },
            ),
            ..,
        ],
        [
            (
                to,
                Input::Received {
                    from,
                    msg: Msg::Fetched(_),
                    ..
                },
            ),
        ],
    ) = (&request.steps[..], &answer.steps[..])
    else {
        return false;
    };
    matches!(answer.action, Action::Deliver(_)) && (leader, follower) == (from, to)
}

impl System for Cluster<'_> {
    type State = Shared;
    type Action = Decided;

    fn initial(&self) -> Vec<Shared> {
        vec![self.initial.iter().cloned().map(Arc::new).collect()]
    }

    fn successors(&self, state: &Shared, steps: &mut Steps<Self>) {
        let world = self.world(state);
        let mut offers = Vec::new();
        world.enabled(&mut offers);
        for offer in &offers {
            self.expand(state, &world, offer, steps);
        }
    }

    fn properties(&self) -> Vec<&'static str> {
        self.names.clone()
    }

    fn witnesses(&self) -> Vec<&'static str> {
        witness::ALL.iter().map(|(name, _)| *name).collect()
    }

    fn kinds(&self) -> Vec<&'static str> {
        vec!["deliver", "deliver late", "fire", "command", "environment"]
    }

    fn judge(&self, state: &Shared, found: &mut Findings) {
        for (seen, value) in self.contents.borrow_mut().iter_mut().zip(state) {
            seen.insert(FxBuildHasher.hash_one(value));
        }
        for (instance, places) in &self.instances {
            let values: Vec<&Value> = places.iter().map(|place| &*state[*place]).collect();
            if (instance.check)(self.config, &values).is_err() {
                found.violated(instance.name);
            }
        }
    }

    fn fingerprint(&self, state: &Shared) -> u64 {
        let mut bytes = Vec::new();
        let values = state.iter().enumerate();
        let mixes = values.map(|(at, value)| slot_mix(at, content(&**value, &mut bytes)));
        mixes.fold(0, u64::wrapping_add)
    }

    fn kind(&self, action: &Decided) -> &'static str {
        match &action.action {
            Action::Deliver(_) => "deliver",
            Action::DeliverOverdue(_) => "deliver late",
            Action::Fire(..) => "fire",
            Action::Command(..) => "command",
            Action::Environment(_) => "environment",
        }
    }
}
