//! A collector for the offers of slots. It stores complete offers, only their names, or a single offer.

use alloc::vec::Vec;

use crate::model::Model;
use crate::offer::{Action, Offer};

/// An offer without its effects, as samplers see it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Candidate<M: Model> {
    /// The identity of the action.
    pub action: Action<M>,
    /// The fault that the action spends.
    pub spends: Option<M::Fault>,
}

/// Collects the offers of slots.
///
/// The effects of a fault on a whole cluster are expensive to compute. The collector computes them only if it stores
/// complete offers.
pub struct Offers<'a, M: Model> {
    kept: Kept<'a, M>,
    /// With a budget, the collector drops the names of offers that it does not allow.
    budget: Option<&'a M::Value>,
    /// Whether one of the names spends a fault, even a dropped one.
    has_faults: bool,
}

enum Kept<'a, M: Model> {
    Whole(&'a mut Vec<Offer<M>>),
    Names(&'a mut Vec<Candidate<M>>),
    One(&'a Action<M>, &'a mut Option<Offer<M>>),
}

impl<'a, M: Model> Offers<'a, M> {
    fn new(kept: Kept<'a, M>) -> Self {
        Self {
            kept,
            budget: None,
            has_faults: false,
        }
    }

    /// Creates a collector that appends complete offers to `list`.
    pub fn whole(list: &'a mut Vec<Offer<M>>) -> Self {
        Self::new(Kept::Whole(list))
    }

    /// Creates a collector that appends offers without their effects to `list`.
    pub fn names(list: &'a mut Vec<Candidate<M>>) -> Self {
        Self::new(Kept::Names(list))
    }

    /// Like [`names`](Self::names), but only for the offers that a budget allows.
    pub(crate) fn allowed(list: &'a mut Vec<Candidate<M>>, budget: Option<&'a M::Value>) -> Self {
        Self {
            budget,
            ..Self::names(list)
        }
    }

    /// Creates a collector that stores the first offer for `action`.
    pub(crate) fn one(action: &'a Action<M>, found: &'a mut Option<Offer<M>>) -> Self {
        Self::new(Kept::One(action, found))
    }

    /// Returns the complete offer of this slot for `action`, if there is one.
    pub fn find(config: &M::Config, slot: M::Slot, value: &M::Value, action: &Action<M>) -> Option<Offer<M>> {
        let mut found = None;
        M::offers(config, slot, value, &mut Offers::one(action, &mut found));
        found
    }

    /// Whether another budget could change the collected names.
    pub(crate) fn has_faults(&self) -> bool {
        self.has_faults
    }

    /// Adds an offer.
    pub fn push(&mut self, offer: Offer<M>) {
        let (action, spends) = (offer.action.clone(), offer.spends);
        self.add(action, spends, |_| offer);
    }

    /// Adds an offer that spends this fault. `complete` adds its effects, and is called only if the collector stores
    /// them.
    #[inline(always)]
    pub fn add(&mut self, action: Action<M>, spends: Option<M::Fault>, complete: impl FnOnce(Offer<M>) -> Offer<M>) {
        match &mut self.kept {
            Kept::Names(list) => {
                self.has_faults |= spends.is_some();
                if spends
                    .zip(self.budget)
                    .is_none_or(|(fault, budget)| M::allows(budget, fault))
                {
                    list.push(Candidate { action, spends });
                }
            }
            Kept::One(wanted, found) if found.is_some() || **wanted != action => {}
            Kept::Whole(_) | Kept::One(..) => self.keep(action, spends, complete),
        }
    }

    /// Stores a complete offer. Few offers get here, so this code stays out of their callers.
    #[inline(never)]
    fn keep(&mut self, action: Action<M>, spends: Option<M::Fault>, complete: impl FnOnce(Offer<M>) -> Offer<M>) {
        let mut offer = complete(Offer::new(action));
        offer.spends = spends;
        match &mut self.kept {
            Kept::Whole(list) => list.push(offer),
            Kept::One(_, found) => **found = Some(offer),
            Kept::Names(_) => unreachable!("names have no effects"),
        }
    }
}

impl<M: Model> Extend<Offer<M>> for Offers<'_, M> {
    fn extend<T: IntoIterator<Item = Offer<M>>>(&mut self, offers: T) {
        offers.into_iter().for_each(|offer| self.push(offer));
    }
}
