//! The requests that a broker understands, and their frames. Each handler converts between Kafka's messages and the model.
//!
//! # Supported requests
//!
//! All releases speak the same versions, because `--release` selects how the cluster behaves and not its wire protocol. For
//! example, a late request can leave a hanging transaction before 3.6, and `transaction.version` is 2 from 4.0 on.
//! Tools can read `__consumer_offsets`.
//!
//! **Not supported** are TLS, SASL, ACLs, quotas, share groups, `group.protocol=streams`, settings of groups,
//! `AlterReplicaLogDirs`, `UpdateFeatures`, and `flush.messages` for a single topic. `ApiVersions` omits an unsupported
//! request. A client that sends one anyway gets an error, and the server prints a line.

mod configs;
mod consumer_groups;
mod context;
mod convert;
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

use std::time::Instant;

use bytes::{Buf, BufMut, Bytes, BytesMut};
use kafka_protocol::ResponseError;
use kafka_protocol::messages::api_versions_response::{ApiVersion, FinalizedFeatureKey, SupportedFeatureKey};
use kafka_protocol::messages::{ApiKey, ApiVersionsRequest, ApiVersionsResponse, RequestHeader, ResponseHeader};
use kafka_protocol::protocol::{Encodable, HeaderVersion, Request};
use models::coordinator::txn::Version;
use models::terms::Disk;
use models::terms::ids::BrokerId;

use crate::admin::AdminManager;
use crate::components::Components;
use crate::coordinators::Coordinators;
use crate::decode::decode;
use crate::replicas::ReplicaManager;
use crate::simulation::Simulation;
use context::RequestContext;
pub(crate) use context::{Origin, Reply};
use convert::text;
pub(crate) use groups::sender;

/// Maximum size of a request without records in bytes.
const CONTROL_BYTES_MAX: usize = 2 << 20;

/// Returns the frame of a delayed response, as soon as there is one.
pub(crate) type Poll = Box<dyn FnMut(&mut Components, Instant) -> Option<Bytes>>;

/// The reply to a request as bytes, or the reason why the request is broken.
type Handled = Result<Reply<Bytes, Poll>, String>;

/// The part of the cluster that must be available before a request is handled.
#[derive(Clone, Copy, PartialEq, Eq)]
enum WaitsFor {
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
    waits_for: WaitsFor,
    serve: fn(&mut Components, RequestContext, Bytes) -> Handled,
}

/// Borrows one component for a handler. The signature of the handler says whether it may change the component.
macro_rules! lend {
    ($all:ident, replicas) => {
        &mut ReplicaManager::new(&mut $all.simulation, &mut $all.store)
    };
    ($all:ident, admin) => {
        &mut AdminManager::new(&mut $all.simulation, &mut $all.log)
    };
    ($all:ident, $component:ident) => {
        &mut $all.$component
    };
}

/// Makes the function that tries to complete a delayed operation with these components. By default it gets the simulation.
macro_rules! try_complete {
    () => {
        try_complete!(simulation)
    };
    ($($component:ident),+) => {
        |delayed, context, all| delayed.try_complete(context, $(lend!(all, $component)),+)
    };
}

macro_rules! apis {
    ($(
        $key:ident $min:literal..=$max:literal $waits_for:ident
        $($handler:ident)::+ ($($component:ident),+) $(then ($($later:ident),+))?;
    )*) => {
        &[$(Api {
            key: ApiKey::$key,
            versions: ($min, $max),
            waits_for: WaitsFor::$waits_for,
            serve: |components, context, frame| serve(
                components,
                context,
                frame,
                |context, request, all| $($handler)::+(context, request, $(lend!(all, $component)),+),
                try_complete!($($($later),+)?),
            ),
        }),*]
    };
}

/// All requests that are modelled: key, versions, and the handler with the components that it gets. The components after `then`
/// go to its delayed operation.
const APIS: &[Api] = apis! {
    Produce 3..=13 Log produce::produce(replicas, log) then (replicas, endpoints);
    Fetch 4..=18 Log fetch::fetch(replicas, fetch_sessions) then (replicas, fetch_sessions, endpoints);
    ListOffsets 1..=10 Log offsets::list_offsets(replicas) then (replicas);
    Metadata 0..=13 Broker metadata::metadata(simulation, log, endpoints);
    OffsetCommit 2..=9 Log group_offsets::commit(simulation);
    OffsetFetch 1..=9 Broker group_offsets::fetch(simulation);
    FindCoordinator 0..=6 Broker groups::find_coordinator(admin, endpoints);
    JoinGroup 0..=9 Broker groups::join(simulation);
    Heartbeat 0..=4 Broker groups::heartbeat(simulation);
    LeaveGroup 0..=5 Broker groups::leave(simulation);
    SyncGroup 0..=5 Broker groups::sync(simulation);
    DescribeGroups 0..=6 Broker group_admin::describe(simulation);
    ListGroups 0..=5 Broker group_admin::list(simulation);
    ApiVersions 0..=4 Broker api_versions(simulation);
    CreateTopics 2..=7 Controller topics::create(admin, endpoints);
    DeleteTopics 1..=6 Controller topics::delete(admin);
    DeleteRecords 0..=2 Log partitions::delete_records(admin);
    InitProducerId 0..=5 Broker transactions::init(simulation);
    OffsetForLeaderEpoch 2..=4 Log offsets::epoch_ends(replicas);
    AddPartitionsToTxn 0..=3 Broker transactions::add_partitions(simulation);
    AddOffsetsToTxn 0..=4 Broker transactions::add_offsets(simulation, log);
    EndTxn 0..=5 Broker transactions::end(simulation);
    WriteTxnMarkers 1..=1 Log transaction_admin::write_markers(simulation);
    TxnOffsetCommit 0..=5 Log transactions::commit_offsets(simulation);
    DescribeConfigs 1..=4 Broker configs::describe(simulation, endpoints);
    AlterConfigs 0..=2 Controller configs::replace(admin);
    DescribeLogDirs 1..=4 Broker partitions::describe_log_dirs(simulation, store);
    CreatePartitions 0..=3 Controller topics::add_partitions(admin);
    DeleteGroups 0..=2 Broker group_admin::delete(simulation);
    ElectLeaders 0..=2 Controller partitions::elect_leaders(admin);
    IncrementalAlterConfigs 0..=1 Controller configs::alter(admin, endpoints);
    AlterPartitionReassignments 0..=0 Controller partitions::reassign(admin);
    ListPartitionReassignments 0..=0 Controller partitions::list_reassignments(simulation);
    OffsetDelete 0..=0 Broker group_offsets::delete(simulation);
    DescribeQuorum 0..=2 Controller quorum::describe(simulation);
    DescribeCluster 0..=1 Broker metadata::describe_cluster(simulation, log, endpoints);
    DescribeProducers 0..=0 Broker transaction_admin::describe_producers(simulation);
    DescribeTransactions 0..=0 Broker transaction_admin::describe(simulation);
    ListTransactions 0..=1 Broker transaction_admin::list(simulation);
    ConsumerGroupHeartbeat 0..=1 Broker consumer_groups::heartbeat(simulation, subscriptions, log);
    ConsumerGroupDescribe 0..=1 Broker consumer_groups::describe(simulation);
    ListConfigResources 0..=1 Broker configs::list(simulation);
    DescribeTopicPartitions 0..=0 Broker metadata::describe_topics(simulation);
};

/// Returns the kind of a request, if it is modelled.
fn api(mut frame: &[u8]) -> Option<&'static Api> {
    let key = frame.try_get_i16().ok()?;
    APIS.iter().find(|api| api.key as i16 == key)
}

/// Returns true if a serving broker cannot handle this request yet.
pub(crate) fn must_wait(frame: &[u8], simulation: &Simulation, broker: BrokerId) -> bool {
    api(frame).is_some_and(|api| match api.waits_for {
        WaitsFor::Broker => false,
        WaitsFor::Log => simulation.life(broker).disk == Disk::Stalled,
        WaitsFor::Controller => !simulation.cluster().has_controller(),
    })
}

/// Returns the key of a request, if it is modelled.
pub(crate) fn key(frame: &[u8]) -> Option<ApiKey> {
    api(frame).map(|api| api.key)
}

/// Returns the `client.id` in the header of a request.
pub(crate) fn client_id(frame: &[u8]) -> String {
    let mut rest = frame.get(8..).unwrap_or_default();
    let length = rest.try_get_i16().ok().and_then(|length| usize::try_from(length).ok());
    String::from_utf8_lossy(length.and_then(|length| rest.get(..length)).unwrap_or_default()).into_owned()
}

/// Handles a request. A response has its length and its header.
///
/// # Errors
/// If the request is broken or not modelled. Kafka then closes the connection.
pub(crate) fn handle(components: &mut Components, origin: Origin, frame: Bytes, now: Instant) -> Handled {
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
        let response = versions(&components.simulation).with_error_code(ResponseError::UnsupportedVersion.code());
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
    let context = RequestContext {
        version,
        // `serve` decodes the rest of the header.
        client_id: String::new(),
        broker: origin.endpoint.broker,
        origin,
        now,
    };
    (api.serve)(components, context, frame).map_err(|_| format!("a request {key:?} of version {version} is broken"))
}

/// Decodes a request, calls its handler, and encodes the response.
fn serve<Q: Request, D: 'static>(
    components: &mut Components,
    mut context: RequestContext,
    mut frame: Bytes,
    handler: impl FnOnce(&RequestContext, Q, &mut Components) -> Reply<Q::Response, D>,
    try_complete: impl Fn(&mut D, &RequestContext, &mut Components) -> Option<Q::Response> + 'static,
) -> Handled {
    let version = context.version;
    let header: RequestHeader = decode(&mut frame, Q::header_version(version))?;
    let request: Q = decode(&mut frame, version)?;
    let correlation_id = header.correlation_id;
    context.client_id = header.client_id.as_deref().unwrap_or_default().to_owned();
    Ok(match handler(&context, request, components) {
        Reply::Now(response) => Reply::Now(encode(&response, correlation_id, version)),
        Reply::Later(deadline, mut delayed) => {
            let poll = move |components: &mut Components, now| {
                context.now = now;
                let response = try_complete(&mut delayed, &context, components)?;
                Some(encode(&response, correlation_id, version))
            };
            Reply::Later(deadline, Box::new(poll))
        }
        Reply::NoResponse => Reply::NoResponse,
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

fn api_versions(_: &RequestContext, _: ApiVersionsRequest, simulation: &Simulation) -> Reply<ApiVersionsResponse> {
    Reply::Now(versions(simulation))
}

fn versions(simulation: &Simulation) -> ApiVersionsResponse {
    let has_consumer_groups = Coordinators(simulation).has_consumer_groups();
    let is_offered = |api: &&Api| match api.key {
        ApiKey::ConsumerGroupHeartbeat | ApiKey::ConsumerGroupDescribe => has_consumer_groups,
        ApiKey::DescribeQuorum => !simulation.config().has_zookeeper(),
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
    let has_transactions_v2 = simulation.cluster().transaction_rules().version == Version::Two;
    let features = [
        ("group.version", 1, has_consumer_groups),
        ("transaction.version", 2, has_transactions_v2),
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
