//! The output of Kafka's command-line tools, as pure functions from plain data to text, byte for byte.
//!
//! This module does not depend on the simulated cluster. Callers fill the structs of [`view`], and get a [`ToolOutput`](output::ToolOutput)
//! back.
//! The output is based on recordings of real clusters. Comments mark the parts that are based only on Kafka's source.

pub mod configs;
pub mod containers;
pub mod describe;
pub mod dump_log;
pub mod election;
pub mod endpoints;
pub mod features;
pub mod files;
pub mod group_offsets;
pub mod groups;
pub mod java_hash;
pub mod kcat;
pub mod log_dirs;
pub mod logs;
pub mod output;
pub mod partitioner;
pub mod pasted;
pub mod perf;
pub(crate) mod produced;
pub mod quorum;
pub mod reassign;
pub mod records;
mod release;
pub mod storage;
pub mod topics;
pub mod transactions;
pub mod usage;
pub mod verifiable;
pub mod view;

pub use release::{Dialect, KafkaRelease, Release};
