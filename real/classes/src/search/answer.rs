//! Makes an answer of the findings of a search.

use checker::properties::Harm;
use scenarios::diagnosis::answer::{self, Answer, Doubt, Expected, Extent, Origin};
use scenarios::diagnosis::case::property_names;
use scenarios::diagnosis::gaps::never_happening;
use scenarios::diagnosis::witnesses::required_witnesses;
use sim_core::words::counted;
use sim_formats::scenario::schema::{Faults, Scenario};

use super::plan::Outcome;
use crate::Error;
use crate::action::Cost;
use crate::finding::Finding;
use crate::setup::Setup;

/// A search that has ended.
pub struct Searched<'s> {
    /// The scenario without the properties that the search has added to the setup.
    pub scenario: &'s Scenario,
    pub setup: &'s Setup,
    pub outcome: &'s Outcome,
    /// Each finding with the file of its steps, the unexplained ones first.
    pub findings: Vec<(&'s Finding, Option<String>)>,
}

impl Searched<'_> {
    pub fn answer(&self, expected: &Expected) -> Answer {
        let outcome = self.outcome;
        let without_exceptions = self
            .findings
            .iter()
            .filter(|(finding, _)| finding.exception().is_none());
        let violations = Vec::from_iter(without_exceptions.map(|(finding, _)| finding.violation.property.to_owned()));
        let is_decided = !violations.is_empty() || expected.depends_on_cause() && outcome.has_ended_early;
        let runs = counted(outcome.runs, "run");
        let extent = match (self.doubt(expected), outcome.drawn_clusters) {
            (Some(why), _) if !is_decided => Extent::Inconclusive(Doubt::Incomplete, why),
            _ if outcome.has_ended_early => Extent::FirstViolation,
            (_, 0) => Extent::Sample(runs),
            (_, drawn) => Extent::Sample(format!("{runs} of {} clusters", drawn + 1)),
        };
        // What nothing explains comes first, however small its harm is.
        let ranked = |is_unexplained: bool| {
            let findings = self
                .findings
                .iter()
                .filter(|(finding, _)| finding.is_unexplained() == is_unexplained);
            let outcomes = findings.map(|(finding, file)| answer::Outcome {
                trace: file.clone(),
                ..finding.outcome()
            });
            Answer::new(self.scenario, outcomes.collect(), Extent::FirstViolation).outcomes
        };
        // The other properties exempt the losses that Kafka allows, so they do not rule a loss out.
        let watches_losses = property_names(self.setup.built()).contains(&"no-acked-loss");
        Answer {
            origin: Origin::Classes {
                has_unexplained: self.findings.iter().any(|(finding, _)| finding.is_unexplained()),
                has_failed: outcome.failure.is_some(),
            },
            outcomes: [ranked(true), ranked(false)].concat(),
            watched: Vec::from_iter(watches_losses.then_some(Harm::Lost)),
            violated: violations.first().cloned(),
            expected: expected.clone(),
            violations,
            is_interrupted: outcome.failure == Some(Error::Stopped),
            ..Answer::new(self.scenario, Vec::new(), extent)
        }
    }

    /// Returns why the absence of a violation would say nothing.
    fn doubt(&self, expected: &Expected) -> Option<String> {
        let built = self.setup.built();
        let mut missing = required_witnesses(self.setup.scenario(), built);
        missing.retain(|name| !self.outcome.reached.has(name));
        let has_budget = self.scenario.faults != Faults::default();
        let allowed = self.scenario.faults.listed().map(|(fault, _)| fault);
        let unused = never_happening(allowed.filter(|fault| !self.outcome.spent.contains(&Cost::Fault(*fault))));
        match self.findings.iter().find_map(|(finding, _)| finding.exception()) {
            _ if self.outcome.failure.is_some() => self.outcome.breakdown(),
            _ if built.checks_nothing() => Some("no property applies to this scenario".to_owned()),
            _ if !missing.is_empty() => Some(format!("no run reaches {}", missing.join(", "))),
            _ if has_budget && self.outcome.spent.is_empty() => Some("no fault of the budget ever happens".to_owned()),
            Some(kind) if !expected.depends_on_cause() => Some(format!("real Kafka classes have thrown {kind}")),
            Some(_) | None => unused,
        }
    }
}

impl Outcome {
    /// Describes the failure that has ended the search.
    pub fn breakdown(&self) -> Option<String> {
        let error = self.failure.as_ref()?;
        Some(format!(
            "the search has ended after {}: {error}",
            counted(self.runs, "run")
        ))
    }
}
