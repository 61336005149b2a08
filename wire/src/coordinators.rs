//! Finds the coordinator of a group or a transaction on a broker, and reads its state. The simulated cluster runs it.

use kafka_protocol::ResponseError;
use models::coordinator::group::Group;
use models::coordinator::txn;
use models::terms::ids::BrokerId;
use sim_cluster::external::{OFFSETS_TOPIC, Shard, TRANSACTIONS_TOPIC};
use sim_cluster::view::edition;
use sim_tools::tools::Release;

use crate::simulation::{PartitionReplica, Simulation};

/// The coordinators of all brokers.
#[derive(Clone, Copy)]
pub(crate) struct Coordinators<'s>(pub(crate) &'s Simulation);

impl<'s> Coordinators<'s> {
    /// Returns true if this release has the consumer protocol (KIP-848).
    pub(crate) fn has_consumer_groups(self) -> bool {
        edition(self.0.cluster().built()).release() >= Release::V4_0
    }

    /// Returns the groups that exist, each with its coordinator.
    pub(crate) fn groups(self) -> impl Iterator<Item = (BrokerId, &'s String, &'s Group)> {
        let all = self.0.cluster().shards().flat_map(|((broker, _), shard)| {
            let groups = shard.groups.iter();
            groups.map(move |(name, hosted)| (broker, name, &hosted.group))
        });
        all.filter(|(.., group)| group.membership.phase().is_some())
    }

    /// Returns the transactions of all coordinators.
    pub(crate) fn transactions(self) -> impl Iterator<Item = (BrokerId, &'s String, &'s txn::Metadata)> {
        self.0.cluster().shards().flat_map(|((broker, _), shard)| {
            let all = shard.transactions.iter();
            all.filter_map(move |(id, hosted)| Some((broker, id, hosted.transaction.metadata.as_ref()?)))
        })
    }

    /// Returns a broker's replica of the partition that stores a group, if it leads.
    pub(crate) fn of_group(self, broker: BrokerId, group_id: &str) -> Result<PartitionReplica, ResponseError> {
        self.home(broker, OFFSETS_TOPIC, group_id)
    }

    /// Returns a broker's replica of the partition that stores a `transactional.id`, if it leads.
    pub(crate) fn of_transaction(self, broker: BrokerId, id: &str) -> Result<PartitionReplica, ResponseError> {
        if id.is_empty() {
            return Err(ResponseError::InvalidRequest);
        }
        self.home(broker, TRANSACTIONS_TOPIC, id)
    }

    /// Returns a group at its coordinator, if that has any state for it.
    pub(crate) fn describe_group(self, broker: BrokerId, group_id: &str) -> Result<Option<&'s Group>, ResponseError> {
        let shard = self.shard(self.of_group(broker, group_id)?);
        Ok(shard.and_then(|shard| Some(&shard.groups.get(group_id)?.group)))
    }

    /// Returns the state of a `transactional.id` at its coordinator, if it has one.
    pub(crate) fn describe_transaction(
        self,
        broker: BrokerId,
        id: &str,
    ) -> Result<Option<&'s txn::Metadata>, ResponseError> {
        let shard = self.shard(self.of_transaction(broker, id)?);
        Ok(shard.and_then(|shard| shard.transactions.get(id)?.transaction.metadata.as_ref()))
    }

    /// Checks that a broker has loaded all partitions of an internal topic that it leads.
    pub(crate) fn check_loaded(self, broker: BrokerId, topic: &str) -> Result<(), ResponseError> {
        let mut replicas = self.0.leader_replicas(broker, topic).into_iter();
        replicas.try_for_each(|replica| self.loaded(replica).map(drop))
    }

    fn home(self, broker: BrokerId, topic: &str, key: &str) -> Result<PartitionReplica, ResponseError> {
        let found = self.0.partition_for(broker, topic, key);
        let replica = found.map(|(_, partition)| PartitionReplica { broker, partition });
        let leader = replica.filter(|replica| self.0.leader_log(*replica).is_some());
        self.loaded(leader.ok_or(ResponseError::NotCoordinator)?)
    }

    fn loaded(self, replica: PartitionReplica) -> Result<PartitionReplica, ResponseError> {
        if self.0.cluster().is_loading(replica.broker, replica.partition) {
            Err(ResponseError::CoordinatorLoadInProgress)
        } else {
            Ok(replica)
        }
    }

    fn shard(self, replica: PartitionReplica) -> Option<&'s Shard> {
        let mut shards = self.0.cluster().shards();
        shards.find_map(|(place, shard)| (place == (replica.broker, replica.partition)).then_some(shard))
    }
}
