//! Finds the broker, the log directory and the file that a typed path means.

use std::fmt;

use models::terms::disks::{CheckpointFile, DirectoryIndex};

use super::{Context, Nodes};
use crate::ids::{NodeId, TopicPartition};

/// The name of the file with the leader epochs of a replica.
pub const EPOCH_FILE: &str = "leader-epoch-checkpoint";
/// The name of the file with the topic id of a replica.
pub const TOPIC_ID_FILE: &str = "partition.metadata";
/// The name of the file that a clean shutdown leaves in each log directory.
pub const MARKER_FILE: &str = ".kafka_cleanshutdown";
/// The name of the file with the ids of a log directory.
pub const META_FILE: &str = "meta.properties";
/// The name of the file with the progress of the compaction.
pub const CLEANER_FILE: &str = "cleaner-offset-checkpoint";

/// The log directories of Kafka's own settings and of the usual images.
const USUAL_DIRECTORIES: [&str; 6] = [
    "/var/lib/kafka/data",
    "/var/lib/kafka",
    "/tmp/kafka-logs",
    "/tmp/kraft-combined-logs",
    "/tmp/kraft-broker-logs",
    "/bitnami/kafka/data",
];
/// The names of the folders between that of a broker and its data, as in `kafka-2/data`.
const USUAL_NAMES: &str = "data logs log kafka kafka-data kafka-logs kraft-combined-logs kraft-broker-logs var lib tmp";

/// A path in the log directories of a broker.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DataPath {
    /// `None` if each broker has this path, and the command names none of them.
    pub broker: Option<NodeId>,
    /// `None` is each log directory.
    pub directory: Option<DirectoryIndex>,
    /// The names below the log directory. They may have the wildcards `*` and `?`.
    pub below: Vec<String>,
}

/// Returns the number by which commands and scenarios name a log directory.
pub fn number_of(index: DirectoryIndex) -> u16 {
    u16::from(index.0) + 1
}

fn parts(path: &str) -> Vec<&str> {
    let parts = path.split(['/', '\\']);
    parts.filter(|part| !["", ".", "~"].contains(part)).collect()
}

/// Returns true for a name such as `00000000000000000000.index`.
pub fn is_segment_file(name: &str) -> bool {
    let base = name.split_once('.').map_or("", |(base, _)| base);
    base.len() == 20 && base.bytes().all(|letter| letter.is_ascii_digit())
}

/// Returns true for the name of a file that a broker keeps in a log directory.
pub fn is_data_file(name: &str) -> bool {
    let others = [EPOCH_FILE, TOPIC_ID_FILE, MARKER_FILE, META_FILE, CLEANER_FILE];
    is_segment_file(name) || others.contains(&name) || CheckpointFile::ALL.iter().any(|file| file.name() == name)
}

impl DataPath {
    /// Parses a path such as `kafka-1/d2/t-0`. Returns `None` if it is in no log directory.
    pub fn parse(path: &str, context: &Context<'_>) -> Option<Self> {
        let (nodes, all) = (context.nodes, parts(path));
        let local = context.container.or_else(|| nodes.implied(context.comment));
        let (broker, directory, depth) = stored(path)
            .or_else(|| in_configured(&all, local, nodes))
            .or_else(|| in_named(path, &all, nodes))
            .or_else(|| in_usual(&all, local))?;
        let below = all[depth..].iter().map(|name| (*name).to_owned()).collect();
        Some(Self {
            broker,
            directory,
            below,
        })
    }

    /// Returns the broker.
    ///
    /// # Errors
    /// If the command names none.
    pub fn owner(&self) -> Result<NodeId, String> {
        let help = "write a path such as kafka-1/t-0, or `# broker 1` behind the command";
        self.broker
            .ok_or_else(|| format!("the path names no single broker: {help}"))
    }

    /// Returns true for a log directory itself, or for everything in it.
    pub fn is_whole(&self) -> bool {
        self.below.is_empty() || self.below == ["*"]
    }

    /// Returns true if it can be a file or a folder that Kafka has created in a log directory.
    pub fn is_of_kafka(&self) -> bool {
        let is_own =
            |name: &String| is_data_file(name) || name.contains(['*', '?']) || name.parse::<TopicPartition>().is_ok();
        self.below.first().is_some_and(is_own) || self.below.last().is_some_and(|name| is_data_file(name))
    }
}

/// A broker, one of its several log directories, and the number of parts of the path up to that directory.
type Root = (Option<NodeId>, Option<DirectoryIndex>, usize);

/// Parses the form in which a path is printed.
fn stored(path: &str) -> Option<Root> {
    let (broker, number) = parts(path).first()?.split_once(':')?;
    let directory = match number {
        "" => None,
        _ => Some(DirectoryIndex(number.parse::<u8>().ok()?.checked_sub(1)?)),
    };
    Some((Some(broker.parse().ok()?), directory, 1))
}

/// Finds the longest of these log directories at the beginning of a path.
fn leading<'k>(all: &[&str], known: impl ExactSizeIterator<Item = &'k str>) -> Option<(Option<DirectoryIndex>, usize)> {
    let has_several = known.len() > 1;
    let found = (0..=u8::MAX).zip(known.map(parts));
    let found = found.filter(|(_, own)| !own.is_empty() && all.starts_with(own));
    let (index, own) = found.max_by_key(|(_, own)| own.len())?;
    Some((has_several.then_some(DirectoryIndex(index)), own.len()))
}

/// Finds a log directory of the broker on which the command runs, or one that all brokers have.
fn in_configured(all: &[&str], local: Option<NodeId>, nodes: &Nodes) -> Option<Root> {
    let known = local.map_or(nodes.shared_log_dirs(), |id| nodes.log_dirs(id));
    let (directory, depth) = leading(all, known.iter().map(String::as_str))?;
    let named = || nodes.broker(&all[..depth].join("/")).filter(|_| directory.is_none());
    Some((local.or_else(named), directory, depth))
}

/// Finds the first folder that names a broker, and the log directory in it.
fn in_named(path: &str, all: &[&str], nodes: &Nodes) -> Option<Root> {
    let prefix = |count: usize| {
        format!(
            "{}{}",
            if path.starts_with('/') { "/" } else { "" },
            all[..count].join("/")
        )
    };
    // A pattern such as `kafka-*` can mean several brokers.
    let any = nodes.brokers().first().map_or("1".to_owned(), ToString::to_string);
    let (broker, first) = (1..=all.len()).find_map(|count| {
        let (folder, name) = (prefix(count), all[count - 1]);
        let is_pattern = name.contains(['*', '?']) && name.len() > 1;
        let id = nodes.broker(&folder.replace(['*', '?'], if is_pattern { &any } else { "" }));
        let id = id.filter(|_| !name.ends_with(".properties"))?;
        Some(((!is_pattern).then_some(id), count))
    })?;
    let known = broker.map_or(nodes.shared_log_dirs(), |id| nodes.log_dirs(id));
    let by_path = (0..=first).find_map(|from| {
        let (directory, depth) = leading(&all[from..], known.iter().map(String::as_str))?;
        Some((directory, from + depth)).filter(|(_, depth)| *depth >= first)
    });
    let by_name = || {
        let at = (first - 1..all.len().min(first + 1)).rfind(|at| {
            all[*at].parse::<u8>().is_err() && nodes.directory(broker.unwrap_or_default(), all[*at]).is_ok()
        })?;
        let index = nodes.directory(broker.unwrap_or_default(), all[at]).ok();
        Some((index.filter(|_| known.len() > 1), at + 1))
    };
    if let Some((directory, depth)) = by_path.or_else(by_name) {
        return Some((broker, directory, depth));
    }
    let is_root = |count: &usize| all[count - 1] != "*" && nodes.depth_in_log_dir(&prefix(*count)) == Some(0);
    let depth = (first..=all.len()).rfind(is_root).unwrap_or(first);
    let is_usual = |name: &&&str| USUAL_NAMES.split(' ').any(|usual| usual == **name);
    let depth = depth + all[depth..].iter().take_while(is_usual).count();
    // The name of a container alone is no folder.
    (depth < all.len() || nodes.called(path).is_none()).then_some((broker, None, depth))
}

/// Finds a usual log directory, or else any folder with a file of Kafka.
fn in_usual(all: &[&str], local: Option<NodeId>) -> Option<Root> {
    if let Some((_, depth)) = leading(all, USUAL_DIRECTORIES.into_iter()) {
        return Some((local, None, depth));
    }
    let [.., folder, file] = all else { return None };
    let is_of_replica = folder.parse::<TopicPartition>().is_ok();
    is_data_file(file).then(|| (local, None, all.len() - 1 - usize::from(is_of_replica)))
}

/// The text means the same without a deployment: `1:2/t-0` is a folder in the second log directory of broker 1.
impl fmt::Display for DataPath {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let number = self.directory.map(|index| number_of(index).to_string());
        let broker = self.broker.unwrap_or_default();
        write!(f, "{broker}:{}/{}", number.unwrap_or_default(), self.below.join("/"))
    }
}
