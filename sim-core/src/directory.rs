//! Finds an index by a key of 64 bits.

use alloc::vec::Vec;
use core::fmt::Display;

use crate::model::Model;

/// The indexes of slots or timers: a hash table with open addressing. It cannot be listed, so no result depends on its order.
#[derive(Clone)]
pub(crate) struct Directory {
    table: Vec<(u64, u32)>,
    shift: u32,
}

/// Marks an empty row.
const EMPTY: u32 = u32::MAX;
/// The minimum number of rows for each slot. Searches in a sparse table are short.
const ROWS_PER_SLOT: usize = 4;

impl Directory {
    pub(crate) fn new(keys: impl ExactSizeIterator<Item = u64>) -> Self {
        let mut directory = Self::for_slots(keys.len());
        keys.enumerate().for_each(|(place, key)| directory.put(key, place));
        directory
    }

    fn for_slots(slots: usize) -> Self {
        let size = (slots * ROWS_PER_SLOT).next_power_of_two().max(16);
        Self {
            table: alloc::vec![(0, EMPTY); size],
            shift: 64 - size.trailing_zeros(),
        }
    }

    /// Adds the slot behind the last one. Doubles a table that is too full.
    pub(crate) fn insert(&mut self, key: u64, place: usize) {
        if (place + 1) * ROWS_PER_SLOT > self.table.len() {
            let old = core::mem::replace(self, Self::for_slots(place + 1));
            let known = old.table.into_iter().filter(|(_, place)| *place != EMPTY);
            known.for_each(|(key, place)| self.put(key, place as usize));
        }
        self.put(key, place);
    }

    fn put(&mut self, key: u64, place: usize) {
        let mut row = self.row(key);
        while self.table[row].1 != EMPTY {
            assert_ne!(self.table[row].0, key, "two slots have the same key");
            row = (row + 1) % self.table.len();
        }
        self.table[row] = (key, place as u32);
    }

    #[inline]
    fn row(&self, key: u64) -> usize {
        (key.wrapping_mul(0x9e37_79b9_7f4a_7c15) >> self.shift) as usize
    }

    #[inline(always)]
    pub(crate) fn index<M: Model>(&self, slot: M::Slot) -> usize {
        match self.find(M::key(slot)) {
            Some(place) => place,
            None => missing(&slot),
        }
    }

    #[inline(always)]
    pub(crate) fn find(&self, key: u64) -> Option<usize> {
        let mut row = self.row(key);
        loop {
            match self.table[row] {
                (_, EMPTY) => return None,
                (known, place) if known == key => return Some(place as usize),
                _ => row = (row + 1) & (self.table.len() - 1),
            }
        }
    }
}

#[cold]
fn missing(slot: &dyn Display) -> ! {
    panic!("the layout of this scenario has no slot {slot}")
}
