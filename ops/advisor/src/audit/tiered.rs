//! The risks of topics with tiered storage (KIP-405) that their settings show.

use std::collections::BTreeMap;

use sim_tools::tools::view::TopicView;

use crate::rules::{is_enabled, is_tiered, setting};

/// The topic that lists the remote segments.
const METADATA_TOPIC: &str = "__remote_log_metadata";

/// Returns each problem with the names of its topics.
pub(super) fn problems(topics: &[TopicView], min_isr: Option<usize>) -> BTreeMap<String, Vec<String>> {
    let mut problems: BTreeMap<String, Vec<String>> = BTreeMap::new();
    let metadata = metadata_problem(topics, min_isr);
    for topic in topics.iter().filter(|topic| is_tiered(topic)) {
        for problem in [single_copy(topic), metadata.clone()] {
            problems.entry(problem).or_default().push(topic.name.clone());
        }
    }
    problems
}

fn single_copy(topic: &TopicView) -> String {
    let limit = |name: &str| {
        // -1 is unlimited, and -2 stands for the retention of the whole topic.
        let value: u64 = setting(topic, name)?.parse().ok()?;
        Some(format!("{name}={value}"))
    };
    let limits: Vec<String> = ["local.retention.ms", "local.retention.bytes"]
        .into_iter()
        .filter_map(limit)
        .collect();
    let records = if is_enabled(topic, "remote.log.copy.disable") {
        "no more segments are uploaded, but earlier ones may be".to_owned()
    } else if limits.is_empty() {
        "records past the brokers' local retention are".to_owned()
    } else {
        format!("records past {} are", limits.join(" or "))
    };
    format!(
        "{records} only in the remote store, whatever the number of replicas. Defects of Kafka can delete that copy in \
ways that an audit does not try (docs/findings/tiered-storage.md)"
    )
}

fn metadata_problem(topics: &[TopicView], min_isr: Option<usize>) -> String {
    let state = match topics.iter().find(|topic| topic.name == METADATA_TOPIC) {
        None => "which the input does not show: it is assumed to be available",
        Some(topic) if min_isr.unwrap_or_else(|| topic.min_insync_replicas()) < 2 => {
            "which accepts writes with one in-sync replica: a lost record there makes a segment unreadable"
        }
        Some(_) => "so its rows below also count for them",
    };
    format!("remote segments depend on {METADATA_TOPIC}, {state}")
}
