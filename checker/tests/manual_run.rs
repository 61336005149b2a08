//! A run whose faults a test performs by hand. The cluster settles between them.

use checker::properties::{Entry, PROPERTIES, STEP};
use models::config::Config;
use models::message::{Command, Msg};
use models::state::log::Log;
use models::state::slots::{Slot, Value};
use models::terms::Event;
use models::terms::ids::{BrokerId, ClientId, Node, Partition};
use models::world::settle::settled;
use models::{Kafka, World};
use sim_core::{Action, Enabled, Recorded, Scratch, StepProperty};

pub(crate) const P: Partition = Partition(0);
/// Stands among the violated properties of a cluster that does not come to rest.
pub(crate) const ENDLESS: &str = "loops";
const CLIENT: Node = Node::Client(ClientId(0));

/// A manual run, and the step properties that it violated.
pub(crate) struct Run<'c> {
    pub(crate) world: World<'c>,
    scratch: Scratch<Kafka>,
    pub(crate) broken: Vec<&'static str>,
}

pub(crate) fn property(name: &str) -> &'static Entry {
    let entry = PROPERTIES.iter().find(|entry| entry.about.name == name);
    entry.expect("it is registered")
}

impl<'c> Run<'c> {
    pub(crate) fn new(config: &'c Config) -> Self {
        Self::from_world(settled(config))
    }

    pub(crate) fn from_world(world: World<'c>) -> Self {
        let of_disks = ["start-keeps-batches", "offsets-rise"].map(|name| property(name).steps);
        let all: Vec<StepProperty<Kafka>> = STEP.iter().copied().chain(of_disks.into_iter().flatten()).collect();
        Self {
            world,
            scratch: Scratch::watching(all),
            broken: Vec::new(),
        }
    }

    /// Performs an action with these answers to its choices.
    pub(crate) fn performs(&mut self, action: &Action<Kafka>, answers: &[u32]) {
        let offer = self.world.find(action);
        let offer = offer.unwrap_or_else(|| panic!("`{action}` is not possible"));
        let mut answers = Recorded::new(answers);
        self.world.apply(&offer, &mut answers, &mut self.scratch);
        self.note();
    }

    /// Whether a slot offers this action without a fault. A script can also perform others.
    pub(crate) fn offers(&self, action: &Action<Kafka>) -> bool {
        let enabled = Enabled::new(&self.world);
        let mut free = enabled.candidates().filter(|candidate| candidate.spends.is_none());
        free.any(|candidate| candidate.action == *action)
    }

    pub(crate) fn happens(&mut self, event: Event) {
        self.performs(&Action::Environment(event), &[]);
    }

    /// Performs these events, and lets the cluster settle after each.
    pub(crate) fn goes_through(&mut self, events: &[Event]) {
        for event in events {
            self.happens(*event);
            self.rests();
        }
    }

    pub(crate) fn writes(&mut self) {
        self.performs(&Action::Command(CLIENT, Command::Refresh), &[]);
        self.rests();
        self.performs(&Action::Command(CLIENT, Command::SendNext), &[]);
        self.rests();
    }

    /// Performs everything that happens by itself. As usual in Kafka, a broker reports a new directory before it is unfenced.
    pub(crate) fn rests(&mut self) {
        let mut enabled = Enabled::new(&self.world);
        for _ in 0..2_000 {
            let free = enabled.candidates().filter(|candidate| candidate.spends.is_none());
            let ranked = free.filter_map(|candidate| Some((self.rank(&candidate.action)?, &candidate.action)));
            let Some((_, action)) = ranked.min_by_key(|(rank, _)| *rank) else {
                return;
            };
            let next = self.world.find(action).expect("a listed action is possible");
            self.world.apply_default(&next, &mut self.scratch);
            enabled.update(&self.world, &self.scratch.written);
            self.note();
        }
        self.broken.push(ENDLESS);
    }

    /// Returns how late an action happens by itself, or `None` if it does not.
    fn rank(&self, action: &Action<Kafka>) -> Option<u8> {
        match action {
            Action::Deliver(slot) => match self.world.get(*slot) {
                Value::Queue(queue) if matches!(queue.head(), Some(Ok(Msg::AssignDirectory { .. }))) => Some(0),
                _ => Some(1),
            },
            Action::DeliverOverdue(_) => Some(1),
            Action::Fire(..) => Some(2),
            Action::Command(..) | Action::Environment(_) => None,
        }
    }

    fn note(&mut self) {
        self.broken.extend(self.scratch.failures.iter().map(|(name, _)| *name));
    }

    pub(crate) fn log(&self, id: BrokerId) -> &Log {
        match self.world.get(Slot::Log(id, P)) {
            Value::Log(log) => log,
            other => panic!("the slot of a log holds {other:?}"),
        }
    }

    pub(crate) fn is_up(&self, id: BrokerId) -> bool {
        match self.world.get(Slot::Life(id)) {
            Value::Life(life) => life.is_up(),
            other => panic!("the slot of a life holds {other:?}"),
        }
    }

    /// Checks the state property or the liveness property with this name.
    pub(crate) fn judged(&self, name: &str) -> Result<(), String> {
        let entry = property(name);
        let Some(property) = entry.states else {
            let property = entry.end.expect("it is a liveness property");
            return (property.check)(&self.world).map_err(|failure| failure.reason);
        };
        (property.instances)(self.world.config())
            .iter()
            .try_for_each(|instance| {
                let values: Vec<&Value> = instance.slots.iter().map(|slot| self.world.get(*slot)).collect();
                (instance.check)(self.world.config(), &values).map_err(|failure| failure.reason)
            })
    }
}
