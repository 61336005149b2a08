//! Once all target brokers are up, under a serving leader, a reassignment completes.
//! Formula, assumptions and source: [`ABOUT`].

use models::World;
use models::metadata::Assignment;
use models::terms::ids::{BrokerId, Listed};
use sim_core::Failure;

use super::About;
use super::shared::Quiet;

/// Claim, formula, assumptions and source.
pub const ABOUT: About = About {
    name: "reassignment-completes",
    claim: "Once all target brokers are up, under a serving leader, a reassignment completes.",
    formula: "□(C.adding ∪ C.removing ≠ ∅ ∧ ∃ Live leader ∧ ∀ b ∈ C.replicas ∖ C.removing: □ up(b)) ⇝ C.adding = \
              C.removing = ∅",
    assumptions: "checked when the cluster is quiescent: the faults have ended, every message has arrived, and every \
                  timer that costs no fault has fired; no link is cut, no process is paused, no disk is stalled",
    source: "KIP-455; PartitionReassignmentReplicas, KAFKA-15665, KAFKA-19975",
    korean: "목표 브로커가 모두 살아 있고 일하는 리더가 있으면, 파티션 재할당은 결국 끝난다.",
};

/// Checks the final, quiescent world.
pub(super) fn check(world: &World<'_>) -> Result<(), Failure> {
    let Some(quiet) = Quiet::new(world) else { return Ok(()) };
    for (partition, state) in quiet.partitions() {
        let assignment = Assignment::of(state);
        let target = assignment.target();
        let can_catch_up = |id: &BrokerId, leader| {
            quiet.is_available(*id, partition) && !quiet.is_behind_damage(*id, leader, partition)
        };
        let leader = quiet.serving_leader(partition, state);
        let can_end = leader.is_some_and(|leader| target.iter().all(|id| can_catch_up(id, leader)));
        if assignment.is_moving() && can_end {
            let reason = format!(
                "{partition} still moves to brokers {}, all of which are up; in sync are {}",
                Listed(&target),
                Listed(&state.isr)
            );
            return Err(Failure::new(partition.to_string(), reason));
        }
    }
    Ok(())
}
