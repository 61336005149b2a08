//! Finds the node that a container, a folder, a comment or an address means.

use std::collections::BTreeMap;
use std::fmt;
use std::ops::Deref;
use std::str::FromStr;

use crate::ids::NodeId;

/// The nodes of a cluster. The default accepts every id.
#[derive(Clone, Debug, Default)]
pub struct Nodes {
    /// Ids of the brokers in order.
    brokers: Vec<NodeId>,
    /// Ids of brokers and dedicated controllers.
    all: Vec<NodeId>,
    is_kraft: bool,
    /// The processes of brokers in pasted output.
    processes: BTreeMap<u32, NodeId>,
    /// The processes in each rack.
    racks: BTreeMap<String, Vec<Process>>,
}

/// A description of a cluster that names its nodes. The scenario, which a higher crate defines, is one.
pub trait HasNodes {
    /// Returns the brokers and the dedicated controllers.
    fn nodes(&self) -> Nodes;
}

// A generic argument gets no deref coercion, and callers pass `&&Scenario` or `&Rc<Scenario>`, too.
impl<P: Deref<Target: HasNodes>> HasNodes for P {
    fn nodes(&self) -> Nodes {
        (**self).nodes()
    }
}

impl Nodes {
    /// Returns the nodes of a scenario.
    pub fn of(scenario: &impl HasNodes) -> Self {
        scenario.nodes()
    }

    /// Returns these brokers and dedicated controllers. `None` is a cluster with ZooKeeper.
    pub fn new(brokers: &[NodeId], controllers: Option<&[NodeId]>) -> Self {
        let mut brokers = brokers.to_vec();
        brokers.sort_unstable();
        Self {
            all: [&brokers, controllers.unwrap_or_default()].concat(),
            brokers,
            is_kraft: controllers.is_some(),
            processes: BTreeMap::new(),
            racks: BTreeMap::new(),
        }
    }

    /// Adds the racks of processes, so that a command can name a rack.
    #[must_use]
    pub fn with_racks<'r>(mut self, racks: impl IntoIterator<Item = (Process, &'r String)>) -> Self {
        for (process, rack) in racks {
            self.racks.entry(rack.clone()).or_default().push(process);
        }
        self
    }

    /// Returns the processes of the rack with this name. A rack that is called as the id of a node needs the form `rack:1`.
    pub(super) fn rack(&self, word: &str) -> Option<&[Process]> {
        let is_id = word.parse().is_ok_and(|id| self.all.contains(&id));
        let plain = self.racks.get(word).filter(|_| !is_id);
        let found = plain.or_else(|| self.racks.get(word.strip_prefix("rack:")?));
        found.map(Vec::as_slice)
    }

    /// Returns the processes that a word means: a rack, a node, a ZooKeeper server, or several of them with commas.
    pub(super) fn group(&self, word: &str) -> Result<Vec<Process>, String> {
        let mut group = Vec::new();
        for name in word.split(',') {
            let named = match (self.rack(name), self.process(name)) {
                (Some(rack), _) => rack.to_vec(),
                (None, Ok(process)) => vec![process],
                (None, Err(_)) => vec![Process::Node(self.id(name)?)],
            };
            for process in named {
                if !group.contains(&process) {
                    group.push(process);
                }
            }
        }
        Ok(group)
    }

    /// Returns the brokers, then the dedicated controllers.
    pub fn all(&self) -> &[NodeId] {
        &self.all
    }

    /// Returns the brokers in order.
    pub fn brokers(&self) -> &[NodeId] {
        &self.brokers
    }

    /// Returns the node whose id is at the end of a name, such as `kafka2`.
    pub fn node(&self, name: &str) -> Option<NodeId> {
        named(name, &self.all)
    }

    /// Returns the broker whose id is at the end of a name.
    pub fn broker(&self, name: &str) -> Option<NodeId> {
        named(name, &self.brokers)
    }

    /// Returns the node with a name or a plain id.
    pub(super) fn id(&self, word: &str) -> Result<NodeId, String> {
        let plain = word.parse().ok().filter(|id| is_among(*id, &self.all));
        plain.or_else(|| self.node(word)).ok_or_else(|| self.unknown(word))
    }

    /// Returns the process of a container: a node, or a server of ZooKeeper.
    pub(super) fn process(&self, name: &str) -> Result<Process, String> {
        let lower = name.to_lowercase();
        match lower.contains("zookeeper") || lower.starts_with("zk") {
            true if !self.is_kraft => self.server(name),
            true | false => self.node(name).map(Process::Node).ok_or_else(|| self.unknown(name)),
        }
    }

    /// Returns the server of ZooKeeper with the number at the end of a name, or any server.
    pub(super) fn server(&self, name: &str) -> Result<Process, String> {
        if self.is_kraft {
            return Err(format!(
                "{name} needs a cluster with ZooKeeper, such as --preset zk-2.5"
            ));
        }
        let letters = name.trim_end_matches(|letter: char| letter.is_ascii_digit());
        Ok(Process::ZooKeeper(name[letters.len()..].parse().unwrap_or(0)))
    }

    fn unknown(&self, name: &str) -> String {
        let ids: Vec<String> = self.all.iter().map(ToString::to_string).collect();
        let racks: Vec<&str> = self.racks.keys().map(String::as_str).collect();
        match ids.is_empty() {
            true => format!("no node of the cluster is called {name}: write a name such as kafka1"),
            false if !racks.is_empty() => format!(
                "no node or rack of the cluster is called {name}: the nodes are {}, and the racks are {}",
                ids.join(", "),
                racks.join(", ")
            ),
            false => format!(
                "no node of the cluster is called {name}: the nodes are {}",
                ids.join(", ")
            ),
        }
    }

    /// Returns the node that a comment means: by a name, or by the only id in it.
    pub(super) fn commented(&self, comment: &str) -> Option<NodeId> {
        commented(comment, &self.all)
    }

    /// Returns the broker that a comment means, or the only one.
    pub(super) fn implied(&self, comment: &str) -> Option<NodeId> {
        let only = (self.brokers.len() == 1).then(|| self.brokers[0]);
        commented(comment, &self.brokers).or(only)
    }

    /// Returns the brokers behind a list of addresses. Returns none if any broker responds at one of them.
    pub(super) fn servers(&self, addresses: &str, local: Option<NodeId>) -> Vec<NodeId> {
        let one = |address: &str| addressed(address.trim(), &self.brokers, local);
        let servers: Option<Vec<NodeId>> = addresses.split(',').map(one).collect();
        servers.unwrap_or_default()
    }

    /// Returns the process id that `ps` shows for a node.
    pub fn process_id(node: NodeId) -> u32 {
        node.0.saturating_add(4_000)
    }

    /// Returns the node with a process id.
    pub(super) fn of_process(&self, process: u32) -> Option<NodeId> {
        let own = self.all.iter().find(|node| Self::process_id(**node) == process);
        self.processes.get(&process).or(own).copied()
    }

    /// Notes the process of a broker in a pasted line of `ps` or `jps`.
    pub fn learn(&mut self, line: &str) {
        let process = line.split_whitespace().take(2).find_map(|word| word.parse().ok());
        let file = line.split_whitespace().rfind(|word| word.contains(".properties"));
        self.processes
            .extend(process.zip(file.and_then(|file| self.node(file))));
    }
}

/// Returns true if an id is among these nodes. An empty list has every id.
fn is_among(id: NodeId, nodes: &[NodeId]) -> bool {
    nodes.is_empty() || nodes.contains(&id)
}

/// Words for processes of a cluster, as they stand in names of containers, hosts and folders.
const PROCESSES: [&str; 14] = [
    "kafka",
    "broker",
    "server",
    "node",
    "controller",
    "kraft",
    "data",
    "log",
    "logs",
    "instance",
    "브로커",
    "카프카",
    "서버",
    "노드",
];

/// Short names of containers.
const SHORT: [&str; 4] = ["k", "b", "n", "kfk"];

/// Returns the node whose id is at the end of a name, such as `kafka2`, `broker-2` or `server/kafka-server2/config`. A name
/// without a word for a process, such as `orders-2`, means no node.
fn named(text: &str, nodes: &[NodeId]) -> Option<NodeId> {
    let separates = |letter: char| !letter.is_alphanumeric() && !"-_.".contains(letter);
    text.split(separates).rev().find_map(|part| {
        let part = part.strip_suffix(".properties").unwrap_or(part);
        let words: Vec<&str> = part.split(['-', '_']).collect();
        let attached = words.iter().filter_map(|word| id_behind_letters(word));
        let first = words
            .iter()
            .position(|word| is_process(word))
            .map_or(words.len(), |at| at + 1);
        let separate = words[first..].iter().filter_map(|word| word.parse().ok());
        attached.chain(separate).map(NodeId).find(|id| is_among(*id, nodes))
    })
}

fn is_process(word: &str) -> bool {
    let word = word.to_lowercase();
    SHORT.contains(&word.as_str()) || PROCESSES.iter().any(|known| word.ends_with(known))
}

/// Returns 2 for `server2`. Returns `None` for a version such as `kafka3.8.0`.
fn id_behind_letters(word: &str) -> Option<u32> {
    let letters = word.trim_end_matches(|letter: char| letter.is_ascii_digit());
    (letters.len() < word.len() && is_process(letters)).then(|| word[letters.len()..].parse().ok())?
}

/// Returns the node that a comment means: by a name, or by the only id in it.
fn commented(comment: &str, nodes: &[NodeId]) -> Option<NodeId> {
    let numbers = comment.split(|letter: char| !letter.is_ascii_digit());
    let ids: Vec<NodeId> = numbers
        .filter_map(|number| number.parse().ok().map(NodeId))
        .filter(|id| is_among(*id, nodes))
        .collect();
    named(comment, nodes).or(match ids[..] {
        [only] => Some(only),
        _ => None,
    })
}

/// Returns the broker behind an address. `local` is the broker of the container in which the command runs.
///
/// On one machine, ports 9092 and 29092 belong to the first broker, and the next ports to the next brokers. Returns `None`
/// for other addresses, which any broker answers.
fn addressed(address: &str, brokers: &[NodeId], local: Option<NodeId>) -> Option<NodeId> {
    let address = address.split_once("://").map_or(address, |(_, address)| address);
    let (host, port) = address.rsplit_once(':').unwrap_or((address, ""));
    if host != "localhost" && !host.starts_with("127.") {
        return named(host.split('.').next().unwrap_or(host), brokers);
    }
    let port: usize = port.parse().ok()?;
    let place = [29092, 9092].iter().find_map(|first| port.checked_sub(*first));
    local.or_else(|| brokers.get(place?).copied())
}

/// A process of the cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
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

#[cfg(test)]
mod tests {
    use super::*;

    const NODES: [NodeId; 3] = [NodeId(1), NodeId(2), NodeId(3)];

    #[test]
    fn names_end_with_the_id_of_their_node() {
        for (name, id) in [
            ("kafka2", Some(2)),
            ("broker-3", Some(3)),
            ("lab_kafka2_1", Some(2)),
            ("server/kafka-server2/config/server.properties", Some(2)),
            ("~/kafka_2.13-3.8.0/server/kafka-server3/data", Some(3)),
            ("config/server-1.properties", Some(1)),
            ("$(pgrep -f server-2.properties)", Some(2)),
            ("~/kafka_2.13-3.8.0/config/server.properties", None),
            ("kafka9", None),
            ("zookeeper", None),
            ("orders-2", None),
            ("my-group-1", None),
            ("브로커2", Some(2)),
        ] {
            assert_eq!(named(name, &NODES), id.map(NodeId), "{name}");
        }
    }

    #[test]
    fn a_comment_names_one_node() {
        assert_eq!(commented("2번 브로커 중지", &NODES), Some(NodeId(2)));
        assert_eq!(commented("server/kafka-server3", &NODES), Some(NodeId(3)));
        assert_eq!(commented("1 or 2", &NODES), None);
    }

    #[test]
    fn an_address_belongs_to_one_broker() {
        for (address, id) in [
            ("localhost:9092", Some(1)),
            ("localhost:9094", Some(3)),
            ("127.0.0.1:29093", Some(2)),
            ("PLAINTEXT://kafka3:29094", Some(3)),
            ("kafka-2.kafka-headless.svc:9092", Some(2)),
            ("localhost:39092", None),
            ("my-cluster:9092", None),
        ] {
            assert_eq!(addressed(address, &NODES, None), id.map(NodeId), "{address}");
        }
        assert_eq!(addressed("localhost:9092", &NODES, Some(NodeId(3))), Some(NodeId(3)));
    }
}
