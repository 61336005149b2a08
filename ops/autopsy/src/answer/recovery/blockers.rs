//! Finds the states that the planner does not play. No start or election is advised until they are removed.

use models::terms::ids::BrokerId;
use sim_core::words::labelled_list;

use super::situation::Situation;
use crate::answer::nodes::is_taken_for_leader;
use crate::answer::quorum::controllers;
use crate::evidence::MetadataEnd;
use crate::history::Activity;
use crate::judge::brokers_where;

/// Returns the step that removes each such state.
pub(super) fn steps(situation: &Situation<'_>) -> Vec<String> {
    let (history, voters) = (situation.history, situation.voters());
    let (mut steps, mut failed) = (Vec::new(), Vec::new());
    let absent = situation.absent();
    for id in history.processes.keys().filter(|id| absent.contains(id)) {
        if let Some(folders) = situation.duplicates(*id) {
            steps.push(format!("Broker {id} has a partition twice, and only the best copy may be in its log.dirs. While it is stopped, move away and keep {folders}."));
        }
        if matches!(history.activity(*id).known(), Some(Activity::Failed(_, failure)) if failure.is_at_start)
            && !is_taken_for_leader(history, *id)
        {
            failed.push(*id);
        }
    }
    let lacking = brokers_where(voters, |id| history.lacks_metadata(*id));
    if !situation.has_quorum() && !lacking.is_empty() && lacking.len() * 2 >= voters.len() {
        let processes = history.processes.iter();
        let ends = processes.filter_map(|(id, process)| Some((process.metadata_end?, id)));
        let newest = ends.max().map(|(_, id)| format!(" (in these files, node {id})"));
        steps.push(format!(
            "Add the folder __cluster_metadata-0 of {}, each among the files of its node: voters without it form an empty quorum, and all logs become strays. If it is gone or empty, check the mount, back up all log directories, and copy it there from the node with the newest one{}. Topics that are newer than that copy become strays.",
            controllers(&lacking),
            newest.unwrap_or_default()
        ));
    }
    steps.extend(outdated_controllers(situation));
    if !failed.is_empty() {
        let nodes = labelled_list("node", failed);
        steps.push(format!("Remove the cause of the error on {nodes}, without editing ids or deleting data. Only then leave the logs with that error out of the files, because they show it until the next start."));
    }
    steps
}

/// Finds a broker with metadata that the controllers have lost. Its start would remove the partitions that they do not know of.
fn outdated_controllers(situation: &Situation<'_>) -> Option<String> {
    let (history, voters) = (situation.history, situation.voters());
    let end_of = |id: &BrokerId| history.processes.get(id)?.metadata_end;
    let of_voters: Vec<MetadataEnd> = voters.iter().filter_map(end_of).collect();
    let newest = of_voters.iter().max()?;
    // A majority has each committed record. While it runs, a copy that was made later is longer.
    let is_final = of_voters.len() * 2 > voters.len() && !situation.has_quorum();
    let is_ahead = |end: &MetadataEnd| end.has_diverged || is_final && end > newest;
    let observers = history.processes.keys().filter(|id| !voters.contains(id));
    let (_, holder) = observers
        .filter_map(|id| Some((end_of(id).filter(is_ahead)?, id)))
        .max()?;
    Some(format!(
        "Broker {holder} has metadata that the controllers lack, and a start can remove newer topics and moved replicas. If a controller was restored from a snapshot or lost data, stop all nodes, move __cluster_metadata-0 out of the log directory of each other node, and copy that of broker {holder} there without its file quorum-state. If the controllers have kept their disks, ask again without that folder of broker {holder}."
    ))
}
