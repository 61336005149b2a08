//! The cluster of notes under other releases of Kafka.
//!
//! If an output differs, `--releases` tries the others from 2.5 on. Only five of them are tried if the notes take more
//! than 100,000 steps of the cluster.

use models::rules::{NEWEST, plane, releases};
use sim_cluster::compare::Plane;
use sim_formats::scenario::schema::{Control, Scenario};
use sim_tools::tools::KafkaRelease;

/// The oldest release whose tools were recorded. Older presets print the same text.
const OLDEST: (u32, u32) = (2, 5);

/// The number of actions of a run up to which all releases repeat it.
const ACTIONS_MAX: usize = 100_000;
/// The releases for a longer run: one for each form of the table of topics.
const FEW: [&str; 5] = ["zk-2.5", "zk-3.9", "kraft-3.7", "kraft-3.9", NEWEST];

/// Returns the same cluster with the other releases whose tools were recorded, the oldest first.
pub(crate) fn others(scenario: &Scenario, actions: usize) -> Vec<Scenario> {
    let names = releases().map(|preset| preset.name);
    let is_recorded = |name: &&str| KafkaRelease::version_of_preset(name).is_some_and(|version| version >= OLDEST);
    let with_release = |name: &str| {
        let mut other = scenario.clone();
        match (plane(name), &scenario.control) {
            (Some("zk"), _) => Plane::ZooKeeper.apply(&mut other),
            (_, Control::ZooKeeper { .. }) => Plane::Kraft.apply(&mut other),
            (_, Control::Kraft { .. } | Control::KraftCombined { .. }) => {}
        }
        name.clone_into(&mut other.preset);
        other
    };
    names
        .filter(is_recorded)
        .filter(|name| *name != scenario.preset && (actions <= ACTIONS_MAX || FEW.contains(name)))
        .map(with_release)
        .collect()
}
