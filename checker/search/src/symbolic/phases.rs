//! A symbolic search of runs that pass through phases, such as the lines of a file of steps. Each phase has its own actions.
//!
//! The slot of the budget holds the phase. If all actions read that slot, each would belong to the root, and nothing could be
//! saturated below it. So the search takes one phase at a time, and only an action that ends the phase touches the slot.

use std::collections::BTreeMap;
use std::ops::ControlFlow;

use super::actions::Actions;
use super::cycles::{self, Cycles, Quiescent};
use super::diagram::Edge;
use super::limits::{Limits, SymbolicProgress};
use super::open_node::OpenNode;
use super::paths::first_path;
use super::saturation::Saturation;
use super::source::{Phase, Place, Source};
use super::trace;

/// The limits of a search.
pub struct PhaseOptions<'o> {
    /// The search ends with the first run that comes this far.
    pub goal: usize,
    /// The caller needs no run that comes only this far.
    pub known: usize,
    /// The memory in bytes up to which the states of cycles are listed.
    pub max_memory: u64,
    /// It ends the search if it breaks.
    pub watch: &'o mut dyn FnMut(SymbolicProgress) -> ControlFlow<()>,
}

/// The result of a search.
#[derive(Clone, Debug)]
pub struct Furthest {
    pub reached: usize,
    /// The numbers of the steps of a run that comes so far, unless the caller knows one or has ended the search.
    pub steps: Option<Vec<u16>>,
    /// Whether no run comes further.
    pub is_complete: bool,
    pub states: u128,
}

struct Run<'s> {
    search: Saturation<'s>,
    root: OpenNode,
    /// By turn and phase: the labels of the root that wait.
    waiting: BTreeMap<(usize, u32), Vec<u32>>,
    reached: usize,
    /// The labels of the state that has come so far, and the steps of the cycle that begins there.
    best: (Vec<u32>, Vec<u16>),
    has_open_ends: bool,
}

/// Searches for the run that comes furthest. Level 0 has the slot of the phase.
pub fn search(source: &mut dyn Source, levels: &[Vec<Place>], options: PhaseOptions<'_>) -> Furthest {
    let mut watch = |progress| (options.watch)(progress);
    let limits = Limits::new(None, Some(options.max_memory), &mut watch);
    let mut run = Run {
        search: Saturation::new(Actions::new(source, levels), levels.len(), limits),
        root: OpenNode::default(),
        waiting: BTreeMap::new(),
        reached: 0,
        best: (vec![0; levels.len()], Vec::new()),
        has_open_ends: false,
    };
    run.root.set_child(0, run.search.diagram.initial());
    run.waiting.insert((0, run.phase_of(0)), Vec::new());
    while run.goes_on(options.goal)
        && let Some(((_, phase), labels)) = run.waiting.pop_first()
    {
        run.root.resume(labels);
        run.close(phase, options.goal);
        if run.goes_on(options.goal) && run.search.actions.source.phase(phase).is_judged_at_end {
            run.judge_ends(phase);
        }
    }
    let root: Vec<Edge> = run.root.edges().collect();
    let is_stopped = run.search.limits.stopped.is_some();
    let (path, cycle) = run.best;
    let stem = (run.reached > options.known && !is_stopped).then(|| trace::steps_to(&mut run.search, &root, &path));
    Furthest {
        reached: run.reached,
        steps: stem.flatten().map(|stem| [stem, cycle].concat()),
        is_complete: !is_stopped && !run.has_open_ends,
        states: run.search.diagram.count(&root),
    }
}

impl Run<'_> {
    fn goes_on(&self, goal: usize) -> bool {
        self.reached < goal && self.search.limits.stopped.is_none()
    }

    fn phase_of(&self, label: u32) -> u32 {
        let actions = &self.search.actions;
        actions.labels.value(actions.source.budget(), label)
    }

    /// Finds all states of a phase, and the first states of the phases that follow it.
    fn close(&mut self, phase: u32, goal: usize) {
        self.search.begin_phase(phase);
        self.search.limits.check(&self.search.diagram, self.search.bytes());
        while self.goes_on(goal)
            && let Some(label) = self.root.next()
        {
            let of_label = self.phase_of(label);
            let Phase { turn, reached, .. } = self.search.actions.source.phase(of_label);
            if reached > self.reached {
                let (child, _) = self.root.children(label);
                let path = first_path(&self.search.diagram, &[Edge { label, child }], &mut |_, _| true);
                self.best.0 = path.expect("an edge has a path");
                self.reached = reached;
            }
            if of_label == phase {
                self.search.expand(0, &mut self.root, label);
            } else {
                self.waiting.entry((turn, of_label)).or_default().push(label);
            }
        }
    }

    fn judge_ends(&mut self, phase: u32) {
        let mut edges: Vec<Edge> = self.root.edges().collect();
        edges.retain(|edge| self.phase_of(edge.label) == phase);
        match cycles::search(&mut self.search, &edges, Quiescent::Open) {
            Cycles::None => {}
            Cycles::Undecided => self.has_open_ends = true,
            Cycles::Found { path, steps, .. } => {
                self.reached = self.search.actions.source.phase(phase).reached + 1;
                self.best = (path, steps);
            }
        }
    }
}
