//! The leader's log start passes a record, or its last copy is deleted, only by retention or by an operator.
//! Formula, assumptions and source: [`ABOUT`].

use models::Kafka;
use models::config::Config;
use models::terms::ids::{BrokerId, Partition};
use models::terms::tiered::Extent;
use sim_core::{Failure, Property};

use super::view::{TieredReplica, check_log_start, failure_at, tiered_replicas};
use crate::properties::About;
use crate::properties::excused_losses::first_promised;

/// Claim, formula, assumptions and source.
pub const ABOUT: About = About {
    name: "retention-kept",
    claim: "The leader's log start passes a record, or its last copy is deleted, only by retention or by an \
            operator.",
    formula: "b = C.leader ∧ b ∉ lossy ⇒ ∀ o < local(b), o ∉ Expired: start(b) ≤ o ∧ o ∈ store",
    assumptions: "no unclean election after the commit of the record; retention.bytes releases a record only if the later ones have that size, \
                  each counted once",
    source: "KIP-405; RLMExpirationTask",
    korean: "리더의 로그 시작 오프셋이 레코드를 지나치거나 마지막 사본이 삭제되는 일은 보존 정책이나 운영자에 의해서만 일어난다.",
};

/// See [`ABOUT`].
pub struct RetentionKept;

impl Property<Kafka> for RetentionKept {
    type View = TieredReplica<'static>;
    const NAME: &'static str = ABOUT.name;
    const CLAIM: &'static str = ABOUT.claim;

    fn keys(config: &Config) -> Vec<(BrokerId, Partition)> {
        tiered_replicas(config)
    }

    fn check(_config: &Config, at: TieredReplica<'_>) -> Result<(), Failure> {
        let replica = at.replica();
        if !replica.leads() {
            return Ok(());
        }
        // `unclean-bounded` judges the log start for the records from before an unclean election.
        if let Some(passed) = first_promised(&replica, replica.promises().purged..at.log.start()) {
            check_log_start(&replica, passed)?;
        }
        let stored = at
            .store
            .metadata
            .segments()
            .filter(|segment| at.store.objects.contains_key(&segment.id));
        let mut extents: Vec<Extent> = stored.map(|segment| segment.extent).collect();
        extents.sort_unstable();
        let promised = at.promised_remote();
        let mut missing = first_promised(&replica, promised.clone());
        for extent in extents {
            if missing.is_some_and(|offset| (extent.base..extent.end).contains(&offset)) {
                missing = first_promised(&replica, extent.end..promised.end);
            }
        }
        let Some(missing) = missing else { return Ok(()) };
        let leader = at.broker;
        let reason = format!(
            "the record at offset {missing} is within its retention, but neither leader {leader} nor the remote store has it"
        );
        Err(failure_at(&replica, missing, reason))
    }
}
