//! Every broker that can be elected cleanly (ISR and ELR) has every committed record.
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
    name: "isr-complete",
    claim: "Every broker that can be elected cleanly (ISR and ELR) has every committed record.",
    formula: "b ∈ C.isr ∪ C.elr ∧ b ∉ lossy ⇒ ∀ (o, r, e) ∈ Committed \\ Declared: log(b)[o] = (r, e)",
    assumptions: "the record has no excuse (docs/excuses.md); after the last ISR \
                  member has lost power or its disk: only with the ELR and its detection of unclean shutdowns (4.0 \
                  and later)",
    source: "KIP-903, KIP-966, KAFKA-7128",
    korean: "언클린 선출 없이 리더가 될 수 있는 브로커(ISR과 ELR)는 커밋된 레코드를 모두 가지고 있다.",
};

/// See [`ABOUT`].
pub(crate) struct IsrComplete;

impl Property<Kafka> for IsrComplete {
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

impl Incremental for IsrComplete {
    type Memory = ();
    const FAILS_BY: Option<&'static [Growth]> = Some(&[Growth::Commit]);

    fn check_changes(_: &Config, at: OneReplica<'_>, offsets: Offsets, _: &mut Self::Memory) -> Result<(), Failure> {
        let promises = at.promises();
        let electable = promises.electable.contains(&at.broker) && !at.ledger.is_lossy(at.broker);
        if electable {
            at.must_hold_committed("electable broker", offsets)
        } else {
            Ok(())
        }
    }
}
