//! A line of a recording about damaged disks, as typed data.

use std::ops::RangeInclusive;

use models::coordinator::group::assignor::Library;
use sim_tools::command::ProduceResult;
use sim_tools::ids::{Leader, NodeId, TopicPartition};

use super::files::{FileChange, NodePath};
use super::folders::Folder;
use super::numbered::NumberedRecord;

/// A line that only recordings about damaged disks have.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum DiskLine {
    /// `== rm n1/data/t-0/10.log`
    Change(NodePath, FileChange),
    /// `== set n1 log.dirs=d1`: changes the configuration of a stopped broker.
    SetDirectories(NodeId, Vec<String>),
    /// `> produce acks=all t-0 m000-m024 -> 0@0-24`. The time of the line is that of the last result.
    Produce {
        partition: TopicPartition,
        /// The value of the producer's `acks`.
        acks: String,
        numbers: RangeInclusive<u32>,
        /// Empty for `: sent`. A later line with the same numbers then has the results.
        results: Vec<ProduceResult>,
    },
    /// `> consume t-0 library=java from=17 -> 17-21, then KafkaException: ...`
    Consume {
        partition: TopicPartition,
        library: Library,
        /// The first offset to read. Without it, the consumer begins at the log start offset.
        from: Option<u32>,
        records: Vec<NumberedRecord>,
        /// The error that has stopped the consumer.
        error: Option<String>,
    },
    /// `~ process 1 ended by itself, status 1`
    EndedByItself { node: NodeId, status: Option<i32> },
    /// `@ node 2,3 t-0 0.log[0-9] 10.log[10-12]`: each of the nodes has these folders.
    Folders {
        nodes: Vec<NodeId>,
        partition: TopicPartition,
        folders: Vec<Folder>,
    },
    /// `@ node 1 t-0 is in d2`
    Place {
        node: NodeId,
        partition: TopicPartition,
        directory: String,
    },
    /// `@ node 1 data/.kafka_cleanshutdown: absent`
    Marker {
        node: NodeId,
        directory: String,
        exists: bool,
    },
    /// `@ node 1 data has 0 bytes free`
    FreeSpace {
        node: NodeId,
        directory: String,
        bytes: u64,
    },
    /// `@ node 1 recovery points: 20`: the different offsets in its `recovery-point-offset-checkpoint`, in order.
    RecoveryPoints(NodeId, Vec<u32>),
    /// `@ t-0 leader 1 isr [1] elr [2] last-known []`
    State {
        partition: TopicPartition,
        leader: Leader,
        isr: Vec<NodeId>,
        elr: Vec<NodeId>,
        last_known: Vec<NodeId>,
    },
    /// `@ t-0 acknowledged 27, read 17, in the logs of nodes 1,2,3: 17,17,17, in none 10`
    Counts(TopicPartition, RecordCounts),
}

/// What has become of the acknowledged records of a partition.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RecordCounts {
    pub acknowledged: usize,
    /// How many of them the consumer got.
    pub read: usize,
    /// How many of them are intact in the segments of each node.
    pub stored: Vec<(NodeId, usize)>,
    /// How many of them are intact on none of these nodes.
    pub lost: usize,
}
