//! The processes that run, and the replicas that may lead each partition, as far as the files show them.

use std::collections::{BTreeMap, BTreeSet};

use models::metadata::PartitionState;
use models::rules::{RulesInForce, Switch};
use models::terms::ids::{BrokerId, Brokers};
use sim_core::words::joined;

use crate::answer::condition::{Condition, PartitionHealth};
use crate::answer::elections::Rescue;
use crate::answer::nodes::{Node, NodeState};
use crate::answer::quorum::Quorum;
use crate::history::{History, PartitionEntry, Silence};
use crate::judge::brokers_where;

/// What a partition needs before it can have a leader that runs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(in crate::answer) enum Need {
    /// A replica in sync runs, or the files do not say otherwise.
    Nothing,
    /// The logs of these replicas, because the choice of the leader depends on them.
    Logs(Brokers),
    /// The files that decide where a start cuts the damaged logs of these replicas.
    RecoveryPoints(Brokers),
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
    pub min_isr: usize,
    /// `unclean.leader.election.enable` at the next election. `None` if the files leave both values open.
    pub unclean: Option<bool>,
    /// The replicas with the most complete log, if all logs were compared.
    pub best: Brokers,

    /// The intact records on each disk that no election keeps.
    pub left_behind: Vec<Rescue<'h>>,
    /// The replicas with a hole or a damaged batch that no start removes.
    pub flawed: Brokers,
    /// The replicas whose disks have lost records.
    pub damaged: Brokers,
    /// The replicas that the controller elects without an unclean election.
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
            Need::Nothing | Need::Logs(_) | Need::RecoveryPoints(_) | Need::Processes(_) => health.is_incomplete(*id),
        };
        let unfit = state.replicas.iter().copied().filter(is_unfit);
        let is_eligibility_seen = health.is_eligibility_seen();
        let may_be_down = |id: &BrokerId| !entry.history.is_seen_up(*id);
        let may_run = |id: &BrokerId| !entry.history.is_down(*id);
        let is_whole = |id: &BrokerId| health.has_all_records(*id);
        let mut unclean = entry.elects_uncleanly();
        if !has_quorum && entry.is_unclean_left_to_controllers() {
            // A stopped controller reads its file again, which may have changed since its last start.
            unclean.take_if(|is_on| !*is_on);
        }
        let best = match &health.comparison {
            _ if state.replicas.len() == 1 => state.replicas.clone(),
            Ok(comparison) => comparison.best(),
            Err(_) => Brokers::new(),
        };
        Self {
            entry,
            state,
            min_isr: entry.min_isr().max(1),
            unclean,

            left_behind: match &need {
                Need::Leader(_) | Need::Processes(_) => health.left_behind(&best),
                // Any replica in sync can succeed a leader that has ended.
                Need::Nothing if !entry.seems_served() => health.left_behind(&brokers_where(&state.isr, may_run)),
                Need::Nothing => health.left_behind(state.leader.as_slice()),
                Need::Logs(_) | Need::RecoveryPoints(_) => Vec::new(),
            },
            best,
            flawed: brokers_where(&state.replicas, |id| health.has_lasting_damage(*id)),
            damaged: brokers_where(&state.replicas, |id| health.is_incomplete(*id)),
            eligible: if is_eligibility_seen {
                health.eligible()
            } else {
                brokers_where(&state.replicas, may_be_down)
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
    pub(crate) fn has_failed_directory(&self, id: BrokerId) -> bool {
        let may_be_new = self.entry.partition.passed_over.contains(&id) && self.unfit.contains_key(&id);
        self.entry.has_failed_directory(id) && !may_be_new
    }

    /// Returns the replicas of which one should become its leader. Empty if it has one, or if that cannot be chosen yet.
    pub(crate) fn wanted(&self) -> &[BrokerId] {
        if let Need::Leader(best) = &self.need { best } else { &[] }
    }

    /// Whether it has no leader, and the setting is known to allow the election of a replica that may lack records.
    pub(crate) fn is_exposed(&self) -> bool {
        self.unclean == Some(true) && self.need != Need::Nothing && self.best.len() < self.state.replicas.len()
    }

    /// Whether the files are not enough to choose its leader.
    pub(crate) fn is_undecided(&self) -> bool {
        matches!(self.need, Need::Logs(_) | Need::RecoveryPoints(_) | Need::Processes(_))
    }
}

/// Whether no node has answered a tool. A leader may then have died together with the controller that would have fenced it.
fn is_silent(history: &History) -> bool {
    history.control.unanswered() == Some(Silence::Cluster)
}

fn need(health: &PartitionHealth<'_>, has_quorum: bool) -> Need {
    let (history, state) = (health.entry.history, health.state);
    let is_voter = |id: &BrokerId| history.control.voters().is_some_and(|voters| voters.contains(id));
    let is_gone = |id: &BrokerId| match history.activity(*id).known() {
        _ if !has_quorum && history.is_starting(*id) => true,
        Some(activity) => activity.is_down(),
        None => !has_quorum && (is_voter(id) || is_silent(history)),
    };
    // A table from a working controller is newer than the end of a process in its log.
    let is_served = has_quorum && health.entry.partition.is_in_table || !state.isr.iter().all(is_gone);
    if state.leader.is_some() && is_served {
        return Need::Nothing;
    }
    let eligible = health.eligible();
    let is_shown = |id: BrokerId| history.has_all_running || history.is_seen_up(id) || history.is_up(id) == Some(false);
    let is_unknown = |id: &BrokerId| has_quorum && !is_shown(*id) && !eligible.contains(id) && !is_gone(id);
    let unknown: Brokers = state.replicas.iter().copied().filter(is_unknown).collect();
    match &health.comparison {
        // There is no choice, and no other copy that a start could cut.
        _ if state.replicas.len() == 1 => Need::Leader(state.replicas.clone()),
        Err(unread) if unread.iter().all(|id| health.logs.first_damage(*id).is_some()) => {
            Need::RecoveryPoints(unread.clone())
        }
        Err(unread) => Need::Logs(unread.clone()),
        Ok(_) if !unknown.is_empty() => Need::Processes(unknown),
        Ok(comparison) => Need::Leader(comparison.best()),
    }
}

/// Whether a process takes part in the cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Presence {
    Running,
    /// It ran last, but its crash would be in none of the files.
    Presumed,
    Down,
    /// It is in no ISR, and the files do not show whether it runs.
    Unknown,
}

/// The whole cluster at the end of the files.
pub(in crate::answer) struct Situation<'h> {
    pub history: &'h History,
    pub quorum: Option<&'h Quorum>,
    pub subjects: Vec<Subject<'h>>,
    pub(super) rules: RulesInForce,
    /// The nodes that the files show to be brokers.
    pub(super) brokers: BTreeSet<BrokerId>,
    /// The brokers with a damaged log or a failed log directory.
    pub(super) damaged: BTreeSet<BrokerId>,
    pub(super) presence: BTreeMap<BrokerId, Presence>,
}

impl<'h> Situation<'h> {
    pub(crate) fn new(
        history: &'h History,
        quorum: Option<&'h Quorum>,
        nodes: &[Node],
        subjects: Vec<Subject<'h>>,
    ) -> Self {
        let has_quorum = !quorum.is_some_and(Quorum::is_down);
        let served = subjects.iter().filter(|subject| subject.need == Need::Nothing);
        let in_sync: BTreeSet<BrokerId> = served.flat_map(|subject| &subject.state.isr).copied().collect();
        let awaited = subjects.iter().filter(|subject| subject.need != Need::Nothing);
        // An eligible broker would lead if it ran. That does not hold for the last known leader while the ELR has a member.
        let awaited = awaited.filter(|subject| subject.is_eligibility_seen || !subject.is_undecided());
        let awaited: BTreeSet<BrokerId> = awaited.flat_map(|subject| &subject.eligible).copied().collect();
        let presence = |node: &Node| match node.state {
            // The controller in a process can run while its broker does not.
            _ if has_quorum && node.is_broker && history.has_all_running && !history.is_seen_up(node.id) => {
                Presence::Down
            }
            _ if !has_quorum && node.is_broker && history.is_starting(node.id) => Presence::Down,
            NodeState::Running => Presence::Running,
            NodeState::CutOff if !has_quorum => Presence::Running,
            NodeState::CutOff | NodeState::Stopped | NodeState::Silent | NodeState::Failed => Presence::Down,
            NodeState::Unknown if !has_quorum && (node.is_voter || is_silent(history)) => Presence::Down,
            NodeState::Unknown if has_quorum && history.is_seen_up(node.id) => Presence::Running,
            NodeState::Unknown if in_sync.contains(&node.id) || history.is_seen_up(node.id) => Presence::Presumed,
            NodeState::Unknown if awaited.contains(&node.id) => Presence::Down,
            NodeState::Unknown if node.is_voter && !node.is_broker => Presence::Running,
            NodeState::Unknown => Presence::Unknown,
        };
        let damaged = subjects.iter().flat_map(|subject| {
            brokers_where(&subject.state.replicas, |id| {
                subject.damaged.contains(id) || subject.has_failed_directory(*id)
            })
        });
        Self {
            rules: rules(history, &subjects),
            brokers: nodes.iter().filter(|node| node.is_broker).map(|node| node.id).collect(),
            damaged: damaged.collect(),
            history,
            quorum,
            presence: nodes.iter().map(|node| (node.id, presence(node))).collect(),
            subjects,
        }
    }

    /// Returns the subjects that meet a condition.
    pub(super) fn select(&self, is_wanted: fn(&Subject<'h>) -> bool) -> Vec<&Subject<'h>> {
        self.subjects.iter().filter(|subject| is_wanted(subject)).collect()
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
        matches!(self.presence.get(&id), Some(Presence::Running | Presence::Presumed))
    }

    pub(super) fn has_replica(&self, id: BrokerId) -> bool {
        self.subjects.iter().any(|subject| subject.state.replicas.contains(&id))
    }

    /// Names the folders of a broker that were left out, because it has a better one of the same partition.
    pub(super) fn duplicates(&self, id: BrokerId) -> Option<String> {
        let folders = &self.history.processes.get(&id)?.duplicates;
        let paths = joined(folders.iter().map(|path| path.display()), ", ");
        let names = if self.history.is_anonymous {
            "the worse copy"
        } else {
            &paths
        };
        (!folders.is_empty()).then(|| names.to_owned())
    }

    pub(super) fn is_cut_off(&self, id: BrokerId) -> bool {
        self.has_quorum() && self.history.is_cut_off(id)
    }

    /// Returns the nodes with a replica or a vote that need a start, or a restart for the sake of a log directory.
    pub(super) fn absent(&self) -> BTreeSet<BrokerId> {
        let is_down = |id: &BrokerId| self.presence.get(id) == Some(&Presence::Down);
        let of_partitions = self.subjects.iter().flat_map(|subject| {
            // A replica that a reassignment adds is outside the ISR while it copies.
            let seems_down = move |id: &BrokerId| {
                let is_unknown = self.presence.get(id) == Some(&Presence::Unknown);
                is_unknown && self.history.control.has_table && !subject.state.adding.contains(id)
            };
            let is_absent = move |id: &BrokerId| is_down(id) || seems_down(id) || subject.has_failed_directory(*id);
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
}

/// Returns the rules of the release, with eligible leader replicas as the states of the partitions show them.
fn rules(history: &History, subjects: &[Subject<'_>]) -> RulesInForce {
    let mut rules = history.rules();
    let states = || {
        subjects
            .iter()
            .filter(|subject| subject.is_eligibility_seen)
            .map(|subject| subject.state)
    };
    let has_elr = states().any(|state| state.isr.is_empty() || !state.elr.is_empty());
    // Only a controller without them keeps the last broker in the ISR, and elects it after a crash, too.
    if !has_elr && states().any(|state| state.leader.is_none()) {
        rules.features.elr = Switch::Off;
    }
    rules
}
