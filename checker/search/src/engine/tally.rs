//! The counts of a search, and its result before it has names.

use serde::{Deserialize, Serialize};

use super::parents::Parents;
use crate::search::{OnViolation, Progress};

/// The results of a search so far. States have numbers in the order of their discovery.
#[derive(Default, Serialize, Deserialize)]
pub(super) struct Tally {
    pub(super) stops_at_violation: bool,
    /// A checkpoint has them list by list, because they are too large to copy.
    #[serde(skip)]
    pub(super) parents: Parents,
    /// Number of states.
    pub(super) states: u64,
    /// Number of expanded states.
    pub(super) expanded: u64,
    /// Number of levels whose expansion has begun.
    pub(super) begun: usize,
    pub(super) counts: Counts,
    /// Number of states of each level.
    pub(super) levels: Vec<u64>,
    pub(super) complete_to: Option<usize>,
    /// The first violation.
    pub(super) violation: Option<Violation>,
    /// The largest occupied memory in bytes.
    pub(super) memory: u64,
}

impl Tally {
    pub(super) fn new(counts: Counts, on_violation: OnViolation) -> Tally {
        Tally {
            stops_at_violation: on_violation == OnViolation::Stop,
            counts,
            ..Tally::default()
        }
    }

    /// Whether a violation ends the search.
    pub(super) fn is_over(&self) -> bool {
        self.violation.is_some() && self.stops_at_violation
    }

    /// Notes the number of states that the next level has so far.
    pub(super) fn note_level(&mut self, states: u64) {
        if states > 0 {
            self.levels.resize(self.begun + 1, 0);
            self.levels[self.begun] = states;
        }
    }

    pub(super) fn progress(&self, memory: u64) -> Progress {
        Progress {
            states: self.states as usize,
            transitions: self.counts.transitions,
            frontier: (self.states - self.expanded) as usize,
            depth: self.begun.saturating_sub(1),
            memory,
        }
    }
}

/// The result of a search.
pub(crate) struct Found {
    pub(super) tally: Tally,
    pub(super) stopped: Option<Stopped>,
    /// By witness: its distance from the start.
    pub(super) witnesses: Vec<Option<usize>>,
    /// Why the last checkpoint was not written.
    pub(super) unsaved: Option<String>,
}

/// The names behind the numbers of a result.
pub(crate) struct Names<'n> {
    pub(crate) properties: &'n [&'static str],
    pub(crate) witnesses: &'n [&'static str],
    pub(crate) kinds: &'n [&'static str],
}

/// A violation: the step to it. Without a step, `source` is the violating state.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(super) struct Violation {
    /// The expanded state.
    pub(super) source: u64,
    pub(super) step: Option<u32>,
    pub(super) property: u32,
}

/// Counts of a block, or of a whole search.
#[derive(Clone, Default, Serialize, Deserialize)]
pub(super) struct Counts {
    pub(super) transitions: u64,
    pub(super) kinds: Vec<u64>,
    /// Violating steps of each property.
    pub(super) steps: Vec<u64>,
    /// Violating states of each property.
    pub(super) states: Vec<u64>,
    pub(super) first_step: Option<Violation>,
    pub(super) first_state: Option<Violation>,
    /// The reached witnesses.
    pub(super) reached: u32,
    /// The sum of the fingerprints of the new states.
    pub(super) digest: u64,
}

impl Counts {
    pub(super) fn new(kinds: usize, properties: usize) -> Counts {
        Counts {
            kinds: vec![0; kinds],
            steps: vec![0; properties],
            states: vec![0; properties],
            ..Counts::default()
        }
    }

    /// Counts a violating state or step, and returns the violation of its first property.
    pub(super) fn tally(list: &mut [u64], violated: u32, source: u64, step: Option<u32>) -> Violation {
        for (at, count) in list.iter_mut().enumerate() {
            *count += u64::from(violated >> at & 1);
        }
        Violation {
            source,
            step,
            property: violated.trailing_zeros(),
        }
    }

    /// Adds the counts of a block and resets them. Blocks come in the order of their states.
    pub(super) fn take(&mut self, other: &mut Counts) {
        let add = |sums: &mut [u64], more: &mut [u64]| {
            for (sum, more) in sums.iter_mut().zip(more) {
                *sum += std::mem::take(more);
            }
        };
        add(&mut self.kinds, &mut other.kinds);
        add(&mut self.steps, &mut other.steps);
        add(&mut self.states, &mut other.states);
        self.transitions += std::mem::take(&mut other.transitions);
        self.digest = self.digest.wrapping_add(std::mem::take(&mut other.digest));
        self.reached |= std::mem::take(&mut other.reached);
        self.first_step = self.first_step.or(other.first_step.take());
        self.first_state = self.first_state.or(other.first_state.take());
    }
}

/// Reasons why a search ends early.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum Stopped {
    /// Too many states.
    MaxStates,
    /// Too many steps.
    MaxDepth,
    /// Too much memory.
    MaxMemory,
    /// The caller ended it.
    Interrupted,
}
