//! The components of one cluster, which the server owns and lends to the request handlers.

use crate::cleaner::LogCleaner;
use crate::clock::SystemClock;
use crate::coordinator::Coordinators;
use crate::listeners::Endpoints;
use crate::log_queue::LogQueue;
use crate::producers::ProducerStates;
use crate::simulation::Simulation;
use crate::store::RecordStore;
use crate::subscriptions::RegexSubscriptions;

/// The simulated cluster, and the state about real clients that its model does not have.
///
/// This type has no behaviour. The server and the table of requests take it apart, and pass on only the components that a function
/// needs.
pub(crate) struct Components {
    pub(crate) simulation: Simulation,
    pub(crate) store: RecordStore,
    pub(crate) producers: ProducerStates,
    pub(crate) coordinators: Coordinators,
    pub(crate) subscriptions: RegexSubscriptions,
    pub(crate) cleaner: LogCleaner,
    pub(crate) system_clock: SystemClock,
    pub(crate) endpoints: Endpoints,
    pub(crate) log: LogQueue,
}

impl Components {
    pub(crate) fn new(simulation: Simulation, endpoints: Endpoints) -> Self {
        let system_clock = SystemClock::new();
        Self {
            store: RecordStore::new(simulation.first_record()),
            producers: ProducerStates::default(),
            coordinators: Coordinators::new(&simulation, system_clock),
            subscriptions: RegexSubscriptions::default(),
            cleaner: LogCleaner::new(&simulation),
            system_clock,
            endpoints,
            log: LogQueue::default(),
            simulation,
        }
    }
}
