//! Builds the KRaft quorum of a scenario: its controllers, whether they are brokers as well, and the rules of its release.

use models::config::roster::{MEMBERS_MAX, Roster};
use models::config::{Config, TimeModel};
use models::consensus::raft::rules::Rules;
use models::levels::Release;
use models::rules::{Features, ShutdownTarget, UnfenceAt};
use models::terms::ids::{BrokerId, ControllerId};
use sim_tools::ids::NodeId;

use super::{Refusal, apply_switches, refuse};
use crate::scenario::nodes::has_quorum;
use crate::scenario::schema::{Control, Scenario};

/// The quorum, where the scenario has one. A single controller without a broker and a rack is none: it never fails.
pub(super) fn of(scenario: &Scenario, brokers: &[(BrokerId, Features)]) -> Result<Option<Roster>, Refusal> {
    let (nodes, path): (&[NodeId], _) = match &scenario.control {
        Control::Kraft { controllers } if has_quorum(scenario) => (controllers, "control.controllers"),
        Control::KraftCombined { nodes } => (nodes, "control.nodes"),
        Control::Kraft { .. } | Control::ZooKeeper { .. } => return nothing_to_switch(scenario).map(|()| None),
    };
    let initial = &scenario.initial_controllers;
    let others = nodes.iter().filter(|node| !initial.contains(node));
    let controllers: Vec<ControllerId> = initial.iter().chain(others).map(|node| ControllerId(node.0)).collect();
    let brokers: Vec<BrokerId> = brokers.iter().map(|(id, _)| *id).collect();
    let apart = brokers.iter().filter(|id| !controllers.contains(&ControllerId(id.0)));
    let processes = controllers.len() + apart.count();
    if processes > MEMBERS_MAX {
        let sentence = format!("controllers and brokers in {processes} processes are more than can be simulated");
        let help = format!("use at most {MEMBERS_MAX} processes, or one controller: `Kraft(controllers: [101])`");
        return Err(Box::new(refuse(path, sentence).help(help)));
    }
    let of_release = |release: Release| Ok((release, rules(scenario, &release.preset())?));
    let upgraded = Release::ALL
        .into_iter()
        .map(of_release)
        .collect::<Result<_, Refusal>>()?;
    let roster = Roster::new(&controllers, &brokers, rules(scenario, &scenario.preset)?).with_releases(upgraded);
    Ok(Some(match initial.len() {
        0 => roster,
        initial => roster.with_initial(initial),
    }))
}

/// Whether the quorum writes idle records: with a clock, under a rule for which they are something.
pub(super) fn idle(roster: Roster, pace: TimeModel, controller: &Features) -> Roster {
    let asks_for_the_end =
        controller.unfence_at == UnfenceAt::LogEnd || controller.shutdown_target == ShutdownTarget::Moving;
    match pace {
        TimeModel::Clock if asks_for_the_end => roster.with_idle_records(),
        TimeModel::Clock | TimeModel::Free => roster,
    }
}

/// The controller of this node in a quorum.
pub(crate) fn controller(config: &Config, node: NodeId) -> Option<ControllerId> {
    let controllers = config.quorum.as_ref()?.controllers().map(|(_, id)| id);
    controllers.into_iter().find(|id| id.0 == node.0)
}

/// Whether a switch is one of the quorum, and of no node by itself.
pub(super) fn is_of_quorum(switch: &str) -> bool {
    Rules::values().iter().any(|(name, _)| *name == switch)
}

/// Returns the rules of a preset with the changes of the scenario.
fn rules(scenario: &Scenario, preset: &str) -> Result<Rules, Refusal> {
    let mut rules = Rules::of_preset(preset);
    apply_switches(scenario, is_of_quorum, |switch, value| rules.set(switch, value))?;
    Ok(rules)
}

fn nothing_to_switch(scenario: &Scenario) -> Result<(), Refusal> {
    match scenario.switches.keys().find(|switch| is_of_quorum(switch)) {
        None => Ok(()),
        Some(switch) => {
            let sentence = format!("the switch `{switch}` is one of a quorum of controllers, and there is none");
            Err(Box::new(
                refuse("switches", sentence).help("use `KraftCombined(nodes: [...])` or several controllers"),
            ))
        }
    }
}
