//! A setting as `kafka-configs` describes it, and the refusals of the tool.

use std::fmt;

use models::terms::ids::BrokerId;

use super::names;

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
        let set = synonym(ConfigSource::DynamicTopicConfig, name, value);
        let default = broker_default(name).map(|(name, value)| synonym(ConfigSource::DefaultConfig, name, value));
        config(name, value, [set].into_iter().chain(default).collect())
    }
}

/// Returns the broker setting for a topic setting, with its default. Returns `None` if Kafka has the default in another unit
/// and does not list it.
/// Recorded: `log.index.interval.bytes`, `log.retention.bytes`, `log.segment.bytes`.
pub fn broker_default(topic_config: &str) -> Option<(&'static str, &'static str)> {
    let name = names::on_brokers(topic_config)?;
    Some((name, names::default(name)?))
}

pub(super) fn synonym(source: ConfigSource, name: &str, value: &str) -> Synonym {
    Synonym {
        source,
        name: name.to_owned(),
        value: value.to_owned(),
    }
}

/// Returns a setting with its first synonym as value.
pub(super) fn config(name: &str, default: &str, synonyms: Vec<Synonym>) -> DescribedConfig {
    let value = synonyms.first().map_or(default, |first| &first.value).to_owned();
    DescribedConfig {
        name: name.to_owned(),
        value,
        synonyms,
    }
}
