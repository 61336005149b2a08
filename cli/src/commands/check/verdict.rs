//! Decides the verdicts of safety and of liveness, and the exit code. A verdict holds only if nothing that it depends on is open.

use sim_diagnosis::gaps::Gaps;
use sim_formats::build::ClusterSetup;
use sim_formats::expect;
use sim_formats::scenario::schema::Scenario;
use sim_search::engine::{Counted, SearchVerdict};

use super::outcome::{Cycles, SearchOutcome};
use crate::exit::Exit;
use crate::expected::ExpectedVerdict;
use crate::process::interrupt;
use sim_diagnosis::witnesses::required_witnesses;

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
    /// Witnesses without which the result is hollow, and which the search has not reached.
    pub missing: Vec<String>,
    /// Empty unless all states were seen without a violation.
    pub gaps: Gaps,
    /// Whether all states were seen without a violation, but a witness is missing, or the main question was never exercised.
    pub is_hollow: bool,
}

impl Verdicts {
    pub fn of(scenario: &Scenario, built: &ClusterSetup, answer: &SearchOutcome) -> Self {
        let mut missing = required_witnesses(scenario, built);
        missing.retain(|name| answer.unreached.contains(&name.as_str()));
        // A cluster in which nothing can happen exercises no property.
        missing.extend((answer.report.states == 1 && missing.is_empty()).then(|| SECOND_STATE.to_owned()));
        let has_seen_all = answer.report.verdict == SearchVerdict::Holds || matches!(answer.cycles, Cycles::Found(_));
        let mut gaps = match answer.report.verdict {
            SearchVerdict::Holds => Gaps::of(scenario, built, answer.exercise),
            SearchVerdict::Violated { .. } | SearchVerdict::Inconclusive(_) => Gaps::default(),
        };
        if answer.report.verdict == SearchVerdict::Holds {
            gaps.all
                .extend(sim_diagnosis::gaps::unmodelled_bugs(scenario, scenarios::catalogued));
        }
        let is_exercised = missing.is_empty() && gaps.main_question.is_none();
        // A search lists the liveness properties last. One of them also has a check of states, under the same name.
        let first_of_liveness = answer.report.properties.len().saturating_sub(built.liveness.len());
        let of_property = |(position, counted): (usize, &Counted)| {
            let is_liveness = position >= first_of_liveness;
            let is_decided = match is_liveness {
                true => has_seen_all && is_exercised && answer.cycles == Cycles::None && !gaps.has_unjudged_states(),
                false => (has_seen_all || answer.is_safe) && is_exercised,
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
            properties: answer.report.properties.iter().enumerate().map(of_property).collect(),
            is_hollow: answer.report.verdict == SearchVerdict::Holds && !is_exercised,
            missing,
            gaps,
        }
    }

    /// Counts a violation that a short search has found beside the proof.
    pub fn add_violation(&mut self, name: Option<&str>) {
        for property in self.properties.iter_mut().filter(|it| Some(it.counted.name) == name) {
            property.verdict = Verdict::Violated;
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

    pub fn exit(&self, answer: &SearchOutcome, expected: &ExpectedVerdict) -> Exit {
        match (&answer.report.verdict, self.overall()) {
            (_, None) => Exit::Inconclusive,
            (SearchVerdict::Violated { property, .. }, _) => expected.judge(expect::Verdict::Violated(property)),
            (_, Some(Verdict::Violated)) => {
                let violated = self.properties.iter().filter(|it| it.verdict == Verdict::Violated);
                Exit::worst(violated.map(|it| expected.judge(expect::Verdict::Violated(it.counted.name))))
            }
            (_, Some(Verdict::Holds)) => expected.judge(expect::Verdict::Holds),
            _ if interrupt::is_requested() => Exit::Interrupted,
            // No run of a hollow search has the violation that was expected.
            _ if self.is_hollow && answer.cycles != Cycles::Undecided => match expected.judge(expect::Verdict::Holds) {
                Exit::Expected => Exit::Inconclusive,
                exit => exit,
            },
            _ => Exit::Inconclusive,
        }
    }
}
