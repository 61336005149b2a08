//! The responses of a replica to requests that change nothing: `Fetch` of consumers, `ListOffsets` and `OffsetsForLeaderEpoch`.

use core::ops::Range;

use super::PartitionSide;
use super::remote_reads::{RemoteReadError, read_remote};
use super::truncation::end_offset_for_epoch;
use crate::config::{Config, MessageFormat, TimeModel};
use crate::message::{EpochEnd, Visible};
use crate::metadata::Cluster;
use crate::rules::RedirectBy;
use crate::state::log::Log;
use crate::state::replica::{Replica, Role};
use crate::state::slots::{Slot, Value};
use crate::state::tiered::RemoteStore;
use crate::terms::Code;
use crate::terms::ids::{BrokerId, LeaderEpoch, Offset, Partition};
use crate::terms::tiered::{RemoteStorage, StoreHealth};
use crate::{Context, World};

/// A replica as a consumer reaches it, with a message of the world or beside it. The controller may have replaced its leader.
pub struct Reader<'a> {
    pub(super) config: &'a Config,
    pub(super) me: BrokerId,
    pub(super) partition: Partition,
    pub(super) cluster: &'a Cluster,
    pub(super) replica: &'a Replica,
    /// The remote segments, if the topic can be tiered.
    pub(super) store: Option<&'a RemoteStore>,
    pub log: &'a Log,
}

impl<'a> Reader<'a> {
    /// Returns the replica of a partition on a broker, if the broker may have one.
    pub fn of(world: &'a World<'_>, me: BrokerId, partition: Partition) -> Option<Self> {
        let slots = [Slot::Image(me), Slot::Replica(me, partition), Slot::Log(me, partition)];
        match world.has(slots[1]).then(|| slots.map(|slot| world.get(slot)))? {
            [Value::Image(image), Value::Replica(replica), Value::Log(log)] => Some(Self {
                config: world.config(),
                me,
                partition,
                cluster: &image.0,
                replica,
                store: remote_store(world, partition),
                log,
            }),
            other => panic!("the slots of a replica hold {other:?}"),
        }
    }

    /// Returns the records in this range that are below the high watermark. Kafka: `Partition.fetchRecords`.
    ///
    /// # Errors
    /// If the replica serves no consumer with this leader epoch, or the range begins outside its log.
    pub fn fetch(&self, current: Option<LeaderEpoch>, wanted: Range<Offset>) -> Result<Visible, Code> {
        self.check_fetch(current)?;
        if wanted.start > self.log.end() || wanted.start < self.log.start() {
            return Err(Code::OffsetOutOfRange);
        }
        if wanted.start < self.log.local_base() {
            return self.fetch_remote(wanted);
        }
        let end = self.log.high_watermark();
        if self.log.has_irregular_files() {
            return self.fetch_irregular(wanted);
        }
        // A read skips missing offsets (rule 2).
        let next_base = self
            .log
            .read_from(wanted.start)
            .first()
            .map_or(wanted.start, |batch| batch.base);
        let skipped = next_base.0.saturating_sub(wanted.start.0);
        Ok(self.between(wanted.start, Offset(wanted.end.0.saturating_add(skipped)).min(end), end))
    }

    /// Returns the records that a Java consumer takes from a damaged log: those before the first invalid batch (rule 3), and of
    /// those only the ones whose offsets rise. Kafka: `CompletedFetch.nextFetchedRecord`.
    #[cold]
    fn fetch_irregular(&self, wanted: Range<Offset>) -> Result<Visible, Code> {
        let end = self.log.high_watermark();
        let mut visible = self.between(wanted.start, wanted.start, end);
        // The read ends at the position of the high watermark in the file, whatever offsets the batches before it have.
        let committed = self
            .log
            .read_from(wanted.start)
            .partition_point(|batch| batch.base < end);
        if committed == 0 {
            return Ok(visible);
        }
        let slice = self
            .log
            .read_slice(wanted.start, committed)
            .map_err(|_| Code::CorruptMessage)?;
        if slice.first_invalid == Some(0) {
            return Err(Code::CorruptMessage);
        }
        let has_epochs = self.config.topic_of(self.partition).format == MessageFormat::WithEpochs;
        let (mut next, most) = (wanted.start, wanted.end.0.saturating_sub(wanted.start.0) as usize);
        for batch in &slice.batches[..slice.first_invalid.unwrap_or(slice.batches.len())] {
            for (offset, record) in batch.offsets() {
                if offset >= next && visible.records.len() < most {
                    visible.records.push((offset, record));
                    visible.last_epoch = has_epochs.then_some(batch.epoch);
                    next = offset.plus(1);
                }
            }
        }
        Ok(visible)
    }

    /// Returns the records in this range from one remote segment. Kafka: `DelayedRemoteFetch`.
    #[cold]
    fn fetch_remote(&self, wanted: Range<Offset>) -> Result<Visible, Code> {
        let ready = self
            .replica
            .remote
            .as_ref()
            .filter(|manager| manager.position.is_some());
        // Differs from Kafka: a consumer's fetch of remote records gets `OFFSET_NOT_AVAILABLE` until the broker has
        // loaded their metadata. Kafka responds with `REPLICA_NOT_AVAILABLE`, but consumers retry after both.
        let (manager, store) = ready.zip(self.store).ok_or(Code::OffsetNotAvailable)?;
        let batches = read_remote(self.log, &manager.metadata, store, wanted.start).map_err(RemoteReadError::code)?;
        if store.health == StoreHealth::Down {
            return Err(Code::UnknownServerError);
        }
        // Kafka does not end a remote read at the high watermark, or where the epoch ends in its own log.
        let mut visible = self.between(wanted.start, wanted.start, self.log.high_watermark());
        for batch in batches.iter().take_while(|batch| batch.base < wanted.end) {
            visible
                .records
                .extend(batch.offsets().filter(|(offset, _)| wanted.contains(offset)));
            visible.last_epoch = Some(batch.epoch);
        }
        Ok(visible)
    }

    /// Returns the last offset that the replica counts as copied to the remote store (KIP-1005).
    pub fn latest_tiered(&self) -> Option<Offset> {
        let manager = self
            .replica
            .remote
            .as_ref()
            .filter(|manager| manager.settings.storage != RemoteStorage::Disabled)?;
        manager.remote_end.0.checked_sub(1).map(Offset)
    }

    /// Returns the log start offset.
    ///
    /// # Errors
    /// If the replica is not the leader in this epoch.
    pub fn start_offset(&self, current: Option<LeaderEpoch>) -> Result<Offset, Code> {
        self.check_named(current)?;
        match self.replica.role {
            Role::Leader(_) => Ok(self.log.start()),
            Role::Follower(_) | Role::Offline => Err(why_not_leader(self.cluster, self.partition)),
        }
    }

    /// Returns the high watermark. Kafka: `Partition.fetchOffsetForTimestamp` for the latest offset.
    ///
    /// # Errors
    /// If the replica is not the leader in this epoch, or its high watermark is still below the start of the epoch (KIP-207).
    pub fn end_offset(&self, current: Option<LeaderEpoch>) -> Result<Offset, Code> {
        self.start_offset(current)?;
        let (rules, end) = (self.cluster.rules(self.config, self.me), self.log.high_watermark());
        match &self.replica.role {
            Role::Leader(leading) if rules.end_offset_gate().is_on() && end < leading.epoch_start => {
                Err(Code::OffsetNotAvailable)
            }
            Role::Leader(_) | Role::Follower(_) | Role::Offline => Ok(end),
        }
    }

    /// Returns the end offset of the epoch `asked`. Kafka: `ReplicaManager.lastOffsetForLeaderEpoch`.
    ///
    /// # Errors
    /// If the replica is not the leader in the epoch `current`.
    pub fn epoch_end(&self, current: Option<LeaderEpoch>, asked: LeaderEpoch) -> Result<EpochEnd, Code> {
        check_epoch(self.replica, current)?;
        match self.replica.role {
            Role::Leader(_) => Ok(end_offset_for_epoch(
                self.log,
                self.cluster.rules(self.config, self.me).truncation(),
                asked,
            )),
            Role::Follower(_) | Role::Offline => Err(Code::NotLeaderOrFollower),
        }
    }

    /// Returns the leader that the response to a fetch with this error names (KIP-951).
    pub fn successor(&self, error: Code) -> Option<(BrokerId, LeaderEpoch)> {
        let has_moved = matches!(error, Code::NotLeaderOrFollower | Code::FencedLeaderEpoch);
        if !has_moved || !names_leaders(self.config, self.cluster, self.me) {
            return None;
        }
        let state = self.cluster.partition(self.partition)?;
        Some((state.leader?, state.leader_epoch))
    }

    pub(super) fn check_fetch(&self, current: Option<LeaderEpoch>) -> Result<(), Code> {
        // Without a replica there is no leader epoch to compare. Kafka: `ReplicaManager.getPartitionOrError`.
        let state = self.cluster.partition(self.partition);
        if self.replica.role != Role::Offline || state.is_some_and(|state| state.replicas.contains(&self.me)) {
            self.check_named(current)?;
        }
        let is_unregistered_leader =
            state.is_some_and(|state| state.leader == Some(self.me)) && self.cluster.broker(self.me).is_none();
        match self.replica.role {
            Role::Leader(_) => Ok(()),
            // A broker accepts connections only after it has registered, although its coordinators have read metadata before.
            Role::Follower(_) if is_unregistered_leader => Err(why_not_leader(self.cluster, self.partition)),
            Role::Follower(_) if self.cluster.rules(self.config, self.me).redirect_by() != RedirectBy::Nobody => Ok(()),
            Role::Follower(_) | Role::Offline => Err(why_not_leader(self.cluster, self.partition)),
        }
    }

    fn check_named(&self, current: Option<LeaderEpoch>) -> Result<(), Code> {
        let checks = self.cluster.rules(self.config, self.me).fetch_epoch().is_on();
        check_epoch(self.replica, current.filter(|_| checks))
    }

    /// Returns the records between two offsets, with the end offset that the consumer gets.
    pub(super) fn between(&self, from: Offset, to: Offset, end: Offset) -> Visible {
        let to = to.min(self.log.readable_end());
        let named = self.config.topic_of(self.partition).format == MessageFormat::WithEpochs;
        let before = from.0.checked_sub(1).and_then(|offset| self.log.at(Offset(offset)));
        let records = || self.log.records(from, to);
        Visible {
            records: records().map(|(offset, record, _)| (offset, record)).collect(),
            last_epoch: records().last().filter(|_| named).map(|(_, _, epoch)| epoch),
            before: before.map(|(record, _)| record),
            topic: self.log.topic(),
            start: self.log.start(),
            end,
            preferred: None,
        }
    }
}

/// Returns the remote segments of a partition, if its topic can be tiered.
pub fn remote_store<'w>(world: &'w World<'_>, partition: Partition) -> Option<&'w RemoteStore> {
    world.config().tier_settings(partition)?;
    match world.get(Slot::RemoteStore(partition)) {
        Value::RemoteStore(store) => Some(store),
        other => panic!("the slot of a remote store holds {other:?}"),
    }
}

/// Compares the leader epoch of a request, if it has one, with the local leader epoch (KIP-320).
pub(super) fn check_epoch(replica: &Replica, named: Option<LeaderEpoch>) -> Result<(), Code> {
    match named {
        Some(epoch) if epoch < replica.leader_epoch => Err(Code::FencedLeaderEpoch),
        Some(epoch) if epoch > replica.leader_epoch => Err(Code::UnknownLeaderEpoch),
        Some(_) | None => Ok(()),
    }
}

pub(super) fn why_not_leader(cluster: &Cluster, partition: Partition) -> Code {
    match cluster.partition(partition) {
        Some(_) => Code::NotLeaderOrFollower,
        None => Code::UnknownTopicOrPartition,
    }
}

/// Returns true if the errors of a broker name the new leader.
pub(super) fn names_leaders(config: &Config, cluster: &Cluster, me: BrokerId) -> bool {
    config.pace != TimeModel::Free && cluster.rules(config, me).leader_in_errors().is_on()
}

impl PartitionSide<'_> {
    pub(super) fn reader<'r, 'c: 'r>(&'r self, cx: &Context<'c>) -> Reader<'r> {
        Reader {
            config: cx.config(),
            me: self.me,
            partition: self.partition,
            cluster: self.cluster(),
            replica: self.replica,
            store: None,
            log: self.log,
        }
    }
}
