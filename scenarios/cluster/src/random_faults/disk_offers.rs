//! The faults of files and log directories that a script offers to a fault plan.

use models::terms::faults::Fault;
use sim_formats::scenario::event::{
    BatchPart, Disk, Event, LogDirChange, LogPosition, RemovedFile, SpoiledFile, StopKind,
};
use sim_formats::scenario::schema::Scenario;
use sim_tools::ids::{NodeId, PartitionIndex};

/// The number of partitions whose files can have a fault. It bounds the list of faults in a large cluster.
const PARTITIONS_MAX: usize = 32;

const POSITIONS: [LogPosition; 3] = [LogPosition::First, LogPosition::Middle, LogPosition::Last];

/// Returns the faults of a kind at one broker, each as the event that begins it and those that end it.
pub(super) fn of_broker(scenario: &Scenario, kind: Fault, broker: NodeId) -> Vec<Vec<Event>> {
    let (at, how, disk) = (None, StopKind::Clean, Disk::Kept);
    let (stop, start) = (Event::Stop { broker, how, at }, Event::Start { broker, disk, at });
    let kill = Event::Stop {
        broker,
        how: StopKind::Kill,
        at,
    };
    let change = |directory, change| Event::ChangeDirectory {
        broker,
        directory,
        change,
        at,
    };
    // A directory comes back only at a start.
    let until = |directory, begin, end| {
        let (begin, end) = (change(directory, begin), change(directory, end));
        vec![begin, stop.clone(), end, start.clone()]
    };
    let count = u8::try_from(scenario.log_dirs().len()).unwrap_or(u8::MAX);
    let single = (1..=count).filter(|_| count > 1).map(Some);
    match kind {
        Fault::DirFail => {
            let whole = vec![Event::DirFail { broker, at }, start.clone()];
            let single = single.map(|one| until(one, LogDirChange::Fail, LogDirChange::Repair));
            single.chain([whole]).collect()
        }
        Fault::FullDisk => {
            let freed = change(None, LogDirChange::Free);
            let whole = vec![Event::FullDisk { broker, at }, freed, start.clone()];
            let single = single.map(|one| until(one, LogDirChange::Fill, LogDirChange::Free));
            single.chain([whole]).collect()
        }
        Fault::Restore => {
            let restored = |one| {
                let (copy, restore) = (change(one, LogDirChange::Copy), change(one, LogDirChange::Restore));
                vec![copy, kill.clone(), restore, start.clone()]
            };
            single.chain([None]).map(restored).collect()
        }
        _ => {
            let events = replicas(scenario, broker).flat_map(|replica| of_replica(kind, broker, replica));
            // As in a search, the other faults stop their broker at once.
            let offered = |event| match kind {
                Fault::Damage | Fault::Roll => vec![event],
                _ => vec![kill.clone(), event, start.clone()],
            };
            events.map(offered).collect()
        }
    }
}

/// Returns the partitions of which a broker may have a replica.
fn replicas(scenario: &Scenario, broker: NodeId) -> impl Iterator<Item = (&str, PartitionIndex)> {
    let created = scenario.script.iter().filter_map(|event| match event {
        Event::CreateTopic { topic, .. } => Some(topic),
        _ => None,
    });
    let of_topics = scenario.topics.iter().chain(created).flat_map(move |topic| {
        let first = scenario.first_partition.get(&topic.name).copied().unwrap_or(0);
        let row = |place: u32| topic.assignment.as_ref()?.get(place as usize);
        let places = 0..u32::try_from(scenario.partitions_of(topic)).unwrap_or(u32::MAX);
        let hosted = places.filter(move |place| row(*place).is_none_or(|row| row.contains(&broker)));
        hosted.map(move |place| (topic.name.as_str(), PartitionIndex(first + place)))
    });
    of_topics.take(PARTITIONS_MAX)
}

/// Returns the events of a kind for one replica.
fn of_replica(kind: Fault, broker: NodeId, (topic, partition): (&str, PartitionIndex)) -> Vec<Event> {
    use RemovedFile as Removed;
    use SpoiledFile as Spoiled;
    macro_rules! event {
        ($kind:ident { $($field:ident),* }) => {
            Event::$kind { broker, topic: topic.to_owned(), partition, at: None, $($field),* }
        };
    }
    match kind {
        Fault::Damage => {
            let parts = [BatchPart::Body, BatchPart::Header, BatchPart::Offset, BatchPart::Epoch];
            let damages = |part| POSITIONS.map(|batch| event!(Damage { batch, part }));
            parts.into_iter().flat_map(damages).collect()
        }
        Fault::Shorten => {
            let cuts = [(false, false), (true, false), (false, true), (true, true)];
            let shortenings = |(inside, indexed)| POSITIONS.map(|batch| event!(Shorten { batch, inside, indexed }));
            cuts.into_iter().flat_map(shortenings).collect()
        }
        Fault::RemoveFile => {
            let of_segments = [Removed::Segment, Removed::Index].map(|file| POSITIONS.map(|segment| (file, segment)));
            let of_folder = [Removed::Folder, Removed::LeaderEpochs, Removed::PartitionMetadata];
            let shared = [
                Removed::HighWatermarks,
                Removed::RecoveryPoints,
                Removed::LogStartOffsets,
            ];
            let others = of_folder.into_iter().chain(shared).chain([Removed::CleanShutdown]);
            let all = of_segments.concat().into_iter();
            let all = all.chain(others.map(|file| (file, LogPosition::First)));
            all.map(|(file, segment)| event!(RemoveFile { file, segment }))
                .collect()
        }
        Fault::SpoilFile => {
            let of_folder = [Spoiled::LeaderEpochs, Spoiled::PartitionMetadata];
            let shared = [
                Spoiled::HighWatermarks,
                Spoiled::RecoveryPoints,
                Spoiled::LogStartOffsets,
            ];
            let numbers = || POSITIONS.map(Some).into_iter().chain([None]);
            let spoilings = |file| numbers().map(move |number| event!(SpoilFile { file, number }));
            of_folder.into_iter().chain(shared).flat_map(spoilings).collect()
        }
        Fault::Roll => vec![event!(Roll {})],
        _ => Vec::new(),
    }
}
