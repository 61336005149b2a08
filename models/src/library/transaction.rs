//! The requests of a transactional producer to its coordinator, and the errors of leaders. Kafka: `TransactionManager`.

use sim_core::Span;

use crate::coordinator::txn::{Producer, Request, Version};
use crate::coordinator::{TopicPartition, TxnResult};
use crate::state::application::{Numbering, TxnRequest};
use crate::terms::Code;
use crate::terms::ids::Partition;

impl Code {
    /// Returns true if this error of a leader fails a batch or a marker of a transaction. All others are retried.
    pub fn fails_transaction(self) -> bool {
        let is_outdated = matches!(self, Self::InvalidProducerEpoch | Self::TransactionCoordinatorFenced);
        is_outdated
            || matches!(
                self,
                Self::OutOfOrderSequence | Self::UnknownProducerId | Self::InvalidTxnState
            )
    }
}

impl Numbering {
    /// Returns the request that must precede a batch for this partition. With version 2 its leader adds the partition (KIP-890).
    pub(crate) fn enlist(&mut self, partition: Partition, version: Version) -> Option<TxnRequest> {
        (version == Version::One && self.added.insert(partition)).then_some(TxnRequest::Add(partition))
    }

    /// Returns a request as the coordinator gets it. `timeout` is `transaction.timeout.ms`.
    pub(crate) fn to_coordinator(
        &self,
        request: TxnRequest,
        (version, timeout): (Version, Span),
        name: impl FnOnce(Partition) -> TopicPartition,
    ) -> Request {
        match (request, self.producer) {
            (TxnRequest::Init, current) | (_, current @ None) => Request::Init { timeout, current },
            (TxnRequest::Add(partition), Some(own)) => Request::Add(own, [name(partition)].into()),
            (TxnRequest::End(outcome), Some(own)) => Request::End(own, outcome, version),
            (TxnRequest::Abandon, Some(own)) => Request::End(own, TxnResult::Abort, version),
        }
    }

    /// Handles a successful response, and returns the next request: with version 1, a failed batch needs a new epoch (KIP-360).
    pub(crate) fn confirm(&mut self, request: TxnRequest, producer: Producer, version: Version) -> Option<TxnRequest> {
        self.continue_as(producer);
        if matches!(request, TxnRequest::End(_) | TxnRequest::Abandon) {
            self.added.clear();
        }
        (request == TxnRequest::Abandon && version == Version::One).then_some(TxnRequest::Init)
    }
}
