//! Finds the known bug behind an outcome of a single run: by the marks of the run, and by repeating it with the fix.

use std::cell::RefCell;
use std::collections::BTreeSet;

use checker::explore::Found;
use checker::properties::Harm;
use checker::watch::Violation;
use sim_core::Failure;
use sim_formats::scenario::schema::{Expectation, Scenario};

use super::run::{Repeat, Run, Symptom};
use crate::diagnosis::answer::{Cause, Outcome};
use crate::diagnosis::attribution::likeliest;
use crate::diagnosis::known::{self, Known, KnownKind};
use crate::diagnosis::mark::{Mark, marks_in};
use crate::diagnosis::repeatable::Repeatable;

/// The symptoms of a run under each set of rules so far. `None` if it cannot be simulated.
pub(super) type Repetitions = RefCell<Vec<(Scenario, Option<Vec<Symptom>>)>>;

/// A symptom in its run.
pub(super) struct Causes<'c> {
    pub(super) run: &'c Run,
    pub(super) symptom: &'c Symptom,
    pub(super) repeat: Option<Repeat<'c>>,
    pub(super) repetitions: &'c Repetitions,
}

impl Causes<'_> {
    /// Returns the known bug or the accepted risk that explains the symptom.
    pub(super) fn known(&self) -> Option<Cause> {
        let newest = Scenario {
            preset: known::newest_preset(self.run.built.config.control).to_owned(),
            ..self.run.scenario.clone()
        };
        let likeliest = likeliest(self, || self.is_absent_in(&newest));
        Some(Cause::of_known(Some(likeliest.first()?)))
    }

    /// Returns the accepted risk that the scenario expects by name, if it fits an allowed symptom.
    pub(super) fn expected_risk(&self) -> Option<&'static Known> {
        let Expectation::Violates(name) = &self.run.scenario.expect else {
            return None;
        };
        let risk =
            known::all().find(|known| known.kind != KnownKind::Defect && known.name.eq_ignore_ascii_case(name))?;
        let marks = self.marks();
        (risk.is_about(&self.symptom.outcome.property) && risk.has_marks(&marks)).then_some(risk)
    }

    /// Returns the bug of an earlier outcome if it explains this symptom, too. A signature lists only the first properties to fail.
    pub(super) fn among(&self, earlier: &[Outcome]) -> Option<Cause> {
        let explains = |outcome: &&Outcome| match outcome.cause {
            Cause::Bug { known, .. } => known.fix().is_empty() || self.is_cured_by_fix_of(known),
            // The invariants about a record fail together with its loss.
            Cause::Allowed { .. } => {
                self.symptom.outcome.harm == Harm::BrokenInvariant && outcome.subject == self.symptom.outcome.subject
            }
            Cause::New => false,
        };
        earlier.iter().find(explains).map(|outcome| outcome.cause.clone())
    }
}

impl Repeatable for Causes<'_> {
    fn scenario(&self) -> &Scenario {
        &self.run.scenario
    }

    fn property(&self) -> &str {
        &self.symptom.outcome.property
    }

    fn first_property(&self) -> Option<&str> {
        let earlier = self
            .run
            .violations
            .iter()
            .filter(|(steps, _)| *steps <= self.symptom.steps);
        Some(earlier.min_by_key(|(steps, _)| *steps)?.1.property)
    }

    fn is_allowed(&self) -> bool {
        self.symptom.outcome.cause.is_allowed()
    }

    fn marks(&self) -> BTreeSet<Mark> {
        let Some(entry) = checker::properties::find(self.property()) else {
            return BTreeSet::new();
        };
        let built = &self.run.built;
        let subject = &self.symptom.outcome.subject;
        let record = built.values.iter().find(|(_, value)| *value == subject);
        let about = record.map_or_else(|| subject.clone(), |(record, _)| record.to_string());
        let found = Found {
            decisions: self.run.decisions[..self.symptom.steps].to_vec(),
            violation: Violation {
                property: entry.about.name,
                failure: Failure::new(about, String::new()),
            },
        };
        marks_in(built, &found)
    }

    fn impossible_steps_in(&self, scenario: &Scenario) -> usize {
        // A script has no steps that other rules could make impossible.
        if self.repeat.is_some() {
            return 0;
        }
        let steps = &self.run.decisions[..self.symptom.steps];
        let repeated = Run::of_steps(scenario, self.run.built.config.pace, steps, 0);
        steps.len() - repeated.map_or(0, |run| run.decisions.len())
    }

    fn appears_in(&self, scenario: &Scenario) -> Option<bool> {
        let mut repetitions = self.repetitions.borrow_mut();
        if repetitions.iter().all(|(other, _)| other != scenario) {
            let run = match self.repeat {
                Some(repeat) => repeat(scenario),
                None => Run::of_steps(scenario, self.run.built.config.pace, &self.run.decisions, 0),
            };
            repetitions.push((scenario.clone(), run.map(|run| run.symptoms())));
        }
        let (_, symptoms) = repetitions.iter().find(|(other, _)| other == scenario)?;
        let wanted = &self.symptom.outcome;
        let is_same = |Symptom { outcome, .. }: &Symptom| {
            let is_other_invariant = outcome.harm == Harm::BrokenInvariant && outcome.property != wanted.property;
            outcome.harm == wanted.harm
                && outcome.cause.is_allowed() == wanted.cause.is_allowed()
                && !is_other_invariant
        };
        Some(symptoms.as_ref()?.iter().any(is_same))
    }
}
