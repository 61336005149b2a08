//! Gives the partitions of the model their state at the start.

use models::config::{Config, PartitionStart};
use models::rules::Features;
use models::terms::End;
use models::terms::ids::{Partition, RecordId};
use models::world::start_state::earlier_record;
use sim_tools::ids::NodeId;

use super::topics::{Placed, ids};
use super::{Refusal, refuse};
use crate::scenario::schema::Scenario;
use crate::scenario::start_state::PartitionStart as Given;

/// Adds the start state of a scenario to its partitions.
pub(super) fn add(scenario: &Scenario, controller: &Features, placed: &mut Placed) -> Result<(), Refusal> {
    let state = &scenario.state;
    let ended = |nodes: &[NodeId], end| ids(nodes).into_iter().map(move |id| (id, end));
    if let Some(first) = placed.partitions.first_mut() {
        first.down = ended(&state.down, End::Kill)
            .chain(ended(&state.stopped, End::Clean))
            .collect();
    }
    for partition in &mut placed.partitions {
        let topic = &placed.topics[usize::from(partition.topic.0)].name;
        let Some(given) = state.partition(topic, partition.number) else {
            continue;
        };
        check(scenario, controller, topic, partition.number, given)?;
        partition.start = Some(PartitionStart {
            leader: ids(given.leader.as_slice()).first().copied(),
            isr: ids(&given.isr),
            elr: ids(&given.elr),
            last_known_elr: ids(&given.last_known_elr),
            adding: ids(&given.adding),
            removing: ids(&given.removing),
            has_stuck_followers: state.stuck_followers,
        });
    }
    Ok(())
}

/// Refuses a state that a controller of this release never writes.
fn check(scenario: &Scenario, controller: &Features, topic: &str, number: u32, given: &Given) -> Result<(), Refusal> {
    if controller.elr.is_on() {
        return Ok(());
    }
    let (path, preset) = (format!("state.partitions[\"{topic}\"]"), &scenario.preset);
    if !given.elr.is_empty() || !given.last_known_elr.is_empty() {
        let sentence = format!("{topic}-{number} has eligible leader replicas, which {preset} does not have");
        return Err(refuse(path, sentence));
    }
    if given.isr.is_empty() {
        let sentence = format!("the ISR of {topic}-{number} is empty, but {preset} keeps the last replica in it");
        return Err(refuse(path, sentence));
    }
    Ok(())
}

/// Returns true if a log has this record at the start.
pub(super) fn is_earlier(record: RecordId) -> bool {
    record >= earlier_record(Partition(u16::MAX))
}

/// Returns the names of the records that the logs have at the start.
pub(super) fn earlier_records(config: &Config) -> impl Iterator<Item = (RecordId, String)> + '_ {
    let has_one = |partition: &Partition| {
        let placed = config.placed(*partition);
        let start = placed.start.as_ref();
        start.is_some_and(|start| start.has_earlier_record(&placed.assignment))
    };
    let partitions = config.all_partitions().filter(has_one);
    partitions.map(|partition| (earlier_record(partition), "earlier".to_owned()))
}
