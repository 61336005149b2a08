//! The exceptions that Kafka's releases are known to log without any harm. A search does not report them.

/// Each entry is the class of an exception, and the end of its place.
type Kinds = &'static [(&'static str, &'static str)];

/// With these, Kafka is meant to react to a fault of a disk.
const OF_DISKS: Kinds = &[
    ("Halt", "BrokerServer"),
    ("IOException", "LogManager.createAndValidateLogDirs"),
    // The last step of a shutdown releases the lock of an offline directory for a second time.
    ("ClosedChannelException", "FileLock.unlock"),
];

const OF_RELEASES: Kinds = &[
    // A race: `removePartitions` forgets a move before it takes the lock, while the thread is in its last round for it.
    ("NullPointerException", "ReplicaAlterLogDirsThread.reassignmentState"),
    // The controller confirms the directory of a move that is already over.
    (
        "NullPointerException",
        "ReplicaAlterLogDirsThread.updateReassignmentState",
    ),
];

/// Returns the class in a kind such as `IOException in kafka.log.LogManager.loadLog`.
pub(crate) fn class_of(kind: &str) -> &str {
    kind.split_once(' ').map_or(kind, |(class, _)| class)
}

pub(crate) fn is_reaction_to_disks(kind: &str) -> bool {
    is_among(OF_DISKS, kind)
}

pub(crate) fn is_known(kind: &str) -> bool {
    is_among(OF_RELEASES, kind)
}

fn is_among(kinds: Kinds, kind: &str) -> bool {
    kinds
        .iter()
        .any(|(class, place)| kind.starts_with(class) && kind.ends_with(place))
}
