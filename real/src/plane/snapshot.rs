//! The metadata of a controller, in the form that the model and Kafka share.

use std::collections::BTreeMap;

use models::config::Config;
use models::metadata::{Cluster, PartitionState, Recovery};
use models::terms::UncleanElection;
use models::terms::ids::{BrokerId, Partition, TopicIndex};
use serde::{Deserialize, Serialize};
use serde_json::Value;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Snapshot {
    brokers: Vec<Broker>,
    /// In the order of their names.
    topics: Vec<Topic>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct Broker {
    id: u32,
    epoch: u32,
    state: String,
    directory: u32,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct Topic {
    name: String,
    min_isr: u8,
    unclean: bool,
    partitions: Vec<Row>,
}

/// The state of a partition. Some releases write -1 into a list.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct Row {
    number: u32,
    leader: Option<u32>,
    replicas: Vec<i64>,
    adding: Vec<i64>,
    removing: Vec<i64>,
    isr: Vec<i64>,
    elr: Vec<i64>,
    last_known_elr: Vec<i64>,
    recovering: bool,
    leader_epoch: u32,
    partition_epoch: u32,
    /// The replicas whose directories their brokers no longer have.
    misplaced: Vec<i64>,
}

impl Snapshot {
    pub(super) fn of(config: &Config, cluster: &Cluster) -> Self {
        let brokers = cluster.brokers().iter().map(|(id, known)| Broker {
            id: id.0,
            epoch: known.epoch.0,
            state: known.state.to_string(),
            directory: known.directory.0,
        });
        let topics = (0..).map(TopicIndex).zip(&config.topics).filter_map(|(index, topic)| {
            let settings = cluster.topic(index)?;
            let row = |partition| Some(Row::of(config, cluster, partition, cluster.partition(partition)?));
            Some(Topic {
                name: topic.name.clone(),
                min_isr: settings.min_isr,
                unclean: settings.unclean == UncleanElection::Allowed,
                partitions: config.partitions_of(index).filter_map(row).collect(),
            })
        });
        let mut topics: Vec<Topic> = topics.collect();
        topics.sort_by(|one, other| one.name.cmp(&other.name));
        Self {
            brokers: brokers.collect(),
            topics,
        }
    }

    /// Returns the fields of each broker, topic and partition.
    fn objects(&self) -> Vec<(String, Vec<(String, Value)>)> {
        let mut objects = Vec::new();
        for broker in &self.brokers {
            objects.push((format!("broker {}", broker.id), fields(broker)));
        }
        for topic in &self.topics {
            objects.push((topic.name.clone(), fields(topic)));
            let rows = topic.partitions.iter();
            objects.extend(rows.map(|row| (format!("{}-{}", topic.name, row.number), fields(row))));
        }
        objects
    }

    /// Returns all values by names such as `orders-0 isr`.
    pub(super) fn values(&self) -> BTreeMap<String, String> {
        let all = self.objects().into_iter().flat_map(|(object, fields)| {
            let named = move |(name, value): (String, Value)| (format!("{object} {name}"), text(&value));
            fields.into_iter().map(named)
        });
        all.collect()
    }

    /// Returns a line for each broker, topic and partition, without the fields that are empty or false.
    pub(super) fn lines(&self) -> Vec<String> {
        let line = |(object, fields): (String, Vec<(String, Value)>)| {
            let texts = fields.iter().map(|(name, value)| (name, text(value)));
            let shown = texts.filter(|(_, text)| !["[]", "false"].contains(&text.as_str()));
            let shown: Vec<String> = shown.map(|(name, text)| format!("{name}={text}")).collect();
            format!("{object}: {}", shown.join(" "))
        };
        self.objects().into_iter().map(line).collect()
    }
}

impl Row {
    fn of(config: &Config, cluster: &Cluster, partition: Partition, state: &PartitionState) -> Self {
        let misplaced = state.replicas.iter().filter(|id| !cluster.is_placed(partition, **id));
        Self {
            number: config.placed(partition).number,
            leader: state.leader.map(|id| id.0),
            replicas: ids(&state.replicas),
            adding: ids(&state.adding),
            removing: ids(&state.removing),
            isr: ids(&state.isr),
            elr: ids(&state.elr),
            last_known_elr: ids(&state.last_known_elr),
            recovering: state.recovery == Recovery::Recovering,
            leader_epoch: state.leader_epoch.0,
            partition_epoch: state.partition_epoch.0,
            misplaced: misplaced.map(|id| id.0.into()).collect(),
        }
    }
}

pub(super) fn ids(brokers: &[BrokerId]) -> Vec<i64> {
    brokers.iter().map(|id| id.0.into()).collect()
}

/// Returns the fields of a struct, except those that name it or its parts.
pub(super) fn fields(object: &impl Serialize) -> Vec<(String, Value)> {
    let Ok(Value::Object(all)) = serde_json::to_value(object) else {
        unreachable!("a struct becomes an object")
    };
    let is_value = |(name, _): &(String, Value)| !["id", "name", "number", "partitions"].contains(&name.as_str());
    all.into_iter().filter(is_value).collect()
}

pub(super) fn text(value: &Value) -> String {
    match value {
        Value::String(text) => text.clone(),
        other => other.to_string().replace("null", "none"),
    }
}
