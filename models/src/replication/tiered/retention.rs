//! Selects the remote segments that a leader deletes. Kafka: `RLMExpirationTask.cleanupExpiredRemoteLogSegments`.

use super::lineage::{is_in_lineage, remote_end};
use crate::rules::Rules;
use crate::state::continuation::{Deletions, NextStep, RemoteStep};
use crate::state::log::Log;
use crate::state::replica::Replica;
use crate::state::tiered::{RemoteLogManager, RemoteSegment, SegmentId, SegmentState};
use crate::terms::ids::Offset;
use crate::terms::tiered::{Deletion, RemoteStorage};

/// Returns what a run of the expiration task would delete now. `None` if it would change nothing.
pub(super) fn select(rules: Rules<'_>, log: &Log, replica: &Replica) -> Option<Deletions> {
    let manager = replica.remote.as_ref()?;
    let mut selected = Deletions::default();
    if manager.settings.storage == RemoteStorage::Disabled {
        let all = manager.metadata.segments();
        selected.segments = all
            .map(|segment| (segment.clone(), Deletion::StorageDisabled))
            .collect();
    } else {
        select_in_epochs(rules, log, manager, being_copied(replica), &mut selected);
        select_older_epochs(rules, log, manager, &mut selected);
    }
    // A log start above the high watermark ends the run with an exception.
    let is_committed = selected.log_start.is_none_or(|start| start <= log.high_watermark());
    (is_committed && !selected.segments.is_empty()).then_some(selected)
}

/// Kafka: `segmentIdsBeingCopied`.
fn being_copied(replica: &Replica) -> Option<SegmentId> {
    replica
        .continuations
        .iter()
        .find_map(|continuation| match &continuation.next {
            NextStep::Remote(RemoteStep::Upload(segment, _) | RemoteStep::FinishCopy(segment)) => Some(segment.id),
            _ => None,
        })
}

/// Goes through the segments of the log's epochs, up to the first one of its lineage that stays.
fn select_in_epochs(
    rules: Rules<'_>,
    log: &Log,
    manager: &RemoteLogManager,
    being_copied: Option<SegmentId>,
    selected: &mut Deletions,
) {
    let limit = manager.settings.retention_bytes;
    let mut surplus = limit.map_or(0, |limit| counted_bytes(rules, log, manager).saturating_sub(limit));
    for segment in log
        .epochs()
        .iter()
        .flat_map(|(epoch, _)| manager.metadata.of_epoch(*epoch))
    {
        let end = segment.extent.end;
        let has_later_epoch = segment.epochs.iter().any(|(epoch, _)| *epoch > log.epochs()[0].0);
        let is_old = manager.settings.expires_by_time && end <= manager.old_below;
        let reason = if Some(segment.id) == being_copied {
            return;
        } else if is_selected(selected, segment) {
            continue;
        } else if segment.state == SegmentState::DeleteStarted {
            Deletion::Unfinished
        } else if end <= log.start() && !has_later_epoch {
            Deletion::BelowLogStart
        } else if !is_in_lineage(rules, log, segment) {
            continue;
        } else if is_old || segment.bytes <= surplus {
            Deletion::Retention
        } else {
            return;
        };
        if reason == Deletion::Retention {
            surplus = surplus.saturating_sub(segment.bytes);
            // A short duplicate can follow the segment that covers it.
            if selected.log_start <= Some(end) || !rules.remote_start_largest().is_on() {
                selected.log_start = Some(end);
            }
        }
        selected.segments.push((segment.clone(), reason));
    }
}

/// Adds the segments from before the first epoch of the cache, whatever the retention is. They are taken for leftovers of an unclean election.
fn select_older_epochs(rules: Rules<'_>, log: &Log, manager: &RemoteLogManager, selected: &mut Deletions) {
    // The new log start has trimmed the cache by then.
    let at_new_start = selected.log_start.and_then(|start| log.epoch_at(start));
    let Some(first) = at_new_start.or(log.epochs().first().map(|(epoch, _)| *epoch)) else {
        return;
    };
    for segment in manager.metadata.segments() {
        let is_older = segment.epochs.iter().all(|(epoch, _)| *epoch < first);
        let is_kept =
            || segment.extent.end > selected.log_start.unwrap_or(log.start()) && rules.remote_foreign_kept().is_on();
        if is_older && !is_selected(selected, segment) && !is_kept() {
            selected.segments.push((segment.clone(), Deletion::OlderEpochs));
        }
    }
}

fn is_selected(selected: &Deletions, segment: &RemoteSegment) -> bool {
    selected.segments.iter().any(|(other, _)| other.id == segment.id)
}

/// Returns the size that is compared with `retention.bytes`. Kafka: `buildRetentionSizeData`, `UnifiedLog.onlyLocalLogSegmentsSize`.
fn counted_bytes(rules: Rules<'_>, log: &Log, manager: &RemoteLogManager) -> u64 {
    let is_valid =
        |segment: &&RemoteSegment| segment.state == SegmentState::CopyFinished && is_in_lineage(rules, log, segment);
    let remote = manager.metadata.segments().filter(is_valid);
    let local = log
        .local_segments()
        .into_iter()
        .flat_map(|segments| segments.all(log.end()));
    // The expiration task can run before the copy task has found out what is copied. Kafka: `maybeSeedHighestOffsetInRemoteStorage`.
    let copied_end = match manager.remote_end {
        Offset::ZERO if rules.remote_end_before_expiry().is_on() => remote_end(rules, log, &manager.metadata),
        known => known,
    };
    // Before KAFKA-20977, a segment that began at the last copied offset counted here too. Such a segment has one record.
    let local = local.filter(|segment| {
        let base = segment.extent.base;
        base >= copied_end || base.plus(1) == copied_end && !rules.remote_last_copied_once().is_on()
    });
    let mut all: alloc::vec::Vec<_> = remote.map(|segment| (segment.extent, segment.bytes)).collect();
    all.extend(local.map(|segment| (segment.extent, segment.bytes)));
    all.sort_unstable();
    let mut counted_end = log.start();
    let mut total = 0;
    for (extent, bytes) in all {
        if extent.base >= counted_end || !rules.remote_size_once().is_on() {
            total += bytes;
            counted_end = counted_end.max(extent.end);
        }
    }
    total
}
