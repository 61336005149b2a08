//! A completed reassignment leaves at least as many in-sync replicas as before, or all replicas of a smaller target.
//! Formula, assumptions and source: [`ABOUT`].

use models::config::Config;
use models::fact::{Fact, Moved};
use models::state::slots::Value;
use models::terms::ids::Node;
use sim_core::Failure;

use super::About;

/// Claim, formula, assumptions and source.
pub const ABOUT: About = About {
    name: "reassignment-keeps-copies",
    claim: "A completed reassignment leaves at least as many in-sync replicas as before, or all replicas of a smaller \
            target.",
    formula: "C.adding ∪ C.removing ≠ ∅ ∧ C.adding' ∪ C.removing' = ∅ ⇒ |C.isr'| ≥ min(|C.replicas'|, |C.isr ∖ C.adding|)",
    assumptions: "KRaft's control plane; the new ISR counts as it is before the reassignment ends, which includes a \
                  replica that leaves it with the same decision; a cancellation restores the previous replicas and is \
                  exempt",
    source: "KIP-455; PartitionReassignmentReplicas, KAFKA-15665, KAFKA-19975",
    korean: "파티션 재할당이 끝날 때 동기화된 복제본 수는 이전보다 줄지 않는다. 새 복제본 목록이 더 짧으면 그 수만큼은 남는다.",
};

/// Checks each fact.
pub(super) fn check(_config: &Config, _before: &Value, _node: Node, fact: &Fact) -> Result<(), Failure> {
    let Fact::Decided {
        partition,
        moved: Some(moved),
        ..
    } = fact
    else {
        return Ok(());
    };
    let Moved {
        before,
        after,
        replicas,
    } = moved;
    if after >= before.min(replicas) {
        return Ok(());
    }
    let reason = format!(
        "a reassignment ended with {after} of {replicas} replicas in sync, though {before} were in sync before, without the added ones"
    );
    Err(Failure::new(partition.to_string(), reason))
}
