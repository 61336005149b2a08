//! Compares remote segments with the epoch cache of a log, which alone decides whether they belong to it.

use crate::rules::Rules;
use crate::state::log::Log;
use crate::state::tiered::{MetadataCache, RemoteSegment};
use crate::terms::ids::{LeaderEpoch, Offset};

/// Returns the first offset of the earliest epoch that has a remote segment. Kafka: `findLogStartOffset`.
pub(super) fn remote_start(rules: Rules<'_>, log: &Log, metadata: &MetadataCache) -> Offset {
    if rules.remote_start_rechecked().is_on() {
        return readable_start(log, metadata);
    }
    let mut epochs = log.epochs().iter();
    let first = epochs.find_map(|(epoch, _)| metadata.of_epoch(*epoch).into_iter().next());
    first.map_or(log.local_start(), |segment| segment.extent.base.min(log.end()))
}

/// Returns the first offset that a consumer can read. A segment that is being deleted does not count, and neither does its duplicate.
fn readable_start(log: &Log, metadata: &MetadataCache) -> Offset {
    let first_of = |epoch: LeaderEpoch| {
        let parts = metadata.segments().filter_map(|segment| segment.part(epoch));
        let bases = parts.map(|part| part.base);
        bases.filter(|base| metadata.lookup(epoch, *base).is_some()).min()
    };
    let remote = log.epochs().iter().find_map(|(epoch, _)| first_of(*epoch));
    let found = remote.map_or(log.local_start(), |base| base.min(log.local_start()));
    // A crash sets the log start back to its checkpoint, but the epoch cache stays trimmed.
    found.max(log.epochs().first().map_or(Offset::ZERO, |(_, trimmed)| *trimmed))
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
