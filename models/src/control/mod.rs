//! Control planes: the KRaft controller and its quorum, the ZooKeeper-mode controller, and ZooKeeper.

mod command_result;
pub(crate) mod kraft;
pub(crate) mod raft_host;
pub(crate) mod zk;
pub(crate) mod zookeeper;
