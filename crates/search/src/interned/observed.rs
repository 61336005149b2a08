//! Collects all values that the properties see in a search. Two searches that see the same values have the same verdicts.

use std::collections::BTreeSet;
use std::ops::ControlFlow;
use std::sync::Mutex;

use sim_core::Op;

use super::search::search_world;
use super::{Interned, Shareable, Successors};
use crate::engine::{BfsOptions, SearchVerdict};
use crate::search::OnViolation;

/// The inputs of all properties in one search. IDs of values are comparable between searches of the same [`Interned`].
#[derive(Debug)]
pub struct Observed {
    /// Number of stored states.
    pub states: u64,
    /// Instances of state properties, each with the values of its slots.
    views: BTreeSet<(usize, [u32; 3])>,
    /// Operations that record facts, each with the ledger before it.
    facts: BTreeSet<(u32, u32)>,
    /// Quiescent states. Empty without liveness properties.
    quiescent: BTreeSet<Vec<u32>>,
    witnesses: BTreeSet<&'static str>,
    /// The violated properties.
    pub violated: BTreeSet<&'static str>,
}

/// Numbers of inputs that the properties see in one search, but not in another.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub struct Missed {
    /// Values of the slots of state properties.
    pub views: usize,
    /// Facts with the ledger before them.
    pub facts: usize,
    /// Quiescent states.
    pub quiescent: usize,
    pub witnesses: usize,
}

impl Observed {
    /// Counts the inputs that a reduced search of the same world has missed.
    pub fn missed_by(&self, reduced: &Observed) -> Missed {
        Missed {
            views: self.views.difference(&reduced.views).count(),
            facts: self.facts.difference(&reduced.facts).count(),
            quiescent: self.quiescent.difference(&reduced.quiescent).count(),
            witnesses: self.witnesses.difference(&reduced.witnesses).count(),
        }
    }
}

impl<M: Shareable> Interned<'_, M> {
    /// Searches this world to the end, also beyond violations, and returns the inputs of its properties. Facts count if `is_judged`
    /// accepts them. `None` if the search stores more than `max_states` states.
    pub fn observe(&self, max_states: u64, is_judged: fn(&M::Fact) -> bool) -> Option<Observed> {
        let bounds = BfsOptions {
            max_states: Some(max_states),
            on_violation: OnViolation::CountAll,
            ..BfsOptions::default()
        };
        // This worker sees only stored states and their steps. Its tables are the result.
        let memory = Mutex::new((self.plain_worker(), Successors::default(), BTreeSet::new()));
        let locked = || memory.lock().expect("a search of one thread ends at a panic");
        let visit = |state: &[u32]| {
            let (worker, out, _) = &mut *locked();
            worker.judge(self, state, None);
            out.clear();
            worker.successors(self, state, 0, out);
        };
        let at_rest = |state: &[u32]| {
            locked().2.insert(state.to_vec());
            self.violated_at_rest(state)
        };
        let mut world = self.searched(&at_rest);
        world.visit = Some(&visit);
        let report = search_world(&bounds, self, world, &mut |_| ControlFlow::Continue(())).ok()?;
        if report.frontier > 0 || matches!(report.verdict, SearchVerdict::Inconclusive(_)) {
            return None;
        }
        let (worker, _, quiescent) = &mut *locked();
        let arena = &self.arena;
        let judges = |op: &Op<M>| matches!(op, Op::Record(_, fact) if is_judged(fact));
        let facts = worker
            .operated()
            .filter(|(op, _)| arena.ops_of(*op).1.iter().any(judges));
        let reached = report.witnesses.iter().filter(|(_, depth)| depth.is_some());
        let violated = report.properties.iter();
        let violated = violated.filter(|property| property.violating_states + property.violating_steps > 0);
        Some(Observed {
            states: report.states,
            views: worker.judged().collect(),
            facts: facts.collect(),
            quiescent: std::mem::take(quiescent),
            witnesses: reached.map(|(name, _)| *name).collect(),
            violated: violated.map(|property| property.name).collect(),
        })
    }
}
