//! Clients: a producer with one batch at a time, and a consumer of one partition. Kafka: `Sender`, `Fetcher`.

mod consumer;
mod producer;
mod relay;
mod response;

use crate::Context;
use crate::config::{Config, TimeModel};
use crate::message::Msg;
use crate::state::client::{Client, Work};
use crate::state::slots::{Slot, Value};
use crate::terms::choices::METADATA_BROKER;
use crate::terms::ids::{BrokerId, Brokers, ClientId, LeaderEpoch, Node, Partition, TopicId};
use crate::terms::{Code, Timer};

pub use consumer::{on_poll, on_read_replica_expired};
pub use producer::{on_delivery_timeout, on_request_timeout, on_retry, on_send, on_send_next};
pub use relay::on_relay;
pub use response::on_response;

sim_core::footprint! { crate::Kafka, Slot, Value;
    /// The state of a client.
    pub struct ClientSide(me: ClientId) {
        client: write Client(me),
    }
}

/// Refreshes metadata older than `metadata.max.age.ms`: at once if the client is idle, else before its next request.
/// Kafka: `Metadata.timeToNextUpdate`.
///
/// Differs from Kafka: a plain `Producer` or `Consumer` with outdated metadata asks any broker except the known leader,
/// and waits for the response. A real client asks the least loaded broker, and meanwhile continues with its old
/// metadata.
pub fn on_metadata_age(mut at: ClientSide<'_>, cx: &mut Context<'_>) {
    at.client.timers.cancel(Timer::MetadataAge);
    at.client.outdated = true;
    let rests = matches!(at.client.work, Work::Producer { sending: None, .. });
    if rests && at.client.waits_for.is_none() {
        let partition = at.partition(cx.config());
        at.ask(cx, partition);
    }
}

/// Refreshes the metadata without sending anything else.
pub fn on_refresh(mut at: ClientSide<'_>, cx: &mut Context<'_>) {
    if at.client.is_idle() && at.client.waits_for.is_none() {
        let partition = cx.config().target(at.me);
        at.ask(cx, partition);
    }
}

/// Handles a metadata response. Since 2.2, a client ignores a leader epoch older than the largest it has received for
/// this topic. Kafka: `Metadata.updateLatestMetadata`.
pub fn on_metadata_response(
    mut at: ClientSide<'_>,
    cx: &mut Context<'_>,
    from: BrokerId,
    partition: Partition,
    topic: TopicId,
    leader: Option<(BrokerId, LeaderEpoch)>,
) {
    if at.client.waits_for != Some(from) {
        return;
    }
    at.client.waits_for = None;
    at.client.unreachable.clear();
    at.client.timers.cancel(Timer::ClientRetry);
    match leader {
        Some(leader) => at.learn(cx, topic, leader),
        None => at.client.leader = None,
    }
    at.go_on(cx, partition);
}

/// Handles a disconnect. A request in flight has failed, and the client looks for the leader at the other brokers.
pub fn on_connection_lost(mut at: ClientSide<'_>, cx: &mut Context<'_>, from: BrokerId) {
    if let Work::Relay(relay) = &mut at.client.work {
        return relay.disconnect(from);
    }
    if at.reads_from(from) {
        // Only the preferred read replica is gone. Kafka: `AbstractFetch.handleFetchFailure`.
        at.read_from_leader();
        if at.client.waits_for == Some(from) {
            at.client.waits_for = None;
            at.failed(cx, None);
        }
        return;
    }
    if at.client.waits_for != Some(from) {
        if at.client.leader.is_some_and(|(leader, _)| leader == from) {
            at.client.leader = None;
        }
        return;
    }
    at.client.waits_for = None;
    match (at.client.leader.take(), cx.config().pace) {
        (Some(_), _) => at.failed(cx, None),
        (None, TimeModel::Free) => at.ask_another(cx, from),
        // The backoff timer triggers a request to another broker.
        (None, TimeModel::Clock) => {}
    }
}

/// Handles a refused connection. With a clock, the attempt does not count as a retry.
///
/// Kafka: `NetworkClient`. A batch with an unreachable leader stays in the accumulator until `delivery.timeout.ms`.
pub fn on_refused(mut at: ClientSide<'_>, cx: &mut Context<'_>, by: BrokerId) {
    let sent = at.client.waits_for == Some(by) && at.client.leader.is_some();
    if !sent || at.reads_from(by) || cx.config().pace == TimeModel::Free {
        return on_connection_lost(at, cx, by);
    }
    at.client.waits_for = None;
    at.client.leader = None;
    at.client.timers.cancel(Timer::Request);
    at.later(cx);
}

impl ClientSide<'_> {
    /// Updates the leader, unless the client has received a later epoch or a later topic of this name.
    fn learn(&mut self, cx: &mut Context<'_>, topic: TopicId, leader: (BrokerId, LeaderEpoch)) {
        let is_old = match (self.client.seen, self.client.leader) {
            (Some(seen), _) => (topic, leader.1) < seen,
            (None, Some((_, known))) => leader.1 < known,
            (None, None) => false,
        };
        if is_old {
            return;
        }
        self.client.leader = Some(leader);
        if self.remembers(cx) {
            self.client.seen = Some((topic, leader.1));
        }
        if cx.config().pace == TimeModel::Clock {
            cx.arm(&mut self.client.timers, Timer::MetadataAge, sim_core::Since::Now);
        }
    }

    /// Updates the leader from an error response. Returns whether it was newer. Kafka:
    /// `Metadata.updatePartitionLeadership` (KIP-951).
    fn is_told(&mut self, leader: Option<(BrokerId, LeaderEpoch)>) -> bool {
        match (leader, &mut self.client.seen) {
            (Some((id, epoch)), Some((_, seen))) if epoch > *seen => {
                *seen = epoch;
                self.client.leader = Some((id, epoch));
                true
            }
            _ => false,
        }
    }

    /// The leader, unless the metadata is outdated.
    fn current_leader(&self) -> Option<(BrokerId, LeaderEpoch)> {
        self.client.leader.filter(|_| !self.client.outdated)
    }

    /// Whether the client keeps the largest leader epoch when it resets the leader.
    ///
    /// Differs from Kafka: in a search, a plain `Producer` keeps no leader epoch, which saves states. Unlike the Java
    /// client, it can therefore send once more to a replaced leader, which acknowledges nothing.
    fn remembers(&self, cx: &Context<'_>) -> bool {
        let reads = matches!(self.client.work, Work::Consumer(_));
        (reads || cx.config().pace == TimeModel::Clock) && cx.config().client_rules().consumer_epoch().is_on()
    }

    /// Whether this broker is the client's preferred read replica and not the leader.
    fn reads_from(&self, broker: BrokerId) -> bool {
        let sent = matches!(&self.client.work, Work::Consumer(consuming) if consuming.preferred == Some(broker));
        sent && self.client.leader.is_some_and(|(leader, _)| leader != broker)
    }

    /// Sends the pending request to the leader. Retries later if the leader is unknown.
    ///
    /// Differs from Kafka: in a search, each attempt of a plain `Producer` or `Consumer` to find a leader counts as a
    /// retry. This keeps the search finite.
    fn go_on(&mut self, cx: &mut Context<'_>, partition: Partition) {
        match self.client.leader {
            Some((leader, epoch)) => self.request(cx, partition, leader, epoch),
            None if cx.config().pace == TimeModel::Clock => self.later(cx),
            // Without a clock every attempt counts as a retry, so that their number is bounded.
            None => self.failed(cx, Some(Code::LeaderNotAvailable)),
        }
    }

    fn request(&mut self, cx: &mut Context<'_>, partition: Partition, leader: BrokerId, epoch: LeaderEpoch) {
        match &mut self.client.work {
            Work::Producer { sending: Some(_), .. } => self.send_batch(cx, leader),
            Work::Producer { sending: None, .. } | Work::Relay(_) | Work::Application(_) | Work::Sender(_) => {}
            Work::Consumer(consuming) => {
                let msg = consuming.request(cx.config(), self.me, partition, epoch);
                let asked = consuming.asks(&msg, leader);
                self.client.waits_for = Some(asked);
                cx.send(Node::Broker(asked), msg);
                if cx.config().pace == TimeModel::Clock {
                    cx.arm(&mut self.client.timers, Timer::Request, sim_core::Since::Now);
                }
            }
        }
    }

    /// Sends a metadata request. The choice of the broker is explored.
    fn ask(&mut self, cx: &mut Context<'_>, partition: Partition) {
        let outdated = core::mem::take(&mut self.client.outdated);
        let former = self.client.leader.filter(|_| outdated && cx.config().brokers.len() > 1);
        if outdated {
            self.client.leader = None;
        }
        let skipped = |id: &BrokerId| former.is_some_and(|(leader, _)| leader == *id);
        let unreachable = &self.client.unreachable;
        let brokers: Brokers = cx
            .config()
            .broker_ids()
            .filter(|id| !unreachable.contains(id) && !skipped(id))
            .collect();
        let chosen = cx.choose(METADATA_BROKER, brokers.len() as u32);
        let broker = brokers[chosen as usize];
        self.client.waits_for = Some(broker);
        cx.send(Node::Broker(broker), Msg::Who(partition));
        if cx.config().pace == TimeModel::Clock {
            // Retries at another broker after the backoff.
            cx.arm(&mut self.client.timers, Timer::ClientRetry, sim_core::Since::Now);
        }
    }

    /// Sends the metadata request to another broker. If all have refused, the search for the leader fails as a single
    /// attempt.
    fn ask_another(&mut self, cx: &mut Context<'_>, unreachable: BrokerId) {
        if let Err(at) = self.client.unreachable.binary_search(&unreachable) {
            self.client.unreachable.insert(at, unreachable);
        }
        if self.client.unreachable.len() < cx.config().brokers.len() {
            let partition = self.partition(cx.config());
            return self.ask(cx, partition);
        }
        self.client.unreachable.clear();
        self.failed(cx, None);
    }

    /// The partition of the current batch, or of the workload.
    fn partition(&self, config: &Config) -> Partition {
        match &self.client.work {
            Work::Producer {
                sending: Some(sending), ..
            } => sending.partition,
            Work::Producer { sending: None, .. }
            | Work::Consumer(_)
            | Work::Relay(_)
            | Work::Application(_)
            | Work::Sender(_) => config.target(self.me),
        }
    }

    /// Retries or fails the current batch. A consumer repeats a failed fetch with its next poll.
    fn failed(&mut self, cx: &mut Context<'_>, code: Option<Code>) {
        match &mut self.client.work {
            Work::Producer { .. } => self.batch_failed(cx, code),
            Work::Relay(_) | Work::Application(_) | Work::Sender(_) => {}
            Work::Consumer(consuming) => {
                consuming.abandon();
                self.client.timers.cancel(Timer::Request);
            }
        }
    }

    /// Retries after the backoff.
    fn later(&mut self, cx: &mut Context<'_>) {
        match &mut self.client.work {
            Work::Producer { sending: Some(_), .. } => {
                cx.arm(&mut self.client.timers, Timer::ClientRetry, sim_core::Since::Now);
            }
            Work::Producer { sending: None, .. } | Work::Relay(_) | Work::Application(_) | Work::Sender(_) => {}
            Work::Consumer(consuming) => consuming.abandon(),
        }
    }
}
