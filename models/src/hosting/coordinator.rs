//! Passes each input of a coordinator to its group or transactional id, and follows the role and the high watermark of its replica.

use alloc::vec::Vec;

use super::side::{CoordinatorSide, Cost};
use super::{groups, transactions};
use crate::Context;
use crate::config::Config;
use crate::message::coordination::Call;
use crate::state::coordinator::{Caller, Coordinator, Owner};
use crate::terms::{BrokerId, CoordinatorTimer, Node};

/// Handles a request to a coordinator, or the response to one of its markers.
///
/// # Panics
/// If the message is not for a coordinator.
pub fn on_call(mut at: CoordinatorSide<'_>, cx: &mut Context<'_>, from: Node, call: &Call) {
    match (from, call) {
        (Node::Client(client), Call::Group(group, turn, request)) => {
            groups::on_request(&mut at, cx, *group, (client, *turn), request.clone());
        }
        (Node::Client(client), Call::Transaction(id, turn, request)) => {
            transactions::on_request(&mut at, cx, *id, Caller::Client(client, *turn), request.clone());
        }
        (Node::Broker(leader), Call::Verify(batch)) => transactions::on_verify(&mut at, cx, leader, *batch),
        (Node::Broker(leader), Call::Marked(marking, result)) => {
            transactions::on_marked(&mut at, cx, leader, *marking, *result);
        }
        (from, call) => panic!("a coordinator has no handler for {call:?} from {from}"),
    }
    catch_up(&mut at, cx);
}

/// Returns the timers of a coordinator that may fire.
pub fn timers(config: &Config, coordinator: &Coordinator) -> Vec<(CoordinatorTimer, Cost)> {
    let mut timers = Vec::new();
    if !coordinator.frozen {
        for (group, hosted) in &coordinator.groups {
            groups::add_timers(config, *group, hosted, &mut timers);
        }
        transactions::add_timers(coordinator, &mut timers);
    }
    timers
}

/// Handles one of [`timers`].
pub fn on_timer(mut at: CoordinatorSide<'_>, cx: &mut Context<'_>, timer: CoordinatorTimer) {
    match timer {
        CoordinatorTimer::InitialDelay(group) => groups::on_initial_delay(&mut at, cx, group),
        CoordinatorTimer::Session(client, nth) => groups::on_session_end(&mut at, cx, client, nth),
        CoordinatorTimer::Retention(group) => groups::on_retention(&mut at, cx, group),
        CoordinatorTimer::Timeout(id) => transactions::on_timeout(&mut at, cx, id),
        CoordinatorTimer::Markers(id) => transactions::on_backoff(&mut at, id),
    }
    catch_up(&mut at, cx);
}

/// Fails the markers in flight to a broker, because the connection is closed or refused.
pub fn on_unanswered(at: CoordinatorSide<'_>, leader: BrokerId) {
    transactions::fail_markers(at.coordinator, leader);
}

/// Loads or unloads the coordinator after a change of the role, and completes the appends below the high watermark.
///
/// Differs from Kafka: both happen in the action that changes the replica, so no request gets `COORDINATOR_LOAD_IN_PROGRESS`.
pub fn on_replica_changed(mut at: CoordinatorSide<'_>, cx: &mut Context<'_>) {
    let epoch = at.replicated().leads_in();
    if epoch != at.coordinator.epoch {
        // Kafka: a group coordinator that stays leader keeps its state. A transaction coordinator loads in each epoch.
        let stays = epoch.is_some() && !at.coordinator.groups.is_empty();
        if !stays {
            groups::unload(&mut at, cx);
            transactions::unload(&mut at, cx);
            at.coordinator.writes.clear();
        }
        at.coordinator.epoch = epoch;
        if !stays && epoch.is_some() {
            groups::load(&mut at, cx);
            transactions::load(&mut at, cx);
        }
    }
    catch_up(&mut at, cx);
}

/// Completes replicated appends, sends the markers that are due, and wakes the members with news.
fn catch_up(at: &mut CoordinatorSide<'_>, cx: &mut Context<'_>) {
    while let Some((end, owner)) = at.coordinator.writes.front().copied()
        && at.replicated().has_replicated(cx, end)
    {
        at.coordinator.writes.pop_front();
        match owner {
            Owner::Group(group) => groups::on_appended(at, cx, group),
            Owner::Transaction(id) => transactions::on_appended(at, cx, id),
        }
    }
    transactions::send_markers(at, cx);
    groups::wake_members(at.coordinator, cx);
}
