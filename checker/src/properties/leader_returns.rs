//! Once a broker that can be elected is up again, the partition has a serving leader.
//! Formula, assumptions and source: [`ABOUT`].

use models::World;
use models::metadata::PartitionState;
use models::terms::UncleanElection;
use models::terms::ids::{BrokerId, Partition};
use sim_core::Failure;

use super::About;
use super::shared::Quiet;

/// Claim, formula, assumptions and source.
pub const ABOUT: About = About {
    name: "leader-returns",
    claim: "Once a broker that can be elected is up again, the partition has a serving leader.",
    formula: "(∃ b up: b ∈ C.isr ∨ (C.isr = ∅ ∧ b ∈ C.elr) ∨ (unclean allowed ∧ b ∈ C.replicas)) ⇝ ∃ b: Live(b)",
    assumptions: "checked when the cluster is quiescent: the faults have ended, every message has arrived, and every \
                  timer that costs no fault has fired; no link is cut, no process is paused, no disk is stalled",
    source: "KIP-106 (unclean.leader.election.enable), KIP-966; PartitionChangeBuilder",
    korean: "리더가 될 수 있는 브로커가 돌아오면 파티션에는 다시 일하는 리더가 생긴다.",
};

/// Checks the final, quiescent world.
pub(super) fn check(world: &World<'_>) -> Result<(), Failure> {
    let Some(quiet) = Quiet::new(world) else { return Ok(()) };
    for (partition, state) in quiet.partitions() {
        if quiet.serving_leader(partition, state).is_none()
            && let Some(id) = eligible(&quiet, partition, state)
        {
            let reason = format!("{partition} has no leader that serves, though broker {id} is up and may be elected");
            return Err(Failure::new(partition.to_string(), reason));
        }
    }
    Ok(())
}

fn eligible(quiet: &Quiet<'_, '_>, partition: Partition, state: &PartitionState) -> Option<BrokerId> {
    let may = match quiet.cluster().unclean(quiet.world().config(), partition) {
        UncleanElection::Allowed => &state.replicas,
        UncleanElection::Refused if state.isr.is_empty() => &state.elr,
        UncleanElection::Refused => &state.isr,
    };
    // With ZooKeeper, the ISR can contain a broker without a replica.
    let has_replica = |id: &BrokerId| state.replicas.contains(id);
    may.iter()
        .copied()
        .find(|id| has_replica(id) && quiet.is_available(*id, partition))
}
