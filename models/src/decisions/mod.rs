//! Controller decisions as pure functions over partition state, shared by the KRaft and ZooKeeper controllers.

pub mod isr;
mod metadata;
pub mod partition_change;
pub mod placement;
pub mod producers;
pub mod reassignment;
pub mod sequence;
mod versions;
pub mod zk_election;
