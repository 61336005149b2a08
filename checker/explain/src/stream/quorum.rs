//! Reads the role and the metadata log of each controller of a KRaft quorum.

use models::World;
use models::consensus::raft::member::Role;
use models::state::slots::{Slot, Value};
use serde::{Deserialize, Serialize};

/// What a controller does in its epoch. A number is the id of a candidate.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all(serialize = "snake_case"))]
pub enum QuorumRole {
    Down,
    Leader,
    Follower,
    Candidate,
    Voted(u32),
    /// The log of the candidate is behind its own.
    Refused(u32),
    Unattached,
}

/// A controller with its metadata log, whose offsets count batches.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct QuorumReplica {
    pub id: u32,
    pub role: QuorumRole,
    pub epoch: u32,
    pub high_watermark: u32,
    pub end: u32,
    /// The epochs of its last batches, the newest first.
    pub last_epochs: Vec<u32>,
}

const BATCHES_MAX: usize = 8;

/// Returns `None` if the cluster has no quorum.
pub(crate) fn of(world: &World<'_>) -> Option<Vec<QuorumReplica>> {
    let mut controllers = Vec::new();
    for (node, id) in world.config().quorum.as_ref()?.controllers() {
        if let Value::RaftManager(manager) = world.get(Slot::RaftManager(node)) {
            controllers.push((node, id.0, manager));
        }
    }
    let replicas = controllers.iter().map(|(node, id, manager)| {
        let (member, log) = (&manager.member, &manager.log);
        let vote = member.state().voted.map(|candidate| candidate.id);
        let answer = controllers.iter().find_map(|(other, other_id, candidate)| {
            let has_asked = match &candidate.member.role {
                Role::Prospective { refused, .. } => refused.contains(*node),
                role => matches!(role, Role::Candidate { .. }) && candidate.member.epoch() == member.epoch(),
            };
            let refusal = (has_asked && candidate.log.tip() < log.tip()).then_some(QuorumRole::Refused(*other_id));
            refusal.or((vote == Some(*other)).then_some(QuorumRole::Voted(*other_id)))
        });
        let role = match member.role {
            Role::Down => QuorumRole::Down,
            Role::Leader(_) => QuorumRole::Leader,
            Role::Follower(_) => QuorumRole::Follower,
            Role::Candidate { .. } | Role::Prospective { .. } => QuorumRole::Candidate,
            Role::Unattached => answer.unwrap_or(QuorumRole::Unattached),
            Role::Resigned => QuorumRole::Unattached,
        };
        let last = log.entries().iter().rev().take(BATCHES_MAX);
        QuorumReplica {
            id: *id,
            role,
            epoch: member.epoch().0,
            high_watermark: log.high_watermark().0,
            end: log.end().0,
            last_epochs: last.map(|entry| entry.epoch.0).collect(),
        }
    });
    Some(replicas.collect())
}
