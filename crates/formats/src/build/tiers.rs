//! Builds the settings of tiered storage from those of a topic.

use models::config::Config;
use models::message::Command;
use models::terms::tiered::{RemoteStorage, TierCommand, TierSettings};
use sim_tools::tools::KafkaRelease;
use sim_tools::tools::configs::tier_refusal;

use super::refusal::{Refusal, refuse};
use crate::internal_topics::{GROUP_OFFSETS, TRANSACTION_STATE};
use crate::names::topic as topic_index;
use crate::scenario::config_value::ConfigValue;
use crate::scenario::schema::{Scenario, Topic};

pub const REMOTE_STORAGE: &str = "remote.storage.enable";
/// The setting of brokers with which a topic can become tiered after its creation.
pub const TIERED_BROKERS: &str = "remote.log.storage.system.enable";
const COPY_DISABLED: &str = "remote.log.copy.disable";
const RETENTION_BYTES: &str = "retention.bytes";
const RETENTION_MS: &str = "retention.ms";
/// The settings that [`TierSettings`] has, in the order in which they are applied.
const NAMES: [&str; 4] = [REMOTE_STORAGE, COPY_DISABLED, RETENTION_BYTES, RETENTION_MS];

/// Returns the settings of a topic. `value` returns the value of a setting, or `None` if nothing sets it.
pub fn tier_settings(value: impl Fn(&str) -> Option<String>) -> TierSettings {
    let given = NAMES.into_iter().filter_map(|name| Some((name, value(name)?)));
    given.fold(TierSettings::default(), |settings, (name, value)| {
        altered(settings, name, &value)
    })
}

fn altered(mut settings: TierSettings, name: &str, value: &str) -> TierSettings {
    let is_true = value.eq_ignore_ascii_case("true");
    match (name, settings.storage) {
        (REMOTE_STORAGE, _) if !is_true => settings.storage = RemoteStorage::Disabled,
        (REMOTE_STORAGE, RemoteStorage::Disabled) => settings.storage = RemoteStorage::Enabled,
        (COPY_DISABLED, RemoteStorage::Enabled) if is_true => settings.storage = RemoteStorage::ReadOnly,
        (COPY_DISABLED, RemoteStorage::ReadOnly) if !is_true => settings.storage = RemoteStorage::Enabled,
        // A negative limit is no limit.
        (RETENTION_BYTES, _) => settings.retention_bytes = value.parse().ok(),
        (RETENTION_MS, _) => settings.expires_by_time = value.parse::<u64>().is_ok(),
        _ => {}
    }
    settings
}

/// Returns the initial settings of a topic that is tiered or can become so.
pub(super) fn of_topic(scenario: &Scenario, topic: &Topic, path: &str) -> Result<Option<TierSettings>, Refusal> {
    let value = |name: &str| scenario.topic_setting(topic, name).map(ToString::to_string);
    let settings = tier_settings(value);
    let name = &topic.name;
    if [GROUP_OFFSETS, TRANSACTION_STATE].contains(&name.as_str()) {
        return Ok(None);
    }
    if settings.storage == RemoteStorage::Disabled {
        return Ok(scenario.can_enable_tiers(name).then_some(settings));
    }
    if KafkaRelease::version_of_preset(&scenario.preset).is_some_and(|version| version < (3, 6)) {
        return Err(refuse(path, format!("topic `{name}` is tiered, which needs Kafka 3.6")));
    }
    // The cluster itself refuses a topic that a command creates.
    if let Some(message) = tier_refusal(false, value).filter(|_| scenario.topics.contains(topic)) {
        return Err(refuse(path, format!("Kafka refuses topic `{name}`: {message}")));
    }

    Ok(Some(settings))
}

impl Scenario {
    /// Whether the brokers have tiered storage, or some command of the scenario turns it on for this topic.
    pub(super) fn can_enable_tiers(&self, name: &str) -> bool {
        use crate::scenario::event::{AdminCommand, Event};
        let enabling = format!("{REMOTE_STORAGE}=true");
        let alters = |command| matches!(command, AdminCommand::AlterConfig { topic, key, value } if topic == name && format!("{key}={value}") == enabling);
        self.settings
            .get(TIERED_BROKERS)
            .is_some_and(|value| value.to_string().eq_ignore_ascii_case("true"))
            || self.admin_commands().into_iter().any(alters)
            || self
                .events()
                .any(|event| matches!(event, Event::Run { command, .. } if command.contains(&enabling)))
    }
}

/// Whether some topic of a scenario is tiered or can become so.
pub(super) fn are_used(scenario: &Scenario) -> bool {
    let mut topics = scenario.all_topics();
    scenario.can_enable_tiers("") || topics.any(|topic| matches!(of_topic(scenario, topic, ""), Ok(Some(_))))
}

/// Whether tiered storage reads this setting of this topic.
pub(super) fn reads(config: &Config, topic: &str, key: &str) -> bool {
    NAMES.contains(&key) && topic_index(config, topic).is_some_and(|index| config.tiers.contains_key(&index))
}

/// Returns the commands that give each partition of a topic its initial settings with one change.
pub(super) fn alteration(config: &Config, topic: &str, key: &str, value: &ConfigValue) -> Vec<Command> {
    let partitions = topic_index(config, topic)
        .into_iter()
        .flat_map(|index| config.partitions_of(index));
    let command = |partition| {
        let settings = altered(config.tier_settings(partition)?, key, &value.to_string());
        Some(Command::Tier(partition, TierCommand::Configure(settings)))
    };
    partitions.filter_map(command).collect()
}
