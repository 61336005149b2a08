//! Compares readings of disks, logs and ZooKeeper, and the changes of partitions.

use std::collections::{BTreeMap, BTreeSet};

use sim_cluster::NotModelled;
use sim_formats::recording::{Block, Content, Disk, PartitionState};
use sim_tools::deployment::Process;
use sim_tools::ids::{NodeId, TopicPartition};

use super::Run;
use crate::cells::{Kind, Row};
use crate::changes;
use crate::free_changes::remove_free_changes;
use crate::recorded::{block_rows, change_row, ended_row, is_shown, process_row, seen, shows_settings};
use crate::state_rows::{
    epoch_rows, file_rows, log_rows, metadata_row, placement_rows, quorum_row, truncation_row, znode_row,
};
use crate::tally::Touched;

impl Run<'_, '_, '_> {
    /// Compares a reading of disks, of ZooKeeper, or of group members.
    pub(super) fn reading(&mut self, group: &[Block], disk: &Disk) {
        let cluster = &mut self.cluster;
        let got = match disk {
            Disk::Checkpoint { node, .. } => {
                return self
                    .tally
                    .skip(group[0].line, Kind::Log, format!("a checkpoint file of node {node}"));
            }
            Disk::Committed(_) => {
                cluster.commit_all();
                return;
            }
            Disk::Metadata(_) => {
                let with_settings = shows_settings(group);
                let shown = cluster.metadata().iter();
                let shown = shown.filter(|record| is_shown(record, with_settings));
                Ok(shown.map(|record| metadata_row(0, record)).collect())
            }
            Disk::Log { node, partition, .. } => {
                let segments = cluster.batches(*node, partition).unwrap_or_default().into_iter();
                let rows = segments.flat_map(|(base, batches)| log_rows(0, *node, partition, base, &batches));
                Ok(rows.collect())
            }
            Disk::LeaderEpochs { node, partition, .. } => {
                let epochs = cluster.leader_epochs(*node, partition);
                Ok(epoch_rows(0, *node, partition, &epochs))
            }
            Disk::QuorumState { node, .. } => {
                let fields = cluster.quorum_state(*node);
                fields.map(|fields| vec![quorum_row(0, *node, &fields)])
            }
            Disk::Znode { path, .. } => {
                let content = cluster.znode(path);
                content.map(|content| vec![znode_row(0, path, content.as_ref())])
            }
            Disk::Placement { topic, .. } => {
                let replicas = cluster.placement(topic);
                replicas.map(|replicas| placement_rows(0, topic, &replicas))
            }
            Disk::Files { node, partition, .. } => {
                let files = cluster.files(*node, partition).unwrap_or_default();
                Ok(file_rows(0, *node, partition, &files))
            }
            Disk::Assignment { member, .. } => Ok(self.assignment(member)),
            Disk::Read { member, .. } => Ok(self.reads(member)),
        };
        let expected = group.iter().flat_map(block_rows).collect();
        match got {
            Ok(got) => self.tally.compare(expected, got),
            Err(NotModelled(why)) => self.tally.refuse(group[0].line, why, expected, &Touched::Nothing),
        }
    }

    /// Compares the lines of a node's log that state something which the model has, and counts the others as not compared.
    pub(super) fn log_lines(&mut self, group: &[Block], node: NodeId) {
        for block in group.iter().filter(|block| block_rows(block).is_empty()) {
            match &block.content {
                Content::LogLine { text, .. } if self.is_about_disks => self.compare_log_line(block.line, node, text),
                _ => self
                    .tally
                    .skip(block.line, Kind::Log, format!("a line of the log of node {node}")),
            }
        }
        self.truncations(group, node);
    }

    /// Compares the truncations in log lines with the last ones of the model. A recording lacks the first ones.
    fn truncations(&mut self, group: &[Block], node: NodeId) {
        let expected = group.iter().flat_map(block_rows).collect::<Vec<Row>>();
        let all = self.cluster.truncations(node);
        let rows = all
            .iter()
            .map(|(partition, offset)| truncation_row(0, node, partition, *offset));
        let rows: Vec<Row> = rows.collect();
        let wanted: BTreeSet<&str> = expected.iter().map(|row| row.name.as_str()).collect();
        let last = wanted.into_iter().flat_map(|name| {
            let count = expected.iter().filter(|row| row.name == name).count();
            let of_name: Vec<Row> = rows.iter().filter(|row| row.name == name).cloned().collect();
            of_name[of_name.len().saturating_sub(count)..].to_vec()
        });
        let last = last.collect();
        self.tally.compare(expected, last);
    }

    pub(super) fn unparsed(&mut self, block: &Block, text: &str, why: &str) {
        let acts = text.starts_with("==") || text.starts_with('$') || text.starts_with('>');
        let touched = if acts { Touched::Everything } else { Touched::Nothing };
        self.tally.refuse(block.line, why, block_rows(block), &touched);
    }

    /// Compares the changes of partitions and the ends of processes after the last step.
    pub(super) fn compare_changes(&mut self) {
        let mut expected = Vec::new();
        let mut got = Vec::new();
        let mut ends: BTreeMap<Process, usize> = BTreeMap::new();
        for row in self.recording.blocks.iter().flat_map(ended_row) {
            expected.push(row.1);
            *ends.entry(row.0).or_default() += 1;
        }
        for (process, times) in ends {
            let row = process_row(0, process);
            got.extend(vec![row; self.cluster.ended(process).min(times)]);
        }
        self.tally.compare(expected, got);
        // A recording without any change did not watch them.
        if self.recording.blocks.iter().find_map(change_row).is_none() {
            return;
        }
        let mut states: BTreeMap<TopicPartition, Vec<PartitionState>> = BTreeMap::new();
        for change in self.cluster.changes() {
            let states = states.entry(change.partition.clone()).or_default();
            states.push(change.state.clone());
        }
        for mut seen in seen(self.recording, &states) {
            let mut model = states.get(seen.partition).cloned().unwrap_or_default();
            if self.is_about_disks {
                remove_free_changes(&mut self.tally, &mut seen, &mut model);
            }
            changes::compare(&mut self.tally, &seen, &model);
        }
    }
}
