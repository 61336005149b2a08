//! Builds the causality graph of a replayed trace.

use std::collections::BTreeMap;

use models::state::slots::Slot;
use models::terms::Timer;
use models::terms::ids::Node;
use petgraph::Direction;
use petgraph::graph::{DiGraph, NodeIndex};
use petgraph::visit::EdgeRef;
use sim_core::Action;

use super::cause::{Cause, LostMessage};
use super::queues::Queues;
use crate::narrate::{ReplayedTrace, Step};

/// Happens-before graph of a replayed trace. Each node is a step. An edge means that the earlier step enabled or changed the
/// later one. The fault budget and the ledger add no edges, because no handler reads them.
#[derive(Clone, Debug)]
pub struct Causality {
    pub(super) graph: DiGraph<usize, Vec<Cause>>,
    pub(super) lost: Vec<LostMessage>,
    pub(super) in_flight: Vec<(usize, Slot)>,
}

impl Causality {
    /// Builds the graph of a replayed trace.
    pub fn of(replayed: &ReplayedTrace<'_>) -> Self {
        let mut weaver = CausalGraphBuilder::new(replayed);
        for step in replayed.steps() {
            weaver.weave(step);
        }
        weaver.finish()
    }

    /// Returns the direct causes of a step, latest first.
    pub fn causes(&self, step: usize) -> Vec<(usize, &[Cause])> {
        self.neighbours(step, Direction::Incoming).into_iter().rev().collect()
    }

    /// Returns the direct effects of a step, in order.
    pub(crate) fn effects(&self, step: usize) -> Vec<(usize, &[Cause])> {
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
    fn new(replayed: &ReplayedTrace<'_>) -> Self {
        Self {
            edges: BTreeMap::new(),
            steps: 0,
            writers: BTreeMap::new(),
            armed: BTreeMap::new(),
            queues: Queues::of(replayed),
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
        let written = step.changed.iter().copied().filter(|slot| is_local(*slot));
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
        Slot::RaftManager(_) | Slot::QuorumController(_) | Slot::RemoteStore(_) => true,
        Slot::ZkServer(_) | Slot::ZkSession(_) | Slot::Coordinator(..) | Slot::Purgatory(..) | Slot::Connection(..) => {
            true
        }
        Slot::MigratingBroker(_) | Slot::MigrationDriver | Slot::MigrationNodes => true,
        Slot::MigrationStatus | Slot::Agreed => false,
        Slot::Faults | Slot::Links | Slot::Queue(..) | Slot::Ledger | Slot::Committed => false,
    }
}
