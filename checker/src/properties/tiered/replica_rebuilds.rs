//! In the end, each replica of a tiered partition on a running broker is in the ISR.
//! Formula, assumptions and source: [`ABOUT`].

use models::World;
use sim_core::Failure;

use super::view::serving_leaders;
use crate::properties::About;
use crate::properties::shared::Quiet;

/// Claim, formula, assumptions and source.
pub const ABOUT: About = About {
    name: "replica-rebuilds",
    claim: "In the end, each replica of a tiered partition on a running broker is in the ISR.",
    formula: "□(∃ Live leader ∧ b ∈ C.replicas ∧ up(b)) ⇝ b ∈ C.isr",
    assumptions: "checked when the cluster is quiescent and no fault lasts",
    source: "KIP-405; TierStateMachine",
    korean: "계층형 파티션에서 살아 있는 브로커의 복제본은 결국 ISR에 들어간다.",
};

/// Checks the final, quiescent world.
pub(in crate::properties) fn check(world: &World<'_>) -> Result<(), Failure> {
    let Some(quiet) = Quiet::new(world) else { return Ok(()) };
    for leader in serving_leaders(world) {
        let partition = leader.partition;
        let Some(state) = quiet.cluster().partition(partition) else {
            continue;
        };
        if let Some(id) = state.replicas.iter().find(|id| {
            quiet.is_available(**id, partition)
                && !quiet.is_behind_damage(**id, leader.broker, partition)
                && !state.isr.contains(id)
        }) {
            let (local_start, leader) = (leader.log.local_start(), leader.broker);
            let reason = format!(
                "broker {id} is up, but does not catch up with leader {leader} of {partition}, whose local log starts at {local_start}"
            );
            return Err(Failure::new(partition.to_string(), reason));
        }
    }
    Ok(())
}
