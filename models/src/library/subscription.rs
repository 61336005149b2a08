//! The positions of a consumer, its requests about offsets, and their errors. Kafka: `SubscriptionState`, `ConsumerCoordinator`.

use alloc::collections::BTreeMap;
use alloc::vec::Vec;

use crate::coordinator::group::member::{Member, Settings};
use crate::coordinator::group::{Commit, Committed, Fetched, Request};
use crate::coordinator::{CoordinatorError, Partitions, TopicPartition};
use crate::message::EpochEnd;
use crate::state::application::Position;
use crate::terms::Code;
use crate::terms::ids::{LeaderEpoch, Offset};

/// The result of a position's validation (KIP-320).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Validation {
    Valid,
    /// The log of the leader diverges at this offset, which is the end of this epoch.
    Truncated(Offset, Option<LeaderEpoch>),
    /// The leader has no end of the position's epoch. The reset policy applies.
    Unknown,
}

/// The next step of a consumer after an error of a leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FetchErrorAction {
    /// It applies its reset policy.
    Reset,
    /// It refreshes its metadata, and repeats the request.
    FindLeader,
}

/// Compares a position with the end of its epoch at the leader. Kafka: `SubscriptionState.maybeCompleteValidation`.
pub fn validate(position: Offset, end: EpochEnd) -> Validation {
    match end {
        EpochEnd::Named(_, end) | EpochEnd::Unnamed(end) if end >= position => Validation::Valid,
        EpochEnd::Named(epoch, end) => Validation::Truncated(end, Some(epoch)),
        EpochEnd::Unnamed(end) => Validation::Truncated(end, None),
        EpochEnd::Unknown => Validation::Unknown,
    }
}

/// Classifies the error of a leader. Kafka: `FetchCollector.handleInitializeErrors`.
///
/// Differs from Kafka: a member of a group refreshes its metadata after every retriable error of a leader. After
/// `UNKNOWN_LEADER_EPOCH`, the Java client only repeats the fetch.
pub fn remedy(error: Code) -> FetchErrorAction {
    if error == Code::OffsetOutOfRange {
        FetchErrorAction::Reset
    } else {
        FetchErrorAction::FindLeader
    }
}

/// Handles an error of `OffsetCommit` or `OffsetFetch`. Returns true if the next heartbeat resolves it.
///
/// Kafka: `OffsetCommitResponseHandler`, `CommitRequestManager`.
pub fn offsets_refused(member: &mut Member, error: CoordinatorError, settings: &Settings) -> bool {
    let is_stale = error == CoordinatorError::StaleMemberEpoch;
    if !is_stale {
        member.refused(error, settings);
    }
    is_stale
}

/// Drops the positions of revoked partitions, and adds those of new ones.
pub fn follow_assignment<P: Ord>(positions: &mut BTreeMap<P, Position>, owned: impl Iterator<Item = P>) {
    let keep = |partition| {
        let position = positions.get(&partition).copied();
        (partition, position.unwrap_or(Position::Unknown))
    };
    *positions = owned.map(keep).collect();
}

/// Applies the response to `OffsetFetch` to an unknown position. `reset` is the position without a committed offset.
///
/// The position stays unknown after an error, such as `UNSTABLE_OFFSET_COMMIT`.
pub fn fetched_position(offsets: &Fetched, partition: &TopicPartition, reset: Position) -> Position {
    match offsets.get(partition) {
        Some(Ok(Some(committed))) => Position::At(Offset(u32::try_from(committed.offset).unwrap_or(u32::MAX))),
        Some(Ok(None)) => reset,
        Some(Err(_)) | None => Position::Unknown,
    }
}

/// Returns the `OffsetFetch` for these partitions.
pub fn fetch_request(partitions: Partitions, require_stable: bool) -> Request {
    Request::Fetch {
        partitions: Some(partitions),
        require_stable,
    }
}

/// Returns the `OffsetCommit` of a member.
pub fn commit_request(member: &Member, settings: &Settings, offsets: Vec<(TopicPartition, Committed)>) -> Request {
    Request::Commit(Commit {
        sender: member.sender(settings),
        producer: None,
        offsets,
    })
}
