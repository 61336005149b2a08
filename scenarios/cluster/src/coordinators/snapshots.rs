//! Bounds the logs of the coordinators of real clients: a leader appends the last entry of each key, and deletes the records before.
//!
//! Differs from Kafka: with real clients, a coordinator shortens its log by appending the last entry of each key and
//! deleting the earlier records. Kafka's log cleaner rewrites the segments of each replica.

use models::Kafka;
use models::coordinator::group::{self, Entry, Membership};
use models::hosting::runtime::{Record, Stored};
use models::message::Command;
use models::terms::ids::{LeaderEpoch, Node, Offset};
use sim_core::Action;

use super::context::CoordinatorContext;
use super::shards::{Coordinators, Snapshot};
use crate::state::{Place, leadership, log_end, replica_log};

/// The number of records beyond twice the last snapshot from which a log gets a new one.
const SNAPSHOT_FROM: u32 = 2_000;

impl Coordinators {
    /// Appends the snapshots that are due. Returns the actions that delete the records before the replicated ones.
    pub(crate) fn shorten_logs(&mut self, context: &mut dyn CoordinatorContext<'_>) -> Vec<Action<Kafka>> {
        let mut deletions = Vec::new();
        for place in self.serving_places(context.world()) {
            let world = context.world();
            let log = replica_log(world, place.0, place.1);
            let (Some(external), Some(leadership), Some(log)) = (&self.external, leadership(world, place), log) else {
                continue;
            };
            let last = external
                .snapshots
                .get(&place)
                .filter(|last| last.epoch == leadership.epoch);
            let offsets = last.map_or(Offset::ZERO..Offset::ZERO, |last| last.offsets.clone());
            if log.start() < offsets.start {
                let command = Command::DeleteRecords(place.1, Some(offsets.start));
                let is_replicated = leadership.has_replicated(offsets.end);
                deletions.extend(is_replicated.then_some(Action::Command(Node::Broker(place.0), command)));
            } else if leadership.accepts_writes
                && log.end().0 - log.start().0 >= SNAPSHOT_FROM + 2 * (offsets.end.0 - offsets.start.0)
            {
                self.append_snapshot(context, place, leadership.epoch);
            }
        }
        deletions
    }

    fn append_snapshot(&mut self, context: &mut dyn CoordinatorContext<'_>, place: Place, epoch: LeaderEpoch) {
        let start = log_end(context.world(), place);
        let Stored { groups, transactions } = self.records_at(context.world(), place).cloned().collect();
        for (name, entries) in groups {
            let kept = compacted(entries);
            if !kept.is_empty() {
                self.append_batch(context, place, Record::Group(name, kept));
            }
        }
        for (id, entry) in transactions.into_iter().filter(|(_, entry)| entry.is_some()) {
            self.append_batch(context, place, Record::Transaction(id, entry));
        }
        let offsets = start..log_end(context.world(), place);
        if let Some(external) = &mut self.external {
            external.snapshots.insert(place, Snapshot { epoch, offsets });
        }
    }
}

/// Returns the fewest entries from which a coordinator loads the same group.
fn compacted(entries: Vec<Entry>) -> Vec<Entry> {
    let mut offsets = group::Offsets::default();
    entries.iter().for_each(|entry| offsets.replay(entry));
    let last = entries.into_iter().rfind(|entry| matches!(entry, Entry::Group(_)));
    let members = last.filter(|entry| *entry != Entry::Group(Membership::Absent));
    let committed = offsets.committed.into_iter();
    let committed = committed.map(|(partition, offset)| Entry::Offset(partition, Some(offset)));
    let pending = offsets.pending.into_iter().flat_map(|(producer, offsets)| {
        let current = offsets.into_iter();
        current.filter_map(move |(partition, offset)| Some(Entry::PendingOffset(producer, partition, offset?)))
    });
    members.into_iter().chain(committed).chain(pending).collect()
}
