//! The plan of a rolling restart: its rounds, and the reasons for them.

use super::advice::Advice;

/// The reason why a round begins after the one before it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Reason {
    /// It is the first round.
    First,
    /// Replicas that are out of sync come back before any other replica stops.
    OutOfSync,
    /// A partition would have too few in-sync replicas.
    Partition {
        /// Its index in the layout.
        index: usize,
        /// Its replicas among the brokers of both rounds.
        stopped: Vec<u32>,
        /// The number of them that it needs.
        needed: usize,
    },
    /// The metadata quorum would lose its majority.
    Quorum,
    /// The active controller restarts last.
    Controller,
    /// Each round has the brokers of one rack.
    Rack,
    /// The operator limits the size of a round.
    Size,
}

/// Brokers that restart together.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Round {
    /// The brokers that are down and start.
    pub start: Vec<u32>,
    /// The brokers that stop and start again.
    pub restart: Vec<u32>,
    /// The reason to wait for the last round.
    pub reason: Reason,
}

/// Rounds of brokers, and the partitions that allow no such order.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Plan {
    /// Brokers with replicas that have to catch up before the first round. They run.
    pub lagging: Vec<u32>,
    /// Brokers with replicas that are out of sync, and that the operator does not restart.
    pub left_out: Vec<u32>,
    /// The rounds in their order.
    pub rounds: Vec<Round>,
    /// No order has fewer rounds than this.
    pub rounds_min: usize,
    /// The partitions that refuse writes during the restart of a single broker. The rounds ignore them.
    pub blocked: Vec<Advice>,
    /// Voters that are down and not part of the request, although the quorum needs them.
    pub missing_voters: Vec<u32>,
    /// Whether the quorum is too small to keep a majority during the restart of a voter.
    pub is_quorum_too_small: bool,
}

impl Plan {
    /// Returns true if all partitions accept writes during all rounds.
    pub fn is_possible(&self) -> bool {
        self.blocked.is_empty() && self.missing_voters.is_empty()
    }

    /// Returns true if no order has fewer rounds.
    pub fn has_fewest_rounds(&self) -> bool {
        self.rounds.len() == self.rounds_min
    }
}
