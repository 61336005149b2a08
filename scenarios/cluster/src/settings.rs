//! The settings of a cluster: those of its topics and brokers, and the defaults of its release.

use std::collections::BTreeMap;
use std::sync::Arc;

use checker::settling::NEVER;
use models::World;
use models::config::coordination::Coordination;
use models::coordinator::group::{Migration, Release};
use models::coordinator::{group, txn};
use models::replication::segments::{BATCH_BYTES, Intervals, LogSettings, record_bytes};
use models::rules::coordination::Rules;
use models::terms::Batch;
use models::terms::ids::{BrokerId, Partition};
use models::terms::tiered::{RemoteStorage, TierSettings};
use sim_core::Span;
use sim_formats::build::{tier_settings, with_switches};
use sim_formats::fixes::version::has_fix;
use sim_formats::scenario::schema::Scenario;
use sim_tools::command::Nodes;
use sim_tools::coverage::{Gap, Owner, gap};
use sim_tools::deployment::Process;
use sim_tools::tools::KafkaRelease;
use sim_tools::tools::configs::{ClusterConfigs, Entity};

use crate::execution::NotModelled;
use crate::throttles::Sizes;

/// The static and the dynamic settings of brokers and topics, and the release that gives them their defaults.
#[derive(Clone)]
pub struct ClusterSettings {
    configs: ClusterConfigs,
    /// The number of times that `configs` may have changed.
    changes: u64,
    release: KafkaRelease,
    version: (u32, u32),
    /// The release that a scenario names, if a preset stands in for it.
    exact_version: Option<String>,
    /// Has only the rules, from which it derives the settings of coordinators.
    coordination: Coordination,
    has_external_clients: bool,
    log_directories: fn(BrokerId) -> String,
    /// The paths that the owner of the cluster has given to the log directories of some brokers.
    directory_paths: BTreeMap<BrokerId, Vec<String>>,
    /// The nodes of the scenario with their deployment.
    pub(crate) nodes: Arc<Nodes>,
    /// The addresses that the last tool was given. They select the listener whose addresses it prints.
    pub(crate) bootstrap: String,
}

/// Returns the rules of the coordinators of a release.
fn rules_of((major, minor): (u32, u32)) -> Rules {
    Rules::of_preset(&format!("kraft-{major}.{minor}"))
}

impl ClusterSettings {
    /// Returns settings whose brokers have the release of their tools. `log_directories` returns the directory of each broker.
    pub fn new(configs: ClusterConfigs, release: KafkaRelease, log_directories: fn(BrokerId) -> String) -> Self {
        Self {
            configs,
            release,
            version: release.release().version(),
            exact_version: None,
            coordination: Coordination::new(rules_of(release.release().version())),
            has_external_clients: false,
            log_directories,
            changes: 0,
            directory_paths: BTreeMap::new(),
            nodes: Arc::default(),
            bootstrap: String::new(),
        }
    }

    /// Gives the brokers the version of a preset, if that is named after a release, and the switches of a scenario.
    pub(crate) fn with_rules_of(self, preset: &str, scenario: &Scenario) -> Self {
        let version = KafkaRelease::version_of_preset(preset).unwrap_or(self.version);
        let rules = with_switches(rules_of(version), scenario).unwrap_or_else(|_| rules_of(version));
        Self {
            version,
            exact_version: scenario.exact_version().map(str::to_owned),
            coordination: Coordination::new(rules),
            nodes: Arc::new(scenario.nodes()),
            ..self
        }
    }

    /// Returns true if the brokers run this release or a later one.
    pub(crate) fn is_at_least(&self, first: &str) -> bool {
        let line = format!("{}.{}", self.version.0, self.version.1);
        has_fix(&[first], self.exact_version.as_deref().unwrap_or(&line))
    }

    /// Returns the rules of coordinators, and of the leaders' checks of producers.
    pub(crate) fn rules(&self) -> &Rules {
        &self.coordination.rules
    }

    /// Returns the feature `transaction.version`.
    pub(crate) fn transaction_version(&self) -> txn::Version {
        self.coordination.version()
    }

    /// Returns true if real clients send their requests to the coordinators and leaders of this cluster.
    pub(crate) fn has_external_clients(&self) -> bool {
        self.has_external_clients
    }

    pub(crate) fn admit_external_clients(&mut self) {
        self.has_external_clients = true;
    }

    /// Returns the values that files and operators have set.
    pub(crate) fn configs(&self) -> &ClusterConfigs {
        &self.configs
    }

    pub(crate) fn configs_mut(&mut self) -> &mut ClusterConfigs {
        self.changes += 1;
        &mut self.configs
    }

    /// Returns a number that changes with each setting.
    pub(crate) fn changes(&self) -> u64 {
        self.changes
    }

    /// Returns the release whose tools print the output.
    pub fn release(&self) -> KafkaRelease {
        self.release
    }

    /// Returns the major and the minor number of the release that the brokers run.
    pub(crate) fn version(&self) -> (u32, u32) {
        self.version
    }

    /// Returns the first log directory of a broker, unless `log.dirs` is set.
    pub(crate) fn log_directory(&self, broker: BrokerId) -> String {
        let declared = self
            .nodes
            .row(Process::Node(broker))
            .and_then(|row| row.log_dirs.first().cloned());
        declared.unwrap_or_else(|| (self.log_directories)(broker))
    }

    /// Gives the log directories of a broker these paths, in the order of `log.dirs`.
    pub fn name_log_directories(&mut self, broker: BrokerId, paths: Vec<String>) {
        self.directory_paths.insert(broker, paths);
    }

    /// Returns the paths of the log directories of a broker, by their index.
    pub(crate) fn directory_paths(&self, broker: BrokerId) -> Vec<String> {
        let listed = self.configs.of_file("log.dirs").unwrap_or_default().split(',');
        let listed = listed.map(|path| path.trim().trim_end_matches('/').to_owned());
        let listed: Vec<String> = listed.filter(|path| !path.is_empty()).collect();
        // The setting is the same for all brokers, but a deployment has the paths of each.
        let declared = self.nodes.row(Process::Node(broker)).map(|row| &row.log_dirs);
        let declared = declared.filter(|paths| paths.len() > 1 && paths.len() == listed.len());
        match self.directory_paths.get(&broker).or(declared) {
            Some(paths) => paths.clone(),
            None if listed.is_empty() => vec![self.log_directory(broker)],
            None => listed,
        }
    }

    pub(crate) fn release_name(&self) -> String {
        let (major, minor) = self.version();
        format!("{major}.{minor}.0")
    }

    /// Refuses a feature that came after the cluster's release.
    pub(crate) fn require(&self, feature: &str, (major, minor): (u32, u32)) -> Result<(), NotModelled> {
        if self.version() >= (major, minor) {
            Ok(())
        } else {
            Err(NotModelled(format!("{feature} needs Kafka {major}.{minor}")))
        }
    }

    /// Returns the gap of a setting whose default in this release is not modelled, unless the brokers set it.
    pub(crate) fn gap_of_default(&self, name: &str) -> Option<Gap> {
        let default = self.configs().default_of(name)?;
        gap(Owner::Broker, name, self.configs().of_file(name).unwrap_or(default))
    }

    /// Returns a setting of the brokers that is a number of milliseconds.
    pub(crate) fn millis(&self, name: &str, default: Span) -> Span {
        let given = self.configs().of_file(name).and_then(|ms| ms.parse::<u64>().ok());
        given.map_or(default, |ms| Span::from_us(ms.saturating_mul(1_000)).min(NEVER))
    }

    /// Returns the settings of all group coordinators.
    pub(crate) fn group_config(&self) -> group::Config {
        let version = self.version();
        let today = group::Config::default();
        let of_rules = self.coordination.of_groups();
        let since = |first, new: Span, old: u64| if version >= first { new } else { Span::from_s(old) };
        let minutes = self.configs().of_file("offsets.retention.minutes");
        let minutes = minutes.and_then(|minutes| minutes.parse::<u64>().ok());
        let retention = minutes.map(|minutes| Span::from_s(60) * minutes.min(u32::MAX.into()));
        let policy = self.configs().of_file("group.consumer.migration.policy");
        group::Config {
            initial_delay: self.millis(
                "group.initial.rebalance.delay.ms",
                since((0, 11), today.initial_delay, 0),
            ),
            session_min: self.millis("group.min.session.timeout.ms", today.session_min),
            session_max: self.millis("group.max.session.timeout.ms", since((2, 3), today.session_max, 300)),
            consumer_session: self.millis("group.consumer.session.timeout.ms", today.consumer_session),
            consumer_heartbeat: self.millis("group.consumer.heartbeat.interval.ms", today.consumer_heartbeat),
            assignment_interval: self.millis(
                "group.consumer.assignment.interval.ms",
                since((4, 3), today.assignment_interval, 0),
            ),
            migration: match policy.map(str::to_lowercase).as_deref() {
                Some("upgrade") => Migration::Upgrade,
                Some("downgrade") => Migration::Downgrade,
                Some("disabled") => Migration::Disabled,
                _ => Migration::Bidirectional,
            },
            release: Release::of(version),
            // KIP-186
            retention: retention.unwrap_or(since((2, 0), today.retention, 86_400)),
            expiry: of_rules.expiry,
            safeguards: of_rules.safeguards,
        }
    }

    /// `offsets.retention.check.interval.ms`
    pub(crate) fn offsets_retention_check_interval(&self) -> Span {
        let interval = self.millis("offsets.retention.check.interval.ms", Span::from_s(600));
        interval.max(Span::from_ms(1))
    }

    /// Returns the settings of all transaction coordinators.
    pub(crate) fn transaction_config(&self) -> txn::Config {
        let today = self.coordination.of_transactions();
        txn::Config {
            timeout_max: self.millis("transaction.max.timeout.ms", today.timeout_max),
            expiration: self.millis("transactional.id.expiration.ms", today.expiration),
            keeps_start: self.version() < (4, 0),
            ..today
        }
    }

    /// Returns the interval at which a coordinator aborts the transactions that have timed out.
    pub(crate) fn timeout_check_interval(&self) -> Span {
        let default = Span::from_s(if self.is_at_least("2.5.0") { 10 } else { 60 });
        self.millis("transaction.abort.timed.out.transaction.cleanup.interval.ms", default)
    }

    /// Returns the settings of a topic that concern files.
    pub(crate) fn log_settings(&self, topic: &str) -> LogSettings {
        // Kafka: `KafkaConfig.logRetentionTimeMillis`, `logRollTimeMillis`. The finest unit wins.
        let in_ms = |name: &str, unit: i64| {
            let count: i64 = self.configs().of_file(name)?.parse().ok()?;
            Some(count.saturating_mul(unit).to_string())
        };
        let retention = in_ms("log.retention.minutes", 60_000).or_else(|| in_ms("log.retention.hours", 3_600_000));
        let roll = in_ms("log.roll.hours", 3_600_000);
        let settings = LogSettings::read(|name| {
            self.configs().effective(topic, name).or(match name {
                "retention.ms" => retention.as_deref(),
                "segment.ms" => roll.as_deref(),
                _ => None,
            })
        });
        LogSettings {
            has_horizons: self.version() >= (3, 1),
            ..settings
        }
    }

    /// Returns the settings of a topic that the tasks of tiered storage read.
    pub(crate) fn tier_settings(&self, topic: &str) -> TierSettings {
        TierSettings {
            expires_by_time: self.log_settings(topic).retention_ms.is_some(),
            ..tier_settings(|name| self.configs().effective(topic, name).map(str::to_owned))
        }
    }

    /// Returns the settings with the limits for the files on a broker's disk. Kafka: `UnifiedLog.localRetentionMs`.
    pub(crate) fn local_log_settings(&self, topic: &str) -> LogSettings {
        let mut settings = self.log_settings(topic);
        let value = |name: &str| self.configs().effective(topic, name).map(str::to_owned);
        if tier_settings(value).storage == RemoteStorage::Enabled {
            // -2 stands for the limit of the whole log. -1 is no limit, which Kafka permits only if that has none.
            let limit = |name| value(name)?.parse::<i64>().ok().filter(|limit| *limit >= 0);
            settings.retention_ms = limit("local.retention.ms").or(settings.retention_ms);
            settings.retention_bytes = limit("local.retention.bytes")
                .map(i64::cast_unsigned)
                .or(settings.retention_bytes);
        }
        settings
    }

    pub(crate) fn log_task_intervals(&self, broker: BrokerId) -> Intervals {
        let own = self.configs().of(&Entity::Broker(broker));
        Intervals::read(|name| {
            let dynamic = own.and_then(|own| own.get(name)).map(String::as_str);
            dynamic.or_else(|| self.configs().of_all_brokers(name))
        })
    }

    /// Returns the data from which the bytes of fetches and their limits follow.
    pub(crate) fn sizes<'s>(&'s self, batch_bytes: &'s dyn Fn(&Batch) -> u64) -> Sizes<'s> {
        Sizes {
            configs: &self.configs,
            changes: self.changes,
            version: self.version,
            limits_all: !self.has_external_clients,
            batch_bytes,
        }
    }

    /// Returns the error with which a leader refuses a batch because of its size or a missing key.
    ///
    /// Kafka: `UnifiedLog.append`, `LogValidator`.
    pub(crate) fn batch_error<'r>(
        &self,
        topic: &str,
        records: impl IntoIterator<Item = (Option<&'r str>, Option<&'r str>)>,
    ) -> Option<&'static str> {
        let settings = self.log_settings(topic);
        let mut bytes = BATCH_BYTES;
        let mut lacks_key = false;
        for (number, (key, value)) in (0..).zip(records) {
            bytes += record_bytes(number, key, value);
            lacks_key |= key.is_none();
        }
        if bytes > settings.message_bytes {
            Some("MESSAGE_TOO_LARGE")
        } else if settings.compacts && lacks_key {
            Some("INVALID_RECORD")
        } else if bytes > settings.segment_bytes {
            Some("RECORD_LIST_TOO_LARGE")
        } else {
            None
        }
    }

    /// Returns the settings that concern the files of a partition.
    pub(crate) fn log_settings_of(&self, world: &World<'_>, partition: Partition) -> LogSettings {
        self.log_settings(&world.config().topic_of(partition).name)
    }
}
