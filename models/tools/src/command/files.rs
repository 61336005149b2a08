//! Paths in the log directories of brokers, and `ls`.

use std::fmt;

use sim_text::input::quote::quoted;

use super::{Context, Words};
use crate::ids::{NodeId, TopicPartition};
use crate::tools::dump_log::Index;
use crate::tools::files::ListFormat;

/// Words in the name of a broker's log directory, before the id of the broker.
const PROCESSES: [&str; 7] = ["kafka", "broker", "server", "node", "data", "logs", "kafka-logs"];

/// A directory on the disk of a broker.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Directory {
    /// The owner of the disk.
    pub broker: NodeId,
    /// `None` is the whole log directory.
    pub partition: Option<TopicPartition>,
}

/// Returns the node of a path such as `2:/var/lib/kafka`. The text of a command names its container in this form.
pub(super) fn owner(path: &str) -> Option<NodeId> {
    path.split_once(':')?.0.parse().ok()
}

impl Directory {
    /// Parses a path such as `/var/lib/kafka-1/orders-0`.
    pub(super) fn of(path: &str, context: &Context<'_>) -> Result<Self, String> {
        let nodes = context.nodes;
        let path = path.trim_end_matches(['/', '\\']);
        let (parent, last) = path.rsplit_once(['/', '\\']).unwrap_or(("", path));
        // `kafka-1` is the log directory of a broker, but `kafka-1/kafka-1` belongs to a partition.
        let is_partition =
            |name: &TopicPartition| !PROCESSES.contains(&name.topic.as_str()) || nodes.broker(parent).is_some();
        let is_log_dir = nodes.depth_in_log_dir(path) == Some(0) || nodes.called(path).is_some();
        // The copy of a move and a stray folder have an id behind the name of their partition.
        let is_renamed = last.ends_with("-future") || last.ends_with("-stray");
        let last = last
            .rsplit_once('.')
            .filter(|_| is_renamed)
            .map_or(last, |(name, _)| name);
        let partition = last.parse().ok().filter(|name| !is_log_dir && is_partition(name));
        let named = nodes.broker(if partition.is_some() { parent } else { path });
        let broker = owner(path)
            .or(named)
            .or(context.container)
            .or_else(|| nodes.implied(context.comment));
        let broker = broker.ok_or_else(|| format!("{path} names no broker: write `# broker 1` behind the command"))?;
        Ok(Self { broker, partition })
    }
}

/// A file of a segment: its base offset and its kind.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LogFile {
    /// The base offset of the segment.
    pub base: i64,
    /// The index, or `None` for the log itself.
    pub index: Option<Index>,
}

impl LogFile {
    /// Parses a name such as `00000000000000000006.timeindex`.
    pub fn named(name: &str) -> Option<Self> {
        let (base, end) = name.split_once('.')?;
        let index = match end {
            "log" => None,
            "index" => Some(Index::Offsets),
            "timeindex" => Some(Index::Times),
            _ => return None,
        };
        Some(Self {
            base: base.parse().ok()?,
            index,
        })
    }
}

/// A file of a segment on the disk of a broker.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SegmentPath {
    /// The path as it was typed.
    pub path: String,
    /// The owner of the disk.
    pub broker: NodeId,
    /// The partition of its directory.
    pub partition: TopicPartition,
    /// The segment and the kind of file.
    pub file: LogFile,
}

impl SegmentPath {
    /// Parses a path such as `kafka-1/t-0/00000000000000000000.log`.
    pub(super) fn of(path: &str, context: &Context<'_>) -> Result<Self, String> {
        let refusal = || {
            format!("kafka-dump-log {path} is not modelled: name a file such as kafka-1/t-0/00000000000000000000.log")
        };
        let (folder, name) = path.rsplit_once(['/', '\\']).ok_or_else(refusal)?;
        let Directory { broker, partition } = Directory::of(folder, context)?;
        Ok(Self {
            path: path.to_owned(),
            broker,
            partition: partition.ok_or_else(refusal)?,
            file: LogFile::named(name).ok_or_else(refusal)?,
        })
    }
}

/// `ls` of a directory of a broker.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Ls {
    /// The path as it was typed. It selects one of several log directories.
    pub path: String,
    /// The directory that the path means.
    pub directory: Directory,
    /// The flags.
    pub form: ListFormat,
}

/// `ls -lh /var/lib/kafka-1/orders-0`
pub(super) fn ls(words: &Words, context: &Context<'_>) -> Result<Ls, String> {
    let (flags, paths): (Vec<&String>, Vec<&String>) = words.args.iter().partition(|word| word.starts_with('-'));
    let has = |letter| flags.iter().any(|flag| flag.contains(letter));
    let [path] = paths[..] else {
        return Err("ls needs one directory, such as kafka-1/orders-0".to_owned());
    };
    Ok(Ls {
        path: path.clone(),
        directory: Directory::of(path, context)?,
        form: ListFormat {
            long: has('l') || words.program == "ll",
            human: has('h'),
            all: has('a') || has('A'),
        },
    })
}

impl fmt::Display for Ls {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let flags = match (self.form.long, self.form.human) {
            (true, true) => "-lh ",
            (true, false) => "-l ",
            (false, true) => "-h ",
            (false, false) => "",
        };
        let all = if self.form.all { "-a " } else { "" };
        write!(f, "ls {all}{flags}{}", quoted(&self.path))
    }
}
