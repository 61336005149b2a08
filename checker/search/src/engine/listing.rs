//! Lists the moves of a new state: inherits them from its parent, or looks them up.

use super::moves::MoveOutcome;
use super::thread::{SLEEPERS, Thread};

impl Thread<'_, '_> {
    /// Lists all moves of the new state.
    pub(super) fn all_moves(&mut self) {
        (0..self.shared.width as u16).for_each(|slot| self.moves_of(slot));
    }

    /// Lists the moves of a slot.
    #[inline]
    fn moves_of(&mut self, slot: u16) {
        let value = |slot: u16| self.state[usize::from(slot)];
        let offers = self.offers(slot, value(slot), value(self.shared.budget));
        for at in offers.range() {
            self.look_up(self.moves.listed[at]);
        }
    }

    /// Lists the move of an offer.
    #[inline]
    fn look_up(&mut self, offer: u32) {
        let number = self.move_of(offer);
        self.list.push(number);
    }

    /// Lists the slots that an outcome and its chain write. Returns them as a set.
    #[inline]
    pub(super) fn note_changes(&mut self, outcome: &MoveOutcome, links: &[u32]) -> u64 {
        let slots = |outcome: &MoveOutcome| {
            self.moves.changes[outcome.changes.range()]
                .iter()
                .map(|change| change.at)
        };
        self.changed.clear();
        self.changed.extend(slots(outcome));
        let mut writes = outcome.writes;
        for link in links {
            let link = &self.moves.outcomes[*link as usize];
            writes |= link.writes;
            self.changed.extend(slots(link));
        }
        if !links.is_empty() {
            self.changed.sort_unstable();
            self.changed.dedup();
        }
        writes
    }

    /// Lists the moves of the new state from those of its parent. `writes` is the set of `changed`. Returns the set of moves that are
    /// asleep.
    ///
    /// A move stays the same if the step has written none of its slots. It sleeps if it comes before the step in the parent's list and the
    /// step has no slot that it writes. Both orders lead to the same state then, and the other order is found first.
    #[inline]
    pub(super) fn inherit(&mut self, moves: &[u32], asleep: u64, place: usize, writes: u64) -> u64 {
        let step = self.moves.moves[moves[place] as usize].slots;
        let earlier = asleep | ((1 << place.min(SLEEPERS - 1)) - 1);
        let (mut next, mut sleeping) = (0, 0);
        for (place, number) in moves.iter().enumerate() {
            let known = self.moves.moves[*number as usize];
            while let Some(&slot) = self.changed.get(next).filter(|slot| **slot < known.slot) {
                self.moves_of(slot);
                next += 1;
            }
            if known.slots & writes == 0 {
                if place < SLEEPERS && earlier >> place & 1 != 0 && self.list.len() < SLEEPERS {
                    sleeping |= u64::from(known.writes & step == 0) << self.list.len();
                }
                self.list.push(*number);
            } else if self.changed.get(next) != Some(&known.slot) {
                self.look_up(known.offer);
            }
        }
        for at in next..self.changed.len() {
            self.moves_of(self.changed[at]);
        }
        sleeping
    }
}
