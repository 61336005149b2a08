//! Clients outside the simulation: their requests enter a cluster here, and its responses leave it.
//!
//! One client of the model, the relay, stands for all of them.

use checker::watch::Violation;
use models::World;
use models::client::Work;
use models::coordinator::txn::Version;
use models::message::{Command, Lane, Msg, Relayed};
use models::state::slots::Slot;
use models::terms::ids::{BrokerId, ClientId, Node, Partition, RecordId};
use sim_core::{Action, Instant, Span};
use sim_formats::build::internal_topic;
use sim_formats::internal_topics::{GROUP_OFFSETS, TRANSACTION_STATE};
use sim_formats::scenario::event::Event;
use sim_formats::scenario::schema::{Acks, Client, PartitionIndex, Scenario};
use sim_tools::tools::configs::Given;

use super::clients::Clients;
use super::driver::{Goal, Guide};
use super::{Cluster, Entry, state};

pub use sim_formats::internal_topics::RELAY;

/// The topic with the offsets of consumer groups.
pub const OFFSETS_TOPIC: &str = GROUP_OFFSETS;
/// The topic with the states of transactions.
pub const TRANSACTIONS_TOPIC: &str = TRANSACTION_STATE;
/// The ids of records of outside clients are below this one. Commands of the shell number their records from here on.
pub const RECORDS_END: RecordId = RecordId(1 << 30);
/// Maximum number of records in a batch of an outside client.
pub const BATCH_RECORDS_MAX: u32 = 200_000;

/// The relay of a cluster.
#[derive(Clone, Debug, Default)]
pub(super) struct Outside {
    pub(super) relay: Option<ClientId>,
    /// Responses that have arrived, each with its broker.
    responses: Vec<(BrokerId, Msg)>,
}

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

impl<'c, G: Guide<'c>> Cluster<'c, G> {
    /// Keeps the response that the last action has delivered to the relay.
    pub(super) fn note_response(&mut self, action: &Action<models::Kafka>) {
        if let Action::Deliver(Slot::Queue(Node::Broker(from), Node::Client(to), Lane::Client)) = action
            && self.outside.relay == Some(*to)
            && let Work::Relay(relay) = &self.client(*to).work
            && let Some(response) = relay.response.clone()
        {
            self.outside.responses.push((*from, response));
        }
    }
}

impl<'c> Cluster<'c> {
    /// Prepares a new cluster of [`with_relay`] for outside clients. Returns the first id that their records may have, or
    /// `None` without a relay.
    pub fn admit_outside(&mut self) -> Option<RecordId> {
        let Node::Client(relay) = self.writer(RELAY)? else {
            return None;
        };
        self.outside.relay = Some(relay);
        self.clients = Clients::numbered_from(RECORDS_END);
        Some(self.guide.built.roster.scripted(0))
    }

    /// Passes a request to a broker. Returns false if the broker cannot have a replica of the partition, or a batch has no
    /// valid records.
    pub fn relay(&mut self, to: BrokerId, partition: Partition, request: Relayed) -> bool {
        let is_valid = match request {
            Relayed::Produce { first, count, .. } => (1..=BATCH_RECORDS_MAX).contains(&count) && first < RECORDS_END,
            Relayed::Expire(_) | Relayed::Read { .. } | Relayed::EndOffset(_) => true,
            Relayed::EpochEnd { .. } | Relayed::Forget(_) => true,
        };
        let Some(relay) = self
            .outside
            .relay
            .filter(|_| is_valid && self.log(to, partition).is_some())
        else {
            return false;
        };
        let command = Command::Relay(relay, to, partition, request);
        self.perform(&Action::Command(Node::Client(relay), command))
    }

    /// Returns the responses that the relay has received since the last call, each with its broker.
    pub fn take_responses(&mut self) -> Vec<(BrokerId, Msg)> {
        std::mem::take(&mut self.outside.responses)
    }

    /// Returns the state of all nodes.
    pub fn world(&self) -> &World<'c> {
        &self.timed.world
    }

    /// Returns the settings of topics and brokers.
    pub fn settings(&self) -> &Given {
        &self.given
    }

    /// Returns the rules for transactions.
    pub fn transaction_rules(&self) -> TransactionRules {
        TransactionRules {
            version: if self.version() >= (4, 0) {
                Version::Two
            } else {
                Version::One
            },
            verifies: self.version() >= (3, 6),
            check_interval: self.timeout_check_interval(),
        }
    }

    /// Returns true if a controller can take orders.
    pub fn has_controller(&self) -> bool {
        state::has_controller(&self.timed.world)
    }

    /// Returns the next time at which something may happen.
    pub fn next_due(&self) -> Instant {
        let work = self.next_work(&Goal::Time);
        self.timed.next_due().map_or(work, |due| due.min(work))
    }

    /// Returns key and value of a record that a client of the simulation has written.
    pub fn content(&self, record: RecordId) -> (Option<String>, String) {
        (self.clients.key(record).map(str::to_owned), self.text(record))
    }

    /// Returns the first violation of each property, with its step.
    pub fn violations(&self) -> &[(usize, Violation)] {
        &self.guide.violations
    }

    /// Returns the entries of the journal since the last call.
    pub fn take_entries(&mut self) -> Vec<Entry> {
        std::mem::take(&mut self.guide.entries)
    }

    /// Drops the steps so far, so that a run of hours has bounded memory. [`decisions`](Self::decisions) is then incomplete.
    pub fn forget_steps(&mut self) {
        self.guide.decisions.clear();
        self.guide.failed_writes.clear();
    }
}
