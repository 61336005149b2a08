//! The memory that a thread reuses for each chain of steps that go first.

use super::moves::Moves;
use super::recent::Recent;
use super::source::Change;

/// The cache of a thread has 2 to this power rows. It is small, so that it stays in the cache of the processor.
pub(super) const RECENT_BITS: u32 = 13;

/// Reusable memory for chains.
#[derive(Default)]
pub(super) struct Chain {
    /// The moves of the expanded state whose offers may go first, in the order of slots and offers.
    pub(super) initial: Vec<Pending>,
    /// The same moves of the current state of the chain.
    pub(super) pending: Vec<Pending>,
    /// The sums of the states of the chain.
    pub(super) sums: Vec<u64>,
    /// The values that the chain has replaced.
    pub(super) replaced: Vec<Change>,
    /// States of earlier chains of this thread, each with the number of steps behind it. A chain that joins one of them ends in a state
    /// that the search has found before.
    pub(super) recent: Option<Recent>,
}

impl Chain {
    /// Creates the memory of a thread. `has_cache` permits it to compare states by their sums.
    pub(super) fn new(has_cache: bool) -> Chain {
        Chain {
            recent: has_cache.then(|| Recent::new(RECENT_BITS)),
            ..Chain::default()
        }
    }

    /// Drops the states of earlier chains.
    pub(super) fn forget(&mut self) {
        self.recent = self.recent.as_ref().map(|_| Recent::new(RECENT_BITS));
    }
}

/// A move whose offer goes first in some states.
#[derive(Clone, Copy)]
pub(super) struct Pending {
    /// The set of slots that it reads.
    pub(super) slots: u64,
    pub(super) offer: u32,
    pub(super) slot: u16,
    pub(super) turn: Turn,
}

/// Whether a move goes first in the current state.
#[derive(Clone, Copy)]
pub(super) enum Turn {
    /// Its slots have changed since it was looked up.
    Unknown,
    Waits,
    /// It goes first, with this outcome.
    First(u32),
}

impl Pending {
    #[inline]
    pub(super) fn of(moves: &Moves, number: u32) -> Pending {
        let known = &moves.moves[number as usize];
        Pending {
            slots: known.slots,
            offer: known.offer,
            slot: known.slot,
            turn: if known.goes_first {
                Turn::First(known.first)
            } else {
                Turn::Waits
            },
        }
    }
}
