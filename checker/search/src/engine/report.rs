//! The result of a search.

use super::tally::{Found, Names, Stopped};

/// Verdict and counts.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct SearchReport<A> {
    pub verdict: SearchVerdict<A>,
    /// Number of distinct states.
    pub states: u64,
    /// Number of steps from them.
    pub transitions: u64,
    /// Number of states at each distance from the start. The last ones can be incomplete.
    pub levels: Vec<u64>,
    /// All levels up to this one are complete. `None`: not even the first one.
    pub complete_to: Option<usize>,
    /// Number of states that were not expanded.
    pub frontier: u64,
    /// Sum of the fingerprints of all states. Searches of the same states have the same digest.
    pub digest: u64,
    /// Counts of each property.
    pub properties: Vec<Counted>,
    /// Each witness with its distance from the start.
    pub witnesses: Vec<(&'static str, Option<usize>)>,
    /// Number of steps of each kind.
    pub kinds: Vec<(&'static str, u64)>,
    /// Whether whole states were compared instead of fingerprints.
    pub exact: bool,
    /// Maximum memory of known states, parents and states to expand, in bytes. Zero if it was not counted.
    pub memory: u64,
    /// Why the last checkpoint was not written.
    pub unsaved: Option<String>,
}

/// The verdict within the bounds of the world and of the search.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum SearchVerdict<A> {
    /// No reachable state or step violates a property. [`expected_omissions_ppt`](SearchReport::expected_omissions_ppt) estimates the
    /// error of fingerprints.
    Holds,
    /// A property is violated. No violation has fewer steps.
    Violated {
        /// Its name.
        property: &'static str,
        /// The steps from the start to the violation.
        trace: Vec<A>,
    },
    /// The search ended early.
    Inconclusive(Stopped),
}

/// Violations of one property.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Counted {
    pub name: &'static str,
    /// Number of distinct states that violate it.
    pub violating_states: u64,
    /// Number of steps that violate it.
    pub violating_steps: u64,
}

impl<A> SearchReport<A> {
    /// Names the results of a search. `trace` returns the steps to its first violation.
    pub(crate) fn new(found: Found, names: &Names<'_>, exact: bool, trace: impl FnOnce() -> Vec<A>) -> Self {
        let (tally, counts) = (&found.tally, &found.tally.counts);
        let count = |(at, name): (usize, &&'static str)| Counted {
            name,
            violating_states: counts.states[at],
            violating_steps: counts.steps[at],
        };
        SearchReport {
            verdict: match (tally.violation, found.stopped) {
                (Some(violation), _) => SearchVerdict::Violated {
                    property: names.properties[violation.property as usize],
                    trace: trace(),
                },
                (None, Some(stopped)) => SearchVerdict::Inconclusive(stopped),
                (None, None) => SearchVerdict::Holds,
            },
            states: tally.states,
            transitions: counts.transitions,
            complete_to: tally.complete_to,
            frontier: tally.states - tally.expanded,
            digest: counts.digest,
            properties: names.properties.iter().enumerate().map(count).collect(),
            witnesses: names.witnesses.iter().copied().zip(found.witnesses).collect(),
            kinds: names.kinds.iter().copied().zip(counts.kinds.iter().copied()).collect(),
            exact,
            memory: tally.memory,
            unsaved: found.unsaved,
            levels: found.tally.levels,
        }
    }

    /// Returns the distance of the farthest state from the start.
    pub fn depth(&self) -> usize {
        self.levels.len().saturating_sub(1)
    }

    /// Returns the expected number of states that were mistaken for others with the same fingerprint, in 10^-12 states: the number of
    /// pairs divided by 2^64.
    pub fn expected_omissions_ppt(&self) -> u64 {
        if self.exact {
            return 0;
        }
        let pairs = u128::from(self.states) * u128::from(self.states.saturating_sub(1)) / 2;
        // The product fits for up to 2^37 states.
        ((pairs * 1_000_000_000_000) >> 64) as u64
    }

    /// Returns the witnesses that were never reached.
    pub fn unreached(&self) -> impl Iterator<Item = &'static str> {
        let never = self.witnesses.iter().filter(|(_, depth)| depth.is_none());
        never.map(|(name, _)| *name)
    }
}
