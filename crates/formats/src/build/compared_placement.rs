//! Compares the replicas that the topics of a scenario get under two rules of placement.

use models::config::PartitionConfig;
use models::terms::ids::Brokers;

use super::coordination::with_internal_topics;
use super::own_pace;
use super::topics::{Existence, assignment, ids, place, sorted_brokers, spread};
use crate::scenario::extension::Extension;
use crate::scenario::schema::Scenario;

/// Returns the first topic that gets other replicas in two scenarios, which differ only in their rules of placement.
///
/// For partitions that are created later, it compares the replicas that they get while all brokers run.
pub fn topic_placed_differently(one: &Scenario, other: &Scenario) -> Option<String> {
    let (one, other) = (planned_replicas(one)?, planned_replicas(other)?);
    let ((topic, _), _) = one.into_iter().zip(other).find(|(one, other)| one != other)?;
    Some(topic)
}

/// Returns the topic and the replicas of each partition, also of those that commands have added.
fn planned_replicas(scenario: &Scenario) -> Option<Vec<(String, Brokers)>> {
    let scenario = &*with_internal_topics(scenario, own_pace(scenario)).ok()?;
    let placed = place(scenario).ok()?;
    let name = |partition: &PartitionConfig| placed.topics[usize::from(partition.topic.0)].name.clone();
    let mut all: Vec<_> = placed
        .partitions
        .iter()
        .map(|one| (name(one), one.assignment.clone()))
        .collect();
    for room in &scenario.grown {
        let (topic, rows) = match room {
            Extension::Topic(topic) => (&topic.name, assignment(scenario, topic, Existence::Later).ok()?),
            Extension::Partitions {
                topic,
                partitions,
                replication,
                assignment,
            } => {
                let numbers = all.iter().filter(|(name, _)| name == topic).count() as u32..*partitions;
                let placed = || spread(scenario, &sorted_brokers(scenario), numbers, *replication as usize);
                (
                    topic,
                    assignment
                        .as_ref()
                        .map_or_else(placed, |rows| rows.iter().map(|row| ids(row)).collect()),
                )
            }
            Extension::Replicas { .. }
            | Extension::Producer { .. }
            | Extension::KafkaProducer { .. }
            | Extension::Broker(_) => continue,
        };
        all.extend(rows.into_iter().map(|row| (topic.clone(), row)));
    }
    Some(all)
}
