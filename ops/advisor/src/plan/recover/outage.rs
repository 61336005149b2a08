//! The state of an outage: a partition without a leader, and how its brokers went down.

use models::terms::UncleanElection;
use sim_tools::ids::NodeId;

/// How the last process of a broker ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum ShutdownKind {
    /// By a controlled shutdown, which writes `.kafka_cleanshutdown`.
    Clean,
    /// By a crash, a kill or a power failure.
    Crash,
}

/// A partition without a leader.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct LeaderlessPartition {
    /// All replicas, the preferred leader first.
    pub replicas: Vec<u32>,
    /// The in-sync replicas.
    pub isr: Vec<u32>,
    /// The eligible leader replicas.
    pub elr: Vec<u32>,
    /// The last leader, if no replica is eligible.
    pub last_known_elr: Vec<u32>,
    /// Replicas that a reassignment adds.
    pub adding: Vec<u32>,
    /// Replicas that a reassignment removes.
    pub removing: Vec<u32>,
    /// Replicas on brokers that are down.
    pub down: Vec<u32>,
    /// `min.insync.replicas`.
    pub min_isr: usize,
    /// `unclean.leader.election.enable`.
    pub unclean: UncleanElection,
}

pub(super) fn nodes(ids: &[u32]) -> Vec<NodeId> {
    ids.iter().copied().map(NodeId).collect()
}
