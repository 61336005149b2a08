//! Decides the verdicts of safety and of liveness. A verdict holds only if nothing that it depends on is open.

use sim_core::words::{counted, grouped};
use sim_diagnosis::answer::{Doubt, Extent};
use sim_diagnosis::gaps::{Gaps, unmodelled_bugs};
use sim_diagnosis::search::Coverage;
use sim_diagnosis::witnesses::{RECORD_ACKED, required_witnesses};
use sim_formats::build::ClusterSetup;
use sim_formats::scenario::schema::Scenario;
use sim_search::engine::{Counted, SearchVerdict, Stopped};

use super::{Checked, Cycles, SearchOutcome};
use crate::ask::Search;
use crate::ask::host::Stop;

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
            gaps.all.extend(unmodelled_bugs(scenario, crate::catalogued));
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

impl Checked {
    /// Returns how far the search has looked for violations that are neither allowed nor known.
    pub(super) fn extent(&self, search: &Search<'_>) -> Extent {
        if self.counterexample().is_none() {
            let Some(why) = self.why_inconclusive(search) else {
                return Extent::AllStates(self.outcome.states());
            };
            let is_complete = self.verdicts.overall().is_some() && self.outcome.cycles != Cycles::Undecided;
            let doubt = if is_complete && self.verdicts.is_vacuous {
                Doubt::VacuousProof
            } else {
                Doubt::Incomplete
            };
            return Extent::Inconclusive(doubt, why);
        }
        match self.past_known.coverage {
            Some(Coverage::AllStates(states)) => Extent::AllStates(states),
            // Exit code 0 of `check` stands for a proof.
            Some(Coverage::Events(events)) if search.question.expected.threshold.is_some() => {
                let events = counted(events, "random event");
                Extent::Inconclusive(
                    Doubt::Incomplete,
                    format!("none found in {events}, but not all states were searched"),
                )
            }
            Some(Coverage::Events(events)) => Extent::Sample(counted(events, "event")),
            None => Extent::FirstViolation,
        }
    }

    /// Returns why a search without a violation has no verdict.
    fn why_inconclusive(&self, search: &Search<'_>) -> Option<String> {
        let (outcome, verdicts) = (&self.outcome, &self.verdicts);
        let is_interrupted = search.host.stop() == Some(Stop::Interrupt);
        let has_time_limit = search.question.has_deadline && !is_interrupted;
        Some(match &outcome.report.verdict {
            _ if verdicts.overall().is_none() => "NOT APPLICABLE: no property was checked".to_owned(),
            SearchVerdict::Inconclusive(stopped) => {
                let limit = match stopped {
                    Stopped::MaxStates => " (--max-states)",
                    Stopped::MaxDepth => " (--max-depth)",
                    Stopped::MaxMemory => " (--max-mem)",
                    Stopped::Interrupted if has_time_limit => " (--budget)",
                    Stopped::Interrupted => "",
                };
                format!("stopped at {} states{limit}", grouped(outcome.states()))
            }
            SearchVerdict::Holds if verdicts.missing.iter().any(|name| name == RECORD_ACKED) => {
                "no record is ever acknowledged with acks=all, so none can be lost".to_owned()
            }
            SearchVerdict::Holds if verdicts.missing.is_empty() && verdicts.is_vacuous => {
                verdicts.gaps.main_question.clone().unwrap_or_default()
            }
            SearchVerdict::Holds if verdicts.is_vacuous => format!(
                "no run reaches {}, which the result depends on",
                verdicts.missing.join(", ")
            ),
            SearchVerdict::Holds if verdicts.liveness() == Some(Verdict::Inconclusive) => {
                let safety = verdicts.safety().map_or("", |_| "safety holds, but ");
                let why = match outcome.cycles {
                    Cycles::Undecided if is_interrupted => "fair cycles are undecided (interrupted)",
                    Cycles::Undecided if has_time_limit => "fair cycles are undecided (--budget or --max-mem)",
                    Cycles::Undecided => "fair cycles are undecided (too many states for --max-mem)",
                    Cycles::NotSearched | Cycles::None | Cycles::Found(_) => "liveness was not judged in all states",
                };
                format!("{safety}{why}")
            }
            SearchVerdict::Holds | SearchVerdict::Violated { .. } => return None,
        })
    }
}
