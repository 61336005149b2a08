//! Removes the steps of a run that its effect does not need.

use checker::watch::{Violation, Watch};
use models::state::slots::Value;
use models::{Kafka, World};
use sim_core::trace::Decision;
use sim_core::{Action, Recorded, Scratch};
use sim_formats::build::ClusterSetup;

/// The maximum number of replays. The first ones remove most steps.
const TRIES_MAX: usize = 600;

/// The effect that a smaller run must keep.
pub(super) enum Effect<'e> {
    /// A property is violated.
    Violation(&'e Violation),
    /// The last state has a problem.
    State(&'e dyn Fn(&[Value]) -> bool),
}

/// A run with fewer steps.
pub(super) struct Shorter {
    pub(super) decisions: Vec<Decision<Kafka>>,
    /// The violation by the last step.
    pub(super) violation: Option<Violation>,
}

/// Removes steps. Keeps all faults, because the answer lists them.
pub(super) struct Shrinker<'s> {
    pub(super) built: &'s ClusterSetup,
    pub(super) effect: Effect<'s>,
    initial: Vec<Value>,
    watch: Watch,
    tries: usize,
}

impl<'s> Shrinker<'s> {
    pub(super) fn new(built: &'s ClusterSetup, effect: Effect<'s>) -> Self {
        let world = built.initial();
        Self {
            built,
            effect,
            watch: built.watch(&world),
            initial: world.into_values(),
            tries: 0,
        }
    }

    /// Returns the steps that remain. Returns `None` if the run does not show the effect.
    pub(super) fn shrink(mut self, decisions: &[Decision<Kafka>]) -> Option<Shorter> {
        let mut best = self.replayed(decisions)?;
        let mut width = best.decisions.len().div_ceil(2);
        while width > 0 && self.tries < TRIES_MAX {
            let mut end = best.decisions.len();
            while end > 0 && self.tries < TRIES_MAX {
                let from = end.saturating_sub(width);
                let decisions = best.decisions.iter().enumerate();
                let kept = decisions.filter(|(at, decision)| !(from..end).contains(at) || is_fault(decision));
                let fewer: Vec<_> = kept.map(|(_, decision)| decision.clone()).collect();
                if fewer.len() < best.decisions.len()
                    && let Some(smaller) = self.replayed(&fewer)
                {
                    best = smaller;
                }
                end = from.min(best.decisions.len());
            }
            width /= 2;
        }
        Some(best)
    }

    /// Replays these decisions, and skips those that no longer fit. Returns the others if they have the effect.
    fn replayed(&mut self, decisions: &[Decision<Kafka>]) -> Option<Shorter> {
        self.tries += 1;
        let mut world = World::new(&self.built.config);
        world.set_values(self.initial.clone());
        let mut scratch = Scratch::watching(self.watch.step_properties.clone());
        let mut kept = Vec::new();
        for decision in decisions {
            let Some(offer) = world.find(&decision.action) else {
                if is_fault(decision) {
                    return None;
                }
                continue;
            };
            world.apply(&offer, &mut Recorded::new(&decision.choices), &mut scratch);
            kept.push(Decision::performed(&decision.action, &scratch));
            if let Effect::Violation(wanted) = self.effect
                && let Some(found) = self.watch.after(&world, &scratch).filter(|found| found.is_like(wanted))
            {
                return Some(Shorter {
                    decisions: kept,
                    violation: Some(found),
                });
            }
        }
        match self.effect {
            Effect::Violation(_) => None,
            Effect::State(has_problem) => has_problem(world.values()).then_some(Shorter {
                decisions: kept,
                violation: None,
            }),
        }
    }
}

fn is_fault(decision: &Decision<Kafka>) -> bool {
    matches!(decision.action, Action::Environment(_))
}
