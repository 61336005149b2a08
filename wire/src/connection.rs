//! The connections of clients: one request at a time, over a link that can be slow or cut.

use std::collections::BTreeMap;
use std::time::{Duration, Instant};

use bytes::Bytes;
use models::terms::ids::BrokerId;

use crate::api::{self, Call, Poll, Reply};
use crate::edge::Edge;
use crate::net::Socket;

/// The network between all clients and one broker.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Link {
    /// Requests and responses wait, and neither end gets an error.
    pub(crate) is_cut: bool,
    /// The extra latency in each direction.
    pub(crate) delay: Duration,
    /// The next `Produce` request loses its connection, and reaches the broker so much later.
    pub(crate) late: Option<Duration>,
}

/// The links that are not healthy.
pub(crate) type Links = BTreeMap<BrokerId, Link>;

/// The progress of the current request.
enum Stage {
    Idle,
    /// The request reaches the broker at this time.
    Arriving(Instant, Bytes),
    Waiting(Option<Instant>, Poll<Bytes>),
    /// The response reaches the client at this time.
    Leaving(Instant, Bytes),
}

/// A connection to one endpoint.
pub(crate) struct Connection {
    pub(crate) endpoint: usize,
    /// `None` if the connection is closed, and its last request is still on its way.
    socket: Option<Socket>,
    stage: Stage,
}

impl Connection {
    pub(crate) fn new(endpoint: usize, socket: Socket) -> Self {
        Self {
            endpoint,
            socket: Some(socket),
            stage: Stage::Idle,
        }
    }

    /// Takes a request that the client has sent.
    pub(crate) fn receive(&mut self, request: Bytes, link: &mut Link, now: Instant) {
        let late = link.late.take_if(|_| api::is_produce(&request));
        if late.is_some() {
            self.socket = None;
        }
        self.stage = Stage::Arriving(now + link.delay + late.unwrap_or_default(), request);
    }

    /// Returns true if a request is in progress.
    pub(crate) fn is_busy(&self) -> bool {
        !matches!(self.stage, Stage::Idle)
    }

    /// Returns true if the client still has this connection.
    pub(crate) fn is_open(&self) -> bool {
        self.socket.is_some()
    }

    /// Returns the time at which the request goes on, unless a change of the cluster comes first.
    pub(crate) fn deadline(&self) -> Option<Instant> {
        match self.stage {
            Stage::Idle => None,
            Stage::Arriving(at, _) | Stage::Leaving(at, _) => Some(at),
            Stage::Waiting(deadline, _) => deadline,
        }
    }

    /// Passes a request that has arrived to its handler. Returns false if the connection ends.
    pub(crate) fn begin(&mut self, edge: &mut Edge, link: Link, now: Instant) -> bool {
        let Stage::Arriving(at, request) = &self.stage else {
            return true;
        };
        let (simulation, broker) = (&edge.simulation, edge.endpoints[self.endpoint].broker);
        if *at > now || link.is_cut || !simulation.works(broker) || api::must_wait(request, simulation, broker) {
            return true;
        }
        let endpoint = self.endpoint;
        self.stage = match api::handle(&mut Call { edge, endpoint, now }, request.clone()) {
            Ok(Reply::Now(response)) => Stage::Leaving(now + link.delay, response),
            Ok(Reply::Later(deadline, poll)) => Stage::Waiting(deadline, poll),
            Ok(Reply::Silence) => Stage::Leaving(now, Bytes::new()),
            Ok(Reply::Close) => return false,
            Err(why) => {
                edge.warn(why);
                return false;
            }
        };
        self.is_open()
    }

    /// Sends the response, if there is one by now.
    pub(crate) fn finish(&mut self, edge: &mut Edge, link: Link, now: Instant) {
        let endpoint = self.endpoint;
        if let Stage::Waiting(_, poll) = &mut self.stage
            && edge.simulation.works(edge.endpoints[endpoint].broker)
            && let Some(response) = poll(&mut Call { edge, endpoint, now })
        {
            self.stage = Stage::Leaving(now + link.delay, response);
        }
        if let (Stage::Leaving(at, response), Some(socket)) = (&mut self.stage, &self.socket)
            && *at <= now
            && !link.is_cut
        {
            socket.respond(std::mem::take(response));
            self.stage = Stage::Idle;
        }
    }
}
