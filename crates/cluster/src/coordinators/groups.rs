//! The groups at their current coordinators: replicated entries, the retention of offsets, and the requests of tools.

use std::collections::BTreeMap;

use models::coordinator::group::{Commit, Committed, Entry, Group, Input, Membership, Phase, Request};
use models::state::coordinator::Alarm;
use models::terms::ids::{BrokerId, Offset, Partition, RecordId};
use sim_core::{Instant, Span};
use sim_formats::names::{requested, responded};
use sim_tools::tools::TopicPartition;

use super::{Call, Place, Sender, Tries};
use crate::Cluster;
use crate::applications::TIMEOUT;
use crate::driver::Guide;

/// A batch of a group that no coordinator has seen replicated.
#[derive(Clone, Debug)]
pub(super) struct Unconfirmed {
    pub(super) home: Partition,
    pub(super) base: Offset,
    pub(super) first: RecordId,
    pub(super) group: String,
    pub(super) entries: Vec<Entry>,
}

impl<'c, G: Guide<'c>> Cluster<'c, G> {
    /// Adds a group to those that clients have used.
    pub(crate) fn use_group(&mut self, name: &str) {
        if let Some(home) = self.partition_of_group(name) {
            self.use_home(home);
            let is_loaded = self.current(home).is_some();
            *self.coordinators.groups.entry(name.to_owned()).or_default() |= is_loaded;
            self.wake_consumers();
        }
    }

    /// Returns the broker that the controller has chosen to coordinate a group. `None` while it does not work.
    pub(crate) fn coordinator_of(&self, group: &str) -> Option<BrokerId> {
        self.working_leader(self.partition_of_group(group)?)
    }

    /// Returns a group as that broker has it.
    pub(crate) fn current_group(&self, name: &str) -> Option<&Group> {
        let shard = self.current(self.partition_of_group(name)?)?;
        Some(&shard.groups.get(name)?.group)
    }

    /// Returns the offsets that a group has committed.
    pub(crate) fn committed(&self, group: &str) -> BTreeMap<TopicPartition, i64> {
        let all = self
            .current_group(group)
            .into_iter()
            .flat_map(|own| &own.offsets.committed);
        all.map(|(partition, own)| (responded(partition), own.offset)).collect()
    }

    /// Returns the groups whose coordinators do not work.
    pub(crate) fn without_coordinator(&self) -> Vec<String> {
        let names = self.coordinators.groups.keys();
        names
            .filter(|name| self.coordinator_of(name).is_none())
            .cloned()
            .collect()
    }

    /// Commits offsets of a group without members, as a tool does.
    pub(crate) fn store_offsets(&mut self, group: &str, offsets: impl IntoIterator<Item = (TopicPartition, i64)>) {
        let entry = |(partition, offset)| (requested(&partition), Committed::at(offset));
        let commit = Commit {
            offsets: offsets.into_iter().map(entry).collect(),
            ..Commit::default()
        };
        if !commit.offsets.is_empty() {
            self.ask_group(group, Request::Commit(commit));
        }
    }

    /// Sends a request of a tool, which repeats it until its timeout.
    pub(crate) fn ask_group(&mut self, group: &str, request: Request) {
        self.use_group(group);
        if let Some(home) = self.partition_of_group(group) {
            let tries = Tries::Until(self.timed.now() + TIMEOUT);
            self.request(Sender::Tool, home, Call::Group(group.to_owned(), request), tries);
        }
    }

    /// Returns the next check of the retention at which offsets expire.
    pub(crate) fn next_expiry(&self) -> Option<Instant> {
        let (config, next) = (self.group_config(), self.coordinators.next_retention);
        let groups = self.all_current().flat_map(|(_, shard)| shard.groups.values());
        let earliest = groups.filter_map(|own| own.group.next_expiry(&config)).min();
        earliest.map(|at| next_multiple(at.max(next), self.retention_check()))
    }

    /// Lets the coordinators check the retention of offsets, if that is due.
    pub(crate) fn check_retention(&mut self) {
        let now = self.timed.now();
        if now < self.coordinators.next_retention {
            return;
        }
        let (config, interval) = (self.group_config(), self.retention_check());
        let next = next_multiple(now + Span::from_us(1), interval);
        self.coordinators.next_retention = next;
        // After skipped time, the last check is in the past.
        let is_due =
            |group: &Group| !group.is_writing() && group.next_expiry(&config).is_some_and(|at| at + interval <= next);
        let serving = self.all_current().filter(|((id, _), _)| self.serves(*id));
        let due = serving.flat_map(|(place, shard)| {
            // Differs from Kafka: it also deletes an empty group whose first member has got its id and is about to join.
            let is_joined = move |name: &String, group: &Group| {
                let mut alarms = shard.deadlines.keys();
                group.membership.members().is_empty()
                    && alarms.any(|one| matches!(one, Alarm::Group(own, _) if own == name))
            };
            let groups = shard.groups.iter();
            let due = groups.filter(move |(name, own)| is_due(&own.group) && !is_joined(name, &own.group));
            due.map(move |(name, _)| (place, name.clone()))
        });
        for (place, name) in due.collect::<Vec<_>>() {
            let has_offsets = !self.committed(&name).is_empty();
            self.coordinate(place, |runtime| runtime.to_group(&name, Input::RetentionChecked));
            let membership = self.current_group(&name).map(|group| &group.membership);
            let is_empty = membership.is_none_or(|own| own.members().is_empty());
            let text = match membership.and_then(|own| own.phase()) {
                Some(_) => "some of its offsets have expired",
                None if has_offsets => "its offsets have expired",
                None => "deleted, because it has no members and no offsets",
            };
            self.guide.noted(now, format!("group {name}: {text}"));
            if is_empty {
                self.applications.ledger.forget_readings(&name);
            }
            self.commit_again(&name);
        }
    }

    /// Notes the batches below the high watermark of a coordinator. Those of its predecessors count if they have reached its log.
    pub(super) fn note_replicated(&mut self, place @ (_, home): Place) {
        let (Some(shard), Some(leadership)) = (self.coordinators.at(place), self.leadership(place)) else {
            return;
        };
        let oldest = shard.writes.front().map(|(end, _)| *end);
        let is_decided = |batch: &mut Unconfirmed| {
            let is_complete = oldest.is_none_or(|end| batch.base.plus(batch.entries.len()) < end);
            batch.home == home && batch.base < leadership.high_watermark && is_complete
        };
        for batch in self
            .coordinators
            .unconfirmed
            .extract_if(.., is_decided)
            .collect::<Vec<_>>()
        {
            if self.has_batch(place, &batch) {
                self.acknowledge(&batch.group, &batch.entries);
            }
        }
    }

    /// Returns true if the coordinator of a group has entries whose replication is open.
    pub(crate) fn has_unconfirmed(&self, group: &str) -> bool {
        let mut own = self
            .coordinators
            .unconfirmed
            .iter()
            .filter(|batch| batch.group == group);
        let coordinator = self.coordinator_of(group);
        own.any(|batch| coordinator.is_none_or(|id| self.has_batch((id, batch.home), batch)))
    }

    fn has_batch(&self, (id, home): Place, batch: &Unconfirmed) -> bool {
        let log = self.log(id, home).into_iter();
        let mut records = log.flat_map(|log| log.records(batch.base, batch.base.plus(1)));
        records.any(|(_, record, _)| record == batch.first)
    }

    fn acknowledge(&mut self, name: &str, entries: &[Entry]) {
        self.applications.ledger.replicated(name, entries);
        let stored = entries.iter().rev().find_map(|entry| match entry {
            Entry::Group(membership) => summary(name, membership),
            Entry::Offset(..) | Entry::PendingOffset(..) | Entry::Marker(..) => None,
        });
        if let Some(text) = stored
            && self
                .coordinators
                .summaries
                .insert(name.to_owned(), text.clone())
                .as_ref()
                != Some(&text)
        {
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

/// Returns the first multiple of `interval` that is not before `time`.
fn next_multiple(time: Instant, interval: Span) -> Instant {
    Instant::ZERO + interval * time.as_us().div_ceil(interval.as_us())
}
