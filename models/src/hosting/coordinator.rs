//! Passes each input of a coordinator in slots to its runtime.

use alloc::vec::Vec;

use super::side::{CoordinatorSide, Cost};
use super::{groups, loading, offsets, transactions};
use crate::Context;
use crate::config::Config;
use crate::coordinator::txn;
use crate::message::coordination::Call;
use crate::rules::coordination::Loading;
use crate::state::coordinator::{Caller, Coordinator, Delivery};
use crate::terms::CoordinatorTimer;
use crate::terms::ids::{BrokerId, Node};

/// Handles a request to a coordinator, or the response to one of its markers.
///
/// # Panics
/// If the message is not for a coordinator.
pub fn on_call(mut at: CoordinatorSide<'_>, cx: &mut Context<'_>, from: Node, call: &Call) {
    let own = &mut at.runtime(cx);
    match (from, call) {
        (Node::Client(client), Call::Group(group, turn, request)) => {
            groups::on_request(own, *group, (client, *turn), request.clone());
        }
        (Node::Client(client), Call::Transaction(id, turn, request)) => {
            transactions::on_request(own, *id, Caller::Client(client, *turn), request.clone());
        }
        (Node::Client(client), Call::CommitInTransaction(group, turn, producer, commit)) => {
            offsets::on_commit(own, *group, (client, *turn), (*producer, commit.clone()));
        }
        (Node::Broker(peer), Call::Verified(question, result)) => offsets::on_verified(own, (peer, *question), *result),
        (Node::Broker(leader), Call::Verify(batch)) => transactions::on_verify(own, leader, *batch),
        (Node::Broker(leader), Call::Marked(marking, result)) => {
            transactions::on_marker_response(own, leader, *marking, *result);
        }
        (from, call) => panic!("a coordinator has no handler for {call:?} from {from}"),
    }
    groups::catch_up(own);
}

/// Returns the timers of a coordinator that may fire.
pub fn timers(config: &Config, coordinator: &Coordinator) -> Vec<(CoordinatorTimer, Cost)> {
    let mut timers = Vec::new();
    if !coordinator.slot.frozen {
        let reads = coordinator.slot.loading && config.coordination().rules.coordinator_load == Loading::Later;
        timers.extend(reads.then_some((CoordinatorTimer::Load, Cost::Free)));
        for (group, hosted) in &coordinator.groups {
            groups::add_timers(config, (*group, hosted), &coordinator.slot.stopped, &mut timers);
        }
        transactions::add_timers(config, coordinator, &mut timers);
    }
    timers
}

/// Handles one of [`timers`].
pub fn on_timer(mut at: CoordinatorSide<'_>, cx: &mut Context<'_>, timer: CoordinatorTimer) {
    let own = &mut at.runtime(cx);
    match timer {
        CoordinatorTimer::InitialDelay(group) => groups::on_initial_delay(own, group),
        CoordinatorTimer::Session(client, nth) => groups::on_session_end(own, client, nth),
        CoordinatorTimer::Retention(group) => groups::on_retention(own, group),
        CoordinatorTimer::Timeout(id) => own.drive_transaction(&id, txn::Input::Fired(txn::Timer::Timeout)),
        CoordinatorTimer::Markers(id) => own.retry_markers(&id),
        CoordinatorTimer::Rebalance(group) => groups::on_rebalance_timeout(own, group),
        CoordinatorTimer::Expiry(id) => own.expire_transaction(&id),
        CoordinatorTimer::Load => loading::follow(own, true),
    }
    groups::catch_up(own);
}

/// Fails the markers in flight to a broker, because the connection is closed or refused.
pub fn on_request_failed(at: CoordinatorSide<'_>, leader: BrokerId) {
    for own in at.coordinator.transactions.values_mut() {
        own.change_deliveries(Delivery::Sent(leader), Delivery::Failed);
    }
}

/// Lets the markers in flight to a broker get `KAFKA_STORAGE_ERROR`, or no response, before its failed log directory halts it.
pub fn on_storage_failed(mut at: CoordinatorSide<'_>, cx: &mut Context<'_>, leader: BrokerId) {
    if !at.coordinator.slot.frozen {
        transactions::on_storage_failed(&mut at.runtime(cx), leader);
    }
}

/// Loads or unloads the coordinator after a change of the role, and completes the appends below the high watermark.
pub fn on_replica_changed(mut at: CoordinatorSide<'_>, cx: &mut Context<'_>) {
    loading::follow(&mut at.runtime(cx), false);
    groups::wake_members(&mut at.runtime(cx));
    offsets::on_replica_changed(at, cx);
}
