//! Checks on a whole graph that the dead parts of values are really never read.

use rustc_hash::FxHashSet;

use super::dead::Resets;
use super::{Interned, Shareable, Successors, Worker};
use crate::engine::Marks;

/// Everything that a search learns from a state.
#[derive(PartialEq, Eq)]
struct Behaviour {
    violated: u32,
    /// The steps in their order, each with its successor in reset form.
    steps: Vec<(Marks, Vec<u32>)>,
}

impl<M: Shareable> Interned<'_, M> {
    /// Visits all states with their dead parts, and compares each with its reset form. `None` beyond `max_states` states.
    pub fn check_dead_parts(&self, max_states: usize) -> Option<Resets> {
        let (mut worker, mut open) = (self.worker(), vec![self.initial().0]);
        let mut known: FxHashSet<Vec<u32>> = open.iter().cloned().collect();
        let mut compared = Resets::default();
        while let Some(state) = open.pop() {
            let own = self.behaviour(&mut worker, &state, &mut |next| {
                if known.insert(next.to_vec()) {
                    open.push(next.to_vec());
                }
            });
            let reset = self.reset(&mut worker, &state);
            compared.states += 1;
            if reset != state {
                compared.reset += 1;
                compared.differing += usize::from(own != self.behaviour(&mut worker, &reset, &mut |_| ()));
            }
            if known.len() > max_states {
                return None;
            }
        }
        Some(compared)
    }

    /// Returns the behaviour of a state. Calls `found` with each successor before its reset.
    fn behaviour(&self, worker: &mut Worker<M>, state: &[u32], found: &mut dyn FnMut(&[u32])) -> Behaviour {
        let mut out = Successors::default();
        worker.successors(self, state, 0, &mut out);
        let violated = worker.judge(self, state, None).violated | out.violated();
        let step = |at| {
            let mut next = state.to_vec();
            for change in out.get(at).1 {
                next[usize::from(change.at)] = change.word;
            }
            found(&next);
            (out.marks(at), self.reset(worker, &next))
        };
        let steps = (0..out.len()).map(step).collect();
        Behaviour { violated, steps }
    }

    fn reset(&self, worker: &mut Worker<M>, state: &[u32]) -> Vec<u32> {
        let budget = state[self.initial.index(M::faults())];
        let values = (0..).zip(state);
        values.map(|(at, id)| worker.alive(self, budget, at, *id)).collect()
    }
}
