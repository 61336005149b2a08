//! The offsets of a consumer: where it begins, and what it commits. Kafka: `ConsumerCoordinator`.

use alloc::collections::BTreeMap;
use alloc::vec::Vec;

use sim_core::Instant;

use super::state::{Consumer, Cursor, Delivery, Fatal, Host, Notice, Offsets, POLL, Purpose, ResetPolicy};
use crate::coordinator::group::assignor::Library;
use crate::coordinator::group::{Committed, Fetched};
use crate::coordinator::{Partitions, TopicPartition};
use crate::library::subscription::{commit_request, fetch_request, fetched_position, follow_assignment};
use crate::state::application::Position;
use crate::terms::ids::{LeaderEpoch, Offset};

impl Consumer {
    /// Gives the application the records that have arrived, asks for the next ones, and commits if that is due.
    pub fn poll(&mut self, host: &mut impl Host) {
        if !self.polls() || self.failure.is_some() {
            return;
        }
        let processed = self.collect(host);
        if self.polls() && self.failure.is_none() {
            self.refresh_metadata(host);
            self.fetch(host);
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

    /// Commits offsets that the application names. They have no leader epochs.
    pub fn commit(&mut self, host: &mut impl Host, offsets: Offsets, delivery: Delivery) {
        self.send_commit(host, offsets, &BTreeMap::new(), delivery);
    }

    /// Sends a commit with the leader epochs of these cursors. It fails at once without a generation.
    fn send_commit(
        &mut self,
        host: &mut impl Host,
        offsets: Offsets,
        cursors: &BTreeMap<TopicPartition, Cursor>,
        delivery: Delivery,
    ) {
        if offsets.is_empty() {
            return;
        }
        if self.member.generation.is_none() {
            return host.notice(Notice::CommitFailed);
        }
        let entry = |(partition, offset): (&TopicPartition, &i64)| {
            let is_position = self.offset(partition).is_some_and(|own| i64::from(own.0) == *offset);
            let epoch = cursors.get(partition).and_then(|cursor| cursor.epoch);
            let committed = Committed {
                leader_epoch: epoch.filter(|_| is_position).map(LeaderEpoch::signed),
                ..Committed::at(*offset)
            };
            (partition.clone(), committed)
        };
        let request = commit_request(&self.member, &self.settings.member, offsets.iter().map(entry).collect());
        self.send(host, Purpose::Commit, request, delivery);
        self.committed.extend(offsets);
        self.last_commit = host.now();
    }

    /// Commits the positions that have changed.
    ///
    /// Differs from Kafka: in a timed run, a consumer normally commits only changed offsets. It commits all of them
    /// after a failover, and before it stops if its last commit is old. The Java client commits all offsets each time.
    pub fn commit_positions(&mut self, host: &mut impl Host, delivery: Delivery) {
        let changed = self.uncommitted().collect();
        self.send_commit(host, changed, &self.cursors.clone(), delivery);
    }

    /// Returns the times of its next heartbeat, and of its next automatic commit with an offset.
    pub fn timers(&self) -> impl Iterator<Item = Instant> {
        self.will_commit()
            .then_some(self.next_commit)
            .into_iter()
            .chain([self.next_heartbeat])
    }

    /// Returns true if its next automatic commit has an offset.
    pub(super) fn will_commit(&self) -> bool {
        self.settings.auto_commit.is_some() && self.uncommitted().next().is_some()
    }

    /// Repeats the last automatic commit if it is old, so that its offsets do not expire early after the consumer stops.
    pub fn renew_offsets(&mut self, host: &mut impl Host) {
        let age = host.now().saturating_since(self.last_commit);
        let repeats = self.settings.member.library == Library::Java && self.settings.auto_commit.is_some();
        if repeats && age * 100 > self.settings.retention {
            self.send_commit(host, self.committed.clone(), &self.cursors.clone(), Delivery::Once);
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
        self.cursors.retain(|partition, _| partition.topic != topic);
        self.leaders.retain(|partition, _| partition.topic != topic);
    }

    fn uncommitted(&self) -> impl Iterator<Item = (TopicPartition, i64)> {
        let offsets = self.offsets().map(|(partition, offset)| (partition, offset.0.into()));
        let changed = offsets.filter(|(partition, offset)| self.committed.get(partition) != Some(offset));
        changed.map(|(partition, offset)| (partition.clone(), offset))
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
        self.cursors.retain(|one, _| self.member.owned.contains(one));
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
                Position::Latest => {}
                Position::At(first) => {
                    let stored = fetched[&partition].as_ref().ok().and_then(Option::as_ref);
                    self.begin(host, partition, stored, first);
                }
            }
        }
    }

    /// Begins at a committed offset, or at the one that `auto.offset.reset` has selected.
    pub(super) fn begin(
        &mut self,
        host: &mut impl Host,
        partition: TopicPartition,
        stored: Option<&Committed>,
        first: Offset,
    ) {
        let epoch = stored.and_then(|stored| Some(LeaderEpoch(stored.leader_epoch?.try_into().ok()?)));
        let stored = stored.map(|stored| stored.offset);
        self.committed.extend(stored.map(|offset| (partition.clone(), offset)));
        self.seek(&partition, first, epoch);
        self.see_epoch(&partition, epoch.unwrap_or_default());
        self.next_commit = host.now() + self.settings.auto_commit.unwrap_or_default();
        host.notice(Notice::Begins {
            partition,
            stored,
            first,
        });
    }
}
