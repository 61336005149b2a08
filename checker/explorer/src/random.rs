//! The random decisions of an exploration, and its answers to the choices of handlers.

use sim_core::{Chooser, Purpose, Stream};

/// How the choices of handlers are answered.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Answers {
    Random,
    /// Always the last alternative, which is the most harmful one. Some endless loops need the same answer in each round.
    Worst,
}

pub struct Random {
    stream: Stream,
    pub answers: Answers,
}

impl Random {
    pub fn new(seed: u64, purpose: Purpose) -> Self {
        Self {
            stream: Stream::new(seed, purpose),
            answers: Answers::Random,
        }
    }

    pub fn below(&mut self, bound: usize) -> usize {
        self.stream.below(bound as u64) as usize
    }

    pub fn percent(&mut self, chance: u64) -> bool {
        chance > 0 && self.stream.below(100) < chance
    }

    /// Returns an index with a chance in proportion to its weight. `None` if all weights are 0.
    pub fn weighted(&mut self, weights: &[u32]) -> Option<usize> {
        self.stream.weighted(weights)
    }

    pub fn pick<T: Copy>(&mut self, items: &[T]) -> Option<T> {
        self.stream.pick(items).copied()
    }

    pub fn one_of<T: Copy, const N: usize>(&mut self, items: [T; N]) -> T {
        items[self.below(N)]
    }
}

impl Chooser for Random {
    fn choose(&mut self, _what: &'static str, of: u32) -> u32 {
        match self.answers {
            Answers::Random => self.stream.below(of.into()) as u32,
            Answers::Worst => of - 1,
        }
    }
}
