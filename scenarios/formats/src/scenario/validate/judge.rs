//! The input of all checks, and the checks of names that all of them share.

use std::cell::OnceCell;
use std::collections::{BTreeMap, BTreeSet};

use sim_core::words::truncated_list;
use sim_text::input::messages as say;
use sim_text::input::path::Path;
use sim_text::input::spelling::{Listing, did_you_mean, unknown_name};
use sim_text::input::text::Text;
use sim_tools::ids::NodeId;

use super::finding::{Finding, error};
use crate::scenario::gaps::Gaps;
use crate::scenario::names::Names;
use crate::scenario::nodes::has_quorum;
use crate::scenario::resolved::Size;
use crate::scenario::schema::{Control, Scenario};

/// Maximum number of names in a message.
pub(super) const NAMES_SHOWN: usize = 8;

/// The input of all checks.
pub(super) struct Judge<'a> {
    pub(super) scenario: &'a Scenario,
    pub(super) names: &'a Names<'a>,
    pub(super) gaps: &'a Gaps,
    pub(super) sizes: BTreeMap<&'a str, Size>,
    /// The names of all consumers that the scenario starts.
    pub(super) consumers: OnceCell<BTreeSet<String>>,
}

impl<'a> Judge<'a> {
    /// Returns the path of an element of a list by its position in the file.
    pub(super) fn element(&self, list: &'static str, index: usize) -> Path {
        Path::field(list).index(self.gaps.position(list, index))
    }

    /// Reports a broker that does not exist. `what` is the start of the sentence: "script[2] stops".
    pub(super) fn broker(&self, what: &str, broker: NodeId, path: Path) -> Option<Finding> {
        let brokers = &self.scenario.brokers;
        if brokers.contains(&broker) || brokers.is_empty() || !self.gaps.is_complete("brokers") {
            return None;
        }
        let brokers = node_list("broker", brokers);
        let message = say::BROKER_UNKNOWN.with(&[("what", &what), ("node", &broker), ("brokers", &brokers)]);
        Some(error(path, message).declared(&say::NOTE_BROKERS_AT, Path::field("brokers")))
    }

    /// Returns all nodes that are separate processes.
    pub(super) fn processes(&self) -> impl Iterator<Item = NodeId> + '_ {
        let controllers = match &self.scenario.control {
            Control::Kraft { controllers } if has_quorum(self.scenario) => &controllers[..],
            Control::Kraft { .. } | Control::KraftCombined { .. } | Control::ZooKeeper { .. } => &[],
        };
        let migrating = self.scenario.migration.iter().map(|migration| migration.controller);
        self.scenario
            .brokers
            .iter()
            .chain(controllers)
            .copied()
            .chain(migrating)
    }

    /// Returns the controllers of a KRaft cluster.
    pub(super) fn controllers(&self) -> &[NodeId] {
        match &self.scenario.control {
            Control::Kraft { controllers } => controllers,
            Control::KraftCombined { nodes } => nodes,
            Control::ZooKeeper { .. } => &[],
        }
    }

    /// Reports a node that is not a controller.
    pub(super) fn controller(&self, what: &str, node: NodeId, path: Path) -> Option<Finding> {
        let known = self.controllers();
        if known.contains(&node) || !self.gaps.is_complete("control") {
            return None;
        }
        let controllers = node_list("controller", known);
        let args: [(&str, &dyn std::fmt::Display); 3] =
            [("what", &what), ("node", &node), ("controllers", &controllers)];
        Some(error(path, say::CONTROLLER_UNKNOWN.with(&args)))
    }

    /// Reports a node that is neither a broker nor a controller.
    pub(super) fn node(&self, what: &str, node: NodeId, path: Path) -> Option<Finding> {
        let controllers = match &self.scenario.control {
            Control::Kraft { controllers } => controllers,
            Control::KraftCombined { .. } => return self.broker(what, node, path),
            Control::ZooKeeper { .. } => return None,
        };
        if controllers.contains(&node) || !self.gaps.is_complete("control") {
            return None;
        }
        if controllers.is_empty() {
            return self.broker(what, node, path);
        }
        let controllers = node_list("controller", controllers);
        let mut finding = self.broker(what, node, path)?;
        let brokers = node_list("broker", &self.scenario.brokers);
        let args: [(&str, &dyn std::fmt::Display); 4] = [
            ("what", &what),
            ("node", &node),
            ("brokers", &brokers),
            ("controllers", &controllers),
        ];
        finding.message = say::NODE_UNKNOWN.with(&args);
        Some(finding)
    }

    /// Reports a word that is not among the valid names.
    pub(super) fn name(
        &self,
        what: &str,
        listing: Listing<'_>,
        word: &str,
        valid: &[&str],
        path: Path,
    ) -> Option<Finding> {
        let unknown = unknown_name(what, listing, word, valid)?;
        Some(error(path, unknown.message).help(unknown.help))
    }
}

/// Formats a list of nodes as `brokers 1, 2, 3` or `broker 1`.
pub(super) fn node_list(word: &str, nodes: &[impl std::fmt::Display]) -> String {
    let plural = if nodes.len() == 1 { "" } else { "s" };
    format!("{word}{plural} {}", truncated_list(nodes, NAMES_SHOWN))
}

/// Formats a list of names as `topics `a`, `b`` or `topic `a``.
pub(super) fn name_list<'n>(word: &str, names: impl IntoIterator<Item = &'n str>) -> String {
    let names: Vec<String> = names.into_iter().map(|name| format!("`{name}`")).collect();
    node_list(word, &names)
}

/// Suggests the nearest name, if one is similar enough.
pub(super) fn meant<'n>(word: &str, valid: impl IntoIterator<Item = &'n str>) -> Option<Text> {
    did_you_mean(word, valid).map(|name| say::HELP_MEANT.with(&[("name", &name)]))
}
