//! Removes the steps that a violation does not need.

use std::collections::BTreeSet;

use checker::watch::Violation;
use models::terms::{BrokerId, Node};

use super::play::{Outcome, play};
use crate::Error;
use crate::action::{Action, Api, Batches, Link};
use crate::harness::Harness;
use crate::setup::Setup;

/// Steps that are spread over a run, and that are seldom needed or dispensable one by one.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Theme {
    /// A client, with all its requests.
    Client(Node),
    /// All that ends and starts the process of a broker.
    Life(BrokerId),
    Fetches(Node),
    Link(Link),
}

struct Shrinker<'s> {
    setup: &'s Setup,
    harness: &'s mut Harness,
    violation: Violation,
    best: Outcome,
}

/// Returns the shortest run that it finds with a like violation.
pub(super) fn shrink(setup: &Setup, harness: &mut Harness, actions: &[Action]) -> Result<Outcome, Error> {
    let best = play(setup, harness, actions)?;
    let mut shrinker = Shrinker {
        setup,
        harness,
        violation: best.history.violation.clone().ok_or(Error::NotDeterministic)?,
        best,
    };
    shrinker.remove_themes()?;
    let mut length = shrinker.steps().len().div_ceil(4);
    loop {
        let before = shrinker.steps().len();
        shrinker.remove_stretches(length)?;
        if length == 1 {
            shrinker.remove_themes()?;
            if shrinker.steps().len() == before {
                break;
            }
        }
        length = length.div_ceil(2);
    }
    shrinker.simplify()?;
    Ok(shrinker.best)
}

impl Shrinker<'_> {
    fn steps(&self) -> &[Action] {
        &self.best.history.actions
    }

    /// Keeps these steps if they have a like violation.
    fn attempt(&mut self, actions: &[Action]) -> Result<(), Error> {
        let outcome = play(self.setup, self.harness, actions)?;
        let is_alike = |found: &Violation| found.is_like(&self.violation);
        let has_premise = (&outcome.premise, outcome.mark) == (&self.best.premise, self.best.mark);
        if outcome.history.violation.as_ref().is_some_and(is_alike) && has_premise {
            self.best = outcome;
        }
        Ok(())
    }

    fn remove_themes(&mut self) -> Result<(), Error> {
        let themes: BTreeSet<Theme> = self.steps().iter().filter_map(theme).collect();
        for removed in themes {
            let mut steps = self.steps().to_vec();
            steps.retain(|action| theme(action) != Some(removed));
            if steps.len() + 1 < self.steps().len() {
                self.attempt(&steps)?;
            }
        }
        Ok(())
    }

    /// Goes from the end, because a later step is more often noise, and its removal leaves the earlier ones possible.
    fn remove_stretches(&mut self, length: usize) -> Result<(), Error> {
        let mut end = self.steps().len();
        while end > 0 {
            let start = end.saturating_sub(length);
            self.attempt(&[&self.steps()[..start], &self.steps()[end..]].concat())?;
            end = start.min(self.steps().len());
        }
        Ok(())
    }

    fn simplify(&mut self) -> Result<(), Error> {
        for at in 0..self.steps().len() {
            if let Some(simpler) = self.steps().get(at).and_then(simpler) {
                let mut steps = self.steps().to_vec();
                steps[at] = simpler;
                self.attempt(&steps)?;
            }
        }
        Ok(())
    }
}

fn theme(action: &Action) -> Option<Theme> {
    match action {
        Action::Send(client, _) => Some(Theme::Client(Node::Client(*client))),
        Action::Kill(id) | Action::Power(id, _) | Action::Wipe(id) | Action::Stop(id) | Action::Start(id) => {
            Some(Theme::Life(*id))
        }
        Action::Request(link)
        | Action::LateRequest(link)
        | Action::Response(link)
        | Action::Timeout(link)
        | Action::Reset(link)
        | Action::Late(link) => Some(match (link.from, link.api) {
            (Node::Client(_), _) => Theme::Client(link.from),
            (_, Api::Fetch) => Theme::Fetches(link.from),
            _ => Theme::Link(*link),
        }),
        _ => None,
    }
}

/// Returns a more ordinary form of a step.
fn simpler(action: &Action) -> Option<Action> {
    match action {
        Action::Metadata(id, Batches::Next(_)) => Some(Action::Metadata(*id, Batches::All)),
        Action::Power(id, _) => Some(Action::Kill(*id)),
        _ => None,
    }
}
