//! `kafka-leader-election`

use models::message::Command;
use models::terms::{Code, Election};
use sim_formats::names::{name, partition};
use sim_tools::command::tools::admin::LeaderElection;
use sim_tools::ids::TopicPartition;
use sim_tools::tools::election::{ElectionResult, ElectionType, Scope, leader_election};

use crate::driver::Driver;
use crate::execution::{Executed, NoOutput};
use crate::state::controlled;

/// `kafka-leader-election`
pub(crate) fn run_leader_election(context: &mut dyn Driver<'_>, flags: &LeaderElection) -> Executed {
    let election = flags.election_type;
    let partitions = flags.partitions();
    let scope = match partitions {
        Some(_) => Scope::Named,
        None => Scope::AllTopicPartitions,
    };
    let answers = elect_leaders(context, election, partitions.as_deref()).ok_or(NoOutput::Unanswered)?;
    Ok(leader_election(context.settings().release(), election, scope, &answers))
}

/// Returns the response of the controller for each partition.
pub(crate) fn elect_leaders(
    context: &mut dyn Driver<'_>,
    election: ElectionType,
    partitions: Option<&[TopicPartition]>,
) -> Option<Vec<(TopicPartition, ElectionResult)>> {
    let config = &*context.world().shared_config();
    let all = || {
        let existing = controlled(context.world()).partitions();
        existing.map(|(partition, _)| name(config, partition)).collect()
    };
    let partitions: Vec<TopicPartition> = partitions.map_or_else(all, <[TopicPartition]>::to_vec);
    let kind = match election {
        ElectionType::Preferred => Election::Preferred,
        ElectionType::Unclean => Election::Unclean,
    };
    let mut answers = Vec::new();
    for name in partitions {
        let result = match partition(config, &name) {
            Some(partition) => context.request_controller(Command::Elect(partition, kind)),
            None => Some(Err(Code::UnknownTopicOrPartition)),
        };
        let answer = result.map(|result| match result {
            Ok(()) => ElectionResult::Elected,
            Err(Code::ElectionNotNeeded) => ElectionResult::NotNeeded,
            Err(Code::UnknownTopicOrPartition) => ElectionResult::UnknownTopic,
            Err(_) => ElectionResult::NotAvailable,
        });
        answers.push(answer.map(|answer| (name, answer)));
    }
    answers.into_iter().collect()
}
