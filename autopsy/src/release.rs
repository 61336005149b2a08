//! Determines the release of a cluster, and with it the rules of its controller.

use models::rules::{self, Features, PRESETS, Preset, Switch};

/// The lowest `metadata.version` of each release that has a preset, the newest first. Kafka: `MetadataVersion`.
const LEVELS: [(i64, &str); 11] = [
    (31, "kraft-4.4"),
    (30, "kraft-4.3"),
    (28, "kraft-4.2"),
    (26, "kraft-4.1"),
    (22, "kraft-4.0"),
    (21, "kraft-3.9"),
    (20, "kraft-3.8"),
    (15, "kraft-3.7"),
    (12, "kraft-3.6"),
    (9, "kraft-3.5"),
    (0, "kraft-3.3"),
];

/// The signs of a release, the most reliable first.
#[derive(Clone, Debug, Default)]
pub(crate) struct Release {
    /// The preset that the user has named.
    pub given: Option<&'static Preset>,
    /// The highest `metadata.version` that the latest controller supports.
    pub of_controller: Option<i64>,
    pub of_broker: Option<i64>,
    /// The release in a log of a process.
    pub logged: Option<&'static Preset>,
    /// The same release with ZooKeeper.
    pub logged_with_zookeeper: Option<&'static Preset>,
    /// The `metadata.version` in force. The software may be newer.
    pub level: Option<i64>,
    /// Whether eligible leader replicas are turned on, if a file shows it.
    pub has_elr: Option<bool>,
}

impl Release {
    /// Returns the preset, if a file or the user names one.
    pub fn known(&self) -> Option<&'static Preset> {
        let of_level = |level: i64| rules::preset(LEVELS.iter().find(|(first, _)| level >= *first)?.1);
        let supported = self.of_controller.or(self.of_broker).and_then(of_level);
        self.given
            .or(supported)
            .or(self.logged)
            .or(self.level.and_then(of_level))
    }

    /// Returns the preset whose rules judge.
    pub fn preset(&self) -> &'static Preset {
        let newest = || rules::preset(rules::NEWEST).expect("the newest preset exists");
        self.known().unwrap_or_else(newest)
    }

    /// Returns the rules of the controller.
    pub fn features(&self) -> Features {
        self.features_of(self.preset())
    }

    /// Returns the rules of a release with the features that this cluster has turned on.
    pub fn features_of(&self, preset: &Preset) -> Features {
        match self.has_elr {
            None => preset.features,
            Some(has_elr) => Features {
                elr: if has_elr { Switch::On } else { Switch::Off },
                ..preset.features
            },
        }
    }

    /// Returns the other releases that the active controller may run during an upgrade.
    pub fn others(&self) -> impl Iterator<Item = &'static Preset> + '_ {
        let oldest = self.level.unwrap_or(0);
        let first = LEVELS.iter().position(|(first, _)| oldest >= *first).unwrap_or(0);
        let possible = LEVELS[..=first].iter().filter(|_| self.given.is_none());
        possible.filter_map(|(_, name)| rules::preset(name))
    }

    /// Takes note of a version such as `3.9.1`.
    pub fn observe_version(&mut self, version: &str) {
        let line = |text: &str| -> Option<(u32, u32)> {
            let mut numbers = text.split('.').map(str::parse);
            Some((numbers.next()?.ok()?, numbers.next()?.ok()?))
        };
        // Confluent Platform 7 has Kafka 3, and 8 has Kafka 4.
        let seen = line(version).map(|(major, minor)| (if major >= 7 { major - 4 } else { major }, minor));
        let newest = |family: &str| {
            let fits = |preset: &&Preset| preset.name.strip_prefix(family).is_some_and(|name| line(name) <= seen);
            PRESETS
                .iter()
                .filter(fits)
                .max_by_key(|preset| line(&preset.name[family.len()..]))
        };
        self.logged = newest("kraft-").or(self.logged);
        self.logged_with_zookeeper = newest("zk-").or(self.logged_with_zookeeper);
    }

    /// Takes note that the cluster has ZooKeeper, which has no eligible leader replicas.
    pub fn observe_zookeeper(&mut self) {
        let newest = || rules::preset(rules::NEWEST_WITH_ZOOKEEPER);
        self.logged = self.logged_with_zookeeper.or_else(newest);
        self.has_elr = Some(false);
    }

    /// Takes note of a `FeatureLevelRecord`.
    pub fn observe_feature(&mut self, name: &str, level: i64) {
        match name {
            "metadata.version" => {
                self.level = Some(level);
                self.has_elr.get_or_insert(false);
            }
            "eligible.leader.replicas.version" => self.has_elr = Some(level > 0),
            _ => {}
        }
    }
}
