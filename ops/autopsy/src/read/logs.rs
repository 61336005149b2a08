//! Reads the logs of brokers and controllers, and attributes each line to a process.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use models::metadata::{PartitionChange, Recovery};
use models::terms::ids::{BrokerId, Brokers};
use sim_tools::ids::TopicId;

use super::cluster_ids::ClusterIds;
use super::failures::Errors;
use super::files::{self, Lines};
use super::line;
use super::log_event::{self, LogEvent, LoggedSetting, PartitionName};
use super::merged::{self, Writers};
use super::owners::FileOwners;
use super::zones::{Reference, ZoneOffsets, Zones};
use crate::bounded;
use crate::evidence::{FileIndex, Latest, LogTime, LoggedState, ProcessEvent, ReplicaEvent};
use crate::history::{History, Reason, Source, Stray, doubted_epochs};
use crate::record::{Epochs, Record};
use crate::time::{Time, Timestamp};

/// Events that are kept of each process, and states of each partition that only logs have.
const LIFE_MAX: usize = 1024;
const LOGGED_STATES_MAX: usize = 24;
/// Records that are kept from the logs of controllers.
const REPLAYED_MAX: usize = 500_000;
/// Starts of a controller with an empty metadata log that are kept.
const EMPTY_STARTS_MAX: usize = 16;

/// A log with the facts of its first lines.
struct Log<'p> {
    path: &'p Path,
    is_state_changes: bool,
    start: Option<Timestamp>,
}

/// A change of the ISR that a leader has logged.
struct IsrUpdate {
    at: LogTime,
    leader: BrokerId,
    isr: Brokers,
}

struct Reader<'r> {
    history: &'r mut History,
    clusters: &'r mut ClusterIds,
    zones: Zones,
    /// The first line for each broker epoch.
    registrations: BTreeMap<(BrokerId, i64), LogTime>,
    /// The records in logs of controllers, by their text and by how often one process has replayed it before. Each controller
    /// logs them, and again after each start.
    replayed: BTreeMap<(String, u32), Vec<(LogTime, Record)>>,
    /// With ZooKeeper: the latest changes of each ISR, by their partition epochs.
    isr_updates: BTreeMap<String, BTreeMap<u32, IsrUpdate>>,
    last_lines: Vec<LogTime>,
    /// The files whose times reach the history.
    used: BTreeSet<FileIndex>,
}

/// The state of reading one file.
#[derive(Default)]
struct Position {
    writers: Writers,
    /// The last process that a line has named as its writer.
    writer: Option<BrokerId>,
    /// The node id in the list of settings that is being read.
    configured_node: Option<BrokerId>,
    /// The errors of each writer. `None` stands for the one without an id.
    errors: BTreeMap<Option<BrokerId>, Errors>,
    replays: BTreeMap<String, u32>,
    recovering: BTreeSet<String>,
    /// The topic id of each partition. The line of a follower does not have it.
    topic_ids: BTreeMap<String, TopicId>,
    time: Time,
    has_unattributed: bool,
}

/// Reads all logs. Returns the records in the logs of controllers, in the order of time.
pub(super) fn read(
    paths: &[&Path],
    owners: &mut FileOwners,
    clusters: &mut ClusterIds,
    history: &mut History,
) -> Vec<(Time, Record)> {
    let mut logs: Vec<Log<'_>> = paths.iter().map(|path| Log::of(path, owners)).collect();
    // Truncations are in `server.log`. It comes first, so that the changes of role around them are kept.
    logs.sort_by_key(|log| (log.is_state_changes, log.start.map(|stamp| stamp.time)));
    let mut reader = Reader {
        history,
        clusters,
        zones: Zones::default(),
        registrations: BTreeMap::new(),
        replayed: BTreeMap::new(),
        isr_updates: BTreeMap::new(),
        last_lines: Vec::new(),
        used: BTreeSet::new(),
    };
    for (log, file) in logs.iter().zip(0..) {
        reader.zones.owners.push(owners.of(log.path));
        reader.zones.is_utc.push(log.start.is_some_and(|stamp| stamp.has_zone));
        if let Err(why) = reader.file(log, file) {
            reader.history.note_unread(log.path, &why);
        }
        if log.start.is_none() {
            reader.history.note_file(
                log.path,
                "has no time stamps with a date, so the order of its events is uncertain",
            );
        }
    }
    reader.add_isr_updates();
    reader.finish()
}

impl<'p> Log<'p> {
    fn of(path: &'p Path, owners: &mut FileOwners) -> Self {
        let head = files::text_head(path).unwrap_or_default();
        head.lines()
            .filter_map(log_event::writer)
            .for_each(|id| owners.observe(path, id));
        let of_broker = head.lines().filter(|line| line.contains("[Broker id=")).count();
        Self {
            path,
            is_state_changes: 2 * of_broker > head.lines().count(),
            start: head.lines().find_map(Timestamp::find),
        }
    }
}

impl Reader<'_> {
    fn file(&mut self, log: &Log<'_>, file: FileIndex) -> std::io::Result<()> {
        let head = files::text_head(log.path)?;
        let mut position = Position {
            writers: Writers::learn(log.path, &head)?,
            ..Position::default()
        };
        let ended = if merged::is_out_of_order(&head) {
            let (lines, time) = merged::sorted(log.path, &head)?;
            for (time, text) in lines {
                position.time = time;
                self.line(&text, log, file, &mut position);
            }
            self.last_lines.push(LogTime { time, file });
            Ok(())
        } else {
            self.lines(log, file, &mut position)
        };
        if position.has_unattributed {
            self.history.note_file(log.path, super::owners::NO_OWNER);
        }
        ended
    }

    fn lines(&mut self, log: &Log<'_>, file: FileIndex, position: &mut Position) -> std::io::Result<()> {
        let (mut lines, mut last) = (Lines::open(log.path)?, Vec::new());
        let ended = loop {
            match lines.next() {
                // A line without its end may be cut inside a number.
                Ok(Some(bytes)) if bytes.ends_with(b"\n") || bytes.ends_with(b")") => {
                    if line::is_known(bytes) {
                        self.line(&String::from_utf8_lossy(bytes), log, file, position);
                    }
                    if !bytes[0].is_ascii_whitespace() {
                        last.clear();
                        last.extend(&bytes[..bytes.len().min(128)]);
                    }
                }
                Ok(_) => break Ok(()),
                Err(why) => break Err(why),
            }
        };
        let time = Timestamp::find(&String::from_utf8_lossy(&last)).map_or(position.time, |stamp| stamp.time);
        self.last_lines.push(LogTime { time, file });
        ended
    }

    fn line(&mut self, text: &str, log: &Log<'_>, file: FileIndex, position: &mut Position) {
        let stamp = Timestamp::find(text);
        position.time = stamp.map_or(position.time, |stamp| stamp.time);
        let named = log_event::writer(text).or_else(|| position.writers.of(text));
        position.writer = named.or(position.writer);
        let nearby = position.writer.or(self.zones.owners[file as usize]);
        let writer = named.or(nearby.filter(|_| !position.writers.is_interleaved));
        let at = LogTime {
            time: position.time,
            file,
        };
        for said in line::parse(text) {
            match (said, writer) {
                (LogEvent::Topic(partition, topic), _) => {
                    position.topic_ids.insert(partition.to_owned(), topic);
                    writer
                        .into_iter()
                        .for_each(|id| self.replica(id, partition, at, ReplicaEvent::topic(topic)));
                }
                (LogEvent::Replica(..) | LogEvent::Life(_), None) => position.has_unattributed = true,
                (LogEvent::Replica(partition, seen), Some(id)) => self.replica(id, partition, at, seen),
                (LogEvent::Life(life), Some(id)) => {
                    self.history.processes.entry(id).or_default().has_server_log |= !log.is_state_changes;
                    self.life(id, at, life);
                }
                (LogEvent::State(subject, epochs, fields), _) => {
                    self.note_members(&fields, at);
                    self.state(&subject, at, epochs, *fields, position);
                }
                (LogEvent::Recovering(partition), _) => drop(position.recovering.insert(partition.to_owned())),
                (LogEvent::Registered(epoch), Some(id)) => self.registration(id, epoch, at),
                (LogEvent::Replayed(record, epoch), _) => self.replayed(record, epoch, at, position),
                (LogEvent::Expired(id), _) => self.life(id, at, ProcessEvent::Expired),
                (LogEvent::Released(id), _) => self.life(id, at, ProcessEvent::Stopping),
                (LogEvent::ZooKeeper, _) => self.history.control.has_zookeeper = true,
                (LogEvent::ControllerStarts, _) => position.replays.clear(),
                (LogEvent::Release(version), _) => self.history.release.observe_version(version),
                (LogEvent::Cluster(id), _) => self.clusters.observe(id, log.path),
                (LogEvent::Now(millis), _) => self.zones.vote(at, Reference::Utc(Time::of(millis))),
                (LogEvent::Setting(setting), _) => self.setting(setting, writer, at, position),
                (said, Some(id)) => self.of_process(said, id, at, position),
                (said @ (LogEvent::Error(_) | LogEvent::Exception(_) | LogEvent::Fatal(_)), None) => {
                    let process = self
                        .history
                        .unnamed_processes
                        .entry(files::shown(log.path))
                        .or_default();
                    position.errors.entry(None).or_default().follow(said, at, process);
                }
                (_, None) => {}
            }
        }
    }

    fn setting(&mut self, setting: LoggedSetting, writer: Option<BrokerId>, at: LogTime, position: &mut Position) {
        // The lists of processes that start together can be mixed line by line.
        let node = if position.writers.is_interleaved {
            writer
        } else {
            position.configured_node.or(writer)
        };
        let processes = &mut self.history.processes;
        match (setting, node) {
            (LoggedSetting::Heading, _) => position.configured_node = None,
            (LoggedSetting::NodeId(id), _) => position.configured_node = Some(id),
            (LoggedSetting::IsController(is_controller), Some(id)) => {
                processes.entry(id).or_default().is_controller = is_controller
            }
            (LoggedSetting::Unclean(is_on), Some(id)) => processes.entry(id).or_default().unclean.observe(at, is_on),
            (LoggedSetting::MinIsr(count), _) => {
                self.history.configured.min_isr = Some(count);
                if let Some(id) = node {
                    processes.entry(id).or_default().min_isr.observe(at, count);
                }
            }
            (LoggedSetting::IsController(_) | LoggedSetting::Unclean(_), None) => {}
        }
    }

    /// Adds a line about the process itself, its view of the quorum, or the records that it removes.
    fn of_process(&mut self, said: LogEvent<'_>, id: BrokerId, at: LogTime, position: &mut Position) {
        let history = &mut *self.history;
        let process = history.processes.entry(id).or_default();
        match said {
            LogEvent::Phase(_) | LogEvent::Error(_) | LogEvent::Exception(_) | LogEvent::Fatal(_) => {
                position.errors.entry(Some(id)).or_default().follow(said, at, process);
            }
            LogEvent::Quorum(leader, voters) => {
                // An election has many rounds. The time of interest is that at which the leader was lost.
                if process
                    .quorum_leader
                    .get()
                    .is_none_or(|(_, last)| last.is_some() || leader.is_some())
                {
                    process.quorum_leader.observe(at, leader);
                }
                if let Some(leader) = leader {
                    history.processes.entry(leader).or_default().followed.observe(at, ());
                }
                if let Some(voters) = voters.filter(|voters| !voters.is_empty()) {
                    history.control.logged_voters.observe(at, voters);
                }
            }
            LogEvent::IsrUpdated(name, isr, epoch) if history.control.has_zookeeper => {
                let updates = self.isr_updates.entry(name.to_owned()).or_default();
                updates.insert(epoch, IsrUpdate { at, leader: id, isr });
                if updates.len() > LOGGED_STATES_MAX {
                    updates.pop_first();
                }
            }
            LogEvent::Deleting(topics, is_deleted) => {
                for name in topics.split(',').map(str::trim) {
                    history
                        .removals
                        .in_zookeeper
                        .entry(name.to_owned())
                        .or_default()
                        .observe(at, is_deleted);
                }
            }
            LogEvent::WithoutController => process.without_controller.observe(at, ()),
            LogEvent::Refused(other) => history.processes.entry(other).or_default().refused.observe(at, ()),
            LogEvent::EmptyMetadata => bounded::push_latest(&mut history.control.empty_starts, at, EMPTY_STARTS_MAX),
            LogEvent::Trimmed(name, start, trim) => {
                if let Some((topic, index)) = files::partition(name) {
                    let known = &mut history.partition_in_line(topic, index).start;
                    if known.get().is_none_or(|(_, (earlier, _))| *earlier != start) {
                        known.observe(at, (start, trim));
                    }
                }
            }
            LogEvent::Stray(name, topic, end) => {
                if let Some((name, index)) = files::partition(name) {
                    let stray = Stray {
                        at: Some(at),
                        topic,
                        end,
                    };
                    history.removals.add_stray((name.to_owned(), index, id), stray);
                }
            }
            _ => {}
        }
    }

    /// Adds the changes of ISRs that no controller with ZooKeeper logs. Each has the leader epoch of the state before it.
    fn add_isr_updates(&mut self) {
        for (name, updates) in std::mem::take(&mut self.isr_updates) {
            let Some((topic, index)) = files::partition(&name) else {
                continue;
            };
            for (partition, IsrUpdate { at, leader, isr }) in updates {
                let states = self.history.partition_in_line(topic, index).logged_states.iter();
                let earlier = states.filter(|((_, epoch), _)| *epoch < partition);
                let before = earlier.max_by_key(|((_, epoch), _)| *epoch).map(|(_, state)| state);
                let Some(before) = before.filter(|state| state.fields.leader == Some(Some(leader))) else {
                    continue;
                };
                let epochs = Epochs {
                    leader: before.leader_epoch,
                    partition,
                };
                let fields = PartitionChange {
                    leader: Some(Some(leader)),
                    isr: Some(isr),
                    elr: Some(Brokers::new()),
                    ..PartitionChange::default()
                };
                self.note_members(&fields, at);
                self.state(
                    &PartitionName::Named(&name, None),
                    at,
                    epochs,
                    fields,
                    &mut Position::default(),
                );
            }
        }
    }

    /// Takes note of the brokers that serve a partition, because that ends an earlier complaint about their connections.
    fn note_members(&mut self, fields: &PartitionChange, at: LogTime) {
        let Some(Some(leader)) = fields.leader else { return };
        for id in fields.isr.iter().flatten().chain([&leader]) {
            self.history.processes.entry(*id).or_default().followed.observe(at, ());
        }
    }

    fn life(&mut self, id: BrokerId, at: LogTime, life: ProcessEvent) {
        self.used.insert(at.file);
        let process = self.history.processes.entry(id).or_default();
        bounded::push_latest(&mut process.life, (at, life), LIFE_MAX);
    }

    fn replica(&mut self, id: BrokerId, name: &str, at: LogTime, seen: ReplicaEvent) {
        self.used.insert(at.file);
        let process = self.history.processes.entry(id).or_default();
        match seen {
            ReplicaEvent::Role(role) if role.is_state_change => process.has_state_changes = true,
            ReplicaEvent::Topic(_) | ReplicaEvent::Committed(_) => {}
            _ => process.has_server_log = true,
        }
        let Some((topic, index)) = files::partition(name) else {
            return;
        };
        let partition = self.history.partition_in_line(topic, index);
        let (steps, logged_states) = (&partition.steps, &partition.logged_states);
        let doubted = || {
            let of_lines = logged_states.values().filter(|logged_state| is_unclean(logged_state));
            doubted_epochs(steps)
                .chain(of_lines.map(|logged_state| logged_state.leader_epoch))
                .collect()
        };
        partition.replicas.entry(id).or_default().observe(at, seen, doubted);
    }

    fn state(
        &mut self,
        subject: &PartitionName<'_>,
        at: LogTime,
        epochs: Epochs,
        mut fields: PartitionChange,
        position: &mut Position,
    ) {
        let named = match subject {
            PartitionName::Named(name, id) => {
                if position.recovering.remove(*name) {
                    fields.recovery = Some(Recovery::Recovering);
                }
                let id = id.or_else(|| position.topic_ids.get(*name).copied());
                files::partition(name).map(|(topic, index)| (topic.to_owned(), index, id))
            }
            PartitionName::Id(id, index) => self
                .history
                .names
                .get(id)
                .map(|topic| (topic.clone(), *index, Some(*id))),
        };
        let Some((topic, index, id)) = named else { return };
        id.into_iter().for_each(|id| self.history.identify(&topic, id));
        let known = self.history.topics.get(&topic).and_then(|topic| topic.id);
        let log_end = self.history.log.last;
        if id.zip(known).is_some_and(|(id, known)| id != known) {
            return;
        }
        let partition = self.history.partition_in_line(&topic, index);
        if partition.source == Source::Metadata && !partition.steps.is_empty() {
            let mut steps = partition
                .steps
                .iter()
                .filter(|step| step.record.is_some() && step.reason != Reason::First);
            if let Some(step) = steps.find(|step| step.epochs == epochs) {
                self.zones.vote(at, Reference::Utc(step.time));
            }
            // A line without an id may be of an earlier topic of this name.
            if epochs.partition <= partition.epochs.partition || id.is_none() && at.time < log_end {
                return;
            }
        }
        let neighbours = partition
            .logged_states
            .iter()
            .filter(|((_, epoch), _)| *epoch == epochs.partition);
        neighbours.for_each(|(_, other)| self.zones.vote(at, Reference::Line(other.at)));
        let logged_state = partition
            .logged_states
            .entry((id, epochs.partition))
            .or_insert(LoggedState {
                at,
                leader_epoch: epochs.leader,
                fields: PartitionChange::default(),
            });
        logged_state.complete(fields);
        if is_sooner(at, logged_state.at) {
            logged_state.at = at;
        }
        drop_oldest_beyond_limit(&mut partition.logged_states);
    }

    /// Ties the zone of a line to the registration of a broker in another file.
    fn registration(&mut self, id: BrokerId, epoch: i64, at: LogTime) {
        let broker = self.history.brokers.get(&id);
        if let Some(time) = broker.and_then(|broker| broker.registered(epoch)) {
            self.zones.vote(at, Reference::Utc(time));
        }
        let first = *self.registrations.entry((id, epoch)).or_insert(at);
        self.zones.vote(at, Reference::Line(first));
    }

    fn replayed(&mut self, record: Record, epoch: i64, at: LogTime, position: &mut Position) {
        match &record {
            Record::Register(register) => self.registration(register.id, epoch, at),
            Record::Topic(name, id) => self.history.identify(name, *id),
            _ => {}
        }
        if self.history.log.start.is_some() || self.replayed.len() >= REPLAYED_MAX {
            return;
        }
        self.used.insert(at.file);
        let text = match &record {
            Record::Register(register) => format!("{} {epoch}", register.id),
            other => format!("{other:?} {epoch}"),
        };
        let count = position.replays.entry(text.clone()).or_default();
        *count += 1;
        self.replayed.entry((text, *count)).or_default().push((at, record));
    }

    /// Turns all times into UTC.
    fn finish(self) -> Vec<(Time, Record)> {
        let ZoneOffsets(shifts, is_proven) = self.zones.shifts();
        let utc = |at: &LogTime| Time(at.time.0 - shifts[at.file as usize]);
        let history = self.history;
        history.has_local_times = self.used.iter().any(|file| !is_proven[*file as usize]);
        let counts =
            |at: &&LogTime| is_proven[at.file as usize] || history.log.start.is_none() && self.used.contains(&at.file);
        history.last_line = self.last_lines.iter().filter(counts).map(utc).max().unwrap_or_default();
        for process in history.processes.values_mut() {
            process.times_mut().for_each(|at| at.time = utc(at));
            process.life.sort_by_key(|(at, _)| at.time);
        }
        let strays = history.removals.strays.values_mut().flat_map(|stray| &mut stray.at);
        strays
            .chain(&mut history.control.empty_starts)
            .chain(history.removals.in_zookeeper.values_mut().filter_map(Latest::at_mut))
            .for_each(|at| at.time = utc(at));
        for partition in history
            .topics
            .values_mut()
            .flat_map(|topic| topic.partitions.values_mut())
        {
            partition.start.at_mut().into_iter().for_each(|at| at.time = utc(at));
            partition
                .logged_states
                .values_mut()
                .for_each(|logged_state| logged_state.at.time = utc(&logged_state.at));
            for replica in partition.replicas.values_mut() {
                replica.seen.iter_mut().for_each(|(at, _)| at.time = utc(at));
                replica.seen.sort_by_key(|(at, _)| at.time);
            }
        }
        let first = |copies: Vec<(LogTime, Record)>| {
            copies
                .into_iter()
                .map(|(at, record)| (utc(&at), record))
                .min_by_key(|(time, _)| *time)
        };
        let mut replayed: Vec<(Time, Record)> = self.replayed.into_values().filter_map(first).collect();
        // Within a millisecond, a topic precedes its settings, and the fence of a broker its next registration.
        replayed.sort_by_key(|(time, record)| {
            (
                *time,
                !matches!(record, Record::Topic(..) | Record::Fence(_)),
                matches!(record, Record::Unfence(_)),
            )
        });
        replayed
    }
}

fn is_unclean(logged_state: &LoggedState) -> bool {
    logged_state.fields.recovery == Some(Recovery::Recovering)
}

/// Whether a line is earlier than another one of the same event. Zones are not known yet, so whole quarters of an hour do not count.
fn is_sooner(line: LogTime, other: LogTime) -> bool {
    const QUARTER: i64 = 15 * crate::time::MINUTE;
    let later = line.time.since(other.time);
    if line.file == other.file {
        later < 0
    } else {
        later.rem_euclid(QUARTER) > QUARTER / 2
    }
}

/// Drops the oldest state if there are too many. States of unclean elections go last, because they explain losses.
fn drop_oldest_beyond_limit<K: Ord + Copy>(states: &mut BTreeMap<K, LoggedState>) {
    if states.len() <= LOGGED_STATES_MAX {
        return;
    }
    let oldest = states
        .iter()
        .min_by_key(|(_, state)| (is_unclean(state), state.at.time));
    if let Some(key) = oldest.map(|(key, _)| *key) {
        states.remove(&key);
    }
}
