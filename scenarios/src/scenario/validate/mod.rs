//! Validates a parsed scenario. Everything that it names must exist, and the simulator must support it.

mod claims;
mod clients;
mod cluster;
mod consumers;
mod limits;
mod meanwhile;
mod script;
mod settings;
mod start_state;
mod topics;

use std::cell::OnceCell;
use std::collections::BTreeSet;

use crate::input::diagnostic::Severity;
use crate::input::messages as say;
use crate::input::path::Path;
use crate::input::spelling::{Listing, did_you_mean, listed, unknown_name};
use crate::input::text::{Message, Text};
use crate::scenario::gaps::Gaps;
use crate::scenario::names::Names;
use crate::scenario::schema::{Control, NodeId, Scenario};

pub(crate) use cluster::needed_plane;
pub use limits::{BROKERS_MAX, CONTROLLERS_MAX, ELEMENTS_MAX, EVENTS_MAX, PARTITIONS_MAX, RECORDS_MAX, REPLICAS_MAX};
pub(crate) use topics::is_topic_name;

/// Maximum number of names in a message.
const NAMES_SHOWN: usize = 8;

/// An error or a warning about a scenario, located by path. `load` finds the position in the file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Finding {
    /// Whether the loader refuses the scenario.
    pub severity: Severity,
    /// The path of the value.
    pub path: Path,
    /// The part to mark.
    pub point: Point,
    /// Describes the problem.
    pub message: Text,
    /// Describes how to fix the problem.
    pub help: Option<Text>,
    /// Further information.
    pub notes: Vec<Text>,
    /// The declaration that the message refers to: a message with a `{place}`, and the path of that place.
    pub declared: Option<(&'static Message, Path)>,
}

/// The part of an element to mark.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Point {
    /// The value itself.
    Value,
    Key,
}

impl Finding {
    fn help(mut self, help: impl Into<Text>) -> Finding {
        self.help = Some(help.into());
        self
    }

    fn maybe_help(mut self, help: Option<Text>) -> Finding {
        self.help = self.help.or(help);
        self
    }

    fn help_if_none(mut self, help: impl Into<Text>) -> Finding {
        self.help = self.help.or(Some(help.into()));
        self
    }

    fn note(mut self, note: impl Into<Text>) -> Finding {
        self.notes.push(note.into());
        self
    }

    fn at_key(mut self) -> Finding {
        self.point = Point::Key;
        self
    }

    fn declared(mut self, sentence: &'static Message, path: Path) -> Finding {
        self.declared = Some((sentence, path));
        self
    }
}

/// Returns all errors and warnings of a scenario. If the scenario exceeds a limit, returns only that error. `gaps` lists the
/// parts that could not be parsed.
pub fn validate(scenario: &Scenario, names: &Names<'_>, gaps: &Gaps) -> Vec<Finding> {
    let limits = limits::check(scenario);
    if !limits.is_empty() {
        return limits;
    }
    let consumers = OnceCell::new();
    let judge = Judge {
        scenario,
        names,
        gaps,
        consumers,
    };
    let mut findings = Vec::new();
    cluster::check(&judge, &mut findings);
    settings::check(&judge, &mut findings);
    topics::check(&judge, &mut findings);
    start_state::check(&judge, &mut findings);
    clients::check(&judge, &mut findings);
    script::check(&judge, &mut findings);
    meanwhile::check(&judge, &mut findings);
    claims::check(&judge, &mut findings);
    findings
}

fn finding(severity: Severity, path: Path, message: Text) -> Finding {
    Finding {
        severity,
        path,
        point: Point::Value,
        message,
        help: None,
        notes: Vec::new(),
        declared: None,
    }
}

fn error(path: Path, message: impl Into<Text>) -> Finding {
    finding(Severity::Error, path, message.into())
}

fn warning(path: Path, message: impl Into<Text>) -> Finding {
    finding(Severity::Warning, path, message.into())
}

/// The input of all checks.
struct Judge<'a> {
    scenario: &'a Scenario,
    names: &'a Names<'a>,
    gaps: &'a Gaps,
    /// The names of all consumers that the scenario starts.
    consumers: OnceCell<BTreeSet<String>>,
}

impl<'a> Judge<'a> {
    /// Returns the path of an element of a list by its position in the file.
    fn element(&self, list: &'static str, index: usize) -> Path {
        Path::field(list).index(self.gaps.position(list, index))
    }

    /// Reports a broker that does not exist. `what` is the start of the sentence: "script[2] stops".
    fn broker(&self, what: &str, broker: NodeId, path: Path) -> Option<Finding> {
        let brokers = &self.scenario.brokers;
        if brokers.contains(&broker) || brokers.is_empty() || !self.gaps.is_complete("brokers") {
            return None;
        }
        let brokers = node_list("broker", brokers);
        let message = say::BROKER_UNKNOWN.with(&[("what", &what), ("node", &broker), ("brokers", &brokers)]);
        Some(error(path, message).declared(&say::NOTE_BROKERS_AT, Path::field("brokers")))
    }

    /// Returns all nodes that are separate processes.
    fn processes(&self) -> impl Iterator<Item = NodeId> + '_ {
        let controllers = match &self.scenario.control {
            Control::Kraft { controllers } if controllers.len() > 1 => &controllers[..],
            Control::Kraft { .. } | Control::KraftCombined { .. } | Control::ZooKeeper { .. } => &[],
        };
        self.scenario.brokers.iter().chain(controllers).copied()
    }

    /// Returns the controllers of a KRaft cluster.
    fn controllers(&self) -> &[NodeId] {
        match &self.scenario.control {
            Control::Kraft { controllers } => controllers,
            Control::KraftCombined { nodes } => nodes,
            Control::ZooKeeper { .. } => &[],
        }
    }

    /// Reports a node that is not a controller.
    fn controller(&self, what: &str, node: NodeId, path: Path) -> Option<Finding> {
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
    fn node(&self, what: &str, node: NodeId, path: Path) -> Option<Finding> {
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
    fn name(&self, what: &str, listing: Listing<'_>, word: &str, valid: &[&str], path: Path) -> Option<Finding> {
        let unknown = unknown_name(what, listing, word, valid)?;
        Some(error(path, unknown.message).help(unknown.help))
    }
}

/// Formats a list of nodes as `brokers 1, 2, 3` or `broker 1`.
fn node_list(word: &str, nodes: &[NodeId]) -> String {
    let plural = if nodes.len() == 1 { "" } else { "s" };
    format!("{word}{plural} {}", listed(nodes, NAMES_SHOWN))
}

/// Formats a list of names as `topics `a`, `b`` or `topic `a``.
fn name_list<'n>(word: &str, names: impl IntoIterator<Item = &'n str>) -> String {
    let names: Vec<String> = names.into_iter().map(|name| format!("`{name}`")).collect();
    let plural = if names.len() == 1 { "" } else { "s" };
    format!("{word}{plural} {}", listed(names, NAMES_SHOWN))
}

/// Formats a number as `1 partition` or `3 partitions`.
fn counted(count: u64, word: &str) -> String {
    let plural = if count == 1 { "" } else { "s" };
    format!("{count} {word}{plural}")
}

/// Suggests the nearest name, if one is similar enough.
fn meant<'n>(word: &str, valid: impl IntoIterator<Item = &'n str>) -> Option<Text> {
    did_you_mean(word, valid).map(|name| say::HELP_MEANT.with(&[("name", &name)]))
}
