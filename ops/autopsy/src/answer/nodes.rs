//! Judges each process: running, stopped, or failing, with Kafka's own words for a failure.

use std::collections::BTreeSet;

use models::terms::ids::BrokerId;
use serde::Serialize;

use super::verdict::Verdict;
use super::words::capital;
use crate::evidence::{Failure, Phase, Process};
use crate::fact::Basis;
use crate::history::{Activity, History};
use crate::time::Time;

/// The state of a process.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum NodeState {
    Running,
    /// It runs, but its heartbeats reach no controller.
    CutOff,
    /// It has shut down.
    Stopped,
    /// It is fenced, or refuses connections. It may have crashed, or stand still.
    Silent,
    /// It has ended with a fatal error.
    Failed,
    /// The files do not show the state.
    Unknown,
}

/// The verdict on a broker or a controller.
#[derive(Clone, Debug, Serialize)]
pub struct Node {
    pub id: BrokerId,
    /// Whether the files show it as a voter of the quorum.
    pub is_voter: bool,
    /// Whether the files show it as a broker.
    pub is_broker: bool,
    pub state: NodeState,
    pub basis: Basis,
    /// Kafka's own words for the cause of a failure.
    pub error: Option<String>,
    /// The state in words, if it needs more than a start.
    pub sentence: Option<String>,
    /// Whether it has a replica or a vote.
    #[serde(skip)]
    is_needed: bool,
}

impl Node {
    /// Judges all processes that the files name. `has_quorum` is false if no controller is active.
    pub(super) fn all(history: &History, has_quorum: bool) -> Vec<Self> {
        let voters = history.control.voters().map_or(&[][..], |voters| voters);
        let states = history.partition_entries().filter_map(|entry| entry.partition.state());
        let replicas: BTreeSet<BrokerId> = states.flat_map(|state| &state.replicas).copied().collect();
        let needed: BTreeSet<BrokerId> = replicas.iter().chain(voters).copied().collect();
        let logged = history
            .processes
            .iter()
            .filter(|(_, process)| process.phase.get().is_some());
        let ids: BTreeSet<&BrokerId> = logged
            .map(|(id, _)| id)
            .chain(history.brokers.keys())
            .chain(&needed)
            .collect();
        let node = |id: &BrokerId| {
            let activity = history.activity(*id);
            let mut node = Self {
                id: *id,
                is_voter: voters.contains(id),
                is_broker: replicas.contains(id) || history.brokers.contains_key(id),
                state: NodeState::Unknown,
                basis: activity.basis(),
                error: None,
                sentence: None,
                is_needed: needed.contains(id),
            };
            if let Some(activity) = activity.known() {
                node.describe(history, activity, has_quorum);
            }
            node
        };
        ids.into_iter().map(node).collect()
    }

    fn describe(&mut self, history: &History, activity: Activity<'_>, has_quorum: bool) {
        let name = capital(&self.name());
        self.state = match activity {
            Activity::Running => NodeState::Running,
            Activity::CutOff => NodeState::CutOff,
            Activity::Stopped(_) => NodeState::Stopped,
            Activity::Silent => NodeState::Silent,
            Activity::Failed(..) => NodeState::Failed,
        };
        if let Activity::Failed(time, failure) = activity {
            let vote = match history.control.voters().map(|voters| voters.len()) {
                Some(count @ 2..) if self.is_voter && self.is_broker => {
                    format!(" It is also one of {count} controllers.")
                }
                Some(_) | None => String::new(),
            };
            self.sentence = Some(failure_sentence(history, &name, time, failure) + &vote);
            self.error = Some(quote(history, &failure.quote));
        } else if activity == Activity::CutOff && has_quorum {
            self.sentence = Some(format!("{name} runs, but its heartbeats reach no controller."));
        }
    }

    fn name(&self) -> String {
        let role = match (self.is_voter, self.is_broker) {
            (true, false) => "controller",
            (false, true) => "broker",
            (true, true) | (false, false) => "node",
        };
        format!("{role} {}", self.id)
    }

    pub(super) fn verdict(&self) -> Verdict {
        match self.state {
            NodeState::Failed | NodeState::CutOff => Verdict::Degraded,
            NodeState::Stopped | NodeState::Silent if self.is_needed => Verdict::Degraded,
            NodeState::Stopped | NodeState::Silent | NodeState::Running | NodeState::Unknown => Verdict::Healthy,
        }
    }

    /// Returns the end of a process that the events of brokers do not have.
    pub(super) fn last_event(&self, history: &History) -> Option<(Time, String)> {
        let name = self.name();
        match history.activity(self.id).known()? {
            Activity::Failed(time, _) => Some((time, format!("{name} ends with a fatal error"))),
            Activity::Stopped(time) if !self.is_broker => Some((time, format!("{name} is shut down"))),
            Activity::Stopped(_) | Activity::Running | Activity::CutOff | Activity::Silent => None,
        }
    }

    /// Returns the warning for a process that needs more than a start.
    pub(super) fn advice(&self, history: &History) -> Option<String> {
        let name = self.name();
        let activity = history.activity(self.id).known();
        let says = |words| matches!(activity, Some(Activity::Failed(_, failure)) if failure.quote.contains(words));
        let has_other_id = says("Stored node id") || says("match stored broker.id");
        let has_other_cluster = says("Invalid cluster.id") || says("InconsistentClusterId");
        Some(match self.state {
            _ if has_other_id || history.has_foreign_disk(self.id) => {
                format!(
                    "Before any other step, check that {name} has its own volume: the files show that of another node. If not, keep it stopped, mount the right volume, and ask again. Do not edit the id to make it fit, and undo any such edit."
                )
            }
            _ if has_other_cluster && history.control.has_zookeeper => format!(
                "ZooKeeper has lost its data, unless {name} has a wrong zookeeper.connect or volume. Keep the broker stopped, and restore that data: with an edited meta.properties it would start without its topics. Without a backup, copy its log directories, which have the only records."
            ),
            NodeState::Failed if says("Malformed line") && says("replication-offset-checkpoint") => format!(
                "Let nothing restart {name}, and remove its malformed replication-offset-checkpoint, which has only high watermarks. Do not empty its disk."
            ),
            // A write to a memory-mapped index on a full disk ends in this error of the JVM.
            NodeState::Failed if says("No space left") || says("unsafe memory access") => format!(
                "Let nothing restart {name} before its disk has free space, because a start on a full disk can delete intact records. Grow the volume or remove other files, and delete none of Kafka's."
            ),
            NodeState::Failed if is_taken_for_leader(history, self.id) => format!(
                "Let nothing restart {name} before the quorum has another leader. Its error only says that it led the quorum before it lost its disk."
            ),
            NodeState::Failed => format!(
                "Let nothing restart {name}, and do not empty its disk. If you change a file there, ask again before its start."
            ),
            NodeState::CutOff if self.sentence.is_some() => {
                format!("Do not restart {name} before it reaches the controllers again: it could not register.")
            }
            NodeState::CutOff | NodeState::Running | NodeState::Stopped | NodeState::Silent | NodeState::Unknown => {
                return None;
            }
        })
    }
}

/// Whether a voter with an empty disk has ended because another one still knows it as the leader of the quorum.
pub(super) fn is_taken_for_leader(history: &History, id: BrokerId) -> bool {
    let Some(Activity::Failed(_, failure)) = history.activity(id).known() else {
        return false;
    };
    failure.quote.contains(&format!("leader OptionalInt[{id}]"))
        && failure.quote.contains("OptionalInt.empty and epoch 0")
}

/// Quotes the fatal error of each log without an id. If `quotes_errors`, also the last error of each process that has not failed.
pub(super) fn quotes(history: &History, quotes_errors: bool) -> Vec<String> {
    let named = history.processes.iter().filter(|(id, _)| !history.has_failed(**id));
    let named = named.map(|(id, process)| (format!("node {id}"), process, false));
    let unnamed = history.unnamed_processes.iter().map(|(path, process)| {
        if history.is_anonymous {
            ("a process".to_owned(), process, true)
        } else {
            (format!("the process of {}", path.display()), process, true)
        }
    });
    let sentence = |(name, process, is_unnamed): (String, &Process, bool)| match process.phase.get() {
        Some((time, Phase::Failed(failure))) if is_unnamed => Some(failure_sentence(history, &name, time, failure)),
        Some(_) | None => {
            let (time, error) = process.last_error.get().filter(|_| quotes_errors)?;
            let time = time.seen_from(history.end());
            Some(format!(
                "The last error of {name} ({time}) is \"{}\".",
                quote(history, error)
            ))
        }
    };
    unnamed.chain(named).filter_map(sentence).collect()
}

fn failure_sentence(history: &History, name: &str, time: Time, failure: &Failure) -> String {
    let what = if failure.is_at_start {
        "cannot start"
    } else {
        "has ended with an error"
    };
    let (time, error) = (time.seen_from(history.end()), quote(history, &failure.quote));
    format!("{} {what} ({time}): \"{error}\".", capital(name))
}

/// Returns Kafka's words. They can have names of hosts, files and topics, so an anonymous answer has only the class.
fn quote(history: &History, words: &str) -> String {
    let class = words.split(':').next().filter(|class| !class.contains(' '));
    if history.is_anonymous {
        class.unwrap_or("a fatal error").to_owned()
    } else {
        words.to_owned()
    }
}
