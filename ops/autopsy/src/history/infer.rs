//! Completes a history from log lines and tables, where the metadata log is missing or ends too early.

use std::collections::BTreeMap;

use models::metadata::{BrokerState, PartitionState, Recovery};
use models::terms::ids::{BrokerId, Brokers};

use super::replay::Context;
use super::{
    Broker, Change, ElectionRisk, EmptyLogCause, History, Partition, Reason, Seen, Source, Step, Stop, empty_state,
};
use crate::evidence::{LoggedState, Process, ProcessEvent, ReplicaEvent};
use crate::judge::{self, DecisionContext, Input};
use crate::record::Record;
use crate::release::Release;
use crate::time::{MINUTE, SECOND, Time};

/// The time by which the clocks of two hosts, and a record and its log line, may differ.
const SKEW: i64 = 5 * SECOND;

impl History {
    /// Adds the states and the events of brokers that only logs have. `replayed` has the records in the logs of
    /// controllers, in the order of time.
    pub(crate) fn infer(&mut self, replayed: &[(Time, Record)]) {
        let has_metadata = self.log.start.is_some();
        let is_of_partition = |record: &Record| matches!(record, Record::Partition(_) | Record::ClearElr(_));
        for (time, record) in replayed.iter().filter(|(_, record)| !is_of_partition(record)) {
            if !has_metadata {
                self.apply_logged(*time, record);
            }
        }
        if self.control.has_zookeeper && !has_metadata {
            self.release.observe_zookeeper();
        }
        self.drop_earlier_topics();
        let processes = &self.processes;
        let has_roles = |id: BrokerId| processes.get(&id).is_some_and(|process| process.has_state_changes);
        for topic in self.topics.values_mut() {
            // The latest line decides between topics of the same name.
            let logged_states = topic.partitions.values().flat_map(|partition| &partition.logged_states);
            let latest = logged_states
                .filter(|((id, _), _)| id.is_some())
                .max_by_key(|(_, logged_state)| logged_state.at.time);
            topic.id = topic.id.or(latest.and_then(|((id, _), _)| *id));
            let min_isr = topic
                .settings
                .or(self.defaults)
                .or(self.configured)
                .min_isr
                .unwrap_or(1);
            for partition in topic.partitions.values_mut() {
                partition
                    .logged_states
                    .retain(|(id, _), _| id.is_none() || *id == topic.id);
                partition.add_logged_states(&self.release, min_isr, &has_roles);
                self.log.is_overtaken |= self.log.is_whole && partition.source == Source::Logs;
            }
            topic
                .partitions
                .retain(|_, partition| has_metadata && partition.source != Source::Logs || !partition.is_deleted());
        }
        self.add_processes();
        if !has_metadata {
            self.flag_new_disks();
        }
    }

    /// Drops the partitions that a whole metadata log lacks, unless a line from after its end names them.
    fn drop_earlier_topics(&mut self) {
        if !self.log.is_whole {
            return;
        }
        let (end, removals) = (self.log.last, &self.removals);
        for topic in self.topics.values_mut() {
            topic.partitions.retain(|_, partition| {
                let mut states = partition.logged_states.iter();
                let is_newer = states.any(|((id, _), state)| {
                    state.at.time.since(end) > -SKEW && id.is_some_and(|id| !removals.may_be_deleted(id))
                });
                is_newer || !partition.steps.is_empty()
            });
        }
        self.topics
            .retain(|_, topic| topic.id.is_some() || !topic.partitions.is_empty());
    }

    /// ZooKeeper keeps the request, so a deletion completes when the last replica starts, and no step can give its topic a leader.
    pub(crate) fn apply_deletions_in_zookeeper(&mut self) {
        for (name, latest) in std::mem::take(&mut self.removals.in_zookeeper) {
            let Some((time, true)) = latest.get() else { continue };
            let label = self.label(&name);
            self.removals.topics.push((time, label));
            // The log of the controller that has created it again may be missing.
            let mut partitions = self
                .topics
                .get(&name)
                .into_iter()
                .flat_map(|topic| topic.partitions.values());
            let is_back = partitions.any(|partition| {
                partition.is_in_table
                    || partition
                        .steps
                        .iter()
                        .any(|step| step.time > time && step.state.leader.is_some())
            });
            if self.control.has_zookeeper && !is_back {
                self.topics.remove(&name);
            }
        }
    }

    /// Takes note of the new disks in the logs of controllers.
    fn flag_new_disks(&mut self) {
        for (id, broker) in &self.brokers {
            for (time, _) in broker.changes.iter().filter(|(_, change)| *change == Change::NewDisk) {
                let partitions = self.topics.values_mut().flat_map(|topic| topic.partitions.values_mut());
                partitions.for_each(|partition| partition.flag_new_disk_election(*id, *time));
            }
        }
    }

    /// Adds the lives of brokers in their own logs.
    fn add_processes(&mut self) {
        let deposed = self.partition_entries().filter_map(|entry| {
            let steps = &entry.partition.steps;
            let at = entry.partition.last_led(steps.len())?;
            Some((steps[at].state.leader?, steps.get(at + 1)?.time))
        });
        let deposed: BTreeMap<BrokerId, Time> = deposed.collect();
        for (id, process) in &self.processes {
            if let Some(broker) = self.brokers.get_mut(id) {
                refine_stops(broker, process);
            } else if let Some(mut broker) = broker_of(process) {
                // A crash leaves no line. The other brokers log that a partition has lost its leader.
                let is_latest =
                    |time: &&Time| broker.is_active() && broker.changes.iter().all(|(other, _)| other < time);
                if let Some(time) = deposed.get(id).filter(is_latest) {
                    broker.state = BrokerState::Fenced;
                    broker.push(*time, Change::Down(Stop::Crash));
                }
                self.brokers.insert(*id, broker);
            }
        }
    }

    /// Applies a record that a controller has logged. Evidence of a topic stays when its id changes.
    fn apply_logged(&mut self, time: Time, record: &Record) {
        match record {
            Record::Topic(name, id) => {
                self.names.insert(*id, name.clone());
                self.topic(name).id = Some(*id);
            }
            // A topic of the same name may follow.
            Record::RemoveTopic(id) => {
                let topics = self.topics.values_mut().filter(|topic| topic.id == Some(*id));
                for partition in topics.flat_map(|topic| topic.partitions.values_mut()) {
                    partition.logged_states.retain(|(other, _), _| *other != Some(*id));
                }
            }
            _ => self.apply(record, &mut Context::at(time)),
        }
    }
}

impl Partition {
    /// Whether the logs show that the topic is gone.
    fn is_deleted(&self) -> bool {
        let last = |replica: &crate::evidence::Replica| {
            let mut seen = replica.seen.iter().map(|(_, seen)| *seen);
            seen.rfind(|seen| {
                matches!(
                    seen,
                    ReplicaEvent::Deleted | ReplicaEvent::Role(_) | ReplicaEvent::Created | ReplicaEvent::Loaded(_)
                )
            })
        };
        let is_gone = |id: &BrokerId| matches!(self.replicas.get(id).and_then(last), Some(ReplicaEvent::Deleted));
        match self.state() {
            Some(state) => state.leader.as_ref().is_some_and(is_gone) && state.isr.iter().all(is_gone),
            None => self.replicas.keys().all(is_gone),
        }
    }

    /// Takes note of a new disk at a time that later steps may follow already.
    fn flag_new_disk_election(&mut self, id: BrokerId, time: Time) {
        let is_replica = self.state().is_some_and(|state| state.replicas.contains(&id));
        let mut later = self.steps.iter_mut().filter(|step| step.time > time);
        match later.find(|step| step.state.isr.contains(&id)) {
            Some(step) if step.doubt.is_some() && step.state.leader == Some(id) => {
                step.doubt = Some(ElectionRisk::Lacking(EmptyLogCause::NewDisk))
            }
            Some(_) => {}
            None if is_replica => self.mark(id, EmptyLogCause::NewDisk),
            None => {}
        }
    }

    /// Turns the states in log lines into steps. `has_roles` is true for a broker whose `state-change.log` is there.
    fn add_logged_states(&mut self, release: &Release, min_isr: usize, has_roles: &dyn Fn(BrokerId) -> bool) {
        let mut logged_states: Vec<(u32, LoggedState)> = Vec::new();
        let mut all: Vec<_> = std::mem::take(&mut self.logged_states).into_iter().collect();
        all.sort_by_key(|((_, epoch), _)| *epoch);
        for ((_, epoch), logged_state) in all {
            match logged_states.last_mut().filter(|(last, _)| *last == epoch) {
                Some((_, last)) => {
                    if logged_state.at.time < last.at.time {
                        last.at = logged_state.at;
                    }
                    last.complete(logged_state.fields);
                }
                None => logged_states.push((epoch, logged_state)),
            }
        }
        if self.source == Source::Fragment && !logged_states.is_empty() {
            self.steps.clear();
        }
        for (partition, logged_state) in logged_states {
            let mut step = self.step_from_logged_state(&logged_state, release, min_isr);
            step.epochs.partition = partition;
            self.mark_seen(&mut step, &logged_state);
            step.doubt = step.doubt.or_else(|| self.doubt_by_elimination(&step, has_roles));
            let is_known = self.steps.last().is_some_and(|last| {
                judge::is_same(&last.state, &step.state)
                    && (last.epochs.leader, last.state.recovery) == (step.epochs.leader, step.state.recovery)
            });
            if is_known {
                self.epochs.partition = partition;
                if let Some(last) = self.steps.last_mut() {
                    last.seen.replicas |= step.seen.replicas;
                    last.seen.isr |= step.seen.isr;
                }
            } else {
                // A replica that is eligible from the moment at which it is added was left in the ELR before.
                let is_added = |id: &BrokerId| {
                    self.state().is_some_and(|before| !before.adding.contains(id)) && step.state.adding.contains(id)
                };
                let stale: Brokers = step.state.elr.iter().copied().filter(is_added).collect();
                self.push(step);
                stale.iter().for_each(|id| self.mark(*id, EmptyLogCause::Removed));
                self.source = Source::Logs;
            }
        }
    }

    /// Takes note of the parts of a step that its lines show.
    fn mark_seen(&mut self, step: &mut Step, logged_state: &LoggedState) {
        let fields = &logged_state.fields;
        let had_replicas = self.steps.last().is_some_and(|last| last.seen.replicas);
        // All replicas that run are in the first ISR.
        let is_first = step.epochs.partition == 0 && fields.isr.is_some();
        step.seen = Seen {
            replicas: had_replicas || is_first || fields.replicas.is_some(),
            isr: fields.isr.is_some(),
            elr: fields.elr.is_some(),
            change: !self.steps.is_empty() && step.epochs.partition <= self.epochs.partition.saturating_add(1),
        };
        if !(step.seen.change && step.seen.isr) && matches!(step.reason, Reason::Input(_)) {
            step.reason = Reason::Unknown;
        }
        // A line that first shows the replicas, or their order, is no change of them.
        let is_settled =
            |step: &Step| step.record.is_none() && step.state.adding.is_empty() && step.state.removing.is_empty();
        let is_same_set = self
            .state()
            .is_some_and(|last| judge::is_same_set(&last.replicas, &step.state.replicas));
        if is_settled(step) && (!had_replicas || is_same_set) {
            for earlier in self.steps.iter_mut().rev().take_while(|earlier| is_settled(earlier)) {
                earlier.state.replicas.clone_from(&step.state.replicas);
            }
        }
    }

    /// Doubts an election after which another broker leads than the only eligible one, whose log has all its own terms.
    fn doubt_by_elimination(&self, step: &Step, has_roles: &dyn Fn(BrokerId) -> bool) -> Option<ElectionRisk> {
        let before = &self.steps[self.last_led(self.steps.len())?];
        let (old, new) = before.state.leader.zip(step.state.leader)?;
        let was_alone =
            before.seen.isr && before.seen.elr && before.state.isr[..] == [old] && before.state.elr.is_empty();
        (was_alone && new != old && has_roles(old)).then_some(ElectionRisk::Unclean)
    }

    fn step_from_logged_state(&self, logged_state: &LoggedState, release: &Release, min_isr: usize) -> Step {
        let (last, fields) = (self.steps.last(), &logged_state.fields);
        let before = last.map_or_else(empty_state, |last| last.state.clone());
        let leader = fields.leader.unwrap_or(before.leader);
        let acceptable = |id: BrokerId| {
            leader.is_some() && (leader == Some(id) || fields.isr.iter().flatten().any(|other| *other == id))
        };
        let decision_context = DecisionContext {
            state: &before,
            rules: &release.rules(),
            min_isr,
            unclean: models::terms::UncleanElection::Refused,
            acceptable: &acceptable,
            registration: &|_| Some(Broker::new(BrokerState::Unfenced).registration()),
        };
        // The model bounds the fields that the line lacks. `Step::seen` keeps them out of all statements.
        let is_out = |id: &BrokerId| leader.is_none() || fields.isr.as_ref().is_some_and(|isr| !isr.contains(id));
        let input = match (before.leader.filter(|old| Some(*old) != leader), &fields.isr) {
            (Some(old), _) if is_out(&old) => Input::Leave(old),
            (Some(_), _) => Input::Preferred,
            (None, Some(isr)) if before.leader.is_some() => Input::Propose(isr.clone()),
            (None, _) => Input::Check,
        };
        let decided = decision_context
            .decide(&input)
            .filter(|_| last.is_some())
            .map_or_else(|| before.clone(), |(state, _)| state);
        let mut state = judge::merged(
            fields,
            &PartitionState {
                recovery: Recovery::Recovered,
                ..decided
            },
        );
        complete(
            &mut state,
            fields.replicas.is_none() && last.is_none(),
            self.replicas.keys().copied(),
        );
        let reason = match last {
            None => Reason::First,
            Some(_) if state.replicas != before.replicas || state.removing != before.removing => Reason::Unknown,
            Some(_) if is_cleared(&before, &state) => Reason::ElrCleared,
            Some(_) => Reason::Input(input),
        };
        let epochs = crate::record::Epochs {
            leader: logged_state.leader_epoch,
            partition: 0,
        };
        let mut step = Step::new(logged_state.at.time, state, epochs, reason);
        let is_election = last.is_none_or(|last| last.epochs.leader != logged_state.leader_epoch);
        if is_election && step.state.recovery == Recovery::Recovering && leader.is_some() {
            let is_last_known = before.leader.is_none() && before.last_known_elr.first().copied() == leader;
            // The mark of an earlier unclean election stays until its leader has reported.
            let is_next = |last: &Step| last.seen.isr && last.epochs.leader.checked_add(1) == Some(epochs.leader);
            let is_marked = last.is_some_and(is_next) && before.isr[..] == *leader.as_slice();
            step.doubt = Some(if is_last_known || is_marked {
                ElectionRisk::Restarted
            } else {
                ElectionRisk::Unclean
            });
        }
        step
    }
}

/// Whether a partition without a leader has lost its last known leader, which only a `ClearElrRecord` does.
fn is_cleared(before: &PartitionState, after: &PartitionState) -> bool {
    after.leader.is_none() && !before.last_known_elr.is_empty() && after.last_known_elr.is_empty()
}

/// Makes a state from log lines consistent: the leader is in the ISR, and each member is a replica.
fn complete(state: &mut PartitionState, lacks_replicas: bool, with_logs: impl Iterator<Item = BrokerId>) {
    if let Some(leader) = state.leader.filter(|leader| !state.isr.contains(leader)) {
        state.isr.push(leader);
    }
    state.elr.retain(|id| !state.isr.contains(id));
    let members: Brokers = state.isr.iter().chain(&state.adding).copied().collect();
    let is_whole = lacks_replicas && state.isr.len() > 1;
    for id in members
        .into_iter()
        .chain(with_logs.filter(|_| lacks_replicas && !is_whole))
    {
        if !state.replicas.contains(&id) {
            state.replicas.push(id);
        }
    }
}

/// Determines from the logs how a broker stopped, where the metadata log does not show it.
fn refine_stops(broker: &mut Broker, process: &Process) {
    let last = process
        .life
        .iter()
        .rfind(|(_, life)| matches!(life, ProcessEvent::DirectoryFailed | ProcessEvent::Serving));
    let is_new = |time: Time| {
        !broker
            .changes
            .iter()
            .any(|(other, change)| *change == Change::DirectoryFailed && other.since(time) > -SKEW)
    };
    if let Some((at, ProcessEvent::DirectoryFailed)) = last.filter(|(at, _)| !broker.is_active() && is_new(at.time)) {
        broker.has_halted = true;
        broker.changes.insert(
            broker.changes.partition_point(|(time, _)| *time < at.time),
            (at.time, Change::DirectoryFailed),
        );
    }
    for (time, change) in &mut broker.changes {
        if !matches!(change, Change::Down(Stop::Unknown)) {
            continue;
        }
        let near = process
            .life
            .iter()
            .filter(|(at, _)| (-MINUTE..=SKEW).contains(&at.time.since(*time)));
        let near: Vec<ProcessEvent> = near.map(|(_, life)| *life).collect();
        let stopping = near.iter().rposition(|life| *life == ProcessEvent::Stopping);
        if stopping.is_some_and(|at| !near[at..].contains(&ProcessEvent::Serving)) {
            *change = Change::Down(Stop::Clean);
        } else if near.contains(&ProcessEvent::Expired) || near.contains(&ProcessEvent::Recovering) {
            *change = Change::Down(Stop::Crash);
        }
    }
}

/// Makes a broker of the log of its process alone. Such a log shows a crash only by the next start.
fn broker_of(process: &Process) -> Option<Broker> {
    let mut broker = Broker::new(BrokerState::Unfenced);
    for (at, life) in process.life.iter().filter(|_| process.has_server_log) {
        let change = match life {
            ProcessEvent::Stopping if broker.is_active() => Change::Down(Stop::Clean),
            ProcessEvent::Starting if broker.is_active() && !broker.changes.is_empty() => Change::Down(Stop::Crash),
            ProcessEvent::Serving => Change::Up,
            ProcessEvent::DirectoryFailed => Change::DirectoryFailed,
            ProcessEvent::Starting
            | ProcessEvent::Stopping
            | ProcessEvent::Stopped
            | ProcessEvent::Recovering
            | ProcessEvent::Expired => continue,
        };
        broker.state = if matches!(change, Change::Down(_)) {
            BrokerState::Fenced
        } else {
            BrokerState::Unfenced
        };
        broker.push(at.time, change);
    }
    (!broker.changes.is_empty()).then_some(broker)
}
