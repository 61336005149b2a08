//! Reads and changes the switches of a scenario.

use std::collections::BTreeMap;

use models::consensus::{raft, zab};
use models::rules::{Features, coordination, preset};

use super::config_value::ConfigValue;
use super::names::switch_value;
use super::schema::Scenario;

pub fn is_switch(key: &str) -> bool {
    switches().any(|name| name == key)
}

/// Returns all switches: of nodes, of a quorum of controllers, of ZooKeeper's servers, and of coordinators.
pub fn switches() -> impl Iterator<Item = &'static str> {
    let all = Features::TABLE
        .iter()
        .chain(raft::Rules::TABLE)
        .chain(zab::Rules::TABLE)
        .chain(coordination::Rules::TABLE);
    all.map(|(name, ..)| *name)
}

/// Returns the value of a switch in a scenario, for switches of nodes and of quorums.
pub fn switch_of(scenario: &Scenario, key: &str) -> Option<String> {
    if let Some(value) = scenario.switches.get(key) {
        return Some(switch_value(value));
    }
    let of_nodes = preset(&scenario.preset)?.features.words();
    let of_quorums = raft::Rules::of_preset(&scenario.preset).words().into_iter();
    let of_others = of_quorums
        .chain(zab::Rules::ALL_ON.words())
        .chain(coordination::Rules::of_preset(&scenario.preset).words());
    let mut words = of_nodes.into_iter().chain(of_others);
    let (_, word) = words.find(|(name, _)| *name == key)?;
    Some(word.to_owned())
}

/// Returns the scenario with these switches and topic settings.
pub fn changed(scenario: &Scenario, changes: &BTreeMap<String, ConfigValue>) -> Scenario {
    let mut scenario = scenario.clone();
    for (key, value) in changes {
        if is_switch(key) {
            scenario.switches.insert(key.clone(), value.clone());
            continue;
        }
        for topic in &mut scenario.topics {
            topic.config.insert(key.clone(), value.clone());
        }
    }
    scenario
}
