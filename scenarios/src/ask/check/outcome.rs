//! The result of a search of `sim check`, in the same form for both engines.

use checker::explore::Found;
use models::Kafka;
use models::state::slots::Slot;
use models::terms::faults::Fault;
use sim_core::trace::Decision;
use sim_search::engine::{Counted, SearchReport, SearchVerdict};
use sim_search::search::Traces;

use crate::ask::search::Search;
use crate::diagnosis::case::shortened;
use crate::diagnosis::gaps::Exercise;

/// The result of a search.
pub struct SearchOutcome {
    /// Its verdict covers states, steps and quiescent states, and a violation in a cycle.
    pub report: SearchReport<Decision<Kafka>>,
    /// `None` if the explicit engine has given the verdict.
    pub symbolic: Option<SymbolicExtent>,
    /// Whether the trace of a violation is the shortest.
    pub traces: Traces,
    /// Whether that trace has steps that the violation does not need.
    pub needs_shortening: bool,
    /// The active reductions.
    pub reductions: Vec<&'static str>,
    /// Why a selected reduction is off or limited.
    pub reductions_note: Option<String>,
    pub cycles: Cycles,
    pub accepted_loss: AcceptedLoss,
    /// The further properties that the search has covered in all states, each with a run that violates it, if there is one.
    pub tolerated: Vec<(&'static str, Option<Vec<Decision<Kafka>>>)>,
    /// The witnesses that were never reached.
    pub unreached: Vec<&'static str>,
    pub exercise: Exercise,
    /// Whether safety holds in all states, although a liveness property has ended the search early.
    pub is_safe: bool,
    /// Number of values of each slot, the largest first.
    pub values: Vec<(Slot, usize)>,
    pub max_states: Option<u64>,
}

/// The extent of a symbolic search.
pub struct SymbolicExtent {
    pub states: u128,
    pub nodes: u64,
    /// The states of the breadth-first search beside it.
    pub breadth_first_states: u64,
    /// The largest fault budgets within which no state or step violates a property.
    pub decided_faults: Vec<Vec<(Fault, u8)>>,
}

/// The result of the search for fair cycles in which a liveness property fails.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Cycles {
    /// There is no liveness property, or the search of the states has not ended without a violation.
    NotSearched,
    /// The graph of all states and steps does not fit into memory, or its search was interrupted.
    Undecided,
    /// There is no such cycle.
    None,
    /// The last steps of the trace are such a cycle. It has this many.
    Found(usize),
}

/// Whether an acknowledged record can be lost without a violation of a selected property.
pub enum AcceptedLoss {
    /// No producer gets acknowledgements, or the verdict covers such a loss.
    NotInQuestion,
    /// The search has not looked for it, or has not finished.
    Undecided,
    /// No run loses an acknowledged record.
    None,
    /// A run that loses one, with the property that it violates.
    Found(&'static str, Vec<Decision<Kafka>>),
}

impl SearchOutcome {
    pub(crate) fn states(&self) -> u128 {
        self.symbolic
            .as_ref()
            .map_or(self.report.states.into(), |symbolic| symbolic.states)
    }

    /// Makes a fair cycle the verdict. The last `length` steps of the trace repeat for ever.
    pub(super) fn set_cycle(&mut self, property: &'static str, trace: Vec<Decision<Kafka>>, length: usize) {
        (self.cycles, self.traces) = (Cycles::Found(length), Traces::AsFound);
        let mut properties = self.report.properties.iter_mut();
        // A property of states and of liveness has two entries, and the last one is that of liveness.
        if let Some(counted) = properties.rfind(|counted| counted.name == property) {
            counted.violating_states = length.max(1) as u64;
        }
        self.report.verdict = SearchVerdict::Violated { property, trace };
    }

    /// Returns the violation of the verdict, whose trace then has only the steps that it needs.
    pub(super) fn shorten(&mut self, search: &Search<'_>) -> Option<Found> {
        let SearchVerdict::Violated { property, trace } = &mut self.report.verdict else {
            return None;
        };
        if !self.needs_shortening || matches!(self.cycles, Cycles::Found(_)) {
            let found = search
                .built
                .violation_of(trace)
                .expect("a search replays its own trace to the violation");
            trace.clone_from(&found.decisions);
            return Some(found);
        }
        let found = shortened(search.built, trace, search.question.tries_max);
        trace.clone_from(&found.decisions);
        // The trace of a symbolic search can pass the violation of another property, and then ends there.
        if self.symbolic.is_some() {
            *property = found.violation.property;
        }
        Some(found)
    }

    /// Counts a violation of a property that the search itself has not counted.
    pub(super) fn count_violation(&mut self, property: &str) {
        let mut entries = self
            .report
            .properties
            .iter_mut()
            .filter(|counted| counted.name == property);
        let is_counted = |counted: &Counted| counted.violating_states + counted.violating_steps > 0;
        // A property of states and of liveness has two entries.
        if let Some(first) = entries.next().filter(|first| !is_counted(first))
            && !entries.any(|other| is_counted(other))
        {
            first.violating_states = 1;
        }
    }

    /// Creates the outcome of the explicit engine without reductions.
    pub(super) fn new(
        report: SearchReport<Decision<Kafka>>,
        values: Vec<(Slot, usize)>,
        max_states: Option<u64>,
    ) -> Self {
        Self {
            unreached: report.unreached().collect(),
            exercise: Exercise::default(),
            is_safe: false,
            report,
            symbolic: None,
            traces: Traces::Shortest,
            needs_shortening: false,
            reductions: Vec::new(),
            reductions_note: None,
            cycles: Cycles::NotSearched,
            accepted_loss: AcceptedLoss::Undecided,
            tolerated: Vec::new(),
            values,
            max_states,
        }
    }
}
