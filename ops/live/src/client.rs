//! Sends requests to one broker within the timeouts, over a connection that has logged in.

use std::time::Instant;

use kafka_protocol::messages::ApiVersionsResponse;
use kafka_protocol::protocol::Request;

use crate::config::ClientConfig;
use crate::connection::{Address, Connection};
use crate::error::Failure;

pub(crate) struct Client<'c> {
    config: &'c ClientConfig,
    /// The end of the time for all requests.
    end: Instant,
    address: Address,
    connection: Connection,
    /// True after a request without a response. A late response is possible, so the next request connects again.
    is_broken: bool,
}

impl<'c> Client<'c> {
    pub(crate) fn connect(address: &Address, config: &'c ClientConfig, end: Instant) -> Result<Self, Failure> {
        let deadline = end.min(Instant::now() + config.request_timeout);
        let mut connection = Connection::open(address, config.tls.as_ref(), &config.client_id, deadline)?;
        if let Some(login) = &config.login {
            login.perform(&mut connection)?;
        }
        Ok(Self {
            config,
            end,
            address: address.clone(),
            connection,
            is_broken: false,
        })
    }

    /// Connects to another broker, with the same settings and the same end.
    pub(crate) fn connect_other(&self, address: &Address) -> Result<Self, Failure> {
        Self::connect(address, self.config, self.end)
    }

    pub(crate) fn offered(&self) -> &ApiVersionsResponse {
        &self.connection.offered
    }

    pub(crate) fn version<Q: Request>(&self) -> Option<i16> {
        self.connection.version::<Q>()
    }

    pub(crate) fn timeout_ms(&self) -> i32 {
        i32::try_from(self.config.request_timeout.as_millis()).unwrap_or(i32::MAX)
    }

    pub(crate) fn send<Q: Request>(&mut self, request: &Q) -> Result<Q::Response, Failure> {
        if self.is_broken {
            *self = self.connect_other(&self.address)?;
        }
        let deadline = self.end.min(Instant::now() + self.config.request_timeout);
        self.connection.set_deadline(deadline);
        let response = self.connection.send(request);
        self.is_broken = !matches!(response, Ok(_) | Err(Failure::NotOffered(_)));
        response
    }
}
