//! Hosts the transactional ids of one partition of `__transaction_state`, and sends their markers.
//!
//! Kafka: `TransactionStateManager`, `TransactionMarkerChannelManager`.

use alloc::boxed::Box;
use alloc::vec::Vec;

use sim_core::{Arrival, Instant};

use super::side::{CoordinatorSide, Cost};
use crate::Context;
use crate::coordinator::txn::{self, Effect, Input, Request, Response, Transaction, TransactionState, Version};
use crate::coordinator::{CoordinatorError, RequestId};
use crate::message::Msg;
use crate::message::coordination::{Call, Marking, Verification};
use crate::state::coordinator::{Caller, Coordinator, Delivery, HostedTransaction, Owner};
use crate::terms::{BrokerId, Code, CoordinatorTimer, Header, Node, TransactionIndex};

/// Each coordinator epoch has its own block of producer ids. Idempotent producers have the ids below the first block.
const BLOCK: i64 = 1 << 16;

pub(super) fn load(at: &mut CoordinatorSide<'_>, cx: &mut Context<'_>) {
    for id in cx.config().coordination().transactions_in(at.partition) {
        let mut entries = at.loadable(cx).iter().rev();
        let last = entries.find_map(|batch| match batch.header.as_deref() {
            Some(Header::Transaction(own, entry)) if *own == id => Some(entry.clone()),
            Some(_) | None => None,
        });
        let (transaction, effects) = with_context(at, cx, id, |context| Transaction::load(last.flatten(), context));
        at.coordinator.transactions.entry(id).or_default().transaction = transaction;
        perform(at, cx, id, effects);
    }
}

/// Refuses the requests that wait, and drops the markers.
pub(super) fn unload(at: &mut CoordinatorSide<'_>, cx: &mut Context<'_>) {
    for id in at.coordinator.transactions.keys().copied().collect::<Vec<_>>() {
        handle(at, cx, id, Input::Resigned);
    }
    at.coordinator.transactions.clear();
}

/// Handles a leader's question about a batch. With version 2 it adds the partition to the transaction.
pub(super) fn on_verify(at: &mut CoordinatorSide<'_>, cx: &mut Context<'_>, leader: BrokerId, batch: Verification) {
    let (producer, partition) = (batch.stamp.producer, cx.config().topic_partition(batch.partition));
    let request = match cx.config().coordination().version() {
        Version::One => Request::Verify(producer, partition),
        Version::Two => Request::Add(producer, [partition].into()),
    };
    on_request(at, cx, batch.id, Caller::Leader(leader, batch), request);
}

pub(super) fn on_request(
    at: &mut CoordinatorSide<'_>,
    cx: &mut Context<'_>,
    id: TransactionIndex,
    caller: Caller,
    request: Request,
) {
    let caller = (cx.arrival() == Arrival::InOrder).then_some(caller);
    let Some(own) = at.coordinator.transactions.get(&id) else {
        return respond(cx, caller, Err(CoordinatorError::NotCoordinator));
    };
    let (mut next, input) = (own.transaction.clone(), Input::Request(RequestId(0), request));
    let effects = with_context(at, cx, id, |context| next.handle(input, context));
    if let [Effect::Respond(_, response)] = effects[..] {
        return respond(cx, caller, response);
    }
    if at.replicated().accepts_writes(cx).is_err() {
        return respond(cx, caller, Err(CoordinatorError::CoordinatorNotAvailable));
    }
    let own = hosted(at, id);
    (own.transaction, own.caller) = (next, caller);
    perform(at, cx, id, effects);
}

pub(super) fn on_appended(at: &mut CoordinatorSide<'_>, cx: &mut Context<'_>, id: TransactionIndex) {
    handle(at, cx, id, Input::Appended);
}

/// Handles the response to a marker. Kafka: `TransactionMarkerRequestCompletionHandler`.
pub(super) fn on_marked(
    at: &mut CoordinatorSide<'_>,
    cx: &mut Context<'_>,
    leader: BrokerId,
    marking: Marking,
    result: Result<(), Code>,
) {
    let Marking { id, partition, .. } = marking;
    if at.coordinator.epoch != Some(marking.coordinator) {
        return;
    }
    let markers = &mut hosted(at, id).markers;
    if markers.get(&partition) != Some(&(marking.marker, Delivery::Sent(leader))) {
        return;
    }
    match result {
        Ok(()) => {
            markers.remove(&partition);
            handle(at, cx, id, Input::MarkerWritten(cx.config().topic_partition(partition)));
        }
        // The coordinator takes itself for replaced, and leaves the transaction to its successor.
        Err(Code::InvalidProducerEpoch | Code::TransactionCoordinatorFenced) => markers.clear(),
        Err(_) => {
            markers.insert(partition, (marking.marker, Delivery::Failed));
        }
    }
}

pub(super) fn add_timers(coordinator: &Coordinator, timers: &mut Vec<(CoordinatorTimer, Cost)>) {
    for (id, own) in &coordinator.transactions {
        let state = own.transaction.metadata.as_ref().map(|metadata| metadata.state);
        let is_writing = coordinator
            .writes
            .iter()
            .any(|(_, owner)| *owner == Owner::Transaction(*id));
        if state == Some(TransactionState::Ongoing) && !is_writing {
            timers.push((CoordinatorTimer::Timeout(*id), Cost::Expiry));
        }
        if own.markers.values().any(|(_, delivery)| *delivery == Delivery::Failed) {
            timers.push((CoordinatorTimer::Markers(*id), Cost::Free));
        }
    }
}

pub(super) fn on_timeout(at: &mut CoordinatorSide<'_>, cx: &mut Context<'_>, id: TransactionIndex) {
    handle(at, cx, id, Input::Fired(txn::Timer::Timeout));
}

pub(super) fn on_backoff(at: &mut CoordinatorSide<'_>, id: TransactionIndex) {
    change_deliveries(hosted(at, id), Delivery::Failed, Delivery::Due);
}

pub(super) fn fail_markers(coordinator: &mut Coordinator, leader: BrokerId) {
    for own in coordinator.transactions.values_mut() {
        change_deliveries(own, Delivery::Sent(leader), Delivery::Failed);
    }
}

/// Sends each marker that is due, if the metadata has a leader for its partition.
pub(super) fn send_markers(at: &mut CoordinatorSide<'_>, cx: &mut Context<'_>) {
    let Some(coordinator) = at.coordinator.epoch else {
        return;
    };
    for (id, own) in &mut at.coordinator.transactions {
        for (partition, (marker, delivery)) in &mut own.markers {
            let leader = at.image.0.partition(*partition).and_then(|state| state.leader);
            if let Some(leader) = leader.filter(|_| *delivery == Delivery::Due) {
                *delivery = Delivery::Sent(leader);
                let marking = Marking {
                    id: *id,
                    partition: *partition,
                    marker: *marker,
                    coordinator,
                };
                cx.send(Node::Broker(leader), Msg::Call(Box::new(Call::Mark(marking))));
            }
        }
    }
}

fn change_deliveries(own: &mut HostedTransaction, from: Delivery, to: Delivery) {
    let deliveries = own.markers.values_mut().map(|(_, delivery)| delivery);
    deliveries
        .filter(|delivery| **delivery == from)
        .for_each(|delivery| *delivery = to);
}

fn handle(at: &mut CoordinatorSide<'_>, cx: &mut Context<'_>, id: TransactionIndex, input: Input) {
    let mut next = hosted(at, id).transaction.clone();
    let effects = with_context(at, cx, id, |context| next.handle(input, context));
    hosted(at, id).transaction = next;
    perform(at, cx, id, effects);
}

fn perform(at: &mut CoordinatorSide<'_>, cx: &mut Context<'_>, id: TransactionIndex, effects: Vec<Effect>) {
    for effect in effects {
        match effect {
            Effect::Respond(_, response) => respond(cx, hosted(at, id).caller.take(), response),
            Effect::Append(entry) => at.store(cx, Owner::Transaction(id), Header::Transaction(id, entry)),
            Effect::WriteMarker(partition, marker) => {
                let partition = cx.config().partition_named(&partition);
                hosted(at, id).markers.insert(partition, (marker, Delivery::Due));
            }
            // The timeout follows from the state, and transactional ids do not expire without a clock.
            Effect::SetTimer(_) | Effect::TakeProducerId => {}
        }
    }
}

fn respond(cx: &mut Context<'_>, caller: Option<Caller>, response: Response) {
    let (to, call) = match caller {
        Some(Caller::Client(client, turn)) => (Node::Client(client), Call::TransactionResponse(turn, response)),
        Some(Caller::Leader(leader, batch)) => (Node::Broker(leader), Call::Verified(batch, response)),
        None => return,
    };
    cx.send(to, Msg::Call(Box::new(call)));
}

fn hosted<'a>(at: &'a mut CoordinatorSide<'_>, id: TransactionIndex) -> &'a mut HostedTransaction {
    let found = at.coordinator.transactions.get_mut(&id);
    found.expect("a coordinator has loaded all transactional ids of its partition")
}

fn with_context<T>(
    at: &CoordinatorSide<'_>,
    cx: &Context<'_>,
    id: TransactionIndex,
    handler: impl FnOnce(&txn::Context<'_>) -> T,
) -> T {
    let epoch = at.coordinator.epoch.unwrap_or_default();
    handler(&txn::Context {
        config: &cx.config().coordination().of_transactions(),
        now: Instant::ZERO,
        next_producer_id: BLOCK * (i64::from(epoch.0) + 1) + i64::from(id.0),
    })
}
