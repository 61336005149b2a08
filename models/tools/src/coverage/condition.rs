//! The conditions under which a setting or a bug that the model lacks can matter to a question.

use serde::Deserialize;

/// Something that a scenario has, or that its fault budget allows.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
pub enum Condition {
    /// The question is about runs with a clock. A search without one tries each order of events.
    Clock,
    ZooKeeper,
    TieredStorage,
    /// So many times, a broker loses its leadership, for whatever reason.
    LeaderChanges(u32),
    /// A broker loses its leadership, and goes on as a follower.
    DeposedLeader,
    /// All replicas of a partition are out of service together.
    LeaderlessPartition,
    CleanStop,
    UncleanShutdown,
    /// A disk loses records.
    LostData,
    DamagedFile,
    /// A process is paused, or a disk stalls.
    Stall,
    /// One of several log directories fails.
    FailedDirectory,
    /// A request is handled after its connection has closed.
    LateRequest,
    Transactions,
    /// A group commits its offsets.
    CommittedOffsets,
    /// A transaction commits the offsets of a group.
    OffsetsInTransactions,
    Idempotence,
    BothGroupProtocols,
    StaticMember,
    MinIsrSet,
    TopicDeleted,
    RecordsDeleted,
}

impl Condition {
    /// Returns it as the manual words it.
    pub(super) fn text(self) -> &'static str {
        match self {
            Self::Clock => "a timed run",
            Self::ZooKeeper => "ZooKeeper",
            Self::TieredStorage => "a tiered topic",
            Self::LeaderChanges(_) => "changes of the leader",
            Self::DeposedLeader => "a leader that becomes a follower",
            Self::LeaderlessPartition => "a partition without a leader",
            Self::CleanStop => "a clean shutdown",
            Self::UncleanShutdown => "an unclean shutdown",
            Self::LostData => "a disk that loses records",
            Self::DamagedFile => "a damaged file",
            Self::Stall => "a pause or a stalled disk",
            Self::FailedDirectory => "a failed log directory",
            Self::LateRequest => "a late request",
            Self::Transactions => "transactions",
            Self::CommittedOffsets => "a consumer group",
            Self::OffsetsInTransactions => "offsets in transactions",
            Self::Idempotence => "an idempotent producer",
            Self::BothGroupProtocols => "both group protocols",
            Self::StaticMember => "a static member",
            Self::MinIsrSet => "a change of `min.insync.replicas`",
            Self::TopicDeleted => "a deleted topic",
            Self::RecordsDeleted => "deleted records",
        }
    }
}
