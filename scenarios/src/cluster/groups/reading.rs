//! The positions of a consumer: where it begins, what it reads, and what it commits.

use std::collections::BTreeMap;

use checker::clients::GroupOffset;
use models::coordinator::Partitions;
use models::coordinator::group::{Commit, Committed, Fetched, Request};
use models::terms::ids::{BrokerId, Offset, Partition};

use super::{Consumer, ConsumerSettings, POLL, Positions, Purpose, Reading, Received, requested, responded};
use crate::cluster::Cluster;
use crate::cluster::coordinators::Tries;
use crate::cluster::driver::Guide;
use crate::cluster::names::partition;
use crate::command::tools::admin::Position;
use crate::groups::Library;
use crate::scenario::event::Isolation;
use crate::tools::TopicPartition;

impl<'c, G: Guide<'c>> Cluster<'c, G> {
    /// Lets a consumer read, and commit if that is due.
    pub(super) fn poll(&mut self, consumer: &mut Consumer) {
        if !consumer.polls() || consumer.failure.is_some() {
            return;
        }
        let (now, known) = (self.timed.now(), consumer.received.len());
        for partition in consumer.positions.keys().cloned().collect::<Vec<_>>() {
            self.read_partition(consumer, &partition);
        }
        let new = &consumer.received[known..];
        if let Some(what) = reads(new) {
            let text = format!("consumer {}: reads {what}", consumer.settings.client);
            self.guide.noted(now, text);
        }
        if consumer.settings.commits_records {
            let behind: Positions = new
                .iter()
                .map(|record| (record.partition.clone(), record.offset + 1))
                .collect();
            self.commit(consumer, behind, self.synchronously());
        }
        if let Some(interval) = consumer.settings.auto_commit
            && now >= consumer.next_commit
            && self.finds_coordinator(consumer)
        {
            consumer.next_commit = now + interval;
            self.commit_positions(consumer, Tries::Once);
        }
    }

    /// Reads the new records of a partition from the log of its leader.
    fn read_partition(&mut self, consumer: &mut Consumer, partition: &TopicPartition) {
        let Some((leader, place)) = self.leader_of(partition) else {
            return;
        };
        let Some(log) = self.log(leader, place) else { return };
        let (start, high_watermark) = (i64::from(log.start().0), log.high_watermark());
        let mut position = consumer.positions[partition];
        if position == i64::from(high_watermark.0) {
            return;
        }
        let is_limited = consumer.settings.isolation == Isolation::ReadCommitted;
        let end = match is_limited {
            true => i64::from(self.last_stable_offset(place, high_watermark).0),
            false => i64::from(high_watermark.0),
        };
        if !(start..=i64::from(high_watermark.0)).contains(&position) {
            if consumer.settings.requires_offset {
                consumer.failure = Some("OffsetOutOfRangeException".to_owned());
                return;
            }
            let reset = self.reset_position(partition, &consumer.settings).unwrap_or(end);
            let client = &consumer.settings.client;
            let text =
                format!("consumer {client}: offset {position} of {partition} is out of range, continues at {reset}");
            self.guide.noted(self.timed.now(), text);
            position = reset;
        }
        let visible = is_limited.then(|| self.committed_offsets(partition));
        let mut next = end.max(position);
        for (offset, record) in self.readable(leader, place, Offset(position as u32)) {
            let offset = i64::from(offset.0);
            if offset >= end || !consumer.polls() {
                next = next.min(offset);
                break;
            }
            if self.clients.is_marker(record) {
                continue;
            }
            let readings = self.groups.readings.entry(consumer.settings.group.clone()).or_default();
            let reading = readings.entry(partition.clone()).or_default();
            // Records of aborted transactions count as read.
            let is_new = reading.records.insert(record);
            if visible.as_ref().is_none_or(|all| all.contains(&offset)) {
                reading.repeated += u64::from(!is_new);
                consumer.records_left = consumer.records_left.map(|left| left - 1);
                consumer.received.push(Received {
                    partition: partition.clone(),
                    offset,
                    key: self.clients.key(record).map(str::to_owned),
                    value: self.text(record),
                });
            }
        }
        consumer.positions.insert(partition.clone(), next);
    }

    pub(crate) fn leader_of(&self, name: &TopicPartition) -> Option<(BrokerId, Partition)> {
        let place = partition(self.timed.world.config(), name)?;
        Some((self.working_leader(place)?, place))
    }

    /// Drops the positions of partitions that the member no longer owns. It commits first, unless it has lost its generation.
    pub(super) fn release(&mut self, consumer: &mut Consumer) {
        self.groups.announce(consumer);
        let owned = &consumer.member.owned;
        if consumer
            .positions
            .keys()
            .all(|partition| owned.contains(&requested(partition)))
        {
            return;
        }
        if consumer.settings.auto_commit.is_some() {
            self.renew_offsets(consumer);
            self.commit_positions(consumer, self.synchronously());
        }
        for offsets in [&mut consumer.positions, &mut consumer.committed] {
            offsets.retain(|partition, _| consumer.member.owned.contains(&requested(partition)));
        }
    }

    /// Asks for the committed offsets of new partitions. The Java client always asks for stable ones (KIP-447).
    pub(super) fn fetch_offsets(&mut self, consumer: &mut Consumer) {
        let is_due = self.timed.now() >= consumer.next_fetch && !consumer.awaits(Purpose::Fetch);
        if !is_due || consumer.member.owned.len() == consumer.positions.len() || !self.finds_coordinator(consumer) {
            return;
        }
        let owned = consumer.member.owned.iter();
        let new: Partitions = owned
            .filter(|one| !consumer.positions.contains_key(&responded(one)))
            .cloned()
            .collect();
        let ConsumerSettings { library, isolation, .. } = consumer.settings;
        let request = Request::Fetch {
            partitions: Some(new),
            require_stable: library == Library::Java && self.version() >= (2, 5)
                || isolation == Isolation::ReadCommitted,
        };
        self.send_for(consumer, Purpose::Fetch, request, Tries::Once);
    }

    /// Sets the positions of new partitions. The consumer asks again for those with an unstable offset or without a leader.
    pub(super) fn acquire(&mut self, consumer: &mut Consumer, fetched: Fetched) {
        let now = self.timed.now();
        for (partition, offset) in fetched
            .into_iter()
            .filter(|(one, _)| consumer.member.owned.contains(one))
        {
            let (partition, stored) = (
                responded(&partition),
                offset.map(|found| found.map(|found| found.offset)),
            );
            let position = match stored {
                Ok(None) if consumer.settings.requires_offset => {
                    consumer.failure = Some("NoOffsetForPartitionException".to_owned());
                    return;
                }
                Ok(stored) => stored.or_else(|| self.first_position(&partition, &consumer.settings)),
                Err(_) => None,
            };
            let (Some(position), Ok(stored)) = (position, stored) else {
                consumer.next_fetch = now + POLL;
                continue;
            };
            self.note_new_owner(&consumer.settings.group, &partition, stored, position);
            consumer
                .committed
                .extend(stored.map(|offset| (partition.clone(), offset)));
            consumer.positions.insert(partition, position);
            consumer.next_commit = now + consumer.settings.auto_commit.unwrap_or_default();
        }
    }

    /// Notes where a group begins to read a partition, and a stored offset that is not the last acknowledged one.
    fn note_new_owner(&mut self, group: &str, partition: &TopicPartition, stored: Option<i64>, first: i64) {
        let readings = self.groups.readings.entry(group.to_owned()).or_default();
        let begun = || Reading {
            first,
            ..Reading::default()
        };
        readings.entry(partition.clone()).or_insert_with(begun);
        let acked = self.acked_offsets(group).get(partition).copied();
        // A suspended consumer may read a response from before the last commit.
        let is_outdated = || acked == self.committed(group).get(partition).copied();
        if acked.is_some() && acked != stored && !is_outdated() && !self.has_unconfirmed(group) {
            self.groups
                .misplaced
                .entry(group.to_owned())
                .or_default()
                .push(GroupOffset {
                    partition: partition.to_string(),
                    acked,
                    committed: stored,
                    end: stored.unwrap_or_default(),
                });
        }
    }

    /// Returns the offset that `auto.offset.reset` selects. `None` without a leader.
    fn reset_position(&self, partition: &TopicPartition, settings: &ConsumerSettings) -> Option<i64> {
        let (leader, place) = self.leader_of(partition)?;
        let log = self.log(leader, place)?;
        let position = match settings.isolation {
            _ if settings.from_beginning => log.start(),
            Isolation::ReadCommitted => self.last_stable_offset(place, log.high_watermark()),
            Isolation::ReadUncommitted => log.high_watermark(),
        };
        let since = settings
            .reset_age
            .map(|age| self.time_of_day() - (age.as_us() / 1_000).cast_signed());
        let recent = since.and_then(|since| self.offset_at(partition, Position::Time(since)));
        Some(recent.unwrap_or(position.0.into()))
    }

    /// Returns the offset at which a consumer without a committed offset begins. `None` without a leader.
    fn first_position(&mut self, partition: &TopicPartition, settings: &ConsumerSettings) -> Option<i64> {
        let offset = self.reset_position(partition, settings)?;
        if Some(offset) > self.offset_at(partition, Position::Start) {
            let client = &settings.client;
            let text =
                format!("consumer {client}: has no offset for {partition}, and skips the records before {offset}");
            self.guide.noted(self.timed.now(), text);
        }
        Some(offset)
    }

    /// Commits the positions of a consumer that have changed.
    ///
    /// Differs from Kafka: the Java client commits all positions each time. [`Self::renew_offsets`] and [`Self::commit_again`] make up for it.
    pub(super) fn commit_positions(&mut self, consumer: &mut Consumer, tries: Tries) {
        let mut changed = consumer.positions.clone();
        changed.retain(|partition, offset| consumer.committed.get(partition) != Some(offset));
        self.commit(consumer, changed, tries);
    }

    /// Repeats the last automatic commit if it is old, so that its offsets do not expire early after the consumer stops.
    pub(super) fn renew_offsets(&mut self, consumer: &mut Consumer) {
        let age = self.timed.now().saturating_since(consumer.last_commit);
        let repeats = consumer.settings.library == Library::Java && consumer.settings.auto_commit.is_some();
        if repeats && !consumer.is_paused && age * 100 > self.group_config().retention {
            self.commit(consumer, consumer.committed.clone(), Tries::Once);
        }
    }

    /// Lets the Java clients of a group include all positions in their next commit, because the coordinator may have lost offsets.
    pub(super) fn commit_again(&mut self, group: &str) {
        let consumers = self.groups.consumers.values_mut();
        let own = consumers.filter(|one| one.settings.group == group && one.settings.library == Library::Java);
        own.for_each(|one| one.committed.clear());
    }

    /// Sends a commit. It fails at once without a generation.
    pub(super) fn commit(&mut self, consumer: &mut Consumer, offsets: Positions, tries: Tries) {
        if offsets.is_empty() {
            return;
        }
        let entry = |(partition, offset): (&TopicPartition, &i64)| (requested(partition), Committed::at(*offset));
        let request = Request::Commit(Commit {
            sender: consumer.member.sender(&consumer.requests),
            producer: None,
            offsets: offsets.iter().map(entry).collect(),
        });
        if consumer.member.generation.is_some() {
            self.send_for(consumer, Purpose::Commit, request, tries);
            consumer.committed.extend(offsets);
            consumer.last_commit = self.timed.now();
        } else {
            self.groups.refused += 1;
        }
    }
}

/// Describes the records that a consumer has read: `3 records of t-0, 1 record of t-2`.
fn reads(new: &[Received]) -> Option<String> {
    let mut counts: BTreeMap<&TopicPartition, usize> = BTreeMap::new();
    for record in new {
        *counts.entry(&record.partition).or_default() += 1;
    }
    let count = |(partition, count): (&&TopicPartition, &usize)| match count {
        1 => format!("1 record of {partition}"),
        _ => format!("{count} records of {partition}"),
    };
    let counts: Vec<String> = counts.iter().map(count).collect();
    (!counts.is_empty()).then(|| counts.join(", "))
}
