//! Lists the visible changes of a step, one per line: logs, high watermarks, roles, controller decisions, processes.

use checker::damage::Flaws;
use models::Kafka;
use models::config::Config;
use models::consensus::zab::member::Role as ServerRole;
use models::fact::Stored;
use models::metadata::{BrokerState, Cluster, PartitionState};
use models::state::broker::Life;
use models::state::client::{Client, Work};
use models::state::ensemble::ZkServer;
use models::state::migration::MigrationDriver;
use models::state::slots::{Slot, Value};
use models::state::zookeeper::ZooKeeper;
use models::terms::Disk;
use models::terms::ids::{BrokerId, ClientId, LeaderEpoch, Listed, Offset, Partition, ServerId};
use models::world::{authority_of, authority_slot};
use sim_core::words::joined;
use sim_core::{Model, Op};

use super::coordination::{application, of_coordinator};
use super::names::{Names, broker, listed, or_none};
use super::replayed::{ReplayedTrace, Step};
use crate::steps::{Change, LeaderState, LogState, ProcessStage, ProcessState, ReplicaRole, ReplicaState};

/// Subject of a line, so that a note can be placed beside it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Subject {
    /// A broker's process.
    Broker(BrokerId),
    /// A broker's replica of a partition.
    Replica(BrokerId, Partition),
    Controller,
    /// ZooKeeper's tree.
    ZooKeeper,
    /// A server of ZooKeeper.
    Server(ServerId),
    Client(ClientId),
}

/// One change.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Line {
    /// Subject of the change.
    pub subject: Subject,
    /// The change from old to new: `log  [] -> [m1@0 e0]`.
    pub what: String,
    /// Consequence of the change: `LEO 0 -> 1`.
    pub detail: String,
}

impl Line {
    /// Returns a line without a detail.
    fn new(subject: Subject, what: String) -> Self {
        let detail = String::new();
        Self { subject, what, detail }
    }

    /// Returns the name of the subject: `broker 1`, `controller`, `c1`.
    pub fn subject_name(&self, config: &Config) -> String {
        self.subject.name(Names::new(config))
    }
}

impl Subject {
    pub(super) fn name(self, names: Names<'_>) -> String {
        match self {
            Self::Broker(id) => broker(id),
            Self::Replica(id, partition) => names.replica(id, partition),
            Self::Controller => "controller".into(),
            Self::ZooKeeper => "zookeeper".into(),
            Self::Server(id) => format!("server {id}"),
            Self::Client(id) => names.client(id).into(),
        }
    }
}

/// Returns all changes of a step in slot order, without queues and the fault budget.
pub fn changes(replayed: &ReplayedTrace<'_>, step: &Step) -> Vec<Line> {
    let mut lines = Vec::new();
    for (slot, before, after) in replayed.changes(step) {
        match (&slot, before, after) {
            (Slot::Controller, Value::Controller(before), Value::Controller(after)) => {
                of_controller(replayed, &before.cluster, &after.cluster, &mut lines);
            }
            (Slot::ZooKeeper, Value::ZooKeeper(before), Value::ZooKeeper(after)) => {
                of_zookeeper(replayed, before, after, &mut lines);
            }
            (Slot::Life(_) | Slot::Replica(..) | Slot::Log(..), _, _) => {
                if let Some(change) = Change::of(slot, before, after) {
                    of_change(&change, &mut lines);
                }
                lines.extend(of_damage(slot, before, after));
            }
            (Slot::Client(id), Value::Client(before), Value::Client(after)) => {
                of_client(replayed.config(), *id, before, after, &mut lines)
            }
            // The sentence of the step covers these, or the lines of other slots do.
            (Slot::Faults | Slot::Links | Slot::Image(_) | Slot::Queue(..) | Slot::Ledger, _, _) => {}
            (Slot::Allegiance(_) | Slot::KafkaController(_) | Slot::Purgatory(..) | Slot::Connection(..), _, _) => {}
            (Slot::RemoteStore(_), _, _) => {}
            (Slot::Coordinator(id, partition), Value::Coordinator(before), Value::Coordinator(after)) => {
                let line = |what| Line::new(Subject::Replica(*id, *partition), what);
                lines.extend(of_coordinator(replayed.config(), before, after).into_iter().map(line));
            }
            (Slot::Committed, Value::Committed(before), Value::Committed(after)) => {
                of_controller(replayed, &before.cluster, &after.cluster, &mut lines);
            }
            (Slot::ZkServer(id), Value::ZkServer(before), Value::ZkServer(after)) => {
                let (old, new) = (standing(before), standing(after));
                if old != new {
                    lines.push(Line::new(Subject::Server(*id), format!("{old} -> {new}")));
                }
            }
            (Slot::MigrationDriver, Value::MigrationDriver(before), Value::MigrationDriver(after)) => {
                lines.extend(of_driver(before, after))
            }
            (Slot::MigratingBroker(_) | Slot::MigrationNodes | Slot::MigrationStatus, _, _) => {}
            (Slot::RaftManager(_) | Slot::QuorumController(_) | Slot::ZkSession(_) | Slot::Agreed, _, _) => {}
            (slot, before, _) => panic!("{slot} holds a content of another kind: {before:?}"),
        }
    }
    lines
}

/// Returns the line for a batch that a step has damaged. The records of its log stay the same.
fn of_damage(slot: Slot, before: &Value, after: &Value) -> Option<Line> {
    let (Slot::Log(id, partition), Value::Log(before), Value::Log(after)) = (slot, before, after) else {
        return None;
    };
    let damaged = after
        .has_irregular_files()
        .then(|| Flaws::of(after, usize::MAX))?
        .damaged;
    let is_new = |base, damage| before.damage_at(base) != Some(damage);
    let (offsets, damage) = damaged
        .iter()
        .find(|(offsets, damage)| is_new(offsets.start, *damage))?;
    Some(Line::new(
        Subject::Replica(id, partition),
        format!("batch at offset {}  damaged {}", offsets.start, damage.name()),
    ))
}

fn of_driver(before: &MigrationDriver, after: &MigrationDriver) -> Option<Line> {
    let [old, new] = [before, after].map(|driver| driver.memory.state.to_string());
    (old != new).then(|| Line::new(Subject::Controller, format!("driver {old} -> {new}")))
}

fn of_change(change: &Change, lines: &mut Vec<Line>) {
    match change {
        Change::Process { broker, before, after } => of_process(*broker, before, after, lines),
        // The line of the broker process already says that it is down.
        Change::Replica { after, .. } if after.role == ReplicaRole::Offline => {}
        Change::Replica {
            broker,
            partition,
            before,
            after,
        } => of_replica(Subject::Replica(*broker, *partition), before, after, lines),
        Change::Log {
            broker,
            partition,
            before,
            after,
        } => of_log(Subject::Replica(*broker, *partition), before, after, lines),
    }
}

/// Returns the role of a ZooKeeper server in words.
fn standing(server: &ZkServer) -> String {
    match server.member.role {
        ServerRole::Down => "down".into(),
        ServerRole::Looking { .. } => "looking for a leader".into(),
        ServerRole::Following { leader, .. } => format!("following server {}", leader.0),
        ServerRole::Leading(_) if server.leads() => "leading".into(),
        ServerRole::Leading(_) => "about to lead".into(),
    }
}

/// Returns the controller's decision about a partition: `leader 1 -> 3, epoch 0 -> 1, ISR 2,3`. `None` if nothing
/// visible changed.
pub fn decision(before: &PartitionState, after: &PartitionState) -> Option<String> {
    let mut parts = Vec::new();
    if before.leader != after.leader {
        parts.push(format!(
            "leader {} -> {}",
            or_none(before.leader),
            or_none(after.leader)
        ));
    }
    if before.leader_epoch != after.leader_epoch {
        parts.push(format!("epoch {} -> {}", before.leader_epoch.0, after.leader_epoch.0));
    }
    if before.isr != after.isr && parts.is_empty() {
        parts.push(format!("ISR {} -> {}", listed(&before.isr), listed(&after.isr)));
    } else if before.isr != after.isr {
        parts.push(format!("ISR {}", listed(&after.isr)));
    }
    if before.elr != after.elr {
        parts.push(format!("ELR {}", listed(&after.elr)));
    }
    (!parts.is_empty()).then(|| parts.join(", "))
}

/// Returns the controller's metadata before and after a step, if the step changed it.
pub fn metadata_change<'t>(replayed: &'t ReplayedTrace<'_>, step: &Step) -> Option<(&'t Cluster, &'t Cluster)> {
    let (before, after) = replayed.change(step, authority_slot(replayed.config()))?;
    let both = authority_of(before).zip(authority_of(after));
    both.filter(|(before, after)| before != after)
}

/// Returns the controller's decisions in this step, by partition.
pub fn decisions(replayed: &ReplayedTrace<'_>, step: &Step) -> Vec<(Partition, String)> {
    let Some((before, after)) = metadata_change(replayed, step) else {
        return Vec::new();
    };
    let decided = replayed.config().all_partitions().filter_map(|partition| {
        let text = decision(before.partition(partition)?, after.partition(partition)?)?;
        Some((partition, text))
    });
    decided.collect()
}

/// Lists changes in ZooKeeper: broker registrations, the controller, and partition states.
fn of_zookeeper(replayed: &ReplayedTrace<'_>, before: &ZooKeeper, after: &ZooKeeper, lines: &mut Vec<Line>) {
    let mut line = |what: String| lines.push(Line::new(Subject::ZooKeeper, what));
    for id in replayed.config().broker_ids() {
        match (before.cluster.broker(id), after.cluster.broker(id)) {
            (None, Some(known)) => line(format!("registers broker {id} (broker epoch {})", known.epoch.0)),
            (Some(_), None) => line(format!("removes broker {id}")),
            (Some(old), Some(new)) if old != new => {
                line(format!("registers broker {id} (broker epoch {})", new.epoch.0))
            }
            (Some(_), Some(_)) | (None, None) => {}
        }
    }
    match after.controller {
        _ if before.controller == after.controller => {}
        Some(id) => line(format!("controller is broker {id} ({})", after.controller_epoch)),
        None => line("there is no controller".into()),
    }
    of_partitions(replayed, Subject::ZooKeeper, &before.cluster, &after.cluster, lines);
}

fn of_controller(replayed: &ReplayedTrace<'_>, before: &Cluster, after: &Cluster, lines: &mut Vec<Line>) {
    for (id, registration) in after.brokers() {
        let old = before.broker(*id).map(|old| old.state);
        if old != Some(registration.state) {
            let what = match registration.state {
                BrokerState::Fenced if old.is_none() => format!("registers broker {id}"),
                BrokerState::Fenced => format!("fences broker {id}"),
                BrokerState::Unfenced => format!("unfences broker {id}"),
                BrokerState::ShuttingDown => format!("starts the controlled shutdown of broker {id}"),
                BrokerState::Controlling => format!("makes broker {id} the controller"),
            };
            lines.push(Line::new(Subject::Controller, what));
        }
    }
    of_partitions(replayed, Subject::Controller, before, after, lines);
}

fn of_partitions(
    replayed: &ReplayedTrace<'_>,
    subject: Subject,
    before: &Cluster,
    after: &Cluster,
    lines: &mut Vec<Line>,
) {
    // With a single partition, the decision is printed beside the sentence.
    if Names::new(replayed.config()).several() && before != after {
        for partition in replayed.config().all_partitions() {
            let states = before.partition(partition).zip(after.partition(partition));
            if let Some(text) = states.and_then(|(before, after)| decision(before, after)) {
                let what = format!("{}  {text}", replayed.config().partition_name(partition));
                lines.push(Line::new(subject, what));
            }
        }
    }
}

fn of_process(id: BrokerId, before: &ProcessState, after: &ProcessState, lines: &mut Vec<Line>) {
    let (old, new) = (before.stage.name(), after.stage.name());
    let mut parts = Vec::new();
    if old != new {
        parts.push(format!("{old} -> {new}"));
    }
    if before.disk != after.disk {
        parts.push(format!("disk {} -> {}", disk(before.disk), disk(after.disk)));
    }
    if before.directory != after.directory {
        parts.push("a new, empty disk".into());
    }
    if !parts.is_empty() {
        lines.push(Line::new(Subject::Broker(id), parts.join(", ")));
    }
}

/// Returns the stage of a broker's process in words: `serving`, `down`.
pub fn stage(life: &Life) -> &'static str {
    ProcessStage::of(life).name()
}

fn disk(disk: Disk) -> &'static str {
    match disk {
        Disk::Healthy => "healthy",
        Disk::Stalled => "stalled",
        Disk::Failed => "failed",
    }
}

fn of_replica(subject: Subject, before: &ReplicaState, after: &ReplicaState, lines: &mut Vec<Line>) {
    let mut push = |what: String, detail: String| lines.push(Line { subject, what, detail });
    let (old, new) = (role(&before.role), role(&after.role));
    let epoch = |epoch: LeaderEpoch| epoch.0;
    let detail = if before.leader_epoch == after.leader_epoch {
        String::new()
    } else {
        format!("epoch {} -> {}", epoch(before.leader_epoch), epoch(after.leader_epoch))
    };
    if old != new {
        push(format!("{old} -> {new}"), detail);
    } else if !detail.is_empty() {
        push(detail, String::new());
    }
    if let (ReplicaRole::Leader(old), ReplicaRole::Leader(new)) = (&before.role, &after.role) {
        of_leading(old, new, |what| push(what, String::new()));
    }
}

fn of_leading(before: &LeaderState, after: &LeaderState, mut push: impl FnMut(String)) {
    if before.isr != after.isr {
        push(format!("ISR {} -> {}", Listed(&before.isr), Listed(&after.isr)));
    }
    if before.proposed_isr != after.proposed_isr {
        match &after.proposed_isr {
            Some(isr) => push(format!("requests ISR {}", Listed(isr))),
            None => push("has no pending ISR request".into()),
        }
    }
    for (id, end) in &after.followers {
        let old = before.followers.iter().find(|(other, _)| other == id);
        let old = old.and_then(|(_, end)| *end);
        if old != *end {
            let (old, new) = (or_unknown(old), or_unknown(*end));
            push(format!("sees broker {id} at LEO {old} -> {new}"));
        }
    }
}

fn or_unknown(end: Option<Offset>) -> String {
    end.map_or_else(|| "?".into(), |end| end.to_string())
}

fn role(role: &ReplicaRole) -> String {
    match role {
        ReplicaRole::Offline => "offline".into(),
        ReplicaRole::Leader(_) => "leader".into(),
        ReplicaRole::Follower { leader: Some(leader) } => format!("follower of {leader}"),
        ReplicaRole::Follower { leader: None } => "follower without leader".into(),
    }
}

fn of_log(subject: Subject, before: &LogState, after: &LogState, lines: &mut Vec<Line>) {
    let numbers = [
        ("log start", before.start, after.start),
        ("LEO", before.end, after.end),
        ("HW", before.high_watermark, after.high_watermark),
        ("HW on disk", before.checkpoint, after.checkpoint),
    ];
    let changed = numbers.iter().filter(|(_, old, new)| old != new);
    let mut changed: Vec<String> = changed
        .map(|(what, old, new)| format!("{what} {old} -> {new}"))
        .collect();
    let what = if before.records != after.records {
        in_both(&before.records, &after.records)
    } else if !changed.is_empty() {
        changed.remove(0)
    } else {
        return;
    };
    let detail = changed.join(", ");
    lines.push(Line { subject, what, detail });
}

/// Returns both logs without their common prefix, except its last record.
fn in_both(old: &[Stored], new: &[Stored]) -> String {
    let equal = old.iter().zip(new).take_while(|(old, new)| old == new).count();
    let shared = equal.saturating_sub(1);
    format!("log  {} -> {}", log_text(old, shared), log_text(new, shared))
}

fn log_text(records: &[Stored], skip: usize) -> String {
    let text = |Stored { offset, record, epoch }: &Stored| format!("{record}@{offset} {epoch}");
    let dots = (skip > 0).then(|| "..".to_string());
    let shown = records[skip.min(records.len())..].iter().map(text);
    format!("[{}]", joined(dots.into_iter().chain(shown), ", "))
}

fn of_client(config: &Config, id: ClientId, before: &Client, after: &Client, lines: &mut Vec<Line>) {
    let subject = Subject::Client(id);
    let (old, new) = (work(config, &before.work), work(config, &after.work));
    if old != new {
        lines.push(Line::new(subject, format!("{old} -> {new}")));
    }
    let leader = |client: &Client| client.leader.map(|(leader, _)| leader);
    if leader(before) != leader(after) {
        let what = format!(
            "leader in its metadata  {} -> {}",
            or_none(leader(before)),
            or_none(leader(after))
        );
        lines.push(Line::new(subject, what));
    }
}

pub(crate) fn work(config: &Config, work: &Work) -> String {
    match work {
        Work::Producer {
            sending: Some(sending), ..
        } => format!("sending {}", super::names::records(&sending.records)),
        Work::Producer { sending: None, .. } => "idle".into(),
        Work::Consumer(consuming) => format!("position {}", consuming.position),
        Work::Relay(relay) => format!("{} in flight", relay.batches.len()),
        Work::Application(own) => application(config, own),
        Work::Sender(own) => super::coordination::sender(own),
    }
}

/// Returns one line per sent message: `broker 1 sends Fetch 1 to broker 2`. Messages into a closed connection are
/// marked.
pub fn messages(replayed: &ReplayedTrace<'_>, step: &Step) -> Vec<String> {
    let names = Names::new(replayed.config());
    let mut lines = Vec::new();
    let mut queues: Vec<(Slot, Value)> = Vec::new();
    for (slot, op) in &step.ops {
        let Slot::Queue(from, to, _) = *slot else { continue };
        let at = queues.iter().position(|(known, _)| known == slot).unwrap_or_else(|| {
            queues.extend(
                replayed
                    .value(*slot, step.number - 1)
                    .map(|value| (*slot, value.clone())),
            );
            queues.len() - 1
        });
        let before = in_flight(&queues[at].1);
        Kafka::operate(&mut queues[at].1, op);
        if let Op::Push(msg) = op {
            let void = if in_flight(&queues[at].1) > before {
                ""
            } else {
                ", into a closed connection"
            };
            lines.push(format!("{} sends {msg} to {}{void}", names.node(from), names.node(to)));
        }
    }
    lines
}

/// Returns the number of messages in flight in the queue of this slot.
pub(crate) fn in_flight(value: &Value) -> usize {
    if let Value::Queue(queue) = value {
        queue.len()
    } else {
        0
    }
}
