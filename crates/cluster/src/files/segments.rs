//! Divides the log of each replica into segments, when they are needed.

use std::cell::Cell;
use std::collections::BTreeMap;

use models::replication::segments::{LogFiles, LogScheduler, Needs, Segment};
use models::state::log::Batch;
use models::state::slots::Value;
use models::terms::ids::{BrokerId, LeaderEpoch, Offset, Partition, RecordId};
use sim_core::Instant;

use crate::context::Core;
use crate::metadata::{elected_leader, replicas_of};
use crate::state::{log, replica_log};

/// The number of times of batches that may be kept beyond those of all logs.
const STALE_TIMES_MAX: usize = 10_000;

/// A batch of the model that the files have.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Written {
    end: Offset,
    epoch: LeaderEpoch,
    first: Option<RecordId>,
}

impl Written {
    fn of(batch: &Batch) -> Self {
        Self {
            end: batch.end(),
            epoch: batch.epoch,
            first: batch.records.first().copied(),
        }
    }
}

/// The files of a replica.
#[derive(Clone, Debug)]
pub(super) struct Replica {
    pub(super) files: LogFiles,
    written: Vec<Written>,
}

impl Replica {
    fn has(&self, batch: &Written) -> bool {
        let at = self.written.partition_point(|written| written.end < batch.end);
        self.written.get(at) == Some(batch)
    }
}

/// The files of all replicas that were needed so far. Times are in milliseconds since the beginning.
#[derive(Clone, Debug, Default)]
pub(crate) struct Files {
    pub(super) replicas: BTreeMap<(BrokerId, Partition), Replica>,
    /// The time at which the first record of each batch was appended.
    pub(super) times: BTreeMap<RecordId, i64>,
    /// The number of batches in each log at the last step, by the place of its slot.
    counts: Vec<usize>,
    /// The timers of retention and compaction of each process that runs.
    pub(super) timers: BTreeMap<BrokerId, LogScheduler>,
    /// The next run of the tasks of tiered storage.
    pub(super) remote_tasks: Option<Instant>,
    /// The earliest of these timers, after clients have written so many bytes. `None` after a change of the timers.
    pub(super) next: Cell<Option<(u64, Option<Instant>)>>,
    /// The needs of all topics for these timers.
    pub(super) needs: Needs,
    /// The directory of each replica, by its place in `log.dirs`.
    pub(super) places: BTreeMap<(BrokerId, Partition), usize>,
    /// Log directories that `log.dirs` does not name.
    pub(super) further: BTreeMap<BrokerId, Vec<String>>,
}

/// Changes the files of all brokers, and can only read the rest of the cluster. Kafka: `LogManager`.
pub struct LogManager<'a, 'c> {
    pub(super) files: &'a mut Files,
    pub(super) core: &'a Core<'c>,
}

impl Files {
    pub(crate) fn manager<'a, 'c>(&'a mut self, core: &'a Core<'c>) -> LogManager<'a, 'c> {
        LogManager { files: self, core }
    }

    pub(super) fn timers_mut(&mut self) -> &mut BTreeMap<BrokerId, LogScheduler> {
        self.next.set(None);
        &mut self.timers
    }

    /// Notes the times of the batches that the last action has appended.
    pub(super) fn note_appends(&mut self, core: &Core<'_>) {
        let timed = &core.timed;
        let now = core.milliseconds(timed.now());
        for place in &timed.scratch.written {
            let Value::Log(log) = &timed.world.values()[*place] else {
                continue;
            };
            if self.counts.len() <= *place {
                self.counts.resize(*place + 1, 0);
            }
            let count = log.batches().len();
            let known = std::mem::replace(&mut self.counts[*place], count);
            for batch in log.batches().get(known..).unwrap_or_default() {
                if let Some(first) = batch.records.first() {
                    self.times.entry(*first).or_insert(now);
                }
            }
            if count < known && self.times.len() > self.counts.iter().sum::<usize>() + STALE_TIMES_MAX {
                self.forget_times(timed.world.values());
            }
        }
    }

    /// Drops the times of the batches that no log has, so that a run of hours has bounded memory.
    fn forget_times(&mut self, values: &[Value]) {
        let logs = values
            .iter()
            .filter_map(|value| if let Value::Log(log) = value { Some(log) } else { None });
        let firsts = logs
            .flat_map(|log| log.batches())
            .filter_map(|batch| batch.records.first());
        self.times = firsts
            .filter_map(|first| Some((*first, *self.times.get(first)?)))
            .collect();
    }

    /// Returns true if a compaction has removed this record from a replica.
    pub(crate) fn is_removed(&self, id: BrokerId, partition: Partition, offset: Offset) -> bool {
        let replica = self.replicas.get(&(id, partition));
        replica.is_some_and(|replica| replica.files.is_removed(i64::from(offset.0)))
    }
}

impl LogManager<'_, '_> {
    /// Brings the files of a replica up to date with its log. Updates those of the leader first, because a follower copies them.
    pub(super) fn update_files(&mut self, id: BrokerId, partition: Partition) {
        let leader = elected_leader(self.core.world(), partition);
        let source =
            leader.filter(|leader| *leader != id && replica_log(self.core.world(), *leader, partition).is_some());
        if let Some(source) = source {
            self.update_replica(source, partition, None);
        }
        self.update_replica(id, partition, source);
    }

    fn update_replica(&mut self, id: BrokerId, partition: Partition, source: Option<BrokerId>) {
        let settings = self.core.settings.log_settings_of(self.core.world(), partition);
        let log = log(self.core.world(), id, partition);
        let batches = log.batches();
        let start = batches.first().map_or(log.end(), |batch| batch.base);
        let begin = || Replica {
            files: LogFiles::new(i64::from(start.0), &settings),
            written: Vec::new(),
        };
        let known = self.files.replicas.remove(&(id, partition));
        let tiers = log.local_segments().filter(|_| !settings.compacts);
        // A truncation can move the start of a tiered log back into segments that were deleted.
        let has_start = |known: &Replica| {
            tiers.is_none() || known.files.segments()[0].base() <= i64::from(log.local_start().max(log.local_base()).0)
        };
        let mut replica = known.filter(has_start).unwrap_or_else(begin);
        let is_equal = |count: usize| batches.get(count - 1).map(Written::of) == Some(replica.written[count - 1]);
        let same = (1..=replica.written.len())
            .rev()
            .find(|count| is_equal(*count))
            .unwrap_or(0);
        match same.checked_sub(1) {
            _ if same == replica.written.len() && (same > 0 || replica.files.end() == i64::from(start.0)) => {}
            Some(last) => {
                replica.files.truncate(i64::from(replica.written[last].end.0));
                replica.written.truncate(same);
            }
            None => replica = begin(),
        }
        // The leader of a tiered partition lacks batches that no compaction has removed.
        let source = source
            .filter(|_| tiers.is_none())
            .and_then(|source| self.files.replicas.get(&(source, partition)));
        for batch in &batches[same..] {
            if tiers.is_some_and(|segments| segments.has_base(batch.base)) {
                replica.files.roll_at_end(&settings);
            }
            let written = Written::of(batch);
            replica.written.push(written);
            let copied = source.filter(|source| source.has(&written));
            let base = i64::from(batch.base.0);
            match copied.map(|source| source.files.batch_at(base)) {
                // Kafka: a follower copies what a compaction has left.
                Some(None) => replica.files.skip(base, i64::from(batch.end().0)),
                Some(Some(stored)) => replica.files.append(stored.clone(), &settings),
                None => {
                    let time = batch.records.first().and_then(|first| self.files.times.get(first));
                    let time = time.copied().unwrap_or_default();
                    replica.files.append(self.core.records.stored(batch, time), &settings);
                }
            }
        }
        if let Some(segments) = tiers {
            if segments.has_base(log.end()) {
                replica.files.roll_at_end(&settings);
            }
            replica.files.drop_below(i64::from(segments.first_base().0));
        }
        self.files.replicas.insert((id, partition), replica);
    }

    /// Updates all files of a topic, or of all topics, before their settings change.
    pub(crate) fn update_files_of(&mut self, topic: Option<&str>) {
        let config = self.core.world().config();
        let is_meant = |partition: &Partition| topic.is_none_or(|name| config.topic_of(*partition).name == name);
        let known: Vec<(BrokerId, Partition)> = config
            .all_partitions()
            .filter(is_meant)
            .flat_map(|partition| {
                replicas_of(self.core.world(), partition)
                    .into_iter()
                    .map(move |id| (id, partition))
            })
            .collect();
        for (id, partition) in known {
            self.update_files(id, partition);
        }
    }

    /// Returns the bytes of the whole batches in a read from this offset. It ends at the limit or with its segment, but not before one batch.
    pub(crate) fn response_bytes(&mut self, (id, partition): (BrokerId, Partition), from: Offset, limit: u64) -> u64 {
        let from = i64::from(from.0);
        let mut segments = self.segments(id, partition).unwrap_or_default().iter();
        let has_more = |segment: &&Segment| segment.batches().last().is_some_and(|batch| batch.last >= from);
        let batches = segments.find(has_more).map(Segment::batches).unwrap_or_default();
        let mut total = 0;
        for batch in &batches[batches.partition_point(|batch| batch.last < from)..] {
            let bytes = batch.bytes();
            if total > 0 && total + bytes > limit {
                break;
            }
            total += bytes;
        }
        total
    }

    /// Returns the segments of a replica. `None` if the broker has no such replica.
    pub(super) fn segments(&mut self, id: BrokerId, partition: Partition) -> Option<&[Segment]> {
        let log = replica_log(self.core.world(), id, partition)?;
        if log.is_blank() && !replicas_of(self.core.world(), partition).contains(&id) {
            return None;
        }
        self.update_files(id, partition);
        let replica = self.files.replicas.get(&(id, partition))?;
        Some(replica.files.segments())
    }
}
