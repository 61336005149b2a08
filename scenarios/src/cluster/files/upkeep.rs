//! Applies retention and compaction at the times at which a broker does.

use models::message::Command;
use models::terms::ids::{BrokerId, Node, Offset, Partition};
use sim_core::{Action, Instant, Span};

use crate::cluster::Cluster;
use crate::cluster::driver::Guide;
use crate::cluster::names::{name, topic};
use crate::cluster::state::is_working;
use crate::segments::{Bounds, LogSettings};

/// The first two checks of a broker, and the interval between later ones: settings with their defaults in milliseconds.
const FIRST_CHECK: (&str, u64) = ("log.initial.task.delay.ms", 30_000);
const CHECK_INTERVAL: (&str, u64) = ("log.retention.check.interval.ms", 300_000);
const CLEANER_PAUSE: (&str, u64) = ("log.cleaner.backoff.ms", 15_000);

/// `segment.ms` in milliseconds
const WEEK: i64 = 604_800_000;

/// The next times at which logs are looked at.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Deadlines {
    /// `None` if no topic has old segments in the near future.
    retention: Option<Instant>,
    /// `None` without compacted topics.
    compaction: Option<Instant>,
    /// The number of written bytes from which a compacted topic can have a closed segment.
    smallest_segment: u64,
}

impl<'c, G: Guide<'c>> Cluster<'c, G> {
    /// Returns the next time at which segments may be deleted or compacted.
    pub(in crate::cluster) fn next_upkeep(&self) -> Option<Instant> {
        let Deadlines {
            retention,
            compaction,
            smallest_segment,
        } = self.files.deadlines;
        let compaction = compaction.filter(|_| self.clients.bytes() >= smallest_segment);
        // Only the server of outside clients has the keys and sizes of their records, so it cleans their logs.
        let next = retention.into_iter().chain(compaction).min();
        next.filter(|_| self.outside.relay.is_none())
    }

    /// Returns the end of the checks that can still change a segment, if `changed` is the time of the last write. Each segment has
    /// then reached all ages of its topic's settings.
    pub(in crate::cluster) fn upkeep_ends(&self, changed: Instant) -> Instant {
        let topics = self.timed.world.config().topics.iter();
        let ages = topics.map(|topic| {
            let settings = self.log_settings(&topic.name);
            let compaction = [
                settings.compaction_lag_min,
                settings.compaction_lag_max,
                settings.tombstones_ms,
            ];
            let ages = compaction.into_iter().filter(|_| settings.compacts);
            let ages = ages.chain(settings.retention_ms.filter(|_| settings.deletes));
            let ages = ages.chain([settings.segment_ms, settings.delete_delay]);
            // The largest number means never.
            let ages = ages.filter(|age| *age < i64::MAX).map(i64::unsigned_abs);
            ages.fold(Span::ZERO, |sum, age| sum + Span::from_ms(age))
        });
        let checks = self.interval(FIRST_CHECK) + self.interval(CHECK_INTERVAL) * 2 + self.interval(CLEANER_PAUSE) * 2;
        changed + ages.max().unwrap_or(Span::ZERO) + checks
    }

    fn interval(&self, (name, default): (&str, u64)) -> Span {
        let value = self.given.of_file(name).and_then(|ms| ms.parse().ok());
        Span::from_ms(value.unwrap_or(default).max(1))
    }

    /// Computes the next times of retention and compaction. Settings of topics have changed, or a check is over.
    pub(crate) fn plan_upkeep(&mut self) {
        let topics = self.timed.world.config().topics.iter();
        let settings: Vec<LogSettings> = topics.map(|topic| self.log_settings(&topic.name)).collect();
        self.files.deadlines = self.deadlines(&settings);
    }

    /// Brings the next times of retention and compaction forward, if a new topic needs that.
    pub(crate) fn plan_upkeep_of(&mut self, topic: &str) {
        let (known, new) = (self.files.deadlines, self.deadlines(&[self.log_settings(topic)]));
        let compacting = [known, new].into_iter().filter(|one| one.compaction.is_some());
        self.files.deadlines = Deadlines {
            retention: known.retention.into_iter().chain(new.retention).min(),
            compaction: known.compaction.or(new.compaction),
            smallest_segment: compacting.map(|one| one.smallest_segment).min().unwrap_or(0),
        };
    }

    /// Returns the next times of retention and compaction for topics with these settings.
    fn deadlines(&self, settings: &[LogSettings]) -> Deadlines {
        let (begin, now) = (self.files.begin, self.timed.now());
        // No record is older than the run.
        let earliest = settings
            .iter()
            .filter(|one| one.deletes)
            .filter_map(|one| match one.retention_bytes {
                Some(_) => Some(now),
                None => one.retention_ms.map(|ms| begin + Span::from_ms(ms.cast_unsigned())),
            });
        let earliest = earliest.min().map(|earliest| earliest.max(now));
        let compacted = settings.iter().filter(|one| one.compacts);
        let smallest = compacted.map(|one| if one.segment_ms < WEEK { 0 } else { one.segment_bytes });
        let smallest = smallest.min();
        Deadlines {
            retention: earliest.map(|earliest| self.check_after(earliest)),
            compaction: smallest.map(|_| now + self.interval(CLEANER_PAUSE)),
            smallest_segment: smallest.unwrap_or(0),
        }
    }

    /// Returns the time of the first periodic check after this time.
    fn check_after(&self, time: Instant) -> Instant {
        let (first, interval) = (self.interval(FIRST_CHECK), self.interval(CHECK_INTERVAL));
        let first = self.files.begin + first;
        if time < first {
            return first;
        }
        let checks = time.saturating_since(first).as_us() / interval.as_us() + 1;
        first + interval * checks
    }

    /// Deletes and compacts segments if that is due.
    pub(in crate::cluster) fn advance_files(&mut self) {
        let now = self.timed.now();
        if self.next_upkeep().is_none_or(|next| now < next) {
            return;
        }
        let is_due = |deadline: Option<Instant>| deadline.is_some_and(|deadline| deadline <= now);
        let (retains, compacts) = (
            is_due(self.files.deadlines.retention),
            is_due(self.files.deadlines.compaction),
        );
        let config = self.timed.world.config();
        let all: Vec<Partition> = config.all_partitions().collect();
        for partition in all {
            let settings = self.log_settings_of(partition);
            for id in self.replicas_of(partition) {
                if !is_working(&self.timed.world, id) {
                    continue;
                }
                if compacts && settings.compacts {
                    self.compact(id, partition, &settings);
                }
                if retains && (settings.deletes || !settings.compacts) {
                    self.retain(id, partition, &settings);
                }
            }
        }
        let before = self.files.deadlines;
        self.plan_upkeep();
        // The cleaner has its own pace.
        if !compacts {
            self.files.deadlines.compaction = before.compaction;
        }
    }

    /// Deletes the old segments of a replica. The leader then raises the start of its log.
    fn retain(&mut self, id: BrokerId, partition: Partition, settings: &LogSettings) {
        self.update_files(id, partition);
        let leads = self.leader(partition) == Some(id);
        let limits = LogSettings {
            retention_bytes: settings.retention_bytes.filter(|_| leads),
            retention_ms: settings.retention_ms.filter(|_| leads),
            ..settings.clone()
        };
        let Some(log) = self.log(id, partition) else { return };
        let bounds = Bounds {
            high_watermark: i64::from(log.high_watermark().0),
            start: i64::from(log.start().0),
        };
        let now = self.files.milliseconds(self.timed.now());
        let Some(replica) = self.files.replicas.get_mut(&(id, partition)) else {
            return;
        };
        let start = replica.files.retain(now, bounds, &limits);
        let Some(start) = start.and_then(|start| u32::try_from(start).ok()).filter(|_| leads) else {
            return;
        };
        // The response belongs to no operator.
        let answered = self.answered.take();
        let command = Command::DeleteRecords(partition, Some(Offset(start)));
        self.perform(&Action::Command(Node::Broker(id), command));
        self.answered = answered;
        let name = name(self.timed.world.config(), partition);
        let text = format!("{name}: retention deletes old segments, the log starts at offset {start}");
        self.guide.noted(self.timed.now(), text);
    }

    /// Compacts a replica.
    fn compact(&mut self, id: BrokerId, partition: Partition, settings: &LogSettings) {
        self.update_files(id, partition);
        let named = name(self.timed.world.config(), partition);
        let Some(log) = self.log(id, partition) else { return };
        let stable = self.last_stable_offset(partition, log.high_watermark());
        let now = self.files.milliseconds(self.timed.now());
        let Some(replica) = self.files.replicas.get_mut(&(id, partition)) else {
            return;
        };
        let before = replica.files.removed_count();
        if !replica.files.compact(now, i64::from(stable.0), settings) {
            return;
        }
        let removed = replica.files.removed_count() - before;
        if self.leader(partition) == Some(id) && removed > 0 {
            let records = if removed == 1 { "record" } else { "records" };
            let text = format!("{named}: compaction removes {removed} {records}");
            self.guide.noted(self.timed.now(), text);
        }
    }

    /// Deletes the segments below the start of a log at the next check, because an operator has deleted records.
    pub(in crate::cluster) fn expect_retention(&mut self) {
        let next = self.check_after(self.timed.now());
        let planned = self.files.deadlines.retention;
        self.files.deadlines.retention = Some(planned.map_or(next, |planned| planned.min(next)));
    }

    /// Returns true if a topic keeps only the newest records, so that an operator cannot delete any.
    pub(in crate::cluster) fn is_only_compacted(&self, name: &str) -> bool {
        let settings = self.log_settings(name);
        topic(self.timed.world.config(), name).is_some() && settings.compacts && !settings.deletes
    }
}
