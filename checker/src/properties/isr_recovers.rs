//! Under a serving leader, every replica that is up returns to the ISR, and every replica that is down leaves it.
//! Formula, assumptions and source: [`ABOUT`].

use models::World;
use sim_core::Failure;

use super::About;
use super::certain_timeouts::after_lag_timeouts;
use super::shared::Quiet;

/// Claim, formula, assumptions and source.
pub const ABOUT: About = About {
    name: "isr-recovers",
    claim: "Under a serving leader, every replica that is up returns to the ISR, and every replica that is down \
            leaves it.",
    formula: "□(∃ Live leader ∧ b ∈ C.replicas) ⇒ (□ up(b) ⇝ b ∈ C.isr) ∧ (□ ¬up(b) ⇝ b ∉ C.isr); \
              b ∉ v(leader).replicas ⇝ b ∉ C.isr",
    assumptions: "checked when the cluster is quiescent: the faults have ended, every message has arrived, and every \
                  timer that costs no fault has fired, the lag timers included; no link is cut, no process is paused, no disk is stalled; a \
                  broker in controlled shutdown counts as down, and so does a replica in an offline log directory; \
                  writes-resume judges a follower if it or its leader has damaged files; a broker that halted because of a partition's log \
                  counts as up",
    source: "KIP-16 (replica.lag.time.max.ms), KAFKA-7414; Partition.maybeExpandIsr, Partition.maybeShrinkIsr",
    korean: "일하는 리더가 있으면, 살아 있는 복제본은 결국 ISR로 돌아오고 죽은 복제본은 결국 ISR에서 빠진다.",
};

/// Checks the final, quiescent world.
pub(super) fn check(world: &World<'_>) -> Result<(), Failure> {
    after_lag_timeouts(world, check_state)
}

fn check_state(world: &World<'_>) -> Result<(), Failure> {
    let Some(quiet) = Quiet::new(world) else { return Ok(()) };
    for (partition, state) in quiet.partitions() {
        let Some(leader) = quiet.serving_leader(partition, state) else {
            continue;
        };
        let wrong = |but: String| {
            Err(Failure::new(
                partition.to_string(),
                format!("broker {leader} leads {partition}, but {but}"),
            ))
        };
        for id in &state.replicas {
            if quiet.gave_up(*id) {
                return wrong(format!(
                    "broker {id} has ended its own process and will not come back into the ISR"
                ));
            }
            match (quiet.is_available(*id, partition), state.isr.contains(id)) {
                (true, false) if quiet.is_behind_damage(*id, leader, partition) => {}
                (true, true) | (false, false) => {}
                (true, false) => return wrong(format!("broker {id} is up and has not come back into the ISR")),
                (false, true) => return wrong(format!("broker {id} is down and has not left the ISR")),
            }
        }
        if let Some(id) = quiet.stranger(leader, partition, state) {
            return wrong(format!("broker {id} has no replica and has not left the ISR"));
        }
    }
    Ok(())
}
