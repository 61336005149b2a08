//! State of a quorum member: its role in memory and its quorum-state file.

use alloc::collections::BTreeMap;
use core::fmt;

use serde::{Deserialize, Serialize};
use sim_core::{Fate, File};

use crate::consensus::net::Mark;
use crate::message::raft::VoterKey;
use crate::terms::ids::{Directory, Offset};
use crate::terms::members::{Epoch, NodeId, NodeSet};

/// The file `quorum-state`. Kafka: `QuorumStateData`.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
pub struct QuorumState {
    pub epoch: Epoch,
    /// Leader of `epoch`, if known.
    pub leader: Option<NodeId>,
    /// Candidate that this member voted for in `epoch`.
    pub voted: Option<VoterKey>,
}

impl QuorumState {
    /// Returns the leader if `epoch` is the current epoch and its leader is known.
    pub fn leader_in(&self, epoch: Epoch) -> Option<NodeId> {
        self.leader.filter(|_| self.epoch == epoch)
    }
}

/// A fetch that waits at the leader for new data.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub struct DelayedFetch {
    /// Directory ID of the fetching replica.
    pub directory: Directory,
    /// Fetch offset.
    pub offset: Offset,
    /// High watermark of the fetching replica.
    pub high_watermark: Offset,
}

/// Leader state.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
pub struct Leading {
    /// Acknowledged end offset of each other voter.
    pub ends: BTreeMap<NodeId, Offset>,
    /// Waiting fetches.
    pub parked: BTreeMap<NodeId, DelayedFetch>,
    /// End offset of the log when the epoch began.
    pub start: Offset,
}

/// Follower state.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub struct Following {
    pub leader: NodeId,
    /// Progress with this leader.
    pub contact: Contact,
    /// State of the fetch to this leader.
    pub fetch: Fetching,
}

/// Progress of a follower with its current leader.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Contact {
    /// No successful fetch yet.
    None,
    /// At least one successful fetch.
    Fetched,
    /// The leader resigned and named this member as successor, so an election is due.
    Ended,
}

/// Whether a fetch is in flight.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Fetching {
    /// No fetch is in flight: the log is not flushed yet, or the connection broke.
    Idle,
    /// A fetch is in flight.
    UnderWay,
}

/// Role of a member. Kafka: the implementations of `EpochState`.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
pub enum Role {
    /// The process is stopped.
    #[default]
    Down,
    /// No known leader in the current epoch.
    Unattached,
    /// Collects pre-votes (KIP-996).
    Prospective {
        /// Nodes that granted the pre-vote, including itself.
        granted: NodeSet,
        /// Nodes that rejected the pre-vote.
        refused: NodeSet,
        /// Whether a fetch to the previous leader is still in flight.
        fetch: Fetching,
    },
    /// Collects votes.
    Candidate {
        /// Nodes that granted their vote, including itself.
        granted: NodeSet,
    },
    Leader(Leading),
    Follower(Following),
    /// Former leader of the current epoch.
    Resigned,
}

impl fmt::Display for Role {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Down => f.write_str("down"),
            Self::Unattached => f.write_str("unattached"),
            Self::Prospective { .. } => f.write_str("prospective"),
            Self::Candidate { .. } => f.write_str("candidate"),
            Self::Leader(_) => f.write_str("leader"),
            Self::Follower(following) => write!(f, "follower of {}", following.leader),
            Self::Resigned => f.write_str("resigned"),
        }
    }
}

/// A voter or an observer.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
pub struct Member {
    file: File<QuorumState>,
    /// Directory ID. It changes when the disk is replaced.
    pub directory: Directory,
    pub role: Role,
}

impl Member {
    /// Returns the content of the quorum-state file.
    pub fn state(&self) -> &QuorumState {
        self.file.read()
    }

    pub fn epoch(&self) -> Epoch {
        self.state().epoch
    }

    /// Returns true if the process is running.
    pub fn is_up(&self) -> bool {
        self.role != Role::Down
    }

    /// Returns true if this member is the leader.
    pub fn leads(&self) -> bool {
        matches!(self.role, Role::Leader(_))
    }

    /// Returns its id with its directory ID.
    pub fn key(&self, me: NodeId) -> VoterKey {
        VoterKey {
            id: me,
            directory: self.directory,
        }
    }

    /// Writes the quorum-state file, and flushes it if `flush` is set.
    pub fn write(&mut self, state: QuorumState, flush: bool) {
        self.file.write(state);
        if flush {
            self.file.flush();
        }
    }

    /// Applies `words` to the quorum-state file, both in the page cache and on disk.
    pub(super) fn rewrite(&mut self, words: impl Fn(&QuorumState) -> QuorumState) {
        self.file = self.file.map(words);
    }

    /// Returns true if a power loss could change the quorum-state file.
    pub(crate) fn is_at_risk(&self) -> bool {
        self.file.is_at_risk()
    }

    pub(crate) fn lose_power(&mut self, fate: Fate) {
        self.file.lose_power(fate);
    }

    /// Replaces the disk with an empty one that has a new directory ID.
    pub(crate) fn wipe(&mut self) {
        self.file = File::default();
        self.directory = self.directory.next();
    }

    /// Handles a closed connection or a stopped process: drops the peer's waiting fetch, and gives up on the fetch in flight to it.
    pub(crate) fn mark(&mut self, mark: Mark) {
        let leader = self.state().leader;
        match (&mut self.role, mark) {
            (Role::Leader(leading), Mark::Gone(id) | Mark::Dead(id)) => {
                leading.parked.remove(&id);
            }
            (Role::Follower(following), Mark::Dead(id)) if following.leader == id => {
                following.fetch = Fetching::Idle;
            }
            (Role::Prospective { fetch, .. }, Mark::Dead(id)) if leader == Some(id) => *fetch = Fetching::Idle,
            (_, Mark::Gone(_) | Mark::Dead(_)) => {}
            (_, Mark::Close(..) | Mark::Open(..) | Mark::Outdated(..)) => panic!("a member is not told: {mark}"),
        }
    }
}
