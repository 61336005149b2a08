//! The clients of a scenario file: their kinds, fields and defaults.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use sim_text::input::time_span::TimeSpan;
use sim_tools::command::steps::Isolation;
use sim_tools::groups;
use sim_tools::ids::PartitionIndex;

use crate::scenario::config_value::ConfigValue;
use crate::scenario::defaults::is_default;
use crate::scenario::producer::IN_FLIGHT_MAX;

/// A client runs independently of the script.
///
/// In a scenario without a script or a clock, a search also reorders the requests of groups and transactions. Its faults can then hit
/// their coordinators, as in `scenarios/worlds/group-failover.ron` and `scenarios/worlds/transaction-failover.ron`. Such a scenario
/// uses `Group`, `Member`, `Idempotent` or `Transactional`. These clients retry for ever, so each timeout counts against the fault
/// budget `timeout`. So does the expiry of an idle transactional id, if you set `transactional.id.expiration.ms`.
///
/// To choose the brokers of a coordinator, list `__consumer_offsets` or `__transaction_state` in `topics`. Otherwise the topic has
/// one partition, unless you set `offsets.topic.num.partitions` or `transaction.state.log.num.partitions`. If an operator adds
/// partitions, the consumer protocol notices the change, whereas a classic group assigns them from the start.
///
/// `sim run` can run such a scenario once without faults. It refuses the fields `instance`, `join_version`, `stops`, `reads` and
/// `epoch`, and switches that only searches follow.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub enum Client {
    /// Writes the records `m1`, `m2`, and so on, with one request in flight. `KafkaProducer` behaves more like a real client.
    /// Example: `Producer(id: "c1", topic: "t", records: 2, acks: One)`.
    Producer {
        /// Name of the client, unique in the scenario.
        id: String,
        /// Topic that it writes to.
        topic: String,
        /// Partition that it writes to. Default: all partitions in turn.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        partition: Option<PartitionIndex>,
        /// Replicas that must store a record before the leader responds.
        #[serde(default)]
        acks: Acks,
        /// Number of records to write.
        records: u32,
        /// With `enable.idempotence`, the leader stores a record once, even if it is sent again. Default: `false`.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        idempotent: Option<bool>,
        /// How often a failed request is sent again. Default: that of the release.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        retries: Option<u32>,
        /// Kafka's `delivery.timeout.ms`. All producers have the longest one that the file names. Default: that of the release.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        timeout: Option<TimeSpan>,
        /// Number of records in a batch. Default: 1.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        batch: Option<u32>,
    },
    /// Reads all partitions of a topic, without a group. Example: `Consumer(id: "c2", topic: "t", reset: Earliest)`.
    Consumer {
        /// Name of the client, unique in the scenario.
        id: String,
        /// Topic that it reads.
        topic: String,
        /// The offset at which it starts (`auto.offset.reset`).
        #[serde(default)]
        reset: Reset,
        /// The data that it requests.
        #[serde(default, skip_serializing_if = "is_default")]
        wants: Wants,
        /// Kafka's `client.rack`. The consumer reads from a replica in that rack if `replica.selector.class` is
        /// `org.apache.kafka.common.replica.RackAwareReplicaSelector` (KIP-392).
        #[serde(default, skip_serializing_if = "Option::is_none")]
        rack: Option<String>,
    },
    /// Consumers that share the partitions of a topic. In a script, the events `Consume` and `ChangeConsumer` start and change single
    /// members. Example: `Group(id: "g", topic: "t", members: 2)`.
    Group {
        /// Kafka's `group.id`, unique in the scenario.
        id: String,
        /// Topic that the group reads.
        topic: String,
        /// Number of members.
        members: u32,
        /// The offset at which the group starts if it has no committed offset.
        #[serde(default)]
        reset: Reset,
    },
    /// One consumer of a group, in a scenario without a script. It joins with its first poll, and commits after each poll with
    /// records. Example: `Member(id: "a", group: "g", topic: "t", protocol: Consumer)`.
    Member {
        /// Name of the client, unique in the scenario.
        id: String,
        /// Kafka's `group.id`.
        group: String,
        /// Topic that it subscribes to.
        topic: String,
        /// Kafka's `group.protocol`. A group with members of both protocols is converted.
        #[serde(default, skip_serializing_if = "is_default")]
        protocol: groups::Protocol,
        /// Kafka's `partition.assignment.strategy` with one assignor, such as `"cooperative-sticky"`, or `group.remote.assignor`.
        /// Default: `range`, or `uniform` with `protocol: Consumer`.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        assignor: Option<String>,
        /// The offset at which it starts if the group has no committed offset.
        #[serde(default)]
        reset: Reset,
        /// Kafka's `isolation.level`.
        #[serde(default, skip_serializing_if = "is_default")]
        isolation: Isolation,
        /// Kafka's `group.instance.id`. A member replaces an earlier one with the same value.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        instance: Option<String>,
        /// The version of `JoinGroup`, for an old client. Default: one with all fields.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        join_version: Option<u8>,
        /// The way in which it may stop without leaving its group. Default: it never stops.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        stops: Option<MemberStop>,
    },
    /// Gives each record a batch with a sequence number, and retries without a limit. The leader keeps the last five batches of the
    /// producer. With a script, it is an idempotent `KafkaProducer` that sends `in_flight` records every 100 ms. Example:
    /// `Idempotent(id: "p", topic: "t", records: 2, in_flight: 2)`.
    Idempotent {
        /// Name of the client, unique in the scenario.
        id: String,
        /// Topic that it writes to.
        topic: String,
        /// Partition that it writes to. Default: all partitions in turn.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        partition: Option<PartitionIndex>,
        /// Number of records to write, each in a batch of its own.
        records: u32,
        /// Kafka's `max.in.flight.requests.per.connection`, from 1 to 5. Default: 5.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        in_flight: Option<u32>,
    },
    /// Writes one record at a time in transactions, in a scenario without a script. It aborts a transaction after a failed record,
    /// and stops when it is fenced. Example: `Transactional(id: "p", topic: "t", records: 2, ends: [Commit, Abort])`.
    Transactional {
        /// Name of the client, unique in the scenario.
        id: String,
        /// Topic that it writes to.
        topic: String,
        /// Partition that it writes to. Default: all partitions in turn.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        partition: Option<PartitionIndex>,
        /// Number of records in each transaction.
        records: u32,
        /// The end that it requests for each of up to 254 transactions. Default: `[Commit]`.
        #[serde(default = "one_commit")]
        ends: Vec<TransactionEnd>,
        /// Kafka's `transactional.id`. The first producer with this id starts initialised, and a later one fences it. Default: the
        /// name of the client.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        transactional_id: Option<String>,
        /// Makes it a member of a group that reads a topic from its start, with `read_committed`. Each poll with records begins a
        /// transaction, which also commits the offset. Example: `reads: (group: "g", topic: "in")`.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        reads: Option<Source>,
        /// The epoch of the first producer of its `transactional.id`. After 32766 it gets a new producer id. Default: 0.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        epoch: Option<u16>,
    },
    /// Has the behaviour and the defaults of the Java client of the release, or of librdkafka. With a script, its
    /// application sends every 100 ms. In a search it sends at any time, and each draw of the partitioner is explored. Each timeout
    /// of a request or of a delivery then counts against the fault budget `timeout`.
    ///
    /// Without idempotence, retries change the order of records. `sim check reordering` finds such a trace. The
    /// check holds with one request in flight, or with idempotence. Example:
    /// `KafkaProducer(id: "p", topic: "t", records: 2, burst: 2)`.
    KafkaProducer {
        /// Name of the client, unique in the scenario.
        id: String,
        /// Topic that it writes to.
        topic: String,
        /// Partition that it writes to. Default: its partitioner selects one for each record.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        partition: Option<PartitionIndex>,
        /// Number of records to write.
        records: u32,
        /// Number of records that its application sends at once. Default: 1.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        burst: Option<u32>,
        /// Kafka's properties of a producer, and `library` (see `docs/shell.md`). `"batch.size": 0` gives each record a batch.
        /// Default: those of the library. Example: `properties: {"linger.ms": 0, "library": "librdkafka"}`.
        #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
        #[serde(serialize_with = "crate::scenario::config_value::without_secrets")]
        properties: BTreeMap<String, ConfigValue>,
    },
}

/// The topic that a transactional producer reads as a member of a group.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Source {
    /// Kafka's `group.id`.
    pub group: String,
    /// Topic that it subscribes to.
    pub topic: String,
    /// Kafka's `group.protocol`.
    #[serde(default, skip_serializing_if = "is_default")]
    pub protocol: groups::Protocol,
}

/// The way in which a member stops.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum MemberStop {
    /// Its process may end, which counts against the fault budget `crash`.
    Exit,
    /// It may send only heartbeats after a `JoinGroup`, which counts against the fault budget `pause`.
    Hang,
}

/// The end that a producer requests for a transaction.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum TransactionEnd {
    /// `commitTransaction`
    Commit,
    /// `abortTransaction`
    Abort,
}

fn one_commit() -> Vec<TransactionEnd> {
    vec![TransactionEnd::Commit]
}

impl Client {
    /// Returns the name of the client.
    pub fn id(&self) -> &str {
        match self {
            Client::Producer { id, .. } | Client::Consumer { id, .. } | Client::Group { id, .. } => id,
            Client::Member { id, .. } | Client::Idempotent { id, .. } | Client::Transactional { id, .. } => id,
            Client::KafkaProducer { id, .. } => id,
        }
    }

    /// Returns the topic that the client writes or reads.
    pub fn topic(&self) -> &str {
        match self {
            Client::Producer { topic, .. } | Client::Consumer { topic, .. } | Client::Group { topic, .. } => topic,
            Client::Member { topic, .. }
            | Client::Idempotent { topic, .. }
            | Client::Transactional { topic, .. }
            | Client::KafkaProducer { topic, .. } => topic,
        }
    }

    /// Returns the only partition that the client writes to, if it names one.
    pub fn partition(&self) -> Option<PartitionIndex> {
        match self {
            Client::Producer { partition, .. }
            | Client::Idempotent { partition, .. }
            | Client::KafkaProducer { partition, .. }
            | Client::Transactional { partition, .. } => *partition,
            Client::Consumer { .. } | Client::Group { .. } | Client::Member { .. } => None,
        }
    }

    /// Returns the number of all records of a producer.
    pub fn records(&self) -> Option<u64> {
        match self {
            Client::Producer { records, .. }
            | Client::KafkaProducer { records, .. }
            | Client::Idempotent { records, .. } => Some(u64::from(*records)),
            Client::Transactional { records, ends, .. } => Some(u64::from(*records) * ends.len() as u64),
            Client::Consumer { .. } | Client::Group { .. } | Client::Member { .. } => None,
        }
    }

    /// Returns true if the client has a field for which a play has no event.
    pub fn needs_search(&self) -> bool {
        match self {
            Client::Member {
                instance,
                join_version,
                stops,
                ..
            } => instance.is_some() || join_version.is_some() || stops.is_some(),
            Client::Transactional { reads, epoch, .. } => reads.is_some() || epoch.is_some(),
            Client::Producer { .. }
            | Client::Consumer { .. }
            | Client::Group { .. }
            | Client::Idempotent { .. }
            | Client::KafkaProducer { .. } => false,
        }
    }

    /// Returns true if the client exists only in a world without a script and without a clock.
    pub fn needs_slots(&self) -> bool {
        matches!(self, Client::Member { .. } | Client::Transactional { .. })
    }

    /// Returns the properties of a producer that has the rules of a library in a play.
    pub fn properties(&self) -> Option<Vec<(String, String)>> {
        let pair = |name: &str, value: &dyn ToString| (name.to_owned(), value.to_string());
        match self {
            Client::KafkaProducer { properties, .. } => {
                Some(properties.iter().map(|(name, value)| pair(name, value)).collect())
            }
            Client::Idempotent { .. } => Some(vec![
                pair("enable.idempotence", &true),
                pair("batch.size", &0),
                pair("max.in.flight.requests.per.connection", &self.burst()),
                pair(
                    "partitioner.class",
                    &"org.apache.kafka.clients.producer.RoundRobinPartitioner",
                ),
            ]),
            Client::Producer { .. } | Client::Consumer { .. } | Client::Group { .. } => None,
            Client::Member { .. } | Client::Transactional { .. } => None,
        }
    }

    /// Returns the number of records that the application of such a producer sends at once.
    pub fn burst(&self) -> u32 {
        match self {
            Client::KafkaProducer { burst, .. } => burst.unwrap_or(1),
            Client::Idempotent { in_flight, .. } => in_flight.unwrap_or(IN_FLIGHT_MAX),
            _ => 1,
        }
    }

    /// Returns true if a search has the client among its applications, with several requests in flight.
    pub(crate) fn is_pipelined(&self) -> bool {
        matches!(self, Client::Idempotent { .. })
    }

    /// Returns true if the kind or the field `idempotent` makes this producer idempotent. Properties are not read.
    pub(crate) fn is_idempotent(&self) -> bool {
        self.is_pipelined() || matches!(self, Client::Producer { idempotent, .. } if *idempotent == Some(true))
    }
}

/// The data that a consumer requests.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Wants {
    #[default]
    Records,
    /// Only the end offset of the log, as tools that monitor lag do.
    EndOffset,
}

/// Kafka's `acks`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Acks {
    /// `acks=all` (-1): all in-sync replicas have the record.
    #[default]
    All,
    /// `acks=1`: the leader has the record.
    One,
    /// `acks=0`: the leader sends no response.
    None,
}

/// Kafka's `auto.offset.reset`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Reset {
    /// The first offset of the log.
    Earliest,
    /// The end of the log.
    #[default]
    Latest,
    /// No reset: the consumer reports an error.
    None,
}
