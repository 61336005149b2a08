//! The lines of recordings about damaged disks: faults of files, numbered records, and the segments of replicas.

mod files;
mod folders;
mod line;
mod numbered;
mod parse;

pub use files::{FileChange, NodePath};
pub use folders::{Folder, FolderKind, SegmentListing};
pub use line::{DiskLine, RecordCounts};
pub use numbered::{NumberedRecord, records_text, results_text};
pub(super) use parse::parse;
