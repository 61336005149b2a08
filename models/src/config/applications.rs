//! Translates between the indexes of a configuration and the names that coordinators and their clients use.

use sim_core::Span;

use super::coordination::Coordination;
use super::{ClientKind, Config, TRANSACTION_STATE, TimeModel};
use crate::coordinator::TopicPartition;
use crate::coordinator::group::assignor::Library;
use crate::coordinator::group::member::Settings;
use crate::coordinator::group::{self, Client};
use crate::metadata::Cluster;
use crate::terms::ids::{BrokerId, ClientId, Offset, Partition};

impl Config {
    /// Returns the groups, transactions and numbering producers.
    ///
    /// # Panics
    /// If the world has none.
    pub fn coordination(&self) -> &Coordination {
        self.coordination
            .as_ref()
            .expect("only a world with coordination has such inputs")
    }

    /// Returns the partitions whose transaction coordinator loads before its restarted broker is registered. A partition with a
    /// single replica is left out, because its next coordinator reads the same log.
    pub(crate) fn homes_with_early_load(&self) -> impl Iterator<Item = Partition> + '_ {
        self.all_partitions().filter(|partition| self.loads_early(*partition))
    }

    /// Whether the transaction coordinator on this partition loads before its restarted broker is registered.
    pub fn loads_early(&self, partition: Partition) -> bool {
        let placed = self.placed(partition);
        if placed.hosts.len() < 2 || self.has_zookeeper() {
            return false;
        }

        match (&self.coordination, self.pace) {
            (Some(coordination), _) => {
                coordination.rules.early_coordinator.is_on()
                    && coordination.transactions.iter().any(|id| id.home == partition)
            }
            // A timed run hosts its coordinators outside the world, and learns its transactional ids while it runs.
            (None, TimeModel::Clock) => {
                self.early_coordinator.is_on() && self.topics[usize::from(placed.topic.0)].name == TRANSACTION_STATE
            }
            (None, TimeModel::Free) => false,
        }
    }

    /// Whether a restarted broker applies this metadata before it is registered. In Kafka it always does.
    pub(crate) fn publishes_early(&self, id: BrokerId, cluster: &Cluster) -> bool {
        let leads = |home| cluster.partition(home).is_some_and(|state| state.leader == Some(id));
        self.rules(id).registration_race().is_open() || self.homes_with_early_load().any(leads)
    }

    /// Returns the name of a partition in requests to coordinators.
    pub fn topic_partition(&self, partition: Partition) -> TopicPartition {
        TopicPartition::new(&self.topic_of(partition).name, self.placed(partition).number as i32)
    }

    /// Returns the partition with this name.
    ///
    /// # Panics
    /// If the configuration has no such partition.
    pub fn partition_named(&self, name: &TopicPartition) -> Partition {
        let mut all = self.all_partitions();
        let found =
            all.find(|own| self.placed(*own).number as i32 == name.partition && self.topic_of(*own).name == name.topic);
        found.expect("clients name only partitions of the configuration")
    }

    /// Returns the number of partitions of the topic with this name.
    pub fn partition_count(&self, topic: &str) -> u32 {
        let all = self.all_partitions();
        all.filter(|partition| self.topic_of(*partition).name == topic).count() as u32
    }

    /// Returns the partitions of the topic that a member subscribes to.
    pub fn subscribed(&self, member: ClientId) -> impl Iterator<Item = Partition> + '_ {
        self.partitions_of(self.placed(self.source(member)).topic)
    }

    fn source(&self, member: ClientId) -> Partition {
        let source = self.coordination().members[&member].source;
        source.unwrap_or_else(|| self.target(member))
    }

    /// Returns the settings of a member. Its first `JoinGroup` needs no round trip for an id (KIP-394).
    pub fn member_settings(&self, member: ClientId) -> Settings {
        let own = &self.coordination().members[&member];
        Settings {
            client: Client {
                id: self.clients[usize::from(member.0)].name.clone(),
                instance: own.instance.clone(),
                ..Client::default()
            },
            topics: [self.topic_of(self.source(member)).name.clone()].into(),
            strategy: own.strategy.clone(),
            library: Library::Java,
            session: group::Config::default().session_min,
            rebalance: Span::default(),
            join_version: if own.instance.is_some() { 9 } else { 3 },
        }
    }

    /// Returns an upper bound of a partition's end offset after all workloads, without retries. A member stops to poll there.
    pub(crate) fn planned_end(&self, partition: Partition) -> Offset {
        let written = |client: ClientId| {
            let records = self.records_of(client).len();
            match (
                self.coordination().producers.get(&client),
                &self.clients[usize::from(client.0)].kind,
            ) {
                (Some(own), _) if own.partitions.contains(&partition) => {
                    let markers = own.transactions.as_ref().map_or(0, |workload| workload.ends.len());
                    records.div_ceil(own.partitions.len()) + markers
                }
                (None, ClientKind::Producer(own)) if own.partition == partition => records,
                (None, _) if self.senders.get(&client).is_some_and(|own| own.partition.is_none()) => {
                    records * usize::from(self.placed(self.target(client)).topic == self.placed(partition).topic)
                }
                (Some(_) | None, _) => 0,
            }
        };
        Offset::ZERO.plus(self.client_ids().map(written).sum())
    }
}
