//! Reads the state of a migration from the slots of a world.

use alloc::vec::Vec;

use crate::World;
use crate::state::migration::{
    ControllerKind, DriverState, MigratingBroker, MigrationDriver, MigrationNodes, MigrationState, MigrationStatus,
};
use crate::state::slots::{Slot, Value};
use crate::state::zookeeper::ZooKeeper;
use crate::terms::ids::BrokerId;

/// The slots of a migration.
pub struct MigrationView<'w> {
    pub status: &'w MigrationStatus,
    pub driver: &'w MigrationDriver,
    pub nodes: &'w MigrationNodes,
    pub tree: &'w ZooKeeper,
    /// All brokers, in order.
    pub brokers: Vec<(BrokerId, &'w MigratingBroker)>,
}

impl<'w> MigrationView<'w> {
    /// Returns `None` if the cluster does not migrate.
    pub fn of(world: &'w World<'_>) -> Option<Self> {
        world.config().migration.as_ref()?;
        let slots = [
            Slot::MigrationStatus,
            Slot::MigrationDriver,
            Slot::MigrationNodes,
            Slot::ZooKeeper,
        ];
        let [
            Value::MigrationStatus(status),
            Value::MigrationDriver(driver),
            Value::MigrationNodes(nodes),
            Value::ZooKeeper(tree),
        ] = slots.map(|slot| world.get(slot))
        else {
            panic!("the slots of the migration hold something else");
        };
        let broker = |id| match world.get(Slot::MigratingBroker(id)) {
            Value::MigratingBroker(broker) => (id, &**broker),
            other => panic!("the slot of a migrating broker holds {other:?}"),
        };
        let brokers = world.config().broker_ids().map(broker).collect();
        Some(Self {
            status,
            driver,
            nodes,
            tree,
            brokers,
        })
    }

    /// Whether the KRaft controller has claimed `/controller`, and no broker has been elected since.
    pub fn has_left_zookeeper(&self) -> bool {
        self.status.ruler == ControllerKind::Kraft || self.nodes.claimed_in.is_some()
    }

    /// Whether a controller leads the brokers. None does between a claim and dual write, nor in the middle of a rollback.
    pub fn is_governed(&self) -> bool {
        let is_final = self.status.has_quorum && self.status.state == MigrationState::PostMigration;
        match self.status.ruler {
            ControllerKind::ZooKeeper => self.nodes.claimed_in.is_none(),
            ControllerKind::Kraft => is_final || self.driver.memory.state == DriverState::DualWrite,
        }
    }
}
