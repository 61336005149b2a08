//! A level in strips. Process `p` of `n` has the strips `p`, `p + n`, `p + 2n`, ..., and each round expands the next strip of every
//! process. The order of all states is therefore the same as in a search of one process.

use std::collections::VecDeque;

use serde::{Deserialize, Serialize};

use super::super::phases::BLOCK;

/// States of a new strip.
const STRIP: u64 = 1 << 14;
/// Maximum blocks of a strip.
pub(in super::super) const STRIP_BLOCKS: usize = 256;
/// Maximum states of a strip. Two neighbouring blocks have more than [`BLOCK`] states.
const STRIP_MAX: u64 = (STRIP_BLOCKS as u64 - 1) * BLOCK as u64 / 2;

/// The strips of the level that is expanded, and of the next one.
#[derive(Default, Serialize, Deserialize)]
pub(in super::super) struct Strips {
    /// Number of states of each strip that is not expanded yet.
    now: VecDeque<u64>,
    /// Number of blocks of the strips of this process.
    own_now: VecDeque<usize>,
    next: VecDeque<u64>,
    own_next: VecDeque<usize>,
}

impl Strips {
    /// Whether the processes have shared a level.
    pub(in super::super) fn is_shared(&self) -> bool {
        !self.now.is_empty() || !self.next.is_empty()
    }

    pub(in super::super) fn is_expanded(&self) -> bool {
        self.now.is_empty()
    }

    /// Removes the strips of the next round. Returns the number of states by process, and of the blocks of this process.
    pub(super) fn round(&mut self, processes: usize) -> (Vec<u64>, usize) {
        let sizes = self.now.drain(..processes.min(self.now.len())).collect();
        (sizes, self.own_now.pop_front().unwrap_or(0))
    }

    /// Adds the strips that a round has found.
    pub(super) fn add(&mut self, sizes: impl Iterator<Item = u64>, own_blocks: usize) {
        self.next.extend(sizes);
        self.own_next.push_back(own_blocks);
    }

    /// Number of states in the next level.
    pub(in super::super) fn next_len(&self) -> u64 {
        self.next.iter().sum()
    }

    /// Starts the next level.
    pub(super) fn advance(&mut self) {
        self.now = std::mem::take(&mut self.next);
        self.own_now = std::mem::take(&mut self.own_next);
    }

    /// Number of states in this level.
    pub(super) fn len(&self) -> u64 {
        self.now.iter().sum()
    }

    /// Returns start and end of the strips of a process.
    pub(super) fn of(&self, process: usize, processes: usize) -> Vec<(u64, u64)> {
        let mut start = 0;
        let strips = self.now.iter().map(|size| {
            let strip = (start, start + size);
            start = strip.1;
            strip
        });
        strips.skip(process).step_by(processes).collect()
    }

    /// Replaces the strips of this level.
    pub(super) fn cut(&mut self, cut: &Cut, own_blocks: VecDeque<usize>) {
        self.now = (0..cut.strips)
            .map(|strip| cut.start(strip + 1) - cut.start(strip))
            .collect();
        self.own_now = own_blocks;
    }

    /// Whether new strips would save more time than they take.
    pub(super) fn are_uneven(&self, processes: usize) -> bool {
        let (all, rounds) = (self.len(), self.now.len().div_ceil(processes) as u64);
        let sizes: Vec<u64> = self.now.iter().copied().collect();
        let longest: u64 = sizes.chunks(processes).filter_map(|round| round.iter().max()).sum();
        let is_uneven = longest * processes as u64 * 2 > all * 3;
        let are_small = rounds > 1 && all < rounds * processes as u64 * STRIP / 64;
        all > STRIP && (is_uneven || are_small) || sizes.iter().any(|size| *size > STRIP_MAX)
    }
}

/// A level in strips of equal size.
pub(super) struct Cut {
    all: u64,
    pub(super) strips: u64,
}

impl Cut {
    pub(super) fn new(all: u64, processes: usize) -> Cut {
        Cut::in_strips(all, processes, STRIP)
    }

    /// Cuts the first level that the processes share. Its strips are small, because the next levels grow.
    pub(super) fn first(all: u64, processes: usize) -> Cut {
        Cut::in_strips(all, processes, STRIP / 8)
    }

    fn in_strips(all: u64, processes: usize, strip: u64) -> Cut {
        let processes = processes as u64;
        Cut {
            all,
            strips: all.div_ceil(strip * processes).max(1) * processes,
        }
    }

    /// Returns the first state of a strip.
    pub(super) fn start(&self, strip: u64) -> u64 {
        (u128::from(strip) * u128::from(self.all) / u128::from(self.strips)) as u64
    }

    /// Returns the strip of a state.
    pub(super) fn strip(&self, state: u64) -> u64 {
        let mut strip = (u128::from(state) * u128::from(self.strips) / u128::from(self.all)) as u64;
        while self.start(strip + 1) <= state {
            strip += 1;
        }
        strip
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_state_is_in_one_strip() {
        for (all, processes) in [(1, 2), (40_000, 3), (65_537, 4), (1_000_003, 2)] {
            let cut = Cut::new(all, processes);
            let mut strips = Strips::default();
            strips.cut(&cut, VecDeque::new());
            assert_eq!((strips.len(), strips.now.len() % processes), (all, 0));
            for state in (0..all).step_by(97).chain([all - 1]) {
                let strip = cut.strip(state);
                assert!(
                    cut.start(strip) <= state && state < cut.start(strip + 1),
                    "{state} of {all}"
                );
            }
            let own: u64 = (0..processes)
                .flat_map(|own| strips.of(own, processes))
                .map(|(start, end)| end - start)
                .sum();
            assert_eq!(own, all);
            assert!(all < STRIP || !strips.are_uneven(processes), "{all}");
        }
    }
}
