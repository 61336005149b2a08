//! The symptoms of a migration from ZooKeeper to KRaft: how far it has come, and what ZooKeeper lacks.

use models::World;
use models::state::migration::{ControllerKind, DriverState};
use models::terms::ids::Partition;
use models::world::migration::MigrationView;

use super::state::Symptoms;

#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(super) enum OfMigration {
    /// Each planned step makes a state new, so that the exploration gets to the end of a long procedure.
    StepsDone(u16),
    Driver(DriverState),
    FailedOver,
    WriteFailed,
    /// ZooKeeper has another state of the partition than the KRaft controller.
    TreeBehind,
}

pub(super) fn of_migration(world: &World<'_>, partition: Partition) -> Symptoms<OfMigration> {
    let mut found = Symptoms::new();
    let Some(MigrationView {
        status, driver, tree, ..
    }) = MigrationView::of(world)
    else {
        return found;
    };
    let is_behind = status.ruler == ControllerKind::Kraft
        && tree.cluster.partition(partition) != status.cluster.partition(partition);
    found.add(OfMigration::StepsDone(status.steps_done));
    found.add(OfMigration::Driver(driver.memory.state));
    found.add_if(status.failovers > 0, OfMigration::FailedOver);
    found.add_if(driver.memory.has_failed, OfMigration::WriteFailed);
    found.add_if(is_behind, OfMigration::TreeBehind);
    found
}
