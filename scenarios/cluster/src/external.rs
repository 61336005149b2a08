//! Clients outside the simulation: their requests enter a cluster here, and its responses leave it.
//!
//! One client of the model, the relay, stands for all of them.

use models::config::TRANSACTION_STATE;
use models::coordinator::txn::Version;
use models::message::{Command, Msg, Relayed};
use models::state::client::Work;
use models::state::slots::Slot;
use models::terms::Lane;
use models::terms::ids::{BrokerId, ClientId, Node, Partition, RecordId};
use models::{Kafka, World};
use sim_core::{Action, Span};
use sim_formats::build::internal_topic;
use sim_formats::internal_topics::{GROUP_OFFSETS, RELAY};
use sim_formats::scenario::event::Event;
use sim_formats::scenario::schema::{Acks, Client, Scenario};
use sim_tools::ids::PartitionIndex;

pub use crate::coordinators::{BatchTransaction, ExternalRequest, Reply, RequestNumber, Shard, TransactionalCommit};
pub use crate::records::external_batch::{BatchKind, BatchProducer, ExternalBatch, KeyDigest, ProducerHeader};
pub use crate::records::producer_state::{CompletedTxn, ProducerState, ProducerStateManager};
use crate::state::{client_state, replica_log};

/// The topic with the offsets of consumer groups.
pub const OFFSETS_TOPIC: &str = GROUP_OFFSETS;

/// The topic with the states of transactions.
pub const TRANSACTIONS_TOPIC: &str = TRANSACTION_STATE;

/// The ids of records of outside clients are below this one. Commands of the shell number their records from here on.
pub const RECORDS_END: RecordId = RecordId(1 << 30);

/// Maximum number of records in a batch of an outside client.
pub const BATCH_RECORDS_MAX: u32 = 200_000;

/// The rules of a cluster's leaders and coordinators for transactions of outside clients.
#[derive(Clone, Copy, Debug)]
pub struct TransactionRules {
    /// The feature `transaction.version`.
    pub version: Version,
    /// Whether a leader asks the coordinator before the first batch of a transaction (KIP-890).
    pub verifies: bool,
    /// `transaction.abort.timed.out.transaction.cleanup.interval.ms`
    pub check_interval: Span,
}

/// Returns true for the topics of coordinators.
pub fn is_internal(topic: &str) -> bool {
    [OFFSETS_TOPIC, TRANSACTIONS_TOPIC].contains(&topic)
}

/// Returns the scenario with a relay, and without a script. The first group creates its topic of offsets.
pub fn with_relay(scenario: &Scenario) -> Scenario {
    let mut with = scenario.clone();
    with.script.clear();
    with.meanwhile.clear();
    if with.topics.iter().all(|topic| topic.name != GROUP_OFFSETS) {
        let topic = internal_topic(scenario, GROUP_OFFSETS, scenario.brokers.len());
        with.script.push(Event::CreateTopic { topic, at: None });
    }
    with.clients.retain(|client| client.id() != RELAY);
    with.clients.push(Client::Producer {
        id: RELAY.to_owned(),
        topic: GROUP_OFFSETS.to_owned(),
        partition: Some(PartitionIndex(0)),
        acks: Acks::All,
        records: 0,
        idempotent: Some(false),
        retries: None,
        timeout: None,
        batch: None,
    });
    with
}

/// The client of the model that stands for all external clients.
#[derive(Clone, Debug, Default)]
pub(crate) struct Relay {
    /// `None` until the cluster admits external clients.
    client: Option<ClientId>,
    /// Responses that have arrived, each with its broker.
    responses: Vec<(BrokerId, Msg)>,
}

impl Relay {
    /// Lets this client of the model carry the requests from now on.
    pub(crate) fn admit(&mut self, client: ClientId) {
        self.client = Some(client);
    }

    pub(crate) fn is_active(&self) -> bool {
        self.client.is_some()
    }

    /// Returns the action that passes a request to a broker. Returns `None` if the broker cannot have a replica of the partition,
    /// or a batch has no valid records.
    pub(crate) fn action(
        &self,
        world: &World<'_>,
        to: BrokerId,
        partition: Partition,
        request: Relayed,
    ) -> Option<Action<Kafka>> {
        let is_valid = match request {
            Relayed::Produce { first, count, .. } => (1..=BATCH_RECORDS_MAX).contains(&count) && first < RECORDS_END,
            Relayed::Expire(_) | Relayed::Read { .. } | Relayed::EndOffset(_) => true,
            Relayed::EpochEnd { .. } | Relayed::Forget(_) => true,
        };
        let client = self
            .client
            .filter(|_| is_valid && replica_log(world, to, partition).is_some())?;
        Some(Action::Command(
            Node::Client(client),
            Command::Relay(client, to, partition, request),
        ))
    }

    /// Keeps the response that the last action has delivered to the relay.
    pub(crate) fn on_step(&mut self, world: &World<'_>, action: &Action<Kafka>) {
        if let Action::Deliver(Slot::Queue(Node::Broker(from), Node::Client(to), Lane::Client)) = action
            && self.client == Some(*to)
            && let Work::Relay(relay) = &client_state(world, *to).work
            && let Some(response) = relay.response.clone()
        {
            self.responses.push((*from, response));
        }
    }

    /// Returns the responses since the last call.
    pub(crate) fn take_responses(&mut self) -> Vec<(BrokerId, Msg)> {
        std::mem::take(&mut self.responses)
    }
}
