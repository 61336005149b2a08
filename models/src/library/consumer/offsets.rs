//! The offsets of a consumer: where it begins, how far it has read, and what it commits. Kafka: `ConsumerCoordinator`, `Fetcher`.

use alloc::vec::Vec;

use super::state::{Consumer, Delivery, Fatal, Host, Notice, Offsets, POLL, Purpose, Read, ResetPolicy};
use crate::coordinator::group::Fetched;
use crate::coordinator::group::assignor::Library;
use crate::coordinator::{Partitions, TopicPartition};
use crate::library::subscription::{commit_request, fetch_request, fetched_position, follow_assignment};
use crate::state::application::Position;
use crate::terms::Offset;

impl Consumer {
    /// Reads all partitions, and commits if that is due.
    pub fn poll(&mut self, host: &mut impl Host) {
        if !self.polls() || self.failure.is_some() {
            return;
        }
        let mut processed = Offsets::new();
        for (partition, position) in self.positions.clone() {
            let from = match position {
                Position::At(offset) => Some(offset),
                Position::Latest => self.begin_by_policy(host, &partition),
                Position::Unknown | Position::Missing => None,
            };
            let last = from.and_then(|from| self.read(host, &partition, from));
            processed.extend(last.map(|last| (partition, i64::from(last.0) + 1)));
        }
        if self.settings.commits_records {
            self.commit(host, processed, Delivery::Repeated);
        }
        if let Some(interval) = self.settings.auto_commit
            && host.now() >= self.next_commit
            && host.find_coordinator()
        {
            self.next_commit = host.now() + interval;
            self.commit_positions(host, Delivery::Once);
        }
    }

    /// Sends a commit. It fails at once without a generation.
    pub fn commit(&mut self, host: &mut impl Host, offsets: Offsets, delivery: Delivery) {
        if offsets.is_empty() {
            return;
        }
        if self.member.generation.is_none() {
            return host.notice(Notice::CommitFailed);
        }
        let request = commit_request(&self.member, &self.settings.member, offsets.clone());
        self.send(host, Purpose::Commit, request, delivery);
        self.committed.extend(offsets);
        self.last_commit = host.now();
    }

    /// Commits the positions that have changed.
    ///
    /// Differs from Kafka: the Java client commits all positions each time. [`Self::renew_offsets`] and [`Self::commit_again`] make up for it.
    pub fn commit_positions(&mut self, host: &mut impl Host, delivery: Delivery) {
        let changed = self.uncommitted().collect();
        self.commit(host, changed, delivery);
    }

    /// Returns true if its next automatic commit has an offset.
    pub fn will_commit(&self) -> bool {
        self.settings.auto_commit.is_some() && self.uncommitted().next().is_some()
    }

    /// Repeats the last automatic commit if it is old, so that its offsets do not expire early after the consumer stops.
    pub fn renew_offsets(&mut self, host: &mut impl Host) {
        let age = host.now().saturating_since(self.last_commit);
        let repeats = self.settings.member.library == Library::Java && self.settings.auto_commit.is_some();
        if repeats && age * 100 > self.settings.retention {
            self.commit(host, self.committed.clone(), Delivery::Once);
        }
    }

    /// Lets the Java client include all positions in its next commit, because the coordinator may have lost offsets.
    pub fn commit_again(&mut self) {
        if self.settings.member.library == Library::Java {
            self.committed.clear();
        }
    }

    /// Drops the offsets of a deleted topic.
    pub fn drop_topic(&mut self, topic: &str) {
        self.positions.retain(|partition, _| partition.topic != topic);
        self.committed.retain(|partition, _| partition.topic != topic);
    }

    fn uncommitted(&self) -> impl Iterator<Item = (TopicPartition, i64)> {
        let offsets = self.offsets().map(|(partition, offset)| (partition, offset.0.into()));
        let changed = offsets.filter(|(partition, offset)| self.committed.get(partition) != Some(offset));
        changed.map(|(partition, offset)| (partition.clone(), offset))
    }

    /// Reads a partition, after a reset if the position is out of range. Returns the offset of the last record.
    fn read(&mut self, host: &mut impl Host, partition: &TopicPartition, from: Offset) -> Option<Offset> {
        let mut read = host.read(partition, from, self.records_left)?;
        if read == Read::OutOfRange {
            if self.settings.reset == ResetPolicy::Fail {
                self.failure = Some(Fatal::OutOfRange);
                return None;
            }
            let to = host.list_offset(partition, self.settings.reset)?;
            read = host.read(partition, to, self.records_left)?;
            let partition = partition.clone();
            host.notice(Notice::Reset { partition, from, to });
        }
        let Read::Records { count, last, next } = read else {
            return None;
        };
        self.records_left = self.records_left.map(|left| left - count);
        *self.positions.get_mut(partition)? = Position::At(next);
        last
    }

    /// Calls the rebalance listener for the changes since its last call. Kafka: `ConsumerRebalanceListener`.
    pub(super) fn announce(&mut self, host: &mut impl Host) {
        if self.announced == self.member.owned {
            return;
        }
        let before = core::mem::replace(&mut self.announced, self.member.owned.clone());
        let gone = self.member.generation.map_or("lost", |_| "revoked");
        for (verb, partitions) in [
            (gone, &before - &self.announced),
            ("assigned", &self.announced - &before),
        ] {
            if !partitions.is_empty() {
                host.notice(Notice::Listener(verb, partitions));
            }
        }
    }

    /// Gives the positions the partitions of the member. It commits before it drops one, unless it has lost its generation.
    pub(super) fn follow_assignment(&mut self, host: &mut impl Host) {
        self.announce(host);
        if self.positions.keys().eq(&self.member.owned) {
            return;
        }
        let revokes = self.offsets().any(|(one, _)| !self.member.owned.contains(one));
        if revokes && self.settings.auto_commit.is_some() {
            self.renew_offsets(host);
            self.commit_positions(host, Delivery::Repeated);
        }
        follow_assignment(&mut self.positions, self.member.owned.iter().cloned());
        self.committed.retain(|one, _| self.member.owned.contains(one));
    }

    /// Asks for the committed offsets of new partitions.
    pub(super) fn fetch_offsets(&mut self, host: &mut impl Host) {
        let new: Partitions = self.without_position().cloned().collect();
        let is_due = host.now() >= self.next_fetch && !self.awaits(Purpose::Fetch);
        if is_due && !new.is_empty() && host.find_coordinator() {
            let request = fetch_request(new, self.settings.require_stable);
            self.send(host, Purpose::Fetch, request, Delivery::Once);
        }
    }

    fn without_position(&self) -> impl Iterator<Item = &TopicPartition> {
        let positions = self.positions.iter();
        positions.filter_map(|(partition, position)| (*position == Position::Unknown).then_some(partition))
    }

    /// Sets the positions of new partitions. The consumer asks again for those with an unstable offset.
    pub(super) fn take_offsets(&mut self, host: &mut impl Host, fetched: &Fetched) {
        let reset = match self.settings.reset {
            ResetPolicy::Fail => Position::Missing,
            ResetPolicy::Earliest | ResetPolicy::Latest | ResetPolicy::Age(_) => Position::Latest,
        };
        let is_meant = |one: &&TopicPartition| fetched.contains_key(one) && self.member.owned.contains(one);
        for partition in self.without_position().filter(is_meant).cloned().collect::<Vec<_>>() {
            let position = fetched_position(fetched, &partition, reset);
            self.positions.insert(partition.clone(), position);
            match position {
                Position::Unknown => self.next_fetch = host.now() + POLL,
                Position::Missing => return self.failure = Some(Fatal::NoOffset),
                Position::Latest => drop(self.begin_by_policy(host, &partition)),
                Position::At(first) => self.begin(host, partition, Some(first.0.into()), first),
            }
        }
    }

    /// Begins at the offset that `auto.offset.reset` selects, if the partition has a leader.
    fn begin_by_policy(&mut self, host: &mut impl Host, partition: &TopicPartition) -> Option<Offset> {
        let first = host.list_offset(partition, self.settings.reset)?;
        self.begin(host, partition.clone(), None, first);
        Some(first)
    }

    fn begin(&mut self, host: &mut impl Host, partition: TopicPartition, stored: Option<i64>, first: Offset) {
        self.committed.extend(stored.map(|offset| (partition.clone(), offset)));
        self.positions.insert(partition.clone(), Position::At(first));
        self.next_commit = host.now() + self.settings.auto_commit.unwrap_or_default();
        host.notice(Notice::Begins {
            partition,
            stored,
            first,
        });
    }
}
