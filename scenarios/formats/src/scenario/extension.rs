//! Room that a cluster got while it ran: topics, partitions, replicas, clients and brokers.

use serde::{Deserialize, Serialize};
use sim_text::input::time_span::TimeSpan;
use sim_tools::ids::{NodeId, PartitionIndex};

use crate::scenario::schema::Topic;

/// An addition to the configuration of a running cluster, which `sim` writes into `grown`. It is unused until a command uses it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename = "Room", deny_unknown_fields)]
pub enum Extension {
    /// A topic that a command can create. It replaces an earlier topic with its name.
    Topic(Topic),
    /// Further partitions of a topic.
    Partitions {
        /// The name of the topic.
        topic: String,
        /// The number of all its partitions afterwards.
        partitions: u32,
        /// The number of replicas of each new partition.
        replication: u32,
        /// The replicas of each new partition. Default: the controller places them.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        assignment: Option<Vec<Vec<NodeId>>>,
    },
    /// Further brokers that a reassignment can move a partition to.
    Replicas {
        /// The name of the topic.
        topic: String,
        /// The number of the partition.
        partition: PartitionIndex,
        brokers: Vec<NodeId>,
    },
    /// A producer without a workload. Commands give it records for any partition.
    Producer {
        /// Its name.
        id: String,
        /// `enable.idempotence`
        #[serde(default)]
        idempotent: bool,
        /// `delivery.timeout.ms` and `request.timeout.ms`, if they differ from those of the scenario.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        timeouts: Option<(TimeSpan, TimeSpan)>,
    },
    /// A producer with the rules of a library and without a workload. Commands give it a topic and records.
    KafkaProducer {
        /// Its name.
        id: String,
        /// Its properties. A later one replaces an earlier one.
        properties: Vec<(String, String)>,
    },
    /// A broker that has not started yet. Its id is greater than those of all other brokers.
    Broker(NodeId),
}
