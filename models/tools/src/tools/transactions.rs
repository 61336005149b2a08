//! The output of `kafka-transactions`, as recorded in `transactions-combined-4.3` and `transactions-failover-combined-4.4`.

use models::coordinator::txn::TransactionState;

use super::java_hash::{InitialTable, bucket, hash_map_order, string_hash, topic_partition_hash};
use super::output::{ToolOutput, refuse, table};
use crate::ids::TopicPartition;

/// A row of `list`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TransactionListing {
    /// `transactional.id`
    pub id: String,
    /// The broker that coordinates it.
    pub coordinator: u32,
    /// The partition of `__transaction_state` that stores it.
    pub partition: u32,
    /// The id of its producer.
    pub producer: u32,
    pub state: TransactionState,
}

/// A row of `describe-producers`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ProducerState {
    pub id: u32,
    pub epoch: u16,
    /// The epoch of the coordinator that wrote the last marker.
    pub coordinator_epoch: Option<i32>,
    /// The sequence number of the last record of this epoch.
    pub last_sequence: Option<i32>,
    /// The time of the last record or marker, in milliseconds.
    pub last_time: i64,
    /// The first offset of the open transaction.
    pub begins: Option<i64>,
}

/// Returns the output of `list`.
pub fn list(mut transactions: Vec<TransactionListing>) -> ToolOutput {
    // Kafka: `TransactionStateManager.listTransactionStates` reads a hash table of ids for each of its partitions.
    transactions.sort_by_key(|one| {
        (
            one.coordinator,
            one.partition,
            bucket(string_hash(&one.id), 16),
            one.producer,
        )
    });
    let row = |one: TransactionListing| {
        let (coordinator, producer) = (one.coordinator.to_string(), one.producer.to_string());
        vec![one.id, coordinator, producer, one.state.name().to_owned()]
    };
    table(
        &["TransactionalId", "Coordinator", "ProducerId", "TransactionState"],
        transactions.into_iter().map(row).collect(),
    )
}

/// A `transactional.id` for `describe`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TransactionDescription {
    /// `transactional.id`
    pub id: String,
    /// The broker that coordinates it.
    pub coordinator: u32,
    /// The id and the epoch of its producer.
    pub producer: (u32, u16),
    pub state: TransactionState,
    /// `transaction.timeout.ms`
    pub timeout: i64,
    /// When the open or the last transaction began, in milliseconds since 1970.
    pub begun: Option<i64>,
    /// The time since then, in milliseconds.
    pub lasts: i64,
    /// The partitions of the open transaction.
    pub partitions: Vec<TopicPartition>,
}

/// Returns the output of `describe --transactional-id`.
pub fn describe(one: &TransactionDescription) -> ToolOutput {
    let or_none = |number: Option<i64>| number.map_or_else(|| "None".to_owned(), |number| number.to_string());
    let hash = |own: &&TopicPartition| topic_partition_hash(&own.topic, own.partition.0);
    let partitions = hash_map_order(one.partitions.iter().collect(), InitialTable::Default, hash);
    let partitions: Vec<String> = partitions.iter().map(ToString::to_string).collect();
    let head = [
        "CoordinatorId",
        "TransactionalId",
        "ProducerId",
        "ProducerEpoch",
        "TransactionState",
        "TransactionTimeoutMs",
        "CurrentTransactionStartTimeMs",
        "TransactionDurationMs",
        "TopicPartitions",
    ];
    let row = vec![
        one.coordinator.to_string(),
        one.id.clone(),
        one.producer.0.to_string(),
        one.producer.1.to_string(),
        one.state.name().to_owned(),
        one.timeout.to_string(),
        or_none(one.begun),
        or_none(one.begun.map(|_| one.lasts)),
        partitions.join(","),
    ];
    table(&head, vec![row])
}

/// Returns the output of `describe-producers`. `first_time` is the time 0 in milliseconds since 1970.
pub fn describe_producers(producers: &[ProducerState], first_time: i64) -> ToolOutput {
    let row = |one: &ProducerState| {
        vec![
            one.id.to_string(),
            one.epoch.to_string(),
            one.coordinator_epoch.unwrap_or(-1).to_string(),
            one.last_sequence.unwrap_or(-1).to_string(),
            (first_time + one.last_time).to_string(),
            one.begins
                .map_or_else(|| "None".to_owned(), |offset| offset.to_string()),
        ]
    };
    let head = [
        "ProducerId",
        "ProducerEpoch",
        "LatestCoordinatorEpoch",
        "LastSequence",
        "LastTimestamp",
        "CurrentTransactionStartOffset",
    ];
    // Kafka: `ProducerStateManager.activeProducers`.
    let producers = hash_map_order(producers.iter().collect(), InitialTable::Default, |one| {
        one.id.cast_signed()
    });
    table(&head, producers.into_iter().map(row).collect())
}

/// An open transaction without a coordinator that will end it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HangingTransaction {
    pub partition: TopicPartition,
    pub producer: ProducerState,
    /// Minutes since its last record.
    pub minutes: i64,
}

/// Returns the output of `find-hanging`.
pub fn hanging(all: &[HangingTransaction]) -> ToolOutput {
    let row = |one: &HangingTransaction| {
        vec![
            one.partition.topic.clone(),
            one.partition.partition.to_string(),
            one.producer.id.to_string(),
            one.producer.epoch.to_string(),
            one.producer.coordinator_epoch.unwrap_or(-1).to_string(),
            one.producer.begins.unwrap_or(-1).to_string(),
            one.producer.last_time.to_string(),
            one.minutes.to_string(),
        ]
    };
    let head = [
        "Topic",
        "Partition",
        "ProducerId",
        "ProducerEpoch",
        "CoordinatorEpoch",
        "StartOffset",
        "LastTimestamp",
        "Duration(min)",
    ];
    table(&head, all.iter().map(row).collect())
}

/// Returns the output of `describe` if the coordinator has no such `transactional.id`.
pub fn unknown(id: &str) -> ToolOutput {
    refuse(format!(
        "Failed to describe transaction state of transactional-id `{id}`: DescribeTransactions request for transactionalId `{id}` \
         failed because the ID could not be found. Enable debug logging for additional detail."
    ))
}

/// Returns the output of `abort` if no open transaction begins at this offset.
pub fn nothing_to_abort(partition: &TopicPartition, start: i64) -> ToolOutput {
    refuse(format!(
        "Could not find any open transactions starting at offset {start} on partition {partition}"
    ))
}

/// Returns the output of `find-hanging` without a topic: it has no scope, or only a broker and a partition.
pub fn unscoped(has_broker: bool) -> ToolOutput {
    refuse(if has_broker {
        "The --partition argument requires --topic to be provided".to_owned()
    } else {
        "The `find-hanging` command requires either --topic or --broker-id to limit the scope of the search".to_owned()
    })
}
