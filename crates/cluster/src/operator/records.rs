//! The tools that find or delete records: `kafka-get-offsets`, `kafka-delete-records`.

use models::message::{Code, Command};
use models::terms::ids::{BrokerId, Node, Offset, Partition};
use sim_core::{Action, Span};
use sim_formats::names::partition;
use sim_tools::command::tools::admin::{DeleteRecords, GetOffsets};
use sim_tools::tools::records::{Deleted, delete_records};
use sim_tools::tools::{ToolOutput, TopicPartition};

use crate::Cluster;
use crate::driver::{Goal, Guide};
use crate::view::controlled;

/// How long the leader waits for its followers (`request.timeout.ms` of the admin client).
const PURGE_TIMEOUT: Span = Span::from_s(30);

impl<'c, G: Guide<'c>> Cluster<'c, G> {
    /// `kafka-get-offsets`: a line for each partition with a leader and such an offset, sorted as texts.
    pub(crate) fn get_offsets(&self, flags: &GetOffsets) -> ToolOutput {
        let is_meant = |topic: &String| {
            let is_excluded = flags.exclude_internal_topics && super::is_internal(topic);
            !is_excluded && flags.topic.as_ref().is_none_or(|pattern| pattern.matches(topic))
        };
        let topics = self.topic_names().filter(is_meant);
        let mut partitions: Vec<TopicPartition> = topics.flat_map(|topic| self.partitions_of_topic(&topic)).collect();
        let (numbers, patterns) = (&flags.partitions, &flags.topic_partitions);
        partitions.retain(|name| numbers.is_empty() || numbers.contains(&name.partition.0));
        partitions.retain(|name| patterns.is_empty() || patterns.iter().any(|pattern| pattern.matches(name)));
        if partitions.is_empty() {
            let error = "Error occurred: Could not match any topic-partitions with the specified filters";
            return ToolOutput::failure(Vec::new(), vec![error.to_owned()]);
        }
        partitions.sort_by_cached_key(ToString::to_string);
        let line = |name: &TopicPartition| {
            Some(format!(
                "{}:{}:{}",
                name.topic,
                name.partition,
                self.offset_at(name, flags.time)?
            ))
        };
        ToolOutput::success(partitions.iter().filter_map(line).collect())
    }

    /// `kafka-delete-records`. A partition without a response has timed out.
    pub(crate) fn delete_records(&mut self, flags: &DeleteRecords) -> ToolOutput {
        let mut results = Vec::new();
        for (target, below) in &flags.offset_json_file {
            let name = target.clone();
            if self.is_only_compacted(&name.topic) {
                results.push((name, Deleted::CompactedTopic));
                continue;
            }
            let place = partition(self.timed.world.config(), &name);
            let leader = place.and_then(|place| controlled(&self.timed.world).partition(place)?.leader);
            let deleted = place.zip(leader).and_then(|(place, leader)| {
                let is_asked = self.ask_to_delete(leader, place, below.map(Offset));
                is_asked.then(|| self.deleted(leader, place))?
            });
            results.push((name, deleted.unwrap_or(Deleted::Refused(Code::RequestTimedOut))));
        }
        delete_records(&results)
    }

    /// `kafka-delete-records`: asks the leader to delete the records below an offset, or all committed ones. Returns false if
    /// it cannot be asked.
    fn ask_to_delete(&mut self, leader: BrokerId, partition: Partition, below: Option<Offset>) -> bool {
        self.answered = None;
        self.expect_retention();
        let command = Command::DeleteRecords(partition, below);
        self.perform(&Action::Command(Node::Broker(leader), command))
    }

    /// Waits until all live replicas have deleted their records too. Returns `None` if the leader has not responded.
    fn deleted(&mut self, leader: BrokerId, partition: Partition) -> Option<Deleted> {
        if let Err(code) = self.answered? {
            return Some(Deleted::Refused(code));
        }
        let start = self.log(leader, partition)?.start();
        let limit = self.timed.now() + PURGE_TIMEOUT;
        if !self.run(limit, &Goal::Purged(partition, start)) {
            return Some(Deleted::Refused(Code::RequestTimedOut));
        }
        let log = self.log(leader, partition)?;
        Some(Deleted::LowWatermark(i64::from(log.start().0)))
    }
}
