//! The ZooKeeper ensemble as a separate model: election, discovery, synchronization, broadcast (Zab). ZooKeeper: `FastLeaderElection`,
//! `Leader`, `Learner`, `SyncRequestProcessor`.
//!
//! | module | content |
//! |---|---|
//! | [`rules`] | switches |
//! | [`message`] | messages between servers and with the client, and transactions |
//! | [`slots`] | values of the slots, and the footprints of the handlers |
//! | [`member`] | state of a server on disk and in memory |
//! | `election`, `broadcast`, `process` | handlers |
//! | [`session`], [`connections`] | state of a client, and of its connections to a server |
//! | [`client`], [`service`] | a client that moves between servers, and how servers handle its requests |
//! | [`ledger`] | facts and the ledger that records them |
//! | [`settle`] | the settled ensemble that a run starts from |
//!
//! The model has no clock. The role of a server determines which timers can fire, and a budget limits how often they do.

pub mod broadcast;
pub mod client;
pub(crate) mod config;
pub mod connections;
pub mod election;
pub(crate) mod ledger;
pub mod member;
mod model;
pub mod process;
pub(crate) mod rules;
pub mod service;
pub(crate) mod session;
pub mod settle;
pub(crate) mod slots;
pub mod step;

pub use config::Config;
pub use ledger::{Fact, Ledger};
pub use rules::Rules;
pub use session::Client;
pub use slots::{ClientSide, Command, Context, Side, Stages, Timer, Value, World, Zab};
