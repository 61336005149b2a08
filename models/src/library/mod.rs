//! The rules of Kafka's client libraries, without a broker or a network.
//!
//! `application` applies `subscription`, `numbering` and `transaction` to the slots of a search. A timed run hosts
//! [`consumer`] and [`transactional`], which add the timers and settings of a real library to the same rules.
//!
//! | module | job |
//! |---|---|
//! | `subscription` | the positions of a consumer, and its requests about offsets |
//! | `numbering` | the epoch and the sequence numbers of a producer |
//! | `transaction` | the requests of a producer to its coordinator |
//! | [`producer`] | batches, requests in flight, retries and the partitioner, for searches and timed runs |
//! | [`consumer`] | heartbeats, fetches, commit modes, reset policies and metadata |
//! | [`transactional`] | the calls of a transactional producer, and the errors that last |

pub mod consumer;
mod numbering;
pub mod producer;
pub(crate) mod subscription;
mod transaction;
pub mod transactional;

use crate::coordinator::CoordinatorError;

impl CoordinatorError {
    /// Returns true if the client must look its coordinator up again.
    pub fn misses_coordinator(self) -> bool {
        matches!(self, Self::NotCoordinator | Self::CoordinatorNotAvailable)
    }

    /// Returns true if the client repeats its request.
    pub fn is_retriable(self) -> bool {
        self.misses_coordinator() || self == Self::ConcurrentTransactions
    }
}
