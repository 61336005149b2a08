//! Kafka's internal topics, and the clients of the model that write to them.

use models::config::{ClientConfig, ClientKind, ProducerConfig};
use models::terms::Acks;
use models::terms::ids::Partition;

use crate::scenario::schema::{Client, Scenario};

/// The topic with the offsets of consumer groups.
pub const GROUP_OFFSETS: &str = "__consumer_offsets";

/// `transaction.state.log.num.partitions`
pub(crate) const STATE_PARTITIONS: u32 = 50;

/// The name of the client that gets the acknowledgements for `__consumer_offsets`.
pub const COORDINATOR: &str = "group coordinator";

/// The name of the client that gets the acknowledgements for the states, records and markers of all transactions.
pub const TRANSACTIONS: &str = "transactions";

/// The name of the relay in a scenario.
pub const RELAY: &str = "outside";

/// Returns the client [`COORDINATOR`] or [`TRANSACTIONS`].
pub(crate) fn writer(name: &str, partition: Partition) -> ClientConfig {
    let retries = if name == TRANSACTIONS { u8::MAX } else { 0 };
    plain_producer(name, partition, 0, retries)
}

/// Returns a producer with `acks=all`, whose workload has one record in each batch.
pub(crate) fn plain_producer(name: &str, partition: Partition, batches: u32, retries: u8) -> ClientConfig {
    ClientConfig {
        name: name.to_owned(),
        kind: ClientKind::Producer(ProducerConfig {
            partition,
            acks: Acks::All,
            batches,
            batch_records: 1,
            retries,
        }),
    }
}

/// Returns true if clients outside the simulation write and read in this scenario.
pub fn has_relay(scenario: &Scenario) -> bool {
    let is_relay = |client: &Client| client.id() == RELAY && client.topic() == GROUP_OFFSETS;
    scenario.clients.iter().any(is_relay)
}
