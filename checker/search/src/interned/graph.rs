//! Stores the whole graph of a world, to find endless runs and to write it to a file.

use indexmap::IndexSet;
use rustc_hash::{FxBuildHasher, FxHashMap};
use sim_core::trace::Decision;
use sim_core::{Action, World};

use super::memory::entry;
use super::{Interned, Shareable, Successors, Worker};
use crate::engine::Marks;
use crate::search::drawing::{self, Drawing};
use crate::search::fairness::{Arc, Arcs, Edge};

/// All states of a world with all steps between them. States are numbered in breadth-first order.
pub struct Graph<'s, 'c, M: Shareable> {
    space: &'s Interned<'c, M>,
    /// The value IDs of all states, one state after the other.
    words: Vec<u32>,
    /// The steps that change the state. The duty of a step that happens by itself is its action.
    arcs: Arcs,
    /// For each step in `arcs`: its number among the successors of its state, and the properties that it violates.
    steps: Vec<(u16, u32)>,
    /// By state: its first step in `steps`.
    firsts: Vec<usize>,
    /// The step by which each state was reached first.
    reached_by: Vec<Option<Edge>>,
    /// By state: the properties that it violates.
    violated: Vec<u32>,
}

/// A graph exceeds its limit of states.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TooLarge;

/// A fair run that never ends: first `stem`, then `cycle` for ever.
pub struct Lasso<M: Shareable> {
    /// From the start to the first state of the cycle.
    pub stem: Vec<Decision<M>>,
    /// From that state back to it. Empty if that state is quiescent.
    pub cycle: Vec<Decision<M>>,
    /// The state in which the cycle begins.
    pub entry: usize,
}

/// Bytes of a state without its values, measured on several worlds and rounded up.
const BYTES_BESIDE: u64 = 200;

impl<'s, 'c, M: Shareable> Graph<'s, 'c, M> {
    /// Returns the number of states that fit into this memory.
    pub fn capacity(space: &Interned<'c, M>, bytes: u64) -> usize {
        (bytes / (BYTES_BESIDE + 4 * space.width() as u64)) as usize
    }

    /// Explores the whole graph. Reports the number of states to `watch`, which ends the exploration by returning `false`.
    ///
    /// # Errors
    /// If there are more than `max_states` states, or `watch` has ended it.
    pub fn explore(
        space: &'s Interned<'c, M>,
        max_states: usize,
        watch: &mut dyn FnMut(usize) -> bool,
    ) -> Result<Self, TooLarge> {
        let mut graph = Graph {
            space,
            words: Vec::new(),
            arcs: Arcs::default(),
            steps: Vec::new(),
            firsts: Vec::new(),
            reached_by: Vec::new(),
            violated: Vec::new(),
        };
        let mut worker = space.worker();
        worker.note_offers();
        let mut known: FxHashMap<u64, u32> = FxHashMap::default();
        let mut prints: Vec<u64> = Vec::new();
        let (words, fingerprint) = space.initial();
        known.insert(fingerprint, 0);
        prints.push(fingerprint);
        graph.add(&mut worker, &words, None);
        let mut duties = FairActions::default();
        let mut out = Successors::default();
        while graph.firsts.len() < prints.len() {
            let from = graph.firsts.len();
            if prints.len() > max_states || (from.is_multiple_of(1 << 12) && !watch(prints.len())) {
                return Err(TooLarge);
            }
            let state = graph.state(from).to_vec();
            out.clear();
            space.successors(&mut worker, &state, prints[from], &mut out);
            let offers = worker.noted_offers();
            graph.firsts.push(graph.steps.len());
            graph.violated[from] |= out.violated();
            let mut arcs = Vec::new();
            for (number, offer) in offers.into_iter().enumerate() {
                let (fingerprint, changes) = out.get(number);
                if fingerprint == prints[from] {
                    continue;
                }
                let edge = Edge {
                    from,
                    number: arcs.len(),
                };
                let to = *known.entry(fingerprint).or_insert_with(|| {
                    let mut next = state.clone();
                    changes
                        .iter()
                        .for_each(|change| next[usize::from(change.at)] = change.word);
                    graph.add(&mut worker, &next, Some(edge));
                    prints.push(fingerprint);
                    prints.len() as u32 - 1
                });
                arcs.push(Arc {
                    to,
                    duty: duties.of(&worker, offer),
                });
                graph.steps.push((number as u16, out.marks(number).violated));
            }
            graph.arcs.add(arcs);
        }
        Ok(graph)
    }

    fn add(&mut self, worker: &mut Worker<M>, words: &[u32], reached_by: Option<Edge>) {
        let Marks { violated, .. } = worker.judge(self.space, words, None);
        self.words.extend_from_slice(words);
        self.reached_by.push(reached_by);
        self.violated.push(violated);
    }

    fn state(&self, at: usize) -> &[u32] {
        let width = self.space.width();
        &self.words[at * width..(at + 1) * width]
    }

    /// Returns the number of states.
    pub fn states(&self) -> usize {
        self.violated.len()
    }

    /// Returns the number of steps that change the state.
    pub fn steps(&self) -> usize {
        self.steps.len()
    }

    /// Returns an endless fair run whose cycle has only `bad` states. Selects the cycle that begins nearest to the start. Calls `bad`
    /// only for states in which a run can stay.
    pub fn lasso(&self, bad: &dyn Fn(&World<'_, M>) -> bool) -> Option<Lasso<M>> {
        let parts = self.arcs.fair_parts(|state| bad(&self.space.world(self.state(state))));
        let first = |part: &Vec<usize>| part.iter().copied().min();
        let (entry, part) = parts.into_iter().filter_map(|part| Some((first(&part)?, part))).min()?;
        let mut stem = Vec::new();
        let mut at = entry;
        while let Some(edge) = self.reached_by[at] {
            stem.push(edge);
            at = edge.from;
        }
        stem.reverse();
        Some(Lasso {
            stem: self.decisions(at, &stem),
            cycle: self.decisions(entry, &self.arcs.cycle(entry, &part)),
            entry,
        })
    }

    /// Draws all states and steps. `label` returns the text of one decision of a step.
    pub fn drawing(&self, label: fn(Decision<M>) -> String) -> Drawing {
        let mut drawing = Drawing {
            initial: 1,
            ..Drawing::default()
        };
        for from in 0..self.states() {
            let steps = self.steps_of(from);
            drawing.nodes.push(drawing::Node {
                depth: self.depth(from),
                violates: self.violates(from),
                dead_end: steps.len() == 0,
            });
            for step in steps {
                let labels: Vec<String> = step.decisions.into_iter().map(label).collect();
                drawing.edges.push(drawing::Edge {
                    from,
                    to: step.to,
                    action: labels.join("; "),
                    violates: step.violates,
                });
            }
        }
        drawing
    }

    /// Returns the decisions of these steps.
    fn decisions(&self, from: usize, edges: &[Edge]) -> Vec<Decision<M>> {
        let numbers: Vec<u16> = edges.iter().map(|edge| self.step(*edge).0).collect();
        self.space.worker().follow(self.space, self.state(from), &numbers)
    }

    fn step(&self, edge: Edge) -> (u16, u32) {
        self.steps[self.firsts[edge.from] + edge.number]
    }

    /// Returns the distance of a state from the start.
    fn depth(&self, state: usize) -> usize {
        std::iter::successors(self.reached_by[state], |edge| self.reached_by[edge.from]).count()
    }

    /// Returns the names of the properties that a state violates.
    pub fn violates(&self, state: usize) -> Vec<&'static str> {
        self.space.named(self.violated[state])
    }

    /// Returns the steps from a state.
    fn steps_of(&self, state: usize) -> impl ExactSizeIterator<Item = Told<M>> {
        self.arcs.edges_of(state).map(move |edge| Told {
            to: self.arcs.target(edge),
            decisions: self.decisions(state, &[edge]),
            violates: self.space.named(self.step(edge).1),
        })
    }
}

/// A step of a graph, with its decisions.
pub struct Told<M: Shareable> {
    /// The target state.
    pub to: usize,
    /// Its decisions. There are several if a round trip is one step.
    pub decisions: Vec<Decision<M>>,
    /// The properties that the step itself violates.
    pub violates: Vec<&'static str>,
}

/// Numbers of the actions that must happen eventually.
pub(super) struct FairActions<M: Shareable> {
    actions: IndexSet<Action<M>, FxBuildHasher>,
    /// By offer, once it is known.
    known: Vec<Option<Option<u16>>>,
}

impl<M: Shareable> Default for FairActions<M> {
    fn default() -> Self {
        Self {
            actions: IndexSet::default(),
            known: Vec::new(),
        }
    }
}

impl<M: Shareable> FairActions<M> {
    pub(super) fn of(&mut self, worker: &Worker<M>, offer: u32) -> Option<u16> {
        *entry(&mut self.known, offer).get_or_insert_with(|| {
            let action = worker.duty(offer)?;
            let number = self.actions.insert_full(action.clone()).0;
            Some(u16::try_from(number).expect("a world has fewer than 65,536 timers and queues"))
        })
    }
}
