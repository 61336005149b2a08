//! Keeps programs compiling that use the reduction `first` of release 0.2.0. It missed violations, so nothing here has an effect: a search
//! with these rules covers the same states as one without them.

use super::{Interned, Shareable};

#[doc(hidden)]
pub mod first {
    use sim_core::{Model, Offer};

    /// A step with the values that determine it. No search creates one.
    pub struct Unobserved<'v, M: Model> {
        pub offer: &'v Offer<M>,
        pub touched: Vec<(M::Slot, &'v M::Value)>,
        pub changed: Vec<(M::Slot, &'v M::Value)>,
        never: std::convert::Infallible,
    }

    impl<'v, M: Model> Unobserved<'v, M> {
        pub fn read(&self, _slot: M::Slot) -> &'v M::Value {
            match self.never {}
        }
    }

    /// No search calls this trait.
    pub trait GoFirst<M: Model>: Sync {
        fn may_go_first(&self, offer: &Offer<M>) -> bool;
        fn is_judged(&self, fact: &M::Fact) -> bool;
        fn goes_first(&self, step: &Unobserved<'_, M>) -> bool;
    }
}

#[doc(hidden)]
pub mod dead {
    use sim_core::Model;

    /// No search calls this trait.
    pub trait DeadParts<M: Model>: Sync {
        fn is_concerned(&self, slot: M::Slot) -> bool;
        fn is_affected(&self, slot: M::Slot, fault: M::Fault) -> bool;
        fn reset(&self, budget: &M::Value, value: &mut M::Value);
    }

    #[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
    pub struct Resets {
        pub states: usize,
        pub reset: usize,
        pub differing: usize,
    }
}

#[doc(hidden)]
impl<'c, M: Shareable> Interned<'c, M> {
    #[deprecated(note = "it has no effect; `search_symbolically` covers all states of larger worlds")]
    #[must_use]
    pub fn with_first_steps(self, _steps: Box<dyn first::GoFirst<M> + 'c>) -> Self {
        self
    }

    #[deprecated(note = "it has no effect; `search_symbolically` covers all states of larger worlds")]
    #[must_use]
    pub fn without_dead_parts(self, _parts: Box<dyn dead::DeadParts<M> + 'c>) -> Self {
        self
    }

    #[deprecated(note = "it has no effect, because no step goes first")]
    #[must_use]
    pub fn without_first_steps(self) -> Self {
        self
    }

    /// Returns `None`, as for a comparison that has not finished.
    #[deprecated(note = "it compares nothing, because no search resets a part of a value")]
    pub fn check_dead_parts(&self, _max_states: usize) -> Option<dead::Resets> {
        None
    }
}
