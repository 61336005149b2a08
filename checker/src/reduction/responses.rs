//! Responses that a broker or a client ignores, or that lead only to a retry.

use models::message::{Altered, FetchResult, Fetched};
use models::state::broker::{Life, Stage};
use models::state::client::{Client, Work};
use models::state::log::Log;
use models::state::replica::{FetchState, Replica, Role};
use models::terms::faults::{Fault, Faults};

use super::Class;

/// The refusal of a registration, and its retry.
pub(super) fn to_registering(life: &Life) -> Option<Class> {
    matches!(life.stage, Stage::Registering(_)).then_some(Class::Registration)
}

/// The response to an ISR proposal.
pub(super) fn altered(altered: &Altered, replica: &Replica) -> Option<Class> {
    let is_old = match replica.role {
        Role::Leader(_) => altered.to.leader_epoch < replica.leader_epoch,
        Role::Follower(_) | Role::Offline => altered.to.leader_epoch <= replica.leader_epoch,
    };
    // A leader makes no proposal until this response arrives, and a follower may lead again by then.
    let is_awaited = replica.unanswered == Some(altered.to);
    (is_old && !is_awaited).then_some(Class::OldProposal)
}

/// The response to a fetch.
pub(super) fn fetched(faults: &Faults, fetched: &Fetched, replica: &Replica, log: &Log) -> Option<Class> {
    let asked = fetched.epoch?;
    if asked < replica.leader_epoch {
        return Some(Class::OldFetch);
    }
    let Role::Follower(following) = &replica.role else {
        return None;
    };
    let is_awaited = asked == replica.leader_epoch && following.fetch == FetchState::InFlight(fetched.from);
    if !is_awaited || !is_over(faults) {
        return None;
    }
    match &fetched.result {
        FetchResult::Error(_) => Some(Class::RefusedFetch),
        FetchResult::Records {
            batches,
            high_watermark,
            start,
        } => {
            let is_empty = batches.is_empty() && *high_watermark == log.high_watermark() && *start <= log.start();
            is_empty.then_some(Class::EmptyFetch)
        }
        FetchResult::Diverging { .. } | FetchResult::Fenced(_) | FetchResult::OutOfRange { .. } => None,
        FetchResult::MovedToTier(_) => None,
    }
}

/// A response to a client, or a disconnect.
pub(super) fn to_client(client: &Client) -> Option<Class> {
    let is_done = matches!(client.work, Work::Producer { left: 0, sending: None });
    (is_done && client.waits_for.is_none()).then_some(Class::ToIdleProducer)
}

/// Whether no fault is left.
fn is_over(faults: &Faults) -> bool {
    !Fault::ALL.iter().any(|fault| faults.left(*fault).allows())
}
