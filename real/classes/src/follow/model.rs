//! Reads the slots of the model's world that the lock step needs.

use models::config::Config;
use models::message::Msg;
use models::metadata::{Cluster, Registration};
use models::state::broker::Life;
use models::state::log::Log;
use models::state::replica::{Leading, Replica, Role};
use models::state::slots::{Slot, Value};
use models::terms::Lane;
use models::terms::ids::{BrokerId, ClientId, Node, Partition};
use models::world::authority;
use models::{Kafka, World};
use sim_core::{Action, Queue};

/// A state of the model.
#[derive(Clone, Copy)]
pub(super) struct Model<'w>(pub(super) &'w World<'w>);

impl<'w> Model<'w> {
    pub(super) fn config(self) -> &'w Config {
        self.0.config()
    }

    /// Returns the controller's metadata.
    pub(super) fn metadata(self) -> &'w Cluster {
        authority(self.0)
    }

    pub(super) fn registration(self, id: BrokerId) -> Registration {
        *self
            .metadata()
            .broker(id)
            .expect("a settled cluster has registered each broker")
    }

    /// Returns the metadata that a broker has applied.
    pub(super) fn image(self, id: BrokerId) -> &'w Cluster {
        match self.0.get(Slot::Image(id)) {
            Value::Image(image) => &image.0,
            _ => panic!("the slot of an image holds an image"),
        }
    }

    pub(super) fn life(self, id: BrokerId) -> &'w Life {
        match self.0.get(Slot::Life(id)) {
            Value::Life(life) => life,
            _ => panic!("the slot of a life holds a life"),
        }
    }

    pub(super) fn replica(self, id: BrokerId, partition: Partition) -> Option<&'w Replica> {
        match self.find(Slot::Replica(id, partition))? {
            Value::Replica(replica) => Some(replica),
            _ => None,
        }
    }

    /// Returns true if the broker has this replica, and it is not offline.
    pub(super) fn is_loaded(self, id: BrokerId, partition: Partition) -> bool {
        self.replica(id, partition).is_some_and(|own| own.role != Role::Offline)
    }

    pub(super) fn leading(self, id: BrokerId, partition: Partition) -> Option<&'w Leading> {
        match &self.replica(id, partition)?.role {
            Role::Leader(leading) => Some(leading),
            Role::Follower(_) | Role::Offline => None,
        }
    }

    pub(super) fn log(self, id: BrokerId, partition: Partition) -> Option<&'w Log> {
        match self.find(Slot::Log(id, partition))? {
            Value::Log(log) => Some(log),
            _ => None,
        }
    }

    /// Returns the broker whose response a client waits for.
    pub(super) fn awaited_by(self, id: ClientId) -> Option<BrokerId> {
        match self.find(Slot::Client(id))? {
            Value::Client(client) => client.waits_for,
            _ => None,
        }
    }

    pub(super) fn queue(self, from: Node, to: Node, lane: Lane) -> Option<&'w Queue<Msg>> {
        match self.find(Slot::Queue(from, to, lane))? {
            Value::Queue(queue) => Some(queue),
            _ => None,
        }
    }

    /// Returns the messages in flight on the current connection, the oldest first.
    pub(super) fn messages(self, from: Node, to: Node, lane: Lane) -> &'w [Msg] {
        self.queue(from, to, lane).map_or(&[], Queue::messages)
    }

    /// Returns the message that an action would deliver. A disconnect has none.
    pub(super) fn arriving(self, action: &Action<Kafka>) -> Option<&'w Msg> {
        match *action {
            Action::Deliver(Slot::Queue(from, to, lane)) => {
                let queue = self.queue(from, to, lane).filter(|queue| !queue.is_bounced())?;
                queue.head()?.ok()
            }
            Action::DeliverOverdue(Slot::Queue(from, to, lane)) => self.queue(from, to, lane)?.overdue(),
            _ => None,
        }
    }

    /// Returns a line for an action that is possible, and the words of its kind.
    pub(super) fn describe(self, action: &Action<Kafka>) -> (String, String) {
        if let Some(message) = self.arriving(action) {
            let text = message.to_string();
            let name = text.split(' ').next().unwrap_or_default();
            return (format!("{action}: {text}"), name.to_owned());
        }
        let line = action.to_string();
        let words = line
            .split(' ')
            .filter(|word| !word.contains(|letter: char| letter.is_ascii_digit()));
        let kind = words.collect::<Vec<_>>().join(" ");
        (line, kind)
    }

    fn find(self, slot: Slot) -> Option<&'w Value> {
        self.0.has(slot).then(|| self.0.get(slot))
    }
}
