//! The connections of clients: one request at a time, over a link that can be slow or cut.

use std::collections::BTreeMap;
use std::time::{Duration, Instant};

use bytes::Bytes;
use models::terms::ids::BrokerId;

use crate::api::{self, Poll, Reply};
use crate::components::Components;
use crate::listeners::Endpoint;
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
    Waiting(Option<Instant>, Poll),
    /// The response reaches the client at this time.
    Leaving(Instant, Bytes),
}

/// A connection to one endpoint.
pub(crate) struct Connection {
    endpoint: Endpoint,
    /// `None` if the connection is closed, and its last request is still on its way.
    socket: Option<Socket>,
    stage: Stage,
}

impl Connection {
    pub(crate) fn new(endpoint: Endpoint, socket: Socket) -> Self {
        Self {
            endpoint,
            socket: Some(socket),
            stage: Stage::Idle,
        }
    }

    pub(crate) fn broker(&self) -> BrokerId {
        self.endpoint.broker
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
    pub(crate) fn begin(&mut self, components: &mut Components, link: Link, now: Instant) -> bool {
        let Stage::Arriving(at, request) = &self.stage else {
            return true;
        };
        let simulation = &components.simulation;
        let broker = self.broker();
        if *at > now || link.is_cut || !simulation.is_serving(broker) || api::must_wait(request, simulation, broker) {
            return true;
        }
        self.stage = match api::handle(components, &self.endpoint, request.clone(), now) {
            Ok(Reply::Now(response)) => Stage::Leaving(now + link.delay, response),
            Ok(Reply::Later(deadline, poll)) => Stage::Waiting(deadline, poll),
            Ok(Reply::NoResponse) => Stage::Leaving(now, Bytes::new()),
            Ok(Reply::Close) => return false,
            Err(why) => {
                components.log.warn(why);
                return false;
            }
        };
        self.is_open()
    }

    /// Sends the response, if there is one by now.
    pub(crate) fn finish(&mut self, components: &mut Components, link: Link, now: Instant) {
        if let Stage::Waiting(_, poll) = &mut self.stage
            && components.simulation.is_serving(self.endpoint.broker)
            && let Some(response) = poll(components, now)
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
