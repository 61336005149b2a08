//! The properties, witnesses and symmetries of one model of a quorum.

use sim_core::{Registered, Scratch, StepProperty, World};
use sim_search::interned::{Answers, AtRest, Mirror, Shareable, WitnessFn};

/// Properties and witnesses of a model, and helpers for its searches.
pub(crate) struct Judged<M: Shareable> {
    pub(crate) properties: Vec<Registered<M>>,
    pub(crate) steps: Vec<StepProperty<M>>,
    pub(crate) at_rest: AtRest<M>,
    pub(crate) witnesses: Vec<&'static str>,
    pub(crate) witnessing: WitnessFn<M>,
    pub(crate) answers: Answers<M>,
    /// Two interchangeable nodes, if there are any.
    pub(crate) mirror: Option<Mirror<M>>,
}

impl<M: Shareable> Judged<M> {
    /// Keeps all properties, or only the named one.
    pub(super) fn restricted(mut self, only: Option<&str>) -> Self {
        if let Some(name) = only {
            self.properties.retain(|property| property.name == name);
            self.steps.retain(|property| property.name == name);
            self.at_rest.properties.retain(|(known, _)| *known == name);
        }
        self
    }

    /// Returns the reason why this property fails after the last action.
    pub(super) fn reason(&self, property: &str, world: &World<'_, M>, scratch: &Scratch<M>) -> Option<String> {
        let step = scratch.failures.iter().find(|(name, _)| *name == property);
        let of_state = || {
            let instances = self.properties.iter().filter(|known| known.name == property);
            let mut instances = instances.flat_map(|known| (known.instances)(world.config()));
            instances.find_map(|instance| {
                let values: Vec<&M::Value> = instance.slots.iter().map(|slot| world.get(*slot)).collect();
                (instance.check)(world.config(), &values).err()
            })
        };
        let at_rest = || {
            let mut known = self.at_rest.properties.iter().filter(|(name, _)| *name == property);
            known.find_map(|(_, check)| check(world).err())
        };
        let failure = step
            .map(|(_, failure)| failure.clone())
            .or_else(of_state)
            .or_else(at_rest);
        failure.map(|failure| failure.reason)
    }
}
