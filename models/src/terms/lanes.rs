//! Lanes: the connections between two nodes.

use core::fmt;

use serde::{Deserialize, Serialize};

use super::ids::Partition;
use super::members;

/// The connections between two nodes. Each is FIFO; there is no order between them.
///
/// Differs from Kafka: each partition has its own connections for fetches and ISR changes, and they can fail alone.
/// Kafka puts all partitions of two brokers into one request, so the model allows more orders of events than Kafka. It
/// can hide one partition that blocks another in a shared request, as in `AlterPartitionManager`.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Lane {
    /// Registration, heartbeats, and their responses.
    Control,
    /// Committed metadata, from the controller to a broker.
    Metadata,
    /// ISR changes that a leader requests, and the responses.
    Alter(Partition),
    /// Fetches of a follower, and the responses.
    Fetch(Partition),
    /// Requests of a client, and the responses.
    Client,
    /// A broker's session with ZooKeeper.
    Session,
    /// Requests of a ZooKeeper-mode controller. The controller retries them until the broker accepts them. Kafka:
    /// `ControllerChannelManager`.
    Channel,
    /// Requests between members of the quorum, on the connection that the sender opened.
    Ask,
    /// Responses between members of the quorum, on the connection that the receiver opened.
    Answer,
    /// Markers from a transaction coordinator to a leader, and the responses.
    Markers,
    /// A leader's questions to a transaction coordinator, and the responses.
    Verification,
}

impl Lane {
    /// Returns a unique number of 24 bits.
    #[inline]
    pub(crate) const fn key(self) -> u64 {
        match self {
            Self::Control => 0,
            Self::Metadata => 1,
            Self::Client => 2,
            Self::Session => 3,
            Self::Channel => 4,
            Self::Ask => 5,
            Self::Answer => 6,
            Self::Markers => 7,
            Self::Verification => 8,
            Self::Alter(partition) => 0x1_0000 | partition.0 as u64,
            Self::Fetch(partition) => 0x2_0000 | partition.0 as u64,
        }
    }

    /// Returns true for the lanes between transaction coordinators and leaders.
    pub(crate) const fn is_of_transactions(self) -> bool {
        matches!(self, Self::Markers | Self::Verification)
    }
}

impl fmt::Display for Lane {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Control => f.write_str("control"),
            Self::Metadata => f.write_str("metadata"),
            Self::Alter(partition) => write!(f, "alter {partition}"),
            Self::Fetch(partition) => write!(f, "fetch {partition}"),
            Self::Client => f.write_str("client"),
            Self::Session => f.write_str("session"),
            Self::Channel => f.write_str("channel"),
            Self::Ask => f.write_str("ask"),
            Self::Answer => f.write_str("answer"),
            Self::Markers => f.write_str("markers"),
            Self::Verification => f.write_str("verification"),
        }
    }
}

impl From<members::Lane> for Lane {
    fn from(lane: members::Lane) -> Self {
        match lane {
            members::Lane::Ask => Self::Ask,
            members::Lane::Answer => Self::Answer,
        }
    }
}
