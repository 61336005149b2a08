//! Checks whether a property still fails in a rerun: after every step, and when the world is quiescent.

use checker::properties::{Liveness, find};
use checker::watch::{Checked, Watch};
use models::{Kafka, World};
use sim_core::trace::perform;
use sim_core::{Registered, Scratch, StepProperty};

use super::Finding;
use crate::narrate::ReplayedTrace;

/// Properties to check in a rerun. Usually this is only the violated one, so that no other failure hides it.
#[derive(Clone)]
pub struct Judge {
    states: Vec<Registered<Kafka>>,
    steps: Vec<StepProperty<Kafka>>,
    ends: Vec<Liveness>,
}

impl Judge {
    /// Checks only the property with this name. Returns `None` if it does not exist.
    pub fn named(name: &str) -> Option<Self> {
        let property = find(name)?;
        Some(Self {
            states: property.states.or(property.hosted.states).into_iter().collect(),
            steps: property.steps.into_iter().collect(),
            ends: property.end.or(property.hosted.end).into_iter().collect(),
        })
    }

    /// Binds the properties to the slots of a world. The returned scratch checks the properties of steps.
    pub(super) fn seated(&self, world: &World<'_>) -> (Watch, Scratch<Kafka>) {
        let watch = Watch::new(world, &self.states, &self.steps).ending(&self.ends);
        (watch, Scratch::watching(self.steps.clone()))
    }
}

/// Returns the first step of a replayed trace that violates a property, with the property. Liveness properties are not checked.
pub fn first_failure(replayed: &ReplayedTrace<'_>, judge: &Judge) -> Option<(usize, Finding)> {
    let mut world = replayed.world_after(0);
    let (watch, mut scratch) = judge.seated(&world);
    let mut checked = Checked::default();
    replayed.decisions().iter().enumerate().find_map(|(at, decision)| {
        perform(&mut world, decision, &mut scratch).expect("a tale consists of decisions that fit");
        let violations = watch.all_new(&world, &scratch, &mut checked);
        Some((at + 1, Finding::from(violations.first()?)))
    })
}
