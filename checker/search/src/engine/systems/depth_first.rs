//! Depth-first search of a system. It expands the newest state first, so it has neither levels nor rounds.

use std::convert::Infallible;

use indexmap::IndexMap;
use rustc_hash::FxBuildHasher;

use super::Searched;
use super::notes::{About, Notes, Place, judged, stuck};
use crate::engine::levels::Watch;
use crate::engine::parents;
use crate::engine::tally::Stopped;
use crate::engine::tally::Tally;
use crate::search::{Progress, Search};
use crate::system::{Findings, Step, Steps, System};

/// Number of expanded states between two reports of the progress.
const WATCH_EVERY: u64 = 1024;

/// Ends a search early: with the bound, or with `None` after a violation.
type Continued<T = ()> = Result<T, Option<Stopped>>;

/// Searches a system, newest state first.
pub(super) fn search<S: System>(system: &S, search: &Search, watch: &mut Watch<'_>) -> Searched<S> {
    let (tally, notes) = Notes::begin(system, search);
    let mut stack = Stack {
        system,
        search,
        tally,
        notes,
        known: IndexMap::default(),
        waiting: Vec::new(),
        steps: Steps::default(),
    };
    let stopped = stack.run(watch).err().flatten();
    let (mut tally, known) = (stack.tally, stack.known);
    for node in known.values() {
        tally.levels.resize(tally.levels.len().max(node.depth + 1), 0);
        tally.levels[node.depth] += 1;
    }
    if stopped.is_none() && !tally.is_over() {
        tally.complete_to = tally.levels.len().checked_sub(1);
    }
    let path = |_: &Tally, state| {
        let parent = |state| {
            let node = &known[state as usize];
            Ok(node.parent.map(|parent| (parent as u64, node.step)))
        };
        let Ok((root, steps)) = parents::path::<Infallible>(state, parent);
        (known[root as usize].step as usize, steps)
    };
    Searched::new((system, search), (tally, stack.notes), stopped, path)
}

/// The shortest known path to a state.
struct Node {
    parent: Option<usize>,
    /// The step from the parent, or the index in [`System::initial`].
    step: u32,
    depth: usize,
    /// The depth at which it was last expanded.
    expanded: Option<usize>,
    /// Its successors, only with a depth limit. A shorter path to a state can bring them within the limit.
    successors: Box<[usize]>,
}

struct Stack<'s, S: System> {
    system: &'s S,
    search: &'s Search,
    tally: Tally,
    notes: Notes,
    known: IndexMap<S::State, Node, FxBuildHasher>,
    /// States to expand. With a depth limit, a state returns after a shorter path to it was found.
    waiting: Vec<usize>,
    steps: Steps<S>,
}

impl<S: System> Stack<'_, S> {
    fn run(&mut self, watch: &mut Watch<'_>) -> Continued {
        for (index, state) in (0..).zip(self.system.initial()) {
            self.reach(state, None, index)?;
        }
        self.waiting.reverse();
        self.tally.complete_to = Some(0);
        while let Some(at) = self.waiting.pop() {
            let Node { depth, expanded, .. } = self.known[at];
            if expanded.is_some_and(|before| before <= depth) || self.search.max_depth == Some(depth) {
                continue;
            }
            let (older, progress) = (self.waiting.len(), self.tally.progress(0));
            if expanded.is_some() {
                self.shorten_successors(at);
            } else if self.tally.expanded.is_multiple_of(WATCH_EVERY)
                && watch(Progress { depth, ..progress }).is_break()
            {
                return Err(Some(Stopped::Interrupted));
            } else {
                self.expand(at)?;
            }
            // The first step of a state is taken first.
            self.waiting[older..].reverse();
        }
        self.tally.complete_to = self.search.max_depth;
        self.close()
    }

    /// Counts and judges every step from a state.
    fn expand(&mut self, at: usize) -> Continued {
        let (source, mut steps, mut successors) = (at as u64, std::mem::take(&mut self.steps), Vec::new());
        let possible = steps.of(self.system, self.state(at));
        if possible.is_empty() {
            let found = stuck(self.system, self.search, self.state(at));
            self.note(About::State, source, None, &found)?;
        }
        for (step, Step { action, state, found }) in (0..).zip(possible.drain(..)) {
            self.notes.kinds.add(self.system.kind(&action), 1);
            self.tally.counts.transitions += 1;
            self.note(About::Step, source, Some(step), &found)?;
            let to = self.reach(state, Some(at), step)?;
            successors.extend(self.search.max_depth.map(|_| to));
        }
        let node = &mut self.known[at];
        (node.expanded, node.successors) = (Some(node.depth), successors.into());
        self.tally.expanded += 1;
        self.steps = steps;
        Ok(())
    }

    /// Records a step to a state, and returns the number of the state.
    fn reach(&mut self, state: S::State, parent: Option<usize>, step: u32) -> Continued<usize> {
        let state = self.system.representative(state);
        if let Some(at) = self.known.get_index_of(&state) {
            parent.into_iter().for_each(|parent| self.shorten(at, parent, step));
            return Ok(at);
        }
        let at = self.known.len();
        if self.search.max_states == Some(at) {
            return Err(Some(Stopped::MaxStates));
        }
        let (fingerprint, found) = (self.system.fingerprint(&state), judged(self.system, &state));
        let node = Node {
            parent,
            step,
            depth: parent.map_or(0, |parent| self.known[parent].depth + 1),
            expanded: None,
            successors: Box::default(),
        };
        self.known.insert(state, node);
        self.waiting.push(at);
        self.tally.states += 1;
        self.tally.counts.digest = self.tally.counts.digest.wrapping_add(fingerprint);
        self.note(About::State, at as u64, None, &found)?;
        Ok(at)
    }

    /// Takes another path to a known state if that is shorter.
    fn shorten(&mut self, at: usize, parent: usize, step: u32) {
        let depth = self.known[parent].depth + 1;
        let node = &mut self.known[at];
        if depth < node.depth {
            (node.parent, node.step, node.depth) = (Some(parent), step, depth);
            self.waiting.extend(self.search.max_depth.map(|_| at));
        }
    }

    fn shorten_successors(&mut self, at: usize) {
        for (step, to) in (0..).zip(self.known[at].successors.clone()) {
            self.shorten(to, at, step);
        }
        self.known[at].expanded = Some(self.known[at].depth);
    }

    /// Expands the states at the depth limit if none of them has a new successor. The search is then complete.
    fn close(&mut self) -> Continued {
        let is_at_limit = |at: &usize| self.known[*at].expanded.is_none();
        let at_limit: Vec<usize> = (0..self.known.len()).filter(is_at_limit).collect();
        let mut steps = Steps::default();
        for at in &at_limit {
            let mut successors = steps.of(self.system, self.state(*at)).drain(..);
            if !successors.all(|step| self.known.contains_key(&self.system.representative(step.state))) {
                return Err(Some(Stopped::MaxDepth));
            }
        }
        at_limit.into_iter().try_for_each(|at| self.expand(at))
    }

    fn note(&mut self, about: About, source: u64, step: Option<u32>, found: &Findings) -> Continued {
        self.notes.add(&mut self.tally, about, Place { source, step }, found);
        if self.tally.is_over() { Err(None) } else { Ok(()) }
    }

    fn state(&self, at: usize) -> &S::State {
        self.known.get_index(at).expect("the state is known").0
    }
}
