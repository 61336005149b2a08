//! The settings, timers, commands and facts of tiered storage (KIP-405).

use alloc::vec::Vec;
use core::fmt;

use serde::{Deserialize, Serialize};

use super::ids::{LeaderEpoch, Offset};
use super::threads::Thread;

/// Whether a topic uses the remote store.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
pub enum RemoteStorage {
    /// `remote.storage.enable=false`. Remote segments that are left are deleted.
    #[default]
    Disabled,
    /// `remote.storage.enable=true`
    Enabled,
    /// With `remote.log.copy.disable=true`: remote segments are read and expire, but none is added.
    ReadOnly,
}

/// The settings of a topic that the tasks of tiered storage read.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
pub struct TierSettings {
    pub storage: RemoteStorage,
    /// `retention.bytes`. Without a clock, each record has one byte.
    pub retention_bytes: Option<u64>,
    /// Whether `retention.ms` sets a limit. Without a clock, records pass it by a fault of the kind `expiry`.
    pub expires_by_time: bool,
}

/// A new value of one of these settings.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum TierChange {
    /// `remote.storage.enable`. Turning it off includes the consent of `remote.log.delete.on.disable`.
    Enable(bool),
    /// `remote.log.copy.disable`
    DisableCopy(bool),
    RetentionBytes(Option<u64>),
    ExpiresByTime(bool),
}

impl TierSettings {
    /// Returns these settings with one change.
    #[must_use]
    pub fn with(mut self, change: TierChange) -> Self {
        use RemoteStorage::{Disabled, Enabled, ReadOnly};
        match (change, self.storage) {
            (TierChange::Enable(false), _) => self.storage = Disabled,
            (TierChange::Enable(true), Disabled) | (TierChange::DisableCopy(false), ReadOnly) => self.storage = Enabled,
            (TierChange::DisableCopy(true), Enabled) => self.storage = ReadOnly,
            (TierChange::Enable(true) | TierChange::DisableCopy(_), _) => {}
            (TierChange::RetentionBytes(limit), _) => self.retention_bytes = limit,
            (TierChange::ExpiresByTime(expires), _) => self.expires_by_time = expires,
        }
        self
    }
}

impl fmt::Display for TierChange {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Enable(value) => write!(f, "remote.storage.enable={value}"),
            Self::DisableCopy(value) => write!(f, "remote.log.copy.disable={value}"),
            Self::RetentionBytes(Some(limit)) => write!(f, "retention.bytes={limit}"),
            Self::RetentionBytes(None) => f.write_str("retention.bytes=-1"),
            Self::ExpiresByTime(true) => f.write_str("a limit in retention.ms"),
            Self::ExpiresByTime(false) => f.write_str("retention.ms=-1"),
        }
    }
}

/// The offsets below which retention may delete the records of a partition. Both only rise.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
pub struct Expired {
    /// The records below it are older than `retention.ms`.
    pub by_time: Offset,
    /// With a clock: the records from it on have `retention.bytes`. No decision reads it, because Kafka adds up segments instead.
    pub by_size: Offset,
}

/// The timers of a replica for tiered storage. Each is armed only while it has an effect, so that a cluster becomes quiescent.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum TierTimer {
    /// The broker reads the new events of `__remote_log_metadata`.
    ReadMetadata,
    /// Without a clock: the active segment is closed.
    Roll,
    /// A run of the leader's copy task.
    Copy,
    /// A run of the leader's expiration task.
    Expire,
    /// A run of a follower's task.
    Follow,
    /// Without a clock: the oldest local segment passes its local retention.
    DeleteLocal,
    /// With a clock: the leader's tasks run again after a failure.
    Retry,
    /// Without a clock, as a fault: records pass `retention.ms`.
    Age,
    /// Without a clock, as a fault: the request of this thread to the store fails.
    Fail(Thread),
}

impl fmt::Display for TierTimer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::ReadMetadata => f.write_str("reads the remote log metadata"),
            Self::Roll => f.write_str("rolls a segment"),
            Self::Copy => f.write_str("runs its copy task"),
            Self::Expire => f.write_str("runs its expiration task"),
            Self::Follow => f.write_str("runs its follower task"),
            Self::DeleteLocal => f.write_str("applies the local retention"),
            Self::Retry => f.write_str("resumes its remote log tasks"),
            Self::Age => f.write_str("has records that pass retention.ms"),
            Self::Fail(thread) => write!(f, "gets an error of the remote store in its {thread}"),
        }
    }
}

/// Whether the remote store serves requests.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
pub enum StoreHealth {
    #[default]
    Up,
    /// Each request fails.
    Down,
}

/// An input of an operator, or of a driver that has the sizes and times of records.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum TierCommand {
    /// The topic gets these settings.
    Configure(TierSettings),
    /// Records have passed the limits of retention.
    Expire(Expired),
    /// An outage of the store begins or ends.
    Store(StoreHealth),
    /// The files of the replica have these segments, each with its base offset and its bytes.
    Segments(Vec<(Offset, u64)>),
    /// The local segments below this offset have passed `local.retention.ms` or `local.retention.bytes`.
    RetainLocal(Offset),
    /// In a search: an operator changes one setting, and the others keep their present values.
    Alter(TierChange),
}

impl fmt::Display for TierCommand {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Configure(settings) => f.write_str(match settings.storage {
                RemoteStorage::Disabled => "the topic gets settings without remote storage",
                RemoteStorage::Enabled => "the topic gets settings with remote storage",
                RemoteStorage::ReadOnly => "the topic gets remote.log.copy.disable=true",
            }),
            Self::Alter(change) => write!(f, "the topic gets {change}"),
            Self::Expire(expired) => {
                let below = expired.by_time.max(expired.by_size);
                write!(f, "the records below offset {below} pass their retention")
            }
            Self::Store(StoreHealth::Down) => f.write_str("the remote store fails"),
            Self::Store(StoreHealth::Up) => f.write_str("the remote store works again"),
            Self::Segments(segments) => write!(f, "the number of local segments is {}", segments.len()),
            Self::RetainLocal(below) => write!(f, "the segments below offset {below} pass their local retention"),
        }
    }
}

/// The offsets of a segment.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub struct Extent {
    pub base: Offset,
    /// The offset after its last record.
    pub end: Offset,
}

impl fmt::Display for Extent {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}-{}", self.base, self.end.0.saturating_sub(1))
    }
}

/// Why a leader deletes a remote segment.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Deletion {
    Retention,
    BelowLogStart,
    /// Its leader epochs are all below the first one of the leader's epoch cache.
    OlderEpochs,
    /// Its upload or an earlier deletion has failed.
    Unfinished,
    StorageDisabled,
}

impl fmt::Display for Deletion {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Retention => "it is past the retention",
            Self::BelowLogStart => "it is below the log start",
            Self::OlderEpochs => "its epochs are older than the epoch cache",
            Self::Unfinished => "an earlier request for it did not finish",
            Self::StorageDisabled => "remote storage is disabled",
        })
    }
}

/// Something that a replica has done for tiered storage. Its text continues the name of the broker.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum TierFact {
    Rolled(Offset),
    /// It counts the records below this offset as copied.
    FoundCopied(Offset),
    CopyStarted(Extent),
    Uploaded(Extent),
    CopyFinished(Extent),
    /// Its first local segment now begins at this offset.
    DeletedLocal(Offset),
    RaisedLogStart(Offset),
    /// The records below this offset are older than `retention.ms`.
    Aged(Offset),
    DeleteStarted(Extent, Deletion),
    Deleted(Extent),
    DeleteFinished(Extent),
    /// A follower's lookup has found no remote segment below this offset.
    LookupFailed(Offset),
    /// A follower has emptied its log and its epoch cache, to continue at this offset.
    Emptied(Offset),
    /// A follower has adopted an epoch cache that begins with this epoch.
    AdoptedEpochs(LeaderEpoch),
    Rebuilt,
    RequestFailed(Thread),
}

impl fmt::Display for TierFact {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Rolled(base) => write!(f, "rolls a new segment at offset {base}"),
            Self::FoundCopied(end) => write!(f, "counts the offsets below {end} as copied"),
            Self::CopyStarted(segment) => write!(f, "writes COPY_SEGMENT_STARTED for segment {segment}"),
            Self::Uploaded(segment) => write!(f, "uploads segment {segment}"),
            Self::CopyFinished(segment) => write!(f, "writes COPY_SEGMENT_FINISHED for segment {segment}"),
            Self::DeletedLocal(below) => write!(f, "deletes its local segments below offset {below}"),
            Self::RaisedLogStart(start) => write!(f, "raises its log start offset to {start}"),
            Self::Aged(below) => write!(f, "has records below offset {below} that pass retention.ms"),
            Self::DeleteStarted(segment, why) => {
                write!(f, "writes DELETE_SEGMENT_STARTED for segment {segment}: {why}")
            }
            Self::Deleted(segment) => write!(f, "deletes segment {segment} from the remote store"),
            Self::DeleteFinished(segment) => write!(f, "writes DELETE_SEGMENT_FINISHED for segment {segment}"),
            Self::LookupFailed(below) => write!(f, "finds no remote segment for the record before offset {below}"),
            Self::Emptied(base) => write!(f, "empties its log and its epoch cache to continue at offset {base}"),
            Self::AdoptedEpochs(first) => write!(f, "reads the leader epochs from epoch {} on from the store", first.0),
            Self::Rebuilt => f.write_str("reads the producer snapshot from the store"),
            Self::RequestFailed(thread) => TierTimer::Fail(*thread).fmt(f),
        }
    }
}
