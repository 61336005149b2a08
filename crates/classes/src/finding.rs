//! Shrinks the steps of a violation, and asks Kafka's classes whether the fix of a known defect cures it.

use std::collections::BTreeSet;

use checker::losses::Premise;
use checker::watch::Violation;
use models::state::ledger::Excuse;
use sim_diagnosis::known::{self, Known, KnownKind};
use sim_diagnosis::mark::Mark;

use crate::Error;
use crate::action::{Action, Batches};
use crate::harness::Harness;
use crate::run::{History, Run};
use crate::setup::Setup;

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

/// The result of a list of steps.
struct Outcome {
    history: History,
    premise: Option<Premise>,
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

    /// Removes each step and each fix that the violation does not need, and recognises its cause.
    ///
    /// # Errors
    /// If the JVM fails.
    pub fn judge(mut self, setup: &Setup, harness: &mut Harness) -> Result<Self, Error> {
        let mut setup = setup.with_fixes(self.fixes.clone());
        let mut outcome = self.shrink(&setup, harness)?;
        self.known = self.identify(&setup, harness, &outcome)?;
        // A fix stays if the steps need it, or if its defect could be mistaken for their cause.
        self.fixes.retain(|defect| outcome.history.defects.contains(defect));
        setup = setup.with_fixes(self.fixes.clone());
        outcome = play(&setup, harness, &self.actions)?;
        self.violation = outcome.history.violation.ok_or(Error::NotDeterministic)?;
        Ok(self)
    }

    fn shrink(&mut self, setup: &Setup, harness: &mut Harness) -> Result<Outcome, Error> {
        let mut best = play(setup, harness, &self.actions)?;
        if best.history.violation.is_none() {
            return Err(Error::NotDeterministic);
        }
        let mut attempt = |actions: Vec<Action>, best: &mut Outcome| -> Result<bool, Error> {
            let outcome = play(setup, harness, &actions)?;
            let is_alike = |found: &Violation| found.is_like(&self.violation);
            let is_kept = outcome.history.violation.as_ref().is_some_and(is_alike) && outcome.premise == best.premise;
            if is_kept {
                *best = outcome;
            }
            Ok(is_kept)
        };
        let mut length = best.history.actions.len().div_ceil(4);
        loop {
            let before = best.history.actions.len();
            // From the end, because a later step is more often noise, and its removal leaves the earlier ones possible.
            let mut end = before;
            while end > 0 {
                let (steps, start) = (&best.history.actions, end.saturating_sub(length));
                attempt([&steps[..start], &steps[end..]].concat(), &mut best)?;
                end = start.min(best.history.actions.len());
            }
            if length == 1 && best.history.actions.len() == before {
                break;
            }
            length = length.div_ceil(2);
        }
        for at in 0..best.history.actions.len() {
            let Some(simpler) = best.history.actions.get(at).and_then(simpler) else {
                continue;
            };
            let mut steps = best.history.actions.clone();
            steps[at] = simpler;
            attempt(steps, &mut best)?;
        }
        self.actions.clone_from(&best.history.actions);
        Ok(best)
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
        if let Some(mark) = outcome.premise.and_then(mark_of) {
            let has_mark = |known: &&Known| known.signature.iter().any(|own| own.marks == BTreeSet::from([mark]));
            let mut accepted = known::all()
                .iter()
                .filter(is_about_property)
                .filter(|known| known.kind == KnownKind::Accepted);
            if let Some(known) = accepted.find(has_mark) {
                return Ok(Some(known));
            }
        }
        let is_suspect =
            |known: &&Known| outcome.history.defects.contains(&known.name) && !self.fixes.contains(&known.name);
        for known in known::all().iter().filter(is_suspect) {
            let fixes = self.fixes.iter().cloned().chain([known.name.clone()]).collect();
            if play(&setup.with_fixes(fixes), harness, &self.actions)?
                .history
                .violation
                .is_none()
            {
                return Ok(Some(known));
            }
        }
        Ok(None)
    }
}

/// Takes those of the steps that are possible and within the budget, up to the first violation.
fn play(setup: &Setup, harness: &mut Harness, actions: &[Action]) -> Result<Outcome, Error> {
    let mut run = Run::start(setup, harness)?;
    for action in actions {
        // Without an earlier step, a timeout can become a fault.
        if run.cost(action).is_some_and(|cost| run.affords(cost)) {
            run.take(action)?;
        }
        if run.history().violation.is_some() {
            break;
        }
    }
    let premise = run
        .history()
        .violation
        .as_ref()
        .and_then(|violation| run.premise(violation));
    Ok(Outcome {
        history: run.into_history(),
        premise,
    })
}

/// Returns a more ordinary form of a step.
fn simpler(action: &Action) -> Option<Action> {
    match action {
        Action::Metadata(id, Batches::Next(_)) => Some(Action::Metadata(*id, Batches::All)),
        Action::Power(id, _) => Some(Action::Kill(*id)),
        _ => None,
    }
}

/// Returns the mark by which the list of accepted risks names a premise.
fn mark_of(premise: Premise) -> Option<Mark> {
    match premise {
        Premise::NotCommitted => Some(Mark::NotCommitted),
        Premise::Committed(Excuse::CopiesDestroyed { .. }) => Some(Mark::CopiesLost),
        Premise::Committed(Excuse::UncleanShutdowns { .. }) => Some(Mark::LostWithLastKnownLeader),
        Premise::Committed(Excuse::UncleanElection) => Some(Mark::LostByUncleanElection),
        _ => None,
    }
}
