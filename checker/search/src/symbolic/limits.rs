//! The limits of a symbolic search. They count work and bytes, so a search ends at the same point on any machine.

use std::ops::ControlFlow;

use super::diagram::Diagram;
use crate::engine::Stopped;

/// Work between two checks of the limits. It takes some milliseconds.
const BETWEEN_CHECKS: u64 = 1 << 15;
/// Positions in tables have 32 bits, and no table reaches them within this memory.
const BYTES_MAX: u64 = 30 << 30;

/// The progress of a symbolic search.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct SymbolicProgress {
    /// Number of nodes, those of intermediate results included.
    pub nodes: u64,
    /// Number of edges that were followed or produced.
    pub work: u64,
    /// Number of fault budgets whose states are all known.
    pub budgets: usize,
    /// Estimated memory of the search in bytes.
    pub memory: u64,
}

/// Receives the progress of a search. The search ends if it breaks.
pub type Watch<'w> = dyn FnMut(SymbolicProgress) -> ControlFlow<()> + 'w;

/// The limits, and whether one of them is reached.
pub struct Limits<'w> {
    max_work: u64,
    pub(super) max_bytes: u64,
    watch: &'w mut Watch<'w>,
    /// The work at the next check.
    next_check: u64,
    /// The work and the memory at which operations return to the root, which can then check properties and collect garbage.
    pause_at: (u64, u64),
    is_pausing: bool,
    pub(super) budgets: usize,
    pub(super) most_bytes: u64,
    pub(super) stopped: Option<Stopped>,
}

impl<'w> Limits<'w> {
    pub fn new(max_work: Option<u64>, max_bytes: Option<u64>, watch: &'w mut Watch<'w>) -> Self {
        Self {
            max_work: max_work.unwrap_or(u64::MAX),
            max_bytes: max_bytes.unwrap_or(u64::MAX).min(BYTES_MAX),
            watch,
            next_check: 0,
            pause_at: (u64::MAX, u64::MAX),
            is_pausing: false,
            budgets: 0,
            most_bytes: 0,
            stopped: None,
        }
    }

    /// Ends a pause, and sets the work and the memory of the next one.
    pub(super) fn pause_at(&mut self, work: u64, bytes: u64) {
        (self.pause_at, self.is_pausing) = ((work, bytes), false);
    }

    /// Whether the search must pause or end.
    #[inline]
    pub(super) fn is_reached(&self) -> bool {
        self.is_pausing || self.stopped.is_some()
    }

    #[inline]
    pub(super) fn is_due(&self, work: u64) -> bool {
        work >= self.next_check
    }

    /// Reports progress, and returns whether the watcher breaks. The other limits do not count.
    pub(super) fn is_interrupted(&mut self, diagram: &Diagram) -> bool {
        let progress = self.progress(diagram, self.most_bytes);
        (self.watch)(progress).is_break()
    }

    fn progress(&self, diagram: &Diagram, memory: u64) -> SymbolicProgress {
        SymbolicProgress {
            nodes: diagram.size().0,
            work: diagram.work,
            budgets: self.budgets,
            memory,
        }
    }

    #[cold]
    pub(super) fn check(&mut self, diagram: &Diagram, bytes: usize) {
        self.next_check = diagram.work + BETWEEN_CHECKS;
        self.most_bytes = self.most_bytes.max(bytes as u64);
        let progress = self.progress(diagram, bytes as u64);
        let stopped = if (self.watch)(progress).is_break() {
            Some(Stopped::Interrupted)
        } else {
            (progress.work > self.max_work).then_some(Stopped::MaxStates)
        };
        self.stopped = self.stopped.or(stopped);
        self.is_pausing |= progress.work > self.pause_at.0 || progress.memory > self.pause_at.1;
    }
}
