//! The loop of a symbolic search. It saturates the root, one value of the fault budget after the other.
//!
//! A budget only shrinks. So the states of one budget are complete before the next one begins, and runs with few faults come first.
//! A search that reaches a limit has still decided some budgets.

use super::actions::Actions;
use super::cycles::{self, Cycles, Quiescent};
use super::diagram::Edge;
use super::limits::Limits;
use super::open_node::OpenNode;
use super::paths::first_path;
use super::properties::{self, Violation};
use super::saturation::Saturation;
use super::source::{Place, Source};
use super::trace;
use crate::engine::Stopped;

/// The work after which properties are first checked on an incomplete set. They are checked again each time the work has doubled.
const FIRST_CHECK: u64 = 1 << 20;
/// The memory at which garbage is first collected. A collection drops all known results, so it is as late as a gigabyte allows.
const FIRST_COLLECTION: u64 = 900 << 20;

/// A property, as a bit, with the numbers of the steps to its violation.
pub type Counterexample = (u32, Vec<u16>);

/// The result of a search, as numbers.
pub struct Found {
    pub stopped: Option<Stopped>,
    /// The violation that has ended the search.
    pub violation: Option<Counterexample>,
    pub tolerated: Vec<Counterexample>,
    /// The values of the budget whose states are all known and checked.
    pub decided: Vec<u32>,
    pub states: u128,
    pub nodes: u64,
    pub edges: u64,
    pub work: u64,
    pub memory: u64,
    /// `None` if fair cycles are undecided. Otherwise a run that ends with one, and the length of that cycle, if there is any.
    pub cycle: Option<Option<(Counterexample, usize)>>,
}

/// Searches a world. Level 0 has the budget. A violation of the state properties in `tolerated` does not end the search.
///
/// With `before_cycles`, a search without a violation calls it with the number of states, and goes on to look for fair cycles.
pub fn search<'s>(
    source: &'s mut dyn Source,
    levels: &[Vec<Place>],
    tolerated: u32,
    limits: Limits<'s>,
    before_cycles: Option<&mut dyn FnMut(u128)>,
) -> Found {
    let budget = source.budget();
    assert!(levels[0].contains(&budget), "the budget is on the first level");
    let mut run = Run {
        search: Saturation::new(Actions::new(source, levels), levels.len(), limits),
        root: OpenNode::default(),
        budget,
        waiting: indexmap::IndexMap::new(),
        decided: Vec::new(),
        tolerated,
        violations: Vec::new(),
        next_check: FIRST_CHECK,
        next_collection: FIRST_COLLECTION,
        progress: (0, 0),
        expansions: 0,
    };
    run.root.set_child(0, run.search.diagram.initial());
    run.waiting
        .insert(run.search.actions.labels.value(budget, 0), Vec::new());
    while run.decided.len() < run.waiting.len() && run.decide_next_budget() {}
    let mut found = run.found();
    if let Some(before_cycles) = before_cycles.filter(|_| found.stopped.is_none() && found.violation.is_none()) {
        before_cycles(found.states);
        found.cycle = run.fair_cycle();
    }
    found
}

struct Run<'s> {
    search: Saturation<'s>,
    root: OpenNode,
    budget: Place,
    /// The values of the budget in the order of their discovery, each with the labels of the root that wait for their turn.
    waiting: indexmap::IndexMap<u32, Vec<u32>>,
    /// The first values of `waiting`.
    decided: Vec<u32>,
    tolerated: u32,
    violations: Vec<Violation>,
    /// The work at which properties are checked next.
    next_check: u64,
    /// The memory at which garbage is collected next, unless the limit is lower.
    next_collection: u64,
    /// Number of edges of the root that were expanded without a pause.
    expansions: u64,
    /// The states and the expansions at the last collection.
    progress: (u128, u64),
}

impl Run<'_> {
    /// Finds and checks all states with the next value of the budget. Returns whether the search goes on.
    fn decide_next_budget(&mut self) -> bool {
        let turn = self.decided.len();
        let value = self.waiting.keys()[turn];
        self.root.resume(std::mem::take(&mut self.waiting[turn]));
        while !self.is_over()
            && let Some(label) = self.root.next()
        {
            let own = self.search.actions.labels.value(self.budget, label);
            if own != value {
                assert!(!self.decided.contains(&own), "a fault budget only shrinks");
                self.waiting.entry(own).or_default().push(label);
                continue;
            }
            self.collect_garbage_if_due();
            // A pause inside an expansion repeats some work, so checks and collections first wait for its end.
            let limits = &mut self.search.limits;
            limits.pause_at(
                self.next_check / 2 * 3,
                (self.next_collection / 4 * 5).min(limits.max_bytes),
            );
            self.search.expand(0, &mut self.root, label);
            self.expansions += u64::from(!self.search.limits.is_reached());
            if self.search.diagram.work >= self.next_check && !self.is_over() {
                self.next_check = self.search.diagram.work * 2;
                self.check(value);
            }
        }
        if self.first_violation().is_none() && self.search.limits.stopped != Some(Stopped::Interrupted) {
            self.check(value);
        }
        if self.is_over() {
            return false;
        }
        self.decided.push(value);
        self.search.limits.budgets = self.decided.len();
        true
    }

    fn is_over(&self) -> bool {
        let has_violating_step = self.search.actions.labels.violating.is_some();
        self.search.limits.stopped.is_some() || has_violating_step || self.first_violation().is_some()
    }

    /// Ends the search if a collection at the memory limit frees too little, or if the search has not advanced since the last one.
    fn collect_garbage_if_due(&mut self) {
        let limit = self.search.limits.max_bytes;
        let is_at_limit = self.next_collection / 4 * 5 >= limit;
        if (self.search.bytes() as u64) < self.next_collection.min(limit / 8 * 7) {
            return;
        }
        self.search.collect_garbage(&mut self.root);
        let left = self.search.bytes() as u64;
        let root: Vec<Edge> = self.root.edges().collect();
        let progress = (self.search.diagram.count(&root), self.expansions);
        let is_stuck = std::mem::replace(&mut self.progress, progress) == progress;
        if left > limit / 4 * 3 || (is_at_limit && is_stuck) {
            self.search.limits.stopped = Some(Stopped::MaxMemory);
        }
        self.next_collection = (self.next_collection / 4 * 5).max(left * 3).min(limit);
    }

    /// Checks all properties on the known states with this value of the budget.
    fn check(&mut self, value: u32) {
        if let Some(violating) = self.search.actions.labels.violating {
            let all: Vec<Edge> = self.root.edges().collect();
            let mut allows = |level, label| level != violating.level || label == violating.label;
            let path = first_path(&self.search.diagram, &all, &mut allows);
            self.violations.push(Violation {
                property: 1 << violating.violated.trailing_zeros(),
                path: path.expect("the search keeps the successor of a violating step"),
            });
            return;
        }
        let labels = &self.search.actions.labels;
        let own = self
            .root
            .edges()
            .filter(|edge| labels.value(self.budget, edge.label) == value);
        let own: Vec<Edge> = own.collect();
        let found = self
            .violations
            .iter()
            .fold(0, |all, violation| all | violation.property);
        self.violations
            .extend(properties::in_states(&mut self.search, &own, !found));
        if self.first_violation().is_none() {
            self.violations
                .extend(properties::in_quiescent_states(&mut self.search, &own, !found));
        }
    }

    /// Returns the position of the violation that ends the search: that of the first property.
    fn first_violation(&self) -> Option<usize> {
        let all = self.violations.iter().enumerate();
        let ending = all.filter(|(_, violation)| violation.property & self.tolerated == 0);
        ending
            .min_by_key(|(_, violation)| violation.property)
            .map(|(position, _)| position)
    }

    /// Returns [`Found::cycle`].
    fn fair_cycle(&mut self) -> Option<Option<(Counterexample, usize)>> {
        let root: Vec<Edge> = self.root.edges().collect();
        match cycles::search(&mut self.search, &root, Quiescent::Judged) {
            Cycles::None => Some(None),
            Cycles::Undecided => None,
            Cycles::Found { property, path, steps } => {
                let stem = trace::steps_to(&mut self.search, &root, &path)?;
                Some(Some(((property, [&stem[..], &steps].concat()), steps.len())))
            }
        }
    }

    fn found(&mut self) -> Found {
        self.search.collect_garbage(&mut self.root);
        let root: Vec<Edge> = self.root.edges().collect();
        let ending = self.first_violation().map(|position| self.violations.remove(position));
        let mut trace = |violation: &Violation| {
            let steps = trace::steps_to(&mut self.search, &root, &violation.path)?;
            Some((violation.property, steps))
        };
        let violation = ending.as_ref().and_then(&mut trace);
        let tolerated = self.violations.iter().filter(|_| ending.is_none());
        let tolerated: Option<Vec<Counterexample>> = tolerated.map(trace).collect();
        let lacks_a_trace = tolerated.is_none() || (ending.is_some() && violation.is_none());
        let (nodes, edges) = self.search.diagram.size();
        Found {
            stopped: self
                .search
                .limits
                .stopped
                .or(lacks_a_trace.then_some(Stopped::Interrupted)),
            violation,
            tolerated: tolerated.unwrap_or_default(),
            decided: std::mem::take(&mut self.decided),
            states: self.search.diagram.count(&root),
            nodes: nodes + 1,
            edges: edges + root.len() as u64,
            work: self.search.diagram.work,
            memory: self.search.limits.most_bytes,
            cycle: None,
        }
    }
}
