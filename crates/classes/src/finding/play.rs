//! Plays a list of steps up to its first violation, and finds the premise of that.

use checker::losses::Premise;
use models::state::ledger::Excuse;
use sim_diagnosis::mark::Mark;

use crate::Error;
use crate::action::Action;
use crate::harness::Harness;
use crate::run::{History, Run};
use crate::setup::Setup;

/// The result of a list of steps.
pub(super) struct Outcome {
    pub(super) history: History,
    pub(super) premise: Option<Premise>,
    /// The mark by which the list of accepted risks names the premise of its violation.
    pub(super) mark: Option<Mark>,
}

/// Takes those of the steps that are possible and within the budget, up to the first violation.
pub(super) fn play(setup: &Setup, harness: &mut Harness, actions: &[Action]) -> Result<Outcome, Error> {
    let mut run = Run::start(setup, harness)?;
    for action in actions {
        // Without an earlier step, a timeout can become a fault.
        if run.allows(action) {
            run.take(action)?;
        }
        if run.history().violation.is_some() {
            break;
        }
    }
    let violation = run.history().violation.as_ref();
    let premise = violation.and_then(|violation| run.premise(violation));
    let is_skipped = violation.is_some_and(|violation| run.is_skipped_by_leader(violation));
    Ok(Outcome {
        history: run.into_history(),
        premise,
        mark: is_skipped
            .then_some(Mark::SkippedByLeader)
            .or(premise.and_then(mark_of)),
    })
}

fn mark_of(premise: Premise) -> Option<Mark> {
    match premise {
        Premise::NotCommitted => Some(Mark::NotCommitted),
        Premise::Committed(Excuse::CopiesDestroyed { .. }) => Some(Mark::CopiesLost),
        Premise::Committed(Excuse::UncleanShutdowns { .. }) => Some(Mark::LostWithLastKnownLeader),
        Premise::Committed(Excuse::UncleanElection) => Some(Mark::LostByUncleanElection),
        _ => None,
    }
}
