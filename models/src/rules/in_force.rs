//! The rules that a cluster has after its feature levels and its own switches were applied to its preset.

use super::presets::Preset;
use super::release_table::{ControlPlane, release_named};
use super::{Features, coordination};

/// The rules of a cluster. They differ from those of its preset after `--set`, or if it has kept the levels of an older release.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RulesInForce {
    pub control_plane: ControlPlane,
    /// The switches of the controller, and of the brokers that run its release.
    pub features: Features,
    /// The switches of group and transaction coordinators.
    pub coordination: coordination::Rules,
}

impl RulesInForce {
    pub fn new(control_plane: ControlPlane, features: Features, coordination: coordination::Rules) -> Self {
        Self {
            control_plane,
            features,
            coordination,
        }
    }

    /// Returns the rules of a new cluster with this preset. The presets of proposals have KRaft.
    pub fn of_preset(preset: &Preset) -> Self {
        let control_plane = release_named(preset.name).map_or(ControlPlane::Kraft, |(plane, _)| plane);
        Self::new(
            control_plane,
            preset.features,
            coordination::Rules::of_preset(preset.name),
        )
    }

    /// Whether the controller keeps eligible leader replicas (KIP-966). With ZooKeeper the switch `elr` has no effect.
    pub fn has_elr(&self) -> bool {
        self.control_plane == ControlPlane::Kraft && self.features.elr.is_on()
    }

    /// Returns these rules with one switch set, or `None` if there is no such switch or value.
    pub(super) fn with(mut self, switch: &str, value: &str) -> Option<Self> {
        let is_set = self.features.set(switch, value).is_ok() || self.coordination.set(switch, value).is_ok();
        is_set.then_some(self)
    }
}
