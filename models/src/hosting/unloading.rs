//! The unload of a transaction coordinator that first reads the partition count of its topic from ZooKeeper (KAFKA-9307).
//!
//! Kafka: `TransactionStateManager.removeTransactionsForTxnTopicPartition` up to 2.4.0.
//!
//! Differs from Kafka: up to 2.4.0, a transaction coordinator keeps its cache if a read from ZooKeeper fails while it
//! unloads (KAFKA-9307). In the model, such a follower refuses all requests, and the same read never fails before a
//! load.

use super::coordinator;
use super::side::CoordinatorSide;
use crate::Context;
use crate::config::Config;
use crate::state::broker::{Image, Life};
use crate::state::coordinator::{Coordinator, Leftover};
use crate::state::log::Log;
use crate::state::replica::Replica;
use crate::state::slots::{Slot, Value};
use crate::state::zookeeper::ZooKeeper;
use crate::terms::ids::{BrokerId, Partition};

sim_core::footprint! { crate::Kafka, Slot, Value;
    /// A coordinator with its replica, and the session of its broker.
    pub struct UnloadSide(me: BrokerId, partition: Partition) {
        tree: read ZooKeeper(),
        life: read Life(me),
        image: read Image(me),
        replica: write Replica(me, partition),
        log: write Log(me, partition),
        coordinator: write Coordinator(me, partition),
    }
}

/// Returns true if the coordinator on this partition needs a session to unload.
pub fn reads_zookeeper(config: &Config, partition: Partition) -> bool {
    let coordination = config.coordination();
    config.has_zookeeper()
        && !coordination.rules.unload_without_zk.is_on()
        && coordination.transactions_in(partition).next().is_some()
}

/// Lets the coordinator follow its replica. Each transition to follower drops the cache, unless the session has expired.
pub fn on_replica_changed(at: UnloadSide<'_>, cx: &mut Context<'_>) {
    let has_led = at.coordinator.epoch.is_some();
    let side = CoordinatorSide {
        me: at.me,
        partition: at.partition,
        image: at.image,
        replica: at.replica,
        log: at.log,
        coordinator: at.coordinator,
    };
    coordinator::on_replica_changed(side, cx);
    let epoch = at.replica.leader_epoch;
    let unloads = match at.coordinator.slot.leftover {
        None => has_led && at.coordinator.epoch.is_none() && !at.coordinator.slot.loading,
        Some(Leftover::Cache(since)) => since != epoch,
        Some(Leftover::Load) => false,
    };
    if unloads {
        let has_session = at.tree.is_session(at.me, at.life.epoch);
        at.coordinator.slot.leftover = (!has_session).then_some(Leftover::Cache(epoch));
    }
}
