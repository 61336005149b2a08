//! The attempts of a KRaft broker to reach its controller with a heartbeat or a registration. Kafka: `BrokerLifecycleManager`,
//! `NodeToControllerRequestThread`.
//!
//! The model keeps one request until it has a response. Kafka gives it up after a timeout, pauses, and sends another one. So the
//! request of the model may arrive only while one of Kafka's attempts is open.

use std::collections::BTreeMap;

use models::config::Times;
use models::message::Msg;
use models::message::upgrade::UpgradeMsg;
use models::state::slots::Slot;
use models::terms::ids::{BrokerId, Node};
use models::terms::{Event, Lane};
use models::{Kafka, World};
use sim_core::{Action, Instant, Op, Span};

use super::due::{CHECK_AGAIN, Due};
use crate::context::Core;
use crate::peers::{known_controller, manager};
use crate::state::{is_registering, life};

/// Shorter than the time after which a quiet cluster counts as settled.
const LONGEST_WAIT: Span = Span::from_s(1);

#[derive(Clone, Debug, Default)]
pub(super) struct Heartbeats {
    channels: BTreeMap<BrokerId, Channel>,
}

#[derive(Clone, Copy, Debug, Default)]
struct Channel {
    /// The controller that gets the requests. Only a failed request replaces it.
    address: Option<Node>,
    /// The beginning of the current attempt, or of the next one during a backoff.
    attempt: Option<Instant>,
    /// The number of failed attempts since the last successful one.
    failures: u8,
    /// The time at which the broker has learned of the newest controller.
    learned: Instant,
}

impl Channel {
    /// Fails each attempt that has timed out by now. After each one, the broker takes the controller that it knew by then.
    fn time_out(&mut self, times: &Times, now: Instant, known: Option<Node>) {
        while let Some(end) = self.attempt.map(|begin| begin + times.heartbeat_timeout)
            && end <= now
        {
            if self.learned <= end {
                self.address = known;
            }
            self.fail(times, end);
        }
    }

    fn fail(&mut self, times: &Times, at: Instant) {
        self.attempt = Some(at + times.heartbeat_backoff.after(self.failures));
        self.failures = self.failures.saturating_add(1);
    }
}

impl Heartbeats {
    /// Returns the time until which the request of a broker cannot arrive.
    pub(super) fn next_attempt(&mut self, due: Due<'_, '_>, action: &Action<Kafka>) -> Option<Instant> {
        let Action::Deliver(Slot::Queue(Node::Broker(id), Node::Controller | Node::Voter(_), Lane::Control)) = *action
        else {
            return None;
        };
        let (world, now) = (&due.timed.world, due.timed.now());
        let channel = self.channels.get_mut(&id)?;
        let known = known_controller(world, id);
        channel.time_out(&world.config().times, now, known);

        let former = channel.address.filter(|address| Some(*address) != known);
        if former.is_some_and(|former| due.peers.silence(world, id, former).is_some()) {
            channel.attempt.get_or_insert(now);
            return Some(now + CHECK_AGAIN);
        }
        channel.address = known;
        // A controller may become active during the backoff, and the cluster must not count as settled then.
        channel.attempt.map(|begin| begin.min(now + LONGEST_WAIT))
    }

    pub(super) fn on_time_skipped(&mut self, skipped: Span) {
        for channel in self.channels.values_mut() {
            channel.attempt = channel.attempt.map(|begin| begin + skipped);
        }
    }

    /// Notes the requests of the last action, and their responses.
    pub(super) fn on_step(&mut self, core: &Core<'_>, action: &Action<Kafka>) {
        let (config, now) = (core.world().config(), core.now());
        if config.has_zookeeper() {
            return;
        }
        if let Action::Deliver(Slot::Queue(_, Node::Broker(id), Lane::Control | Lane::Metadata)) = *action {
            let channel = self.channels.entry(id).or_default();
            match core.timed.last_message() {
                Some(Msg::HeartbeatAnswer(..)) => (channel.attempt, channel.failures) = (None, 0),
                Some(Msg::Snapshot(_)) if !is_registering(core.world(), id) => {
                    (channel.attempt, channel.failures) = (None, 0);
                }
                Some(Msg::DuplicateRegistration) => channel.fail(&config.times, now),
                Some(Msg::NewController) => channel.learned = now,
                _ => {}
            }
        }
        for (slot, op) in &core.timed.scratch.ops {
            if let (Slot::Queue(Node::Broker(id), Node::Controller, Lane::Control), Op::Push(msg)) = (slot, op)
                && matches!(
                    msg,
                    Msg::Heartbeat(..) | Msg::Register { .. } | Msg::Upgrade(UpgradeMsg::Register(_))
                )
            {
                self.channels.entry(*id).or_default().attempt.get_or_insert(now);
            }
        }
    }

    pub(super) fn on_event(&mut self, core: &Core<'_>, event: Event) {
        let world = core.world();
        if world.config().has_zookeeper() {
            return;
        }
        if let Event::Start(id) = event {
            self.channels.remove(&id);
        }
        for id in world.config().broker_ids().filter(|id| life(world, *id).is_up()) {
            let channel = self.channels.entry(id).or_default();
            channel.address = channel.address.or_else(|| known_controller(world, id));
        }
    }
}

/// Returns true for the request of a broker to a controller that does not lead. The broker may repeat it for ever, so its backoff
/// does not keep a cluster from settling.
pub(crate) fn is_in_vain(world: &World<'_>, action: &Action<Kafka>) -> bool {
    let Action::Deliver(Slot::Queue(Node::Broker(id), _, Lane::Control)) = *action else {
        return false;
    };
    world.config().quorum.as_ref().is_some_and(|roster| {
        let leader = manager(world, roster.host(id)).leader();
        leader.is_none_or(|leader| !manager(world, leader).member.leads())
    })
}
