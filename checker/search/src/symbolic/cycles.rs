//! Finds the fair cycles of a complete set of states, without visiting most of its states.
//!
//! A cycle of states is also a cycle of labels on each level. Few changes of labels lie on one, because budgets, logs and epochs
//! only move in one direction. An outcome can be part of a cycle only if all its changes do, which rules out further changes, and
//! so on. What remains are the loops of retries. A label then drops out if it keeps an action waiting that no such loop performs,
//! because a fair run cannot stay there. The states that consist of the remaining labels are few, and are searched one by one.

use std::collections::BTreeMap;
use std::ops::ControlFlow;

use petgraph::algo::kosaraju_scc;
use petgraph::graph::DiGraph;
use rustc_hash::{FxHashMap, FxHashSet};

use super::actions::Actions;
use super::diagram::{Edge, NONE};
use super::paths::each_path;
use super::saturation::Saturation;
use super::source::{Duty, Place};

/// Memory of a state in the graph of the remaining ones, beside its values and its labels.
const BYTES_BESIDE: u64 = 200;
/// States between two reports of progress.
const BETWEEN_CHECKS: usize = 1 << 12;

/// The result of the search.
pub(super) enum Cycles {
    None,
    /// The remaining states do not fit into memory, or the watcher has ended the search.
    Undecided,
    Found {
        /// The property that fails in all states of the cycle, as a bit.
        property: u32,
        /// The labels of its first state.
        path: Vec<u32>,
        /// The numbers of its steps.
        steps: Vec<u16>,
    },
}

/// Whether the states without a duty have been judged already, or go to the source with those of the cycles.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Quiescent {
    Judged,
    Open,
}

/// The part of a level that can still be on a fair cycle.
struct Level {
    /// Each has the label after a change, the change, and the label before it.
    changes: Vec<[u32; 3]>,
    /// By label: a number that it shares with the labels that it can reach and return from.
    components: Vec<u32>,
    /// By label.
    is_possible: Vec<bool>,
}

/// The duties that the values of slots offer.
#[derive(Default)]
struct Duties(FxHashMap<(Place, u32), Vec<Duty>>);

/// Searches the states of these edges, which no step leaves.
pub(super) fn search(search: &mut Saturation<'_>, root: &[Edge], quiescent: Quiescent) -> Cycles {
    let mut duties = Duties::default();
    let levels = possible_labels(&mut search.actions, search.diagram.depth(), &mut duties);
    let mut by_component = BTreeMap::<u32, Vec<Edge>>::new();
    for edge in root {
        let component = levels[0].components[edge.label as usize];
        by_component.entry(component).or_default().push(*edge);
    }
    for edges in by_component.values() {
        let Some(paths) = remaining_paths(search, &levels, edges, &mut duties, quiescent) else {
            return Cycles::Undecided;
        };
        let states: Vec<Vec<u32>> = paths.iter().map(|path| search.actions.labels.state(path)).collect();
        if let Some((property, first, steps)) = search.actions.source.fair_cycle(&states) {
            let path = paths[first].clone();
            return Cycles::Found { property, path, steps };
        }
    }
    Cycles::None
}

/// Lists the paths whose labels are all possible. `None` if they are too many, or if the watcher ends the search.
fn remaining_paths(
    search: &mut Saturation<'_>,
    levels: &[Level],
    root: &[Edge],
    duties: &mut Duties,
    quiescent: Quiescent,
) -> Option<Vec<Vec<u32>>> {
    let words = search.actions.labels.state(&vec![0; levels.len()]).len() + levels.len();
    let free = search.limits.max_bytes.saturating_sub(search.bytes() as u64);
    let most = (free / (BYTES_BESIDE + 4 * words as u64)) as usize;
    let Saturation {
        diagram,
        actions,
        limits,
        ..
    } = search;
    let (mut paths, mut seen) = (Vec::new(), 0_usize);
    let mut is_possible = |level: usize, label: u32| levels[level].is_possible[label as usize];
    let ended = each_path(diagram, root, &mut is_possible, &mut |path| {
        // A cycle through a good quiescent state violates nothing.
        let mut labels = path.iter().enumerate();
        if quiescent == Quiescent::Open
            || labels.any(|(level, label)| !duties.of_label(actions, level, *label).is_empty())
        {
            paths.push(path.to_vec());
        }
        seen += 1;
        if paths.len() > most || (seen.is_multiple_of(BETWEEN_CHECKS) && limits.is_interrupted(diagram)) {
            ControlFlow::Break(())
        } else {
            ControlFlow::Continue(())
        }
    });
    ended.is_none().then_some(paths)
}

/// Removes the changes, outcomes and labels that are on no fair cycle, until none is left to remove.
fn possible_labels(actions: &mut Actions<'_>, depth: usize, duties: &mut Duties) -> Vec<Level> {
    let level = |level| Level {
        changes: actions.labels.applied_changes(level),
        components: Vec::new(),
        is_possible: vec![true; actions.labels.count(level)],
    };
    let mut levels: Vec<Level> = (0..depth).map(level).collect();
    let mut is_repeatable = vec![true; actions.outcomes().count()];
    let size = |levels: &[Level]| levels.iter().map(|level| level.changes.len()).sum::<usize>();
    loop {
        let before = size(&levels);
        levels.iter_mut().for_each(Level::keep_cycles);
        keep_whole_outcomes(actions, &mut levels, &mut is_repeatable);
        if size(&levels) < before {
            continue;
        }
        for (number, level) in levels.iter_mut().enumerate() {
            level.keep_fair_components(actions, number, &is_repeatable, duties);
        }
        if size(&levels) == before {
            return levels;
        }
    }
}

/// Drops the outcomes with a change that is on no cycle, and then the changes of no remaining outcome.
fn keep_whole_outcomes(actions: &Actions<'_>, levels: &mut [Level], is_repeatable: &mut [bool]) {
    let numbers = |level: &Level| level.changes.iter().map(|[_, change, _]| *change).collect();
    let on_cycles: Vec<FxHashSet<u32>> = levels.iter().map(numbers).collect();
    let mut needed = FxHashSet::default();
    for (changes, is_repeatable) in actions.outcomes().zip(is_repeatable) {
        *is_repeatable = *is_repeatable && changes.iter().all(|(level, change)| on_cycles[*level].contains(change));
        if *is_repeatable {
            needed.extend(changes.iter().copied());
        }
    }
    for (number, level) in levels.iter_mut().enumerate() {
        level
            .changes
            .retain(|[_, change, _]| needed.contains(&(number, *change)));
    }
}

impl Level {
    /// Drops the changes after which their label cannot return.
    fn keep_cycles(&mut self) {
        let mut graph = DiGraph::<u32, ()>::new();
        let mut nodes = FxHashMap::default();
        for [after, _, before] in &self.changes {
            let [from, to] =
                [*before, *after].map(|label| *nodes.entry(label).or_insert_with(|| graph.add_node(label)));
            graph.add_edge(from, to, ());
        }
        self.components = (0..self.is_possible.len() as u32).collect();
        for component in kosaraju_scc(&graph) {
            for node in &component {
                self.components[graph[*node] as usize] = graph[component[0]];
            }
        }
        let components = &self.components;
        self.changes
            .retain(|[after, _, before]| components[*after as usize] == components[*before as usize]);
    }

    /// Drops each component in all of whose labels a duty waits that no cycle performs there. A smaller cycle is no fairer.
    fn keep_fair_components(
        &mut self,
        actions: &mut Actions<'_>,
        number: usize,
        is_repeatable: &[bool],
        duties: &mut Duties,
    ) {
        // A duty that can leave this level as it is may be performed in any component.
        let mut anywhere = FxHashSet::default();
        let mut by_change = FxHashMap::<u32, Vec<Duty>>::default();
        for (duty, outcome) in actions.outcomes_of_duties() {
            if outcome != NONE && !is_repeatable[outcome as usize] {
                continue;
            }
            let mut changes = (outcome != NONE)
                .then(|| actions.outcome(outcome))
                .into_iter()
                .flatten();
            match changes.find(|(level, _)| *level == number) {
                Some((_, change)) => by_change.entry(*change).or_default().push(duty),
                None => drop(anywhere.insert(duty)),
            }
        }
        let mut performed = FxHashSet::default();
        for [_, change, before] in &self.changes {
            let component = self.components[*before as usize];
            performed.extend(
                by_change
                    .get(change)
                    .into_iter()
                    .flatten()
                    .map(|duty| (component, *duty)),
            );
        }
        let mut labels: Vec<u32> = (0..)
            .zip(&self.is_possible)
            .filter(|(_, is)| **is)
            .map(|(label, _)| label)
            .collect();
        labels.sort_by_key(|label| self.components[*label as usize]);
        for members in labels.chunk_by(|one, next| self.components[*one as usize] == self.components[*next as usize]) {
            let component = self.components[members[0] as usize];
            let mut starved = duties.of_label(actions, number, members[0]);
            starved.retain(|duty| !anywhere.contains(duty) && !performed.contains(&(component, *duty)));
            for label in &members[1..] {
                let offered = duties.of_label(actions, number, *label);
                starved.retain(|duty| offered.contains(duty));
            }
            for label in members {
                self.is_possible[*label as usize] = starved.is_empty();
            }
        }
        let is_possible = &self.is_possible;
        self.changes.retain(|[_, _, before]| is_possible[*before as usize]);
    }
}

impl Duties {
    fn of_label(&mut self, actions: &mut Actions<'_>, level: usize, label: u32) -> Vec<Duty> {
        let Actions { source, labels, .. } = actions;
        let mut all = Vec::new();
        for (place, value) in labels.values(level, label) {
            let own = self.0.entry((place, value)).or_insert_with(|| {
                let offers = source.offers(place, value).into_iter();
                offers.filter_map(|offered| source.duty(offered.offer)).collect()
            });
            all.extend_from_slice(own);
        }
        all
    }
}
