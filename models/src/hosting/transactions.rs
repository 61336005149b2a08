//! The requests of producers and leaders to a transaction coordinator in slots, and its timers.

use alloc::vec::Vec;

use sim_core::Arrival;

use super::side::{Cost, InSlots, respond};
use crate::config::Config;
use crate::coordinator::txn::{Request, TransactionState, Version};
use crate::coordinator::{CoordinatorError, RequestId};
use crate::message::coordination::{Marking, Verification};
use crate::state::coordinator::{Caller, Coordinator, Delivery};
use crate::terms::ids::{BrokerId, TransactionIndex};
use crate::terms::{Code, CoordinatorTimer};

/// Handles a leader's question about a batch. With version 2 it adds the partition to the transaction.
pub(super) fn on_verify(own: &mut InSlots<'_, '_>, leader: BrokerId, batch: Verification) {
    let config = own.host.cx.config();
    let (producer, partition) = (batch.stamp.producer, config.topic_partition(batch.partition));
    let request = match config.coordination().version() {
        Version::One => Request::Verify(producer, partition),
        Version::Two => Request::Add(producer, [partition].into()),
    };
    on_request(own, batch.id, Caller::Leader(leader, batch), request);
}

pub(super) fn on_request(own: &mut InSlots<'_, '_>, id: TransactionIndex, caller: Caller, request: Request) {
    let caller = (own.host.cx.arrival() == Arrival::InOrder).then_some(caller);
    // In Kafka the connection is refused, after which a sender also looks for the coordinator again.
    if own.host.is_early() {
        return respond(own.host.cx, caller, Err(CoordinatorError::NotCoordinator));
    }
    match own.ask_transaction(&id, RequestId(0), request) {
        Some(response) => respond(own.host.cx, caller, response),
        None => own.state.transactions.entry(id).or_default().caller = caller,
    }
}

pub(super) fn on_marker_response(
    own: &mut InSlots<'_, '_>,
    leader: BrokerId,
    marking: Marking,
    result: Result<(), Code>,
) {
    if own.state.epoch == Some(marking.coordinator) {
        let name = own.host.cx.config().topic_partition(marking.partition);
        own.marked(&marking.id, (marking.partition, name), (marking.marker, leader), result);
    } else if !own.host.cx.config().coordination().rules.markers_by_epoch.is_on()
        && let Some(hosted) = own.state.transactions.get_mut(&marking.id)
    {
        // The cleanup for the earlier epoch finds the pending markers by their transactional id alone.
        hosted.markers.clear();
    }
}

pub(super) fn on_storage_failed(own: &mut InSlots<'_, '_>, leader: BrokerId) {
    let mut sent = Vec::new();
    for (id, hosted) in &own.state.transactions {
        let markers = hosted
            .markers
            .iter()
            .filter(|(_, (_, delivery))| *delivery == Delivery::Sent(leader));
        sent.extend(markers.map(|(partition, (marker, _))| (*id, *partition, *marker)));
    }
    for (id, partition, marker) in sent {
        if own.host.cx.choose("whether a marker finds the failed directory", 2) == 1 {
            let name = own.host.cx.config().topic_partition(partition);
            own.marked(&id, (partition, name), (marker, leader), Err(Code::StorageError));
        }
    }
}

pub(super) fn add_timers(config: &Config, coordinator: &Coordinator, timers: &mut Vec<(CoordinatorTimer, Cost)>) {
    for (id, own) in &coordinator.transactions {
        let state = own.transaction.metadata.as_ref().map(|metadata| metadata.state);
        match state.filter(|_| !own.transaction.is_pending()) {
            Some(TransactionState::Ongoing) => timers.push((CoordinatorTimer::Timeout(*id), Cost::Expiry)),
            Some(TransactionState::Empty | TransactionState::Complete(_)) if config.coordination().ids_expire => {
                timers.push((CoordinatorTimer::Expiry(*id), Cost::Expiry));
            }
            Some(_) | None => {}
        }
        if own.markers.values().any(|(_, delivery)| *delivery == Delivery::Failed) {
            timers.push((CoordinatorTimer::Markers(*id), Cost::Free));
        }
    }
}
