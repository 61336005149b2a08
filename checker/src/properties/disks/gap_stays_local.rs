//! No replica counts as complete with a gap where the disk of its leader has lost or misplaced a committed record.
//! Formula, assumptions and source: [`ABOUT`].

use models::Kafka;
use models::config::Config;
use models::terms::ids::{BrokerId, Partition};
use sim_core::{Failure, Property};

use super::spread::{ASSUMPTIONS, Lack, check};
use crate::properties::About;
use crate::properties::shared::{OneReplica, replicas};

/// Claim, formula, assumptions and source.
pub const ABOUT: About = About {
    name: "gap-stays-local",
    claim: "No replica counts as complete with a gap where the disk of its leader has lost or misplaced a committed record.",
    formula: "b ∈ C.isr ∪ C.elr ∧ b ∉ lossy ⇒ ∀ (o, r) ∈ Damaged, b ∉ damaged_by(r), start(b) ≤ o < leo(b): log(b)[o] ≠ none",
    assumptions: ASSUMPTIONS,
    source: "rules 2 and 5 of docs/disks.md; UnifiedLog.appendAsFollower",
    korean: "리더의 디스크가 잃거나 엉뚱한 오프셋에 둔 커밋된 레코드가 빠진 복제본은 완전한 복제본으로 간주되지 않는다.",
};

/// See [`ABOUT`].
pub struct GapStaysLocal;

impl Property<Kafka> for GapStaysLocal {
    type View = OneReplica<'static>;
    const NAME: &'static str = ABOUT.name;
    const CLAIM: &'static str = ABOUT.claim;

    fn keys(config: &Config) -> Vec<(BrokerId, Partition)> {
        replicas(config)
    }

    fn check(_config: &Config, at: OneReplica<'_>) -> Result<(), Failure> {
        check(&at, Lack::Gap)
    }
}
