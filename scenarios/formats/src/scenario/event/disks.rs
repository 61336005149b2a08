//! The values in the events of files and log directories, and the commands that these events stand for.

use models::terms::disks::{
    BackupId, CheckpointFile, Cut, Damage, DirectoryChange, DirectoryIndex, FileFault, IndexEntry, Position, TextFault,
};
use models::terms::ids::Offset;
use serde::{Deserialize, Serialize};
use sim_tools::command::disks::ReplicaChange;

/// A place in the log of a replica.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum LogPosition {
    /// The first batch or segment. As a number, the first offset.
    #[default]
    First,
    /// The batch or segment in the middle. As a number, the offset of that batch.
    Middle,
    /// The last batch or segment. As a number, the log end offset.
    Last,
    /// The batch or segment that has this offset. Example: `Offset(22)`.
    Offset(u32),
}

/// The damaged part of a batch.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum BatchPart {
    /// A byte of a record changes, so the checksum fails.
    #[default]
    Body,
    /// The header is zeroed.
    Header,
    /// The base offset rises by 1024. The checksum does not cover it.
    Offset,
    /// The leader epoch rises by 64. The checksum does not cover it.
    Epoch,
}

/// A file of a replica, or of its log directory.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum RemovedFile {
    /// The whole folder of the replica.
    Folder,
    /// The `.log` file of a segment.
    Segment,
    /// The `.index` file of a segment.
    Index,
    /// `leader-epoch-checkpoint`
    LeaderEpochs,
    /// `partition.metadata`
    PartitionMetadata,
    /// `replication-offset-checkpoint` of the directory.
    HighWatermarks,
    /// `recovery-point-offset-checkpoint` of the directory.
    RecoveryPoints,
    /// `log-start-offset-checkpoint` of the directory.
    LogStartOffsets,
    /// `.kafka_cleanshutdown` of the directory.
    CleanShutdown,
}

/// A text file of a replica, or of its log directory.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum SpoiledFile {
    /// `leader-epoch-checkpoint`. Its number is the start offset of the last epoch.
    LeaderEpochs,
    /// `partition.metadata`. Any number stands for the id of another topic.
    PartitionMetadata,
    /// `replication-offset-checkpoint` of the directory.
    HighWatermarks,
    /// `recovery-point-offset-checkpoint` of the directory.
    RecoveryPoints,
    /// `log-start-offset-checkpoint` of the directory.
    LogStartOffsets,
}

/// A change of a log directory.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum LogDirChange {
    /// No file of it can be opened.
    Fail,
    /// It is back as it was. The broker uses it from its next start on.
    Repair,
    /// Another program takes all free space.
    Fill,
    /// It has free space again.
    Free,
    /// It is empty and formatted. The broker must be stopped.
    Replace,
    /// It leaves `log.dirs`. The broker must be stopped.
    Drop,
    /// An operator takes a copy of it.
    Copy,
    /// The last copy replaces it. The broker must be stopped.
    Restore,
}

impl LogPosition {
    fn of_model(self) -> Position {
        match self {
            Self::First => Position::First,
            Self::Middle => Position::Middle,
            Self::Last => Position::Last,
            Self::Offset(offset) => Position::At(Offset(offset)),
        }
    }

    /// Returns the fault that ends a segment at this batch.
    pub(super) fn shortening(self, is_inside: bool, is_indexed: bool) -> ReplicaChange {
        let cut = if is_inside { Cut::Inside } else { Cut::Before };
        let entry = if is_indexed {
            IndexEntry::Beyond
        } else {
            IndexEntry::Within
        };
        ReplicaChange::Fault(FileFault::Shorten(self.of_model(), cut, entry))
    }
}

impl BatchPart {
    pub(super) fn change(self, batch: LogPosition) -> ReplicaChange {
        let damage = match self {
            Self::Body => Damage::Body,
            Self::Header => Damage::Header,
            Self::Offset => Damage::Offset,
            Self::Epoch => Damage::Epoch,
        };
        ReplicaChange::Fault(FileFault::Damage(batch.of_model(), damage))
    }
}

impl RemovedFile {
    pub(super) fn change(self, segment: LogPosition) -> ReplicaChange {
        ReplicaChange::Fault(match self {
            Self::Folder => FileFault::RemoveFolder,
            Self::Segment => FileFault::RemoveSegment(segment.of_model()),
            Self::Index => FileFault::RemoveIndex(segment.of_model()),
            Self::LeaderEpochs => FileFault::EpochFile(TextFault::Removed),
            Self::PartitionMetadata => FileFault::TopicIdFile(TextFault::Removed),
            Self::HighWatermarks => return ReplicaChange::RemoveCheckpoint(CheckpointFile::HighWatermarks),
            Self::RecoveryPoints => return ReplicaChange::RemoveCheckpoint(CheckpointFile::RecoveryPoints),
            Self::LogStartOffsets => return ReplicaChange::RemoveCheckpoint(CheckpointFile::LogStartOffsets),
            Self::CleanShutdown => return ReplicaChange::RemoveMarker,
        })
    }
}

impl SpoiledFile {
    pub(super) fn change(self, number: Option<LogPosition>) -> ReplicaChange {
        let number = number.map(LogPosition::of_model);
        let fault = number.map_or(TextFault::Malformed, TextFault::WrongNumber);
        let file = match self {
            Self::LeaderEpochs => return ReplicaChange::Fault(FileFault::EpochFile(fault)),
            Self::PartitionMetadata => return ReplicaChange::Fault(FileFault::TopicIdFile(fault)),
            Self::HighWatermarks => CheckpointFile::HighWatermarks,
            Self::RecoveryPoints => CheckpointFile::RecoveryPoints,
            Self::LogStartOffsets => CheckpointFile::LogStartOffsets,
        };
        match number {
            Some(number) => ReplicaChange::Fault(FileFault::WrongCheckpoint(file, number)),
            None => ReplicaChange::SpoilCheckpoint(file),
        }
    }
}

impl LogDirChange {
    pub(super) fn of_model(self) -> DirectoryChange {
        match self {
            Self::Fail => DirectoryChange::Fail,
            Self::Repair => DirectoryChange::Repair,
            Self::Fill => DirectoryChange::Fill,
            Self::Free => DirectoryChange::Free,
            Self::Replace => DirectoryChange::Replace,
            Self::Drop => DirectoryChange::Drop,
            Self::Copy => DirectoryChange::Save(BackupId(0)),
            Self::Restore => DirectoryChange::Restore(BackupId(0)),
        }
    }
}

/// Returns the directory with a number from 1. The validation refuses 0.
pub(super) fn directory_index(number: u8) -> DirectoryIndex {
    DirectoryIndex(number.saturating_sub(1))
}
