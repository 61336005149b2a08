//! No replica deletes its intact copy of a committed record because the log of its leader starts too late.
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
    name: "log-start-stays-local",
    claim: "No replica deletes its intact copy of a committed record because the log of its leader starts too late.",
    formula: "b ∈ C.isr ∪ C.elr ∧ b ∉ lossy ⇒ ∀ (o, r) ∈ Damaged, b ∉ damaged_by(r): o ≥ start(b)",
    assumptions: ASSUMPTIONS,
    source: "rules 6 and 11 of docs/disks.md; UnifiedLog.maybeIncrementLogStartOffset",
    korean: "리더의 로그가 너무 늦게 시작한다는 이유로 다른 복제본이 커밋된 레코드의 온전한 사본을 삭제하지 않는다.",
};

/// See [`ABOUT`].
pub struct LogStartStaysLocal;

impl Property<Kafka> for LogStartStaysLocal {
    type View = OneReplica<'static>;
    const NAME: &'static str = ABOUT.name;
    const CLAIM: &'static str = ABOUT.claim;

    fn keys(config: &Config) -> Vec<(BrokerId, Partition)> {
        replicas(config)
    }

    fn check(_config: &Config, at: OneReplica<'_>) -> Result<(), Failure> {
        check(&at, Lack::BelowStart)
    }
}
