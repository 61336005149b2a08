//! The internal topics, and the clients of the model that carry their batches.

use models::message::Command;
use models::terms::ids::{BrokerId, Node, Partition};
use sim_core::Span;
use sim_formats::build::{MIN_ISR, NEVER};
use sim_formats::internal_topics::{COORDINATOR, GROUP_OFFSETS, TRANSACTION_STATE};
use sim_formats::names::{partition, topic};
use sim_tools::tools::java_hash::string_hash;
use sim_tools::tools::{KafkaRelease, TopicPartition};

use crate::Cluster;
use crate::driver::Guide;
use crate::execute::NotModelled;
use crate::state::is_working;
use crate::view::controlled;

/// The settings of `__consumer_offsets`. Kafka: `GroupCoordinatorService.groupMetadataTopicConfigs`.
const OFFSETS_SETTINGS: [(&str, &str); 3] = [
    ("compression.type", "producer"),
    ("cleanup.policy", "compact"),
    ("segment.bytes", "104857600"),
];

/// The settings of `__transaction_state`. Kafka: `TransactionCoordinator.transactionStateTopicConfigs`.
const STATE_SETTINGS: [(&str, &str); 4] = [
    ("compression.type", "uncompressed"),
    ("cleanup.policy", "compact"),
    ("segment.bytes", "104857600"),
    ("unclean.leader.election.enable", "false"),
];

impl<'c, G: Guide<'c>> Cluster<'c, G> {
    /// Returns the major and the minor number of the cluster's release.
    pub(crate) fn version(&self) -> (u32, u32) {
        let preset = self.guide.preset().and_then(KafkaRelease::version_of_preset);
        preset.unwrap_or(self.edition.release().version())
    }

    /// Refuses a feature that came after the cluster's release.
    pub(crate) fn require(&self, feature: &str, (major, minor): (u32, u32)) -> Result<(), NotModelled> {
        match self.version() >= (major, minor) {
            true => Ok(()),
            false => Err(NotModelled(format!("{feature} needs Kafka {major}.{minor}"))),
        }
    }

    /// Returns a setting of the brokers that is a number of milliseconds.
    pub(crate) fn millis(&self, name: &str, default: Span) -> Span {
        let given = self.given.of_file(name).and_then(|ms| ms.parse::<u64>().ok());
        given.map_or(default, |ms| Span::from_us(ms.saturating_mul(1_000)).min(NEVER))
    }

    /// Returns the client with this name.
    pub(crate) fn writer(&self, name: &str) -> Option<Node> {
        let config = self.timed.world.config();
        let mut clients = config.client_ids();
        let writer = clients.find(|id| config.clients[usize::from(id.0)].name == name);
        writer.map(Node::Client)
    }

    /// Creates `__consumer_offsets` if a client uses it for the first time.
    pub(crate) fn create_offsets_topic(&mut self) -> Result<(), NotModelled> {
        self.room_for_internal_topic(GROUP_OFFSETS)?;
        if self.guide.plan().is_some() {
            self.producer(COORDINATOR, false)?;
        }
        match self.lacks_brokers(GROUP_OFFSETS, "offsets.topic.replication.factor")
            || self.create_internal(GROUP_OFFSETS, &OFFSETS_SETTINGS)
        {
            true => Ok(()),
            false => Err(NotModelled("this cluster has no consumer groups".to_owned())),
        }
    }

    /// Returns true, and notes it, if a topic of a coordinator needs more replicas than the cluster has brokers. Its clients then wait.
    ///
    /// Differs from Kafka: in the script of a scenario file, the topic gets one replica on each broker.
    fn lacks_brokers(&mut self, topic: &str, setting: &str) -> bool {
        let session = self.guide.plan().filter(|(_, scenario)| scenario.script.is_empty());
        let planned = session.map(|(_, scenario)| scenario.number(setting));
        let given = || self.given.of_file(setting)?.parse().ok();
        let (wanted, brokers) = (
            planned.flatten().or_else(given).unwrap_or(3),
            self.timed.world.config().brokers.len(),
        );
        if self.has_topic(topic) || brokers >= wanted as usize {
            return false;
        }
        let text = match planned {
            Some(_) => format!(
                "{topic} needs {wanted} brokers, so clients wait for a coordinator: start with --set {setting}={brokers}"
            ),
            None => format!(
                "{topic} gets fewer than {wanted} replicas; on a real cluster clients wait until {setting} is lower"
            ),
        };
        if planned.is_some() {
            self.jobs.note(&text);
        }
        self.guide.noted(self.timed.now(), text);
        planned.is_some()
    }

    /// Returns the partition of `__consumer_offsets` that stores a group.
    pub(crate) fn partition_of_group(&self, group: &str) -> Option<Partition> {
        self.partition_for(GROUP_OFFSETS, group)
    }

    /// Creates `__transaction_state` if a client uses it for the first time. Returns false if the cluster cannot have it.
    pub(crate) fn create_state_topic(&mut self) -> bool {
        let config = self.timed.world.config();
        let Some(index) = topic(config, TRANSACTION_STATE) else {
            return false;
        };
        let min_isr = config.topics[usize::from(index.0)].settings.min_isr.to_string();
        let settings = STATE_SETTINGS.into_iter().chain([(MIN_ISR, min_isr.as_str())]);
        self.lacks_brokers(TRANSACTION_STATE, "transaction.state.log.replication.factor")
            || self.create_internal(TRANSACTION_STATE, &settings.collect::<Vec<_>>())
    }

    /// Creates a topic of a coordinator, if a client uses it for the first time. Returns false if the cluster cannot have it.
    fn create_internal(&mut self, name: &str, settings: &[(&str, &str)]) -> bool {
        let Some(index) = topic(self.timed.world.config(), name) else {
            return false;
        };
        if !self.has_topic(name) {
            self.order(Command::CreateTopic(index));
            let owned = |(name, value): &(&str, &str)| ((*name).to_owned(), (*value).to_owned());
            let settings: Vec<(String, String)> = settings.iter().map(owned).collect();
            self.guide.configured(Some(name), &settings);
            self.given.create(name, settings.into_iter().collect());
            self.plan_upkeep();
        }
        true
    }

    /// Returns the partition of a coordinator's topic that stores this key.
    ///
    /// Kafka: `GroupMetadataManager.partitionFor`, `TransactionStateManager.partitionFor`.
    pub(crate) fn partition_for(&self, topic_name: &str, key: &str) -> Option<Partition> {
        let config = self.timed.world.config();
        let index = topic(config, topic_name)?;
        let count = config.partitions_of(index).count();
        let hash = string_hash(key).checked_abs().unwrap_or(0);
        let number = hash.unsigned_abs() as usize % count.max(1);
        config.partitions_of(index).nth(number)
    }

    /// Returns true if a partition of an existing topic has no working leader.
    pub(crate) fn lacks_a_leader(&self) -> bool {
        let cluster = controlled(&self.timed.world);
        let mut all = self.timed.world.config().all_partitions();
        all.any(|partition| cluster.partition(partition).is_some() && self.working_leader(partition).is_none())
    }

    /// Returns the working leader of a partition with this name, and the partition.
    pub(crate) fn leader_of(&self, name: &TopicPartition) -> Option<(BrokerId, Partition)> {
        let place = partition(self.timed.world.config(), name)?;
        Some((self.working_leader(place)?, place))
    }

    /// Returns the leader of a partition, if it works.
    pub(crate) fn working_leader(&self, partition: Partition) -> Option<BrokerId> {
        let leader = controlled(&self.timed.world).partition(partition)?.leader?;
        is_working(&self.timed.world, leader).then_some(leader)
    }
}
