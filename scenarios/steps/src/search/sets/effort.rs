//! The limit of a search of sets.

use std::cell::Cell;

/// The work outside the diagram, in the units of the work in it.
#[derive(Default)]
pub(super) struct Effort {
    pub(super) spent: Cell<u64>,
    pub(super) limit: u64,
    /// Whether a run was found, and is being traced back. That has a limit of its own.
    pub(super) is_tracing: Cell<bool>,
    /// Whether a queue or the memory has grown too much. No step is taken after that, so the result is void.
    pub(super) is_void: Cell<bool>,
}

impl Effort {
    pub(super) fn add(&self, work: u64) {
        self.spent.set(self.spent.get() + work);
    }

    pub(super) fn is_over(&self, work_in_diagram: u64) -> bool {
        self.is_void.get() || self.spent.get() + work_in_diagram > self.limit * (1 + u64::from(self.is_tracing.get()))
    }
}
