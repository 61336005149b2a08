//! Turns the violations and exceptions of runs into findings, and decides how the search gets past each.

use std::collections::BTreeSet;
use std::ops::ControlFlow;

use scenarios::diagnosis::known::KnownKind;

use super::jobs::share_with;
use super::plan::{Caller, Outcome, Plan};
use crate::Error;
use crate::finding::{Control, Finding};
use crate::harness::Harness;
use crate::run::{History, Run};
use crate::setup::Setup;

pub(super) struct Findings<'f> {
    pub(super) plan: &'f Plan,
    caller: &'f mut dyn Caller,
    pub(super) outcome: Outcome,
    /// The known bugs that later runs have the fixes of.
    fixes: BTreeSet<String>,
}

impl<'f> Findings<'f> {
    pub(super) fn new(plan: &'f Plan, caller: &'f mut dyn Caller) -> Self {
        Self {
            plan,
            caller,
            outcome: Outcome::default(),
            fixes: BTreeSet::new(),
        }
    }

    pub(super) fn progress(&mut self) -> ControlFlow<()> {
        self.caller.progress(&self.outcome)
    }

    /// Returns the same cluster with the fixes so far, and without the properties that were given up.
    pub(super) fn past_them(&self, setup: &Setup) -> Setup {
        let mut fixed = setup.with_fixes(setup.fixes() | &self.fixes);
        fixed.fixed_later.clone_from(&self.plan.fixed_later);
        self.outcome
            .given_up
            .iter()
            .fold(fixed, |setup, (property, _)| setup.without(property))
    }

    /// Returns true if a run would now be different, because of a later fix or because its property was given up.
    pub(super) fn is_outdated(&self, setup: &Setup, history: &History) -> bool {
        let violated = history.violation.as_ref().map(|violation| violation.property);
        self.fixes
            .difference(setup.fixes())
            .any(|bug| history.defects.contains(bug))
            || self
                .outcome
                .given_up
                .iter()
                .any(|(property, _)| Some(*property) == violated)
    }

    /// Adds the violation and the exceptions of the run with this number.
    pub(super) fn examine(
        &mut self,
        setup: &Setup,
        history: &History,
        run: u64,
        harness: &mut Harness,
    ) -> Result<ControlFlow<()>, Error> {
        if let Some(finding) = Finding::of(setup, history, run).filter(|_| !self.is_outdated(setup, history)) {
            self.add(finding, harness)?;
        }
        for kind in history.unexpected_exceptions() {
            let is_reported = |earlier: &Finding| earlier.exception() == Some(kind) && earlier.is_unexplained();
            if self.outcome.has_ended_early
                || self.is_outdated(setup, history)
                || self.outcome.findings.iter().any(is_reported)
            {
                continue;
            }
            let mut watching = setup.clone();
            watching.exception = Some(kind.clone());
            let thrown = Run::play(&watching, harness, &history.actions)?;
            self.add(
                Finding::of(&watching, &thrown, run).ok_or(Error::NotDeterministic)?,
                harness,
            )?;
        }
        Ok(if self.outcome.has_ended_early {
            ControlFlow::Break(())
        } else {
            ControlFlow::Continue(())
        })
    }

    /// Shrinks the findings whose causes were only guessed. That waits for the end, so that it does not use up a short budget.
    pub(super) fn shrink_guesses(&mut self, harnesses: &mut [Harness]) -> Result<(), Error> {
        let has_failed = self.plan.is_gate && self.outcome.has_ended_early;
        if self.plan.skips_shrinking || has_failed {
            return Ok(());
        }
        let guesses = self
            .outcome
            .findings
            .iter()
            .cloned()
            .enumerate()
            .filter(|(_, finding)| !finding.is_shrunk);
        let shrunk = share_with(&(), harnesses, guesses.collect(), |(), (at, mut finding), harness| {
            finding.shrink(harness).map(|()| (at, finding))
        })?;
        for (at, mut finding) in shrunk {
            self.ask_release(&mut finding)?;
            self.outcome.findings[at] = finding;
        }
        Ok(())
    }

    fn add(&mut self, mut finding: Finding, harness: &mut Harness) -> Result<(), Error> {
        // Nobody has asked what the settings of a drawn cluster allow.
        if self.plan.draws_clusters && finding.allowed().is_some() {
            return Ok(());
        }
        let causes = finding.causes(&finding.setup, &finding.history, harness)?;
        finding.known = causes.first().copied();
        // The release may have to be fetched first, so it is asked this early only to recognise a repetition.
        if self
            .outcome
            .findings
            .iter()
            .any(|earlier| earlier.control == Some(Control::HasItToo))
        {
            self.ask_release(&mut finding)?;
        }
        if self.is_repetition(&finding) {
            return Ok(());
        }
        // From here on, it survives the end of a JVM.
        self.outcome.findings.push(finding.clone());
        self.caller.found(&finding, harness)?;
        if causes.len() != 1 && !self.plan.skips_shrinking {
            finding.control = None;
            finding.shrink(harness)?;
        }
        self.ask_release(&mut finding)?;
        self.outcome.findings.pop();
        if !self.is_repetition(&finding) {
            self.go_past(&finding);
            self.outcome.findings.push(finding);
        }
        Ok(())
    }

    fn ask_release(&mut self, finding: &mut Finding) -> Result<(), Error> {
        if finding.is_unexplained()
            && let Some(release) = self.caller.release()
        {
            finding.compare(release)?;
        }
        Ok(())
    }

    /// A violation that is explained, and has no fix, ends only its own run. So its property still shows any other cause.
    fn is_repetition(&self, finding: &Finding) -> bool {
        let is_same = |earlier: &Finding| {
            (earlier.has_symptom_of(finding) || finding.control.is_some() && finding.known.is_some())
                && earlier.name() == finding.name()
                && earlier.control == finding.control
                && earlier.allowed() == finding.allowed()
        };
        !finding.is_unexplained() && self.outcome.findings.iter().any(is_same)
    }

    /// Changes later runs so that they do not have this finding, unless the search ends with it.
    fn go_past(&mut self, finding: &Finding) {
        let plan = self.plan;
        let property = finding.violation.property;
        let is_exception = finding.exception().is_some();
        match finding.known.map(|known| known.kind) {
            _ if !is_exception && plan.ends_at_any || plan.expected.as_deref() == Some(property) => {
                self.outcome.has_ended_early = true
            }
            _ if finding.control == Some(Control::HasItToo) => {}
            Some(KnownKind::Defect) => _ = self.fixes.insert(finding.name().to_owned()),
            Some(KnownKind::Accepted) => {}
            None if plan.is_gate && finding.allowed().is_some() => {}
            None if !plan.keeps_going && (plan.is_gate || !is_exception) => self.outcome.has_ended_early = true,
            _ if is_exception => {}
            Some(_) | None => self.outcome.given_up.push((property, finding.name().to_owned())),
        }
    }
}
