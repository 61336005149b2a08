//! Answers about the metadata that depend on the configuration, such as the minimum ISR of a topic.

use crate::config::Config;
use crate::message::AlterPartition;
use crate::metadata::{Cluster, PartitionState, Record};
use crate::rules::{Rules, TopicIdentity};
use crate::terms::ids::{Partition, TopicIndex};
use crate::terms::{Code, Control, UncleanElection};

impl Cluster {
    /// A cluster without registered brokers and topics.
    pub fn empty(config: &Config) -> Self {
        Self::of_size(config.topics.len(), config.partitions.len())
    }

    /// Adds the rows of the topics and partitions that a larger configuration appends.
    pub(crate) fn widen(&mut self, config: &Config) {
        self.grow(config.topics.len(), config.partitions.len());
    }

    /// Deletes a topic and its partitions, if it exists.
    pub(crate) fn delete(&mut self, config: &Config, topic: TopicIndex) {
        if self.topic(topic).is_some() {
            for partition in config.partitions_of(topic) {
                self.apply(&Record::NoPartition(partition));
            }
            self.apply(&Record::NoTopic(topic));
        }
    }

    /// The current state of the partition in a leader's proposal. Since requests carry topic ids (KIP-516), a proposal
    /// for a deleted topic does not match a new topic of that name.
    ///
    /// # Errors
    /// If the partition does not exist.
    pub(crate) fn proposed(&self, config: &Config, alter: &AlterPartition) -> Result<&PartitionState, Code> {
        let same = self.topic_id(config.placed(alter.partition).topic) == alter.topic;
        let concerned = same || self.controller_rules(config).topic_identity() != TopicIdentity::Id;
        let state = self.partition(alter.partition).filter(|_| concerned);
        state.ok_or(Code::UnknownTopicOrPartition)
    }

    /// `min.insync.replicas` according to the controller: capped at the replica count of the topic's first partition.
    /// Kafka: `ReplicationControlManager.getTopicEffectiveMinIsr`.
    pub(crate) fn min_isr_of_topic(&self, config: &Config, features: Rules<'_>, partition: Partition) -> usize {
        let first = config.partitions_of(config.placed(partition).topic).next();
        // No release looks at the partition itself, although its leader does (the finding `first-partition`).
        let first = first.filter(|first| *first != partition && !features.elr_own_minimum().is_on());
        let copies = self.partition(first.unwrap_or(partition));
        self.min_isr(config, features, partition, copies.map(|state| state.replicas.len()))
    }

    /// `min.insync.replicas` of a partition. With KIP-966 it is capped at `copies`.
    pub fn min_isr(&self, config: &Config, features: Rules<'_>, partition: Partition, copies: Option<usize>) -> usize {
        let topic = self.topic(config.placed(partition).topic);
        let asked = topic.map_or(1, |settings| usize::from(settings.min_isr));
        match copies {
            Some(copies) if features.effective_min_isr().is_on() => asked.min(copies),
            Some(_) | None => asked,
        }
    }

    /// Whether the controller may elect a leader uncleanly for this partition without an operator's request.
    ///
    /// Kafka: `ConfigurationControlManager.uncleanLeaderElectionEnabledForTopic`, false in KRaft before 3.9 (KAFKA-12670).
    pub fn unclean(&self, config: &Config, partition: Partition) -> UncleanElection {
        let kraft = !matches!(config.control, Control::ZooKeeper { .. });
        // `unclean.recovery.strategy` replaces the setting.
        if kraft && (!self.controller_rules(config).unclean_setting().is_on() || config.has_unclean_recovery()) {
            return UncleanElection::Refused;
        }
        let topic = config.placed(partition).topic;
        self.topic(topic)
            .map_or(UncleanElection::Refused, |settings| settings.unclean)
    }
}
