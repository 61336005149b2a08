//! The broker setting and the default for each topic setting, and the broker settings that can change dynamically.

use super::topics::{Kind, TOPIC_SETTINGS, TopicSetting};

/// Other broker settings that can change dynamically, with Kafka's default. Kafka: `DynamicBrokerConfig`.
const DYNAMIC: [(&str, &str); 12] = [
    ("background.threads", "10"),
    ("log.cleaner.backoff.ms", "15000"),
    ("log.cleaner.dedupe.buffer.size", "134217728"),
    ("log.cleaner.io.buffer.load.factor", "0.9"),
    ("log.cleaner.io.buffer.size", "524288"),
    ("log.cleaner.threads", "1"),
    ("max.connections", "2147483647"),
    ("max.connections.per.ip", "2147483647"),
    ("num.io.threads", "8"),
    ("num.network.threads", "3"),
    ("num.recovery.threads.per.data.dir", "1"),
    ("num.replica.fetchers", "1"),
];

/// Throttles of reassignments. Brokers have no default for them. Kafka: `DynamicConfig.Broker`.
pub(super) const LIMITS: [&str; 3] = [
    "follower.replication.throttled.rate",
    "leader.replication.throttled.rate",
    "replica.alter.log.dirs.io.max.bytes.per.second",
];

fn topic_setting(name: &str) -> Option<&'static TopicSetting> {
    TOPIC_SETTINGS.iter().find(|setting| setting.name == name)
}

fn by_broker(name: &str) -> Option<&'static TopicSetting> {
    TOPIC_SETTINGS.iter().find(|setting| setting.on_brokers == Some(name))
}

/// Returns the broker setting for a topic setting.
pub(super) fn on_brokers(topic_config: &str) -> Option<&'static str> {
    topic_setting(topic_config)?.on_brokers
}

/// Returns the topic setting for a broker setting.
pub fn on_topics(broker_config: &str) -> Option<&'static str> {
    by_broker(broker_config).map(|setting| setting.name)
}

/// Returns Kafka's default of a broker setting, if the tools list one.
pub(super) fn default(broker_config: &str) -> Option<&'static str> {
    let other = || DYNAMIC.iter().find(|(name, _)| *name == broker_config);
    match by_broker(broker_config) {
        Some(setting) => setting.is_listed.then_some(setting.default),
        None => other().map(|(_, default)| *default),
    }
}

/// Returns true if a broker setting can change dynamically.
pub fn is_dynamic(broker_config: &str) -> bool {
    let other = DYNAMIC.iter().any(|(name, _)| *name == broker_config);
    let of_topics = on_topics(broker_config).is_some() && broker_config != MESSAGE_FORMAT;
    of_topics || other || LIMITS.contains(&broker_config)
}

/// Returns the type of a setting in the protocol. It is 0, for unknown, unless topics have the setting or one that follows it.
pub fn type_number(name: &str) -> i8 {
    match topic_setting(on_topics(name).unwrap_or(name)).map(|setting| setting.kind) {
        None => 0,
        Some(Kind::Flag) => 1,
        Some(Kind::Word(_) | Kind::Text) => 2,
        Some(Kind::Int(_)) => 3,
        Some(Kind::Long(_)) => 5,
        Some(Kind::Share) => 6,
        Some(Kind::List(_)) => 7,
    }
}

/// Returns true if topics have this setting.
pub fn is_topic_setting(name: &str) -> bool {
    topic_setting(name).is_some()
}

/// The static broker setting with the format of new batches. It sets the topic setting `message.format.version`.
pub const MESSAGE_FORMAT: &str = "log.message.format.version";
