//! Compares the partitions, reads and rebalances of the consumers of a recording.

use std::collections::BTreeMap;

use sim_cluster::applications::ConsumerChange;
use sim_formats::recording::{Block, Content, Observed, TopicPartition};

use super::Run;
use crate::cells::Row;
use crate::state_rows::{assignment_rows, call_row, read_rows};

/// Formats ascending offsets as recordings do: `t-0:0-2`, `t-0:5`.
fn ranges((partition, offsets): (&TopicPartition, &Vec<i64>)) -> Vec<String> {
    let range = |run: &[i64]| match run {
        [first, .., last] => format!("{partition}:{first}-{last}"),
        _ => format!("{partition}:{}", run[0]),
    };
    offsets.chunk_by(|one, next| one + 1 == *next).map(range).collect()
}

impl Run<'_, '_, '_> {
    /// Closes the consumers of other groups, as each experiment with librdkafka does without a line in the recording.
    pub(super) fn close_strangers(&mut self, group: &str) {
        let strangers = self
            .cluster
            .consumers()
            .filter(|other| self.cluster.group_of(other) != Some(group));
        for other in strangers.map(str::to_owned).collect::<Vec<_>>() {
            self.cluster.change_consumer(&other, ConsumerChange::Close);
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
