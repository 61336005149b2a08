//! Control planes: the KRaft controller and its quorum, the ZooKeeper-mode controller, and ZooKeeper.

mod command_result;
pub mod kraft;
pub mod raft_host;
pub mod zk;
pub mod zookeeper;
