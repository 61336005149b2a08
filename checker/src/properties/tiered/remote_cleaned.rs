//! In the end, no remote segment is left that is below the leader's log start or older than retention.ms.
//! Formula, assumptions and source: [`ABOUT`].

use models::World;
use models::state::tiered::RemoteSegment;
use models::terms::ids::Offset;
use models::terms::tiered::Extent;
use sim_core::Failure;

use super::view::serving_leaders;
use crate::properties::About;
use crate::properties::excused_losses::{is_forfeited_by_election, was_replaced};
use crate::properties::shared::{OneReplica, elections_were_clean};

/// Claim, formula, assumptions and source.
pub const ABOUT: About = About {
    name: "remote-cleaned",
    claim: "In the end, no remote segment is left that is below the leader's log start or older than \
            retention.ms.",
    formula: "□ ∃ Live leader b ⇝ ∀ s ∈ store: end(s) > start(b) ∧ end(s) > old",
    assumptions: "checked when the cluster is quiescent and no fault lasts; no unclean election after the \
                  commit of a record at the segment's offsets, because the segments of another lineage stay until their epochs have expired; an old segment may wait for \
                  a younger one that begins no later",
    source: "KIP-405; RLMExpirationTask",
    korean: "리더의 로그 시작보다 앞에 있거나 retention.ms보다 오래된 원격 세그먼트는 결국 남지 않는다.",
};

/// Checks the final, quiescent world.
pub(in crate::properties) fn check(world: &World<'_>) -> Result<(), Failure> {
    for at in serving_leaders(world) {
        // The log start cannot pass the high watermark, which may wait for more in-sync replicas.
        let old_below = at.store.expired.by_time.min(at.log.high_watermark());
        let limit = if at.store.settings.expires_by_time {
            old_below.max(at.log.start())
        } else {
            at.log.start()
        };
        let extents = || at.store.metadata.segments().map(|segment| segment.extent);
        let first_kept = extents()
            .filter(|extent| extent.end > limit)
            .map(|extent| extent.base)
            .min();
        let waits_for_watermark = at.store.expired.by_time > old_below;
        let segments = at.store.metadata.segments();
        let mut expired = segments.filter(|segment| first_kept.is_none_or(|base| segment.extent.base < base));
        let left = expired.find(|segment| !may_be_of_another_lineage(&at.replica(), segment));
        if let Some(RemoteSegment { extent, .. }) = left.filter(|_| !waits_for_watermark) {
            let (partition, leader) = (at.partition, at.broker);
            let reason = format!(
                "the records of {partition} below offset {limit} have expired, but leader {leader} keeps remote segment {extent}"
            );
            return Err(Failure::new(partition.to_string(), reason));
        }
    }
    Ok(())
}

/// Whether an election may have replaced a record at the offsets of a segment.
fn may_be_of_another_lineage(leader: &OneReplica<'_>, segment: &RemoteSegment) -> bool {
    let promises = leader.promises();
    let is_replaced =
        |offset| was_replaced(leader.ledger, leader.partition, offset) || is_forfeited_by_election(leader, offset);
    // A retry can replace a record by itself, in a later epoch.
    let has_other_epoch = |(epoch, part): (_, Extent)| {
        let deleted = (part.base.0..part.end.min(promises.purged).0).map(Offset);
        deleted
            .filter_map(|offset| promises.committed_at(offset))
            .any(|stored| stored.epoch != epoch)
    };
    let mut offsets = (segment.extent.base.0..segment.extent.end.0).map(Offset);
    !elections_were_clean(promises) && (offsets.any(is_replaced) || segment.parts().any(has_other_epoch))
}
