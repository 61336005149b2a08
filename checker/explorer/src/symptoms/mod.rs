//! Describes a state by its *symptoms*: abstract facts on how a node differs from a healthy one, from the metadata, or from another node.
//!
//! No symptom has the number of a node, an epoch or an offset. So states that differ only in those have the same symptoms. A *view* has
//! the symptoms of the cluster, of two nodes, and of the relation between them.
//!
//! | file | the two nodes |
//! |---|---|
//! | `brokers` | two brokers, with their replicas of one partition and their parts in ZooKeeper's controller |
//! | `clients` | a client and a broker |
//! | `quorum` | two members of the metadata quorum |
//! | `coordinators` | a coordinator and an application |
//!
//! `in_flight` adds what waits in the connections and timers of each node, and `threads` the unfinished work of a replica.
//! `signs` says which steps of the argument for the safety of replication fail, and `followers` describes the replicas with such a sign.

mod brokers;
mod clients;
mod coordinators;
mod followers;
mod in_flight;
mod migration;
mod quorum;
mod signs;
mod state;
mod threads;

use models::World;
use models::state::slots::Slot;
use models::terms::ids::{Node, Partition};
use rustc_hash::FxHashMap;

use crate::archive::View;
use crate::simulation::{ActionId, Simulation};
use in_flight::InFlight;
pub use signs::{Danger, Sign, Signs, Suspect};
pub use state::Key;
use state::{BrokerSlots, State};

/// The position of a node in a view.
#[derive(Clone, Copy)]
enum Side {
    First,
    Second,
}

/// What a symptom describes.
#[derive(Clone, Copy)]
enum Kind {
    Cluster,
    Migration,
    Broker,
    Replicas,
    Client,
    ClientAtBroker,
    Member,
    Members,
    Coordinator,
    Application,
    /// Something waits for a node, or in a request of it to the control plane.
    Waiting,
    /// A message from this node to the other one.
    Sent,
}

/// Gives each symptom a number, in the order of their first appearance.
#[derive(Default)]
struct Numbers {
    by_kind_and_side: [[FxHashMap<Key, usize>; 2]; Kind::Sent as usize + 1],
    count: usize,
}

impl Numbers {
    /// Adds symptoms to a view. Those that belong to no node count for the first side.
    fn add<'k>(&mut self, view: &mut View, kind: Kind, side: Side, keys: impl IntoIterator<Item = &'k Key>) {
        let numbers = &mut self.by_kind_and_side[kind as usize][side as usize];
        for key in keys {
            view.insert(numbers.get(key).copied().unwrap_or_else(|| {
                numbers.insert(*key, self.count);
                self.count += 1;
                self.count - 1
            }));
        }
    }
}

/// Finds the views of the states of one exploration.
pub struct Diagnosis {
    partition: Partition,
    brokers: Vec<BrokerSlots>,
    /// The slots of the members of the quorum, and those of the coordinators.
    others: Vec<Slot>,
    views: Views,
}

impl Diagnosis {
    pub fn new(world: &World<'_>, partition: Partition) -> Self {
        let is_other = |slot: &&Slot| matches!(slot, Slot::RaftManager(_) | Slot::Coordinator(..));
        let ids = world.config().broker_ids();
        Self {
            partition,
            brokers: ids.map(|id| BrokerSlots::new(world, id, partition)).collect(),
            others: world.slots().iter().filter(is_other).copied().collect(),
            views: Views::default(),
        }
    }

    /// Returns all views of the present state. `held` has the actions that are held back.
    pub fn views(&mut self, simulation: &Simulation<'_>, held: &[ActionId]) -> &[View] {
        let state = State::new(&simulation.world, self.partition, &self.brokers);
        let views = &mut self.views;
        views.in_flight.read(&state, simulation, held);
        views.all.clear();
        views.add_brokers_and_clients(&state);
        views.add_members(&state, &self.others);
        views.add_coordinators(&state, &self.others);
        views.add_cluster(&state);
        &views.all
    }

    /// Replaces the list by the replicas of the partition, each with its signs.
    pub fn find_suspects(&self, simulation: &Simulation<'_>, suspects: &mut Vec<Suspect>) {
        let state = State::new(&simulation.world, self.partition, &self.brokers);
        signs::find_suspects(&state, simulation, suspects);
    }

    /// Calls `visit` for each suspect that does not lead, with the symptoms of that replica and of its leader.
    pub fn describe_suspects(
        &mut self,
        simulation: &Simulation<'_>,
        suspects: &[Suspect],
        visit: impl FnMut(&Suspect, &[Key]),
    ) {
        let state = State::new(&simulation.world, self.partition, &self.brokers);
        self.views.in_flight.read(&state, simulation, &[]);
        followers::describe(&state, &self.views.in_flight, suspects, visit);
    }
}

/// The views of the latest state.
#[derive(Default)]
struct Views {
    all: Vec<View>,
    numbers: Numbers,
    in_flight: InFlight,
}

impl Views {
    /// Returns the view of a node, with what waits for it.
    fn node(&mut self, kind: Kind, side: Side, node: Node, symptoms: &[Key]) -> View {
        let mut view = View::default();
        self.numbers.add(&mut view, kind, side, symptoms);
        self.numbers
            .add(&mut view, Kind::Waiting, side, self.in_flight.at(node));
        view
    }

    fn both_sides(&mut self, kind: Kind, node: Node, symptoms: &[Key]) -> [View; 2] {
        [
            self.node(kind, Side::First, node, symptoms),
            self.node(kind, Side::Second, node, symptoms),
        ]
    }

    /// Adds a view that has the symptoms of two nodes, those of their relation, and the messages between them.
    fn add_relation(&mut self, of_nodes: View, kind: Kind, [first, second]: [Node; 2], symptoms: &[Key]) {
        self.all.push(of_nodes);
        let view = self.all.last_mut().expect("a view was just added");
        self.numbers.add(view, kind, Side::First, symptoms);
        self.numbers
            .add(view, Kind::Sent, Side::First, self.in_flight.between(first, second));
        self.numbers
            .add(view, Kind::Sent, Side::Second, self.in_flight.between(second, first));
    }

    fn add_brokers_and_clients(&mut self, state: &State<'_>) {
        let mut described = Vec::new();
        for broker in state
            .brokers
            .iter()
            .filter(|broker| brokers::is_concerned(state, broker))
        {
            let symptoms = brokers::of_broker(state, broker);
            let sides = self.both_sides(Kind::Broker, Node::Broker(broker.id), symptoms.keys());
            described.push((broker, sides));
        }
        for (one, [first, _]) in &described {
            for (other, [_, second]) in described.iter().filter(|(other, _)| other.id != one.id) {
                let between = brokers::between(state, one, other);
                let nodes = [one.id, other.id].map(Node::Broker);
                self.add_relation(first.union(second), Kind::Replicas, nodes, between.keys());
            }
        }
        if let [(_, [only, _])] = &described[..] {
            self.all.push(*only);
        }
        for id in state.world.config().client_ids() {
            let symptoms = clients::of_client(state, id);
            if symptoms.is_empty() {
                continue;
            }
            let client = state.client(id);
            let mut of_client = View::default();
            self.numbers
                .add(&mut of_client, Kind::Client, Side::First, symptoms.keys());
            for (broker, [first, _]) in &described {
                let at_broker = clients::at_broker(state, client, broker);
                let nodes = [Node::Broker(broker.id), Node::Client(id)];
                let unrelated = first.union(&of_client);
                self.add_relation(unrelated, Kind::ClientAtBroker, nodes, at_broker.keys());
                self.all.pop_if(|view| *view == unrelated);
            }
        }
    }

    fn add_members(&mut self, state: &State<'_>, slots: &[Slot]) {
        let members = slots.iter().filter_map(|slot| match *slot {
            Slot::RaftManager(id) => Some((id, quorum::manager(state, id))),
            _ => None,
        });
        let Some(highest) = members.clone().map(|(_, manager)| manager.member.epoch()).max() else {
            return;
        };
        let mut described = Vec::with_capacity(slots.len());
        for (id, manager) in members {
            let node = state.world.config().roster().node(id);
            let symptoms = quorum::of_member(state, id, highest.0);
            described.push((id, manager, node, self.both_sides(Kind::Member, node, symptoms.keys())));
        }
        for (one, manager, one_node, [first, _]) in &described {
            for (other, other_manager, other_node, [_, second]) in described.iter().filter(|(other, ..)| other != one) {
                let between = quorum::between(manager, *other, other_manager);
                let nodes = [*one_node, *other_node];
                self.add_relation(first.union(second), Kind::Members, nodes, between.keys());
            }
        }
    }

    fn add_coordinators(&mut self, state: &State<'_>, slots: &[Slot]) {
        for slot in slots {
            let Slot::Coordinator(broker, partition) = *slot else {
                continue;
            };
            let symptoms = coordinators::of_coordinator(state, broker, partition);
            if symptoms.is_empty() {
                continue;
            }
            let node = Node::Broker(broker);
            let of_coordinator = self.node(Kind::Coordinator, Side::First, node, symptoms.keys());
            for client in state.world.config().client_ids() {
                let symptoms = coordinators::of_application(state, client, (broker, partition));
                let nodes = [node, Node::Client(client)];
                self.add_relation(of_coordinator, Kind::Application, nodes, symptoms.keys());
            }
        }
    }

    /// Adds the symptoms of the cluster to each view, and as a view of their own.
    fn add_cluster(&mut self, state: &State<'_>) {
        let of_cluster = brokers::of_cluster(state);
        let of_migration = migration::of_migration(state.world, state.partition);
        let mut cluster = View::default();
        self.numbers
            .add(&mut cluster, Kind::Cluster, Side::First, of_cluster.keys());
        self.numbers
            .add(&mut cluster, Kind::Migration, Side::First, of_migration.keys());
        self.all.iter_mut().for_each(|view| *view = view.union(&cluster));
        self.all.push(cluster);
    }
}
