//! Requests of clients outside the simulation, one for each partition.
//!
//! Sessions and traces store these values. A new release may add variants, and optional fields.

use core::fmt;

use serde::{Deserialize, Serialize};

use crate::terms::ids::{LeaderEpoch, Offset, Partition, RecordId};
use crate::terms::{Acks, Records};

/// A request of a client outside the simulation. The client selects the broker, and decides about timeouts and retries.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Relayed {
    /// Appends a batch (`Produce`).
    Produce {
        /// The id of the first record. The others have the next ones.
        first: RecordId,
        /// The number of records, at least 1.
        count: u32,
        /// The `acks` setting.
        acks: Acks,
        /// The place of the batch among those of its producer in this log.
        sequence: Sequence,
    },
    /// Ends the wait of the batch with this first record, because the timeout of its request is over.
    Expire(RecordId),
    /// Reads records (`Fetch`).
    Read {
        /// The client's leader epoch.
        epoch: Option<LeaderEpoch>,
        /// The fetch offset.
        from: Offset,
        /// The number of records that fit into the response.
        records_max: u32,
    },
    /// Requests the high watermark (`ListOffsets`), with the client's leader epoch.
    EndOffset(Option<LeaderEpoch>),
    /// Requests the end offset of an epoch (`OffsetForLeaderEpoch`).
    EpochEnd {
        /// The client's leader epoch.
        epoch: Option<LeaderEpoch>,
        /// The epoch to look up.
        asked: LeaderEpoch,
    },
    /// Releases the memory of deleted records below this offset. Has no response.
    Forget(Offset),
}

/// The place of a batch among those that a log has of its producer. See [`crate::decisions::sequence`].
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Sequence {
    /// It is the next one, or its producer is not idempotent.
    Next,
    /// The log has it.
    Repeated,
    /// It leaves a gap, or is older than the last five batches.
    OutOfOrder,
    /// The log has a batch with a later producer epoch.
    Fenced,
}

impl Relayed {
    /// Returns the ids of `count` records from `first` on.
    pub fn records(first: RecordId, count: u32) -> Records {
        (first.0..first.0.saturating_add(count)).map(RecordId).collect()
    }

    /// Describes the request. `partition` is the name of its partition.
    pub fn text<P: fmt::Display>(self, partition: P) -> impl fmt::Display {
        Text(self, partition)
    }
}

struct Text<P = Partition>(Relayed, P);

impl<P: fmt::Display> fmt::Display for Text<P> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self(request, partition) = self;
        match request {
            Relayed::Produce { first, count, acks, .. } => {
                write!(f, "produce {first}")?;
                if *count > 1 {
                    write!(f, " to {}", RecordId(first.0.saturating_add(count - 1)))?;
                }
                write!(f, " in {partition} (acks={})", acks.text())
            }
            Relayed::Expire(first) => write!(f, "the request with {first} in {partition} times out"),
            Relayed::Read { from, .. } => write!(f, "read {partition} from offset {from}"),
            Relayed::EndOffset(_) => write!(f, "request the end offset of {partition}"),
            Relayed::EpochEnd { asked, .. } => write!(f, "request the end of {asked} in {partition}"),
            Relayed::Forget(below) => write!(f, "forget the deleted records of {partition} below {below}"),
        }
    }
}
