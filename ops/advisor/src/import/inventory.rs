//! The nodes, topics and clients that the readers of all file formats have found so far.

use std::collections::{BTreeMap, BTreeSet};

use sim_formats::scenario::schema::Topic;
use sim_text::input::diagnostic::{Diagnostic, Kind};
use sim_text::input::given::Given;

use super::clients::Settings;
use super::container::Container;
use super::deployment::Other;
use super::gate::Gate;
use super::nodes::{Node, REPLICAS_MAX};
use super::racks::Zones;
use super::strimzi::Strimzi;

/// Returns the text of a file that another one names, relative to it.
pub type ReadRelativeFile<'n> = &'n dyn Fn(&str) -> Option<String>;

/// Reads the files that another one names.
#[derive(Clone, Copy)]
pub(super) struct Readers<'n> {
    /// For files of which an error can quote any line.
    pub neighbours: ReadRelativeFile<'n>,
    /// For `env_file` and `--env-file`, of which only Kafka's settings are used.
    pub env_files: ReadRelativeFile<'n>,
}

/// The content of all files.
#[derive(Default)]
pub(super) struct Inventory {
    pub nodes: Vec<Node>,
    /// Settings of nodes that `kafka-configs` prints. Those of all brokers come first.
    pub described: Vec<Node>,
    /// Containers without a node.
    pub others: Vec<Other>,
    /// The properties files of ZooKeeper servers.
    pub zookeeper_files: Vec<String>,
    /// Topics whose partitions the cluster places.
    pub topics: Vec<Topic>,
    /// Settings of topics in tables.
    pub topic_configs: BTreeMap<String, Vec<(String, String)>>,
    /// The number of replicas that commands give a service.
    pub scales: BTreeMap<String, u32>,
    pub strimzi: Strimzi,
    pub zones: Zones,
    pub clients: Vec<Settings>,
    pub assumed: Vec<String>,
    /// Those of the assumptions that are about a file which was not read.
    pub unread: Vec<String>,
    pub gate: Gate,
}

impl Inventory {
    pub(super) fn add_node(&mut self, node: Node) -> Result<(), Box<Diagnostic>> {
        if self.nodes.len() >= REPLICAS_MAX as usize {
            let message = format!("the files have more than the {REPLICAS_MAX} nodes that can be read");
            return Err(Box::new(Diagnostic::error(Kind::Layout, message)));
        }
        node.check_id(&self.nodes)?;
        self.nodes.push(node);
        Ok(())
    }

    pub(super) fn assume_without_file(&mut self, sentence: String) {
        self.assumed.push(sentence.clone());
        self.unread.push(sentence);
    }

    /// Adds the node and the topics of a container.
    pub(super) fn add_container(&mut self, container: &Container) -> Result<(), Box<Diagnostic>> {
        match container.node(&mut self.assumed)? {
            Some(node) => self.add_node(node)?,
            None => self.others.extend(container.other()),
        }
        let topics = container.topics(&mut self.assumed);
        self.topics.extend(topics);
        Ok(())
    }
}

/// Splits the settings of several nodes in one file. A setting that comes again belongs to the next node, together with the
/// lines directly above it.
pub(super) fn sections(settings: Vec<(String, Given)>, property: impl Fn(&str) -> String) -> Vec<Vec<(String, Given)>> {
    let ids = settings
        .iter()
        .filter(|(name, _)| matches!(property(name).as_str(), "node.id" | "broker.id"));
    let ids: BTreeSet<&str> = ids.map(|(_, given)| given.text.trim()).collect();
    if ids.len() < 2 {
        return vec![settings];
    }
    let mut sections: Vec<Vec<(String, Given)>> = vec![Vec::new()];
    let mut names = BTreeSet::new();
    for (name, given) in settings {
        let section = sections.last_mut().expect("there is always one");
        if !names.insert(name.clone()) {
            let mut line = given.place.line;
            let is_near = |(_, above): &&(String, Given)| {
                let is_near = above.place.line + 1 == line;
                line = above.place.line;
                is_near
            };
            let near = section.iter().rev().take_while(is_near).count();
            // A paragraph that is the whole section has no gap in it.
            let near = if near == section.len() { 0 } else { near };
            let next = section.split_off(section.len() - near);
            names = next
                .iter()
                .map(|(name, _)| name.clone())
                .chain([name.clone()])
                .collect();
            sections.push(next);
        }
        sections.last_mut().expect("there is always one").push((name, given));
    }
    sections
}
