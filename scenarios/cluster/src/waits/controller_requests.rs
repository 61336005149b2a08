//! The requests of a broker that wait for a controller which hangs: ISR changes, and the controlled shutdown with ZooKeeper.
//!
//! A leader keeps the address of its controller until a request to it fails, even if it has long known of a successor. Its first ISR
//! change after a failover therefore waits for a timeout. Kafka: `NodeToControllerRequestThread`, `KafkaServer.controlledShutdown`.

use std::collections::BTreeMap;

use models::Kafka;
use models::message::Msg;
use models::state::slots::Slot;
use models::terms::ids::{BrokerId, Node};
use models::terms::{Event, Lane, Timer};
use sim_core::{Action, Instant, Op, Span, Stream};

use super::due::{CHECK_AGAIN, Due};
use crate::context::Core;
use crate::peers::{Silence, known_controller};
use crate::state::{life, next_message};

/// `socket.connection.setup.timeout.ms` with its jitter of 20 %, in microseconds.
const CONNECTION_SETUP_US: std::ops::RangeInclusive<u64> = 8_000_000..=12_000_000;

#[derive(Clone, Debug, Default)]
pub(super) struct ControllerRequests {
    channels: BTreeMap<BrokerId, IsrChannel>,
    shutdowns: BTreeMap<BrokerId, ShutdownRequest>,
}

/// The channel of a broker for its ISR changes.
#[derive(Clone, Copy, Debug)]
struct IsrChannel {
    address: Node,
    is_connected: bool,
    /// The time at which the request to a silent controller fails.
    fails_at: Option<Instant>,
}

/// The last attempt of a controlled shutdown, until its response.
#[derive(Clone, Copy, Debug)]
struct ShutdownRequest {
    controller: BrokerId,
    fails_at: Instant,
    /// The pause between its failure and the next attempt.
    pause: Span,
}

impl ControllerRequests {
    /// Returns the time until which an action waits for an earlier request.
    pub(super) fn end_of_wait(&mut self, due: Due<'_, '_>, action: &Action<Kafka>) -> Option<Instant> {
        match *action {
            Action::Deliver(Slot::Queue(Node::Broker(id), to, Lane::Alter(_))) if to != Node::ZooKeeper => {
                self.end_of_isr_change(due, id, action)
            }
            Action::Fire(Node::Broker(id), Timer::Leave) => self.end_of_shutdown_request(due, id),
            _ => None,
        }
    }

    fn end_of_isr_change(&mut self, due: Due<'_, '_>, id: BrokerId, action: &Action<Kafka>) -> Option<Instant> {
        let (world, now) = (&due.timed.world, due.timed.now());
        // With ZooKeeper, the responses of the controller come from a broker, too.
        let Action::Deliver(lane) = action else { return None };
        next_message(world, *lane).filter(|msg| matches!(msg, Msg::AlterPartition(_)))?;

        let channel = self.channels.get_mut(&id)?;
        let known = known_controller(world, id)?;
        let is_silent = due.peers.silence(world, id, channel.address).is_some();
        if channel.address != known && is_silent && channel.fails_at.is_some_and(|end| now < end) {
            return Some(now + CHECK_AGAIN);
        }
        *channel = IsrChannel {
            address: known,
            is_connected: true,
            fails_at: channel.fails_at.filter(|_| is_silent && channel.address == known),
        };
        None
    }

    fn end_of_shutdown_request(&mut self, due: Due<'_, '_>, id: BrokerId) -> Option<Instant> {
        let (world, now) = (&due.timed.world, due.timed.now());
        let request = self.shutdowns.get(&id)?;
        let is_silent = due.peers.silence(world, id, Node::Broker(request.controller)).is_some();
        let is_open = is_silent || life(world, request.controller).is_up();
        is_open.then_some((request.fails_at + request.pause).min(now + CHECK_AGAIN))
    }

    /// Notes the requests of the last action, and their responses.
    #[inline]
    pub(super) fn on_step(&mut self, core: &Core<'_>, action: &Action<Kafka>, random: &mut Stream) {
        // Before the first fault, no controller hangs.
        if self.channels.is_empty() {
            return;
        }
        if let Action::Deliver(Slot::Queue(Node::Broker(_), Node::Broker(id), Lane::Control)) = action
            && matches!(core.timed.last_message(), Some(Msg::ControlledShutdownAnswer(_)))
        {
            self.shutdowns.remove(id);
        }
        for (slot, op) in &core.timed.scratch.ops {
            match (slot, op) {
                (Slot::Queue(Node::Broker(id), ..), Op::Push(Msg::AlterPartition(_))) => {
                    self.on_isr_change(core, *id, random);
                }
                (Slot::Queue(Node::Broker(id), Node::Broker(to), _), Op::Push(Msg::ControlledShutdown(_))) => {
                    self.on_shutdown_request(core, *id, *to);
                }
                _ => {}
            }
        }
    }

    fn on_isr_change(&mut self, core: &Core<'_>, id: BrokerId, random: &mut Stream) {
        let world = core.world();
        let Some(channel) = self.channels.get_mut(&id).filter(|channel| channel.fails_at.is_none()) else {
            return;
        };
        let timeout = match core.peers.silence(world, id, channel.address) {
            None => return,
            Some(Silence::Unreachable) if !channel.is_connected => Span::from_us(random.range(CONNECTION_SETUP_US)),
            Some(Silence::Unreachable | Silence::Paused) => world.config().times.controller_request,
        };
        channel.fails_at = Some(core.now() + timeout);
    }

    fn on_shutdown_request(&mut self, core: &Core<'_>, id: BrokerId, controller: BrokerId) {
        let now = core.now();
        let next_attempt = core.timed.deadline(Node::Broker(id), Timer::Leave).unwrap_or(now);
        let request = ShutdownRequest {
            controller,
            fails_at: now + core.world().config().times.controller_request,
            pause: next_attempt.saturating_since(now),
        };
        self.shutdowns.insert(id, request);
    }

    /// Gives each broker without an address that of its controller, before a fault can lead to another one.
    pub(super) fn on_event(&mut self, core: &Core<'_>, event: Event) {
        let world = core.world();
        if let Event::Start(id) = event {
            self.channels.remove(&id);
            self.shutdowns.remove(&id);
        }
        for id in world.config().broker_ids().filter(|id| life(world, *id).is_up()) {
            if let Some(address) = known_controller(world, id) {
                let new = IsrChannel {
                    address,
                    is_connected: false,
                    fails_at: None,
                };
                let channel = self.channels.entry(id).or_insert(new);
                // A request that has got its response, or a reset, no longer waits.
                if core.peers.silence(world, id, channel.address).is_none() {
                    channel.fails_at = None;
                }
            }
        }
    }
}
