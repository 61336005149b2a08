//! The addresses, folders and configuration files of the nodes of a cluster.

use std::collections::BTreeMap;
use std::net::{Ipv4Addr, SocketAddr, TcpListener};
use std::ops::Range;
use std::path::{Path, PathBuf};

use models::terms::migration::Mode as NodeMode;
use sim_formats::recording::{Head, Mode};
use sim_tools::ids::NodeId;
use tempfile::TempDir;

use super::faults::{Disks, FIRST_DIRECTORY, directory_names};
use super::host::Host;
use super::store::{self, Store};
use super::text::list;
use crate::Error;
use crate::kafka::write_sources;

/// These ports are below the range from which systems choose the ports of outgoing connections.
const PORTS: Range<u16> = 21_000..32_768;
/// The settings that recordings have without listing them, and small buffers.
const COMMON: [(&str, &str); 8] = [
    ("num.network.threads", "2"),
    ("num.io.threads", "2"),
    ("num.recovery.threads.per.data.dir", "1"),
    ("offsets.topic.num.partitions", "3"),
    ("log.cleaner.dedupe.buffer.size", "2097152"),
    ("transaction.state.log.num.partitions", "3"),
    ("transaction.state.log.min.isr", "1"),
    ("group.initial.rebalance.delay.ms", "0"),
];
/// A head may give the log directories plain names, which lie in the folder of each broker.
const LOG_DIRS: &str = "log.dirs";
/// This flag of `kafka-storage format` asks for a dynamic quorum (KIP-853). The layout knows its value.
const INITIAL_CONTROLLERS: &str = "--initial-controllers";
/// Parts of the names of settings that would lead a node to an address or a folder outside of the cluster.
const RESERVED: [&str; 12] = [
    "listener",
    "log.dir",
    "zookeeper.connect",
    "quorum.voters",
    "bootstrap.servers",
    "node.id",
    "broker.id",
    "process.roles",
    "metric.reporters",
    "manager.class.",
    "manager.impl.prefix",
    "rsm.config.",
];

/// A listener of a server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Listener {
    Broker(NodeId),
    Controller(NodeId),
    /// The ports of a ZooKeeper server: 0 for clients, 1 and 2 for the other servers.
    ZooKeeper(u32, u8),
}

/// A cluster on this machine. Dropping it deletes its folder.
pub(super) struct Layout {
    pub head: Head,
    /// Further settings of all nodes.
    pub tuning: Vec<(&'static str, &'static str)>,
    /// The modes that nodes have got in a migration to KRaft.
    pub modes: BTreeMap<NodeId, NodeMode>,
    pub racks: BTreeMap<NodeId, String>,
    /// Further arguments of `kafka-storage format`, which choose feature levels or a dynamic quorum.
    pub features: Vec<String>,
    // Its file systems are unmounted before the folder is deleted.
    pub disks: Disks,
    root: PathBuf,
    /// A simulated cluster is in the folder of its JVM.
    temporary: Option<TempDir>,
    /// Each listener has two ports. This process holds the first for its relay, and the server has the next.
    /// A simulated network needs no socket for that.
    pub ports: BTreeMap<Listener, (u16, Option<TcpListener>)>,
}

impl Layout {
    pub(crate) fn new(head: Head, directories: u8, host: &Host) -> Result<Self, Error> {
        if let Some(key) = reserved_setting(&head) {
            return Err(Error::new(format!("the cluster sets {key} itself")));
        }
        Error::refuse_if(super::guard::of_settings(&head.settings))?;
        if Store::of(&head, Path::new("")).is_ok() && head.version.line() < store::SINCE {
            return Err(Error::new("tiered storage needs Kafka 3.6 or newer"));
        }
        let brokers = head.brokers.iter().map(|id| Listener::Broker(*id));
        let controllers = head.controllers.iter().map(|id| Listener::Controller(*id));
        let servers = (1..=head.zookeepers).flat_map(|id| [0, 1, 2].map(|port| Listener::ZooKeeper(id, port)));
        let bind = |port| TcpListener::bind((Ipv4Addr::LOCALHOST, port)).ok();
        let pairs = PORTS.step_by(2);
        let mut free = pairs.filter_map(|port| match host {
            Host::Real(_) => Some((port, Some(bind(port).filter(|_| bind(port + 1).is_some())?))),
            Host::Simulated(_) => Some((port, None)),
        });
        let listeners = brokers.chain(controllers).chain(servers);
        let ports: Option<_> = listeners.map(|listener| Some((listener, free.next()?))).collect();
        let (root, temporary) = match host {
            Host::Real(_) => {
                let folder = TempDir::with_prefix("sim-kafka-").map_err(Error::at(&std::env::temp_dir()))?;
                (folder.path().to_owned(), Some(folder))
            }
            Host::Simulated(simulation) => (simulation.root(), None),
        };
        let names = head.setting(LOG_DIRS).and_then(directory_names).unwrap_or_else(|| {
            let further = (2..=directories).map(|number| format!("{FIRST_DIRECTORY}{number}"));
            [FIRST_DIRECTORY.to_owned()].into_iter().chain(further).collect()
        });
        Ok(Self {
            ports: ports.ok_or_else(|| Error::new(format!("127.0.0.1 has too few free ports in {PORTS:?}")))?,
            disks: Disks::new(&root, &head.brokers, &names),
            root,
            temporary,
            racks: BTreeMap::new(),
            features: Vec::new(),
            head,
            tuning: Vec::new(),
            modes: BTreeMap::new(),
        })
    }

    pub(crate) fn root(&self) -> &Path {
        &self.root
    }

    pub(crate) fn store(&self) -> Result<Store, Error> {
        Store::of(&self.head, self.root())
    }

    /// Returns the address that clients and other nodes use.
    pub(crate) fn relayed(&self, listener: Listener) -> SocketAddr {
        match self.ports[&listener] {
            (port, Some(_)) => (Ipv4Addr::LOCALHOST, port).into(),
            (_, None) => self.direct(listener),
        }
    }

    /// Returns the address of the server itself.
    pub(crate) fn direct(&self, listener: Listener) -> SocketAddr {
        (Ipv4Addr::LOCALHOST, self.ports[&listener].0 + 1).into()
    }

    /// Returns the address that a transcript has for a listener.
    pub(crate) fn shown(&self, listener: Listener) -> String {
        match listener {
            Listener::Broker(id) => self.head.address_of(id).trim_start_matches('/').to_owned(),
            Listener::Controller(id) => format!("localhost:{}", 30_092 + id.0),
            Listener::ZooKeeper(id, _) => format!("localhost:{}", 2_180 + id),
        }
    }

    /// Replaces the addresses and the folder of this cluster by those of a transcript.
    pub(crate) fn plain(&self, text: &str) -> String {
        let without_root = text.replace(&format!("{}/", self.root().display()), "");
        let replaced = self.ports.keys().fold(without_root, |text, listener| {
            text.replace(&self.relayed(*listener).to_string(), &self.shown(*listener))
        });
        replaced.replace("127.0.0.1", "localhost")
    }

    /// Returns the log directories of a node: `n1/data`, `n1/data2`. The first has the metadata log.
    pub(crate) fn data(&self, node: NodeId) -> Vec<PathBuf> {
        self.disks.directories(node)
    }

    /// Writes the configuration of a node, and returns its path in the folder of the cluster.
    pub(crate) fn configure(&self, node: NodeId) -> Result<String, Error> {
        let copies = self.head.brokers.len().min(3);
        let folders: Vec<String> = self.data(node).iter().map(|path| path.display().to_string()).collect();
        let mut settings = vec![
            (LOG_DIRS, folders.join(",").replace('\\', "/")),
            ("offsets.topic.replication.factor", copies.to_string()),
            ("transaction.state.log.replication.factor", copies.to_string()),
        ];
        let fixed = COMMON.iter().chain(&self.tuning);
        settings.extend(fixed.map(|(key, value)| (*key, (*value).to_owned())));
        settings.extend(self.roles(node));
        settings.extend(self.racks.get(&node).map(|rack| ("broker.rack", rack.clone())));
        settings.extend(self.store().iter().flat_map(|store| store.settings(copies)));
        let given = self.head.settings.iter().filter(|(key, _)| key != LOG_DIRS);
        settings.extend(given.map(|(key, value)| (key.as_str(), value.clone())));
        let lines = settings.iter().map(|(key, value)| format!("{key}={value}\n"));
        self.write(format!("node-{node}/server.properties"), &lines.collect::<String>())
    }

    /// Writes the configuration of a ZooKeeper server, and returns its path in the folder of the cluster.
    pub(crate) fn configure_zookeeper(&self, id: u32) -> Result<String, Error> {
        let port = |id, number| self.direct(Listener::ZooKeeper(id, number)).port();
        let peers = (1..=self.head.zookeepers).filter(|_| self.head.zookeepers > 1);
        let peers = peers.map(|id| format!("server.{id}=127.0.0.1:{}:{}\n", port(id, 1), port(id, 2)));
        // The metrics of ZooKeeper are static, so simulated servers would share them.
        let metrics = "metricsProvider.className=org.apache.zookeeper.metrics.impl.NullMetricsProvider\n";
        let peers = peers.chain(self.temporary.is_none().then(|| metrics.to_owned()));
        let text = format!(
            "tickTime=2000\ninitLimit=10\nsyncLimit=5\ndataDir=./zk{id}\nclientPort={}\n\
             clientPortAddress=127.0.0.1\nadmin.enableServer=false\nmaxClientCnxns=0\n{}",
            port(id, 0),
            peers.collect::<String>()
        );
        self.write(format!("zk{id}/myid"), &id.to_string())?;
        self.write(format!("./zk{id}/zoo.cfg"), &text)
    }

    /// Returns the addresses of all ZooKeeper servers.
    pub(crate) fn zookeepers(&self) -> String {
        let servers = (1..=self.head.zookeepers).map(|id| self.direct(Listener::ZooKeeper(id, 0)));
        list(servers)
    }

    /// Writes a file in the folder of the cluster, and returns its name.
    pub(crate) fn write(&self, name: String, text: &str) -> Result<String, Error> {
        write_sources(self.root(), &[(&name, text)])?;
        Ok(name)
    }

    /// Returns the further arguments of `kafka-storage format` for a node.
    pub(crate) fn format_flags(&self, node: NodeId) -> Vec<String> {
        let mut flags = self.features.clone();
        flags.retain(|flag| flag != INITIAL_CONTROLLERS);
        if self.has_dynamic_quorum() && self.head.controllers.contains(&node) {
            // The id of a directory is a UUID in Base64, which has 22 characters.
            let voter = |id: &NodeId| format!("{id}@{}:voter{:0>16}A", self.relayed(Listener::Controller(*id)), id.0);
            flags.push(format!(
                "{INITIAL_CONTROLLERS}={}",
                list(self.head.controllers.iter().map(voter))
            ));
        }
        flags
    }

    fn has_dynamic_quorum(&self) -> bool {
        self.features.iter().any(|flag| flag == INITIAL_CONTROLLERS)
    }

    /// Returns the setting with which a node finds the controllers.
    fn quorum(&self) -> (&'static str, String) {
        let controllers = self.head.controllers.iter();
        let address = |id: &NodeId| self.relayed(Listener::Controller(*id));
        if self.has_dynamic_quorum() {
            return ("controller.quorum.bootstrap.servers", list(controllers.map(address)));
        }
        let voters = controllers.map(|id| format!("{id}@{}", address(id)));
        ("controller.quorum.voters", list(voters))
    }

    /// Whether a node has `process.roles`, and so needs a formatted disk.
    pub(crate) fn has_kraft_role(&self, node: NodeId) -> bool {
        self.mode(node) == NodeMode::Kraft || self.head.controllers.contains(&node)
    }

    fn mode(&self, node: NodeId) -> NodeMode {
        self.modes.get(&node).copied().unwrap_or(match self.head.mode {
            Mode::Zk if self.head.controllers.contains(&node) => NodeMode::Hybrid,
            Mode::Zk => NodeMode::ZooKeeper,
            Mode::Kraft | Mode::Combined => NodeMode::Kraft,
        })
    }

    fn roles(&self, node: NodeId) -> Vec<(&'static str, String)> {
        let all = [
            ("broker", "PLAINTEXT", Listener::Broker(node)),
            ("controller", "CONTROLLER", Listener::Controller(node)),
        ];
        let roles = || all.iter().filter(|(.., listener)| self.ports.contains_key(listener));
        let bound = roles().map(|(_, name, listener)| format!("{name}://{}", self.direct(*listener)));
        // Controllers advertise their listeners since KIP-853.
        let advertising = roles().filter(|(role, ..)| *role == "broker" || self.head.version.line() >= (3, 9));
        let advertised = advertising.map(|(_, name, listener)| format!("{name}://{}", self.relayed(*listener)));
        let mut settings = if self.has_kraft_role(node) {
            vec![
                ("node.id", node.to_string()),
                ("process.roles", list(roles().map(|(role, ..)| role))),
            ]
        } else {
            vec![("broker.id", node.to_string())]
        };
        let mode = self.mode(node);
        if mode != NodeMode::Kraft {
            settings.push(("zookeeper.connect", self.zookeepers()));
        }
        if mode != NodeMode::ZooKeeper {
            let protocols = "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT";
            settings.push(("controller.listener.names", "CONTROLLER".to_owned()));
            settings.push(self.quorum());
            settings.push(("listener.security.protocol.map", protocols.to_owned()));
        }
        if mode == NodeMode::Hybrid {
            settings.push(("zookeeper.metadata.migration.enable", "true".to_owned()));
            settings.push(("inter.broker.listener.name", "PLAINTEXT".to_owned()));
        }
        settings.push(("listeners", list(bound)));
        settings.push(("advertised.listeners", list(advertised)));
        settings.retain(|(_, value)| !value.is_empty());
        settings
    }
}

/// Returns a setting of a head that only the cluster itself may set.
pub(crate) fn reserved_setting(head: &Head) -> Option<&str> {
    let is_reserved = |key: &str| {
        RESERVED.iter().any(|reserved| key.contains(reserved)) && !key.ends_with(".ms") && !key.ends_with("second")
    };
    let names_directories = |(key, value): &&(String, String)| key == LOG_DIRS && directory_names(value).is_some();
    let mut settings = head.settings.iter().filter(|setting| !names_directories(setting));
    let found = settings.find(|(key, value)| is_reserved(key) || format!("{key}{value}").contains(['\n', '\r']));
    found.map(|(key, _)| key.as_str())
}
