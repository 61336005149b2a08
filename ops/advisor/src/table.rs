//! Reads the rows of a table of topics.

use sim_tools::tools::view::{PartitionView, TopicView};

/// The setting that lets any live replica lead.
pub(crate) const UNCLEAN: &str = "unclean.leader.election.enable";

pub(crate) const FLUSH: &str = "flush.messages";

/// Returns each partition with its topic.
pub(crate) fn rows(topics: &[TopicView]) -> impl Iterator<Item = (&TopicView, &PartitionView)> {
    topics
        .iter()
        .flat_map(|topic| topic.partitions.iter().map(move |row| (topic, row)))
}

pub(crate) fn allows_unclean(topic: &TopicView) -> bool {
    let mut configs = topic.configs.iter();
    configs.any(|config| config.name == UNCLEAN && config.value.eq_ignore_ascii_case("true"))
}
