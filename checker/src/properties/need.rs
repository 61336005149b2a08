//! The requirements that a world must meet to have an instance of a property.

/// A requirement of a property. A world without it has no instance of the property.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Need {
    /// KRaft's control plane.
    Kraft,
    /// ZooKeeper's control plane.
    ZooKeeper,
    /// A quorum of KRaft controllers.
    Quorum,
    /// ZooKeeper servers that run the Zab protocol.
    Servers,
    /// A producer.
    Writes,
    /// A producer that waits for a response.
    Answers,
    /// A producer with `acks=all`.
    AcksAll,
    /// An idempotent producer.
    Idempotent,
    /// A consumer, or a client that asks for end offsets.
    Reads,
    /// A consumer of records.
    Consumer,
    /// Such a consumer, or a group in a timed run.
    Reader,
    /// A partition with more than one replica.
    Followers,
    Reassignment,
    /// A controlled shutdown.
    Shutdown,
    /// A run without a clock.
    NoClock,
    /// A run with a clock.
    Clock,
    /// A consumer group.
    Groups,
    /// A transactional producer.
    Transactions,
    /// Coordinators that run: in a play, or in the slots of a world without a script.
    Coordinators,
    /// A producer whose batches have sequence numbers.
    Numbering,
    /// An idempotent producer, or one with the rules of a library.
    Order,
    /// A topic with tiered storage.
    Tiers,
    /// A migration from ZooKeeper to KRaft.
    Migration,
    /// A change of a release or of a feature level.
    Upgrade,
    /// Controllers that add themselves to the voters.
    AutoJoin,
    /// A fault that changes files without an error.
    SilentDamage,
    /// A fault that leaves a log directory without free space.
    FullDisk,
    /// A producer with `acks=0`.
    AcksNone,
    /// A producer without idempotence.
    NotIdempotent,
}

impl Need {
    /// Whether this is a mechanism that few clusters use. The others do not list its properties as not applicable.
    pub const fn is_optional(self) -> bool {
        matches!(
            self,
            Self::Tiers | Self::Migration | Self::Upgrade | Self::AutoJoin | Self::SilentDamage | Self::FullDisk
        )
    }

    /// Returns the reason that is printed if the requirement is missing.
    pub fn reason(self) -> &'static str {
        match self {
            Self::Kraft => "needs KRaft, and this is ZooKeeper",
            Self::ZooKeeper => "needs ZooKeeper, and this is KRaft",
            Self::Quorum => "no quorum of controllers",
            Self::Servers => "no ensemble with `protocol: Zab`",
            Self::Writes => "no producer",
            Self::Answers => "no producer that waits for an answer",
            Self::AcksAll => "no producer with acks=all",
            Self::AcksNone => "no producer with acks=0",
            Self::NotIdempotent => "no producer without idempotence",
            Self::Idempotent => "no idempotent producer",
            Self::Order => "no idempotent producer and no `KafkaProducer`",
            Self::Reads => "no client that reads",
            Self::Consumer | Self::Reader => "no consumer",
            Self::Followers => "no partition with two replicas",
            Self::Reassignment => "no reassignment",
            Self::Shutdown => "no clean shutdown",
            Self::NoClock => "judged without a clock only",
            Self::Clock | Self::Coordinators => "judged with a clock only",
            Self::Tiers => "no tiered topic",
            Self::Migration => "no migration",
            Self::Groups => "no consumer group",
            Self::Transactions => "no transactional producer",
            Self::Upgrade => "no change of a release or a feature level",
            Self::AutoJoin => "no controller with auto-join",
            Self::SilentDamage => "no silent damage of files",
            Self::FullDisk => "no full disk",
            Self::Numbering => "no producer that numbers its batches",
        }
    }
}
