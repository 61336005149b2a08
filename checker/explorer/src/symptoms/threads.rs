//! The symptoms of a replica's interrupted threads, and of its tiers.

use std::cmp::Ordering;
use std::mem::{Discriminant, discriminant};

use models::replication::remote_store;
use models::state::continuation::{NextStep, RemoteStep};
use models::state::log::Log;
use models::state::replica::Replica;
use models::state::tiered::{RemoteStore, SegmentState};
use models::terms::tiered::{Extent, TierTimer};

use super::state::{State, Symptoms};

#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub enum OfThreads {
    Interrupted(Discriminant<NextStep>),
    InRemoteStep(Discriminant<RemoteStep>),
    Due(TierTimer),
    OldRemoteMetadata,
    RebuildFailed,
    HasRemoteRecords,
    LacksEpochs,
    /// The offset up to which it counts the log as copied, against the end of its log.
    CopiedEnd(Ordering),
    /// A local segment overlaps a remote one: how its base and its end compare with those of the other.
    Overlaps(Ordering, Ordering),
    /// The same for a remote segment and an earlier one.
    RemoteOverlap(Ordering, Ordering),
    RemoteSegment(SegmentState),
    HasOldRecords,
}

pub fn of_threads(state: &State<'_>, replica: &Replica, log: &Log) -> Symptoms<OfThreads> {
    let mut found = Symptoms::new();
    for continuation in &replica.continuations {
        found.add(match &continuation.next {
            NextStep::Remote(step) => OfThreads::InRemoteStep(discriminant(step)),
            other => OfThreads::Interrupted(discriminant(other)),
        });
    }
    if let Some(manager) = &replica.remote {
        manager.due.iter().for_each(|timer| found.add(OfThreads::Due(*timer)));
        found.add_if(manager.is_behind, OfThreads::OldRemoteMetadata);
        found.add_if(manager.kept_position.is_some(), OfThreads::RebuildFailed);
        found.add_order(manager.remote_end, log.end(), OfThreads::CopiedEnd);
    }
    if let Some(store) = remote_store(state.world, state.partition) {
        add_segments(log, store, &mut found);
    }
    found
}

fn add_segments(log: &Log, store: &RemoteStore, found: &mut Symptoms<OfThreads>) {
    let has_remote = log.start() < log.local_base();
    found.add_if(has_remote, OfThreads::HasRemoteRecords);
    found.add_if(
        has_remote && log.epoch_at(log.start()).is_none(),
        OfThreads::LacksEpochs,
    );
    found.add_if(store.expired.by_time > log.start(), OfThreads::HasOldRecords);
    for remote in store.metadata.segments() {
        found.add(OfThreads::RemoteSegment(remote.state));
        let overlap = |other: Extent| {
            let own = remote.extent;
            (other.base < own.end && own.base < other.end).then(|| (other.base.cmp(&own.base), other.end.cmp(&own.end)))
        };
        for local in log
            .local_segments()
            .into_iter()
            .flat_map(|segments| segments.all(log.end()))
        {
            found.add_some(overlap(local.extent), |(base, end)| OfThreads::Overlaps(base, end));
        }
        for later in store.metadata.segments().filter(|later| later.id > remote.id) {
            found.add_some(overlap(later.extent), |(base, end)| OfThreads::RemoteOverlap(base, end));
        }
    }
}
