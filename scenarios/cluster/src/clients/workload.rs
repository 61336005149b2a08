//! The workload of a scenario's clients: each continues after a pause.

use std::collections::BTreeMap;

use models::config::{ClientKind, Config, Wants};
use models::state::client::Work;
use models::state::slots::{Slot, Value};
use models::terms::ids::{BrokerId, ClientId, Node, Offset};
use models::terms::{Lane, Timer};
use models::{Kafka, World};
use sim_core::{Action, Instant, Span};

use crate::metadata::working_leader;
use crate::processes::HangingConnections;
use crate::state::{client_state, replica_log};

/// The interval between two batches of a workload.
pub(crate) const PRODUCER_PAUSE: Span = Span::from_ms(100);

/// The longest interval between two fetches of a workload (Kafka: `fetch.max.wait.ms`).
const CONSUMER_PAUSE: Span = Span::from_ms(500);

#[derive(Clone, Debug, Default)]
pub(crate) struct Workload {
    /// The time at which each client continues.
    times: Vec<Instant>,
    /// The earliest of these times.
    next: Instant,
    /// The consumers that fetch records, each with the broker and the high watermark that ended its last wait.
    consumers: BTreeMap<ClientId, Option<(BrokerId, Offset)>>,
}

impl Workload {
    /// Returns the workload of so many clients, which all begin at this time.
    pub(crate) fn new(clients: usize, begin: Instant) -> Self {
        Self {
            times: vec![begin; clients],
            next: begin,
            consumers: BTreeMap::new(),
        }
    }

    /// Adds clients up to this number. They begin at this time.
    pub(crate) fn grow(&mut self, clients: usize, begin: Instant) {
        if self.times.len() < clients {
            self.times.resize(clients, begin);
            self.next = begin;
        }
    }

    /// Returns the time at which the next client continues.
    pub(crate) fn next(&self) -> Option<Instant> {
        (!self.times.is_empty()).then_some(self.next)
    }

    /// Returns the clients whose pause is over, and begins their next pause.
    pub(crate) fn take_due(&mut self, config: &Config, now: Instant) -> Vec<ClientId> {
        let mut due = Vec::new();
        if self.next > now {
            return due;
        }
        for (at, time) in self.times.iter_mut().enumerate().filter(|(_, time)| **time <= now) {
            let pause = match &config.clients[at].kind {
                ClientKind::Producer(_) => PRODUCER_PAUSE,
                ClientKind::Consumer(consumer) => {
                    if consumer.wants == Wants::Records {
                        self.consumers.entry(ClientId(at as u16)).or_default();
                    }
                    CONSUMER_PAUSE
                }
            };
            *time = now + pause;
            due.push(ClientId(at as u16));
        }
        self.next = self.times.iter().copied().min().unwrap_or(now);
        due
    }

    /// Returns the consumers whose pause ends early, because the high watermark of their broker has passed their position. The
    /// pause stands for a fetch that waits at that broker. Kafka: `DelayedFetch`.
    pub(crate) fn take_woken(&mut self, world: &World<'_>, now: Instant) -> Vec<ClientId> {
        let mut woken = Vec::new();
        for (client, last) in &mut self.consumers {
            let news = unread_end(world, *client);
            if news.is_some() && news != *last {
                *last = news;
                self.times[usize::from(client.0)] = now + CONSUMER_PAUSE;
                woken.push(*client);
            }
        }
        if !woken.is_empty() {
            self.next = self.times.iter().copied().min().unwrap_or(now);
        }
        woken
    }
}

/// Returns the broker that an idle consumer reads from, and its high watermark if that is beyond the consumer's position.
fn unread_end(world: &World<'_>, client: ClientId) -> Option<(BrokerId, Offset)> {
    let state = client_state(world, client);
    let Work::Consumer(consuming) = &state.work else {
        return None;
    };
    let broker = consuming.preferred.unwrap_or(state.leader?.0);
    let end = replica_log(world, broker, world.config().target(client))?.high_watermark();
    (consuming.is_idle() && end > consuming.position).then_some((broker, end))
}

/// Returns true if this timer ends the reads of a consumer from a former leader, or from a follower that lacks records.
///
/// Only its next poll finds the leader, so the cluster must not count as idle before that.
pub(crate) fn ends_stale_reads(world: &World<'_>, action: &Action<Kafka>) -> bool {
    let Action::Fire(Node::Client(client), timer @ (Timer::MetadataAge | Timer::ReadReplica)) = action else {
        return false;
    };
    let state = client_state(world, *client);
    let Work::Consumer(consuming) = &state.work else {
        return false;
    };
    let partition = world.config().target(*client);
    working_leader(world, partition).is_some_and(|leader| match timer {
        Timer::MetadataAge => state.leader.is_none_or(|(known, _)| known != leader),
        _ => replica_log(world, leader, partition).is_some_and(|log| log.high_watermark() > consuming.position),
    })
}

/// Returns the action with which a client continues its workload. The request to a broker that is down fails.
///
/// Differs from Kafka: a plain `Producer` or `Consumer` of a scenario sees a refused connection as an early request
/// timeout. A real client detects it immediately.
pub(crate) fn next_workload_action(
    world: &World<'_>,
    hanging: &HangingConnections,
    client: ClientId,
) -> Option<Action<Kafka>> {
    let node = Node::Client(client);
    let state = client_state(world, client);
    let is_refused = state.waits_for.is_some_and(|broker| {
        let slot = Slot::Queue(node, Node::Broker(broker), Lane::Client);
        matches!(world.get(slot), Value::Queue(queue) if !queue.is_attended()) && !hanging.contains(client, broker)
    });
    if is_refused {
        return Some(Action::Fire(node, Timer::Request));
    }
    state.next_command().map(|command| Action::Command(node, command))
}

/// Returns the time that the slowest producer needs for its workload if no write fails.
pub(crate) fn workload_duration(config: &Config) -> Span {
    let batches = config.clients.iter().map(|client| match &client.kind {
        ClientKind::Producer(producer) => u64::from(producer.batches),
        ClientKind::Consumer(_) => 0,
    });
    Span::from_us(batches.max().unwrap_or(0) * PRODUCER_PAUSE.as_us())
}
