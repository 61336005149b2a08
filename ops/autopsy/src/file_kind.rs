//! The kinds of files that a history is read from.

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum FileKind {
    /// A segment of the metadata log.
    Segment,
    Snapshot,
    SegmentDump,
    SnapshotDump,
    /// A log of a process.
    Log,
    /// `replication-offset-checkpoint`.
    HighWatermarks,
    /// `leader-epoch-checkpoint`.
    LeaderEpochs,
    /// A segment of a partition.
    Data,
    DataDump,
    /// `meta.properties`.
    Identity,
    Topics,
    Quorum,
    /// The output of `kafka-cluster list-endpoints`.
    Endpoints,
    /// The file `quorum-state`.
    QuorumState,
    /// The output of a tool that has ended with a timeout.
    Timeout,
}

/// The kinds of files of the metadata log.
pub(crate) const METADATA: [FileKind; 4] = [
    FileKind::Segment,
    FileKind::Snapshot,
    FileKind::SegmentDump,
    FileKind::SnapshotDump,
];
