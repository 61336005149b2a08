//! Error codes of the protocol.

use core::fmt;

use serde::{Deserialize, Serialize};

/// Error codes of the protocol (`org.apache.kafka.common.protocol.Errors`).
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
#[allow(missing_docs)]
pub enum Code {
    OffsetOutOfRange,
    OffsetNotAvailable,
    NotLeaderOrFollower,
    LeaderNotAvailable,
    UnknownTopicOrPartition,
    InconsistentTopicId,
    RequestTimedOut,
    NotEnoughReplicas,
    NotEnoughReplicasAfterAppend,
    FencedLeaderEpoch,
    UnknownLeaderEpoch,
    StaleBrokerEpoch,
    InvalidRequest,
    InvalidUpdateVersion,
    IneligibleReplica,
    NewLeaderElected,
    NotController,
    StorageError,
    NetworkException,
    ElectionNotNeeded,
    PreferredLeaderNotAvailable,
    EligibleLeadersNotAvailable,
    InvalidReplicaAssignment,
    NoReassignmentInProgress,
    InvalidPartitions,
    DuplicateVoter,
    VoterNotFound,
    UnsupportedVersion,
    UnknownServerError,
    InvalidTopic,
    InvalidReplicationFactor,
    OutOfOrderSequence,
    InvalidProducerEpoch,
    UnknownProducerId,
    InvalidTxnState,
    ConcurrentTransactions,
    TransactionCoordinatorFenced,
    CorruptMessage,
}

impl Code {
    /// Returns true if a producer sends its batch again after this error. Kafka: `RetriableException`.
    pub(crate) const fn is_retriable(self) -> bool {
        matches!(
            self,
            Self::NotLeaderOrFollower
                | Self::LeaderNotAvailable
                | Self::UnknownTopicOrPartition
                | Self::RequestTimedOut
                | Self::NotEnoughReplicas
                | Self::NotEnoughReplicasAfterAppend
                | Self::StorageError
                | Self::NetworkException
        )
    }

    /// Kafka's name of the error code.
    pub const fn name(self) -> &'static str {
        match self {
            Self::OffsetOutOfRange => "OFFSET_OUT_OF_RANGE",
            Self::OffsetNotAvailable => "OFFSET_NOT_AVAILABLE",
            Self::NotLeaderOrFollower => "NOT_LEADER_OR_FOLLOWER",
            Self::LeaderNotAvailable => "LEADER_NOT_AVAILABLE",
            Self::UnknownTopicOrPartition => "UNKNOWN_TOPIC_OR_PARTITION",
            Self::InconsistentTopicId => "INCONSISTENT_TOPIC_ID",
            Self::RequestTimedOut => "REQUEST_TIMED_OUT",
            Self::NotEnoughReplicas => "NOT_ENOUGH_REPLICAS",
            Self::NotEnoughReplicasAfterAppend => "NOT_ENOUGH_REPLICAS_AFTER_APPEND",
            Self::FencedLeaderEpoch => "FENCED_LEADER_EPOCH",
            Self::UnknownLeaderEpoch => "UNKNOWN_LEADER_EPOCH",
            Self::StaleBrokerEpoch => "STALE_BROKER_EPOCH",
            Self::InvalidRequest => "INVALID_REQUEST",
            Self::InvalidUpdateVersion => "INVALID_UPDATE_VERSION",
            Self::IneligibleReplica => "INELIGIBLE_REPLICA",
            Self::NewLeaderElected => "NEW_LEADER_ELECTED",
            Self::NotController => "NOT_CONTROLLER",
            Self::StorageError => "KAFKA_STORAGE_ERROR",
            Self::NetworkException => "NETWORK_EXCEPTION",
            Self::ElectionNotNeeded => "ELECTION_NOT_NEEDED",
            Self::PreferredLeaderNotAvailable => "PREFERRED_LEADER_NOT_AVAILABLE",
            Self::EligibleLeadersNotAvailable => "ELIGIBLE_LEADERS_NOT_AVAILABLE",
            Self::InvalidReplicaAssignment => "INVALID_REPLICA_ASSIGNMENT",
            Self::NoReassignmentInProgress => "NO_REASSIGNMENT_IN_PROGRESS",
            Self::InvalidPartitions => "INVALID_PARTITIONS",
            Self::DuplicateVoter => "DUPLICATE_VOTER",
            Self::VoterNotFound => "VOTER_NOT_FOUND",
            Self::UnsupportedVersion => "UNSUPPORTED_VERSION",
            Self::UnknownServerError => "UNKNOWN_SERVER_ERROR",
            Self::InvalidTopic => "INVALID_TOPIC_EXCEPTION",
            Self::InvalidReplicationFactor => "INVALID_REPLICATION_FACTOR",
            Self::OutOfOrderSequence => "OUT_OF_ORDER_SEQUENCE_NUMBER",
            Self::InvalidProducerEpoch => "INVALID_PRODUCER_EPOCH",
            Self::UnknownProducerId => "UNKNOWN_PRODUCER_ID",
            Self::InvalidTxnState => "INVALID_TXN_STATE",
            Self::ConcurrentTransactions => "CONCURRENT_TRANSACTIONS",
            Self::TransactionCoordinatorFenced => "TRANSACTION_COORDINATOR_FENCED",
            Self::CorruptMessage => "CORRUPT_MESSAGE",
        }
    }
}

impl fmt::Display for Code {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}
