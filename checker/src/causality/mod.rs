//! Causality graph of a trace: the messages, slots and timers that link its steps.
//!
//! | module | job |
//! |---|---|
//! | `slice` | all steps that a step depends on |
//! | `dot` | the graph as text for Graphviz |
//! | `why` | causes of a value |
//! | `loss` | how a promised record was lost |
//! | `explain` | explanation of a violated property |
//! | `judge` | properties to check in a rerun |
//! | `counterfactual` | reruns of the trace with one change |

mod counterfactual;
mod dot;
mod explain;
mod judge;
mod loss;
mod queues;
mod slice;
mod text;
mod why;

use std::collections::BTreeMap;

use models::state::slots::Slot;
use models::terms::actions::Timer;
use models::terms::ids::Node;
use petgraph::Direction;
use petgraph::graph::{DiGraph, NodeIndex};
use petgraph::visit::EdgeRef;
use sim_core::Action;

use crate::narrate::{Names, ReplayedTrace, Step};

use queues::Queues;

pub use counterfactual::{AlternativeRules, Counterfactual, Outcome, TraceChange, counterfactuals, table, under};
pub use explain::{Explanation, Finding, Unfolding, explain};
pub use judge::{Judge, first_failure};
pub use loss::{Committed, Gone, Loss, PassedBy, Sealed, Stranded, Unaware, Vanished, loss_of};
pub use text::{Paragraph, paragraph};
pub use why::{Branch, PathError, Why, why};

// Names of earlier releases.
#[doc(hidden)]
pub use self::AlternativeRules as Rival;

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
    pub fn words(self, tale: &ReplayedTrace<'_>) -> String {
        let names = Names::new(tale.config());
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
                Slot::Allegiance(id) => format!("whose orders broker {id} takes"),
                Slot::KafkaController(id) => format!("controller on broker {id}"),
                Slot::RaftManager(id) => format!("metadata log of {}", names.member(id)),
                Slot::QuorumController(id) => format!("state of {}", names.member(id)),
                Slot::ZkServer(id) => format!("state of {}", names.node(Node::Server(id))),
                Slot::Coordinator(id, partition) => format!("coordinator on {}", names.replica(id, partition)),
                Slot::Connection(id, client) => format!("the request of {} at broker {id}", names.client(client)),
                Slot::Purgatory(id, partition) => format!("requests that wait at {}", names.replica(id, partition)),
                Slot::Committed | Slot::ZkSession(_) | Slot::Agreed => slot.to_string(),
                Slot::Faults | Slot::Links | Slot::Queue(..) | Slot::Ledger => slot.to_string(),
            },
        }
    }
}

fn connection(names: Names<'_>, queue: Slot) -> String {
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
fn in_brackets(tale: &ReplayedTrace<'_>, causes: &[Cause]) -> String {
    principal(causes).map_or_else(String::new, |cause| format!(" [{}]", cause.words(tale)))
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

/// Happens-before graph of a tale. Each node is a step. An edge means that the earlier step enabled or changed the
/// later one. The fault budget and the ledger add no edges, because no handler reads them.
#[derive(Clone, Debug)]
pub struct Causality {
    graph: DiGraph<usize, Vec<Cause>>,
    lost: Vec<LostMessage>,
    in_flight: Vec<(usize, Slot)>,
}

impl Causality {
    /// Builds the graph of a tale.
    pub fn of(tale: &ReplayedTrace<'_>) -> Self {
        let mut weaver = CausalGraphBuilder::new(tale);
        for step in tale.steps() {
            weaver.weave(step);
        }
        weaver.finish()
    }

    /// Returns the direct causes of a step, latest first.
    pub fn causes(&self, step: usize) -> Vec<(usize, &[Cause])> {
        self.neighbours(step, Direction::Incoming).into_iter().rev().collect()
    }

    /// Returns the direct effects of a step, in order.
    pub fn effects(&self, step: usize) -> Vec<(usize, &[Cause])> {
        self.neighbours(step, Direction::Outgoing)
    }

    /// Returns the messages that were lost with their connection, in the order of the losses.
    pub fn lost_messages(&self) -> &[LostMessage] {
        &self.lost
    }

    /// Returns the messages that are in flight after the last step: the sending step and the queue of each.
    pub fn in_flight(&self) -> &[(usize, Slot)] {
        &self.in_flight
    }

    fn neighbours(&self, step: usize, direction: Direction) -> Vec<(usize, &[Cause])> {
        let Some(at) = step.checked_sub(1).filter(|at| *at < self.graph.node_count()) else {
            return Vec::new();
        };
        let edges = self.graph.edges_directed(NodeIndex::new(at), direction).map(|edge| {
            let other = if direction == Direction::Incoming {
                edge.source()
            } else {
                edge.target()
            };
            (self.graph[other], edge.weight().as_slice())
        });
        let mut found: Vec<_> = edges.collect();
        found.sort_unstable();
        found
    }
}

/// Builds the graph step by step. It tracks the last writer of each slot, the senders of messages, and the armed
/// timers.
struct CausalGraphBuilder {
    edges: BTreeMap<(usize, usize), Vec<Cause>>,
    steps: usize,
    writers: BTreeMap<Slot, usize>,
    armed: BTreeMap<(Node, Timer), usize>,
    queues: Queues,
}

impl CausalGraphBuilder {
    fn new(tale: &ReplayedTrace<'_>) -> Self {
        Self {
            edges: BTreeMap::new(),
            steps: 0,
            writers: BTreeMap::new(),
            armed: BTreeMap::new(),
            queues: Queues::of(tale),
        }
    }

    fn weave(&mut self, step: &Step) {
        let now = step.number;
        self.steps = now;
        if let Action::Fire(node, timer) = step.action
            && let Some(earlier) = self.armed.remove(&(node, timer))
        {
            self.tie(earlier, now, Cause::Timer(node, timer));
        }
        for (earlier, cause) in self.queues.follow(step) {
            self.tie(earlier, now, cause);
        }
        for slot in step.touched.iter().filter(|slot| is_local(**slot)) {
            if let Some(earlier) = self.writers.get(slot) {
                self.tie(*earlier, now, Cause::Slot(*slot));
            }
        }
        let written = step
            .changed
            .iter()
            .map(|change| change.slot)
            .filter(|slot| is_local(*slot));
        self.writers.extend(written.map(|slot| (slot, now)));
        self.armed.extend(step.armed.iter().map(|armed| (*armed, now)));
    }

    fn tie(&mut self, earlier: usize, later: usize, cause: Cause) {
        self.edges.entry((earlier, later)).or_default().push(cause);
    }

    fn finish(self) -> Causality {
        let mut graph = DiGraph::new();
        let nodes: Vec<NodeIndex> = (1..=self.steps).map(|step| graph.add_node(step)).collect();
        for ((earlier, later), mut causes) in self.edges {
            causes.sort_unstable();
            causes.dedup();
            graph.add_edge(nodes[earlier - 1], nodes[later - 1], causes);
        }
        let (lost, in_flight) = self.queues.into_missing();
        Causality { graph, lost, in_flight }
    }
}

/// Whether the order of writes to a slot implies causality. This holds for the state of a node or of the controller.
fn is_local(slot: Slot) -> bool {
    match slot {
        Slot::Controller | Slot::Life(_) | Slot::Image(_) | Slot::Replica(..) | Slot::Log(..) | Slot::Client(_) => true,
        Slot::ZooKeeper | Slot::Allegiance(_) | Slot::KafkaController(_) => true,
        Slot::RaftManager(_) | Slot::QuorumController(_) => true,
        Slot::ZkServer(_) | Slot::ZkSession(_) | Slot::Coordinator(..) | Slot::Purgatory(..) | Slot::Connection(..) => {
            true
        }
        Slot::Agreed => false,
        Slot::Faults | Slot::Links | Slot::Queue(..) | Slot::Ledger | Slot::Committed => false,
    }
}
