//! What a search looks for, and what it has found.

use models::Kafka;
use sim_core::trace::Decision;

use crate::clients::AddedClients;
use crate::pattern::Clause;
use crate::windows::group_from;

/// What a search looks for.
#[derive(Clone)]
pub(crate) struct Question<'q> {
    pub(crate) clauses: &'q [Clause],
    /// The indexes of the clauses that a run has to fulfil. The others only hold their records and processes back.
    pub(crate) wanted: Vec<usize>,
    pub(crate) end: End,
    pub(crate) leeway: Leeway,
    pub(crate) clients: &'q AddedClients,
}

/// How a run has to end.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum End {
    /// With its last clause.
    Open,
    /// The clauses from this index on hold for ever.
    Met(usize),
    /// One of the clauses from this index on stays unmet for ever.
    Unmet(usize),
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Leeway {
    #[default]
    Strict,
    /// A dead process may start although no line names it. Only a search for a harm tries this.
    Lenient,
}

/// Which step stands for a clause if several fit.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Matching {
    /// The first one, wherever that is as good as a later one.
    #[default]
    Earliest,
    /// Any, because a set of states cannot test a condition after each step. An implied fault then happens at most once.
    Any,
}

impl Question<'_> {
    /// Returns the progress of a whole run.
    pub(crate) fn len(&self) -> usize {
        self.judged().or(self.wanted.last().copied()).map_or(0, |last| last + 1)
    }

    pub(crate) fn with(&self, leeway: Leeway) -> Self {
        Self { leeway, ..self.clone() }
    }

    /// Returns the question about the clauses before this index.
    pub(crate) fn before(&self, index: usize) -> Self {
        let mut shorter = self.clone();
        if index < self.len() {
            shorter.wanted.retain(|at| *at < index);
            shorter.end = End::Open;
        }
        shorter
    }

    /// Returns the first clause that is judged at the end of a run.
    pub(super) fn judged(&self) -> Option<usize> {
        match self.end {
            End::Open => None,
            End::Met(first) | End::Unmet(first) => Some(first),
        }
    }

    /// Returns the end of the clauses that have to hold in the same state as this one.
    pub(crate) fn end_of_group(&self, at: usize) -> usize {
        match self.wanted.last() {
            Some(last) if self.judged() == Some(at) => last + 1,
            _ => at + group_from(self.clauses, at).len(),
        }
    }

    /// Returns the first wanted clause from an index on.
    pub(super) fn wanted_from(&self, index: usize) -> usize {
        let position = self.wanted.partition_point(|at| *at < index);
        self.wanted.get(position).copied().unwrap_or(self.len())
    }
}

/// The result of a search.
#[derive(Clone, Default)]
pub(crate) struct Searched {
    /// A run that has fulfilled as many clauses as any.
    pub(crate) decisions: Vec<Decision<Kafka>>,
    /// The index of the first clause that it has not fulfilled.
    pub(crate) reached: usize,
    pub(crate) matching: Matching,
    pub(crate) leeway: Leeway,
    /// The number of all states, if none of them comes further.
    pub(crate) all_states: Option<u128>,
    /// The number of delays with which no run comes further.
    pub(crate) delays: Option<usize>,
    /// The number of steps that the search of single states has tried.
    pub(crate) steps: u64,
}
