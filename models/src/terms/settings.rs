//! Values of settings and requests, such as `acks` and the election type.

use serde::{Deserialize, Serialize};

/// The `acks` setting of a producer.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Acks {
    /// `acks=0`: no response.
    None,
    /// `acks=1`: the leader has appended the batch.
    Leader,
    /// `acks=all`: all in-sync replicas have the batch.
    All,
}

impl Acks {
    /// The value as written in the configuration.
    pub const fn text(self) -> &'static str {
        match self {
            Self::None => "0",
            Self::Leader => "1",
            Self::All => "all",
        }
    }
}

/// The election type.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Election {
    /// Elects an in-sync replica if the partition has no leader.
    Online,
    /// Elects the first replica of the assignment.
    Preferred,
    /// Elects any live replica if no in-sync replica is live.
    Unclean,
}

/// The control plane.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Control {
    /// One KRaft controller on a node of its own that never fails.
    Kraft,
    /// A KRaft quorum with the members in `Config::quorum`.
    Quorum,
    /// A ZooKeeper ensemble, with one of the brokers as the controller.
    ZooKeeper {
        /// The number of servers in the ensemble.
        ensemble: u8,
    },
}

/// Topic settings that affect replication.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, serde::Serialize, serde::Deserialize)]
pub struct TopicSettings {
    /// `min.insync.replicas`.
    pub min_isr: u8,
    /// `unclean.leader.election.enable`.
    pub unclean: UncleanElection,
}

impl TopicSettings {
    /// Kafka's defaults. A topic with these values has no `ConfigRecord` in the metadata log.
    ///
    /// Differs from Kafka: the metadata log of a topic that is created with these values does not show them as set.
    /// That changes no decision of the controller.
    pub const STOCK: Self = Self {
        min_isr: 1,
        unclean: UncleanElection::Refused,
    };
}

/// Whether a replica outside the ISR may become leader.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, serde::Serialize, serde::Deserialize)]
pub enum UncleanElection {
    /// Only on request of an operator.
    Refused,
    /// Also automatically, if no other replica is eligible.
    Allowed,
}

/// How a leader was chosen.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, serde::Serialize, serde::Deserialize, Default)]
pub enum Choice {
    /// From the ISR, or from the ELR if the ISR is empty. Also used if there is no leader.
    #[default]
    Clean,
    /// The last known leader, because ISR and ELR are both empty. KIP-966 gives no guarantee after that many unclean shutdowns. Records
    /// are lost if this broker's disk has lost them.
    LastKnown,
    /// Another replica. Records can be lost.
    Unclean,
    /// The best log of the last known ELR, by `unclean.recovery.strategy=balanced`. It must have each committed record of which a
    /// promised copy is left.
    BestLog,
}
