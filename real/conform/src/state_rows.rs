//! Results of clients and contents of disks, as rows.

use serde_json::Value;
use sim_formats::recording::{Batch, EpochEntry, Fields, MetadataRecord, RecordKey};
use sim_tools::ids::{NodeId, Offset, TopicPartition};
use sim_tools::tools::output::comma_list;

use super::cells::{Kind, Row, Thing};
use super::disk_rows::{partition_row, replica_row};
use super::output_rows::scalar;
use super::plain::masked;

/// The value of a read without records.
pub(crate) const EMPTY: &str = "(empty)";

/// Fields of records and files whose values are random ids, times or metadata offsets.
const MASKED: [&str; 5] = [
    "brokerEpoch",
    "timestamp",
    "clusterId",
    "appliedOffset",
    "votedDirectoryId",
];

/// Adds a cell for each field.
fn with_fields(row: Row, fields: &Fields) -> Row {
    fields.iter().fold(row, |row, (name, value)| {
        if MASKED.contains(&name.as_str()) {
            row.with(name, masked(&scalar(value)))
        } else {
            row.with(name, scalar(value))
        }
    })
}

/// Returns a copy of `row` for each item of a list, or one that says that the list is empty.
fn list_rows(row: Row, items: &[impl ToString]) -> Vec<Row> {
    if items.is_empty() {
        return vec![row.with("", EMPTY)];
    }
    let with_item = |text| row.clone().with("", text);
    items.iter().map(ToString::to_string).map(with_item).collect()
}

/// Batches of a segment: a cell for each.
pub(crate) fn log_rows(
    line: usize,
    node: NodeId,
    partition: &TopicPartition,
    base_offset: Offset,
    batches: &[Batch],
) -> Vec<Row> {
    let what = match base_offset {
        Offset(0) => "batch".to_owned(),
        Offset(base) => format!("segment {base} batch"),
    };
    list_rows(replica_row(line, node, partition, &what), batches)
}

/// Entries of a leader-epoch-checkpoint: a cell for each.
pub(crate) fn epoch_rows(line: usize, node: NodeId, partition: &TopicPartition, entries: &[EpochEntry]) -> Vec<Row> {
    list_rows(replica_row(line, node, partition, "leader-epoch"), entries)
}

/// Files of a replica with their sizes: a cell for each.
pub(crate) fn file_rows(line: usize, node: NodeId, partition: &TopicPartition, files: &[(String, u64)]) -> Vec<Row> {
    let row = |name| replica_row(line, node, partition, name);
    files.iter().map(|(name, size)| row(name).with("", size)).collect()
}

/// A metadata record: a cell for each field.
pub(crate) fn metadata_row(line: usize, record: &MetadataRecord) -> Row {
    let key = record.key();
    let about = match &key {
        RecordKey::Partition(partition) => vec![Thing::Topic(partition.topic.clone())],
        RecordKey::Topic(name) => vec![Thing::Topic(name.clone())],
        RecordKey::Broker(id) => vec![Thing::Node(*id)],
        RecordKey::Feature(_) | RecordKey::Other(_) => Vec::new(),
    };
    let mut row = Row::new(line, Kind::Metadata, key.to_string(), &about);
    row.variant.clone_from(&record.kind);
    with_fields(row, &record.fields)
}

/// A znode: its version and each field, or that it is absent.
pub(crate) fn znode_row(line: usize, path: &str, content: Option<&(u32, Value)>) -> Row {
    let about = path
        .strip_prefix("/brokers/topics/")
        .and_then(|rest| rest.split('/').next());
    let about: Vec<Thing> = about.map(|topic| Thing::Topic(topic.to_owned())).into_iter().collect();
    let row = Row::new(line, Kind::Znode, path, &about);
    match content {
        None => row.with("", "absent"),
        Some((version, Value::Object(fields))) => with_fields(row.with("version of the znode", version), fields),
        Some((version, other)) => row.with("version of the znode", version).with("", scalar(other)),
    }
}

/// A quorum-state: a cell for each field.
pub(crate) fn quorum_row(line: usize, node: NodeId, fields: &Fields) -> Row {
    let row = Row::new(line, Kind::Quorum, format!("node {node}"), &[Thing::Node(node)]);
    with_fields(row, fields)
}

fn member_row(line: usize, member: &str, name: String) -> Row {
    Row::new(line, Kind::Group, name, &[Thing::Client(member.to_owned())])
}

/// Returns the assignment of a group member, with a cell for each partition.
pub(crate) fn assignment_rows(line: usize, member: &str, partitions: &[TopicPartition]) -> Vec<Row> {
    list_rows(member_row(line, member, member.to_owned()), partitions)
}

/// Records that a member has read: a cell for each run of offsets.
pub(crate) fn read_rows(line: usize, member: &str, offsets: &[String]) -> Vec<Row> {
    list_rows(member_row(line, member, format!("{member} reads")), offsets)
}

/// A call of a member's rebalance listener, or its error.
pub(crate) fn call_row(line: usize, member: &str, call: &str) -> Row {
    member_row(line, member, format!("{member} calls")).with("", call)
}

/// Replicas of a new topic: a cell for each partition.
pub(crate) fn placement_rows(line: usize, topic: &str, replicas: &[Vec<NodeId>]) -> Vec<Row> {
    let row = |(i, nodes): (usize, &Vec<NodeId>)| {
        partition_row(line, Kind::Table, &TopicPartition::new(topic, i as u32), "").with("Replicas", comma_list(nodes))
    };
    replicas.iter().enumerate().map(row).collect()
}

/// The offset of a truncation: one cell.
pub(crate) fn truncation_row(line: usize, node: NodeId, partition: &TopicPartition, offset: Offset) -> Row {
    let row = replica_row(line, node, partition, "").with("offset", offset);
    Row { kind: Kind::Cut, ..row }
}

/// Reads a truncation from a log line: `Truncating partition t-0 with TruncationState(offset=2, ...` of a fetcher. Before
/// 3.0 there is only the line of the log, `[Log partition=t-0, ...] Truncating to offset 2`; later both are written, and
/// the fetcher's counts.
pub(crate) fn truncation_of(text: &str) -> Option<(TopicPartition, Offset)> {
    let (partition, rest) = match text.split_once("Truncating partition ") {
        Some((_, rest)) => rest.split_once(" with TruncationState(offset=")?,
        None => {
            let (_, rest) = text.split_once("[Log partition=")?;
            let (partition, rest) = rest.split_once(", ")?;
            (partition, rest.split_once("] Truncating to offset ")?.1)
        }
    };
    let digits = rest.find(|c: char| !c.is_ascii_digit()).unwrap_or(rest.len());
    Some((partition.parse().ok()?, Offset(rest[..digits].parse().ok()?)))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn a_truncation_is_read_from_the_line_of_the_fetcher() {
        let line = "INFO [ReplicaFetcher replicaId=1] Truncating partition fork-0 with TruncationState(offset=2, completed=true)";
        assert_eq!(truncation_of(line), Some((TopicPartition::new("fork", 0), Offset(2))));
        assert_eq!(
            truncation_of("INFO [UnifiedLog partition=fork-0] Truncating to offset 2"),
            None
        );
    }

    #[test]
    fn broker_epochs_and_times_are_no_cells() {
        let fields = json!({"brokerId": 1, "brokerEpoch": 13, "fenced": 1})
            .as_object()
            .unwrap()
            .clone();
        let kind = "BROKER_REGISTRATION_CHANGE_RECORD".to_owned();
        let row = metadata_row(
            7,
            &MetadataRecord {
                offset: Offset(9),
                epoch: 1,
                kind,
                fields,
            },
        );
        assert_eq!(row.text(), "BROKER_REGISTRATION_CHANGE_RECORD brokerId 1, fenced 1");
        let row = znode_row(8, "/controller", Some(&(0, json!({"brokerid": 1, "timestamp": "17"}))));
        assert_eq!(row.text(), "version of the znode 0, brokerid 1");
        assert_eq!(znode_row(8, "/controller", None).text(), "absent");
    }

    #[test]
    fn znodes_of_a_topic_are_about_it() {
        let row = znode_row(
            1,
            "/brokers/topics/t/partitions/0/state",
            Some(&(2, json!({"leader": 1}))),
        );
        assert_eq!(row.about, [Thing::Topic("t".to_owned())]);
    }
}
