//! The requests of `kafka-transactions`: `ListTransactions`, `DescribeTransactions`, `DescribeProducers` and `WriteTxnMarkers`.

use std::rc::Rc;

use kafka_protocol::ResponseError;
use kafka_protocol::messages::describe_producers_response::{PartitionResponse, ProducerState, TopicResponse};
use kafka_protocol::messages::describe_transactions_response::{TopicData, TransactionState as Described};
use kafka_protocol::messages::list_transactions_response::TransactionState as Listed;
use kafka_protocol::messages::write_txn_markers_request::WritableTxnMarker;
use kafka_protocol::messages::write_txn_markers_response::{
    WritableTxnMarkerPartitionResult, WritableTxnMarkerResult, WritableTxnMarkerTopicResult,
};
use kafka_protocol::messages::{
    DescribeProducersRequest, DescribeProducersResponse, DescribeTransactionsRequest, DescribeTransactionsResponse,
    ListTransactionsRequest, ListTransactionsResponse, WriteTxnMarkersRequest, WriteTxnMarkersResponse,
};
use models::coordinator::txn::{Marker, Metadata};
use models::terms::Code;
use sim_cluster::external::{ExternalRequest, TRANSACTIONS_TOPIC, is_internal};

use super::context::{Reply, RequestContext};
use super::convert::{by_topic, error_code, reply_code, text};
use super::transactions::{producer, transaction_result};
use crate::clock::milliseconds;
use crate::coordinators::Coordinators;
use crate::simulation::{Call, PartitionReplica, Simulation};

/// The states that Kafka has.
const STATES: [&str; 8] = [
    "Empty",
    "Ongoing",
    "PrepareCommit",
    "PrepareAbort",
    "CompleteCommit",
    "CompleteAbort",
    "Dead",
    "PrepareEpochFence",
];

pub(super) fn list(
    context: &RequestContext,
    request: ListTransactionsRequest,
    simulation: &mut Simulation,
) -> Reply<ListTransactionsResponse> {
    let broker = context.broker;
    let response = ListTransactionsResponse::default();
    if let Err(error) = Coordinators(simulation).check_loaded(broker, TRANSACTIONS_TOPIC) {
        return Reply::Now(response.with_error_code(error.code()));
    }
    let (states, ids) = (&request.state_filters, &request.producer_id_filters);
    let now = simulation.timestamp();
    let passes = |metadata: &Metadata| {
        (states.is_empty() || states.iter().any(|state| state.as_str() == metadata.state.name()))
            && (ids.is_empty() || ids.contains(&metadata.producer.id.into()))
            && (request.duration_filter < 0 || now - metadata.begun.map_or(-1, milliseconds) > request.duration_filter)
    };
    let rows = Coordinators(simulation)
        .transactions()
        .filter(|(at, _, metadata)| *at == broker && passes(metadata))
        .map(|(_, id, metadata)| {
            Listed::default()
                .with_transactional_id(text(id).into())
                .with_producer_id(metadata.producer.id.into())
                .with_transaction_state(text(metadata.state.name()))
        });
    let unknown = states.iter().filter(|state| !STATES.contains(&state.as_str()));
    let response = response.with_unknown_state_filters(unknown.cloned().collect());
    Reply::Now(response.with_transaction_states(rows.collect()))
}

pub(super) fn describe(
    context: &RequestContext,
    request: DescribeTransactionsRequest,
    simulation: &mut Simulation,
) -> Reply<DescribeTransactionsResponse> {
    let rows = request.transactional_ids.into_iter().map(|id| {
        let found = Coordinators(simulation).describe_transaction(context.broker, &id);
        let row = match found.and_then(|metadata| metadata.ok_or(ResponseError::TransactionalIdNotFound)) {
            Ok(metadata) => described(metadata),
            Err(error) => Described::default().with_error_code(error.code()),
        };
        row.with_transactional_id(id)
    });
    Reply::Now(DescribeTransactionsResponse::default().with_transaction_states(rows.collect()))
}

fn described(metadata: &Metadata) -> Described {
    let topics = by_topic(&metadata.partitions).into_iter();
    let topics = topics.map(|(topic, numbers)| {
        TopicData::default()
            .with_topic(text(topic).into())
            .with_partitions(numbers)
    });
    Described::default()
        .with_transaction_state(text(metadata.state.name()))
        .with_transaction_timeout_ms((metadata.timeout.as_us() / 1_000) as i32)
        .with_transaction_start_time_ms(metadata.begun.map_or(-1, milliseconds))
        .with_producer_id(metadata.producer.id.into())
        .with_producer_epoch(metadata.producer.epoch)
        .with_topics(topics.collect())
}

/// Returns a partition that this broker leads, or the error code.
fn local_leader(
    context: &RequestContext,
    simulation: &Simulation,
    topic: &str,
    index: i32,
) -> Result<PartitionReplica, i16> {
    let partition = simulation
        .hosted_partition(context.broker, topic, index)
        .map_err(error_code)?;
    let replica = context.local_replica(partition);
    let log = simulation.leader_log(replica);
    log.map(|_| replica).ok_or(error_code(Code::NotLeaderOrFollower))
}

pub(super) fn describe_producers(
    context: &RequestContext,
    request: DescribeProducersRequest,
    simulation: &mut Simulation,
) -> Reply<DescribeProducersResponse> {
    let topics = request.topics.into_iter().map(|topic| {
        let rows = topic.partition_indexes.iter().map(|index| {
            let row = PartitionResponse::default()
                .with_partition_index(*index)
                .with_error_message(None);
            let replica = match local_leader(context, simulation, &topic.name, *index) {
                Ok(replica) => replica,
                Err(code) => return row.with_error_code(code),
            };
            let known = simulation.cluster().producer_states(replica.broker, replica.partition);
            let producers = known.states().iter().map(|(id, state)| {
                ProducerState::default()
                    .with_producer_id((*id).into())
                    .with_producer_epoch(state.entry.epoch.into())
                    .with_last_sequence(state.entry.last_sequence.unwrap_or(-1))
                    .with_last_timestamp(state.last_timestamp)
                    .with_coordinator_epoch(state.entry.coordinator_epoch.unwrap_or(-1))
                    .with_current_txn_start_offset(state.entry.begins.unwrap_or(-1))
            });
            row.with_active_producers(producers.collect())
        });
        TopicResponse::default()
            .with_partitions(rows.collect())
            .with_name(topic.name)
    });
    Reply::Now(DescribeProducersResponse::default().with_topics(topics.collect()))
}

/// An operator ends a hanging transaction (KIP-664).
pub(super) fn write_markers(
    context: &RequestContext,
    request: WriteTxnMarkersRequest,
    simulation: &mut Simulation,
) -> Reply<WriteTxnMarkersResponse> {
    let (mut response, mut in_flight) = (WriteTxnMarkersResponse::default(), Vec::new());
    for marker in &request.markers {
        let topics = marker.topics.iter().map(|topic| {
            let rows = topic.partition_indexes.iter().map(|index| {
                in_flight.push(write_marker(context, simulation, marker, &topic.name, *index));
                WritableTxnMarkerPartitionResult::default().with_partition_index(*index)
            });
            let row = WritableTxnMarkerTopicResult::default().with_name(topic.name.clone());
            row.with_partitions(rows.collect())
        });
        let row = WritableTxnMarkerResult::default().with_producer_id(marker.producer_id);
        response.markers.push(row.with_topics(topics.collect()));
    }
    Reply::later(None, move |_, _| {
        let topics = response.markers.iter_mut().flat_map(|marker| &mut marker.topics);
        for (row, sent) in topics.flat_map(|topic| &mut topic.partitions).zip(&in_flight) {
            row.error_code = match sent {
                Err(code) => *code,
                Ok(call) => reply_code(call.reply.get()?),
            };
        }
        Some(response.clone())
    })
}

fn write_marker(
    context: &RequestContext,
    simulation: &mut Simulation,
    wanted: &WritableTxnMarker,
    topic: &str,
    index: i32,
) -> Result<Rc<Call>, i16> {
    let replica = local_leader(context, simulation, topic, index)?;
    if is_internal(topic) || wanted.producer_id.0 < 0 {
        return Err(ResponseError::InvalidRequest.code());
    }
    let marker = Marker {
        producer: producer(wanted.producer_id, wanted.producer_epoch),
        outcome: transaction_result(wanted.transaction_result),
    };
    Ok(simulation.call(replica, ExternalRequest::Marker(marker, wanted.coordinator_epoch)))
}
