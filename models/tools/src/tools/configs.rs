//! The output of `kafka-configs` for topics and brokers.

mod all;
mod cluster;
mod described;
mod names;
mod tiers;
mod topics;

use models::terms::ids::BrokerId;
use sim_core::words::joined;

use crate::tools::output::ToolOutput;
use crate::tools::release::{KafkaRelease, Release};

pub use cluster::{ClusterConfigs, Move, Settings};
pub use described::{ConfigRefusal, ConfigSource, DescribedConfig, Entity, Synonym};
pub use names::{MESSAGE_FORMAT, is_dynamic, is_topic_setting, on_topics, type_number};
pub use tiers::tier_refusal;

/// Selects the settings that `--describe` lists.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Listing {
    /// Settings of the entity itself.
    Dynamic,
    /// `--all`
    All,
}

/// Returns the output of `--alter`.
pub fn alter(entity: &Entity, result: Result<(), ConfigRefusal>) -> ToolOutput {
    match result {
        Ok(()) => ToolOutput::success(vec![match entity {
            Entity::Topic(name) => format!("Completed updating config for topic {name}."),
            Entity::Broker(id) => format!("Completed updating config for broker {id}."),
            Entity::BrokerDefault => "Completed updating default config for brokers in the cluster.".to_owned(),
        }]),
        Err(refusal) => ToolOutput::failure(Vec::new(), refusal_lines(&refusal)),
    }
}

/// Returns the output of `--describe` for a topic that does not exist. The tool prints the heading before the response
/// arrives. `arguments` are those of the command, joined by spaces.
pub fn unknown_topic(name: &str, arguments: &str) -> ToolOutput {
    let lines = exception("UnknownTopicOrPartitionException", "", arguments);
    ToolOutput::failure(vec![format!("Dynamic configs for topic {name} are:")], lines)
}

/// Returns the output of `--describe`. Lists the settings by name.
pub fn describe(entity: &Entity, listing: Listing, configs: &[DescribedConfig]) -> ToolOutput {
    let what = match listing {
        Listing::Dynamic => "Dynamic",
        Listing::All => "All",
    };
    let head = match entity {
        Entity::Topic(name) => format!("{what} configs for topic {name} are:"),
        Entity::Broker(id) => format!("{what} configs for broker {id} are:"),
        Entity::BrokerDefault => "Default configs for brokers in the cluster are:".to_owned(),
    };
    let mut by_name: Vec<&DescribedConfig> = configs.iter().collect();
    by_name.sort_by_key(|config| &config.name);
    ToolOutput::success([head].into_iter().chain(by_name.into_iter().map(config_line)).collect())
}

fn config_line(config: &DescribedConfig) -> String {
    let DescribedConfig { name, value, synonyms } = config;
    let text = |synonym: &Synonym| format!("{}:{}={}", synonym.source, synonym.name, synonym.value);
    let synonyms = joined(synonyms.iter().map(text), ", ");
    let is_secret = all::is_secret(name);
    format!("  {name}={value} sensitive={is_secret} synonyms={{{synonyms}}}")
}

fn refusal_lines(refusal: &ConfigRefusal) -> Vec<String> {
    match refusal {
        ConfigRefusal::UnknownTopicConfig { name, arguments } => {
            let message = format!("Unknown topic config name: {name}");
            exception("InvalidConfigurationException", &message, arguments)
        }
        ConfigRefusal::Rejected {
            class,
            message,
            arguments,
        } => exception(class, message, arguments),
        ConfigRefusal::NotSet { names } => vec![format!("Invalid config(s): {}", names.join(","))],
    }
}

/// Returns the first line of a failure. It repeats the arguments, but unlike in Kafka without their passwords.
pub(crate) fn failure_line(arguments: &str) -> String {
    let arguments = sim_text::secrets::masked(arguments);
    format!("Error while executing config command with args '{arguments}'")
}

fn exception(class: &str, message: &str, arguments: &str) -> Vec<String> {
    let error = format!("org.apache.kafka.common.errors.{class}: {message}");
    vec![
        failure_line(arguments),
        format!("java.util.concurrent.ExecutionException: {error}"),
        format!("Caused by: {error}"),
    ]
}

/// Returns the output of `--describe` for a broker that does not exist. Up to 4.2, the tool waits one minute for the broker.
pub fn unknown_broker(edition: KafkaRelease, id: BrokerId, arguments: &str) -> ToolOutput {
    if edition.release() >= Release::V4_3 {
        let line = format!("The broker '{id}' doesn't exist and doesn't have dynamic config.");
        return ToolOutput::success(vec![line]);
    }
    let lines = vec![
        failure_line(arguments),
        "java.util.concurrent.TimeoutException".to_owned(),
    ];
    ToolOutput::failure(vec![format!("Dynamic configs for broker {id} are:")], lines)
}

#[cfg(test)]
mod tests {
    use models::terms::ids::BrokerId;

    use super::{ConfigRefusal, ConfigSource, DescribedConfig, Entity, Listing, Synonym, alter, describe};

    #[test]
    fn brokers_and_their_defaults_are_named() {
        assert_eq!(
            alter(&Entity::Broker(BrokerId(2)), Ok(())).stdout,
            ["Completed updating config for broker 2."]
        );
        let default = alter(&Entity::BrokerDefault, Ok(())).stdout;
        assert_eq!(
            default,
            ["Completed updating default config for brokers in the cluster."]
        );
    }

    #[test]
    fn synonyms_stand_in_the_order_in_which_they_hold() {
        let mut config = DescribedConfig::of_topic("min.insync.replicas", "2");
        let cluster = Synonym {
            source: ConfigSource::DynamicDefaultBrokerConfig,
            name: "min.insync.replicas".to_owned(),
            value: "1".to_owned(),
        };
        config.synonyms.insert(1, cluster);
        let output = describe(&Entity::Topic("t".to_owned()), Listing::Dynamic, &[config]);
        assert_eq!(
            output.stdout,
            [
                "Dynamic configs for topic t are:",
                "  min.insync.replicas=2 sensitive=false synonyms={DYNAMIC_TOPIC_CONFIG:min.insync.replicas=2, \
                 DYNAMIC_DEFAULT_BROKER_CONFIG:min.insync.replicas=1, DEFAULT_CONFIG:min.insync.replicas=1}",
            ]
        );
    }

    #[test]
    fn deleting_what_is_not_set_fails_in_one_line() {
        let refusal = ConfigRefusal::NotSet {
            names: vec!["segment.ms".to_owned(), "flush.ms".to_owned()],
        };
        let output = alter(&Entity::Topic("t".to_owned()), Err(refusal));
        assert_eq!(
            (output.stderr[0].as_str(), output.exit_code),
            ("Invalid config(s): segment.ms,flush.ms", 1)
        );
    }
}
