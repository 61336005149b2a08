//! The interface of samplers, which select the next action, and the incremental list of possible actions.

use alloc::vec::Vec;

use crate::model::Model;
use crate::offers::{Candidate, Offers};
use crate::rng::Stream;
use crate::world::World;

/// Selects the next action.
pub trait Sampler<M: Model> {
    /// Returns the index of one candidate. There is at least one. `None` ends the run.
    fn pick(&mut self, candidates: &[&Candidate<M>], stream: &mut Stream) -> Option<usize>;
}

/// The possible actions of a world, stored per slot. An update recomputes only changed slots.
pub struct Enabled<M: Model> {
    by_slot: Vec<Listed<M>>,
    /// The indexes of slots that offer at least one action, in order. Most slots offer none.
    busy: Vec<usize>,
    /// The index of the budget, if the world has one.
    budget: Option<usize>,
    /// Number of updates so far.
    updates: u64,
}

/// The actions of one slot that the fault budget allows.
struct Listed<M: Model> {
    candidates: Vec<Candidate<M>>,
    /// Whether the list depends on the budget.
    has_faults: bool,
    /// The last update that has recomputed it.
    update: u64,
}

impl<M: Model> Enabled<M> {
    /// Computes all possible actions of a world.
    pub fn new(world: &World<'_, M>) -> Self {
        let empty = |_| Listed {
            candidates: Vec::new(),
            has_faults: false,
            update: 0,
        };
        let mut enabled = Self {
            by_slot: world.slots().iter().map(empty).collect(),
            busy: Vec::new(),
            budget: world.has(M::faults()).then(|| world.index(M::faults())),
            updates: 0,
        };
        (0..world.slots().len()).for_each(|place| enabled.renew(world, place));
        enabled
    }

    /// Recomputes the actions of the slots that the last action touched.
    pub fn update(&mut self, world: &World<'_, M>, touched: &[usize]) {
        self.updates += 1;
        let mut has_spent = false;
        for place in touched {
            has_spent |= Some(*place) == self.budget;
            if self.by_slot[*place].update != self.updates {
                self.renew(world, *place);
            }
        }
        if !has_spent {
            return;
        }
        for place in 0..self.by_slot.len() {
            let listed = &self.by_slot[place];
            if listed.has_faults && listed.update != self.updates {
                self.renew(world, place);
            }
        }
    }

    #[inline]
    fn renew(&mut self, world: &World<'_, M>, place: usize) {
        let (listed, values) = (&mut self.by_slot[place], world.values());
        let was_idle = listed.candidates.is_empty();
        listed.candidates.clear();
        let mut offers = Offers::allowed(&mut listed.candidates, self.budget.map(|budget| &values[budget]));
        M::offers(world.config(), world.slots()[place], &values[place], &mut offers);
        (listed.has_faults, listed.update) = (offers.has_faults(), self.updates);
        if was_idle != listed.candidates.is_empty() {
            match self.busy.binary_search(&place) {
                Ok(at) => _ = self.busy.remove(at),
                Err(at) => self.busy.insert(at, place),
            }
        }
    }

    /// Returns the actions that the fault budget allows, in canonical order.
    pub fn candidates(&self) -> impl Iterator<Item = &Candidate<M>> + Clone {
        self.busy.iter().flat_map(|place| &self.by_slot[*place].candidates)
    }

    /// Collects the [`candidates`](Self::candidates). `world` is the one of the last update.
    pub fn affordable<'e>(&'e self, world: &World<'_, M>, out: &mut Vec<&'e Candidate<M>>) {
        debug_assert!(
            self.candidates().all(|candidate| world.affords(candidate.spends)),
            "an update follows each change of the budget"
        );
        out.clear();
        out.extend(self.candidates());
    }
}
