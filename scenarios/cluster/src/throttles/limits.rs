//! The settings that limit the fetches of followers.

use models::config::Config;
use models::terms::Batch;
use models::terms::ids::{BrokerId, Partition};
use sim_core::Span;
use sim_tools::tools::configs::{ClusterConfigs, Entity};

use super::rate::Windows;

/// The data from which the bytes of a fetch and its limits follow.
#[derive(Clone, Copy)]
pub struct Sizes<'a> {
    /// The settings of topics and brokers.
    pub configs: &'a ClusterConfigs,
    /// A number that changes with each setting.
    pub changes: u64,
    /// The major and the minor number of the brokers' release.
    pub version: (u32, u32),
    /// Whether a fetch without a throttle is limited by bytes too. Sessions of real clients were recorded without this limit.
    pub limits_all: bool,
    /// Returns the size of a batch.
    pub batch_bytes: &'a dyn Fn(&Batch) -> u64,
}

/// The end of a fetch at which a broker has a quota.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Side {
    Leader,
    Follower,
}

impl Sizes<'_> {
    fn static_number(&self, name: &str, default: u64) -> u64 {
        let given = self.configs.of_file(name).and_then(|value| value.parse().ok());
        given.unwrap_or(default)
    }

    /// Returns the limit of a response for one partition.
    pub(super) fn partition_fetch_bytes(&self) -> u64 {
        self.static_number("replica.fetch.max.bytes", 1 << 20)
    }

    /// Returns the limit of a response for all its partitions.
    pub(super) fn response_fetch_bytes(&self) -> u64 {
        self.static_number("replica.fetch.response.max.bytes", 10 << 20)
    }

    pub(super) fn quota_windows(&self) -> Windows {
        self.windows("replication.quota.window.num", "replication.quota.window.size.seconds")
    }

    pub(super) fn move_quota_windows(&self) -> Windows {
        self.windows(
            "alter.log.dirs.replication.quota.window.num",
            "alter.log.dirs.replication.quota.window.size.seconds",
        )
    }

    fn windows(&self, count_setting: &str, length_setting: &str) -> Windows {
        let seconds = self.static_number(length_setting, 1);
        Windows {
            count: self.static_number(count_setting, 11).max(1),
            length: Span::from_s(seconds.max(1)),
            keeps_overlap: self.version >= (3, 8),
        }
    }

    /// Returns the quota of a broker in bytes per second. A default for all brokers counts from 3.9 on (`BrokerConfigHandler`).
    ///
    /// Differs from Kafka: the `settings` of a scenario can give all brokers a throttled rate from the start. In Kafka,
    /// a rate can only be set dynamically.
    pub(super) fn throttled_rate(&self, side: Side, broker: BrokerId) -> Option<u64> {
        let name = match side {
            Side::Leader => "leader.replication.throttled.rate",
            Side::Follower => "follower.replication.throttled.rate",
        };
        self.rate(name, broker)
    }

    /// Returns the quota of a broker for the moves between its log directories.
    pub(super) fn move_rate(&self, broker: BrokerId) -> Option<u64> {
        self.rate("replica.alter.log.dirs.io.max.bytes.per.second", broker)
    }

    fn rate(&self, name: &str, broker: BrokerId) -> Option<u64> {
        let value = |entity| self.configs.of(&entity)?.get(name);
        let default = || value(Entity::BrokerDefault).filter(|_| self.version >= (3, 9));
        let dynamic = value(Entity::Broker(broker)).or_else(default).map(String::as_str);
        dynamic.or_else(|| self.configs.of_file(name))?.parse().ok()
    }

    /// Returns the quota of a broker if it applies to its replica of this partition.
    pub(super) fn throttle(&self, config: &Config, side: Side, broker: BrokerId, partition: Partition) -> Option<u64> {
        let rate = self.throttled_rate(side, broker)?;
        let name = match side {
            Side::Leader => "leader.replication.throttled.replicas",
            Side::Follower => "follower.replication.throttled.replicas",
        };
        let listed = self.configs.effective(&config.topic_of(partition).name, name)?;
        let own = format!("{}:{broker}", config.placed(partition).number);
        let mut entries = listed.trim_matches(['[', ']']).split(',').map(str::trim);
        entries.any(|entry| entry == "*" || entry == own).then_some(rate)
    }
}
