//! Commands that show the machines of a cluster and change nothing: containers, small files of brokers, and ZooKeeper's nodes.

use super::data_paths::DataPath;
use super::files::Directory;
use super::logs::{LogName, LogQuery};
use super::{Context, Nodes, Words};
use crate::ids::NodeId;
use crate::tools::containers::{Container, ContainerState};
use crate::tools::output::ToolOutput;

/// A command that only shows something.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Inspect {
    /// The line as it was typed.
    pub words: Words,
    pub target: Target,
}

/// The thing to show.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Target {
    /// `docker ps` and `docker inspect`.
    Containers(Containers),
    /// `cat` of a file in a log directory.
    File(Directory, DataFile),
    /// `ls` of a path in ZooKeeper.
    Children(String),
    /// `get` of a path in ZooKeeper.
    Data(String),
    /// `--version` of any tool.
    Version,
    /// `docker logs`, and `cat` of a file such as `server.log`.
    Logs(LogQuery),
    /// `df` of these log directories, or of all. The flag is `-h`.
    Space(Vec<DataPath>, bool),
}

/// The flags of `docker ps` and `docker inspect`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Containers {
    /// The nodes among the named containers.
    pub nodes: Vec<NodeId>,
    /// Names of containers or services. Without names and nodes, all containers are meant.
    pub names: Vec<String>,
    /// Whether containers that have exited are listed, too.
    pub has_exited: bool,
    /// A part of the names of the listed containers.
    pub name: String,
    /// The state of the listed containers, such as `exited`. Empty for any state.
    pub state: String,
    /// A template such as `table {{.Names}}\t{{.Status}}`.
    pub format: String,
}

impl Containers {
    /// Returns true if the flags select a container.
    fn selects(&self, nodes: &Nodes, Container { row, state, .. }: &Container) -> bool {
        let has_name = |name: &String| row.service.as_ref() == Some(name) || nodes.called(name) == Some(row);
        let is_named = self.names.iter().any(has_name) || row.node().is_some_and(|id| self.nodes.contains(&id));
        (is_named || self.nodes.is_empty() && self.names.is_empty())
            && row.name().contains(&self.name)
            && (self.has_exited || *state != ContainerState::Exited)
            && (self.state.is_empty() || self.state == state.word())
    }

    /// Returns the output for the containers that the flags select.
    ///
    /// # Errors
    /// If the template has a field that is not modelled.
    pub fn list(&self, nodes: &Nodes, mut all: Vec<Container>) -> Result<ToolOutput, String> {
        all.retain(|container| self.selects(nodes, container));
        crate::tools::containers::list(&all, &self.format)
    }
}

/// A text file in a log directory.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DataFile {
    LeaderEpochs,
    PartitionMetadata,
    HighWatermarks,
    MetaProperties,
    RecoveryPoints,
    LogStartOffsets,
    CleanerOffsets,
    CleanShutdown,
}

impl DataFile {
    /// Returns the file that a path ends with.
    pub fn at(path: &str) -> Option<Self> {
        Some(match path.rsplit(['/', '\\']).next()? {
            "leader-epoch-checkpoint" => Self::LeaderEpochs,
            "partition.metadata" => Self::PartitionMetadata,
            "replication-offset-checkpoint" => Self::HighWatermarks,
            "recovery-point-offset-checkpoint" => Self::RecoveryPoints,
            "log-start-offset-checkpoint" => Self::LogStartOffsets,
            "cleaner-offset-checkpoint" => Self::CleanerOffsets,
            ".kafka_cleanshutdown" => Self::CleanShutdown,
            "meta.properties" => Self::MetaProperties,
            _ => return None,
        })
    }
}

/// The columns of `docker ps` that a simulation has.
const TABLE: &str = r"table {{.ID}}\t{{.Image}}\t{{.Status}}\t{{.Names}}";
/// The same for a deployment with containers, and the columns of `docker compose ps`.
const TABLE_WITH_PORTS: &str = r"table {{.ID}}\t{{.Image}}\t{{.Status}}\t{{.Ports}}\t{{.Names}}";
const TABLE_OF_COMPOSE: &str = r"table {{.Name}}\t{{.Image}}\t{{.Service}}\t{{.Status}}\t{{.Ports}}";
/// The paths with which `ls` and `get` are commands of ZooKeeper's shell.
const ROOTS: [&str; 3] = ["/brokers", "/controller", "/migration"];

/// Parses a command that only shows something. Returns `None` for other commands.
pub(super) fn parse(words: &Words, context: &Context<'_>) -> Option<Result<Inspect, String>> {
    let args: Vec<&str> = words.args.iter().map(String::as_str).collect();
    let target = match (words.program.as_str(), &args[..]) {
        (program @ ("docker" | "docker-compose" | "podman"), _) => match super::process::docker_verb(&args) {
            ("logs", rest) => {
                let is_compose = program == "docker-compose" || args[0] == "compose";
                LogQuery::of_containers(rest, is_compose, context.nodes).map(Target::Logs)
            }
            _ => containers(program, &args, context)?,
        },
        ("df", _) => return Some(space(&args, context)),
        ("cat", [path]) => return file(path, context),
        ("zookeeper-shell" | "zkCli", _) => znode(&words.program, &args, context),
        (verb @ ("ls" | "get"), [path]) if ROOTS.iter().any(|root| path.starts_with(root)) => {
            znode(path, &[verb, path], context)
        }
        (tool, ["--version"]) if super::tools::names().any(|name| name == tool) => Ok(Target::Version),
        _ => return None,
    };
    let words = words.clone();
    Some(target.map(|target| Inspect { words, target }))
}

/// `df -h kafka-1`. Without a path, it shows the disks of the broker on which it runs, or else of all.
fn space(args: &[&str], context: &Context<'_>) -> Result<Inspect, String> {
    let (flags, typed): (Vec<&str>, Vec<&str>) = args.iter().partition(|word| word.starts_with('-'));
    if let Some(other) = flags.iter().find(|flag| !["-h", "-k"].contains(flag)) {
        return Err(format!("df {other} is not modelled: it has -h and -k here"));
    }
    let local = context
        .container
        .filter(|_| typed.is_empty())
        .map(|id| format!("{id}:/"));
    let path = |typed: &str| {
        let path = DataPath::parse(typed, context);
        let path =
            path.ok_or_else(|| format!("df {typed} is not modelled: only log directories are, such as kafka-1"))?;
        path.owner().map(|_| path)
    };
    let paths = typed.into_iter().chain(local.as_deref()).map(path);
    let paths: Vec<DataPath> = paths.collect::<Result<_, _>>()?;
    let mut words = Words::new("df", flags.iter().copied());
    words.args.extend(paths.iter().map(ToString::to_string));
    let target = Target::Space(paths, flags.contains(&"-h"));
    Ok(Inspect { words, target })
}

/// `cat kafka-1/meta.properties`. Its words name the node, because their text has neither the container nor the comment.
fn file(path: &str, context: &Context<'_>) -> Option<Result<Inspect, String>> {
    let folder = path.rsplit_once(['/', '\\']).map_or("", |(folder, _)| folder);
    let found = match LogName::at(path) {
        Some(file) => LogQuery::of_file(file, path, context)
            .map(|query| (query.nodes.keys().next().copied(), Target::Logs(query))),
        None => {
            let file = DataFile::at(path)?;
            Directory::of(folder, context).map(|directory| (Some(directory.broker), Target::File(directory, file)))
        }
    };
    Some(found.map(|(node, target)| {
        let unnamed = node.filter(|id| super::files::owner(path).or_else(|| context.nodes.node(folder)) != Some(*id));
        let words = Words::new("cat", [unnamed.map_or(path.to_owned(), |id| format!("{id}:./{path}"))]);
        Inspect { words, target }
    }))
}

/// `zookeeper-shell localhost:2181 get /controller`
fn znode(program: &str, args: &[&str], context: &Context<'_>) -> Result<Target, String> {
    context.nodes.server(program)?;
    match args {
        [.., "ls", path] => Ok(Target::Children((*path).to_owned())),
        [.., "get", path] => Ok(Target::Data((*path).to_owned())),
        _ => Err(format!(
            "{program} is modelled with one command behind the address: `ls /brokers/ids` or `get /controller`"
        )),
    }
}

/// `docker ps -a`, `docker compose ps`, `docker inspect -f '{{.State.Status}}' kafka1`
fn containers(program: &str, args: &[&str], context: &Context<'_>) -> Option<Result<Target, String>> {
    let (verb, rest) = match super::process::docker_verb(args) {
        (verb @ ("ps" | "ls" | "inspect"), rest) => (verb, rest),
        _ => return None,
    };
    let mut found = Containers {
        has_exited: verb == "inspect",
        ..Containers::default()
    };
    let mut rest = rest.iter().copied();
    while let Some(word) = rest.next() {
        let (flag, attached) = word
            .split_once('=')
            .map_or((word, None), |(flag, value)| (flag, Some(value)));
        let mut value = || attached.or_else(|| rest.next()).unwrap_or_default();
        match (flag, verb) {
            ("-a" | "--all", _) => found.has_exited = true,
            ("-q" | "--quiet", _) => found.format = "{{.Names}}".to_owned(),
            ("-aq" | "-qa", _) => (found.has_exited, found.format) = (true, "{{.Names}}".to_owned()),
            ("--format", _) | ("-f", "inspect") => found.format = value().to_owned(),
            ("--services", _) => found.format = "{{.Service}}".to_owned(),
            ("--no-trunc", _) => {}
            ("-f" | "--filter", _) => match value().split_once('=') {
                Some(("name", name)) => found.name = name.to_owned(),
                Some(("status", state)) => (found.has_exited, found.state) = (true, state.to_owned()),
                _ => return Some(Err("docker ps has only the filters `name` and `status` here".to_owned())),
            },
            _ if flag.starts_with('-') => return Some(Err(format!("docker {verb} {flag} is not modelled"))),
            _ if context.nodes.called(word).is_some() => {
                found.nodes.extend(context.nodes.node(word));
                found.names.push(word.to_owned());
            }
            _ => match context.nodes.id(word) {
                Ok(node) => found.nodes.push(node),
                Err(why) => return Some(Err(why)),
            },
        }
    }
    if found.format.is_empty() {
        if verb == "inspect" {
            return Some(Err(
                "docker inspect needs a template here: `-f '{{.State.Status}}'`".to_owned()
            ));
        }
        let is_compose = program == "docker-compose" || args.first() == Some(&"compose");
        let table = match (context.nodes.has_containers(), is_compose) {
            (false, _) => TABLE,
            (true, false) => TABLE_WITH_PORTS,
            (true, true) => TABLE_OF_COMPOSE,
        };
        found.format = table.to_owned();
    }
    Some(Ok(Target::Containers(found)))
}
