//! Kafka's coordinators as pure handlers, without a broker or a clock.
//!
//! A host gives a handler requests, fired timers and completed writes. The handler returns responses, timers and entries for its
//! log. A new coordinator loads its state from these entries.

mod error;
pub mod group;
mod terms;
pub mod txn;

pub use error::CoordinatorError;
pub use terms::{PartitionCounts, Partitions, RequestId, TopicPartition, TxnResult};
