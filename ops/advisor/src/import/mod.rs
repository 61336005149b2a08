//! Makes a scenario from the files of a real cluster: settings of its nodes, tables of its topics and of its quorum, and planned
//! reassignments.
//!
//! `read` recognises a file. `compose`, `kubernetes`, `inspect` and `environment` turn it into containers, which become nodes
//! like those of `server.properties`. `images` says which variables reach Kafka, and `owners` whose value of a setting counts.
//! `inventory` collects the results of all files.

pub mod beside_notes;
mod clients;
mod command_words;
mod commands;
mod compose;
mod configs;
mod container;
mod deployment;
mod environment;
mod features;
mod fit;
mod gate;
mod images;
mod inspect;
mod inventory;
mod kubernetes;
mod limits;
mod migration;
mod nodes;
mod owners;
mod plan;
mod racks;
mod read;
mod release;
mod resource;
mod shell_words;
mod state;
mod strimzi;
mod topics;
mod variables;
mod yaml;

#[cfg(test)]
mod tests;

use std::collections::{BTreeMap, BTreeSet};

use models::rules::{ControlPlane, NEWEST, plane};
use models::terms::migration::Mode;
use sim_core::words::truncated_list;
use sim_formats::preset::{for_control, of_release};
use sim_formats::scenario::config_value::ConfigValue;
use sim_formats::scenario::event::Event;
use sim_formats::scenario::schema::{Control, Scenario};
use sim_text::encoding::plain;
use sim_text::input::diagnostic::Diagnostic;
use sim_text::input::given::Document;
use sim_tools::coverage::Gap;
use sim_tools::ids::{NodeId, PartitionIndex, TopicPartition};
use sim_tools::tools::view::TopicView;
use sim_tools::tools::{Dialect, pasted};

pub use features::DescribedFeatures;
pub(crate) use features::named_levels;
pub use fit::Fit;
pub use inventory::ReadRelativeFile;
use inventory::{Inventory, Readers};
use limits::NAMES_MAX;
use nodes::Node;
pub(crate) use nodes::{MIGRATION_SETTING, voters};
use owners::Owners;
pub use read::Form;
pub use state::add_unclean_default;
pub(crate) use state::{down, replicas};
pub use topics::assumption_of_renumbering;

/// The files of a cluster.
#[derive(Default)]
pub struct Files {
    found: Inventory,
    /// Given by the user.
    preset: Option<String>,
    /// Given by the user.
    switches: BTreeMap<String, ConfigValue>,
    topics: Vec<TopicView>,
    /// Whether `topics` has rows of a pasted table.
    has_table: bool,
    dialect: Option<Dialect>,
    moves: Vec<(TopicPartition, Vec<NodeId>)>,
    voters: BTreeSet<u32>,
    features: Option<DescribedFeatures>,
}

/// A scenario, and the parts of it that the files do not determine.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ImportResult {
    pub scenario: Scenario,
    /// The release with its source, if a file names it.
    pub release: Option<String>,
    /// Assumptions, one sentence each.
    pub assumed: Vec<String>,
    /// Harmless settings. Those that can change an answer are in `not_modelled` of the scenario.
    pub without_effect: Vec<String>,
    /// Those of the assumptions that are about a value which Kafka does not use, and which would change an audit.
    pub ignored: Vec<String>,
}

impl Files {
    /// Sets the release. Without it, the files determine the release, as far as they can.
    pub fn set_preset(&mut self, preset: &str) {
        self.preset = Some(preset.to_owned());
    }

    /// Sets a switch of the cluster. The rules decide which brokers a table shows to be down.
    pub fn set_switch(&mut self, switch: &str, value: &str) {
        self.switches.insert(switch.to_owned(), ConfigValue::of_text(value));
    }

    /// Gives the services of the next files the most replicas that the commands of notes ask for.
    pub fn scale_as_in(&mut self, notes: &str) {
        self.found.scales = beside_notes::scales(notes);
    }

    /// Adds a file of a recognised form. `neighbours` returns the text of a file that this one names.
    /// `env_files` does the same for environment files, from which results quote only Kafka's settings.
    ///
    /// # Errors
    /// Names the line and the column of the first error.
    pub fn add(
        &mut self,
        form: Form,
        name: &str,
        text: &str,
        neighbours: ReadRelativeFile<'_>,
        env_files: ReadRelativeFile<'_>,
    ) -> Result<(), Box<Diagnostic>> {
        let document = Document::new(name, &read::without_fences(&plain(text)));
        if form == Form::Plan {
            self.moves.extend(plan::parse(&document)?);
        }
        self.found.add(form, &document, Readers { neighbours, env_files })
    }

    /// Adds the output of `kafka-topics --describe`. Returns the lines that are not part of it.
    pub fn add_topics(&mut self, text: &str) -> Vec<pasted::UnreadLine> {
        let read = pasted::parse(text);
        self.has_table |= !read.topics.is_empty();
        self.dialect = self.dialect.or(read.dialect);
        self.topics.extend(read.topics.into_iter().map(|topic| topic.view));
        read.unread
    }

    /// Adds topics in their current state.
    pub fn add_views(&mut self, topics: &[TopicView]) {
        self.topics.extend_from_slice(topics);
    }

    /// Adds the output of `kafka-metadata-quorum describe`.
    pub fn add_quorum(&mut self, text: &str) {
        self.voters.extend(nodes::voters(text));
    }

    /// Adds the output of `kafka-features describe`. Returns false if the text has none.
    ///
    /// # Errors
    /// If that output is damaged.
    pub fn add_features(&mut self, name: &str, text: &str) -> Result<bool, Box<Diagnostic>> {
        let has_features = DescribedFeatures::is_in(text);
        if has_features {
            self.features = Some(DescribedFeatures::parse(name, text)?);
        }
        Ok(has_features)
    }

    pub(crate) fn has_strimzi(&self) -> bool {
        self.found.strimzi.count() > 0
    }

    /// Returns the scenario.
    ///
    /// # Errors
    /// If no file names a broker.
    pub fn scenario(&self, name: &str) -> Result<ImportResult, String> {
        let mut assumed = self.found.assumed.clone();
        assumed.extend(self.found.strimzi.missing_racks());
        let named = self.named_brokers();
        let nodes = self.nodes(&named, &mut assumed);
        let own = nodes
            .iter()
            .filter(|(_, node)| node.is_broker())
            .filter_map(|(id, _)| *id);
        let mut brokers: BTreeSet<u32> = own.chain(named).collect();
        if brokers.is_empty() {
            brokers = self.assumed_brokers(&mut assumed);
        }
        if brokers.is_empty() {
            return Err(match self.found.zookeeper_files.first() {
                Some(file) => format!("{file} describes ZooKeeper, and the files name no broker"),
                None => "the files name no broker".to_owned(),
            });
        }
        brokers.extend(other_combined_nodes(&nodes, &mut assumed));
        let control = self.control(&nodes, &brokers, &mut assumed);
        let mut scenario = Scenario::new(name, control, brokers.iter().copied());
        let release = self.add_preset(&nodes, &mut scenario, &mut assumed);
        scenario.switches.clone_from(&self.switches);
        self.found.strimzi.add_metadata_version(&mut scenario, &mut assumed);
        racks::add(&nodes, &self.found.zones, &mut scenario);
        scenario.migration = migration::of(&nodes, &scenario, &mut assumed);
        let others = [self.found.others.clone(), self.found.strimzi.servers()].concat();
        deployment::add(&nodes, &others, &mut scenario);
        let own: Vec<&Node> = nodes.iter().map(|(_, node)| node).collect();
        let mut gate = self.found.gate.clone();
        let mut owners = Owners::new(&nodes, self.has_elr(&scenario));
        for name in nodes::modelled_names(&own, &scenario, &mut gate) {
            owners.add(name, &mut scenario);
        }
        owners.add_dropped(&scenario);
        topics::add(&self.topics, &self.found, &self.moves, &mut scenario, &mut assumed);
        owners.add_automatic_creation(&mut scenario);
        assumed.extend(owners.assumed);
        state::add(&self.topics, &mut scenario, &mut assumed);
        self.add_script(&mut scenario);
        for client in &self.found.clients {
            client.add(&mut scenario, &mut assumed, &mut gate);
        }
        let without_effect = gate.close(&mut scenario);
        if let Some(features) = &self.features
            && !matches!(scenario.control, Control::ZooKeeper { .. })
        {
            features.apply(&mut scenario);
        }
        Ok(ImportResult {
            scenario,
            release,
            assumed,
            without_effect,
            ignored: owners.ignored,
        })
    }

    /// Returns true if the cluster has eligible leader replicas at the feature levels that the files show.
    fn has_elr(&self, scenario: &Scenario) -> bool {
        let mut scenario = scenario.clone();
        if let Some(features) = &self.features {
            features.apply(&mut scenario);
        }
        scenario.rules_in_force().is_ok_and(|rules| rules.has_elr())
    }

    /// Returns the oldest release that the files name for a broker.
    pub(crate) fn oldest_release(&self) -> Option<(u32, u32)> {
        let nodes = self.nodes(&self.named_brokers(), &mut Vec::new());
        let brokers = nodes.iter().filter(|(_, node)| node.is_broker());
        brokers.filter_map(|(_, node)| Some(node.release()?.line)).min()
    }

    /// Returns the brokers in tables and plans.
    fn named_brokers(&self) -> BTreeSet<u32> {
        let partitions = self.topics.iter().flat_map(|topic| &topic.partitions);
        let hosts = partitions.flat_map(|partition| partition.replicas.iter().map(|id| id.0));
        let targets = self.moves.iter().flat_map(|(_, to)| to.iter().map(|id| id.0));
        hosts.chain(targets).collect()
    }

    /// Returns all nodes with their ids. Dynamic settings replace those of the files.
    pub(crate) fn nodes(&self, named: &BTreeSet<u32>, assumed: &mut Vec<String>) -> Vec<(Option<u32>, Node)> {
        let mut nodes = self.found.nodes.clone();
        nodes.extend(self.found.strimzi.nodes());
        let ids = nodes::ids(&nodes, named, assumed);
        let mut nodes: Vec<(Option<u32>, Node)> = ids.into_iter().zip(nodes).collect();
        for described in &self.found.described {
            let id = described.configured_id();
            let mut is_known = false;
            for (_, node) in nodes.iter_mut().filter(|(own, _)| id.is_none() || *own == id) {
                node.replace(described);
                is_known = true;
            }
            if !is_known {
                let mut node = described.clone();
                node.replace(described);
                nodes.push((id, node));
            }
        }
        nodes
    }

    fn images(&self) -> impl Iterator<Item = &str> {
        let rows = self.found.nodes.iter().filter_map(|node| node.row.as_ref());
        rows.filter_map(|row| row.image.as_deref())
    }

    /// Returns the parts of the containers that can make an audit wrong: unknown images, voters that nobody can reach, and
    /// folders of ZooKeeper without a volume.
    pub fn doubts(&self) -> Vec<Gap> {
        let unreachable = deployment::unreachable_voters(&self.found.nodes);
        let folders = self.found.others.iter().filter_map(|other| other.doubt.clone());
        self.images()
            .filter_map(images::gap)
            .chain(unreachable)
            .chain(folders)
            .collect()
    }

    /// Returns a sentence for each file that an input names, and that was not read.
    pub fn unread(&self) -> &[String] {
        &self.found.unread
    }

    /// Returns as many brokers as the topics have replicas, for files without a node.
    fn assumed_brokers(&self, assumed: &mut Vec<String>) -> BTreeSet<u32> {
        let replicas = self
            .found
            .topics
            .iter()
            .map(|topic| topic.replication.unwrap_or(1))
            .max();
        let count = match (replicas, self.found.clients.is_empty()) {
            (Some(replicas), _) => replicas.max(3),
            (None, false) => 3,
            (None, true) => return BTreeSet::new(),
        };
        assumed.push(format!("{count} brokers, because no file names one"));
        (1..=count.min(nodes::REPLICAS_MAX)).collect()
    }

    fn control(&self, nodes: &[(Option<u32>, Node)], brokers: &BTreeSet<u32>, assumed: &mut Vec<String>) -> Control {
        let zookeeper = |ensemble| Control::ZooKeeper {
            ensemble,
            protocol: None,
            session: None,
        };
        // The controllers of a migration use ZooKeeper until its end, even if no broker does.
        let uses_zookeeper =
            |node: &Node| node.mode() != Some(Mode::Kraft) && !(node.is_controller() && node.is_broker());
        let clients = nodes.iter().filter(|(_, node)| uses_zookeeper(node));
        if let Some(servers) = clients.filter_map(|(_, node)| node.get("zookeeper.connect")).next() {
            return zookeeper(servers.split(',').count() as u32);
        }
        let preset = self
            .preset
            .as_deref()
            .map(|name| of_release(name, None).ok().flatten().unwrap_or(name));
        let is_zookeeper = match preset.and_then(plane) {
            _ if !self.found.zookeeper_files.is_empty() => true,
            Some(plane) => plane == "zk",
            None if self.features.is_some() || !self.voters.is_empty() => false,
            None => plane(pasted::guess_release(self.dialect, None)) == Some("zk"),
        };
        if is_zookeeper && nodes.is_empty() {
            assumed.push("3 ZooKeeper servers".to_owned());
            return zookeeper(3);
        }
        let own = nodes
            .iter()
            .filter(|(_, node)| node.is_controller())
            .filter_map(|(id, _)| *id);
        let named = nodes.iter().flat_map(|(_, node)| node.voters().map(|(id, _)| id));
        let controllers: BTreeSet<u32> = own.chain(named).chain(self.voters.iter().copied()).collect();
        if controllers.is_empty() {
            let behind = brokers.last().map_or(0, |id| id.saturating_add(100));
            let first = if behind < i32::MAX as u32 - 100 {
                behind
            } else {
                (0..).find(|id| !brokers.contains(id)).unwrap_or(0)
            };
            let servers = nodes
                .iter()
                .find_map(|(_, node)| node.get("controller.quorum.bootstrap.servers"));
            let Some(servers) = servers else {
                assumed.push(format!("one controller, {first}, which never fails"));
                return Control::kraft([first]);
            };
            let ids: Vec<u32> = (first..).take(servers.split(',').count()).collect();
            assumed.push(format!(
                "ids of the controllers {servers}: {}",
                truncated_list(&ids, NAMES_MAX)
            ));
            return Control::kraft(ids);
        }
        if controllers.is_disjoint(brokers) {
            return Control::kraft(controllers);
        }
        Control::KraftCombined {
            nodes: controllers.into_iter().map(NodeId).collect(),
        }
    }

    /// Sets the preset, and those of brokers with another release. Returns the preset with its source, if a file names the
    /// release.
    fn add_preset(
        &self,
        nodes: &[(Option<u32>, Node)],
        scenario: &mut Scenario,
        assumed: &mut Vec<String>,
    ) -> Option<String> {
        if let Some(preset) = &self.preset {
            for_control(preset, &scenario.control).clone_into(&mut scenario.preset);
            return None;
        }
        let plane = match scenario.control {
            Control::ZooKeeper { .. } => ControlPlane::ZooKeeper,
            Control::Kraft { .. } | Control::KraftCombined { .. } => ControlPlane::Kraft,
        };
        let brokers = nodes.iter().filter(|(_, node)| node.is_broker());
        let releases: Vec<_> = brokers
            .filter_map(|(id, node)| {
                node.release()
                    .map(|release| (*id, release::preset(plane, release.line), release))
            })
            .collect();
        // The release of most brokers, and the older one of two.
        let count = |preset: &str| releases.iter().filter(|(_, other, _)| *other == preset).count();
        let main = releases
            .iter()
            .max_by_key(|(_, preset, release)| (count(preset), std::cmp::Reverse(release.line)));
        if let Some((_, preset, release)) = main {
            let others = releases.iter().filter(|(_, other, _)| other != preset);
            let others = others.filter_map(|(id, other, _)| Some((NodeId((*id)?), (*other).to_owned())));
            scenario.broker_presets = others.collect();
            (*preset).clone_into(&mut scenario.preset);
            let (major, minor) = release.line;
            let named = format!("Kafka {major}.{minor}, from {}", release.source);
            let is_own = preset.ends_with(&format!("-{major}.{minor}"));
            return Some(if is_own {
                named
            } else {
                format!("{named}; it is modelled as {preset}")
            });
        }
        if let (Some(features), ControlPlane::Kraft) = (&self.features, plane) {
            scenario.preset = features.release.preset();
            return Some(format!("Kafka {}, from its features", features.release));
        }
        let preset = match plane {
            ControlPlane::Kraft if self.images().any(images::ends_with_4_0) => "kraft-4.0",
            ControlPlane::Kraft if !self.has_table => NEWEST,
            // Only the table has suggested ZooKeeper, so that is no evidence beside it.
            ControlPlane::ZooKeeper if nodes.is_empty() && self.found.zookeeper_files.is_empty() => {
                pasted::guess_release(self.dialect, None)
            }
            ControlPlane::Kraft | ControlPlane::ZooKeeper => pasted::guess_release(self.dialect, Some(plane)),
        };
        assumed.push(format!("release {preset}"));
        preset.clone_into(&mut scenario.preset);
        None
    }

    /// Adds the planned reassignments.
    fn add_script(&self, scenario: &mut Scenario) {
        let mut moves: BTreeMap<&str, BTreeMap<PartitionIndex, Vec<NodeId>>> = BTreeMap::new();
        for (partition, to) in &self.moves {
            let number = partition.partition;
            moves.entry(&partition.topic).or_default().insert(number, to.clone());
        }
        for (topic, to) in moves {
            let is_known = self.topics.iter().any(|known| known.name == topic);
            if is_known {
                scenario.script.push(Event::Reassign {
                    topic: topic.to_owned(),
                    to,
                    additional: false,
                    throttle: None,
                    at: None,
                });
            }
        }
        if !scenario.script.is_empty() {
            scenario.script.push(Event::Settle { label: None, at: None });
        }
    }
}

/// Returns the voters that no file describes, if a file describes a node that is broker and controller: they are like it.
fn other_combined_nodes(nodes: &[(Option<u32>, Node)], assumed: &mut Vec<String>) -> Vec<u32> {
    let is_combined = |node: &Node| node.is_broker() && node.is_controller();
    let Some((_, combined)) = nodes.iter().find(|(_, node)| is_combined(node)) else {
        return Vec::new();
    };
    let is_described = |id: &u32| nodes.iter().any(|(own, _)| *own == Some(*id));
    let others: Vec<u32> = combined
        .voters()
        .map(|(id, _)| id)
        .filter(|id| !is_described(id))
        .collect();
    if !others.is_empty() {
        let ids = truncated_list(&others, NAMES_MAX);
        assumed.push(format!("brokers and controllers like {}: {ids}", combined.name));
    }
    others
}
