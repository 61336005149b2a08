//! Tells which processes hang, so that a request to them gets neither a response nor an error.

use std::collections::BTreeSet;

use models::state::raft_host::RaftManager;
use models::state::slots::{Slot, Value};
use models::terms::Event;
use models::terms::ids::{BrokerId, Node};
use models::terms::members::NodeId as Member;
use models::{Kafka, World};
use sim_core::Action;

use crate::state::{image, life, links};

/// The machines without power, by the ids of their nodes. The model ends their processes as a crash does.
#[derive(Clone, Debug, Default)]
pub(crate) struct Peers {
    powerless: BTreeSet<u32>,
}

/// Why a process does not respond.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Silence {
    /// The process is suspended, and its kernel still accepts connections.
    Paused,
    /// The link is cut, or the machine has no power.
    Unreachable,
}

impl Peers {
    /// Follows the last action.
    #[inline]
    pub(crate) fn on_step(&mut self, world: &World<'_>, action: &Action<Kafka>) {
        if let Action::Environment(event) = action {
            self.on_event(world, *event);
        }
    }

    fn on_event(&mut self, world: &World<'_>, event: Event) {
        match event {
            Event::Power(id) => drop(self.powerless.insert(id.0)),
            Event::PowerController(id) => drop(self.powerless.insert(id.0)),
            Event::PowerAll => self.powerless.extend(world.config().broker_ids().map(|id| id.0)),
            Event::PowerRack(_) => {
                for part in world.config().parts_of(event) {
                    self.on_event(world, part);
                }
            }
            Event::Start(id) | Event::Wipe(id) => drop(self.powerless.remove(&id.0)),
            Event::StartController(id) | Event::WipeController(id) => drop(self.powerless.remove(&id.0)),
            _ => {}
        }
    }

    pub(crate) fn is_powerless(&self, broker: BrokerId) -> bool {
        self.powerless.contains(&broker.0)
    }

    /// Returns why a controller does not respond to a broker. A process that has ended refuses connections, so it is not silent.
    pub(crate) fn silence(&self, world: &World<'_>, broker: BrokerId, controller: Node) -> Option<Silence> {
        let (id, is_paused) = match controller {
            Node::Broker(id) => (Some(id.0), life(world, id).timers.is_frozen()),
            Node::Voter(id) => {
                let member = world.config().roster().controller(id);
                (Some(id.0), manager(world, member).timers.is_frozen())
            }
            Node::Controller | Node::ZooKeeper | Node::Server(_) | Node::Client(_) => (None, false),
        };
        let me = Node::Broker(broker);
        let is_cut = links(world).is_cut(me, controller) || links(world).is_cut(controller, me);
        if is_cut || id.is_some_and(|id| self.powerless.contains(&id)) {
            return Some(Silence::Unreachable);
        }
        is_paused.then_some(Silence::Paused)
    }
}

pub(crate) fn manager<'w>(world: &'w World<'_>, member: Member) -> &'w RaftManager {
    match world.get(Slot::RaftManager(member)) {
        Value::RaftManager(manager) => manager,
        other => panic!("the slot of a member holds {other:?}"),
    }
}

/// Returns the controller that a broker knows. Kafka: `ControllerNodeProvider`.
pub(crate) fn known_controller(world: &World<'_>, broker: BrokerId) -> Option<Node> {
    match &world.config().quorum {
        Some(roster) => {
            let leader = manager(world, roster.host(broker)).leader();
            leader.map(|leader| roster.node(leader))
        }
        None if world.config().has_zookeeper() => image(world, broker).controller().map(Node::Broker),
        None => Some(Node::Controller),
    }
}
