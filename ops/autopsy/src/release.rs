//! Determines the release of a cluster, and with it the rules of its controller.

use models::rules::{self, ControlPlane, FeatureRelease, Preset, RulesInForce, Switch};
use sim_formats::scenario::schema::Scenario;

/// The signs of a release, the most reliable first.
#[derive(Clone, Debug, Default)]
pub(crate) struct Release {
    /// The preset that the user has named.
    pub given: Option<&'static Preset>,
    /// The rules that another source than the files has shown.
    pub given_rules: Option<RulesInForce>,
    /// The highest `metadata.version` that the latest controller supports.
    pub of_controller: Option<i64>,
    pub of_broker: Option<i64>,
    /// The release in a log of a process.
    pub logged: Option<&'static Preset>,
    /// The same release with ZooKeeper.
    pub logged_with_zookeeper: Option<&'static Preset>,
    /// The `metadata.version` in force. The software may be newer.
    pub level: Option<i64>,
    /// The guess from the columns of a table of topics.
    pub of_table: Option<&'static Preset>,
    /// Whether eligible leader replicas are turned on, if a file shows it.
    pub has_elr: Option<bool>,
}

impl Release {
    /// Returns the preset, if a file or the user names one.
    pub(crate) fn known(&self) -> Option<&'static Preset> {
        let of_level = |level: i64| &of_metadata_version(level).preset;
        let supported = self.of_controller.or(self.of_broker).map(of_level);
        self.given.or(supported).or(self.logged).or(self.level.map(of_level))
    }

    /// Returns the preset whose rules judge the present state.
    pub(crate) fn assumed(&self) -> &'static Preset {
        self.known().or(self.of_table).unwrap_or_else(|| self.preset())
    }

    /// Returns the preset that a file or the user names, or else the newest one.
    pub(crate) fn preset(&self) -> &'static Preset {
        let newest = &FeatureRelease::newest(ControlPlane::Kraft).preset;
        self.known().unwrap_or(newest)
    }

    /// Returns the rules of the cluster.
    pub(crate) fn rules(&self) -> RulesInForce {
        self.given_rules.unwrap_or_else(|| self.rules_of(self.assumed()))
    }

    /// Returns the rules of a release with the features that this cluster has turned on.
    pub(crate) fn rules_of(&self, preset: &Preset) -> RulesInForce {
        let mut rules = RulesInForce::of_preset(preset);
        if let Some(has_elr) = self.has_elr {
            rules.features.elr = if has_elr { Switch::On } else { Switch::Off };
        }
        rules
    }

    /// Gives a scenario the rules of the cluster.
    pub(crate) fn apply_to(&self, scenario: &mut Scenario) {
        let (preset, elr) = (self.preset(), self.rules().features.elr);
        preset.name.clone_into(&mut scenario.preset);
        if elr != preset.features.elr {
            let value = if elr.is_on() { "on" } else { "off" };
            scenario.switches.insert("elr".to_owned(), value.into());
        }
    }

    /// Returns the other releases that the active controller may run during an upgrade, the newest first.
    pub(crate) fn others(&self) -> impl Iterator<Item = &'static Preset> + '_ {
        let oldest = of_metadata_version(self.level.unwrap_or(0)).version;
        let newest_first = FeatureRelease::all(ControlPlane::Kraft).iter().rev();
        let possible = newest_first.filter(move |release| self.given.is_none() && release.version >= oldest);
        possible.map(|release| &release.preset)
    }

    /// Takes note of a version such as `3.9.1`.
    pub(crate) fn observe_version(&mut self, version: &str) {
        let mut numbers = version.split('.').map(str::parse::<u32>);
        let (Some(Ok(major)), Some(Ok(minor))) = (numbers.next(), numbers.next()) else {
            return;
        };
        // Confluent Platform 7 has Kafka 3, and 8 has Kafka 4.
        let version = (if major >= 7 { major - 4 } else { major }, minor);
        let preset = |control_plane| {
            let own = FeatureRelease::of_version(control_plane, version);
            &own.unwrap_or(FeatureRelease::newest(control_plane)).preset
        };
        if version >= FeatureRelease::all(ControlPlane::Kraft)[0].version {
            self.logged = Some(preset(ControlPlane::Kraft));
        }
        self.logged_with_zookeeper = Some(preset(ControlPlane::ZooKeeper));
    }

    /// Takes note that the cluster has ZooKeeper, which has no eligible leader replicas.
    pub(crate) fn observe_zookeeper(&mut self) {
        let newest = || rules::preset(rules::NEWEST_WITH_ZOOKEEPER);
        self.logged = self.logged_with_zookeeper.or_else(newest);
        self.has_elr = Some(false);
    }

    /// Takes note of a `FeatureLevelRecord`.
    pub(crate) fn observe_feature(&mut self, name: &str, level: i64) {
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

/// Returns the oldest release with this level. A later level than all known ones has the newest release.
fn of_metadata_version(level: i64) -> &'static FeatureRelease {
    let known = u16::try_from(level.max(0))
        .ok()
        .and_then(FeatureRelease::of_metadata_version);
    known.unwrap_or(FeatureRelease::newest(ControlPlane::Kraft))
}

#[cfg(test)]
mod tests {
    use models::rules::RELEASES;

    use super::*;

    fn of_log(control_plane: ControlPlane, version: &str) -> &'static str {
        let mut release = Release::default();
        release.observe_version(version);
        if control_plane == ControlPlane::ZooKeeper {
            release.observe_zookeeper();
        }
        release.preset().name
    }

    fn of_level(level: i64) -> Release {
        let mut release = Release::default();
        release.observe_feature("metadata.version", level);
        release
    }

    #[test]
    fn each_release_is_recognised_by_its_version_and_by_each_of_its_levels() {
        // A log of 0.8 is taken for one of 0.8.2, so the first row has no version of its own.
        for row in &RELEASES[1..] {
            let (major, minor) = row.version;
            assert_eq!(
                of_log(row.control_plane, &format!("{major}.{minor}.0")),
                row.preset.name
            );
        }
        for row in FeatureRelease::all(ControlPlane::Kraft) {
            for level in row.first_metadata_version..=row.last_metadata_version() {
                let release = of_level(level.into());
                assert_eq!(release.known(), Some(&row.preset));
                assert_eq!(release.others().next().map(|newest| newest.name), Some(rules::NEWEST));
                assert_eq!(release.others().last(), Some(&row.preset));
            }
        }
    }

    #[test]
    fn a_version_without_a_preset_gets_the_same_one_as_in_other_commands() {
        assert_eq!(of_log(ControlPlane::ZooKeeper, "2.7.2"), "zk-2.8");
        assert_eq!(of_log(ControlPlane::ZooKeeper, "3.6.2"), "zk-3.9");
        assert_eq!(of_log(ControlPlane::ZooKeeper, "7.6.1-ccs"), "zk-3.9");
    }

    #[test]
    fn a_later_release_has_the_newest_rules() {
        assert_eq!(of_log(ControlPlane::Kraft, "6.99.0"), rules::NEWEST);
        assert_eq!(
            of_level(i64::MAX).known().map(|preset| preset.name),
            Some(rules::NEWEST)
        );
    }
}
