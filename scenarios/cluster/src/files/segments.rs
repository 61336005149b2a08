//! Mirrors the segments of each replica's log with the sizes, times and keys of its batches, when they are needed.

use std::cell::Cell;
use std::collections::BTreeMap;
use std::sync::Arc;

use models::replication::segments::{ActiveSegment, LogFiles, LogScheduler, LogSettings, Needs, Segment, StoredBatch};
use models::state::log::Log;
use models::terms::Batch;
use models::terms::disks::LogCommand;
use models::terms::ids::{BrokerId, LeaderEpoch, Offset, Partition, RecordId};
use rustc_hash::FxHashMap;
use sim_core::Instant;

use crate::context::Core;
use crate::metadata::replicas_of;
use crate::state::{Place, log, replica_log};

/// The number of different keys in the records of a load.
const KEYS_OF_LOAD: u32 = 97;

/// Identifies a batch of the model.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Written {
    pub(super) end: Offset,
    epoch: LeaderEpoch,
    first: Option<RecordId>,
}

impl Written {
    pub(super) fn of(batch: &Batch) -> Self {
        Self {
            end: batch.end(),
            epoch: batch.epoch,
            first: batch.records.first().copied(),
        }
    }
}

/// What a compaction has left of some batches. `None` stands for a batch that it has removed.
pub(super) type Compacted = BTreeMap<Written, Option<StoredBatch>>;

/// The files of a replica. Only their compaction is more than a copy of the log.
#[derive(Clone, Debug)]
pub(super) struct Replica {
    pub(super) files: LogFiles,
    written: Vec<Written>,
    /// The offset below which a compaction has seen the batches, on this replica or on its leader.
    pub(super) compacted_end: Offset,
    /// The offset below which retention has deleted segments that the log of a tiered topic still has.
    pub(super) deleted_below: Offset,
}

impl Replica {
    /// Returns what is left of a batch, if a compaction has seen it.
    pub(super) fn compacted(&self, batch: &Batch) -> Option<Option<&StoredBatch>> {
        let base = i64::from(batch.base.0);
        let is_seen = batch.base < self.compacted_end && base >= self.files.segments()[0].base();
        (is_seen && self.written.binary_search(&Written::of(batch)).is_ok()).then(|| self.files.batch_at(base))
    }

    /// Takes the batches of the log, and returns the offset up to which it had them before.
    fn follow(&mut self, batches: &[Batch], start: Offset) -> Offset {
        let first = batches.first().map_or(Offset(u32::MAX), |batch| batch.base);
        let deleted = self.written.partition_point(|written| written.end <= first);
        let is_cut_in_segment = self
            .written
            .drain(..deleted)
            .next_back()
            .is_some_and(|last| last.end > start);
        let is_same = |at: usize| batches.get(at).map(Written::of) == Some(self.written[at]);
        let count = self.written.len();
        let same = if count > 0 && is_same(count - 1) {
            count
        } else {
            (0..count).take_while(|at| is_same(*at)).count()
        };
        let same_end = batches[..same].last().map_or(start, Batch::end);
        self.written.truncate(same);
        self.written.extend(batches[same..].iter().map(Written::of));
        if is_cut_in_segment { start } else { same_end }
    }
}

/// What is known of a log after each step.
#[derive(Clone, Debug, Default)]
pub(super) struct Tracked {
    /// The number of its batches, and the last one.
    pub(super) tail: (usize, Option<Written>),
    pub(super) active: Option<ActiveSegment>,
    /// The base offset of its first segment ever.
    pub(super) origin: Offset,
    /// The bases of a tiered log that it gets with the next run of its tasks.
    pub(super) rolled: Vec<Offset>,
}

/// The files of all replicas that were needed so far. Times are in milliseconds since the beginning.
#[derive(Clone, Debug, Default)]
pub(crate) struct Files {
    pub(super) replicas: BTreeMap<Place, Replica>,
    pub(super) tracked: FxHashMap<Place, Tracked>,
    /// The compacted batches in the last response to each follower.
    pub(super) sent: BTreeMap<Place, Compacted>,
    /// The commands that follow from the last step.
    pub(super) commands: Vec<(Place, LogCommand)>,
    /// The settings of partitions, with the number of changes of all settings at the time of reading them.
    settings: BTreeMap<Partition, (u64, Arc<LogSettings>)>,
    /// The time at which the first record of each batch was appended.
    pub(super) times: FxHashMap<RecordId, i64>,
    /// The timers of retention and compaction of each process that runs.
    pub(super) timers: BTreeMap<BrokerId, LogScheduler>,
    /// The next run of the tasks of tiered storage.
    pub(super) remote_tasks: Option<Instant>,
    /// The earliest of these timers, after clients have written so many bytes. `None` after a change of the timers.
    pub(super) next: Cell<Option<(u64, Option<Instant>)>>,
    /// The needs of all topics for these timers.
    pub(super) needs: Needs,
    /// Whether the files have a key for each record, even if its producer has given it none.
    gives_keys: bool,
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

    /// Gives a key to each record without one, as the producers of a load would do for a compacted topic.
    pub(crate) fn give_keys(&mut self) {
        self.gives_keys = true;
    }

    pub(super) fn timers_mut(&mut self) -> &mut BTreeMap<BrokerId, LogScheduler> {
        self.next.set(None);
        &mut self.timers
    }

    /// Returns true if a compaction has removed this record from a replica.
    pub(crate) fn is_removed(&self, id: BrokerId, partition: Partition, offset: Offset) -> bool {
        let replica = self.replicas.get(&(id, partition));
        replica.is_some_and(|replica| replica.files.is_removed(i64::from(offset.0)))
    }

    /// Returns the time at which a batch was first appended.
    pub(super) fn append_time(&self, batch: &Batch) -> i64 {
        let appended = batch.records.first().and_then(|first| self.times.get(first));
        appended.copied().unwrap_or_default()
    }
}

impl LogManager<'_, '_> {
    /// Returns the settings of a partition. They are kept, because each append needs them.
    pub(super) fn settings_of(&mut self, partition: Partition) -> Arc<LogSettings> {
        let changes = self.core.settings.changes();
        match self.files.settings.get(&partition) {
            Some((read_at, settings)) if *read_at == changes => settings.clone(),
            Some(_) | None => {
                let settings = Arc::new(self.core.settings.log_settings_of(self.core.world(), partition));
                self.files.settings.insert(partition, (changes, settings.clone()));
                settings
            }
        }
    }

    /// Returns a batch as its producer has written it.
    pub(super) fn as_written(&self, batch: &Batch) -> StoredBatch {
        let mut stored = self.core.records.stored(batch, self.files.append_time(batch));
        if self.files.gives_keys {
            for (record, id) in stored.records.iter_mut().zip(&batch.records) {
                record.key.get_or_insert_with(|| format!("k{}", id.0 % KEYS_OF_LOAD));
            }
        }
        stored
    }

    /// Returns the base offsets of the segments of a replica.
    pub(super) fn bases(&self, place: Place, log: &Log) -> Vec<Offset> {
        let rolled = self.files.tracked.get(&place).into_iter().flat_map(|own| &own.rolled);
        let mut bases: Vec<Offset> = log.segment_bases().chain(rolled.copied()).collect();
        let deleted_below = self.files.replicas.get(&place).map(|own| own.deleted_below);
        let floor = deleted_below.unwrap_or_default().min(log.start());
        bases.drain(..bases.partition_point(|base| *base <= floor).saturating_sub(1));
        bases
    }

    /// Brings the files of a replica up to date with its log.
    pub(super) fn update_files(&mut self, id: BrokerId, partition: Partition) {
        self.update_with((id, partition), &Compacted::new());
    }

    /// Does the same for a follower that has just appended these compacted batches.
    pub(super) fn update_with(&mut self, place: Place, sent: &Compacted) {
        let settings = self.settings_of(place.1);
        let log = log(self.core.world(), place.0, place.1);
        let bases = self.bases(place, log);
        let index_of = |offset: Offset| log.batches().partition_point(|batch| batch.base < offset);
        let origin = self.files.tracked.get(&place).map_or(bases[0], |own| own.origin);
        let mut replica = self.files.replicas.remove(&place).unwrap_or_else(|| Replica {
            files: LogFiles::new(origin.0.into(), &settings),
            written: Vec::new(),
            compacted_end: Offset::ZERO,
            deleted_below: Offset::ZERO,
        });
        let batches = &log.batches()[index_of(bases[0])..];
        let seen = &batches[..batches.partition_point(|batch| batch.base < replica.compacted_end)];
        // Only a fault changes the middle of a log. The batches that it has left stay as compacted as they were.
        let is_changed = seen
            .last()
            .is_some_and(|last| replica.written.get(seen.len() - 1) != Some(&Written::of(last)));
        let earlier = is_changed.then(|| replica.clone());
        let same_end = replica.follow(batches, bases[0]);
        let had = |batch: &&Batch| earlier.as_ref().is_none_or(|own| own.compacted(batch).is_some());
        let compacted_end = match &earlier {
            Some(_) => seen.iter().take_while(had).last(),
            None => seen.last(),
        };
        replica.compacted_end = compacted_end.map_or(Offset::ZERO, Batch::end);
        if earlier.is_some() || same_end < log.end() || batches.is_empty() {
            let kept_end = replica.compacted_end.max(same_end);
            replica.files.forget_compaction_from(kept_end.0.into());
        }
        let mut wanted = Vec::new();
        for (base, next) in bases.iter().zip(bases[1..].iter().chain([&Offset(u32::MAX)])) {
            let kept_below = present_end(replica.files.segments(), *base)
                .min(same_end.max(*base))
                .min(*next);
            let mut added = Vec::new();
            for batch in &log.batches()[index_of(kept_below)..index_of(*next)] {
                let received = sent.get(&Written::of(batch)).map(Option::as_ref);
                match replica.compacted(batch).or(received) {
                    Some(Some(left)) => added.push(left.clone()),
                    Some(None) => replica.files.skip(batch.base.0.into(), batch.end().0.into()),
                    None => added.push(self.as_written(batch)),
                }
            }
            wanted.push((base.0.into(), kept_below.0.into(), added));
        }
        replica.files.mirror(wanted, origin.0.into(), &settings);
        let received_end = sent.keys().rfind(|one| replica.written.binary_search(one).is_ok());
        replica.compacted_end = replica
            .compacted_end
            .max(received_end.map_or(Offset::ZERO, |one| one.end));
        self.files.replicas.insert(place, replica);
    }

    /// Updates all files of a topic, or of all topics, before their settings change. An index keeps its interval.
    pub(crate) fn update_files_of(&mut self, topic: Option<&str>) {
        let config = self.core.world().config();
        let is_meant = |partition: &Partition| topic.is_none_or(|name| config.topic_of(*partition).name == name);
        for partition in config.all_partitions().filter(is_meant) {
            for id in replicas_of(self.core.world(), partition) {
                self.update_files(id, partition);
            }
        }
    }

    /// Returns the size of a batch in the file of a replica. `None` if a compaction has removed it.
    pub(super) fn stored_bytes(&self, place: Place, batch: &Batch) -> Option<u64> {
        match self.files.replicas.get(&place).and_then(|own| own.compacted(batch)) {
            Some(left) => left.map(StoredBatch::bytes),
            None => Some(self.core.records.stored_bytes(batch)),
        }
    }

    /// Returns the bytes of the whole batches in a read from this offset. It ends at the limit or with its segment, but not before one batch.
    pub(crate) fn response_bytes(&self, place: Place, from: Offset, limit: u64) -> u64 {
        let log = log(self.core.world(), place.0, place.1);
        let sized = |batch: &Batch| Some((batch.base, self.stored_bytes(place, batch)?));
        let mut batches = log.read_from(from).iter().filter_map(sized);
        let Some((first, mut total)) = batches.next() else {
            return 0;
        };
        let next_base = self.bases(place, log).into_iter().find(|base| *base > first);
        for (base, bytes) in batches {
            if next_base.is_some_and(|next| base >= next) || total + bytes > limit {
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

/// Returns the offset up to which the segment with this base offset reaches. That is the base offset if there is none.
fn present_end(segments: &[Segment], base: Offset) -> Offset {
    match segments.binary_search_by_key(&i64::from(base.0), Segment::base) {
        Ok(at) => segments
            .get(at + 1)
            .map_or(Offset(u32::MAX), |next| Offset(next.base() as u32)),
        Err(_) => base,
    }
}
