//! The timers that start retention and compaction on a broker, and their handler. Kafka: `LogManager.startup`, `LogCleaner`.
//!
//! A timer is armed only while the settings of some topic let it have an effect, so an idle run of weeks needs few steps.

use sim_core::{Instant, Span};

use super::{Bounds, LogFiles, LogSettings};

/// A periodic task of a broker.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Task {
    Compaction,
    Retention,
}

/// The settings of a broker for its periodic tasks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Intervals {
    /// `log.initial.task.delay.ms`
    pub first_check: Span,
    /// `log.retention.check.interval.ms`
    pub check: Span,
    /// `log.cleaner.backoff.ms`
    pub cleaner_pause: Span,
}

impl Intervals {
    /// Reads the settings. `value` returns the value of a setting, or `None` for Kafka's default.
    pub fn read<'v>(value: impl Fn(&str) -> Option<&'v str>) -> Self {
        let span = |name: &str, default: u64| {
            let given = value(name).and_then(|ms| ms.parse().ok());
            Span::from_ms(given.unwrap_or(default).max(1))
        };
        Self {
            first_check: span("log.initial.task.delay.ms", 30_000),
            check: span("log.retention.check.interval.ms", 300_000),
            cleaner_pause: span("log.cleaner.backoff.ms", 15_000),
        }
    }

    /// Returns the time after the last write from which no task changes a log with these settings.
    pub fn settled_after(&self, settings: &LogSettings) -> Span {
        let compaction = [
            settings.compaction_lag_min,
            settings.compaction_lag_max,
            settings.tombstones_ms,
        ];
        let of_compaction = compaction.into_iter().filter(|_| settings.compacts);
        let of_retention = settings.retention_ms.filter(|_| settings.deletes);
        let ages = of_compaction
            .chain(of_retention)
            .chain([settings.segment_ms, settings.delete_delay]);
        // The largest number means never.
        let finite = ages.filter(|age| *age < i64::MAX).map(i64::unsigned_abs);
        let checks = self.first_check + self.check * 2 + self.cleaner_pause * 2;
        finite.fold(checks, |sum, age| sum + Span::from_ms(age))
    }
}

/// The conditions under which the tasks can change a log of some topics.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Needs {
    /// The earliest time at which retention can delete a segment.
    pub retention: Option<Instant>,
    /// The number of written bytes from which a compacted topic can have a closed segment.
    pub compaction: Option<u64>,
}

impl Needs {
    /// Returns the needs of a topic without records from before `begin`.
    pub fn of(settings: &LogSettings, begin: Instant) -> Self {
        let age = match settings.retention_bytes {
            Some(_) => Some(0),
            None => settings.retention_ms,
        };
        let rolls_by_age = settings.segment_ms < LogSettings::default().segment_ms;
        Self {
            retention: age
                .filter(|_| settings.deletes)
                .map(|ms| begin + Span::from_ms(ms.cast_unsigned())),
            compaction: settings
                .compacts
                .then_some(if rolls_by_age { 0 } else { settings.segment_bytes }),
        }
    }

    /// Returns the needs of the topics of both.
    #[must_use]
    pub fn and(self, other: Self) -> Self {
        Self {
            retention: self.retention.into_iter().chain(other.retention).min(),
            compaction: self.compaction.into_iter().chain(other.compaction).min(),
        }
    }
}

/// The timers of one process of a broker. They count from its start.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LogScheduler {
    started: Instant,
    retention: Option<Instant>,
    /// The end of the cleaner's pause, with [`Needs::compaction`].
    compaction: Option<(Instant, u64)>,
}

impl LogScheduler {
    /// Returns the timers of a process that starts now. None is armed.
    pub fn new(started: Instant) -> Self {
        Self {
            started,
            retention: None,
            compaction: None,
        }
    }

    /// Arms the timers that these needs ask for. A timer that is armed for an earlier time stays.
    pub fn arm(&mut self, now: Instant, needs: Needs, intervals: &Intervals) {
        let check = needs.retention.map(|from| self.check_after(from.max(now), intervals));
        self.retention = self.retention.into_iter().chain(check).min();
        if let Some(bytes) = needs.compaction {
            let (_, least) = self.compaction.get_or_insert((now + intervals.cleaner_pause, bytes));
            *least = bytes.min(*least);
        }
    }

    /// Returns the time of the next task, after clients have written so many bytes.
    pub fn next(&self, written: u64) -> Option<Instant> {
        let compaction = self.compaction.filter(|(_, least)| written >= *least);
        self.retention.into_iter().chain(compaction.map(|(at, _)| at)).min()
    }

    /// Returns the tasks that are due, and disarms their timers.
    pub fn fire(&mut self, now: Instant) -> impl Iterator<Item = Task> + use<> {
        let compaction = self.compaction.take_if(|(at, _)| *at <= now).map(|_| Task::Compaction);
        let retention = self.retention.take_if(|at| *at <= now).map(|_| Task::Retention);
        compaction.into_iter().chain(retention)
    }

    /// Returns the time of the first periodic check after this time.
    fn check_after(&self, time: Instant, intervals: &Intervals) -> Instant {
        let first = self.started + intervals.first_check;
        if time < first {
            return first;
        }
        first + intervals.check * (time.saturating_since(first).as_us() / intervals.check.as_us() + 1)
    }
}

/// The role and the offsets of a replica when a task runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Standing {
    pub leads: bool,
    pub bounds: Bounds,
    /// The last stable offset.
    pub stable: i64,
}

/// The change that a task has made to a log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Cleaned {
    /// The replica must raise its log start offset to this one.
    StartsAt(i64),
    /// A compaction has removed so many records.
    Removed(usize),
}

impl Task {
    /// Returns true if the task looks at logs with these settings.
    pub fn concerns(self, settings: &LogSettings) -> bool {
        match self {
            Self::Compaction => settings.compacts,
            Self::Retention => settings.deletes || !settings.compacts,
        }
    }
}

impl LogFiles {
    /// Runs a task on the files of a replica.
    ///
    /// Differs from Kafka: only the leader applies the limits of retention, and followers delete the segments below its
    /// log start offset. In Kafka, each replica applies them. This can hide a new leader that has deleted more than its
    /// predecessor. The verdict stands, because those records are beyond their retention.
    pub fn run(&mut self, task: Task, now: i64, standing: Standing, settings: &LogSettings) -> Option<Cleaned> {
        match task {
            Task::Compaction => {
                let before = self.removed_count();
                self.compact(now, standing.stable, settings);
                let removed = self.removed_count() - before;
                (removed > 0).then_some(Cleaned::Removed(removed))
            }
            Task::Retention => {
                let limits = LogSettings {
                    retention_bytes: settings.retention_bytes.filter(|_| standing.leads),
                    retention_ms: settings.retention_ms.filter(|_| standing.leads),
                    ..settings.clone()
                };
                let start = self.retain(now, standing.bounds, &limits);
                start.filter(|_| standing.leads).map(Cleaned::StartsAt)
            }
        }
    }
}
