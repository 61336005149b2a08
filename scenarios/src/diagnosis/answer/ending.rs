//! How a search has ended, for the commands that have no [`Answer`](super::Answer), such as the search of a specification.

use sim_search::System;
use sim_search::engine::SearchVerdict;

use super::{Exit, Verdict};

/// How a search has ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SearchEnd {
    Finding,
    Complete,
    /// It has found nothing, and has left a part of its work undone.
    Incomplete,
}

impl SearchEnd {
    /// Returns the exit code of its verdict. A proof or a counterexample stands, whenever the interruption came.
    pub fn exit(self, is_interrupted: bool) -> Exit {
        let exit = Verdict::of_proof(self).exit();
        exit.unless_interrupted(is_interrupted && self == Self::Incomplete)
    }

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

impl Verdict {
    /// Returns the verdict of a search of all states.
    pub fn of_proof(ending: SearchEnd) -> Self {
        match ending {
            SearchEnd::Finding => Self::Violated,
            SearchEnd::Complete => Self::Holds,
            SearchEnd::Incomplete => Self::Inconclusive,
        }
    }

    /// Returns the verdict about real clients that have written or read so many records.
    pub fn of_clients(ending: SearchEnd, records: usize) -> Self {
        match ending {
            SearchEnd::Finding => Self::Failed,
            SearchEnd::Complete if records == 0 => Self::NotJudged,
            SearchEnd::Complete => Self::Passed,
            SearchEnd::Incomplete => Self::Inconclusive,
        }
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
