//! The symptoms of a migration from ZooKeeper to KRaft: how far it has come, and what ZooKeeper lacks.

use models::World;
use models::state::migration::{ControllerKind, DriverState};
use models::terms::Partition;
use models::world::migration::MigrationView;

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

pub(super) fn of_migration(world: &World<'_>, partition: Partition) -> Vec<OfMigration> {
    let Some(MigrationView {
        status, driver, tree, ..
    }) = MigrationView::of(world)
    else {
        return Vec::new();
    };
    let is_behind = status.ruler == ControllerKind::Kraft
        && tree.cluster.partition(partition) != status.cluster.partition(partition);
    let mut symptoms = vec![
        OfMigration::StepsDone(status.steps_done),
        OfMigration::Driver(driver.memory.state),
    ];
    symptoms.extend((status.failovers > 0).then_some(OfMigration::FailedOver));
    symptoms.extend(driver.memory.has_failed.then_some(OfMigration::WriteFailed));
    symptoms.extend(is_behind.then_some(OfMigration::TreeBehind));
    symptoms
}
