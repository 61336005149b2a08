//! A leader asks a coordinator whether a transaction has its partition, or adds it (KIP-890). Kafka: `AddPartitionsToTxnManager`.
//!
//! Differs from Kafka: the request to another broker takes no time. It fails while the link is cut.

use std::time::{Duration, Instant};

use kafka_protocol::ResponseError;
use models::coordinator::CoordinatorError;
use models::coordinator::txn::{Request, Response};
use models::terms::ids::BrokerId;
use sim_cluster::outside::TRANSACTIONS_TOPIC;

use super::{APPEND_TIMEOUT, Pending};
use crate::edge::Edge;

/// `add.partitions.to.txn.retry.backoff.max.ms`
const RETRIES: Duration = Duration::from_millis(100);

/// The request of a leader for a `transactional.id`.
pub(crate) struct Inquiry {
    id: String,
    request: Request,
    begin: Instant,
    pending: Option<Pending<Response>>,
}

impl Inquiry {
    pub(crate) fn new(id: &str, request: Request, now: Instant) -> Self {
        Self {
            id: id.to_owned(),
            request,
            begin: now,
            pending: None,
        }
    }

    /// Returns the result for the client, as soon as there is one.
    pub(crate) fn poll(
        &mut self,
        edge: &mut Edge,
        broker: BrokerId,
        now: Instant,
    ) -> Option<Result<(), ResponseError>> {
        let Some(pending) = self.pending.take().or_else(|| self.send(edge, broker, now)) else {
            return Some(Err(ResponseError::CoordinatorNotAvailable));
        };
        Some(match pending.get() {
            None if now < self.begin + APPEND_TIMEOUT => {
                self.pending = Some(pending);
                return None;
            }
            Some(Ok(_)) => Ok(()),
            Some(Err(CoordinatorError::ConcurrentTransactions)) if now < self.begin + RETRIES => return None,
            Some(Err(CoordinatorError::ProducerFenced)) => Err(ResponseError::InvalidProducerEpoch),
            None | Some(Err(CoordinatorError::NotCoordinator)) => Err(ResponseError::CoordinatorNotAvailable),
            Some(Err(error)) => ResponseError::try_from_code(error.number()).map_or(Ok(()), Err),
        })
    }

    fn send(&self, edge: &mut Edge, broker: BrokerId, now: Instant) -> Option<Pending<Response>> {
        let (_, partition) = edge.simulation.partition_for(broker, TRANSACTIONS_TOPIC, &self.id)?;
        let coordinator = edge.simulation.reachable_leader(broker, partition)?;
        edge.ask_transaction(coordinator, &self.id, self.request.clone(), now)
            .ok()
    }
}
