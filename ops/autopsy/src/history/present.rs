//! Decides what the files show of the moment at which they end: the state of a partition, and of a process.

use models::metadata::PartitionState;
use models::terms::ids::BrokerId;

use super::{Change, EmptyLogCause, History, PartitionEntry, Silence, Source, Stop};
use crate::evidence::{Failure, Latest, LogTime, Phase, Process, ProcessEvent};
use crate::fact::Fact;
use crate::time::{MINUTE, SECOND, Time};

/// A process repeats its complaint about a connection every few seconds, so an older one is over.
const COMPLAINT_TIME: i64 = 15 * SECOND;
/// A client of a node connects again each second, so an older refusal says nothing about now.
const REFUSAL_TIME: i64 = 5 * SECOND;
/// The time between the record that unfences a broker and a line of the process before it.
const SKEW: i64 = 2 * SECOND;

/// The state of a process.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Activity<'h> {
    Running,
    /// It runs, but its heartbeats do not reach a controller.
    CutOff,
    /// It has shut down at this time.
    Stopped(Time),
    /// It is fenced, or refuses connections. It may have crashed, or stand still.
    Silent,
    Failed(Time, &'h Failure),
}

impl Activity<'_> {
    pub(crate) fn is_down(self) -> bool {
        !matches!(self, Self::Running | Self::CutOff)
    }
}

impl History {
    /// Whether another file is from a later time than the end of the metadata log.
    pub(crate) fn is_log_behind(&self) -> bool {
        // An active controller appends two records a second.
        let is_old = self.last_line.since(self.log.last) > MINUTE && !self.has_last_metadata();
        self.log.start.is_some() && (self.log.is_overtaken || is_old)
    }

    /// Without a quorum, the metadata log stands still while processes go on logging. A majority then has its end.
    fn has_last_metadata(&self) -> bool {
        let voters = self.control.voters().map_or(&[][..], |voters| voters);
        let copies = voters.iter().filter_map(|id| self.processes.get(id)?.metadata_end);
        self.control.unanswered().is_some() && copies.count() * 2 > voters.len()
    }

    /// Whether the files list all topics that exist now.
    pub(crate) fn has_all_topics(&self) -> bool {
        self.control.has_table || self.log.is_whole && !self.is_log_behind()
    }

    /// Whether a broker is unfenced and not in controlled shutdown. `None` if the files do not show it.
    pub(crate) fn is_up(&self, id: BrokerId) -> Option<bool> {
        let has_current_log = self.log.start.is_some() && !self.is_log_behind();
        let is_listed = self.running.contains(&id);
        let is_broker = || !self.control.voters().is_some_and(|voters| voters.contains(&id));
        if !has_current_log && (is_listed || self.has_all_running && is_broker()) {
            return Some(is_listed);
        }
        if self.is_log_behind() {
            self.own_end(id).map(|_| false)
        } else {
            self.brokers.get(&id).map(super::Broker::is_active)
        }
    }

    /// Whether a tool or the current metadata log shows a broker as unfenced. Its own log cannot, because a crash leaves no line.
    pub(crate) fn is_seen_up(&self, id: BrokerId) -> bool {
        self.is_up(id) == Some(true) && (self.running.contains(&id) || self.log.start.is_some())
    }

    pub(crate) fn activity(&self, id: BrokerId) -> Fact<Activity<'_>> {
        match self.own_end(id) {
            // A table has no time, so only the metadata log can say which of the two files is newer.
            Some(_) if self.running.contains(&id) && self.log.start.is_none() => return Fact::Unknown,
            Some(end) => return Fact::Seen(end),
            None => {}
        }
        let process = self.processes.get(&id);
        let is_recent = |latest: fn(&Process) -> &Latest<()>, limit: i64| {
            let time = process.and_then(|process| latest(process).time());
            time.is_some_and(|time| self.end().since(time) <= limit && !self.is_alive_after(id, time))
        };
        let status = self.control.status.as_ref();
        let is_fetching = status.is_some_and(|status| {
            let is_voter = self.control.voters().is_some_and(|voters| voters.contains(&id));
            let is_named = !status.lagging.is_empty() && !status.lagging.contains(&id);
            status.leader == Some(id) || is_voter && (!status.has_lagging_voter || is_named)
        });
        let has_answer = status.is_some() || self.control.has_table;
        let is_cut_off = is_recent(|process| &process.without_controller, COMPLAINT_TIME);
        let is_lagging = self.control.is_lagging(id);
        match self.is_up(id) {
            // Without an active controller, the tables of brokers stand still.
            _ if self.running.contains(&id) && self.control.unanswered().is_none() => Fact::Seen(Activity::Running),
            Some(true) if has_answer && self.log.start.is_some() && !is_lagging => Fact::Bounded(Activity::Running),
            // A process that runs has registered the disk that it uses.
            _ if self.has_new_disk(id) => Fact::Bounded(Activity::Silent),
            _ if is_cut_off => Fact::Seen(Activity::CutOff),
            Some(false) => Fact::Bounded(Activity::Silent),
            _ if is_fetching => Fact::Bounded(Activity::Running),
            _ if is_recent(|process| &process.refused, REFUSAL_TIME) => Fact::Bounded(Activity::Silent),
            _ if is_lagging => Fact::Bounded(Activity::Silent),
            // With ZooKeeper, no controller is left to note the end of the last brokers.
            _ if self.control.has_zookeeper && self.control.unanswered() == Some(Silence::Cluster) => {
                Fact::Bounded(Activity::Silent)
            }
            Some(true) | None => Fact::Unknown,
        }
    }

    /// Returns the end of a process in its own log, unless another file shows a later start.
    fn own_end(&self, id: BrokerId) -> Option<Activity<'_>> {
        let (time, phase) = self.processes.get(&id)?.phase.get()?;
        let end = match phase {
            Phase::Stopping => Activity::Stopped(time),
            Phase::Failed(failure) => Activity::Failed(time, failure),
            Phase::Starting | Phase::Serving => return None,
        };
        (!self.is_back_after(id, time)).then_some(end)
    }

    fn is_back_after(&self, id: BrokerId, time: Time) -> bool {
        let mut changes = self.changes(id).iter();
        let is_unfenced = changes.any(|(at, change)| *change == Change::Up && at.since(time) > SKEW);
        // The only voter has written each record of the metadata log.
        let is_only_voter = self.control.voters().is_some_and(|voters| voters[..] == [id]);
        // The controller fences a broker within seconds of its end.
        let is_active = self.log.start.is_some() && self.brokers.get(&id).is_some_and(super::Broker::is_active);
        is_unfenced
            || is_active && self.log.last.since(time) > MINUTE
            || is_only_voter && self.log.last.since(time) > COMPLAINT_TIME
    }

    /// Whether a process has started or found the quorum after a complaint.
    fn is_alive_after(&self, id: BrokerId, time: Time) -> bool {
        let is_later = |process: &Process| {
            let has_leader = process.quorum_leader.get().filter(|(_, leader)| leader.is_some());
            process.phase.time().max(process.followed.time()) > Some(time)
                || has_leader.is_some_and(|(at, _)| at > time)
        };
        self.is_back_after(id, Time(time.0 - SKEW)) || self.processes.get(&id).is_some_and(is_later)
    }

    /// Whether the files have the log in which a broker notes each change of its roles and of its ISRs.
    pub(crate) fn has_state_changes(&self, id: BrokerId) -> bool {
        self.processes.get(&id).is_some_and(|process| process.has_state_changes)
    }

    /// Whether the files show that a process is down.
    pub(crate) fn is_down(&self, id: BrokerId) -> bool {
        self.activity(id).known().is_some_and(Activity::is_down)
    }

    /// Whether no file shows that a process runs.
    pub(crate) fn is_down_or_unknown(&self, id: BrokerId) -> bool {
        self.activity(id).known().is_none_or(Activity::is_down)
    }

    pub(crate) fn is_cut_off(&self, id: BrokerId) -> bool {
        self.activity(id).known() == Some(Activity::CutOff)
    }

    pub(crate) fn changes(&self, id: BrokerId) -> &[(Time, Change)] {
        self.brokers.get(&id).map_or(&[], |broker| &broker.changes)
    }

    pub(crate) fn life(&self, id: BrokerId) -> &[(LogTime, ProcessEvent)] {
        self.processes.get(&id).map_or(&[], |process| &process.life)
    }

    /// Returns the way in which the last process of a broker has ended, unless the files show no end after its start.
    pub(crate) fn current_stop(&self, id: BrokerId) -> Option<Stop> {
        let mut changes = self.changes(id).iter();
        match changes.rfind(|(_, change)| *change != Change::DirectoryFailed)?.1 {
            Change::Down(stop) => Some(stop),
            Change::Registered | Change::NewDisk | Change::Up | Change::DirectoryFailed => None,
        }
    }

    /// Whether a process has ended with a fatal error, and has not served since.
    pub(crate) fn has_failed(&self, id: BrokerId) -> bool {
        matches!(self.activity(id).known(), Some(Activity::Failed(..)))
    }

    /// Whether the log of a process ends during its start, as it does while a broker waits for the quorum.
    pub(crate) fn is_starting(&self, id: BrokerId) -> bool {
        let phase = self.processes.get(&id).and_then(|process| process.phase.get());
        phase.is_some_and(|(time, phase)| *phase == Phase::Starting && !self.is_back_after(id, Time(time.0 - SKEW)))
    }

    /// Whether a node has been formatted since its last registration.
    pub(crate) fn has_new_disk(&self, id: BrokerId) -> bool {
        self.processes.get(&id).is_some_and(|process| process.has_new_disk)
    }

    /// Whether its new disk is also that of its metadata log, which can have a directory of its own.
    pub(crate) fn has_lost_metadata(&self, id: BrokerId) -> bool {
        self.has_new_disk(id)
            && self.processes[&id]
                .metadata_end
                .is_none_or(|end| end.offset < self.log.next)
    }

    /// Whether a stopped node has no metadata log in the files, although they have its log directory or another such log.
    pub(crate) fn lacks_metadata(&self, id: BrokerId) -> bool {
        let process = self.processes.get(&id);
        let is_expected = self.log.start.is_some() || process.is_some_and(|process| !process.directories.is_empty());
        is_expected && self.is_down_or_unknown(id) && process.is_none_or(|process| process.metadata_end.is_none())
    }

    /// Whether a node has a log directory that another broker has registered.
    pub(crate) fn has_foreign_disk(&self, id: BrokerId) -> bool {
        let on_disk = self.processes.get(&id).map_or(&[][..], |process| &process.directories);
        let mut others = self.brokers.iter().filter(|(other, _)| **other != id);
        others.any(|(_, broker)| on_disk.iter().any(|disk| broker.directories.contains(disk)))
    }

    pub(crate) fn has_server_log(&self, id: BrokerId) -> bool {
        self.processes.get(&id).is_some_and(|process| process.has_server_log)
    }
}

impl<'h> PartitionEntry<'h> {
    /// Returns the state at the end of the files. The last state in the files is only that of its time, unless this holds it.
    pub(crate) fn state_now(&self) -> Fact<&'h PartitionState> {
        let (partition, history) = (self.partition, self.history);
        let Some(last) = partition.steps.last() else {
            return Fact::Unknown;
        };
        let is_in_log = partition.source == Source::Metadata && history.log.is_whole && !history.is_log_behind();
        if partition.is_in_table || is_in_log {
            Fact::Seen(&last.state)
        } else if self.has_all_roles() {
            // No other replica has led since. The leader itself may have crashed without a line.
            Fact::Bounded(&last.state)
        } else {
            Fact::Unknown
        }
    }

    /// Whether a replica is on a new disk, and nothing suggests that this disk has records.
    pub(crate) fn has_empty_disk(&self, id: BrokerId) -> bool {
        let end = self.partition.replicas.get(&id).and_then(|replica| replica.data_end);
        self.partition.lack(id) == Some(EmptyLogCause::NewDisk) && end <= Some(0) && !self.history.has_foreign_disk(id)
    }

    /// Whether a disk has records of a topic that the table of a cluster with ZooKeeper lacks. A table without settings may be filtered.
    pub(crate) fn is_unlisted(&self) -> bool {
        let mut replicas = self.partition.replicas.values();
        self.history.control.has_zookeeper
            && replicas.any(|replica| replica.data_end > Some(0))
            && !self.topic.partitions.values().any(|partition| partition.is_in_table)
            && self.history.topics.values().any(|topic| topic.has_shown_settings)
    }

    /// Whether nothing in the files says that the leader, or the quorum that would replace it, has ended.
    pub(crate) fn seems_served(&self) -> bool {
        let history = self.history;
        let is_down = |id: &BrokerId| history.is_down(*id);
        let leader = self.partition.state().and_then(|state| state.leader);
        let has_voters =
            history.control.unanswered().is_none() && !history.control.voters().into_iter().flatten().any(is_down);
        leader.is_some_and(|id| match history.activity(id).known() {
            Some(activity) => !activity.is_down(),
            None => has_voters,
        })
    }

    /// Whether the files have the `state-change.log` of each replica, so that no election can be missing.
    pub(crate) fn has_all_roles(&self) -> bool {
        let has_all = |state: &PartitionState| state.replicas.iter().all(|id| self.history.has_state_changes(*id));
        let last = self.partition.steps.last();
        self.partition.source != Source::Fragment && last.is_some_and(|last| last.seen.replicas && has_all(&last.state))
    }
}
