//! Converts the offers of a value to IDs, once for each value of a slot.

use sim_core::{Model, Offer, Op};

use super::arena::Arena;
use super::{Interned, Shareable, kind};

/// An offer with the IDs of its parts.
pub(super) struct Plan<M: Model> {
    pub(super) offer: Offer<M>,
    pub(super) kind: u8,
    /// The operation that spends a fault. It is also part of `own` if the budget is the offering slot.
    pub(super) spend: Option<u32>,
    /// The result of the operations on the offering slot: its new value, the difference of the fingerprints, and the witnesses.
    pub(super) own: (u32, u64, u32),
    /// Operations on other slots.
    pub(super) ops: Vec<u32>,
    pub(super) steps: Vec<u32>,
}

impl<M: Shareable> Plan<M> {
    /// Returns all offers of a value of a slot.
    pub(super) fn of(space: &Interned<'_, M>, at: usize, id: u32) -> Vec<Plan<M>> {
        let offers = space.offers(at, id).into_iter();
        offers.map(|offer| Plan::new(space, (at, id), offer)).collect()
    }

    fn new(space: &Interned<'_, M>, (at, id): (usize, u32), offer: Offer<M>) -> Plan<M> {
        let arena = &space.arena;
        let faults = space.initial.index(M::faults());
        let kind = kind(&offer.action);
        let spend = offer.spends.map(|fault| arena.ops(faults, vec![Op::Spend(fault)]));
        let me = space.initial.slots()[at];
        let (own, others): (Vec<_>, Vec<_>) = offer.ops.iter().cloned().partition(|(slot, _)| *slot == me);
        let (mut value, mut reached) = (arena.get(at, id).clone(), 0);
        // If the budget is the offering slot, spending a fault is an operation on that slot, too.
        let spent = offer.spends.filter(|_| at == faults).map(Op::Spend);
        for op in spent.iter().chain(own.iter().map(|(_, op)| op)) {
            M::operate(&mut value, op);
            reached |= (space.witnessing)(space.initial.config(), op);
        }
        let after = arena.value(at, value);
        let gain = arena.mix(at, after).wrapping_sub(arena.mix(at, id));
        let steps = offer.steps.iter();
        let steps = steps.map(|(node, input)| arena.step(*node, input.clone())).collect();
        Plan {
            kind,
            spend,
            own: (after, gain, reached),
            ops: ops(space, others),
            steps,
            offer,
        }
    }
}

/// Returns one ID for the operations on each slot. Operations on different slots are independent.
pub(super) fn ops<M: Shareable>(space: &Interned<'_, M>, ops: impl IntoIterator<Item = (M::Slot, Op<M>)>) -> Vec<u32> {
    let mut by_slot: Vec<(M::Slot, Vec<Op<M>>)> = Vec::new();
    for (slot, op) in ops {
        match by_slot.iter_mut().find(|(known, _)| *known == slot) {
            Some((_, list)) => list.push(op),
            None => by_slot.push((slot, vec![op])),
        }
    }
    let id = |(slot, list)| space.arena.ops(space.initial.index(slot), list);
    by_slot.into_iter().map(id).collect()
}

/// Whether a budget permits the fault that this operation spends.
pub(super) fn affords<M: Model>(arena: &Arena<M>, value: u32, spend: u32) -> bool {
    match arena.ops_of(spend) {
        (faults, [Op::Spend(fault)]) => M::allows(arena.get(faults, value), *fault),
        (_, other) => panic!("the budget is asked for {other:?}"),
    }
}
