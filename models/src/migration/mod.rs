//! The migration from ZooKeeper to KRaft and its rollback (KIP-866), by the rules of Kafka 3.9.
//!
//! A migrating cluster is a cluster with ZooKeeper that also has a KRaft controller. Both control planes keep their handlers. The handlers
//! here select between them by the mode of a broker, and add the driver.
//!
//! Differs from Kafka: in a migration, ZooKeeper is one tree without Zab, so no read is stale. The brokers have release 3.9, and
//! a search cannot have groups or transactions.
//!
//! Differs from Kafka: during a migration, the brokers' log lines, `meta.properties` and the tools keep the format of ZooKeeper
//! mode. The driver writes no log lines.

pub(crate) mod broker;
mod driver;
mod lifecycle;
mod propagator;
pub(crate) mod quorum;
pub(crate) mod replica;
mod sides;
mod zk_writer;
pub(crate) mod znodes;

pub(crate) use driver::{on_connection_lost, on_response};
pub(crate) use sides::{ModeSide, ProcessSide, QuorumSide, TreeSide};
