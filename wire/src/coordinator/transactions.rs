//! Passes the requests of real clients and of leaders to the coordinators of transactions.

use std::collections::BTreeMap;
use std::rc::Rc;
use std::time::Instant;

use kafka_protocol::ResponseError;
use models::coordinator::RequestId;
use models::coordinator::txn::{Config, Metadata, Request, Response};
use models::terms::ids::BrokerId;
use sim_cluster::outside::{TRANSACTIONS_TOPIC, TransactionRules};

use super::{Pending, Place};
use crate::edge::Edge;
use crate::simulation::Simulation;

/// The settings of all transaction coordinators, and the requests that wait for them.
pub(crate) struct Transactions {
    pub(super) config: Config,
    pub(crate) rules: TransactionRules,
    pub(super) pending: BTreeMap<RequestId, Pending<Response>>,
    pub(super) next_producer_id: i64,
    /// The virtual time of the next search for timers that are due.
    check: sim_core::Instant,
}

impl Transactions {
    pub(crate) fn new(simulation: &Simulation, first_producer_id: i64) -> Self {
        Self {
            config: simulation.cluster().transaction_config(),
            rules: simulation.cluster().transaction_rules(),
            pending: BTreeMap::new(),
            next_producer_id: first_producer_id,
            check: simulation.cluster().now(),
        }
    }

    /// Returns an id that no producer has had.
    pub(crate) fn take_producer_id(&mut self) -> i64 {
        self.next_producer_id += 1;
        self.next_producer_id - 1
    }

    /// Returns true if the periodic search for timers is due at this virtual time, and plans the next one.
    pub(super) fn take_check(&mut self, simulated: sim_core::Instant) -> bool {
        let is_due = simulated >= self.check;
        if is_due {
            self.check = simulated + self.rules.check_interval;
        }
        is_due
    }
}

impl Edge {
    /// Loads the partition of a `transactional.id`, if this broker leads it.
    fn coordinate_transaction(&mut self, broker: BrokerId, id: &str, now: Instant) -> Result<Place, ResponseError> {
        if id.is_empty() {
            return Err(ResponseError::InvalidRequest);
        }
        self.load_for(broker, (TRANSACTIONS_TOPIC, id), now)
    }

    /// Returns the state of a `transactional.id` at its coordinator, if it has one.
    pub(crate) fn transaction(
        &mut self,
        broker: BrokerId,
        id: &str,
        now: Instant,
    ) -> Result<Option<&Metadata>, ResponseError> {
        let place = self.coordinate_transaction(broker, id, now)?;
        let known = self.coordinators.shards[&place].state.transactions.get(id);
        Ok(known.and_then(|own| own.transaction.metadata.as_ref()))
    }

    /// Passes a request to the coordinator of a `transactional.id`.
    pub(crate) fn ask_transaction(
        &mut self,
        broker: BrokerId,
        id: &str,
        request: Request,
        now: Instant,
    ) -> Result<Pending<Response>, ResponseError> {
        let place = self.coordinate_transaction(broker, id, now)?;
        let (number, pending) = (RequestId(self.new_id()), Pending::default());
        match self.coordinate(place, now, |runtime| {
            runtime.ask_transaction(&id.to_owned(), number, request)
        }) {
            Some(response) => drop(pending.set(response)),
            None => drop(self.transactions.pending.insert(number, Rc::clone(&pending))),
        }
        Ok(pending)
    }

    /// Loads all partitions that a broker leads.
    pub(crate) fn load_transactions(&mut self, broker: BrokerId, now: Instant) -> Result<(), ResponseError> {
        self.load_all(broker, TRANSACTIONS_TOPIC, now)
    }
}
