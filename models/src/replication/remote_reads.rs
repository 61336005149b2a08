//! Reads the records that a replica has only in the remote store. Kafka: `RemoteLogManager.read`.

use core::fmt;

use crate::state::log::Log;
use crate::state::tiered::{MetadataCache, RemoteStore};
use crate::terms::ids::{LeaderEpoch, Offset};
use crate::terms::{Batch, Code};

/// Why a replica cannot read an offset below its local segments.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum RemoteReadError {
    /// The local log start offset claims that the offset is on the disk.
    TakenForLocal,
    NoEpoch,
    NoSegment(LeaderEpoch),
    /// The metadata has a segment whose files are deleted.
    NoObject,
}

impl RemoteReadError {
    /// The error that a consumer gets.
    pub fn code(self) -> Code {
        match self {
            Self::TakenForLocal | Self::NoEpoch | Self::NoSegment(_) => Code::OffsetOutOfRange,
            Self::NoObject => Code::UnknownServerError,
        }
    }
}

impl fmt::Display for RemoteReadError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::TakenForLocal => f.write_str("it looks for the offset on its disk, where no segment has it"),
            Self::NoEpoch => f.write_str("its epoch cache has no epoch for the offset"),
            Self::NoSegment(epoch) => write!(f, "the lookup of the offset in {epoch} finds no remote segment"),
            Self::NoObject => f.write_str("the remote segment is deleted"),
        }
    }
}

/// Returns the batches of one remote segment, starting with the one that contains the offset. It ignores an outage of the store.
///
/// # Errors
/// If the replica's own epoch cache and this metadata do not lead to a segment.
pub fn read_remote<'s>(
    log: &Log,
    metadata: &MetadataCache,
    store: &'s RemoteStore,
    offset: Offset,
) -> Result<&'s [Batch], RemoteReadError> {
    if offset >= log.local_start() {
        return Err(RemoteReadError::TakenForLocal);
    }
    let epoch = log.epoch_at(offset).ok_or(RemoteReadError::NoEpoch)?;
    let segment = metadata
        .lookup(epoch, offset)
        .ok_or(RemoteReadError::NoSegment(epoch))?;
    let files = store.objects.get(&segment.id).filter(|_| store.topic == log.topic());
    let batches = &files.ok_or(RemoteReadError::NoObject)?.batches;
    Ok(&batches[batches.partition_point(|batch| batch.end() <= offset)..])
}
