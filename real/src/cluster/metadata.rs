//! Follows the metadata log on the disk of a controller.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::fs::File;
use std::io::{Read, Seek, SeekFrom};
use std::path::{Path, PathBuf};

use serde_json::Value;
use sim_formats::recording::{NodeId, TopicPartition};
use sim_tools::ids::TopicId;

use super::{disk, list};

/// `LeaderConstants.NO_LEADER_CHANGE`
const NO_LEADER_CHANGE: i64 = -2;
/// The kinds of records that a transcript shows.
const SHOWN: [&str; 6] = [
    "PARTITION_RECORD",
    "PARTITION_CHANGE_RECORD",
    "BROKER_REGISTRATION_CHANGE_RECORD",
    "CLEAR_ELR_RECORD",
    "FEATURE_LEVEL_RECORD",
    "REGISTER_BROKER_RECORD",
];
/// The fields that a transcript leaves out.
const OMITTED: [&str; 7] = [
    "directories",
    "incarnationId",
    "endPoints",
    "features",
    "rack",
    "logDirs",
    "cordonedLogDirs",
];

/// The state of a partition at the controller.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Placement {
    pub leader: Option<NodeId>,
    pub epoch: i64,
    pub replicas: Vec<NodeId>,
    pub isr: Vec<NodeId>,
    pub elr: Vec<NodeId>,
    pub adding: Vec<NodeId>,
    pub removing: Vec<NodeId>,
    /// The id of the log directory of each replica. The text leaves them out.
    pub directories: Vec<String>,
}

/// The text is equal for equal states. Only the order of the replicas counts.
impl fmt::Display for Placement {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.leader {
            Some(leader) => write!(f, "leader {leader}")?,
            None => f.write_str("no leader")?,
        }
        write!(f, ", epoch {}, replicas {}", self.epoch, list(&self.replicas))?;
        let sets = [
            ("ISR", &self.isr),
            ("ELR", &self.elr),
            ("adding", &self.adding),
            ("removing", &self.removing),
        ];
        let mut filled = sets.iter().filter(|(_, ids)| !ids.is_empty());
        filled.try_for_each(|(name, ids)| write!(f, ", {name} {}", list(ids.iter().collect::<BTreeSet<_>>())))
    }
}

/// The state of a broker at the controller.
#[derive(Clone, Debug, Default)]
pub struct Registration {
    pub is_fenced: bool,
    /// One id for each process that has registered.
    pub incarnations: BTreeSet<String>,
}

/// The metadata of a cluster, as far as a controller has written it.
#[derive(Debug, Default)]
pub struct Metadata {
    file: PathBuf,
    position: u64,
    /// The offset of the last record.
    pub last: i64,
    /// All topics in the order of their creation, also deleted ones.
    pub topics: Vec<(TopicId, String)>,
    pub partitions: BTreeMap<TopicPartition, Placement>,
    pub brokers: BTreeMap<NodeId, Registration>,
    /// The records as a transcript shows them.
    pub lines: Vec<String>,
}

impl Metadata {
    /// Returns the empty metadata of the controller with this log directory.
    pub(super) fn of(data: &Path) -> Self {
        Self {
            file: data.join("__cluster_metadata-0/00000000000000000000.log"),
            ..Self::default()
        }
    }

    /// Applies the records that are new.
    pub(super) fn refresh(&mut self) {
        let mut bytes = Vec::new();
        let read = File::open(&self.file).and_then(|mut file| {
            file.seek(SeekFrom::Start(self.position))?;
            file.read_to_end(&mut bytes)
        });
        let batches = read.map(|_| disk::batches(&bytes)).unwrap_or_default();
        self.position += batches.last().map_or(0, |(end, _)| *end as u64);
        for record in batches.iter().flat_map(|(_, records)| records) {
            self.last = record.offset;
            let value = record.value.as_deref().filter(|_| !record.control);
            if let Some((kind, data)) = value.and_then(autopsy::decode_record) {
                self.apply(kind, &data);
                let line = self.shown(kind, data);
                let start = format!("@ metadata {} epoch {}", record.offset, record.partition_leader_epoch);
                self.lines.extend(line.map(|data| format!("{start} {kind} {data}")));
            }
        }
    }

    fn topic(&self, data: &Value) -> Option<&String> {
        let id: TopicId = data["topicId"].as_str()?.parse().ok()?;
        self.topics.iter().find(|(known, _)| *known == id).map(|(_, name)| name)
    }

    fn apply(&mut self, kind: &str, data: &Value) -> Option<()> {
        match kind {
            "TOPIC_RECORD" => {
                let id = data["topicId"].as_str()?.parse().ok()?;
                self.topics.push((id, data["name"].as_str()?.to_owned()));
            }
            "REMOVE_TOPIC_RECORD" => {
                let topic = self.topic(data)?.clone();
                self.partitions.retain(|partition, _| partition.topic != topic);
            }
            "PARTITION_RECORD" | "PARTITION_CHANGE_RECORD" => {
                let partition = TopicPartition::new(self.topic(data)?, data["partitionId"].as_u64()? as u32);
                self.partitions.entry(partition).or_default().apply(data);
            }
            "CLEAR_ELR_RECORD" => {
                let topic = data["topicName"].as_str().unwrap_or_default();
                let all = self.partitions.iter_mut();
                let cleared = all.filter(|(partition, _)| topic.is_empty() || partition.topic == topic);
                cleared.for_each(|(_, placement)| placement.elr.clear());
            }
            "REGISTER_BROKER_RECORD" => {
                let broker = self.brokers.entry(node(&data["brokerId"])?).or_default();
                broker.is_fenced = data["fenced"].as_bool().unwrap_or(true);
                broker.incarnations.insert(data["incarnationId"].to_string());
            }
            "BROKER_REGISTRATION_CHANGE_RECORD" => {
                let change = data["fenced"].as_i64().filter(|change| *change != 0)?;
                self.brokers.get_mut(&node(&data["brokerId"])?)?.is_fenced = change > 0;
            }
            "FENCE_BROKER_RECORD" | "UNFENCE_BROKER_RECORD" => {
                self.brokers.get_mut(&node(&data["id"])?)?.is_fenced = kind == "FENCE_BROKER_RECORD";
            }
            _ => {}
        }
        Some(())
    }

    /// Returns the data of a record with the name of its topic, unless a transcript leaves it out.
    fn shown(&self, kind: &str, mut data: Value) -> Option<Value> {
        let topic = self.topic(&data).cloned();
        let is_internal = topic.as_ref().is_some_and(|name| name.starts_with("__"));
        let fields = data.as_object_mut().filter(|_| SHOWN.contains(&kind) && !is_internal)?;
        fields.retain(|name, _| !OMITTED.contains(&name.as_str()));
        fields.extend(topic.map(|name| ("topicId".to_owned(), name.into())));
        let is_empty = kind.ends_with("CHANGE_RECORD") && fields.len() == 2;
        (!is_empty).then_some(data)
    }
}

impl Placement {
    // Kafka: `PartitionRegistration.merge`.
    fn apply(&mut self, data: &Value) {
        let lists = [
            ("replicas", &mut self.replicas),
            ("isr", &mut self.isr),
            ("eligibleLeaderReplicas", &mut self.elr),
            ("addingReplicas", &mut self.adding),
            ("removingReplicas", &mut self.removing),
        ];
        for (name, known) in lists {
            if let Some(ids) = data[name].as_array() {
                *known = ids.iter().filter_map(node).collect();
            }
        }
        if let Some(ids) = data["directories"].as_array() {
            self.directories = ids.iter().filter_map(Value::as_str).map(str::to_owned).collect();
        }
        if data["leader"].as_i64().is_some_and(|leader| leader != NO_LEADER_CHANGE) {
            self.leader = node(&data["leader"]);
            self.epoch = data["leaderEpoch"].as_i64().unwrap_or(self.epoch + 1);
        }
    }
}

fn node(id: &Value) -> Option<NodeId> {
    Some(NodeId(u32::try_from(id.as_u64()?).ok()?))
}
