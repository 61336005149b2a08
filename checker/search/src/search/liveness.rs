//! Checks liveness under weak fairness on the whole graph of a system. A counterexample is a lasso: a run that ends in a fair cycle.
//!
//! It ignores symmetry, because a renaming of replicas loses track of the replica that must act.

use std::collections::BTreeMap;

use indexmap::{IndexMap, IndexSet};
use rustc_hash::FxBuildHasher;

use super::fairness::{Arc, Arcs, Edge};
use super::report::Trace;
use crate::system::{Step, Steps, System};

/// All states of a system with all steps between them.
pub struct Graph<S: System> {
    states: IndexSet<S::State, FxBuildHasher>,
    /// Number of initial states. They come first.
    initial: usize,
    /// For each state its steps, in canonical order, without those that change nothing.
    edges: Vec<Vec<(S::Action, usize)>>,
}

/// A graph exceeds its limit of states.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TooLarge {
    /// The limit.
    pub max_states: usize,
}

/// A liveness goal, as conditions on single states.
pub enum Goal<'g, T> {
    /// Every run reaches a state like this.
    Eventually(&'g dyn Fn(&T) -> bool),
    /// Every run reaches a state like this again and again.
    AlwaysEventually(&'g dyn Fn(&T) -> bool),
    /// Every state like the first is followed, at once or later, by one like the second.
    LeadsTo(&'g dyn Fn(&T) -> bool, &'g dyn Fn(&T) -> bool),
}

/// A fair run on which the goal never comes: first `stem`, then `cycle` indefinitely.
pub struct Lasso<S: System> {
    /// From an initial state to the first state of the cycle.
    pub stem: Trace<S>,
    /// From that state back to it. Empty if no step must happen in that state.
    pub cycle: Trace<S>,
}

impl<S: System> Graph<S> {
    /// Explores the whole graph, if it has at most `max_states` states.
    pub fn explore(system: &S, max_states: usize) -> Result<Self, TooLarge> {
        let states: IndexSet<_, FxBuildHasher> = system.initial().into_iter().collect();
        let mut graph = Graph {
            initial: states.len(),
            states,
            edges: Vec::new(),
        };
        let mut steps = Steps::default();
        while let Some(state) = graph.states.get_index(graph.edges.len()).cloned() {
            let mut edges = Vec::new();
            for Step {
                action, state: next, ..
            } in steps.of(system, &state).drain(..)
            {
                if next != state {
                    edges.push((action, graph.states.insert_full(next).0));
                }
            }
            if graph.states.len() > max_states {
                return Err(TooLarge { max_states });
            }
            graph.edges.push(edges);
        }
        Ok(graph)
    }

    /// Returns the number of states.
    pub fn states(&self) -> usize {
        self.states.len()
    }

    /// Returns a fair run with the shortest stem on which the goal fails. If actions of one `class` stay possible indefinitely, a fair run
    /// takes one of them. An action without a class need not be taken. An action that leaves the state as it is does not count as
    /// possible.
    pub fn violation<C: Ord>(
        &self,
        goal: &Goal<'_, S::State>,
        class: &dyn Fn(&S::Action) -> Option<C>,
    ) -> Option<Lasso<S>> {
        let arcs = self.arcs(class);
        let owed = Owed::new(self, &arcs, goal);
        let fair = arcs.fair_parts(|state| owed.owes(state)).into_iter();
        let nearest = fair
            .filter_map(|part| Some((part.iter().map(|&state| owed.rank(state)).min()?, part)))
            .min();
        let (rank, part) = nearest?;
        let (start, stem, entry) = owed.stem(rank);
        let cycle = arcs.cycle(entry, &part);
        Some(Lasso {
            stem: self.run(start, &stem),
            cycle: self.run(entry, &cycle),
        })
    }

    /// The steps as numbers, with the class of each as a duty.
    fn arcs<C: Ord>(&self, class: &dyn Fn(&S::Action) -> Option<C>) -> Arcs {
        let mut known: BTreeMap<C, u16> = BTreeMap::new();
        let mut arcs = Arcs::default();
        for edges in &self.edges {
            arcs.add(edges.iter().map(|(action, to)| Arc {
                to: u32::try_from(*to).expect("a graph held whole has fewer states than 32 bits can count"),
                duty: class(action).map(|class| {
                    let next = u16::try_from(known.len()).expect("fewer than 65,536 classes");
                    *known.entry(class).or_insert(next)
                }),
            }));
        }
        arcs
    }

    fn run(&self, start: usize, edges: &[Edge]) -> Trace<S> {
        let mut trace = Trace::starting_in(self.states[start].clone());
        for edge in edges {
            let (action, target) = &self.edges[edge.from][edge.number];
            trace.push(action.clone(), self.states[*target].clone());
        }
        trace
    }
}

impl<T> Goal<'_, T> {
    /// Whether the goal is owed in a state that a run has come to, given whether it was owed before.
    fn after(&self, before: Debt, state: &T) -> Debt {
        let owed = match self {
            Goal::Eventually(good) => before == Debt::Owed && !good(state),
            Goal::AlwaysEventually(good) => !good(state),
            Goal::LeadsTo(trigger, good) => (before == Debt::Owed || trigger(state)) && !good(state),
        };
        if owed { Debt::Owed } else { Debt::None }
    }

    fn before_all(&self) -> Debt {
        match self {
            Goal::Eventually(_) => Debt::Owed,
            Goal::AlwaysEventually(_) | Goal::LeadsTo(..) => Debt::None,
        }
    }
}

/// Whether a run still owes the goal.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
enum Debt {
    None,
    Owed,
}

/// The states in breadth-first order, each with one bit for the goal. Each has its incoming edge and the rank of its predecessor.
struct Owed {
    reached: IndexMap<(usize, Debt), Option<(usize, Edge)>, FxBuildHasher>,
}

impl Owed {
    fn new<S: System>(graph: &Graph<S>, arcs: &Arcs, goal: &Goal<'_, S::State>) -> Owed {
        let start = |state: usize| ((state, goal.after(goal.before_all(), &graph.states[state])), None);
        let mut reached: IndexMap<_, _, FxBuildHasher> = (0..graph.initial).map(start).collect();
        let mut rank = 0;
        while let Some((&(state, debt), _)) = reached.get_index(rank) {
            for edge in arcs.edges_of(state) {
                let target = arcs.target(edge);
                reached
                    .entry((target, goal.after(debt, &graph.states[target])))
                    .or_insert(Some((rank, edge)));
            }
            rank += 1;
        }
        Owed { reached }
    }

    fn owes(&self, state: usize) -> bool {
        self.reached.contains_key(&(state, Debt::Owed))
    }

    /// The place of a state, with the goal owed, in breadth-first order.
    fn rank(&self, state: usize) -> usize {
        self.reached
            .get_index_of(&(state, Debt::Owed))
            .expect("components are made of states that owe the goal")
    }

    /// The shortest run to the state of this rank: where it starts, its steps, where it ends.
    fn stem(&self, mut rank: usize) -> (usize, Vec<Edge>, usize) {
        let end = self.state(rank);
        let mut edges = Vec::new();
        while let Some((before, edge)) = self.reached[rank] {
            edges.push(edge);
            rank = before;
        }
        edges.reverse();
        (self.state(rank), edges, end)
    }

    fn state(&self, rank: usize) -> usize {
        self.reached
            .get_index(rank)
            .expect("ranks count the states reached")
            .0
            .0
    }
}
