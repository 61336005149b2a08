//! `CreateTopics`, `DeleteTopics` and `CreatePartitions`, and topics that are created because a client uses them.

use std::collections::BTreeMap;

use kafka_protocol::ResponseError;
use kafka_protocol::messages::create_partitions_request::CreatePartitionsTopic;
use kafka_protocol::messages::create_partitions_response::CreatePartitionsTopicResult;
use kafka_protocol::messages::create_topics_request::CreatableTopic;
use kafka_protocol::messages::create_topics_response::{CreatableTopicConfigs, CreatableTopicResult};
use kafka_protocol::messages::delete_topics_response::DeletableTopicResult;
use kafka_protocol::messages::{
    CreatePartitionsRequest, CreatePartitionsResponse, CreateTopicsRequest, CreateTopicsResponse, DeleteTopicsRequest,
    DeleteTopicsResponse,
};
use models::terms::Code;
use models::terms::ids::BrokerId;
use sim_cluster::admin::{Admin, AdminError};
use sim_cluster::external::{OFFSETS_TOPIC, TRANSACTIONS_TOPIC, is_internal};
use sim_formats::scenario::config_value::ConfigValue;
use sim_formats::scenario::schema::Topic;
use sim_tools::tools::configs::Entity;

use super::configs::{described, parts};
use super::context::{Reply, RequestContext};
use super::convert::{error_and_message, error_code_of_name, text};
use crate::admin::AdminManager;
use crate::listeners::Endpoints;
use crate::simulation::Simulation;

/// Returns a number among the static settings of the brokers.
fn default_count(simulation: &Simulation, setting: &str) -> u32 {
    let count = simulation.setting(setting).and_then(|count| count.parse().ok());
    count.unwrap_or(1)
}

/// Starts the creation of a topic that a client has asked for, and returns the error for its request. Kafka:
/// `AutoTopicCreationManager`.
pub(super) fn create_on_demand(admin: &mut AdminManager<'_>, name: &str) -> i16 {
    let simulation = admin.simulation();
    let is_off = simulation.setting("auto.create.topics.enable").as_deref() == Some("false") && !is_internal(name);
    if is_off || !simulation.cluster().has_controller() {
        return ResponseError::UnknownTopicOrPartition.code();
    }
    let pending = if simulation.config().has_zookeeper() {
        ResponseError::LeaderNotAvailable
    } else {
        ResponseError::UnknownTopicOrPartition
    };
    let result = match name {
        _ if simulation.topic(simulation.controller_metadata(), name).is_some() => Ok(()),
        TRANSACTIONS_TOPIC => admin.execute(Admin::CreateTransactionsTopic),
        OFFSETS_TOPIC => admin.execute(Admin::CreateOffsetsTopic),
        _ => {
            let wanted = CreatableTopic::default().with_name(text(name).into());
            let wanted = wanted.with_num_partitions(-1).with_replication_factor(-1);
            validated_topic(admin, &wanted).and_then(|topic| admin.execute(Admin::CreateTopic(topic)))
        }
    };
    result.map_or_else(|error| error_code_of_name(error.name), |()| pending.code())
}

pub(super) fn create(
    context: &RequestContext,
    request: CreateTopicsRequest,
    admin: &mut AdminManager<'_>,
    endpoints: &Endpoints,
) -> Reply<CreateTopicsResponse> {
    let mut counts: BTreeMap<&str, usize> = BTreeMap::new();
    for topic in &request.topics {
        *counts.entry(topic.name.as_str()).or_default() += 1;
    }
    let mut rows = Vec::new();
    for wanted in &request.topics {
        let topic = match counts.remove(wanted.name.as_str()) {
            None => continue,
            Some(1) => validated_topic(admin, wanted),
            Some(_) => Err(AdminError::new(Code::InvalidRequest.name(), "Duplicate topic name.")),
        };
        let mut row = CreatableTopicResult::default().with_name(wanted.name.clone());
        let result = topic.and_then(|topic| {
            let shape = (topic.partition_count() as i32, topic.replication_factor() as i16);
            if !request.validate_only {
                admin.execute(Admin::CreateTopic(topic))?;
                let simulation = admin.simulation();
                row.topic_id = simulation
                    .topic_id(simulation.controller_metadata(), &wanted.name)
                    .unwrap_or_default();
            }
            (row.num_partitions, row.replication_factor) = shape;
            let entity = Entity::Topic(wanted.name.to_string());
            let configs = described(context, admin.simulation(), endpoints, &entity);
            let configs = configs.iter().map(parts).map(|(name, value, source)| {
                CreatableTopicConfigs::default()
                    .with_name(name)
                    .with_value(value)
                    .with_config_source(source)
            });
            row.configs = Some(configs.collect());
            Ok(())
        });
        (row.error_code, row.error_message) = error_and_message(result);
        rows.push(row);
    }
    Reply::Now(CreateTopicsResponse::default().with_topics(rows))
}

/// Converts a topic of a request, and checks it. Kafka: `ReplicationControlManager.createTopic`.
fn validated_topic(admin: &mut AdminManager<'_>, wanted: &CreatableTopic) -> Result<Topic, AdminError> {
    let refused = |code: Code, message: &str| Err(AdminError::new(code.name(), message));
    let (partitions, replicas) = (wanted.num_partitions, i32::from(wanted.replication_factor));
    if let Some(empty) = wanted.configs.iter().find(|one| one.value.is_none()) {
        let message = format!("Null value not supported for topic configs: {}", empty.name.as_str());
        return Err(AdminError::new("INVALID_CONFIG", message));
    }
    let configs = wanted.configs.iter();
    let configs = configs.filter_map(|one| Some((one.name.to_string(), ConfigValue::of_text(one.value.as_ref()?))));
    let mut topic = Topic {
        name: wanted.name.to_string(),
        assignment: None,
        partitions: None,
        replication: None,
        config: configs.collect(),
    };
    if !wanted.assignments.is_empty() {
        if (partitions, replicas) != (-1, -1) {
            let message = "A manual partition assignment was specified, but numPartitions or replication factor was not set to -1.";
            return refused(Code::InvalidRequest, message);
        }
        let rows: BTreeMap<i32, _> = wanted
            .assignments
            .iter()
            .map(|row| (row.partition_index, &row.broker_ids))
            .collect();
        if !rows.keys().copied().eq(0..wanted.assignments.len() as i32) {
            let message = "partitions should be a consecutive 0-based integer sequence";
            return refused(Code::InvalidReplicaAssignment, message);
        }
        let row = |ids: &Vec<kafka_protocol::messages::BrokerId>| {
            ids.iter().map(|id| BrokerId(id.0.cast_unsigned())).collect()
        };
        topic.assignment = Some(rows.into_values().map(row).collect());
    } else if replicas == 0 || replicas < -1 {
        let message = "Replication factor must be larger than 0, or -1 to use the default value.";
        return refused(Code::InvalidReplicationFactor, message);
    } else if partitions == 0 || partitions < -1 {
        let message = "Number of partitions was set to an invalid non-positive value.";
        return refused(Code::InvalidPartitions, message);
    } else {
        let or_default =
            |count: i32, setting| u32::try_from(count).unwrap_or_else(|_| default_count(admin.simulation(), setting));
        topic.partitions = Some(or_default(partitions, "num.partitions"));
        topic.replication = Some(or_default(replicas, "default.replication.factor"));
    }
    admin.validate_topic(&topic)?;
    Ok(topic)
}

pub(super) fn delete(
    _: &RequestContext,
    request: DeleteTopicsRequest,
    admin: &mut AdminManager<'_>,
) -> Reply<DeleteTopicsResponse> {
    let by_name = request
        .topic_names
        .into_iter()
        .map(|name| (Some(name), uuid::Uuid::nil()));
    let all = by_name.chain(request.topics.into_iter().map(|topic| (topic.name, topic.topic_id)));
    let rows = all.map(|(name, id)| {
        let simulation = admin.simulation();
        let by_id = || {
            simulation
                .topic_name(simulation.controller_metadata(), id)
                .map(|name| text(&name).into())
        };
        let mut row = DeletableTopicResult::default()
            .with_name(name.or_else(by_id))
            .with_topic_id(id);
        let Some(name) = row.name.as_ref().map(|name| name.to_string()) else {
            return row.with_error_code(ResponseError::UnknownTopicId.code());
        };
        (row.error_code, row.error_message) = error_and_message(admin.execute(Admin::DeleteTopic(name)));
        row
    });
    Reply::Now(DeleteTopicsResponse::default().with_responses(rows.collect()))
}

pub(super) fn add_partitions(
    _: &RequestContext,
    request: CreatePartitionsRequest,
    admin: &mut AdminManager<'_>,
) -> Reply<CreatePartitionsResponse> {
    let rows = request.topics.iter().map(|topic| {
        let (code, message) = error_and_message(grow(admin, topic, request.validate_only));
        CreatePartitionsTopicResult::default()
            .with_name(topic.name.clone())
            .with_error_code(code)
            .with_error_message(message)
    });
    Reply::Now(CreatePartitionsResponse::default().with_results(rows.collect()))
}

fn grow(admin: &mut AdminManager<'_>, wanted: &CreatePartitionsTopic, validate_only: bool) -> Result<(), AdminError> {
    let simulation = admin.simulation();
    let current = simulation
        .partitions(simulation.controller_metadata(), &wanted.name)
        .count() as u32;
    let count = u32::try_from(wanted.count).unwrap_or(0);
    if current == 0 {
        return Err(Code::UnknownTopicOrPartition.into());
    }
    let rows = wanted.assignments.iter().flatten();
    let rows: Vec<Vec<BrokerId>> = rows
        .map(|row| row.broker_ids.iter().map(|id| BrokerId(id.0.cast_unsigned())).collect())
        .collect();
    admin.check_partition_limit(count.saturating_sub(current).into())?;
    if validate_only && count > current {
        return Ok(());
    }
    admin.execute(Admin::AddPartitions(wanted.name.to_string(), count, rows))
}
