//! The state that the coordinators of all partitions share: settings, producer ids, and the requests that wait for a response.

use std::collections::BTreeMap;
use std::time::{Duration, Instant};

use models::coordinator::{RequestId, group, txn};

use crate::clock::SystemClock;
use crate::pending::Pending;
use crate::simulation::Simulation;

/// How long a broker waits for the append of another one.
pub(super) const APPEND_TIMEOUT: Duration = Duration::from_secs(5);

/// The state that outlives the coordinator of a single partition.
pub(super) struct SharedState {
    group_config: group::Config,
    transaction_config: txn::Config,
    clock: SystemClock,
    next_producer_id: i64,
    group_requests: BTreeMap<RequestId, Pending<group::Response>>,
    transaction_requests: BTreeMap<RequestId, Pending<txn::Response>>,
}

impl SharedState {
    pub(super) fn new(simulation: &Simulation, clock: SystemClock, first_producer_id: i64) -> Self {
        Self {
            group_config: simulation.cluster().group_config(),
            transaction_config: simulation.cluster().transaction_config(),
            clock,
            next_producer_id: first_producer_id,
            group_requests: BTreeMap::new(),
            transaction_requests: BTreeMap::new(),
        }
    }

    pub(super) fn group_config(&self) -> group::Config {
        self.group_config
    }

    pub(super) fn transaction_config(&self) -> txn::Config {
        self.transaction_config
    }

    pub(super) fn time_of_day(&self, now: Instant) -> sim_core::Instant {
        self.clock.at(now)
    }

    pub(super) fn next_producer_id(&self) -> i64 {
        self.next_producer_id
    }

    /// Returns an id that no producer has had.
    pub(super) fn take_producer_id(&mut self) -> i64 {
        self.next_producer_id += 1;
        self.next_producer_id - 1
    }

    /// Registers a request, and returns the cell that gets its response.
    pub(super) fn await_group_response(&mut self, request: RequestId) -> Pending<group::Response> {
        self.group_requests.entry(request).or_default().clone()
    }

    pub(super) fn complete_group_request(&mut self, request: RequestId, response: group::Response) {
        if let Some(pending) = self.group_requests.remove(&request) {
            pending.get_or_init(|| response);
        }
    }

    /// Registers a request, and returns the cell that gets its response.
    pub(super) fn await_transaction_response(&mut self, request: RequestId) -> Pending<txn::Response> {
        self.transaction_requests.entry(request).or_default().clone()
    }

    pub(super) fn complete_transaction_request(&mut self, request: RequestId, response: txn::Response) {
        if let Some(pending) = self.transaction_requests.remove(&request) {
            pending.get_or_init(|| response);
        }
    }
}
