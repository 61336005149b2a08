//! The records of `__consumer_offsets`: writes the entries of coordinators, and loads them for a new coordinator.

use models::coordinator::group::{Entry, Group, Input, Membership, Phase};
use models::terms::ids::{BrokerId, Partition, RecordId};
use sim_core::Action;

use super::{COORDINATOR, Groups, POLL, responded};
use crate::cluster::Cluster;
use crate::cluster::driver::Guide;
use crate::cluster::execute::{NotModelled, Reply};
use crate::cluster::operator::GROUP_OFFSETS;
use crate::cluster::writers::write;
use crate::command::ProduceResult;

/// The settings of `__consumer_offsets`. Kafka: `GroupCoordinatorService.groupMetadataTopicConfigs`.
const SETTINGS: [(&str, &str); 3] = [
    ("compression.type", "producer"),
    ("cleanup.policy", "compact"),
    ("segment.bytes", "104857600"),
];

/// Entries of one group, written as one batch.
#[derive(Clone, Debug)]
pub(super) struct Write {
    pub(super) group: String,
    entries: Vec<Entry>,
    /// The number of appends in it. 0 if their coordinator has resigned.
    appends: usize,
}

impl Groups {
    /// Adds an append to the next batch of its group. The batch keeps only the last state of the members.
    pub(super) fn append(&mut self, group: &str, entries: Vec<Entry>) {
        let is_state = |entry: &Entry| matches!(entry, Entry::Group(_));
        match self.waiting.iter_mut().find(|write| write.group == group) {
            Some(write) => {
                if entries.iter().any(is_state) {
                    write.entries.retain(|entry| !is_state(entry));
                }
                write.entries.extend(entries);
                write.appends += 1;
            }
            None => self.waiting.push_back(Write {
                group: group.to_owned(),
                entries,
                appends: 1,
            }),
        }
    }

    /// Notes the offsets that a group has after these entries, as the ones that consumers expect. `before` is the group without them.
    fn acknowledge(&mut self, name: &str, entries: &[Entry], before: &Group) {
        let (acked, after) = (self.acked.entry(name.to_owned()).or_default(), &self.groups[name].group);
        for entry in entries {
            let partitions = match entry {
                Entry::Offset(partition, _) => vec![partition],
                Entry::Marker(..) => {
                    let committed = after.offsets.committed.iter();
                    let new = committed.filter(|(partition, new)| before.offsets.committed.get(partition) != Some(new));
                    new.map(|(partition, _)| partition).collect()
                }
                Entry::PendingOffset(..) | Entry::Group(_) => Vec::new(),
            };
            for partition in partitions {
                match after.offsets.committed.get(partition) {
                    Some(committed) => acked.insert(responded(partition), committed.offset),
                    None => acked.remove(&responded(partition)),
                };
            }
        }
    }
}

impl<'c, G: Guide<'c>> Cluster<'c, G> {
    /// Creates `__consumer_offsets` if a client uses it for the first time.
    pub(crate) fn create_offsets_topic(&mut self) -> Result<(), NotModelled> {
        self.room_for_internal_topic(GROUP_OFFSETS)?;
        if self.guide.plan().is_some() {
            self.producer(COORDINATOR, false)?;
        }
        self.note_missing_brokers();
        match self.create_internal(GROUP_OFFSETS, &SETTINGS) {
            true => Ok(()),
            false => Err(NotModelled("this cluster has no consumer groups".to_owned())),
        }
    }

    /// Notes that a real cluster of this size could not create `__consumer_offsets`.
    fn note_missing_brokers(&mut self) {
        let wanted = self.given.of_file("offsets.topic.replication.factor");
        let wanted = wanted.and_then(|factor| factor.parse().ok()).unwrap_or(3);
        if !self.has_topic(GROUP_OFFSETS) && self.timed.world.config().broker_ids().count() < wanted {
            let text = format!(
                "{GROUP_OFFSETS} gets fewer than {wanted} replicas; on a real cluster groups wait until offsets.topic.replication.factor is lower"
            );
            if self.guide.plan().is_some() {
                self.jobs.note(&text);
            }
            self.guide.noted(self.timed.now(), text);
        }
    }

    /// Returns the partition of `__consumer_offsets` that stores a group.
    pub(in crate::cluster) fn partition_of_group(&self, group: &str) -> Option<Partition> {
        self.partition_for(GROUP_OFFSETS, group)
    }

    /// Returns the broker that coordinates a group. `None` while it does not work.
    pub(in crate::cluster) fn coordinator_of(&self, group: &str) -> Option<BrokerId> {
        self.working_leader(self.partition_of_group(group)?)
    }

    /// Replaces a group by the one in the log of its new coordinator, and drops the appends of the former one.
    pub(super) fn load(&mut self, name: &str) {
        let place = self.partition_of_group(name).zip(self.coordinator_of(name));
        let log = place.and_then(|(partition, leader)| self.log(leader, partition));
        let records = log.into_iter().flat_map(|log| log.records(log.start(), log.end()));
        let stored = records.filter_map(|(_, record, _)| self.groups.stored.get(&record));
        let own = stored.filter(|(group, _)| group == name);
        let entries: Vec<Entry> = own.map(|(_, entry)| entry.clone()).collect();
        let known = self.groups.groups.entry(name.to_owned()).or_default();
        let before = std::mem::take(&mut known.group);
        known.timers.clear();
        self.with_group(name, |group, context| {
            let (loaded, effects) = Group::load(&entries, context);
            *group = loaded;
            effects
        });
        self.groups.waiting.retain(|write| write.group != name);
        if let Some((_, write)) = self.groups.writing.as_mut().filter(|(_, write)| write.group == name) {
            write.appends = 0;
        }
        // A commit without a response may count, if it has reached the new coordinator.
        let unconfirmed = self.groups.unconfirmed.remove(name).unwrap_or_default();
        if entries.ends_with(&unconfirmed) {
            self.groups.acknowledge(name, &unconfirmed, &before);
        }
        self.commit_again(name);
    }

    /// Takes the response to the last write. A write that fails is repeated until its coordinator resigns.
    ///
    /// Differs from Kafka: there the coordinator refuses the requests, and their clients repeat them.
    pub(super) fn finish_write(&mut self) {
        let reply = self.groups.writing.as_ref().and_then(|(ticket, _)| self.reply(*ticket));
        let is_written = reply.map(|reply| matches!(reply, Reply::Produced(ProduceResult::At(..))));
        let Some((_, write)) = self.groups.writing.take_if(|_| is_written.is_some()) else {
            return;
        };
        if write.appends == 0 {
            return;
        }
        if is_written == Some(false) {
            self.groups.next_write = self.timed.now() + POLL;
            self.groups.waiting.push_front(write);
            return;
        }
        let name = &write.group;
        let before = self.groups.groups[name].group.clone();
        (0..write.appends).for_each(|_| self.handle(name, Input::Appended));
        self.groups.unconfirmed.remove(name);
        self.groups.acknowledge(name, &write.entries, &before);
        let stored = write.entries.iter().rev().find_map(|entry| match entry {
            Entry::Group(membership) => summary(name, membership),
            Entry::Offset(..) | Entry::PendingOffset(..) | Entry::Marker(..) => None,
        });
        let known = self.groups.groups.entry(name.clone()).or_default();
        if let Some(text) = stored.filter(|text| *text != known.summary) {
            known.summary.clone_from(&text);
            self.guide.noted(self.timed.now(), text);
        }
    }

    /// Sends the next write whose coordinator works.
    pub(super) fn write_next(&mut self) {
        if self.groups.writing.is_some() || self.timed.now() < self.groups.next_write {
            return;
        }
        let Some(at) = self
            .groups
            .waiting
            .iter()
            .position(|write| self.is_coordinated(&write.group))
        else {
            return;
        };
        let (client, place) = (
            self.writer(COORDINATOR),
            self.partition_of_group(&self.groups.waiting[at].group),
        );
        let (Some(client), Some(place), Some(next)) = (client, place, self.groups.waiting.remove(at)) else {
            return;
        };
        let (ticket, number) = (self.ticket(), self.timed.world.config().placed(place).number);
        let texts: Vec<_> = next.entries.iter().map(|entry| text(&next.group, entry)).collect();
        let contents = texts.iter().map(|(key, value)| (Some(key.clone()), value.clone()));
        let records: Vec<RecordId> = self.clients.send_together(ticket, number, contents);
        for ((record, entry), (key, value)) in records.iter().zip(&next.entries).zip(texts) {
            self.groups.stored.insert(*record, (next.group.clone(), entry.clone()));
            let value = value.as_deref().unwrap_or("deleted");
            self.guide.named(*record, &format!("{key}: {value}"));
        }
        self.groups.unconfirmed.insert(next.group.clone(), next.entries.clone());
        self.groups.writing = Some((ticket, next));
        self.perform(&Action::Command(client, write(place, records, 0)));
    }
}

/// Returns the key and the value of an entry as text.
fn text(group: &str, entry: &Entry) -> (String, Option<String>) {
    match entry {
        Entry::Offset(partition, committed) => {
            let offset = committed
                .as_ref()
                .map(|committed| format!("offset {}", committed.offset));
            (format!("{group} {partition}"), offset)
        }
        Entry::PendingOffset(_, partition, committed) => {
            let offset = format!("offset {} in a transaction", committed.offset);
            (format!("{group} {partition}"), Some(offset))
        }
        Entry::Marker(producer, outcome) => (
            format!("{group} producer {producer}"),
            Some(outcome.marker().to_owned()),
        ),
        Entry::Group(Membership::Absent) => (group.to_owned(), None),
        Entry::Group(membership) => {
            let members = membership.members();
            let members: Vec<&str> = members.iter().map(|(_, client, _)| client.id.as_str()).collect();
            let members = if members.is_empty() {
                "none".to_owned()
            } else {
                members.join(",")
            };
            let value = format!("generation {}, members {members}", membership.generation());
            (group.to_owned(), Some(value))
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
