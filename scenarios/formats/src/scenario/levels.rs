//! The releases and the feature levels that a scenario describes.

use std::collections::BTreeMap;

use models::levels::{Feature, Levels, Release};
use sim_tools::coverage::Gap;

use crate::scenario::config_value::ConfigValue;
use crate::scenario::event::AdminCommand;
use crate::scenario::names::switch_value;
use crate::scenario::schema::{Client, Control, Scenario};

/// The setting with which a controller adds itself to the voters.
pub(crate) const AUTO_JOIN: &str = "controller.quorum.auto.join.enable";

/// The setting with which an empty follower begins at the first offset that is not in the remote store (KIP-1023).
const LAST_TIERED_OFFSET: &str = "follower.fetch.last.tiered.offset.enable";

/// Returns the release of a preset. One that is no release with KRaft has the control plane of 3.9.
pub fn release_of(preset: &str) -> Release {
    Release::parse(preset).unwrap_or(Release::new(3, 9))
}

/// Returns the features with their levels. Validation reports the entries that it leaves out.
pub fn parsed(levels: &BTreeMap<String, ConfigValue>) -> Vec<(Feature, u16)> {
    let parse = |(name, level): (&String, &ConfigValue)| {
        let feature = Feature::parse(name)?;
        Some((feature, feature.parse_level(&level.to_string())?))
    };
    levels.iter().filter_map(parse).collect()
}

impl Scenario {
    /// Returns the oldest release among the nodes at the start.
    pub fn oldest_release(&self) -> Release {
        let of_brokers = self.broker_presets.values().filter_map(|preset| Release::parse(preset));
        of_brokers.fold(release_of(&self.preset), Release::min)
    }

    /// Returns the finalized levels at the start. Those that `features` does not name belong to its `metadata.version`, or
    /// else to the oldest release.
    pub fn levels(&self) -> Levels {
        let named = parsed(&self.features);
        let version = named.iter().find(|(feature, _)| *feature == Feature::Metadata);
        let version = version.map_or_else(|| self.oldest_release().metadata_version(), |(_, level)| *level);
        let mut levels = Levels::of_metadata_version(version);
        if !self.initial_controllers.is_empty() && self.oldest_release().range(Feature::Kraft).is_some() {
            levels = levels.with(Feature::Kraft, 1);
        }
        if let Some(elr) = self.switches.get("elr")
            && version >= Feature::Elr.required_metadata_version(1)
        {
            levels = levels.with(Feature::Elr, u16::from(switch_value(elr) == "on"));
        }
        named
            .into_iter()
            .fold(levels, |levels, (feature, level)| levels.with(feature, level))
    }

    /// Returns true if the cluster need not have the levels of a new one.
    pub fn has_own_levels(&self) -> bool {
        let is_mixed = self
            .broker_presets
            .values()
            .any(|preset| Release::parse(preset).is_some());
        !matches!(self.control, Control::ZooKeeper { .. }) && (is_mixed || !self.features.is_empty())
    }

    /// Returns a gap if a search changes releases or levels that the coordinators of its clients would follow in Kafka.
    pub(crate) fn upgraded_coordinators(&self) -> Option<Gap> {
        let concerns_coordinators = |command: &AdminCommand| match command {
            AdminCommand::RestartAs { .. } => true,
            AdminCommand::UpgradeFeatures { to } | AdminCommand::DowngradeFeatures { to } => parsed(to)
                .iter()
                .any(|(feature, _)| matches!(feature, Feature::Group | Feature::Transaction)),
            _ => false,
        };
        let has_coordinator = |client: &Client| {
            matches!(
                client,
                Client::Group { .. } | Client::Member { .. } | Client::Transactional { .. }
            )
        };
        (self.clients.iter().any(has_coordinator) && self.faults.admin.iter().any(concerns_coordinators)).then(|| Gap {
            name: "the upgrade of group and transaction coordinators".to_owned(),
            reason: "they keep the rules with which the run begins".to_owned(),
        })
    }

    /// Returns true if an empty follower skips all offsets that are in the remote store.
    pub(crate) fn fetches_last_tiered_offset(&self) -> bool {
        self.is_enabled(LAST_TIERED_OFFSET)
    }

    /// Returns true if controllers add themselves to the voters.
    pub(crate) fn has_auto_join(&self) -> bool {
        self.is_enabled(AUTO_JOIN)
    }

    pub(crate) fn is_enabled(&self, setting: &str) -> bool {
        let value = self.settings.get(setting);
        value.is_some_and(|value| value.to_string().eq_ignore_ascii_case("true"))
    }
}
