//! Follows the metadata log on the disk of a controller.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::fs::File;
use std::io::{Seek, SeekFrom};
use std::path::{Path, PathBuf};

use autopsy::record::{PartitionRecord, Record};
use autopsy::{decode_batches, decode_record};
use serde_json::Value;
use sim_tools::ids::{NodeId, TopicId, TopicPartition};

use super::text::list;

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
    broker_epochs: BTreeMap<NodeId, Value>,
    /// For each process that has registered twice: whether that has fenced it, and whether it has got a new broker epoch.
    pub(crate) amendments: BTreeMap<NodeId, (bool, bool)>,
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
        // A controller that has not started yet has no file.
        let batches = File::open(&self.file).and_then(|mut file| {
            file.seek(SeekFrom::Start(self.position))?;
            Ok(decode_batches(file))
        });
        let batches = batches.unwrap_or_default();
        self.position += batches.last().map_or(0, |batch| batch.end_position);
        for stored in batches.iter().flat_map(|batch| &batch.records) {
            self.last = stored.offset;
            let value = stored.value.as_deref().filter(|_| !stored.control);
            let Some((kind, data)) = value.and_then(decode_record) else {
                continue;
            };
            if let Some(record) = Record::of_json(kind, &data) {
                self.apply(record, &data);
            }
            let line = self.shown(kind, data);
            let start = format!("@ metadata {} epoch {}", stored.offset, stored.partition_leader_epoch);
            self.lines.extend(line.map(|data| format!("{start} {kind} {data}")));
        }
    }

    fn topic_name(&self, id: TopicId) -> Option<&String> {
        self.topics.iter().find(|(known, _)| *known == id).map(|(_, name)| name)
    }

    /// Applies a record, unless its topic or its broker is unknown. `data` is its JSON form, which also has the incarnation id.
    fn apply(&mut self, record: Record, data: &Value) -> Option<()> {
        match record {
            Record::Topic(name, id) => self.topics.push((id, name)),
            Record::RemoveTopic(id) => {
                let topic = self.topic_name(id)?.clone();
                self.partitions.retain(|partition, _| partition.topic != topic);
            }
            Record::Partition(record) => {
                let partition = TopicPartition::new(self.topic_name(record.topic)?, record.index);
                self.partitions.entry(partition).or_default().apply(&record);
            }
            Record::ClearElr(topic) => {
                for (partition, placement) in &mut self.partitions {
                    if topic.as_ref().is_none_or(|topic| partition.topic == *topic) {
                        placement.elr.clear();
                    }
                }
            }
            Record::Register(registration) => {
                let broker = self.brokers.entry(registration.id).or_default();
                let is_newly_fenced = registration.is_fenced && !broker.is_fenced;
                broker.is_fenced = registration.is_fenced;
                let old_epoch = self.broker_epochs.insert(registration.id, data["brokerEpoch"].clone());
                if broker.incarnations.insert(data["incarnationId"].to_string()) {
                    self.amendments.remove(&registration.id);
                } else {
                    let has_new_epoch = old_epoch.as_ref() != Some(&data["brokerEpoch"]);
                    self.amendments
                        .insert(registration.id, (is_newly_fenced, has_new_epoch));
                }
            }
            Record::Fence(id) => self.brokers.get_mut(&id)?.is_fenced = true,
            Record::Unfence(id) => self.brokers.get_mut(&id)?.is_fenced = false,
            _ => {}
        }
        Some(())
    }

    /// Returns the data of a record with the name of its topic, unless a transcript leaves it out.
    fn shown(&self, kind: &str, mut data: Value) -> Option<Value> {
        let topic_id = data["topicId"].as_str().and_then(|id| id.parse().ok());
        let topic = topic_id.and_then(|id| self.topic_name(id)).cloned();
        let name = topic.as_deref().or(data["topicName"].as_str());
        let is_internal = name.is_some_and(|name| name.starts_with("__"));
        let fields = data.as_object_mut().filter(|_| SHOWN.contains(&kind) && !is_internal)?;
        fields.retain(|name, _| !OMITTED.contains(&name.as_str()));
        fields.extend(topic.map(|name| ("topicId".to_owned(), name.into())));
        let is_empty = kind.ends_with("CHANGE_RECORD") && fields.len() == 2;
        (!is_empty).then_some(data)
    }
}

impl Placement {
    // Kafka: `PartitionRegistration.merge`.
    fn apply(&mut self, record: &PartitionRecord) {
        let change = &record.change;
        let lists = [
            (&change.replicas, &mut self.replicas),
            (&change.isr, &mut self.isr),
            (&change.elr, &mut self.elr),
            (&change.adding, &mut self.adding),
            (&change.removing, &mut self.removing),
        ];
        for (changed, current) in lists {
            if let Some(ids) = changed {
                *current = ids.to_vec();
            }
        }
        if let Some(ids) = &record.directories {
            // Kafka writes the id of a directory as it writes that of a topic.
            self.directories = ids.iter().map(|id| TopicId(id.0).to_string()).collect();
        }
        if let Some(leader) = change.leader {
            self.leader = leader;
            // A change has no epoch. It starts the next one whenever it names a leader, even the same one.
            self.epoch = record.epochs.map_or(self.epoch + 1, |epochs| epochs.leader.into());
        }
    }
}
