//! Finds the sender and the kind of a request between two nodes.

use bytes::Bytes;
use kafka_protocol::messages::{ApiKey, BrokerHeartbeatRequest, FetchRequest, RequestHeader};
use kafka_protocol::protocol::{Decodable, HeaderVersion, Message};
use serde::{Deserialize, Serialize};
use sim_tools::ids::{NodeId, TopicId};

use super::Listener;

/// Requests that the relay holds until they are passed one by one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Lane {
    /// A broker fetches the metadata log.
    Metadata,
    /// A follower fetches records.
    Fetch,
    /// A leader proposes an ISR.
    Alter,
}

/// The requests of a broker's lifecycle that reach the controller.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Admission {
    Nothing,
    Registration,
    /// The registration, and the heartbeats in which a starting broker asks to stay fenced. It then loads its replicas.
    CatchUp,
    /// The registration and the heartbeats.
    All,
}

/// The place from which a follower fetches a partition.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Position {
    pub topic: TopicId,
    pub partition: i32,
    pub offset: i64,
    /// The leader epoch of the follower's metadata.
    pub epoch: i32,
}

pub(super) enum RequestKind {
    Held(Lane, Vec<Position>),
    Registration,
    /// A heartbeat with the metadata offset of its broker, and with the admission that it needs.
    Heartbeat(Option<i64>, Admission),
    Other,
}

/// Returns the node that has sent a request, and the kind of the request. Requests of clients have no node.
pub(super) fn request(bytes: &[u8], listener: Listener) -> (Option<NodeId>, RequestKind) {
    let Some(from) = client_id(bytes).and_then(node) else {
        return (None, RequestKind::Other);
    };
    let key = short(bytes, 0).and_then(|key| ApiKey::try_from(key).ok());
    let kind = match (key, listener) {
        (Some(ApiKey::Fetch), Listener::Broker(_)) => {
            RequestKind::Held(Lane::Fetch, positions(bytes).unwrap_or_default())
        }
        (Some(ApiKey::Fetch), _) => RequestKind::Held(Lane::Metadata, positions(bytes).unwrap_or_default()),
        (Some(ApiKey::FetchSnapshot), _) => RequestKind::Held(Lane::Metadata, Vec::new()),
        (Some(ApiKey::AlterPartition), _) => RequestKind::Held(Lane::Alter, Vec::new()),
        (Some(ApiKey::BrokerRegistration), _) => RequestKind::Registration,
        (Some(ApiKey::BrokerHeartbeat), _) => {
            let beat = body::<BrokerHeartbeatRequest>(bytes);
            let stays_fenced = beat.as_ref().is_some_and(|it| it.want_fence && !it.want_shut_down);
            let needs = if stays_fenced {
                Admission::CatchUp
            } else {
                Admission::All
            };
            RequestKind::Heartbeat(beat.map(|it| it.current_metadata_offset), needs)
        }
        _ => RequestKind::Other,
    };
    (Some(from), kind)
}

/// Returns the version of a request.
pub(super) fn version(bytes: &[u8]) -> Option<i16> {
    short(bytes, 2)
}

fn short(bytes: &[u8], at: usize) -> Option<i16> {
    Some(i16::from_be_bytes(*bytes.get(at..)?.first_chunk()?))
}

fn client_id(bytes: &[u8]) -> Option<&str> {
    let length = usize::try_from(short(bytes, 8)?).ok()?;
    std::str::from_utf8(bytes.get(10..10 + length)?).ok()
}

/// Reads the client ids of servers: `2`, `raft-client-2`, `broker-2-fetcher-0` and `broker-2-txn-marker-sender`.
fn node(client: &str) -> Option<NodeId> {
    let of_broker = || Some(client.strip_prefix("broker-")?.split_once('-')?.0);
    let id = client.strip_prefix("raft-client-").or_else(of_broker);
    id.unwrap_or(client).parse().ok()
}

/// Decodes a request. Versions that are newer than the library usually add only tagged fields.
fn body<R: Decodable + HeaderVersion + Message>(bytes: &[u8]) -> Option<R> {
    let version = version(bytes)?.min(R::VERSIONS.max);
    let mut rest = Bytes::copy_from_slice(bytes);
    RequestHeader::decode(&mut rest, R::header_version(version)).ok()?;
    R::decode(&mut rest, version).ok()
}

fn positions(bytes: &[u8]) -> Option<Vec<Position>> {
    let request: FetchRequest = body(bytes)?;
    let positions = request.topics.iter().flat_map(|topic| {
        topic.partitions.iter().map(|partition| Position {
            topic: TopicId(topic.topic_id.as_u128()),
            partition: partition.partition,
            offset: partition.fetch_offset,
            epoch: partition.current_leader_epoch,
        })
    });
    Some(positions.collect())
}
