//! Steps that a search takes at once, so that it does not store the states before them.
//!
//! After an action, the search performs each step that [`AtOnce`] names, in the order of slots and offers. It stores the state in which
//! no such step is left.
//!
//! This is sound for the properties of states, steps and quiescent states if for each of these steps `t` in a state `s`:
//!
//! 1. `t` has one outcome, spends no fault, and changes no slot that a property reads. [`Worker`](super::Worker) asserts it.
//! 2. `t` commutes with each other step `a` of `s`: `a` and then `t` ends in the same state as `t` and then `a`. Or `a` makes the effect
//!    of `t` irrelevant, like the end of a process.
//! 3. Chains of these steps end.
//!
//! Let `n(s)` be the stored state that a state `s` leads to. Then the search reaches `n(s)` for each reachable `s`. It does not see cycles
//! of the whole graph, so liveness in cycles needs a search without this reduction.

use sim_core::{Model, Offer};

/// Maximum number of slots that decide whether a step is taken at once.
pub const READS_MAX: usize = 8;

/// Names the steps that a search takes at once. See the module for the conditions.
pub trait AtOnce<M: Model>: Sync {
    /// Whether this slot can offer such steps.
    fn is_source(&self, slot: M::Slot) -> bool;

    /// The slots whose values decide whether this step is taken at once, at most [`READS_MAX`]. `None`: it never is. A source is asked
    /// about each of its offers once per value.
    fn reads(&self, offer: &Offer<M>) -> Option<Vec<M::Slot>>;

    /// Whether an offer of this source can have the slot among its [`reads`](AtOnce::reads). No search calls it.
    fn can_read(&self, _source: M::Slot, _slot: M::Slot) -> bool {
        true
    }

    /// Whether the step is taken at once if the slots of [`reads`](AtOnce::reads) have these values.
    fn holds(&self, offer: &Offer<M>, values: &[&M::Value]) -> bool;
}
