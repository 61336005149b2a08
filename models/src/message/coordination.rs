//! Requests to coordinators, numbered batches, and the messages between transaction coordinators and leaders.

use core::fmt;

use serde::{Deserialize, Serialize};

use crate::coordinator::group::{self, Request, Response};
use crate::coordinator::{Partitions, TxnResult, txn};
use crate::terms::ids::{ClientId, GroupIndex, LeaderEpoch, Offset, Partition, RecordId, TransactionIndex};
use crate::terms::{Code, Lane, Stamp};

/// The number of a client's connection. A response repeats it, and the client ignores those of closed connections.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
pub struct Turn(pub u32);

/// A request or a response that only worlds with coordinators or numbered batches have.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Call {
    /// A request to the coordinator of a group.
    Group(GroupIndex, Turn, Request),
    /// The response of a group coordinator.
    GroupResponse(Turn, Response),
    /// A request to the coordinator of a transactional id.
    Transaction(TransactionIndex, Turn, txn::Request),
    /// The response of a transaction coordinator.
    TransactionResponse(Turn, txn::Response),
    /// A numbered batch with one record, with `acks=all`. The response is that of any other batch.
    Produce(Partition, RecordId, Stamp),
    /// A leader asks whether a transaction has its partition, or adds the partition (KIP-890).
    Verify(Verification),
    /// The response to `Verify`.
    Verified(Verification, txn::Response),
    /// `WriteTxnMarkers` for one partition.
    Mark(Marking),
    /// The response to `Mark`.
    Marked(Marking, Result<(), Code>),
    /// `TxnOffsetCommit`. The response is that of any other request for the group.
    CommitInTransaction(GroupIndex, Turn, txn::Producer, group::Commit),
}

/// A batch whose leader waits for the transaction coordinator.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub struct Verification {
    /// The transactional id.
    pub id: TransactionIndex,
    /// The producer.
    pub client: ClientId,
    /// The partition of the batch.
    pub partition: Partition,
    pub record: RecordId,
    /// Its numbers.
    pub stamp: Stamp,
    /// The leader's epoch and log end offset at the request. A later marker voids the response. Kafka: `VerificationGuard`.
    pub since: (LeaderEpoch, Offset),
}

/// A marker on its way to one partition.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub struct Marking {
    /// The transactional id.
    pub id: TransactionIndex,
    /// The partition that gets the marker.
    pub partition: Partition,
    pub marker: txn::Marker,
    /// The epoch of the coordinator, which is the leader epoch of its partition.
    pub coordinator: LeaderEpoch,
}

impl Call {
    /// Returns the lane that carries the message.
    pub(crate) fn lane(&self) -> Lane {
        match self {
            Self::Group(..) | Self::GroupResponse(..) | Self::Produce(..) => Lane::Client,
            Self::Transaction(..) | Self::TransactionResponse(..) | Self::CommitInTransaction(..) => Lane::Client,
            Self::Verify(_) | Self::Verified(..) => Lane::Verification,
            Self::Mark(_) | Self::Marked(..) => Lane::Markers,
        }
    }

    /// Returns true for a request.
    pub fn is_request(&self) -> bool {
        match self {
            Self::Group(..) | Self::Transaction(..) | Self::Produce(..) | Self::Verify(_) | Self::Mark(_) => true,
            Self::CommitInTransaction(..) => true,
            Self::GroupResponse(..) | Self::TransactionResponse(..) | Self::Verified(..) | Self::Marked(..) => false,
        }
    }
}

impl fmt::Display for Call {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Group(_, _, request) => group_request(request, f),
            Self::GroupResponse(_, response) => group_response(response, f),
            Self::Transaction(_, _, request) => transaction_request(request, f),
            Self::TransactionResponse(_, Ok(producer)) => write!(f, "success (producer epoch {})", producer.epoch),
            Self::TransactionResponse(_, Err(error)) => write!(f, "{error}"),
            Self::Produce(_, record, stamp) => write!(f, "Produce {record} ({stamp})"),
            Self::Verify(batch) => write!(f, "AddPartitionsToTxn for {} ({})", batch.record, batch.stamp),
            Self::Verified(batch, Ok(_)) => write!(f, "success for {}", batch.record),
            Self::Verified(batch, Err(error)) => write!(f, "{error} for {}", batch.record),
            Self::Mark(marking) => write!(
                f,
                "WriteTxnMarkers {} (producer epoch {}, coordinator epoch {})",
                marking.marker.outcome.marker(),
                marking.marker.producer.epoch,
                marking.coordinator.0
            ),
            Self::Marked(marking, Ok(())) => write!(f, "success for {}", marking.marker.outcome.marker()),
            Self::Marked(marking, Err(code)) => write!(f, "{code} for {}", marking.marker.outcome.marker()),
            Self::CommitInTransaction(_, _, producer, commit) => {
                write!(
                    f,
                    "TxnOffsetCommit{} (producer epoch {}",
                    Offsets(commit),
                    producer.epoch
                )?;
                match commit.sender.generation {
                    ..0 => f.write_str(")"),
                    generation => write!(f, ", generation {generation})"),
                }
            }
        }
    }
}

/// Displays the offsets of a commit, each after a space.
struct Offsets<'c>(&'c group::Commit);

impl fmt::Display for Offsets<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut offsets = self.0.offsets.iter();
        offsets.try_for_each(|(partition, committed)| write!(f, " {partition}={}", committed.offset))
    }
}

fn group_request(request: &Request, f: &mut fmt::Formatter<'_>) -> fmt::Result {
    match request {
        Request::Join(join) if join.member.is_empty() => f.write_str("JoinGroup (new member)"),
        Request::Join(_) => f.write_str("JoinGroup"),
        Request::Sync(sync) => write!(f, "SyncGroup (generation {})", sync.sender.generation),
        Request::Heartbeat(sender) => write!(f, "Heartbeat (generation {})", sender.generation),
        Request::Leave(_) => f.write_str("LeaveGroup"),
        Request::ConsumerHeartbeat(beat) => write!(f, "ConsumerGroupHeartbeat (epoch {})", beat.epoch),
        Request::Commit(commit) => write!(
            f,
            "OffsetCommit{} (generation {})",
            Offsets(commit),
            commit.sender.generation
        ),
        Request::Fetch { .. } => f.write_str("OffsetFetch"),
        Request::DeleteOffsets(_) => f.write_str("OffsetDelete"),
        Request::Delete => f.write_str("DeleteGroups"),
        Request::EndTransaction(_, outcome) => write!(f, "WriteTxnMarkers {}", outcome.marker()),
    }
}

fn group_response(response: &Response, f: &mut fmt::Formatter<'_>) -> fmt::Result {
    match response {
        Response::Done => f.write_str("success"),
        Response::Refused(error) => write!(f, "{error}"),
        Response::MemberIdRequired(_) => f.write_str("MEMBER_ID_REQUIRED"),
        Response::Joined(joined) if joined.leader == joined.member => {
            write!(f, "generation {} as the leader", joined.generation)
        }
        Response::Joined(joined) => write!(f, "generation {}", joined.generation),
        Response::Synced(assignment) => assigned(&assignment.partitions, f),
        Response::Reconciled(group::Reconciled { epoch, assignment, .. }) => {
            write!(f, "epoch {epoch}")?;
            assignment.iter().try_for_each(|partitions| {
                f.write_str(" and ")?;
                assigned(partitions, f)
            })
        }
        Response::Fetched(offsets) => {
            f.write_str("the offsets")?;
            offsets.iter().try_for_each(|(partition, offset)| match offset {
                Ok(Some(committed)) => write!(f, " {partition}={}", committed.offset),
                Ok(None) => write!(f, " {partition}=none"),
                Err(error) => write!(f, " {partition}={error}"),
            })
        }
    }
}

fn assigned(partitions: &Partitions, f: &mut fmt::Formatter<'_>) -> fmt::Result {
    if partitions.is_empty() {
        return f.write_str("an empty assignment");
    }
    f.write_str("the assignment")?;
    partitions.iter().try_for_each(|partition| write!(f, " {partition}"))
}

fn transaction_request(request: &txn::Request, f: &mut fmt::Formatter<'_>) -> fmt::Result {
    let producer = match request {
        txn::Request::Init { .. } => return f.write_str("InitProducerId"),
        txn::Request::Add(producer, partitions) => {
            f.write_str("AddPartitionsToTxn")?;
            partitions.iter().try_for_each(|partition| write!(f, " {partition}"))?;
            producer
        }
        txn::Request::Verify(producer, partition) => {
            write!(f, "AddPartitionsToTxn {partition} to verify")?;
            producer
        }
        txn::Request::End(producer, outcome, _) => {
            f.write_str(match outcome {
                TxnResult::Commit => "EndTxn commit",
                TxnResult::Abort => "EndTxn abort",
            })?;
            producer
        }
    };
    write!(f, " (producer epoch {})", producer.epoch)
}
