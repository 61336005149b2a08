//! Performs and compares the lines of a recording about damaged disks.

mod clients;
mod faults;
mod log_lines;
mod readings;

use std::collections::{BTreeMap, BTreeSet};

use models::terms::disks::DirectoryIndex;
use models::terms::ids::{Offset, Partition};
use sim_cluster::{NotModelled, Ticket};
use sim_formats::recording::{Block, DiskLine, NodeId, TopicPartition};

use super::Run;
use crate::cells::Thing;
use crate::disk_rows::disk_rows;
use crate::tally::Touched;

/// What a run remembers for the later lines about disks.
#[derive(Default)]
pub(super) struct DiskMemory {
    /// The records that were sent without a wait, by their numbers.
    sent: BTreeMap<(TopicPartition, u32), Ticket>,
    /// The numbers of the records that the model has acknowledged.
    acknowledged: BTreeMap<TopicPartition, BTreeSet<u32>>,
    /// The brokers that run in the recording.
    running: BTreeSet<NodeId>,
    /// Whether each directory had its marker at the last start of its broker.
    markers: BTreeMap<(NodeId, DirectoryIndex), bool>,
    /// The end offset of each log after the last start of its broker.
    loaded_ends: BTreeMap<(NodeId, Partition), Offset>,
    /// The replicas whose directory the recording has shown. That of any other depends on the topics that it leaves out.
    placed: BTreeSet<(NodeId, Partition)>,
    /// The sizes of the directories that have a file system of their own.
    sizes: BTreeMap<(NodeId, DirectoryIndex), u64>,
    wrong_indexes: Vec<WrongIndex>,
}

/// An index with wrong entries, which the model does not have.
struct WrongIndex {
    node: NodeId,
    name: TopicPartition,
    /// The base offset of the next segment.
    end: Offset,
}

impl Run<'_, '_, '_> {
    /// Performs a line at its time, and compares its cells.
    pub(super) fn disk_line(&mut self, block: &Block, content: &DiskLine) {
        self.settle(block.at.saturating_sub(clients::duration(content)));
        self.check_wrong_indexes(block.line);
        let (got, touched) = match content {
            DiskLine::Change(path, change) => (
                self.change_file(block.line, path, *change).map(|()| None),
                faults::touched_by(path),
            ),
            DiskLine::SetDirectories(node, names) => (
                self.cluster.set_directories(*node, names).map(|()| None),
                Touched::Everything,
            ),
            DiskLine::Produce { partition, .. } => (
                self.produce_numbered(block, content),
                Touched::Things(vec![Thing::Topic(partition.topic.clone())]),
            ),
            DiskLine::Place {
                node,
                partition,
                directory,
            } => (
                self.take_place(*node, partition, directory).map(|()| None),
                Touched::Things(vec![Thing::Topic(partition.topic.clone())]),
            ),
            DiskLine::EndedByItself { node, status } => return self.compare_own_end(block.line, *node, *status),
            _ => return self.compare_disk_reading(block, content),
        };
        self.compare_disk_line(block.line, content, got, &touched);
    }

    /// Compares a line with the one that the model has written, if the line has a result.
    fn compare_disk_line(
        &mut self,
        line: usize,
        expected: &DiskLine,
        got: Result<Option<DiskLine>, NotModelled>,
        touched: &Touched,
    ) {
        match got {
            Ok(None) => {}
            Ok(Some(got)) => self.tally.compare(disk_rows(line, expected), disk_rows(0, &got)),
            Err(NotModelled(why)) => self.tally.refuse(line, why, disk_rows(line, expected), touched),
        }
    }
}
