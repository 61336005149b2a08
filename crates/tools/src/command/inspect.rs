//! Commands that show the machines of a cluster and change nothing: containers, small files of brokers, and ZooKeeper's nodes.

use super::files::Directory;
use super::{Context, Words};
use crate::ids::NodeId;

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
}

/// The flags of `docker ps` and `docker inspect`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Containers {
    /// Without nodes, all containers are meant.
    pub nodes: Vec<NodeId>,
    /// Whether containers that have exited are listed, too.
    pub has_exited: bool,
    /// A part of the names of the listed containers.
    pub name: String,
    /// A template such as `table {{.Names}}\t{{.Status}}`.
    pub format: String,
}

/// A text file in a log directory.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DataFile {
    LeaderEpochs,
    PartitionMetadata,
    HighWatermarks,
    MetaProperties,
}

impl DataFile {
    /// Returns the file that a path ends with.
    pub fn at(path: &str) -> Option<Self> {
        Some(match path.rsplit(['/', '\\']).next()? {
            "leader-epoch-checkpoint" => Self::LeaderEpochs,
            "partition.metadata" => Self::PartitionMetadata,
            "replication-offset-checkpoint" => Self::HighWatermarks,
            "meta.properties" => Self::MetaProperties,
            _ => return None,
        })
    }
}

/// The columns of `docker ps` that a simulation has.
const TABLE: &str = r"table {{.ID}}\t{{.Image}}\t{{.Status}}\t{{.Names}}";
/// The paths with which `ls` and `get` are commands of ZooKeeper's shell.
const ROOTS: [&str; 2] = ["/brokers", "/controller"];

/// Parses a command that only shows something. Returns `None` for other commands.
pub(super) fn parse(words: &Words, context: &Context<'_>) -> Option<Result<Inspect, String>> {
    let args: Vec<&str> = words.args.iter().map(String::as_str).collect();
    let target = match (words.program.as_str(), &args[..]) {
        ("docker" | "docker-compose" | "podman", _) => containers(&args, context)?,
        ("cat", [path]) => {
            let file = DataFile::at(path)?;
            let folder = path.rsplit_once(['/', '\\']).map_or("", |(folder, _)| folder);
            Directory::of(folder, context).map(|directory| Target::File(directory, file))
        }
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
fn containers(args: &[&str], context: &Context<'_>) -> Option<Result<Target, String>> {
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
            ("-f" | "--filter", _) => match value().strip_prefix("name=") {
                Some(name) => found.name = name.to_owned(),
                None => return Some(Err("docker ps has only the filter `name=kafka` here".to_owned())),
            },
            _ if flag.starts_with('-') => return Some(Err(format!("docker {verb} {flag} is not modelled"))),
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
        found.format = TABLE.to_owned();
    }
    Some(Ok(Target::Containers(found)))
}
