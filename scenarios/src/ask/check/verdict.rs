//! Decides the verdicts of safety and of liveness. A verdict holds only if nothing that it depends on is open.

use sim_formats::build::ClusterSetup;
use sim_formats::scenario::schema::Scenario;
use sim_search::engine::{Counted, SearchVerdict};

use super::{Cycles, SearchOutcome};
use crate::diagnosis::gaps::{Gaps, unmodelled_bugs};
use crate::diagnosis::witnesses::required_witnesses;

/// Stands among the missing witnesses if a scenario has only its first state.
const SECOND_STATE: &str = "a second state";

/// The verdict of some properties.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Verdict {
    Holds,
    Inconclusive,
    Violated,
}

impl Verdict {
    pub fn word(self) -> &'static str {
        match self {
            Verdict::Holds => "holds",
            Verdict::Inconclusive => "inconclusive",
            Verdict::Violated => "violated",
        }
    }
}

/// The verdict of one property.
pub struct PropertyVerdict {
    pub counted: Counted,
    pub is_liveness: bool,
    pub verdict: Verdict,
}

/// The verdicts of a search.
#[derive(Default)]
pub struct Verdicts {
    pub properties: Vec<PropertyVerdict>,
    /// Witnesses without which the result is vacuous, and which the search has not reached.
    pub missing: Vec<String>,
    /// Empty unless all states were seen without a violation.
    pub gaps: Gaps,
    /// Whether all states were seen without a violation, but a witness is missing, or the main question was never exercised.
    pub is_vacuous: bool,
}

impl Verdicts {
    pub(super) fn of(scenario: &Scenario, built: &ClusterSetup, outcome: &SearchOutcome) -> Self {
        let mut missing = required_witnesses(scenario, built);
        missing.retain(|name| outcome.unreached.contains(&name.as_str()));
        // A cluster in which nothing can happen exercises no property.
        missing.extend((outcome.report.states == 1 && missing.is_empty()).then(|| SECOND_STATE.to_owned()));
        let has_seen_all = outcome.report.verdict == SearchVerdict::Holds || matches!(outcome.cycles, Cycles::Found(_));
        let mut gaps = match outcome.report.verdict {
            SearchVerdict::Holds => Gaps::of(scenario, built, outcome.exercise),
            SearchVerdict::Violated { .. } | SearchVerdict::Inconclusive(_) => Gaps::default(),
        };
        if outcome.report.verdict == SearchVerdict::Holds {
            gaps.all.extend(unmodelled_bugs(scenario));
        }
        let is_exercised = missing.is_empty() && gaps.main_question.is_none();
        // A search lists the liveness properties last. One of them also has a check of states, under the same name.
        let first_of_liveness = outcome.report.properties.len().saturating_sub(built.liveness.len());
        let of_property = |(position, counted): (usize, &Counted)| {
            let is_liveness = position >= first_of_liveness;
            let is_decided = if is_liveness {
                has_seen_all && is_exercised && outcome.cycles == Cycles::None && !gaps.has_unjudged_states()
            } else {
                (has_seen_all || outcome.is_safe) && is_exercised
            };
            let verdict = match counted.violating_states + counted.violating_steps {
                0 if is_decided => Verdict::Holds,
                0 => Verdict::Inconclusive,
                _ => Verdict::Violated,
            };
            PropertyVerdict {
                counted: *counted,
                is_liveness,
                verdict,
            }
        };
        Self {
            properties: outcome.report.properties.iter().enumerate().map(of_property).collect(),
            is_vacuous: outcome.report.verdict == SearchVerdict::Holds && !is_exercised,
            missing,
            gaps,
        }
    }

    /// Counts a violation that a short search has found beside the proof.
    pub(super) fn add_violation(&mut self, name: &str) {
        for property in self.properties.iter_mut().filter(|it| it.counted.name == name) {
            property.verdict = Verdict::Violated;
            property.counted.violating_states = 1;
        }
    }

    /// Takes back each verdict that holds, because the search has covered only a part of the question.
    pub(super) fn leave_open(&mut self) {
        for property in &mut self.properties {
            property.verdict = property.verdict.max(Verdict::Inconclusive);
        }
    }

    /// Returns the verdict of all properties. `None` if none was checked.
    pub fn overall(&self) -> Option<Verdict> {
        self.safety().max(self.liveness())
    }

    pub fn safety(&self) -> Option<Verdict> {
        self.of_kind(false).map(|property| property.verdict).max()
    }

    pub fn liveness(&self) -> Option<Verdict> {
        self.of_kind(true).map(|property| property.verdict).max()
    }

    pub fn of_kind(&self, is_liveness: bool) -> impl Iterator<Item = &PropertyVerdict> {
        self.properties
            .iter()
            .filter(move |property| property.is_liveness == is_liveness)
    }
}
