//! Steps that go first: a search takes such a step alone, and all other steps of the state wait for it.
//!
//! Unlike a step that is [taken at once](super::reduction), it need not commute with the other steps. The search then omits states. The
//! claim is only that properties see the same values, which [`Interned::observe`](super::Interned::observe) tests on whole graphs.
//!
//! The search derives these conditions from the footprint and the effects of a step, for any model:
//!
//! 1. The step has one outcome, and spends no fault.
//! 2. It changes a slot, but none that a property reads.
//! 3. It records no fact that a property can judge.
//! 4. With liveness properties, it happens by itself. The state before it is therefore not quiescent.
//!
//! [`GoFirst`] adds the conditions of the model. The search ends each chain of such steps that returns to one of its states or grows too
//! long, and takes all steps there.

use sim_core::{Model, Offer};

/// A step that meets the general conditions, with the values that determine it.
pub struct Unobserved<'v, M: Model> {
    pub offer: &'v Offer<M>,
    /// The slots of its footprints and operations, with their values before the step.
    pub touched: Vec<(M::Slot, &'v M::Value)>,
    /// The slots that it changes, with their values after the step.
    pub changed: Vec<(M::Slot, &'v M::Value)>,
    /// Returns the value of a slot before the step, and notes the read.
    pub(super) reader: &'v dyn Fn(M::Slot) -> &'v M::Value,
}

impl<'v, M: Model> Unobserved<'v, M> {
    /// Returns the value of any slot before the step. The search decides again whenever that value changes.
    pub fn read(&self, slot: M::Slot) -> &'v M::Value {
        (self.reader)(slot)
    }
}

/// Selects the steps of a model that go first. See the module for the conditions that the search adds.
pub trait GoFirst<M: Model>: Sync {
    /// Whether an offer goes first in some states.
    fn may_go_first(&self, offer: &Offer<M>) -> bool;

    /// Whether a property of steps can judge this fact.
    fn is_judged(&self, fact: &M::Fact) -> bool;

    /// Whether all other steps wait for this one.
    fn goes_first(&self, step: &Unobserved<'_, M>) -> bool;
}
