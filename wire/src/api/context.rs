//! The context that a handler gets with a request, and the replies that it can give.

use std::time::{Duration, Instant};

use kafka_protocol::protocol::StrBytes;
use models::terms::ids::{BrokerId, Partition};

use super::convert::text;
use crate::listeners::Endpoints;
use crate::simulation::{PartitionReplica, Simulation};

/// Maximum time for which a request waits.
const WAIT_MAX: Duration = Duration::from_secs(600);

/// The header of a request, and the endpoint that has received it. It gives no access to the cluster.
pub(super) struct RequestContext {
    pub(super) version: i16,
    pub(super) client_id: String,
    pub(super) broker: BrokerId,
    pub(super) listener: String,
    /// The current time, also while the response is delayed.
    pub(super) now: Instant,
}

impl RequestContext {
    /// Returns the replica of a partition on this broker.
    pub(super) fn local_replica(&self, partition: Partition) -> PartitionReplica {
        PartitionReplica {
            broker: self.broker,
            partition,
        }
    }

    /// Returns the advertised host and port of a broker, on the listener of this connection.
    pub(super) fn address_of(&self, endpoints: &Endpoints, broker: BrokerId) -> (StrBytes, i32) {
        let mut of_broker = endpoints.of_broker(broker);
        match of_broker.find(|endpoint| endpoint.listener == self.listener) {
            Some(endpoint) => (text(&endpoint.advertised.0), endpoint.advertised.1.into()),
            None => (StrBytes::default(), -1),
        }
    }

    /// Returns the time at which a timeout of the request ends. Timeouts of clients are real at any speed.
    pub(super) fn deadline(&self, timeout_ms: i32) -> Instant {
        self.now + Duration::from_millis(timeout_ms.max(0).unsigned_abs().into()).min(WAIT_MAX)
    }
}

/// The result of a handler. `D` is its delayed operation, whose `try_complete` returns the response as soon as there is one.
pub(crate) enum Reply<R, D = DelayedResponse<R>> {
    Now(R),
    /// The server tries to complete the operation after each change of the cluster, and at this time. Kafka: `DelayedOperation`.
    Later(Option<Instant>, D),
    /// The request has no response.
    NoResponse,
    /// The connection ends.
    Close,
}

impl<R> Reply<R> {
    pub(super) fn later(
        deadline: Option<Instant>,
        try_complete: impl FnMut(&RequestContext, &Simulation) -> Option<R> + 'static,
    ) -> Self {
        Self::Later(deadline, DelayedResponse(Box::new(try_complete)))
    }
}

type TryComplete<R> = Box<dyn FnMut(&RequestContext, &Simulation) -> Option<R>>;

/// A delayed operation that only waits, and changes nothing in the cluster.
pub(crate) struct DelayedResponse<R>(TryComplete<R>);

impl<R> DelayedResponse<R> {
    pub(super) fn try_complete(&mut self, context: &RequestContext, simulation: &Simulation) -> Option<R> {
        (self.0)(context, simulation)
    }
}
