//! After silent damage, each healthy replica returns to the ISR, and writes resume if there are enough of them.
//! Formula, assumptions and source: [`ABOUT`].

use models::World;
use models::replication::Reader;
use models::state::slots::Slot;
use models::terms::ids::{BrokerId, Listed};
use sim_core::Failure;

use crate::properties::About;
use crate::properties::certain_timeouts::after_lag_timeouts;
use crate::properties::shared::{Quiet, ledger};

/// Claim, formula, assumptions and source.
pub const ABOUT: About = About {
    name: "writes-resume",
    claim: "After silent damage, each healthy replica returns to the ISR, and writes resume if there are enough of them.",
    formula: "H = {b ∈ C.replicas: up(b) ∧ b ∉ damaged} ⇒ ⇝ H ⊆ C.isr ∧ (|H| ≥ minIsr ⇒ hw(C.leader) = leo(C.leader))",
    assumptions: "Kafka does not guarantee it, because a follower retries a damaged batch for ever, and nothing deposes its \
                  leader; checked when the cluster is quiescent and has a serving leader; it takes the place of isr-recovers \
                  for the followers of a damaged leader; a damaged follower may stay outside the ISR",
    source: "rules 4, 5 and 10 of docs/disks.md; AbstractFetcherThread.processFetchRequest",
    korean: "디스크가 조용히 손상된 뒤에도 정상 복제본은 ISR로 돌아오고, 그 수가 충분하면 쓰기가 재개된다.",
};

/// Checks the final, quiescent world.
pub(in crate::properties) fn check(world: &World<'_>) -> Result<(), Failure> {
    after_lag_timeouts(world, check_state)
}

fn check_state(world: &World<'_>) -> Result<(), Failure> {
    let Some(quiet) = Quiet::new(world) else { return Ok(()) };
    for (partition, state) in quiet.partitions() {
        let damaged: Vec<BrokerId> = ledger(world.get(Slot::Ledger)).damaged_brokers(partition).collect();
        let Some(leader) = quiet.serving_leader(partition, state).filter(|_| !damaged.is_empty()) else {
            continue;
        };
        let is_healthy = |id: &BrokerId| quiet.is_available(*id, partition) && !damaged.contains(id);
        let healthy: Vec<BrokerId> = state.replicas.iter().copied().filter(is_healthy).collect();
        let fails = |but: String| {
            let reason = format!(
                "broker {leader} leads {partition}, and only broker {} has damaged files, but {but}",
                Listed(&damaged)
            );
            Err(Failure::new(partition.to_string(), reason))
        };
        if let Some(id) = healthy.iter().find(|id| !state.isr.contains(id)) {
            return fails(format!("broker {id} cannot return to the ISR"));
        }
        let log = Reader::of(world, leader, partition).map(|reader| reader.log);
        let is_stuck = log.is_some_and(|log| log.high_watermark() < log.end());
        if is_stuck && quiet.writable_leader(partition).is_some() && state.isr.iter().all(is_healthy) {
            return fails("its last records are never committed".to_owned());
        }
    }
    Ok(())
}
