//! The state that the comparison of a recording about damaged disks keeps between its lines.

use std::collections::{BTreeMap, BTreeSet};

use models::terms::disks::DirectoryIndex;
use models::terms::ids::{Offset, Partition};
use sim_cluster::Ticket;
use sim_tools::ids::{NodeId, TopicPartition};

/// What a run remembers for the later lines about disks.
#[derive(Default)]
pub(super) struct DiskMemory {
    /// The records that were sent without a wait, by their numbers.
    pub(super) sent: BTreeMap<(TopicPartition, u32), Ticket>,
    /// The numbers of the records that the model has acknowledged.
    pub(super) acknowledged: BTreeMap<TopicPartition, BTreeSet<u32>>,
    /// The brokers that run in the recording.
    pub(super) running: BTreeSet<NodeId>,
    /// Whether each directory had its marker at the last start of its broker.
    pub(super) markers: BTreeMap<(NodeId, DirectoryIndex), bool>,
    /// The end offset of each log after the last start of its broker.
    pub(super) loaded_ends: BTreeMap<(NodeId, Partition), Offset>,
    /// The replicas whose directory the recording has shown. That of any other depends on the topics that it leaves out.
    pub(super) placed: BTreeSet<(NodeId, Partition)>,
    /// The sizes of the directories that have a file system of their own.
    pub(super) sizes: BTreeMap<(NodeId, DirectoryIndex), u64>,
    pub(super) wrong_indexes: Vec<WrongIndex>,
}

/// An index with wrong entries, which the model does not have.
pub(super) struct WrongIndex {
    pub(super) node: NodeId,
    pub(super) name: TopicPartition,
    /// The base offset of the next segment.
    pub(super) end: Offset,
}
