//! The settings of nodes, and the ids of nodes that get theirs at the start.

use std::collections::{BTreeMap, BTreeSet};

use models::terms::migration::Mode;
use sim_core::words::truncated_list;
use sim_formats::preset::INTER_BROKER_PROTOCOL;
use sim_formats::scenario::config_value::ConfigValue;
use sim_formats::scenario::schema::{Control, Scenario};
use sim_formats::scenario::settings::{self, Unit, node_setting};
use sim_text::input::diagnostic::Diagnostic;
use sim_text::input::given::Given;
use sim_tools::coverage::{Class, Owner, has_class};
use sim_tools::deployment::Instance;

use super::gate::Gate;
use super::limits::NAMES_MAX;
use super::release::{self, Release};
use super::yaml::Yaml;

/// The first id that Kafka gives to a broker without one: `reserved.broker.max.id` is 1000.
const FIRST_GENERATED: u32 = 1001;

/// The setting with which a node takes part in the migration to KRaft.
pub(crate) const MIGRATION_SETTING: &str = "zookeeper.metadata.migration.enable";

/// How a node without an id in its settings gets one.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Numbering {
    /// Kafka generates the id, or the node cannot start.
    #[default]
    Kafka,
    /// A start script takes it from the number in the host name.
    Host(u32),
    /// Strimzi gives it to a new node.
    Operator(u32),
}

/// A value in the files that Kafka does not use.
#[derive(Clone, Debug)]
pub(crate) struct IgnoredSetting {
    pub name: String,
    pub value: String,
    /// Says why, and where the setting belongs.
    pub sentence: String,
}

impl IgnoredSetting {
    pub(super) fn new(name: &str, value: &str, sentence: String) -> Self {
        Self {
            name: name.to_owned(),
            value: value.trim().to_owned(),
            sentence,
        }
    }
}

/// A node of the cluster.
#[derive(Clone, Debug, Default)]
pub(crate) struct Node {
    /// Name of the file, service or container.
    pub name: String,
    /// Names under which other nodes reach it.
    pub hosts: Vec<String>,
    /// Settings by property name.
    settings: BTreeMap<String, String>,
    /// The names of the settings that an image or an operator has added.
    defaulted: BTreeSet<String>,
    /// The names of the settings that `kafka-configs` has printed for the running node.
    reported: BTreeSet<String>,
    /// The settings in its files that an image or an operator does not pass to Kafka.
    pub ignored: Vec<IgnoredSetting>,
    /// The id in the settings, with its position.
    given_id: Option<Given>,
    pub numbering: Numbering,
    pub release: Option<Release>,
    /// Its row of the deployment, without the parts that its settings determine. `None` if the files do not show where it runs.
    pub row: Option<Instance>,
    /// The source and the target of each volume of its container.
    pub volumes: Vec<(String, String)>,
    pub shares_host_network: bool,
}

impl Node {
    /// Returns a node with these settings. The last value of a setting counts.
    ///
    /// # Errors
    /// A value that Kafka refuses, of a setting that the scenario needs.
    pub(super) fn new(
        name: &str,
        given: Vec<(String, Given)>,
        assumed: &mut Vec<String>,
    ) -> Result<Node, Box<Diagnostic>> {
        let mut node = Node {
            name: name.to_owned(),
            ..Node::default()
        };
        let last: BTreeMap<String, Given> = given.into_iter().collect();
        for (property, given) in last {
            // The name of the setting alone shows that the cluster has ZooKeeper.
            if is_placeholder(given.text.trim()) && property != "zookeeper.connect" {
                if is_needed(&property) {
                    assumed.push(format!(
                        "{name}: no {property}, because `{}` has no value here",
                        given.text.trim()
                    ));
                }
                continue;
            }
            let value = parse_value(&property, &given)?;
            if value.is_empty() {
                continue;
            }
            if matches!(property.as_str(), "node.id" | "broker.id") {
                if node.given_id.as_ref().is_some_and(|other| other.text != value) {
                    return Err(given.refuse("`node.id` and `broker.id` differ"));
                }
                node.given_id = Some(given.with(value.clone()));
            }
            node.settings.insert(property, value);
        }
        Ok(node)
    }

    /// Returns a node with the same settings.
    pub(super) fn replica(&self, name: String, numbering: Numbering) -> Node {
        Node {
            hosts: vec![name.clone()],
            row: self.row.clone().map(|mut row| {
                row.names.insert(0, name.clone());
                row
            }),
            name,
            numbering,
            ..self.clone()
        }
    }

    pub(super) fn get(&self, name: &str) -> Option<&str> {
        self.settings.get(name).map(String::as_str)
    }

    /// Adds a setting that the node does not have.
    pub(super) fn add_default(&mut self, name: &str, value: &str) {
        let has_other_id = name == "node.id" && self.given_id.is_some();
        if !self.settings.contains_key(name) && !has_other_id {
            self.settings.insert(name.to_owned(), value.to_owned());
            self.defaulted.insert(name.to_owned());
        }
    }

    /// Returns a setting that the user has written.
    pub(super) fn written(&self, name: &str) -> Option<&str> {
        self.get(name).filter(|_| !self.defaulted.contains(name))
    }

    pub(super) fn has_reported(&self, name: &str) -> bool {
        self.reported.contains(name)
    }

    /// Replaces settings, as dynamic ones do.
    pub(super) fn replace(&mut self, other: &Node) {
        self.settings.extend(other.settings.clone());
        self.reported.extend(other.settings.keys().cloned());
    }

    /// Returns the id in the settings. Kafka generates the id -1.
    pub(super) fn configured_id(&self) -> Option<u32> {
        self.get("node.id").or(self.get("broker.id"))?.parse().ok()
    }

    fn has_role(&self, role: &str) -> Option<bool> {
        let roles = self.get("process.roles")?;
        Some(roles.split(',').any(|own| own.trim() == role))
    }

    /// Returns true for a broker. Without roles, the cluster has ZooKeeper, and each node is a broker.
    pub(crate) fn is_broker(&self) -> bool {
        self.has_role("broker").unwrap_or(true)
    }

    pub(crate) fn is_controller(&self) -> bool {
        self.has_role("controller").unwrap_or(false)
    }

    /// Returns its control plane, if its settings show one.
    pub(crate) fn mode(&self) -> Option<Mode> {
        let is_migrating = self
            .get(MIGRATION_SETTING)
            .is_some_and(|value| value.eq_ignore_ascii_case("true"));
        match (self.has_role("controller"), is_migrating) {
            // A broker with `process.roles` is in KRaft mode even if its file still has the setting.
            (Some(false), _) | (Some(true), false) => Some(Mode::Kraft),
            (Some(true) | None, true) => Some(Mode::Hybrid),
            (None, false) => self.get("zookeeper.connect").map(|_| Mode::ZooKeeper),
        }
    }

    pub(crate) fn into_settings(self) -> BTreeMap<String, String> {
        self.settings
    }

    /// Returns the ids and hosts in `controller.quorum.voters`, such as `1@node-1:9093`.
    pub(crate) fn voters(&self) -> impl Iterator<Item = (u32, &str)> {
        let voters = self.get("controller.quorum.voters").unwrap_or_default();
        voters.split(',').filter_map(|voter| {
            let (id, host) = voter.split_once('@')?;
            Some((
                id.trim().parse().ok()?,
                host.rsplit_once(':').map_or(host, |(host, _)| host),
            ))
        })
    }

    /// Returns the release that the files name for this node.
    pub(super) fn release(&self) -> Option<Release> {
        let spoken = || {
            let version = self.get(INTER_BROKER_PROTOCOL)?;
            Some(Release {
                line: release::of_version(version)?,
                source: format!("{INTER_BROKER_PROTOCOL}={version}"),
            })
        };
        self.release.clone().or_else(spoken)
    }

    /// Refuses a node with the id of another one.
    pub(super) fn check_id(&self, others: &[Node]) -> Result<(), Box<Diagnostic>> {
        let (Some(id), Some(given)) = (self.configured_id(), &self.given_id) else {
            return Ok(());
        };
        match others.iter().find(|other| other.configured_id() == Some(id)) {
            None => Ok(()),
            Some(other) => {
                let problem = given.refuse(format!("{} has the id {id}, and so has {}", self.name, other.name));
                Err(Box::new(problem.help(
                    "give each node of the cluster its own id, and leave out other clusters",
                )))
            }
        }
    }
}

/// Returns true for a value that a start script or a template replaces.
fn is_placeholder(value: &str) -> bool {
    let is_variable =
        |rest: &str| rest.starts_with(|letter: char| letter.is_ascii_alphabetic() || "{(_".contains(letter));
    value.contains("{{") || value.split('$').skip(1).any(is_variable)
}

/// Returns true if the scenario depends on a setting. The ids of nodes have messages of their own.
pub(super) fn is_needed(property: &str) -> bool {
    let is_structure = has_class(Owner::Broker, property, Class::Structure);
    !matches!(property, "node.id" | "broker.id") && (is_structure || modelled(property).is_some())
}

/// Returns a setting of nodes if it is modelled.
fn modelled(property: &str) -> Option<&'static settings::Setting> {
    node_setting(property).filter(|_| has_class(Owner::Broker, property, Class::Modelled))
}

/// Returns a value as Kafka reads it.
fn parse_value(property: &str, given: &Given) -> Result<String, Box<Diagnostic>> {
    let value = given.text.trim();
    if value.is_empty() {
        return Ok(String::new());
    }
    let refuse = |expected: &str| {
        let problem = given.refuse(format!("`{property}` is `{value}`: expected {expected}"));
        let help = match value {
            _ if value.contains(" #") => "a comment needs a line of its own in this file",
            _ if value.starts_with(['"', '\'']) => "quotes are a part of the value in this file: remove them",
            _ => return problem,
        };
        Box::new(problem.help(help))
    };
    match property {
        "node.id" | "broker.id" if value.parse::<i32>().is_ok_and(|id| id >= -1) => {}
        "node.id" | "broker.id" => return Err(refuse("a whole number, at least 0")),
        "process.roles" => {
            if value
                .split(',')
                .any(|role| !matches!(role.trim(), "broker" | "controller"))
            {
                return Err(refuse("`broker`, `controller` or both"));
            }
        }
        "controller.quorum.voters" => {
            let is_voter = |voter: &str| {
                voter
                    .split_once('@')
                    .is_some_and(|(id, _)| id.trim().parse::<u32>().is_ok())
            };
            if !value.split(',').all(is_voter) {
                return Err(refuse("a list such as `1@node-1:9093,2@node-2:9093`"));
            }
        }
        _ => {
            let Some(setting) = modelled(property) else {
                return Ok(value.to_owned());
            };
            // Kafka: ConfigDef.parseType ignores the case of a boolean.
            let value = match setting.unit {
                Unit::Flag => value.to_lowercase(),
                _ => value.to_owned(),
            };
            let value = release::known_format(setting, &value).map_or(value, str::to_owned);
            return match setting.refusal(&ConfigValue::of_text(&value)) {
                Some(expected) => Err(refuse(&expected)),
                None => Ok(value),
            };
        }
    }
    Ok(value.to_owned())
}

/// Returns the id of each node. A node that only has settings for all brokers gets none. `brokers` are the ids in tables.
pub(super) fn ids(nodes: &[Node], brokers: &BTreeSet<u32>, assumed: &mut Vec<String>) -> Vec<Option<u32>> {
    let voters: BTreeMap<&str, u32> = nodes
        .iter()
        .flat_map(Node::voters)
        .map(|(id, host)| (host, id))
        .collect();
    let of_host = |node: &Node| {
        let short = |host: &str| host.split('.').next().unwrap_or_default().to_owned();
        let found = voters.iter().find(|(voter, _)| node.hosts.contains(&short(voter)));
        found.map(|(_, id)| *id)
    };
    let mut ids: Vec<Option<u32>> = nodes
        .iter()
        .map(|node| node.configured_id().or_else(|| of_host(node)))
        .collect();
    let mut used: BTreeSet<u32> = ids.iter().flatten().copied().collect();
    let [mut by_host, mut by_operator, mut by_kafka, mut missing] = [const { Vec::new() }; 4];
    for (node, id) in nodes.iter().zip(&mut ids).filter(|(_, id)| id.is_none()) {
        let is_kraft = node.get("process.roles").is_some();
        let (first, list) = match node.numbering {
            Numbering::Host(number) => (number, &mut by_host),
            Numbering::Operator(number) => (number, &mut by_operator),
            Numbering::Kafka if !brokers.is_empty() && node.is_broker() => continue,
            Numbering::Kafka if is_kraft => (1, &mut missing),
            Numbering::Kafka => (FIRST_GENERATED, &mut by_kafka),
        };
        let chosen = (first..).find(|id| !used.contains(id)).unwrap_or(first);
        used.insert(chosen);
        *id = Some(chosen);
        list.push(format!("{chosen} ({})", node.name));
    }
    for (list, reason) in [
        (
            by_host,
            "ids from the numbers of the hosts, in place of the start script",
        ),
        (by_operator, "ids that Strimzi gives to new nodes"),
        (
            by_kafka,
            "ids that Kafka chooses at the start; `broker.id` gives another one",
        ),
        (missing, "ids, because `node.id` is missing"),
    ] {
        if !list.is_empty() {
            assumed.push(format!("{reason}: {}", truncated_list(&list, NAMES_MAX)));
        }
    }
    ids
}

/// Returns the names of the nodes' settings that a scenario can have. The gate gets the others.
pub(super) fn modelled_names<'n>(nodes: &[&'n Node], scenario: &Scenario, gate: &mut Gate) -> BTreeSet<&'n str> {
    let is_migrating = scenario.migration.is_some();
    if matches!(scenario.control, Control::ZooKeeper { .. }) && !is_migrating {
        let controllers = nodes.iter().filter(|node| node.is_controller());
        controllers.for_each(|node| gate.drop_part(&node.name, "a controller beside ZooKeeper"));
    }
    let release = settings::Release::of_preset(&scenario.preset);
    let mut names = BTreeSet::new();
    for (name, value) in nodes.iter().flat_map(|node| &node.settings) {
        if has_class(Owner::Broker, name, Class::Structure) || is_migrating && name == MIGRATION_SETTING {
            continue;
        }
        let Some(setting) = modelled(name) else {
            gate.drop_setting(Owner::Broker, name, value);
            continue;
        };
        if name == "log.dirs" && !value.contains(',') || setting.default_in(release).is_none() {
            gate.drop_harmless(name);
            continue;
        }
        names.insert(name.as_str());
    }
    for node in nodes {
        // `Owners::add_dropped` reports the settings that the scenario needs.
        let dropped = node.ignored.iter().map(|setting| setting.name.as_str());
        dropped
            .filter(|name| !is_needed(name) && node.get(name).is_none())
            .for_each(|name| gate.drop_harmless(name));
    }
    names
}

/// Returns the controllers in the output of `kafka-metadata-quorum describe`.
pub(crate) fn voters(text: &str) -> Vec<u32> {
    let digits = |text: &str| {
        text.split(|letter: char| !letter.is_ascii_digit())
            .find_map(|word| word.parse().ok())
    };
    for line in text.lines() {
        let Some((_, voters)) = line.split_once("CurrentVoters:") else {
            continue;
        };
        // Since 3.9: `[{"id": 1, "directoryId": ...}, ...]`.
        return if voters.contains("\"id\":") {
            voters.split("\"id\":").skip(1).filter_map(digits).collect()
        } else {
            voters
                .trim()
                .trim_matches(['[', ']'])
                .split(',')
                .filter_map(digits)
                .collect()
        };
    }
    // `describe --replication`: a row for each node.
    let is_voter = |line: &&str| line.contains("Leader") || line.contains("Follower");
    text.lines()
        .filter(is_voter)
        .filter_map(|line| line.split_whitespace().next()?.parse().ok())
        .collect()
}

/// Maximum nodes of all files, and replicas of one service.
pub(super) const REPLICAS_MAX: u32 = 200;

/// Returns the number of replicas of a service, if a cluster can have so many nodes.
pub(super) fn node_count(yaml: &Yaml, count: u32) -> Result<u32, Box<Diagnostic>> {
    match count {
        0..=REPLICAS_MAX => Ok(count),
        _ => Err(yaml.refuse(format!(
            "{count} replicas are more than the {REPLICAS_MAX} that can be read"
        ))),
    }
}
