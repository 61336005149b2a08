//! Data in a recording that was read from disks, from ZooKeeper and from group members (`@`).

use std::fmt;

use serde_json::{Map, Value};
use sim_tools::ids::{LeaderEpoch, NodeId, Offset, TopicPartition, list};

use super::batch::{self, Batch};

/// Names and values of a record's fields, in the recorded order.
pub type Fields = Map<String, Value>;

/// Data that was read from a disk, from ZooKeeper, or from a group member.
#[derive(Clone, Debug, PartialEq)]
pub enum Disk {
    /// A checkpoint file of a node.
    Checkpoint {
        node: NodeId,
        /// The kind of checkpoint file.
        checkpoint: Checkpoint,
        /// Partitions with their offsets.
        entries: Vec<(TopicPartition, Offset)>,
    },
    /// The `leader-epoch-checkpoint` file of a replica.
    LeaderEpochs {
        node: NodeId,
        partition: TopicPartition,
        entries: Vec<EpochEntry>,
    },
    /// A segment of a replica's log.
    Log {
        node: NodeId,
        partition: TopicPartition,
        /// The base offset in its file name.
        base_offset: Offset,
        batches: Vec<Batch>,
    },
    /// Names and sizes of the files of a replica.
    Files {
        node: NodeId,
        partition: TopicPartition,
        /// Describes the moment of the listing.
        label: String,
        /// Names and sizes in bytes.
        files: Vec<(String, u64)>,
    },
    /// The `quorum-state` file of a controller.
    QuorumState { node: NodeId, fields: Fields },
    /// A record of the metadata log.
    Metadata(MetadataRecord),
    Znode {
        path: String,
        /// Version and content. `None` if the znode does not exist.
        content: Option<(u32, Value)>,
    },
    /// The partitions that are assigned to a group member.
    Assignment {
        /// Name of the member's client.
        member: String,
        partitions: Vec<TopicPartition>,
    },
    /// The records that a group member has read since the last such line.
    Read {
        /// Name of the member's client.
        member: String,
        /// The offsets of each partition, such as `t-0:3-6`.
        offsets: Vec<String>,
    },
    /// The group members have committed the offsets of all consumed records.
    Committed(String),
    /// The replicas of a new topic.
    Placement {
        /// Name of the topic.
        topic: String,
        /// Replicas of each partition, the preferred leader first.
        replicas: Vec<Vec<NodeId>>,
    },
}

/// The checkpoint files of a log directory.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Checkpoint {
    /// `replication-offset-checkpoint`: high watermarks, written every 5 s.
    ReplicationOffset,
    /// `recovery-point-offset-checkpoint`: flushed offsets, written every 60 s.
    RecoveryPoint,
    /// `log-start-offset-checkpoint`, written every 60 s.
    LogStartOffset,
    /// `cleaner-offset-checkpoint`: compacted offsets.
    CleanerOffset,
}

/// An entry of a `leader-epoch-checkpoint` file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct EpochEntry {
    pub epoch: LeaderEpoch,
    /// The offset of its first record.
    pub start_offset: Offset,
}

impl fmt::Display for EpochEntry {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", self.epoch, self.start_offset)
    }
}

/// A record of the metadata log.
#[derive(Clone, Debug, PartialEq)]
pub struct MetadataRecord {
    /// Its offset; -1 if the model has none.
    pub offset: Offset,
    /// Epoch of the controller that wrote it.
    pub epoch: i32,
    /// Its type, such as `PARTITION_CHANGE_RECORD`.
    pub kind: String,
    /// Its fields in order. Topics are given by name.
    pub fields: Fields,
}

/// The subject of a metadata record. Records with the same key are compared in their order.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum RecordKey {
    Partition(TopicPartition),
    /// A whole topic.
    Topic(String),
    Broker(NodeId),
    /// A feature of the cluster.
    Feature(String),
    /// Any other subject, by the type of the record.
    Other(String),
}

impl fmt::Display for RecordKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Partition(partition) => partition.fmt(f),
            Self::Broker(id) => write!(f, "broker {id}"),
            Self::Topic(name) | Self::Feature(name) | Self::Other(name) => f.write_str(name),
        }
    }
}

impl MetadataRecord {
    /// Returns the subject of the record.
    pub fn key(&self) -> RecordKey {
        let text = |name: &str| self.fields.get(name).and_then(Value::as_str).map(str::to_owned);
        let number = |name: &str| {
            self.fields
                .get(name)
                .and_then(Value::as_i64)
                .and_then(|n| u32::try_from(n).ok())
        };
        let found = if let (Some(topic), Some(partition)) = (text("topicId"), number("partitionId")) {
            Some(RecordKey::Partition(TopicPartition::new(topic, partition)))
        } else if let Some(broker) = number("brokerId") {
            Some(RecordKey::Broker(NodeId(broker)))
        } else if self.kind == "FEATURE_LEVEL_RECORD" {
            text("name").map(RecordKey::Feature)
        } else {
            text("topicName").or_else(|| text("topicId")).map(RecordKey::Topic)
        };
        found.unwrap_or_else(|| RecordKey::Other(self.kind.clone()))
    }

    /// Returns a field with a list of node ids, such as `isr` or `replicas`.
    pub fn nodes(&self, name: &str) -> Option<Vec<NodeId>> {
        let items = self.fields.get(name)?.as_array()?;
        items
            .iter()
            .map(|v| v.as_i64().and_then(|n| u32::try_from(n).ok()).map(NodeId))
            .collect()
    }

    /// Returns a field with a number.
    pub fn number(&self, name: &str) -> Option<i32> {
        self.fields.get(name)?.as_i64().and_then(|n| i32::try_from(n).ok())
    }
}

/// Parses the text after `@ `. The error describes the part that cannot be parsed.
pub(super) fn parse(text: &str) -> Result<Disk, String> {
    let (first, rest) = text.split_once(' ').unwrap_or((text, ""));
    let found = match first {
        "metadata" => metadata(rest),
        "znode" => znode(rest),
        "node" => rest
            .split_once(' ')
            .and_then(|(id, what)| on_node(id.parse().ok()?, what)),
        "assignment" => assignment(rest),
        "read" => rest.split_once(": ").map(|(member, offsets)| Disk::Read {
            member: member.to_owned(),
            offsets: offsets
                .split(' ')
                .filter(|word| *word != "(nothing)")
                .map(str::to_owned)
                .collect(),
        }),
        "committed" => Some(Disk::Committed(rest.to_owned())),
        _ => placement(text),
    };
    found.ok_or_else(|| format!("`{first}` of `{text}` is not a state that can be read"))
}

/// Reads `12 epoch 1 REGISTER_BROKER_RECORD {"brokerId":2}`.
fn metadata(text: &str) -> Option<Disk> {
    let mut words = text.splitn(5, ' ');
    let offset = Offset(words.next()?.parse().ok()?);
    let "epoch" = words.next()? else { return None };
    let epoch = words.next()?.parse().ok()?;
    let kind = words.next()?.to_owned();
    let fields = serde_json::from_str(words.next()?).ok()?;
    Some(Disk::Metadata(MetadataRecord {
        offset,
        epoch,
        kind,
        fields,
    }))
}

/// Reads `/controller_epoch v1: 1` or `/controller: absent`.
fn znode(text: &str) -> Option<Disk> {
    if let Some(path) = text.strip_suffix(": absent") {
        return Some(Disk::Znode {
            path: path.to_owned(),
            content: None,
        });
    }
    let (head, content) = text.split_once(": ")?;
    let (path, version) = head.rsplit_once(" v")?;
    let content = serde_json::from_str(content).unwrap_or_else(|_| Value::String(content.to_owned()));
    Some(Disk::Znode {
        path: path.to_owned(),
        content: Some((version.parse().ok()?, content)),
    })
}

fn on_node(node: NodeId, text: &str) -> Option<Disk> {
    let (what, content) = text.split_once(':')?;
    let content = content.strip_prefix(' ').unwrap_or(content);
    let checkpoint = match what {
        "replication-offset-checkpoint" => Some(Checkpoint::ReplicationOffset),
        "recovery-point-offset-checkpoint" => Some(Checkpoint::RecoveryPoint),
        "log-start-offset-checkpoint" => Some(Checkpoint::LogStartOffset),
        "cleaner-offset-checkpoint" => Some(Checkpoint::CleanerOffset),
        _ => None,
    };
    if let Some(checkpoint) = checkpoint {
        return Some(Disk::Checkpoint {
            node,
            checkpoint,
            entries: entries(content, offset_entry)?,
        });
    }
    if what == "quorum-state" {
        return Some(Disk::QuorumState {
            node,
            fields: serde_json::from_str(content).ok()?,
        });
    }
    let (partition, what) = what.split_once(' ')?;
    let partition = partition.parse().ok()?;
    if what == "leader-epoch-checkpoint" {
        return Some(Disk::LeaderEpochs {
            node,
            partition,
            entries: entries(content, epoch_entry)?,
        });
    }
    if let Some(label) = what.strip_prefix("files, ") {
        let file = |word: &str| {
            word.split_once('=')
                .and_then(|(name, size)| Some((name.to_owned(), size.parse().ok()?)))
        };
        let files = content.split_whitespace().map(file).collect::<Option<_>>()?;
        return Some(Disk::Files {
            node,
            partition,
            label: label.to_owned(),
            files,
        });
    }
    let base_offset = Offset(what.strip_suffix(".log")?.parse().ok()?);
    Some(Disk::Log {
        node,
        partition,
        base_offset,
        batches: batch::parse(content)?,
    })
}

/// Reads entries that are separated by `; `.
fn entries<T>(text: &str, one: fn(&str) -> Option<T>) -> Option<Vec<T>> {
    text.split("; ").filter(|entry| !entry.is_empty()).map(one).collect()
}

/// Reads `fork 0 5`.
fn offset_entry(text: &str) -> Option<(TopicPartition, Offset)> {
    let mut words = text.split(' ');
    let partition = TopicPartition::new(words.next()?, words.next()?.parse::<u32>().ok()?);
    let offset = Offset(words.next()?.parse().ok()?);
    words.next().is_none().then_some((partition, offset))
}

/// Reads `1 2`: epoch 1 starts at offset 2.
fn epoch_entry(text: &str) -> Option<EpochEntry> {
    let (epoch, start) = text.split_once(' ')?;
    Some(EpochEntry {
        epoch: LeaderEpoch(epoch.parse().ok()?),
        start_offset: Offset(start.parse().ok()?),
    })
}

/// Reads `c1: t6-0 t6-1` and `c1: (none)`.
fn assignment(text: &str) -> Option<Disk> {
    let (member, partitions) = text.split_once(':')?;
    let partitions = partitions
        .split_whitespace()
        .filter(|word| *word != "(none)")
        .map(|p| p.parse().ok())
        .collect::<Option<_>>()?;
    Some(Disk::Assignment {
        member: member.to_owned(),
        partitions,
    })
}

/// Reads `p0-6x3: 2,1,3 3,2,5`.
fn placement(text: &str) -> Option<Disk> {
    let (topic, rows) = text.split_once(": ")?;
    let replicas = rows.split(' ').map(list).collect::<Option<Vec<Vec<NodeId>>>>()?;
    let plain = !topic.contains(' ') && replicas.iter().all(|r| !r.is_empty());
    plain.then(|| Disk::Placement {
        topic: topic.to_owned(),
        replicas,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn fields_of_a_metadata_record_keep_their_order() {
        let text =
            r#"metadata 64 epoch 1 PARTITION_CHANGE_RECORD {"partitionId":0,"topicId":"fork","isr":[2],"leader":2}"#;
        let Ok(Disk::Metadata(record)) = parse(text) else {
            panic!("a record")
        };
        assert_eq!(
            record.fields.keys().collect::<Vec<_>>(),
            ["partitionId", "topicId", "isr", "leader"]
        );
        assert_eq!(record.key(), RecordKey::Partition(TopicPartition::new("fork", 0)));
        assert_eq!(
            (record.nodes("isr"), record.number("leader")),
            (Some(vec![NodeId(2)]), Some(2))
        );
    }

    #[test]
    fn a_checkpoint_may_be_empty() {
        let Ok(Disk::Checkpoint { entries, .. }) = parse("node 1 log-start-offset-checkpoint: ") else {
            panic!("a checkpoint");
        };
        assert!(entries.is_empty());
        let Ok(Disk::LeaderEpochs { entries, .. }) = parse("node 2 fork-0 leader-epoch-checkpoint: 0 0; 1 2") else {
            panic!("a checkpoint");
        };
        assert_eq!(
            entries.iter().map(ToString::to_string).collect::<Vec<_>>(),
            ["0 0", "1 2"]
        );
    }

    #[test]
    fn znodes_have_a_version_or_are_absent() {
        let absent = Disk::Znode {
            path: "/controller".to_owned(),
            content: None,
        };
        assert_eq!(parse("znode /controller: absent"), Ok(absent));
        let Ok(Disk::Znode { content, .. }) = parse("znode /controller_epoch v3: 3") else {
            panic!("a znode")
        };
        assert_eq!(content, Some((3, Value::from(3))));
    }

    #[test]
    fn sizes_and_placements_are_read() {
        let files = parse("node 1 s-0 files, 3 s later, nothing: 0.index=0 0.log=1020");
        assert!(
            matches!(files, Ok(Disk::Files { label, files, .. }) if label == "3 s later, nothing" && files.len() == 2)
        );
        let rows = parse("p10-4x1: 1 2 3 4");
        assert!(matches!(rows, Ok(Disk::Placement { replicas, .. }) if replicas.len() == 4));
        assert!(parse("something else").is_err());
    }
}
