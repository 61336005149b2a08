//! The order in which a search visits its states.
//!
//! A plain breadth-first search drowns in the orders of messages that have nothing to do with each other. So a state comes first if
//! it is *novel*: one of its slots has a value that no earlier state of the same gap had, or else two slots have a new pair of values.
//! No state is dropped. See Lipovetzky and Geffner, "Best-First Width Search", 2017.

use std::cmp::Reverse;
use std::collections::{BinaryHeap, VecDeque};
use std::hash::BuildHasher;

use rustc_hash::{FxBuildHasher, FxHashSet};

/// The states that wait, by the number of clauses that they have fulfilled.
pub(super) struct Frontier {
    gaps: Vec<Gap>,
    /// All states again, those with the fewest inserted steps first, and among them those with the most clauses.
    shortest: BinaryHeap<(Reverse<usize>, usize, Reverse<usize>)>,
    turn: usize,
}

/// How a run has reached a state.
#[derive(Clone, Copy)]
pub(super) struct Way {
    /// The number of its steps that fulfil no clause.
    pub(super) inserted: usize,
    /// Whether the cluster has run in its usual order since the last clause.
    pub(super) is_usual: bool,
}

#[derive(Default)]
struct Gap {
    /// The states with a new value, those with a new pair, and the others.
    by_novelty: [VecDeque<usize>; 3],
    /// The states that the cluster reaches in its usual order. They are also in one of the other queues.
    usual: VecDeque<usize>,
    /// The hashes of all values and pairs so far. A collision only makes a state wait longer.
    seen: FxHashSet<u64>,
}

impl Frontier {
    pub(super) fn new(clauses: usize) -> Self {
        Self {
            gaps: (0..=clauses).map(|_| Gap::default()).collect(),
            shortest: BinaryHeap::new(),
            turn: 0,
        }
    }

    /// Adds a node. `state` has the number of each slot's value, which is 0 at the start. Only the `changed` slots can be novel.
    pub(super) fn push(&mut self, (node, clauses): (usize, usize), state: &[u32], changed: Option<&[usize]>, way: Way) {
        let gap = &mut self.gaps[clauses];
        let used: Vec<usize> = (0..state.len()).filter(|place| state[*place] != 0).collect();
        let mut novelty = 2;
        for one in changed.unwrap_or(&used) {
            for other in used.iter().filter(|other| *other != one).chain([one]) {
                let (low, high) = (*one.min(other), *one.max(other));
                if gap
                    .seen
                    .insert(FxBuildHasher.hash_one((low, state[low], high, state[high])))
                {
                    novelty = novelty.min(usize::from(low != high));
                }
            }
        }
        gap.by_novelty[novelty].push_back(node);
        gap.usual.extend(way.is_usual.then_some(node));
        self.shortest.push((Reverse(way.inserted), clauses, Reverse(node)));
    }

    /// Four orders take turns, so that a large gap cannot keep the search from going back to an earlier one.
    pub(super) fn pop(&mut self) -> Option<usize> {
        self.turn += 1;
        let preferred = match self.turn % 4 {
            0 => self.gaps.iter_mut().rev().find_map(|gap| gap.usual.pop_front()),
            1 => (0..3).find_map(|novelty| {
                self.gaps
                    .iter_mut()
                    .rev()
                    .find_map(|gap| gap.by_novelty[novelty].pop_front())
            }),
            2 => self.shortest.pop().map(|(.., Reverse(node))| node),
            _ => None,
        };
        let mut latest_first = self.gaps.iter_mut().rev().flat_map(|gap| &mut gap.by_novelty);
        preferred.or_else(|| latest_first.find_map(VecDeque::pop_front))
    }
}
