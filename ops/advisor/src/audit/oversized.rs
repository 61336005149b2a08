//! Reads the layout of a scenario that exceeds the limits of a simulation.

use sim_formats::build::{Refusal, layout};
use sim_formats::scenario::ron_options;
use sim_formats::scenario::schema::{Control, Scenario};
use sim_formats::scenario::validate::{BROKERS_MAX, PARTITIONS_MAX};
use sim_tools::tools::view::TopicView;

/// A scenario that exceeds the limits of a simulation.
pub struct OversizedScenario {
    /// The scenario without its topics, clients and events, and with one broker or the combined nodes.
    pub base: Scenario,
    /// Its topics. All replicas are in sync.
    pub topics: Vec<TopicView>,
}

/// Returns true if a scenario has more brokers or partitions than a simulation.
pub fn is_large(scenario: &Scenario) -> bool {
    let partitions: u64 = scenario.topics.iter().map(|topic| scenario.partitions_of(topic)).sum();
    scenario.brokers.len() as u64 > BROKERS_MAX || partitions > PARTITIONS_MAX
}

/// Returns the parts of a scenario with too many brokers or partitions. Returns `None` for other texts.
///
/// # Errors
/// If the replicas cannot be placed.
pub fn large(text: &str) -> Option<Result<OversizedScenario, Refusal>> {
    let scenario: Scenario = ron_options().from_str(text).ok()?;
    if !is_large(&scenario) {
        return None;
    }
    let topics = layout(&scenario);
    let brokers: Vec<u32> = match &scenario.control {
        Control::KraftCombined { nodes } => nodes.iter().map(|id| id.0).collect(),
        Control::Kraft { .. } | Control::ZooKeeper { .. } => scenario.brokers.iter().take(1).map(|id| id.0).collect(),
    };
    let mut base = Scenario::new(&scenario.name, scenario.control.clone(), brokers);
    crate::rules::copy_rules(&scenario, &mut base);
    base.settings = scenario.settings;
    base.racks = scenario.racks;
    base.zookeeper_racks = scenario.zookeeper_racks;
    base.initial_controllers = scenario.initial_controllers;
    Some(topics.map(|topics| OversizedScenario { base, topics }))
}
