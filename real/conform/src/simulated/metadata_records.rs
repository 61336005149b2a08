//! Converts records of the metadata log to the form of a recording.

use models::metadata::{BrokerState, LogRecord, PartitionChange, PartitionState, Recovery};
use models::terms::ids::BrokerId;
use serde_json::{Value, json};
use sim_formats::recording::{Fields, MetadataRecord};
use sim_tools::ids::Offset;
use sim_tools::tools::KafkaRelease;
use sim_tools::tools::features::bootstrap_levels;

use super::build::Blueprint;
use crate::recorded::{CLEAR_ELR_RECORD, CONFIG_RECORD};

/// Returns the feature records of a new cluster of this release.
pub(super) fn features(edition: KafkaRelease) -> Vec<MetadataRecord> {
    let all = bootstrap_levels(edition.release()).into_iter();
    all.map(|(name, level)| feature_level(name, level)).collect()
}

pub(super) fn feature_level(name: &str, level: impl Into<Value>) -> MetadataRecord {
    let level: Value = level.into();
    record("FEATURE_LEVEL_RECORD", json!({"name": name, "featureLevel": level}))
}

/// Returns the record of a setting: of a topic, or of all brokers without a topic.
pub(super) fn config(topic: Option<&str>, name: &str, value: &str) -> MetadataRecord {
    // Kafka: ConfigResource.Type, TOPIC and BROKER.
    let kind = if topic.is_some() { 2 } else { 4 };
    let fields = json!({"resourceType": kind, "resourceName": topic.unwrap_or_default(), "name": name, "value": value});
    record(CONFIG_RECORD, fields)
}

/// Returns the record that clears the ELR of this topic, or of all topics without one.
pub(super) fn clear_elr(topic: Option<&str>) -> MetadataRecord {
    record(CLEAR_ELR_RECORD, json!({"topicName": topic.unwrap_or_default()}))
}

/// Converts a record of the model. Returns `None` if recordings do not show its kind.
pub(super) fn written(blueprint: &Blueprint, written: &LogRecord, hybrid: &[BrokerId]) -> Option<MetadataRecord> {
    let partition = |partition| {
        let name = blueprint.name(partition);
        json!({"partitionId": name.partition, "topicId": name.topic})
    };
    Some(match written {
        LogRecord::Topic(_) | LogRecord::RemoveTopic(_) => return None,
        LogRecord::Config(..) | LogRecord::Directories(..) => return None,
        LogRecord::RegisterBroker(id, epoch) => {
            let fields = json!({
                "brokerId": id.0,
                "isMigratingZkBroker": hybrid.contains(id),
                "brokerEpoch": epoch.0,
                "fenced": true,
                "inControlledShutdown": false,
            });
            let mut registration = record("REGISTER_BROKER_RECORD", fields);
            if blueprint.head.version.line() < (3, 4) {
                registration.fields.remove("isMigratingZkBroker");
            }
            registration
        }
        LogRecord::BrokerChange(id, epoch, state) => {
            let (field, value) = match state {
                BrokerState::Fenced => ("fenced", 1),
                BrokerState::Unfenced => ("fenced", -1),
                BrokerState::ShuttingDown | BrokerState::Controlling => ("inControlledShutdown", 1),
            };
            let fields = json!({"brokerId": id.0, "brokerEpoch": epoch.0, field: value});
            record("BROKER_REGISTRATION_CHANGE_RECORD", fields)
        }
        LogRecord::ClearElr(topic) => clear_elr(topic.map(|topic| blueprint.topic_name(topic))),
        LogRecord::Partition(id, state) => record("PARTITION_RECORD", joined(partition(*id), created(state))),
        LogRecord::PartitionChange(id, change) => {
            record("PARTITION_CHANGE_RECORD", joined(partition(*id), changed(change)))
        }
    })
}

fn record(kind: &str, fields: Value) -> MetadataRecord {
    // Offsets of the metadata log are not modelled.
    MetadataRecord {
        offset: Offset(-1),
        epoch: 1,
        kind: kind.to_owned(),
        fields: object(fields),
    }
}

fn joined(first: Value, second: Fields) -> Value {
    Value::Object(object(first).into_iter().chain(second).collect())
}

fn created(state: &PartitionState) -> Fields {
    object(json!({
        "replicas": numbers(&state.replicas),
        "isr": numbers(&state.isr),
        "removingReplicas": [],
        "addingReplicas": [],
        "leader": leader(state.leader),
        "leaderEpoch": state.leader_epoch.0,
        "partitionEpoch": state.partition_epoch.0,
    }))
}

fn object(value: Value) -> Fields {
    let Value::Object(fields) = value else {
        panic!("the fields of a record are an object")
    };
    fields
}

/// Only what changes.
fn changed(change: &PartitionChange) -> Fields {
    let mut fields = Fields::new();
    let mut set = |name: &str, value: Option<Value>| {
        if let Some(value) = value {
            fields.insert(name.to_owned(), value);
        }
    };
    set("isr", change.isr.as_deref().map(numbers));
    set("leader", change.leader.map(|id| json!(leader(id))));
    set("leaderRecoveryState", change.recovery.map(recovery));
    set("eligibleLeaderReplicas", change.elr.as_deref().map(numbers));
    set("lastKnownElr", change.last_known_elr.as_deref().map(numbers));
    set("replicas", change.replicas.as_deref().map(numbers));
    set("removingReplicas", change.removing.as_deref().map(numbers));
    set("addingReplicas", change.adding.as_deref().map(numbers));
    fields
}

fn numbers(ids: &[BrokerId]) -> Value {
    ids.iter().map(|id| id.0).collect()
}

fn leader(id: Option<BrokerId>) -> i32 {
    id.map_or(-1, |id| id.0 as i32)
}

fn recovery(state: Recovery) -> Value {
    match state {
        Recovery::Recovered => json!(0),
        Recovery::Recovering => json!(1),
    }
}
