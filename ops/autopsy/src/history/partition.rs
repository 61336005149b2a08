//! The states of a partition over time, and the replicas that the metadata shows to be incomplete.

use std::collections::BTreeMap;

use models::decisions::zk_election;
use models::metadata::{Assignment, PartitionState};
use models::terms::ids::{BrokerId, Brokers};
use sim_tools::ids::TopicId;

use crate::bounded;
use crate::evidence::{Latest, LoggedState, Replica, Trim};
use crate::judge::Input;
use crate::record::{DirectoryId, Epochs};
use crate::stored_log::StoredLog;
use crate::time::Time;

/// The files from which the current state of a partition comes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Source {
    #[default]
    Metadata,
    /// Changes in a metadata log that lacks the state before them.
    Fragment,
    Logs,
    Table,
}

/// The reason for a state.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Reason {
    /// The states before it are not in the files, or were dropped.
    First,
    Created,
    Input(Input),
    ElrCleared,
    Unknown,
}

/// The reason why a new leader may lack committed records.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ElectionRisk {
    UncleanBySetting,
    UncleanByCommand,
    /// The election was unclean, and the files do not show who ordered it.
    Unclean,
    Lacking(EmptyLogCause),
    /// The last leader is back after a crash. It lacks records only if its host lost power.
    Restarted,
}

/// The reason why a replica has none of the earlier records.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum EmptyLogCause {
    NewDisk,
    /// A reassignment has removed it, and its broker has deleted the log.
    Removed,
}

/// The parts of a state that a file shows. The others only bound the search, and no answer states them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Seen {
    pub replicas: bool,
    pub isr: bool,
    pub elr: bool,
    /// Whether no state is missing between the step before and this one.
    pub change: bool,
}

impl Seen {
    const ALL: Self = Self {
        replicas: true,
        isr: true,
        elr: true,
        change: true,
    };
}

/// A state of a partition.
#[derive(Clone, Debug)]
pub(crate) struct Step {
    pub time: Time,
    /// The offset in the metadata log.
    pub record: Option<i64>,
    pub state: PartitionState,
    pub seen: Seen,
    pub epochs: Epochs,
    pub reason: Reason,
    pub doubt: Option<ElectionRisk>,
    /// Whether the change has a finding.
    pub is_wrong: bool,
    /// `min.insync.replicas` at that time, if the metadata log has the step.
    pub min_isr: Option<usize>,
}

impl Step {
    pub(crate) fn new(time: Time, state: PartitionState, epochs: Epochs, reason: Reason) -> Self {
        Self {
            time,
            record: None,
            state,
            seen: Seen::ALL,
            epochs,
            reason,
            doubt: None,
            is_wrong: false,
            min_isr: None,
        }
    }

    /// Whether the partition has a leader, all replicas in sync, and no reassignment.
    pub(crate) fn is_healthy(&self) -> bool {
        let state = &self.state;
        state.leader.is_some() && state.isr.len() >= state.replicas.len() && !Assignment::of(state).is_moving()
    }
}

/// A decision of the controller that no rule allows, or that has a known defect.
#[derive(Clone, Debug)]
pub(crate) struct Finding {
    pub time: Time,
    pub record: Option<i64>,
    pub defect: Option<&'static str>,
    pub before: PartitionState,
    pub after: PartitionState,
    /// The state that a controller without the defect decides.
    pub expected: Option<PartitionState>,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Partition {
    /// The latest states, and those around doubtful ones. Empty if only files of replicas name the partition.
    pub steps: Vec<Step>,
    /// The current epochs. A change of directories raises them without a step.
    pub epochs: Epochs,
    pub source: Source,
    /// Whether a table of topics shows the last state.
    pub is_in_table: bool,
    /// Whether a table shows trouble that the metadata log has only as an earlier state.
    pub is_disputed: bool,
    /// The eligible replicas that do not lead although a table shows that their brokers run.
    pub passed_over: Brokers,
    /// The last rise of the start offset.
    pub start: Latest<(u64, Trim)>,
    /// The leader epoch after which the metadata log has all elections.
    pub covered_after: Option<u32>,
    /// The directories in the order of the replicas.
    pub directories: Vec<DirectoryId>,
    /// The replicas that lack earlier records and have not caught up since.
    pub lacking: BTreeMap<BrokerId, EmptyLogCause>,
    /// The last move of a replica to another directory of its broker, while it was alone in the ISR.
    pub moved: Option<(BrokerId, Time)>,
    pub findings: Vec<Finding>,
    pub replicas: BTreeMap<BrokerId, Replica>,
    /// States in log lines that the metadata log does not have, by topic id and partition epoch.
    pub logged_states: BTreeMap<(Option<TopicId>, u32), LoggedState>,
}

/// Returns the leader epochs whose elections may have lost records.
pub(crate) fn doubted_epochs(steps: &[Step]) -> impl Iterator<Item = u32> {
    let doubted = steps.iter().filter(|step| step.doubt.is_some());
    doubted.map(|step| step.epochs.leader)
}

/// Returns a state without replicas.
pub(crate) fn empty_state() -> PartitionState {
    zk_election::without_state(&[])
}

impl Partition {
    /// Findings that are kept of each partition.
    const FINDINGS_MAX: usize = 4;

    pub(crate) fn state(&self) -> Option<&PartitionState> {
        self.steps.last().map(|step| &step.state)
    }

    pub(crate) fn stored_logs(&self) -> impl Iterator<Item = &StoredLog> {
        self.replicas.values().filter_map(|replica| replica.stored.as_ref())
    }

    /// Returns the segments of a replica, if they were verified.
    pub(crate) fn stored_log(&self, id: BrokerId) -> Option<&StoredLog> {
        self.replicas.get(&id)?.stored.as_ref()
    }

    pub(crate) fn directory(&self, id: BrokerId) -> Option<DirectoryId> {
        let at = self.state()?.replicas.iter().position(|other| *other == id)?;
        self.directories.get(at).copied()
    }

    pub(crate) fn lack(&self, id: BrokerId) -> Option<EmptyLogCause> {
        self.lacking.get(&id).copied()
    }

    pub(crate) fn mark(&mut self, id: BrokerId, lack: EmptyLogCause) {
        self.lacking.entry(id).or_insert(lack);
    }

    pub(crate) fn find(&mut self, finding: Finding) {
        bounded::push_latest(&mut self.findings, finding, Self::FINDINGS_MAX);
    }

    /// Returns the step in which a leader epoch began, if the step before it is there, too.
    pub(crate) fn election(&self, epoch: u32) -> Option<usize> {
        let at = self.steps.iter().position(|step| step.epochs.leader == epoch)?;
        (at > 0 && self.steps[at].reason != Reason::First || self.steps[at].doubt.is_some()).then_some(at)
    }

    /// Returns the last step with a leader among the first `count` steps.
    pub(crate) fn last_led(&self, count: usize) -> Option<usize> {
        self.steps[..count].iter().rposition(|step| step.state.leader.is_some())
    }

    /// Returns the leader in the step that [`Self::last_led`] finds.
    pub(crate) fn last_leader(&self, count: usize) -> Option<BrokerId> {
        self.steps[self.last_led(count)?].state.leader
    }

    /// Returns the step after the one that [`Self::last_led`] finds.
    pub(crate) fn after_last_led(&self, count: usize) -> Option<&Step> {
        self.steps.get(self.last_led(count)? + 1)
    }

    /// Returns the time at which a part of the steps ends. A part with the latest step has not ended.
    pub(crate) fn end_of(&self, part: &[Step]) -> Time {
        match (part.last(), self.steps.last()) {
            (Some(last), Some(latest)) if !std::ptr::eq(last, latest) => last.time,
            _ => Time(i64::MAX),
        }
    }

    /// Returns the time at which a broker last left the ISR, in the first `count` steps.
    pub(crate) fn left_isr(&self, id: BrokerId, count: usize) -> Option<Time> {
        let last = self.steps[..count]
            .iter()
            .rposition(|step| step.state.isr.contains(&id))?;
        let next = self.steps.get(last + 1).filter(|step| step.reason != Reason::First);
        next.filter(|_| self.steps[last].seen.isr).map(|step| step.time)
    }

    /// Appends a state. Tracks the replicas that lack records, and doubts their election.
    pub(crate) fn push(&mut self, mut step: Step) {
        let after = &step.state;
        let before = self.state().cloned().unwrap_or_else(empty_state);
        let elected = after.leader.filter(|_| after.leader != before.leader);
        if let Some(lack) = elected.and_then(|leader| self.lack(leader)) {
            step.doubt = Some(ElectionRisk::Lacking(lack));
        }
        let has_caught_up = |id: &BrokerId| after.isr.contains(id) && !before.isr.contains(id) || Some(*id) == elected;
        let is_member = |id: &BrokerId| after.replicas.contains(id) || after.elr.contains(id);
        self.lacking.retain(|id, _| is_member(id) && !has_caught_up(id));
        for id in after.elr.iter().filter(|id| !after.replicas.contains(id)) {
            self.mark(*id, EmptyLogCause::Removed);
        }
        self.epochs = step.epochs;
        self.steps.push(step);
        if bounded::is_due(self.steps.len()) {
            let kept = bounded::prune(std::mem::take(&mut self.steps), |step| {
                step.doubt.is_some() || step.is_wrong
            });
            for (mut step, follows_gap) in kept {
                if follows_gap {
                    step.reason = Reason::First;
                }
                self.steps.push(step);
            }
        }
    }
}
