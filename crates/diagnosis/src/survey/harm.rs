//! Searches on from a broken invariant to its harm, and from a harm to a run with fewer faults.

use models::config::TimeModel;
use models::terms::Fault;
use sim_explorer::{Options, explore_with};
use sim_formats::build::build;
use sim_formats::scenario::schema::Scenario;

use super::{ALLOWABLE, EVENTS, Survey};
use crate::answer::{Cause, Harm, Outcome};
use crate::case::{Case, checking};
use crate::remaining::NO_PROMISED_LOSS;

/// The events of a search that continues a run. The harm is only a few moves away. The loss behind a verdict gets more.
const EVENTS_TO_HARM: u64 = 3_000;
/// A search adds at most so many crashes to the fault budget. With three replicas, each one has then been the leader.
const FURTHER_CRASHES_MAX: u8 = 2;

impl Survey<'_> {
    /// Returns the harm to which a broken invariant leads: within the fault budget, or if `may_exceed`, after further crashes.
    pub(super) fn harm_after(&self, case: &Case, cause: &Cause, may_exceed: bool) -> Option<Outcome> {
        if let Some(known) = self
            .outcomes
            .iter()
            .find(|outcome| outcome.cause == *cause && outcome.is_loss())
        {
            return Some(known.clone());
        }
        // After a bug, an outcome that the settings allow would be a coincidence.
        let loss = if cause.is_allowed() {
            "no-acked-loss"
        } else {
            NO_PROMISED_LOSS
        };
        let losses = self.applicable(|name| name == loss);
        let others = self
            .applicable(|name| (Harm::Duplicated..Harm::Stuck).contains(&Harm::of(name)) && !ALLOWABLE.contains(&name));
        let outages = self.applicable(|name| ["leader-returns", "partition-recovers", "isr-recovers"].contains(&name));
        let beyond = (1..=FURTHER_CRASHES_MAX)
            .filter(|_| may_exceed)
            .map(|further| (&losses, further));
        let mut attempts = [(&losses, 0), (&others, 0)]
            .into_iter()
            .chain(beyond)
            .chain([(&outages, 0)]);
        attempts.find_map(|(properties, further)| {
            let mut scenario = checking(&case.scenario, properties);
            scenario.faults.kill = scenario.faults.kill.saturating_add(further);
            let is_long = may_exceed && *properties == losses;
            let options = Options {
                start: &case.found.decisions,
                ..self.judge.exploring(if is_long { EVENTS } else { EVENTS_TO_HARM })
            };
            // With a larger budget, a step can have other choices, so the run may no longer be the same.
            let is_possible = !properties.is_empty() && case.is_possible_in(&scenario);
            let mut outcome = is_possible.then(|| self.first_outcome(&scenario, options))??;
            outcome.further_crashes = outcome.faults.kill.saturating_sub(self.scenario().faults.kill);
            // A signature can list only the invariants of its bug. The harm is then that bug's if the run still breaks one on its way.
            let passes_invariant = || {
                outcome
                    .case
                    .iter()
                    .any(|harm| case.repeated_with(&scenario, &harm.found.decisions).is_some())
            };
            if outcome.cause != *cause && !(outcome.cause == Cause::New && passes_invariant()) {
                return (cause.is_allowed() && outcome.cause.is_allowed()).then_some(outcome);
            }
            outcome.cause = cause.clone();
            Some(outcome)
        })
    }

    fn first_outcome(&self, scenario: &Scenario, options: Options<'_>) -> Option<Outcome> {
        let built = build(scenario, Some(TimeModel::Free)).ok()?;
        let found = explore_with(&built.config, &built.plan(), self.seed, options).found?;
        Some(Outcome::of(&self.judged(found, scenario), self.catalogue))
    }

    /// Looks for the worst outcome with fewer faults. Shrinking cannot find such a run if it has another order of events.
    pub fn minimise_faults(&mut self) {
        while let Some(fewer) = self.with_one_fault_less() {
            self.keep(fewer);
        }
    }

    fn with_one_fault_less(&self) -> Option<Outcome> {
        let worst = self
            .outcomes
            .iter()
            .filter(|outcome| outcome.counts())
            .min_by_key(|outcome| outcome.rank())?;
        let case = worst
            .case
            .as_ref()
            .filter(|_| worst.further_crashes == 0 && worst.fault_count() > 1)?;
        let kinds: Vec<Fault> = worst.faults.listed().map(|(fault, _)| fault).collect();
        kinds.into_iter().rev().find_map(|fault| {
            let mut scenario = checking(&case.scenario, &[case.property()]);
            scenario.faults = worst.faults.clone();
            *scenario.faults.number_mut(fault)? -= 1;
            let fewer = self.first_outcome(&scenario, self.judge.exploring(2 * EVENTS))?;
            let is_same = fewer.harm == worst.harm && fewer.cause.is_same_as(&worst.cause);
            (is_same && fewer.fault_count() < worst.fault_count()).then_some(Outcome {
                is_asked: worst.is_asked,
                ..fewer
            })
        })
    }
}
