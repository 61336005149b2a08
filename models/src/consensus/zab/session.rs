//! State of a client: its server, and the newest zxid that it has seen.

use serde::{Deserialize, Serialize};

use crate::consensus::net::Mark;
use crate::message::zab::{Txn, Zxid, last};
use crate::terms::members::NodeId;

/// Connection state of a client.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
pub enum Place {
    #[default]
    Nowhere,
    /// Waits for this server to accept the connection.
    Asking(NodeId),
    /// Connected to this server.
    Served(NodeId),
    /// Connected to this server, with a read in flight.
    Reading(NodeId),
}

impl Place {
    /// Returns the server that it is connected or connecting to.
    pub(crate) fn server(self) -> Option<NodeId> {
        match self {
            Self::Nowhere => None,
            Self::Asking(id) | Self::Served(id) | Self::Reading(id) => Some(id),
        }
    }
}

/// State of a client.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
pub struct Client {
    pub place: Place,
    /// Newest zxid that the client has seen (`lastZxid`).
    pub seen: Zxid,
}

impl Client {
    pub(super) fn see(&mut self, tree: &[Txn]) {
        self.seen = last(tree);
    }

    /// Handles the end of a server's process.
    pub(super) fn mark(&mut self, mark: Mark) {
        match mark {
            Mark::Dead(id) => self.lose(id),
            Mark::Gone(_) | Mark::Close(..) | Mark::Open(..) | Mark::Outdated(..) => {
                panic!("a client is not told: {mark}")
            }
        }
    }

    pub(super) fn lose(&mut self, server: NodeId) {
        if self.place.server() == Some(server) {
            self.place = Place::Nowhere;
        }
    }
}
