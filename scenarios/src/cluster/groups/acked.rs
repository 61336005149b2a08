//! The offsets that coordinators have acknowledged, as the properties of clients expect them, and the lines about members.

use models::coordinator::group::{Entry, Membership, Phase};
use models::terms::ids::{Offset, Partition, RecordId};

use super::Groups;
use crate::cluster::Cluster;
use crate::cluster::coordinators::Place;
use crate::cluster::driver::Guide;

/// A batch of a group that no coordinator has seen replicated.
#[derive(Clone, Debug)]
pub(super) struct Unconfirmed {
    home: Partition,
    base: Offset,
    first: RecordId,
    group: String,
    entries: Vec<Entry>,
}

impl Groups {
    /// Notes that a coordinator appends these entries at this offset.
    pub(in crate::cluster) fn expect_replication(
        &mut self,
        home: Partition,
        (base, first): (Offset, RecordId),
        group: &str,
        entries: &[Entry],
    ) {
        self.unconfirmed.push(Unconfirmed {
            home,
            base,
            first,
            group: group.to_owned(),
            entries: entries.to_vec(),
        });
    }
}

impl<'c, G: Guide<'c>> Cluster<'c, G> {
    /// Notes the batches below the high watermark of a coordinator. Those of its predecessors count if they have reached its log.
    pub(in crate::cluster) fn note_replicated(&mut self, place @ (_, home): Place) {
        let (Some(shard), Some(leadership)) = (self.coordinators.at(place), self.leadership(place)) else {
            return;
        };
        let oldest = shard.writes.front().map(|(end, _)| *end);
        let is_decided = |batch: &mut Unconfirmed| {
            let is_complete = oldest.is_none_or(|end| batch.base.plus(batch.entries.len()) < end);
            batch.home == home && batch.base < leadership.high_watermark && is_complete
        };
        for batch in self.groups.unconfirmed.extract_if(.., is_decided).collect::<Vec<_>>() {
            if self.has_batch(place, &batch) {
                self.acknowledge(&batch.group, &batch.entries);
            }
        }
    }

    /// Returns true if the coordinator of a group has entries whose replication is open.
    pub(super) fn has_unconfirmed(&self, group: &str) -> bool {
        let mut own = self.groups.unconfirmed.iter().filter(|batch| batch.group == group);
        let coordinator = self.coordinator_of(group);
        own.any(|batch| coordinator.is_none_or(|id| self.has_batch((id, batch.home), batch)))
    }

    fn has_batch(&self, (id, home): Place, batch: &Unconfirmed) -> bool {
        let log = self.log(id, home).into_iter();
        let mut records = log.flat_map(|log| log.records(batch.base, batch.base.plus(1)));
        records.any(|(_, record, _)| record == batch.first)
    }

    fn acknowledge(&mut self, name: &str, entries: &[Entry]) {
        let known = self.groups.groups.entry(name.to_owned()).or_default();
        entries.iter().for_each(|entry| known.acked.replay(entry));
        let stored = entries.iter().rev().find_map(|entry| match entry {
            Entry::Group(membership) => summary(name, membership),
            Entry::Offset(..) | Entry::PendingOffset(..) | Entry::Marker(..) => None,
        });
        if let Some(text) = stored.filter(|text| *text != known.summary) {
            known.summary.clone_from(&text);
            self.guide.noted(self.timed.now(), text);
        }
    }
}

/// Describes the members of a group: `group g, generation 2: c1 t-0,t-1; c2 t-2`.
fn summary(name: &str, membership: &Membership) -> Option<String> {
    let members = membership.members().into_iter().map(|(_, client, partitions)| {
        let partitions: Vec<String> = partitions.iter().map(ToString::to_string).collect();
        match partitions.is_empty() {
            true => format!("{} nothing", client.id),
            false => format!("{} {}", client.id, partitions.join(",")),
        }
    });
    let members = match membership.phase()? {
        Phase::Empty => "no members".to_owned(),
        _ => members.collect::<Vec<_>>().join("; "),
    };
    Some(format!(
        "group {name}, generation {}: {members}",
        membership.generation()
    ))
}
