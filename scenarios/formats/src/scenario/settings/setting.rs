//! One setting of Kafka: its scope, its unit and its defaults by release.

use std::fmt;

use models::rules::{ControlPlane, release_named};

use crate::scenario::config_value::ConfigValue;

/// A release with known defaults. The last one also stands for all later releases.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Release {
    /// Kafka 2.3 with ZooKeeper, before KIP-537 raised two timeouts.
    Zk23,
    /// Kafka 2.5 with ZooKeeper.
    Zk25,
    /// Kafka 3.9 with ZooKeeper.
    Zk39,
    /// Kafka 3.8 with KRaft.
    Kraft38,
    /// Kafka 3.9 with KRaft.
    Kraft39,
    /// Kafka 4.3.
    Kraft43,
    /// Kafka 4.4.
    Kraft44,
}

impl Release {
    /// All releases, in the order of the table's columns.
    pub const ALL: [Release; 7] = [
        Release::Zk23,
        Release::Zk25,
        Release::Zk39,
        Release::Kraft38,
        Release::Kraft39,
        Release::Kraft43,
        Release::Kraft44,
    ];

    /// Returns the name of the release, which is also the name of its preset.
    pub fn name(self) -> &'static str {
        match self {
            Release::Zk23 => "zk-2.3",
            Release::Zk25 => "zk-2.5",
            Release::Zk39 => "zk-3.9",
            Release::Kraft38 => "kraft-3.8",
            Release::Kraft39 => "kraft-3.9",
            Release::Kraft43 => "kraft-4.3",
            Release::Kraft44 => "kraft-4.4",
        }
    }

    /// Returns the release whose defaults a preset has: its own release, or another one with the same defaults.
    pub fn of_preset(preset: &str) -> Release {
        match release_named(preset) {
            Some((ControlPlane::ZooKeeper, version)) if version < (2, 5) => Release::Zk23,
            Some((ControlPlane::ZooKeeper, version)) if version < (3, 9) => Release::Zk25,
            Some((ControlPlane::ZooKeeper, _)) => Release::Zk39,
            Some((ControlPlane::Kraft, version)) if version < (3, 9) => Release::Kraft38,
            Some((ControlPlane::Kraft, version)) if version < (4, 0) => Release::Kraft39,
            Some((ControlPlane::Kraft, version)) if version < (4, 4) => Release::Kraft43,
            Some((ControlPlane::Kraft, _)) => Release::Kraft44,
            None => Release::Kraft43,
        }
    }
}

impl fmt::Display for Release {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}

/// The defaults that a [`Release`] does not tell apart: the setting, the release that changed it, and its value until then.
const EARLIER_DEFAULTS: [(&str, (u32, u32), &str); 11] = [
    // Both changed in 0.8.2, which has no preset of its own.
    ("auto.leader.rebalance.enable", (0, 9), "false"),
    (CONTROLLED_SHUTDOWN, (0, 9), "false"),
    // KIP-162
    (DELETE_TOPIC, (1, 0), "false"),
    // KIP-106
    ("unclean.leader.election.enable", (0, 11), "true"),
    // KIP-186
    ("offsets.retention.minutes", (2, 0), "1440"),
    // KIP-91
    ("retries", (2, 1), "0"),
    // KIP-345
    ("group.max.session.timeout.ms", (2, 3), "300000"),
    // KAFKA-4203
    ("max.message.bytes", (2, 5), "1000012"),
    // KIP-447
    (
        "transaction.abort.timed.out.transaction.cleanup.interval.ms",
        (2, 5),
        "60000",
    ),
    // KIP-537
    ("replica.lag.time.max.ms", (2, 5), "10000"),
    ("zookeeper.session.timeout.ms", (2, 5), "6000"),
];

/// Setting that lets a stopping broker move its leaders first.
pub const CONTROLLED_SHUTDOWN: &str = "controlled.shutdown.enable";

/// Setting that lets operators delete topics.
pub const DELETE_TOPIC: &str = "delete.topic.enable";

/// Setting that selects the replica that consumers read from.
pub const SELECTOR: &str = "replica.selector.class";

/// Value of [`SELECTOR`] that lets consumers read from a replica in their rack.
pub const RACK_AWARE: &str = "org.apache.kafka.common.replica.RackAwareReplicaSelector";

/// The owner of a setting.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Scope {
    /// A topic, with a default at the broker.
    Topic,
    /// A broker or a controller.
    Node,
    Producer,
    Consumer,
}

impl Scope {
    /// Returns the name for messages and tables.
    pub fn name(self) -> &'static str {
        match self {
            Scope::Topic => "topic",
            Scope::Node => "broker",
            Scope::Producer => "producer",
            Scope::Consumer => "consumer",
        }
    }
}

/// The type of a value, with its unit.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unit {
    /// Milliseconds, at least this many.
    Millis(i64),
    /// Seconds, at least this many.
    Seconds(i64),
    /// Minutes, at least this many.
    Minutes(i64),
    /// Hours, at least this many.
    Hours(i64),
    /// Bytes, at least this many.
    Bytes(i64),
    /// A number of things, at least this many.
    Count(i64),
    /// From 0 to 100.
    Percent,
    /// `true` or `false`.
    Flag,
    /// A decimal fraction from 0 to 1, as a text.
    Ratio,
    /// One of these words.
    Word(&'static [&'static str]),
    /// Any text.
    Text,
}

impl Unit {
    /// Returns the unit for tables.
    pub fn name(self) -> &'static str {
        match self {
            Unit::Millis(_) => "ms",
            Unit::Seconds(_) => "s",
            Unit::Minutes(_) => "min",
            Unit::Hours(_) => "h",
            Unit::Bytes(_) => "bytes",
            Unit::Count(_) => "count",
            Unit::Percent => "%",
            Unit::Flag => "true/false",
            Unit::Ratio => "0..1",
            Unit::Word(_) => "word",
            Unit::Text => "text",
        }
    }

    /// Returns the end of the sentence "expected ..." if the value is invalid. Kafka parses every value from text, so a
    /// number in quotes is valid.
    pub(crate) fn refusal(self, value: &ConfigValue) -> Option<String> {
        let text = value.to_string();
        match self {
            Unit::Millis(min) => number(&text, min, i64::MAX, "milliseconds"),
            Unit::Seconds(min) => number(&text, min, i64::MAX, "seconds"),
            Unit::Minutes(min) => number(&text, min, i64::MAX, "minutes"),
            Unit::Hours(min) => number(&text, min, i64::MAX, "hours"),
            Unit::Bytes(min) => number(&text, min, i64::MAX, "bytes"),
            Unit::Count(min) => number(&text, min, i64::MAX, ""),
            Unit::Percent => number(&text, 0, 100, "percent"),
            Unit::Flag if text == "true" || text == "false" => None,
            Unit::Flag => Some("true or false".to_owned()),
            Unit::Ratio if is_ratio(&text) => None,
            Unit::Ratio => Some("a text such as \"0.5\", from 0 to 1".to_owned()),
            Unit::Word(words) if words.contains(&text.as_str()) => None,
            Unit::Word(words) => Some(format!("one of {}", words.join(", "))),
            Unit::Text => None,
        }
    }
}

pub(super) fn number(text: &str, min: i64, max: i64, unit: &str) -> Option<String> {
    let value: Option<i64> = text.parse().ok();
    if value.is_some_and(|value| (min..=max).contains(&value)) {
        return None;
    }
    let of = if unit.is_empty() {
        String::new()
    } else {
        format!(" of {unit}")
    };
    match max {
        i64::MAX => Some(format!("a whole number{of}, at least {min}")),
        _ => Some(format!("a whole number{of} from {min} to {max}")),
    }
}

/// Returns true for `0`, `1`, `0.x` and `1.0`. Uses no floating point.
pub(super) fn is_ratio(text: &str) -> bool {
    let (whole, fraction) = text.split_once('.').unwrap_or((text, "0"));
    let digits = !fraction.is_empty() && fraction.bytes().all(|byte| byte.is_ascii_digit());
    digits && (whole == "0" || whole == "1" && fraction.bytes().all(|byte| byte == b'0'))
}

/// The defaults of a setting.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Defaults {
    /// All releases have the same default.
    Same(&'static str),
    /// Only ZooKeeper releases have the setting.
    ZooKeeper(&'static str),
    /// Only KRaft releases have the setting.
    Kraft(&'static str),
    /// One default for each release, in the order of [`Release::ALL`]. `None` if a release does not have the setting.
    Each([Option<&'static str>; 7]),
}

/// Whether the simulator implements a setting.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Support {
    /// The simulator implements the setting.
    Modelled,
    /// Not implemented yet. A scenario may set it, with a warning if it can change an answer.
    Ignored,
    /// Not implemented yet. The loader refuses a scenario that changes it.
    NotModelled,
}

/// A setting of Kafka.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Setting {
    /// Property name.
    pub name: &'static str,
    /// Name of the broker setting that is the default of a topic setting.
    pub broker_name: Option<&'static str>,
    /// The owner of the setting.
    pub scope: Scope,
    /// The type and unit of its value.
    pub unit: Unit,
    /// Largest number that Kafka accepts. For a time in 64 bits, this number means "never".
    pub max: i64,
    /// The default values. `max` stands for the largest number.
    pub defaults: Defaults,
    /// Whether the simulator implements the setting.
    pub support: Support,
    /// The description, in one line.
    pub meaning: &'static str,
}

impl Setting {
    /// Returns the end of the sentence "expected ..." if the value is invalid.
    pub fn refusal(&self, value: &ConfigValue) -> Option<String> {
        let is_too_large = || value.to_string().parse().is_ok_and(|number: i64| number > self.max);
        let refusal = self.unit.refusal(value);
        refusal.or_else(|| is_too_large().then(|| format!("a number up to {}", self.max)))
    }

    /// Returns the default in a release as Kafka prints it, or `max` for the largest number. Returns `None` if the release
    /// does not have the setting.
    pub fn default_in(&self, release: Release) -> Option<&'static str> {
        let zookeeper = matches!(release, Release::Zk23 | Release::Zk25 | Release::Zk39);
        match self.defaults {
            Defaults::Same(value) => Some(value),
            Defaults::ZooKeeper(value) => zookeeper.then_some(value),
            Defaults::Kraft(value) => (!zookeeper).then_some(value),
            Defaults::Each(values) => values[release as usize],
        }
    }

    /// Returns the default under a preset. Unlike [`Self::default_in`], it also knows releases before 2.3.
    pub fn default_under(&self, preset: &str) -> Option<&'static str> {
        self.default_of_version(preset, release_named(preset).map(|(_, version)| version))
    }

    /// Returns the default in a release that this preset stands for, such as 2.4 for `zk-2.5`.
    pub fn default_of_version(&self, preset: &str, version: Option<(u32, u32)>) -> Option<&'static str> {
        let is_earlier = |changed_in| version.is_some_and(|version| version < changed_in);
        let earlier = EARLIER_DEFAULTS
            .iter()
            .find(|(name, changed_in, _)| *name == self.name && is_earlier(*changed_in));
        match earlier {
            Some((.., value)) => Some(value),
            None => self.default_in(Release::of_preset(preset)),
        }
    }

    /// Returns true if this is the name of the setting, at the topic or at the broker.
    pub(crate) fn is_called(&self, name: &str) -> bool {
        self.name == name || self.broker_name == Some(name)
    }
}
