//! The values of a stream.

use std::fmt;

use checker::damage::{Flaws, effect_clause};
use checker::losses::{CopyLossCause, LostCopy, Reason};
use models::terms::disks::{DirectoryIndex, DiskEffect};
use models::terms::ids::{BrokerId, LeaderEpoch, Node, Offset};
use models::terms::migration::Mode;
use models::terms::tiered::{Extent, TierFact};
use models::terms::{Choice, Event, Lane};
use serde::{Serialize, Serializer};

use crate::steps::{ProcessState, ReplicaState};
use crate::stream::availability::Writes;
use crate::stream::quorum::QuorumReplica;

/// The steps of a run.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Stream {
    /// The whole state before the first step, as changes, with the messages that are in flight then.
    pub start: Step,
    /// The steps that change, send or announce anything about the recorded partitions.
    pub steps: Vec<Step>,
}

/// One action with its effects.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Step {
    /// The number of the action in its run, from 1.
    pub step: usize,
    /// The virtual time. A trace has none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub time_us: Option<u64>,
    pub cause: Cause,
    /// Further messages that arrive in this step. A broker can apply several batches of metadata at once.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub also_delivered: Vec<MessageId>,
    pub changes: Vec<Change>,
    pub sent: Vec<Message>,
    /// The messages that will never arrive.
    pub dropped: Vec<MessageId>,
    /// The timers that have a new deadline.
    pub timers: Vec<Timer>,
    pub facts: Vec<Fact>,
}

/// The reason why a step happens.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Cause {
    #[default]
    Start,
    Delivered(MessageId),
    /// A process learns that a connection is closed, or receives a message about another partition.
    Network,
    /// A timer has fired at a node.
    Timer {
        node: Party,
        #[serde(serialize_with = "as_text")]
        timer: models::terms::Timer,
    },
    /// A fault, or its end.
    Fault(#[serde(serialize_with = "as_text")] Event),
    /// A call of an application or of an operator.
    Command {
        node: Party,
        command: String,
    },
}

/// A node, as a row of the viewer has it. The controller is one party, whichever process has that role.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Party {
    Client(String),
    Broker(BrokerId),
    Controller,
    ZooKeeper,
    /// The remote store of tiered storage.
    Store,
}

impl fmt::Display for Party {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Client(name) => write!(f, "client:{name}"),
            Self::Broker(id) => write!(f, "broker:{id}"),
            Self::Controller => f.write_str("controller"),
            Self::ZooKeeper => f.write_str("zookeeper"),
            Self::Store => f.write_str("store"),
        }
    }
}

impl Serialize for Party {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

/// The new state of one part of a node.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Change {
    pub node: Party,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub partition: Option<String>,
    #[serde(flatten)]
    pub state: State,
}

/// One part of a node.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum State {
    Process(ProcessState),
    Replica(ReplicaState),
    Log(Log),
    /// The controller's state of a partition. `None` if the partition does not exist.
    Decision(Option<Decision>),
    Writes(Writes),
    Control(ControlPlane),
    /// The parties to which packets of this node are dropped.
    CutFrom(Vec<Party>),
    LocalTier(LocalTier),
    RemoteTier(RemoteTier),
    Versions(Versions),
    /// The damaged batches and the gaps among the last batches of a log. It is reported from the first one on.
    Flaws(Flaws),
    /// It is reported from the first failed or full directory on.
    Directories(Directories),
    Quorum(Vec<QuorumReplica>),
}

/// The log directories of a broker that cannot be written, by their place in `log.dirs`, from 0.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Directories {
    /// Those that have failed, or that the running process has taken offline, unless they are full.
    pub failed: Vec<DirectoryIndex>,
    pub full: Vec<DirectoryIndex>,
    /// Whether the broker has more than one.
    pub has_several: bool,
}

/// The part of a tiered log that is on its broker's disk.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub struct LocalTier {
    /// The records below this offset are only in the remote store.
    pub start: Offset,
    /// The first offset for which the epoch cache has an epoch. A remote record below it cannot be looked up.
    pub epochs_start: Offset,
}

/// The part of a partition that is in the remote store.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct RemoteTier {
    pub is_up: bool,
    /// The offsets of its segments, with neighbours and overlaps merged.
    pub ranges: Vec<Extent>,
    /// The last records. Where two lineages overlap, these are of the newer upload.
    pub records: Vec<Record>,
}

/// The programs and levels of a cluster during an upgrade or a migration.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Versions {
    pub brokers: Vec<(BrokerId, Program)>,
    /// Named values of the whole cluster, such as `metadata.version`.
    pub cluster: Vec<(&'static str, String)>,
}

/// The current or last process of a broker.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Program {
    Release(String),
    /// A release that does not support a finalized level, so its process ends.
    Unsupported(String),
    Mode(Mode),
}

/// The offsets of a log, and its new records.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Log {
    pub start: Offset,
    pub end: Offset,
    pub high_watermark: Offset,
    /// The records below this offset survive a power loss.
    pub flushed: Offset,
    /// The records that the log did not have before. Of many, only the last ones are listed.
    pub appended: Vec<Record>,
}

/// A record in a log.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Record {
    pub offset: Offset,
    /// Its value. A long one is shortened.
    pub name: String,
    pub epoch: LeaderEpoch,
}

/// A partition in the controller's metadata.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Decision {
    pub leader: Option<BrokerId>,
    pub leader_epoch: LeaderEpoch,
    pub replicas: Vec<BrokerId>,
    pub isr: Vec<BrokerId>,
    pub elr: Vec<BrokerId>,
    pub min_isr: usize,
}

/// The processes that decide, and their view of the brokers.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct ControlPlane {
    pub has_zookeeper: bool,
    /// Whether a KRaft controller is in charge although there is a ZooKeeper.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub is_migrated: bool,
    /// The node that is the active controller. A single KRaft controller has no id.
    pub active: Option<u32>,
    pub has_majority: bool,
    /// The controllers of a KRaft quorum.
    pub members: Vec<Member>,
    /// The brokers that have a session.
    pub live: Vec<BrokerId>,
}

/// A controller of a KRaft quorum.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Member {
    pub id: u32,
    pub is_up: bool,
}

/// The number of a message in its stream.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct MessageId(pub u32);

/// A request or a response.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Message {
    pub id: MessageId,
    pub from: Party,
    pub to: Party,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub partition: Option<String>,
    /// Its name in this release of Kafka, such as `Fetch`.
    pub api: String,
    pub response: bool,
    /// The fields that explain most.
    #[serde(serialize_with = "as_map")]
    pub fields: Vec<(&'static str, Field)>,
    /// The first records that it carries, each with its leader epoch if it has one yet.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub records: Vec<(String, Option<LeaderEpoch>)>,
    /// Whether it is background traffic that says nothing about a partition, such as a heartbeat.
    #[serde(skip)]
    pub is_background: bool,
    /// The connection that carries it.
    #[serde(skip)]
    pub connection: (Node, Node, Lane),
}

/// The value of a field.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(untagged)]
pub enum Field {
    Number(u32),
    Brokers(Vec<BrokerId>),
    Text(String),
}

/// A timeout that runs for a broker.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Timer {
    pub kind: TimerKind,
    pub owner: Party,
    pub subject: BrokerId,
    pub length_us: u64,
    pub deadline_us: u64,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum TimerKind {
    /// The session of a broker, at the controller or in ZooKeeper.
    Session,
    /// `replica.lag.time.max.ms` of a follower, at its leader.
    Lag,
}

/// An event of a partition that matters to its users.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(tag = "fact", rename_all = "kebab-case")]
pub enum Fact {
    /// A producer has a record to send.
    Offered {
        partition: String,
        record: String,
        acks: &'static str,
    },
    Committed {
        partition: String,
        record: Record,
    },
    Acknowledged {
        partition: String,
        record: String,
        offset: Offset,
    },
    /// A producer has given a record up.
    Failed {
        record: String,
        error: String,
    },
    /// A broker has truncated a record, or its disk has lost it.
    Removed {
        partition: String,
        broker: BrokerId,
        record: Record,
        #[serde(serialize_with = "as_rule")]
        cause: CopyLossCause,
    },
    Elected {
        partition: String,
        leader: BrokerId,
        epoch: LeaderEpoch,
        choice: Choice,
    },
    /// A step of tiered storage.
    Tier {
        partition: String,
        broker: BrokerId,
        #[serde(serialize_with = "as_text")]
        event: TierFact,
    },
    /// A broker has reacted to the state of its files, or a fault has hit them.
    Disk {
        partition: String,
        broker: BrokerId,
        #[serde(serialize_with = "as_clause")]
        event: DiskEffect,
    },
    /// No replica that can still lead has this acknowledged record.
    Lost {
        partition: String,
        record: String,
        offset: Offset,
        /// Whether `acks` and `min.insync.replicas` promised to keep it.
        promised: bool,
        #[serde(skip)]
        reason: Reason,
        #[serde(skip)]
        copies: Vec<LostCopy>,
    },
}

fn as_text<S: Serializer>(value: &impl fmt::Display, serializer: S) -> Result<S::Ok, S::Error> {
    serializer.collect_str(value)
}

fn as_clause<S: Serializer>(effect: &DiskEffect, serializer: S) -> Result<S::Ok, S::Error> {
    serializer.serialize_str(&effect_clause(*effect))
}

fn as_map<S: Serializer>(fields: &[(&'static str, Field)], serializer: S) -> Result<S::Ok, S::Error> {
    serializer.collect_map(fields.iter().map(|(name, value)| (name, value)))
}

fn as_rule<S: Serializer>(cause: &CopyLossCause, serializer: S) -> Result<S::Ok, S::Error> {
    serializer.serialize_str(match cause {
        CopyLossCause::OwnHighWatermark { .. } => "own-high-watermark",
        CopyLossCause::Divergence { .. } | CopyLossCause::BelowHighWatermark { .. } => "divergence",
        CopyLossCause::Files(_) => "files",
        CopyLossCause::Directory(_) => "directory",
        CopyLossCause::LogStart { .. } => "log-start",
        CopyLossCause::Power => "power",
        CopyLossCause::Wipe => "wipe",
        CopyLossCause::Otherwise | CopyLossCause::Skipped => "otherwise",
    })
}

impl Stream {
    /// Keeps at most this number of steps. The earlier ones become part of the start.
    pub fn keep_last(&mut self, count: usize) {
        let old = self.steps.len().saturating_sub(count);
        for step in self.steps.drain(..old) {
            self.start.absorb(step);
        }
    }

    /// Changes the name of each record, for a caller that has their values.
    pub fn rename_records(&mut self, rename: &mut dyn FnMut(&mut String)) {
        for step in [&mut self.start].into_iter().chain(&mut self.steps) {
            for change in &mut step.changes {
                if let State::Log(Log { appended: records, .. }) | State::RemoteTier(RemoteTier { records, .. }) =
                    &mut change.state
                {
                    records.iter_mut().for_each(|record| rename(&mut record.name));
                }
            }
            for (name, _) in step.sent.iter_mut().flat_map(|message| &mut message.records) {
                rename(name);
            }
            for fact in &mut step.facts {
                match fact {
                    Fact::Offered { record, .. } | Fact::Acknowledged { record, .. } => rename(record),
                    Fact::Failed { record, .. } | Fact::Lost { record, .. } => rename(record),
                    Fact::Committed { record, .. } | Fact::Removed { record, .. } => rename(&mut record.name),
                    Fact::Elected { .. } | Fact::Tier { .. } | Fact::Disk { .. } => {}
                }
            }
        }
    }
}

/// Number of records of a log that a step lists.
pub(crate) const RECORDS_MAX: usize = 16;

impl Step {
    /// Returns the messages that arrive.
    pub fn delivered(&self) -> impl Iterator<Item = MessageId> + '_ {
        let first = match self.cause {
            Cause::Delivered(id) => Some(id),
            _ => None,
        };
        first.into_iter().chain(self.also_delivered.iter().copied())
    }

    /// Returns true if the step has no effect on the recorded partitions.
    pub(crate) fn is_empty(&self) -> bool {
        let has_no_messages = self.sent.is_empty() && self.dropped.is_empty();
        let has_no_state = self.changes.is_empty() && self.timers.is_empty() && self.facts.is_empty();
        has_no_messages && has_no_state && !matches!(self.cause, Cause::Delivered(_) | Cause::Fault(_))
    }

    /// Makes a start the state after a step.
    fn absorb(&mut self, step: Step) {
        (self.step, self.time_us) = (step.step, step.time_us);
        let ended: Vec<MessageId> = step.delivered().chain(step.dropped.iter().copied()).collect();
        for mut change in step.changes {
            let is_same_part = |old: &Change| {
                let is_same_kind = std::mem::discriminant(&old.state) == std::mem::discriminant(&change.state);
                is_same_kind && (&old.node, &old.partition) == (&change.node, &change.partition)
            };
            let old = self.changes.iter().position(is_same_part);
            let old = old.map(|at| self.changes.remove(at).state);
            if let (Some(State::Log(old)), State::Log(new)) = (old, &mut change.state) {
                let first_new = new.appended.first().map_or(new.end, |record| record.offset);
                let kept = old.appended.into_iter().filter(|record| record.offset < first_new);
                new.appended.splice(..0, kept);
                new.appended.drain(..new.appended.len().saturating_sub(RECORDS_MAX));
            }
            self.changes.push(change);
        }
        self.sent.extend(step.sent);
        self.sent.retain(|message| !ended.contains(&message.id));
        for timer in step.timers {
            self.timers
                .retain(|old| (old.kind, old.subject) != (timer.kind, timer.subject));
            self.timers.push(timer);
        }
        let is_lasting = |fact: &Fact| matches!(fact, Fact::Acknowledged { .. } | Fact::Lost { .. });
        self.facts.extend(step.facts.into_iter().filter(is_lasting));
        self.facts.drain(..self.facts.len().saturating_sub(2 * RECORDS_MAX));
    }
}
