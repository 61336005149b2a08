//! No replica truncates its intact copy of a committed record because the disk of its leader has lost that record.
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
    name: "damage-stays-local",
    claim: "No replica truncates its intact copy of a committed record because the disk of its leader has lost that record.",
    formula: "b ∈ C.isr ∪ C.elr ∧ b ∉ lossy ⇒ ∀ (o, r) ∈ Damaged, b ∉ damaged_by(r), o ≥ start(b): o < leo(b) ∧ \
              log(b)[o] ∈ {r, none}",
    assumptions: ASSUMPTIONS,
    source: "rules 6 and 15 of docs/disks.md; KIP-966",
    korean: "리더의 디스크가 커밋된 레코드를 잃었다는 이유로 다른 복제본이 온전한 사본을 잘라 내지 않는다.",
};

/// See [`ABOUT`].
pub struct DamageStaysLocal;

impl Property<Kafka> for DamageStaysLocal {
    type View = OneReplica<'static>;
    const NAME: &'static str = ABOUT.name;
    const CLAIM: &'static str = ABOUT.claim;

    fn keys(config: &Config) -> Vec<(BrokerId, Partition)> {
        replicas(config)
    }

    fn check(_config: &Config, at: OneReplica<'_>) -> Result<(), Failure> {
        check(&at, Lack::Truncated)
    }
}
