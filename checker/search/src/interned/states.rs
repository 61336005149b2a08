//! The states of an interned world, their successors, and the decisions along a path.

use sim_core::trace::Decision;

use super::{Interned, Shareable, Successors, Worker};

/// States as arrays of value IDs, one for each slot.
impl<M: Shareable> Interned<'_, M> {
    /// Creates the memory of one thread. No result depends on it.
    pub fn worker(&self) -> Worker<M> {
        Worker::new(
            self.initial.slots().len(),
            self.instances.len(),
            self.initial.index(M::faults()),
        )
    }

    /// Returns a worker that takes no step at once. Tests compare its states with the reduced ones.
    pub fn plain_worker(&self) -> Worker<M> {
        let mut worker = self.worker();
        worker.take_nothing_at_once();
        worker
    }

    /// Returns the number of slots.
    pub(crate) fn width(&self) -> usize {
        self.initial.slots().len()
    }

    /// Returns the initial state with its fingerprint.
    pub fn initial(&self) -> (Vec<u32>, u64) {
        let (state, fingerprint, _) = self.start();
        (state, fingerprint)
    }

    /// Returns the initial state with its fingerprint, and the steps at once that lead to it.
    fn start(&self) -> (Vec<u32>, u64, Vec<Decision<M>>) {
        let arena = &self.arena;
        let values = self.initial.values().iter().enumerate();
        let mut state: Vec<u32> = values.map(|(at, value)| arena.value(at, value.clone())).collect();
        let mut worker = self.worker();
        let decisions = worker.settle(self, &mut state);
        let mixes = state.iter().enumerate().map(|(at, id)| arena.mix(at, *id));
        let fingerprint = mixes.fold(0, u64::wrapping_add);
        let fingerprint = match &self.mirror {
            None => fingerprint,
            Some(_) => worker.common(self, &state),
        };
        (state, fingerprint, decisions)
    }

    /// Adds all successors of a state in canonical order.
    pub fn successors(&self, worker: &mut Worker<M>, state: &[u32], fingerprint: u64, out: &mut Successors) {
        worker.successors(self, state, fingerprint, out);
    }

    /// Returns the decisions that lead from the initial state along the successors with these numbers.
    pub fn decisions(&self, path: &[u16]) -> Vec<Decision<M>> {
        self.follow(self.worker(), path)
    }

    /// Returns the decisions of a path that names each step, also those that are taken at once.
    pub(crate) fn single_steps(&self, path: &[u16]) -> Vec<Decision<M>> {
        self.follow(self.plain_worker(), path)
    }

    fn follow(&self, mut worker: Worker<M>, path: &[u16]) -> Vec<Decision<M>> {
        let (start, _, mut decisions) = self.start();
        decisions.extend(worker.follow(self, &start, path));
        decisions
    }
}
