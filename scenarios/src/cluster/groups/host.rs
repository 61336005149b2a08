//! The process around a [`Consumer`]: its connections, its application and its log.

use std::collections::BTreeMap;

use models::coordinator::TopicPartition as Requested;
use models::coordinator::group::{Membership, Request};
use models::library::consumer::{Consumer, Delivery, Host, Notice, Purpose, Read, ResetPolicy};
use models::terms::ids::Offset;
use sim_core::Instant;

use super::{COMMIT_TIMEOUT, Process, Received, responded};
use crate::cluster::Cluster;
use crate::cluster::coordinators::{Call, Sender, Tries};
use crate::cluster::driver::Guide;
use crate::command::tools::admin::Position;
use crate::groups::Protocol;
use crate::scenario::event::Isolation;
use crate::tools::TopicPartition;

/// A process in its cluster, during one call of its consumer.
pub(super) struct ConsumerHost<'a, 'c, G> {
    cluster: &'a mut Cluster<'c, G>,
    process: &'a mut Process,
}

impl Process {
    pub(super) fn host<'a, 'c, G>(&'a mut self, cluster: &'a mut Cluster<'c, G>) -> ConsumerHost<'a, 'c, G> {
        ConsumerHost { cluster, process: self }
    }
}

impl<'c, G: Guide<'c>> ConsumerHost<'_, 'c, G> {
    /// Adds a line about this consumer to the journal.
    pub(super) fn log(&mut self, text: &str) {
        let line = format!("consumer {}: {text}", self.process.settings.client);
        self.cluster.guide.noted(self.cluster.timed.now(), line);
    }

    /// Lets the consumer poll, and adds a line about its records: `reads 3 records of t-0, 1 record of t-2`.
    pub(super) fn poll(&mut self, consumer: &mut Consumer) {
        let known = self.process.received.len();
        consumer.poll(self);
        let mut counts: BTreeMap<&TopicPartition, usize> = BTreeMap::new();
        for record in &self.process.received[known..] {
            *counts.entry(&record.partition).or_default() += 1;
        }
        let count = |(partition, count): (&&TopicPartition, &usize)| match count {
            1 => format!("1 record of {partition}"),
            _ => format!("{count} records of {partition}"),
        };
        let counts: Vec<String> = counts.iter().map(count).collect();
        if !counts.is_empty() {
            self.log(&format!("reads {}", counts.join(", ")));
        }
    }

    /// Notes a call of the application, if a caller collects them.
    pub(super) fn call_back(&mut self, text: String) {
        if let Some(callbacks) = &mut self.cluster.groups.callbacks {
            callbacks.push((self.process.settings.client.clone(), text));
        }
    }
}

impl<'c, G: Guide<'c>> Host for ConsumerHost<'_, 'c, G> {
    fn now(&self) -> Instant {
        self.cluster.now()
    }

    fn partition_count(&self, topic: &str) -> u32 {
        self.cluster.partition_count(topic)
    }

    fn find_coordinator(&mut self) -> bool {
        let found = self
            .cluster
            .find_leader(Sender::Consumer(self.process.number), self.process.home);
        match found {
            Ok(broker)
                if self
                    .process
                    .coordinator
                    .replace(broker)
                    .is_some_and(|last| last != broker) =>
            {
                self.log(&format!("finds its coordinator on broker {broker}"));
            }
            Ok(_) => {}
            Err(at) => self.cluster.groups.next_check = self.cluster.groups.next_check.min(at),
        }
        found.is_ok()
    }

    fn reaches_coordinator(&self) -> bool {
        self.cluster.reached_coordinator(self.process).is_some()
    }

    fn draw_id(&mut self) -> String {
        let (cluster, settings) = (&mut *self.cluster, &self.process.settings);
        let membership = cluster.current_group(&settings.group).map(|own| &own.membership);
        let is_upgraded = matches!(membership, Some(Membership::Consumer(group)) if !group.members.is_empty());
        cluster.groups.ids += 1;
        let number = cluster.groups.ids;
        let rank = cluster.guide.member_rank(&settings.group, &settings.client);
        match settings.protocol == Protocol::Classic && !is_upgraded {
            true => uuid(number, rank),
            false => base64(number, rank.unwrap_or(number)),
        }
    }

    fn send(&mut self, purpose: Purpose, mut request: Request, delivery: Delivery) {
        // Only a position behind a record that was read has a leader epoch. An application names none for its own offsets.
        if let (Request::Commit(commit), false) = (&mut request, self.process.settings.commits_records) {
            for (partition, own) in &mut commit.offsets {
                let (partition, mut readings) = (
                    responded(partition),
                    self.cluster.readings(&self.process.settings.group),
                );
                let has_read = readings.any(|(name, reading)| *name == partition && reading.first < own.offset);
                own.leader_epoch = self.cluster.epoch_before(&partition, own.offset).filter(|_| has_read);
            }
        }
        let tries = match delivery {
            Delivery::Once => Tries::Once,
            Delivery::Repeated => Tries::Until(self.now() + COMMIT_TIMEOUT),
        };
        let (sender, call) = (
            Sender::Consumer(self.process.number),
            Call::Group(self.process.settings.group.clone(), request),
        );
        let number = self.cluster.request(sender, self.process.home, call, tries);
        self.cluster.groups.purposes.insert(number, purpose);
    }

    fn list_offset(&self, partition: &Requested, policy: ResetPolicy) -> Option<Offset> {
        let (cluster, partition) = (&*self.cluster, responded(partition));
        let (leader, place) = cluster.leader_of(&partition)?;
        let log = cluster.log(leader, place)?;
        let end = || match self.process.settings.isolation {
            Isolation::ReadCommitted => cluster.last_stable_offset(place, log.high_watermark()),
            Isolation::ReadUncommitted => log.high_watermark(),
        };
        Some(match policy {
            ResetPolicy::Earliest => log.start(),
            ResetPolicy::Latest | ResetPolicy::Fail => end(),
            ResetPolicy::Age(age) => {
                let since = cluster.time_of_day() - (age.as_us() / 1_000).cast_signed();
                let recent = cluster.offset_at(&partition, Position::Time(since));
                recent.map_or_else(end, |offset| Offset(offset as u32))
            }
        })
    }

    fn read(&mut self, partition: &Requested, from: Offset, limit: Option<u32>) -> Option<Read> {
        let (cluster, settings, partition) = (&mut *self.cluster, &self.process.settings, responded(partition));
        let (leader, place) = cluster.leader_of(&partition)?;
        let log = cluster.log(leader, place)?;
        let high_watermark = log.high_watermark();
        if !(log.start()..=high_watermark).contains(&from) {
            return Some(Read::OutOfRange);
        }
        let is_limited = settings.isolation == Isolation::ReadCommitted && from < high_watermark;
        let visible = is_limited.then(|| cluster.committed_offsets(&partition));
        let end = is_limited.then(|| cluster.last_stable_offset(place, high_watermark));
        let end = end.unwrap_or(high_watermark);
        let (mut count, mut last, mut next) = (0, None, end.max(from));
        for (offset, record) in cluster.readable(leader, place, from) {
            if offset >= end || Some(count) == limit {
                next = next.min(offset);
                break;
            }
            if cluster.clients.is_marker(record) {
                continue;
            }
            let readings = cluster.groups.readings.entry(settings.group.clone()).or_default();
            let reading = readings.entry(partition.clone()).or_default();
            // Records of aborted transactions count as read.
            let is_new = reading.records.insert(record);
            if visible.as_ref().is_none_or(|all| all.contains(&offset.0.into())) {
                reading.repeated += u64::from(!is_new);
                (count, last) = (count + 1, Some(offset));
                self.process.received.push(Received {
                    partition: partition.clone(),
                    offset: offset.0.into(),
                    key: cluster.clients.key(record).map(str::to_owned),
                    value: cluster.text(record),
                });
            }
        }
        Some(Read::Records { count, last, next })
    }

    fn notice(&mut self, notice: Notice) {
        match notice {
            Notice::Listener(verb, partitions) => {
                let partitions: Vec<String> = partitions.iter().map(ToString::to_string).collect();
                self.call_back(format!("{verb} {}", partitions.join(" ")));
            }
            Notice::SessionOver => self.log("loses its partitions, because its session is over without a coordinator"),
            Notice::PollOver => self.log("leaves, because it has not polled in time"),
            Notice::Reset { partition, from, to } => {
                self.log(&format!(
                    "offset {from} of {partition} is out of range, continues at {to}"
                ));
            }
            Notice::CommitFailed => self.cluster.groups.refused += 1,
            Notice::Begins {
                partition,
                stored,
                first,
            } => {
                let (partition, first) = (responded(&partition), i64::from(first.0));
                if stored.is_none() && Some(first) > self.cluster.offset_at(&partition, Position::Start) {
                    self.log(&format!(
                        "has no offset for {partition}, and skips the records before {first}"
                    ));
                }
                let group = &self.process.settings.group;
                self.cluster.note_new_owner(group, &partition, stored, first);
            }
        }
    }
}

/// Returns the random part of a member id in a consumer group: 16 bytes in base 64. Ids are in the order of their ranks.
fn base64(number: u32, rank: u32) -> String {
    let mixed = u128::from(number).wrapping_mul(0x9e37_79b9_7f4a_7c15_f39c_c060_5ced_c835);
    let letter = |number: u128| char::from(b'A' + (number % 26) as u8);
    let first = [letter(u128::from(rank) / 26), letter(rank.into())];
    let rest = (0..20).map(|at| letter(mixed >> (6 * at)));
    first.into_iter().chain(rest).collect()
}

/// Returns the random part of a member id in a classic group. Ids with ranks are in their order.
fn uuid(number: u32, rank: Option<u32>) -> String {
    let mixed = u64::from(number).wrapping_mul(0x9e37_79b9_7f4a_7c15);
    let (first, rest) = (rank.unwrap_or(number.wrapping_mul(0x0d35_79b1)), mixed >> 16);
    format!(
        "{first:08x}-{:04x}-4{:03x}-9{:03x}-{rest:012x}",
        mixed & 0xffff,
        mixed >> 20 & 0xfff,
        mixed >> 32 & 0xfff
    )
}
