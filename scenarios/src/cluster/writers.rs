//! The clients and the topics of the coordinators of groups and of transactions.

use models::config::{ClientConfig, ClientKind, ProducerConfig};
use models::message::{Acks, Command, Knowledge};
use models::terms::ids::{BrokerId, Node, Partition, RecordId};
use sim_core::Span;

use super::Cluster;
use super::build::NEVER;
use super::driver::Guide;
use super::execute::NotModelled;
use super::names::topic;
use super::state::is_working;
use super::view::controlled;
use crate::tools::Edition;
use crate::tools::java_hash::string_hash;

/// Returns a client that only writes what a coordinator orders.
pub(super) fn writer(name: &str, partition: Partition, retries: u8) -> ClientConfig {
    ClientConfig {
        name: name.to_owned(),
        kind: ClientKind::Producer(ProducerConfig {
            partition,
            acks: Acks::All,
            batches: 0,
            batch_records: 1,
            retries,
        }),
    }
}

/// Returns the command that writes records to a partition in one batch.
pub(super) fn write(partition: Partition, records: Vec<RecordId>, retries: u8) -> Command {
    Command::Send {
        partition,
        records: records.into_iter().collect(),
        acks: Acks::All,
        retries,
        knowledge: Knowledge::Fresh,
    }
}

impl<'c, G: Guide<'c>> Cluster<'c, G> {
    /// Returns the major and the minor number of the cluster's release.
    pub(super) fn version(&self) -> (u32, u32) {
        let preset = self.guide.preset().and_then(Edition::version_of_preset);
        preset.unwrap_or(self.edition.release().version())
    }

    /// Refuses a feature that came after the cluster's release.
    pub(super) fn require(&self, feature: &str, (major, minor): (u32, u32)) -> Result<(), NotModelled> {
        match self.version() >= (major, minor) {
            true => Ok(()),
            false => Err(NotModelled(format!("{feature} needs Kafka {major}.{minor}"))),
        }
    }

    /// Returns a setting of the brokers that is a number of milliseconds.
    pub(super) fn millis(&self, name: &str, default: Span) -> Span {
        let given = self.given.of_file(name).and_then(|ms| ms.parse::<u64>().ok());
        given.map_or(default, |ms| Span::from_us(ms.saturating_mul(1_000)).min(NEVER))
    }

    /// Returns the client with this name.
    pub(super) fn writer(&self, name: &str) -> Option<Node> {
        let config = self.timed.world.config();
        let mut clients = config.client_ids();
        let writer = clients.find(|id| config.clients[usize::from(id.0)].name == name);
        writer.map(Node::Client)
    }

    /// Creates a topic of a coordinator, if a client uses it for the first time. Returns false if the cluster cannot have it.
    pub(super) fn create_internal(&mut self, name: &str, settings: &[(&str, &str)]) -> bool {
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
    pub(super) fn partition_for(&self, topic_name: &str, key: &str) -> Option<Partition> {
        let config = self.timed.world.config();
        let index = topic(config, topic_name)?;
        let count = config.partitions_of(index).count();
        let hash = string_hash(key).checked_abs().unwrap_or(0);
        let number = hash.unsigned_abs() as usize % count.max(1);
        config.partitions_of(index).nth(number)
    }

    /// Returns true if a partition of an existing topic has no leader that works.
    pub(crate) fn lacks_a_leader(&self) -> bool {
        let cluster = controlled(&self.timed.world);
        let mut all = self.timed.world.config().all_partitions();
        all.any(|partition| cluster.partition(partition).is_some() && self.working_leader(partition).is_none())
    }

    /// Returns the leader of a partition, if it works.
    pub(super) fn working_leader(&self, partition: Partition) -> Option<BrokerId> {
        let leader = controlled(&self.timed.world).partition(partition)?.leader?;
        is_working(&self.timed.world, leader).then_some(leader)
    }
}
