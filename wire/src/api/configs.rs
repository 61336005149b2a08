//! `DescribeConfigs`, `ListConfigResources`, `IncrementalAlterConfigs` and `AlterConfigs`, for topics and brokers.

use kafka_protocol::messages::describe_configs_request::DescribeConfigsResource;
use kafka_protocol::messages::describe_configs_response::{
    DescribeConfigsResourceResult, DescribeConfigsResult, DescribeConfigsSynonym,
};
use kafka_protocol::messages::incremental_alter_configs_request::AlterableConfig;
use kafka_protocol::messages::list_config_resources_response::ConfigResource;
use kafka_protocol::messages::{
    AlterConfigsRequest, AlterConfigsResponse, DescribeConfigsRequest, DescribeConfigsResponse,
    IncrementalAlterConfigsRequest, IncrementalAlterConfigsResponse, ListConfigResourcesRequest,
    ListConfigResourcesResponse, alter_configs_response, incremental_alter_configs_response,
};
use kafka_protocol::protocol::StrBytes;
use models::terms::Code;
use models::terms::ids::BrokerId;
use sim_cluster::admin::{Admin, AdminError, NOT_MODELLED};
use sim_tools::tools::configs::{ConfigSource, DescribedConfig, Entity, Synonym, is_dynamic, type_number};

use super::context::{Reply, RequestContext};
use super::convert::{error_and_message, text};
use crate::admin::AdminManager;
use crate::listeners::{Endpoint, Endpoints, HOST};
use crate::simulation::Simulation;

/// The types of resources.
const TOPIC: i8 = 2;
const BROKER: i8 = 4;
/// The type of a setting with several values.
const LIST: i8 = 7;
/// The operations of `IncrementalAlterConfigs`.
const SET: i8 = 0;
const DELETE: i8 = 1;
const APPEND: i8 = 2;
const SUBTRACT: i8 = 3;

/// The new values and the deleted settings of one resource.
type Change = (Vec<(String, String)>, Vec<String>);

fn entity(simulation: &Simulation, kind: i8, name: &str) -> Result<Entity, AdminError> {
    match (kind, name.parse()) {
        (TOPIC, _) if simulation.topic(simulation.controller_metadata(), name).is_some() => {
            Ok(Entity::Topic(name.to_owned()))
        }
        (TOPIC, _) => Err(Code::UnknownTopicOrPartition.into()),
        (BROKER, _) if name.is_empty() => Ok(Entity::BrokerDefault),
        (BROKER, Ok(id)) if simulation.config().broker_ids().any(|known| known == BrokerId(id)) => {
            Ok(Entity::Broker(BrokerId(id)))
        }
        (BROKER, _) => Err(AdminError::new(Code::InvalidRequest.name(), "Unexpected broker id.")),
        _ => Err(AdminError::new(
            NOT_MODELLED,
            "only the settings of topics and brokers are modelled",
        )),
    }
}

fn source(source: ConfigSource) -> i8 {
    match source {
        ConfigSource::DynamicTopicConfig => 1,
        ConfigSource::DynamicBrokerConfig => 2,
        ConfigSource::DynamicDefaultBrokerConfig => 3,
        ConfigSource::StaticBrokerConfig => 4,
        ConfigSource::DefaultConfig => 5,
    }
}

pub(super) fn described(
    context: &RequestContext,
    simulation: &Simulation,
    endpoints: &Endpoints,
    entity: &Entity,
) -> Vec<DescribedConfig> {
    let mut configs = simulation.cluster().settings().all(entity, context.broker);
    for config in &mut configs {
        let address: fn(&Endpoint) -> (&str, u16) = match config.name.as_str() {
            "listeners" => |one| (HOST, one.port),
            "advertised.listeners" => |one| (&one.advertised.0, one.advertised.1),
            _ => continue,
        };
        let of_entity = match entity {
            Entity::Broker(id) => endpoints.of_broker(*id).collect(),
            Entity::Topic(_) | Entity::BrokerDefault => Vec::new(),
        };
        let listed = of_entity
            .into_iter()
            .map(|one| format!("{}://{}:{}", one.listener, address(one).0, address(one).1));
        config.value = listed.collect::<Vec<_>>().join(",");
        config.synonyms = vec![Synonym {
            source: ConfigSource::StaticBrokerConfig,
            name: config.name.clone(),
            value: config.value.clone(),
        }];
    }
    configs
}

/// Version 0 lists only subscriptions to the metrics of clients, of which there are none.
pub(super) fn list(
    context: &RequestContext,
    request: ListConfigResourcesRequest,
    simulation: &Simulation,
) -> Reply<ListConfigResourcesResponse> {
    let image = simulation.image(context.broker);
    let topics = simulation.topic_names(image).map(|name| (TOPIC, name.to_owned()));
    let brokers = image.brokers().iter().map(|(id, _)| (BROKER, id.to_string()));
    let is_wanted = |kind: &i8| request.resource_types.is_empty() || request.resource_types.contains(kind);
    let wanted = topics
        .chain(brokers)
        .filter(|(kind, _)| context.version > 0 && is_wanted(kind));
    let rows = wanted.map(|(kind, name)| {
        ConfigResource::default()
            .with_resource_type(kind)
            .with_resource_name(text(&name))
    });
    Reply::Now(ListConfigResourcesResponse::default().with_config_resources(rows.collect()))
}

/// Returns name, value and source of a setting.
pub(super) fn parts(config: &DescribedConfig) -> (StrBytes, Option<StrBytes>, i8) {
    let first = config.synonyms.first();
    let origin = first.map_or(ConfigSource::DefaultConfig, |first| first.source);
    let value = (config.value != "null").then(|| text(&config.value));
    (text(&config.name), value, source(origin))
}

pub(super) fn describe(
    context: &RequestContext,
    request: DescribeConfigsRequest,
    simulation: &Simulation,
    endpoints: &Endpoints,
) -> Reply<DescribeConfigsResponse> {
    let results = request.resources.iter().map(|resource| {
        let mut result = DescribeConfigsResult::default()
            .with_resource_type(resource.resource_type)
            .with_resource_name(resource.resource_name.clone());
        let found = entity(simulation, resource.resource_type, &resource.resource_name);
        let listed = found.map(|entity| {
            let configs = described(context, simulation, endpoints, &entity);
            result.configs = rows(configs, resource, request.include_synonyms);
        });
        (result.error_code, result.error_message) = error_and_message(listed);
        result
    });
    Reply::Now(DescribeConfigsResponse::default().with_results(results.collect()))
}

fn rows(
    configs: Vec<DescribedConfig>,
    resource: &DescribeConfigsResource,
    with_synonyms: bool,
) -> Vec<DescribeConfigsResourceResult> {
    let keys = resource.configuration_keys.as_ref().filter(|keys| !keys.is_empty());
    let is_wanted =
        |config: &DescribedConfig| keys.is_none_or(|keys| keys.iter().any(|key| key.as_str() == config.name));
    let row = |config: DescribedConfig| {
        let (name, value, origin) = parts(&config);
        let synonyms = config.synonyms.iter().filter(|_| with_synonyms).map(|one| {
            DescribeConfigsSynonym::default()
                .with_name(text(&one.name))
                .with_value(Some(text(&one.value)))
                .with_source(source(one.source))
        });
        DescribeConfigsResourceResult::default()
            .with_read_only(resource.resource_type == BROKER && !is_dynamic(&name))
            .with_config_type(if name.ends_with("listeners") {
                LIST
            } else {
                type_number(&name)
            })
            .with_name(name)
            .with_value(value)
            .with_config_source(origin)
            .with_synonyms(synonyms.collect())
    };
    configs.into_iter().filter(is_wanted).map(row).collect()
}

pub(super) fn alter(
    context: &RequestContext,
    request: IncrementalAlterConfigsRequest,
    admin: &mut AdminManager<'_>,
    endpoints: &Endpoints,
) -> Reply<IncrementalAlterConfigsResponse> {
    let rows = request.resources.into_iter().map(|resource| {
        let result = entity(admin.simulation(), resource.resource_type, &resource.resource_name).and_then(|entity| {
            let current = described(context, admin.simulation(), endpoints, &entity);
            let change = incremental(&current, &resource.configs)?;
            apply(admin, &entity, change, request.validate_only)
        });
        let (code, message) = error_and_message(result);
        incremental_alter_configs_response::AlterConfigsResourceResponse::default()
            .with_resource_type(resource.resource_type)
            .with_resource_name(resource.resource_name)
            .with_error_code(code)
            .with_error_message(message)
    });
    Reply::Now(IncrementalAlterConfigsResponse::default().with_responses(rows.collect()))
}

/// Converts operations on settings to their new values.
fn incremental(current: &[DescribedConfig], operations: &[AlterableConfig]) -> Result<Change, AdminError> {
    let (mut set, mut removed) = Change::default();
    for operation in operations {
        let name = operation.name.to_string();
        match (operation.config_operation, operation.value.as_deref()) {
            (DELETE, _) => removed.push(name),
            (SET, Some(value)) => set.push((name, value.to_owned())),
            (kind @ (APPEND | SUBTRACT), Some(value)) => {
                let known = current.iter().filter(|config| config.name == name);
                let known = known.flat_map(|config| config.value.split(','));
                let mut list: Vec<&str> = known.filter(|item| !item.is_empty()).collect();
                for item in value.split(',') {
                    match kind {
                        SUBTRACT => list.retain(|known| *known != item),
                        _ if !list.contains(&item) => list.push(item),
                        _ => {}
                    }
                }
                set.push((name, list.join(",")));
            }
            _ => {
                return Err(AdminError::new(
                    Code::InvalidRequest.name(),
                    "Unknown operation, or no value.",
                ));
            }
        }
    }
    Ok((set, removed))
}

/// `AlterConfigs` deletes all settings that it does not name.
pub(super) fn replace(
    _: &RequestContext,
    request: AlterConfigsRequest,
    admin: &mut AdminManager<'_>,
) -> Reply<AlterConfigsResponse> {
    let rows = request.resources.into_iter().map(|resource| {
        let result = entity(admin.simulation(), resource.resource_type, &resource.resource_name).and_then(|entity| {
            let set = resource.configs.iter();
            let set: Vec<(String, String)> = set
                .filter_map(|one| Some((one.name.to_string(), one.value.as_ref()?.to_string())))
                .collect();
            let settings = admin.simulation().cluster().settings();
            let current = settings.of(&entity).into_iter().flatten();
            let removed = current
                .map(|(name, _)| name.clone())
                .filter(|name| set.iter().all(|(kept, _)| kept != name));
            let removed = removed.collect();
            apply(admin, &entity, (set, removed), request.validate_only)
        });
        let (code, message) = error_and_message(result);
        alter_configs_response::AlterConfigsResourceResponse::default()
            .with_resource_type(resource.resource_type)
            .with_resource_name(resource.resource_name)
            .with_error_code(code)
            .with_error_message(message)
    });
    Reply::Now(AlterConfigsResponse::default().with_responses(rows.collect()))
}

fn apply(admin: &mut AdminManager<'_>, entity: &Entity, change: Change, validate_only: bool) -> Result<(), AdminError> {
    let (set, removed) = change;
    if validate_only {
        let cluster = admin.simulation().cluster();
        return cluster.check_change(entity, &set, &removed).map(drop);
    }
    let (topic, broker) = match entity {
        Entity::Topic(name) => (Some(name.clone()), None),
        Entity::Broker(id) => (None, Some(*id)),
        Entity::BrokerDefault => (None, None),
    };
    admin.execute(Admin::AlterConfigs {
        topic,
        broker,
        set,
        removed,
    })
}
