//! The elected leader has every record that was committed since the last unclean election.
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
    name: "leader-complete",
    claim: "The elected leader has every record that was committed since the last unclean election.",
    formula: "b = C.leader ∧ b ∉ lossy ⇒ ∀ (o, r, e) ∈ Committed \\ Declared: log(b)[o] = (r, e)",
    assumptions: "the record has no excuse (docs/excuses.md); a replica enters the ISR \
                  only after it has reached the start of the leader's epoch (2.1 and later)",
    source: "KIP-101, KAFKA-7128",
    korean: "선출된 리더는 마지막 언클린 선출 이후에 커밋된 레코드를 모두 가지고 있다.",
};

/// See [`ABOUT`].
pub struct LeaderComplete;

impl Property<Kafka> for LeaderComplete {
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

impl Incremental for LeaderComplete {
    type Memory = ();
    const FAILS_BY: Option<&'static [Growth]> = Some(&[Growth::Commit]);

    fn applies(at: &OneReplica<'_>) -> bool {
        at.leads()
    }

    fn check_changes(_: &Config, at: OneReplica<'_>, offsets: Offsets, _: &mut Self::Memory) -> Result<(), Failure> {
        at.must_hold_committed("leader", offsets)
    }
}
