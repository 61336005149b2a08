//! The threads of a broker that work on a replica in several steps.

use core::fmt;

use serde::{Deserialize, Serialize};

/// A thread that can be interrupted between two steps of its work on a replica.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Thread {
    /// `ReplicaFetcherThread`
    Fetcher,
    /// The `Processor` that writes responses to the socket of another broker.
    Network,
    /// `RLMCopyTask`
    Copy,
    /// `RLMExpirationTask`
    Expiration,
}

impl fmt::Display for Thread {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Fetcher => "fetcher",
            Self::Network => "network thread",
            Self::Copy => "copy task",
            Self::Expiration => "expiration task",
        })
    }
}
