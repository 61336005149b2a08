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
    /// Whether the buffer for a single offer has the wanted one.
    has_found: bool,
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
            has_found: false,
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

    /// Creates a collector that stores the first offer for `action`. It reuses the memory of an offer in `buffer`.
    pub(crate) fn one(action: &'a Action<M>, buffer: &'a mut Option<Offer<M>>) -> Self {
        Self::new(Kept::One(action, buffer))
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

    pub(crate) fn has_found(&self) -> bool {
        self.has_found
    }

    /// Whether the collector may keep offers that spend this fault. A slot with many of them can skip them otherwise.
    #[inline]
    pub fn takes(&mut self, fault: M::Fault) -> bool {
        self.has_faults = true;
        !self.has_found && self.budget.is_none_or(|budget| M::allows(budget, fault))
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
        self.add_in_place(action, spends, |offer| offer.change(complete));
    }

    /// Like [`add`](Self::add), but `complete` adds the effects where the offer is stored. This saves copies of frequent offers.
    #[inline(always)]
    pub fn add_in_place(&mut self, action: Action<M>, spends: Option<M::Fault>, complete: impl FnOnce(&mut Offer<M>)) {
        if spends.is_some_and(|fault| !self.takes(fault)) {
            return;
        }
        match &mut self.kept {
            Kept::Names(list) => list.push(Candidate { action, spends }),
            Kept::One(wanted, _) if self.has_found || **wanted != action => {}
            Kept::Whole(_) | Kept::One(..) => self.keep(action, spends, complete),
        }
    }

    /// Stores a complete offer. Few offers get here, so this code stays out of their callers.
    #[inline(never)]
    fn keep(&mut self, action: Action<M>, spends: Option<M::Fault>, complete: impl FnOnce(&mut Offer<M>)) {
        let offer = self.bare(action);
        complete(offer);
        offer.spends = spends;
    }

    /// Stores an offer without effects.
    fn bare(&mut self, action: Action<M>) -> &mut Offer<M> {
        match &mut self.kept {
            Kept::Whole(list) => {
                list.push(Offer::new(action));
                list.last_mut().expect("an offer was just added")
            }
            Kept::One(_, buffer) => {
                self.has_found = true;
                let offer = buffer.get_or_insert_with(|| Offer::new(action.clone()));
                offer.action = action;
                offer.ops.clear();
                offer.steps.clear();
                offer
            }
            Kept::Names(_) => unreachable!("names have no effects"),
        }
    }
}

impl<M: Model> Extend<Offer<M>> for Offers<'_, M> {
    fn extend<T: IntoIterator<Item = Offer<M>>>(&mut self, offers: T) {
        offers.into_iter().for_each(|offer| self.push(offer));
    }
}
