//! Messages of the ensemble. ZooKeeper: `QuorumPacket`, and the notifications of `FastLeaderElection`.

use alloc::boxed::Box;
use alloc::format;
use alloc::vec::Vec;
use core::fmt;

use serde::{Deserialize, Serialize};
use sim_core::words::joined;

use super::zookeeper::Order;
use crate::terms::members::{Epoch, Lane, NodeId};

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Msg {
    /// A candidate votes for itself, with the position of its history.
    Vote(Tip),
    /// Names the current leader.
    Lead(NodeId),
    /// A server registers as a follower (FOLLOWERINFO), with the epoch that it has accepted.
    Info(Epoch),
    /// The leader announces its epoch (LEADERINFO).
    NewEpoch(Epoch),
    /// A follower accepts the epoch (ACKEPOCH), with the position of its history. `None` if it had accepted the epoch before.
    AckEpoch(Epoch, Option<Tip>),
    /// The leader's history, followed by NEWLEADER.
    ///
    /// Differs from Kafka: a ZooKeeper leader sends its whole history to a new follower. A real leader sends the
    /// missing transactions (`DIFF`), a truncation (`TRUNC`) or a snapshot (`SNAP`).
    Sync(Epoch, Vec<Txn>),
    /// A follower has the history up to this position (the acknowledgement of NEWLEADER).
    Synced(Epoch, u32),
    /// A transaction at this position (PROPOSAL).
    Proposal(u32, Txn),
    /// A follower has all transactions up to this position (ACK).
    Ack(Epoch, u32),
    /// All transactions up to this position are committed (UPTODATE, COMMIT).
    Commit(Epoch, u32),
    /// Closes the connection between a follower and its leader.
    Bye,
    /// A client connects, with the last zxid that it has seen (`ConnectRequest`).
    Connect(Zxid),
    /// A client reads the tree.
    Read,
    Write(Content),
    /// A follower forwards a client's write to the leader (REQUEST).
    Request(NodeId, Content),
    /// A follower asks the leader to move the session of this client to it (REVALIDATE).
    Revalidate(NodeId),
    /// The leader has moved the session.
    Validated(NodeId),
    /// Response to `Connect` and `Read`, with the tree.
    ///
    /// Differs from Kafka: ZooKeeper's response to a connection request already includes the tree. A real client reads
    /// it afterwards.
    Tree(Vec<Txn>),
    /// Response to `Write`, with the resulting tree.
    Written(Content, Vec<Txn>),
    /// The server closes or refuses the client's connection.
    Closed,
    /// The client has moved to another server (`SessionMovedException`). Used only by clusters, never sent to the client of this model.
    Moved(NodeId),
}

impl Msg {
    /// Returns true for messages between a server and the leader about the session of this client.
    pub(crate) fn is_about_session_of(&self, client: NodeId) -> bool {
        matches!(self, Self::Revalidate(id) | Self::Validated(id) | Self::Moved(id) if *id == client)
    }

    /// Returns true for messages between a client and its server.
    pub(crate) fn is_of_client(&self) -> bool {
        match self {
            Self::Connect(_) | Self::Read | Self::Write(_) => true,
            Self::Tree(_) | Self::Written(..) | Self::Closed => true,
            Self::Request(..) | Self::Revalidate(_) | Self::Validated(_) | Self::Moved(_) => false,
            Self::Vote(_) | Self::Lead(_) | Self::Info(_) | Self::NewEpoch(_) | Self::AckEpoch(..) => false,
            Self::Sync(..) | Self::Synced(..) | Self::Proposal(..) | Self::Ack(..) | Self::Commit(..) => false,
            Self::Bye => false,
        }
    }

    /// Returns the lane. A server opens the connection to its leader.
    pub(crate) fn lane(&self) -> Lane {
        match self {
            Self::Vote(_) | Self::Info(_) | Self::AckEpoch(..) | Self::Synced(..) | Self::Ack(..) | Self::Bye => {
                Lane::Ask
            }
            Self::Connect(_) | Self::Read | Self::Write(_) | Self::Request(..) | Self::Revalidate(_) => Lane::Ask,
            Self::Lead(_) | Self::NewEpoch(_) | Self::Sync(..) | Self::Proposal(..) | Self::Commit(..) => Lane::Answer,
            Self::Validated(_) | Self::Moved(_) => Lane::Answer,
            Self::Tree(_) | Self::Written(..) | Self::Closed => Lane::Answer,
        }
    }
}

impl fmt::Display for Msg {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Vote(tip) => write!(f, "vote for me, {tip}"),
            Self::Lead(leader) => write!(f, "{leader} leads"),
            Self::Info(accepted) => write!(f, "will follow, accepted epoch {accepted}"),
            Self::NewEpoch(epoch) => write!(f, "new epoch {epoch}"),
            Self::AckEpoch(epoch, Some(tip)) => write!(f, "accepts epoch {epoch}, {tip}"),
            Self::AckEpoch(epoch, None) => write!(f, "had accepted epoch {epoch}"),
            Self::Sync(epoch, list) => write!(f, "history {}, new leader of epoch {epoch}", txns(list)),
            Self::Synced(epoch, end) => write!(f, "in epoch {epoch} up to {end}"),
            Self::Proposal(at, txn) => write!(f, "proposal {txn} at {at}"),
            Self::Ack(_, end) => write!(f, "has all up to {end}"),
            Self::Commit(_, end) => write!(f, "commit up to {end}"),
            Self::Bye | Self::Closed => f.write_str("closes the connection"),
            Self::Connect(seen) => write!(f, "connects, has seen {seen}"),
            Self::Read => f.write_str("reads"),
            Self::Write(content) | Self::Request(_, content) => write!(f, "write {content}"),
            Self::Revalidate(client) => write!(f, "may the {client} stay?"),
            Self::Validated(client) => write!(f, "the {client} may stay"),
            Self::Moved(client) => write!(f, "the {client} has moved"),
            Self::Tree(list) => write!(f, "tree {}", txns(list)),
            Self::Written(content, list) => write!(f, "{content} is written, tree {}", txns(list)),
        }
    }
}

/// Transaction id: the epoch of the leader, and a counter within that epoch.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
pub struct Zxid {
    pub epoch: Epoch,
    /// Position in the epoch, starting at 1.
    pub counter: u32,
}

impl fmt::Display for Zxid {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.{}", self.epoch, self.counter)
    }
}

/// Payload of a transaction.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Content {
    /// An opaque write, identified by a number.
    Number(u8),
    /// A request to the tree of a Kafka cluster.
    Order(Box<Order>),
}

impl fmt::Display for Content {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Number(number) => write!(f, "t{number}"),
            Self::Order(order) => write!(f, "{order}"),
        }
    }
}

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub struct Txn {
    pub zxid: Zxid,
    pub content: Content,
}

impl fmt::Display for Txn {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:{}", self.zxid, self.content)
    }
}

/// Formats transactions as a list in brackets.
pub fn txns(list: &[Txn]) -> impl fmt::Display + '_ {
    format!("[{}]", joined(list, ", "))
}

/// Returns the zxid of the last transaction.
pub(crate) fn last(list: &[Txn]) -> Zxid {
    list.last().map_or(Zxid::default(), |txn| txn.zxid)
}

/// Position of a server's history. Elections compare it: the greater one is more recent.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub struct Tip {
    /// Current epoch of the server.
    pub epoch: Epoch,
    /// Zxid of its last transaction.
    pub zxid: Zxid,
}

impl fmt::Display for Tip {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "epoch {}, zxid {}", self.epoch, self.zxid)
    }
}
