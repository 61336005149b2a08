//! Compares the partitions, reads and rebalances of the consumers of a recording.

use std::collections::BTreeMap;

use sim_formats::recording::{Block, Content, Disk, Observed, Recording};
use sim_tools::command::steps::ConsumerChange;
use sim_tools::ids::TopicPartition;

use super::Run;
use crate::cells::Row;
use crate::joining::joining;
use crate::state_rows::{assignment_rows, call_row, read_rows};

/// Formats ascending offsets as recordings do: `t-0:0-2`, `t-0:5`.
fn ranges((partition, offsets): (&TopicPartition, &Vec<i64>)) -> Vec<String> {
    let range = |run: &[i64]| match run {
        [first, .., last] => format!("{partition}:{first}-{last}"),
        _ => format!("{partition}:{}", run[0]),
    };
    offsets.chunk_by(|one, next| one + 1 == *next).map(range).collect()
}

/// Returns true if a block behind this line is about a member, before another one joins under its name.
fn is_shown_again(recording: &Recording, line: usize, name: &str) -> bool {
    let mut later = recording.blocks.iter().filter(|block| block.line > line);
    let next = later.find_map(|block| match &block.content {
        Content::Client(run) if run.name == name => Some(run.action().and_then(joining).is_none()),
        Content::Disk(Disk::Assignment { member, .. } | Disk::Read { member, .. })
        | Content::Observed(Observed::Member { member, .. }) => (member == name).then_some(true),
        _ => None,
    });
    next.unwrap_or(false)
}

impl Run<'_, '_, '_> {
    /// Makes up for the `leave` lines that earlier recorders omitted, if the `join` in this line has the name of a running member.
    ///
    /// It closes the running member. If the name moves to another group, it also closes the fellow members that no later line shows.
    pub(super) fn add_omitted_leaves(&mut self, line: usize, name: &str, new_group: &str) {
        let Some(group) = self.cluster.group_of(name) else {
            return;
        };
        let has_ended = |other: &&str| {
            let is_fellow = group != new_group && self.cluster.group_of(other) == Some(group);
            *other == name || is_fellow && !is_shown_again(self.recording, line, other)
        };
        let ended: Vec<String> = self.cluster.consumers().filter(has_ended).map(str::to_owned).collect();
        for member in ended {
            self.cluster.change_consumer(&member, ConsumerChange::Close);
        }
    }

    /// Returns the partitions of a consumer.
    pub(super) fn assignment(&self, member: &str) -> Vec<Row> {
        let partitions = self.cluster.partitions_of(member).into_iter();
        assignment_rows(0, member, &partitions.collect::<Vec<_>>())
    }

    /// Returns the records that a consumer has read since the last time.
    pub(super) fn reads(&mut self, member: &str) -> Vec<Row> {
        let mut offsets: BTreeMap<TopicPartition, Vec<i64>> = BTreeMap::new();
        for record in self.cluster.applications_mut().take_received_by(member) {
            offsets.entry(record.partition).or_default().push(record.offset);
        }
        // A member may have read a record twice.
        for own in offsets.values_mut() {
            own.sort_unstable();
            own.dedup();
        }
        read_rows(0, member, &offsets.iter().flat_map(ranges).collect::<Vec<_>>())
    }

    /// Compares the calls of each member in their order. A recording has only errors, or also the calls of rebalance listeners.
    pub(super) fn compare_calls(&mut self) {
        let is_error = |call: &str| call.starts_with("fails ");
        let (mut expected, mut has_listeners) = (Vec::new(), false);
        for Block { line, content, .. } in &self.recording.blocks {
            if let Content::Observed(Observed::Member { member, call }) = content {
                has_listeners |= !is_error(call);
                expected.push(call_row(*line, member, call));
            }
        }
        let is_joined = |member: &String| {
            let mut blocks = self.recording.blocks.iter();
            blocks.any(|block| matches!(&block.content, Content::Client(run) if run.name == *member))
        };
        // The consumers of tools have no listener.
        let calls = self
            .cluster
            .applications_mut()
            .callbacks()
            .iter()
            .filter(|(member, call)| is_joined(member) && (has_listeners || is_error(call)));
        let got = calls.map(|(member, call)| call_row(0, member, call)).collect();
        self.tally.compare(expected, got);
    }
}
