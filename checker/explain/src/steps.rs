//! The changes of a step to processes, replicas and logs, as values. The terminal words them, and the viewer draws them.

use models::fact::Stored;
use models::state::broker::{Life, Stage};
use models::state::log::Log;
use models::state::replica::{Replica, Role};
use models::state::slots::{Slot, Value};
use models::terms::Disk;
use models::terms::ids::{BrokerId, Directory, LeaderEpoch, Offset, Partition};
use serde::Serialize;

/// The stage of a broker's process.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum ProcessStage {
    #[default]
    Down,
    Registering,
    /// It has loaded its logs, and waits to be unfenced.
    Fenced,
    Serving,
    /// It is in controlled shutdown.
    Stopping,
    /// It is suspended, in any stage.
    Paused,
}

impl ProcessStage {
    pub(crate) fn of(life: &Life) -> Self {
        match life.stage {
            _ if life.timers.is_frozen() => Self::Paused,
            Stage::Down => Self::Down,
            Stage::Registering(_) => Self::Registering,
            Stage::Loaded => Self::Fenced,
            Stage::Serving => Self::Serving,
            Stage::Stopping | Stage::Leaving(_) => Self::Stopping,
        }
    }

    /// Returns the stage as one word.
    pub(crate) fn name(self) -> &'static str {
        match self {
            Self::Down => "down",
            Self::Registering => "registering",
            Self::Fenced => "fenced",
            Self::Serving => "serving",
            Self::Stopping => "stopping",
            Self::Paused => "paused",
        }
    }
}

/// The visible state of a broker's process and disk.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub struct ProcessState {
    pub stage: ProcessStage,
    pub disk: Disk,
    /// `directory.id`. A wiped disk has a new one.
    pub directory: Directory,
}

impl ProcessState {
    pub(crate) fn of(life: &Life) -> Self {
        Self {
            stage: ProcessStage::of(life),
            disk: life.disk,
            directory: life.directory,
        }
    }
}

/// The role of a replica, as its broker has it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(tag = "role", rename_all = "kebab-case")]
pub enum ReplicaRole {
    #[default]
    Offline,
    Leader(LeaderState),
    Follower {
        leader: Option<BrokerId>,
    },
}

/// A leader's view of its partition.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct LeaderState {
    pub isr: Vec<BrokerId>,
    /// The ISR that the leader has requested, until the controller responds.
    pub proposed_isr: Option<Vec<BrokerId>>,
    /// The log end offset of each other replica, from its last fetch.
    pub followers: Vec<(BrokerId, Option<Offset>)>,
}

/// The visible state of a replica, without its log.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct ReplicaState {
    #[serde(flatten)]
    pub role: ReplicaRole,
    pub leader_epoch: LeaderEpoch,
}

impl ReplicaState {
    pub(crate) fn of(replica: &Replica) -> Self {
        let role = match &replica.role {
            Role::Offline => ReplicaRole::Offline,
            Role::Follower(following) => ReplicaRole::Follower {
                leader: following.leader,
            },
            Role::Leader(leading) => ReplicaRole::Leader(LeaderState {
                isr: leading.isr.to_vec(),
                proposed_isr: leading.pending.as_ref().map(|proposal| proposal.brokers().collect()),
                followers: leading.peers.iter().map(|(id, peer)| (*id, peer.end)).collect(),
            }),
        };
        Self {
            role,
            leader_epoch: replica.leader_epoch,
        }
    }
}

/// The offsets of a log, and its last records.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct LogState {
    pub start: Offset,
    pub end: Offset,
    pub high_watermark: Offset,
    /// The high watermark in the checkpoint file.
    pub checkpoint: Offset,
    /// The records below this offset survive a power loss.
    pub flushed: Offset,
    pub records: Vec<Stored>,
}

impl LogState {
    /// Returns the state of a log, with its records from an offset on.
    pub fn of(log: &Log, from: Offset) -> Self {
        let flushed_batches = log.batches().len().saturating_sub(log.journal().at_risk());
        let records = log.records(from, log.end());
        let records = records.map(|(offset, record, epoch)| Stored { offset, record, epoch });
        Self {
            start: log.start(),
            end: log.end(),
            high_watermark: log.high_watermark(),
            checkpoint: log.checkpoint(),
            flushed: log.batches().get(flushed_batches).map_or(log.end(), |batch| batch.base),
            records: records.collect(),
        }
    }

    /// Returns the records that an earlier state of this log did not have.
    pub fn records_since(&self, earlier: &Self) -> &[Stored] {
        let known_from = earlier.records.first().map_or(earlier.end, |first| first.offset);
        let is_known = |record: &Stored| {
            // The earlier state may omit its first records. They are the same, unless the log was truncated below them.
            (record.offset < known_from && self.end >= earlier.end) || earlier.records.contains(record)
        };
        let known = self.records.iter().take_while(|record| is_known(record)).count();
        &self.records[known..]
    }
}

/// The visible state of one slot.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum SlotState {
    Process(ProcessState),
    Replica(ReplicaState),
    Log(LogState),
}

impl SlotState {
    /// Returns the state of a process, a replica or a log. A log keeps at most this number of its last records.
    pub fn of(value: &Value, records_max: u32) -> Option<Self> {
        match value {
            Value::Life(life) => Some(Self::Process(ProcessState::of(life))),
            Value::Replica(replica) => Some(Self::Replica(ReplicaState::of(replica))),
            Value::Log(log) => {
                let from = Offset(log.end().0.saturating_sub(records_max));
                Some(Self::Log(LogState::of(log, from)))
            }
            _ => None,
        }
    }
}

/// A visible change of a process, a replica or a log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Change {
    Process {
        broker: BrokerId,
        before: ProcessState,
        after: ProcessState,
    },
    Replica {
        broker: BrokerId,
        partition: Partition,
        before: ReplicaState,
        after: ReplicaState,
    },
    Log {
        broker: BrokerId,
        partition: Partition,
        before: LogState,
        after: LogState,
    },
}

impl Change {
    /// Returns the change between two values of a slot. Logs have all records that differ, and the last two equal batches.
    pub(crate) fn of(slot: Slot, before: &Value, after: &Value) -> Option<Self> {
        let (Value::Log(before), Value::Log(after)) = (before, after) else {
            return Self::between(slot, SlotState::of(before, 0)?, SlotState::of(after, 0)?);
        };
        let pairs = before.batches().iter().zip(after.batches());
        let equal = pairs.take_while(|(old, new)| old == new).count();
        let from = equal
            .checked_sub(2)
            .map_or(Offset::ZERO, |at| before.batches()[at].base);
        let state = |log| SlotState::Log(LogState::of(log, from));
        Self::between(slot, state(before), state(after))
    }

    /// Returns the change between two states of a slot, unless they are equal.
    pub(crate) fn between(slot: Slot, before: SlotState, after: SlotState) -> Option<Self> {
        if before == after {
            return None;
        }
        match (slot, before, after) {
            (Slot::Life(broker), SlotState::Process(before), SlotState::Process(after)) => {
                Some(Self::Process { broker, before, after })
            }
            (Slot::Replica(broker, partition), SlotState::Replica(before), SlotState::Replica(after)) => {
                Some(Self::Replica {
                    broker,
                    partition,
                    before,
                    after,
                })
            }
            (Slot::Log(broker, partition), SlotState::Log(before), SlotState::Log(after)) => Some(Self::Log {
                broker,
                partition,
                before,
                after,
            }),
            (slot, before, _) => panic!("{slot} holds a state of another kind: {before:?}"),
        }
    }
}
