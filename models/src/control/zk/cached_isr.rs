//! Lets elections use the ISR that ZooKeeper has. Kafka: `ZkPartitionStateMachine.doElectLeaderForPartitions`.
//!
//! Before KIP-497 a leader writes its ISR itself, and the controller's cache follows some seconds later. So Kafka reads the state
//! before each election. A conditional write that is retried has the same result, so the model reads only if it would write nothing.

use alloc::boxed::Box;

use super::KafkaControllerSide;
use crate::Context;
use crate::metadata::PartitionState;
use crate::rules::IsrAuthority;
use crate::state::zk::{ControllerEvent, Then};
use crate::terms::ids::{BrokerId, Partition};

impl KafkaControllerSide<'_> {
    pub(super) fn leaders_write_isrs(&self, cx: &Context<'_>) -> bool {
        cx.config().rules(self.me).isr_authority() == IsrAuthority::ZkCas
    }

    /// Whether the leader may have added this replica to the ISR, although the cache lacks it.
    pub(super) fn may_have_joined(&self, cx: &Context<'_>, partition: Partition, id: BrokerId) -> bool {
        let is_outside = |state: &PartitionState| state.leader.is_some() && !state.isr.contains(&id);
        self.cached(partition).is_some_and(is_outside) && self.has_replica(id, partition) && self.leaders_write_isrs(cx)
    }

    pub(super) fn preferred_may_have_joined(&self, cx: &Context<'_>, partition: Partition) -> bool {
        let preferred = self.cached(partition).and_then(|state| state.replicas.first());
        preferred.is_some_and(|id| self.may_have_joined(cx, partition, *id))
    }

    /// Returns what follows the write of an election that this event has caused.
    pub(super) fn after_election(&self, cx: &Context<'_>, event: ControllerEvent) -> Then {
        if self.leaders_write_isrs(cx) {
            Then::Retry(Box::new(event))
        } else {
            Then::Nothing
        }
    }

    /// Handles the state that was read before an election.
    pub(super) fn on_isr(&mut self, cx: &mut Context<'_>, partition: Partition, stored: Option<&PartitionState>) {
        let leader_epoch = self.cached(partition).map(|state| state.leader_epoch);
        let Some(active) = &mut self.controller.active else {
            return;
        };
        active.doing = None;
        // Another leader epoch is the work of another controller, and Kafka aborts the election then.
        if let Some(stored) = stored.filter(|stored| Some(stored.leader_epoch) == leader_epoch) {
            active.cluster.lead(partition, stored);
        }
        self.go_on(cx);
    }

    pub(super) fn cached(&self, partition: Partition) -> Option<&PartitionState> {
        self.controller.active.as_ref()?.cluster.partition(partition)
    }
}
