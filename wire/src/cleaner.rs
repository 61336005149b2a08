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
use sim_cluster::admin::Admin;
use sim_cluster::outside::is_internal;
use sim_core::Span;

use crate::batch::Batch;
use crate::coordinator::Place;
use crate::edge::Edge;
use crate::simulation::Simulation;

/// Settings of brokers, with their defaults in milliseconds.
const FIRST_CHECK: (&str, u64) = ("log.initial.task.delay.ms", 30_000);
const CHECK_INTERVAL: (&str, u64) = ("log.retention.check.interval.ms", 300_000);
const CLEANER_PAUSE: (&str, u64) = ("log.cleaner.backoff.ms", 15_000);

/// The segments of the partitions from which records may be removed.
pub(crate) struct Cleaner {
    logs: BTreeMap<Partition, Segments>,
    /// The virtual times of the next checks.
    retention: Span,
    compaction: Span,
}

/// The committed batches of one partition.
struct Segments {
    files: LogFiles,
    /// The last record in them.
    last: Option<(Offset, (RecordId, LeaderEpoch))>,
}

impl Cleaner {
    pub(crate) fn new(simulation: &Simulation) -> Self {
        Self {
            logs: BTreeMap::new(),
            retention: interval(simulation, FIRST_CHECK),
            compaction: interval(simulation, CLEANER_PAUSE),
        }
    }

    /// Returns a test for the offsets that a compaction has removed from a log.
    pub(crate) fn removed(&self, partition: Partition, log: &Log) -> impl Fn(Offset) -> bool {
        let own = self.logs.get(&partition).filter(|own| own.belongs_to(log));
        move |offset| own.is_some_and(|own| own.files.is_removed(offset.0.into()))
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

impl Edge {
    /// Compacts logs and deletes their old segments, if a check is due.
    pub(crate) fn clean(&mut self) {
        let (simulation, now) = (&self.simulation, self.simulation.time());
        let (retains, compacts) = (now >= self.cleaner.retention, now >= self.cleaner.compaction);
        if retains {
            self.cleaner.retention = now + interval(simulation, CHECK_INTERVAL);
        }
        if compacts {
            self.cleaner.compaction = now + interval(simulation, CLEANER_PAUSE);
        }
        if !retains && !compacts {
            return;
        }
        let metadata = simulation.controlled();
        self.cleaner
            .logs
            .retain(|known, _| metadata.partition(*known).is_some());
        let led = metadata
            .partitions()
            .filter(|(partition, _)| !is_internal(&simulation.config().topic_of(*partition).name))
            .filter_map(|(partition, state)| Some((state.leader?, partition)));
        let places: Vec<Place> = led.filter(|(leader, _)| simulation.works(*leader)).collect();
        for place in places {
            let settings = self.simulation.cluster().log_settings_of(place.1);
            if compacts && settings.compacts {
                self.compact_log(place, &settings);
            }
            // No record is older than the cluster.
            let may_expire = settings.retention_ms.is_some_and(|ms| ms < milliseconds(now));
            if retains && settings.deletes && (may_expire || settings.retention_bytes.is_some()) {
                self.delete_segments(place, &settings);
            }
        }
    }

    fn compact_log(&mut self, place: Place, settings: &LogSettings) -> Option<()> {
        let (now, stable) = (self.simulation.time(), self.producers_of(place).last_stable());
        let (files, bounds) = self.segments(place, settings)?;
        let only_below_start = LogSettings {
            deletes: false,
            ..settings.clone()
        };
        files.retain(milliseconds(now), bounds, &only_below_start);
        let before = files.removed_count();
        files.compact(milliseconds(now), stable.0.into(), settings);
        let removed = files.removed_count().checked_sub(before).filter(|count| *count > 0)?;
        let name = self.simulation.config().partition_name(place.1);
        let records = if removed == 1 { "record" } else { "records" };
        self.notes
            .push(format!("{name}  compaction removes {removed} {records}"));
        Some(())
    }

    fn delete_segments(&mut self, place: Place, settings: &LogSettings) -> Option<()> {
        let now = milliseconds(self.simulation.time());
        let (files, bounds) = self.segments(place, settings)?;
        let start = Offset(files.retain(now, bounds, settings)?.try_into().ok()?);
        let request = Admin::DeleteRecords(place.0, place.1, Some(start));
        self.simulation.administer(request).ok()?;
        let name = self.simulation.config().partition_name(place.1);
        let line = format!("{name}  retention deletes old segments: the log now starts at offset {start}");
        self.notes.push(line);
        Some(())
    }

    /// Adds the newly committed batches of a leader to the segments of its partition.
    fn segments(&mut self, place: Place, settings: &LogSettings) -> Option<(&mut LogFiles, Bounds)> {
        let log = self.simulation.leaders_log(place)?;
        let known = self.cleaner.logs.remove(&place.1);
        let known = known.filter(|own| own.belongs_to(log) && !own.is_stale(log));
        let own = self
            .cleaner
            .logs
            .entry(place.1)
            .or_insert(known.unwrap_or_else(|| Segments {
                files: LogFiles::new(log.start().0.into(), settings),
                last: None,
            }));
        let from = own.last.map_or(log.start(), |(offset, _)| Offset(offset.0 + 1));
        for batch in crate::api::committed(log, from) {
            let content = self.store.bytes(&self.simulation, batch);
            let time = milliseconds(content.appended.unwrap_or(self.simulation.time()));
            own.files.append(stored(&content, batch, time), settings);
            let last = Offset(batch.end().0 - 1);
            own.last = log.at(last).map(|record| (last, record));
        }
        let bounds = Bounds {
            high_watermark: log.high_watermark().0.into(),
            start: log.start().0.into(),
        };
        Some((&mut own.files, bounds))
    }
}

/// Converts a batch to the form in which segments have it. Blanks stand for its values, so that it keeps about its size.
fn stored(content: &Batch, batch: &models::state::log::Batch, time: i64) -> StoredBatch {
    let share = (content.size() as u64 - BATCH_BYTES) / u64::from(content.count);
    let opened = content.opened();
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
        producer: transaction.map(|(id, own)| (id as u32, own.epoch as u16, own.first as u32)),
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
