//! The leaders that a producer has, and their updates after errors and by age. Kafka: `Metadata`, `DefaultMetadataUpdater`.
//!
//! Differs from Kafka: after an error, a `KafkaProducer` drops the leader until the next metadata response. The Java
//! client keeps it, and may try it once more.

use alloc::boxed::Box;

use super::turn::Turn;
use crate::message::Msg;
use crate::message::producing::{Led, Request, Then};
use crate::state::sender::Metadata;
use crate::terms::choices::METADATA_BROKER;
use crate::terms::ids::{BrokerId, Brokers, Node, TopicId, TopicIndex};
use crate::terms::{Code, PartitionResult, Timer};

impl Turn<'_, '_> {
    /// Takes the partitions and leaders of a response. From 2.2 on, it ignores leaders of earlier epochs (KIP-320).
    pub(super) fn on_metadata(&mut self, (topic, id): (TopicIndex, TopicId), partitions: &[Led]) {
        if topic != self.own.topic {
            return;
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
                    own.epochs.insert(*partition, *epoch);
                }
                None => _ = own.leaders.remove(partition),
            }
        }
        match self.lacks_metadata() {
            true if self.timers.is_armed(Timer::ClientRetry) => {}
            true => self.arm(Timer::ClientRetry),
            false => self.timers.cancel(Timer::ClientRetry),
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
    }

    /// Waits before the next metadata request. Without a clock, that request goes to another broker.
    pub(super) fn note_unreachable(&mut self, broker: BrokerId) {
        let (has_clock, brokers) = (self.has_clock(), self.cx.config().brokers.len());
        let unreachable = &mut self.own.metadata.unreachable;
        if let (false, Err(at)) = (has_clock, unreachable.binary_search(&broker)) {
            unreachable.insert(at, broker);
        }
        if unreachable.len() == brokers {
            unreachable.clear();
        }
        if !self.timers.is_armed(Timer::ClientRetry) {
            self.arm(Timer::ClientRetry);
        }
    }

    fn lacks_metadata(&self) -> bool {
        let lacks_leader = |partition| !self.own.metadata.leaders.contains_key(partition);
        !self.own.unplaced.is_empty() || self.own.queues.keys().any(lacks_leader)
    }

    /// Requests metadata from a broker with the fewest requests in flight, if it is missing or outdated. Kafka: `leastLoadedNode`.
    ///
    /// Differs from Kafka: in a timed run, a `KafkaProducer` asks another broker if a metadata response takes
    /// `retry.backoff.ms`. The Java client waits for the request timeout.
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
        let least = brokers.iter().map(load).min();
        brokers.retain(|id| Some(load(id)) == least);
        let broker = brokers[self.cx.choose(METADATA_BROKER, brokers.len() as u32) as usize];
        self.own.metadata.asked = Some(broker);
        let request = Request::Metadata(self.own.topic);
        self.cx.send(Node::Broker(broker), Msg::Request(Box::new(request)));
        if self.has_clock() {
            self.arm(Timer::ClientRetry);
        }
    }
}
