//! The files of the logs: segments, indexes, retention and compaction.
//!
//! The model has one log without gaps for each replica. Its division into files follows from the sizes and times of its batches,
//! and from the settings of the topic when they were written. So it is computed only when a tool or a deadline needs it.
//!
//! | module | job |
//! |---|---|
//! | `directories` | several log directories of a broker |
//! | `times` | finds records by their time |
//! | `upkeep` | fires the timers of retention and compaction |
//! | `listing` | prints files for `ls` and `kafka-dump-log` |
//!
//! Differs from Kafka: records have the time at which the leader appended them.

mod directories;
mod listing;
mod times;
mod upkeep;

use std::cell::Cell;
use std::collections::BTreeMap;

use models::Kafka;
use models::replication::segments::{BATCH_BYTES, LogFiles, LogScheduler, LogSettings, Needs, Segment, record_bytes};
use models::state::log::Batch;
use models::state::slots::Value;
use models::terms::ids::{BrokerId, LeaderEpoch, Offset, Partition, RecordId};
use sim_core::{Instant, Timed};
use sim_formats::names::{name, topic};
use sim_tools::tools::TopicPartition;

use super::Cluster;
use super::driver::Guide;
use super::view::{controlled, log};
use directories::Places;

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
struct Replica {
    files: LogFiles,
    written: Vec<Written>,
}

impl Replica {
    fn has(&self, batch: &Written) -> bool {
        let at = self.written.partition_point(|written| written.end < batch.end);
        self.written.get(at) == Some(batch)
    }
}

/// The files of all replicas that were needed so far. Times are in milliseconds since the beginning.
#[derive(Clone, Debug)]
pub(crate) struct Files {
    begin: Instant,
    replicas: BTreeMap<(BrokerId, Partition), Replica>,
    /// The time at which the first record of each batch was appended.
    times: BTreeMap<RecordId, i64>,
    /// The number of batches in each log at the last step, by the place of its slot.
    counts: Vec<usize>,
    /// The timers of retention and compaction of each process that runs.
    timers: BTreeMap<BrokerId, LogScheduler>,
    /// The earliest of these timers, after clients have written so many bytes. `None` after a change of the timers.
    next: Cell<Option<(u64, Option<Instant>)>>,
    /// The needs of all topics for these timers.
    needs: Needs,
    places: Places,
    /// Log directories that `log.dirs` does not name.
    further: BTreeMap<BrokerId, Vec<String>>,
}

impl Files {
    /// Returns the files of a cluster without logs.
    pub(super) fn new(begin: Instant) -> Self {
        Self {
            begin,
            replicas: BTreeMap::new(),
            times: BTreeMap::new(),
            counts: Vec::new(),
            timers: BTreeMap::new(),
            next: Cell::new(None),
            needs: Needs::default(),
            places: Places::new(),
            further: BTreeMap::new(),
        }
    }

    fn timers_mut(&mut self) -> &mut BTreeMap<BrokerId, LogScheduler> {
        self.next.set(None);
        &mut self.timers
    }

    /// Returns a time in milliseconds since the start of the run, as batches have it.
    pub(super) fn milliseconds(&self, time: Instant) -> i64 {
        (time.saturating_since(self.begin).as_us() / 1_000).cast_signed()
    }

    /// Notes the times of the batches that the last action has appended.
    pub(super) fn note(&mut self, timed: &Timed<'_, Kafka>) {
        let now = self.milliseconds(timed.now());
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
    pub(super) fn is_removed(&self, id: BrokerId, partition: Partition, offset: Offset) -> bool {
        let replica = self.replicas.get(&(id, partition));
        replica.is_some_and(|replica| replica.files.is_removed(i64::from(offset.0)))
    }
}

impl<'c, G: Guide<'c>> Cluster<'c, G> {
    /// Returns the settings of a topic that concern files.
    fn log_settings(&self, topic: &str) -> LogSettings {
        // Kafka: `KafkaConfig.logRetentionTimeMillis`, `logRollTimeMillis`. The finest unit wins.
        let in_ms = |name: &str, unit: i64| {
            Some(
                self.given
                    .of_file(name)?
                    .parse::<i64>()
                    .ok()?
                    .saturating_mul(unit)
                    .to_string(),
            )
        };
        let retention = in_ms("log.retention.minutes", 60_000).or_else(|| in_ms("log.retention.hours", 3_600_000));
        let roll = in_ms("log.roll.hours", 3_600_000);
        let settings = LogSettings::read(|name| {
            self.given.effective(topic, name).or(match name {
                "retention.ms" => retention.as_deref(),
                "segment.ms" => roll.as_deref(),
                _ => None,
            })
        });
        LogSettings {
            has_horizons: self.version() >= (3, 1),
            ..settings
        }
    }

    /// Returns the settings that concern the files of a partition.
    pub fn log_settings_of(&self, partition: Partition) -> LogSettings {
        self.log_settings(&self.timed.world.config().topic_of(partition).name)
    }

    fn leader(&self, partition: Partition) -> Option<BrokerId> {
        controlled(&self.timed.world).partition(partition)?.leader
    }

    /// Brings the files of a replica up to date with its log. Updates those of the leader first, because a follower copies them.
    fn update_files(&mut self, id: BrokerId, partition: Partition) {
        let leader = self.leader(partition);
        let source = leader.filter(|leader| *leader != id && self.log(*leader, partition).is_some());
        if let Some(source) = source {
            self.update_replica(source, partition, None);
        }
        self.update_replica(id, partition, source);
    }

    fn update_replica(&mut self, id: BrokerId, partition: Partition, source: Option<BrokerId>) {
        let settings = self.log_settings_of(partition);
        let log = log(&self.timed.world, id, partition);
        let batches = log.batches();
        let start = batches.first().map_or(log.end(), |batch| batch.base);
        let begin = || Replica {
            files: LogFiles::new(i64::from(start.0), &settings),
            written: Vec::new(),
        };
        let known = self.files.replicas.remove(&(id, partition));
        let mut replica = known.unwrap_or_else(begin);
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
        let source = source.and_then(|source| self.files.replicas.get(&(source, partition)));
        for batch in &batches[same..] {
            let own = Written::of(batch);
            replica.written.push(own);
            let copied = source.filter(|source| source.has(&own));
            let base = i64::from(batch.base.0);
            match copied.map(|source| source.files.batch_at(base)) {
                // Kafka: a follower copies what a compaction has left.
                Some(None) => replica.files.skip(base, i64::from(batch.end().0)),
                Some(Some(stored)) => replica.files.append(stored.clone(), &settings),
                None => {
                    let time = batch.records.first().and_then(|first| self.files.times.get(first));
                    let time = time.copied().unwrap_or_default();
                    replica.files.append(self.clients.stored(batch, time), &settings);
                }
            }
        }
        self.files.replicas.insert((id, partition), replica);
    }

    /// Updates all files of a topic, or of all topics, before their settings change.
    pub(crate) fn update_files_of(&mut self, topic: Option<&str>) {
        let config = self.timed.world.config();
        let is_meant = |partition: &Partition| topic.is_none_or(|name| config.topic_of(*partition).name == name);
        let known: Vec<(BrokerId, Partition)> = config
            .all_partitions()
            .filter(is_meant)
            .flat_map(|partition| self.replicas_of(partition).into_iter().map(move |id| (id, partition)))
            .collect();
        for (id, partition) in known {
            self.update_files(id, partition);
        }
    }

    /// Returns the brokers that have a replica of a partition, according to the controller.
    fn replicas_of(&self, partition: Partition) -> Vec<BrokerId> {
        let state = controlled(&self.timed.world).partition(partition);
        let replicas = state.map(|state| state.replicas.to_vec()).unwrap_or_default();
        let has_log = |id: &BrokerId| self.log(*id, partition).is_some();
        replicas.into_iter().filter(has_log).collect()
    }

    /// Returns the segments of a replica. `None` if the broker has no such replica.
    pub(crate) fn segments(&mut self, id: BrokerId, partition: Partition) -> Option<&[Segment]> {
        let log = self.log(id, partition)?;
        if log.is_blank() && !self.replicas_of(partition).contains(&id) {
            return None;
        }
        self.update_files(id, partition);
        let replica = self.files.replicas.get(&(id, partition))?;
        Some(replica.files.segments())
    }

    /// Returns the committed records of a topic that the leaders still have, partition by partition.
    pub(super) fn readable_topic(&self, name_of_topic: &str) -> Vec<(TopicPartition, Offset, RecordId)> {
        let config = self.timed.world.config();
        let partitions = topic(config, name_of_topic)
            .into_iter()
            .flat_map(|topic| config.partitions_of(topic));
        let records = partitions.flat_map(|place| {
            let leader = self.leader(place);
            let records = leader.map(|leader| self.readable(leader, place, Offset::ZERO));
            let records = records.unwrap_or_default().into_iter();
            records.map(move |(offset, record)| (name(config, place), offset, record))
        });
        records.collect()
    }

    /// Returns the committed records of a partition that its leader still has, from an offset on.
    pub(super) fn readable(&self, leader: BrokerId, partition: Partition, from: Offset) -> Vec<(Offset, RecordId)> {
        let Some(log) = self.log(leader, partition) else {
            return Vec::new();
        };
        let records = log.records(log.start().max(from), log.high_watermark());
        let left = records.filter(|(offset, ..)| !self.files.is_removed(leader, partition, *offset));
        left.map(|(offset, record, _)| (offset, record)).collect()
    }

    /// Returns `max.message.bytes` of a topic.
    pub(super) fn message_bytes(&self, topic: &str) -> u64 {
        self.log_settings(topic).message_bytes
    }

    /// Returns the error with which a leader refuses a batch because of its size or a missing key.
    ///
    /// Kafka: `UnifiedLog.append`, `LogValidator`.
    pub(crate) fn refusal<'r>(
        &self,
        topic: &str,
        records: impl IntoIterator<Item = (Option<&'r str>, Option<&'r str>)>,
    ) -> Option<&'static str> {
        let settings = self.log_settings(topic);
        let (mut bytes, mut lacks_key) = (BATCH_BYTES, false);
        for (number, (key, value)) in (0..).zip(records) {
            bytes += record_bytes(number, key, value);
            lacks_key |= key.is_none();
        }
        if bytes > settings.message_bytes {
            Some("MESSAGE_TOO_LARGE")
        } else if settings.compacts && lacks_key {
            Some("INVALID_RECORD")
        } else if bytes > settings.segment_bytes {
            Some("RECORD_LIST_TOO_LARGE")
        } else {
            None
        }
    }
}
