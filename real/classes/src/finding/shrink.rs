//! Lets the shrinker of `checker` remove the steps that a violation of Kafka's classes does not need.

use std::cell::{OnceCell, RefCell};
use std::collections::BTreeSet;

use checker::shrink::{self, Experiment};
use models::terms::ids::{BrokerId, Node};

use crate::Error;
use crate::action::{Action, Api, Batches, Link};
use crate::harness::Harness;
use crate::run::{History, Run};
use crate::setup::Setup;

/// Each attempt is a run of some hundredths of a second.
const ATTEMPTS_MAX: u64 = 600;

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

struct Replays<'r> {
    setup: &'r Setup,
    harness: RefCell<&'r mut Harness>,
    failure: OnceCell<Error>,
}

/// Returns the shortest run that it finds with a like violation.
pub(super) fn shrink(setup: &Setup, harness: &mut Harness, found: History) -> Result<History, Error> {
    let replays = Replays {
        setup,
        harness: RefCell::new(harness),
        failure: OnceCell::new(),
    };
    // This pass goes from the end, because a later step is more often noise, and its removal leaves the earlier ones possible.
    let shorter = shrink::shrink_keeping_faults(&replays, replays.without_themes(found), ATTEMPTS_MAX);
    let shortest = shrink::shrink(&replays, &replays.without_themes(shorter), ATTEMPTS_MAX).found;
    replays.failure.into_inner().map_or(Ok(shortest), Err)
}

impl Replays<'_> {
    fn without_themes(&self, mut best: History) -> History {
        let themes: BTreeSet<Theme> = best.actions.iter().filter_map(theme).collect();
        for removed in themes {
            let mut steps = best.actions.clone();
            steps.retain(|action| theme(action) != Some(removed));
            if steps.len() + 1 < best.actions.len() {
                best = self.attempt(&steps, &best).unwrap_or(best);
            }
        }
        best
    }
}

impl Experiment for Replays<'_> {
    type Input = Action;
    type Failing = History;

    fn inputs(run: &History) -> &[Action] {
        &run.actions
    }

    fn attempt(&self, actions: &[Action], wanted: &History) -> Option<History> {
        if self.failure.get().is_some() {
            return None;
        }
        let played = Run::play(self.setup, &mut self.harness.borrow_mut(), actions);
        let run = played.map_err(|failure| self.failure.set(failure)).ok()?;
        let has_same_excuse = run.premise == wanted.premise && run.accepted_risk() == wanted.accepted_risk();
        (run.violation.as_ref()?.is_like(wanted.violation.as_ref()?) && has_same_excuse).then_some(run)
    }

    /// The themes remove a fault together with its end.
    fn is_fault(_: &Action) -> bool {
        false
    }

    fn plainer(action: &Action) -> Option<Action> {
        match action {
            Action::Metadata(id, Batches::Next(_)) => Some(Action::Metadata(*id, Batches::All)),
            Action::Power(id, _) => Some(Action::Kill(*id)),
            _ => None,
        }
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
