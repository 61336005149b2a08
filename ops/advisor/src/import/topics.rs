//! The topics of pasted tables and of planned reassignments.

use std::collections::BTreeMap;

use sim_core::words::truncated_list;
use sim_formats::scenario::schema::{Scenario, Topic};
use sim_tools::ids::{NodeId, TopicPartition};
use sim_tools::tools::view::{MIN_INSYNC_REPLICAS, TopicView};

use super::commands::add_configs;
use super::inventory::Inventory;
use super::limits::NAMES_MAX;
use super::state;
use crate::table::UNCLEAN;

/// Returns what an import assumes if a table lacks partitions of a topic.
pub fn assumption_of_renumbering(topic: &str) -> String {
    format!("{topic} has only the partitions of the table, numbered from 0")
}

/// Whether a value behind `Configs:` may only be that in the file of the broker that has responded, although another node decides it.
///
/// Only `kafka-configs` shows what a topic sets itself. Without that output, the value that is safer is doubted.
fn is_of_a_broker(found: &Inventory, topic: &str, name: &str, value: &str) -> bool {
    let is_doubted = if found.topic_configs.contains_key(topic) {
        [UNCLEAN, MIN_INSYNC_REPLICAS].contains(&name)
    } else {
        (name, value) == (UNCLEAN, "false")
    };
    is_doubted
        && found
            .nodes
            .iter()
            .any(|node| node.is_broker() && node.get(name) == Some(value))
}

/// Adds all topics to a scenario.
pub(super) fn add(
    topics: &[TopicView],
    found: &Inventory,
    moves: &[(TopicPartition, Vec<NodeId>)],
    scenario: &mut Scenario,
    assumed: &mut Vec<String>,
) {
    for view in topics {
        let view = view.clone().in_table_order();
        let is_whole = view
            .partitions
            .iter()
            .enumerate()
            .all(|(at, one)| one.partition.0 as usize == at);
        if !is_whole {
            assumed.push(assumption_of_renumbering(&view.name));
        }
        let rows = view.partitions.iter().map(state::replicas);
        let mut topic = Topic::new(&view.name, rows.map(|row| row.iter().map(|id| id.0)));
        let shown = view
            .configs
            .iter()
            .map(|config| (config.name.as_str(), config.value.as_str()));
        let is_own = |(name, value): &(&str, &str)| !is_of_a_broker(found, &view.name, name, value);
        add_configs(&mut topic, shown.filter(is_own));
        scenario.topics.push(topic);
    }
    let mut planned: BTreeMap<&str, BTreeMap<u32, &[NodeId]>> = BTreeMap::new();
    let is_known = |name: &str| topics.iter().any(|topic| topic.name == name);
    for (partition, to) in moves.iter().filter(|(partition, _)| !is_known(&partition.topic)) {
        planned
            .entry(&partition.topic)
            .or_default()
            .insert(partition.partition.0, to);
    }
    if !planned.is_empty() {
        let names: Vec<&str> = planned.keys().copied().collect();
        assumed.push(format!(
            "placed as the reassignment says: {}",
            truncated_list(&names, NAMES_MAX)
        ));
    }
    for (name, rows) in planned {
        let rows = rows.into_values().map(|row| row.iter().map(|id| id.0));
        scenario.topics.push(Topic::new(name, rows));
    }
    add_declared(found, scenario, assumed);
    for (name, configs) in &found.topic_configs {
        let configs = configs.iter().map(|(name, value)| (name.as_str(), value.as_str()));
        match scenario.topics.iter_mut().find(|topic| topic.name == *name) {
            Some(topic) => add_configs(topic, configs),
            None => assumed.push(format!(
                "without {name}: its settings are there, and its partitions are not"
            )),
        }
    }
}

/// Adds topics whose partitions the cluster places.
fn add_declared(found: &Inventory, scenario: &mut Scenario, assumed: &mut Vec<String>) {
    let brokers = scenario.brokers.len();
    for topic in &found.topics {
        let replicas = topic.replication.unwrap_or(1);
        if scenario.topics.iter().any(|known| known.name == topic.name) {
            continue;
        }
        if replicas as usize > brokers {
            let sentence = format!(
                "without {}: Kafka refuses {replicas} replicas on {brokers} brokers",
                topic.name
            );
            assumed.push(sentence);
            continue;
        }
        scenario.topics.push(topic.clone());
    }
}
