//! The metadata of a consumer. It is refreshed by age, after an error, and while a partition has no leader. Kafka: `Metadata`.

use sim_core::{Instant, Span};

use super::state::{Consumer, Host, Leader};
use crate::coordinator::TopicPartition;
use crate::coordinator::group::member::Stage;
use crate::terms::ids::{BrokerId, LeaderEpoch};

/// `retry.backoff.ms`
const BACKOFF: Span = Span::from_ms(100);

impl Consumer {
    /// Returns the broker that it takes for the leader of a partition, with the leader epoch.
    pub fn leader(&self, partition: &TopicPartition) -> Option<(BrokerId, LeaderEpoch)> {
        let known = self.leaders.get(partition)?;
        Some((known.broker?, known.epoch))
    }

    /// The leader of a group joins again when new metadata has other partitions. Kafka: `ConsumerCoordinator.rejoinNeededOrPending`.
    pub(super) fn refresh_metadata(&mut self, host: &mut impl Host) {
        let (now, age) = (host.now(), self.settings.metadata_age.max(Span::from_ms(1)));
        if now >= self.next_metadata {
            let periods = now.saturating_since(self.next_metadata).as_us() / age.as_us() + 1;
            self.next_metadata += age * periods;
            self.look_up(host);
        } else if now >= self.next_lookup && self.positions.keys().any(|one| self.leader(one).is_none()) {
            self.next_metadata = now + age;
            self.look_up(host);
        }
        let count = |topic: &str| {
            let known = self.metadata.get(topic).copied();
            known.unwrap_or_else(|| host.partition_count(topic))
        };
        if self.member.has_divided_other_topics(&count) {
            self.member.stage = Stage::Joining;
        }
    }

    /// Drops a leader after an error. Keeps the successor that the error names, if it is newer. Kafka: `Metadata.updatePartitionLeadership`.
    pub(super) fn lose_leader(
        &mut self,
        partition: &TopicPartition,
        broker: BrokerId,
        successor: Option<(BrokerId, LeaderEpoch)>,
        now: Instant,
    ) {
        let Some(known) = self.leaders.get_mut(partition) else {
            return;
        };
        known.broker.take_if(|known| *known == broker);
        if let Some((broker, epoch)) = successor.filter(|(_, epoch)| *epoch > known.epoch) {
            (known.broker, known.epoch) = (Some(broker), epoch);
            self.next_metadata = now;
        }
    }

    /// Drops a leader that is older than the epoch of a committed offset. Kafka: `Metadata.updateLastSeenEpochIfNewer`.
    pub(super) fn see_epoch(&mut self, partition: &TopicPartition, epoch: LeaderEpoch) {
        if let Some(known) = self.leaders.get_mut(partition).filter(|known| known.epoch < epoch) {
            (known.broker, known.epoch) = (None, epoch);
        }
    }

    /// Ignores a leader with an older epoch than it has seen. Kafka: `Metadata.updateLatestMetadata`.
    fn look_up(&mut self, host: &mut impl Host) {
        self.next_lookup = host.now() + BACKOFF;
        let topics = &self.settings.member.topics;
        let counts = topics.iter().map(|topic| (topic.clone(), host.partition_count(topic)));
        self.metadata = counts.filter(|(_, count)| *count > 0).collect();
        for (partition, found) in host.look_up(topics) {
            let is_newer = |known: &Leader| known.topic == found.topic && known.epoch > found.epoch;
            if !(self.settings.has_epochs && self.leaders.get(&partition).is_some_and(is_newer)) {
                self.leaders.insert(partition, found);
            }
        }
    }
}
