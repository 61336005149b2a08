//! The output of `kafka-configs` for topics and brokers.

mod all;
mod given;
mod names;
mod topics;

use std::fmt;

use crate::ids::BrokerId;
use crate::tools::edition::{Dialect, Edition, Release};
use crate::tools::output::ToolOutput;
use crate::tools::view::MIN_INSYNC_REPLICAS;

pub(crate) use given::MESSAGE_FORMAT;
pub use given::{Given, Move, Settings};
pub use names::{is_dynamic, is_topic_setting, type_number};

/// The entity whose settings a command describes or changes.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Entity {
    /// `--entity-type topics --entity-name`
    Topic(String),
    /// `--entity-type brokers --entity-name`
    Broker(BrokerId),
    /// `--entity-type brokers --entity-default`
    BrokerDefault,
}

/// The source of a value. Displayed as Kafka prints it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ConfigSource {
    /// Set on the topic.
    DynamicTopicConfig,
    /// Set dynamically on one broker.
    DynamicBrokerConfig,
    /// Set dynamically on all brokers.
    DynamicDefaultBrokerConfig,
    /// Set in the configuration file of the broker.
    StaticBrokerConfig,
    /// Kafka's default.
    DefaultConfig,
}

/// A value of a setting at one source. It is effective if no earlier synonym is set.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Synonym {
    /// The source of the value.
    pub source: ConfigSource,
    /// The name of the setting at this source.
    pub name: String,
    pub value: String,
}

/// One setting as `--describe` lists it.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct DescribedConfig {
    /// Name of the setting.
    pub name: String,
    pub value: String,
    /// All its values, the effective one first.
    pub synonyms: Vec<Synonym>,
}

/// Selects the settings that `--describe` lists.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Listing {
    /// Settings of the entity itself.
    Dynamic,
    /// `--all`
    All,
}

#[deprecated(note = "renamed to `ConfigRefusal`")]
#[allow(missing_docs)]
pub type Refusal = ConfigRefusal;

/// Reasons to refuse a change.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ConfigRefusal {
    /// `--add-config` names a setting that topics do not have.
    UnknownTopicConfig {
        name: String,
        /// The arguments of the command, joined by spaces.
        arguments: String,
    },
    /// `--delete-config` names settings that are not set. The tool of 4.3 accepts this.
    NotSet {
        /// The names, as given.
        names: Vec<String>,
    },
    /// The cluster refuses the change: the setting is not dynamic, or the value is not a number.
    Rejected {
        /// The class of the exception, without its package.
        class: &'static str,
        /// The message of the exception.
        message: String,
        /// The arguments of the command, joined by spaces.
        arguments: String,
    },
}

impl fmt::Display for ConfigSource {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            ConfigSource::DynamicTopicConfig => "DYNAMIC_TOPIC_CONFIG",
            ConfigSource::DynamicBrokerConfig => "DYNAMIC_BROKER_CONFIG",
            ConfigSource::DynamicDefaultBrokerConfig => "DYNAMIC_DEFAULT_BROKER_CONFIG",
            ConfigSource::StaticBrokerConfig => "STATIC_BROKER_CONFIG",
            ConfigSource::DefaultConfig => "DEFAULT_CONFIG",
        })
    }
}

impl DescribedConfig {
    /// Returns a setting of a topic, with its value and Kafka's default. Assumes that the brokers have no settings of their
    /// own.
    pub fn of_topic(name: &str, value: &str) -> DescribedConfig {
        let set = Synonym {
            source: ConfigSource::DynamicTopicConfig,
            name: name.to_owned(),
            value: value.to_owned(),
        };
        let default = broker_default(name).map(|(name, value)| Synonym {
            source: ConfigSource::DefaultConfig,
            name: name.to_owned(),
            value: value.to_owned(),
        });
        DescribedConfig {
            name: name.to_owned(),
            value: value.to_owned(),
            synonyms: [set].into_iter().chain(default).collect(),
        }
    }

    /// Returns the same for a cluster of this edition. With eligible leader replicas, the cluster has a dynamic
    /// `min.insync.replicas` of 1.
    pub fn of_topic_in(edition: Edition, name: &str, value: &str) -> DescribedConfig {
        let mut config = DescribedConfig::of_topic(name, value);
        if edition.dialect() == Dialect::Kraft4_3 && name == MIN_INSYNC_REPLICAS {
            let cluster = Synonym {
                source: ConfigSource::DynamicDefaultBrokerConfig,
                name: name.to_owned(),
                value: "1".to_owned(),
            };
            config.synonyms.insert(1, cluster);
        }
        config
    }
}

/// Returns the broker setting for a topic setting, with its default. Returns `None` if Kafka has the default in another unit
/// and does not list it.
/// Recorded: `log.index.interval.bytes`, `log.retention.bytes`, `log.segment.bytes`.
pub fn broker_default(topic_config: &str) -> Option<(&'static str, &'static str)> {
    let name = names::on_brokers(topic_config)?;
    Some((name, names::default(name)?))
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
    let error = "org.apache.kafka.common.errors.UnknownTopicOrPartitionException: ";
    let lines = vec![
        format!("Error while executing config command with args '{arguments}'"),
        format!("java.util.concurrent.ExecutionException: {error}"),
        format!("Caused by: {error}"),
    ];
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
    let synonyms: Vec<String> = config
        .synonyms
        .iter()
        .map(|synonym| format!("{}:{}={}", synonym.source, synonym.name, synonym.value))
        .collect();
    format!(
        "  {}={} sensitive={} synonyms={{{}}}",
        config.name,
        config.value,
        all::is_secret(&config.name),
        synonyms.join(", ")
    )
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

fn exception(class: &str, message: &str, arguments: &str) -> Vec<String> {
    let error = format!("org.apache.kafka.common.errors.{class}: {message}");
    vec![
        format!("Error while executing config command with args '{arguments}'"),
        format!("java.util.concurrent.ExecutionException: {error}"),
        format!("Caused by: {error}"),
    ]
}

/// Returns the output of `--describe` for a broker that does not exist. Up to 4.2, the tool waits one minute for the broker.
pub fn unknown_broker(edition: Edition, id: BrokerId, arguments: &str) -> ToolOutput {
    if edition.release() >= Release::V4_3 {
        let line = format!("The broker '{id}' doesn't exist and doesn't have dynamic config.");
        return ToolOutput::success(vec![line]);
    }
    let lines = vec![
        format!("Error while executing config command with args '{arguments}'"),
        "java.util.concurrent.TimeoutException".to_owned(),
    ];
    ToolOutput::failure(vec![format!("Dynamic configs for broker {id} are:")], lines)
}

#[cfg(test)]
mod tests {
    use super::{ConfigRefusal, ConfigSource, DescribedConfig, Entity, Listing, Synonym, alter, describe};
    use crate::ids::BrokerId;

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
