//! A ZooKeeper ensemble of several servers instead of the single tree. Each server runs the handlers of [`crate::consensus::zab`], and applies
//! committed transactions to its own tree. The ZooKeeper client of a broker is connected to one of the servers.
//!
//! | module | content |
//! |---|---|
//! | [`server`] | a server, which runs the handlers of both models and translates their effects |
//! | `clock` | election timeouts of the servers |
//! | [`session`] | the ZooKeeper client of a broker: its current server and the last zxid it has seen |
//!
//! Without a clock, the session of an unreachable broker can end without spending budget. All servers track such brokers. A server
//! without a leader can also start a few elections without spending budget.
//!
//! The slot `ZooKeeper` holds the reference tree for properties and outputs. The first server that commits a transaction also applies it
//! there. Server handlers never read this slot.

mod clock;
pub(crate) mod server;
pub(crate) mod session;

use crate::config::Config;
use crate::terms::ids::{BrokerId, Node, ServerId};
use crate::terms::members::NodeId;
pub(crate) use clock::span;
pub use server::ServerSide;
pub use session::SessionSide;

/// Returns the client id of a broker in the ensemble.
pub(crate) fn client(config: &Config, id: BrokerId) -> NodeId {
    let number = config.broker_ids().position(|other| other == id);
    NodeId::client(number.expect("a broker that acts is in the configuration") as u8)
}

/// Returns the node for a server id or a broker's client id.
pub(crate) fn node(config: &Config, id: NodeId) -> Node {
    let client = config.broker_ids().find(|broker| client(config, *broker) == id);
    client.map_or(Node::Server(ServerId(id.0)), Node::Broker)
}
