//! Finds a run from the initial state to a known state, by walking backwards inside the known states.
//!
//! Each known state but the first has a known predecessor, so the walk cannot fail. It tries the states with the oldest labels first,
//! because those are near the start. A step of the real world confirms each predecessor.

use std::cmp::Reverse;
use std::collections::BinaryHeap;

use rustc_hash::{FxHashMap, FxHashSet};

use super::diagram::{Diagram, Edge, NONE, Node};
use super::saturation::Saturation;

/// Number of predecessors by one outcome that are tried at first. A kill empties many queues, so it can have millions.
const FIRST_WIDTH: usize = 8;

/// A state that may precede one on the way to the target.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Candidate {
    /// The lowest one is tried first.
    age: u32,
    path: Vec<u32>,
    /// The number of the state that it may precede.
    successor: Option<usize>,
    /// Number of its own predecessors to try by each outcome.
    width: usize,
}

/// Returns the numbers of the steps from the initial state to this path. `None` if the watcher has ended the search.
pub(super) fn steps_to(search: &mut Saturation<'_>, root: &[Edge], target: &[u32]) -> Option<Vec<u16>> {
    let reversed = Reversed::of(search);
    // The states that lead to the target, each with its step and the number of the next state.
    let mut confirmed = indexmap::IndexMap::<Vec<u32>, Option<(u16, usize)>, rustc_hash::FxBuildHasher>::default();
    let mut candidates = BinaryHeap::from([Reverse(Candidate::new(target.to_vec(), None))]);
    loop {
        let Reverse(candidate) = candidates.pop().expect("a known state has a known predecessor");
        if search.limits.is_interrupted(&search.diagram) {
            return None;
        }
        if candidate.width == FIRST_WIDTH {
            if confirmed.contains_key(&candidate.path) {
                continue;
            }
            let mut next = None;
            if let Some(successor) = candidate.successor {
                let (labels, to) = (&search.actions.labels, &confirmed.keys()[successor]);
                let violated = labels.violated(to) & !labels.violated(&candidate.path);
                let (from, to) = (labels.state(&candidate.path), labels.state(to));
                let Some(step) = search.actions.source.step_between(&from, &to, violated) else {
                    continue;
                };
                next = Some((step, successor));
            }
            confirmed.insert(candidate.path.clone(), next);
            if candidate.path.iter().all(|label| *label == 0) {
                let run = std::iter::successors(next, |(_, successor)| confirmed[*successor]);
                return Some(run.map(|(step, _)| step).collect());
            }
        }
        let number = confirmed.get_index_of(&candidate.path);
        let (earlier, has_more) = reversed.predecessors(&search.diagram, root, &candidate.path, candidate.width);
        candidates.extend(earlier.into_iter().map(|path| Reverse(Candidate::new(path, number))));
        if has_more {
            candidates.push(Reverse(Candidate {
                age: candidate.age + 1,
                width: candidate.width * 4,
                ..candidate
            }));
        }
    }
}

impl Candidate {
    fn new(path: Vec<u32>, successor: Option<usize>) -> Self {
        Self {
            age: path.iter().map(|label| (u64::from(*label) + 1).pow(2).ilog2()).sum(),
            path,
            successor,
            width: FIRST_WIDTH,
        }
    }
}

/// All changes of the search, for the way back.
struct Reversed {
    /// By level: [`applied_changes`](super::labels::Labels::applied_changes).
    applied: Vec<Vec<[u32; 3]>>,
    /// A tree of all outcomes: by prefix and by the change of the next level, or [`NONE`], the longer prefix. The empty prefix is 0.
    prefixes: FxHashMap<(u32, u32), u32>,
}

impl Reversed {
    fn of(search: &Saturation<'_>) -> Self {
        let depth = search.diagram.depth();
        let mut prefixes = FxHashMap::default();
        for changes in search.actions.outcomes() {
            (0..depth).fold(0, |prefix, level| {
                let change = changes.iter().find(|(own, _)| *own == level);
                let next = prefixes.len() as u32 + 1;
                *prefixes
                    .entry((prefix, change.map_or(NONE, |(_, change)| *change)))
                    .or_insert(next)
            });
        }
        Self {
            applied: (0..depth)
                .map(|level| search.actions.labels.applied_changes(level))
                .collect(),
            prefixes,
        }
    }

    /// Returns known states that an outcome changes into this one, about `width` for each outcome, and whether there are more.
    fn predecessors(&self, diagram: &Diagram, root: &[Edge], path: &[u32], width: usize) -> (Vec<Vec<u32>>, bool) {
        let mut outcomes = vec![(0, Vec::new())];
        for (level, &after) in path.iter().enumerate() {
            let applied = &self.applied[level];
            let first = applied.partition_point(|entry| entry[0] < after);
            let incoming = &applied[first..first + applied[first..].partition_point(|entry| entry[0] == after)];
            let by_change = incoming.chunk_by(|one, next| one[1] == next[1]);
            let mut ways: Vec<(u32, Vec<u32>)> = vec![(NONE, vec![after])];
            ways.extend(by_change.map(|same| (same[0][1], same.iter().map(|entry| entry[2]).collect())));
            let mut longer = Vec::new();
            for (prefix, labels) in &outcomes {
                for (change, before) in &ways {
                    if let Some(next) = self.prefixes.get(&(*prefix, *change)) {
                        longer.push((*next, [labels.clone(), vec![before.clone()]].concat()));
                    }
                }
            }
            outcomes = longer;
        }
        let (mut found, mut has_more) = (Vec::new(), false);
        for (_, labels) in &outcomes {
            let mut paths = Among {
                diagram,
                labels,
                most: found.len() + width,
                path: Vec::new(),
                found: &mut found,
                without_paths: FxHashSet::default(),
            };
            paths.follow(root);
            has_more |= paths.found.len() == paths.most;
        }
        (found, has_more)
    }
}

/// Lists the paths that have one of a few labels on each level.
struct Among<'a> {
    diagram: &'a Diagram,
    /// By level, in ascending order.
    labels: &'a [Vec<u32>],
    /// The length of `found` at which the listing ends.
    most: usize,
    path: Vec<u32>,
    found: &'a mut Vec<Vec<u32>>,
    without_paths: FxHashSet<(usize, Node)>,
}

impl Among<'_> {
    fn follow(&mut self, edges: &[Edge]) {
        let level = self.path.len();
        for label in &self.labels[level] {
            let Ok(position) = edges.binary_search_by_key(label, |edge| edge.label) else {
                continue;
            };
            let (child, before) = (edges[position].child, self.found.len());
            if before == self.most || self.without_paths.contains(&(level + 1, child)) {
                continue;
            }
            self.path.push(*label);
            if level + 1 == self.diagram.depth() {
                self.found.push(self.path.clone());
            } else {
                self.follow(self.diagram.edges(level + 1, child));
            }
            self.path.pop();
            if self.found.len() == before {
                self.without_paths.insert((level + 1, child));
            }
        }
    }
}
