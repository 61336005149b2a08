//! Defects of Kafka that a rolling restart can trigger. The page `docs/findings.md` describes them.

use models::rules::RulesInForce;
use models::rules::defects::{Defect, MIN_ISR, MOVED_ELR};

use super::super::Layout;
use super::advice::Change;
use super::schedule::Plan;

/// A defect with the condition under which a restart triggers it.
struct Trigger {
    defect: &'static Defect,
    applies: fn(&Layout, &Plan) -> bool,
    /// The way to avoid it.
    advice: &'static str,
}

const TRIGGERS: [Trigger; 3] = [
    Trigger {
        defect: &MOVED_ELR,
        applies: |layout, _| {
            let strangers = |one: &super::super::Partition| one.elr.iter().any(|id| !one.replicas.contains(id));
            layout.partitions.iter().any(strangers)
        },
        advice: "the ELR of a partition has a broker without a replica, which may be elected with an empty log: \
                 start no reassignment to this broker before its partition has all replicas in sync",
    },
    Trigger {
        defect: &MOVED_ELR,
        applies: |layout, _| layout.partitions.iter().any(|one| one.is_moving),
        advice: "a reassignment runs: if it is cancelled now and ordered again later, a restart can elect an empty \
                 replica. Let it complete first",
    },
    Trigger {
        defect: &MIN_ISR,
        applies: |layout, plan| {
            let lowers = |change: &Change| matches!(change, Change::AddReplicas { min_isr: Some(_), .. });
            layout.partitions.iter().any(|one| one.leader.is_none())
                || plan.blocked.iter().any(|one| lowers(&one.change))
        },
        advice: "set min.insync.replicas only while all partitions have a leader: the others never get one again",
    },
];

/// Returns the defects that this restart can trigger under these rules, each with the way to avoid it.
pub fn triggered_defects(rules: &RulesInForce, layout: &Layout, plan: &Plan) -> Vec<(&'static Defect, &'static str)> {
    let found = TRIGGERS
        .iter()
        .filter(|one| one.defect.is_unfixed(rules) && (one.applies)(layout, plan));
    found.map(|one| (one.defect, one.advice)).collect()
}
