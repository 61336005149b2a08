//! The defects of Kafka with the switches that fix them. Plans, audits and the autopsy ask [`Defect::is_unfixed`].
//!
//! The list has each defect that no release has fixed and that a switch fixes, each one that the autopsy names, and the
//! famous losses of old releases.
//! `crates/diagnosis/known.ron` says how a search recognises them.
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

use super::in_force::RulesInForce;
use super::release_table::ControlPlane;
use super::{Features, Truncation, coordination};

/// A defect of Kafka.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Defect {
    /// The name that all commands use.
    pub name: &'static str,
    /// The path of its description in the repository.
    pub page: &'static str,
    /// The switches that fix it, with their values. The first one removes the defect, and the others keep that change from
    /// causing another violation. The list is empty if the model has no fix.
    pub fix: &'static [(&'static str, &'static str)],
    /// Another value of the first switch that removes the defect.
    also_fixed_by: Option<&'static str>,
    needs: Needs,
}

/// What a cluster must have for a defect to occur.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Needs {
    Nothing,
    ZooKeeper,
    Kraft,
    /// KRaft with eligible leader replicas.
    Elr,
    /// Brokers that go on without a failed log directory.
    OfflineDirectories,
}

use Needs::{Elr, Kraft, Nothing, OfflineDirectories, ZooKeeper};

const fn defect(
    name: &'static str,
    needs: Needs,
    fix: &'static [(&'static str, &'static str)],
    page: &'static str,
) -> Defect {
    Defect {
        name,
        page,
        fix,
        also_fixed_by: None,
        needs,
    }
}

pub const MOVED_ELR: Defect = defect(
    "moved-elr",
    Elr,
    &[("elr_assigned", "on")],
    "docs/findings/moved-elr.md",
);
pub const MIN_ISR: Defect = defect(
    "min-isr",
    Elr,
    &[("elr_leaderless", "on"), ("elr_cleared_by_election", "on")],
    "docs/findings/min-isr.md",
);
pub const MISSED_DEPOSITION: Defect = defect(
    "missed-deposition",
    Kraft,
    &[("follower_ends", "forgotten-after-gap")],
    "docs/findings/missed-deposition.md",
);
pub const REPLACED_TARGET: Defect = defect(
    "replaced-target",
    Kraft,
    &[("reassignment_completion", "all-targets")],
    "docs/findings/replaced-target.md",
);
pub const MOVED_DIRECTORY: Defect = defect(
    "moved-directory",
    Kraft,
    &[("abandoned_copy", "adopted-without-log")],
    "docs/findings/moved-directory.md",
);
pub const EMPTIED_ELR: Defect = defect(
    "emptied-elr",
    Elr,
    &[("elr_kept_by_report", "on")],
    "scenarios/bugs/emptied-elr/story.md",
);
pub const KAFKA_19522: Defect = defect(
    "kafka-19522",
    Elr,
    &[("last_known_acceptable", "on")],
    "scenarios/bugs/kafka-19522/story.md",
);
pub const KAFKA_15665: Defect = Defect {
    also_fixed_by: Some("all-targets"),
    ..defect(
        "kafka-15665",
        Nothing,
        &[("reassignment_completion", "enough-targets")],
        "scenarios/bugs/kafka-15665/story.md",
    )
};
pub const KIP_841: Defect = defect(
    "kip-841",
    Nothing,
    // A leader that writes to ZooKeeper itself has no controller that could refuse its ISR.
    &[("isr_eligible", "on"), ("isr_authority", "alter-partition")],
    "scenarios/bugs/kip-841/story.md",
);
pub const KIP_966_CLEAR: Defect = defect(
    "kip-966-clear",
    Elr,
    &[("elr_cleared", "on")],
    "scenarios/bugs/kip-966-clear/story.md",
);

/// The bugs that need a race which each preset closes, because an open one multiplies the states of a search. Each has the switch of
/// its race, and the switch of its fix.
const RACES: &[(&str, &str, &str)] = &[
    ("kafka-14704", "truncation_race", "truncate_before_hw"),
    ("kafka-18723", "send_race", "fetched_batch_epoch"),
    ("unregistered-follower", "registration_race", "isr_registered"),
];

/// Returns the bugs that these rules have but that no search finds under them, each with the switch that opens its race.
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

/// All defects. Those that other code refers to have a constant.
#[rustfmt::skip]
pub const DEFECTS: &[Defect] = &[
    // The newest release of their control plane has these.
    MOVED_ELR,
    MIN_ISR,
    defect("raised-min-isr", Elr, &[("min_isr_epoch", "on")],
        "docs/findings/raised-min-isr.md"),
    MISSED_DEPOSITION,
    defect("forgotten-proposal", Kraft, &[("proposal_kept", "on")],
        "docs/findings/forgotten-proposal.md"),
    defect("unregistered-follower", Kraft, &[("isr_registered", "on")],
        "docs/findings/unregistered-follower.md"),
    defect("recreated-topic", Nothing, &[("fetched_topic_id", "on")],
        "docs/findings/recreated-topic.md"),
    REPLACED_TARGET,
    defect("refused-expansion", Nothing, &[("hw_recheck", "answered")],
        "docs/findings.md#a-refused-member-of-the-isr-holds-the-high-watermark-back"),
    defect("late-directory", Kraft, &[("report_elects", "on")],
        "docs/findings.md#a-replaced-disk-that-is-reported-late"),
    defect("late-registration", Kraft, &[("registration_order", "on")],
        "docs/findings.md#a-late-registration-keeps-a-broker-fenced"),
    defect("stale-follower", Nothing, &[("ignored_offsets_resent", "on")],
        "docs/findings.md#a-follower-keeps-an-old-high-watermark"),
    defect("moved-isr", ZooKeeper, &[("reassignment_isr", "with-leader")],
        "docs/findings.md#an-old-replica-may-lead-after-a-reassignment-zookeeper"),
    defect("removed-leader", ZooKeeper, &[("removed_leader_stops", "on")],
        "docs/findings.md#a-removed-leader-is-never-stopped-zookeeper"),
    defect("kafka-14424", ZooKeeper, &[("reassignment_in_sync", "on")],
        "docs/findings.md#a-reassignment-that-is-cancelled-while-the-old-replicas-are-down-zookeeper"),
    defect("stranded-isr", ZooKeeper, &[("failover_trims_isr", "on")],
        "docs/findings.md#a-cancelled-reassignment-leaves-a-broker-in-the-isr-zookeeper"),
    defect("kafka-14808", ZooKeeper, &[("reassignment_leader", "on")],
        "scenarios/bugs/kafka-14808/story.md"),
    defect("kafka-13407", ZooKeeper, &[("elected_controller_starts", "on")],
        "docs/findings.md#an-elected-controller-never-starts-zookeeper"),
    defect("reenabled-tiers", Nothing, &[("remote_disable_final", "on")],
        "docs/findings/tiered-storage.md#reenabled-tiers"),
    defect("unfinished-rebuild", Nothing, &[("remote_rebuild_atomic", "on")],
        "docs/findings/tiered-storage.md#unfinished-rebuild"),
    defect("shadowed-segment", Nothing, &[("remote_longest_wins", "on")],
        "docs/findings/tiered-storage.md#shadowed-segment"),
    defect("truncated-tiers", Nothing, &[("remote_truncation_exact", "on")],
        "docs/findings/tiered-storage.md#truncated-tiers"),
    defect("foreign-segments", Nothing, &[("remote_foreign_kept", "on")],
        "docs/findings/tiered-storage.md#foreign-segments"),
    defect("double-counted-size", Nothing, &[("remote_size_once", "on")],
        "docs/findings/tiered-storage.md#double-counted-size"),
    defect("stale-log-start", Nothing, &[("remote_start_rechecked", "on")],
        "docs/findings/tiered-storage.md#stale-log-start"),
    // A leader that offers deleted offsets can stand in the follower's way, too.
    defect("empty-bootstrap", Kraft, &[("remote_bootstrap_at_start", "on"), ("remote_start_rechecked", "on")],
        "docs/findings/tiered-storage.md#empty-bootstrap"),
    defect("late-elr", Kraft, &[("elr_adopts_offline", "on")],
        "docs/findings/elr-level.md#late-elr"),
    defect("dropped-elr", Kraft, &[("elr_dissolved", "on")],
        "docs/findings/elr-level.md#dropped-elr"),
    defect("stale-elr", Kraft, &[("elr_dissolved", "on")],
        "docs/findings/elr-level.md#stale-elr"),
    defect("half-commit", Nothing, &[("coordinator_load", "replicated")],
        "docs/findings/half-commit.md"),
    defect("kafka-15591", Nothing, &[("unknown_producer", "unless-empty")],
        "scenarios/bugs/kafka-15591/story.md"),
    Defect { also_fixed_by: Some("never"), ..defect("kafka-14397", Nothing, &[("missed_deadline", "expires")],
        "scenarios/bugs/kafka-14397/story.md") },
    defect("first-partition", Elr, &[("elr_own_minimum", "on")],
        "docs/findings/first-partition.md"),
    MOVED_DIRECTORY,
    Defect { also_fixed_by: Some("mark-clean"), ..defect("full-disk", Nothing, &[("recovery_errors", "fail-directory")],
        "docs/findings/full-disk.md") },
    defect("dropped-directory", Elr, &[("dropped_directory_unclean", "on")],
        "docs/disks.md#a-dropped-directory"),
    defect("offline-in-isr", OfflineDirectories, &[("isr_online_directory", "on")],
        "docs/disks.md#an-offline-replica-returns-to-the-isr"),
    defect("kafka-20961", Nothing, &[("moved_epochs", "on")],
        "docs/disks.md#a-moved-leader-lacks-an-epoch"),
    // The newest release does not have these.
    EMPTIED_ELR,
    KAFKA_19522,
    KAFKA_15665,
    KIP_841,
    KIP_966_CLEAR,
    defect("kip-101", Nothing, &[("truncation", "diverging-fetch")],
        "scenarios/bugs/kip-101/story.md"),
    defect("kafka-7128", Nothing, &[("isr_epoch_start", "on")],
        "scenarios/bugs/kafka-7128/story.md"),
    defect("kip-903", Kraft, &[("isr_broker_epoch", "on")],
        "scenarios/bugs/kip-903/story.md"),
    defect("kafka-15221", Kraft, &[("follower_state", "atomic")],
        "scenarios/bugs/kafka-15221/story.md"),
    defect("kip-966", Kraft, &[("elr", "on"), ("unclean_shutdown", "leaves-elr"), ("hw_min_isr", "on"),
        ("last_known_acceptable", "on"), ("last_known_at_loss", "on"), ("elr_kept_by_report", "on")],
        "scenarios/bugs/kip-966-elr/story.md"),
    defect("kafka-20732", Kraft, &[("remote_end_before_expiry", "on")],
        "docs/findings/tiered-storage.md#double-counted-size"),
];

impl Defect {
    /// Returns the defect with this name.
    pub fn named(name: &str) -> Option<&'static Self> {
        DEFECTS.iter().find(|defect| defect.name == name)
    }

    /// Whether the fix is off under these rules, in a cluster with the control plane that the defect needs, and with eligible
    /// leader replicas if it needs them. Whether the cluster uses a feature such as tiered storage is the caller's question.
    pub fn is_unfixed(&self, rules: &RulesInForce) -> bool {
        let can_occur = match self.needs {
            Nothing => true,
            ZooKeeper => rules.control_plane == ControlPlane::ZooKeeper,
            Kraft => rules.control_plane == ControlPlane::Kraft,
            Elr => rules.has_elr(),
            OfflineDirectories => match rules.control_plane {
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
