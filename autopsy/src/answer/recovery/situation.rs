//! The processes that run, and the replicas that may lead each partition, as far as the files show them.

use std::collections::{BTreeMap, BTreeSet};

use models::metadata::PartitionState;
use models::terms::UncleanElection;
use models::terms::ids::{BrokerId, Brokers};

use crate::answer::condition::{Condition, PartitionHealth};
use crate::answer::nodes::{Node, NodeState};
use crate::answer::quorum::Quorum;
use crate::history::{History, PartitionEntry};

/// What a partition needs before it can have a leader that runs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(in crate::answer) enum Need {
    /// A replica in sync runs, or the files do not say otherwise.
    Nothing,
    /// The logs of these replicas, because the choice of the leader depends on them.
    Logs(Brokers),
    /// The knowledge whether these brokers run, because an election takes the first one that does.
    Processes(Brokers),
    /// One of these replicas, whose election loses the fewest records.
    Leader(Brokers),
}

/// A partition whose state the files show.
pub(in crate::answer) struct Subject<'h> {
    pub entry: PartitionEntry<'h>,
    pub state: &'h PartitionState,
    pub need: Need,
    /// The replicas that the controller elects by itself.
    pub eligible: Brokers,
    /// Whether the files show them. Otherwise any replica that is down may be one.
    pub is_eligibility_seen: bool,
    /// The replicas that must not be elected, each with the records that it lacks, in words.
    pub unfit: BTreeMap<BrokerId, String>,
    /// The replicas whose segments show that their election loses nothing.
    pub whole: Brokers,
    /// Whether its reassignment can never complete.
    pub is_endless: bool,
}

impl<'h> Subject<'h> {
    pub fn of(health: &PartitionHealth<'h>, conditions: &[Condition], has_quorum: bool) -> Self {
        let (entry, state) = (health.entry, health.state);
        let need = need(health, has_quorum);
        let is_unfit = |id: &BrokerId| match &need {
            Need::Leader(best) => !best.contains(id),
            Need::Nothing | Need::Logs(_) | Need::Processes(_) => health.is_incomplete(*id),
        };
        let unfit = state.replicas.iter().copied().filter(is_unfit);
        let is_eligibility_seen = health.is_eligibility_seen();
        let may_be_down = |id: &BrokerId| entry.history.is_up(*id) != Some(true);
        let is_whole = |id: &BrokerId| health.has_all_records(*id);
        Self {
            entry,
            state,
            eligible: match entry.unclean() {
                UncleanElection::Allowed => state.replicas.clone(),
                UncleanElection::Refused if is_eligibility_seen => health.eligible(),
                UncleanElection::Refused => state.replicas.iter().copied().filter(may_be_down).collect(),
            },
            is_eligibility_seen,
            unfit: unfit.map(|id| (id, health.election(id).loses)).collect(),
            whole: state.replicas.iter().copied().filter(is_whole).collect(),
            is_endless: conditions.contains(&Condition::Endless),
            need,
        }
    }

    /// Whether a replica cannot lead because of its log directory.
    ///
    /// A table shows only that a running replica is not elected. If its log is damaged, it may have a new disk, and be elected next.
    pub fn has_failed_directory(&self, id: BrokerId) -> bool {
        let may_be_new = self.entry.partition.passed_over.contains(&id) && self.unfit.contains_key(&id);
        self.entry.has_failed_directory(id) && !may_be_new
    }

    /// Whether the files are not enough to choose its leader.
    pub fn is_undecided(&self) -> bool {
        matches!(self.need, Need::Logs(_) | Need::Processes(_))
    }
}

fn need(health: &PartitionHealth<'_>, has_quorum: bool) -> Need {
    let (history, state) = (health.entry.history, health.state);
    let is_voter = |id: &BrokerId| history.control.voters().is_some_and(|voters| voters.contains(id));
    let is_gone = |id: &BrokerId| match history.activity(*id).known() {
        Some(activity) => activity.is_down(),
        None => !has_quorum && is_voter(id),
    };
    // A table from a working controller is newer than the end of a process in its log.
    let is_served = has_quorum && health.entry.partition.is_in_table || !state.isr.iter().all(is_gone);
    if state.leader.is_some() && is_served {
        return Need::Nothing;
    }
    let eligible = health.eligible();
    let is_unknown =
        |id: &BrokerId| has_quorum && history.is_up(*id).is_none() && !eligible.contains(id) && !is_gone(id);
    let unknown: Brokers = state.replicas.iter().copied().filter(is_unknown).collect();
    match &health.comparison {
        // There is no choice, and no other copy that a start could cut.
        _ if state.replicas.len() == 1 => Need::Leader(state.replicas.clone()),
        Err(unread) => Need::Logs(unread.clone()),
        Ok(_) if !unknown.is_empty() => Need::Processes(unknown),
        Ok(comparison) => Need::Leader(comparison.best()),
    }
}

/// Whether a process takes part in the cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Presence {
    Running,
    Down,
    /// It is in no ISR, and the files do not show whether it runs.
    Unknown,
}

/// The whole cluster at the end of the files.
pub(in crate::answer) struct Situation<'h> {
    pub history: &'h History,
    pub quorum: Option<&'h Quorum>,
    pub subjects: Vec<Subject<'h>>,
    pub(super) presence: BTreeMap<BrokerId, Presence>,
}

impl<'h> Situation<'h> {
    pub fn new(history: &'h History, quorum: Option<&'h Quorum>, nodes: &[Node], subjects: Vec<Subject<'h>>) -> Self {
        let has_quorum = !quorum.is_some_and(Quorum::is_down);
        let served = subjects.iter().filter(|subject| subject.need == Need::Nothing);
        let in_sync: BTreeSet<BrokerId> = served.flat_map(|subject| &subject.state.isr).copied().collect();
        let awaited = subjects.iter().filter(|subject| subject.need != Need::Nothing);
        let awaited = awaited.flat_map(|Subject { state, .. }| [&state.isr, &state.elr, &state.last_known_elr]);
        let awaited: BTreeSet<BrokerId> = awaited.flatten().copied().collect();
        let presence = |node: &Node| match node.state {
            NodeState::Running => Presence::Running,
            NodeState::CutOff if !has_quorum => Presence::Running,
            NodeState::CutOff | NodeState::Stopped | NodeState::Silent | NodeState::Failed => Presence::Down,
            NodeState::Unknown if node.is_voter && !has_quorum => Presence::Down,
            NodeState::Unknown if in_sync.contains(&node.id) || history.is_up(node.id) == Some(true) => {
                Presence::Running
            }
            NodeState::Unknown if awaited.contains(&node.id) => Presence::Down,
            NodeState::Unknown if node.is_voter => Presence::Running,
            NodeState::Unknown => Presence::Unknown,
        };
        Self {
            history,
            quorum,
            presence: nodes.iter().map(|node| (node.id, presence(node))).collect(),
            subjects,
        }
    }

    pub(super) fn has_quorum(&self) -> bool {
        !self.quorum.is_some_and(Quorum::is_down)
    }

    pub(super) fn voters(&self) -> &'h [BrokerId] {
        self.quorum
            .and_then(|quorum| quorum.voters.as_deref())
            .unwrap_or_default()
    }

    pub(super) fn runs(&self, id: BrokerId) -> bool {
        self.presence.get(&id) == Some(&Presence::Running)
    }

    pub(super) fn has_replica(&self, id: BrokerId) -> bool {
        self.subjects.iter().any(|subject| subject.state.replicas.contains(&id))
    }

    pub(super) fn is_cut_off(&self, id: BrokerId) -> bool {
        self.has_quorum() && self.history.is_cut_off(id)
    }

    /// Returns the nodes with a replica or a vote that need a start, or a restart for the sake of a log directory.
    pub(super) fn absent(&self) -> BTreeSet<BrokerId> {
        let is_down = |id: &BrokerId| self.presence.get(id) == Some(&Presence::Down);
        let of_partitions = self.subjects.iter().flat_map(|subject| {
            let is_absent = move |id: &BrokerId| is_down(id) || subject.has_failed_directory(*id);
            subject.state.replicas.iter().copied().filter(is_absent)
        });
        of_partitions
            .chain(self.voters().iter().copied().filter(is_down))
            .collect()
    }

    /// Returns the absent replicas of the partitions whose leader cannot be chosen yet.
    pub(super) fn undecided(&self) -> BTreeSet<BrokerId> {
        let undecided = self.subjects.iter().filter(|subject| subject.is_undecided());
        let replicas: BTreeSet<BrokerId> = undecided.flat_map(|subject| &subject.state.replicas).copied().collect();
        &replicas & &self.absent()
    }

    /// Returns the absent nodes that may have a replica of a partition whose state the files do not show.
    pub(super) fn unexplored(&self) -> BTreeSet<BrokerId> {
        let history = self.history;
        let unseen: Vec<PartitionEntry<'_>> = history
            .partition_entries()
            .filter(|entry| entry.state_now().known().is_none())
            .collect();
        let may_have_unseen = |id: &BrokerId| {
            let may_have = |entry: &PartitionEntry<'_>| {
                let last = entry.partition.steps.last().filter(|step| step.seen.replicas);
                last.is_none_or(|step| step.state.replicas.contains(id))
            };
            unseen.iter().any(may_have) || !history.has_all_topics() && !history.has_state_changes(*id)
        };
        let brokers = self.absent().into_iter().filter(|id| !self.is_only_controller(*id));
        brokers.filter(may_have_unseen).collect()
    }

    /// Whether its own log, or a list of all brokers, shows that a voter is no broker.
    fn is_only_controller(&self, id: BrokerId) -> bool {
        let (history, process) = (self.history, self.history.processes.get(&id));
        let has_own_log = process.is_some_and(|process| process.phase.get().is_some());
        let is_broker = history.brokers.contains_key(&id) || process.is_some_and(|process| !process.life.is_empty());
        !is_broker && !self.has_replica(id) && (has_own_log || history.log.is_whole)
    }

    /// Returns the absent brokers that may lead a partition although another replica is better, or may be better.
    pub(super) fn waiting(&self) -> BTreeSet<BrokerId> {
        let leaderless = self.subjects.iter().filter(|subject| subject.need != Need::Nothing);
        let unfit = leaderless.flat_map(|subject| subject.eligible.iter().filter(|id| subject.unfit.contains_key(id)));
        &(&unfit.copied().collect() & &self.absent()) | &self.undecided()
    }
}
