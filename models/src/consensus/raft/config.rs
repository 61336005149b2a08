//! The configuration of a quorum.

use sim_core::Budget;

use super::rules::Rules;
use crate::consensus::net::{Faults, Kind, Layer, LinkHealing};
use crate::message::raft::VoterKey;
use crate::terms::ids::Directory;
use crate::terms::members::{NodeId, NodeSet};

/// Fixed parameters of a quorum.
#[derive(Clone, Debug)]
pub struct Config {
    /// Number of initial voters. Their ids start at 1.
    pub voters: u8,
    /// Number of observers. Their ids follow those of the voters.
    pub observers: u8,
    /// Protocol rules of all members.
    pub rules: Rules,
    /// Fault budget, and number of metadata entries to write.
    pub faults: Faults,
    /// Maximum number of entries in a fetch response.
    pub fetch_max: usize,
    /// Whether a leader completes a waiting fetch only to announce a new high watermark (KIP-1166). Without it, followers learn the high
    /// watermark with the next entries; elections are the same.
    pub commit_news: Layer,
    /// Whether the ledger records which leader each member follows, to detect disrupted leaders.
    pub followers: Layer,
    /// Whether each node runs a controller.
    pub controllers: Layer,
    /// Whether cut links can heal.
    pub healing: LinkHealing,
    /// When a leader flushes the entries that it appended.
    pub flushing: Flushing,
}

/// When a leader flushes the entries that it appended. Followers can fetch unflushed entries in both cases.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Flushing {
    /// In a separate step, at any later time.
    Later,
    /// Before any other event at the leader except a power loss, as in Kafka.
    AtOnce,
}

impl Config {
    /// Returns a quorum without observers or controllers, with unlimited fetch size and links that can heal.
    pub fn new(voters: u8, rules: Rules, faults: Faults) -> Self {
        Self {
            voters,
            observers: 0,
            rules,
            faults,
            fetch_max: usize::MAX,
            commit_news: Layer::Absent,
            followers: Layer::Absent,
            controllers: Layer::Absent,
            healing: LinkHealing::Possible,
            flushing: Flushing::Later,
        }
    }

    /// Returns true if a leader with a majority of followers must keep its leadership. This holds if the budget allows one election
    /// timeout and no fault that ends a leadership. A second timeout could hit a follower that the majority needs.
    pub fn leader_must_stay(&self) -> bool {
        let others = [
            Kind::Expiry,
            Kind::Fail,
            Kind::Reconfigure,
            Kind::Kill,
            Kind::Power,
            Kind::Wipe,
        ];
        self.followers == Layer::Attached
            && self.faults.left(Kind::Election) == Budget::Left(1)
            && others.iter().all(|kind| self.faults.left(*kind) == Budget::Left(0))
    }

    /// Returns all nodes, voters first.
    pub fn nodes(&self) -> NodeSet {
        (1..=self.voters + self.observers).map(NodeId).collect()
    }

    /// Returns the initial voter set.
    pub(crate) fn first_voters(&self) -> impl Iterator<Item = VoterKey> {
        (1..=self.voters).map(|id| VoterKey {
            id: NodeId(id),
            directory: Directory(0),
        })
    }
}
