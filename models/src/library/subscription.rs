//! The positions of a consumer, and its requests about offsets. Kafka: `SubscriptionState`, `ConsumerCoordinator`.

use alloc::collections::BTreeMap;

use crate::coordinator::group::member::{Member, Settings};
use crate::coordinator::group::{Commit, Committed, Fetched, Request};
use crate::coordinator::{Partitions, TopicPartition};
use crate::state::application::Position;
use crate::terms::Offset;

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
pub fn commit_request(
    member: &Member,
    settings: &Settings,
    offsets: impl IntoIterator<Item = (TopicPartition, i64)>,
) -> Request {
    let entry = |(partition, offset)| (partition, Committed::at(offset));
    Request::Commit(Commit {
        sender: member.sender(settings),
        producer: None,
        offsets: offsets.into_iter().map(entry).collect(),
    })
}
