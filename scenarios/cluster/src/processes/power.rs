//! The connections of clients to a machine without power, which nobody closes.
//!
//! The model ends a broker in one step, which sends each client a disconnect. After a power loss, the clock withholds it until
//! the client's request times out, or until the machine is back and resets the connection. Kafka:
//! `NetworkClient.handleTimedOutRequests`.

use std::collections::BTreeSet;

use models::message::{Command, InitialMetadata};
use models::state::client::Work;
use models::state::slots::Slot;
use models::terms::ids::{BrokerId, ClientId, Node};
use models::terms::{BatchTimer, Event, Lane, Timer};
use models::{Kafka, World};
use sim_core::{Action, Span};

use crate::state::client_state;

/// The interval at which a withheld disconnect is tried again.
const RETRY: Span = Span::from_ms(200);

/// The clients that still take their connection to a broker without power for open.
///
/// Differs from Kafka: after a power loss, a producer's new connection to that broker is refused at once, and a real client gets a
/// disconnect at once. Kafka's clients wait for `socket.connection.setup.timeout.ms` or `request.timeout.ms`. This can hide a
/// longer wait.
#[derive(Clone, Debug, Default)]
pub(crate) struct HangingConnections(BTreeSet<(ClientId, BrokerId)>);

impl HangingConnections {
    /// Follows the last action.
    pub(crate) fn on_step(&mut self, world: &World<'_>, action: &Action<Kafka>) {
        match action {
            Action::Environment(Event::Power(id)) => self.on_power_loss(world, *id),
            Action::Environment(Event::PowerAll) => {
                world.config().broker_ids().for_each(|id| self.on_power_loss(world, id));
            }
            Action::Environment(rack @ Event::PowerRack(_)) => {
                for part in world.config().parts_of(*rack) {
                    self.on_step(world, &Action::Environment(part));
                }
            }
            Action::Environment(Event::Start(id)) => self.0.retain(|(_, broker)| broker != id),
            Action::Fire(Node::Client(id), Timer::Request | Timer::Batch(BatchTimer::Request, _)) => {
                self.0
                    .retain(|(client, broker)| client != id || uses(world, *id, *broker));
            }
            // A client without metadata is a new process.
            Action::Command(Node::Client(id), Command::Send { knowledge, .. })
                if *knowledge == InitialMetadata::Fresh =>
            {
                self.0.retain(|(client, _)| client != id);
            }
            _ => {}
        }
    }

    fn on_power_loss(&mut self, world: &World<'_>, broker: BrokerId) {
        let clients = (0..world.config().clients.len()).map(|at| ClientId(at as u16));
        let connected = clients.filter(|client| uses(world, *client, broker));
        self.0.extend(connected.map(|client| (client, broker)));
    }

    pub(crate) fn contains(&self, client: ClientId, broker: BrokerId) -> bool {
        self.0.contains(&(client, broker))
    }

    /// Returns the time for which an action waits, if it would tell a client of the power loss.
    pub(crate) fn delay(&self, action: &Action<Kafka>) -> Option<Span> {
        let Action::Deliver(Slot::Queue(Node::Broker(broker), Node::Client(client), Lane::Client)) = action else {
            return None;
        };
        self.contains(*client, *broker).then_some(RETRY)
    }
}

/// Returns true if a client takes a broker for a leader, or waits for the response to its records.
fn uses(world: &World<'_>, client: ClientId, broker: BrokerId) -> bool {
    let state = client_state(world, client);
    match &state.work {
        Work::Sender(sender) => {
            sender.requests.contains_key(&broker) || sender.metadata.leaders.values().any(|id| *id == broker)
        }
        Work::Producer { .. } | Work::Consumer(_) => state.leader.is_some_and(|(leader, _)| leader == broker),
        Work::Relay(_) | Work::Application(_) => false,
    }
}
