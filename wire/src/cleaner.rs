//! Retention and compaction with the real keys and sizes of records. The rules are those of [`models::replication::segments`].
//!
//! Differs from Kafka: all replicas of a partition have the same segments. The age of a record counts from its append in virtual
//! time. The markers of transactions stay.

use std::collections::BTreeMap;

use models::replication::segments::{
    BATCH_BYTES, Bounds, LogFiles, LogSettings, StoredBatch, StoredRecord, record_bytes,
};
use models::state::log::Log;
use models::terms::ids::{LeaderEpoch, Offset, Partition, RecordId};
use sim_cluster::external::is_internal;
use sim_core::Span;

use crate::batch::Batch;
use crate::log_queue::LogQueue;
use crate::replicas::{ReplicaManager, committed_batches};
use crate::simulation::{PartitionReplica, Simulation};

/// Settings of brokers, with their defaults in milliseconds.
const FIRST_CHECK: (&str, u64) = ("log.initial.task.delay.ms", 30_000);
const CHECK_INTERVAL: (&str, u64) = ("log.retention.check.interval.ms", 300_000);
const CLEANER_PAUSE: (&str, u64) = ("log.cleaner.backoff.ms", 15_000);

/// The segments of the partitions from which records may be removed.
pub(crate) struct LogCleaner {
    logs: BTreeMap<Partition, Segments>,
    /// The virtual times of the next checks.
    next_retention: Span,
    next_compaction: Span,
}

/// The committed batches of one partition.
struct Segments {
    files: LogFiles,
    /// The last record in them.
    last: Option<(Offset, (RecordId, LeaderEpoch))>,
}

impl LogCleaner {
    pub(crate) fn new(simulation: &Simulation) -> Self {
        Self {
            logs: BTreeMap::new(),
            next_retention: interval(simulation, FIRST_CHECK),
            next_compaction: interval(simulation, CLEANER_PAUSE),
        }
    }

    /// Returns a test for the offsets that a compaction has removed from a log.
    pub(crate) fn removed(&self, partition: Partition, log: &Log) -> impl Fn(Offset) -> bool {
        let segments = self.logs.get(&partition).filter(|segments| segments.belongs_to(log));
        move |offset| segments.is_some_and(|segments| segments.files.is_removed(offset.0.into()))
    }

    /// Compacts logs and deletes their old segments, if a check is due.
    pub(crate) fn run(&mut self, replicas: &mut ReplicaManager<'_>, log: &mut LogQueue) {
        let simulation = replicas.simulation();
        let now = simulation.time();
        let is_retention_due = now >= self.next_retention;
        let is_compaction_due = now >= self.next_compaction;
        if is_retention_due {
            self.next_retention = now + interval(simulation, CHECK_INTERVAL);
        }
        if is_compaction_due {
            self.next_compaction = now + interval(simulation, CLEANER_PAUSE);
        }
        if !is_retention_due && !is_compaction_due {
            return;
        }
        let metadata = simulation.controller_metadata();
        self.logs
            .retain(|partition, _| metadata.partition(*partition).is_some());
        for leader in serving_leaders(simulation) {
            let settings = replicas.simulation().cluster().log_settings_of(leader.partition);
            if is_compaction_due
                && settings.compacts
                && let Some(removed) = self.compact(replicas, leader, &settings)
            {
                let name = replicas.simulation().config().partition_name(leader.partition);
                let records = if removed == 1 { "record" } else { "records" };
                log.info(format!("{name}  compaction removes {removed} {records}"));
            }
            // No record is older than the cluster.
            let may_expire = settings.retention_ms.is_some_and(|ms| ms < milliseconds(now));
            if is_retention_due
                && settings.deletes
                && (may_expire || settings.retention_bytes.is_some())
                && let Some(start) = self.delete_old_segments(replicas, leader, &settings)
            {
                let name = replicas.simulation().config().partition_name(leader.partition);
                log.info(format!(
                    "{name}  retention deletes old segments: the log now starts at offset {start}"
                ));
            }
        }
    }

    /// Returns the number of removed records, if there are any.
    fn compact(
        &mut self,
        replicas: &mut ReplicaManager<'_>,
        leader: PartitionReplica,
        settings: &LogSettings,
    ) -> Option<usize> {
        let now = milliseconds(replicas.simulation().time());
        let last_stable_offset = replicas.producers(leader).last_stable_offset();
        let (files, bounds) = self.update_segments(replicas, leader, settings)?;
        let only_below_start = LogSettings {
            deletes: false,
            ..settings.clone()
        };
        files.retain(now, bounds, &only_below_start);
        let removed_before = files.removed_count();
        // The cleaner stops here, because a later record may still be aborted.
        files.compact(now, last_stable_offset.0.into(), settings);
        files
            .removed_count()
            .checked_sub(removed_before)
            .filter(|count| *count > 0)
    }

    /// Returns the new log start offset, if it has moved.
    fn delete_old_segments(
        &mut self,
        replicas: &mut ReplicaManager<'_>,
        leader: PartitionReplica,
        settings: &LogSettings,
    ) -> Option<Offset> {
        let now = milliseconds(replicas.simulation().time());
        let (files, bounds) = self.update_segments(replicas, leader, settings)?;
        let start = Offset(files.retain(now, bounds, settings)?.try_into().ok()?);
        replicas.delete_records(leader, start).ok()?;
        Some(start)
    }

    /// Adds the newly committed batches of a leader to the segments of its partition.
    fn update_segments(
        &mut self,
        replicas: &ReplicaManager<'_>,
        leader: PartitionReplica,
        settings: &LogSettings,
    ) -> Option<(&mut LogFiles, Bounds)> {
        let simulation = replicas.simulation();
        let log = simulation.leader_log(leader)?;
        let previous = self.logs.remove(&leader.partition);
        let previous = previous.filter(|segments| segments.belongs_to(log) && !segments.is_stale(log));
        let segments = previous.unwrap_or_else(|| Segments {
            files: LogFiles::new(log.start().0.into(), settings),
            last: None,
        });
        let segments = self.logs.entry(leader.partition).or_insert(segments);
        let from = segments.last.map_or(log.start(), |(offset, _)| Offset(offset.0 + 1));
        for batch in committed_batches(log, from) {
            let content = replicas.bytes(batch);
            let time = milliseconds(content.appended.unwrap_or(simulation.time()));
            segments.files.append(to_stored_batch(&content, batch, time), settings);
            let last = Offset(batch.end().0 - 1);
            segments.last = log.at(last).map(|record| (last, record));
        }
        let bounds = Bounds {
            high_watermark: log.high_watermark().0.into(),
            start: log.start().0.into(),
        };
        Some((&mut segments.files, bounds))
    }
}

impl Segments {
    /// Returns false if the log has lost some of these batches.
    fn belongs_to(&self, log: &Log) -> bool {
        self.last
            .is_none_or(|(offset, record)| offset < log.start() || log.at(offset) == Some(record))
    }

    /// Returns true if most of the removed offsets are below the start of the log, so that new segments need less memory.
    fn is_stale(&self, log: &Log) -> bool {
        self.files.removed_count() > 2 * (log.end().0 - log.start().0) as usize
    }
}

/// Returns the leaders of the partitions of clients, as far as they handle requests.
fn serving_leaders(simulation: &Simulation) -> Vec<PartitionReplica> {
    let mut leaders = Vec::new();
    for (partition, state) in simulation.controller_metadata().partitions() {
        if let Some(broker) = state.leader
            && !is_internal(&simulation.config().topic_of(partition).name)
            && simulation.is_serving(broker)
        {
            leaders.push(PartitionReplica { broker, partition });
        }
    }
    leaders
}

/// Converts a batch to the form in which segments have it. Blanks stand for its values, so that it keeps about its size.
fn to_stored_batch(content: &Batch, batch: &models::state::log::Batch, time: i64) -> StoredBatch {
    let share = (content.size() as u64 - BATCH_BYTES) / u64::from(content.count);
    let opened = content.decompressed();
    let records = (0..).zip(opened.records()).map(|(at, record)| {
        let key: Option<String> = record.key.map(|key| key.iter().copied().map(char::from).collect());
        let blanks = share.saturating_sub(record_bytes(at, key.as_deref(), Some("")));
        StoredRecord {
            offset: i64::from(batch.base.0) + at,
            value: record.value.map(|_| " ".repeat(blanks as usize)),
            key,
        }
    });
    let transaction = content.producer.filter(|_| content.is_transactional());
    StoredBatch {
        base: batch.base.0.into(),
        last: i64::from(batch.end().0) - 1,
        epoch: batch.epoch.0.into(),
        time,
        // The low half of an id is unique in its cluster.
        producer: transaction.map(|(id, numbered)| (id as u32, numbered.epoch as u16, numbered.first as u32)),
        idempotent: None,
        ends: content.marker.map(|(outcome, _)| outcome),
        horizon: None,
        records: records.filter(|_| content.marker.is_none()).collect(),
    }
}

fn interval(simulation: &Simulation, (name, default): (&str, u64)) -> Span {
    Span::from_ms(
        simulation
            .setting(name)
            .and_then(|ms| ms.parse().ok())
            .unwrap_or(default),
    )
}

fn milliseconds(time: Span) -> i64 {
    (time.as_us() / 1_000).cast_signed()
}
