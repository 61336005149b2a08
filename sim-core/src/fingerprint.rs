//! The incremental fingerprint of a world. An update reads only changed slots.

use alloc::vec::Vec;

use crate::digest::{content, slot_mix};
use crate::model::Model;
use crate::world::World;

/// The fingerprint of a world, with the share of each slot.
#[derive(Clone, Debug)]
pub struct Fingerprint {
    parts: Vec<u64>,
    sum: u64,
    bytes: Vec<u8>,
}

impl Fingerprint {
    /// Computes the fingerprint of a whole world.
    pub fn of<M: Model>(world: &World<'_, M>) -> Self {
        let mut fingerprint = Self {
            parts: alloc::vec![0; world.values().len()],
            sum: 0,
            bytes: Vec::new(),
        };
        (0..world.values().len()).for_each(|place| fingerprint.read(world, place));
        fingerprint
    }

    /// Updates the fingerprint after a step. `touched` has the changed slots, as in [`Scratch::written`](crate::Scratch).
    pub fn after<M: Model>(&mut self, world: &World<'_, M>, touched: &[usize]) -> u64 {
        // The facts of a step follow each other.
        let runs = touched.chunk_by(|one, next| one == next);
        runs.for_each(|same| self.read(world, same[0]));
        self.sum
    }

    /// Returns the fingerprint of a run's world after a step. Computes it for the whole world if none is `known`, and for
    /// the `touched` slots otherwise.
    pub fn latest<M: Model>(known: &mut Option<Self>, world: &World<'_, M>, touched: &[usize]) -> u64 {
        match known {
            Some(known) => known.after(world, touched),
            None => known.insert(Self::of(world)).value(),
        }
    }

    pub fn value(&self) -> u64 {
        self.sum
    }

    fn read<M: Model>(&mut self, world: &World<'_, M>, place: usize) {
        let now = slot_mix(place, content(&world.values()[place], &mut self.bytes));
        let before = core::mem::replace(&mut self.parts[place], now);
        self.sum = self.sum.wrapping_sub(before).wrapping_add(now);
    }
}
