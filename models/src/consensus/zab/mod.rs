//! The ZooKeeper ensemble as a separate model: election, discovery, synchronization, broadcast (Zab). ZooKeeper: `FastLeaderElection`,
//! `Leader`, `Learner`, `SyncRequestProcessor`.
//!
//! | module | content |
//! |---|---|
//! | `rules` | switches |
//! | [`message::zab`](crate::message::zab) | messages between servers and with the client, and transactions |
//! | `slots` | values of the slots, and the footprints of the handlers |
//! | [`member`] | state of a server on disk and in memory |
//! | `election`, `broadcast`, `process` | handlers |
//! | `session`, `connections` | state of a client, and of its connections to a server |
//! | `client`, `service` | a client that moves between servers, and how servers handle its requests |
//! | `ledger` | facts and the ledger that records them |
//! | [`settle`] | the settled ensemble that a run starts from |
//!
//! The model has no clock. The role of a server determines which timers can fire, and a budget limits how often they do.

pub(crate) mod broadcast;
pub(crate) mod client;
mod config;
pub(crate) mod connections;
pub(crate) mod election;
mod ledger;
pub mod member;
mod model;
pub(crate) mod process;
mod rules;
pub(crate) mod service;
mod session;
pub mod settle;
mod slots;
pub(crate) mod step;

pub use config::Config;
pub use ledger::{Fact, Ledger};
pub use rules::Rules;
pub use session::Client;
pub use slots::{ClientSide, Command, Context, Side, Stages, Timer, Value, World, Zab};
