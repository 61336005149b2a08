//! Finds the consumers of a partition: clients that fetch from it, and groups that have committed an offset for it.

use sim_cluster::timeline::{Group, Track};
use sim_explain::stream::{Cause, Step, Stream};

use super::scene::{Position, fetch_of, position_of};

/// The state of a group, as far as one partition is concerned.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GroupOffset {
    pub name: String,
    pub committed: Option<u32>,
    pub member_count: usize,
}

/// The owner of a consumer's row.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Consumer {
    /// A client whose requests are in the stream.
    Client(String),
    /// A group of a timed run. The stream has no requests of its members.
    Group(String),
}

/// Returns the clients that fetch, in the order of their first requests.
pub fn fetching_clients(stream: &Stream) -> Vec<Consumer> {
    let messages = [&stream.start]
        .into_iter()
        .chain(&stream.steps)
        .flat_map(|step| &step.sent);
    let mut clients = Vec::new();
    for (name, _) in messages.filter_map(fetch_of) {
        let client = Consumer::Client(name.to_owned());
        if !clients.contains(&client) {
            clients.push(client);
        }
    }
    clients
}

/// Returns each change of the groups that read a partition, with its time.
pub fn group_changes(groups: &Track<Vec<Group>>, partition: &str) -> Vec<(Position, Vec<GroupOffset>)> {
    let offset_of = |group: &Group| {
        let (_, committed, _) = group.partitions.iter().find(|(name, ..)| name == partition)?;
        Some(GroupOffset {
            name: group.name.clone(),
            committed: committed.and_then(|offset| u32::try_from(offset).ok()),
            member_count: group.members.len(),
        })
    };
    let mut changes: Vec<(Position, Vec<GroupOffset>)> = Vec::new();
    for (ms, groups) in groups.changes() {
        let offsets: Vec<GroupOffset> = groups.iter().filter_map(offset_of).collect();
        if changes.last().map_or(&[][..], |(_, last)| last) != offsets {
            changes.push((ms * 1_000, offsets));
        }
    }
    changes
}

/// Inserts a step without effects at a time, so that a learner can stop there.
///
/// `labels` has the time and the last action of each label of the script. The step stays behind the labels that precede it.
pub fn insert_step(stream: &mut Stream, time_us: Position, labels: &[(Position, usize)]) {
    let place = stream.steps.partition_point(|step| position_of(step) < time_us);
    let previous = stream.steps[..place].last().unwrap_or(&stream.start).step;
    let earlier_labels = labels.iter().filter(|(at, _)| *at < time_us);
    let earliest = earlier_labels.map(|(_, action)| action + 1).fold(previous, usize::max);
    let step = Step {
        step: stream.steps.get(place).map_or(earliest, |next| earliest.min(next.step)),
        time_us: Some(time_us),
        cause: Cause::Start,
        ..Step::default()
    };
    stream.steps.insert(place, step);
}
