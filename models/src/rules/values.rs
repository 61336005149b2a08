//! The values of switches, with their printed names and meanings.

use alloc::vec::Vec;

use serde::{Deserialize, Serialize};

/// The printed names of a switch's values.
pub(crate) trait SwitchValue: Copy + Sized + 'static {
    /// Each value with its name and its meaning. The first value is the one before the fix.
    const WORDS: &'static [(&'static str, Self, &'static str)];
}

/// Declares the values of a switch, each with its printed name. The first value is the one before the fix.
macro_rules! switch_values {
    ($(#[$meta:meta])* pub enum $name:ident { $($(#[doc = $doc:literal])* $value:ident = $word:literal,)* }) => {
        $(#[$meta])*
        #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
        pub enum $name { $($(#[doc = $doc])* $value,)* }

        impl $crate::rules::values::SwitchValue for $name {
            const WORDS: &'static [(&'static str, Self, &'static str)] =
                &[$(($word, Self::$value, concat!($($doc),*)),)*];
        }
    };
}
pub(crate) use switch_values;

switch_values! {
    /// Whether a rule is active.
    pub enum Switch {
        /// The behaviour before the fix.
        Off = "off",
        /// The behaviour after the fix.
        On = "on",
    }
}

switch_values! {
    /// How a start reacts to an I/O error in the recovery of a log (KAFKA-13773).
    pub enum RecoveryErrors {
        /// The broker shuts down, and writes a clean shutdown marker for the logs that it has not recovered (up to 3.2.0).
        MarkClean = "mark-clean",
        /// The log directory fails (3.2.1 to 3.9).
        FailDirectory = "fail-directory",
        /// The broker empties the segment, and deletes all later ones (4.0).
        EmptySegment = "empty-segment",
    }
}

switch_values! {
    /// What a broker does with a replica in an offline log directory (KAFKA-16157, KAFKA-16234).
    pub enum OfflineReplicas {
        /// It stays offline even if its topic is deleted and created again, and the controller never learns that (3.7.0).
        BlockNewTopic = "block-new-topic",
        /// The broker creates an empty log in another directory (between the two fixes).
        Recreate = "recreate",
        /// It stays offline until the directory is repaired, replaced or dropped (3.7.1).
        Wait = "wait",
    }
}

switch_values! {
    /// What a start does with the copy of a moving replica if the metadata already has the new directory (KAFKA-16082).
    pub enum AbandonedCopy {
        /// Nothing. If the old directory has failed, the replica begins empty (3.7.0).
        Ignored = "ignored",
        /// The copy replaces the log, even if that has more records (3.7.1).
        Adopted = "adopted",
        /// The copy replaces only a log that is not available. No release does this.
        AdoptedWithoutLog = "adopted-without-log",
    }
}

switch_values! {
    /// The values of `unclean.recovery.strategy`, a proposal of KIP-966.
    pub enum RecoveryStrategy {
        /// The controller sees no logs, and elects the last known leader.
        Off = "off",
        /// The partition waits for an operator.
        Manual = "none",
        /// Once ISR and ELR are empty, the controller elects the best log of the last known ELR.
        Balanced = "balanced",
        /// The controller does not wait for the ELR, and elects the best log that is reported in time.
        Aggressive = "aggressive",
    }
}

switch_values! {
    /// How a follower finds the truncation offset (KIP-101, KIP-279, KIP-595).
    pub enum Truncation {
        /// Truncates to its own high watermark on every leader change (before KIP-101).
        HighWatermark = "high-watermark",
        /// Requests the end offset of its last epoch from the leader. The response does not name the epoch (0.11, KIP-101).
        EndOfEpoch = "end-of-epoch",
        /// Requests the end offset of its last epoch. The response names the epoch, so that the follower can ask again
        /// (2.0, KIP-279).
        EpochAndEnd = "epoch-and-end",
        /// The leader detects the divergence in the fetch request (2.7, KIP-595 fields).
        DivergingFetch = "diverging-fetch",
    }
}

switch_values! {
    /// When a follower truncates its log (KAFKA-7164).
    pub enum TruncateOn {
        /// On a change of the leader. Ignores a new epoch of the same leader (0.8.2 to 2.0.0).
        LeaderChange = "leader-change",
        /// In every new leader epoch (2.0.1).
        EveryEpoch = "every-epoch",
    }
}

switch_values! {
    /// How a follower reacts if its log is longer than its leader's (KAFKA-7414).
    pub enum LongerFollower {
        /// Halts the broker, unless unclean elections are allowed: the extra records may be committed (0.8.2 to 2.0.0).
        Halt = "halt",
        /// Truncates its log (2.0.1).
        Truncate = "truncate",
    }
}

switch_values! {
    /// Replicas that hold the high watermark back while an ISR change is pending (KIP-497).
    pub enum MaximalIsr {
        /// The confirmed ISR without the members that the leader wants to remove.
        Off = "off",
        /// Also members that the leader wants to add. Members that it wants to remove no longer count.
        ExpandOnly = "expand-only",
        /// Also members that the leader wants to remove. Members that it wants to add do not count yet.
        ShrinkOnly = "shrink-only",
        /// Both members to add and members to remove.
        On = "on",
    }
}

switch_values! {
    /// Brokers that a proposed ISR may contain (KIP-841).
    pub enum IsrEligible {
        /// Any broker that has caught up.
        Off = "off",
        /// Only unfenced brokers.
        Unfenced = "unfenced",
        /// Only brokers that are not in controlled shutdown.
        NotStopping = "not-stopping",
        /// Only unfenced brokers that are not in controlled shutdown.
        On = "on",
    }
}

switch_values! {
    /// How a leader reads a follower's state for an ISR proposal (KAFKA-15221).
    pub enum FollowerState {
        /// Reads the broker epoch a moment after the log end offset. The follower may have restarted in between.
        Split = "split",
        /// Reads broker epoch and log end offset together.
        Atomic = "atomic",
    }
}

switch_values! {
    /// When the response to an ISR proposal makes the leader recheck the high watermark (KAFKA-13091).
    pub enum HwRecheck {
        /// Never. The next fetch or append does it (2.7 to 3.0).
        Off = "off",
        /// When the proposal was accepted (3.1).
        Accepted = "accepted",
        /// Also when the proposal was rejected, so that a proposed member no longer counts. No release does this.
        Answered = "answered",
    }
}

switch_values! {
    /// Whether a leader keeps its followers' log end offsets when it is elected again.
    pub enum FollowerEnds {
        /// Always, even if another broker led in between (all releases: `isNewLeader` is false).
        Kept = "kept",
        /// Only if it has missed no epoch. Otherwise the followers may have truncated their logs in between. No release
        /// does this.
        ForgottenAfterGap = "forgotten-after-gap",
    }
}

switch_values! {
    /// Order of the ISR in a leader's proposal (KAFKA-19301).
    pub enum IsrOrder {
        /// Insertion order up to four members, a hash order above (up to 4.1).
        Appended = "appended",
        /// Order of a Java hash table, which is ascending for small ids (4.2, KAFKA-19301).
        Hashed = "hashed",
    }
}

switch_values! {
    /// Effect of a new broker registration on ISR and ELR (KIP-966).
    pub enum UncleanShutdown {
        /// No effect, because the controller has already fenced the previous incarnation.
        Ignored = "ignored",
        /// After an unclean shutdown, the broker leaves ISR and ELR before it registers (4.0, KIP-966).
        LeavesElr = "leaves-elr",
    }
}

switch_values! {
    /// When a reassignment is complete.
    pub enum ReassignmentCompletion {
        /// When all added replicas are in the ISR (up to 3.7).
        AnyTarget = "any-target",
        /// When the whole target is in the ISR (3.8, KAFKA-15665).
        AllTargets = "all-targets",
        /// As `AnyTarget`, or as `AllTargets` if the reassignment removes more replicas than it adds (4.3, KAFKA-19975).
        EnoughTargets = "enough-targets",
    }
}

switch_values! {
    /// How far a fenced broker must have read the metadata log before the controller unfences it (KAFKA-13959).
    pub enum UnfenceAt {
        /// Up to the log end (up to 3.2). Since KIP-835, an idle controller moves it every 500 ms.
        LogEnd = "log-end",
        /// Up to the broker's own registration (3.3.0).
        Registration = "registration",
    }
}

switch_values! {
    /// How far all other brokers must have read the metadata log before a broker may shut down (KAFKA-14292).
    pub enum ShutdownTarget {
        /// Up to the log end at the last heartbeat of the broker that shuts down (up to 3.3.1).
        Moving = "moving",
        /// Up to the metadata records of the shutdown (3.3.2).
        Fixed = "fixed",
    }
}

switch_values! {
    /// Replicas that serve consumers, and replicas that redirect them (KIP-392).
    pub enum RedirectBy {
        /// Only the leader serves consumers. It never redirects them (before 2.4).
        Nobody = "nobody",
        /// Followers serve consumers, too. Every replica redirects them, a former leader by its last view of the others
        /// (2.4 to 3.2).
        AnyReplica = "any-replica",
        /// Followers serve consumers, too. Only the leader redirects them (3.3, KAFKA-13778).
        Leader = "leader",
    }
}

switch_values! {
    /// Replicas that a consumer may be redirected to, if they are in its rack and have reached its offset (KIP-392).
    pub enum RedirectTo {
        /// Any assigned replica, live or not (KRaft up to 3.3.1).
        AnyCopy = "any-copy",
        /// Any live replica (ZooKeeper up to 3.3.1; KAFKA-15390 asks for the same in KRaft).
        LiveCopy = "live-copy",
        /// Live members of the ISR (3.3.2, KAFKA-14372).
        InSync = "in-sync",
    }
}

switch_values! {
    /// How brokers identify the topic of a log or a fetch (KIP-516).
    pub enum TopicIdentity {
        /// By name. A starting broker assigns an old log to the current topic of that name (up to 2.7).
        Name = "name",
        /// Logs by topic id, fetches by name (2.8 to 3.0).
        LogId = "log-id",
        /// Logs and fetches by topic id (3.1).
        Id = "id",
    }
}

switch_values! {
    /// When a starting broker deletes logs of deleted topics (KAFKA-14616).
    pub enum StrayCleanup {
        /// After it has created its replicas. An old log of the same name prevents the creation of a replica.
        AfterReplicas = "after-replicas",
        /// Before it creates its replicas (3.7).
        BeforeReplicas = "before-replicas",
    }
}

switch_values! {
    /// How many times a read determines the log end offset (KAFKA-9835).
    pub enum ReadBounds {
        /// Twice. A read that reaches the log end is bounded by the log end a moment later (1.1 to 2.5.0).
        Reread = "reread",
        /// Once (2.5.1).
        Snapshot = "snapshot",
    }
}

switch_values! {
    /// The component that changes the ISR with ZooKeeper (KIP-497).
    pub enum IsrAuthority {
        /// The leader writes the ISR into ZooKeeper, conditional on the version that it has cached (before 2.7).
        ZkCas = "zk-cas",
        /// The controller, on request of the leader (2.7, KIP-497).
        AlterPartition = "alter-partition",
    }
}

switch_values! {
    /// How a leader reacts when its cached version of the partition state does not match ZooKeeper's (KAFKA-2729).
    pub enum IsrCasFailure {
        /// Retries with the cached version (0.8.1).
        RetrySame = "retry-same",
        /// Reads the state. If it equals the intended one, the write counts as done. Otherwise the leader keeps its cached
        /// version (0.8.2 to 2.6).
        CheckData = "check-data",
        /// Reads the state, and caches it if it is still the leader there. No release does this.
        Refresh = "refresh",
    }
}

switch_values! {
    /// Handling of queued controller events when the ZooKeeper session expires (KAFKA-5642).
    pub enum ExpiredController {
        /// Handles them in its next session, then resigns (up to 1.0).
        Continues = "continues",
        /// Drops them and resigns (1.1).
        Resigns = "resigns",
    }
}

switch_values! {
    /// How a migration driver treats `/migration` after its claim (KAFKA-16171, KAFKA-16667).
    pub enum MigrationClaim {
        /// Keeps the version that it read before the claim (up to 3.6.1).
        Alone = "alone",
        /// Reads the node again (3.6.2).
        Reads = "reads",
        /// Writes the node, so that a later write of the previous driver fails (3.9).
        Writes = "writes",
    }
}

switch_values! {
    /// How a ZooKeeper-mode controller detects that a broker has restarted (KIP-380).
    pub enum BounceDetection {
        /// By broker id. Misses a broker that is back before the controller reads the list of brokers.
        ById = "by-id",
        /// Also by the zxid that created the broker's node (2.2, KIP-380).
        ByEpoch = "by-epoch",
    }
}

switch_values! {
    /// Condition of a controller's writes into ZooKeeper (KAFKA-6082).
    pub enum ZkWriteFencing {
        /// The version of the node.
        None = "none",
        /// Also the controller epoch (2.1, KAFKA-6082).
        ControllerEpoch = "controller-epoch",
    }
}

switch_values! {
    /// When the ISR loses the replicas that a ZooKeeper-mode reassignment removes.
    pub enum ReassignmentIsr {
        /// After the leader has received its new replica list, which lacks them (all releases).
        AfterLeader = "after-leader",
        /// With the election of that leader. No release does this.
        WithLeader = "with-leader",
    }
}

impl Switch {
    /// Whether it is on.
    pub fn is_on(self) -> bool {
        self == Self::On
    }
}

impl MaximalIsr {
    /// Whether a proposed new member counts before the controller has responded.
    pub fn counts_joining(self) -> bool {
        matches!(self, Self::On | Self::ExpandOnly)
    }

    /// Whether a member that is proposed for removal counts until the controller has responded.
    pub fn counts_leaving(self) -> bool {
        matches!(self, Self::On | Self::ShrinkOnly)
    }
}

/// The values of a switch in a table, each with its name and its meaning.
pub(crate) fn meanings_of<F, T: SwitchValue>(_: fn(&mut F) -> &mut T) -> Vec<(&'static str, &'static str)> {
    T::WORDS
        .iter()
        .map(|(word, _, meaning)| (*word, meaning.trim()))
        .collect()
}

/// Why a switch cannot be set.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum NotASwitch {
    /// No switch has this name.
    UnknownName,
    /// The switch has no such value.
    UnknownValue,
}

/// Sets a switch by the name of its value.
pub(crate) fn put<T: SwitchValue>(field: &mut T, value: &str) -> Result<(), NotASwitch> {
    let known = T::WORDS.iter().find(|(word, ..)| *word == value);
    *field = known.ok_or(NotASwitch::UnknownValue)?.1;
    Ok(())
}

/// The name of a switch's value.
pub(crate) fn word<T: SwitchValue + PartialEq>(value: T) -> &'static str {
    let known = T::WORDS.iter().find(|(_, known, _)| *known == value);
    known.expect("every value of a switch has a word").0
}

switch_values! {
    /// Whether other actions can happen between two parts of a step. Presets close these races, because they multiply the states.
    pub enum Race {
        /// The second part is a step of its own.
        Open = "open",
        /// Both parts are one step.
        Closed = "closed",
    }
}

impl Race {
    /// Whether the step is split.
    pub(crate) fn is_open(self) -> bool {
        self == Self::Open
    }
}
