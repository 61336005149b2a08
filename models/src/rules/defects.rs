//! The defects of Kafka with the switches that fix them. Plans, audits and the autopsy ask [`Defect::is_unfixed`].
//!
//! The list has each defect that no release has fixed and that a switch fixes, each one that the autopsy names, and the
//! famous losses of old releases. It is generated from the folders in `scenarios/bugs`.
//!
//! ```
//! use models::rules::{RulesInForce, Switch, defects::MOVED_ELR, preset};
//!
//! // A new cluster of 4.0 has no eligible leader replicas, so the defect needs an operator who turns them on.
//! let mut rules = RulesInForce::of_preset(preset("kraft-4.0").unwrap());
//! assert!(!MOVED_ELR.is_unfixed(&rules));
//! rules.features.elr = Switch::On;
//! assert!(MOVED_ELR.is_unfixed(&rules));
//! ```

mod row;
#[rustfmt::skip]
mod table;

use super::in_force::RulesInForce;
use super::release_table::ControlPlane;
use super::{Features, Truncation, coordination};
pub use row::Defect;
use row::Needs;
use table::RACES;
pub use table::{
    DEFECTS, EMPTIED_ELR, KAFKA_15665, KAFKA_19522, KIP_841, KIP_966_CLEAR, MIN_ISR, MISSED_DEPOSITION,
    MOVED_DIRECTORY, MOVED_ELR, REPLACED_TARGET,
};

/// Returns the bugs that these rules have but that no run shows under them, each with the switch that opens its race. Each preset
/// closes these races, because an open one multiplies the states. A search opens those that its faults can reach.
pub fn behind_closed_races(features: &Features) -> impl Iterator<Item = (&'static str, &'static str)> {
    let words = features.words();
    // Older followers ask for the offset of their truncation in a request of its own, whose response has no high watermark.
    let has_diverging_fetches = features.truncation == Truncation::DivergingFetch;
    // Without broker epochs, the same loss needs no race: it is `kip-903`.
    let has_broker_epochs = features.isr_broker_epoch.is_on();
    let is_hidden = move |(_, race, fix): &&(&str, &str, &str)| {
        let can_race = match *race {
            "truncation_race" => has_diverging_fetches,
            "registration_race" => has_broker_epochs,
            _ => true,
        };
        can_race && words.contains(&(race, "closed")) && words.contains(&(fix, "off"))
    };
    RACES.iter().filter(is_hidden).map(|(bug, race, _)| (*bug, *race))
}

impl Defect {
    /// Returns the defect with this name.
    pub fn named(name: &str) -> Option<&'static Self> {
        DEFECTS.iter().find(|defect| defect.name == name)
    }

    /// Whether the fix is off under these rules, in a cluster with the control plane that the defect needs, and with eligible
    /// leader replicas if it needs them. Whether the cluster uses a feature such as tiered storage is the caller's question.
    pub fn is_unfixed(&self, rules: &RulesInForce) -> bool {
        let can_occur = match self.needs {
            Needs::Nothing => true,
            Needs::ZooKeeper => rules.control_plane == ControlPlane::ZooKeeper,
            Needs::Kraft => rules.control_plane == ControlPlane::Kraft,
            Needs::Elr => rules.has_elr(),
            Needs::OfflineDirectories => match rules.control_plane {
                ControlPlane::ZooKeeper => rules.features.offline_directories.is_on(),
                ControlPlane::Kraft => rules.features.directories.is_on(),
            },
        };
        let is_in_force = |(switch, value)| rules.with(switch, value).as_ref() == Some(rules);
        can_occur && !self.fixed_values().any(is_in_force)
    }

    /// Returns these rules with the fix.
    pub fn fixed_in(&self, rules: &RulesInForce) -> RulesInForce {
        let with = |rules: RulesInForce, (switch, value): &(&str, &str)| {
            rules.with(switch, value).expect("a test applies each fix")
        };
        self.fix.iter().fold(*rules, with)
    }

    /// Returns these rules with the oldest value of the switch that has the defect.
    pub fn unfixed_in(&self, rules: &RulesInForce) -> RulesInForce {
        let unfixed = self.fix.first().and_then(|(switch, _)| {
            let mut switches = Features::values().into_iter().chain(coordination::Rules::values());
            let (_, values) = switches.find(|(name, _)| name == switch)?;
            let is_unfixed = |value: &&&str| self.fixed_values().all(|(_, fixed)| fixed != **value);
            rules.with(switch, values.iter().find(is_unfixed)?)
        });
        unfixed.unwrap_or(*rules)
    }

    /// Returns the first switch of the fix with each value that removes the defect.
    fn fixed_values(&self) -> impl Iterator<Item = (&'static str, &'static str)> {
        let first = self.fix.first().copied();
        let other = first.map(|(switch, _)| switch).zip(self.also_fixed_by);
        first.into_iter().chain(other)
    }
}

#[cfg(test)]
mod tests {
    use super::super::{Switch, preset, releases};
    use super::*;

    fn rules_of(name: &str) -> RulesInForce {
        RulesInForce::of_preset(preset(name).unwrap())
    }

    #[test]
    fn each_defect_follows_its_fix_under_every_release() {
        for defect in DEFECTS.iter().filter(|defect| !defect.fix.is_empty()) {
            assert_eq!(Defect::named(defect.name), Some(defect));
            let all = || releases().map(RulesInForce::of_preset);
            let name = defect.name;
            assert!(
                all().all(|rules| !defect.is_unfixed(&defect.fixed_in(&rules))),
                "{name}"
            );
            assert!(
                all().any(|rules| defect.is_unfixed(&defect.unfixed_in(&rules))),
                "{name}"
            );
        }
    }

    #[test]
    fn the_first_switch_of_a_fix_decides() {
        let with = |switch| rules_of("kraft-4.4").with(switch, "on").unwrap();
        assert!(!MIN_ISR.is_unfixed(&with("elr_leaderless")));
        assert!(MIN_ISR.is_unfixed(&with("elr_cleared_by_election")));
    }

    #[test]
    fn full_disk_begins_with_4_0() {
        let full_disk = Defect::named("full-disk").unwrap();
        let mut affected = releases().filter(|preset| full_disk.is_unfixed(&RulesInForce::of_preset(preset)));
        assert_eq!(affected.next().map(|preset| preset.name), Some("kraft-4.0"));
        assert!(affected.all(|preset| preset.name.starts_with("kraft-4.")));
    }

    #[test]
    fn the_switch_elr_brings_no_defect_to_a_cluster_with_zookeeper() {
        let mut rules = rules_of("zk-3.9");
        rules.features.elr = Switch::On;
        assert!(!MOVED_ELR.is_unfixed(&rules));
    }
}
