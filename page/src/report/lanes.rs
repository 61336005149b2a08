//! Selects the columns of a diagram: clients, brokers, controllers and ZooKeeper, from left to right.

use std::collections::{BTreeMap, BTreeSet};

use models::config::Config;
use models::state::slots::Slot;
use models::terms::ids::Node;
use sim_explain::narrate::ReplayedTrace;

use super::data::Lane;

/// The columns, with the node of each.
pub struct Lanes {
    pub all: Vec<Lane>,
    places: BTreeMap<Node, usize>,
}

impl Lanes {
    /// Returns all brokers and clients, and the other nodes that take part in the trace.
    pub fn of(replayed: &ReplayedTrace<'_>) -> Self {
        let mut nodes = BTreeSet::new();
        for step in replayed.steps() {
            nodes.extend(step.inputs.iter().map(|(node, _)| *node));
            for (queue, _) in step.sent() {
                if let Slot::Queue(from, to, _) = queue {
                    nodes.extend([from, to]);
                }
            }
        }
        Self::of_nodes(replayed.config(), nodes)
    }

    /// Returns all brokers and clients, and these nodes.
    pub fn of_nodes(config: &Config, mut nodes: BTreeSet<Node>) -> Self {
        nodes.extend(config.broker_ids().map(Node::Broker));
        nodes.extend(config.client_ids().map(Node::Client));
        let mut nodes = Vec::from_iter(nodes);
        nodes.sort_by_key(|node| (rank(*node), *node));
        Self {
            all: nodes.iter().map(|node| lane(config, *node)).collect(),
            places: nodes.iter().enumerate().map(|(at, node)| (*node, at)).collect(),
        }
    }

    /// Returns the column of a node.
    pub fn place(&self, node: Node) -> Option<usize> {
        self.places.get(&node).copied()
    }
}

fn rank(node: Node) -> usize {
    match node {
        Node::Client(_) => 0,
        Node::Broker(_) => 1,
        Node::Controller | Node::Voter(_) => 2,
        Node::ZooKeeper | Node::Server(_) => 3,
    }
}

/// Returns the name of a node: `c1`, `broker 1`, `controller`.
pub fn name(config: &Config, node: Node) -> String {
    match node {
        Node::Client(id) => config.clients[usize::from(id.0)].name.clone(),
        Node::Broker(_) | Node::Controller | Node::Voter(_) => node.to_string(),
        Node::ZooKeeper => "ZooKeeper".to_owned(),
        Node::Server(id) => format!("ZooKeeper {id}"),
    }
}

fn lane(config: &Config, node: Node) -> Lane {
    let (kind, broker) = match node {
        Node::Client(_) => ("client", None),
        Node::Broker(id) => ("broker", Some(id.0)),
        Node::Controller | Node::Voter(_) => ("controller", None),
        Node::ZooKeeper | Node::Server(_) => ("zookeeper", None),
    };
    Lane {
        name: name(config, node),
        kind,
        broker,
    }
}
