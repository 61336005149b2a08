//! Reads the programs and the levels of a cluster that is upgraded or migrated.

use models::World;
use models::levels::Feature;
use models::state::migration::{ControllerKind, DriverState, MigrationState};
use models::state::slots::{Slot, Value};
use models::world::authority;
use models::world::migration::MigrationView;

use crate::stream::step::{Program, Versions};

/// Returns `None` as long as no node has another release, and no level has changed.
pub(crate) fn of(world: &World<'_>) -> Option<Versions> {
    match MigrationView::of(world) {
        Some(migration) => Some(of_migration(&migration)),
        None if world.config().has_zookeeper() => None,
        None => of_upgrade(world),
    }
}

/// Returns the id of the KRaft controller of a migration, if it is in charge.
pub(crate) fn kraft_controller(world: &World<'_>) -> Option<u32> {
    let status = MigrationView::of(world)?.status;
    let id = world.config().migration.as_ref()?.controller;
    (status.ruler == ControllerKind::Kraft && status.has_quorum).then_some(id.0)
}

fn of_upgrade(world: &World<'_>) -> Option<Versions> {
    let (config, cluster) = (world.config(), authority(world));
    let hosts = || {
        config.broker_ids().filter_map(|id| match world.get(Slot::Life(id)) {
            Value::Life(life) => Some((id, life.host)),
            _ => None,
        })
    };
    if cluster.versions().is_none() && hosts().all(|(_, host)| host.running.is_none()) {
        return None;
    }
    let brokers = hosts().map(|(id, host)| {
        let release = host
            .running
            .unwrap_or_else(|| config.releases.of_broker(id))
            .to_string();
        if host.is_unsupported {
            (id, Program::Unsupported(release))
        } else {
            (id, Program::Release(release))
        }
    });
    let levels = cluster.levels(config);
    Some(Versions {
        brokers: brokers.collect(),
        cluster: vec![
            (
                "metadata.version",
                Feature::Metadata.level_name(levels.get(Feature::Metadata)).to_string(),
            ),
            ("controller", cluster.active_release(config).to_string()),
            ("ELR version", levels.get(Feature::Elr).to_string()),
        ],
    })
}

fn of_migration(migration: &MigrationView<'_>) -> Versions {
    let quorum = match (migration.status.state, migration.driver.memory.state) {
        _ if !migration.status.has_quorum => "down",
        (MigrationState::PostMigration, _) => "finalized",
        (_, DriverState::DualWrite) => "dual write",
        (_, DriverState::Waiting) => "waits",
        (_, DriverState::Inactive | DriverState::Recovering | DriverState::WithoutOffset) => "inactive",
        (_, DriverState::Claiming | DriverState::Fencing | DriverState::Copying | DriverState::Synchronizing) => {
            "takes over"
        }
    };
    let holder = match (migration.nodes.claimed_in, migration.tree.controller) {
        (Some(_), _) => "KRaft".to_owned(),
        (None, Some(broker)) => format!("broker {broker}"),
        (None, None) => "–".to_owned(),
    };
    let brokers = migration.brokers.iter();
    Versions {
        brokers: brokers.map(|(id, broker)| (*id, Program::Mode(broker.mode))).collect(),
        cluster: vec![("quorum", quorum.to_owned()), ("/controller", holder)],
    }
}
