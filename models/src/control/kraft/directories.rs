//! The controller's handlers for brokers with several log directories (KIP-858).

use super::ControllerSide;
use super::controller::{Batch, PartitionTarget};
use crate::Context;
use crate::decisions::partition_change::without;
use crate::metadata::{DirectoryRecord, Record};
use crate::terms::ids::{BrokerEpoch, BrokerId, Directory, Partition};

/// Records the directories that a broker has online, and takes the replicas in all others out of leadership and the ISR (rule
/// 17). Kafka: `ReplicationControlManager.handleDirectoriesOffline`.
pub(crate) fn on_online_directories(
    mut at: ControllerSide<'_>,
    cx: &mut Context<'_>,
    id: BrokerId,
    epoch: BrokerEpoch,
    online: &[Directory],
) {
    let cluster = &at.controller.cluster;
    let is_registered = cluster.broker(id).is_some_and(|known| known.epoch == epoch);
    if !is_registered || cluster.directories(id).is_some_and(|known| known.online[..] == *online) {
        return;
    }
    let mut batch = Batch::new();
    at.put(
        &mut batch,
        Record::Directory(id, DirectoryRecord::Online(online.into())),
    );
    for partition in at.partitions_where(|state| state.replicas.contains(&id)) {
        at.remove_if_offline(cx, &mut batch, partition, id);
    }
    at.commit(cx, batch, None);
}

impl ControllerSide<'_> {
    /// Takes a replica out of leadership and the ISR if its directory is offline. Its broker stays unfenced.
    pub(super) fn remove_if_offline(
        &mut self,
        cx: &mut Context<'_>,
        batch: &mut Batch,
        partition: Partition,
        id: BrokerId,
    ) {
        let cluster = &self.controller.cluster;
        let is_affected = cluster.is_live(id) && cluster.is_in_offline_directory(partition, id);
        if let Some(state) = cluster.partition(partition).filter(|_| is_affected) {
            let targets = PartitionTarget {
                isr: Some(without(&state.isr, id)),
                gone: Some(id),
                ..PartitionTarget::default()
            };
            self.change(cx, batch, partition, targets);
        }
    }
}
