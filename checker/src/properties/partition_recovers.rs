//! Once all its replicas are up again, a partition has a serving leader without an unclean election.
//! Formula, assumptions and source: [`ABOUT`].

use models::World;
use models::metadata::PartitionState;
use models::rules::RecoveryStrategy;
use models::state::slots::Slot;
use models::terms::UncleanElection;
use models::terms::ids::{BrokerId, Listed, Partition};
use sim_core::Failure;

use super::About;
use super::excused_losses::was_replaced;
use super::shared::{Quiet, is_governed, ledger, partitions};

/// Claim, formula and assumptions of the property.
pub const ABOUT: About = About {
    name: "partition-recovers",
    claim: "Once all its replicas are up again, a partition has a serving leader without an unclean election.",
    formula: "(∀ b ∈ C.replicas: □ up(b)) ⇝ ∃ b: Live(b); \
              C.leader = none ∧ unclean refused ⇒ C.replicas ∩ (C.isr ∪ C.elr ∪ C.lastKnownElr) ≠ ∅",
    assumptions: "checked when the cluster is quiescent; exempt are topics with a pending deletion, and partitions \
                  with a committed record that as many disks lost as min.insync.replicas promised copies; the second \
                  half includes replicas that are down; the first half requires working links, processes and disks; \
                  leader-returns does not cover partitions without any broker that can be elected",
    source: "KIP-966, KAFKA-14424; ConfigurationControlManager.createClearElrRecordsAsNeeded, \
             KafkaController.updateCurrentReassignment",
    korean: "모든 복제본이 다시 살아나면, 파티션에는 언클린 선출 없이도 일하는 리더가 있다.",
};

/// Checks the final, quiescent world.
pub(super) fn check(world: &World<'_>) -> Result<(), Failure> {
    let quiet = Quiet::new(world);
    if !is_governed(world) {
        return Ok(());
    }
    for (partition, state) in partitions(world) {
        if loss_is_declared(world, partition) {
            continue;
        }
        let fails = |reason: String| Err(Failure::new(partition.to_string(), reason));
        if is_stranded(world, partition, state) {
            let replicas = Listed(&state.replicas);
            return fails(format!(
                "{partition} has no leader, and none of its replicas {replicas} may be elected, up or down: only an unclean \
                 election ends that"
            ));
        }
        if let Some(quiet) = &quiet
            && state.replicas.iter().all(|id| quiet.is_available(*id, partition))
            && quiet.serving_leader(partition, state).is_none()
        {
            let replicas = Listed(&state.replicas);
            return fails(format!(
                "{partition} has no leader that serves, though its replicas {replicas} are all up"
            ));
        }
    }
    Ok(())
}

/// Returns true if no broker can become the leader by starting: every eligible broker has lost its replica.
fn is_stranded(world: &World<'_>, partition: Partition, state: &PartitionState) -> bool {
    let cluster = models::world::authority(world);
    let candidates = || state.isr.iter().chain(&state.elr).chain(&state.last_known_elr);
    let has_replica = |id: &BrokerId| state.replicas.contains(id);
    // If the last known ELR is empty too, a recovery compares all replicas.
    let will_recover = match world.config().controller.unclean_recovery_strategy {
        RecoveryStrategy::Off | RecoveryStrategy::Manual => false,
        RecoveryStrategy::Balanced => state.isr.is_empty() && state.elr.is_empty(),
        RecoveryStrategy::Aggressive => true,
    };
    state.leader.is_none()
        && !will_recover
        && cluster.unclean(world.config(), partition) == UncleanElection::Refused
        && !candidates().any(has_replica)
}

/// Whether as many disks lost a committed record as were promised to hold it.
fn loss_is_declared(world: &World<'_>, partition: Partition) -> bool {
    let ledger = ledger(world.get(Slot::Ledger));
    let mut committed = ledger.promises(partition).committed.iter();
    committed.any(|(offset, known)| known.copies.are_lost() || was_replaced(ledger, partition, *offset))
}
