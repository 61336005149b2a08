//! Clusters of Strimzi: `Kafka` and `KafkaNodePool`, which can be in several files.

use std::collections::{BTreeMap, BTreeSet};

use models::levels::{Feature, Levels, metadata_version};
use sim_formats::scenario::schema::{Control, Scenario};
use sim_text::input::diagnostic::Diagnostic;
use sim_text::input::given::Given;
use sim_tools::deployment::{Instance, Storage};

use super::deployment::Other;
use super::features::named_levels;
use super::nodes::{IgnoredSetting, Node, Numbering, REPLICAS_MAX};
use super::racks::required_labels;
use super::release::{Release, of_version};
use super::resource::{name, number, replicas};
use super::yaml::Yaml;

/// Marks a node pool with the name of its cluster.
const CLUSTER: &str = "strimzi.io/cluster";

/// Selects the ids of new nodes in a pool, such as `[0-2, 10]`.
const NEXT_IDS: &str = "strimzi.io/next-node-ids";

/// The beginnings of the settings that the operator drops from `spec.kafka.config`, as far as the model has them.
/// Strimzi: `KafkaClusterSpec.FORBIDDEN_PREFIXES`.
const FORBIDDEN: &str = "listeners advertised. broker. log.dir zookeeper.connect node.id process.roles controller. \
    metadata.log.dir zookeeper.metadata.migration.enable";

/// Strimzi: `KafkaClusterSpec.FORBIDDEN_PREFIX_EXCEPTIONS`.
const ALLOWED: &str = "zookeeper.connection.timeout.ms controller.quorum.election.backoff.max.ms \
    controller.quorum.election.timeout.ms controller.quorum.fetch.timeout.ms";

/// The exceptions that Strimzi 0.48 has added. It runs Kafka 4.0 and later, and the earlier operators run at most 4.0.
const ALLOWED_LATER: &str = "broker.session.timeout.ms broker.heartbeat.interval.ms controller.socket.timeout.ms";

/// The resources of all files.
#[derive(Default)]
pub(super) struct Strimzi {
    cluster: Option<Cluster>,
    pub pools: Vec<Pool>,
}

/// A `Kafka` resource.
struct Cluster {
    name: String,
    /// The settings of all nodes.
    node: Node,
    /// Number of brokers, if there are no node pools.
    replicas: u32,
    zookeeper: Option<u32>,
    zookeeper_storage: Storage,
    /// The label of a machine that becomes the `broker.rack` of its nodes.
    rack_label: Option<String>,
    metadata_version: Option<String>,
    log_dirs: Vec<String>,
}

/// A `KafkaNodePool` resource.
pub(super) struct Pool {
    name: String,
    cluster: String,
    replicas: u32,
    roles: Vec<String>,
    ids: Vec<u32>,
    storage: Storage,
    log_dirs: Vec<String>,
    /// The labels that all its machines have.
    labels: BTreeMap<String, String>,
}

impl Pool {
    pub(super) fn of(resource: &Yaml) -> Result<Pool, Box<Diagnostic>> {
        let replicas = resource
            .text(&["spec", "replicas"])
            .map(|given| number(&given))
            .transpose()?;
        let roles = resource.list_at(&["spec", "roles"]);
        let roles: Vec<Given> = roles.iter().filter_map(|role| role.given()).collect();
        if let Some(role) = roles
            .iter()
            .find(|role| !matches!(role.text.as_str(), "broker" | "controller"))
        {
            return Err(role.refuse(format!("`{}` is no role: expected `broker` or `controller`", role.text)));
        }
        // `kubectl get -o yaml` shows the ids of running nodes.
        let status = resource.list_at(&["status", "nodeIds"]);
        let running = status
            .iter()
            .filter_map(|id| id.given()?.text.parse().ok())
            .collect::<Vec<u32>>();
        let wanted = resource.text(&["metadata", "annotations", NEXT_IDS]);
        Ok(Pool {
            name: name(resource),
            storage: storage(resource.at(&["spec", "storage"])),
            log_dirs: jbod_folders(resource.at(&["spec", "storage"])),
            labels: resource
                .at(&["spec", "template", "pod"])
                .map(required_labels)
                .unwrap_or_default(),
            cluster: resource.string(&["metadata", "labels", CLUSTER]).unwrap_or_default(),
            replicas: super::nodes::node_count(resource, replicas.unwrap_or(0))?,
            roles: roles.into_iter().map(|role| role.text).collect(),
            ids: if running.is_empty() {
                wanted.map(|ids| ranges(&ids.text)).unwrap_or_default()
            } else {
                running
            },
        })
    }
}

/// Returns the place of the data. A pod that is replaced loses each volume of the type `ephemeral`.
fn storage(storage: Option<&Yaml>) -> Storage {
    let is_ephemeral = |volume: &Yaml| volume.has("type", "ephemeral");
    let volumes = storage.map_or(&[][..], |storage| storage.list_at(&["volumes"]));
    if storage.is_some_and(is_ephemeral) || volumes.iter().any(|volume| is_ephemeral(volume)) {
        Storage::Container
    } else {
        Storage::Volume(String::new())
    }
}

/// Returns the folder of each volume of a JBOD storage.
fn jbod_folders(storage: Option<&Yaml>) -> Vec<String> {
    let volumes = storage.map_or(&[][..], |storage| storage.list_at(&["volumes"]));
    let ids = volumes.iter().filter_map(|volume| volume.string(&["id"]));
    ids.map(|id| format!("/var/lib/kafka/data-{id}")).collect()
}

/// Gives a node several log directories.
fn add_jbod(node: &mut Node, folders: &[String]) {
    if let (Some(row), [_, _, ..]) = (&mut node.row, folders) {
        row.log_dirs.clear();
        node.add_default("log.dirs", &folders.join(","));
    }
}

/// Returns a node with the settings of `spec.kafka.config` that the operator passes to this release of Kafka.
fn configured_node(
    cluster: &str,
    mut config: Vec<(String, Given)>,
    release: Option<(u32, u32)>,
    assumed: &mut Vec<String>,
) -> Result<Node, Box<Diagnostic>> {
    let is_in = |list: &str, name: &str| list.split_whitespace().any(|known| known == name);
    let mut ignored = Vec::new();
    config.retain(|(name, given)| {
        let is_later = is_in(ALLOWED_LATER, name);
        if is_later && release == Some((4, 0)) {
            assumed.push(format!("Strimzi 0.48 or later, because earlier operators drop {name}"));
        }
        let is_allowed = is_in(ALLOWED, name) || is_later && release.is_none_or(|line| line >= (4, 0));
        if is_allowed || !FORBIDDEN.split_whitespace().any(|start| name.starts_with(start)) {
            return true;
        }
        let until = if is_later {
            " before 0.48, which needs Kafka 4.0"
        } else {
            ""
        };
        let sentence = format!(
            "{name}={} has no effect, because Strimzi drops this setting{until}",
            given.text
        );
        ignored.push(IgnoredSetting::new(name, &given.text, sentence));
        false
    });
    let mut node = Node::new(cluster, config, assumed)?;
    node.ignored = ignored;
    Ok(node)
}

/// Returns the numbers of a list such as `[0-2, 10]`. Strimzi counts down in `[2-0]`.
fn ranges(text: &str) -> Vec<u32> {
    let mut ids = Vec::new();
    for item in text.trim_matches(['[', ']', ' ']).split(',') {
        let (from, to) = item.split_once('-').unwrap_or((item, item));
        let (Ok(from), Ok(to)) = (from.trim().parse::<u32>(), to.trim().parse::<u32>()) else {
            continue;
        };
        if from <= to {
            ids.extend((from..=to).take(REPLICAS_MAX as usize));
        } else {
            ids.extend((to..=from).rev().take(REPLICAS_MAX as usize));
        }
    }
    ids
}

impl Strimzi {
    /// Returns the number of resources.
    pub(super) fn count(&self) -> usize {
        self.pools.len() + usize::from(self.cluster.is_some())
    }

    /// Adds a `Kafka` resource.
    pub(super) fn add_cluster(&mut self, resource: &Yaml, assumed: &mut Vec<String>) -> Result<(), Box<Diagnostic>> {
        let cluster = name(resource);
        if let Some(other) = &self.cluster {
            let problem = resource.refuse(format!("a second cluster, {cluster}: {} is the first one", other.name));
            return Err(Box::new(problem.help("leave one cluster in the files")));
        }
        let below = |key: &'static str| ["spec", "kafka", key];
        let config = resource.texts(&below("config"));
        let version = resource
            .text(&below("version"))
            .or(resource.text(&below("metadataVersion")));
        let line = version.as_ref().and_then(|version| of_version(&version.text));
        let mut node = configured_node(&cluster, config, line, assumed)?;
        node.release = version.and_then(|version| {
            Some(Release {
                line: line?,
                source: format!("version {} of {cluster}", version.text),
            })
        });
        let listeners = resource.list_at(&below("listeners")).iter();
        let listener = |one: &std::rc::Rc<Yaml>| {
            let name = one.string(&["name"])?.to_uppercase();
            Some(format!("{name}://:{}", one.string(&["port"])?))
        };
        node.row = Some(Instance {
            names: ["bootstrap", "brokers"]
                .map(|end| format!("{cluster}-kafka-{end}"))
                .into(),
            listeners: listeners.filter_map(listener).collect(),
            storage: storage(resource.at(&below("storage"))),
            ..Instance::default()
        });
        let rack_label = resource.string(&["spec", "kafka", "rack", "topologyKey"]);
        self.cluster = Some(Cluster {
            name: cluster,
            node,
            rack_label,
            metadata_version: resource.string(&below("metadataVersion")),
            log_dirs: jbod_folders(resource.at(&below("storage"))),
            zookeeper_storage: storage(resource.at(&["spec", "zookeeper", "storage"])),
            replicas: replicas(resource, &below("replicas"))?.unwrap_or(0),
            zookeeper: replicas(resource, &["spec", "zookeeper", "replicas"])?,
        });
        Ok(())
    }

    /// Gives a scenario the feature levels of `metadataVersion`, with which Strimzi formats the disks (`kafka_run.sh`).
    pub(super) fn add_metadata_version(&self, scenario: &mut Scenario, assumed: &mut Vec<String>) {
        let Some(version) = self
            .cluster
            .as_ref()
            .and_then(|cluster| cluster.metadata_version.as_ref())
        else {
            return;
        };
        if matches!(scenario.control, Control::ZooKeeper { .. }) {
            return;
        }
        match metadata_version::parse(version).filter(|level| *level >= metadata_version::MINIMUM) {
            Some(level) if level < scenario.levels().get(Feature::Metadata) => {
                scenario.features = named_levels(&Levels::of_metadata_version(level));
            }
            Some(_) => {}
            None => assumed.push(format!(
                "the newest metadata version, because sim does not know {version}"
            )),
        }
    }

    fn rack_label(&self) -> Option<&String> {
        self.cluster.as_ref()?.rack_label.as_ref()
    }

    /// Says that the files do not show all racks, if the cluster has racks.
    pub(super) fn missing_racks(&self) -> Option<String> {
        let label = self.rack_label()?;
        let unbound = self.pools.iter().filter(|pool| !pool.labels.contains_key(label));
        let unbound: Vec<&str> = unbound.map(|pool| pool.name.as_str()).collect();
        let whose = match unbound.len() {
            count if count == self.pools.len() => String::new(),
            0 => return None,
            _ => format!(" in {}", unbound.join(", ")),
        };
        Some(format!("no racks{whose}: the label {label} of each machine has them"))
    }

    /// Returns the pods of the cluster's ZooKeeper.
    pub(super) fn servers(&self) -> Vec<Other> {
        let Some(cluster) = &self.cluster else {
            return Vec::new();
        };
        let pod = |at| Other {
            doubt: None,
            row: Instance {
                names: vec![format!("{}-zookeeper-{at}", cluster.name)],
                storage: cluster.zookeeper_storage.clone(),
                ..Instance::default()
            },
            is_zookeeper: true,
        };
        (0..cluster.zookeeper.unwrap_or(0)).map(pod).collect()
    }

    /// Returns the nodes of the cluster.
    pub(super) fn nodes(&self) -> Vec<Node> {
        let template = self
            .cluster
            .as_ref()
            .map(|cluster| cluster.node.clone())
            .unwrap_or_default();
        let named = |name: String, pod: String, id: u32| {
            let mut node = template.replica(name, Numbering::Operator(id));
            if let Some(row) = &mut node.row {
                row.names[0] = pod;
                row.log_dirs = vec![format!("/var/lib/kafka/data/kafka-log{id}")];
            }
            node
        };
        let is_own = |pool: &&Pool| {
            let cluster = self.cluster.as_ref().map(|cluster| cluster.name.as_str());
            pool.cluster.is_empty() || cluster.is_none_or(|cluster| cluster == pool.cluster)
        };
        let mut pools: Vec<&Pool> = self.pools.iter().filter(is_own).collect();
        // Strimzi: NodeIdAssignor numbers the pools in the order of the Kubernetes API, which is that of their names.
        pools.sort_by(|a, b| a.name.cmp(&b.name));
        let mut used: BTreeSet<u32> = BTreeSet::new();
        let mut nodes = Vec::new();
        for pool in pools {
            let mut wanted = pool.ids.iter().copied();
            for _ in 0..pool.replicas {
                let free = wanted
                    .find(|id| !used.contains(id))
                    .or_else(|| (0..).find(|id| !used.contains(id)));
                let id = free.expect("there are more ids than nodes");
                used.insert(id);
                let mut node = named(
                    format!("{}-{id}", pool.name),
                    format!("{}-{}-{id}", template.name, pool.name),
                    id,
                );
                if let Some(row) = &mut node.row {
                    row.storage = pool.storage.clone();
                }
                add_jbod(&mut node, &pool.log_dirs);
                node.add_default("process.roles", &pool.roles.join(","));
                if let Some(rack) = self.rack_label().and_then(|label| pool.labels.get(label)) {
                    node.add_default("broker.rack", rack);
                }
                nodes.push(node);
            }
        }
        let Some(cluster) = self.cluster.as_ref().filter(|_| nodes.is_empty()) else {
            return nodes;
        };
        for id in 0..cluster.replicas {
            let pod = format!("{}-kafka-{id}", cluster.name);
            let mut node = named(pod.clone(), pod, id);
            add_jbod(&mut node, &cluster.log_dirs);
            if let Some(count) = cluster.zookeeper {
                let servers: Vec<String> = (0..count)
                    .map(|at| format!("{}-zookeeper-{at}:2181", cluster.name))
                    .collect();
                node.add_default("zookeeper.connect", &servers.join(","));
            }
            nodes.push(node);
        }
        nodes
    }
}
