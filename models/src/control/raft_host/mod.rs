//! The KRaft quorum of a cluster. Each process runs the handlers of [`crate::consensus::raft`]; controllers and brokers use its metadata log. Kafka:
//! `SharedServer`, `RaftManager`, `QuorumController`, `NodeToControllerChannelManager`.
//!
//! | module | content |
//! |---|---|
//! | [`roster`] | members of the quorum, and processes that are both broker and controller |
//! | [`manager`] | the raft member of a process: runs the `raft` handlers and translates their effects |
//! | `clock` | timers of a member, with a clock |
//! | [`controller`] | the controller, which delays responses until commit and reverts uncommitted decisions |
//! | [`committed`] | committed metadata, for properties |
//! | `channel` | requests from a broker to the active controller |

mod channel;
mod clock;
mod committed;
pub(crate) mod controller;
pub(crate) mod manager;

pub(crate) use channel::{on_channel, on_forward, on_refused};
pub(crate) use clock::{on_timer, span};
pub use controller::{ActiveSide, QuorumControllerSide};
pub use manager::{ObserverSide, Part, VoterSide};
