//! Judges a lost record that the selected properties allow: Kafka accepts the loss only if one of its excuses applies.

use checker::losses::Premise;
use checker::properties::{no_acked_loss, no_committed_loss};
use models::Kafka;
use models::config::TimeModel;
use sim_core::trace::Decision;
use sim_core::{Registered, register};
use sim_diagnosis::case::{Case, checking};
use sim_diagnosis::known::{Known, identify};
use sim_formats::build::{build, left_out};
use sim_formats::scenario::schema::Scenario;

use super::counterexample::{save, shortened};
use super::outcome::Counterexample;
use crate::commands::Call;
use crate::exit::CallError;

/// A run that loses an acknowledged record, and violates no selected property.
pub struct UncheckedLoss {
    pub found: Counterexample,
    /// `None` if Kafka promises to keep the record.
    pub premise: Option<Premise>,
    /// The known defect behind a loss without a premise.
    pub known: Option<&'static Known>,
}

/// Returns the properties of lost records that a scenario does not select, the stricter one last. A search tolerates their violations.
pub fn unselected(scenario: &Scenario) -> Vec<Registered<Kafka>> {
    let is_unselected = |name: &str| left_out(scenario, TimeModel::Free).any(|left| left.name == name);
    if !is_unselected(no_acked_loss::ABOUT.name) {
        return Vec::new();
    }
    let both = [
        register::<Kafka, no_committed_loss::NoCommittedLoss>(),
        register::<Kafka, no_acked_loss::NoAckedLoss>(),
    ];
    both.into_iter()
        .filter(|property| is_unselected(property.name))
        .collect()
}

impl UncheckedLoss {
    /// Shortens and saves a trace that violates one of the [`unselected`] properties.
    pub fn save(
        call: &mut Call<'_>,
        scenario: &Scenario,
        (property, trace): (&str, &[Decision<Kafka>]),
        name: &str,
    ) -> Result<Self, CallError> {
        let scenario = checking(scenario, &[property]);
        let built = build(&scenario, Some(TimeModel::Free)).expect("the same cluster was built with other properties");
        let found = shortened(call, &built, trace);
        let case = Case { scenario, found };
        let premise = case.premise();
        let kind = if premise.is_some() { "accepted-loss" } else { "loss" };
        Ok(Self {
            premise,
            known: premise.is_none().then(|| identify(&case)).flatten(),
            found: save(call, &case.scenario, case.found, &format!("{name}-{kind}"))?,
        })
    }
}
