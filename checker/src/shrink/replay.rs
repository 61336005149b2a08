//! Replays the decisions of a run from which the shrinker has removed some.

use models::config::Config;
use models::state::slots::Value;
use models::{Kafka, World};
use sim_core::trace::Decision;
use sim_core::{Action, Recorded, Scratch};

use crate::watch::{Violation, Watch};

/// A replay in progress. Unlike the replay of a trace file, it accepts decisions that are no longer enabled.
pub struct LenientReplay<'c> {
    watch: &'c Watch,
    scratch: Scratch<Kafka>,
    /// The state after the applied decisions.
    pub world: World<'c>,
    /// The decisions that were enabled, with the choices that they have used.
    pub applied: Vec<Decision<Kafka>>,
}

impl<'c> LenientReplay<'c> {
    /// Begins a replay in the state `initial`.
    pub fn new(config: &'c Config, initial: &[Value], watch: &'c Watch) -> Self {
        let mut world = World::new(config);
        world.set_values(initial.to_vec());
        Self {
            watch,
            scratch: Scratch::watching(watch.step_properties.clone()),
            world,
            applied: Vec::new(),
        }
    }

    /// Applies a decision. Returns false, and changes nothing, if its action is not enabled.
    pub fn apply(&mut self, decision: &Decision<Kafka>) -> bool {
        let Some(offer) = self.world.find(&decision.action) else {
            return false;
        };
        let mut choices = Recorded::new(&decision.choices);
        self.world.apply(&offer, &mut choices, &mut self.scratch);
        self.applied.push(Decision::performed(&decision.action, &self.scratch));
        true
    }

    /// Checks the properties after the last applied decision.
    pub fn violation(&self) -> Option<Violation> {
        self.watch.after(&self.world, &self.scratch)
    }
}

/// Returns true for an action of the environment: a fault, or the end of one.
pub fn is_fault(decision: &Decision<Kafka>) -> bool {
    matches!(decision.action, Action::Environment(_))
}
