//! Members of a quorum: their ids, epochs and connections.

use core::fmt;

use serde::{Deserialize, Serialize};
use sim_core::words::joined;

use super::ids::{next_count, signed_count};

/// Id of a quorum member, an observer, or a client.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub struct NodeId(pub u8);

impl NodeId {
    /// The only client of a quorum with a single one. Clients are not members and never part of a [`NodeSet`].
    pub(crate) const CLIENT: Self = Self::client(0);

    /// Returns the id of one of several clients.
    pub const fn client(number: u8) -> Self {
        Self(0x80 | number)
    }

    /// Returns true for ids of clients.
    pub(crate) const fn is_client(self) -> bool {
        self.0 & 0x80 != 0
    }
}

impl fmt::Display for NodeId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match *self {
            Self::CLIENT => f.write_str("client"),
            id if id.is_client() => write!(f, "client {}", id.0 & 0x7f),
            Self(id) => write!(f, "node {id}"),
        }
    }
}

/// Leader epoch. Each election starts a new one, which has at most one leader.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
pub struct Epoch(pub u32);

impl fmt::Display for Epoch {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.0)
    }
}

impl Epoch {
    /// Returns the epoch of the next election.
    #[must_use]
    pub fn next(self) -> Self {
        Self(next_count(self.0))
    }

    /// Returns the epoch as Kafka's protocol has it, where -1 stands for no epoch.
    pub fn signed(self) -> i32 {
        signed_count(self.0)
    }
}

/// Set of member ids, with at most `NodeSet::MEMBERS_MAX` elements.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
pub struct NodeSet(u128);

impl NodeSet {
    pub const EMPTY: Self = Self(0);

    /// Maximum number of members. Higher ids belong to clients.
    pub(crate) const MEMBERS_MAX: usize = 127;

    const fn bit(id: NodeId) -> u128 {
        1 << (id.0 - 1)
    }

    /// Returns the set with `id` added.
    #[must_use]
    pub fn with(self, id: NodeId) -> Self {
        Self(self.0 | Self::bit(id))
    }

    /// Returns the set with `id` removed.
    #[must_use]
    pub fn without(self, id: NodeId) -> Self {
        Self(self.0 & !Self::bit(id))
    }

    pub fn contains(self, id: NodeId) -> bool {
        self.0 & Self::bit(id) != 0
    }

    pub fn len(self) -> usize {
        self.0.count_ones() as usize
    }

    pub fn is_empty(self) -> bool {
        self.0 == 0
    }

    /// Iterates in ascending order.
    pub fn iter(self) -> impl Iterator<Item = NodeId> {
        let mut left = self.0;
        core::iter::from_fn(move || {
            let next = (left != 0).then(|| NodeId(left.trailing_zeros() as u8 + 1));
            left &= left.wrapping_sub(1);
            next
        })
    }
}

impl FromIterator<NodeId> for NodeSet {
    fn from_iter<I: IntoIterator<Item = NodeId>>(ids: I) -> Self {
        ids.into_iter().fold(Self::EMPTY, Self::with)
    }
}

impl fmt::Display for NodeSet {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&joined(self.iter().map(|id| id.0), ","))
    }
}

/// Identifies one of the two connections between two members. Each is FIFO; there is no order between them.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Lane {
    /// Requests, on the connection that the sender opened.
    Ask,
    /// Responses, on the connection that the receiver opened.
    Answer,
}

impl fmt::Display for Lane {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Ask => "ask",
            Self::Answer => "answer",
        })
    }
}

/// Votes that the receiver of a queue waits for. Responses with a newer epoch always matter.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Waiting {
    Votes,
    PreVotes,
    Nothing,
}
