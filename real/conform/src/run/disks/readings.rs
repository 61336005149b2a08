//! Compares what a recording about damaged disks has read: segments, markers, states of partitions, and counts of records.

use std::collections::BTreeSet;

use models::coordinator::group::assignor::Library;
use models::metadata::PartitionState;
use sim_cluster::NotModelled;
use sim_core::Span;
use sim_formats::recording::{Block, Content, DiskLine, Folder, FolderKind, Observed, RecordCounts};
use sim_tools::ids::{Leader, NodeId, TopicPartition};

use super::faults::WRONG_INDEX;
use crate::cells::Kind;
use crate::disk_rows::{LOST, disk_rows};
use crate::report::Loss;
use crate::run::Run;
use crate::tally::Touched;

/// The time that `kafka-topics --describe` takes. Its line has the time of its end.
const DESCRIBE_TIME: Span = Span::from_ms(500);

impl Run<'_, '_, '_> {
    pub(super) fn compare_disk_reading(&mut self, block: &Block, expected: &DiskLine) {
        let line = block.line;
        let got = match expected {
            DiskLine::Folders {
                nodes,
                partition,
                folders,
            } => {
                return nodes
                    .iter()
                    .for_each(|node| self.compare_folders(line, *node, partition, folders));
            }
            DiskLine::Counts(partition, counts) => return self.compare_counts(line, partition, counts),
            DiskLine::State { partition, .. } => self.described(block, partition, expected),
            _ => self.read_again(expected.clone()),
        };
        self.compare_disk_line(line, expected, got.map(Some), &Touched::Nothing);
    }

    /// Replaces the result of a line by that of the model.
    fn read_again(&self, mut content: DiskLine) -> Result<DiskLine, NotModelled> {
        let cluster = &self.cluster;
        match &mut content {
            DiskLine::Consume { partition, from, .. } if self.reads_wrong_index(partition, *from) => {
                return Err(NotModelled(WRONG_INDEX.to_owned()));
            }
            DiskLine::Consume {
                partition,
                library,
                from,
                records,
                error,
            } => {
                let (read, class) = cluster.read_as(*library, cluster.partition(partition)?, *from);
                (*records, *error) = (read, class.map(str::to_owned));
            }
            DiskLine::Marker {
                node,
                directory,
                exists,
            } => *exists = cluster.has_marker(*node, cluster.directory_index(*node, directory)?),
            DiskLine::FreeSpace { node, directory, bytes } => {
                let directory = cluster.directory(*node, cluster.directory_index(*node, directory)?);
                *bytes = u64::from(!directory.is_some_and(|own| own.is_full));
            }
            DiskLine::RecoveryPoints(node, offsets) => {
                let partitions = cluster.world().config().all_partitions();
                let logs = partitions.filter_map(|partition| cluster.openable_log(*node, partition));
                *offsets = logs.map(|log| log.recovery_base().0).collect();
            }
            _ => return Err(NotModelled("this line is not compared".to_owned())),
        }
        Ok(content)
    }

    fn compare_folders(&mut self, line: usize, node: NodeId, name: &TopicPartition, recorded: &[Folder]) {
        let as_line = |folders| DiskLine::Folders {
            nodes: vec![node],
            partition: name.clone(),
            folders,
        };
        let mut expected = recorded.to_vec();
        let got = self.cluster.partition(name).map(|partition| {
            let current = expected.iter_mut().find(|folder| folder.kind == FolderKind::Current);
            // The first directory that a recording shows for a replica is an input.
            if !self.disks.placed.contains(&(node, partition))
                && let Some(directory) = current.and_then(|folder| folder.directory.take())
            {
                self.take_place(node, name, &directory).ok();
                let what = format!("the directory that node {node} has chosen for {name}");
                self.tally.skip(line, Kind::Log, what);
            }
            let mut folders = self.cluster.folders(node, partition);
            for folder in &mut folders {
                let is_shown = |other: &Folder| other.kind == folder.kind && other.directory.is_some();
                folder.directory = folder.directory.clone().filter(|_| expected.iter().any(is_shown));
            }
            Some(as_line(folders))
        });
        self.compare_disk_line(line, &as_line(expected), got, &Touched::Nothing);
    }

    /// Returns the state of a partition. That is an earlier one if it equals the recorded one, and only the moment decides
    /// between them: the ISR flaps, or the recording has a change while the tool runs.
    fn described(&self, block: &Block, name: &TopicPartition, expected: &DiskLine) -> Result<DiskLine, NotModelled> {
        let history = self.cluster.history(self.cluster.partition(name)?);
        let as_line = |state: &PartitionState| DiskLine::State {
            partition: name.clone(),
            leader: Leader(state.leader),
            isr: state.isr.to_vec(),
            elr: state.elr.to_vec(),
            last_known: state.last_known_elr.to_vec(),
        };
        let fits = |state: &PartitionState| disk_rows(0, &as_line(state)) == disk_rows(0, expected);
        let [earlier @ .., (_, current)] = history else {
            return Err(NotModelled(format!("there is no partition {name}")));
        };
        let lag = self.cluster.world().config().times.lag;
        let since = self.cluster.time().saturating_sub(lag * 2);
        let recent = history.iter().filter(|(at, _)| *at >= since);
        let recurs = recent.filter(|(_, state)| state.leader_epoch == current.leader_epoch && fits(state));
        let is_changing = self.recording.blocks.iter().any(|other| {
            matches!(&other.content, Content::Observed(Observed::Change { partition, .. }) if partition == name)
                && other.at + DESCRIBE_TIME >= block.at
                && other.at <= block.at
        });
        let was_so = is_changing && earlier.last().is_some_and(|(_, state)| fits(state));
        Ok(if was_so || recurs.count() > 1 {
            expected.clone()
        } else {
            as_line(current)
        })
    }

    fn compare_counts(&mut self, line: usize, name: &TopicPartition, expected: &RecordCounts) {
        let as_rows = |line, counts: &RecordCounts| disk_rows(line, &DiskLine::Counts(name.clone(), counts.clone()));
        let mut rows = as_rows(line, expected);
        let got = self.counts(name, expected);
        match &got {
            Err(NotModelled(why)) => self.tally.refuse(line, why, rows, &Touched::Nothing),
            Ok(counts) => {
                let mut got_rows = as_rows(0, counts);
                if self.reads_wrong_index(name, None) {
                    let mut read = rows[0].clone();
                    read.cells.retain(|(field, _)| field == "read");
                    self.tally.refuse(line, WRONG_INDEX, vec![read], &Touched::Nothing);
                    for row in rows.iter_mut().chain(&mut got_rows) {
                        row.cells.retain(|(field, _)| field != "read");
                    }
                }
                self.tally.compare(rows, got_rows);
            }
        }
        let mut differences = self.tally.differ.iter();
        let is_unknown = differences.any(|cell| cell.line == line && cell.what.ends_with(LOST) && cell.got.is_none());
        let lost = got.ok().filter(|_| !is_unknown).map(|counts| counts.lost);
        if expected.lost > 0 {
            self.tally.losses.push(Loss {
                line,
                partition: name.to_string(),
                expected: expected.lost,
                got: lost,
            });
        }
    }

    /// Counts the records that the model has acknowledged, on the nodes of a recorded line.
    fn counts(&self, name: &TopicPartition, recorded: &RecordCounts) -> Result<RecordCounts, NotModelled> {
        let partition = self.cluster.partition(name)?;
        let acknowledged = self.disks.acknowledged.get(name).cloned().unwrap_or_default();
        let (records, _) = self.cluster.read_as(Library::Java, partition, None);
        let read: BTreeSet<u32> = records.iter().filter_map(|record| record.number).collect();
        let (mut counts, mut lost) = (recorded.clone(), acknowledged.clone());
        for (node, count) in &mut counts.stored {
            let intact = self.cluster.intact_records(*node, partition);
            *count = intact.intersection(&acknowledged).count();
            lost.retain(|number| !intact.contains(number));
        }
        counts.acknowledged = acknowledged.len();
        counts.read = read.intersection(&acknowledged).count();
        counts.lost = lost.len();
        Ok(counts)
    }
}
