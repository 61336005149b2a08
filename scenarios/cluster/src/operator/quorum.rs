//! `kafka-metadata-quorum`

use models::World;
use models::message::Command;
use models::terms::ids::ControllerId;
use sim_tools::command::tools::nodes::{MetadataQuorum, QuorumVerb};
use sim_tools::ids::DirectoryId;
use sim_tools::tools::quorum::{FetchTimes, VoterChange};

use super::session::OperatorContext;
use crate::execution::{Executed, NoOutput};
use crate::view::{CLUSTER_ID, Hosts, quorum, quorum_at, unchanged};

/// `kafka-metadata-quorum`. The tool gets no response without a leader of the quorum.
pub(crate) fn run_metadata_quorum(
    context: &mut dyn OperatorContext<'_>,
    flags: &MetadataQuorum,
    bootstrap: &str,
) -> Executed {
    let hosts = if bootstrap.starts_with("node-") {
        Hosts::Own
    } else {
        Hosts::Localhost
    };
    let nodes = &context.settings().nodes;
    let asked = bootstrap
        .split(':')
        .next()
        .and_then(|host| nodes.node(host))
        .filter(|_| matches!(flags.verb, QuorumVerb::Describe { .. }));
    let before = quorum_at(context.world(), hosts, nodes, asked);
    let (change, id) = match flags.verb {
        QuorumVerb::Describe { status, .. } => {
            let mut quorum = before.ok_or(NoOutput::Unanswered)?;
            let now = context.core().time_of_day();
            let known = context.operator().quorum_fetches();
            // The model's leader has the offset of an observer only while its fetch waits.
            for observer in quorum.observers.iter_mut().filter(|_| known.epoch == quorum.leader.1) {
                let fetched = known.ends.get(&observer.id).map(|(offset, _)| offset.0.into());
                observer.log_end = observer.log_end.or(fetched);
            }
            // Each fetch names the directory of its sender, also if the configuration lists the voters.
            for observer in &mut quorum.observers {
                observer
                    .directory
                    .get_or_insert(DirectoryId::of_node(observer.id.cast_unsigned(), 0));
            }
            let fetches = known.times.iter().filter(|_| known.epoch == quorum.leader.1);
            let mut latest: FetchTimes = fetches.map(|(id, times)| (*id, *times)).collect();
            latest.insert(quorum.leader.0, (now, Some(now)));
            // If an observer has the id of a voter, the fetches with this id come from its new disk.
            let mut times = latest.clone();
            times.retain(|id, _| quorum.observers.iter().all(|observer| observer.id != *id));
            return Ok(if status {
                quorum.status_at(context.settings().release(), &times)
            } else {
                quorum.replication_at(&times, &latest)
            });
        }
        QuorumVerb::AddController { controller } => (VoterChange::Add, ControllerId(controller.0)),
        QuorumVerb::RemoveController { controller_id } => (VoterChange::Remove, ControllerId(controller_id.0)),
    };
    let given = flags
        .controller_directory_id
        .as_ref()
        .filter(|_| !context.choices().has_real_ids());
    if let (Some(quorum), Some(directory), VoterChange::Remove) = (&before, given, change)
        && let Some(refusal) = quorum.refuse_other_directory(id.0.cast_signed(), directory)
    {
        return Ok(refusal);
    }
    let answer = context.request_controller(match change {
        VoterChange::Add => Command::AddController(id),
        VoterChange::Remove => Command::RemoveController(id),
    });
    let answer = answer.ok_or(NoOutput::Unanswered)?;
    match (before, unchanged(answer).map_err(NoOutput::Failed)?) {
        (Some(before), result) => Ok(before.changed(change, id.0 as i32, result)),
        (None, _) => Err(answer.err().map_or(NoOutput::Unanswered, NoOutput::Failed)),
    }
}

/// Returns the end of the metadata log of a quorum. It is 0 without a quorum, which has no such log in the model.
pub(crate) fn metadata_offset(world: &World<'_>) -> i64 {
    let quorum = quorum(world, CLUSTER_ID, |_| String::new());
    quorum.map_or(0, |quorum| quorum.log_end)
}
