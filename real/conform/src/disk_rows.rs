//! The lines of recordings about damaged disks, as rows. The model's results are first converted to such lines.

use std::collections::BTreeSet;

use models::coordinator::group::assignor::Library;
use sim_formats::recording::{
    Content, DiskLine, Folder, NumberedRecord, RecordCounts, Recording, records_text, results_text,
};
use sim_tools::ids::{NodeId, TopicPartition};
use sim_tools::tools::output::comma_list;

use super::cells::{Kind, Row, Thing};

/// The field with the number of acknowledged records that no replica has.
pub(crate) const LOST: &str = "in none";
/// The value of a process that has ended without an order.
pub(crate) const ENDED_BY_ITSELF: &str = "ended by itself";

/// Returns true if a recording is about damaged disks.
pub(crate) fn has_disk_lines(recording: &Recording) -> bool {
    let mut blocks = recording.blocks.iter();
    blocks.any(|block| matches!(block.content, Content::DiskLine(_)))
}

/// Returns a row without cells about a partition.
pub(crate) fn partition_row(line: usize, kind: Kind, partition: &TopicPartition, what: &str) -> Row {
    let name = format!("{partition} {what}");
    Row::new(line, kind, name.trim_end(), &[Thing::Topic(partition.topic.clone())])
}

/// Returns a row without cells about a replica.
pub(crate) fn replica_row(line: usize, node: NodeId, partition: &TopicPartition, what: &str) -> Row {
    let name = format!("node {node} {partition} {what}");
    let about = [Thing::Topic(partition.topic.clone()), Thing::Node(node)];
    Row::new(line, Kind::Log, name.trim_end(), &about)
}

/// Returns a row without cells about a log directory.
pub(crate) fn directory_row(line: usize, node: NodeId, directory: &str) -> Row {
    Row::new(
        line,
        Kind::Log,
        format!("node {node} {directory}"),
        &[Thing::Node(node)],
    )
}

/// Returns the cell that says whether a process runs.
pub(crate) fn life_row(line: usize, node: NodeId, value: &str) -> Row {
    Row::new(line, Kind::Change, format!("process {node}"), &[Thing::Node(node)]).with("", value)
}

/// Returns the cells of a line.
pub(crate) fn disk_rows(line: usize, content: &DiskLine) -> Vec<Row> {
    let row = match content {
        DiskLine::Produce { partition, results, .. } if !results.is_empty() => {
            partition_row(line, Kind::Answer, partition, "produce").with("", results_text(results))
        }
        DiskLine::Consume {
            partition,
            library,
            records,
            error,
            ..
        } => partition_row(line, Kind::Answer, partition, "consume")
            .with("records", bracketed(records, false))
            .with("error", error_name(*library, error.as_deref())),
        DiskLine::EndedByItself { node, .. } => life_row(line, *node, ENDED_BY_ITSELF),
        DiskLine::Folders {
            nodes,
            partition,
            folders,
        } => {
            let row = |node: &NodeId| with_folders(replica_row(line, *node, partition, ""), folders);
            return nodes.iter().map(row).collect();
        }
        DiskLine::Marker {
            node,
            directory,
            exists,
        } => directory_row(line, *node, directory).with("marker", if *exists { "exists" } else { "absent" }),
        DiskLine::FreeSpace { node, directory, bytes } => {
            directory_row(line, *node, directory).with("space", if *bytes == 0 { "full" } else { "not full" })
        }
        DiskLine::RecoveryPoints(node, offsets) => {
            let distinct: BTreeSet<&u32> = offsets.iter().collect();
            let texts: Vec<String> = distinct.iter().map(ToString::to_string).collect();
            directory_row(line, *node, "recovery points").with("", texts.join(","))
        }
        DiskLine::State {
            partition,
            leader,
            isr,
            elr,
            last_known,
        } => partition_row(line, Kind::Table, partition, "")
            .with("leader", leader)
            .with("isr", sorted(isr))
            .with("elr", sorted(elr))
            .with("last-known", sorted(last_known)),
        DiskLine::Counts(partition, counts) => with_counts(partition_row(line, Kind::Answer, partition, ""), counts),
        _ => return Vec::new(),
    };
    vec![row]
}

/// Returns the class of a Java consumer's exception. The model does not have the names of librdkafka's errors.
fn error_name(library: Library, error: Option<&str>) -> &str {
    match error {
        None => "none",
        Some(text) if library == Library::Java => text.split(':').next().unwrap_or(text),
        Some(_) => "an error",
    }
}

/// These recordings list brokers by their ids.
fn sorted(nodes: &[NodeId]) -> String {
    let mut nodes = nodes.to_vec();
    nodes.sort_unstable();
    format!("[{}]", comma_list(&nodes))
}

fn bracketed(records: &[NumberedRecord], has_unreadable_rest: bool) -> String {
    let text = records_text(records) + if has_unreadable_rest { " ?" } else { "" };
    format!("[{}]", text.trim_start())
}

/// Adds a cell for each segment, and for each directory that is shown.
fn with_folders(mut row: Row, folders: &[Folder]) -> Row {
    for folder in folders {
        let prefix = folder.kind.prefix();
        if let Some(directory) = &folder.directory {
            row = row.with(format!("{prefix}directory"), directory);
        }
        for segment in &folder.segments {
            let contents = bracketed(&segment.records, segment.has_unreadable_rest);
            row = row.with(format!("{prefix}{}.log", segment.base), contents);
        }
    }
    if folders.is_empty() {
        row.with("", "(no folder)")
    } else {
        row
    }
}

fn with_counts(row: Row, counts: &RecordCounts) -> Row {
    let row = row.with("acknowledged", counts.acknowledged).with("read", counts.read);
    let stored = counts.stored.iter();
    let row = stored.fold(row, |row, (node, count)| {
        row.with(format!("in the log of node {node}"), count)
    });
    row.with(LOST, counts.lost)
}
