//! Decides the verdicts of safety and of liveness, and the exit code. A verdict holds only if nothing that it depends on is open.

use checker::properties::{self, applies::Need};
use models::config::TimeModel;
use sim_formats::build::{ClusterSetup, meets_need};
use sim_formats::expect;
use sim_formats::scenario::schema::Scenario;
use sim_search::engine::{Counted, SearchVerdict};

use super::outcome::{Cycles, SearchOutcome};
use crate::exit::Exit;
use crate::expected::ExpectedVerdict;
use crate::interrupt;

/// The witness of an acknowledgement under `acks=all`.
pub const RECORD_ACKED: &str = "record-acked";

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
pub struct Verdicts {
    pub properties: Vec<PropertyVerdict>,
    /// Witnesses without which the result is hollow, and which the search has not reached.
    pub missing: Vec<String>,
    /// Whether all states were seen without a violation, but a witness is missing.
    pub is_hollow: bool,
}

impl Verdicts {
    pub fn of(scenario: &Scenario, built: &ClusterSetup, answer: &SearchOutcome) -> Self {
        let mut missing = built.witnesses.clone();
        if needs_an_acknowledgement(scenario, answer) && !missing.iter().any(|name| name == RECORD_ACKED) {
            missing.push(RECORD_ACKED.to_owned());
        }
        missing.retain(|name| answer.unreached.contains(&name.as_str()));
        let has_seen_all = answer.report.verdict == SearchVerdict::Holds || matches!(answer.cycles, Cycles::Found(_));
        let of_property = |counted: &Counted| {
            let is_liveness = built.liveness.iter().any(|property| property.name == counted.name);
            let is_decided = has_seen_all && missing.is_empty() && (!is_liveness || answer.cycles == Cycles::None);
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
            properties: answer.report.properties.iter().map(of_property).collect(),
            is_hollow: answer.report.verdict == SearchVerdict::Holds && !missing.is_empty(),
            missing,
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

/// Whether a producer waits for `acks=all`, and a checked property is about records.
fn needs_an_acknowledgement(scenario: &Scenario, answer: &SearchOutcome) -> bool {
    let entries = answer
        .report
        .properties
        .iter()
        .filter_map(|counted| properties::find(counted.name));
    let mut needs = entries.flat_map(|entry| entry.needs);
    let is_about_records = |need: &Need| {
        matches!(
            need,
            Need::Writes | Need::Answers | Need::AcksAll | Need::Idempotent | Need::Order | Need::Numbering
        )
    };
    meets_need(scenario, TimeModel::Free, Need::AcksAll) && needs.any(is_about_records)
}
