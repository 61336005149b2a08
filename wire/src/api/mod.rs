//! The requests that a broker understands, and their frames. Each handler converts between Kafka's messages and the model.

mod configs;
mod consumer_groups;
mod fetch;
mod group_admin;
mod group_offsets;
mod groups;
mod metadata;
mod offsets;
mod partitions;
mod produce;
mod quorum;
mod topics;
mod transaction_admin;
mod transactions;

use std::collections::BTreeMap;
use std::sync::LazyLock;
use std::time::{Duration, Instant};

use bytes::{Buf, BufMut, Bytes, BytesMut};
use kafka_protocol::ResponseError;
use kafka_protocol::messages::api_versions_response::{ApiVersion, FinalizedFeatureKey, SupportedFeatureKey};
use kafka_protocol::messages::{ApiKey, ApiVersionsRequest, ApiVersionsResponse, RequestHeader, ResponseHeader};
use kafka_protocol::protocol::{Encodable, HeaderVersion, Request, StrBytes};
use models::coordinator::txn::Version;
use models::message::Code;
use models::terms::actions::Disk;
use models::terms::ids::{BrokerId, LeaderEpoch};
use sim_cluster::admin::AdminError;

use crate::decode::decode;
use crate::edge::Edge;
use crate::simulation::Simulation;

pub(crate) use consumer_groups::Patterns;
pub(crate) use fetch::committed;

/// Maximum size of a request without records in bytes.
const CONTROL_BYTES_MAX: usize = 2 << 20;
/// Maximum time for which a request waits.
const WAIT_MAX: Duration = Duration::from_secs(600);

/// A request on a connection, with the state of the cluster.
pub(crate) struct Call<'e> {
    pub(crate) edge: &'e mut Edge,
    /// The index of the endpoint that got the request.
    pub(crate) endpoint: usize,
    pub(crate) now: Instant,
}

/// The fields of a request's header that handlers read.
struct Header {
    version: i16,
    client: String,
}

/// Returns the response, as soon as there is one.
pub(crate) type Poll<R> = Box<dyn FnMut(&mut Call<'_>) -> Option<R>>;

/// The result of a handler.
pub(crate) enum Reply<R> {
    Now(R),
    /// The server polls after each change of the cluster, and at this time.
    Later(Option<Instant>, Poll<R>),
    /// The request has no response.
    Silence,
    /// The connection ends.
    Close,
}

impl<R: 'static> Reply<R> {
    fn later(deadline: Option<Instant>, poll: impl FnMut(&mut Call<'_>) -> Option<R> + 'static) -> Self {
        Self::Later(deadline, Box::new(poll))
    }
}

type Handler<Q> = fn(&mut Call<'_>, &Header, Q) -> Reply<<Q as Request>::Response>;

/// The part of the cluster that decides about a request.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Decider {
    Broker,
    /// The request waits while the broker's disk is stalled.
    Log,
    /// The request waits while there is no controller.
    Controller,
}

/// A kind of request.
struct Api {
    key: ApiKey,
    versions: (i16, i16),
    decider: Decider,
    serve: fn(&mut Call<'_>, Bytes, i16) -> Result<Reply<Bytes>, String>,
}

macro_rules! apis {
    ($($key:ident $min:literal..=$max:literal $decider:ident $handler:path;)*) => {
        &[$(Api {
            key: ApiKey::$key,
            versions: ($min, $max),
            decider: Decider::$decider,
            serve: |call, frame, version| serve(call, frame, version, $handler),
        }),*]
    };
}

/// All requests that are modelled.
const APIS: &[Api] = apis! {
    Produce 3..=13 Log produce::produce;
    Fetch 4..=18 Log fetch::fetch;
    ListOffsets 1..=10 Log offsets::list_offsets;
    Metadata 0..=13 Broker metadata::metadata;
    OffsetCommit 2..=9 Log group_offsets::commit;
    OffsetFetch 1..=9 Broker group_offsets::fetch;
    FindCoordinator 0..=6 Broker groups::find_coordinator;
    JoinGroup 0..=9 Broker groups::join;
    Heartbeat 0..=4 Broker groups::heartbeat;
    LeaveGroup 0..=5 Broker groups::leave;
    SyncGroup 0..=5 Broker groups::sync;
    DescribeGroups 0..=6 Broker group_admin::describe;
    ListGroups 0..=5 Broker group_admin::list;
    ApiVersions 0..=4 Broker api_versions;
    CreateTopics 2..=7 Controller topics::create;
    DeleteTopics 1..=6 Controller topics::delete;
    DeleteRecords 0..=2 Log partitions::delete_records;
    InitProducerId 0..=5 Broker transactions::init;
    OffsetForLeaderEpoch 2..=4 Log offsets::epoch_ends;
    AddPartitionsToTxn 0..=3 Broker transactions::add_partitions;
    AddOffsetsToTxn 0..=4 Broker transactions::add_offsets;
    EndTxn 0..=5 Broker transactions::end;
    WriteTxnMarkers 1..=1 Log transaction_admin::write_markers;
    TxnOffsetCommit 0..=5 Log transactions::commit_offsets;
    DescribeConfigs 1..=4 Broker configs::describe;
    AlterConfigs 0..=2 Controller configs::replace;
    DescribeLogDirs 1..=4 Broker partitions::describe_log_dirs;
    CreatePartitions 0..=3 Controller topics::add_partitions;
    DeleteGroups 0..=2 Broker group_admin::delete;
    ElectLeaders 0..=2 Controller partitions::elect_leaders;
    IncrementalAlterConfigs 0..=1 Controller configs::alter;
    AlterPartitionReassignments 0..=0 Controller partitions::reassign;
    ListPartitionReassignments 0..=0 Controller partitions::list_reassignments;
    OffsetDelete 0..=0 Broker group_offsets::delete;
    DescribeQuorum 0..=2 Controller quorum::describe;
    DescribeCluster 0..=1 Broker metadata::describe_cluster;
    DescribeProducers 0..=0 Broker transaction_admin::describe_producers;
    DescribeTransactions 0..=0 Broker transaction_admin::describe;
    ListTransactions 0..=1 Broker transaction_admin::list;
    ConsumerGroupHeartbeat 0..=1 Broker consumer_groups::heartbeat;
    ConsumerGroupDescribe 0..=1 Broker consumer_groups::describe;
    ListConfigResources 0..=1 Broker configs::list;
    DescribeTopicPartitions 0..=0 Broker metadata::describe_topics;
};

/// Returns the kind of a request, if it is modelled.
fn api(mut frame: &[u8]) -> Option<&'static Api> {
    let key = frame.try_get_i16().ok()?;
    APIS.iter().find(|api| api.key as i16 == key)
}

/// Returns true if a broker that works cannot handle this request yet.
pub(crate) fn must_wait(frame: &[u8], simulation: &Simulation, broker: BrokerId) -> bool {
    api(frame).is_some_and(|api| match api.decider {
        Decider::Broker => false,
        Decider::Log => simulation.life(broker).disk == Disk::Stalled,
        Decider::Controller => !simulation.cluster().has_controller(),
    })
}

/// Returns true if this request has records.
pub(crate) fn is_produce(frame: &[u8]) -> bool {
    api(frame).is_some_and(|api| api.key == ApiKey::Produce)
}

/// Handles a request. A response has its length and its header.
///
/// # Errors
/// If the request is broken or not modelled. Kafka then closes the connection.
pub(crate) fn handle(call: &mut Call<'_>, frame: Bytes) -> Result<Reply<Bytes>, String> {
    let mut head = frame.get(..8).ok_or("a request is shorter than its header")?;
    let (key, version, correlation) = (head.get_i16(), head.get_i16(), head.get_i32());
    let Some(api) = api(&frame) else {
        return Err(match ApiKey::try_from(key) {
            Ok(ApiKey::SaslHandshake) => {
                "a client uses SASL, which is not modelled: set security.protocol=PLAINTEXT".into()
            }
            Ok(key) => format!("a client needs the request {key:?}, which is not modelled"),
            Err(()) => "a request has an unknown key".to_owned(),
        });
    };
    let (key, (min, max)) = (api.key, api.versions);
    if key == ApiKey::ApiVersions && version > max {
        let response = versions(call).with_error_code(ResponseError::UnsupportedVersion.code());
        return Ok(Reply::Now(encode(&response, correlation, 0)));
    }
    if !(min..=max).contains(&version) {
        return Err(format!("a client needs another version of {key:?} than {min} to {max}"));
    }
    if key != ApiKey::Produce && frame.len() > CONTROL_BYTES_MAX {
        return Err(format!(
            "a request {key:?} is larger than the limit of {CONTROL_BYTES_MAX} bytes"
        ));
    }
    (api.serve)(call, frame, version).map_err(|_| format!("a request {key:?} of version {version} is broken"))
}

fn serve<Q: Request>(
    call: &mut Call<'_>,
    mut frame: Bytes,
    version: i16,
    handler: Handler<Q>,
) -> Result<Reply<Bytes>, String>
where
    Q::Response: 'static,
{
    let head: RequestHeader = decode(&mut frame, Q::header_version(version))?;
    let request: Q = decode(&mut frame, version)?;
    let client = head.client_id.as_deref().unwrap_or_default().to_owned();
    let framed = move |response: Q::Response| encode(&response, head.correlation_id, version);
    Ok(match handler(call, &Header { version, client }, request) {
        Reply::Now(response) => Reply::Now(framed(response)),
        Reply::Later(deadline, mut poll) => Reply::later(deadline, move |call| poll(call).map(framed)),
        Reply::Silence => Reply::Silence,
        Reply::Close => Reply::Close,
    })
}

/// Returns the frame of a response. A response that its version cannot express has only a length, which no client accepts.
fn encode<R: Encodable + HeaderVersion>(response: &R, correlation: i32, version: i16) -> Bytes {
    let mut frame = BytesMut::with_capacity(256);
    frame.put_u32(0);
    let header = ResponseHeader::default().with_correlation_id(correlation);
    let written = header.encode(&mut frame, R::header_version(version));
    if written.and_then(|()| response.encode(&mut frame, version)).is_err() {
        frame.truncate(4);
    }
    let length = (frame.len() - 4) as u32;
    frame[..4].copy_from_slice(&length.to_be_bytes());
    frame.freeze()
}

fn api_versions(call: &mut Call<'_>, _: &Header, _: ApiVersionsRequest) -> Reply<ApiVersionsResponse> {
    Reply::Now(versions(call))
}

fn versions(call: &Call<'_>) -> ApiVersionsResponse {
    let has_consumer_groups = call.edge.coordinators.has_consumer_groups();
    let is_offered = |api: &&Api| match api.key {
        ApiKey::ConsumerGroupHeartbeat | ApiKey::ConsumerGroupDescribe => has_consumer_groups,
        ApiKey::DescribeQuorum => !call.edge.simulation.config().has_zookeeper(),
        _ => true,
    };
    let keys = APIS.iter().filter(is_offered).map(|api| {
        // Kafka announces version 0, because librdkafka compresses nothing otherwise (KAFKA-18659).
        let min = if api.key == ApiKey::Produce { 0 } else { api.versions.0 };
        ApiVersion::default()
            .with_api_key(api.key as i16)
            .with_min_version(min)
            .with_max_version(api.versions.1)
    });
    let mut response = ApiVersionsResponse::default().with_api_keys(keys.collect());
    let features = [
        ("group.version", 1, has_consumer_groups),
        (
            "transaction.version",
            2,
            call.edge.transactions.rules.version == Version::Two,
        ),
    ];
    for (name, level, _) in features.into_iter().filter(|(.., is_on)| *is_on) {
        // Clients before 3.9 refuse a minimum of 0 (KAFKA-17011).
        let supported = SupportedFeatureKey::default()
            .with_min_version(1)
            .with_max_version(level);
        let finalized = FinalizedFeatureKey::default()
            .with_min_version_level(level)
            .with_max_version_level(level);
        response.supported_features.push(supported.with_name(text(name)));
        response.finalized_features.push(finalized.with_name(text(name)));
        response.finalized_features_epoch = 0;
    }
    response
}

impl Call<'_> {
    fn broker(&self) -> BrokerId {
        self.edge.endpoints[self.endpoint].broker
    }

    /// Returns the metadata of this broker.
    fn image(&self) -> &models::metadata::Cluster {
        self.edge.simulation.image(self.broker())
    }

    /// Returns the advertised host and port of a broker, on the listener of this connection.
    fn address(&self, broker: BrokerId) -> (StrBytes, i32) {
        let (all, own) = (&self.edge.endpoints, &self.edge.endpoints[self.endpoint]);
        let found = all
            .iter()
            .find(|one| one.broker == broker && one.listener == own.listener);
        found.map_or((StrBytes::default(), -1), |one| {
            (text(&one.advertised.0), one.advertised.1.into())
        })
    }

    /// Returns the time at which a timeout of the request ends. Timeouts of clients are real at any speed.
    fn after(&self, milliseconds: i32) -> Instant {
        self.now + Duration::from_millis(milliseconds.max(0).unsigned_abs().into()).min(WAIT_MAX)
    }
}

fn text(value: &str) -> StrBytes {
    StrBytes::from_string(value.to_owned())
}

fn node(id: BrokerId) -> kafka_protocol::messages::BrokerId {
    id.0.cast_signed().into()
}

fn nodes(ids: &[BrokerId]) -> Vec<kafka_protocol::messages::BrokerId> {
    ids.iter().copied().map(node).collect()
}

/// Converts the leader epoch of a request. A negative one is none.
fn leader_epoch(epoch: i32) -> Option<LeaderEpoch> {
    (epoch >= 0).then(|| LeaderEpoch(u16::try_from(epoch).unwrap_or(u16::MAX)))
}

/// Returns the number of an error of the model.
fn number(code: Code) -> i16 {
    number_of(code.name())
}

/// Returns the number of the error with this name, such as `NOT_CONTROLLER`.
fn number_of(name: &str) -> i16 {
    static NUMBERS: LazyLock<BTreeMap<String, i16>> = LazyLock::new(|| {
        let errors = (1..200).filter_map(ResponseError::try_from_code);
        errors
            .map(|error| (format!("{error:?}").to_uppercase(), error.code()))
            .collect()
    });
    let known = NUMBERS.get(&name.replace('_', "")).copied();
    known.unwrap_or(ResponseError::UnknownServerError.code())
}

/// Returns the error code and the message for the result of an admin request.
fn outcome(result: Result<(), AdminError>) -> (i16, Option<StrBytes>) {
    result.map_or_else(
        |error| (number_of(error.name), error.message.map(StrBytes::from_string)),
        |()| (0, None),
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn errors_of_the_model_have_the_numbers_of_the_protocol() {
        let codes = [
            Code::OffsetOutOfRange,
            Code::InvalidTopic,
            Code::OutOfOrderSequence,
            Code::StorageError,
        ];
        assert_eq!(codes.map(number), [1, 17, 45, 56]);
        assert_eq!(
            [number_of("TOPIC_ALREADY_EXISTS"), number(Code::UnknownServerError)],
            [36, -1]
        );
    }
}
