//! A leader asks a coordinator whether a transaction has its partition, or adds it (KIP-890). Kafka: `AddPartitionsToTxnManager`.
//!
//! Differs from Kafka: the request to another broker takes no time. It fails while the link is cut.

use std::time::{Duration, Instant};

use kafka_protocol::ResponseError;
use models::coordinator::CoordinatorError;
use models::coordinator::txn::{Request, Response};
use models::terms::ids::BrokerId;
use sim_cluster::external::TRANSACTIONS_TOPIC;

use super::Coordinators;
use super::shared::APPEND_TIMEOUT;
use crate::pending::Pending;
use crate::replicas::ReplicaManager;

/// `add.partitions.to.txn.retry.backoff.max.ms`
const RETRY_TIME_MAX: Duration = Duration::from_millis(100);

/// The request of a leader for a `transactional.id`.
pub(crate) struct Verification {
    transactional_id: String,
    request: Request,
    started_at: Instant,
    pending: Option<Pending<Response>>,
}

impl Verification {
    pub(crate) fn new(transactional_id: &str, request: Request, now: Instant) -> Self {
        Self {
            transactional_id: transactional_id.to_owned(),
            request,
            started_at: now,
            pending: None,
        }
    }

    /// Returns the result for the client, as soon as there is one.
    pub(crate) fn poll(
        &mut self,
        coordinators: &mut Coordinators,
        replicas: &mut ReplicaManager<'_>,
        broker: BrokerId,
        now: Instant,
    ) -> Option<Result<(), ResponseError>> {
        let Some(pending) = self
            .pending
            .take()
            .or_else(|| self.send(coordinators, replicas, broker, now))
        else {
            return Some(Err(ResponseError::CoordinatorNotAvailable));
        };
        Some(match pending.get() {
            None if now < self.started_at + APPEND_TIMEOUT => {
                self.pending = Some(pending);
                return None;
            }
            Some(Ok(_)) => Ok(()),
            Some(Err(CoordinatorError::ConcurrentTransactions)) if now < self.started_at + RETRY_TIME_MAX => {
                return None;
            }
            Some(Err(CoordinatorError::ProducerFenced)) => Err(ResponseError::InvalidProducerEpoch),
            None | Some(Err(CoordinatorError::NotCoordinator)) => Err(ResponseError::CoordinatorNotAvailable),
            Some(Err(error)) => ResponseError::try_from_code(error.number()).map_or(Ok(()), Err),
        })
    }

    fn send(
        &self,
        coordinators: &mut Coordinators,
        replicas: &mut ReplicaManager<'_>,
        broker: BrokerId,
        now: Instant,
    ) -> Option<Pending<Response>> {
        let (_, partition) = replicas
            .simulation()
            .partition_for(broker, TRANSACTIONS_TOPIC, &self.transactional_id)?;
        let coordinator = replicas.simulation().reachable_leader(broker, partition)?;
        coordinators
            .handle_transaction_request(replicas, coordinator, &self.transactional_id, self.request.clone(), now)
            .ok()
    }
}
