//! Problems that a table shows without a simulation.

use std::collections::BTreeSet;

use sim_core::words::truncated_list;
use sim_tools::tools::view::{PartitionView, TopicView};

use crate::import::replicas;
use crate::table::{allows_unclean, rows};

/// Number of names that a warning lists.
const NAMES_MAX: usize = 3;

/// Returns one sentence for each problem. `min_isr` replaces the setting of all topics.
pub fn warnings(topics: &[TopicView], min_isr: Option<usize>) -> Vec<String> {
    let mut warnings = Vec::new();
    let partitions = |fits: &dyn Fn(&TopicView, &PartitionView) -> bool| -> Vec<String> {
        let all = rows(topics).filter(|(topic, partition)| fits(topic, partition));
        all.map(|(topic, partition)| format!("{}-{}", topic.name, partition.partition))
            .collect()
    };
    let mut warn = |names: Vec<String>, problem: &str| {
        if !names.is_empty() {
            warnings.push(format!("{}: {problem}", truncated_list(&names, NAMES_MAX)));
        }
    };
    let required = |topic: &TopicView| min_isr.unwrap_or_else(|| topic.min_insync_replicas());
    warn(partitions(&|_, partition| partition.leader.is_none()), "no leader");
    warn(
        partitions(&|topic, partition| {
            partition.leader.is_some() && partition.isr.len() < required(topic).min(partition.replicas.len())
        }),
        "fewer in-sync replicas than min.insync.replicas, so writes with acks=all are refused",
    );
    warn(
        partitions(&|_, partition| partition.isr.len() < partition.replicas.len()),
        "replicas are missing from the ISR",
    );
    warn(
        partitions(&|_, partition| contradicts_itself(partition)),
        "the leader is not in the ISR, or a broker in the ISR has no replica. Describe the topic again",
    );
    let whole = |fits: &dyn Fn(&TopicView) -> bool| -> Vec<String> {
        let fitting = topics.iter().filter(|topic| fits(topic));
        fitting.map(|topic| topic.name.clone()).collect()
    };
    let replicas = |topic: &TopicView| topic.partitions.iter().map(|one| one.replicas.len()).min().unwrap_or(0);
    warn(
        whole(&|topic| topic.name.starts_with("__") && replicas(topic) == 1),
        "an internal topic has one replica, so groups or transactions stop while its broker is down",
    );
    warn(
        whole(&|topic| replicas(topic) > 1 && required(topic) == replicas(topic)),
        "min.insync.replicas equals the number of replicas, so one fault stops writes",
    );
    warn(
        whole(&|topic| replicas(topic) > 0 && required(topic) > replicas(topic)),
        "min.insync.replicas exceeds the number of replicas: Kafka 3.7 and later accept writes while all are in sync, earlier releases refuse all \
         writes with acks=all",
    );
    warn(
        whole(&|topic| !topic.partitions.is_empty() && allows_unclean(topic)),
        "unclean elections are allowed, and they lose records",
    );
    for (problem, names) in super::tiered::problems(topics, min_isr) {
        warn(names, &problem);
    }
    warnings.extend(single_preferred_leader(topics));
    warnings
}

fn contradicts_itself(partition: &PartitionView) -> bool {
    let leads_from_outside = partition.leader.is_some_and(|id| !partition.isr.contains(&id));
    leads_from_outside || partition.isr.iter().any(|id| !replicas(partition).contains(id))
}

fn single_preferred_leader(topics: &[TopicView]) -> Option<String> {
    let partitions = || topics.iter().flat_map(|topic| &topic.partitions);
    let preferred: BTreeSet<_> = partitions().filter_map(|one| one.replicas.first()).collect();
    let count = partitions().count();
    let only = preferred.first().filter(|_| preferred.len() == 1 && count > 1)?;
    Some(format!(
        "broker {only} is the preferred leader of all {count} partitions"
    ))
}
