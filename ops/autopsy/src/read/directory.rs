//! Reads the files of a log directory: `meta.properties`, checkpoints, and the segments of topics.

use std::collections::{BTreeMap, BTreeSet};
use std::io;
use std::path::{Path, PathBuf};

use models::terms::disks::CheckpointFile;
use models::terms::ids::BrokerId;
use sim_tools::command::data_paths::{MARKER_FILE, TOPIC_ID_FILE};
use sim_tools::ids::TopicId;

use super::cluster_ids::ClusterIds;
use super::files::{self, Input};
use super::owners::{FileOwners, NO_OWNER};
use super::words::{value, word};
use super::{data_dump, segment};
use crate::evidence::Replica;
use crate::file_kind::FileKind;
use crate::history::{History, PartitionEntry, Step, Stray};
use crate::record::DirectoryId;
use crate::stored_log::{Loading, StoredLog, StoredSegment};

/// Reads `meta.properties`.
pub(super) fn identity(
    path: &Path,
    owners: &mut FileOwners,
    clusters: &mut ClusterIds,
    history: &mut History,
) -> io::Result<()> {
    let text = files::text(path)?;
    if let Some(id) = value(&text, "node.id=").or_else(|| value(&text, "broker.id=")) {
        owners.observe(path, BrokerId(id));
        let directory = value::<TopicId>(&text, "directory.id=").map(|id| DirectoryId(id.0));
        history
            .processes
            .entry(BrokerId(id))
            .or_default()
            .directories
            .extend(directory);
    }
    history.control.has_zookeeper |= word(&text, "version=") == Some("0");
    if let Some(id) = word(&text, "cluster.id=") {
        clusters.observe(id, path);
    }
    Ok(())
}

/// Leaves out the segments that a start removes or ignores, because they are no part of the log.
pub(super) fn drop_deleted(inputs: &mut Vec<Input>, owners: &FileOwners, history: &mut History) {
    let ends_with = |input: &Input, end| input.kind == FileKind::Data && files::name(&input.path).ends_with(end);
    // Beside plain segments, a compressed one was not packed for the copy, but on the broker, which ignores it.
    let plain = inputs.iter().filter(|input| ends_with(input, ".log"));
    let folders: BTreeSet<PathBuf> = plain.map(|input| input.path.with_file_name("")).collect();
    let is_packed = |input: &Input| ends_with(input, ".gz") && folders.contains(&input.path.with_file_name(""));
    inputs.retain(|input| !ends_with(input, ".cleaned") && !is_packed(input));
    for input in inputs.extract_if(.., |input| ends_with(input, ".deleted")) {
        if let Some(folder) = input.path.parent()
            && let Some(id) = folder.parent().and_then(|directory| owners.of(directory))
            && let Some((topic, index)) = files::partition(files::name(folder))
            && let Some(partition) = history.partition_named_in_file(topic, index)
        {
            partition.replicas.entry(id).or_default().has_deleted_segments = true;
        }
    }
}

/// Keeps only the best folder if a broker has a partition twice: by the last epoch, the end, and the number of intact records.
pub(super) fn drop_duplicates(inputs: &mut Vec<Input>, owners: &FileOwners, history: &mut History) {
    let segments: Vec<PathBuf> = files::of_kind(inputs, FileKind::Data).map(Path::to_owned).collect();
    let mut copies: BTreeMap<_, BTreeSet<&Path>> = BTreeMap::new();
    for folder in segments.iter().filter_map(|path| path.parent()) {
        let owner = folder.parent().and_then(|directory| owners.of(directory));
        if let Some(replica) = owner.zip(files::partition(files::name(folder))) {
            copies.entry(replica).or_default().insert(folder);
        }
    }
    for ((id, (topic, index)), folders) in copies.into_iter().filter(|(_, folders)| folders.len() > 1) {
        let entry = history.entry_of(topic, index);
        let best = folders.iter().max_by_key(|folder| {
            let metadata = files::text(&folder.join(TOPIC_ID_FILE)).unwrap_or_default();
            let is_current = !entry.is_some_and(|entry| is_foreign(entry, value(&metadata, "topic_id:")));
            let mut log = StoredLog::default();
            let paths = segments.iter().filter(|path| path.starts_with(folder));
            log.segments
                .extend(paths.filter_map(|path| segment::verified(path).ok()?));
            let runs = log.kept(Loading::default()).runs;
            let count: u64 = runs.iter().map(|run| run.offsets.end - run.offsets.start).sum();
            (is_current, runs.last().map(|run| (run.epoch, run.offsets.end)), count)
        });
        let process = history.processes.entry(id).or_default();
        for folder in folders.iter().filter(|folder| Some(*folder) != best) {
            inputs.retain(|input| !input.path.starts_with(folder));
            process.duplicates.push(files::shown(folder));
        }
    }
}

/// Reads a segment in a folder such as `orders-0.ID-stray`.
fn stray(path: &Path, folder: &str, owners: &FileOwners, history: &mut History) -> io::Result<()> {
    let name = folder.rsplit_once('.').and_then(|(name, _)| files::partition(name));
    let owner = path
        .parent()
        .and_then(Path::parent)
        .and_then(|directory| owners.of(directory));
    if let Some(((name, index), id)) = name.zip(owner) {
        let metadata = files::text(&path.with_file_name("partition.metadata")).unwrap_or_default();
        let stray = Stray {
            at: None,
            topic: value(&metadata, "topic_id:"),
            end: segment::end(path)?.and_then(|end| end.try_into().ok()).unwrap_or(0),
        };
        history.removals.add_stray((name.to_owned(), index, id), stray);
    }
    Ok(())
}

/// Reads a checkpoint or a segment of a topic.
pub(super) fn of_replica(input: &Input, owners: &FileOwners, history: &mut History) -> io::Result<()> {
    let path = &input.path;
    let folder = path.parent().map_or("", files::name);
    if input.kind == FileKind::Data && folder.ends_with("-stray") {
        return stray(path, folder, owners, history);
    }
    if input.kind != FileKind::HighWatermarks && input.kind != FileKind::DataDump && files::partition(folder).is_none()
    {
        if files::split_suffix(folder).1.is_empty() && !folder.ends_with("metadata-0") {
            history.note_file(
                path,
                "does not show its partition: keep it in the folder of the partition",
            );
        }
        return Ok(());
    }
    let from = if input.kind == FileKind::Data {
        path.parent().and_then(Path::parent)
    } else {
        None
    };
    let Some(id) = owners.of(from.unwrap_or(path)) else {
        history.note_file(path, NO_OWNER);
        return Ok(());
    };
    let mut change = |name: &str, change: &dyn Fn(&mut Replica)| {
        if let Some(partition) =
            files::partition(name).and_then(|(topic, index)| history.partition_named_in_file(topic, index))
        {
            change(partition.replicas.entry(id).or_default());
        }
    };

    match input.kind {
        FileKind::Data => {
            let end = segment::end(path)?.and_then(|end| end.try_into().ok());
            change(folder, &|replica| replica.data_end = replica.data_end.max(end));
        }
        FileKind::DataDump => dump(path, id, history)?,
        FileKind::LeaderEpochs => {
            let entry = |row: &[&str]| Some((row.first()?.parse().ok()?, row.get(1)?.parse().ok()?));
            let epochs: Option<Vec<(u32, u64)>> = entries(&files::text(path)?)?.iter().map(|row| entry(row)).collect();
            change(folder, &|replica| replica.epochs.clone_from(&epochs));
        }
        _ => {
            for row in entries(&files::text(path)?)? {
                if let [topic, index, offset] = row[..] {
                    change(&format!("{topic}-{index}"), &|replica| {
                        replica.checkpoint = replica.checkpoint.max(offset.parse().ok())
                    });
                }
            }
        }
    }
    Ok(())
}

fn dump(path: &Path, id: BrokerId, history: &mut History) -> io::Result<()> {
    for (name, dumped) in data_dump::read(path)? {
        let Some((topic, index)) = files::partition(&name) else {
            continue;
        };
        let entry = history.entry_of(topic, index);
        if entry.is_some_and(|entry| is_foreign(entry, dumped.topic_id)) {
            discard_log(path, topic, index, id, history);
        } else if let Some(partition) = history.partition_named_in_file(topic, index) {
            let replica = partition.replicas.entry(id).or_default();
            replica.data_end = replica.data_end.max(dumped.end);
            if let Some(log) = dumped.stored() {
                let stored = replica.stored.get_or_insert_default();
                stored.segments.extend(log.segments);
                stored.lacks_topic_id |= log.lacks_topic_id;
            }
        }
    }
    Ok(())
}

/// Verifies all batches of a segment, if its partition may need a new leader, has ever lacked a replica, has a renamed folder, or
/// has records that a person has deleted. `given` has all files.
///
/// That reads each byte, and so it is left out for the other partitions.
pub(super) fn verify_segment(
    path: &Path,
    given: &BTreeSet<PathBuf>,
    owners: &FileOwners,
    history: &mut History,
) -> io::Result<()> {
    let Some((folder, directory)) = path.parent().and_then(|folder| Some((folder, folder.parent()?))) else {
        return Ok(());
    };
    let (name, suffix) = files::split_suffix(files::name(folder));
    let Some(((topic, index), id)) = files::partition(name).zip(owners.of(directory)) else {
        return Ok(());
    };
    let is_needed = |entry: &PartitionEntry<'_>| {
        let mut replicas = entry.partition.replicas.values();
        let has_renamed = !suffix.is_empty() || replicas.any(|replica| !replica.renamed.is_empty());
        // A replica can return to the ISR, and still lack old records.
        let steps = &entry.partition.steps;
        let was_healthy = entry.seems_served() && !steps.is_empty() && steps.iter().all(Step::is_healthy);
        has_renamed || !was_healthy || entry.is_trimmed_on_request()
    };
    let Some(entry) = history.entry_of(topic, index).filter(is_needed) else {
        return Ok(());
    };
    let text_of = |path: PathBuf| files::text(given.get(&path)?).ok();
    let stored_id = text_of(folder.join(TOPIC_ID_FILE)).and_then(|text| value(&text, "topic_id:"));
    if is_foreign(entry, stored_id) {
        if suffix.is_empty() {
            discard_log(path, topic, index, id, history);
        }
        return Ok(());
    }
    let Some((base, segment)) = segment::verified(path)? else {
        return Ok(());
    };
    let recovery_points = text_of(directory.join(CheckpointFile::RecoveryPoints.name()));
    let replica = history.partition_in_line(topic, index).replicas.entry(id).or_default();
    let stored = match suffix {
        "" => replica.stored.get_or_insert_default(),
        _ => replica.renamed.entry(suffix.to_owned()).or_default(),
    };
    stored.segments.insert(base, segment);
    stored.has_index |= given.contains(&folder.join(format!("{base:020}.index")));
    stored.has_topic_id |= given.contains(&folder.join(TOPIC_ID_FILE));
    stored.has_marker |= given.contains(&directory.join(MARKER_FILE));
    let epochs = text_of(folder.join("leader-epoch-checkpoint"));
    stored.has_malformed_epochs = epochs.is_some_and(|text| !text.is_empty() && entries(&text).is_err());
    let own_row = format!("\n{topic} {index} ");
    stored.recovery_point = recovery_points.map(|text| value(&text, &own_row).unwrap_or(0));
    Ok(())
}

/// Whether a log is of an earlier topic with the same name.
fn is_foreign(entry: PartitionEntry<'_>, stored_id: Option<TopicId>) -> bool {
    let ids = stored_id.zip(entry.topic.id);
    !entry.history.log.is_overtaken && ids.is_some_and(|(stored, current)| stored != current)
}

/// The broker was down while its topic was deleted and created again, so it has no record of the new one.
fn discard_log(path: &Path, topic: &str, index: u32, id: BrokerId, history: &mut History) {
    let mut replica = Replica {
        data_end: Some(0),
        ..Replica::default()
    };
    replica.stored.get_or_insert_default().segments = [(0, StoredSegment::new(0))].into();
    history.partition_in_line(topic, index).replicas.insert(id, replica);
    let problem = "has another topic id than its topic has now, so its records do not count";
    history.note_file(path, problem);
}

/// Returns the entries of a checkpoint file, if it has as many as it announces.
fn entries(text: &str) -> io::Result<Vec<Vec<&str>>> {
    let mut lines = text.lines().skip(1);
    let count: Option<usize> = lines.next().and_then(|count| count.trim().parse().ok());
    let rows = lines.map(|line| line.split_whitespace().collect::<Vec<_>>());
    let rows: Vec<Vec<&str>> = rows.filter(|row| !row.is_empty()).collect();
    if count == Some(rows.len()) {
        Ok(rows)
    } else {
        Err(io::ErrorKind::UnexpectedEof.into())
    }
}
