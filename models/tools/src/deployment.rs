//! Where the processes of a cluster run: their containers, names, ports and files.

use std::fmt;
use std::str::FromStr;

use serde::{Deserialize, Serialize};

use crate::ids::NodeId;

/// A process of the cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Process {
    /// A broker, a controller, or a combined node.
    Node(NodeId),
    /// The n-th ZooKeeper server, written `zk2`. Number 0 is any server: the leader, or the first one that is down.
    ZooKeeper(u32),
}

impl fmt::Display for Process {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Node(id) => id.fmt(f),
            Self::ZooKeeper(n) => write!(f, "zk{n}"),
        }
    }
}

impl FromStr for Process {
    type Err = ();

    fn from_str(text: &str) -> Result<Self, ()> {
        match text.strip_prefix("zk") {
            Some(n) => n.parse().map(Self::ZooKeeper).map_err(|_| ()),
            None => text.parse().map(Self::Node).map_err(|_| ()),
        }
    }
}

impl Process {
    /// Returns its name in a cluster without a deployment, and in stored commands.
    pub fn default_name(self) -> String {
        match self {
            Self::Node(id) => format!("kafka{id}"),
            Self::ZooKeeper(0) => "zookeeper".to_owned(),
            Self::ZooKeeper(number) => format!("zookeeper{number}"),
        }
    }
}

/// A row of a deployment: a container, a pod, or a process that starts from a properties file.
///
/// Commands find their nodes by these rows. No state of the cluster depends on them.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct Instance {
    /// `None` for another program, such as a schema registry.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub process: Option<Process>,
    /// The name of the container or the pod, then its host names and aliases. A process outside a container has none.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub names: Vec<String>,
    /// Its service in a compose file.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub service: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub image: Option<String>,
    /// Each published port of the host, with its port in the container.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub ports: Vec<(u16, u16)>,
    /// The `listeners` for clients and brokers, such as `PLAINTEXT://:9092`. Default: the advertised ports, or any port.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub listeners: Vec<String>,
    /// `advertised.listeners`
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub advertised: Vec<String>,
    /// The `host:port` of a controller.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub controller: Option<String>,
    /// The path of its properties file.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub file: Option<String>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub log_dirs: Vec<String>,
    #[serde(skip_serializing_if = "Storage::is_container")]
    pub storage: Storage,
    /// Whether the container runs one command and exits, for example to create topics.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub exits: bool,
}

/// The place of the data of a container.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Storage {
    /// The container itself or an anonymous volume. A new container starts without the data.
    #[default]
    Container,
    /// The volume with this name, which `docker compose down -v` removes. A claim of Kubernetes has an empty name.
    Volume(String),
    /// This folder of the host.
    Folder(String),
}

impl Storage {
    fn is_container(&self) -> bool {
        *self == Self::Container
    }
}

impl Instance {
    /// Returns the id of its broker or controller.
    pub fn node(&self) -> Option<NodeId> {
        match self.process? {
            Process::Node(id) => Some(id),
            Process::ZooKeeper(_) => None,
        }
    }

    /// Returns the name that `docker ps` shows.
    pub fn name(&self) -> String {
        let own = self.names.first().or(self.service.as_ref()).cloned();
        own.or(self.process.map(Process::default_name)).unwrap_or_default()
    }

    pub fn is_container(&self) -> bool {
        !self.names.is_empty() || self.service.is_some()
    }

    /// Returns true if this is one of its names, or its service.
    pub fn is_called(&self, name: &str) -> bool {
        self.names.iter().chain(&self.service).any(|own| own == name)
    }

    /// Returns true if one of its addresses has this host, with or without a domain.
    pub(crate) fn has_host(&self, host: &str) -> bool {
        let mut addresses = self.advertised.iter().chain(&self.listeners).chain(&self.controller);
        addresses.any(|address| Address::of(address).short_host() == host)
    }

    pub(crate) fn controller_port(&self) -> Option<u16> {
        Address::of(self.controller.as_ref()?).port
    }

    /// Returns the ports on which it serves clients and brokers. A row without listeners has none.
    pub fn listening(&self) -> Vec<u16> {
        let listeners = if self.listeners.is_empty() {
            &self.advertised
        } else {
            &self.listeners
        };
        listeners.iter().filter_map(|one| Address::of(one).port).collect()
    }

    /// Returns the ports of the host at which a client reaches it: those that lead to a listener, or that it advertises.
    pub(crate) fn host_ports(&self) -> Vec<u16> {
        let listening = self.listening();
        if !self.is_container() {
            return listening;
        }
        let controller = self.controller_port();
        let serves = |port: &u16| listening.contains(port) || listening.is_empty() && Some(*port) != controller;
        let is_advertised = |port: &u16| self.advertised.iter().any(|one| Address::of(one).port == Some(*port));
        let served = self
            .ports
            .iter()
            .filter(|(outer, inner)| serves(inner) || is_advertised(outer));
        served.map(|(outer, _)| *outer).collect()
    }

    /// Returns all its texts.
    pub fn texts(&self) -> impl Iterator<Item = &String> {
        let lists = [&self.names, &self.listeners, &self.advertised, &self.log_dirs];
        let single = [&self.service, &self.image, &self.controller, &self.file];
        lists.into_iter().flatten().chain(single.into_iter().flatten())
    }
}

/// The parts of a listener or an address, such as `INSIDE://kafka1:9092`. A missing part is empty.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Address<'a> {
    pub listener: &'a str,
    pub host: &'a str,
    pub port: Option<u16>,
}

impl<'a> Address<'a> {
    pub fn of(text: &'a str) -> Self {
        let (listener, address) = text.trim().split_once("://").unwrap_or(("", text.trim()));
        let (host, port) = address.rsplit_once(':').unwrap_or((address, ""));
        Self {
            listener,
            host,
            port: port.parse().ok(),
        }
    }

    /// Returns true if the host is the machine or the container of the client.
    pub(crate) fn is_local(&self) -> bool {
        ["localhost", "0.0.0.0", "[::1]", ""].contains(&self.host) || self.host.starts_with("127.")
    }

    /// Returns the host without its domain.
    pub fn short_host(&self) -> &'a str {
        self.host.split('.').next().unwrap_or(self.host)
    }
}
