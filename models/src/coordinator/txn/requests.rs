//! Decides the requests for a `transactional.id`, as pure functions of its state. Kafka: `TransactionCoordinator`.

use sim_core::Span;

use super::message::{Context, Response, Version};
use super::state::{Metadata, Producer, TransactionState};
use crate::coordinator::error::CoordinatorError;
use crate::coordinator::terms::{Partitions, TopicPartition, TxnResult};

/// The result of a request that is not refused at once.
pub(super) enum Decision {
    /// The request is successful without a new entry.
    Unchanged(Producer),
    /// The response follows the replication of this entry.
    Store(Metadata, Response),
    /// The epoch for a fence does not fit into 16 bits.
    Overflow,
}

type Decided = Result<Decision, CoordinatorError>;

/// Gives a producer the next epoch. An open transaction is aborted first, and the producer asks again.
pub(super) fn init(own: Option<&Metadata>, timeout: Span, current: Option<Producer>, context: &Context<'_>) -> Decided {
    if timeout == Span::default() || timeout > context.config.timeout_max {
        return Err(CoordinatorError::InvalidTransactionTimeout);
    }
    let fresh = Producer {
        id: context.next_producer_id,
        epoch: 0,
    };
    let producer = match own {
        None => fresh,
        Some(own) if current.is_some_and(|current| current.id != own.producer.id && own.previous != Some(current)) => {
            return Err(CoordinatorError::ProducerFenced);
        }
        Some(own) => match own.state {
            TransactionState::Prepared(_) => return Err(CoordinatorError::ConcurrentTransactions),
            TransactionState::Ongoing => {
                let aborted = fence(own, context.config.fence_epochs.max(1), context);
                let store = |aborted| Decision::Store(aborted, Err(CoordinatorError::ConcurrentTransactions));
                return Ok(aborted.map_or(Decision::Overflow, store));
            }
            TransactionState::Empty | TransactionState::Complete(_) => match current {
                Some(current) if own.previous == Some(current) => own.producer,
                Some(current) if current != own.producer => return Err(CoordinatorError::ProducerFenced),
                Some(_) | None if own.producer.is_exhausted() => fresh,
                Some(_) | None => own.producer.bumped(),
            },
        },
    };
    let next = Metadata {
        producer,
        previous: current.filter(|_| own.is_some()),
        timeout,
        begun: own.and_then(|own| own.begun).filter(|_| context.config.keeps_start),
        ..Metadata::default()
    };
    Ok(Decision::Store(next, Ok(producer)))
}

/// Returns the prepared abort with which the coordinator takes a transaction away from its producer. `None` if no epoch is left for it.
pub(super) fn fence(own: &Metadata, epochs: i16, context: &Context<'_>) -> Option<Metadata> {
    let epoch = own.producer.epoch.checked_add(epochs)?;
    Some(Metadata {
        producer: Producer { epoch, ..own.producer },
        previous: None,
        next_id: (epoch == i16::MAX).then_some(context.next_producer_id),
        state: TransactionState::Prepared(TxnResult::Abort),
        ..own.clone()
    })
}

fn may_write(own: &Metadata, producer: Producer) -> Result<(), CoordinatorError> {
    match own.state {
        _ if producer.id != own.producer.id => Err(CoordinatorError::InvalidProducerIdMapping),
        _ if producer.epoch != own.producer.epoch => Err(CoordinatorError::ProducerFenced),
        TransactionState::Prepared(_) => Err(CoordinatorError::ConcurrentTransactions),
        TransactionState::Empty | TransactionState::Ongoing | TransactionState::Complete(_) => Ok(()),
    }
}

/// Adds partitions to the transaction. The first ones begin it.
pub(super) fn add(own: &Metadata, producer: Producer, partitions: Partitions, context: &Context<'_>) -> Decided {
    may_write(own, producer)?;
    let mut next = own.clone();
    if own.state != TransactionState::Ongoing {
        (next.state, next.begun) = (TransactionState::Ongoing, Some(context.now));
    } else if partitions.is_subset(&own.partitions) {
        return Ok(Decision::Unchanged(producer));
    }
    next.partitions.extend(partitions);
    Ok(Decision::Store(next, Ok(producer)))
}

pub(super) fn verify(own: &Metadata, producer: Producer, partition: &TopicPartition) -> Decided {
    may_write(own, producer)?;
    if own.partitions.contains(partition) {
        Ok(Decision::Unchanged(producer))
    } else {
        Err(CoordinatorError::InvalidTxnState)
    }
}

/// Stores the result of a transaction. With version 2 a repeated request has the epoch before the current one.
pub(super) fn end(
    own: &Metadata,
    producer: Producer,
    outcome: TxnResult,
    version: Version,
    context: &Context<'_>,
) -> Decided {
    let is_current = producer == own.producer;
    let is_repeated = match version {
        Version::One => is_current,
        Version::Two => !is_current && (producer.bumped() == own.producer || producer.id != own.producer.id),
    };
    let may_abort_nothing = version == Version::Two && outcome == TxnResult::Abort;
    match own.state {
        // Kafka 4.x checks for a pending transition first. The completion is pending while markers are written.
        TransactionState::Prepared(_) if version == Version::Two => {
            return Err(CoordinatorError::ConcurrentTransactions);
        }
        TransactionState::Ongoing if is_current => {}
        TransactionState::Complete(stored) if is_repeated && stored == outcome => {
            return Ok(Decision::Unchanged(own.producer));
        }
        TransactionState::Prepared(stored) if is_repeated && stored == outcome => {
            return Err(CoordinatorError::ConcurrentTransactions);
        }
        TransactionState::Prepared(_) | TransactionState::Complete(_) if is_repeated => {
            return Err(CoordinatorError::InvalidTxnState);
        }
        TransactionState::Empty | TransactionState::Complete(_) if is_current && may_abort_nothing => {}
        TransactionState::Empty | TransactionState::Complete(_) if is_current => {
            return Err(CoordinatorError::InvalidTxnState);
        }
        TransactionState::Empty
        | TransactionState::Ongoing
        | TransactionState::Prepared(_)
        | TransactionState::Complete(_) => {
            return Err(CoordinatorError::ProducerFenced);
        }
    }
    let mut next = own.clone();
    next.state = TransactionState::Prepared(outcome);
    if version == Version::Two {
        next.next_id = producer.is_exhausted().then_some(context.next_producer_id);
        (next.producer, next.previous) = (producer.bumped(), Some(producer));
    }
    let continues = next.next_id.map_or(next.producer, |id| Producer { id, epoch: 0 });
    Ok(Decision::Store(next, Ok(continues)))
}
