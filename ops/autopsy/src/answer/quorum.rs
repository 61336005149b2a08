//! Judges the quorum of controllers: its voters, its majority, its last commit, and the longest log.

use std::collections::BTreeSet;

use models::terms::ids::{BrokerId, Brokers};
use serde::Serialize;
use sim_core::words::{labelled_list, plural};

use super::commands::DESCRIBE_QUORUM;
use super::verdict::Verdict;
use crate::evidence::MetadataEnd;
use crate::fact::{Basis, Fact};
use crate::history::{Activity, History, Silence};
use crate::judge::brokers_where;
use crate::time::{SECOND, Time};

/// An election takes a few seconds. A voter that has no leader for longer cannot find a majority.
const ELECTION_TIME: i64 = 10 * SECOND;

/// Whether the quorum can elect leaders and register brokers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum QuorumState {
    /// There is an active controller, and all voters follow it.
    Working,
    /// A voter does not follow. There is an active controller, or the files do not rule it out.
    Degraded,
    /// There is no active controller, so no leader is elected and no broker can start.
    Leaderless,
    /// No node has answered a tool.
    Unreachable,
    /// The files do not show the state.
    Unknown,
}

/// The verdict on the quorum of a KRaft cluster.
#[derive(Clone, Debug, Serialize)]
pub struct Quorum {
    pub state: QuorumState,
    pub basis: Basis,
    /// The voters, if a file has them.
    pub voters: Option<Brokers>,
    /// The number of voters that elect a leader and commit a record.
    pub majority: Option<usize>,
    /// The active controller.
    pub leader: Option<BrokerId>,
    /// The voters that are down, or that run without their votes.
    pub missing: Brokers,
    /// The offset after the last commit, if the active controller has reported it.
    pub high_watermark: Option<i64>,
    /// The offset after the last record in the files, with its time.
    pub last_record: Option<(i64, Time)>,
    /// The voters with the longest log, if the files have the log of each voter.
    pub longest_log: Brokers,
    /// All of this in words.
    pub sentence: String,
}

/// Returns `controller 1` or `controllers 1 and 2`.
pub(super) fn controllers(ids: &[BrokerId]) -> String {
    labelled_list("controller", ids.to_vec())
}

impl Quorum {
    /// Judges the quorum. Returns `None` for a cluster with ZooKeeper.
    pub(super) fn of(history: &History) -> Option<Self> {
        let control = &history.control;
        if control.has_zookeeper {
            return None;
        }
        let (voters, status) = (control.voters().cloned(), control.status.as_ref());
        let is_missing = |id: &BrokerId| {
            let is_down = history.is_down(*id);
            is_down && has_left_quorum(history, *id) || status.is_some_and(|status| status.replaced.contains(id))
        };
        let mut quorum = Self {
            state: QuorumState::Unknown,
            basis: Basis::Unknown,
            majority: voters.as_ref().map(|voters| voters.len() / 2 + 1),
            leader: status.and_then(|status| status.leader),
            missing: voters.iter().flatten().copied().filter(is_missing).collect(),
            high_watermark: status.and_then(|status| status.high_watermark),
            last_record: history.log.start.map(|_| (history.log.next, history.log.last)),
            longest_log: longest_log(history, voters.as_deref().unwrap_or_default()),
            voters,
            sentence: String::new(),
        };
        let state = quorum.judge(history);
        (quorum.basis, quorum.state) = (state.basis(), state.known().unwrap_or(QuorumState::Unknown));
        quorum.leader.take_if(|_| quorum.state == QuorumState::Leaderless);
        quorum.sentence = quorum.words(history);
        Some(quorum)
    }

    fn judge(&self, history: &History) -> Fact<QuorumState> {
        let control = &history.control;
        let voters = self.voters.as_deref().unwrap_or_default();
        let is_searching = |id: &&BrokerId| {
            let role = history
                .processes
                .get(id)
                .and_then(|process| process.quorum_leader.get());
            let is_old = |time: Time| history.end().since(time) > ELECTION_TIME && time >= history.log.last;
            role.is_some_and(|(time, leader)| leader.is_none() && is_old(time))
        };
        let able = voters
            .iter()
            .filter(|id| !self.missing.contains(id) && !is_searching(id));
        let lacks_majority = self.majority.is_some_and(|majority| able.count() < majority);
        let has_ended = |id| {
            matches!(
                history.activity(id).known(),
                Some(Activity::Stopped(_) | Activity::Failed(..))
            )
        };
        match (&control.status, control.unanswered()) {
            (None, _) if lacks_majority => Fact::Bounded(QuorumState::Leaderless),
            // The output of the tool is from before the end of these processes.
            (Some(status), _)
                if lacks_majority && status.leader.is_some_and(has_ended) && !history.log.is_overtaken =>
            {
                Fact::Bounded(QuorumState::Leaderless)
            }
            (_, Some(Silence::Controller)) => Fact::Bounded(QuorumState::Leaderless),
            (_, Some(Silence::Cluster)) => Fact::Seen(QuorumState::Unreachable),
            (Some(status), None) if status.has_lagging_voter || !self.missing.is_empty() => {
                Fact::Seen(QuorumState::Degraded)
            }
            (Some(_), None) => Fact::Seen(QuorumState::Working),
            (None, None) if !self.missing.is_empty() => Fact::Bounded(QuorumState::Degraded),
            (None, None) if control.has_asked_controller && voters.len() == 1 => Fact::Bounded(QuorumState::Working),
            (None, None) => Fact::Unknown,
        }
    }

    pub(super) fn verdict(&self) -> Verdict {
        match self.state {
            QuorumState::Working | QuorumState::Unknown => Verdict::Healthy,
            QuorumState::Degraded => Verdict::Degraded,
            QuorumState::Leaderless | QuorumState::Unreachable => Verdict::Offline,
        }
    }

    /// Whether the files show that no controller is active, or that none answers.
    pub fn is_down(&self) -> bool {
        matches!(self.state, QuorumState::Leaderless | QuorumState::Unreachable)
    }

    fn words(&self, history: &History) -> String {
        let voters = self.voters.as_deref().unwrap_or_default();
        let last = self.last_record.map_or(String::new(), |(_, time)| {
            format!(
                " The last record of the metadata log is from {}.",
                time.seen_from(history.end())
            )
        });
        let is_starting = self.missing.iter().any(|id| history.is_starting(*id));
        let starting = if is_starting { " or still starting" } else { "" };
        let count = match (self.missing.len(), voters.len()) {
            (0, _) => String::new(),
            (_, 1) => format!("its only voter, {}, is down", controllers(voters)),
            (missing, all) => format!(
                "{} {} missing{starting}, and it needs {} of its {all} voters",
                controllers(&self.missing),
                plural(missing, "is", "are"),
                all / 2 + 1
            ),
        };
        match self.state {
            QuorumState::Leaderless => format!(
                "The quorum has no active controller: {}. Leaders that run may still accept writes, but none is elected, and no broker can start.{last}",
                match (count.is_empty(), history.control.unanswered()) {
                    (false, _) => count.as_str(),
                    (true, Some(_)) => "a request to it has timed out",
                    (true, None) => "a majority of its voters finds no leader",
                }
            ),
            QuorumState::Unreachable => format!(
                "The cluster has not answered Kafka's tools: its nodes are down, or the address was wrong.{last}"
            ),
            QuorumState::Degraded if count.is_empty() => {
                "The quorum works, but a voter does not fetch from the active controller.".to_owned()
            }
            QuorumState::Degraded => format!("The quorum is weakened: {count}."),
            QuorumState::Working => match self.leader {
                Some(leader) => format!("The quorum works, and controller {leader} is active."),
                None => "The quorum works.".to_owned(),
            },
            QuorumState::Unknown => "The files do not show whether the quorum works.".to_owned(),
        }
    }

    /// Whether the files show all voters, and name each one that is missing.
    pub(super) fn shows_each_voter(&self) -> bool {
        self.voters.is_some()
            && self.state != QuorumState::Unknown
            && (self.state != QuorumState::Degraded || !self.missing.is_empty())
    }

    /// Returns the warnings for the quorum. `stopped` has the voters that a step stops when that is harmless.
    pub(super) fn advice(&self, history: &History, stopped: &BTreeSet<BrokerId>) -> Vec<String> {
        let mut warnings = Vec::new();
        let emptied = brokers_where(&self.missing, |id| history.has_lost_metadata(*id));
        if self.is_down() && !emptied.is_empty() {
            warnings.push(format!(
                "Keep {} stopped until the quorum is back: a voter with an empty disk also votes for a shorter log, and the metadata beyond that is lost.",
                controllers(&emptied)
            ));
        }
        if self.is_down() {
            let order = if self.state == QuorumState::Unreachable && self.missing.is_empty() {
                "The quorum may still work, but restart no broker while it is down"
            } else {
                "The quorum comes first, so restart no broker before it is back"
            };
            warnings.push(format!(
                "{order}: a broker could neither hand over its partitions nor register again. {}",
                self.disk_caution()
            ));
        } else if self.state == QuorumState::Degraded && self.missing.is_empty() {
            warnings.push(format!(
                "Find the voter that does not fetch with {DESCRIBE_QUORUM}, and restart no other voter."
            ));
        }
        if self.is_down() && self.voters.is_none() {
            warnings.push("Ask again with the logs and the folder __cluster_metadata-0 of the controllers. They show which voters are down, and whether these are brokers, whose start can elect a damaged log.".to_owned());
        }
        let replaced = history.control.status.iter().flat_map(|status| &status.replaced);
        warnings.extend(replaced.map(|id| format!(
            "Controller {id} has a new disk, so it is only an observer. It has no vote until its old directory id is replaced in the voter set."
        )));
        let voters = self.voters.as_deref().unwrap_or_default();
        let mut running = brokers_where(voters, |id| !self.missing.contains(id));
        let is_critical = self.state == QuorumState::Degraded && self.majority == Some(running.len());
        running.retain(|id| !stopped.contains(id));
        if is_critical && !running.is_empty() {
            warnings.push(format!(
                "Do not restart {} now: the quorum would lose its majority.",
                controllers(&running)
            ));
        }
        warnings
    }

    /// Voters with empty disks can elect each other, and then the metadata of the others is truncated.
    fn disk_caution(&self) -> String {
        let voters = self.voters.as_deref().unwrap_or_default();
        match &self.longest_log[..] {
            [] => "Format no controller, and check that each has segments in __cluster_metadata-0. If a step would start one without them before the quorum is back, ask again with its log directory instead.".to_owned(),
            _ if voters.len() == 1 => "Do not format it.".to_owned(),
            longest if longest.len() == voters.len() => "Format none of them.".to_owned(),
            longest => format!(
                "Format no controller: {} {} the longest metadata log.",
                controllers(longest),
                plural(longest.len(), "has", "have")
            ),
        }
    }
}

/// Whether the end of a process also ends its vote. A fenced broker alone says nothing of the controller in its process.
fn has_left_quorum(history: &History, id: BrokerId) -> bool {
    let status = history.control.status.as_ref();
    let is_fetching = status.is_some_and(|status| status.leader == Some(id) || !status.has_lagging_voter);
    !(is_fetching && history.activity(id).known() == Some(Activity::Silent))
}

/// Compares logs as Raft does: by the last epoch, and then by the end offset.
fn longest_log(history: &History, voters: &[BrokerId]) -> Brokers {
    let end = |id: &BrokerId| {
        if history.has_lost_metadata(*id) {
            Some(MetadataEnd::default())
        } else {
            history.processes.get(id)?.metadata_end
        }
    };
    let ends: Option<Vec<MetadataEnd>> = voters.iter().map(end).collect();
    let longest = ends.and_then(|ends| ends.into_iter().max());
    brokers_where(voters, |id| longest.is_some() && end(id) == longest)
}
