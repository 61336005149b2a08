//! Finds the node that a container, a file, a folder or a comment means.
//!
//! In the default cluster, names such as `kafka2`, `broker-2` and `server-2.properties` mean broker 2, and `broker-2`
//! never means a dedicated controller. `config/server.properties`, the unit `kafka`, and the ports 9092 and 29092 mean
//! the first broker, and the next ports the next ones. Any running broker responds at an unknown address. Where a
//! command names no broker, a comment can: `kafka-server-stop.sh # broker 2`.
//!
//! In a cluster from a user's files, a node has the names of its service, container, host, pod and aliases, and
//! `PROJECT-SERVICE-1`. The names and addresses of the default cluster work there, too, unless the files give them to
//! something else: `kafka2` means node 2, `zookeeper` the first ZooKeeper server, and `localhost:9092` the first broker.
//! Other names and addresses are refused, and the error lists the valid ones.
//!
//! - On the host, `localhost:PORT` or an unknown host name reaches the broker that publishes the port.
//! - Inside a broker's container, `localhost` reaches only that broker.
//! - `NAME:PORT` reaches the listener of a container from anywhere.
//! - A client fails if its listener advertises a host that cannot exist: one below `.invalid`, or in a container a plain
//!   name that no container has. Other wrong advertised addresses do not make it fail.

use std::collections::BTreeMap;

use models::terms::disks::DirectoryIndex;

use super::guess::{self, Role};
use super::paths::{self, Match};
use crate::deployment::{Instance, Process, Storage};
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
    /// The rows of the scenario.
    deployment: Vec<Instance>,
    /// The only controller, if it never fails.
    permanent: Option<NodeId>,
    /// The paths in the setting `log.dirs`, which all brokers share.
    shared_log_dirs: Vec<String>,
}

/// The program in a container.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Contained {
    /// A broker, a controller, or a combined node.
    Node(NodeId),
    /// The ZooKeeper server with this number.
    ZooKeeper(u32),
    /// Another program, with the name of its container in `docker ps`.
    Other(String),
}

impl Nodes {
    /// Returns these brokers and dedicated controllers. `None` is a cluster with ZooKeeper.
    pub fn new(brokers: &[NodeId], controllers: Option<&[NodeId]>) -> Self {
        let mut brokers = brokers.to_vec();
        brokers.sort_unstable();
        Self {
            all: [&brokers, controllers.unwrap_or_default()].concat(),
            brokers,
            is_kraft: controllers.is_some(),
            ..Self::default()
        }
    }

    /// Adds the controller that a cluster with ZooKeeper migrates to, if there is one.
    #[must_use]
    pub fn with_migration_controller(mut self, controller: Option<NodeId>) -> Self {
        self.all.extend(controller);
        self
    }

    /// Adds the rows of a deployment, without those of processes that the cluster does not have.
    #[must_use]
    pub fn with_deployment(mut self, deployment: &[Instance]) -> Self {
        let exists = |row: &&Instance| match row.process {
            Some(Process::Node(id)) => self.all.contains(&id),
            Some(Process::ZooKeeper(_)) => !self.is_kraft,
            None => row.is_container(),
        };
        self.deployment = deployment.iter().filter(exists).cloned().collect();
        self
    }

    /// Names the controller that no command can stop, if there is one.
    #[must_use]
    pub fn with_permanent(self, permanent: Option<NodeId>) -> Self {
        Self { permanent, ..self }
    }

    /// Adds the paths in the setting `log.dirs`.
    #[must_use]
    pub fn with_log_dirs(mut self, paths: Vec<String>) -> Self {
        self.shared_log_dirs = paths;
        self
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

    /// Returns the nodes that commands can stop.
    pub fn stoppable(&self) -> impl Iterator<Item = NodeId> {
        self.all.iter().copied().filter(|id| Some(*id) != self.permanent)
    }

    /// Returns the rows of the scenario.
    pub(crate) fn deployment(&self) -> &[Instance] {
        &self.deployment
    }

    /// Returns true if the scenario names containers.
    pub fn has_containers(&self) -> bool {
        self.deployment.iter().any(Instance::is_container)
    }

    /// Returns the row of a process in the scenario. Any ZooKeeper server is the first one.
    pub fn row(&self, process: Process) -> Option<&Instance> {
        let process = match process {
            Process::ZooKeeper(0) => Process::ZooKeeper(1),
            other => other,
        };
        self.deployment.iter().find(|row| row.process == Some(process))
    }

    /// Returns all containers: those of the scenario, then a default one for each other node.
    pub fn containers(&self) -> Vec<Instance> {
        let declared = self.deployment.iter().filter(|row| row.is_container()).cloned();
        let others = self
            .stoppable()
            .map(Process::Node)
            .filter(|one| !self.has_container(*one));
        let default = |process: Process| Instance {
            process: Some(process),
            names: vec![process.default_name()],
            storage: Storage::Volume(format!("{}-data", process.default_name())),
            ..Instance::default()
        };
        declared.chain(others.map(default)).collect()
    }

    fn has_container(&self, process: Process) -> bool {
        self.row(process).is_some_and(Instance::is_container)
    }

    /// Returns the name by which commands and `docker ps` call a process.
    pub fn name(&self, process: Process) -> String {
        self.row(process).map_or_else(|| process.default_name(), Instance::name)
    }

    /// Returns the program in the container or the pod with this name.
    pub fn container(&self, name: &str) -> Option<Contained> {
        Some(match self.process(name) {
            Ok(Process::Node(id)) => Contained::Node(id),
            Ok(Process::ZooKeeper(number)) => Contained::ZooKeeper(number),
            Err(_) => Contained::Other(self.called(name)?.name()),
        })
    }

    /// Returns the row with this name. The name of a container counts before a service, and a service before a host name.
    pub fn called(&self, name: &str) -> Option<&Instance> {
        let rows = || self.deployment.iter();
        let own = rows().find(|row| row.names.first().is_some_and(|first| first == name));
        own.or_else(|| self.service(name).next())
            .or_else(|| rows().find(|row| row.is_called(name)))
            .or_else(|| self.generated(name))
    }

    /// Returns the containers of a service.
    pub fn service<'n>(&'n self, name: &str) -> impl Iterator<Item = &'n Instance> + use<'n> {
        let name = name.to_owned();
        self.deployment
            .iter()
            .filter(move |row| row.service.as_ref() == Some(&name))
    }

    /// Returns the container that Compose calls `PROJECT-SERVICE-1` or `PROJECT_SERVICE_1`. The project may have any name, because
    /// Compose takes it from the folder of the author.
    fn generated(&self, name: &str) -> Option<&Instance> {
        let (rest, number) = name.rsplit_once(['-', '_']).filter(|_| !name.contains(['/', '\\']))?;
        let place = number.parse::<usize>().ok()?.checked_sub(1)?;
        let ends_name = |service: &&String| {
            rest.strip_suffix(service.as_str())
                .is_some_and(|project| project.ends_with(['-', '_']))
        };
        let services = self.deployment.iter().filter_map(|row| row.service.as_ref());
        self.service(services.filter(ends_name).max_by_key(|service| service.len())?)
            .nth(place)
    }

    /// Returns the properties file of a node.
    pub fn file(&self, id: NodeId) -> String {
        let own = self.row(Process::Node(id)).and_then(|row| row.file.clone());
        own.unwrap_or_else(|| format!("config/server-{id}.properties"))
    }

    /// Returns the first log directory of a node.
    fn log_dir(&self, id: NodeId) -> String {
        let own = self
            .row(Process::Node(id))
            .and_then(|row| row.log_dirs.first().cloned());
        own.unwrap_or_else(|| format!("/var/lib/kafka-{id}"))
    }

    /// Returns the paths in the setting `log.dirs`.
    pub(super) fn shared_log_dirs(&self) -> &[String] {
        &self.shared_log_dirs
    }

    /// Returns the log directories that the deployment or the settings give a node.
    pub fn log_dirs(&self, id: NodeId) -> &[String] {
        let own = self.row(Process::Node(id)).map(|row| &row.log_dirs);
        let own = own.filter(|own| own.len() >= self.shared_log_dirs.len());
        own.unwrap_or(&self.shared_log_dirs)
    }

    /// Returns the log directory with a number from 1, a path, or a last name.
    pub(super) fn directory(&self, id: NodeId, word: &str) -> Result<DirectoryIndex, String> {
        let known = self.log_dirs(id);
        let matches = known.iter().map(|path| paths::file(word, path));
        let named = (0..=u8::MAX).zip(matches).filter(|(_, found)| found.is_some());
        let named: Vec<(u8, Option<Match>)> = named.collect();
        let best = named.iter().map(|(_, found)| *found).max();
        let best: Vec<u8> = named
            .iter()
            .filter(|(_, own)| Some(*own) == best)
            .map(|(at, _)| *at)
            .collect();
        let numbered = word.parse::<u8>().ok().and_then(|number| number.checked_sub(1));
        match (numbered, &best[..]) {
            (Some(index), _) | (None, &[index]) => Ok(DirectoryIndex(index)),
            _ if known.len() < 2 => Err(format!(
                "broker {id} has one log directory, so leave out `{word}`: `--set log.dirs=/d1,/d2` gives it two"
            )),
            _ => Err(format!(
                "`{word}` is not one log directory of broker {id}: it has {}",
                known.join(", ")
            )),
        }
    }

    /// Returns the node with a name, a properties file or a log directory.
    pub fn node(&self, name: &str) -> Option<NodeId> {
        self.find(name, &self.all)
    }

    /// Returns the broker with a name, a properties file or a log directory.
    pub fn broker(&self, name: &str) -> Option<NodeId> {
        self.find(name, &self.brokers)
    }

    fn find(&self, text: &str, among: &[NodeId]) -> Option<NodeId> {
        if let Some(row) = self.called(text) {
            return row.node().filter(|id| among.contains(id));
        }
        let of_path = || paths::only_best(self.matches(text).filter(|(id, _)| among.contains(id)));
        self.guessed(text, among).or_else(of_path)
    }

    /// Returns the node whose id is in a text, unless the deployment has that text as a path or a host of another node.
    pub(super) fn guessed(&self, text: &str, among: &[NodeId]) -> Option<NodeId> {
        let has_no_own = |row: &Instance| match text {
            _ if row.is_container() => false,
            _ if text.contains(".properties") => row.file.is_none(),
            _ => row.log_dirs.is_empty() || !text.contains(['/', '\\']),
        };
        // A node with its own name, file or folder needs a closer match, because `kafka-ui-1` is more likely another program.
        let is_default_name = |id| guess::is_plain(text, id) && self.matches(text).all(|(owner, _)| owner == id);
        let id = guess::numbered(text, &|id, role| {
            let is_open = || self.row(Process::Node(id)).is_none_or(has_no_own) || is_default_name(id);
            is_among(id, among) && self.has_role(id, role) && is_open()
        })?;
        let on_host = self.deployment.iter().filter(|row| row.has_host(text));
        match on_host.map(Instance::node).collect::<Vec<_>>()[..] {
            [] => Some(id),
            [only] => only.filter(|only| is_among(*only, among)),
            ref several => several.contains(&Some(id)).then_some(id),
        }
    }

    /// Returns true if a node can be what its name says. Without dedicated controllers, a controller is a broker.
    fn has_role(&self, id: NodeId, role: Role) -> bool {
        match role {
            Role::Broker => is_among(id, &self.brokers),
            Role::Controller => is_among(id, &self.all[self.brokers.len()..]),
            Role::Any => true,
        }
    }

    /// Returns how a path matches the files and the folders of the nodes in the deployment.
    fn matches(&self, path: &str) -> impl Iterator<Item = (NodeId, Match)> {
        let rows = self.deployment.iter().filter_map(|row| Some((row.node()?, row)));
        rows.filter_map(move |(id, row)| {
            if path.ends_with(".properties") {
                return Some((id, paths::file(path, &self.file(id))?));
            }
            let mounted = match &row.storage {
                Storage::Folder(folder) => Some(folder.clone()),
                Storage::Container | Storage::Volume(_) => None,
            };
            let folders = row.log_dirs.iter().cloned().chain([self.log_dir(id)]).chain(mounted);
            let best = folders.filter_map(|folder| paths::folder(path, &folder)).max();
            Some((id, best.or_else(|| paths::below_name(path, &row.name()))?))
        })
    }

    /// Returns the number of parts of a path below a log directory of the deployment, such as 1 for a partition.
    pub(super) fn depth_in_log_dir(&self, path: &str) -> Option<usize> {
        self.matches(path)
            .map(|(_, found)| found)
            .max()
            .map(|found| found.below)
    }

    /// Returns the node with a name or a plain id.
    pub(super) fn id(&self, word: &str) -> Result<NodeId, String> {
        let plain = word.parse().ok().filter(|id| is_among(*id, &self.all));
        plain.or_else(|| self.node(word)).ok_or_else(|| self.unknown(word))
    }

    /// Returns the process of a container: a node, or a server of ZooKeeper.
    pub(super) fn process(&self, name: &str) -> Result<Process, String> {
        if let Some(row) = self.called(name) {
            return row.process.ok_or_else(|| format!("{name} runs no node of the cluster"));
        }
        if !self.is_kraft && self.is_server(name) {
            self.server(name)
        } else {
            self.guessed(name, &self.all)
                .map(Process::Node)
                .ok_or_else(|| self.unknown(name))
        }
    }

    /// Returns true if a name means a ZooKeeper server. If those have containers, only plain names such as `zk2` do.
    fn is_server(&self, name: &str) -> bool {
        let lower = name.to_lowercase();
        if !self.has_container(Process::ZooKeeper(0)) {
            return lower.contains("zookeeper") || lower.starts_with("zk");
        }
        let word = lower.trim_end_matches(|letter: char| letter.is_ascii_digit() || "-_".contains(letter));
        ["zookeeper", "zk"].contains(&word) && self.server(name).is_ok_and(|server| self.has_container(server))
    }

    /// Returns the server of ZooKeeper with the number at the end of a name, or any server.
    pub(super) fn server(&self, name: &str) -> Result<Process, String> {
        if self.is_kraft {
            return Err(format!(
                "{name} needs a cluster with ZooKeeper, such as --release zk-2.5"
            ));
        }
        let letters = name.trim_end_matches(|letter: char| letter.is_ascii_digit());
        Ok(Process::ZooKeeper(name[letters.len()..].parse().unwrap_or(0)))
    }

    /// Returns the refusal of a name that means nothing.
    pub fn unknown(&self, name: &str) -> String {
        if self.has_containers() {
            let names: Vec<String> = self.containers().iter().map(Instance::name).collect();
            return format!("No such container: {name}. The containers are {}", names.join(", "));
        }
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
        self.in_comment(comment, &self.all)
    }

    /// Returns the broker at `localhost:9092`, unless a deployment says where the brokers are.
    pub fn first_without_deployment(&self) -> Option<NodeId> {
        self.brokers.first().copied().filter(|_| self.deployment.is_empty())
    }

    /// Returns the broker that a comment means, or the only one.
    pub fn implied(&self, comment: &str) -> Option<NodeId> {
        let only = (self.brokers.len() == 1).then(|| self.brokers[0]);
        self.in_comment(comment, &self.brokers).or(only)
    }

    fn in_comment(&self, comment: &str, among: &[NodeId]) -> Option<NodeId> {
        let words = || comment.split(|letter: char| !letter.is_alphanumeric() && !"-_./".contains(letter));
        let is_broker = Role::of(comment) == Role::Broker;
        let is_possible = |id| is_among(id, among) && (!is_broker || self.has_role(id, Role::Broker));
        let by_name = || words().find_map(|word| self.find(word, among));
        if !self.has_containers() {
            return self
                .guessed(comment, among)
                .or_else(by_name)
                .or_else(|| guess::only_id(comment, &is_possible));
        }
        // The number in the name of a container is no id.
        let numbers: Vec<&str> = words()
            .filter(|word| word.starts_with(|letter: char| letter.is_ascii_digit()))
            .collect();
        guess::only_id(&numbers.join(" "), &is_possible).or_else(by_name)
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

    /// Gives the process of a node a further id.
    pub fn set_process(&mut self, process: u32, node: NodeId) {
        self.processes.insert(process, node);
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

#[cfg(test)]
mod tests {
    use super::*;

    const NODES: [NodeId; 3] = [NodeId(1), NodeId(2), NodeId(3)];

    fn nodes() -> Nodes {
        Nodes::new(&NODES, None)
    }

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
            assert_eq!(nodes().node(name), id.map(NodeId), "{name}");
        }
    }

    #[test]
    fn a_comment_names_one_node() {
        assert_eq!(nodes().commented("2번 브로커 중지"), Some(NodeId(2)));
        assert_eq!(nodes().commented("server/kafka-server3"), Some(NodeId(3)));
        assert_eq!(nodes().commented("1 or 2"), None);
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
            assert_eq!(
                nodes().servers(address, None),
                Vec::from_iter(id.map(NodeId)),
                "{address}"
            );
        }
        assert_eq!(nodes().servers("localhost:9092", Some(NodeId(3))), [NodeId(3)]);
    }
}
