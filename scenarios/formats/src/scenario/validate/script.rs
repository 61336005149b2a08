//! Validates the script and the operator commands of the fault budget: references, times, and the state of brokers.

use std::collections::{BTreeMap, BTreeSet};

use sim_text::input::diagnostic::Severity;
use sim_text::input::messages as say;
use sim_text::input::path::Path;
use sim_text::input::time_span::TimeSpan;
use sim_tools::command::disks::DiskCommand;
use sim_tools::ids::NodeId;

use super::finding::finding;
use super::{Finding, Judge, clients, consumers, error, settings, topics, warning};
use crate::scenario::event::{AdminCommand, Disk, Event, Moves, StopKind};
use crate::scenario::nodes::has_quorum;
use crate::scenario::schema::{Acks, Client, Clock, Control, Start};

pub(super) fn check(judge: &Judge<'_>, findings: &mut Vec<Finding>) {
    let mut lives = ProcessStates::of(judge);
    let mut times = Times::default();
    let mut labels = BTreeSet::new();
    for (index, event) in judge.scenario.script.iter().enumerate() {
        let path = judge.element("script", index);
        references(judge, event, &path, findings);
        findings.extend(times.follow(judge, event, &path));
        findings.extend(label(event, &path, &mut labels));
        let finding = lives.follow(event, &path);
        findings.extend(finding.filter(|_| judge.gaps.is_complete("script")));
    }
    let list = Path::field("faults").child("admin");
    for (index, command) in judge.scenario.faults.admin.iter().enumerate() {
        let path = list.index(judge.gaps.position(&list.to_string(), index));
        admin(judge, command, &path, findings);
    }
}

/// Checks the nodes, topics and clients that an event names.
pub(super) fn references(judge: &Judge<'_>, event: &Event, path: &Path, findings: &mut Vec<Finding>) {
    let broker = |verb: &str, broker: NodeId| judge.broker(&format!("{path} {verb}"), broker, path.child("broker"));
    let process = |verb: &str, node: NodeId| {
        if judge.processes().any(|known| known == node) {
            None
        } else {
            broker(verb, node)
        }
    };
    match event {
        Event::Stop { broker: id, .. } => findings.extend(process("stops", *id)),
        Event::Start { broker: id, .. } => findings.extend(process("starts", *id)),
        Event::Pause { broker: id, .. } => findings.extend(process("pauses", *id)),
        Event::Resume { broker: id, .. } => findings.extend(process("resumes", *id)),
        Event::DirFail { broker: id, .. } => findings.extend(broker("fails the log directory of", *id)),
        Event::FullDisk { broker: id, .. } => findings.extend(broker("fills the disk of", *id)),
        Event::SlowDisk { broker: id, .. } => findings.extend(broker("slows the disk of", *id)),
        Event::PauseWrites { .. } => {}
        Event::SlowMessages { broker: id, .. } => {
            findings.extend(id.and_then(|id| broker("slows the messages of", id)))
        }
        Event::Damage { .. } | Event::Shorten { .. } | Event::Roll { .. } => disks(judge, event, path, findings),
        Event::RemoveFile { .. } | Event::SpoilFile { .. } => disks(judge, event, path, findings),
        Event::MoveReplica { .. } | Event::ChangeDirectory { .. } => disks(judge, event, path, findings),
        Event::Cut { .. } | Event::CutOneWay { .. } | Event::Heal { .. } => links(judge, event, path, findings),
        Event::Reset { .. } | Event::SlowLink { .. } => links(judge, event, path, findings),
        Event::Elect { .. }
        | Event::AlterConfig { .. }
        | Event::CreateTopic { .. }
        | Event::Reassign { .. }
        | Event::CancelReassignment { .. }
        | Event::AddPartitions { .. }
        | Event::DeleteTopic { .. }
        | Event::DeleteRecords { .. }
        | Event::AddController { .. }
        | Event::RemoveController { .. } => {
            let command = event.admin_command().expect("the budget has each of these commands");
            admin(judge, &command, path, findings);
        }
        Event::AlterBrokerConfig { .. } | Event::DescribeBrokerConfig { .. } => {
            broker_settings(judge, event, path, findings);
        }
        Event::DescribeConfig { topic, .. } => {
            let what = format!("{path} describes the settings of");
            findings.extend(topics::reference(judge, &what, topic, None, path));
        }
        Event::ProposeReassignment { topic, among, .. } => proposed(judge, topic, among, path, findings),
        Event::VerifyReassignment { topic, to, .. } => moves(judge, "looks at", (topic, to), path, findings),
        Event::Produce { .. } => produce(judge, event, path, findings),
        Event::ProduceBatch { .. } => produce_batch(judge, event, path, findings),
        Event::Consume { .. } | Event::ChangeConsumer { .. } | Event::Run { .. } | Event::Transaction { .. } => {
            consumers::check(judge, event, path, findings)
        }
        Event::StopZooKeeper { .. } | Event::StartZooKeeper { .. } => {
            let has_one = matches!(judge.scenario.control, Control::ZooKeeper { .. });
            let none = error(path.clone(), say::NO_ENSEMBLE.with(&[("event", path)]));
            findings.extend((!has_one).then_some(none));
        }
        Event::Snapshot { node, .. } => findings.extend(snapshot(judge, *node, path)),
        Event::Settle { .. }
        | Event::Wait(_)
        | Event::Label(_)
        | Event::ListReassignments { .. }
        | Event::PowerAll { .. } => {}
    }
}

/// Checks the broker, the partition and the log directory of an event that changes files.
fn disks(judge: &Judge<'_>, event: &Event, path: &Path, findings: &mut Vec<Finding>) {
    let what = format!("{path} changes the files of");
    match event.disk_command() {
        Some(DiskCommand::Replica(id, name, _)) => {
            findings.extend(judge.broker(&what, id, path.child("broker")));
            findings.extend(topics::reference(judge, &what, &name.topic, Some(name.partition), path));
        }
        Some(DiskCommand::Directory(id, ..)) => findings.extend(judge.broker(&what, id, path.child("broker"))),
        _ => {}
    }
    let (Event::MoveReplica { directory, .. }
    | Event::ChangeDirectory {
        directory: Some(directory),
        ..
    }) = event
    else {
        return;
    };
    log_directory(judge, *directory, path, findings);
}

/// Checks that `log.dirs` has a directory with this number.
fn log_directory(judge: &Judge<'_>, directory: u8, path: &Path, findings: &mut Vec<Finding>) {
    let count = judge.scenario.log_dirs().len().max(1);
    if !(1..=count).contains(&usize::from(directory)) && judge.gaps.is_complete("settings") {
        let message = say::DIRECTORY_UNKNOWN.with(&[("event", path), ("number", &directory), ("count", &count)]);
        findings.push(error(path.child("directory"), message).help(&say::HELP_DIRECTORIES));
    }
}

/// Checks the two ends of a link.
fn links(judge: &Judge<'_>, event: &Event, path: &Path, findings: &mut Vec<Finding>) {
    match event {
        Event::Cut { between, .. } => pair(judge, "cuts off", *between, path, findings),
        Event::Heal {
            between: Some(between), ..
        } => pair(judge, "heals", *between, path, findings),
        Event::Reset { between, .. } => pair(judge, "resets a connection of", *between, path, findings),
        Event::SlowLink { between, .. } => pair(judge, "slows the link of", *between, path, findings),
        Event::CutOneWay { from, to, .. } => {
            let ends = [(*from, path.child("from")), (*to, path.child("to"))];
            two_nodes(judge, "cuts off", ends, path, findings);
        }
        _ => {}
    }
}

/// Checks an event about broker settings: the broker, if it names one, and the setting.
fn broker_settings(judge: &Judge<'_>, event: &Event, path: &Path, findings: &mut Vec<Finding>) {
    let broker = |verb: &str, id: NodeId| judge.broker(&format!("{path} {verb}"), id, path.child("broker"));
    match event {
        Event::AlterBrokerConfig {
            broker: id, key, value, ..
        } => {
            findings.extend(id.and_then(|id| broker("alters", id)));
            let entry = settings::broker_entry(judge, key, value.as_ref(), path);
            findings.extend(entry.map(at_value));
        }
        Event::DescribeBrokerConfig { broker: Some(id), .. } => {
            findings.extend(broker("describes the settings of", *id));
        }
        _ => {}
    }
}

/// Checks the node of a snapshot. A single controller has no visible metadata log.
fn snapshot(judge: &Judge<'_>, node: NodeId, path: &Path) -> Option<Finding> {
    if !has_quorum(judge.scenario) {
        return Some(error(path.clone(), say::NO_METADATA_LOG.with(&[("event", path)])));
    }
    if judge.processes().any(|known| known == node) {
        None
    } else {
        judge.broker(&format!("{path} makes a snapshot at"), node, path.child("node"))
    }
}

/// Checks a controller that joins or leaves the voters. This requires `initial_controllers`, which puts the voters into the
/// metadata log.
fn voter(judge: &Judge<'_>, controller: NodeId, path: &Path) -> Option<Finding> {
    if judge.scenario.initial_controllers.is_empty() && judge.gaps.is_complete("initial_controllers") {
        let message = say::VOTERS_LISTED.with(&[("event", path)]);
        let first = judge.controllers().first().copied().unwrap_or(controller);
        return Some(error(path.clone(), message).help(say::HELP_INITIAL.with(&[("controller", &first)])));
    }
    judge.controller(&format!("{path} names"), controller, path.child("controller"))
}

/// Checks the topic of a proposed reassignment, and the brokers that may get replicas.
fn proposed(judge: &Judge<'_>, topic: &str, among: &[NodeId], path: &Path, findings: &mut Vec<Finding>) {
    let what = format!("{path} proposes to move");
    findings.extend(topics::reference(judge, &what, topic, None, path));
    let what = format!("{path} proposes replicas on");
    let known = |node: &NodeId| judge.broker(&what, *node, path.child("among"));
    findings.extend(among.iter().filter_map(known));
}

/// Checks the partitions of a reassignment and their target brokers.
fn moves(judge: &Judge<'_>, verb: &str, (topic, to): (&str, &Moves), path: &Path, findings: &mut Vec<Finding>) {
    let what = format!("{path} {verb} partitions of");
    if to.is_empty() {
        findings.push(error(path.child("to"), say::MOVES_NOTHING.with(&[("event", path)])));
        findings.extend(topics::reference(judge, &what, topic, None, path));
    }
    for (number, row) in to {
        findings.extend(topics::reference(judge, &what, topic, Some(*number), path));
        targets(judge, (topic, number.0), row, &path.child("to"), findings);
    }
}

/// Checks the target replicas of a partition.
fn targets(judge: &Judge<'_>, (topic, number): (&str, u32), row: &[NodeId], path: &Path, findings: &mut Vec<Finding>) {
    if row.is_empty() {
        let args: [(&str, &dyn std::fmt::Display); 2] = [("partition", &number), ("topic", &topic)];
        findings.push(error(path.clone(), say::ASSIGNMENT_EMPTY.with(&args)));
    }
    for (at, node) in row.iter().enumerate() {
        if row[..at].contains(node) {
            let args: [(&str, &dyn std::fmt::Display); 3] = [("partition", &number), ("topic", &topic), ("node", node)];
            findings.push(error(path.clone(), say::ASSIGNMENT_TWICE.with(&args)));
        } else {
            let what = format!("{path} places a replica on");
            findings.extend(judge.broker(&what, *node, path.clone()));
        }
    }
}

/// Checks that a topic gets more partitions than before. If there is an assignment, it must have a row for each new
/// partition.
fn growth(
    judge: &Judge<'_>,
    topic: &str,
    (count, rows): (u32, Option<&[Vec<NodeId>]>),
    path: &Path,
    findings: &mut Vec<Finding>,
) {
    let Some(size) = judge.sizes.get(topic) else {
        return;
    };
    // Release 0.1 ignored `num.partitions` here, and its files still open.
    let have = size.first;
    let severity = if size.is_default {
        Severity::Warning
    } else {
        Severity::Error
    };
    let new = u64::from(count).saturating_sub(have);
    if new == 0 {
        let message = say::PARTITIONS_NO_INCREASE.with(&[("topic", &topic), ("have", &have), ("count", &count)]);
        findings.push(finding(severity, path.child("partitions"), message));
    }
    let Some(rows) = rows else { return };
    if new > 0 && rows.len() as u64 != new {
        let args: [(&str, &dyn std::fmt::Display); 3] = [("topic", &topic), ("new", &new), ("rows", &rows.len())];
        findings.push(finding(severity, path.child("assignment"), say::ROWS_WRONG.with(&args)));
    }
    for (at, row) in rows.iter().enumerate() {
        let number = u32::try_from(have + at as u64).unwrap_or(u32::MAX);
        targets(
            judge,
            (topic, number),
            row,
            &path.child("assignment").index(at),
            findings,
        );
    }
}

fn pair(judge: &Judge<'_>, verb: &str, between: (NodeId, NodeId), path: &Path, findings: &mut Vec<Finding>) {
    let list = path.child("between");
    let ends = [(between.0, list.index(0)), (between.1, list.index(1))];
    two_nodes(judge, verb, ends, path, findings);
}

fn two_nodes(judge: &Judge<'_>, verb: &str, ends: [(NodeId, Path); 2], path: &Path, findings: &mut Vec<Finding>) {
    let same = ends[0].0 == ends[1].0;
    for (position, (node, end)) in ends.into_iter().enumerate() {
        if same && position == 1 {
            findings.push(error(end, say::SAME_NODE.with(&[("event", path), ("node", &node)])));
        } else {
            findings.extend(judge.node(&format!("{path} {verb}"), node, end));
        }
    }
}

/// Marks the value, because an event has the name of a setting as a value, not as a key.
fn at_value(finding: Finding) -> Finding {
    Finding {
        point: super::Point::Value,
        ..finding
    }
}

fn produce_batch(judge: &Judge<'_>, event: &Event, path: &Path, findings: &mut Vec<Finding>) {
    let Event::ProduceBatch {
        topic,
        partition,
        records,
        ..
    } = event
    else {
        return;
    };
    if *records == 0 {
        findings.push(error(path.child("records"), say::BATCH_EMPTY.with(&[("event", path)])));
    }
    let what = format!("{path} writes to");
    findings.extend(topics::reference(judge, &what, topic, *partition, path));
}

fn produce(judge: &Judge<'_>, event: &Event, path: &Path, findings: &mut Vec<Finding>) {
    let Event::Produce {
        client,
        topic,
        partition,
        acks,
        ..
    } = event
    else {
        return;
    };
    let what = format!("{path} writes to");
    findings.extend(topics::reference(judge, &what, topic, Some(*partition), path));
    let Some(id) = client else { return };
    let what = format!("{path} writes with");
    findings.extend(clients::producer(judge, &what, id, path.child("client")));
    let owner = judge.scenario.clients.iter().find_map(|other| match other {
        Client::Producer { id: other, acks, .. } if other == id => Some(*acks),
        _ => None,
    });
    if let Some(owner) = owner.filter(|owner| owner != acks && *acks != Acks::default()) {
        let args: [(&str, &dyn std::fmt::Display); 3] =
            [("id", id), ("client", &acks_name(owner)), ("event", &acks_name(*acks))];
        findings.push(error(path.child("acks"), say::ACKS_DIFFER.with(&args)));
    }
}

fn acks_name(acks: Acks) -> &'static str {
    match acks {
        Acks::All => "All",
        Acks::One => "One",
        Acks::None => "None",
    }
}

/// Checks an operator command of the script or of the fault budget.
fn admin(judge: &Judge<'_>, command: &AdminCommand, path: &Path, findings: &mut Vec<Finding>) {
    let exists = |verb: &str, topic: &str, partition| {
        topics::reference(judge, &format!("{path} {verb}"), topic, partition, path)
    };
    match command {
        AdminCommand::Elect { topic, partition, .. } => findings.extend(exists("elects in", topic, *partition)),
        AdminCommand::AlterConfig { topic, key, value } => {
            findings.extend(exists("alters", topic, None));
            let entry = settings::topic_entry(judge, key, value, path.child("key"), path.child("value"));
            findings.extend(entry.map(at_value));
        }
        AdminCommand::CreateTopic { topic } => topics::check_topic(judge, topic, &path.child("topic"), findings),
        AdminCommand::Reassign { topic, to } => moves(judge, "moves", (topic, to), path, findings),
        AdminCommand::CancelReassignment { topic, partition } => {
            findings.extend(exists("calls off a reassignment of", topic, *partition));
        }
        AdminCommand::AddPartitions {
            topic,
            partitions,
            assignment,
        } => {
            findings.extend(exists("adds partitions to", topic, None));
            growth(judge, topic, (*partitions, assignment.as_deref()), path, findings);
        }
        AdminCommand::DeleteTopic { topic } => findings.extend(exists("deletes", topic, None)),
        AdminCommand::MoveToDirectory {
            topic,
            partition,
            directory,
        } => {
            findings.extend(exists("moves a replica of", topic, Some(*partition)));
            log_directory(judge, *directory, path, findings);
        }
        AdminCommand::DeleteRecords { topic, partition, .. } => {
            findings.extend(exists("deletes records of", topic, Some(*partition)));
        }
        AdminCommand::RestartAs { .. }
        | AdminCommand::UpgradeFeatures { .. }
        | AdminCommand::DowngradeFeatures { .. }
        | AdminCommand::Unregister { .. }
        | AdminCommand::FormatStandalone { .. } => super::upgrade::command(judge, command, path, findings),
        AdminCommand::AddController { controller } | AdminCommand::RemoveController { controller } => {
            findings.extend(voter(judge, *controller, path));
        }
    }
}

/// Checks that the times of events never decrease, and that there is a clock for them.
#[derive(Default)]
struct Times {
    last: Option<TimeSpan>,
}

impl Times {
    fn follow(&mut self, judge: &Judge<'_>, event: &Event, path: &Path) -> Option<Finding> {
        let at = event.at();
        let time_path = if matches!(event, Event::Wait(_)) {
            path.clone()
        } else {
            path.child("at")
        };
        if judge.scenario.clock == Some(Clock::Off) && (at.is_some() || matches!(event, Event::Wait(_))) {
            return Some(error(time_path, say::CLOCK_OFF.with(&[("event", path)])));
        }
        let at = at?;
        let before = self.last.replace(at).filter(|before| *before > at)?;
        let message = say::AT_BACKWARDS.with(&[("event", path), ("at", &at), ("before", &before)]);
        Some(error(time_path, message))
    }
}

/// Checks that no two moments have the same label.
fn label<'e>(event: &'e Event, path: &Path, labels: &mut BTreeSet<&'e str>) -> Option<Finding> {
    let (label, path) = match event {
        Event::Label(label) => (label, path.index(0)),
        Event::Settle { label: Some(label), .. } => (label, path.child("label")),
        _ => return None,
    };
    if label.is_empty() {
        return Some(error(path, &say::LABEL_EMPTY));
    }
    let known = !labels.insert(label);
    known.then(|| error(path, say::LABEL_TWICE.with(&[("label", label)])))
}

/// The state of a broker's process, as far as the script determines it.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Life {
    Running,
    Paused,
    Stopped,
    Unknown,
}

impl Life {
    fn name(self) -> &'static str {
        match self {
            Life::Running => "running",
            Life::Paused => "paused",
            Life::Stopped => "stopped",
            Life::Unknown => "unknown",
        }
    }
}

/// The state of each process after the events so far.
struct ProcessStates {
    lives: BTreeMap<NodeId, Life>,
    /// Whether the cluster stores its metadata in ZooKeeper.
    zookeeper: bool,
    /// The brokers whose files or log directories have had an event.
    damaged: BTreeSet<NodeId>,
}

impl ProcessStates {
    fn of(judge: &Judge<'_>) -> ProcessStates {
        let life = match judge.scenario.start {
            Start::Settled => Life::Running,
            Start::Cold => Life::Unknown,
        };
        ProcessStates {
            lives: judge.processes().map(|node| (node, life)).collect(),
            zookeeper: matches!(judge.scenario.control, Control::ZooKeeper { .. }),
            damaged: BTreeSet::new(),
        }
    }

    /// Applies an event. Returns a warning if the event has no effect.
    fn follow(&mut self, event: &Event, path: &Path) -> Option<Finding> {
        if let Some(DiskCommand::Replica(broker, ..) | DiskCommand::Directory(broker, ..)) = event.disk_command() {
            self.damaged.insert(broker);
        }
        let (broker, verb, idle, after): (_, _, &[Life], _) = match event {
            Event::Stop {
                broker,
                how: StopKind::Clean,
                ..
            } if self.is(*broker, Life::Paused) => {
                // A paused process handles SIGTERM only after it resumes.
                (*broker, "stops", &[], Life::Unknown)
            }
            Event::Stop { broker, .. } => (*broker, "stops", &[Life::Stopped], Life::Stopped),
            Event::Start { broker, disk, .. } => {
                // With ZooKeeper, a broker exits if its disk belongs to another cluster.
                let ends = *disk == Disk::OtherCluster && self.zookeeper;
                let after = match (ends, self.damaged.contains(broker)) {
                    (true, _) => Life::Stopped,
                    // A start after a fault of the disk can fail.
                    (false, true) => Life::Unknown,
                    (false, false) => Life::Running,
                };
                (*broker, "starts", &[Life::Running, Life::Paused], after)
            }
            Event::Pause { broker, .. } => (*broker, "pauses", &[Life::Paused, Life::Stopped], Life::Paused),
            Event::Resume { broker, .. } => (*broker, "resumes", &[Life::Running, Life::Stopped], Life::Running),
            // A broker without a usable disk exits sooner or later.
            Event::DirFail { broker, .. } | Event::FullDisk { broker, .. } => (*broker, "", &[], Life::Unknown),
            Event::ChangeDirectory { broker, .. } if !self.is(*broker, Life::Stopped) => {
                (*broker, "", &[], Life::Unknown)
            }
            Event::PowerAll { .. } => {
                self.lives.values_mut().for_each(|life| *life = Life::Stopped);
                return None;
            }
            _ => return None,
        };
        let life = self.lives.get_mut(&broker)?;
        let state = *life;
        if idle.contains(&state) {
            let what = format!("{path} {verb}");
            let message = say::BROKER_IS.with(&[("what", &what), ("node", &broker), ("state", &state.name())]);
            return Some(warning(path.child("broker"), message).note(&say::NOTE_BROKER_IS));
        }
        *life = after;
        None
    }

    fn is(&self, broker: NodeId, life: Life) -> bool {
        self.lives.get(&broker) == Some(&life)
    }
}
