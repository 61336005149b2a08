//! The footprints of the handlers of a migration, and their way into the handlers of KRaft.

use sim_core::Effects;

use crate::fact::Fact;
use crate::metadata::Cluster;
use crate::rules::Switch;
// A footprint names the slot and the type of its content with one word.
use crate::state::broker::{ControllerFence as Allegiance, Image, Life};
use crate::state::kraft::Controller;
use crate::state::log::Log;
use crate::state::migration::{ControllerKind, MigratingBroker, MigrationDriver, MigrationNodes, MigrationStatus};
use crate::state::replica::Replica;
use crate::state::slots::{Slot, Value};
use crate::state::zookeeper::ZooKeeper;
use crate::terms::ids::{BrokerId, Brokers, Partition};
use crate::terms::migration::Mode;
use crate::terms::{Choice, Control};
use crate::{Context, Kafka};

sim_core::footprint! { crate::Kafka, Slot, Value;
    /// The process of a broker in any mode.
    pub struct ProcessSide(me: BrokerId) {
        life: write Life(me),
        image: write Image(me),
        allegiance: write Allegiance(me),
        broker: write MigratingBroker(me),
        status: write MigrationStatus(),
    }
    /// A partition on one broker, with the mode of the broker.
    pub struct ModeSide(me: BrokerId, partition: Partition) {
        broker: read MigratingBroker(me),
        life: read Life(me),
        image: write Image(me),
        allegiance: write Allegiance(me),
        replica: write Replica(me, partition),
        log: write Log(me, partition),
    }
    /// The KRaft controller with its driver.
    pub struct QuorumSide() {
        controller: write Controller(),
        driver: write MigrationDriver(),
        status: write MigrationStatus(),
    }
    /// ZooKeeper with the nodes of the migration.
    pub struct TreeSide() {
        tree: write ZooKeeper(),
        nodes: write MigrationNodes(),
        status: write MigrationStatus(),
    }
}

/// Runs a handler of a node in this mode as in a cluster with KRaft alone, and returns its effects.
pub(super) fn as_kraft(cx: &mut Context<'_>, mode: Mode, handler: impl FnOnce(&mut Context<'_>)) -> Effects<Kafka> {
    let mut config = cx.config().clone();
    config.control = Control::Kraft;
    config.migration = None;
    // Kafka: `PartitionChangeBuilder.triggerLeaderEpochBumpForIsrShrinkIfNeeded`.
    if mode == Mode::Hybrid && config.controller_rules().migration_shrink_epoch().is_on() {
        config.controller.shrink_keeps_epoch = Switch::Off;
    }
    let effects = cx.within(cx.me(), &config, handler);
    cx.config().reads.include(&config.reads);
    effects
}

/// Puts a controller in charge. From now on the ledger has its leaders and ISRs, even if they are older than those of the other one.
pub(super) fn take_over(status: &mut MigrationStatus, cx: &mut Context<'_>, ruler: ControllerKind, cluster: &Cluster) {
    if status.ruler == ruler {
        return;
    }
    status.ruler = ruler;
    for (partition, state) in cluster.partitions() {
        let has_replica = |id: &BrokerId| state.replicas.contains(id) || state.leader == Some(*id);
        let electable: Brokers = state.isr.iter().copied().filter(has_replica).collect();
        cx.announce(Fact::Decided {
            partition,
            leader: state.leader,
            epoch: state.leader_epoch,
            // This is no election, so the leader need not have been electable under the other controller.
            admitted: electable.clone(),
            electable,
            choice: Choice::Clean,
            moved: None,
        });
    }
}
