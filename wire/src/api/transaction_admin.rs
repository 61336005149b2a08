//! The requests of `kafka-transactions`: `ListTransactions`, `DescribeTransactions`, `DescribeProducers` and `WriteTxnMarkers`.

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
use models::coordinator::TxnResult;
use models::coordinator::txn::{Marker, Metadata, Producer};
use models::message::{Code, Msg};
use sim_cluster::outside::is_internal;

use super::groups::by_topic;
use super::{Call, Header, Reply, number, text};
use crate::clock::milliseconds;
use crate::coordinator::Place;
use crate::simulation::Ticket;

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
    call: &mut Call<'_>,
    _: &Header,
    request: ListTransactionsRequest,
) -> Reply<ListTransactionsResponse> {
    let (broker, response) = (call.broker(), ListTransactionsResponse::default());
    if let Err(error) = call.edge.load_transactions(broker, call.now) {
        return Reply::Now(response.with_error_code(error.code()));
    }
    let (states, ids) = (&request.state_filters, &request.producer_id_filters);
    let now = milliseconds(call.edge.calendar.at(call.now));
    let passes = |own: &Metadata| {
        (states.is_empty() || states.iter().any(|state| state.as_str() == own.state.name()))
            && (ids.is_empty() || ids.contains(&own.producer.id.into()))
            && (request.duration_filter < 0 || now - own.begun.map_or(-1, milliseconds) > request.duration_filter)
    };
    let rows = call
        .edge
        .coordinators
        .transactions_of(broker)
        .filter(|(_, own)| passes(own))
        .map(|(id, own)| {
            Listed::default()
                .with_transactional_id(text(id).into())
                .with_producer_id(own.producer.id.into())
                .with_transaction_state(text(own.state.name()))
        });
    let unknown = states.iter().filter(|state| !STATES.contains(&state.as_str()));
    let response = response.with_unknown_state_filters(unknown.cloned().collect());
    Reply::Now(response.with_transaction_states(rows.collect()))
}

pub(super) fn describe(
    call: &mut Call<'_>,
    _: &Header,
    request: DescribeTransactionsRequest,
) -> Reply<DescribeTransactionsResponse> {
    let rows = request.transactional_ids.into_iter().map(|id| {
        let found = call.edge.transaction(call.broker(), &id, call.now);
        let row = match found.and_then(|own| own.ok_or(ResponseError::TransactionalIdNotFound)) {
            Ok(own) => described(own),
            Err(error) => Described::default().with_error_code(error.code()),
        };
        row.with_transactional_id(id)
    });
    Reply::Now(DescribeTransactionsResponse::default().with_transaction_states(rows.collect()))
}

fn described(own: &Metadata) -> Described {
    let topics = by_topic(&own.partitions).into_iter();
    let topics = topics.map(|(topic, numbers)| {
        TopicData::default()
            .with_topic(text(topic).into())
            .with_partitions(numbers)
    });
    Described::default()
        .with_transaction_state(text(own.state.name()))
        .with_transaction_timeout_ms((own.timeout.as_us() / 1_000) as i32)
        .with_transaction_start_time_ms(own.begun.map_or(-1, milliseconds))
        .with_producer_id(own.producer.id.into())
        .with_producer_epoch(own.producer.epoch)
        .with_topics(topics.collect())
}

/// Returns a partition that this broker leads, or the error code.
fn led(call: &Call<'_>, topic: &str, index: i32) -> Result<Place, i16> {
    let (simulation, broker) = (&call.edge.simulation, call.broker());
    let place = (broker, simulation.hosted(broker, topic, index).map_err(number)?);
    let log = simulation.leaders_log(place);
    log.map(|_| place).ok_or(number(Code::NotLeaderOrFollower))
}

pub(super) fn describe_producers(
    call: &mut Call<'_>,
    _: &Header,
    request: DescribeProducersRequest,
) -> Reply<DescribeProducersResponse> {
    let topics = request.topics.into_iter().map(|topic| {
        let rows = topic.partition_indexes.iter().map(|index| {
            let row = PartitionResponse::default()
                .with_partition_index(*index)
                .with_error_message(None);
            let place = match led(call, &topic.name, *index) {
                Ok(place) => place,
                Err(code) => return row.with_error_code(code),
            };
            let producers = call.edge.producers_of(place).states().iter().map(|(id, state)| {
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
    call: &mut Call<'_>,
    _: &Header,
    request: WriteTxnMarkersRequest,
) -> Reply<WriteTxnMarkersResponse> {
    let (mut response, mut tickets) = (WriteTxnMarkersResponse::default(), Vec::new());
    for marker in &request.markers {
        let topics = marker.topics.iter().map(|topic| {
            let rows = topic.partition_indexes.iter().map(|index| {
                tickets.push(write_marker(call, marker, &topic.name, *index));
                WritableTxnMarkerPartitionResult::default().with_partition_index(*index)
            });
            let row = WritableTxnMarkerTopicResult::default().with_name(topic.name.clone());
            row.with_partitions(rows.collect())
        });
        let row = WritableTxnMarkerResult::default().with_producer_id(marker.producer_id);
        response.markers.push(row.with_topics(topics.collect()));
    }
    Reply::later(None, move |_| {
        let topics = response.markers.iter_mut().flat_map(|marker| &mut marker.topics);
        for (row, ticket) in topics.flat_map(|topic| &mut topic.partitions).zip(&tickets) {
            row.error_code = match ticket {
                Err(code) => *code,
                Ok(ticket) => match ticket.get()? {
                    Msg::Produced { result, .. } => result.map_or_else(number, |_| 0),
                    other => unreachable!("the response to a batch is {other:?}"),
                },
            };
        }
        Some(response.clone())
    })
}

fn write_marker(call: &mut Call<'_>, wanted: &WritableTxnMarker, topic: &str, index: i32) -> Result<Ticket, i16> {
    let place = led(call, topic, index)?;
    if is_internal(topic) || wanted.producer_id.0 < 0 {
        return Err(ResponseError::InvalidRequest.code());
    }
    let marker = Marker {
        producer: Producer {
            id: wanted.producer_id.0,
            epoch: wanted.producer_epoch,
        },
        outcome: if wanted.transaction_result {
            TxnResult::Commit
        } else {
            TxnResult::Abort
        },
    };
    let written = call
        .edge
        .write_marker(place, marker, wanted.coordinator_epoch, call.now);
    written.map_err(|error| error.number())
}
