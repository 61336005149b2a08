//! Every acknowledged record is in the log of the elected leader, unless Kafka allows its loss.
//! Formula, assumptions and source: [`ABOUT`].

use models::Kafka;
use models::config::Config;
use models::terms::ids::{BrokerId, Partition};
use sim_core::{Failure, Property};

use super::About;
use super::changes::{Growth, Incremental, Offsets};
use super::shared::{OneReplica, replicas};

pub(super) const ABOUT: About = About {
    name: "no-promised-loss",
    claim: "Every acknowledged record is in the log of the elected leader, unless Kafka allows its loss.",
    formula: "∀ (o, r) ∈ (Acked ∪ (Acked₁ ∩ Committed)) \\ Declared: b = C.leader ∧ b ∉ lossy ⇒ log(b)[o] = r",
    assumptions: "the record has no excuse (docs/excuses.md), and an unclean election is one; a search goes on with \
                  this property after an allowed loss; otherwise it is checked only if it is named",
    source: "KIP-101, KIP-106, KIP-966",
    korean: "확인 응답을 받은 레코드는 Kafka가 유실을 허용하는 경우가 아니라면 선출된 리더의 로그에 남아 있다.",
};

pub(super) struct NoPromisedLoss;

impl Property<Kafka> for NoPromisedLoss {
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

impl Incremental for NoPromisedLoss {
    type Memory = ();
    const FAILS_BY: Option<&'static [Growth]> = Some(&[Growth::Acknowledgement, Growth::Commit]);

    fn applies(at: &OneReplica<'_>) -> bool {
        at.leads()
    }

    fn check_changes(_: &Config, at: OneReplica<'_>, offsets: Offsets, _: &mut Self::Memory) -> Result<(), Failure> {
        let promises = at.promises();
        if promises.are_all_in(at.log) {
            return Ok(());
        }
        let by_all = promises
            .acked
            .range(offsets.clone())
            .map(|(offset, promise)| (*offset, promise.record));
        // With `acks=1`, a record is safe from its commit on, although its producer does not learn of that.
        let committed = promises
            .committed
            .range(offsets)
            .map(|(offset, known)| (*offset, known.stored.record));
        let by_one = committed.filter(|(offset, record)| promises.acked_alone.get(offset) == Some(record));
        by_all
            .chain(by_one)
            .filter(|(offset, record)| at.ledger.excuse(at.partition, *offset, *record).is_none())
            .try_for_each(|(offset, record)| at.must_hold(offset, record, "acknowledged", "leader"))
    }
}
