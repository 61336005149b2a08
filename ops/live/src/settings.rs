//! Asks for the settings of topics and brokers, and prints those of brokers as `kafka-configs --describe` does.

use std::collections::BTreeMap;

use kafka_protocol::messages::DescribeConfigsRequest;
use kafka_protocol::messages::describe_configs_request::DescribeConfigsResource;
use kafka_protocol::messages::describe_configs_response::DescribeConfigsResult;
use kafka_protocol::protocol::StrBytes;
use models::terms::ids::BrokerId;
use sim_tools::tools::view::{ConfigEntry, MIN_INSYNC_REPLICAS};

use crate::client::Client;
use crate::error::{Failure, printable};

/// The types of resources.
const TOPIC: i8 = 2;
const BROKER: i8 = 4;
/// The sources of values by their numbers.
const SOURCES: [&str; 6] = [
    "UNKNOWN",
    "DYNAMIC_TOPIC_CONFIG",
    "DYNAMIC_BROKER_CONFIG",
    "DYNAMIC_DEFAULT_BROKER_CONFIG",
    "STATIC_BROKER_CONFIG",
    DEFAULT,
];
const DEFAULT: &str = "DEFAULT_CONFIG";
/// Settings of a topic that its line has even with their default values, so that no reader has to assume them.
const ALWAYS_SHOWN: [&str; 2] = [MIN_INSYNC_REPLICAS, "unclean.leader.election.enable"];
/// Topics in one request. Each has about 2 kB of settings.
const TOPICS_PER_REQUEST: usize = 500;

/// A setting that is no secret.
pub(crate) struct Setting {
    name: String,
    value: String,
    source: &'static str,
}

/// Returns the effective settings of a broker. Only that broker has them.
pub(crate) fn of_broker(client: &mut Client<'_>, id: BrokerId) -> Result<Vec<Setting>, Failure> {
    let results = describe(client, BROKER, &[&id.to_string()])?;
    settings(results.first().ok_or(Failure::Malformed)?)
}

/// Returns the column `Configs:` of each topic.
pub(crate) fn of_topics(client: &mut Client<'_>, names: &[&str]) -> Vec<Result<Vec<ConfigEntry>, Failure>> {
    let column = |result: &DescribeConfigsResult| {
        let is_shown = |one: &Setting| one.source != DEFAULT || ALWAYS_SHOWN.contains(&one.name.as_str());
        let shown = settings(result)?.into_iter().filter(is_shown);
        // Lists may have spaces after their commas, which no table has.
        Ok(shown
            .map(|one| ConfigEntry::new(one.name, one.value.replace(' ', "")))
            .collect())
    };
    let mut columns = Vec::new();
    for chunk in names.chunks(TOPICS_PER_REQUEST) {
        match describe(client, TOPIC, chunk) {
            Ok(results) => {
                let by_name: BTreeMap<&str, _> = results.iter().map(|one| (one.resource_name.as_str(), one)).collect();
                columns.extend(
                    chunk
                        .iter()
                        .map(|name| column(by_name.get(name).ok_or(Failure::Malformed)?)),
                );
            }
            Err(why) => {
                columns.resize(names.len(), Err(why));
                break;
            }
        }
    }
    columns
}

pub(crate) fn value<'s>(settings: &'s [Setting], name: &str) -> Option<&'s str> {
    let setting = settings.iter().find(|one| one.name == name && !one.value.is_empty())?;
    Some(&setting.value)
}

/// Prints the settings of a broker that are not defaults.
pub(crate) fn text(id: BrokerId, settings: &[Setting]) -> String {
    let line = |Setting { name, value, source }: &Setting| {
        format!("  {name}={value} sensitive=false synonyms={{{source}:{name}={value}}}\n")
    };
    let lines: String = settings.iter().filter(|one| one.source != DEFAULT).map(line).collect();
    format!("All configs for broker {id} are:\n{lines}")
}

fn describe(client: &mut Client<'_>, kind: i8, names: &[&str]) -> Result<Vec<DescribeConfigsResult>, Failure> {
    let resource = |name: &&str| {
        DescribeConfigsResource::default()
            .with_resource_type(kind)
            .with_resource_name(StrBytes::from_string((*name).to_owned()))
            .with_configuration_keys(None)
    };
    let request = DescribeConfigsRequest::default().with_resources(names.iter().map(resource).collect());
    Ok(client.send(&request)?.results)
}

fn settings(result: &DescribeConfigsResult) -> Result<Vec<Setting>, Failure> {
    Failure::check(result.error_code)?;
    let public = result.configs.iter().filter(|one| !one.is_sensitive);
    let settings = public.filter_map(|one| {
        let source = usize::try_from(one.config_source).ok().and_then(|at| SOURCES.get(at));
        Some(Setting {
            name: printable(&one.name),
            value: printable(one.value.as_ref()?),
            source: source.unwrap_or(&SOURCES[0]),
        })
    });
    let mut settings: Vec<Setting> = settings.collect();
    settings.sort_by(|one, other| one.name.cmp(&other.name));
    Ok(settings)
}
