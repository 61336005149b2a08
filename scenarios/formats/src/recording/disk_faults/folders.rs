//! Parses the folders of a replica with their segments: `d1: 0.log[0-9] 10.log[10-14 ?]; d2: future 0.log[]`.

use super::numbered::{NumberedRecord, records};

/// One folder of a partition on a broker.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Folder {
    /// Its log directory, if the line shows it.
    pub directory: Option<String>,
    pub kind: FolderKind,
    pub segments: Vec<SegmentListing>,
}

/// The purpose of a folder, by the end of its name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FolderKind {
    /// The log of the replica.
    Current,
    /// A log that a start has set aside.
    Stray,
    /// The copy of a move.
    Future,
}

/// The contents of a `.log` file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SegmentListing {
    pub base: u32,
    /// The records in the order of the file.
    pub records: Vec<NumberedRecord>,
    /// Whether bytes follow in which a reader finds no batch (`?`).
    pub has_unreadable_rest: bool,
}

impl Folder {
    /// Returns a folder with these segments.
    pub fn new(directory: Option<String>, kind: FolderKind, segments: Vec<SegmentListing>) -> Self {
        Self {
            directory,
            kind,
            segments,
        }
    }
}

impl FolderKind {
    /// The text before the segments of such a folder.
    pub const fn prefix(self) -> &'static str {
        match self {
            Self::Current => "",
            Self::Stray => "stray ",
            Self::Future => "future ",
        }
    }
}

impl SegmentListing {
    /// Returns a file without batches.
    pub fn empty(base: u32) -> Self {
        Self {
            base,
            records: Vec::new(),
            has_unreadable_rest: false,
        }
    }
}

/// Reads all folders, or `(no folder)`.
pub(super) fn folders(text: &str) -> Option<Vec<Folder>> {
    let shown = text.split("; ").filter(|part| *part != "(no folder)");
    shown.map(folder).collect()
}

fn folder(text: &str) -> Option<Folder> {
    let named = text.split_once(": ").filter(|(name, _)| !name.contains([' ', '[']));
    let (directory, text) = named.map_or((None, text), |(name, rest)| (Some(name.to_owned()), rest));
    let mut kinds = [FolderKind::Stray, FolderKind::Future, FolderKind::Current].into_iter();
    let (kind, text) = kinds.find_map(|kind| Some((kind, text.strip_prefix(kind.prefix())?)))?;
    let segments = text.strip_suffix(']')?.split("] ").map(segment);
    Some(Folder::new(directory, kind, segments.collect::<Option<_>>()?))
}

/// Reads `10.log[10-14 ?`.
fn segment(text: &str) -> Option<SegmentListing> {
    let (base, contents) = text.split_once(".log[")?;
    let walked = contents.strip_suffix('?');
    Some(SegmentListing {
        base: base.parse().ok()?,
        records: records(walked.unwrap_or(contents))?,
        has_unreadable_rest: walked.is_some(),
    })
}
