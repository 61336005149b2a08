//! Commits, fetches, expiry and deletion of offsets. Kafka: `OffsetMetadataManager`.

use alloc::vec::Vec;

use sim_core::Instant;

use super::config::{Config, Expiry};
use super::effect::{Handled, Outbox};
use super::message::{Commit, Committed, Response, Sender};
use super::state::{ClassicGroup, ConsumerMember, Entry, Group, Membership, Offsets, Phase};
use crate::coordinator::error::CoordinatorError;
use crate::coordinator::terms::{Partitions, RequestId, TopicPartition, TxnResult};

/// The time of an offset that has expired when it is loaded.
const EXPIRED: Instant = Instant::from_us(u64::MAX);

impl Offsets {
    pub(super) fn mark_loaded(&mut self, config: &Config) {
        if config.expiry == Expiry::UnusedOrLoaded {
            self.committed
                .values_mut()
                .for_each(|committed| committed.time = EXPIRED);
        }
    }

    /// Returns true without committed offsets and open transactions.
    pub fn is_empty(&self) -> bool {
        self.committed.is_empty() && self.pending.is_empty()
    }

    /// Returns true if an open transaction has an offset for the partition.
    fn is_pending(&self, partition: &TopicPartition) -> bool {
        self.pending.values().any(|offsets| offsets.contains_key(partition))
    }

    /// Applies a replicated entry. Of two offsets, the later entry wins, even if its transaction ends first.
    pub fn replay(&mut self, entry: &Entry) {
        match entry {
            Entry::Offset(partition, Some(committed)) => {
                self.committed.insert(partition.clone(), committed.clone());
                let pending = self
                    .pending
                    .values_mut()
                    .filter_map(|offsets| offsets.get_mut(partition));
                pending.for_each(|replaced| *replaced = None);
            }
            Entry::Offset(partition, None) => {
                self.committed.remove(partition);
                self.pending.retain(|_, offsets| {
                    offsets.remove(partition);
                    !offsets.is_empty()
                });
            }
            Entry::PendingOffset(producer, partition, committed) => {
                let offsets = self.pending.entry(*producer).or_default();
                offsets.insert(partition.clone(), Some(committed.clone()));
            }
            Entry::Marker(producer, outcome) => {
                let offsets = self.pending.remove(producer).filter(|_| *outcome == TxnResult::Commit);
                for (partition, committed) in offsets.into_iter().flatten() {
                    let is_later =
                        |new: &Committed| self.committed.get(&partition).is_none_or(|old| old.time <= new.time);
                    if let Some(committed) = committed.filter(is_later) {
                        self.committed.insert(partition, committed);
                    }
                }
            }
            Entry::Group(_) => {}
        }
    }

    pub(super) fn fetch(&self, partitions: Option<Partitions>, require_stable: bool) -> Response {
        let partitions = partitions.unwrap_or_else(|| self.committed.keys().cloned().collect());
        let offset = |partition: TopicPartition| {
            let offset = if require_stable && self.is_pending(&partition) {
                Err(CoordinatorError::UnstableOffsetCommit)
            } else {
                Ok(self.committed.get(&partition).cloned())
            };
            (partition, offset)
        };
        Response::Fetched(partitions.into_iter().map(offset).collect())
    }
}

impl ConsumerMember {
    /// Returns true if the member has had all these partitions since an earlier epoch.
    fn has_had(&self, partitions: &[&TopicPartition], epoch: i32) -> bool {
        let is_kept = |partition: &&TopicPartition| self.since.get(*partition).is_some_and(|since| *since <= epoch);
        epoch < self.epoch && partitions.iter().all(is_kept)
    }
}

impl Group {
    /// Returns the error that this sender gets for a commit of a partition outside a transaction.
    ///
    /// # Errors
    /// If the sender is no member of the current generation, and the group has members.
    pub fn accepts_commit(
        &self,
        sender: &Sender,
        partition: &TopicPartition,
        config: &Config,
    ) -> Result<(), CoordinatorError> {
        self.validate_commit(sender, &[partition], false, config)
    }

    /// Kafka: `validateOffsetCommit` of `ClassicGroup` and `ConsumerGroup`.
    fn validate_commit(
        &self,
        sender: &Sender,
        partitions: &[&TopicPartition],
        is_transactional: bool,
        config: &Config,
    ) -> Handled {
        let is_empty = self.membership.phase().is_none_or(|phase| phase == Phase::Empty);
        let is_outside = *sender == Sender::default();
        if !config.safeguards.fencing || sender.generation < 0 && is_empty || is_outside && is_transactional {
            return Ok(());
        }
        match &self.membership {
            Membership::Absent if config.release.reports_missing_groups && !is_transactional => {
                Err(CoordinatorError::GroupIdNotFound)
            }
            Membership::Absent => Err(CoordinatorError::IllegalGeneration),
            Membership::Classic(group) => {
                group.validate_generation(sender)?;
                if group.phase == Phase::CompletingRebalance && !is_transactional {
                    Err(CoordinatorError::RebalanceInProgress)
                } else {
                    Ok(())
                }
            }
            Membership::Consumer(group) => match group.member(&sender.member, None)? {
                member if member.epoch == sender.generation => Ok(()),
                member if config.release.accepts_older_epochs && member.has_had(partitions, sender.generation) => {
                    Ok(())
                }
                member if member.classic.is_some() || is_transactional => Err(CoordinatorError::IllegalGeneration),
                _ => Err(CoordinatorError::StaleMemberEpoch),
            },
        }
    }

    pub(super) fn commit(&mut self, request: RequestId, commit: Commit, out: &mut Outbox<'_>) -> Handled {
        let (config, time) = (out.context.config, out.context.now);
        let partitions: Vec<&TopicPartition> = commit.offsets.iter().map(|(partition, _)| partition).collect();
        self.validate_commit(&commit.sender, &partitions, commit.producer.is_some(), config)?;
        match &self.membership {
            Membership::Absent => self.membership = Membership::Classic(ClassicGroup::default()),
            Membership::Classic(group) if commit.producer.is_none() => group.extend_session(&commit.sender.member, out),
            Membership::Classic(_) | Membership::Consumer(_) => {}
        }
        let entry = |(partition, committed)| {
            let committed = Committed { time, ..committed };
            match commit.producer {
                Some(producer) => Entry::PendingOffset(producer, partition, committed),
                None => Entry::Offset(partition, Some(committed)),
            }
        };
        out.append(commit.offsets.into_iter().map(entry).collect(), None);
        if config.safeguards.replicated_commits {
            out.respond_when_replicated(request, Response::Done);
        } else {
            out.respond(request, Response::Done);
        }
        Ok(())
    }

    pub(super) fn delete_offsets(&self, request: RequestId, partitions: Partitions, out: &mut Outbox<'_>) -> Handled {
        match &self.membership {
            Membership::Absent => return Err(CoordinatorError::GroupIdNotFound),
            Membership::Classic(group) if group.phase != Phase::Empty && !group.has_consumers() => {
                return Err(CoordinatorError::NonEmptyGroup);
            }
            Membership::Classic(_) | Membership::Consumer(_) => {}
        }
        let topics = self.membership.topics();
        if topics.is_none_or(|topics| partitions.iter().any(|partition| topics.contains(&partition.topic))) {
            return Err(CoordinatorError::GroupSubscribedToTopic);
        }
        out.append(self.tombstones(|partition| partitions.contains(partition), out), None);
        out.respond_when_replicated(request, Response::Done);
        Ok(())
    }

    pub(super) fn delete(&mut self, request: RequestId, out: &mut Outbox<'_>) -> Handled {
        if self.membership.phase().ok_or(CoordinatorError::GroupIdNotFound)? != Phase::Empty {
            return Err(CoordinatorError::NonEmptyGroup);
        }
        let mut entries = self.tombstones(|_| true, out);
        self.membership = Membership::Absent;
        entries.push(Entry::Group(Membership::Absent));
        out.append(entries, None);
        out.respond_when_replicated(request, Response::Done);
        Ok(())
    }

    pub(super) fn delete_topic(&self, topic: &str, out: &mut Outbox<'_>) {
        out.append(self.tombstones(|partition| partition.topic == topic, out), None);
    }

    /// Returns the entries that delete these offsets, including those of open transactions and of appends in flight.
    fn tombstones(&self, is_deleted: impl Fn(&TopicPartition) -> bool, out: &Outbox<'_>) -> Vec<Entry> {
        let mut latest = self.offsets.clone();
        let written = out.writes.iter().flat_map(|write| &write.offsets);
        written.for_each(|entry| latest.replay(entry));
        let pending = latest.pending.into_values().flat_map(|offsets| offsets.into_keys());
        let all: Partitions = latest.committed.into_keys().chain(pending).filter(is_deleted).collect();
        all.into_iter()
            .map(|partition| Entry::Offset(partition, None))
            .collect()
    }

    /// Returns the earliest time at which a check of the retention deletes an offset or the group. It may have passed.
    pub fn next_expiry(&self, config: &Config) -> Option<Instant> {
        if self.membership.phase()? == Phase::Empty
            && self.offsets.committed.is_empty()
            && !self.is_kept_by_transaction(config)
        {
            return Some(Instant::ZERO);
        }
        self.expiries(config).map(|(_, at)| at).min()
    }

    fn is_kept_by_transaction(&self, config: &Config) -> bool {
        let is_checked = config.safeguards.pending_keeps_group || !self.offsets.committed.is_empty();
        is_checked && !self.offsets.pending.is_empty()
    }

    /// Returns the offsets that can expire, with their times. Kafka: `offsetExpirationCondition`.
    fn expiries(&self, config: &Config) -> impl Iterator<Item = (&TopicPartition, Instant)> {
        let (topics, emptied) = match &self.membership {
            _ if config.expiry == Expiry::All => (Some([].into()), None),
            Membership::Classic(group) if group.phase == Phase::Empty => (Some([].into()), group.emptied),
            Membership::Classic(group) if config.expiry == Expiry::UnusedOrUnknown && group.delay.is_some() => {
                (Some([].into()), None)
            }
            Membership::Classic(group) if group.phase != Phase::Stable || !group.has_consumers() => (None, None),
            Membership::Absent | Membership::Classic(_) | Membership::Consumer(_) => (self.membership.topics(), None),
        };
        self.offsets.committed.iter().filter_map(move |(partition, committed)| {
            if committed.time == EXPIRED {
                return Some((partition, Instant::ZERO));
            }
            let is_used = topics.as_ref()?.contains(&partition.topic) || self.offsets.is_pending(partition);
            let end = emptied.unwrap_or(committed.time).checked_add(config.retention)?;
            (!is_used).then_some((partition, end))
        })
    }

    /// Deletes expired offsets, and then an empty group without offsets. A group with an append in flight waits for the next check.
    pub(super) fn expire(&mut self, out: &mut Outbox<'_>) {
        if !out.writes.is_empty() {
            return;
        }
        let expired = self
            .expiries(out.context.config)
            .filter(|(_, at)| *at <= out.context.now);
        let mut entries: Vec<Entry> = expired
            .map(|(partition, _)| Entry::Offset(partition.clone(), None))
            .collect();
        let keeps_offsets =
            entries.len() < self.offsets.committed.len() || self.is_kept_by_transaction(out.context.config);
        if !keeps_offsets && self.membership.phase() == Some(Phase::Empty) {
            self.membership = Membership::Absent;
            entries.push(Entry::Group(Membership::Absent));
        }
        out.append(entries, None);
    }
}
