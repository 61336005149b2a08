//! Names of what can happen to the files of a replica and to the log directories of a broker.
//!
//! The numbers of rules refer to `docs/disks.md`.

use core::fmt;

use serde::{Deserialize, Serialize};

use super::ids::{Offset, Partition};

/// A log directory of a broker, by its place in `log.dirs`, from 0.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
#[serde(transparent)]
pub struct DirectoryIndex(pub u8);

/// A copy of a log directory that an operator has taken.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
#[serde(transparent)]
pub struct BackupId(pub u8);

/// An event of a broker's disks. One that finds nothing to act on has no effect.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum DiskEvent {
    /// A fault in the folder of one replica.
    Replica(Partition, FileFault),
    /// A change of a whole log directory, or of a file that its replicas share.
    Directory(DirectoryIndex, DirectoryChange),
}

impl DiskEvent {
    /// Whether a running broker would notice this fault only after its end, or would undo it. A search stops the broker with it.
    pub fn needs_closed_files(self) -> bool {
        use DirectoryChange::{RemoveCheckpoint, Restore, SpoilCheckpoint};
        match self {
            Self::Replica(_, fault) => !matches!(fault, FileFault::Damage(..)),
            Self::Directory(_, change) => matches!(change, RemoveCheckpoint(_) | SpoilCheckpoint(_) | Restore(_)),
        }
    }
}

/// A batch or a segment of a log. A search tries only the first three.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Position {
    First,
    Middle,
    Last,
    /// The batch or the segment with this offset.
    At(Offset),
}

impl Position {
    /// The positions that a search tries.
    pub const SEARCHED: [Self; 3] = [Self::First, Self::Middle, Self::Last];
}

/// What is wrong with a batch in its file.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Damage {
    /// A byte of a record has changed, so the checksum fails.
    Body,
    /// The header is zeroed, so a reader cannot find the next batch.
    Header,
    /// A bit of the base offset is set. The checksum does not cover it.
    Offset,
    /// A bit of the leader epoch is set. The checksum does not cover it.
    Epoch,
    /// Only the beginning of the batch is in the file.
    Torn,
}

impl Damage {
    /// The amount by which [`Damage::Offset`] raises the base offset.
    pub const OFFSET_RAISE: u32 = 1024;
    /// The amount by which [`Damage::Epoch`] raises the leader epoch.
    pub const EPOCH_RAISE: u32 = 64;

    /// Whether a reader that validates batches notices the damage.
    pub const fn is_detected(self) -> bool {
        matches!(self, Self::Body | Self::Header | Self::Torn)
    }

    /// The word in scenarios and commands.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Body => "body",
            Self::Header => "header",
            Self::Offset => "offset",
            Self::Epoch => "epoch",
            Self::Torn => "torn",
        }
    }
}

/// Where a shortened file ends, relative to the first batch that it loses.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Cut {
    Before,
    Inside,
}

/// Whether the index of a shortened segment has an entry for a batch that is gone. It has one entry for each 4 KiB.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum IndexEntry {
    /// No entry points beyond the end of the file.
    Within,
    /// The last entry does (rule 10).
    Beyond,
}

/// A fault of a small text file. None of them has a checksum.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum TextFault {
    Removed,
    /// The file cannot be parsed.
    Malformed,
    /// The file has another number: the first offset of the log, that of its middle batch, its end offset, or a given one.
    WrongNumber(Position),
}

/// A fault in the folder of a replica. A running broker has its files open, so it notices only damage before its process ends.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum FileFault {
    /// Damages a batch.
    Damage(Position, Damage),
    /// Removes a batch, and the later ones of its segment.
    Shorten(Position, Cut, IndexEntry),
    /// Removes the `.log` file of a segment.
    RemoveSegment(Position),
    /// Removes the `.index` file of a segment.
    RemoveIndex(Position),
    /// Removes the whole folder.
    RemoveFolder,
    /// A fault of `leader-epoch-checkpoint`. A wrong number is the start offset of the last epoch.
    EpochFile(TextFault),
    /// A fault of `partition.metadata`. A wrong number is the id of another topic.
    TopicIdFile(TextFault),
    /// Gives the replica a wrong entry in a checkpoint file of its directory.
    WrongCheckpoint(CheckpointFile, Position),
}

/// A file of a log directory with an offset for each replica.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum CheckpointFile {
    HighWatermarks,
    RecoveryPoints,
    LogStartOffsets,
}

impl CheckpointFile {
    pub const ALL: [Self; 3] = [Self::HighWatermarks, Self::RecoveryPoints, Self::LogStartOffsets];

    /// The name of the file.
    pub const fn name(self) -> &'static str {
        match self {
            Self::HighWatermarks => "replication-offset-checkpoint",
            Self::RecoveryPoints => "recovery-point-offset-checkpoint",
            Self::LogStartOffsets => "log-start-offset-checkpoint",
        }
    }
}

/// A change of a log directory.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum DirectoryChange {
    /// No file of it can be opened any more.
    Fail,
    /// It is back as it was. A broker uses it from its next start on.
    Repair,
    /// Another program takes all free space.
    Fill,
    /// It has free space again.
    Free,
    /// It loses all files, `meta.properties` included, so a KRaft broker does not start before it is formatted.
    Empty,
    /// `kafka-storage format` gives an empty directory a new id.
    Format,
    /// It is empty and formatted. The broker must be stopped.
    Replace,
    /// It leaves `log.dirs`, with its replicas. The broker must be stopped.
    Drop,
    /// It joins `log.dirs`, empty and not formatted. The broker must be stopped.
    Add,
    /// An operator takes a copy of it.
    Save(BackupId),
    /// A copy replaces it. The broker must be stopped.
    Restore(BackupId),
    /// Removes a checkpoint file. A running broker writes it again, so this has no effect on one.
    RemoveCheckpoint(CheckpointFile),
    /// Makes a checkpoint file malformed. This has no effect on a running broker either.
    SpoilCheckpoint(CheckpointFile),
    /// Removes `.kafka_cleanshutdown`.
    RemoveMarker,
}

/// A command for the log of one replica.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum LogCommand {
    /// Begins a new segment at this offset, or at the log end. Only a driver with a clock knows sizes and ages.
    Roll(Option<Offset>),
    /// Joins the segment with this base offset to the one before it, as a compaction does.
    Join(Offset),
    /// Deletes the segments before the one with this base offset, if they are below the log start offset.
    DeleteSegments(Offset),
    /// Begins to move the replica to this directory (`AlterReplicaLogDirs`). Its own directory cancels a move.
    Move(DirectoryIndex),
    /// Drops the deleted records below this offset from the log and from the ledger, so that a long run has bounded memory.
    Forget(Offset),
}

/// What has happened to the files of a replica.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum DiskEffect {
    /// A fault has hit the folder.
    Fault(FileFault),
    /// A checkpoint file has lost the entry of the replica.
    CheckpointLost(CheckpointFile),
    /// A start has cut the log at a bad batch (rules 8 and 9).
    CutAtBadBatch,
    /// A start has taken the last segment for empty, or has believed a damaged offset (rule 10).
    EndMisread,
    /// A start has renamed the folder to `-stray` (rule 13).
    SetAside,
    /// A start on a full disk has emptied an intact segment (rule 14).
    EmptiedOnFullDisk,
    /// A start has replaced the log by the copy of an unfinished move (rule 20).
    CopyAdopted,
    /// The broker has created an empty log, although the replica is in an offline directory (KAFKA-16234).
    Recreated,
    /// The replica is offline with its directory (rule 16).
    Offline,
    /// A move has ended, and the replica is in this directory.
    Moved(DirectoryIndex),
    /// A follower has appended a batch whose first offsets it already had (KAFKA-3919).
    Overlapped,
}

impl DiskEffect {
    /// Whether it is or follows from damage that no broker or controller notices.
    pub const fn is_silent_damage(self) -> bool {
        matches!(
            self,
            Self::Fault(_) | Self::CheckpointLost(_) | Self::CutAtBadBatch | Self::EndMisread | Self::SetAside
        )
    }
}

impl fmt::Display for DirectoryIndex {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "log directory {}", u16::from(self.0) + 1)
    }
}

/// A position with the noun that it selects.
struct Selected(Position, &'static str);

impl fmt::Display for Selected {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match *self {
            Self(Position::First, noun) => write!(f, "the first {noun}"),
            Self(Position::Middle, noun) => write!(f, "the middle {noun}"),
            Self(Position::Last, noun) => write!(f, "the last {noun}"),
            Self(Position::At(offset), noun) => write!(f, "the {noun} at offset {offset}"),
        }
    }
}

fn write_wrong_number(f: &mut fmt::Formatter<'_>, file: &str, number: Position) -> fmt::Result {
    match number {
        Position::First => write!(f, "write the first offset into {file}"),
        Position::Middle => write!(f, "write the middle offset into {file}"),
        Position::Last => write!(f, "write the end offset into {file}"),
        Position::At(offset) => write!(f, "write the offset {offset} into {file}"),
    }
}

/// The text ends with a noun that "of" and a replica can follow.
impl fmt::Display for FileFault {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match *self {
            Self::Damage(at, Damage::Torn) => write!(f, "tear {}", Selected(at, "batch")),
            Self::Damage(at, damage) => write!(f, "damage the {} of {}", damage.name(), Selected(at, "batch")),
            Self::Shorten(at, cut, entry) => {
                let segment = match entry {
                    IndexEntry::Within => "a segment",
                    IndexEntry::Beyond => "an indexed segment",
                };
                let side = if cut == Cut::Before { "before" } else { "inside" };
                write!(f, "end {segment} {side} {}", Selected(at, "batch"))
            }
            Self::RemoveSegment(at) => write!(f, "remove {}", Selected(at, "segment")),
            Self::RemoveIndex(at) => write!(f, "remove the index of {}", Selected(at, "segment")),
            Self::RemoveFolder => f.write_str("remove the folder"),
            Self::EpochFile(TextFault::Removed) => f.write_str("remove leader-epoch-checkpoint"),
            Self::EpochFile(TextFault::Malformed) => f.write_str("spoil leader-epoch-checkpoint"),
            Self::EpochFile(TextFault::WrongNumber(at)) => write_wrong_number(f, "leader-epoch-checkpoint", at),
            Self::TopicIdFile(TextFault::Removed) => f.write_str("remove partition.metadata"),
            Self::TopicIdFile(TextFault::Malformed) => f.write_str("spoil partition.metadata"),
            Self::TopicIdFile(TextFault::WrongNumber(_)) => f.write_str("write another id into partition.metadata"),
            Self::WrongCheckpoint(file, at) => write_wrong_number(f, file.name(), at),
        }
    }
}

/// The text is followed by a directory.
impl fmt::Display for DirectoryChange {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Fail => f.write_str("fail"),
            Self::Repair => f.write_str("repair"),
            Self::Fill => f.write_str("fill"),
            Self::Free => f.write_str("free space in"),
            Self::Empty => f.write_str("empty"),
            Self::Format => f.write_str("format"),
            Self::Replace => f.write_str("replace"),
            Self::Drop => f.write_str("drop"),
            Self::Add => f.write_str("add"),
            Self::Save(BackupId(0)) => f.write_str("take a copy of"),
            Self::Save(BackupId(number)) => write!(f, "take copy {number} of"),
            Self::Restore(BackupId(0)) => f.write_str("restore the copy of"),
            Self::Restore(BackupId(number)) => write!(f, "restore copy {number} of"),
            Self::RemoveCheckpoint(file) => write!(f, "remove {} from", file.name()),
            Self::SpoilCheckpoint(file) => write!(f, "spoil {} in", file.name()),
            Self::RemoveMarker => f.write_str("remove .kafka_cleanshutdown from"),
        }
    }
}

impl fmt::Display for DiskEvent {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Replica(partition, fault) => write!(f, "{fault} of {partition}"),
            Self::Directory(directory, change) => write!(f, "{change} {directory}"),
        }
    }
}

/// The text is followed by a partition.
impl fmt::Display for LogCommand {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Roll(None) => f.write_str("roll a segment of"),
            Self::Roll(Some(base)) => write!(f, "roll a segment at offset {base} of"),
            Self::Join(base) => write!(f, "join two segments at offset {base} of"),
            Self::DeleteSegments(base) => write!(f, "delete the segments below offset {base} of"),
            Self::Move(directory) => write!(f, "move to {directory} the replica of"),
            Self::Forget(below) => write!(f, "free the deleted records below offset {below} of"),
        }
    }
}

/// The text is followed by a partition.
impl fmt::Display for DiskEffect {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Fault(fault) => write!(f, "had a fault ({fault}) in"),
            Self::CheckpointLost(file) => write!(f, "lost the entry in {} for", file.name()),
            Self::CutAtBadBatch => f.write_str("cut at a bad batch its log of"),
            Self::EndMisread => f.write_str("misread the log end of"),
            Self::SetAside => f.write_str("set aside as stray its log of"),
            Self::EmptiedOnFullDisk => f.write_str("emptied on a full disk an intact segment of"),
            Self::CopyAdopted => f.write_str("replaced by an unfinished copy its log of"),
            Self::Recreated => f.write_str("created in another directory an empty log of"),
            Self::Offline => f.write_str("took offline its replica of"),
            Self::Moved(directory) => write!(f, "moved to {directory} its replica of"),
            Self::Overlapped => f.write_str("appended offsets for a second time to"),
        }
    }
}
