//! Defects of Kafka that a rolling restart can trigger. The page `docs/findings.md` describes them.

use models::rules::releases;

use super::super::Layout;
use super::advice::Change;
use super::schedule::Plan;

/// A defect with the condition under which a restart triggers it.
struct Defect {
    /// The first and the last preset with the defect.
    releases: [&'static str; 2],
    applies: fn(&Layout, &Plan) -> bool,
    /// The way to avoid it.
    advice: &'static str,
    page: &'static str,
}

const DEFECTS: [Defect; 4] = [
    Defect {
        releases: ["kraft-4.1", "kraft-4.4"],
        applies: |layout, _| {
            let strangers = |one: &super::super::Partition| one.elr.iter().any(|id| !one.replicas.contains(id));
            layout.partitions.iter().any(strangers)
        },
        advice: "the ELR of a partition has a broker without a replica, which may be elected with an empty log: \
                 start no reassignment to this broker before its partition has all replicas in sync",
        page: "moved-elr.md",
    },
    Defect {
        releases: ["kraft-4.1", "kraft-4.4"],
        applies: |layout, _| layout.partitions.iter().any(|one| one.is_moving),
        advice: "a reassignment runs: if it is cancelled now and ordered again later, a restart can elect an empty \
                 replica. Let it complete first",
        page: "moved-elr.md",
    },
    Defect {
        releases: ["kraft-4.1", "kraft-4.4"],
        applies: |layout, plan| {
            let lowers = |change: &Change| matches!(change, Change::AddReplicas { min_isr: Some(_), .. });
            layout.partitions.iter().any(|one| one.leader.is_none())
                || plan.blocked.iter().any(|one| lowers(&one.change))
        },
        advice: "set min.insync.replicas only while all partitions have a leader: the others never get one again",
        page: "min-isr.md",
    },
    Defect {
        releases: ["kraft-3.3", "kraft-4.4"],
        applies: |_, plan| plan.rounds.len() > 1,
        advice: "leave 10 seconds between an election of preferred leaders and the next stop: a leader that misses both \
                 can acknowledge a record that its followers have cut off",
        page: "missed-deposition.md",
    },
];

/// Returns advice about the defects of a release that this restart can trigger, each with its page in `docs/findings`.
pub fn defects(preset: &str, layout: &Layout, plan: &Plan) -> Vec<(&'static str, &'static str)> {
    let at = |name: &str| releases().position(|preset| preset.name == name);
    let is_in = |[first, last]: [&str; 2]| (at(first)..=at(last)).contains(&at(preset));
    let found = DEFECTS
        .iter()
        .filter(|one| is_in(one.releases) && (one.applies)(layout, plan));
    found.map(|one| (one.advice, one.page)).collect()
}
