//! Roles in place of the names of brokers, such as `leader of orders-0`.

use sim_cluster::external::OFFSETS_TOPIC;
use sim_tools::deployment::Process;

use crate::simulation::Simulation;

const ROLES: [&str; 3] = ["leader", "follower", "coordinator"];

/// Returns the place of the first role among the words of a command.
pub(super) fn position(words: &[String]) -> Option<usize> {
    words
        .windows(3)
        .position(|three| ROLES.contains(&three[0].as_str()) && three[1] == "of")
}

/// Replaces each role by the broker that has it now.
pub(super) fn resolve(simulation: &Simulation, mut words: Vec<String>) -> Result<Vec<String>, String> {
    let metadata = simulation.controller_metadata();
    while let Some(at) = position(&words) {
        let (role, subject) = (words[at].as_str(), words[at + 2].as_str());
        let partition = match role {
            "coordinator" => {
                let mut brokers = simulation.config().broker_ids();
                brokers.find_map(|id| Some(simulation.partition_for(id, OFFSETS_TOPIC, subject)?.1))
            }
            _ => subject
                .rsplit_once('-')
                .and_then(|(topic, number)| simulation.partition(metadata, topic, number.parse().ok()?).ok()),
        };
        let state = partition.and_then(|partition| metadata.partition(partition));
        let broker = state.and_then(|state| match role {
            "follower" => state.isr.iter().copied().find(|id| Some(*id) != state.leader),
            _ => state.leader,
        });
        let broker = broker.ok_or_else(|| format!("there is no {role} of {subject} now"))?;
        words.splice(
            at..at + 3,
            [simulation.cluster().scenario().nodes().name(Process::Node(broker))],
        );
    }
    Ok(words)
}
