//! Passes each input of a `transactional.id` to its handler. A new state takes effect when its entry is replicated.

use alloc::vec::Vec;

use serde::{Deserialize, Serialize};

use super::message::{Context, Effect, Input, Marker, Request, Response, Timer};
use super::requests::{self, Decision};
use super::state::{Metadata, Producer, TransactionState};
use crate::coordinator::error::CoordinatorError;
use crate::coordinator::terms::RequestId;

/// A `transactional.id` at its coordinator. The default is one that does not exist.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Transaction {
    /// The replicated state. After the result is stored, it has only the partitions whose markers are missing.
    pub metadata: Option<Metadata>,
    pending: Option<Transition>,
}

/// An entry that is not replicated yet, with the response that waits for it.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
struct Transition {
    entry: Option<Metadata>,
    response: Option<(RequestId, Response)>,
}

impl Transaction {
    /// Returns the state that a new coordinator reads from the last entry of its log, with its timer and its missing markers.
    pub fn load(entry: Option<Metadata>, context: &Context<'_>) -> (Self, Vec<Effect>) {
        let (mut transaction, mut effects) = (Self::default(), Vec::new());
        transaction.enter(entry, context, &mut effects);
        (transaction, effects)
    }

    /// Handles an input, and returns its effects in order.
    pub fn handle(&mut self, input: Input, context: &Context<'_>) -> Vec<Effect> {
        let mut effects = Vec::new();
        match input {
            Input::Request(id, request) => match self.decide(request, context) {
                Ok(Decision::Unchanged(producer)) => effects.push(Effect::Respond(id, Ok(producer))),
                Ok(Decision::Store(entry, response)) => {
                    self.store(Some(entry), Some((id, response)), context, &mut effects)
                }
                Ok(Decision::Overflow) => {
                    self.set_epoch(i16::MAX);
                    effects.push(Effect::Respond(id, Err(CoordinatorError::UnknownServerError)));
                }
                Err(error) => effects.push(Effect::Respond(id, Err(error))),
            },
            Input::Fired(timer) => self.fired(timer, context, &mut effects),
            Input::Appended => {
                if let Some(Transition { entry, response }) = self.pending.take() {
                    effects.extend(response.map(|(id, response)| Effect::Respond(id, response)));
                    self.enter(entry, context, &mut effects);
                }
            }
            Input::AppendRefused => self.roll_back(context),
            Input::MarkerWritten(partition) => {
                let prepared = self
                    .metadata
                    .as_mut()
                    .filter(|own| matches!(own.state, TransactionState::Prepared(_)));
                if prepared.is_some_and(|own| own.partitions.remove(&partition)) {
                    self.complete(context, &mut effects);
                }
            }
            Input::Resigned => {
                let waiting = self.pending.take().and_then(|pending| pending.response);
                effects.extend(waiting.map(|(id, _)| Effect::Respond(id, Err(CoordinatorError::NotCoordinator))));
            }
        }
        effects
    }

    /// Returns true if a transition has begun. Requests get `CONCURRENT_TRANSACTIONS` until it ends.
    pub fn is_pending(&self) -> bool {
        self.pending.is_some()
    }

    /// Ends a transition whose append has failed. Only a fence has an error as its response.
    fn roll_back(&mut self, context: &Context<'_>) {
        let safeguards = context.config.safeguards;
        match self.pending.take() {
            Some(expiry @ Transition { entry: None, .. }) if !safeguards.failed_expiry_ends => {
                self.pending = Some(expiry)
            }
            Some(Transition {
                entry: Some(fence),
                response: Some((_, Err(_))),
            }) if !safeguards.failed_fence_keeps_epoch => {
                self.set_epoch(fence.producer.epoch);
            }
            Some(_) | None => {}
        }
    }

    /// Changes the epoch without an entry. Kafka does so before it prepares the abort of a fence.
    fn set_epoch(&mut self, epoch: i16) {
        if let Some(own) = &mut self.metadata {
            own.producer.epoch = epoch;
        }
    }

    fn decide(&self, request: Request, context: &Context<'_>) -> Result<Decision, CoordinatorError> {
        let own = |producer: Producer| {
            let metadata = self.metadata.as_ref();
            let is_own = |own: &&Metadata| own.producer.id == producer.id || own.previous == Some(producer);
            metadata
                .filter(is_own)
                .ok_or(CoordinatorError::InvalidProducerIdMapping)
        };
        let decision = match request {
            Request::Verify(producer, partition) => return requests::verify(own(producer)?, producer, &partition),
            Request::Init { timeout, current } => requests::init(self.metadata.as_ref(), timeout, current, context),
            Request::Add(producer, partitions) => requests::add(own(producer)?, producer, partitions, context),
            Request::End(producer, outcome, version) => {
                requests::end(own(producer)?, producer, outcome, version, context)
            }
        };
        match self.pending {
            Some(_) => Err(CoordinatorError::ConcurrentTransactions),
            None => decision,
        }
    }

    /// A timer that fires during an append has no effect, because the new state sets its own.
    fn fired(&mut self, timer: Timer, context: &Context<'_>, effects: &mut Vec<Effect>) {
        let Some(metadata) = self.metadata.as_ref().filter(|_| self.pending.is_none()) else {
            return;
        };
        match (timer, metadata.state) {
            (Timer::Timeout, TransactionState::Ongoing) => {
                match requests::fence(metadata, context.config.fence_epochs, context) {
                    Some(aborted) => self.store(Some(aborted), None, context, effects),
                    None => self.set_epoch(i16::MAX),
                }
            }
            (Timer::Expiry, TransactionState::Empty | TransactionState::Complete(_)) => {
                self.store(None, None, context, effects)
            }
            (Timer::Timeout | Timer::Expiry, _) => {}
        }
    }

    fn store(
        &mut self,
        mut entry: Option<Metadata>,
        response: Option<(RequestId, Response)>,
        context: &Context<'_>,
        effects: &mut Vec<Effect>,
    ) {
        let ids = |own: Option<&Metadata>| [own.map(|own| own.producer.id), own.and_then(|own| own.next_id)];
        let next = Some(context.next_producer_id);
        if ids(entry.as_ref()).contains(&next) && !ids(self.metadata.as_ref()).contains(&next) {
            effects.push(Effect::TakeProducerId);
        }
        if let Some(entry) = &mut entry {
            entry.updated = context.now;
        }
        effects.push(Effect::Append(entry.clone()));
        self.pending = Some(Transition { entry, response });
    }

    /// Takes a replicated state, sets its timer, and writes the markers of a prepared transaction.
    fn enter(&mut self, entry: Option<Metadata>, context: &Context<'_>, effects: &mut Vec<Effect>) {
        self.metadata = entry;
        let left = |since, span: sim_core::Span| span.saturating_sub(context.now.saturating_since(since));
        let timer = self.metadata.as_ref().and_then(|own| match own.state {
            TransactionState::Ongoing => Some((Timer::Timeout, left(own.begun?, own.timeout))),
            TransactionState::Empty | TransactionState::Complete(_) => {
                Some((Timer::Expiry, left(own.updated, context.config.expiration)))
            }
            TransactionState::Prepared(_) => None,
        });
        effects.push(Effect::SetTimer(timer));
        if let Some(own) = &self.metadata
            && let TransactionState::Prepared(outcome) = own.state
        {
            let producer = own.producer;
            let markers = own.partitions.iter().cloned();
            effects.extend(markers.map(|partition| Effect::WriteMarker(partition, Marker { producer, outcome })));
            self.complete(context, effects);
        }
    }

    /// Stores the end of a prepared transaction when no marker is missing. Kafka: `TransactionMetadata.prepareComplete`.
    fn complete(&mut self, context: &Context<'_>, effects: &mut Vec<Effect>) {
        let Some(mut next) = self.metadata.clone().filter(|own| own.partitions.is_empty()) else {
            return;
        };
        if let TransactionState::Prepared(outcome) = next.state {
            next.state = TransactionState::Complete(outcome);
            if let Some(id) = next.next_id.take() {
                next.producer = Producer { id, epoch: 0 };
            }
            self.store(Some(next), None, context, effects);
        }
    }
}
