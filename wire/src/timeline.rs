//! The last minutes of a cluster as a timeline, with the records and groups of real clients.

use sim_cluster::timeline::{Group, Timeline, shortened};
use sim_explain::stream::Stream;

use crate::coordinators::Coordinators;
use crate::server::Server;
use crate::status::Status;
use crate::store::record_id;

/// The length of the timeline in milliseconds.
const LENGTH: u64 = 120_000;
/// The timeline keeps one state of a log for so many milliseconds.
const LOG_INTERVAL: u64 = 1_000;

/// Returns the timeline up to now. Its groups are only those of its last moment.
pub(crate) fn of(server: &mut Server) -> Timeline {
    let partitions = Status::of(server).partitions;
    let recorded = server.timeline();
    recorded.forget_before(recorded.end.saturating_sub(LENGTH));
    let logs = recorded
        .partitions
        .iter_mut()
        .flat_map(|partition| partition.logs.values_mut());
    logs.for_each(|log| log.thin_out(LOG_INTERVAL));
    let mut timeline = recorded.clone();

    let logs = timeline
        .partitions
        .iter_mut()
        .flat_map(|partition| partition.logs.values_mut());
    let kept = logs.flat_map(|log| log.values_mut()).flat_map(|log| &mut log.records);
    let lost = timeline
        .losses
        .values_mut()
        .flatten()
        .flat_map(|gone| &mut gone.records);
    for (_, text) in kept.chain(lost) {
        name_by_value(server, text);
    }

    let progress = |name: String, committed: i64| {
        let end = partitions.iter().find(|one| one.name == name).and_then(|one| one.end);
        (name, Some(committed), end.map(|end| i64::from(end) - committed))
    };
    let groups = Coordinators(server.simulation())
        .groups()
        .map(|(_, name, group)| Group {
            name: name.clone(),
            state: format!("{:?}", group.membership.phase().unwrap_or_default()),
            members: (group.membership.members().into_iter())
                .map(|(_, client, _)| client.id.clone())
                .collect(),
            partitions: (group.offsets.committed.iter())
                .map(|(partition, committed)| progress(partition.to_string(), committed.offset))
                .collect(),
        });
    timeline.groups.set(timeline.end, groups.collect());
    timeline
}

/// Returns the last steps of a partition.
pub(crate) fn stream(server: &mut Server, partition: &str) -> Stream {
    let mut stream = server.stream(partition).clone();
    stream.rename_records(&mut |name| name_by_value(server, name));
    stream
}

/// Replaces the id of a record by the beginning of the value that a client has sent.
fn name_by_value(server: &Server, name: &mut String) {
    if let Some(value) = record_id(name).and_then(|id| server.store().value(id)) {
        *name = shortened(&String::from_utf8_lossy(&value[..value.len().min(100)]));
    }
}
