//! The result of a search of a system, and its conversion to reports.

use super::super::report::SearchReport;
use super::super::tally::Stopped;
use super::super::tally::{Found, Names, Tally};
use super::notes::{Notes, Place};
use crate::search::{Extent, Judged, Reached, Report, Search, Trace, Traces, Unfinished, Verdict, Why};
use crate::system::{Step, Steps, System};

/// The result of a search of a system.
pub struct Searched<S: System> {
    pub(super) found: Found,
    pub(super) notes: Notes,
    /// By property: a run to its first violation.
    pub(super) runs: Vec<Option<Trace<S>>>,
    pub(super) traces: Traces,
}

impl<S: System> Searched<S> {
    /// Ends a search. `path` returns the initial state from which a state was found, as an index of [`System::initial`], and the steps from
    /// there.
    pub(super) fn new(
        (system, search): (&S, &Search),
        (mut tally, notes): (Tally, Notes),
        stopped: Option<Stopped>,
        path: impl Fn(&Tally, u64) -> (usize, Vec<u32>),
    ) -> Self {
        let path = |place: &Option<Place>| {
            let (initial, mut steps) = path(&tally, place.as_ref()?.source);
            steps.extend(place.as_ref()?.step);
            Some((initial, steps))
        };
        let violations = notes.properties.iter().zip(&notes.violations);
        let runs = violations.map(|(name, place)| path(place).map(|path| run(system, name, &path)));
        let runs = runs.collect();
        let witnesses = notes.reached.iter().map(|place| Some(path(place)?.1.len())).collect();
        tally.counts.kinds.clone_from(&notes.kinds.steps);
        let found = Found {
            tally,
            stopped,
            witnesses,
            unsaved: None,
        };
        Searched {
            found,
            notes,
            runs,
            traces: search.traces(),
        }
    }

    /// Returns the property that was violated first, and the run to its violation.
    fn violation(&self) -> Option<(&'static str, Trace<S>)> {
        let property = self.found.tally.violation?.property as usize;
        Some((self.notes.properties[property], self.runs[property].clone()?))
    }

    /// Returns the report with a run for each violated property.
    pub(crate) fn report(self) -> Report<S> {
        let (tally, notes) = (&self.found.tally, &self.notes);
        let extent = self.extent();
        let verdict = match (self.violation(), extent) {
            (Some((property, trace)), _) => Verdict::Violated { property, trace },
            (None, Extent::Partial(unfinished)) => Verdict::Inconclusive(unfinished),
            (None, Extent::Whole | Extent::ToViolation) => Verdict::Holds,
        };
        let judged = |(at, first)| Judged {
            name: notes.properties[at],
            violating_states: tally.counts.states[at],
            violating_steps: tally.counts.steps[at],
            first,
        };
        let witnesses = notes.witnesses.iter().zip(self.found.witnesses);
        Report {
            verdict,
            extent,
            states: tally.states as usize,
            transitions: tally.counts.transitions,
            levels: tally.levels.clone(),
            digest: tally.counts.digest,
            properties: self.runs.into_iter().enumerate().map(judged).collect(),
            witnesses: witnesses.map(|(name, depth)| Reached { name, depth }).collect(),
            kinds: notes.kinds.listed().collect(),
            traces: self.traces,
        }
    }

    /// Returns the report that worlds of slots have, too. `actions` returns the steps of a trace.
    pub fn summary<A>(self, actions: impl Fn(&Trace<S>) -> Vec<A>) -> SearchReport<A> {
        let steps = self.violation().map(|(_, trace)| actions(&trace));
        let names = Names {
            properties: &self.notes.properties,
            witnesses: &self.notes.witnesses,
            kinds: &self.notes.kinds.names,
        };
        SearchReport::new(self.found, &names, true, || steps.unwrap_or_default())
    }

    fn extent(&self) -> Extent {
        let tally = &self.found.tally;
        let why = match self.found.stopped {
            None if tally.is_over() => return Extent::ToViolation,
            None => return Extent::Whole,
            Some(Stopped::MaxStates | Stopped::MaxMemory) => Why::MaxStates,
            Some(Stopped::MaxDepth) => Why::MaxDepth,
            Some(Stopped::Interrupted) => Why::Interrupted,
        };
        Extent::Partial(Unfinished {
            why,
            frontier: (tally.states - tally.expanded) as usize,
            complete_to: tally.complete_to,
        })
    }
}

/// Returns the run along a path to a violation. The path counts the steps of representatives, but the run has the states themselves.
fn run<S: System>(system: &S, property: &str, (initial, path): &(usize, Vec<u32>)) -> Trace<S> {
    let mut trace = Trace::<S>::starting_in(system.initial().swap_remove(*initial));
    let mut stored = system.representative(trace.last().clone());
    let mut steps = Steps::default();
    for (taken, number) in (1_usize..).zip(path) {
        let step = steps.of(system, &stored).swap_remove(*number as usize);
        let is_violation = taken == path.len() && step.found.violates(property);
        stored = system.representative(step.state);
        let is_same = |step: &Step<S>| {
            if is_violation {
                step.found.violates(property)
            } else {
                system.representative(step.state.clone()) == stored
            }
        };
        let same = steps.of(system, trace.last()).drain(..).find(is_same);
        let Step { action, state, .. } = same.expect("a state has the steps of its representative");
        trace.push(action, state);
    }
    trace
}
