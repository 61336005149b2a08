//! The metadata records that concern brokers and partitions, made from their JSON form.

use models::metadata::{PartitionChange, Recovery};
use models::terms::ids::{BrokerId, Brokers};
use serde_json::Value;
use sim_tools::ids::TopicId;

use crate::time::Time;

/// `ConfigResource.Type.TOPIC` and `BROKER`.
const RESOURCE_TOPIC: i64 = 2;
const RESOURCE_BROKER: i64 = 4;
/// `LeaderConstants.NO_LEADER_CHANGE`.
const NO_LEADER_CHANGE: i64 = -2;

/// The id of a log directory (KIP-858).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct DirectoryId(pub u128);

impl DirectoryId {
    /// The directory of a replica whose disk has failed.
    pub(crate) const LOST: Self = Self(2);

    /// Whether the id stands for a directory. Kafka reserves the first 100 ids.
    pub(crate) fn is_real(self) -> bool {
        self.0 >= 100
    }
}

/// The records that the controller has written together.
#[derive(Clone, Debug, Default)]
pub(crate) struct Batch {
    pub first: i64,
    /// The offset after the last record.
    pub end: i64,
    /// The epoch of the quorum.
    pub epoch: i32,
    pub time: Time,
    /// The records with their offsets. Records of other kinds are left out.
    pub records: Vec<(i64, Record)>,
}

/// The epochs of a partition. The model's own types are too small for a real cluster.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Epochs {
    pub leader: u32,
    pub partition: u32,
}

/// A `RegisterBrokerRecord`.
#[derive(Clone, Debug)]
pub struct RegisterBrokerRecord {
    pub id: BrokerId,
    pub is_fenced: bool,
    pub is_shutting_down: bool,
    pub epoch: i64,
    pub directories: Vec<DirectoryId>,
    /// The highest `metadata.version` that the software of the broker supports.
    pub level_max: Option<i64>,
}

/// A `PartitionRecord` or a `PartitionChangeRecord`.
#[derive(Clone, Debug)]
pub struct PartitionRecord {
    pub topic: TopicId,
    pub index: u32,
    pub change: PartitionChange,
    pub directories: Option<Vec<DirectoryId>>,
    /// Only a `PartitionRecord` has epochs.
    pub epochs: Option<Epochs>,
}

/// A record of the metadata log. Later releases may add kinds.
#[derive(Clone, Debug)]
pub enum Record {
    Register(RegisterBrokerRecord),
    Unregister(BrokerId),
    Fence(BrokerId),
    Unfence(BrokerId),
    ShutDown(BrokerId),
    /// The directories of a broker that have not failed.
    Directories(BrokerId, Vec<DirectoryId>),
    /// A controller registers, with the highest `metadata.version` that it supports.
    Controller(i64),
    Topic(String, TopicId),
    RemoveTopic(TopicId),
    Partition(Box<PartitionRecord>),
    /// A setting of a topic, or without a topic the default of the cluster.
    Config {
        topic: Option<String>,
        name: String,
        value: Option<String>,
    },
    /// Clears the ELRs of a topic, or of all topics.
    ClearElr(Option<String>),
    Feature(String, i64),
    /// The records up to the end of a transaction take effect together (KIP-868).
    BeginTransaction,
    EndTransaction,
    AbortTransaction,
}

impl Record {
    /// Makes a record of its type and data as `kafka-dump-log` prints them. Returns `None` for a record without effect on
    /// partitions, and for one that lacks a field.
    pub fn of_json(kind: &str, data: &Value) -> Option<Self> {
        let text = |key: &str| data[key].as_str().map(str::to_owned);
        Some(match kind {
            "REGISTER_BROKER_RECORD" => Self::Register(RegisterBrokerRecord {
                id: broker(&data["brokerId"])?,
                is_fenced: data["fenced"].as_bool().unwrap_or(true),
                is_shutting_down: data["inControlledShutdown"].as_bool().unwrap_or(false),
                epoch: data["brokerEpoch"].as_i64()?,
                directories: directories(&data["logDirs"]).unwrap_or_default(),
                level_max: level_max(data),
            }),
            "UNREGISTER_BROKER_RECORD" => Self::Unregister(broker(&data["brokerId"])?),
            "FENCE_BROKER_RECORD" => Self::Fence(broker(&data["id"])?),
            "UNFENCE_BROKER_RECORD" => Self::Unfence(broker(&data["id"])?),
            "BROKER_REGISTRATION_CHANGE_RECORD" => broker_change(data)?,
            "REGISTER_CONTROLLER_RECORD" => Self::Controller(level_max(data)?),
            "TOPIC_RECORD" => Self::Topic(text("name")?, uuid(&data["topicId"])?),
            "REMOVE_TOPIC_RECORD" => Self::RemoveTopic(uuid(&data["topicId"])?),
            "PARTITION_RECORD" => {
                let epoch = |key: &str| u32::try_from(data[key].as_i64()?).ok();
                let (leader, partition) = (epoch("leaderEpoch")?, epoch("partitionEpoch")?);
                partition_record(data, Some(Epochs { leader, partition }))?
            }
            "PARTITION_CHANGE_RECORD" => partition_record(data, None)?,
            "CONFIG_RECORD" => Self::Config {
                topic: match (data["resourceType"].as_i64()?, text("resourceName")?) {
                    (RESOURCE_TOPIC, name) => Some(name),
                    (RESOURCE_BROKER, name) if name.is_empty() => None,
                    _ => return None,
                },
                name: text("name")?,
                value: text("value"),
            },
            "CLEAR_ELR_RECORD" => Self::ClearElr(text("topicName").filter(|name| !name.is_empty())),
            "FEATURE_LEVEL_RECORD" => Self::Feature(text("name")?, data["featureLevel"].as_i64()?),
            "BEGIN_TRANSACTION_RECORD" => Self::BeginTransaction,
            "END_TRANSACTION_RECORD" => Self::EndTransaction,
            "ABORT_TRANSACTION_RECORD" => Self::AbortTransaction,
            _ => return None,
        })
    }

    /// Returns the broker that this record takes out of service, in whole or with one directory.
    pub(crate) fn leaving(&self) -> Option<BrokerId> {
        match self {
            Self::Register(RegisterBrokerRecord { id, .. })
            | Self::Unregister(id)
            | Self::Fence(id)
            | Self::ShutDown(id)
            | Self::Directories(id, _) => Some(*id),
            Self::Unfence(_)
            | Self::Controller(_)
            | Self::Topic(..)
            | Self::RemoveTopic(_)
            | Self::Partition(_)
            | Self::Config { .. }
            | Self::ClearElr(_)
            | Self::Feature(..)
            | Self::BeginTransaction
            | Self::EndTransaction
            | Self::AbortTransaction => None,
        }
    }
}

fn broker_change(data: &Value) -> Option<Record> {
    let id = broker(&data["brokerId"])?;
    match (data["fenced"].as_i64(), data["inControlledShutdown"].as_i64()) {
        (Some(1), _) => Some(Record::Fence(id)),
        (Some(-1), _) => Some(Record::Unfence(id)),
        (_, Some(1)) => Some(Record::ShutDown(id)),
        _ => {
            let online = directories(&data["logDirs"]).filter(|online| !online.is_empty());
            Some(Record::Directories(id, online?))
        }
    }
}

fn partition_record(data: &Value, epochs: Option<Epochs>) -> Option<Record> {
    let list = |key: &str| -> Option<Brokers> { data[key].as_array()?.iter().map(broker).collect() };
    let leader = data["leader"].as_i64().filter(|id| *id != NO_LEADER_CHANGE);
    let change = PartitionChange {
        isr: list("isr"),
        leader: leader.map(|id| u32::try_from(id).ok().map(BrokerId)),
        recovery: match data["leaderRecoveryState"].as_i64() {
            Some(0) => Some(Recovery::Recovered),
            Some(1) => Some(Recovery::Recovering),
            _ => None,
        },
        elr: list("eligibleLeaderReplicas"),
        last_known_elr: list("lastKnownElr"),
        replicas: list("replicas"),
        adding: list("addingReplicas"),
        removing: list("removingReplicas"),
    };
    Some(Record::Partition(Box::new(PartitionRecord {
        topic: uuid(&data["topicId"])?,
        index: u32::try_from(data["partitionId"].as_i64()?).ok()?,
        change,
        directories: directories(&data["directories"]),
        epochs,
    })))
}

pub(crate) fn broker(value: &Value) -> Option<BrokerId> {
    u32::try_from(value.as_i64()?).ok().map(BrokerId)
}

fn uuid(value: &Value) -> Option<TopicId> {
    value.as_str()?.parse().ok()
}

fn directories(value: &Value) -> Option<Vec<DirectoryId>> {
    let ids = value.as_array()?.iter();
    ids.map(|id| Some(DirectoryId(uuid(id)?.0))).collect()
}

fn level_max(data: &Value) -> Option<i64> {
    let mut features = data["features"].as_array()?.iter();
    features.find(|feature| feature["name"] == "metadata.version")?["maxSupportedVersion"].as_i64()
}
