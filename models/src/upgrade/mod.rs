//! Handlers of upgrades: nodes that change their release, feature levels, and the membership of a KRaft cluster.
//!
//! | module | content |
//! |---|---|
//! | `broker` | a broker gets another release, registers again, or is refused |
//! | `leader` | a leader of 3.5 under a newer controller |
//! | `registration` | the active controller registers and unregisters nodes |
//! | `features` | the active controller changes levels |
//! | `elr_level` | our fix for the partitions that a change of the ELR level leaves behind |
//! | `member` | a controller of a quorum: its release, its disk, and its requests to the leader |
//! | `quorum_leader` | the leader of the quorum handles these requests, and raises `kraft.version` |
//!
//! They extend the footprints of the other handlers, which call them. [`crate::levels`] has the pure decisions.
//!
//! Differs from Kafka: a node cannot change its release under ZooKeeper. All controllers start with the scenario's release,
//! and the output of tools keeps that release's format. Brokers do not report the directories of existing replicas after 3.7-IV2.

mod broker;
mod elr_level;
mod features;
mod leader;
mod member;
mod quorum_leader;
mod registration;
