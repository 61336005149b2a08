//! The files of the logs: segments, indexes, retention and compaction.
//!
//! The log of the model owns the bounds of its segments, its gaps and its damage, but has no bytes, times or keys. This module
//! measures each append, and orders a roll as a step of the run. The files themselves mirror the log. They are built only when
//! a tool, a task or a compacted response needs them, so a command that only looks changes nothing.
//!
//! [`Files`] has the state and answers queries. [`LogManager`] changes it. Neither performs an action or lets time pass.
//!
//! | module | job |
//! |---|---|
//! | `segments` | the state, and the segments of each replica |
//! | `appends` | the times of batches, what followers were sent, and rolls |
//! | `folders` | the files that another program finds on a disk, with their damage |
//! | `reads` | the records that consumers can read, and their timestamps |
//! | `directories` | several log directories of a broker |
//! | `tasks` | the timers and the tasks of retention and compaction |
//! | `tiers` | the sizes and ages that the handlers of tiered storage need |
//! | `listing` | prints files for `ls` and `kafka-dump-log` |
//!
//! Differs from Kafka: the timestamp of a record, and thus its age for retention, is the time at which the leader
//! appended it. By default, Kafka uses the timestamp that the producer has set. This can hide records that expire early
//! because of an old timestamp. The verdict stands, because those records are beyond their retention.

mod appends;
mod directories;
mod folders;
mod listing;
mod reads;
mod segments;
mod tasks;
mod tiers;

pub(crate) use appends::log_command;
pub(crate) use reads::{corruption_error, fetch_as, is_damaged};
pub(crate) use segments::Files;
pub(crate) use tasks::log_tasks_last;
pub(crate) use tiers::{shared_command, tiered_partitions};

pub use folders::{BatchLayout, FolderKind, SegmentLayout};
pub use segments::LogManager;
