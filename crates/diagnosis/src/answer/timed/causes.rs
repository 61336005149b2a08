//! Finds the known bug behind an outcome of a single run: by the marks of the run, and by repeating it with the fix.

use std::collections::BTreeSet;

use checker::explore::Found;
use checker::watch::Violation;
use sim_core::Failure;
use sim_formats::scenario::changes::changed;
use sim_formats::scenario::schema::{Expectation, Scenario};

use super::run::{Repeat, Run, Symptom};
use crate::answer::{Cause, Harm, Outcome};
use crate::catalogue::Catalogue;
use crate::known::{self, Known, KnownKind, has_fix};
use crate::mark::{Mark, marks_in};

pub(super) struct Causes<'c> {
    run: &'c Run,
    repeat: Option<Repeat<'c>>,
    catalogue: Catalogue,
    /// The symptoms under each set of rules so far. `None` if it cannot be simulated.
    repeated: Vec<(Scenario, Option<Vec<Symptom>>)>,
}

impl<'c> Causes<'c> {
    pub(super) fn new(run: &'c Run, repeat: Option<Repeat<'c>>, catalogue: Catalogue) -> Self {
        Self {
            run,
            repeat,
            catalogue,
            repeated: Vec::new(),
        }
    }

    /// Returns the known bug or the accepted risk that explains a symptom.
    pub(super) fn of(&mut self, symptom: &Symptom) -> Option<Cause> {
        Some(Cause::of_known(Some(self.identify(symptom)?), self.catalogue))
    }

    /// Returns the accepted risk that the scenario expects by name, if it fits an allowed symptom.
    pub(super) fn expected_risk(&self, symptom: &Symptom) -> Option<&'static Known> {
        let Expectation::Violates(name) = &self.run.scenario.expect else {
            return None;
        };
        let risk = known::all()
            .iter()
            .find(|known| known.kind != KnownKind::Defect && known.name.eq_ignore_ascii_case(name))?;
        let marks = self.marks(symptom)?;
        (risk.is_about(&symptom.outcome.property) && risk.has_marks(&marks)).then_some(risk)
    }

    /// Returns the bug of an earlier outcome if it explains this symptom, too. A signature lists only the first properties to fail.
    pub(super) fn among(&mut self, earlier: &[Outcome], symptom: &Symptom) -> Option<Cause> {
        let explains = |outcome: &&Outcome| match outcome.cause {
            Cause::Bug { known, .. } => known.fix().is_empty() || self.cures(known, symptom),
            // The invariants about a record fail together with its loss.
            Cause::Allowed { .. } => {
                symptom.outcome.harm == Harm::BrokenInvariant && outcome.subject == symptom.outcome.subject
            }
            Cause::New => false,
        };
        earlier.iter().find(explains).map(|outcome| outcome.cause.clone())
    }

    fn identify(&mut self, symptom: &Symptom) -> Option<&'static Known> {
        let scenario = &self.run.scenario;
        let bugs = (self.catalogue)();
        if let Some(bug) = bugs.iter().find(|bug| bug.known.name == scenario.name)
            && self.cures(&bug.known, symptom)
        {
            return Some(&bug.known);
        }
        // No release is to blame for a run that needs a rule which the scenario has changed.
        let mut stock = scenario.clone();
        stock.switches.retain(|switch, _| has_fix(scenario, switch));
        if self.is_absent(stock, symptom) {
            return None;
        }
        let property = &symptom.outcome.property;
        let marks = self.marks(symptom)?;
        let fits = |known: &&Known| {
            let is_left_to_release = known.fix().keys().all(|switch| !scenario.switches.contains_key(switch));
            let is_unfixed = || is_left_to_release && !known.missing_fixes(scenario).is_empty();
            known.is_about(property) && known.has_marks(&marks) && (!known.is_historic() || is_unfixed())
        };
        let mut fitting = known::all().iter().filter(fits);
        if let Some(known) = fitting
            .clone()
            .find(|known| known.fix().is_empty() || self.cures(known, symptom))
        {
            return Some(known);
        }
        // A script can meet two bugs of an old release, so that no single fix helps.
        if let Some(known) = fitting.find(|known| known.is_historic()) {
            let preset = known::newest_preset(self.run.built.config.control).to_owned();
            if self.is_absent(
                Scenario {
                    preset,
                    ..scenario.clone()
                },
                symptom,
            ) {
                return Some(known);
            }
        }
        // A bug that has a signature of its own is recognised only by that.
        let has_signature = |bug: &Known| {
            known::all()
                .iter()
                .any(|known| known.name == bug.name && !known.is_historic())
        };
        let of_release = bugs
            .iter()
            .filter(|bug| bug.is_in_release(scenario))
            .map(|bug| &bug.known);
        let others = of_release.filter(|bug| bug.kind == KnownKind::Defect && !has_signature(bug));
        let (same, other): (Vec<&Known>, Vec<&Known>) = others.partition(|bug| bug.is_about(property));
        // Another rule may only make a step impossible, which proves little. A script has no such steps.
        let other = self.repeat.map(|_| other).unwrap_or_default();
        same.into_iter().chain(other).find(|bug| self.cures(bug, symptom))
    }

    fn marks(&self, symptom: &Symptom) -> Option<BTreeSet<Mark>> {
        let property = checker::properties::find(&symptom.outcome.property)?.about.name;
        let built = &self.run.built;
        let subject = &symptom.outcome.subject;
        let record = built.values.iter().find(|(_, value)| *value == subject);
        let about = record.map_or_else(|| subject.clone(), |(record, _)| record.to_string());
        let found = Found {
            decisions: self.run.decisions[..symptom.steps].to_vec(),
            violation: Violation {
                property,
                failure: Failure::new(about, String::new()),
            },
        };
        Some(marks_in(built, &found))
    }

    fn cures(&mut self, known: &Known, symptom: &Symptom) -> bool {
        let scenario = &self.run.scenario;
        !known.missing_fixes(scenario).is_empty() && self.is_absent(changed(scenario, &known.fix()), symptom)
    }

    /// Whether other rules remove a symptom. That counts only if a repetition under the same rules has it.
    fn is_absent(&mut self, scenario: Scenario, symptom: &Symptom) -> bool {
        scenario != self.run.scenario
            && self.shows(scenario, symptom) == Some(false)
            && self.shows(self.run.scenario.clone(), symptom) == Some(true)
    }

    fn shows(&mut self, scenario: Scenario, symptom: &Symptom) -> Option<bool> {
        if self.repeated.iter().all(|(other, _)| *other != scenario) {
            let run = match self.repeat {
                Some(repeat) => repeat(&scenario),
                None => Run::of_steps(&scenario, self.run.built.config.pace, &self.run.decisions, 0),
            };
            self.repeated.push((scenario.clone(), run.map(|run| run.symptoms())));
        }
        let (_, symptoms) = self.repeated.iter().find(|(other, _)| *other == scenario)?;
        let wanted = &symptom.outcome;
        let is_same = |Symptom { outcome, .. }: &Symptom| {
            let is_other_invariant = outcome.harm == Harm::BrokenInvariant && outcome.property != wanted.property;
            outcome.harm == wanted.harm
                && outcome.cause.is_allowed() == wanted.cause.is_allowed()
                && !is_other_invariant
        };
        Some(symptoms.as_ref()?.iter().any(is_same))
    }
}
