//! Lists the evidence that the verdict `healthy` needs and the files lack, each with the way to get it.

use std::collections::BTreeSet;

use models::terms::ids::BrokerId;

use super::commands::{DESCRIBE_QUORUM, DESCRIBE_TOPICS};
use super::quorum::{Quorum, QuorumState};
use super::words::some;
use crate::fact::Basis;
use crate::history::History;

/// Returns the questions about the state now.
pub(super) fn of_present(history: &History, quorum: Option<&Quorum>) -> Vec<String> {
    let mut gaps = Vec::new();
    let entries = || history.partition_entries();
    // Logs bound the leader, but they do not show that it is alive.
    let unseen = entries().filter(|entry| entry.state_now().basis() != Basis::Seen || entry.partition.is_disputed);
    let unseen: Vec<String> = unseen.map(|entry| entry.label()).collect();
    if !unseen.is_empty() {
        gaps.push(format!(
            "The state of {} now: {DESCRIBE_TOPICS} would show it.",
            some(&unseen)
        ));
    } else if !history.has_all_topics() || quorum.is_none() && !history.control.has_table {
        gaps.push(format!(
            "The state of the partitions now: {DESCRIBE_TOPICS} would show it."
        ));
    }
    if history.control.is_zookeeper_silent {
        gaps.push("Whether ZooKeeper works: the logs of its servers would show it.".to_owned());
    }
    if quorum.is_some_and(|quorum| quorum.state == QuorumState::Unknown) {
        gaps.push(format!(
            "Whether the quorum works, with all its voters: {DESCRIBE_QUORUM} would show it."
        ));
    }
    gaps
}

/// Returns the questions about earlier losses.
pub(super) fn of_past(history: &History) -> Vec<String> {
    let mut gaps = Vec::new();
    let entries = || history.partition_entries();
    let has_elections = history.log.is_whole && !history.is_log_behind();
    let is_logged =
        history.control.has_zookeeper && entries().next().is_some() && entries().all(|entry| entry.has_all_roles());
    if !has_elections && !is_logged {
        let source = if history.control.has_zookeeper {
            "state-change.log of all brokers"
        } else {
            "a new copy of the folder __cluster_metadata-0 of a controller"
        };
        gaps.push(format!("Whether an election has lost records: {source} would show it."));
    }
    let states = entries().filter_map(|entry| entry.partition.state());
    let replicas: BTreeSet<BrokerId> = states.flat_map(|state| &state.replicas).copied().collect();
    let active = history.brokers.iter().filter(|(_, broker)| broker.is_active());
    let all: BTreeSet<&BrokerId> = active.map(|(id, _)| id).chain(&replicas).collect();
    let lacks_server_log = |id: &BrokerId| !history.has_server_log(*id);
    let lacks_roles = |id: &BrokerId| replicas.contains(id) && !history.has_state_changes(*id);
    let silent: Vec<&BrokerId> = all
        .into_iter()
        .filter(|id| lacks_server_log(id) || lacks_roles(id))
        .collect();
    let files = match (
        silent.iter().any(|id| lacks_server_log(id)),
        silent.iter().any(|id| lacks_roles(id)),
    ) {
        (true, true) => "server.log and state-change.log",
        (true, false) => "server.log",
        (false, true) => "state-change.log",
        (false, false) => return gaps,
    };
    let names: Vec<String> = silent.iter().map(|id| format!("broker {id}")).collect();
    gaps.push(format!(
        "Whether a log has lost records on {}: {files} from there would show it.",
        some(&names)
    ));
    gaps
}
