//! The groups at their current coordinators: replicated entries, and the retention of offsets.

use std::collections::BTreeMap;

use models::World;
use models::coordinator::group::{Entry, Group, Input, Membership, Phase};
use models::state::coordinator::ClockedTimer;
use sim_core::{Instant, Span};
use sim_formats::names::responded;
use sim_tools::ids::TopicPartition;

use super::calls::ClientNotice;
use super::context::CoordinatorContext;
use super::shards::{Coordinators, Unconfirmed};
use crate::context::{Context, Core};
use crate::metadata::{coordinator_of, partition_of_group};
use crate::state::{Place, leadership, replica_log, serves};

/// How long a client or a tool waits for a coordinator (`default.api.timeout.ms`, `max.block.ms`).
pub(crate) const TIMEOUT: Span = Span::from_s(60);

impl Coordinators {
    /// Adds a group to those that clients have used. Returns false if the cluster has no topic for its offsets.
    pub(crate) fn use_group(&mut self, world: &World<'_>, name: &str) -> bool {
        let Some(home) = partition_of_group(world, name) else {
            return false;
        };
        self.use_home(home);
        let is_loaded = self.current(world, home).is_some();
        *self.groups.entry(name.to_owned()).or_default() |= is_loaded;
        true
    }

    /// Returns a group as its current coordinator has it.
    pub(crate) fn current_group(&self, world: &World<'_>, name: &str) -> Option<&Group> {
        let shard = self.current(world, partition_of_group(world, name)?)?;
        Some(&shard.groups.get(name)?.group)
    }

    /// Returns the offsets that a group has committed.
    pub(crate) fn committed(&self, world: &World<'_>, group: &str) -> BTreeMap<TopicPartition, i64> {
        let all = self
            .current_group(world, group)
            .into_iter()
            .flat_map(|entry| &entry.offsets.committed);
        all.map(|(partition, entry)| (responded(partition), entry.offset))
            .collect()
    }

    /// Returns the groups whose coordinators do not work.
    pub(crate) fn without_coordinator(&self, world: &World<'_>) -> Vec<String> {
        let names = self.groups.keys();
        names
            .filter(|name| coordinator_of(world, name).is_none())
            .cloned()
            .collect()
    }

    /// Deletes the offsets of all groups for a deleted topic.
    pub(crate) fn on_topic_deleted(&mut self, context: &mut dyn CoordinatorContext<'_>, topic: &str) {
        let input = Input::TopicDeleted(topic.to_owned());
        for place in self.serving_places(context.world()) {
            self.coordinate(context, place, |runtime| runtime.to_all_groups(&input));
        }
    }

    /// Returns the next check of the retention at which offsets expire.
    pub(crate) fn next_expiry(&self, core: &Core<'_>) -> Option<Instant> {
        let config = core.settings.group_config();
        let next = self.next_retention;
        let groups = self
            .all_current(core.world())
            .flat_map(|(_, shard)| shard.groups.values());
        let earliest = groups.filter_map(|hosted| hosted.group.next_expiry(&config)).min();
        earliest.map(|at| next_multiple(at.max(next), core.settings.offsets_retention_check_interval()))
    }

    /// Lets the coordinators check the retention of offsets, if that is due. Returns a notice for each group that has lost some.
    #[must_use]
    pub(crate) fn check_retention(&mut self, context: &mut dyn CoordinatorContext<'_>) -> Vec<ClientNotice> {
        let mut notices = Vec::new();
        let now = self.now(context.core());
        if now < self.next_retention {
            return notices;
        }
        let config = context.settings().group_config();
        let interval = context.settings().offsets_retention_check_interval();
        let next = next_multiple(now + Span::from_us(1), interval);
        self.next_retention = next;
        // After skipped time, the last check is in the past.
        let is_due =
            |group: &Group| !group.is_writing() && group.next_expiry(&config).is_some_and(|at| at + interval <= next);
        let serving = self
            .all_current(context.world())
            .filter(|((id, _), _)| serves(context.world(), *id));
        let due = serving.flat_map(|(place, shard)| {
            // Differs from Kafka: the retention check spares an empty group whose first member has got its id and is
            // about to join. Kafka deletes such a group.
            let is_joined = move |name: &String, group: &Group| {
                let mut alarms = shard.deadlines.keys();
                group.membership.members().is_empty()
                    && alarms.any(|one| matches!(one, ClockedTimer::Group(of_group, _) if of_group == name))
            };
            let groups = shard.groups.iter();
            let due = groups.filter(move |(name, hosted)| is_due(&hosted.group) && !is_joined(name, &hosted.group));
            due.map(move |(name, _)| (place, name.clone()))
        });
        for (place, name) in due.collect::<Vec<_>>() {
            let has_offsets = !self.committed(context.world(), &name).is_empty();
            self.coordinate(context, place, |runtime| {
                runtime.to_group(&name, Input::RetentionChecked)
            });
            let membership = self
                .current_group(context.world(), &name)
                .map(|group| &group.membership);
            let is_empty = membership.is_none_or(|membership| membership.members().is_empty());
            let text = match membership.and_then(|membership| membership.phase()) {
                Some(_) => "some of its offsets have expired",
                None if has_offsets => "its offsets have expired",
                None => "deleted, because it has no members and no offsets",
            };
            context.note(format!("group {name}: {text}"));
            if is_empty {
                context.ledger_mut().forget_readings(&name);
            }
            notices.push(ClientNotice::OffsetsInDoubt(name));
        }
        notices
    }

    /// Notes the batches below the high watermark of a coordinator. Those of its predecessors count if they have reached its log.
    pub(super) fn note_replicated(&mut self, context: &mut dyn Context<'_>, place @ (_, home): Place) {
        let (Some(shard), Some(leadership)) = (self.at(place), leadership(context.world(), place)) else {
            return;
        };
        let oldest = shard.writes.front().map(|(end, _)| *end);
        let is_decided = |batch: &mut Unconfirmed| {
            let is_complete = oldest.is_none_or(|end| batch.base.plus(batch.entries.len()) < end);
            batch.home == home && batch.base < leadership.high_watermark && is_complete
        };
        for batch in self.unconfirmed.extract_if(.., is_decided).collect::<Vec<_>>() {
            if has_batch(context.world(), place, &batch) {
                self.acknowledge(context, &batch.group, &batch.entries);
            }
        }
    }

    /// Returns true if the coordinator of a group has entries whose replication is open.
    pub(crate) fn has_unconfirmed(&self, world: &World<'_>, group: &str) -> bool {
        let mut of_group = self.unconfirmed.iter().filter(|batch| batch.group == group);
        let coordinator = coordinator_of(world, group);
        of_group.any(|batch| coordinator.is_none_or(|id| has_batch(world, (id, batch.home), batch)))
    }

    fn acknowledge(&mut self, context: &mut dyn Context<'_>, name: &str, entries: &[Entry]) {
        context.ledger_mut().replicated(name, entries);
        let stored = entries.iter().rev().find_map(|entry| match entry {
            Entry::Group(membership) => summary(name, membership),
            Entry::Offset(..) | Entry::PendingOffset(..) | Entry::Marker(..) => None,
        });
        if let Some(text) = stored
            && self.summaries.insert(name.to_owned(), text.clone()).as_ref() != Some(&text)
        {
            context.note(text);
        }
    }
}

fn has_batch(world: &World<'_>, (id, home): Place, batch: &Unconfirmed) -> bool {
    let log = replica_log(world, id, home).into_iter();
    let mut records = log.flat_map(|log| log.records(batch.base, batch.base.plus(1)));
    records.any(|(_, record, _)| record == batch.first)
}

/// Describes the members of a group: `group g, generation 2: c1 t-0,t-1; c2 t-2`.
fn summary(name: &str, membership: &Membership) -> Option<String> {
    let members = membership.members().into_iter().map(|(_, client, partitions)| {
        let partitions: Vec<String> = partitions.iter().map(ToString::to_string).collect();
        if partitions.is_empty() {
            format!("{} nothing", client.id)
        } else {
            format!("{} {}", client.id, partitions.join(","))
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
