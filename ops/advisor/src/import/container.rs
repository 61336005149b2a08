//! A container with its image, variables and command, as compose files, manifests and `docker` describe it.

use std::path::Path;

use sim_formats::scenario::schema::Topic;
use sim_text::input::diagnostic::Diagnostic;
use sim_text::input::given::Given;
use sim_tools::coverage::Gap;
use sim_tools::deployment::Instance;

use super::deployment::{self, Other};
use super::nodes::{Node, Numbering};
use super::{commands, images, release, variables};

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
    /// The folder of those files in the container, if the input shows it.
    pub settings_folder: Option<String>,
    /// Entry point and command.
    pub command: String,
    /// The name of the container, if that is not among the hosts or not the first of them.
    pub shown_name: Option<String>,
    pub service: Option<String>,
    /// Published ports as Docker writes them, such as `9092:9092`.
    pub ports: Vec<String>,
    /// The source and the target of each volume.
    pub volumes: Vec<(String, String)>,
    pub shares_host_network: bool,
}

impl Container {
    /// Returns the node that runs in the container, or `None` for another program.
    pub(super) fn node(&self, assumed: &mut Vec<String>) -> Result<Option<Node>, Box<Diagnostic>> {
        let image = self.image.as_deref().unwrap_or_default();
        // Settings on the command line, such as `--override broker.rack=a`, come last.
        let mut overrides = Vec::new();
        if let Some((_, origin)) = self.variables.first().or(self.settings.first()) {
            let pairs = commands::overrides(&self.command).into_iter();
            overrides.extend(pairs.map(|(name, value)| (name, origin.with(value))));
        }
        let input = images::ImageInput {
            image: self.image.as_deref(),
            is_service: self.service.is_some(),
            variables: &self.variables,
            settings: &self.settings,
            settings_folder: self.settings_folder.as_deref(),
            command: &self.command,
        };
        // A variable shows what the container is meant to be, even if its image does not read it.
        let given = [images::of_unknown_image(&input).settings, overrides.clone()].concat();
        let has = |name: &str| given.iter().any(|(property, _)| property == name);
        let is_ignored = |(name, given): &(String, Given)| OF_NODES.contains(&name.as_str()) && given.text == IGNORED;
        let starts_kafka = self.command.is_empty() || commands::starts_kafka(&self.command);
        let is_tool = !starts_kafka && commands::has_tool(&self.command);
        let is_node = OF_NODES.iter().any(|name| has(name)) || release::is_kafka(image) && starts_kafka;
        // A ZooKeeper server can share its `env_file` with the brokers.
        if !is_node || is_tool || images::zookeeper_folders(image).is_some() || given.iter().any(is_ignored) {
            return Ok(None);
        }
        let translation = images::translate(&input);
        let mut node = Node::new(&self.name, [translation.settings, overrides].concat(), assumed)?;
        for (name, value) in translation.defaults {
            node.add_default(name, value);
        }
        node.ignored = translation.ignored;
        let is_new = |sentence: &String| !assumed.contains(sentence);
        assumed.extend(translation.assumed.filter(is_new));
        node.hosts.clone_from(&self.hosts);
        node.release = release::of_image(image);
        node.row = self.row();
        node.volumes.clone_from(&self.volumes);
        node.shares_host_network = self.shares_host_network;
        Ok(Some(node))
    }

    /// Returns its row of the deployment, if it has a name.
    fn row(&self) -> Option<Instance> {
        let mut names: Vec<String> = Vec::new();
        // A loop of a script fills in a name such as `kafka-$i`.
        for name in self
            .shown_name
            .iter()
            .chain(&self.hosts)
            .filter(|name| !name.is_empty() && !name.contains('$'))
        {
            if !names.contains(name) && (names.is_empty() || self.service.as_ref() != Some(name)) {
                names.push(name.clone());
            }
        }
        (!names.is_empty()).then(|| Instance {
            names,
            service: self.service.clone(),
            image: self.image.clone(),
            ports: self.published(0),
            ..Instance::default()
        })
    }

    /// Returns the published ports of the replica with this number, from 0.
    pub(super) fn published(&self, replica: usize) -> Vec<(u16, u16)> {
        self.ports
            .iter()
            .flat_map(|text| deployment::published(text, replica))
            .collect()
    }

    /// Returns the row of a container that has no node.
    pub(super) fn other(&self) -> Option<Other> {
        let mut row = self.row()?;
        let has_variable =
            |(name, _): &(String, Given)| ["ZOOKEEPER_CLIENT_PORT", "ZOO_MY_ID"].contains(&name.as_str());
        let is_zookeeper = row.image.as_ref().is_some_and(|image| image.contains("zookeeper"))
            || self.command.contains("zookeeper-server-start")
            || self.variables.iter().any(has_variable);
        let stays = ["infinity", "tail -", "while ", "kafka-console"]
            .iter()
            .any(|word| self.command.contains(word));
        row.exits = self.command.contains("kafka-topics") && !stays;
        row.image.get_or_insert_with(|| self.name.clone());
        let is_mounted = |folder: &&str| {
            let mut named = self.volumes.iter().filter(|(source, _)| !source.is_empty());
            named.any(|(_, target)| Path::new(folder).starts_with(target))
        };
        let is_moved = self
            .variables
            .iter()
            .any(|(name, _)| name.ends_with("_DIR") && name.contains("DATA"));
        let folders = images::zookeeper_folders(self.image.as_deref().unwrap_or_default());
        let mut unmounted = folders
            .unwrap_or_default()
            .iter()
            .filter(|it| !is_moved && !is_mounted(it));
        let mut doubt = None;
        if let Some((source, _)) = self
            .volumes
            .iter()
            .find(|(_, target)| is_zookeeper && deployment::holds_data(target))
        {
            row.storage = deployment::storage(source, "");
            doubt = unmounted.next().map(|folder| Gap {
                name: format!("the folder {folder} of {}", self.name),
                reason: "no volume holds it, so ZooKeeper can lose ALL topics if its container is replaced".to_owned(),
            });
        }
        Some(Other {
            row,
            is_zookeeper,
            doubt,
        })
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
        let listed = self
            .variables
            .iter()
            .filter(|(name, _)| name == variables::CREATE_TOPICS);
        let mut topics: Vec<Topic> = listed
            .flat_map(|(_, given)| commands::listed_topics(&given.text))
            .collect();
        topics.extend(commands::created_topics(&self.command, assumed));
        topics
    }
}

/// Returns the source and the target of a volume such as `./data:/var/lib/kafka/data:rw`. An anonymous one has no source.
pub(super) fn volume(text: &str) -> (String, String) {
    let (source, target) = text
        .split_once(":/")
        .map_or(("", text), |(source, _)| (source, &text[source.len() + 1..]));
    (
        source.to_owned(),
        target.split(':').next().unwrap_or_default().to_owned(),
    )
}
