//! Values of the slots: state of brokers, clients, replicas and controllers, with methods that change nothing else.

pub mod application;
pub mod broker;
pub mod client;
pub mod coordinator;
pub mod departures;
pub mod ensemble;
pub mod kraft;
pub mod ledger;
pub mod log;
pub mod raft_host;
pub mod remarks;
pub mod replica;
pub mod sender;
pub mod silences;
pub mod slots;
mod sums;
pub mod zk;
pub mod zookeeper;

pub use slots::{Links, Slot, Value};
