//! Facts of the ensemble, and the ledger that records them for the properties: accepted epochs and committed transactions.

use alloc::collections::BTreeMap;
use alloc::vec::Vec;
use core::fmt;

use serde::{Deserialize, Serialize};

use crate::message::zab::{Content, Txn, txns};
use crate::terms::members::{Epoch, NodeId, NodeSet};

/// An event that a server or the client announces to the ledger.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Fact {
    /// A quorum accepted the epoch of this leader.
    Accepted(Epoch),
    /// A quorum has the leader's history. It starts serving this epoch with these transactions.
    Established(Epoch, Vec<Txn>),
    /// Committed these transactions in this epoch, starting at this position.
    Committed(Epoch, u32, Vec<Txn>),
    /// Truncated its log. Holds the new number of transactions, and the number committed before.
    Truncated(u32, u32),
    /// Lost transactions or files from its disk.
    LostTail,
    /// The client read the tree, which consists of these transactions.
    Shown(Vec<Txn>),
    /// The client received the response to this write, with the resulting tree.
    Answered(Content, Vec<Txn>),
}

impl fmt::Display for Fact {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Accepted(epoch) => write!(f, "may lead epoch {epoch}"),
            Self::Established(epoch, list) => write!(f, "leads epoch {epoch} with {}", txns(list)),
            Self::Committed(epoch, from, list) => {
                write!(f, "in epoch {epoch} takes for committed from {from}: {}", txns(list))
            }
            Self::Truncated(end, committed) => write!(f, "cuts its log at {end}, committed {committed}"),
            Self::LostTail => f.write_str("lost what was not flushed"),
            Self::Shown(tree) => write!(f, "sees {}", txns(tree)),
            Self::Answered(content, tree) => write!(f, "has written {content} and sees {}", txns(tree)),
        }
    }
}

/// A transaction that at least one server considered committed.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub struct Committed {
    pub txn: Txn,
    /// Epoch of the server that first announced the commit.
    pub epoch: Epoch,
}

/// Record of announced facts. Only properties read it.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
pub struct Ledger {
    /// Leaders whose epoch a quorum has accepted, by epoch. A correct protocol has at most one per epoch.
    pub accepted: BTreeMap<Epoch, NodeSet>,
    /// Committed transactions, in order.
    pub committed: Vec<Committed>,
    /// Number of transactions in the last tree that the client saw.
    pub seen: u32,
}

impl Ledger {
    /// Records a fact that `node` announced.
    pub fn record(&mut self, node: NodeId, fact: &Fact) {
        match fact {
            Fact::Accepted(epoch) => {
                let accepted = self.accepted.entry(*epoch).or_default();
                *accepted = accepted.with(node);
            }
            Fact::Committed(epoch, from, list) => {
                for (at, txn) in (*from as usize..).zip(list) {
                    if at == self.committed.len() {
                        self.committed.push(Committed {
                            txn: txn.clone(),
                            epoch: *epoch,
                        });
                    }
                }
            }
            Fact::Shown(tree) | Fact::Answered(_, tree) => self.seen = tree.len() as u32,
            Fact::Established(..) | Fact::Truncated(..) | Fact::LostTail => {}
        }
    }
}
