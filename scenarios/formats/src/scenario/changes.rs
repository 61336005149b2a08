//! Reads and changes the switches and the settings of a scenario.

use std::collections::BTreeMap;

use models::consensus::raft::rules::Rules;
use models::consensus::zab;
use models::rules::{Features, coordination, preset};
use sim_tools::coverage::{Owner, is_listed};

use super::config_value::ConfigValue;
use super::event::{AdminCommand, Event};
use super::extension::Extension;
use super::names::switch_value;
use super::schema::{Scenario, Topic};
use super::settings::{node_setting, topic_setting};

/// The setting of KIP-966 that no release has, and the switch that stands for it.
pub const UNCLEAN_RECOVERY: &str = "unclean.recovery.strategy";
pub const RECOVERY_SWITCH: &str = "unclean_recovery_strategy";

pub fn is_switch(key: &str) -> bool {
    switches().any(|name| name == key)
}

/// Returns all switches: of nodes, of a quorum of controllers, of ZooKeeper's servers, and of coordinators.
pub fn switches() -> impl Iterator<Item = &'static str> {
    let all = Features::TABLE
        .iter()
        .chain(Rules::TABLE)
        .chain(zab::Rules::TABLE)
        .chain(coordination::Rules::TABLE);
    all.map(|(name, ..)| *name)
}

/// Returns the value of a switch in a scenario, for switches of nodes and of quorums.
pub fn switch_of(scenario: &Scenario, key: &str) -> Option<String> {
    if let Some(value) = scenario.switches.get(key) {
        return Some(switch_value(value));
    }
    let of_release = scenario.switch_of_exact_release(key);
    of_release.or_else(|| switch_in(&scenario.preset, key))
}

/// Returns the value that a switch has in a preset.
pub fn switch_in(name: &str, key: &str) -> Option<String> {
    let of_nodes = preset(name)?.features.words();
    let of_quorums = Rules::of_preset(name).words().into_iter();
    let of_others = of_quorums
        .chain(zab::Rules::ALL_ON.words())
        .chain(coordination::Rules::of_preset(name).words());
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

impl Scenario {
    /// Returns the value of `unclean.recovery.strategy`, unless it is off as in each release.
    pub fn unclean_recovery(&self) -> Option<String> {
        let strategy = self.switches.get(RECOVERY_SWITCH).map(switch_value);
        strategy.filter(|strategy| strategy != "off")
    }

    /// Sets a switch, a setting of all topics, or a setting of all nodes. Returns false if there is none with this name.
    #[must_use]
    pub(crate) fn set_on_cluster(&mut self, key: &str, value: &str) -> bool {
        let switch = key.replace('-', "_");
        if key == UNCLEAN_RECOVERY {
            // The KIP writes the strategies with capitals.
            return self.set_on_cluster(RECOVERY_SWITCH, &value.to_lowercase());
        } else if is_switch(&switch) {
            self.switches.insert(switch, ConfigValue::of_text(value));
        } else if is_listed(Owner::Topic, key) {
            for topic in self.named_topics() {
                topic.config.insert(key.to_owned(), ConfigValue::of_text(value));
            }
            // The topics of coordinators get it from the brokers. No default on brokers means that Kafka cannot give it to them.
            let broker_name = topic_setting(key).and_then(|setting| setting.broker_name);
            if let Some(broker_name) = broker_name.filter(|_| self.creates_internal_topics()) {
                self.controller_settings.remove(key);
                self.set_on_nodes(broker_name, value);
            }
        } else if node_setting(key).is_some() || is_listed(Owner::Broker, key) {
            self.set_on_nodes(key, value);
        } else {
            return false;
        }
        true
    }

    /// Returns all topics whose settings stand in the scenario: those of the start, and those that it creates later.
    pub fn named_topics(&mut self) -> impl Iterator<Item = &mut Topic> {
        let of_script = self.script.iter_mut().filter_map(|event| match event {
            Event::CreateTopic { topic, .. } => Some(topic),
            _ => None,
        });
        let of_budget = self.faults.admin.iter_mut().filter_map(|command| match command {
            AdminCommand::CreateTopic { topic } => Some(topic),
            _ => None,
        });
        let of_commands = self.grown.iter_mut().filter_map(|extension| match extension {
            Extension::Topic(topic) => Some(topic),
            _ => None,
        });
        let later = of_script.chain(of_budget).chain(of_commands);
        self.topics.iter_mut().chain(later)
    }

    /// Sets a setting of all nodes. A default for topics has two names, and the scenario may have used the other one.
    pub fn set_on_nodes(&mut self, key: &str, value: &str) {
        if let Some(setting) = node_setting(key) {
            self.settings.retain(|name, _| !setting.is_called(name));
        }
        self.settings.insert(key.to_owned(), ConfigValue::of_text(value));
    }

    /// Returns the scenario without its prelude, but with the commands of that, because they can add topics and replicas.
    pub(crate) fn before_prelude(&self) -> Scenario {
        let mut scenario = self.clone();
        let prelude = scenario.prelude.take();
        scenario
            .faults
            .admin
            .extend(prelude.into_iter().flat_map(|prelude| prelude.faults.admin));
        scenario
    }
}
