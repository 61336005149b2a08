//! The KRaft metadata quorum as a separate model: voters and observers, elections, the replicated log, and the controller that runs on
//! top of it. Kafka: KIP-595, KIP-630, KIP-853, KIP-996; `KafkaRaftClient`, `QuorumState`, `QuorumController`.
//!
//! | module | content |
//! |---|---|
//! | [`rules`] | switches |
//! | [`message::raft`](crate::message::raft) | messages between members, and the entries of the log |
//! | `slots` | values of the slots, and the footprints of the handlers |
//! | `log`, [`member`] | state of a member on disk and in memory |
//! | `election`, `replication`, `reconfig`, `process` | handlers |
//! | `machine`, `controller` | the state machine that applies the log, and its handlers |
//! | `model`, `step` | offers and dispatch |
//! | [`ledger`] | facts and the ledger that records them |
//! | [`settle`] | the settled quorum that a run starts from |
//! | [`mirror`] | symmetry reduction for interchangeable voters |
//!
//! The model has no clock. The role of a member determines which timers can fire, and a budget limits how often they do.

mod config;
mod controller;
pub(crate) mod election;
pub mod ledger;
mod log;
mod machine;
pub mod member;
pub mod mirror;
mod model;
pub(crate) mod process;
pub(crate) mod reconfig;
pub(crate) mod replication;
pub mod rules;
pub mod settle;
mod slots;
pub(crate) mod step;

pub use config::{Config, Flushing};
pub use log::Log;
pub use machine::Controller;
pub use slots::{Command, Context, ControllerSide, Raft, Side, Stage, Timer, Value, World, WriteSide};
