//! Dead parts of values: no handler and no property reads them again. A search resets them, so that equivalent states are equal.
//!
//! The faults that are left decide what is dead. The flushed end of a log, for example, matters only to a power loss.
//!
//! This is sound if a state and its reset form have the same steps in the same order, with the same verdicts. Their successors must
//! be equal after the reset. [`Interned::check_dead_parts`](super::Interned::check_dead_parts) tests that on whole graphs. The numbers of the steps are the same, too,
//! so a path among reset states is a path of the world.

use sim_core::Model;

/// Names the dead parts of the values of a model. See the module for the conditions.
pub trait DeadParts<M: Model>: Sync {
    /// Whether values of this slot can have dead parts.
    fn is_concerned(&self, slot: M::Slot) -> bool;

    /// Whether more of this slot can be dead after this fault than before it.
    fn is_affected(&self, slot: M::Slot, fault: M::Fault) -> bool;

    /// Resets the parts of a value that are dead with this fault budget.
    fn reset(&self, budget: &M::Value, value: &mut M::Value);
}

/// The comparison of all states of a world with their reset forms.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub struct Resets {
    pub states: usize,
    /// Number of states with dead parts.
    pub reset: usize,
    /// Number of states whose reset form has another verdict or other steps. The reduction is unsound unless it is 0.
    pub differing: usize,
}
