//! The epoch cache of each electable replica covers its remote records.
//! Formula, assumptions and source: [`ABOUT`].

use models::Kafka;
use models::config::Config;
use models::terms::ids::{BrokerId, Partition};
use sim_core::{Failure, Property};

use super::view::{TieredReplica, failure_at, tiered_replicas};
use crate::properties::About;
use crate::properties::excused_losses::first_promised;

/// Claim, formula, assumptions and source.
pub const ABOUT: About = About {
    name: "epochs-complete",
    claim: "The epoch cache of each electable replica covers its remote records.",
    formula: "b ∈ C.isr ∪ C.elr ∧ b ∉ lossy ⇒ ∀ o ∈ [start(b), local(b)) \\ Expired: epoch(b, o) \
              exists",
    assumptions: "no unclean election after the commit of the record; it fails many steps before such a replica leads and deletes the segments \
                  of the missing epochs",
    source: "KIP-405; TierStateMachine",
    korean: "선출될 수 있는 모든 복제본의 에포크 캐시는 원격 레코드의 에포크를 빠짐없이 담고 있다.",
};

/// See [`ABOUT`].
pub struct EpochsComplete;

impl Property<Kafka> for EpochsComplete {
    type View = TieredReplica<'static>;
    const NAME: &'static str = ABOUT.name;
    const CLAIM: &'static str = ABOUT.claim;

    fn keys(config: &Config) -> Vec<(BrokerId, Partition)> {
        tiered_replicas(config)
    }

    fn check(_config: &Config, at: TieredReplica<'_>) -> Result<(), Failure> {
        let remote = at.promised_remote();
        let at = at.replica();
        let is_electable = at.promises().electable.contains(&at.broker) && !at.ledger.is_lossy(at.broker);
        let uncovered = first_promised(&at, remote).filter(|offset| at.log.epoch_at(*offset).is_none());
        let Some(offset) = uncovered.filter(|_| is_electable) else {
            return Ok(());
        };
        let broker = at.broker;
        let reason =
            format!("broker {broker} can be elected, but its epoch cache has no epoch for the remote offset {offset}");
        Err(failure_at(&at, offset, reason))
    }
}
