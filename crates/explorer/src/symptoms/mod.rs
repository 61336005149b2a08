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

mod brokers;
mod clients;
mod coordinators;
mod in_flight;
mod migration;
mod quorum;
mod state;
mod threads;

use indexmap::IndexSet;
use models::World;
use models::state::slots::Slot;
use models::terms::{BrokerId, Node, Partition};
use rustc_hash::FxBuildHasher;

use crate::archive::View;
use crate::simulation::{ActionId, Simulation};
use in_flight::InFlight;
use state::State;

/// The position of a node in a view.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
enum Side {
    First,
    Second,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash)]
enum Symptom {
    Cluster(brokers::OfCluster),
    Migration(migration::OfMigration),
    Broker(Side, brokers::OfBroker),
    Replicas(brokers::Between),
    Client(clients::OfClient),
    ClientAtBroker(clients::AtBroker),
    Member(Side, quorum::OfMember),
    Members(quorum::Between),
    Coordinator(coordinators::OfCoordinator),
    Application(coordinators::OfApplication),
    /// Something waits for a node, or in a request of it to the control plane.
    Waiting(Side, in_flight::Waiting),
    /// A message from this node to the other one.
    Sent(Side, in_flight::Waiting),
}

/// Gives each symptom a number, in the order of their first appearance.
#[derive(Default)]
struct Numbers(IndexSet<Symptom, FxBuildHasher>);

impl Numbers {
    fn view(&mut self, symptoms: impl IntoIterator<Item = Symptom>) -> View {
        let mut view = View::default();
        for symptom in symptoms {
            view.insert(self.0.insert_full(symptom).0);
        }
        view
    }

    /// Returns the view of a node, with what waits for it.
    fn node(
        &mut self,
        (side, node): (Side, Node),
        own: impl IntoIterator<Item = Symptom>,
        in_flight: &InFlight,
    ) -> View {
        let waiting = in_flight.at(node).map(|waiting| Symptom::Waiting(side, waiting));
        self.view(own.into_iter().chain(waiting))
    }

    /// Returns the view of a relation, with the messages between its nodes.
    fn relation(
        &mut self,
        [first, second]: [Node; 2],
        own: impl IntoIterator<Item = Symptom>,
        in_flight: &InFlight,
    ) -> View {
        let there = in_flight
            .between(first, second)
            .map(|sent| Symptom::Sent(Side::First, sent));
        let back = in_flight
            .between(second, first)
            .map(|sent| Symptom::Sent(Side::Second, sent));
        self.view(own.into_iter().chain(there).chain(back))
    }
}

/// Finds the views of the states of one exploration.
pub struct Diagnosis {
    partition: Partition,
    /// The brokers that can have a replica of the partition, or be ZooKeeper's controller.
    brokers: Vec<BrokerId>,
    /// The slots of the members of the quorum, and those of the coordinators.
    others: Vec<Slot>,
    numbers: Numbers,
    views: Vec<View>,
}

impl Diagnosis {
    pub fn new(world: &World<'_>, partition: Partition) -> Self {
        let is_other = |slot: &&Slot| matches!(slot, Slot::RaftManager(_) | Slot::Coordinator(..));
        Self {
            partition,
            brokers: world.config().broker_ids().collect(),
            others: world.slots().iter().filter(is_other).copied().collect(),
            numbers: Numbers::default(),
            views: Vec::new(),
        }
    }

    /// Returns all views of the present state. `held` has the actions that are held back.
    pub fn views(&mut self, simulation: &Simulation<'_>, held: &[ActionId]) -> &[View] {
        let state = State::new(&simulation.world, self.partition);
        let in_flight = InFlight::of(&state, simulation, held);
        self.views.clear();
        self.add_brokers_and_clients(&state, &in_flight);
        self.add_members(&state, &in_flight);
        self.add_coordinators(&state, &in_flight);
        let cluster = self
            .numbers
            .view(brokers::of_cluster(&state).into_iter().map(Symptom::Cluster));
        let of_migration = migration::of_migration(state.world, self.partition).into_iter();
        let cluster = cluster.union(&self.numbers.view(of_migration.map(Symptom::Migration)));
        self.views.push(View::default());
        self.views.iter_mut().for_each(|view| *view = view.union(&cluster));
        &self.views
    }

    fn add_brokers_and_clients(&mut self, state: &State<'_>, in_flight: &InFlight) {
        let numbers = &mut self.numbers;
        let concerned = self.brokers.iter().filter(|id| brokers::is_concerned(state, **id));
        let described = concerned.map(|&id| {
            let own = brokers::of_broker(state, id);
            let view = |side| {
                let symptoms = own.iter().map(|symptom| Symptom::Broker(side, *symptom));
                numbers.node((side, Node::Broker(id)), symptoms, in_flight)
            };
            (id, [Side::First, Side::Second].map(view))
        });
        let described: Vec<(BrokerId, [View; 2])> = described.collect();
        for (one, [first, _]) in &described {
            for (other, [_, second]) in described.iter().filter(|(other, _)| other != one) {
                let between = brokers::between(state, *one, *other).into_iter().map(Symptom::Replicas);
                let between = numbers.relation([*one, *other].map(Node::Broker), between, in_flight);
                self.views.push(between.union(first).union(second));
            }
        }
        if let [(_, [only, _])] = &described[..] {
            self.views.push(*only);
        }
        for client in state.world.config().client_ids() {
            let own = clients::of_client(state, client);
            if own.is_empty() {
                continue;
            }
            let own = numbers.view(own.into_iter().map(Symptom::Client));
            for (broker, [first, _]) in &described {
                let at_broker = clients::at_broker(state, client, *broker);
                let nodes = [Node::Broker(*broker), Node::Client(client)];
                let between = numbers.relation(nodes, at_broker.into_iter().map(Symptom::ClientAtBroker), in_flight);
                if between != View::default() {
                    self.views.push(between.union(first).union(&own));
                }
            }
        }
    }

    fn add_members(&mut self, state: &State<'_>, in_flight: &InFlight) {
        let ids = self.others.iter().filter_map(|slot| match slot {
            Slot::RaftManager(id) => Some(*id),
            _ => None,
        });
        let described = ids.map(|id| {
            let (own, node) = (quorum::of_member(state, id), state.world.config().roster().node(id));
            let view = |side| {
                let symptoms = own.iter().map(|symptom| Symptom::Member(side, *symptom));
                self.numbers.node((side, node), symptoms, in_flight)
            };
            (id, node, [Side::First, Side::Second].map(view))
        });
        let described: Vec<_> = described.collect();
        for (one, one_node, [first, _]) in &described {
            for (other, other_node, [_, second]) in described.iter().filter(|(other, ..)| other != one) {
                let between = quorum::between(state, *one, *other).into_iter().map(Symptom::Members);
                let between = self.numbers.relation([*one_node, *other_node], between, in_flight);
                self.views.push(between.union(first).union(second));
            }
        }
    }

    fn add_coordinators(&mut self, state: &State<'_>, in_flight: &InFlight) {
        for slot in &self.others {
            let Slot::Coordinator(broker, partition) = *slot else {
                continue;
            };
            let own = coordinators::of_coordinator(state, broker, partition);
            if own.is_empty() {
                continue;
            }
            let node = Node::Broker(broker);
            let own = self.numbers.node(
                (Side::First, node),
                own.into_iter().map(Symptom::Coordinator),
                in_flight,
            );
            for client in state.world.config().client_ids() {
                let of_application = coordinators::of_application(state, client, (broker, partition));
                let symptoms = of_application.into_iter().map(Symptom::Application);
                let between = self.numbers.relation([node, Node::Client(client)], symptoms, in_flight);
                self.views.push(between.union(&own));
            }
        }
    }
}
