//! ZooKeeper as a single tree: sessions, ephemeral nodes, versions, conditional and multi writes, one-shot watches.

pub mod ensemble;
mod order;
mod tree;
mod writes;

use crate::state::{Slot, Value};

pub use tree::{on_isr_notice, on_quorum_restored, on_request, on_server, on_session_end};
pub use writes::on_isr_write;

pub use crate::message::zookeeper::{Changed, Order, Request, Stored, Watch, Write, ZkResponse};
pub use crate::state::zookeeper::{Path, Znode, ZooKeeper};

sim_core::footprint! { crate::Kafka, Slot, Value;
    pub struct ZooKeeperSide() {
        tree: write ZooKeeper(),
    }
}
