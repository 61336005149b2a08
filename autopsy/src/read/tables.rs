//! Reads the small files: outputs of Kafka's tools, checkpoints, and the ends of segments of topics.

use std::io;
use std::path::Path;

use models::metadata::PartitionState;
use models::terms::ids::{BrokerId, Brokers};
use sim_tools::tools::pasted;
use sim_tools::tools::view::PartitionView;

use super::cluster_ids::ClusterIds;
use super::files::{self, Input};
use super::owners::{FileOwners, NO_OWNER};
use super::words::{value, word};
use super::{dump, segment};
use crate::evidence::Replica;
use crate::file_kind::FileKind;
use crate::history::{EmptyLogCause, History, Reason, Source, Step, empty_state};
use crate::judge;

/// The records by which the copy of the metadata log may be behind the quorum without a note. The controller writes two a
/// second.
const BEHIND_MAX: i64 = 120;

/// Reads `meta.properties`.
pub(super) fn identity(path: &Path, owners: &mut FileOwners, clusters: &mut ClusterIds) -> io::Result<()> {
    let text = files::text(path)?;
    if let Some(id) = value(&text, "node.id=").or_else(|| value(&text, "broker.id=")) {
        owners.observe(path, BrokerId(id));
    }
    word(&text, "cluster.id=")
        .into_iter()
        .for_each(|id| clusters.observe(id, path));
    Ok(())
}

/// Reads the output of `kafka-metadata-quorum describe`, with `--status` or `--replication`.
pub(super) fn quorum(path: &Path, clusters: &mut ClusterIds, history: &mut History) -> io::Result<()> {
    let text = files::text(path)?;
    word(&text, "ClusterId:")
        .into_iter()
        .for_each(|id| clusters.observe(id, path));
    let mut rows = text.lines().map(|line| line.split_whitespace().collect::<Vec<_>>());
    let columns = rows.find(|row| row.first() == Some(&"NodeId")).unwrap_or_default();
    let column = |name: &str| columns.iter().position(|other| *other == name);
    let cell = |row: &[&str], name: &str| row.get(column(name)?)?.parse::<i64>().ok();
    let rows: Vec<Vec<&str>> = rows.collect();
    let leader = rows.iter().find(|row| row.last() == Some(&"Leader"));
    let end = value::<i64>(&text, "HighWatermark:").or_else(|| cell(leader?, "LogEndOffset"));
    let active = value::<i64>(&text, "LeaderId:").or_else(|| cell(leader?, "NodeId"));
    let behind = end.map_or(0, |end| end.saturating_sub(history.log.next));
    match (history.log.start, active) {
        (Some(_), _) if behind > BEHIND_MAX => history.notes.push(format!(
            "The copy of the metadata log is {behind} records behind the quorum. Copy it again from the active controller."
        )),
        (None, Some(active @ 0..)) => history.notes.push(format!(
            "The quorum works, and controller {active} is active. It has the newest copy of the metadata log."
        )),
        _ => {}
    }
    for row in rows.iter().filter(|row| row.last() == Some(&"Follower")) {
        if let Some((id, lag)) = cell(row, "NodeId").zip(cell(row, "Lag").filter(|lag| *lag > BEHIND_MAX)) {
            history.notes.push(format!(
                "Controller {id} is {lag} records behind. Its own logs would show why."
            ));
        }
    }
    Ok(())
}

/// Reads the output of `kafka-topics --describe`. A state that no other file has is taken as the newest.
pub(super) fn topics(path: &Path, history: &mut History) -> io::Result<()> {
    let table = pasted::parse(&files::text(path)?);
    if !table.unread.is_empty() {
        history.note_file(path, "has rows that are missing or cannot be read");
    }
    let (now, mut newer, mut foreign) = (history.end(), 0, 0);
    for view in table.topics.iter().map(|topic| &topic.view) {
        view.id.into_iter().for_each(|id| history.identify(&view.name, id));
        let is_whole = history.log.is_whole;
        let known = history.topics.get(&view.name);
        if known.map_or(is_whole, |topic| {
            topic.id.zip(view.id).is_some_and(|(one, other)| one != other)
        }) {
            foreign += 1;
            continue;
        }
        let topic = history.topic(&view.name);
        let mut shown = crate::history::Settings::default();
        for config in &view.configs {
            shown.set(&config.name, Some(&config.value));
        }
        topic.settings = if is_whole {
            topic.settings
        } else {
            shown.or(topic.settings)
        };
        topic.shown = shown;
        for row in &view.partitions {
            let partition = topic.partitions.entry(row.partition.0 as _).or_default();
            let state = state(row);
            // Brokers report a leader as none while its broker is fenced, and old tools print no ELR.
            let is_shown = |step: &Step| {
                let known = &step.state;
                (known.leader, &known.replicas) == (state.leader, &state.replicas)
                    && judge::is_same_set(&known.isr, &state.isr)
            };
            match partition.source {
                Source::Metadata if partition.steps.iter().any(is_shown) => continue,
                Source::Metadata if !partition.steps.is_empty() => newer += 1,
                _ if partition.steps.last().is_some_and(is_shown) => {
                    partition.steps.last_mut().expect("it has a step").state = state;
                    partition.source = Source::Table;
                    continue;
                }
                _ => {}
            }
            let has_past = !partition.steps.is_empty();
            let is_suspect = |id: &BrokerId| !has_past && state.adding.contains(id);
            let suspects: Brokers = state.elr.iter().copied().filter(is_suspect).collect();
            partition.push(Step::new(now, state, partition.epochs, Reason::First));
            suspects
                .iter()
                .for_each(|id| partition.mark(*id, EmptyLogCause::Removed));
            partition.source = Source::Table;
        }
    }
    if newer > 0 {
        history.note_file(
            path,
            "has states that the metadata log lacks, and is taken as the newer file",
        );
    }
    if foreign > 0 {
        history.note_file(path, "has topics that the other files lack, which are left out");
    }
    Ok(())
}

fn state(row: &PartitionView) -> PartitionState {
    let ids = |list: &[sim_tools::tools::BrokerId]| list.iter().map(|id| BrokerId(id.0 as _)).collect();
    let moving = row.reassignment.as_ref();
    PartitionState {
        leader: row.leader.map(|id| BrokerId(id.0 as _)),
        replicas: ids(&row.replicas),
        isr: ids(&row.isr),
        elr: ids(&row.elr),
        last_known_elr: ids(&row.last_known_elr),
        adding: ids(moving.map_or(&[], |moving| &moving.adding)),
        removing: ids(moving.map_or(&[], |moving| &moving.removing)),
        ..empty_state()
    }
}

/// Reads a checkpoint or a segment of a topic.
pub(super) fn of_replica(input: &Input, owners: &FileOwners, history: &mut History) -> io::Result<()> {
    let path = &input.path;
    let folder = path.parent().map_or("", files::name);
    if input.kind != FileKind::HighWatermarks && input.kind != FileKind::DataDump && files::partition(folder).is_none()
    {
        let is_aside = ["-delete", "-stray", "-future", "metadata-0"]
            .iter()
            .any(|end| folder.ends_with(end));
        if !is_aside {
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
    let end_of = |end: Option<i64>| {
        move |replica: &mut Replica| replica.data_end = replica.data_end.max(end.and_then(|end| end.try_into().ok()))
    };
    match input.kind {
        FileKind::Data => change(folder, &end_of(segment::end(path)?)),
        FileKind::DataDump => dump::data_end(path)?
            .into_iter()
            .for_each(|(name, end)| change(&name, &end_of(Some(end)))),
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

/// Returns the entries of a checkpoint file, if it has as many as it announces.
fn entries(text: &str) -> io::Result<Vec<Vec<&str>>> {
    let mut lines = text.lines().skip(1);
    let count: Option<usize> = lines.next().and_then(|count| count.trim().parse().ok());
    let rows = lines.map(|line| line.split_whitespace().collect::<Vec<_>>());
    let rows: Vec<Vec<&str>> = rows.filter(|row| !row.is_empty()).collect();
    match count == Some(rows.len()) {
        true => Ok(rows),
        false => Err(io::ErrorKind::UnexpectedEof.into()),
    }
}
