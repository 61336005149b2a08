//! Judges a lost record that the selected properties allow: Kafka accepts the loss only if one of its excuses applies.

use checker::losses::Premise;
use checker::properties::{no_acked_loss, no_committed_loss};
use models::Kafka;
use models::config::TimeModel;
use sim_core::trace::Decision;
use sim_core::{Registered, register};
use sim_formats::build::{build, left_out};
use sim_formats::scenario::schema::Scenario;

use crate::ask::Question;
use crate::diagnosis::attribution::identify;
use crate::diagnosis::case::{Case, checking, shortened};
use crate::diagnosis::known::Known;

/// A run that loses an acknowledged record, and violates no selected property.
pub struct UncheckedLoss {
    pub case: Case,
    /// `None` if Kafka promises to keep the record.
    pub premise: Option<Premise>,
    /// The known defect behind a loss without a premise.
    pub known: Option<&'static Known>,
}

/// Returns the properties of lost records that a scenario does not select, the stricter one last. A search tolerates their violations.
pub(super) fn unselected(scenario: &Scenario) -> Vec<Registered<Kafka>> {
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
    /// Shortens a trace that violates one of the [`unselected`] properties.
    pub(super) fn of(question: &Question, property: &str, trace: &[Decision<Kafka>]) -> Self {
        let scenario = checking(&question.scenario, &[property]);
        let built = build(&scenario, Some(TimeModel::Free)).expect("the same cluster was built with other properties");
        let found = shortened(&built, trace, question.tries_max);
        let case = Case { scenario, found };
        let premise = case.premise();
        let known = if premise.is_none() { identify(&case) } else { None };
        Self { case, premise, known }
    }
}
