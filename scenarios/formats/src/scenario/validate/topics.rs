//! Validates topics: names, replica placement, settings, and references to topics.

use std::fmt::Display;

use sim_text::input::messages as say;
use sim_text::input::path::Path;
use sim_tools::ids::{NodeId, PartitionIndex};

use super::{Finding, Judge, counted, error, meant, name_list, settings, warning};
use crate::scenario::schema::Topic;

/// Maximum length of a topic's name (Kafka: `Topic.MAX_NAME_LENGTH`).
const NAME_LEN_MAX: usize = 249;

pub(super) fn check(judge: &Judge<'_>, findings: &mut Vec<Finding>) {
    let topics = &judge.scenario.topics;
    for (index, topic) in topics.iter().enumerate() {
        let path = judge.element("topics", index);
        if topics[..index].iter().any(|other| other.name == topic.name) {
            findings.push(error(
                path.child("name"),
                say::TOPIC_TWICE.with(&[("topic", &topic.name)]),
            ));
        }
        check_topic(judge, topic, &path, findings);
    }
}

/// Checks one topic, wherever it is declared.
pub(super) fn check_topic(judge: &Judge<'_>, topic: &Topic, path: &Path, findings: &mut Vec<Finding>) {
    findings.extend(name(&topic.name, path));
    settings::topic_config(judge, &topic.config, &path.child("config"), findings);
    if !judge.gaps.is_complete(path.top().unwrap_or_default()) {
        return;
    }
    let before = findings.len();
    match &topic.assignment {
        Some(rows) => assignment(judge, topic, rows, path, findings),
        None => counts(judge, topic, path, findings),
    }
    let can_be_placed = findings.len() == before;
    if can_be_placed {
        findings.extend(min_isr(judge, topic, path));
    }
}

/// Returns true if Kafka accepts this name for a topic.
pub fn is_topic_name(name: &str) -> bool {
    let legal = |byte: u8| byte.is_ascii_alphanumeric() || b"._-".contains(&byte);
    (1..=NAME_LEN_MAX).contains(&name.len()) && name.bytes().all(legal) && name != "." && name != ".."
}

fn name(name: &str, path: &Path) -> Option<Finding> {
    if is_topic_name(name) {
        return None;
    }
    let message = say::TOPIC_NAME.with(&[("name", &name)]);
    Some(error(path.child("name"), message).help(&say::HELP_TOPIC_NAME))
}

fn counts(judge: &Judge<'_>, topic: &Topic, path: &Path, findings: &mut Vec<Finding>) {
    if topic.partitions == Some(0) {
        findings.push(error(
            path.child("partitions"),
            say::PARTITIONS_NONE.with(&[("topic", &topic.name)]),
        ));
    }
    let replication = topic.replication_factor();
    let brokers = judge.scenario.brokers.len() as u64;
    if replication == 0 {
        findings.push(error(
            path.child("replication"),
            say::REPLICATION_NONE.with(&[("topic", &topic.name)]),
        ));
    }
    let known = brokers > 0 && judge.gaps.is_complete("brokers");
    if replication > brokers && known && !judge.scenario.allow_invalid {
        let args: [(&str, &dyn Display); 3] = [
            ("topic", &topic.name),
            ("replication", &replication),
            ("brokers", &counted(brokers, "broker")),
        ];
        let note = say::NOTE_REPLICATION.with(&[("replication", &replication), ("brokers", &brokers)]);
        findings.push(error(path.child("replication"), say::REPLICATION_TOO_LARGE.with(&args)).note(note));
    }
}

fn assignment(judge: &Judge<'_>, topic: &Topic, rows: &[Vec<NodeId>], path: &Path, findings: &mut Vec<Finding>) {
    for (field, given) in [("partitions", topic.partitions), ("replication", topic.replication)] {
        if given.is_some() {
            let message = say::ASSIGNMENT_AND_COUNT.with(&[("topic", &topic.name), ("field", &field)]);
            findings.push(error(path.child(field), message).at_key());
        }
    }
    let path = path.child("assignment");
    if rows.is_empty() {
        findings.push(error(
            path.clone(),
            say::PARTITIONS_NONE.with(&[("topic", &topic.name)]),
        ));
    }
    if !judge.scenario.allow_invalid {
        for (partition, row) in rows.iter().enumerate() {
            let first = rows[0].len();
            findings.extend(row_shape(topic, partition, row, first, &path));
            replicas(judge, topic, partition, row, &path, findings);
        }
    }
}

/// Checks that a partition has at least one replica, and as many replicas as the first partition.
fn row_shape(topic: &Topic, partition: usize, row: &[NodeId], first: usize, path: &Path) -> Option<Finding> {
    let (path, count) = (path.index(partition), row.len());
    if row.is_empty() {
        return Some(error(
            path,
            say::ASSIGNMENT_EMPTY.with(&[("partition", &partition), ("topic", &topic.name)]),
        ));
    }
    if count == first || first == 0 {
        return None;
    }
    let args: [(&str, &dyn Display); 4] = [
        ("partition", &partition),
        ("topic", &topic.name),
        ("count", &count),
        ("first", &first),
    ];
    Some(error(path, say::ASSIGNMENT_UNEVEN.with(&args)).note(&say::NOTE_ASSIGNMENT))
}

fn replicas(
    judge: &Judge<'_>,
    topic: &Topic,
    partition: usize,
    row: &[NodeId],
    path: &Path,
    findings: &mut Vec<Finding>,
) {
    let what = format!("topic `{}` has a replica on", topic.name);
    for (index, node) in row.iter().enumerate() {
        let path = path.index(partition).index(index);
        if row[..index].contains(node) {
            let args: [(&str, &dyn Display); 3] = [("partition", &partition), ("topic", &topic.name), ("node", node)];
            findings.push(error(path, say::ASSIGNMENT_TWICE.with(&args)).note(&say::NOTE_ASSIGNMENT));
        } else {
            findings.extend(judge.broker(&what, *node, path));
        }
    }
}

fn min_isr(judge: &Judge<'_>, topic: &Topic, path: &Path) -> Option<Finding> {
    let min = settings::min_insync_replicas(judge, topic);
    let replication = judge.scenario.replication_of(topic);
    let path = if topic.config.contains_key("min.insync.replicas") {
        path.child("config").key("min.insync.replicas")
    } else {
        path.child("name")
    };
    let args: [(&str, &dyn Display); 2] = [("min", &min), ("replication", &replication)];
    // With one replica, only a failure of that replica blocks writes. This needs no warning.
    match min.cmp(&replication) {
        std::cmp::Ordering::Equal if min > 1 => {
            Some(warning(path, say::MIN_ISR_EQUAL.with(&args)).note(&say::NOTE_MIN_ISR_EQUAL))
        }
        std::cmp::Ordering::Greater => {
            let note = say::NOTE_MIN_ISR_LARGER.with(&[("replication", &counted(replication, "replica"))]);
            Some(warning(path, say::MIN_ISR_LARGER.with(&args)).note(note))
        }
        std::cmp::Ordering::Equal | std::cmp::Ordering::Less => None,
    }
}

/// Reports a topic or a partition that does not exist. `what` is the start of the sentence.
pub(super) fn reference(
    judge: &Judge<'_>,
    what: &str,
    name: &str,
    partition: Option<PartitionIndex>,
    path: &Path,
) -> Option<Finding> {
    let unknown = ["topics", "script", "faults"]
        .iter()
        .any(|field| !judge.gaps.is_complete(field));
    let Some(size) = judge.sizes.get(name) else {
        return (!unknown).then(|| no_topic(what, name, judge.scenario.all_topics(), path.child("topic")));
    };
    let partitions = size.first.max(size.grown);
    let first = judge.scenario.first_partition.get(name).copied().unwrap_or(0);
    let exists = |partition: &PartitionIndex| partition.0 >= first && u64::from(partition.0 - first) < partitions;
    let partition = partition.filter(|partition| !unknown && !exists(partition))?;
    let partitions = counted(partitions, "partition");
    let args: [(&str, &dyn Display); 4] = [
        ("what", &what),
        ("partition", &partition),
        ("topic", &name),
        ("partitions", &partitions),
    ];
    Some(error(path.child("partition"), say::PARTITION_UNKNOWN.with(&args)))
}

fn no_topic<'t>(what: &str, name: &str, topics: impl Iterator<Item = &'t Topic>, path: Path) -> Finding {
    let names: Vec<&str> = topics.map(|topic| topic.name.as_str()).collect();
    if names.is_empty() {
        return error(path, say::TOPIC_NONE.with(&[("what", &what), ("topic", &name)]));
    }
    let known = name_list("topic", names.iter().copied());
    let message = say::TOPIC_UNKNOWN.with(&[("what", &what), ("topic", &name), ("topics", &known)]);
    error(path, message).maybe_help(meant(name, names))
}
