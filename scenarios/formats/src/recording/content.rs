//! A parsed recording: its head and its blocks.

use sim_core::Span;
use sim_tools::command::process::ProcessCommand;
use sim_tools::ids::NodeId;

use super::client::ClientRun;
use super::command::ToolRun;
use super::disk::Disk;
use super::disk_faults::DiskLine;
use super::head::Head;
use super::observed::Observed;

/// A recording of one experiment: the cluster, and all actions and observations in order of time.
#[derive(Clone, Debug, PartialEq)]
pub struct Recording {
    /// Name, version, mode, nodes, settings.
    pub head: Head,
    /// All blocks after the head, including remarks. The last block that is not a remark is `== end`.
    pub blocks: Vec<Block>,
}

/// A block of a recording: its position, its time, and its content.
#[derive(Clone, Debug, PartialEq)]
pub struct Block {
    /// Number of its first line, from 1.
    pub line: usize,
    /// Its start time. A remark has the time of the block before it.
    pub at: Span,
    pub content: Content,
}

/// The content of a block, by its sign.
#[derive(Clone, Debug, PartialEq)]
pub enum Content {
    /// `==`: a change of processes, disks or links.
    Process(ProcessCommand),
    /// `== relabel`: changes the cluster id in the `meta.properties` file of a stopped node.
    Relabel {
        node: NodeId,
        /// The previous cluster id.
        from: String,
        /// The new cluster id.
        to: String,
    },
    /// `== end`: ends all processes. This is the last block.
    End,
    /// `$`: a command of Kafka's tools.
    Command(ToolRun),
    /// `>`: an action of a client, with its result.
    Client(ClientRun),
    /// `~`: an observation from outside.
    Observed(Observed),
    /// `@`: data from a disk or from ZooKeeper.
    Disk(Disk),
    /// `|`: a line of a node's log.
    LogLine {
        node: NodeId,
        /// The line, starting with its log level.
        text: String,
    },
    /// `#`: a remark between blocks.
    Remark(String),
    /// A block that cannot be parsed.
    Unparsed {
        /// The block without its time.
        text: String,
        /// Describes the part that cannot be parsed.
        why: String,
    },
    /// A line with any sign that only recordings about damaged disks have.
    DiskLine(DiskLine),
}
