//! All settings of topics: names, defaults, the broker settings behind them, and their allowed values.

use crate::tools::release::Release;

/// The allowed values of a setting.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Kind {
    /// A number of 32 bits with its minimum.
    Int(i64),
    /// A number of 64 bits with its minimum.
    Long(i64),
    /// A number from 0 to 1.
    Share,
    /// `true` or `false`
    Flag,
    /// One of these words.
    Word(&'static [&'static str]),
    /// Some of these words, separated by commas.
    List(&'static [&'static str]),
    /// Any text.
    Text,
}

pub(super) struct TopicSetting {
    pub(super) name: &'static str,
    /// The broker setting that sets it for all topics.
    pub(super) on_brokers: Option<&'static str>,
    pub(super) default: &'static str,
    /// Whether the tools list the default of the broker setting. Kafka has some in another unit, such as `log.retention.hours`.
    pub(super) is_listed: bool,
    pub(super) kind: Kind,
    since: Release,
    /// The last release with the setting, if Kafka has removed it.
    until: Option<Release>,
}

/// The maximum of Java's `long`.
pub(super) const LONGEST: &str = "9223372036854775807";
const WEEK: &str = "604800000";
/// The smallest `segment.bytes` since 4.0.
const MEBIBYTE: i64 = 1 << 20;

/// Returns a setting whose default the tools list.
const fn listed(name: &'static str, on_brokers: &'static str, default: &'static str, kind: Kind) -> TopicSetting {
    TopicSetting {
        name,
        on_brokers: Some(on_brokers),
        default,
        is_listed: true,
        kind,
        since: Release::V2_5,
        until: None,
    }
}

/// Returns a setting whose default the tools do not list.
const fn unlisted(
    name: &'static str,
    on_brokers: Option<&'static str>,
    default: &'static str,
    kind: Kind,
) -> TopicSetting {
    TopicSetting {
        on_brokers,
        is_listed: false,
        ..listed(name, "", default, kind)
    }
}

/// Limits a setting to a release and all later ones.
const fn since(since: Release, setting: TopicSetting) -> TopicSetting {
    TopicSetting { since, ..setting }
}

/// Limits a setting that Kafka has removed to some releases.
const fn between(since: Release, until: Release, setting: TopicSetting) -> TopicSetting {
    TopicSetting {
        since,
        until: Some(until),
        ..setting
    }
}

use Kind::{Flag, Int, List, Long, Share, Text, Word};
use Release::{V2_5, V3_6, V3_8, V3_9, V4_0, V4_4};

/// All settings by name. Kafka: `LogConfig`, `ServerTopicConfigSynonyms`. Recorded for 3.7, 4.0, 4.2 and 4.4.
#[rustfmt::skip]
pub(super) const TOPIC_SETTINGS: [TopicSetting; 41] = [
    listed("cleanup.policy", "log.cleanup.policy", "delete", List(&["compact", "delete"])),
    since(V3_8, listed("compression.gzip.level", "compression.gzip.level", "-1", Int(-1))),
    since(V3_8, listed("compression.lz4.level", "compression.lz4.level", "9", Int(1))),
    listed("compression.type", "compression.type", "producer",
        Word(&["uncompressed", "zstd", "lz4", "snappy", "gzip", "producer"])),
    since(V3_8, listed("compression.zstd.level", "compression.zstd.level", "3", Int(-131_072))),
    listed("delete.retention.ms", "log.cleaner.delete.retention.ms", "86400000", Long(0)),
    since(V4_4, unlisted("errors.deadletterqueue.group.enable", None, "false", Flag)),
    listed("file.delete.delay.ms", "log.segment.delete.delay.ms", "60000", Long(0)),
    listed("flush.messages", "log.flush.interval.messages", LONGEST, Long(1)),
    unlisted("flush.ms", Some("log.flush.interval.ms"), LONGEST, Long(0)),
    unlisted("follower.replication.throttled.replicas", None, "", Text),
    listed("index.interval.bytes", "log.index.interval.bytes", "4096", Int(0)),
    unlisted("leader.replication.throttled.replicas", None, "", Text),
    since(V3_6, listed("local.retention.bytes", "log.local.retention.bytes", "-2", Long(-2))),
    since(V3_6, listed("local.retention.ms", "log.local.retention.ms", "-2", Long(-2))),
    listed("max.compaction.lag.ms", "log.cleaner.max.compaction.lag.ms", LONGEST, Long(1)),
    since(V4_4, listed("max.decompressed.message.bytes", "max.decompressed.message.bytes", "2147483639", Int(0))),
    listed("max.message.bytes", "message.max.bytes", "1048588", Int(0)),
    between(V2_5, V3_9, listed("message.downconversion.enable", "log.message.downconversion.enable", "true", Flag)),
    between(V2_5, V3_9, listed("message.format.version", "log.message.format.version", "3.0-IV1", Text)),
    between(V3_6, V3_9, listed("message.timestamp.after.max.ms", "log.message.timestamp.after.max.ms", LONGEST, Long(0))),
    since(V4_0, listed("message.timestamp.after.max.ms", "log.message.timestamp.after.max.ms", "3600000", Long(0))),
    since(V3_6, listed("message.timestamp.before.max.ms", "log.message.timestamp.before.max.ms", LONGEST, Long(0))),
    between(V2_5, V3_9, listed("message.timestamp.difference.max.ms", "log.message.timestamp.difference.max.ms", LONGEST, Long(0))),
    listed("message.timestamp.type", "log.message.timestamp.type", "CreateTime", Word(&["CreateTime", "LogAppendTime"])),
    listed("min.cleanable.dirty.ratio", "log.cleaner.min.cleanable.ratio", "0.5", Share),
    listed("min.compaction.lag.ms", "log.cleaner.min.compaction.lag.ms", "0", Long(0)),
    listed("min.insync.replicas", "min.insync.replicas", "1", Int(1)),
    listed("preallocate", "log.preallocate", "false", Flag),
    since(V4_4, listed("remote.copy.lag.bytes", "log.remote.copy.lag.bytes", "-1", Long(-2))),
    since(V4_4, listed("remote.copy.lag.ms", "log.remote.copy.lag.ms", "0", Long(-2))),
    since(V3_9, unlisted("remote.log.copy.disable", None, "false", Flag)),
    since(V3_9, unlisted("remote.log.delete.on.disable", None, "false", Flag)),
    since(V3_6, unlisted("remote.storage.enable", None, "false", Flag)),
    listed("retention.bytes", "log.retention.bytes", "-1", Long(i64::MIN)),
    unlisted("retention.ms", Some("log.retention.ms"), WEEK, Long(-1)),
    listed("segment.bytes", "log.segment.bytes", "1073741824", Int(14)),
    listed("segment.index.bytes", "log.index.size.max.bytes", "10485760", Int(4)),
    unlisted("segment.jitter.ms", Some("log.roll.jitter.ms"), "0", Long(0)),
    unlisted("segment.ms", Some("log.roll.ms"), WEEK, Long(1)),
    listed("unclean.leader.election.enable", "unclean.leader.election.enable", "false", Flag),
];

/// Returns the settings that topics of a release have, by name.
pub(super) fn of_release(release: Release) -> impl Iterator<Item = &'static TopicSetting> {
    let has =
        move |setting: &&TopicSetting| setting.since <= release && setting.until.is_none_or(|last| release <= last);
    TOPIC_SETTINGS.iter().filter(has)
}

/// Returns the reason why Kafka refuses a value, if it does. The name is that of a topic setting or of a broker setting.
pub(super) fn problem(release: Release, name: &str, value: &str) -> Option<String> {
    let known = |setting: &&TopicSetting| setting.name == name || setting.on_brokers == Some(name);
    let setting = TOPIC_SETTINGS.iter().find(known)?;
    let number = |kind: &str, min: i64, max: i64| match value.parse::<i64>() {
        Ok(number) if number > max => Some(format!("Not a number of type {kind}")),
        Ok(number) if number < min => Some(format!("Value must be at least {min}")),
        Ok(_) => None,
        Err(_) => Some(format!("Not a number of type {kind}")),
    };
    let one_of = |words: &[&str]| Some(format!("String must be one of: {}", words.join(", ")));
    match setting.kind {
        Int(_) if setting.name == "segment.bytes" && release >= V4_0 => number("INT", MEBIBYTE, i64::from(i32::MAX)),
        Int(min) => number("INT", min, i64::from(i32::MAX)),
        Long(min) => number("LONG", min, i64::MAX),
        Share => match value.parse::<f64>() {
            Ok(share) if share > 1.0 => Some("Value must be no more than 1".to_owned()),
            Ok(share) if share < 0.0 => Some("Value must be at least 0".to_owned()),
            Ok(_) => None,
            Err(_) => Some("Not a number of type DOUBLE".to_owned()),
        },
        Flag => {
            let is_flag = ["true", "false"].contains(&value.to_lowercase().as_str());
            (!is_flag).then(|| "Expected value to be either true or false".to_owned())
        }
        Word(words) => (!words.contains(&value)).then(|| one_of(words))?,
        List(_) if value.is_empty() => None,
        List(words) => {
            let mut parts = value.split(',').map(str::trim);
            (!parts.all(|part| words.contains(&part))).then(|| one_of(words))?
        }
        Text => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[track_caller]
    fn check(name: &str, value: &str, expected: Option<&str>) {
        assert_eq!(
            problem(Release::V4_4, name, value).as_deref(),
            expected,
            "{name}={value}"
        );
    }

    #[test]
    fn wrong_values_are_refused_as_kafka_4_4_does() {
        check("segment.bytes", "10240", Some("Value must be at least 1048576"));
        check(
            "cleanup.policy",
            "shrink",
            Some("String must be one of: compact, delete"),
        );
        check("retention.ms", "abc", Some("Not a number of type LONG"));
        check("retention.bytes", "-5", None);
        check("log.segment.bytes", "1048576", None);
        assert_eq!(problem(Release::V3_9, "segment.bytes", "10240"), None);
    }

    #[test]
    fn settings_are_sorted_by_name() {
        assert!(TOPIC_SETTINGS.is_sorted_by_key(|setting| setting.name));
    }
}
