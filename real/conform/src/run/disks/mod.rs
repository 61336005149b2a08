//! Performs and compares the lines of a recording about damaged disks.

mod clients;
mod faults;
mod log_lines;
mod readings;

use sim_cluster::NotModelled;
use sim_formats::recording::{Block, DiskLine};

use super::Run;
use crate::cells::Thing;
use crate::disk_rows::disk_rows;
use crate::tally::Touched;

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
