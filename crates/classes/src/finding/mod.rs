//! Shrinks the steps of a violation, and asks Kafka's classes whether the fix of a known defect cures it.

mod play;
mod shrink;

use std::collections::BTreeSet;

use checker::watch::Violation;
use models::terms::Fault;
use sim_diagnosis::known::{self, Known, KnownKind, Signature};
use sim_diagnosis::mark::Mark;

use crate::Error;
use crate::action::Action;
use crate::harness::Harness;
use crate::run::{Cost, History};
use crate::setup::Setup;
use play::{Outcome, play};

/// A violation with the steps that lead to it.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Finding {
    pub violation: Violation,
    pub actions: Vec<Action>,
    /// The number of steps before shrinking.
    pub steps_before: usize,
    /// The defects whose fixes Kafka's classes have in these steps.
    pub fixes: BTreeSet<String>,
    pub known: Option<&'static Known>,
}

impl Finding {
    /// Returns a violation as it was found.
    pub(crate) fn raw(setup: &Setup, violation: Violation, actions: Vec<Action>) -> Self {
        Self {
            violation,
            steps_before: actions.len(),
            actions,
            fixes: setup.fixes().clone(),
            known: None,
        }
    }

    /// Returns the name of its known defect, or else that of its property.
    pub fn name(&self) -> &str {
        self.known.map_or(self.violation.property, |known| &known.name)
    }

    /// Returns the known defect whose fix alone cures the steps as they were found, or else their limit of Kafka.
    ///
    /// In a long run, a fix can also make a later step impossible by chance. So this is a guess, which only [`Finding::judge`] confirms.
    pub(crate) fn suspect(
        &self,
        setup: &Setup,
        harness: &mut Harness,
        history: &History,
    ) -> Result<Option<&'static Known>, Error> {
        Ok(match self.cures(setup, harness, history)?[..] {
            [known] if known.kind == KnownKind::Defect => Some(known),
            [] => self.limit(history),
            _ => None,
        })
    }

    /// Removes each step and each fix that the violation does not need, and recognises its cause.
    ///
    /// # Errors
    /// If the JVM fails.
    pub fn judge(mut self, setup: &Setup, harness: &mut Harness) -> Result<Self, Error> {
        let mut setup = setup.with_fixes(self.fixes.clone());
        let mut outcome = shrink::shrink(&setup, harness, &self.actions)?;
        self.actions.clone_from(&outcome.history.actions);
        self.known = self.identify(&setup, harness, &outcome)?;
        // A fix stays if the steps need it, or if its defect could be mistaken for their cause.
        self.fixes.retain(|defect| outcome.history.defects.contains(defect));
        setup = setup.with_fixes(self.fixes.clone());
        outcome = play(&setup, harness, &self.actions)?;
        self.violation = outcome.history.violation.ok_or(Error::NotDeterministic)?;
        Ok(self)
    }

    /// A defect is the cause if the steps reach its place, and violate nothing with its fix.
    fn identify(
        &self,
        setup: &Setup,
        harness: &mut Harness,
        outcome: &Outcome,
    ) -> Result<Option<&'static Known>, Error> {
        let is_about_property = |known: &&Known| {
            let properties = known.signature.iter().flat_map(|signature| &signature.properties);
            let mut properties = properties.peekable();
            properties.peek().is_none() || properties.any(|name| name == self.violation.property)
        };
        if let Some(mark) = outcome.mark {
            let has_mark = |known: &&Known| known.signature.iter().any(|own| own.marks == BTreeSet::from([mark]));
            let mut accepted = known::all()
                .iter()
                .filter(is_about_property)
                .filter(|known| known.kind == KnownKind::Accepted);
            if let Some(known) = accepted.find(has_mark) {
                return Ok(Some(known));
            }
        }
        let cures = self.cures(setup, harness, &outcome.history)?;
        Ok(cures.first().copied().or_else(|| self.limit(&outcome.history)))
    }

    /// Returns the limit of Kafka whose property is violated, and whose damage the run has had.
    fn limit(&self, history: &History) -> Option<&'static Known> {
        let fits = |own: &Signature| {
            let mut properties = own.properties.iter();
            let has_property = own.properties.is_empty() || properties.any(|name| name == self.violation.property);
            has_property && own.marks.is_subset(&history.marks_of_disks)
        };
        let mut limits = known::all().iter().filter(|known| known.kind == KnownKind::Limit);
        limits.find(|known| known.signature.iter().any(fits))
    }

    /// Returns the defects that a run has reached, and with whose fix its steps violate nothing.
    fn cures(&self, setup: &Setup, harness: &mut Harness, history: &History) -> Result<Vec<&'static Known>, Error> {
        let is_suspect = |known: &&Known| history.defects.contains(&known.name) && !self.fixes.contains(&known.name);
        // Each run without ELR reports the loss of KIP-966, so the premise of that one is checked here.
        let damages = [
            Fault::Power,
            Fault::PowerAll,
            Fault::Wipe,
            Fault::DirFail,
            Fault::Restore,
        ]
        .map(Cost::Fault);
        let has_damage = damages.iter().any(|damage| history.spent.contains(damage));
        let needs_damage = |own: &Signature| own.marks.contains(&Mark::LossyMemberWithoutElr);
        let is_possible = |known: &&Known| has_damage || !known.signature.iter().any(needs_damage);
        let mut cures = Vec::new();
        for known in known::all().iter().filter(is_suspect).filter(is_possible) {
            let fixes = self.fixes.iter().cloned().chain([known.name.clone()]).collect();
            let fixed = play(&setup.with_fixes(fixes), harness, &self.actions)?;
            cures.extend(fixed.history.violation.is_none().then_some(known));
        }
        Ok(cures)
    }
}
