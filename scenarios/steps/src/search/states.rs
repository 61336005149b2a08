//! Searches single states for a run of the clauses.
//!
//! It visits pairs of a state and a progress, each at most once. So it goes back to an earlier gap by itself, and a search that runs
//! out of pairs has shown that a clause is impossible in every order.

use std::rc::Rc;

use indexmap::IndexSet;
use models::state::slots::Value;
use models::{Kafka, World};
use rustc_hash::FxBuildHasher;
use sim_core::trace::Decision;
use sim_core::{Action, ChoiceEnumerator, Scratch};
use sim_explain::stream::{History, Observed};

use super::consequences::{bytes_of_messages, is_flooded};
use super::delays::Delays;
use super::frontier::{Frontier, Way};
use super::goal::{Goal, Permit, Progress};
use super::question::Searched;
use super::stuck::stuck;
use crate::conditions::keeps_busy;
use crate::timers::is_balance;

const STEPS_PER_CLAUSE: u64 = 3_000;
/// The memory of a node with its share of the frontier, but without its state.
const BYTES_OF_NODE: usize = 600;

/// A state, and the step that has first led to it.
struct Node {
    parent: Option<(usize, Decision<Kafka>)>,
    history: Rc<History>,
    is_expanded: bool,
    way: Way,
}

pub(super) struct Search<'g, 'c> {
    goal: &'g Goal<'g, 'c>,
    /// The values that each slot has had. A state is a list of their numbers.
    values: Vec<IndexSet<Value, FxBuildHasher>>,
    progresses: IndexSet<(Progress, Delays), FxBuildHasher>,
    /// The state and the progress of each node.
    keys: IndexSet<(Box<[u32]>, usize), FxBuildHasher>,
    nodes: Vec<Node>,
    frontier: Frontier,
    /// The state of the node that is expanded, and the state after one of its steps.
    before: World<'c>,
    after: World<'c>,
    loaded: Box<[u32]>,
    scratch: Scratch<Kafka>,
    /// The number of clauses of the best node, and that node.
    best: (usize, usize),
    steps: u64,
    /// The estimated memory of the nodes and the values.
    bytes: usize,
    has_skipped_states: bool,
    scope: Scope,
}

/// The runs that a search covers.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Scope {
    All,
    /// Those without the periodic election.
    WithoutBalance,
    Delays(usize),
}

impl<'g, 'c> Search<'g, 'c> {
    pub(super) fn new(goal: &'g Goal<'g, 'c>, scope: Scope) -> Self {
        let world = &goal.stage.start;
        let only = |value: &Value| IndexSet::from_iter([value.clone()]);
        let mut search = Self {
            goal,
            values: world.values().iter().map(only).collect(),
            progresses: IndexSet::default(),
            keys: IndexSet::default(),
            nodes: Vec::new(),
            frontier: Frontier::new(goal.len()),
            before: world.clone(),
            after: world.clone(),
            loaded: vec![0; world.values().len()].into(),
            scratch: goal.scratch(),
            best: (0, 0),
            steps: 0,
            bytes: 0,
            has_skipped_states: false,
            scope,
        };
        for progress in goal.starts() {
            let root = Node {
                parent: None,
                history: Rc::default(),
                is_expanded: false,
                way: Way {
                    inserted: 0,
                    is_usual: true,
                },
            };
            search.add(root, search.loaded.clone(), (progress, Delays::default()), None);
        }
        search
    }

    /// Like [`run`](Self::run), and then goes on for as long as each few steps fulfil another clause, because a long file needs more.
    pub(super) fn run_while_advancing(&mut self, steps_max: u64) -> Searched {
        let mut searched = self.run(steps_max);
        loop {
            let further = self.run(self.steps + STEPS_PER_CLAUSE.min(steps_max / 4));
            if std::mem::replace(&mut searched, further).reached == searched.reached {
                return searched;
            }
        }
    }

    /// Goes on until all clauses are fulfilled, no state is left, or this number of steps has been tried in all.
    pub(super) fn run(&mut self, steps_max: u64) -> Searched {
        let question = self.goal.question;
        let mut is_exhausted = false;
        while self.best.0 < question.len() && self.steps < steps_max && !is_exhausted {
            if self.goal.stage.exceeds_memory(self.bytes as u64) {
                break;
            }
            match self.frontier.pop() {
                Some(node) if self.nodes[node].is_expanded => {}
                Some(node) => self.expand(node),
                None => is_exhausted = true,
            }
        }
        let (reached, mut node) = self.best;
        let mut decisions = Vec::new();
        while let Some((parent, decision)) = &self.nodes[node].parent {
            decisions.push(decision.clone());
            node = *parent;
        }
        decisions.reverse();
        // This search can miss a cycle, so it proves nothing about the end of a run.
        let is_complete = is_exhausted && question.judged() != Some(reached) && !self.has_skipped_states;
        Searched {
            decisions,
            reached,
            matching: self.goal.matching,
            leeway: question.leeway,
            all_states: (is_complete && self.scope == Scope::All).then_some(self.nodes.len() as u128),
            delays: match self.scope {
                Scope::Delays(count) if is_complete => Some(count),
                _ => None,
            },
            steps: self.steps,
        }
    }

    fn expand(&mut self, node: usize) {
        self.nodes[node].is_expanded = true;
        let (state, progress) = self.keys[node].clone();
        let (progress, delays) = self.progresses[progress].clone();
        self.load(state);
        if self.before.values().iter().any(is_flooded) {
            self.has_skipped_states = true;
            return;
        }
        let history = Rc::clone(&self.nodes[node].history);
        let mut actions = self
            .goal
            .actions(&progress, &self.goal.stage.view(&self.before, &history));
        let is_at_rest = !actions.iter().any(|(next, _)| keeps_busy(next));
        if is_at_rest && !self.goal.clauses[progress.next].is_immediate {
            self.goal.stage.note_stalls(&self.before);
        }
        let (mut seeks_usual, mut goes_on) = (self.nodes[node].way.is_usual, false);
        let has_bound = matches!(self.scope, Scope::Delays(_));
        actions.sort_by_key(|(next, _)| has_bound && !delays.is_prompt(&next.action));
        let mut overtaken = Vec::new();
        for (candidate, permit) in actions {
            let later = delays.after(&candidate.action, permit, &overtaken);
            match self.scope {
                Scope::WithoutBalance if permit == Permit::Harmless && is_balance(&candidate.action) => continue,
                Scope::Delays(most) if later.count > most => continue,
                _ => {}
            }
            let count = self.nodes.len();
            let is_allowed = self.perform(node, &progress, &later, &candidate.action, permit, &mut seeks_usual);
            // A message that a line holds back costs no delay.
            if has_bound && is_allowed && delays.is_prompt(&candidate.action) {
                overtaken.push(candidate.action.clone());
            }
            goes_on |= self.nodes.len() > count && self.goal.gaps[progress.next].is_duty(&candidate);
        }
        // The last state that is visited in a cycle or a dead end has no new successor. That saves this costly check elsewhere.
        if !goes_on && stuck(self.goal, &progress, &self.goal.stage.view(&self.before, &history)).is_some() {
            self.best = (self.goal.len(), node);
        }
    }

    fn load(&mut self, state: Box<[u32]>) {
        for (place, number) in state
            .iter()
            .enumerate()
            .filter(|(place, number)| self.loaded[*place] != **number)
        {
            let value = &self.values[place][*number as usize];
            self.before.set(place, value.clone());
            self.after.set(place, value.clone());
        }
        self.loaded = state;
    }

    /// Performs an action with each answer to its choices, and adds the new nodes. Returns whether the lines allow it.
    fn perform(
        &mut self,
        node: usize,
        progress: &Progress,
        delays: &Delays,
        action: &Action<Kafka>,
        permit: Permit,
        seeks_usual: &mut bool,
    ) -> bool {
        let offer = self.before.find(action).expect("a listed action is possible");
        let earlier = Rc::clone(&self.nodes[node].history);
        let mut choices = ChoiceEnumerator::default();
        loop {
            self.steps += 1;
            self.after.apply(&offer, &mut choices, &mut self.scratch);
            let history = earlier
                .after(&self.after, &self.scratch)
                .map_or_else(|| Rc::clone(&earlier), Rc::new);
            let step = Observed {
                before: self.goal.stage.view(&self.before, &earlier),
                after: self.goal.stage.view(&self.after, &history),
                offer: &offer,
                scratch: &self.scratch,
            };
            let outcomes = self.goal.after(progress, &step, permit);
            let (state, changed) = self.take_back();
            let is_allowed = !outcomes.is_empty();
            for outcome in outcomes {
                let is_entry = outcome.next > progress.next;
                let next = Node {
                    parent: Some((node, Decision::performed(action, &self.scratch))),
                    history: Rc::clone(&history),
                    is_expanded: false,
                    way: Way {
                        inserted: self.nodes[node].way.inserted + usize::from(!is_entry),
                        is_usual: is_entry || *seeks_usual,
                    },
                };
                let is_new = self.add(
                    next,
                    state.clone(),
                    (outcome, delays.clone()),
                    (!is_entry).then_some(&changed),
                );
                *seeks_usual &= is_entry || !is_new;
            }
            if !choices.advance() {
                return is_allowed;
            }
        }
    }

    /// Undoes the last step. Returns the state after it, and the slots that it has changed.
    fn take_back(&mut self) -> (Box<[u32]>, Vec<usize>) {
        let (mut state, mut changed) = (self.loaded.clone(), Vec::new());
        for place in &self.scratch.written {
            let (old, new) = (&self.before.values()[*place], &self.after.values()[*place]);
            if old != new {
                let known = &mut self.values[*place];
                let number = known.get_index_of(new).unwrap_or_else(|| {
                    self.bytes += 2 * size_of::<Value>() + bytes_of_messages(new);
                    known.insert_full(new.clone()).0
                });
                state[*place] = number as u32;
                changed.push(*place);
                self.after.set(*place, old.clone());
            }
        }
        (state, changed)
    }

    /// Adds a node, unless its state is known with the same progress. `changed` is `None` for the first state of a gap.
    fn add(
        &mut self,
        node: Node,
        state: Box<[u32]>,
        progress: (Progress, Delays),
        changed: Option<&Vec<usize>>,
    ) -> bool {
        let clauses = progress.0.next;
        let (index, is_new) = self.keys.insert_full((state, self.progresses.insert_full(progress).0));
        if is_new {
            let changed = changed.map(Vec::as_slice);
            self.frontier
                .push((index, clauses), &self.keys[index].0, changed, node.way);
            self.nodes.push(node);
            self.bytes += BYTES_OF_NODE + size_of_val(&*self.loaded);
            if clauses > self.best.0 {
                self.best = (clauses, index);
            }
        }
        is_new
    }
}
