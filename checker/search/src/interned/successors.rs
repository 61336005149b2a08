//! The successors of a state, as differences to it.

use crate::engine::{Change, Marks};

#[derive(Clone, Copy, Debug)]
struct Successor {
    fingerprint: u64,
    /// The end of its changes.
    end: usize,
    marks: Marks,
}

/// The successors of one state in canonical order.
#[derive(Default, Debug)]
pub struct Successors {
    list: Vec<Successor>,
    changes: Vec<Change>,
    violated: u32,
}

impl Successors {
    /// Adds a successor. Each changed slot occurs once in `changes`.
    pub(super) fn add(&mut self, fingerprint: u64, changes: impl Iterator<Item = Change>, marks: Marks) {
        self.changes.extend(changes);
        self.list.push(Successor {
            fingerprint,
            end: self.changes.len(),
            marks,
        });
    }

    /// Adds properties that the state itself violates, because it is quiescent.
    pub(super) fn add_violated(&mut self, violated: u32) {
        self.violated |= violated;
    }

    /// Returns the number of successors.
    pub fn len(&self) -> usize {
        self.list.len()
    }

    /// Whether the state has no successor.
    pub fn is_empty(&self) -> bool {
        self.list.is_empty()
    }

    /// Returns the fingerprint and the changes of a successor.
    pub fn get(&self, at: usize) -> (u64, &[Change]) {
        let first = at.checked_sub(1).map_or(0, |before| self.list[before].end);
        let successor = &self.list[at];
        (successor.fingerprint, &self.changes[first..successor.end])
    }

    /// Returns the violated properties and the reached witnesses of a step.
    pub fn marks(&self, at: usize) -> Marks {
        self.list[at].marks
    }

    /// Returns the properties that the state violates because it is quiescent.
    pub fn violated(&self) -> u32 {
        self.violated
    }

    /// Removes all successors and keeps the memory.
    pub fn clear(&mut self) {
        self.list.clear();
        self.changes.clear();
        self.violated = 0;
    }
}
