//! The public calls for a server of real clients: their requests, their clock, and the state that responses need.

use std::cell::RefMut;

use models::hosting::runtime::Record;
use models::message::{Msg, Relayed};
use models::terms::ids::{BrokerId, Node, Offset, Partition, RecordId};
use sim_core::Instant;
use sim_formats::internal_topics::RELAY;
use sim_formats::scenario::schema::Topic;
use sim_tools::command::steps::Isolation;
use sim_tools::tools::configs::{ClusterConfigs, Entity};

use super::Cluster;
use crate::admin::{self, Admin, AdminError};
use crate::applications::ApplicationContext;
use crate::clients::Producers;
use crate::context::Context;
use crate::driver::{Driver, Goal};
use crate::external::{
    BATCH_RECORDS_MAX, ExternalRequest, ProducerHeader, ProducerStateManager, RECORDS_END, Reply, RequestNumber, Shard,
    TransactionRules,
};
use crate::records::Records;
use crate::state::{self, client_named, replica_log};

impl Cluster<'_> {
    /// Prepares a new cluster of [`with_relay`](crate::external::with_relay) for external clients. Returns the first id that their
    /// records may have, or `None` without a relay.
    pub fn admit_outside(&mut self) -> Option<RecordId> {
        let Node::Client(client) = client_named(self.world(), RELAY)? else {
            return None;
        };
        let simulation = &mut self.simulation;
        simulation.relay.admit(client);
        simulation.core.records = Records::numbered_from(RECORDS_END);
        simulation.producers = Producers::default();
        Some(simulation.guide.built().roster.scripted(0))
    }

    /// Passes a request to a broker. Returns false if the broker cannot have a replica of the partition, or a batch has no
    /// valid records.
    pub fn relay(&mut self, to: BrokerId, partition: Partition, request: Relayed) -> bool {
        let action = self.simulation.relay.action(self.world(), to, partition, request);
        action.is_some_and(|action| self.perform(&action))
    }

    /// Returns the responses that the relay has received since the last call, each with its broker.
    pub fn take_responses(&mut self) -> Vec<(BrokerId, Msg)> {
        self.simulation.relay.take_responses()
    }

    /// Returns the settings of topics and brokers.
    pub fn settings(&self) -> &ClusterConfigs {
        self.simulation.core.settings.configs()
    }

    /// Returns the rules for transactions.
    pub fn transaction_rules(&self) -> TransactionRules {
        TransactionRules {
            version: self.cluster_settings().transaction_version(),
            verifies: self.cluster_settings().rules().txn_verification.is_on(),
            check_interval: self.simulation.core.settings.timeout_check_interval(),
        }
    }

    /// Returns true if a controller can take orders.
    pub fn has_controller(&self) -> bool {
        state::has_controller(self.world())
    }

    /// Returns the next time at which something may happen.
    pub fn next_due(&self) -> Instant {
        let work = self.next_work(&Goal::Time);
        self.core().timed.next_due().map_or(work, |due| due.min(work))
    }

    /// Returns key and value of a record that a client of the simulation has written.
    pub fn content(&self, record: RecordId) -> (Option<String>, String) {
        (self.records().key(record).map(str::to_owned), self.record_value(record))
    }

    /// Executes a request, and waits for the controller.
    ///
    /// # Errors
    /// If the cluster refuses it, or the simulator does not model it ([`NOT_MODELLED`](crate::admin::NOT_MODELLED)).
    ///
    /// # Panics
    /// If the configuration does not have the [`partition`](Admin::partition) of the request.
    pub fn administer(&mut self, request: &Admin) -> Result<(), AdminError> {
        admin::administer(self, request)
    }

    /// Checks a new topic, and changes nothing.
    ///
    /// # Errors
    /// If the controller would refuse it, or the simulator does not model one of its settings.
    pub fn check_topic(&self, topic: &Topic) -> Result<(), AdminError> {
        admin::check_topic(self.core(), topic)
    }

    /// Checks a change of settings, and changes nothing. Returns those of the deleted settings that are set.
    ///
    /// # Errors
    /// If the controller would refuse it, or the simulator does not model one of the settings.
    pub fn check_change(
        &self,
        entity: &Entity,
        set: &[(String, String)],
        removed: &[String],
    ) -> Result<Vec<String>, AdminError> {
        admin::check_change(self.core(), entity, set, removed)
    }
}

/// Groups, transactions and batches.
impl Cluster<'_> {
    /// Lets the coordinators, the leaders and the log cleaner work for external clients. Call it after [`Self::admit_outside`].
    ///
    /// Clients may outlive a cluster, so the next one at the same ports needs a later block of 1,000 producer ids.
    pub fn serve_external_clients(&mut self, first_block_of_producer_ids: u32) {
        self.simulation.core.settings.admit_external_clients();
        self.simulation.guide.admit_external_clients();
        self.coordinators.admit_external_clients(first_block_of_producer_ids);
    }

    /// Sets the time of day of the external clients, and fires the timers of groups and transactions that are due by then.
    pub fn set_client_clock(&mut self, time: Instant) {
        self.coordinators.set_clock(&mut self.simulation, time);
        for deletion in self.coordinators.shorten_logs(&mut self.simulation) {
            self.perform(&deletion);
        }
        self.client_runtime().advance();
    }

    /// Returns the time of the clients at which the next timer of a coordinator is due.
    pub fn next_client_deadline(&self) -> Option<Instant> {
        self.coordinators.deadlines(self.world()).min()
    }

    /// Passes a request to a replica. Its result comes from [`Self::take_replies`], also if its broker ends before.
    ///
    /// Returns `None` if the broker cannot have a replica of the partition, or a batch has no valid records.
    pub fn request(&mut self, to: BrokerId, partition: Partition, request: ExternalRequest) -> Option<RequestNumber> {
        replica_log(self.world(), to, partition)?;
        if let ExternalRequest::Produce(batch, _) = &request
            && !((1..=BATCH_RECORDS_MAX).contains(&batch.count) && batch.first < RECORDS_END)
        {
            return None;
        }
        let number = self.coordinators.accept(&mut self.simulation, (to, partition), request);
        self.client_runtime().advance();
        Some(number)
    }

    /// Returns the results of requests since the last call.
    pub fn take_replies(&mut self) -> Vec<(RequestNumber, Reply)> {
        self.coordinators.requests_mut().take_external_replies()
    }

    /// Returns a new producer id from the block of a broker.
    pub fn new_producer_id(&mut self, broker: BrokerId) -> i64 {
        self.coordinators.take_producer_id(broker)
    }

    /// Returns the coordinators on all replicas that take themselves for leaders.
    pub fn shards(&self) -> impl Iterator<Item = ((BrokerId, Partition), &Shard)> {
        self.coordinators.all()
    }

    /// Returns true if the leader of a partition of an internal topic has not loaded its coordinator yet.
    pub fn is_loading(&self, broker: BrokerId, partition: Partition) -> bool {
        self.coordinators.is_loading(self.world(), (broker, partition))
    }

    /// Returns the state of the producers of a replica.
    ///
    /// # Panics
    /// If the result of an earlier call still exists.
    pub fn producer_states(&self, broker: BrokerId, partition: Partition) -> RefMut<'_, ProducerStateManager> {
        self.core().producers((broker, partition))
    }

    /// Returns the offset up to which a consumer with `read_committed` reads from a replica.
    pub fn last_stable_offset(&self, broker: BrokerId, partition: Partition) -> Offset {
        self.core().visible_end((broker, partition), Isolation::ReadCommitted)
    }

    /// Returns the producer of the batch that begins with this record.
    pub fn producer_header(&self, first: RecordId) -> Option<ProducerHeader> {
        self.records().producer_header(first)
    }

    /// Returns the entries of the batch of a coordinator that begins with this record.
    pub fn coordinator_record(&self, first: RecordId) -> Option<&Record<String, String>> {
        self.coordinators.stored(first)
    }

    /// Returns true if a compaction has removed this record from a replica.
    pub fn is_compacted(&self, broker: BrokerId, partition: Partition, offset: Offset) -> bool {
        self.files().is_removed(broker, partition, offset)
    }
}
