//! Recordings of experiments on real clusters, as typed data. This module does not depend on the model.

mod batch;
mod blocks;
mod client;
mod command;
mod content;
mod disk;
mod disk_faults;
mod error;
mod head;
mod observed;
mod value;
mod verb;

pub use batch::{Batch, BatchKind, LogRecord};
pub use client::{ClientRun, Part};
pub use command::{Exit, ToolRun};
pub use content::{Block, Content, Recording};
pub use disk::{Checkpoint, Disk, EpochEntry, Fields, MetadataRecord, RecordKey};
pub use disk_faults::{
    DiskLine, FileChange, Folder, FolderKind, NodePath, NumberedRecord, RecordCounts, SegmentListing, records_text,
    results_text,
};
pub use error::{Problem, RecordingError};
pub use head::{Head, Mode, Version};
pub use observed::{Observed, PartitionState};
pub use value::shorten;

impl Recording {
    /// Parses a recording.
    ///
    /// # Errors
    /// If the text is not a recording, a block has no time, or `== end` is missing. A block with a time but unknown content
    /// is not an error, and becomes [`Content::Unparsed`].
    pub fn parse(text: &str) -> Result<Self, Box<RecordingError>> {
        blocks::parse(text)
    }
}
