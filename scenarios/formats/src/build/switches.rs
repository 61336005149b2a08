//! The switches of each node: its preset with the changes of the scenario.

use models::config::Config;
use models::levels::Feature;
use models::rules::{
    ControlPlane, ExpiredController, Features, RulesInForce, Switch, ZkWriteFencing, coordination, preset,
};
use models::terms::UncleanElection;
use models::terms::ids::BrokerId;

use super::ensemble::is_of_ensemble;
use super::quorum::is_of_quorum;
use super::{Refusal, UNCLEAN, apply_switches, refuse};
use crate::scenario::changes::UNCLEAN_RECOVERY;
use crate::scenario::schema::{Control, Scenario};

impl Scenario {
    /// Returns the rules at the start: the preset under the feature levels, with the switches of this scenario.
    ///
    /// # Errors
    /// If the preset, a switch or the value of a switch is unknown.
    pub fn rules_in_force(&self) -> Result<RulesInForce, Refusal> {
        let control_plane = match self.control {
            Control::ZooKeeper { .. } => ControlPlane::ZooKeeper,
            Control::Kraft { .. } | Control::KraftCombined { .. } => ControlPlane::Kraft,
        };
        let features = at_start(self, &self.preset, "preset")?;
        Ok(RulesInForce::new(
            control_plane,
            features,
            super::coordination::rules(self)?,
        ))
    }
}

/// The controller's switches, and those of each broker in order of ids.
pub(super) fn of_nodes(scenario: &Scenario) -> Result<(Features, Vec<(BrokerId, Features)>), Refusal> {
    let controller = at_start(scenario, &scenario.preset, "preset")?;
    let mut brokers = Vec::new();
    for node in &scenario.brokers {
        let id = BrokerId(node.0);
        let features = match scenario.broker_presets.get(node) {
            Some(other) => at_start(scenario, other, "broker_presets")?,
            None => controller,
        };
        brokers.push((id, features));
    }
    brokers.sort_by_key(|(id, _)| *id);
    Ok((controller, brokers))
}

/// Refuses `unclean.recovery.strategy` in a cluster that would not follow it.
pub(super) fn check_unclean_recovery(scenario: &Scenario, config: &Config) -> Result<(), Refusal> {
    let mut elections = config.topics.iter().map(|topic| topic.settings.unclean);
    let problem = if scenario.unclean_recovery().is_none() {
        return Ok(());
    } else if config.has_zookeeper() || !config.controller.elr.is_on() {
        "needs KRaft with eligible leader replicas, as in a new cluster of 4.1 or later".to_owned()
    } else if config.has_quorum() {
        "is modelled only with a single controller".to_owned()
    } else if elections.any(|unclean| unclean == UncleanElection::Allowed) {
        format!("replaces `{UNCLEAN}=true`, so set only one of them")
    } else {
        return Ok(());
    };
    Err(refuse("switches", format!("`{UNCLEAN_RECOVERY}` {problem}")))
}

/// Returns the rules of a preset under the first levels. A switch that the scenario names keeps its value.
fn at_start(scenario: &Scenario, name: &str, path: &str) -> Result<Features, Refusal> {
    let mut program = switched(scenario, name, path)?;
    if !scenario.has_own_levels() {
        return Ok(program);
    }
    let levels = scenario.levels();
    // 4.0 has ELR, although its preset has the level of a new cluster.
    if levels.get(Feature::Elr) > 0 {
        program.elr = Switch::On;
    }
    with_changes(scenario, program.under(&levels))
}

pub(super) fn switched(scenario: &Scenario, name: &str, path: &str) -> Result<Features, Refusal> {
    let known = preset(name).ok_or_else(|| refuse(path, format!("there is no release `{name}`")))?;
    with_changes(scenario, known.features)
}

fn with_changes(scenario: &Scenario, before: Features) -> Result<Features, Refusal> {
    let mut features = before;
    // KRaft brokers have KIP-903. The others ignore the epochs in fetches.
    if scenario.migration.is_some() {
        features.isr_broker_epoch = models::rules::Switch::On;
    }
    let of_nodes = |switch: &str| !is_of_quorum(switch) && !is_of_ensemble(switch) && !coordination::Rules::has(switch);
    apply_switches(scenario, of_nodes, |switch, value| features.set(switch, value))?;
    // `zk_write_fencing` once said alone what a controller does after its session has ended. Files of that time still mean both.
    let fence_removed =
        features.zk_write_fencing != before.zk_write_fencing && features.zk_write_fencing == ZkWriteFencing::None;
    if fence_removed && !scenario.switches.contains_key("expired_controller") {
        features.expired_controller = ExpiredController::Continues;
    }
    // With ZooKeeper, the metadata of a leader has no broker epochs to compare, so this switch changes nothing.
    if matches!(scenario.control, Control::ZooKeeper { .. }) && scenario.migration.is_none() {
        features.isr_broker_epoch = before.isr_broker_epoch;
    }
    Ok(features)
}
