//! Damage stays local: a replica whose own disk has not damaged a committed record keeps it.
//! There is one property for each way in which it can lose the record, so that a search reports each of them.

use models::Kafka;
use models::config::Config;
use models::fact::Stored;
use models::terms::ids::{BrokerId, Listed, Partition};
use sim_core::{Failure, Property};

use crate::properties::About;
use crate::properties::shared::{OneReplica, replicas};

const ASSUMPTIONS: &str = "Kafka does not guarantee it, because it never compares the contents of replicas; it applies to a \
                           record that a disk has damaged or lost without an error, and that has no other excuse";

/// Claim, formula, assumptions and source.
pub const TRUNCATION: About = About {
    name: "damage-stays-local",
    claim: "No replica truncates its intact copy of a committed record because the disk of its leader has lost that record.",
    formula: "b ∈ C.isr ∪ C.elr ∧ b ∉ lossy ⇒ ∀ (o, r) ∈ Damaged, b ∉ damaged_by(r), o ≥ start(b): o < leo(b) ∧ \
              log(b)[o] ∈ {r, none}",
    assumptions: ASSUMPTIONS,
    source: "rules 6 and 15 of docs/disks.md; KIP-966",
    korean: "리더의 디스크가 커밋된 레코드를 잃었다는 이유로 다른 복제본이 온전한 사본을 잘라 내지 않는다.",
};

/// Claim, formula, assumptions and source.
pub const LOG_START: About = About {
    name: "log-start-stays-local",
    claim: "No replica deletes its intact copy of a committed record because the log of its leader starts too late.",
    formula: "b ∈ C.isr ∪ C.elr ∧ b ∉ lossy ⇒ ∀ (o, r) ∈ Damaged, b ∉ damaged_by(r): o ≥ start(b)",
    assumptions: ASSUMPTIONS,
    source: "rules 6 and 11 of docs/disks.md; UnifiedLog.maybeIncrementLogStartOffset",
    korean: "리더의 로그가 너무 늦게 시작한다는 이유로 다른 복제본이 커밋된 레코드의 온전한 사본을 삭제하지 않는다.",
};

/// Claim, formula, assumptions and source.
pub const GAP: About = About {
    name: "gap-stays-local",
    claim: "No replica counts as complete with a gap where the disk of its leader has lost or misplaced a committed record.",
    formula: "b ∈ C.isr ∪ C.elr ∧ b ∉ lossy ⇒ ∀ (o, r) ∈ Damaged, b ∉ damaged_by(r), start(b) ≤ o < leo(b): log(b)[o] ≠ none",
    assumptions: ASSUMPTIONS,
    source: "rules 2 and 5 of docs/disks.md; UnifiedLog.appendAsFollower",
    korean: "리더의 디스크가 잃거나 엉뚱한 오프셋에 둔 커밋된 레코드가 빠진 복제본은 완전한 복제본으로 간주되지 않는다.",
};

/// The way in which a replica lacks a record.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Lack {
    Truncated,
    BelowStart,
    Gap,
}

impl Lack {
    fn of(at: &OneReplica<'_>, stored: &Stored) -> Option<Self> {
        match at.record_at(stored.offset) {
            _ if stored.offset < at.log.start() => Some(Self::BelowStart),
            Some((record, _)) if record == stored.record => None,
            None if stored.offset < at.log.end() => Some(Self::Gap),
            Some(_) | None => Some(Self::Truncated),
        }
    }
}

fn check(at: &OneReplica<'_>, lack: Lack) -> Result<(), Failure> {
    let broker = at.broker;
    if !at.promises().electable.contains(&broker) || at.ledger.is_lossy(broker) {
        return Ok(());
    }
    for (stored, damaged_by) in at.ledger.damaged_records(at.partition) {
        if damaged_by.contains(&broker) || Lack::of(at, &stored) != Some(lack) {
            continue;
        }
        let how = match lack {
            Lack::Truncated => "has truncated its log to that of its leader".to_owned(),
            Lack::BelowStart => format!("has adopted the log start offset {} of its leader", at.log.start()),
            Lack::Gap => "counts as in sync with a gap there".to_owned(),
        };
        let Stored { record, offset, .. } = stored;
        let reason = format!(
            "{record} was committed at offset {offset}, and only the disk of broker {} has damaged it, but broker {broker} {how}",
            Listed(&damaged_by)
        );
        return Err(Failure::new(record.to_string(), reason));
    }
    Ok(())
}

macro_rules! property {
    ($name:ident, $about:ident, $lack:ident) => {
        #[doc = concat!("See [`", stringify!($about), "`].")]
        #[non_exhaustive]
        pub struct $name;

        impl Property<Kafka> for $name {
            type View = OneReplica<'static>;
            const NAME: &'static str = $about.name;
            const CLAIM: &'static str = $about.claim;

            fn keys(config: &Config) -> Vec<(BrokerId, Partition)> {
                replicas(config)
            }

            fn check(_config: &Config, at: OneReplica<'_>) -> Result<(), Failure> {
                check(&at, Lack::$lack)
            }
        }
    };
}

property!(DamageStaysLocal, TRUNCATION, Truncated);
property!(LogStartStaysLocal, LOG_START, BelowStart);
property!(GapStaysLocal, GAP, Gap);
