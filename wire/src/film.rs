//! The last minutes of a cluster as a film, with the records and groups of real clients.

use sim_cluster::timeline::{Group, Timeline, shortened};

use crate::server::Server;
use crate::status::Status;
use crate::store::record_id;

/// The length of the film in milliseconds.
const LENGTH: u64 = 120_000;
/// The film keeps one state of a log for so many milliseconds.
const LOG_INTERVAL: u64 = 1_000;

/// Returns the film up to now. Its groups are only those of its last moment.
pub(crate) fn of(server: &mut Server) -> Timeline {
    let partitions = Status::of(server).partitions;
    let recorded = server.edge.simulation.film();
    recorded.forget_before(recorded.end.saturating_sub(LENGTH));
    let logs = recorded
        .partitions
        .iter_mut()
        .flat_map(|partition| partition.logs.values_mut());
    logs.for_each(|log| log.thin_out(LOG_INTERVAL));
    let (mut film, edge) = (recorded.clone(), &server.edge);

    let logs = film
        .partitions
        .iter_mut()
        .flat_map(|partition| partition.logs.values_mut());
    let kept = logs.flat_map(|log| log.values_mut()).flat_map(|log| &mut log.records);
    let lost = film.losses.values_mut().flatten().flat_map(|gone| &mut gone.records);
    for (_, text) in kept.chain(lost) {
        if let Some(value) = record_id(text).and_then(|id| edge.store.value(id)) {
            *text = shortened(&String::from_utf8_lossy(&value[..value.len().min(100)]));
        }
    }

    let progress = |name: String, committed: i64| {
        let end = partitions.iter().find(|one| one.name == name).and_then(|one| one.end);
        (name, Some(committed), end.map(|end| i64::from(end) - committed))
    };
    let groups = edge.coordinators.groups().map(|(_, name, group)| Group {
        name: name.clone(),
        state: format!("{:?}", group.membership.phase().unwrap_or_default()),
        members: (group.membership.members().into_iter())
            .map(|(_, client, _)| client.id.clone())
            .collect(),
        partitions: (group.offsets.committed.iter())
            .map(|(partition, committed)| progress(partition.to_string(), committed.offset))
            .collect(),
    });
    film.groups.set(film.end, groups.collect());
    film
}
