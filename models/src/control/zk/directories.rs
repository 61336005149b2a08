//! Replicas in offline log directories (KIP-112). Kafka: `KafkaController.onBrokerLogDirFailure`,
//! `processLeaderAndIsrResponseReceived`.

use super::KafkaControllerSide;
use crate::Context;
use crate::message::zk_control::StorageError;
use crate::state::zk::{ControllerEvent, Plan, RequestPurpose, Then};
use crate::terms::ids::{BrokerEpoch, BrokerId, Partition};

/// Queues the response of a broker whose replica is offline, unless it belongs to a request of an earlier controller.
pub(crate) fn on_storage_error(
    mut at: KafkaControllerSide<'_>,
    cx: &mut Context<'_>,
    from: BrokerId,
    error: StorageError,
) {
    if at.controller.active.as_ref().map(|active| active.epoch) == Some(error.controller_epoch) {
        at.event(
            cx,
            ControllerEvent::OfflineReplica(from, error.broker_epoch, error.partition),
        );
    }
}

impl KafkaControllerSide<'_> {
    /// Sends these brokers all their roles again, because only the responses say which replicas are offline.
    pub(super) fn on_log_dir_events(&mut self, cx: &mut Context<'_>, brokers: &[BrokerId]) {
        let Some(active) = &mut self.controller.active else {
            return;
        };
        if active.doing != Some(RequestPurpose::ReadingLogDirEvents) {
            return;
        }
        active.doing = None;
        self.bring_online(cx, brokers);
        self.go_on(cx);
    }

    /// Elects another leader if the replica leads, and removes it from the ISR. Kafka: `onReplicasBecomeOffline`.
    pub(super) fn take_offline(
        &mut self,
        cx: &mut Context<'_>,
        id: BrokerId,
        epoch: BrokerEpoch,
        partition: Partition,
    ) {
        let Some(active) = &mut self.controller.active else {
            return;
        };
        // The next process of that broker may have a repaired directory.
        if active.cluster.broker(id).is_none_or(|known| known.epoch > epoch) {
            return;
        }
        let Err(place) = active.offline_replicas.binary_search(&(id, partition)) else {
            return;
        };
        active.offline_replicas.insert(place, (id, partition));
        let cluster = active.cluster.clone();
        let mut plan = Plan::new(Then::Nothing);
        self.elect_offline(cx, &cluster, &mut plan);
        self.remove_replicas(cx, &cluster, &mut plan, id);
        self.carry_out(cx, plan);
    }

    /// Queues the removal of an offline replica that its leader has added to the ISR. No release does this.
    pub(super) fn recheck_offline_members(&mut self, cx: &Context<'_>, partition: Partition) {
        let Some(active) = &self.controller.active else { return };
        let isr = active.cluster.partition(partition).map_or(&[][..], |state| &state.isr);
        let has_offline = isr.iter().any(|id| active.offline_replicas.contains(&(*id, partition)));
        if has_offline && cx.config().rules(self.me).isr_online_directory().is_on() {
            self.soon(ControllerEvent::Recheck);
        }
    }

    /// Whether the broker is registered, and has not reported this replica as offline. It may be shutting down.
    pub(super) fn has_replica(&self, id: BrokerId, partition: Partition) -> bool {
        self.controller.active.as_ref().is_some_and(|active| {
            active.cluster.broker(id).is_some() && !active.offline_replicas.contains(&(id, partition))
        })
    }

    /// Returns a function that checks whether a replica may be elected. Kafka: `ControllerContext.isReplicaOnline`.
    pub(super) fn online(&self, partition: Partition) -> impl Fn(BrokerId) -> bool + '_ {
        let active = self.controller.active.as_ref();
        move |id| active.is_some_and(|active| active.cluster.is_active(id)) && self.has_replica(id, partition)
    }
}
