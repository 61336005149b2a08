//! The leaders that a producer has, and their updates after errors and by age. Kafka: `Metadata`, `DefaultMetadataUpdater`.
//!
//! Differs from Kafka: after an error, a `KafkaProducer` drops the leader until the next metadata response. The Java
//! client keeps it, and may try it once more.

use alloc::boxed::Box;

use sim_core::Since;

use super::turn::Turn;
use crate::config::Backoff;
use crate::message::Msg;
use crate::message::producing::{Led, Request, Then};
use crate::state::sender::Metadata;
use crate::terms::choices::METADATA_BROKER;
use crate::terms::ids::{BrokerId, Brokers, Node, TopicId, TopicIndex};
use crate::terms::{Code, PartitionResult, Timer};

impl Turn<'_, '_> {
    /// Takes the partitions and leaders of a response. From 2.2 on, it ignores leaders of earlier epochs (KIP-320).
    pub(super) fn on_metadata(&mut self, from: BrokerId, (topic, id): (TopicIndex, TopicId), partitions: &[Led]) {
        if topic != self.own.topic {
            return;
        }
        // A broker without metadata is still starting, and Kafka's would refuse the connection.
        if !partitions.is_empty() {
            self.note_connected(from);
        }
        let checks_epochs = self.cx.config().client_rules().consumer_epoch().is_on();
        let own = &mut self.own.metadata;
        if id > own.id {
            *own = Metadata {
                id,
                ..Metadata::default()
            };
        }
        (own.outdated, own.asked) = (false, None);
        own.unreachable.clear();
        if id == own.id && partitions.len() >= own.partitions.len() {
            own.partitions = partitions.iter().map(|(partition, _)| *partition).collect();
        }
        for (partition, leader) in partitions.iter().filter(|_| id == own.id) {
            match leader {
                Some((_, epoch)) if checks_epochs && own.epochs.get(partition) > Some(epoch) => {}
                Some((leader, epoch)) => {
                    own.leaders.insert(*partition, *leader);
                    if own.epochs.insert(*partition, *epoch) < Some(*epoch) {
                        own.backoffs = 0;
                    }
                }
                None => _ = own.leaders.remove(partition),
            }
        }
        if self.lacks_metadata() {
            self.back_off(&[self.settings.retry_backoff()]);
        } else {
            self.timers.cancel(Timer::ClientRetry);
        }
        if self.has_clock() {
            self.arm(Timer::MetadataAge);
        }
    }

    /// Removes the leader that an error disproves. Returns true if the error names a newer one (KIP-951).
    pub(super) fn on_error(&mut self, result: &PartitionResult, code: Code) -> bool {
        let (own, partition) = (&mut self.own.metadata, result.partition);
        if !matches!(code, Code::NotLeaderOrFollower | Code::UnknownTopicOrPartition) {
            return false;
        }
        own.outdated = true;
        let newer = result
            .leader
            .filter(|(_, epoch)| own.epochs.get(&partition) < Some(epoch));
        match newer {
            Some((leader, epoch)) => {
                own.leaders.insert(partition, leader);
                own.epochs.insert(partition, epoch);
                own.backoffs = 0;
            }
            // The response to an earlier request may have named this leader already.
            None if result
                .leader
                .is_some_and(|(leader, _)| own.leaders.get(&partition) == Some(&leader)) => {}
            None => _ = own.leaders.remove(&partition),
        }
        newer.is_some()
    }

    /// Removes a broker as the leader of all partitions, because its connection has ended.
    pub(super) fn forget(&mut self, broker: BrokerId) {
        let has_clock = self.has_clock();
        let own = &mut self.own.metadata;
        let known = own.leaders.len();
        own.leaders.retain(|_, leader| *leader != broker);
        let was_asked = own.asked.take_if(|asked| *asked == broker).is_some();
        own.outdated |= (was_asked || own.leaders.len() < known) && (has_clock || self.own.left > 0);
        own.connected.retain(|other| *other != broker);
        // The timer was the timeout of that request.
        if was_asked && has_clock {
            self.back_off(&[self.settings.retry_backoff()]);
        }
    }

    pub(super) fn note_connected(&mut self, broker: BrokerId) {
        let has_clock = self.has_clock();
        let connected = &mut self.own.metadata.connected;
        if has_clock && !connected.contains(&broker) {
            connected.push(broker);
        }
    }

    /// Lets the next metadata request go to another broker.
    pub(super) fn note_unreachable(&mut self, broker: BrokerId) {
        let brokers = self.cx.config().brokers.len();
        let unreachable = &mut self.own.metadata.unreachable;
        if let Err(at) = unreachable.binary_search(&broker) {
            unreachable.insert(at, broker);
        }
        if unreachable.len() == brokers {
            unreachable.clear();
        }
    }

    /// Waits before the next metadata request, because a broker has refused the connection.
    ///
    /// Kafka's producer keeps the leader, and asks for metadata after each attempt to connect, so both backoffs apply.
    pub(super) fn back_off_after_refusal(&mut self) {
        if !self.timers.is_armed(Timer::ClientRetry) {
            self.back_off(&[self.settings.retry_backoff(), self.settings.reconnect]);
        }
    }

    /// Waits for the longest of these backoffs before the next metadata request. Kafka: `Metadata.timeToAllowUpdate`.
    fn back_off(&mut self, backoffs: &[Backoff]) {
        if !self.has_clock() {
            return self.arm(Timer::ClientRetry);
        }
        let count = self.own.metadata.backoffs;
        let ranges = backoffs.iter().map(|backoff| backoff.with_jitter(count));
        let (shortest, longest) = ranges.max().unwrap_or_default();
        self.own.metadata.backoffs = count.saturating_add(1);
        self.cx
            .arm(self.timers, Timer::ClientRetry, Since::NowFor(shortest, longest));
    }

    /// Ends the backoff, or gives up the broker that has not responded to the metadata request.
    pub(super) fn on_metadata_timer(&mut self) {
        let has_clock = self.has_clock();
        let own = &mut self.own.metadata;
        if let Some(silent) = own.asked.take_if(|_| has_clock) {
            own.connected.retain(|other| *other != silent);
            self.note_unreachable(silent);
        }
    }

    fn lacks_metadata(&self) -> bool {
        let lacks_leader = |partition| !self.own.metadata.leaders.contains_key(partition);
        !self.own.unplaced.is_empty() || self.own.queues.keys().any(lacks_leader)
    }

    /// Requests metadata if it is missing or outdated. It prefers a broker with an open connection, and then one with the fewest
    /// requests in flight. Kafka: `NetworkClient.leastLoadedNode`.
    pub(super) fn update_metadata(&mut self) {
        if self.own.then == Then::Close && self.own.is_idle() {
            return self.timers.cancel_where(|_| true);
        }
        let own = &self.own.metadata;
        let waits = own.asked.is_some() || self.timers.is_armed(Timer::ClientRetry);
        if waits || !own.outdated && !self.lacks_metadata() {
            return;
        }
        let load = |id: &BrokerId| self.own.requests.get(id).map_or(0, |sent| sent.len());
        let brokers = self.cx.config().broker_ids();
        let mut brokers: Brokers = brokers.filter(|id| !own.unreachable.contains(id)).collect();
        let is_ready = |id: &BrokerId| own.connected.contains(id) && load(id) < self.settings.in_flight as usize;
        if brokers.iter().any(is_ready) {
            brokers.retain(|id| is_ready(id));
        }
        let least = brokers.iter().map(load).min();
        brokers.retain(|id| Some(load(id)) == least);
        let broker = brokers[self.cx.choose(METADATA_BROKER, brokers.len() as u32) as usize];
        self.own.metadata.asked = Some(broker);
        let request = Request::Metadata(self.own.topic);
        self.cx.send(Node::Broker(broker), Msg::Request(Box::new(request)));
        if self.has_clock() {
            let timeout = self.settings.request;
            self.cx
                .arm(self.timers, Timer::ClientRetry, Since::NowFor(timeout, timeout));
        }
    }
}
