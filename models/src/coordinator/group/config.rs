//! The settings of a group coordinator.

use sim_core::Span;

use super::release::Release;

/// The settings of a group coordinator. The default is that of Kafka 4.4.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Config {
    /// `group.initial.rebalance.delay.ms`
    pub initial_delay: Span,
    /// `group.min.session.timeout.ms`
    pub session_min: Span,
    /// `group.max.session.timeout.ms`
    pub session_max: Span,
    /// `group.consumer.session.timeout.ms`
    pub consumer_session: Span,
    /// `group.consumer.heartbeat.interval.ms`
    pub consumer_heartbeat: Span,
    /// `group.consumer.assignment.interval.ms`: the least time between two targets of a group (KIP-1263). It is 0 before 4.3, and
    /// without a clock.
    pub assignment_interval: Span,
    /// `group.consumer.migration.policy`
    pub migration: Migration,
    pub release: Release,
    /// `offsets.retention.minutes`
    pub retention: Span,
    pub expiry: Expiry,
    pub safeguards: Safeguards,
}

impl Default for Config {
    fn default() -> Self {
        Self {
            initial_delay: Span::from_s(3),
            session_min: Span::from_s(6),
            session_max: Span::from_s(1_800),
            consumer_session: Span::from_s(45),
            consumer_heartbeat: Span::from_s(5),
            assignment_interval: Span::from_s(1),
            migration: Migration::Bidirectional,
            release: Release::LATEST,
            retention: Span::from_s(7 * 24 * 3_600),
            expiry: Expiry::Unused,
            safeguards: Safeguards {
                fencing: true,
                revocation: true,
                replicated_commits: true,
                new_member_session: true,
                pending_keeps_group: true,
                static_rebalance: true,
            },
        }
    }
}

/// The conversions that a group with members may undergo.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Migration {
    Bidirectional,
    /// Only from the classic protocol to the consumer protocol.
    Upgrade,
    /// Only from the consumer protocol to the classic protocol.
    Downgrade,
    Disabled,
}

/// The offsets that expire after the retention time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Expiry {
    /// All offsets, counted from their commit. Before 2.1.
    All,
    /// Offsets of topics that no member subscribes to (KIP-211, KIP-496).
    Unused,
    /// Like `Unused`, but the subscriptions are unknown until the first rebalance of an empty group ends. Before KAFKA-13636.
    UnusedOrUnknown,
    /// Like `Unused`, but a loaded offset has the expiry time -1, which has passed. Before KAFKA-8069.
    UnusedOrLoaded,
}

/// Rules that a search switches off to show why they exist.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Safeguards {
    /// A commit needs the id and the generation of a current member.
    pub fencing: bool,
    /// A partition goes to its new owner only after the old one has revoked it.
    pub revocation: bool,
    /// The response to a commit waits for its replication.
    pub replicated_commits: bool,
    /// The session of a new member starts when its first `JoinGroup` is complete (KAFKA-9752).
    pub new_member_session: bool,
    /// An empty group stays while an open transaction has offsets for it (KAFKA-19163).
    pub pending_keeps_group: bool,
    /// A static member that gets a new id between `JoinGroup` and the assignment starts another rebalance (KAFKA-9801).
    pub static_rebalance: bool,
}
