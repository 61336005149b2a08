//! Resets the [dead parts](crate::interned::dead) of the values that a step changes.

use super::{Worker, entry};
use crate::engine::Change;
use crate::interned::{Interned, Shareable};

impl<M: Shareable> Worker<M> {
    /// Returns the ID of a value without the parts that are dead with this budget.
    pub(in crate::interned) fn alive(&mut self, space: &Interned<'_, M>, budget: u32, at: u16, id: u32) -> u32 {
        let Some((dead, _)) = space.dead.as_ref().filter(|(_, places)| places.contains(&at)) else {
            return id;
        };
        let known = entry(entry(entry(&mut self.alive, budget), at.into()), id);
        *known.get_or_insert_with(|| {
            let arena = &space.arena;
            let mut value = arena.get(at.into(), id).clone();
            dead.reset(arena.get(self.faults, budget), &mut value);
            arena.value(at.into(), value)
        })
    }

    /// Adds the slots that decide about the dead parts after an offer. `slots` has those that the offer touches.
    pub(super) fn add_slots_of_dead_parts(&self, space: &Interned<'_, M>, offer: u32, slots: &mut Vec<u16>) {
        let Some((_, places)) = &space.dead else { return };
        slots.extend(self.affected(space, offer));
        if slots.iter().any(|slot| places.contains(slot)) {
            slots.push(self.faults as u16);
        }
    }

    /// Resets the dead parts in an outcome of an offer, which has these changes.
    pub(super) fn reset_dead_parts(
        &mut self,
        space: &Interned<'_, M>,
        (offer, state): (u32, &[u32]),
        changes: &mut Vec<Change>,
    ) {
        if space.dead.is_none() {
            return;
        }
        for at in self.affected(space, offer) {
            if changes.iter().all(|change| change.at != at) {
                let word = state[usize::from(at)];
                changes.push(Change { at, word });
            }
        }
        let spent = changes.iter().find(|change| usize::from(change.at) == self.faults);
        let budget = spent.map_or(state[self.faults], |change| change.word);
        changes.retain_mut(|change| {
            change.word = self.alive(space, budget, change.at, change.word);
            change.word != state[usize::from(change.at)]
        });
    }

    /// Returns the slots of which more can be dead after the fault of an offer.
    fn affected(&self, space: &Interned<'_, M>, offer: u32) -> Vec<u16> {
        let (Some((dead, places)), Some(fault)) = (&space.dead, self.contents[offer as usize].spends) else {
            return Vec::new();
        };
        let is_affected = |at: &u16| dead.is_affected(space.initial.slots()[usize::from(*at)], fault);
        places.iter().copied().filter(is_affected).collect()
    }
}
