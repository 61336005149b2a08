//! Every record that was acknowledged under acks=1 or acks=all is in the log of the elected leader.
//! Kafka does not guarantee it. It is checked only if a scenario names it, to show the cost of accepted risks.
//! Formula, assumptions and source: [`ABOUT`].

use models::Kafka;
use models::config::Config;
use models::terms::ids::{BrokerId, Partition};
use sim_core::{Failure, Property};

use super::About;
use super::changes::{Growth, Incremental, Offsets};
use super::shared::{OneReplica, replicas};

/// Claim, formula, assumptions and source.
pub const ABOUT: About = About {
    name: "no-acked-loss",
    claim: "Every record that was acknowledged under acks=1 or acks=all is in the log of the elected leader.",
    formula: "∀ (o, r) ∈ Acked ∪ Acked₁: b = C.leader ∧ b ∉ lossy ⇒ log(b)[o] = r",
    assumptions: "Kafka does not guarantee it: acks=1, min.insync.replicas=1, unflushed records and unclean elections \
                  are risks that operators can accept; checked only if it is named",
    source: "KAFKA-1555, KIP-966; the settings acks, min.insync.replicas and flush.messages",
    korean: "acks=1이나 acks=all로 확인 응답을 받은 레코드는 선출된 리더의 로그에 남아 있다.",
};

/// See [`ABOUT`].
pub struct NoAckedLoss;

impl Property<Kafka> for NoAckedLoss {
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

impl Incremental for NoAckedLoss {
    type Memory = ();
    const FAILS_BY: Option<&'static [Growth]> = Some(&[Growth::Acknowledgement, Growth::Commit]);

    fn applies(at: &OneReplica<'_>) -> bool {
        at.leads()
    }

    fn check_changes(_: &Config, at: OneReplica<'_>, offsets: Offsets, _: &mut Self::Memory) -> Result<(), Failure> {
        let promises = at.promises();
        if promises.acked_alone.is_empty() && promises.are_all_in(at.log) {
            return Ok(());
        }
        let by_all = promises
            .acked
            .range(offsets.clone())
            .map(|(offset, promise)| (*offset, promise.record));
        let by_one = promises
            .acked_alone
            .range(offsets)
            .map(|(offset, record)| (*offset, *record));
        by_all
            .chain(by_one)
            .try_for_each(|(offset, record)| at.must_hold(offset, record, "acknowledged", "leader"))
    }
}
