//! Finds the events of a step by comparing the slots that it has written with their last described state.

mod brokers;
mod control;
mod groups;
mod state;

use models::fact::Fact;
use models::state::slots::{Slot, Value};
use models::terms::ids::{BrokerId, Node};
use models::terms::{Event as Happening, Timer};
use models::world::authority_slot;
use models::world::migration::MigrationView;
use models::{Kafka, World};
use sim_core::{Action, Op, Timed};

use crate::server_logs::event::{Event, KraftEvent, ServerEvent};

pub use state::Recorder;

impl Recorder {
    /// Begins the logs of a cluster at a time in milliseconds since 1970. `controller` is the first KRaft controller.
    ///
    /// Differs from Kafka: the server logs begin as if all running processes had started together, already in their
    /// current roles. Real logs also show how the cluster formed.
    pub fn new(world: &World<'_>, controller: Option<BrokerId>, time: i64) -> Self {
        let mut recorder = Self {
            time,
            controller,
            ..Self::default()
        };
        if let Some(id) = controller.filter(|_| !world.config().has_quorum()) {
            recorder.log(id, Event::Kraft(KraftEvent::Started));
            recorder.log(id, Event::Kraft(KraftEvent::Activated(1)));
        }
        if world.config().has_zookeeper() {
            recorder.log(BrokerId(0), Event::Server(ServerEvent::Started));
        }
        let all: Vec<usize> = (0..world.slots().len()).collect();
        recorder.compare(world, &all, None, &[]);
        recorder
    }

    /// Follows the last action.
    pub fn on_step(&mut self, timed: &Timed<'_, Kafka>, action: &Action<Kafka>, time: i64) {
        self.time = time;
        let happening = match action {
            Action::Environment(happening) => Some(happening),
            _ => None,
        };
        if let Some(Happening::Wipe(id)) = happening {
            self.broker(*id).replicas.clear();
        }
        if let (Action::Fire(owner, Timer::Session(id)), true) = (action, timed.world.config().has_zookeeper())
            && *owner != Node::Controller
            && let Some(registration) = self.metadata.broker(*id)
        {
            self.log(*id, Event::Server(ServerEvent::SessionExpired(registration.epoch)));
        }
        let facts = timed.scratch.ops.iter().filter_map(|(_, op)| match op {
            Op::Record(Node::Broker(id), fact) if brokers::is_logged(fact) => Some((*id, fact)),
            _ => None,
        });
        let facts: Vec<(BrokerId, &Fact)> = facts.collect();
        self.compare(&timed.world, &timed.scratch.written, happening, &facts);
        for (id, fact) in facts {
            self.on_fact(&timed.world, id, fact);
        }
    }

    /// Follows the controller that is in charge of a migrating cluster.
    fn on_migration(&mut self, world: &World<'_>) {
        match MigrationView::of(world) {
            Some(view) if view.has_left_zookeeper() => {
                self.controller = Some(world.config().migration().controller);
                self.on_metadata(world);
            }
            Some(view) => {
                self.controller
                    .take_if(|id| world.config().is_migration_controller(*id));
                self.on_tree(view.tree);
            }
            None => {}
        }
    }

    /// Compares the slots at these indexes. Causes come before their effects: processes, metadata, and then replicas.
    fn compare(
        &mut self,
        world: &World<'_>,
        written: &[usize],
        cause: Option<&Happening>,
        facts: &[(BrokerId, &Fact)],
    ) {
        let slots = || written.iter().map(|at| (world.slots()[*at], &world.values()[*at]));
        for (slot, value) in slots() {
            match (slot, value) {
                (Slot::RaftManager(member) | Slot::QuorumController(member), _) => self.on_member(world, member, cause),
                (Slot::Life(id), Value::Life(life)) => self.on_life(world, id, life, cause),
                _ => {}
            }
        }
        let authority = authority_slot(world.config());
        for (slot, value) in slots() {
            match (slot, value) {
                (Slot::ZooKeeper | Slot::MigrationStatus, _) if world.config().migration.is_some() => {
                    self.on_migration(world)
                }
                (Slot::ZooKeeper, Value::ZooKeeper(tree)) => self.on_tree(tree),
                (Slot::Image(id), Value::Image(image)) if !world.config().has_zookeeper() => {
                    self.on_image(world, id, &image.0);
                }
                _ if slot == authority => self.on_metadata(world),
                _ => {}
            }
        }
        for (slot, value) in slots() {
            if let (Slot::Replica(id, partition), Value::Replica(replica)) = (slot, value) {
                self.on_replica(world, (id, partition), replica, facts);
            }
        }
    }
}
