//! Builds the settings of tiered storage from those of a topic.

use models::config::{Config, TRANSACTION_STATE};
use models::message::Command;
use models::terms::tiered::{RemoteStorage, TierChange, TierCommand, TierSettings};
use sim_tools::tools::KafkaRelease;
use sim_tools::tools::configs::tier_refusal;

use super::refusal::{Refusal, refuse};
use crate::internal_topics::GROUP_OFFSETS;
use crate::names::topic as topic_index;
use crate::scenario::config_value::ConfigValue;
use crate::scenario::event::AdminCommand;
use crate::scenario::schema::{Control, Scenario, Topic};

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
    let changes = NAMES.into_iter().filter_map(|name| change(name, &value(name)?));
    changes.fold(TierSettings::default(), TierSettings::with)
}

/// Returns `None` if tiered storage does not read this setting.
fn change(name: &str, value: &str) -> Option<TierChange> {
    let is_true = value.eq_ignore_ascii_case("true");
    match name {
        REMOTE_STORAGE => Some(TierChange::Enable(is_true)),
        COPY_DISABLED => Some(TierChange::DisableCopy(is_true)),
        // A negative limit is no limit.
        RETENTION_BYTES => Some(TierChange::RetentionBytes(value.parse().ok())),
        RETENTION_MS => Some(TierChange::ExpiresByTime(value.parse::<u64>().is_ok())),
        _ => None,
    }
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
        use crate::scenario::event::Event;
        let enabling = format!("{REMOTE_STORAGE}=true");
        let alters = |command| matches!(command, AdminCommand::AlterConfig { topic, key, value } if topic == name && format!("{key}={value}") == enabling);
        self.is_enabled(TIERED_BROKERS)
            || self.admin_commands().into_iter().any(alters)
            || self
                .events()
                .any(|event| matches!(event, Event::Run { command, .. } if command.contains(&enabling)))
    }

    /// Whether some topic is tiered or can become so.
    pub fn has_tiers(&self) -> bool {
        let mut topics = self.all_topics();
        self.can_enable_tiers("") || topics.any(|topic| matches!(of_topic(self, topic, ""), Ok(Some(_))))
    }
}

/// Whether tiered storage reads this setting of this topic.
pub(super) fn reads(scenario: &Scenario, name: &str, key: &str) -> bool {
    let is_tiered = |topic: &Topic| topic.name == name && matches!(of_topic(scenario, topic, ""), Ok(Some(_)));
    NAMES.contains(&key) && scenario.all_topics().any(is_tiered)
}

/// Whether this change stops the copying of a topic (KIP-950), although the cluster never has a release that can do so.
///
/// Differs from Kafka: before 3.9, `kafka-configs` refuses to turn tiered storage off. Kafka accepts the command, and warns in its
/// log that this is not supported.
pub(super) fn lacks_disabling(scenario: &Scenario, key: &str, value: &ConfigValue) -> bool {
    let stops_copying = matches!(
        change(key, &value.to_string()),
        Some(TierChange::Enable(false) | TierChange::DisableCopy(true))
    );
    let is_old = KafkaRelease::version_of_preset(&scenario.preset).is_some_and(|version| version < (3, 9));
    let has_zookeeper = matches!(scenario.control, Control::ZooKeeper { .. });
    let is_restart = |command: &AdminCommand| matches!(command, AdminCommand::RestartAs { .. });
    stops_copying && (is_old || has_zookeeper) && !scenario.faults.admin.iter().any(is_restart)
}

/// Returns the commands that change a setting on each partition of a topic. `None` if tiered storage does not read it.
pub(super) fn alteration(config: &Config, topic: &str, key: &str, value: &ConfigValue) -> Option<Vec<Command>> {
    let index = topic_index(config, topic).filter(|index| config.tiers.contains_key(index))?;
    let change = change(key, &value.to_string())?;
    let command = |partition| Command::Tier(partition, TierCommand::Alter(change));
    Some(config.partitions_of(index).map(command).collect())
}
