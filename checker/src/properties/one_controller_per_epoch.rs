//! Each epoch of the quorum has at most one leader.
//! Formula, assumptions and source: [`ABOUT`].

use models::Kafka;
use models::config::Config;
use models::state::raft_host::Committed;
use models::state::slots::{Slot, Value};
use sim_core::{Failure, Property};

use super::About;
use super::changes::{Incremental, Keyed, Offsets};

/// Claim, formula, assumptions and source.
pub const ABOUT: About = About {
    name: "one-controller-per-epoch",
    claim: "Each epoch of the quorum has at most one leader.",
    formula: "a and b led epoch e of the quorum ⇒ a = b",
    assumptions: "a quorum of controllers; a vote is on disk before it is sent; no voter lost its disk (listed \
                  voters are identified by their ids alone)",
    source: "KIP-595; Raft, election safety",
    korean: "쿼럼의 각 에포크에는 리더가 최대 하나다.",
};

sim_core::view! { Kafka, Slot, Value;
    /// The committed metadata log, with the elected leaders by epoch.
    pub struct Quorum() {
        committed: Committed(),
    }
}

impl Keyed for Quorum<'static> {
    fn key(slots: &[Slot]) -> Option<()> {
        (slots == [Slot::Committed]).then_some(())
    }
}

/// See [`ABOUT`].
pub struct OneControllerPerEpoch;

impl Property<Kafka> for OneControllerPerEpoch {
    type View = Quorum<'static>;
    const NAME: &'static str = ABOUT.name;
    const CLAIM: &'static str = ABOUT.claim;

    fn keys(config: &Config) -> Vec<()> {
        config.quorum.iter().map(|_| ()).collect()
    }

    fn check(config: &Config, at: Quorum<'_>) -> Result<(), Failure> {
        Self::check_all(config, at)
    }
}

impl Incremental for OneControllerPerEpoch {
    /// The number of elections at the last check.
    type Memory = Option<u32>;

    fn check_changes(_: &Config, at: Quorum<'_>, _: Offsets, checked: &mut Self::Memory) -> Result<(), Failure> {
        let elections = at.committed.ledger.elections();
        if checked.replace(elections) == Some(elections) {
            return Ok(());
        }
        let elected = &at.committed.ledger.elected;
        match elected.iter().find(|(_, leaders)| leaders.len() > 1) {
            None => Ok(()),
            Some((epoch, leaders)) => {
                let reason = format!("members {leaders} of the quorum were all elected in epoch {epoch}");
                Err(Failure::new(format!("epoch {epoch}"), reason))
            }
        }
    }
}
