//! Until the migration is finalized, ZooKeeper catches up with the committed metadata.
//! Formula, assumptions and source: [`ABOUT`].

use models::World;
use models::metadata::{Assignment, Cluster};
use models::state::migration::{ControllerKind, MigrationState};
use models::world::migration::MigrationView;
use sim_core::Failure;

use crate::properties::About;
use crate::properties::shared::is_disturbed;

/// Claim, formula, assumptions and source.
pub const ABOUT: About = About {
    name: "tree-follows",
    claim: "Until the migration is finalized, ZooKeeper catches up with the committed metadata.",
    formula: "□(state = MIGRATION) ⇝ ZK.topics = C.topics",
    assumptions: "checked when the cluster is quiescent, and the quorum runs with the migration setting; no link is \
        cut, no process is paused; the versions of state nodes are not compared",
    source: "KIP-866, KAFKA-16171, KAFKA-16667; KRaftMigrationDriver",
    korean: "마이그레이션을 마무리하기 전까지 주키퍼는 결국 커밋된 메타데이터를 따라잡는다.",
};

/// Checks the final, quiescent world.
pub(crate) fn check(world: &World<'_>) -> Result<(), Failure> {
    let Some(MigrationView {
        status, driver, tree, ..
    }) = MigrationView::of(world)
    else {
        return Ok(());
    };
    let writes =
        status.has_quorum && status.state == MigrationState::Migration && status.ruler == ControllerKind::Kraft;
    if !writes || is_disturbed(world) {
        return Ok(());
    }
    for partition in world.config().all_partitions() {
        let topic = world.config().placed(partition).topic;
        let content = |cluster: &Cluster| {
            let state = cluster.partition(partition)?;
            let roles = (state.leader, state.leader_epoch, state.isr.clone());
            Some((
                cluster.topic_id(topic),
                cluster.topic(topic).copied(),
                Assignment::of(state),
                roles,
            ))
        };
        if content(&tree.cluster) != content(&status.cluster) {
            let text = |cluster: &Cluster| {
                cluster
                    .partition(partition)
                    .map_or("nothing".to_owned(), ToString::to_string)
            };
            let reason = format!(
                "for {partition}, ZooKeeper has {} and the metadata log has {}; the driver stays in {}",
                text(&tree.cluster),
                text(&status.cluster),
                driver.memory.state
            );
            return Err(Failure::new(partition.to_string(), reason));
        }
    }
    Ok(())
}
