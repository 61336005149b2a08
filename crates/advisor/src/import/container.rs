//! A container with its image, variables and command, as compose files, manifests and `docker` describe it.

use std::rc::Rc;

use sim_formats::scenario::schema::Topic;
use sim_text::input::diagnostic::Diagnostic;
use sim_text::input::given::Given;
use sim_text::input::properties;

use super::nodes::{Node, Numbering};
use super::{commands, release, variables};

/// Settings that only nodes of a cluster have. Other programs use variables with `KAFKA_`, too.
const OF_NODES: [&str; 9] = [
    "node.id",
    "broker.id",
    "process.roles",
    "controller.quorum.voters",
    "controller.quorum.bootstrap.servers",
    "zookeeper.connect",
    "advertised.listeners",
    "advertised.host.name",
    "listeners",
];

/// The value of settings that an image demands and a tool does not need.
const IGNORED: &str = "ignored";

#[derive(Default)]
pub(super) struct Container {
    pub name: String,
    /// Names under which other nodes reach it.
    pub hosts: Vec<String>,
    pub image: Option<String>,
    /// Its environment. The last value of a variable counts.
    pub variables: Vec<(String, Given)>,
    /// Settings in files that the container reads.
    pub settings: Vec<(String, Given)>,
    /// Entry point and command.
    pub command: String,
}

impl Container {
    /// Returns the node that runs in the container, or `None` for another program.
    pub(super) fn node(&self, assumed: &mut Vec<String>) -> Result<Option<Node>, Box<Diagnostic>> {
        let image = self.image.as_deref().unwrap_or_default();
        let mut given = self.settings.clone();
        let of_variable = |(name, given): &(String, Given)| Some((variables::property(name)?, given.clone()));
        given.extend(self.variables.iter().filter_map(of_variable));
        given.extend(self.overrides());
        let has = |name: &str| given.iter().any(|(property, _)| property == name);
        let is_ignored = |(name, given): &(String, Given)| OF_NODES.contains(&name.as_str()) && given.text == IGNORED;
        let starts_kafka = self.command.is_empty() || commands::starts_kafka(&self.command);
        let is_tool = !starts_kafka && commands::has_tool(&self.command);
        let is_node = OF_NODES.iter().any(|name| has(name)) || release::is_kafka(image) && starts_kafka;
        if !is_node || is_tool || given.iter().any(is_ignored) {
            return Ok(None);
        }
        let has_settings = !given.is_empty();
        let mut node = Node::new(&self.name, given, assumed)?;
        if !has_settings && release::has_defaults(image) {
            // Kafka: docker/server.properties.
            node = Node::with_defaults(&self.name);
        }
        node.hosts.clone_from(&self.hosts);
        node.release = release::of_image(image);
        Ok(Some(node))
    }

    /// Returns `count` nodes, `NAME-0` and so on.
    pub(super) fn replicas(
        &self,
        count: u32,
        numbering: fn(u32) -> Numbering,
        assumed: &mut Vec<String>,
    ) -> Result<Vec<Node>, Box<Diagnostic>> {
        let Some(node) = self.node(assumed)? else {
            return Ok(Vec::new());
        };
        let replica = |number| node.replica(format!("{}-{number}", self.name), numbering(number));
        Ok((0..count).map(replica).collect())
    }

    /// Returns the topics that the container creates.
    pub(super) fn topics(&self, assumed: &mut Vec<String>) -> Vec<Topic> {
        let listed = self.variables.iter().filter(|(name, _)| name == "KAFKA_CREATE_TOPICS");
        let mut topics: Vec<Topic> = listed
            .flat_map(|(_, given)| commands::listed_topics(&given.text))
            .collect();
        topics.extend(commands::created_topics(&self.command, assumed));
        topics
    }

    /// Returns settings on the command line: `--override broker.rack=a`.
    fn overrides(&self) -> Vec<(String, Given)> {
        let Some(origin) = self.variables.first().or(self.settings.first()).map(|(_, given)| given) else {
            return Vec::new();
        };
        let pairs = commands::overrides(&self.command).into_iter();
        pairs.map(|(name, value)| (name, origin.with(value))).collect()
    }

    /// Adds the settings of a properties file that the container reads.
    pub(super) fn add_properties(
        &mut self,
        document: &Rc<sim_text::input::given::Document>,
    ) -> Result<(), Box<Diagnostic>> {
        let read = properties::parse(document)?;
        self.settings.extend(read.into_iter().map(|one| (one.name, one.value)));
        Ok(())
    }
}
