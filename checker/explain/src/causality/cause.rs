//! The kinds of edges of the causality graph, and their words.

use models::state::slots::Slot;
use models::terms::Timer;
use models::terms::ids::Node;

use crate::narrate::{Names, ReplayedTrace, short};

/// Link from a step to a later one.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Cause {
    /// The earlier step sent the message that the later one received.
    Message(Slot),
    /// The earlier step closed the connection, and the later one noticed it.
    Break(Slot),
    /// The earlier step released a held queue.
    Release(Slot),
    /// The earlier step armed the timer that fired.
    Timer(Node, Timer),
    /// The earlier step was the last to write a slot that the later one read or wrote.
    Slot(Slot),
}

impl Cause {
    /// Describes the link in words.
    pub fn words(self, replayed: &ReplayedTrace<'_>) -> String {
        let names = Names::new(replayed.config());
        match self {
            Self::Message(queue) => format!("message {}", connection(names, queue)),
            Self::Break(queue) => format!("broken connection {}", connection(names, queue)),
            Self::Release(queue) => format!("it passes again {}", connection(names, queue)),
            Self::Timer(node, timer) => format!("timer of {}: {timer}", names.node(node)),
            Self::Slot(slot) => match slot {
                Slot::Life(id) => format!("process of broker {id}"),
                Slot::Image(id) => format!("metadata of broker {id}"),
                Slot::Replica(id, partition) => format!("role of {}", names.replica(id, partition)),
                Slot::Log(id, partition) => format!("log of {}", names.replica(id, partition)),
                Slot::Client(id) => format!("state of {}", names.client(id)),
                Slot::Controller => "state of the controller".into(),
                Slot::ZooKeeper => "state of ZooKeeper".into(),
                Slot::MigratingBroker(_) | Slot::MigrationDriver | Slot::MigrationNodes | Slot::MigrationStatus => {
                    slot.to_string()
                }
                Slot::Allegiance(id) => format!("whose orders broker {id} takes"),
                Slot::KafkaController(id) => format!("controller on broker {id}"),
                Slot::RaftManager(id) => format!("metadata log of {}", names.member(id)),
                Slot::QuorumController(id) => format!("state of {}", names.member(id)),
                Slot::ZkServer(id) => format!("state of {}", names.node(Node::Server(id))),
                Slot::Coordinator(id, partition) => format!("coordinator on {}", names.replica(id, partition)),
                Slot::Connection(id, client) => format!("the request of {} at broker {id}", names.client(client)),
                Slot::Purgatory(id, partition) => format!("requests that wait at {}", names.replica(id, partition)),
                Slot::Committed | Slot::RemoteStore(_) | Slot::ZkSession(_) | Slot::Agreed => slot.to_string(),
                Slot::Faults | Slot::Links | Slot::Queue(..) | Slot::Ledger => slot.to_string(),
            },
        }
    }
}

pub(super) fn connection(names: Names<'_>, queue: Slot) -> String {
    let Slot::Queue(from, to, _) = queue else {
        return queue.to_string();
    };
    format!("{} -> {}", names.node(from), names.node(to))
}

/// Returns the most informative cause: a message, connection or timer; otherwise the log, the role, or the metadata, in
/// this order.
pub fn principal(causes: &[Cause]) -> Option<Cause> {
    let travelled = causes.first().filter(|cause| !matches!(cause, Cause::Slot(_)));
    travelled.or(causes.last()).copied()
}

/// Returns ` [message broker 2 -> broker 1]`, or an empty string.
pub(super) fn in_brackets(replayed: &ReplayedTrace<'_>, causes: &[Cause]) -> String {
    principal(causes).map_or_else(String::new, |cause| format!(" [{}]", cause.words(replayed)))
}

/// Returns the short description of a step, or an empty string if the trace has no step with this number.
pub(super) fn step_words(replayed: &ReplayedTrace<'_>, number: usize) -> String {
    let step = replayed.step(number);
    step.map_or_else(String::new, |step| short(replayed, step))
}

/// A message that was sent and never arrived.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct LostMessage {
    /// The step that sent it.
    pub sent: usize,
    /// The step that lost it with its connection.
    pub lost: usize,
    pub queue: Slot,
}
