//! Every record that was acknowledged under acks=all is in the log of the elected leader, at its offset.
//! Formula, assumptions and source: [`ABOUT`].

use models::Kafka;
use models::config::Config;
use models::state::ledger::{Excuse, Promise};
use models::terms::ids::{BrokerId, Offset, Partition};
use sim_core::{Failure, Property};

use super::About;
use super::changes::{Growth, Incremental, Offsets};
use super::shared::{OneReplica, replicas};

/// Claim, formula, assumptions and source.
pub const ABOUT: About = About {
    name: "no-committed-loss",
    claim: "Every record that was acknowledged under acks=all is in the log of the elected leader, at its offset.",
    formula: "∀ (o, r) ∈ Acked with |lost_by(r)| < copies(r), and not (b is the last known leader ∧ b ∈ lost_by(r) ∧ \
              |lost_by(r) ∪ crashed| ≥ copies(r)): b = C.leader ∧ b ∉ lossy ⇒ log(b)[o] = r",
    assumptions: "fewer of the promised copies (min.insync.replicas) are destroyed at one time than were promised; if \
                  the last known leader has lost the record and is elected, fewer of their brokers had an unclean \
                  shutdown (KIP-966); an unclean election is no exemption: the report marks such a loss as declared",
    source: "KIP-101, KIP-966",
    korean: "acks=all로 확인 응답을 받은 레코드는 선출된 리더의 로그에 같은 오프셋으로 남아 있다.",
};

/// See [`ABOUT`].
pub struct NoCommittedLoss;

impl Property<Kafka> for NoCommittedLoss {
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

impl Incremental for NoCommittedLoss {
    type Memory = ();
    const FAILS_BY: Option<&'static [Growth]> = Some(&[Growth::Acknowledgement, Growth::Commit]);

    fn applies(at: &OneReplica<'_>) -> bool {
        at.leads()
    }

    fn check_changes(_: &Config, at: OneReplica<'_>, offsets: Offsets, _: &mut Self::Memory) -> Result<(), Failure> {
        if at.promises().are_all_in(at.log) {
            return Ok(());
        }
        let acked = at.promises().acked.range(offsets);
        let is_promised = |(offset, promise): &(&Offset, &Promise)| {
            let excuse = at.ledger.excuse(at.partition, **offset, promise.record);
            excuse.is_none_or(|excuse| excuse == Excuse::UncleanElection)
        };
        let mut promised = acked.filter(is_promised);
        promised.try_for_each(|(offset, promise)| at.must_hold(*offset, promise.record, "acknowledged", "leader"))
    }
}
