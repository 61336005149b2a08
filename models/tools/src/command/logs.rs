//! The commands that read the log lines of processes: `docker logs`, and `cat` of a file such as `server.log`.

use std::collections::BTreeMap;

use super::words::time;
use super::{Context, Nodes};
use crate::deployment::Process;
use crate::ids::NodeId;

/// A file into which a process logs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LogName {
    Server,
    Controller,
    StateChange,
}

impl LogName {
    /// The names of the files.
    pub const ALL: [(&str, Self); 3] = [
        ("controller.log", Self::Controller),
        ("server.log", Self::Server),
        ("state-change.log", Self::StateChange),
    ];

    /// Returns the file that a path ends with.
    pub fn at(path: &str) -> Option<Self> {
        let name = path.rsplit(['/', '\\']).next()?;
        Self::ALL.iter().find(|(own, _)| *own == name).map(|(_, file)| *file)
    }
}

/// The value of `--since` or `--until`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Moment {
    /// Milliseconds before now.
    Ago(i64),
    /// Milliseconds since 1970.
    At(i64),
}

impl Moment {
    /// Parses `10m`, `1h30m`, or seconds since 1970.
    fn parse(text: &str) -> Option<Self> {
        if let Ok(seconds) = text.parse::<i64>() {
            return Some(Self::At(seconds.saturating_mul(1_000)));
        }
        let mut parts = text.split_inclusive(['h', 'm', 's']);
        let add = |sum: i64, part| Some(sum.saturating_add((time(part)?.as_us() / 1_000).cast_signed()));
        parts.try_fold(0, add).filter(|_| !text.is_empty()).map(Self::Ago)
    }

    /// Returns the milliseconds since 1970.
    pub fn at(self, now: i64) -> i64 {
        match self {
            Self::Ago(span) => now.saturating_sub(span),
            Self::At(time) => time,
        }
    }
}

/// A selection of log lines.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LogQuery {
    /// The nodes with their typed names. Without nodes and without a server, all nodes are meant.
    pub nodes: BTreeMap<NodeId, String>,
    /// The typed name of a ZooKeeper server.
    pub server: Option<String>,
    /// `None` is the output of a container, which has the lines of all files.
    pub file: Option<LogName>,
    /// The number of the last lines of each node.
    pub tail: Option<usize>,
    pub since: Option<Moment>,
    pub until: Option<Moment>,
    /// Whether each line begins with its container, as with Compose.
    pub has_names: bool,
    /// `--timestamps`
    pub has_timestamps: bool,
    /// `--follow`
    pub follows: bool,
}

impl LogQuery {
    /// Selects a file of the node that its folder, the container or the comment names.
    pub(super) fn of_file(file: LogName, path: &str, context: &Context<'_>) -> Result<Self, String> {
        let nodes = context.nodes;
        let named = super::files::owner(path)
            .or_else(|| nodes.node(path))
            .or(context.container);
        let node = named
            .or_else(|| nodes.commented(context.comment))
            .or_else(|| nodes.implied(context.comment));
        let node = node.ok_or_else(|| format!("{path} names no node: write `# broker 1` behind the command"))?;
        Ok(Self {
            nodes: [(node, String::new())].into(),
            file: Some(file),
            ..Self::default()
        })
    }

    /// Parses the words behind `docker logs` or `docker compose logs`.
    pub(super) fn of_containers(args: &[&str], is_compose: bool, nodes: &Nodes) -> Result<Self, String> {
        let mut query = Self {
            has_names: is_compose,
            ..Self::default()
        };
        let mut args = args.iter().copied();
        while let Some(word) = args.next() {
            let (flag, attached) = match (word.split_once('='), word.strip_prefix("-n")) {
                (Some((flag, value)), _) => (flag, Some(value)),
                (None, Some(count)) if !count.is_empty() => ("-n", Some(count)),
                (None, _) => (word, None),
            };
            let mut value = || attached.or_else(|| args.next()).unwrap_or_default();
            let moment = |text: &str| {
                Moment::parse(text).ok_or_else(|| format!("docker logs {flag} needs a time such as 10m, not `{text}`"))
            };
            match flag {
                "-f" | "--follow" => query.follows = true,
                "-t" | "--timestamps" => query.has_timestamps = true,
                "-ft" | "-tf" => (query.follows, query.has_timestamps) = (true, true),
                "-n" | "--tail" => query.tail = line_count(value())?,
                "-fn" => (query.follows, query.tail) = (true, line_count(value())?),
                "--since" => query.since = Some(moment(value())?),
                "--until" => query.until = Some(moment(value())?),
                "--no-log-prefix" => query.has_names = false,
                "--no-color" | "--details" => {}
                _ if flag.starts_with('-') => return Err(format!("docker logs {flag} is not modelled")),
                _ => match nodes.process(word)? {
                    Process::Node(id) => drop(query.nodes.insert(id, word.to_owned())),
                    Process::ZooKeeper(_) => query.server = Some(word.to_owned()),
                },
            }
        }
        if is_compose || query.nodes.len() + query.server.iter().len() == 1 {
            Ok(query)
        } else {
            Err("docker logs needs one container: `docker compose logs` prints the lines of all".to_owned())
        }
    }
}

/// Parses the value of `--tail`. `all` and negative numbers are no limit.
fn line_count(text: &str) -> Result<Option<usize>, String> {
    match (text, text.parse::<i64>()) {
        ("all", _) => Ok(None),
        (_, Ok(count)) => Ok(usize::try_from(count).ok()),
        (_, Err(_)) => Err(format!("docker logs --tail needs a number, not `{text}`")),
    }
}
