//! The work that a thread has begun on a replica, and continues in a later step.

use alloc::vec::Vec;
use core::fmt;

use serde::{Deserialize, Serialize};

use super::tiered::{RemoteSegment, SegmentId, StoredSegment};
use crate::message::Fetched;
use crate::terms::Thread;
use crate::terms::ids::{BrokerId, LeaderEpoch, Offset};
use crate::terms::tiered::Deletion;

/// An interrupted thread.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub struct Continuation {
    pub thread: Thread,
    /// The broker that it works for. A network thread has a continuation for each follower; other threads name their own broker.
    pub peer: BrokerId,
    pub next: NextStep,
}

/// The next step of a thread, with the values that it has read so far. Its text continues the name of the broker.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum NextStep {
    /// Truncates the log, because this epoch ended at this offset on the leader.
    Truncate(LeaderEpoch, Offset),
    /// Writes a response to the socket. Its records are a range of the file, which is read only now.
    SendRecords(Fetched),
    /// A step that uses the remote store or its metadata.
    Remote(RemoteStep),
}

/// The next step of a copy, a deletion or a rebuild.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum RemoteStep {
    Upload(RemoteSegment, StoredSegment),
    FinishCopy(RemoteSegment),
    StartDelete(Deletions),
    Delete(Deletions),
    FinishDelete(Deletions),
    /// Empties the log, to continue after this segment with this log start offset.
    EmptyLog(RemoteSegment, Offset),
    ReadEpochs(SegmentId),
    ReadProducers(SegmentId),
}

/// The rest of a run of the expiration task.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
pub struct Deletions {
    /// The segments to delete, in order.
    pub segments: Vec<(RemoteSegment, Deletion)>,
    /// The log start offset after those that retention deletes, unless it is set already.
    pub log_start: Option<Offset>,
}

impl NextStep {
    /// Whether it is a request to the remote store, which can fail.
    pub(crate) fn is_store_request(&self) -> bool {
        use RemoteStep::{Delete, ReadEpochs, ReadProducers, Upload};
        matches!(
            self,
            Self::Remote(Upload(..) | Delete(_) | ReadEpochs(_) | ReadProducers(_))
        )
    }
}

impl fmt::Display for NextStep {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Truncate(epoch, end) => write!(f, "truncates its log, because epoch {} ended at {end}", epoch.0),
            Self::SendRecords(response) => write!(f, "sends what its file now has from offset {} on", response.from),
            Self::Remote(_) => f.write_str("continues its work with the remote store"),
        }
    }
}
