//! The workload of a scenario's clients: each continues after a pause.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BinaryHeap};

use models::config::{ClientKind, Config, Wants};
use models::state::client::Work;
use models::state::slots::{Slot, Value};
use models::terms::ids::{BrokerId, ClientId, Node, Offset, Partition};
use models::terms::{Lane, Timer};
use models::{Kafka, World};
use sim_core::{Action, Instant, SmallVec, Span};

use crate::metadata::working_leader;
use crate::processes::HangingConnections;
use crate::state::{client_state, replica_log};

/// The interval between two batches of a workload.
pub(crate) const PRODUCER_PAUSE: Span = Span::from_ms(100);

/// The longest interval between two fetches of a workload (Kafka: `fetch.max.wait.ms`).
const CONSUMER_PAUSE: Span = Span::from_ms(500);

/// The clients that continue now, each with whether it may begin its next batch or fetch.
type Due = SmallVec<(ClientId, bool), 8>;

#[derive(Clone, Debug, Default)]
pub(crate) struct Workload {
    clients: Vec<Schedule>,
    /// The times at which clients continue. An entry is outdated if its client has another time, but the first one never is.
    queue: BinaryHeap<Reverse<(Instant, ClientId)>>,
    /// The consumers that fetch records, by their partitions.
    consumers: BTreeMap<Partition, Vec<ClientId>>,
    pace: Pace,
    /// The time until which producers begin no batch.
    paused_until: Instant,
}

#[derive(Clone, Debug)]
struct Schedule {
    continues: Instant,
    /// Under a load, the time of a producer's next batch.
    sends: Instant,
    /// Whether it is among the consumers that fetch records.
    fetches: bool,
    /// The broker and the high watermark that ended the last wait of a consumer.
    woken_by: Option<(BrokerId, Offset)>,
}

/// When producers send their batches.
#[derive(Clone, Debug, Default)]
enum Pace {
    /// After [`PRODUCER_PAUSE`], until they have no records left.
    #[default]
    Usual,
    /// After the interval of each client.
    Load(Vec<Span>),
    /// The load has ended, so they only finish the batches that they have begun.
    Stopped,
}

impl Workload {
    /// Returns the workload of so many clients, which all begin at this time.
    pub(crate) fn new(clients: usize, begin: Instant) -> Self {
        let mut workload = Self::default();
        workload.grow(clients, begin);
        workload
    }

    /// Adds clients up to this number. They begin at this time.
    pub(crate) fn grow(&mut self, clients: usize, begin: Instant) {
        for number in self.clients.len()..clients {
            self.clients.push(Schedule {
                continues: begin,
                sends: begin,
                fetches: false,
                woken_by: None,
            });
            self.queue.push(Reverse((begin, ClientId(number as u16))));
        }
    }

    /// Lets each producer send a batch after its interval.
    pub(crate) fn begin_load(&mut self, intervals: Vec<Span>) {
        self.pace = Pace::Load(intervals);
    }

    pub(crate) fn end_load(&mut self) {
        self.pace = Pace::Stopped;
    }

    pub(crate) fn pause_until(&mut self, end: Instant) {
        self.paused_until = self.paused_until.max(end);
    }

    pub(crate) fn is_paused(&self, now: Instant) -> bool {
        now < self.paused_until
    }

    pub(crate) fn is_under_load(&self) -> bool {
        matches!(self.pace, Pace::Load(_))
    }

    /// Returns true if a producer has something left to send.
    pub(crate) fn has_records_to_send(&self, world: &World<'_>) -> bool {
        let begins_batches = !matches!(self.pace, Pace::Stopped);
        let works = |client| match &client_state(world, client).work {
            Work::Producer { left, sending } => begins_batches && *left > 0 || sending.is_some(),
            Work::Sender(sender) => begins_batches && sender.left > 0 || !sender.is_idle(),
            Work::Consumer(_) | Work::Relay(_) | Work::Application(_) => false,
        };
        world.config().client_ids().any(works)
    }

    /// Returns the time at which the next client continues.
    pub(crate) fn next(&self) -> Option<Instant> {
        self.queue.peek().map(|Reverse((time, _))| *time)
    }

    /// Returns the clients whose pause is over, and begins their next pause. Takes the logs and the clients that may have changed since
    /// the last call from `written`.
    pub(crate) fn take_due(&mut self, world: &World<'_>, now: Instant, written: &mut Vec<Slot>) -> Due {
        let mut due = Due::new();
        while let Some(Reverse((time, client))) = self.queue.peek().copied().filter(|Reverse((time, _))| *time <= now) {
            self.queue.pop();
            if self.clients[usize::from(client.0)].continues == time {
                due.push((client, self.begin_pause(world.config(), client, now)));
                written.push(Slot::Client(client));
            }
        }
        due.sort_unstable();

        let paused = due.len();
        for slot in written.drain(..) {
            self.wake_consumers(world, slot, now, &mut due);
        }
        due[paused..].sort_unstable();

        let is_outdated = |(time, client): (Instant, ClientId)| self.clients[usize::from(client.0)].continues != time;
        while self.queue.peek().is_some_and(|first| is_outdated(first.0)) {
            self.queue.pop();
        }
        due
    }

    /// Plans the next turn of a client. Returns whether it may begin a batch or a fetch in this one.
    fn begin_pause(&mut self, config: &Config, client: ClientId, now: Instant) -> bool {
        let schedule = &mut self.clients[usize::from(client.0)];
        let (continues, may_send) = match (&config.clients[usize::from(client.0)].kind, &self.pace) {
            (ClientKind::Consumer(consumer), _) => {
                if consumer.wants == Wants::Records && !std::mem::replace(&mut schedule.fetches, true) {
                    self.consumers.entry(consumer.partition).or_default().push(client);
                }
                (now + CONSUMER_PAUSE, true)
            }
            (ClientKind::Producer(_), _) if now < self.paused_until => (now + PRODUCER_PAUSE, false),
            (ClientKind::Producer(_), Pace::Usual) => (now + PRODUCER_PAUSE, true),
            (ClientKind::Producer(_), Pace::Stopped) => (now + PRODUCER_PAUSE, false),
            (ClientKind::Producer(_), Pace::Load(intervals)) => {
                let may_send = schedule.sends <= now;
                if may_send {
                    schedule.sends = now + intervals[usize::from(client.0)];
                }
                // A producer also needs a turn to notice that its broker is down.
                (schedule.sends.min(now + PRODUCER_PAUSE), may_send)
            }
        };
        schedule.continues = continues;
        self.queue.push(Reverse((continues, client)));
        may_send
    }

    /// Ends the pause of the consumers that read this slot, if the high watermark of their broker has passed their position. The
    /// pause stands for a fetch that waits at that broker. Kafka: `DelayedFetch`.
    fn wake_consumers(&mut self, world: &World<'_>, slot: Slot, now: Instant, due: &mut Due) {
        let consumers = match &slot {
            Slot::Client(client) => std::slice::from_ref(client),
            Slot::Log(_, partition) => self.consumers.get(partition).map_or(&[][..], Vec::as_slice),
            _ => &[],
        };
        for client in consumers {
            let Some(schedule) = self
                .clients
                .get_mut(usize::from(client.0))
                .filter(|schedule| schedule.fetches)
            else {
                continue;
            };
            let news = unread_end(world, *client);
            if news.is_some() && news != schedule.woken_by {
                (schedule.woken_by, schedule.continues) = (news, now + CONSUMER_PAUSE);
                self.queue.push(Reverse((schedule.continues, *client)));
                due.push((*client, true));
            }
        }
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
    may_send: bool,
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
    if !may_send {
        return None;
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
