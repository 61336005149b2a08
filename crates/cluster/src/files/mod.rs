//! The files of the logs: segments, indexes, retention and compaction.
//!
//! The model has one log without gaps for each replica. Its division into files follows from the sizes and times of its batches,
//! and from the settings of the topic when they were written. So it is computed only when a tool or a deadline needs it.
//!
//! [`Files`] has the state and answers queries. [`LogManager`] changes it. Neither performs an action or lets time pass.
//!
//! | module | job |
//! |---|---|
//! | `segments` | the state, and the segments of each replica |
//! | `reads` | the records that consumers can read, and their timestamps |
//! | `directories` | several log directories of a broker |
//! | `tasks` | the timers and the tasks of retention and compaction |
//! | `tiers` | the sizes and ages that the handlers of tiered storage need |
//! | `listing` | prints files for `ls` and `kafka-dump-log` |
//!
//! Differs from Kafka: the timestamp of a record, and thus its age for retention, is the time at which the leader
//! appended it. By default, Kafka uses the timestamp that the producer has set. This can hide records that expire early
//! because of an old timestamp.

mod directories;
mod listing;
mod reads;
mod segments;
mod tasks;
mod tiers;

pub(crate) use segments::Files;
pub(crate) use tasks::log_tasks_last;
pub(crate) use tiers::{shared_command, tiered_partitions};

pub use segments::LogManager;
