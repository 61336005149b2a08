//! If all running nodes have the same release, its metadata.version can be finalized.
//! Formula, assumptions and source: [`ABOUT`].

use models::World;
use models::levels::{Feature, Release, UpdateKind, check_update};
use models::state::slots::{Slot, Value};
use sim_core::Failure;

use crate::properties::About;
use crate::properties::shared::Quiet;

/// Claim, formula, assumptions and source.
pub const ABOUT: About = About {
    name: "upgrade-ends",
    claim: "If all running nodes have the same release, its metadata.version can be finalized.",
    formula: "□(∀ n up: release(n) = r) ⇝ the controller accepts metadata.version(r)",
    assumptions: "checked when the cluster is quiescent and a broker runs; an operator has unregistered each node \
        that stays down with an older release",
    source: "KIP-778; FeatureControlManager.reasonNotSupported",
    korean: "실행 중인 모든 노드의 릴리스가 같으면 그 릴리스의 metadata.version을 확정할 수 있다.",
};

/// Checks the final, quiescent world.
pub(crate) fn check(world: &World<'_>) -> Result<(), Failure> {
    let Some(quiet) = Quiet::new(world) else { return Ok(()) };
    let (config, cluster) = (world.config(), quiet.cluster());
    let release = cluster.active_release(config);
    if !config.broker_ids().any(|id| quiet.is_up(id)) || running_releases(world).any(|other| other != release) {
        return Ok(());
    }
    let mut controllers = config.quorum.iter().flat_map(|roster| roster.controllers());
    let is_active =
        |id| matches!(world.get(Slot::QuorumController(id)), Value::QuorumController(at) if at.active.is_some());
    let active = controllers
        .find(|(id, _)| is_active(*id))
        .map_or(config.releases.single_controller, |(_, id)| id);
    let update = [(Feature::Metadata, release.metadata_version())];
    match check_update(
        &cluster.levels(config),
        &cluster.members(config, active),
        &update,
        UpdateKind::Upgrade,
    ) {
        Ok(_) => Ok(()),
        Err(refusal) => {
            let reason = format!("all running nodes have release {release}, but the controller refuses: {refusal}");
            Err(Failure::new("levels".to_owned(), reason))
        }
    }
}

fn running_releases<'w>(world: &'w World<'_>) -> impl Iterator<Item = Release> + 'w {
    let config = world.config();
    world.slots().iter().zip(world.values()).filter_map(|slot| match slot {
        (Slot::Life(id), Value::Life(life)) if life.is_up() => {
            Some(life.host.running.unwrap_or(config.releases.of_broker(*id)))
        }
        (Slot::RaftManager(id), Value::RaftManager(manager))
            if manager.member.is_up() && config.roster().is_controller(*id) =>
        {
            Some(manager.host.running.unwrap_or(config.releases.release))
        }
        _ => None,
    })
}
