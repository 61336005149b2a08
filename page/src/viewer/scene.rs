//! The state of one partition and of its cluster after some steps of a stream.

use std::collections::{BTreeMap, BTreeSet};

use checker::damage::Flaws;
use checker::losses::{CopyLossCause, LostCopy};
use models::terms::disks::{Damage, DiskEffect, FileFault};
use models::terms::ids::{BrokerId, LeaderEpoch, Offset};
use models::terms::{Choice, Event};
use sim_explain::steps::{LeaderState, ProcessStage, ProcessState, ReplicaRole, ReplicaState};
use sim_explain::stream::availability::Writes;
use sim_explain::stream::{
    Cause, Change, ControlPlane, Decision, Directories, Fact, Field, LocalTier, Log, Message, MessageId, Party,
    Program, Record, RemoteTier, State, Step, Timer, TimerKind, Versions,
};

/// Number of records of a log, and of acknowledgements, that a scene keeps.
const RECORDS_MAX: usize = 256;

/// A place on the time axis: microseconds, or the number of a step if the run has no clock.
pub type Position = u64;

pub fn position_of(step: &Step) -> Position {
    step.time_us.unwrap_or(step.step as u64)
}

/// Returns true if a step after the start stands for a change of a group. No recorded action has this cause.
pub fn is_group_change(step: &Step) -> bool {
    step.cause == Cause::Start
}

/// Returns the number of ZooKeeper servers that are down after a step.
pub fn servers_down_after(step: &Step, before: u8) -> u8 {
    match step.cause {
        Cause::Fault(Event::KillServer(down) | Event::StartServer(down)) => down,
        Cause::Fault(Event::KillZooKeeper(_) | Event::PowerZooKeeper(_)) => before + 1,
        Cause::Fault(Event::StartZooKeeper(_)) => before.saturating_sub(1),
        _ => before,
    }
}

/// Returns the client and the offset of a consumer's `Fetch` request.
pub fn fetch_of(message: &Message) -> Option<(&str, u32)> {
    match (&message.from, message.api.as_str(), message.fields.first()?) {
        (Party::Client(name), "Fetch", ("offset", Field::Number(offset))) => Some((name, *offset)),
        _ => None,
    }
}

/// The way in which a process has ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ending {
    Crash,
    PowerLoss,
    /// A clean shutdown, a halt, or an end before the stream.
    Other,
}

/// A record that a log no longer has.
#[derive(Clone, Debug)]
pub struct Hole {
    pub record: Record,
    pub cause: CopyLossCause,
    pub at: Position,
}

/// A broker with its replica.
#[derive(Clone, Debug, Default)]
pub struct Broker {
    pub process: ProcessState,
    /// The last end of its process.
    pub ended: Option<(Ending, Position)>,
    pub replica: ReplicaState,
    /// The offsets of its log. The records are in `records`.
    pub log: Log,
    pub records: BTreeMap<Offset, Record>,
    pub local: LocalTier,
    pub flaws: Flaws,
    pub directories: Directories,
    /// The records that it has removed, and has not fetched again.
    pub removed: Vec<Hole>,
    /// The last time at which it left the ISR.
    pub left_isr: Option<Position>,
}

impl Broker {
    pub fn is_up(&self) -> bool {
        self.process.stage != ProcessStage::Down
    }

    /// Returns its view of the partition, if it runs and considers itself the leader.
    pub fn leading(&self) -> Option<&LeaderState> {
        match &self.replica.role {
            ReplicaRole::Leader(leader) if self.is_up() => Some(leader),
            ReplicaRole::Leader(_) | ReplicaRole::Follower { .. } | ReplicaRole::Offline => None,
        }
    }

    /// Returns a record that is intact on its disk.
    pub fn record(&self, name: &str) -> Option<&Record> {
        self.local_records()
            .rfind(|record| record.name == name && !self.flaws.hides(record.offset))
    }

    pub fn local_records(&self) -> impl DoubleEndedIterator<Item = &Record> {
        self.records.range(self.local.start..).map(|(_, record)| record)
    }

    /// Returns the removed records whose offsets are still empty.
    pub fn holes(&self) -> impl Iterator<Item = &Hole> {
        self.removed.iter().filter(|hole| {
            let offset = hole.record.offset;
            let is_harm = matches!(hole.cause, CopyLossCause::Files(_) | CopyLossCause::LogStart { .. });
            // No column has room for the raised offset of a damaged batch.
            let is_raised = hole.cause.is_truncation() && offset.0 + 1 >= self.log.end.0 + Damage::OFFSET_RAISE;
            !is_raised && (offset >= self.log.end || is_harm && (offset < self.log.start || self.flaws.skips(offset)))
        })
    }

    fn apply_log(&mut self, log: &Log) {
        let first_new = log.appended.first().map_or(log.end, |record| record.offset);
        self.records.split_off(&first_new);
        self.records = self.records.split_off(&log.start);
        for record in &log.appended {
            self.removed.retain(|hole| hole.record != *record);
            self.records.insert(record.offset, record.clone());
        }
        while self.records.len() > RECORDS_MAX {
            self.records.pop_first();
        }
        self.log = Log {
            appended: Vec::new(),
            ..*log
        };
    }
}

/// A successful response to a producer.
#[derive(Clone, Debug)]
pub struct Acknowledgement {
    pub record: String,
    pub offset: Offset,
    pub at: Position,
    /// `None` if the record was sent before the stream.
    pub acks: Option<&'static str>,
}

/// An acknowledged record that is gone.
#[derive(Clone, Debug)]
pub struct LostRecord {
    pub record: String,
    pub offset: Offset,
    pub copies: Vec<LostCopy>,
}

#[derive(Clone, Copy, Debug)]
pub struct Election {
    pub leader: BrokerId,
    pub choice: Choice,
    pub at: Position,
}

/// Everything that a picture shows.
#[derive(Clone, Debug, Default)]
pub struct Scene {
    /// The number of steps of the stream that have happened.
    pub index: usize,
    /// The number of the last action in its run.
    pub step: usize,
    pub position: Position,
    pub brokers: BTreeMap<BrokerId, Broker>,
    pub decision: Option<Decision>,
    pub election: Option<Election>,
    pub writes: Writes,
    pub control: ControlPlane,
    pub quorum: Vec<sim_explain::stream::QuorumReplica>,
    /// The number of ZooKeeper servers that are down. Without Zab, the model only counts them.
    pub servers_down: u8,
    pub store: Option<RemoteTier>,
    pub versions: Versions,
    pub cuts: BTreeMap<Party, Vec<Party>>,
    pub timers: BTreeMap<(TimerKind, BrokerId), Timer>,
    pub flying: BTreeSet<MessageId>,
    /// The `acks` of the last record that a producer had to send.
    pub acks: Option<&'static str>,
    pub waiting: Vec<String>,
    /// The last record that a producer gave up, until the next one is offered.
    pub failed: Option<String>,
    pub acknowledged: Vec<Acknowledgement>,
    /// The offset of each consumer's last `Fetch` request.
    pub fetches: BTreeMap<String, u32>,
    /// The number of times that the groups have changed.
    pub group_changes: usize,
    /// The first record and the `acks` of each batch that has no acknowledgement yet.
    offered: Vec<(String, &'static str)>,
    lost: Vec<LostRecord>,
}

impl Scene {
    pub fn at_start(start: &Step) -> Self {
        let mut scene = Self::default();
        scene.apply(start);
        (scene.index, scene.group_changes) = (0, 0);
        scene
    }

    /// Lets the next step of the stream happen.
    pub fn apply(&mut self, step: &Step) {
        self.index += 1;
        self.step = step.step;
        self.position = position_of(step);
        step.changes
            .iter()
            .for_each(|change| self.apply_change(change, &step.cause));
        step.facts.iter().for_each(|fact| self.apply_fact(fact));
        self.servers_down = servers_down_after(step, self.servers_down);
        self.group_changes += usize::from(is_group_change(step));
        for (client, offset) in step.sent.iter().filter_map(fetch_of) {
            self.fetches.insert(client.to_owned(), offset);
        }
        self.flying.extend(step.sent.iter().map(|message| message.id));
        for id in step.delivered().chain(step.dropped.iter().copied()) {
            self.flying.remove(&id);
        }
        for timer in &step.timers {
            self.timers.insert((timer.kind, timer.subject), timer.clone());
        }
    }

    fn apply_change(&mut self, change: &Change, cause: &Cause) {
        let at = self.position;
        match (&change.node, &change.state) {
            (Party::Broker(id), State::Process(process)) => {
                let broker = self.brokers.entry(*id).or_default();
                if broker.is_up() && process.stage == ProcessStage::Down {
                    broker.ended = Some((ending(cause), at));
                }
                broker.process = *process;
            }
            (Party::Broker(id), State::Replica(replica)) => {
                self.brokers.entry(*id).or_default().replica = replica.clone()
            }
            (Party::Broker(id), State::Log(log)) => self.brokers.entry(*id).or_default().apply_log(log),
            (Party::Broker(id), State::LocalTier(local)) => self.brokers.entry(*id).or_default().local = *local,
            (Party::Broker(id), State::Flaws(flaws)) => {
                let broker = self.brokers.entry(*id).or_default();
                broker.records.retain(|offset, _| !flaws.skips(*offset));
                broker.flaws = flaws.clone();
            }
            (Party::Broker(id), State::Directories(own)) => {
                self.brokers.entry(*id).or_default().directories = own.clone()
            }
            (_, State::RemoteTier(store)) => self.store = Some(store.clone()),
            (_, State::Versions(versions)) => self.versions = versions.clone(),
            (_, State::Decision(decision)) => {
                let isr_before = self.isr().to_vec();
                self.decision.clone_from(decision);
                for id in isr_before {
                    if !self.isr().contains(&id) {
                        self.brokers.entry(id).or_default().left_isr = Some(at);
                    }
                }
            }
            (_, State::Quorum(replicas)) => self.quorum.clone_from(replicas),
            (_, State::Writes(writes)) => self.writes = *writes,
            (_, State::Control(control)) => self.control = control.clone(),
            (from, State::CutFrom(others)) => {
                self.cuts.insert(from.clone(), others.clone());
            }
            (
                node,
                State::Process(_)
                | State::Replica(_)
                | State::Log(_)
                | State::LocalTier(_)
                | State::Flaws(_)
                | State::Directories(_),
            ) => {
                panic!("{node} is no broker")
            }
        }
    }

    fn apply_fact(&mut self, fact: &Fact) {
        let at = self.position;
        match fact {
            Fact::Offered { record, acks, .. } => {
                (self.acks, self.failed) = (Some(*acks), None);
                self.waiting.push(record.clone());
                keep_last(&mut self.waiting);
                self.offered.push((record.clone(), *acks));
                keep_last(&mut self.offered);
            }
            Fact::Acknowledged { record, offset, .. } => {
                self.waiting.retain(|waiting| waiting != record);
                self.acknowledge(record, *offset);
            }
            Fact::Failed { record, .. } => {
                self.waiting.retain(|waiting| waiting != record);
                self.failed = Some(record.clone());
            }
            // A damaged batch stays in its place, with a mark.
            Fact::Removed {
                cause: CopyLossCause::Files(DiskEffect::Fault(FileFault::Damage(..))),
                ..
            } => {}
            Fact::Removed {
                broker, record, cause, ..
            } => {
                let removed = &mut self.brokers.entry(*broker).or_default().removed;
                let (record, cause) = (record.clone(), cause.clone());
                removed.push(Hole { record, cause, at });
                keep_last(removed);
            }
            Fact::Elected { leader, choice, .. } => {
                let (leader, choice) = (*leader, *choice);
                self.election = Some(Election { leader, choice, at });
            }
            Fact::Lost {
                record, offset, copies, ..
            } => self.lost.push(LostRecord {
                record: record.clone(),
                offset: *offset,
                copies: copies.clone(),
            }),
            Fact::Committed { .. } | Fact::Tier { .. } | Fact::Disk { .. } => {}
        }
    }

    fn acknowledge(&mut self, record: &str, offset: Offset) {
        let at = self.position;
        let acks = match self.offered.iter().rposition(|(first, _)| first == record) {
            Some(place) => Some(self.offered.remove(place).1),
            // The first record stands for its batch, and the others follow it in the same step.
            None => self
                .acknowledged
                .last()
                .filter(|last| last.at == at)
                .and_then(|last| last.acks),
        };
        let record = record.to_owned();
        self.acknowledged.push(Acknowledgement {
            record,
            offset,
            at,
            acks,
        });
        keep_last(&mut self.acknowledged);
    }

    /// Returns true if the `acks` of the last write would be wrong for an acknowledgement.
    pub fn has_mixed_acks(&self) -> bool {
        // A stream begins with the acknowledgements under `acks=all`.
        let differs = |last| self.acknowledged.iter().any(|ack| ack.acks.unwrap_or("all") != last);
        self.acks.is_some_and(differs)
    }

    /// Returns the active controller, unless it is a crashed broker that ZooKeeper names until its session expires.
    pub fn running_controller(&self) -> Option<u32> {
        self.control
            .active
            .filter(|id| self.brokers.get(&BrokerId(*id)).is_none_or(Broker::is_up))
    }

    /// Returns true if a value of the whole cluster, such as `metadata.version`, has this text.
    pub fn has_cluster_value(&self, name: &str, value: &str) -> bool {
        self.versions
            .cluster
            .iter()
            .any(|(known, now)| *known == name && now == value)
    }

    /// Returns true if `control.has_majority` is about a KRaft quorum, and false if it is about ZooKeeper.
    pub fn depends_on_quorum(&self) -> bool {
        // A migration's quorum stays in charge while it is down, until a broker has replaced it.
        let is_only_failure = self.has_cluster_value("quorum", "down") && self.servers_down == 0;
        let is_missed = is_only_failure && !self.control.has_majority;
        !self.control.has_zookeeper
            || self.control.is_migrated
            || self.has_cluster_value("/controller", "KRaft")
            || is_missed
    }

    /// Returns the ISR in the controller's metadata.
    pub fn isr(&self) -> &[BrokerId] {
        self.decision.as_ref().map_or(&[], |decision| &decision.isr)
    }

    /// Returns the leader in the controller's metadata.
    pub fn elected(&self) -> Option<BrokerId> {
        self.decision.as_ref()?.leader
    }

    /// Returns the controller's leader with its epoch, if that broker works as the leader.
    pub fn working_leader(&self) -> Option<(BrokerId, LeaderEpoch)> {
        if self.writes == Writes::NoLeader {
            return None;
        }
        let leader = self.elected()?;
        Some((leader, self.brokers.get(&leader)?.replica.leader_epoch))
    }

    /// Returns true if packets from one party to the other are dropped.
    pub fn is_cut(&self, from: &Party, to: &Party) -> bool {
        self.cuts.get(from).is_some_and(|others| others.contains(to))
    }

    /// Returns true if a broker cannot send anything to this party.
    pub fn is_silent(&self, id: BrokerId, to: &Party) -> bool {
        let stage = self.brokers.get(&id).map(|broker| broker.process.stage);
        let is_stopped = matches!(stage, Some(ProcessStage::Down | ProcessStage::Paused));
        is_stopped || self.is_cut(&Party::Broker(id), to)
    }

    pub fn remote_record(&self, name: &str) -> Option<&Record> {
        self.store.as_ref()?.records.iter().rfind(|record| record.name == name)
    }

    /// Returns true if a broker has a record on its disk, or can look it up in the remote store.
    pub fn can_read(&self, broker: &Broker, name: &str) -> bool {
        let remote = broker.log.start.max(broker.local.epochs_start)..broker.local.start;
        broker.record(name).is_some()
            || self
                .remote_record(name)
                .is_some_and(|record| remote.contains(&record.offset))
    }

    /// Returns the program of a broker during an upgrade or a migration.
    pub fn program(&self, broker: BrokerId) -> Option<&Program> {
        let mut programs = self.versions.brokers.iter();
        programs.find(|(id, _)| *id == broker).map(|(_, program)| program)
    }

    /// Returns the acknowledged records that a leader has lacked, unless the present leader has them.
    pub fn lost(&self) -> impl Iterator<Item = &LostRecord> {
        let leader = self.elected().and_then(|id| self.brokers.get(&id));
        let is_back = move |lost: &LostRecord| leader.is_some_and(|leader| self.can_read(leader, &lost.record));
        self.lost.iter().filter(move |lost| !is_back(lost))
    }

    /// Returns true if two running replicas have different records below their high watermarks.
    pub fn has_diverged(&self) -> bool {
        let mut committed: BTreeMap<Offset, &Record> = BTreeMap::new();
        let running = self.brokers.values().filter(|broker| broker.is_up());
        let mut records = running.flat_map(|broker| broker.records.range(..broker.log.high_watermark));
        records.any(|(offset, record)| committed.entry(*offset).or_insert(record).name != record.name)
    }

    pub fn lost_record(&self, name: &str) -> Option<&LostRecord> {
        self.lost().find(|lost| lost.record == name)
    }

    /// Returns the leader epoch of a record that a log has, or had.
    pub fn epoch_of(&self, name: &str) -> Option<LeaderEpoch> {
        self.brokers.values().find_map(|broker| {
            let removed = broker.removed.iter().map(|hole| &hole.record);
            let mut all = broker.records.values().chain(removed);
            all.find(|record| record.name == name).map(|record| record.epoch)
        })
    }
}

fn ending(cause: &Cause) -> Ending {
    match cause {
        Cause::Fault(Event::Kill(_) | Event::Wipe(_) | Event::KillAndDisk(..)) => Ending::Crash,
        Cause::Fault(Event::Power(_) | Event::PowerAll | Event::PowerRack(_)) => Ending::PowerLoss,
        _ => Ending::Other,
    }
}

fn keep_last<T>(items: &mut Vec<T>) {
    items.drain(..items.len().saturating_sub(RECORDS_MAX));
}
