//! Runs the handlers of the transactional ids of one partition of `__transaction_state`, and sends their markers.

use alloc::collections::BTreeMap;
use alloc::vec::Vec;

use sim_core::Span;

use super::{Host, Record, Runtime};
use crate::coordinator::txn::{Context, Effect, Input, Marker, Metadata, Request, Response, Timer, Transaction};
use crate::coordinator::{CoordinatorError, RequestId, TopicPartition};
use crate::state::coordinator::{ClockedTimer, Delivery, HostedTransaction};
use crate::terms::Code;
use crate::terms::ids::{BrokerId, Partition};

/// The pause before a marker is sent again.
const BACKOFF: Span = Span::from_ms(100);

impl<H: Host> Runtime<'_, H> {
    /// Handles a request for a transactional id. Returns the response, unless it waits for an append.
    pub fn ask_transaction(&mut self, id: &H::Transaction, number: RequestId, request: Request) -> Option<Response> {
        if self.state.epoch.is_none() {
            return Some(Err(CoordinatorError::NotCoordinator));
        }
        let known = self.state.transactions.get(id);
        let mut next = known.map(|own| own.transaction.clone()).unwrap_or_default();
        let input = Input::Request(number, request);
        let effects = in_context(&self.host, id, |context| next.handle(input, context));
        let response = match effects[..] {
            [Effect::Respond(_, response)] => response,
            _ if self.accepts_writes() => {
                self.hosted(id).transaction = next;
                self.perform_for_transaction(id, effects);
                return None;
            }
            _ => {
                in_context(&self.host, id, |context| next.handle(Input::AppendRefused, context));
                Err(CoordinatorError::CoordinatorNotAvailable)
            }
        };
        if let Some(own) = self.state.transactions.get_mut(id) {
            own.transaction = next;
        }
        Some(response)
    }

    /// Deletes an idle transactional id, unless too few replicas are in sync.
    pub(in crate::hosting) fn expire_transaction(&mut self, id: &H::Transaction) {
        if self.accepts_writes() {
            return self.drive_transaction(id, Input::Fired(Timer::Expiry));
        }
        let transaction = &mut self.state.transactions.entry(id.clone()).or_default().transaction;
        for input in [Input::Fired(Timer::Expiry), Input::AppendRefused] {
            in_context(&self.host, id, |context| transaction.handle(input, context));
        }
    }

    /// Gives a transactional id an input, and performs the effects.
    pub(crate) fn drive_transaction(&mut self, id: &H::Transaction, input: Input) {
        let transaction = &mut self.state.transactions.entry(id.clone()).or_default().transaction;
        let effects = in_context(&self.host, id, |context| transaction.handle(input, context));
        self.perform_for_transaction(id, effects);
    }

    /// Handles the response of a leader to a marker. Kafka: `TransactionMarkerRequestCompletionHandler`.
    pub fn marked(
        &mut self,
        id: &H::Transaction,
        (partition, name): (Partition, TopicPartition),
        (marker, leader): (Marker, BrokerId),
        result: Result<(), Code>,
    ) {
        let Some(HostedTransaction { markers, .. }) = self.state.transactions.get_mut(id) else {
            return;
        };
        if markers.get(&partition) != Some(&(marker, Delivery::Sent(leader))) {
            return;
        }
        match result {
            Ok(()) => {
                markers.remove(&partition);
                self.drive_transaction(id, Input::MarkerWritten(name));
            }
            // The coordinator takes itself for replaced, and leaves the transaction to its successor.
            Err(Code::InvalidProducerEpoch | Code::TransactionCoordinatorFenced) => markers.clear(),
            // The handler throws an exception, and the marker is in no queue afterwards.
            Err(Code::StorageError) if !self.host.transaction_config().safeguards.storage_error_retried => {
                markers.remove(&partition);
            }
            Err(_) => {
                markers.insert(partition, (marker, Delivery::Failed));
                self.arm(ClockedTimer::Markers(id.clone()), self.host.now() + BACKOFF);
            }
        }
    }

    /// Makes the markers of a transactional id due that have failed.
    pub(crate) fn retry_markers(&mut self, id: &H::Transaction) {
        if let Some(own) = self.state.transactions.get_mut(id) {
            own.change_deliveries(Delivery::Failed, Delivery::Due);
        }
    }

    pub(super) fn load_transactions(&mut self, stored: BTreeMap<H::Transaction, Option<Metadata>>) {
        for (id, entry) in stored {
            let (transaction, effects) = in_context(&self.host, &id, |context| Transaction::load(entry, context));
            self.hosted(&id).transaction = transaction;
            self.perform_for_transaction(&id, effects);
        }
    }

    /// Sends each marker that is due, if the metadata has a leader for its partition.
    pub(super) fn send_markers(&mut self) {
        for (id, own) in &mut self.state.transactions {
            for (partition, (marker, delivery)) in &mut own.markers {
                if *delivery == Delivery::Due
                    && let Some(leader) = self.host.send_marker(id, *partition, *marker)
                {
                    *delivery = Delivery::Sent(leader);
                }
            }
        }
    }

    fn perform_for_transaction(&mut self, id: &H::Transaction, effects: Vec<Effect>) {
        for effect in effects {
            match effect {
                Effect::Respond(number, response) => {
                    let own = self.state.transactions.entry(id.clone()).or_default();
                    self.host.respond_for_transaction(own, number, response);
                }
                Effect::Append(entry) => self.append(Record::Transaction(id.clone(), entry)),
                Effect::WriteMarker(name, marker) => match self.host.partition(&name) {
                    Some(partition) => drop(self.hosted(id).markers.insert(partition, (marker, Delivery::Due))),
                    None => self.drive_transaction(id, Input::MarkerWritten(name)),
                },
                // Without a clock the timeout follows from the state, and so does the expiry.
                Effect::SetTimer(next) => {
                    for timer in [Timer::Timeout, Timer::Expiry] {
                        self.state
                            .deadlines
                            .remove(&ClockedTimer::Transaction(id.clone(), timer));
                    }
                    if let Some((timer, span)) = next {
                        let at = self.host.checked_at(timer, self.host.now() + span);
                        self.arm(ClockedTimer::Transaction(id.clone(), timer), at);
                    }
                }
                Effect::TakeProducerId => self.host.take_producer_id(),
            }
        }
        // A slot keeps all transactional ids of its configuration.
        if H::HAS_CLOCK && self.state.transactions.get(id) == Some(&HostedTransaction::default()) {
            self.state.transactions.remove(id);
        }
    }

    fn hosted(&mut self, id: &H::Transaction) -> &mut HostedTransaction {
        self.state.transactions.entry(id.clone()).or_default()
    }
}

impl HostedTransaction {
    pub(in crate::hosting) fn change_deliveries(&mut self, from: Delivery, to: Delivery) {
        let deliveries = self.markers.values_mut().map(|(_, delivery)| delivery);
        deliveries
            .filter(|delivery| **delivery == from)
            .for_each(|delivery| *delivery = to);
    }
}

fn in_context<H: Host, T>(host: &H, id: &H::Transaction, handler: impl FnOnce(&Context<'_>) -> T) -> T {
    handler(&Context {
        config: &host.transaction_config(),
        now: host.now(),
        next_producer_id: host.next_producer_id(id),
    })
}
