//! Finds the cause of a violation: the settings, a known bug whose fix cures it, or the change under test.

mod shrink;

use std::collections::BTreeSet;

use checker::watch::Violation;
use models::terms::faults::Fault;
use scenarios::diagnosis::answer::{Cause, NO_EXCEPTION, Outcome, timed};
use scenarios::diagnosis::known::{self, Known, KnownKind, Signature};
use scenarios::diagnosis::mark::Mark;

use crate::Error;
use crate::action::Cost;
use crate::exceptions::class_of;
use crate::harness::Harness;
use crate::run::{History, Run};
use crate::setup::Setup;

/// A violation or an exception, with the steps that lead to it.
#[derive(Clone)]
pub struct Finding {
    /// The cluster, with the fixes that Kafka's classes have in these steps.
    pub setup: Setup,
    pub history: History,
    pub violation: Violation,
    /// The number of the run that has found it, from 1.
    pub run: u64,
    /// The number of steps before shrinking.
    pub steps_before: usize,
    /// In a long run, a fix can make a later step impossible by chance. So until the steps are shrunk, `known` is a guess.
    pub is_shrunk: bool,
    pub known: Option<&'static Known>,
    pub control: Option<Control>,
}

/// What a release does with the steps of a finding in a changed Kafka.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Control {
    HasItToo,
    /// It takes each step, without that violation.
    Passes,
    /// Some of the steps cannot happen in it, and the others do not cause that violation.
    Differs,
}

impl Control {
    /// Returns what this says about the change, for the release with this version.
    pub fn conclusion(self, version: &str) -> String {
        match self {
            Self::HasItToo => format!("{version} has it, too"),
            Self::Passes => format!("your change causes this: {version} takes the same steps without it"),
            Self::Differs => format!(
                "your change may cause this: {version} cannot take all of these steps, so it could still have the bug with others"
            ),
        }
    }
}

impl Finding {
    /// Returns the violation of a run, if it has one.
    pub(crate) fn of(setup: &Setup, history: &History, run: u64) -> Option<Self> {
        Some(Self {
            violation: history.violation.clone()?,
            setup: setup.clone(),
            history: history.clone(),
            run,
            steps_before: history.actions.len(),
            is_shrunk: false,
            known: None,
            control: None,
        })
    }

    /// Returns the name of its known bug, or else that of its property or its exception.
    pub fn name(&self) -> &str {
        let exception = self.exception().map(class_of);
        self.known
            .map_or(exception.unwrap_or(self.violation.property), |known| &known.name)
    }

    /// Returns the class and the place of its exception, if it is about one.
    pub fn exception(&self) -> Option<&str> {
        (self.violation.property == NO_EXCEPTION).then_some(&self.violation.failure.about)
    }

    /// Returns why the settings allow it.
    pub fn allowed(&self) -> Option<Cause> {
        timed::allowed(self.setup.scenario(), &self.violation, self.history.premise)
    }

    /// Returns it as an answer lists it.
    pub(crate) fn outcome(&self) -> Outcome {
        let mut cause = self.allowed().unwrap_or_else(|| Cause::of_known(self.known));
        if let Cause::Allowed { risk, .. } = &mut cause {
            *risk = self.known.filter(|known| known.kind != KnownKind::Defect);
        }
        let failure = &self.violation.failure;
        let mut outcome = Outcome::new(self.violation.property, &failure.about, &failure.reason, cause);
        outcome.faults = self.history.faults(&self.setup);
        outcome
    }

    /// Returns true if neither the settings, nor a known bug, nor the release explain it.
    pub fn is_unexplained(&self) -> bool {
        self.known.is_none() && self.control != Some(Control::HasItToo) && self.allowed().is_none()
    }

    pub(crate) fn has_symptom_of(&self, other: &Self) -> bool {
        self.violation.property == other.violation.property && self.exception() == other.exception()
    }

    /// Removes each step and each fix that the violation does not need, and recognises its cause.
    pub(crate) fn shrink(&mut self, harness: &mut Harness) -> Result<(), Error> {
        let history = shrink::shrink(&self.setup, harness, self.history.clone())?;
        let known = self.causes(&self.setup, &history, harness)?.first().copied();
        // A fix stays if the steps need it, or if its bug could be mistaken for their cause.
        self.setup = self.setup.with_fixes(self.setup.fixes() & &history.defects);
        self.violation = history.violation.clone().ok_or(Error::NotDeterministic)?;
        self.history = history;
        self.known = known;
        self.is_shrunk = true;
        Ok(())
    }

    /// Takes the steps on a release. That also names a known bug whose fix does not fit the changed Kafka.
    ///
    /// # Errors
    /// If the JVM fails.
    pub fn compare(&mut self, release: &mut Harness) -> Result<(), Error> {
        let left_out: BTreeSet<String> = self.history.unfit_fixes.keys().cloned().collect();
        let setup = self.setup.with_fixes(self.setup.fixes() - &left_out);
        let history = Run::play(&setup, release, &self.history.actions)?;
        self.control = Some(match &history.violation {
            Some(violation) if violation.is_like(&self.violation) => {
                self.known = self.causes(&setup, &history, release)?.first().copied();
                Control::HasItToo
            }
            _ if history.actions == self.history.actions => Control::Passes,
            _ => Control::Differs,
        });
        Ok(())
    }

    /// Returns what explains its violation in a run: an accepted risk, or each bug whose fix cures it, or else a limit of Kafka.
    pub(crate) fn causes(
        &self,
        setup: &Setup,
        history: &History,
        harness: &mut Harness,
    ) -> Result<Vec<&'static Known>, Error> {
        if let Some(known) = self.accepted_risk(history) {
            return Ok(vec![known]);
        }
        let mut causes = cures(setup, history, harness)?;
        if causes.is_empty() {
            causes.extend(self.listed(KnownKind::Limit, |marks| marks.is_subset(&history.marks_of_disks)));
        }
        Ok(causes)
    }

    pub(crate) fn accepted_risk(&self, history: &History) -> Option<&'static Known> {
        let risk = BTreeSet::from([history.accepted_risk()?]);
        self.listed(KnownKind::Accepted, |marks| *marks == risk)
    }

    /// Returns the entry of this kind that is about its property, and whose marks fit.
    fn listed(&self, kind: KnownKind, fit: impl Fn(&BTreeSet<Mark>) -> bool) -> Option<&'static Known> {
        let fits = |signature: &Signature| {
            let is_named = signature.properties.iter().any(|name| name == self.violation.property);
            (is_named || signature.properties.is_empty() && self.exception().is_none()) && fit(&signature.marks)
        };
        known::all().find(|known| known.kind == kind && known.signature.iter().any(fits))
    }
}

/// Returns the bugs that a run has reached, and with whose fix its steps violate nothing. If none is enough, two may be.
fn cures(setup: &Setup, history: &History, harness: &mut Harness) -> Result<Vec<&'static Known>, Error> {
    let mut uncured = Vec::new();
    let mut cures = Vec::new();
    for known in suspects(setup, history) {
        let fixed = setup.with_fix(&known.name);
        match Run::play(&fixed, harness, &history.actions)? {
            run if run.violation.is_none() => cures.push(known),
            run => uncured.push((known, fixed, run)),
        }
    }
    for (first, fixed, run) in uncured {
        for second in suspects(&fixed, &run) {
            if cures.is_empty()
                && Run::play(&fixed.with_fix(&second.name), harness, &history.actions)?
                    .violation
                    .is_none()
            {
                cures = vec![first, second];
            }
        }
    }
    Ok(cures)
}

fn suspects(setup: &Setup, history: &History) -> Vec<&'static Known> {
    let is_reached = |known: &&Known| history.defects.contains(&known.name) && !setup.fixes().contains(&known.name);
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
    let needs_damage = |signature: &Signature| signature.marks.contains(&Mark::LossyMemberWithoutElr);
    let is_possible = |known: &&Known| has_damage || !known.signature.iter().any(needs_damage);
    known::all()
        .chain(setup.fixed_later.iter().copied())
        .filter(is_reached)
        .filter(is_possible)
        .collect()
}
