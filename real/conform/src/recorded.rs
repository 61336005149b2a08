//! Converts a recording to rows: the blocks, and the changes of each partition.

use std::collections::BTreeMap;

use sim_formats::recording::{
    Block, ClientRun, Content, Disk, MetadataRecord, Observed, PartitionState, Recording, ToolRun,
};
use sim_tools::deployment::Process;
use sim_tools::ids::TopicPartition;

use super::cells::{Kind, Row, Thing, node_of};
use super::changes::Seen;
use super::disk_rows::{disk_rows, partition_row};
use super::history::{history, records};
use super::output_rows::{Output, output_rows};
use super::request;
use super::state_rows::{
    assignment_rows, call_row, epoch_rows, file_rows, log_rows, metadata_row, placement_rows, quorum_row, read_rows,
    truncation_of, truncation_row, znode_row,
};

/// The type of a record with a setting.
pub(crate) const CONFIG_RECORD: &str = "CONFIG_RECORD";
/// The type of a record that clears the ELR of a topic, or of all.
pub(crate) const CLEAR_ELR_RECORD: &str = "CLEAR_ELR_RECORD";

/// Whether these records of the metadata log are an excerpt with settings only. Else they are one without settings.
pub(crate) fn shows_settings(group: &[Block]) -> bool {
    group
        .iter()
        .any(|block| matches!(&block.content, Content::Disk(Disk::Metadata(record)) if record.kind == CONFIG_RECORD))
}

/// Whether a record of the metadata log belongs into an excerpt of this kind.
pub(crate) fn is_shown(record: &MetadataRecord, with_settings: bool) -> bool {
    match record.kind.as_str() {
        CONFIG_RECORD => with_settings,
        CLEAR_ELR_RECORD => true,
        _ => !with_settings,
    }
}

/// The cells of a command as recorded.
pub(crate) fn command_rows(line: usize, command: &ToolRun) -> Vec<Row> {
    let output = Output {
        stdout: command.stdout.clone(),
        stderr: command.stderr.clone(),
        exit: command.exit,
    };
    output_rows(line, command, &output, &request::named(&command.words))
}

/// Returns a cell for each of these results of a client's action.
pub(crate) fn client_rows(line: usize, run: &ClientRun, results: &[String]) -> Vec<Row> {
    let about = request::named_by_client(run);
    let row = |text| Row::new(line, Kind::Answer, &run.name, &about[..about.len().min(1)]).with("", text);
    results.iter().map(row).collect()
}

/// The cells of a block as recorded.
pub(crate) fn block_rows(block: &Block) -> Vec<Row> {
    let line = block.line;
    match &block.content {
        Content::Process(_) | Content::Relabel { .. } | Content::End | Content::Remark(_) => Vec::new(),
        Content::Command(command) => command_rows(line, command),
        Content::Client(run) => client_rows(line, run, &run.result),
        Content::Observed(Observed::Member { member, call }) => vec![call_row(line, member, call)],
        Content::Observed(_) => change_row(block)
            .into_iter()
            .chain(ended_row(block).map(|(_, row)| row))
            .collect(),
        Content::LogLine { node, text } => truncation_of(text)
            .map(|(partition, offset)| truncation_row(line, *node, &partition, offset))
            .into_iter()
            .collect(),
        Content::Unparsed { text, .. } => vec![Row::new(line, Kind::Tool, "unknown line", &[]).with("", text)],
        Content::DiskLine(content) => disk_rows(line, content),
        Content::Disk(disk) => match disk {
            Disk::Checkpoint { .. } | Disk::Committed(_) => Vec::new(),
            Disk::LeaderEpochs {
                node,
                partition,
                entries,
            } => epoch_rows(line, *node, partition, entries),
            Disk::Log {
                node,
                partition,
                base_offset,
                batches,
            } => log_rows(line, *node, partition, *base_offset, batches),
            Disk::Files {
                node, partition, files, ..
            } => file_rows(line, *node, partition, files),
            Disk::QuorumState { node, fields } => vec![quorum_row(line, *node, fields)],
            Disk::Metadata(record) => vec![metadata_row(line, record)],
            Disk::Znode { path, content } => vec![znode_row(line, path, content.as_ref())],
            Disk::Assignment { member, partitions } => assignment_rows(line, member, partitions),
            Disk::Read { member, offsets } => read_rows(line, member, offsets),
            Disk::Placement { topic, replicas } => placement_rows(line, topic, replicas),
        },
    }
}

/// The cells of a recording, block by block.
pub(crate) fn all_rows(recording: &Recording) -> Vec<Row> {
    recording.blocks.iter().flat_map(block_rows).collect()
}

/// The cells of a change.
pub(crate) fn change_row(block: &Block) -> Option<Row> {
    let Content::Observed(Observed::Change { partition, new, .. }) = &block.content else {
        return None;
    };
    let row = partition_row(block.line, Kind::Change, partition, "");
    Some(
        row.with("leader", new.leader)
            .with("epoch", new.epoch)
            .with("isr", new.isr_text()),
    )
}

/// The cell of a process that ended.
pub(crate) fn ended_row(block: &Block) -> Option<(Process, Row)> {
    let Content::Observed(Observed::Ended(process)) = &block.content else {
        return None;
    };
    Some((*process, process_row(block.line, *process)))
}

/// The cell of an end of this process.
pub(crate) fn process_row(line: usize, process: Process) -> Row {
    let about = node_of(&process).map(Thing::Node);
    Row::new(line, Kind::Change, format!("process {process}"), about.as_slice()).with("", "ended")
}

/// Returns the recorded states of each partition that changed in the recording or in the model. Internal topics are not watched.
pub(crate) fn seen<'a>(
    recording: &'a Recording,
    model: &'a BTreeMap<TopicPartition, Vec<PartitionState>>,
) -> impl Iterator<Item = Seen<'a>> {
    let logged = history(records(recording));
    let last_line = recording.blocks.last().map_or(0, |b| b.line);
    let entry = |partition: &'a TopicPartition, initial: &PartitionState| Seen {
        partition,
        changes: Vec::new(),
        initial: initial.clone(),
        logged: logged.get(partition).into_iter().flatten().cloned().collect(),
        writes: writes(recording, partition),
        last_line,
    };
    let mut seen: BTreeMap<&TopicPartition, Seen<'_>> = BTreeMap::new();
    for block in &recording.blocks {
        if let Content::Observed(Observed::Change { partition, old, new }) = &block.content {
            let seen = seen.entry(partition).or_insert_with(|| entry(partition, old));
            seen.changes.push((block.line, new.clone()));
        }
    }
    for (partition, states) in model.iter().filter(|(partition, _)| !partition.topic.starts_with("__")) {
        if let Some(first) = states.first() {
            seen.entry(partition).or_insert_with(|| entry(partition, first));
        }
    }
    seen.into_values()
}

/// The highest version that the recording shows of the partition's znode.
fn writes(recording: &Recording, partition: &TopicPartition) -> usize {
    let path = format!(
        "/brokers/topics/{}/partitions/{}/state",
        partition.topic, partition.partition
    );
    let versions = recording.blocks.iter().filter_map(|block| match &block.content {
        Content::Disk(Disk::Znode {
            path: p,
            content: Some((version, _)),
        }) if *p == path => usize::try_from(*version).ok(),
        _ => None,
    });
    versions.max().unwrap_or(0)
}

/// Whether the script continued while these processes were still stopping. They got the order in this line.
pub fn outlast_next_step(recording: &Recording, line: usize, processes: &[Process]) -> bool {
    let ended =
        |block: &Block| matches!(&block.content, Content::Observed(Observed::Ended(id)) if processes.contains(id));
    let is_step = |block: &Block| {
        !matches!(
            block.content,
            Content::Observed(_) | Content::Remark(_) | Content::Unparsed { .. }
        )
    };
    let mut later = recording.blocks.iter().filter(|block| block.line > line);
    later.find(|block| ended(block) || is_step(block)).is_some_and(is_step) && later.any(ended)
}
