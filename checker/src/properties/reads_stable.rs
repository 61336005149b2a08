//! A record that a consumer read is the one committed at that offset, and it stays in the log of the elected leader.
//! Formula, assumptions and source: [`ABOUT`].

use models::Kafka;
use models::config::Config;
use models::terms::ids::{BrokerId, Partition};
use sim_core::{Failure, Property};

use super::About;
use super::changes::{Growth, Incremental, Offsets};
use super::shared::{OneReplica, is_damaged, replicas};

/// Claim, formula, assumptions and source.
pub const ABOUT: About = About {
    name: "reads-stable",
    claim: "A record that a consumer read is the one committed at that offset, and it stays in the log of the elected \
            leader.",
    formula: "b = C.leader ∧ b ∉ lossy ⇒ ∀ (o, r) ∈ Read, o ∉ Declared: Committed[o] = r ∧ log(b)[o] = r",
    assumptions: "the record has no excuse (docs/excuses.md); reads-below-hw checks \
                  that records are committed before they are read",
    source: "KIP-320",
    korean: "컨슈머가 한 오프셋에서 읽은 레코드는 그 자리에 커밋된 것이며, 선출된 리더의 로그에서 사라지거나 바뀌지 않는다.",
};

/// See [`ABOUT`].
pub struct ReadsStable;

impl Property<Kafka> for ReadsStable {
    type View = OneReplica<'static>;
    const NAME: &'static str = ABOUT.name;
    const CLAIM: &'static str = ABOUT.claim;

    fn keys(config: &Config) -> Vec<(BrokerId, Partition)> {
        replicas(config)
    }

    fn check(config: &Config, at: OneReplica<'_>) -> Result<(), Failure> {
        Self::check_all(config, at)
    }
}

impl Incremental for ReadsStable {
    type Memory = ();
    const FAILS_BY: Option<&'static [Growth]> = Some(&[Growth::Read, Growth::Commit]);

    fn applies(at: &OneReplica<'_>) -> bool {
        at.leads()
    }

    fn check_changes(_: &Config, at: OneReplica<'_>, offsets: Offsets, _: &mut Self::Memory) -> Result<(), Failure> {
        let promises = at.promises();
        if promises.are_all_in(at.log) {
            return Ok(());
        }
        for (offset, record) in promises
            .read
            .range(offsets)
            .filter(|(offset, _)| !at.loss_is_declared(**offset))
            .filter(|(offset, record)| !is_damaged(at.ledger, at.partition, **offset, **record))
        {
            if let Some(other) = promises.committed_at(*offset).filter(|stored| stored.record != *record) {
                let other = other.record;
                let reason = format!("a consumer received {record} at offset {offset}, where {other} was committed");
                return Err(Failure::new(record.to_string(), reason));
            }
            at.must_hold(*offset, *record, "read by a consumer", "leader")?;
        }
        Ok(())
    }
}
