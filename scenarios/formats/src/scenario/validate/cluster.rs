//! Validates the cluster: name, format, preset, control plane, nodes, and switches.

use sim_core::words::truncated_list;
use sim_text::input::messages as say;
use sim_text::input::path::Path;
use sim_text::input::spelling::Listing;
use sim_tools::ids::NodeId;

use super::{Finding, Judge, error};
use crate::scenario::names::switch_value;
use crate::scenario::nodes::has_quorum;
use crate::scenario::schema::{Control, FORMAT_VERSION, NEWEST_PRESET};

/// Maximum length of a scenario's name.
const NAME_LEN_MAX: usize = 80;
/// `node.id` and `broker.id` are Java integers.
const NODE_ID_MAX: u32 = i32::MAX as u32;

pub(super) fn check(judge: &Judge<'_>, findings: &mut Vec<Finding>) {
    findings.extend(version(judge));
    findings.extend(name(&judge.scenario.name));
    preset(judge, &judge.scenario.preset, &Path::field("preset"), findings);
    nodes(judge, findings);
    broker_presets(judge, findings);
    racks(judge, findings);
    initial_controllers(judge, findings);
    switches(judge, findings);
}

fn version(judge: &Judge<'_>) -> Option<Finding> {
    let version = judge.scenario.version;
    if version == FORMAT_VERSION {
        return None;
    }
    let message = say::VERSION_UNKNOWN.with(&[("version", &version), ("known", &FORMAT_VERSION)]);
    let finding = error(Path::field("version"), message);
    Some(if version > FORMAT_VERSION {
        finding.help(&say::HELP_NEWER)
    } else {
        finding
    })
}

fn name(name: &str) -> Option<Finding> {
    let path = Path::field("name");
    if name.is_empty() {
        return Some(error(path, &say::NAME_EMPTY));
    }
    let is_plain = |byte: u8| byte.is_ascii_lowercase() || byte.is_ascii_digit();
    let starts_well = name.bytes().next().is_some_and(is_plain);
    if starts_well && name.len() <= NAME_LEN_MAX && name.bytes().all(|byte| is_plain(byte) || b"-_.".contains(&byte)) {
        return None;
    }
    Some(error(path, say::NAME_CHARACTERS.with(&[("name", &name)])).help(&say::HELP_NAME))
}

/// Returns the control plane that a release needs, if the scenario has the other one. A preset that is not a release fits
/// both.
pub fn needed_plane(control: &Control, preset: &str) -> Option<&'static str> {
    match (control, preset.split_once('-')) {
        (Control::Kraft { .. } | Control::KraftCombined { .. }, Some(("zk", _))) => Some("ZooKeeper"),
        (Control::ZooKeeper { .. }, Some(("kraft", _))) => Some("Kraft"),
        _ => None,
    }
}

/// Checks that a preset exists and fits the control plane. Always accepts the default preset, which a file gets without naming it.
fn preset(judge: &Judge<'_>, preset: &str, path: &Path, findings: &mut Vec<Finding>) {
    let unknown = judge.name(
        "release",
        Listing::Command("releases"),
        preset,
        judge.names.presets,
        path.clone(),
    );
    if let Some(finding) = unknown.filter(|_| preset != NEWEST_PRESET) {
        findings.push(finding);
        return;
    }
    let Some(needed) = needed_plane(&judge.scenario.control, preset) else {
        return;
    };
    if judge.gaps.is_complete("control") && judge.gaps.is_complete("preset") {
        let message = say::PRESET_NEEDS.with(&[("preset", &preset), ("control", &needed)]);
        findings.push(error(path.clone(), message));
    }
}

fn nodes(judge: &Judge<'_>, findings: &mut Vec<Finding>) {
    let brokers = &judge.scenario.brokers;
    let list = Path::field("brokers");
    if brokers.is_empty() && judge.gaps.is_complete("brokers") {
        findings.push(error(list.clone(), &say::BROKERS_NONE));
    }
    ids(brokers, &list, findings);
    let (controllers, list) = match &judge.scenario.control {
        Control::Kraft { controllers } => (controllers, Path::field("control").child("controllers")),
        Control::KraftCombined { nodes } => (nodes, Path::field("control").child("nodes")),
        Control::ZooKeeper { .. } => return,
    };
    if controllers.is_empty() && judge.gaps.is_complete("control") {
        findings.push(error(list.clone(), &say::CONTROLLERS_NONE));
    }
    ids(controllers, &list, findings);
    if let Control::KraftCombined { nodes } = &judge.scenario.control {
        let unknown = |(index, node): (usize, &NodeId)| judge.broker("control names", *node, list.index(index));
        return findings.extend(nodes.iter().enumerate().filter_map(unknown));
    }
    for (index, node) in controllers
        .iter()
        .enumerate()
        .filter(|(_, node)| brokers.contains(node))
    {
        let message = say::NODE_BOTH.with(&[("node", node)]);
        findings.push(error(list.index(index), message).help(&say::HELP_COMBINED));
    }
}

/// Checks that each id is valid in Kafka and unique.
fn ids(nodes: &[NodeId], list: &Path, findings: &mut Vec<Finding>) {
    for (index, node) in nodes.iter().enumerate() {
        if node.0 > NODE_ID_MAX {
            let message = say::NODE_ID.with(&[("node", node), ("max", &NODE_ID_MAX)]);
            findings.push(error(list.index(index), message));
        }
        if nodes[..index].contains(node) {
            findings.push(error(list.index(index), say::NODE_TWICE.with(&[("node", node)])));
        }
    }
}

fn racks(judge: &Judge<'_>, findings: &mut Vec<Finding>) {
    let servers = match judge.scenario.control {
        Control::ZooKeeper { ensemble, .. } => Some(ensemble),
        Control::Kraft { .. } | Control::KraftCombined { .. } => None,
    };
    for node in judge.scenario.racks.keys() {
        let path = Path::field("racks").key(node);
        let unknown = match servers {
            Some(_) => judge
                .broker("racks names", *node, path)
                .map(|unknown| unknown.help(&say::HELP_SERVER_RACKS)),
            None => judge.node("racks names", *node, path),
        };
        findings.extend(unknown.map(Finding::at_key));
    }
    let count = servers.unwrap_or(0);
    let numbers = judge.scenario.zookeeper_racks.keys();
    for number in numbers.filter(|number| !(1..=count).contains(number) && judge.gaps.is_complete("control")) {
        let message = match servers {
            Some(_) => say::SERVER_UNKNOWN.with(&[("number", number), ("count", &count)]),
            None => say::NO_ENSEMBLE.with(&[("event", &"zookeeper_racks")]),
        };
        findings.push(error(Path::field("zookeeper_racks").key(number), message).at_key());
    }
}

fn initial_controllers(judge: &Judge<'_>, findings: &mut Vec<Finding>) {
    let (initial, list) = (&judge.scenario.initial_controllers, Path::field("initial_controllers"));
    if !initial.is_empty() && !has_quorum(judge.scenario) && judge.gaps.is_complete("control") {
        return findings.push(error(list, &say::INITIAL_ALONE));
    }
    ids(initial, &list, findings);
    let unknown =
        |(index, node): (usize, &NodeId)| judge.controller("initial_controllers names", *node, list.index(index));
    findings.extend(initial.iter().enumerate().filter_map(unknown));
}

fn broker_presets(judge: &Judge<'_>, findings: &mut Vec<Finding>) {
    for (broker, name) in &judge.scenario.broker_presets {
        let path = Path::field("broker_presets").key(broker);
        findings.extend(
            judge
                .broker("broker_releases names", *broker, path.clone())
                .map(Finding::at_key),
        );
        preset(judge, name, &path, findings);
    }
}

fn switches(judge: &Judge<'_>, findings: &mut Vec<Finding>) {
    let names: Vec<&str> = judge.names.switches.iter().map(|switch| switch.name).collect();
    for (word, value) in &judge.scenario.switches {
        let path = Path::field("switches").key(word);
        let Some(switch) = judge.names.switches.iter().find(|switch| switch.name == word) else {
            let unknown = judge.name("switch", Listing::Here("switches"), word, &names, path);
            findings.extend(unknown.map(Finding::at_key));
            continue;
        };
        let value = switch_value(value);
        if !switch.values.contains(&value.as_str()) {
            let message = say::SWITCH_VALUE.with(&[("word", word), ("value", &value)]);
            let help = say::HELP_ONE_OF.with(&[("names", &truncated_list(switch.values, usize::MAX))]);
            findings.push(error(path, message).help(help));
        }
    }
}
