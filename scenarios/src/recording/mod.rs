//! Recordings of experiments on real clusters, as typed data. This module does not depend on the model.

mod batch;
mod blocks;
mod client;
mod command;
mod disk;
mod error;
mod head;
mod observed;
mod value;
mod verb;

pub use batch::{Batch, BatchKind, LogRecord};
pub use client::{ClientRun, Part};
#[doc(hidden)]
pub use command::ToolRun as Command;
pub use command::{Exit, ToolRun};
pub use disk::{Checkpoint, Disk, EpochEntry, Fields, MetadataRecord, RecordKey};
pub use error::{Problem, RecordingError};
pub use head::{Head, Mode, Version};
pub use observed::{Observed, PartitionState};
pub use value::{expand, shorten};

use sim_core::Span;
#[doc(hidden)]
pub use sim_core::Span as Micros;

#[doc(hidden)]
pub use crate::command::ProduceResult as Answer;
pub use crate::command::process::Process;
use crate::command::process::ProcessCommand;
pub use crate::command::{Input, ProduceResult};
pub use crate::ids::{Leader, LeaderEpoch, NodeId, Offset, TopicPartition};
pub use crate::scenario::event::Isolation;
pub use models::message::Acks;

/// A recording of one experiment: the cluster, and all actions and observations in order of time.
#[derive(Clone, Debug, PartialEq)]
pub struct Recording {
    /// Name, version, mode, nodes, settings.
    pub head: Head,
    /// All blocks after the head, including remarks. The last block that is not a remark is `== end`.
    pub blocks: Vec<Block>,
}

impl Recording {
    /// Parses a recording.
    ///
    /// # Errors
    /// If the text is not a recording, a block has no time, or `== end` is missing. A block with a time but unknown content
    /// is not an error, and becomes [`Content::Unparsed`].
    pub fn parse(text: &str) -> Result<Self, Box<RecordingError>> {
        blocks::parse(text)
    }

    /// Returns the recorded time of a line, which is the time of its block.
    pub fn time_of(&self, line: usize) -> Option<Span> {
        self.blocks
            .iter()
            .rev()
            .find(|block| block.line <= line)
            .map(|block| block.at)
    }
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
}
