//! One modelled fix, and the comparison of its releases with another one.

use models::rules::{ControlPlane, Planes};

use super::version::{first_of, has_fix, last_of};
use crate::scenario::changes::{switch_in, switch_of};
use crate::scenario::schema::Scenario;

/// A fix or another change of Kafka's behaviour that the model has.
#[derive(Clone, Copy, Debug)]
pub struct Fix {
    /// Its entry in the catalogue of bugs.
    pub bug: Option<&'static str>,
    pub ticket: &'static str,
    /// The control planes that have got the fix.
    pub planes: Planes,
    /// The switch, and its value with the fix. Without a switch, every preset has the fix.
    pub switch: Option<(&'static str, &'static str)>,
    /// The value of the switch in the releases that lack the fix.
    pub without: &'static str,
    /// The first release that needed the fix, or 0.8 if that is not known.
    pub since: &'static str,
    /// The first release of each line that has the fix. All releases after the last one have it, too.
    pub fixed_in: &'static [&'static str],
    /// Words for the reader, where the ticket says too little.
    pub note: Option<&'static str>,
}

impl Fix {
    /// Returns true if a release such as `2.0.1` has the fix. `2.0` means the last release of that line.
    fn is_in(&self, release: &str) -> bool {
        has_fix(self.fixed_in, release)
    }

    /// Returns true if a release needs the fix and does not have it.
    pub(super) fn is_missing_in(&self, release: &str) -> bool {
        first_of(self.since) <= last_of(release) && !self.is_in(release)
    }

    pub(super) fn is_for(&self, plane: ControlPlane) -> bool {
        match self.planes {
            Planes::Both => true,
            Planes::Kraft => plane == ControlPlane::Kraft,
            Planes::ZooKeeper => plane == ControlPlane::ZooKeeper,
        }
    }

    /// Returns true if a preset has the fix.
    pub(super) fn is_in_preset(&self, preset: &str) -> bool {
        let is_on = |(switch, value)| switch_in(preset, switch).as_deref() == Some(value);
        self.switch.is_none_or(is_on)
    }

    /// Returns true if the rules of a scenario have the fix.
    pub(super) fn is_in_force(&self, scenario: &Scenario) -> bool {
        let is_on = |(switch, value)| switch_of(scenario, switch).as_deref() == Some(value);
        self.switch.is_none_or(is_on)
    }
}
