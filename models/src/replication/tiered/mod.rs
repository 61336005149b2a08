//! Tiered storage (KIP-405): a leader copies closed segments to a remote store, so that all replicas can delete them early.
//!
//! | module | job | in Kafka |
//! |---|---|---|
//! | `side` | the footprint, and the metadata topic | `TopicBasedRemoteLogMetadataManager` |
//! | `schedule` | finds the tasks that have work | `RemoteLogManager.onLeadershipChange` |
//! | `dispatch` | the handlers of timers, continuations and commands | |
//! | `lineage` | compares remote segments with an epoch cache | `RemoteLogManager` |
//! | `copy` | uploads segments | `RLMCopyTask`, `RLMFollowerTask` |
//! | `retention`, `expiration` | selects remote segments, and deletes them | `RLMExpirationTask` |
//! | `local` | rolls and deletes local segments | `UnifiedLog.deletableSegments` |
//! | `moved` | a leader sends a follower to the store | `ReplicaManager.handleOffsetOutOfRangeError` |
//! | `rebuild` | a follower that needs remote offsets | `TierStateMachine` |
//!
//! Consumers read through [`read_remote`](super::read_remote).
//!
//! Differs from Kafka: quotas of tiered storage and delayed uploads (KIP-1241) are not modelled. A search tries each order of
//! uploads anyway.

mod copy;
mod dispatch;
mod expiration;
mod lineage;
mod local;
mod moved;
mod rebuild;
mod retention;
mod schedule;
mod side;

pub use dispatch::{on_clean_end, on_command, on_consumer_fetch, on_continue, on_relayed, on_timer};
pub use side::TieredSide;
