//! The protocol and the timeouts of a group member.

use serde::{Deserialize, Serialize};
use sim_core::Span;

/// A value of `group.protocol`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Protocol {
    /// The leader of the group assigns the partitions, after all members have joined.
    #[default]
    Classic,
    /// The coordinator assigns the partitions (KIP-848).
    Consumer,
}

/// The timeouts of a member. With the consumer protocol, the coordinator sets the session and the heartbeat.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Times {
    /// `session.timeout.ms`
    pub session: Span,
    /// `heartbeat.interval.ms`
    pub heartbeat: Span,
    /// `max.poll.interval.ms`, which also limits a rebalance.
    pub rebalance: Span,
}

impl Default for Times {
    fn default() -> Self {
        Self {
            session: Span::from_s(45),
            heartbeat: Span::from_s(3),
            rebalance: Span::from_s(300),
        }
    }
}
