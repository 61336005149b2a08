//! Assigns the slots of a cluster to the levels of a decision diagram.
//!
//! The order changes no result, but it can change the time by a large factor. An action is cheap if its slots are on few levels, far from
//! the root. So a node shares its level with the queues that it reads, and the control plane, on which all nodes depend, is at the root.

use models::config::Config;
use models::config::roster::Roster;
use models::state::slots::Slot;
use models::terms::Lane;
use models::terms::ids::{BrokerId, ClientId, Node};
use models::terms::members::NodeId;

/// The levels, from the root down.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum Level {
    /// The fault budget, cut links, and the controller or ZooKeeper with the requests to it.
    Control,
    Member(NodeId, OfMember),
    /// A client with its connections. The first one also has the ledger.
    Client(ClientId),
    Broker(BrokerId, OfBroker),
}

/// The levels of a member of the KRaft quorum.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum OfMember {
    /// The connections of a broker to all controllers.
    ToControllers,
    /// Its metadata log, and the controller or the broker's process on it.
    Process,
    /// The connections between a controller and a later one.
    ToController(NodeId),
}

/// The levels of a broker.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum OfBroker {
    /// Its process, metadata, replicas and coordinators, and the messages of the controller to it.
    State,
    /// Its connections to the later brokers.
    ToBrokers,
}

pub(super) fn level(config: &Config, slot: Slot) -> Level {
    let in_quorum = config.quorum.as_ref().and_then(|roster| in_quorum(roster, slot));
    in_quorum.unwrap_or(match slot {
        Slot::Ledger => Level::Client(ClientId(0)),
        Slot::Client(id) | Slot::Queue(Node::Client(id), ..) | Slot::Queue(_, Node::Client(id), _) => Level::Client(id),
        Slot::Life(id)
        | Slot::Image(id)
        | Slot::Allegiance(id)
        | Slot::MigratingBroker(id)
        | Slot::Connection(id, _)
        | Slot::Replica(id, _)
        | Slot::Log(id, _)
        | Slot::Coordinator(id, _)
        | Slot::Purgatory(id, _)
        | Slot::Queue(Node::Controller, Node::Broker(id), _)
        | Slot::Queue(_, Node::Broker(id), Lane::Metadata | Lane::Channel) => Level::Broker(id, OfBroker::State),
        Slot::Queue(Node::Broker(from), Node::Broker(to), Lane::Fetch(_) | Lane::Markers | Lane::Verification) => {
            Level::Broker(from.min(to), OfBroker::ToBrokers)
        }
        Slot::Queue(..)
        | Slot::Faults
        | Slot::Links
        | Slot::Controller
        | Slot::ZooKeeper
        | Slot::KafkaController(_)
        | Slot::ZkServer(_)
        | Slot::ZkSession(_)
        | Slot::Agreed
        | Slot::MigrationDriver
        | Slot::MigrationNodes
        | Slot::MigrationStatus
        | Slot::RemoteStore(_)
        | Slot::RaftManager(_)
        | Slot::QuorumController(_)
        | Slot::Committed => Level::Control,
    })
}

/// Returns the level of a slot that belongs to a member of the quorum, or to the connections between two of them.
fn in_quorum(roster: &Roster, slot: Slot) -> Option<Level> {
    let member = |node: Node| match node {
        Node::Broker(id) => Some(roster.host(id)),
        Node::Voter(id) => Some(roster.controller(id)),
        Node::Controller | Node::Client(_) | Node::ZooKeeper | Node::Server(_) => None,
    };
    let (id, part) = match slot {
        Slot::RaftManager(id) | Slot::QuorumController(id) => (id, OfMember::Process),
        Slot::Life(id) | Slot::Image(id) | Slot::Queue(Node::Broker(id), Node::Controller, _) => {
            (roster.host(id), OfMember::Process)
        }
        Slot::Queue(from, to, Lane::Control | Lane::Metadata | Lane::Alter(_) | Lane::Ask | Lane::Answer) => {
            let (from, to) = (member(from)?, member(to)?);
            // Controllers have the lower numbers.
            match (from.min(to), from.max(to)) {
                (first, second) if first == second => (first, OfMember::Process),
                (first, second) if roster.is_controller(second) => (first, OfMember::ToController(second)),
                (_, broker) => (broker, OfMember::ToControllers),
            }
        }
        _ => return None,
    };
    Some(Level::Member(id, part))
}
