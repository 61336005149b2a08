//! Compares remote segments with the epoch cache of a log, which alone decides whether they belong to it.

use crate::rules::Rules;
use crate::state::log::Log;
use crate::state::tiered::{MetadataCache, RemoteSegment, SegmentState};
use crate::terms::Offset;

/// Returns the first offset of the earliest epoch that has a remote segment. Kafka: `findLogStartOffset`.
pub(super) fn remote_start(rules: Rules<'_>, log: &Log, metadata: &MetadataCache) -> Offset {
    let counts = |segment: &&RemoteSegment| {
        segment.state == SegmentState::CopyFinished || !rules.remote_start_rechecked().is_on()
    };
    let mut epochs = log.epochs().iter();
    let first = epochs.find_map(|(epoch, _)| metadata.of_epoch(*epoch).into_iter().find(counts));
    let found = first.map_or(log.local_start(), |segment| segment.extent.base.min(log.end()));
    match log.epochs().first() {
        // A crash sets the log start back to its checkpoint, but the epoch cache stays trimmed.
        Some(&(_, trimmed)) if trimmed > found && rules.remote_start_rechecked().is_on() => trimmed,
        Some(_) | None => found,
    }
}

/// Returns the offset after the last one that counts as copied. Kafka: `findHighestRemoteOffset`.
pub(super) fn remote_end(rules: Rules<'_>, log: &Log, metadata: &MetadataCache) -> Offset {
    let mut own_end = log.end();
    for &(epoch, start) in log.epochs().iter().rev() {
        match metadata.end_of_epoch(epoch) {
            // After an unclean election, the store has more of this epoch than the log.
            Some(end) if end > own_end && rules.remote_end_by_epoch().is_on() => return own_end,
            Some(end) => return end,
            None => own_end = start,
        }
    }
    Offset::ZERO
}

/// Whether a segment belongs to the history of this log. Kafka: `isRemoteSegmentWithinLeaderEpochs`.
pub(super) fn is_in_lineage(rules: Rules<'_>, log: &Log, segment: &RemoteSegment) -> bool {
    let (Some(&(first_epoch, first_offset)), Some(&(_, begins))) = (log.epochs().first(), segment.epochs.first())
    else {
        return false;
    };
    // The log start has moved into this segment, because an overlapping one has expired.
    if begins < first_offset && !rules.remote_lineage_from_start().is_on() {
        return false;
    }
    let compared = &segment.epochs[segment.epochs.partition_point(|(epoch, _)| *epoch < first_epoch)..];
    let Some((&(epoch, offset), later)) = compared.split_first() else {
        return false;
    };
    let Some(at) = log.epochs().iter().position(|(own, _)| *own == epoch) else {
        return false;
    };
    let begins_within = at == 0 || offset >= log.epochs()[at].1;
    let Some(after) = log.epochs()[at + 1..].strip_prefix(later) else {
        return false;
    };
    begins_within && segment.extent.end <= after.first().map_or(log.end(), |(_, start)| *start)
}
