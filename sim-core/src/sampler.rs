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
    /// The actions of each slot that the fault budget allows.
    by_slot: Vec<Vec<Candidate<M>>>,
    /// The indexes of slots that offer at least one action, in order. Most slots offer none.
    busy: Vec<usize>,
    /// Number of actions of all slots.
    len: usize,
    /// The kinds of faults that slots have offered, and whether the budget allows each.
    faults: Vec<(M::Fault, bool)>,
    /// The index of the budget, once a slot has offered a fault.
    budget: Option<usize>,
}

impl<M: Model> Enabled<M> {
    /// Computes all possible actions of a world.
    pub fn new(world: &World<'_, M>) -> Self {
        let mut enabled = Self {
            by_slot: Vec::new(),
            busy: Vec::new(),
            len: 0,
            faults: Vec::new(),
            budget: None,
        };
        enabled.by_slot.resize_with(world.slots().len(), Vec::new);
        enabled.renew_all(world);
        enabled
    }

    /// Recomputes the actions of the slots that the last action touched.
    pub fn update(&mut self, world: &World<'_, M>, touched: &[usize]) {
        let has_changed = |(fault, allowed): &(M::Fault, bool)| world.affords(Some(*fault)) != *allowed;
        if self.budget.is_some_and(|budget| touched.contains(&budget)) && self.faults.iter().any(has_changed) {
            return self.renew_all(world);
        }
        for (at, place) in touched.iter().enumerate() {
            if !touched[..at].contains(place) {
                self.renew(world, *place);
            }
        }
    }

    fn renew_all(&mut self, world: &World<'_, M>) {
        self.faults.clear();
        (0..self.by_slot.len()).for_each(|place| self.renew(world, place));
    }

    fn renew(&mut self, world: &World<'_, M>, place: usize) {
        let kept = &mut self.by_slot[place];
        let before = kept.len();
        kept.clear();
        let (slot, value) = (world.slots()[place], &world.values()[place]);
        M::offers(world.config(), slot, value, &mut Offers::names(kept));
        kept.retain(|candidate| {
            let Some(fault) = candidate.spends else { return true };
            if let Some((_, allowed)) = self.faults.iter().find(|(known, _)| *known == fault) {
                return *allowed;
            }
            let budget = *self.budget.insert(world.index(M::faults()));
            let allowed = M::allows(&world.values()[budget], fault);
            self.faults.push((fault, allowed));
            allowed
        });
        self.len = self.len - before + kept.len();
        if (before == 0) != kept.is_empty() {
            match self.busy.binary_search(&place) {
                Ok(at) => _ = self.busy.remove(at),
                Err(at) => self.busy.insert(at, place),
            }
        }
    }

    /// Collects the actions that the fault budget allows, in canonical order. `world` is the one of the last update.
    pub fn affordable<'e>(&'e self, world: &World<'_, M>, out: &mut Vec<&'e Candidate<M>>) {
        debug_assert!(
            (self.faults.iter()).all(|(fault, allowed)| world.affords(Some(*fault)) == *allowed),
            "an update follows each change of the budget"
        );
        out.clear();
        out.reserve(self.len);
        for place in &self.busy {
            out.extend(&self.by_slot[*place]);
        }
    }
}
