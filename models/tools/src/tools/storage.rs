//! The output of `kafka-storage format`.

use std::fmt;

use models::rules::ControlPlane;
use sim_core::words::joined;

use crate::tools::features::{METADATA_VERSION, bootstrap_levels, bootstrap_levels_at, metadata_version_name};
use crate::tools::output::{ToolOutput, refuse};
use crate::tools::release::{KafkaRelease, Release};

/// The purpose of a directory. Displayed as `kafka-storage` prints it from 3.9 on.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum DirectoryKind {
    /// Holds the metadata log of a node with static controllers (`controller.quorum.voters`).
    Metadata,
    /// Holds topics only.
    Data,
    /// Holds the metadata log of one of the `--initial-controllers` (or of `--standalone`).
    DynamicVoter,
    /// Holds the metadata log of a node that is not an initial controller.
    DynamicObserver,
}

/// Whether a directory has a `meta.properties` file.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum DirectoryState {
    /// New or wiped.
    Empty,
    /// Formatted before.
    Formatted,
}

/// One of the node's `log.dirs`.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct LogDirectory {
    /// Its path in the settings.
    pub path: String,
    /// Its purpose.
    pub kind: DirectoryKind,
    /// Whether it was formatted before.
    pub state: DirectoryState,
}

/// The handling of directories that are already formatted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum AlreadyFormatted {
    /// Refuses the command.
    Refuse,
    /// `--ignore-formatted`: formats only the others.
    Ignore,
}

impl LogDirectory {
    /// Returns an empty directory of a node with static controllers.
    pub fn empty(path: impl Into<String>) -> LogDirectory {
        LogDirectory {
            path: path.into(),
            kind: DirectoryKind::Metadata,
            state: DirectoryState::Empty,
        }
    }
}

impl fmt::Display for DirectoryKind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            DirectoryKind::Metadata => "metadata directory",
            DirectoryKind::Data => "data directory",
            DirectoryKind::DynamicVoter => "dynamic metadata voter directory",
            DirectoryKind::DynamicObserver => "dynamic metadata directory",
        })
    }
}

/// Returns the output of `kafka-storage format` for these directories.
///
/// Recorded for one empty metadata directory; the rest is from Kafka's source.
pub fn format(edition: KafkaRelease, directories: &[LogDirectory], already: AlreadyFormatted) -> ToolOutput {
    format_at(edition, None, directories, already)
}

/// Like [`format()`], with the level of `--release-version`.
pub fn format_at(
    edition: KafkaRelease,
    metadata_version: Option<u16>,
    directories: &[LogDirectory],
    already: AlreadyFormatted,
) -> ToolOutput {
    let levels = match (edition.control_plane(), edition.release()) {
        (ControlPlane::Kraft, release) => {
            metadata_version.map_or_else(|| bootstrap_levels(release), bootstrap_levels_at)
        }
        (ControlPlane::ZooKeeper, Release::V2_5) => return ToolOutput::no_such_script("kafka-storage.sh"),
        (ControlPlane::ZooKeeper, _) => return refuse(LEGACY_CLUSTER.to_owned()),
    };
    let (empty, formatted): (Vec<_>, Vec<_>) = directories
        .iter()
        .partition(|directory| directory.state == DirectoryState::Empty);
    if let (AlreadyFormatted::Refuse, Some(first)) = (already, formatted.first()) {
        return refuse(format!(
            "Log directory {} is already formatted. Use --ignore-formatted to ignore this directory and format the \
             others.",
            first.path
        ));
    }
    if empty.is_empty() {
        return ToolOutput::success(vec!["All of the log directories are already formatted.".to_owned()]);
    }
    let version = levels
        .iter()
        .find(|(name, _)| *name == METADATA_VERSION)
        .map_or(0, |(_, level)| *level);
    let mut lines = Vec::new();
    if edition.release() >= Release::V4_2 {
        lines.push(bootstrap_metadata(&levels, version));
    }
    let version = metadata_version_name(version);
    lines.extend(empty.iter().map(|directory| {
        let kind = if edition.release() < Release::V3_9 {
            String::new()
        } else {
            format!("{} ", directory.kind)
        };
        format!("Formatting {kind}{} with {METADATA_VERSION} {version}.", directory.path)
    }));
    ToolOutput::success(lines)
}

/// Returns the log message of a node whose disk was formatted for another cluster. The last argument has the id of the
/// cluster, then the id on the disk.
/// A controller logs this for a vote response, a broker for a fetch response.
///
/// Recorded: `other-cluster-*`, `broker-failure-combined-3.8`. The message of 2.5 is from Kafka's source.
pub fn inconsistent_cluster_id(edition: KafkaRelease, node: u32, votes: bool, (cluster, disk): (&str, &str)) -> String {
    match (edition.control_plane(), edition.release()) {
        (ControlPlane::Kraft, _) => {
            let request = if votes { "VOTE" } else { "FETCH" };
            format!("[RaftManager id={node}] Unexpected error INCONSISTENT_CLUSTER_ID in {request} response")
        }
        (ControlPlane::ZooKeeper, Release::V2_5) => format!(
            "kafka.common.InconsistentClusterIdException: The Cluster ID {cluster} doesn't match stored clusterId \
             Some({disk}) in meta.properties. The broker is trying to join the wrong cluster. Configured zookeeper.connect \
             may be wrong."
        ),
        (ControlPlane::ZooKeeper, _) => format!(
            "java.lang.RuntimeException: Invalid cluster.id in: /var/lib/kafka-{node}/meta.properties. Expected {cluster}, but \
             read {disk}"
        ),
    }
}

/// The refusal of voters for the disk of a node with listed voters, from 4.2 on (KAFKA-19489).
pub const LISTED_VOTERS: &str = "You cannot specify controller.quorum.voters and format the node with \
    --initial-controllers or --standalone. If you want to use dynamic quorum, please remove controller.quorum.voters \
    and specify controller.quorum.bootstrap.servers instead.";

const LEGACY_CLUSTER: &str = "The kafka configuration file appears to be for a legacy cluster. Formatting is only \
                              supported for clusters in KRaft mode.";

fn bootstrap_metadata(levels: &[(&str, u16)], metadata_version: u16) -> String {
    let records = levels.iter().map(|(name, level)| {
        format!("ApiMessageAndVersion(FeatureLevelRecord(name='{name}', featureLevel={level}) at version 0)")
    });
    format!(
        "Bootstrap metadata: BootstrapMetadata(records=[{}], metadataVersionLevel={metadata_version}, source=format \
         command)",
        joined(records, ", ")
    )
}

#[cfg(test)]
mod tests {
    use super::{AlreadyFormatted, DirectoryKind, DirectoryState, LogDirectory, format};
    use crate::tools::release::KafkaRelease;

    fn formatted(path: &str) -> LogDirectory {
        LogDirectory {
            state: DirectoryState::Formatted,
            ..LogDirectory::empty(path)
        }
    }

    #[test]
    fn a_formatted_directory_is_refused_unless_it_is_ignored() {
        let directories = [formatted("n1/data")];
        let refused = format(KafkaRelease::Kraft3_8, &directories, AlreadyFormatted::Refuse);
        assert_eq!((refused.stdout.len(), refused.exit_code), (0, 1));
        assert!(refused.stderr[0].starts_with("Log directory n1/data is already formatted."));
        let ignored = format(KafkaRelease::Kraft3_8, &directories, AlreadyFormatted::Ignore);
        assert_eq!(ignored.stdout, ["All of the log directories are already formatted."]);
    }

    #[test]
    fn data_directories_are_named_so_from_3_9_on() {
        let data = LogDirectory {
            kind: DirectoryKind::Data,
            ..LogDirectory::empty("d2")
        };
        let lines = |edition| format(edition, &[formatted("d1"), data.clone()], AlreadyFormatted::Ignore).stdout;
        assert_eq!(
            lines(KafkaRelease::Kraft3_8),
            ["Formatting d2 with metadata.version 3.8-IV0."]
        );
        assert_eq!(
            lines(KafkaRelease::Kraft4_1),
            ["Formatting data directory d2 with metadata.version 4.1-IV1."]
        );
    }

    #[test]
    fn clusters_with_zookeeper_have_nothing_to_format() {
        let directories = [LogDirectory::empty("n1/data")];
        assert_eq!(
            format(KafkaRelease::Zk2_5, &directories, AlreadyFormatted::Refuse).exit_code,
            127
        );
        assert_eq!(
            format(KafkaRelease::Zk3_9, &directories, AlreadyFormatted::Refuse).exit_code,
            1
        );
    }
}
