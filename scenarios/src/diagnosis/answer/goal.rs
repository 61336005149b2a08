//! The exit code of a search for which a user cannot state an expectation, such as that of a specification.

use sim_search::System;
use sim_search::engine::SearchVerdict;

use super::Exit;

/// What such a search is for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SearchGoal {
    /// It passes if it has seen all states without a violation, as `sim check` does.
    Proof,
    /// It passes if it has done its work without a violation or a difference, as `sim explore` does.
    NoFinding,
    /// It passes as soon as it has a violation.
    Counterexample,
}

/// How a search has ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SearchEnd {
    Finding,
    Complete,
    /// It has found nothing, and has left a part of its work undone.
    Incomplete,
}

impl SearchGoal {
    pub fn exit(self, ending: SearchEnd, is_interrupted: bool) -> Exit {
        let exit = match (self, ending) {
            (Self::Counterexample, SearchEnd::Finding) => Exit::Expected,
            (Self::Counterexample, SearchEnd::Complete) | (_, SearchEnd::Incomplete) => Exit::Inconclusive,
            (Self::Proof | Self::NoFinding, SearchEnd::Finding) => Exit::Unexpected,
            (Self::Proof | Self::NoFinding, SearchEnd::Complete) => Exit::Expected,
        };
        // A proof or a counterexample stands, whenever the interruption came.
        let is_decided = self != Self::NoFinding && exit != Exit::Inconclusive;
        exit.unless_interrupted(is_interrupted && !is_decided)
    }
}

impl SearchEnd {
    /// Returns the ending of a search without a finding.
    pub fn complete_if(is_complete: bool) -> Self {
        if is_complete { Self::Complete } else { Self::Incomplete }
    }

    /// A finding stands, however much was left undone.
    #[must_use]
    pub fn unless_found(self, has_finding: bool) -> Self {
        if has_finding { Self::Finding } else { self }
    }
}

impl<A> From<&SearchVerdict<A>> for SearchEnd {
    fn from(verdict: &SearchVerdict<A>) -> Self {
        match verdict {
            SearchVerdict::Holds => Self::Complete,
            SearchVerdict::Violated { .. } => Self::Finding,
            SearchVerdict::Inconclusive(_) => Self::Incomplete,
        }
    }
}

impl<S: System> From<&sim_search::search::Verdict<S>> for SearchEnd {
    fn from(verdict: &sim_search::search::Verdict<S>) -> Self {
        match verdict {
            sim_search::search::Verdict::Holds => Self::Complete,
            sim_search::search::Verdict::Violated { .. } => Self::Finding,
            sim_search::search::Verdict::Inconclusive(_) => Self::Incomplete,
        }
    }
}
