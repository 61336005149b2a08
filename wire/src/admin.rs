//! Executes the requests of admin clients, and logs why the simulator refuses one.

use sim_cluster::admin::{Admin, AdminError, NOT_MODELLED};
use sim_formats::scenario::schema::Topic;

use crate::log_queue::LogQueue;
use crate::simulation::Simulation;

/// Maximum number of partitions. Each follower fetches each of them by itself, also while it is idle.
const PARTITIONS_MAX: usize = 2_000;

/// Changes topics, partitions and settings during one request. Kafka: `ForwardingManager`, `ZkAdminManager`.
pub(crate) struct AdminManager<'a> {
    simulation: &'a mut Simulation,
    log: &'a mut LogQueue,
}

impl<'a> AdminManager<'a> {
    pub(crate) fn new(simulation: &'a mut Simulation, log: &'a mut LogQueue) -> Self {
        Self { simulation, log }
    }

    pub(crate) fn simulation(&self) -> &Simulation {
        self.simulation
    }

    pub(crate) fn execute(&mut self, request: Admin) -> Result<(), AdminError> {
        let result = self.simulation.administer(request);
        result.inspect_err(|error| self.warn_if_not_modelled(error))
    }

    /// Checks that a topic can be created.
    pub(crate) fn validate_topic(&mut self, topic: &Topic) -> Result<(), AdminError> {
        let result = self.simulation.cluster().check_topic(topic);
        result.inspect_err(|error| self.warn_if_not_modelled(error))?;
        self.check_partition_limit(topic.partition_count())
    }

    /// Checks that the cluster can have so many further partitions.
    pub(crate) fn check_partition_limit(&mut self, added: u64) -> Result<(), AdminError> {
        let existing = self.simulation.controller_metadata().partitions().count() as u64;
        if existing + added <= PARTITIONS_MAX as u64 {
            return Ok(());
        }
        let message = format!("a simulated cluster has at most {PARTITIONS_MAX} partitions");
        let error = AdminError::new(NOT_MODELLED, message);
        self.warn_if_not_modelled(&error);
        Err(error)
    }

    /// Kafka has no error code for this refusal, so the client's error does not explain it.
    fn warn_if_not_modelled(&mut self, error: &AdminError) {
        if let (NOT_MODELLED, Some(message)) = (error.name, &error.message) {
            self.log.warn(format!("an admin request is refused: {message}"));
        }
    }
}
