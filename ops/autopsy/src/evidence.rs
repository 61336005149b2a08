//! Observations of replicas and processes in the files of brokers.

use std::collections::BTreeMap;
use std::path::PathBuf;

use models::metadata::PartitionChange;
use models::terms::ids::BrokerId;
use sim_tools::ids::TopicId;

use crate::bounded;
use crate::record::DirectoryId;
use crate::stored_log::StoredLog;
use crate::time::Time;

/// A log file, by its index among the logs.
pub(crate) type FileIndex = u32;

/// The time of a log line. It is that of its host until the zones of all files are known.
#[derive(Clone, Copy, Debug)]
pub(crate) struct LogTime {
    pub time: Time,
    pub file: FileIndex,
}

/// The latest observation of one kind.
#[derive(Clone, Debug)]
pub(crate) struct Latest<T>(Option<(LogTime, T)>);

impl<T> Default for Latest<T> {
    fn default() -> Self {
        Self(None)
    }
}

impl<T> Latest<T> {
    pub(crate) fn observe(&mut self, at: LogTime, value: T) {
        if self.time() <= Some(at.time) {
            self.0 = Some((at, value));
        }
    }

    pub(crate) fn forget_before(&mut self, at: LogTime) {
        self.0.take_if(|(own, _)| own.time < at.time);
    }

    pub(crate) fn get(&self) -> Option<(Time, &T)> {
        self.0.as_ref().map(|(at, value)| (at.time, value))
    }

    pub(crate) fn time(&self) -> Option<Time> {
        self.get().map(|(time, _)| time)
    }

    /// Returns the time, for the change of its zone.
    pub(crate) fn at_mut(&mut self) -> Option<&mut LogTime> {
        self.0.as_mut().map(|(at, _)| at)
    }
}

/// A replica starts to lead or to follow in a leader epoch.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Role {
    pub epoch: u32,
    pub leader: Option<BrokerId>,
    /// The log end offset.
    pub end: u64,
    /// The high watermark.
    pub committed: u64,
    /// The last leader epoch that the process has seen.
    pub previous_epoch: Option<u32>,
    /// Whether this broker was the leader in that epoch.
    pub led_before: bool,
    /// Whether the line is from `state-change.log`, which has every change of role.
    pub is_state_change: bool,
}

/// An observation of a replica.
#[derive(Clone, Copy, Debug)]
pub(crate) enum ReplicaEvent {
    Role(Role),
    /// The log belongs to the topic whose id ends with these bits.
    Topic(u64),
    /// The log has this end when the broker starts.
    Loaded(u64),
    /// The log has at least this end.
    AtLeast(u64),
    /// The high watermark is at least this offset.
    Committed(u64),
    Truncated(u64),
    /// A recovery cuts the log at a damaged batch with this offset.
    Recovered(u64),
    /// The broker creates an empty log.
    Created,
    Deleted,
    /// The broker replaces the log by its copy in another directory. Both numbers are end offsets.
    Swapped {
        kept: u64,
        removed: u64,
    },
    /// Observations were dropped here to bound the memory.
    Gap,
}

impl ReplicaEvent {
    pub(crate) fn topic(id: TopicId) -> Self {
        Self::Topic(id.0 as u64)
    }

    fn is_notable(&self, doubted: &[u32]) -> bool {
        match self {
            Self::Truncated(_) | Self::Recovered(_) | Self::Swapped { .. } => true,
            Self::Role(role) => {
                let has_skipped = role.previous_epoch.is_some_and(|epoch| role.epoch - epoch > 1);
                doubted.contains(&role.epoch) || role.led_before && has_skipped
            }
            Self::Topic(_) | Self::Loaded(_) | Self::AtLeast(_) | Self::Committed(_) => false,
            Self::Created | Self::Deleted | Self::Gap => false,
        }
    }
}

/// All evidence of one replica.
#[derive(Clone, Debug, Default)]
pub(crate) struct Replica {
    pub seen: Vec<(LogTime, ReplicaEvent)>,
    /// The high watermark in `replication-offset-checkpoint`.
    pub checkpoint: Option<u64>,
    /// The leader epochs with their start offsets in `leader-epoch-checkpoint`.
    pub epochs: Option<Vec<(u32, u64)>>,
    /// The end of its last segment.
    pub data_end: Option<u64>,
    /// Its batches, if their epochs and checksums were read.
    pub stored: Option<StoredLog>,
    /// The logs that its broker has renamed, by the ends of their names, such as `.ID-stray`.
    pub renamed: BTreeMap<String, StoredLog>,
    /// Whether its folder has segments that end in `.deleted`.
    pub has_deleted_segments: bool,
}

impl Replica {
    /// Returns the logs that were verified, each with the text that follows the partition in the name of its folder.
    pub(crate) fn folders(&self) -> impl Iterator<Item = (&str, &StoredLog)> {
        let renamed = self.renamed.iter().map(|(suffix, log)| (suffix.as_str(), log));
        self.stored.iter().map(|log| ("", log)).chain(renamed)
    }

    /// Adds an observation. `doubted` returns the leader epochs whose elections may have lost records.
    pub(crate) fn observe(&mut self, at: LogTime, seen: ReplicaEvent, doubted: impl FnOnce() -> Vec<u32>) {
        self.seen.push((at, seen));
        if !bounded::is_due(self.seen.len()) {
            return;
        }
        self.seen.sort_by_key(|(at, _)| at.time);
        let doubted = doubted();
        let kept = bounded::prune(std::mem::take(&mut self.seen), |(_, seen)| seen.is_notable(&doubted));
        for ((at, seen), follows_gap) in kept {
            if follows_gap && !matches!(seen, ReplicaEvent::Gap) {
                self.seen.push((at, ReplicaEvent::Gap));
            }
            self.seen.push((at, seen));
        }
    }
}

/// An event in the life of a broker process.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ProcessEvent {
    Starting,
    /// It starts without the marker of a clean shutdown.
    Recovering,
    Serving,
    Stopping,
    Stopped,
    /// The controller ends its session by timeout.
    Expired,
    DirectoryFailed,
}

/// The part of its life that a broker or a controller has reached, by its own log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Phase {
    Starting,
    Serving,
    Stopping,
    Failed(Failure),
}

/// The fatal error of a process.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Failure {
    /// Kafka's own words for the cause.
    pub quote: String,
    pub is_at_start: bool,
}

/// The reason why a broker has raised the start offset of a log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Trim {
    Retention,
    Command,
}

/// The end of a copy of the metadata log. The greater one would win an election.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct MetadataEnd {
    pub epoch: i32,
    pub offset: i64,
    /// Whether another copy has a later epoch at the offsets of its last batch.
    pub has_diverged: bool,
}

/// All evidence of one process.
#[derive(Clone, Debug, Default)]
pub(crate) struct Process {
    pub life: Vec<(LogTime, ProcessEvent)>,
    pub phase: Latest<Phase>,
    /// Kafka's own words for the cause of its last errors since its start.
    pub last_error: Latest<String>,
    /// The leader of the quorum after its last change of state.
    pub quorum_leader: Latest<Option<BrokerId>>,
    /// Its last heartbeat that reached no controller.
    pub without_controller: Latest<()>,
    /// The last time at which another process could not connect to it.
    pub refused: Latest<()>,
    /// The last time at which another process has logged it as a leader, or in the ISR of one.
    pub followed: Latest<()>,
    /// The ids in its files `meta.properties`.
    pub directories: Vec<DirectoryId>,
    /// Whether these ids are not those with which it has registered.
    pub has_new_disk: bool,
    /// The folders of partitions of which it has a better copy in another directory.
    pub duplicates: Vec<PathBuf>,
    pub metadata_end: Option<MetadataEnd>,
    /// Its settings in the last list that it has logged.
    pub min_isr: Latest<usize>,
    pub unclean: Latest<bool>,
    /// Whether `process.roles` has `controller`.
    pub is_controller: bool,
    pub has_server_log: bool,
    pub has_state_changes: bool,
}

impl Process {
    pub(crate) fn has_failed(&self) -> bool {
        matches!(self.phase.get(), Some((_, Phase::Failed(_))))
    }

    /// Takes note of a line of its own log. A failure stays until the process serves again.
    pub(crate) fn enter(&mut self, at: LogTime, phase: Phase) {
        if !self.has_failed() || matches!(phase, Phase::Serving | Phase::Failed(_)) {
            self.phase.observe(at, phase);
        }
    }

    /// Returns all times of log lines, for the change of their zone.
    pub(crate) fn times_mut(&mut self) -> impl Iterator<Item = &mut LogTime> {
        let latest = [
            self.phase.at_mut(),
            self.last_error.at_mut(),
            self.quorum_leader.at_mut(),
            self.without_controller.at_mut(),
            self.refused.at_mut(),
            self.followed.at_mut(),
            self.min_isr.at_mut(),
            self.unclean.at_mut(),
        ];
        self.life
            .iter_mut()
            .map(|(at, _)| at)
            .chain(latest.into_iter().flatten())
    }
}

/// The state of a partition in one partition epoch, as far as log lines have it.
#[derive(Clone, Debug)]
pub(crate) struct LoggedState {
    /// The first line.
    pub at: LogTime,
    pub leader_epoch: u32,
    pub fields: PartitionChange,
}

impl LoggedState {
    /// Adds the fields of another line.
    pub(crate) fn complete(&mut self, other: PartitionChange) {
        let fields = &mut self.fields;
        fields.leader = fields.leader.or(other.leader);
        fields.recovery = fields.recovery.max(other.recovery);
        for (list, more) in [
            (&mut fields.isr, other.isr),
            (&mut fields.elr, other.elr),
            (&mut fields.last_known_elr, other.last_known_elr),
            (&mut fields.replicas, other.replicas),
            (&mut fields.adding, other.adding),
            (&mut fields.removing, other.removing),
        ] {
            *list = list.take().or(more);
        }
    }
}
