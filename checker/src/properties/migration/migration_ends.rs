//! Once all brokers run in hybrid mode, the driver reaches dual write, and they follow its controller.
//! Formula, assumptions and source: [`ABOUT`].

use models::World;
use models::config::TimeModel;
use models::state::migration::{ControllerKind, DriverState, MigrationState};
use models::state::slots::{Slot, Value};
use models::terms::migration::Mode;
use models::world::migration::MigrationView;
use sim_core::Failure;

use crate::properties::About;
use crate::properties::shared::is_disturbed;

/// Claim, formula, assumptions and source.
pub const ABOUT: About = About {
    name: "migration-ends",
    claim: "Once all brokers run in hybrid mode, the driver reaches dual write, and they follow its controller.",
    formula: "(∀ b: □ up(b) ∧ mode(b) = hybrid) ⇝ driver = DUAL_WRITE ∧ ∀ b: b obeys KRaft",
    assumptions: "checked when the cluster is quiescent, and the quorum runs with the migration setting; no link is \
        cut, no process is paused; with all brokers up, it also fails if the operator of a search would wait \
        forever for a planned step",
    source: "KIP-866, KAFKA-16463; KRaftMigrationDriver",
    korean: "모든 브로커가 하이브리드 모드로 실행되면 드라이버는 이중 쓰기에 이르고 브로커는 그 컨트롤러를 따른다.",
};

/// Checks the final, quiescent world.
pub(crate) fn check(world: &World<'_>) -> Result<(), Failure> {
    let config = world.config();
    let Some(view) = MigrationView::of(world) else {
        return Ok(());
    };
    let is_up = |id| matches!(world.get(Slot::Life(id)), Value::Life(life) if life.is_up());
    if is_disturbed(world) || !config.broker_ids().all(is_up) {
        return Ok(());
    }
    let fails = |reason: String| Err(Failure::new("driver".to_owned(), reason));
    let migrates = view.driver.mode == Some(Mode::Hybrid) && view.status.state != MigrationState::PostMigration;
    if migrates && view.brokers.iter().all(|(_, broker)| broker.mode == Mode::Hybrid) {
        let state = view.driver.memory.state;
        if state != DriverState::DualWrite {
            return fails(format!(
                "all brokers run in hybrid mode, but the driver stays in {state}"
            ));
        }
        if let Some((id, _)) = view
            .brokers
            .iter()
            .find(|(_, broker)| broker.controller.0 != ControllerKind::Kraft)
        {
            return fails(format!(
                "the driver is in {state}, but broker {id} does not follow its controller"
            ));
        }
    }
    // A search must not call the later steps safe if they never happen.
    match view.status.next_step(config) {
        Some(step) if config.pace == TimeModel::Free && view.status.delays(step) => {
            fails(format!("the operator can never {step}"))
        }
        Some(_) | None => Ok(()),
    }
}
