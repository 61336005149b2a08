//! `ListOffsets` and `OffsetForLeaderEpoch`.

use kafka_protocol::messages::list_offsets_response::{ListOffsetsPartitionResponse, ListOffsetsTopicResponse};
use kafka_protocol::messages::offset_for_leader_epoch_response::{EpochEndOffset, OffsetForLeaderTopicResult};
use kafka_protocol::messages::{
    ListOffsetsRequest, ListOffsetsResponse, OffsetForLeaderEpochRequest, OffsetForLeaderEpochResponse,
};
use models::message::{EpochEnd, Msg, Relayed};
use models::replication::Reader;
use models::state::log::Log;
use models::terms::Code;
use models::terms::ids::{LeaderEpoch, Offset};

use super::context::{Reply, RequestContext};
use super::convert::{error_code, leader_epoch};
use super::fetch::READ_COMMITTED;
use crate::pending::Pending;
use crate::replicas::{ReplicaManager, committed_batches};
use crate::simulation::PartitionReplica;

/// The special values of the timestamp in a request.
const LATEST: i64 = -1;
const EARLIEST: i64 = -2;
const MAX_TIMESTAMP: i64 = -3;
const EARLIEST_LOCAL: i64 = -4;
const LATEST_TIERED: i64 = -5;

fn send_read(
    context: &RequestContext,
    replicas: &mut ReplicaManager<'_>,
    topic: &str,
    partition: i32,
    request: Relayed,
) -> Result<Pending<Msg>, Code> {
    let partition = replicas
        .simulation()
        .hosted_partition(context.broker, topic, partition)?;
    Ok(replicas.read(context.local_replica(partition), request))
}

/// Returns the responses of the broker, if all have arrived.
fn responses(in_flight: &[Result<Pending<Msg>, Code>]) -> Option<Vec<Result<&Msg, Code>>> {
    let responses = in_flight.iter().map(|response| match response {
        Ok(response) => response.get().map(Ok),
        Err(code) => Some(Err(*code)),
    });
    responses.collect()
}

pub(super) fn list_offsets(
    context: &RequestContext,
    request: ListOffsetsRequest,
    replicas: &mut ReplicaManager<'_>,
) -> Reply<ListOffsetsResponse, DelayedListOffsets> {
    let mut in_flight = Vec::new();
    for topic in &request.topics {
        for wanted in &topic.partitions {
            let read = Relayed::EndOffset(leader_epoch(wanted.current_leader_epoch));
            in_flight.push(send_read(context, replicas, &topic.name, wanted.partition_index, read));
        }
    }
    Reply::Later(None, DelayedListOffsets { request, in_flight })
}

/// A `ListOffsets` request that waits for the end offsets of its partitions.
pub(super) struct DelayedListOffsets {
    request: ListOffsetsRequest,
    /// In the order of the request.
    in_flight: Vec<Result<Pending<Msg>, Code>>,
}

impl DelayedListOffsets {
    pub(super) fn try_complete(
        &self,
        context: &RequestContext,
        replicas: &mut ReplicaManager<'_>,
    ) -> Option<ListOffsetsResponse> {
        let request = &self.request;
        let has_epochs = context.version >= 4;
        let mut responses = responses(&self.in_flight)?.into_iter();
        let topics = request.topics.iter().map(|topic| {
            let rows = topic.partitions.iter().zip(&mut responses).map(|(wanted, response)| {
                let row = ListOffsetsPartitionResponse::default().with_partition_index(wanted.partition_index);
                match response.and_then(|response| {
                    look_up(context, replicas, response, wanted.timestamp, request.isolation_level)
                }) {
                    Ok(Some(found)) => row
                        .with_offset(found.offset.0.into())
                        .with_timestamp(found.timestamp)
                        .with_leader_epoch(if has_epochs { found.epoch } else { -1 }),
                    Ok(None) => row,
                    Err(code) => row.with_error_code(error_code(code)),
                }
            });
            ListOffsetsTopicResponse::default()
                .with_name(topic.name.clone())
                .with_partitions(rows.collect())
        });
        Some(ListOffsetsResponse::default().with_topics(topics.collect()))
    }
}

struct TimestampAndOffset {
    offset: Offset,
    timestamp: i64,
    epoch: i32,
}

/// Returns the offset for a timestamp, if the broker has responded as leader. Kafka: `Partition.fetchOffsetForTimestamp`.
fn look_up(
    context: &RequestContext,
    replicas: &mut ReplicaManager<'_>,
    response: &Msg,
    wanted: i64,
    isolation: i8,
) -> Result<Option<TimestampAndOffset>, Code> {
    let Msg::End { partition, result } = response else {
        unreachable!("the response to a request for the end offset is {response:?}")
    };
    let broker = context.broker;
    let replica = context.local_replica(*partition);
    let stable = (isolation == READ_COMMITTED).then(|| replicas.producers(replica).last_stable_offset());
    let simulation = replicas.simulation();
    if !simulation.is_leader(broker, *partition) && result.is_ok() {
        return Err(Code::NotLeaderOrFollower);
    }
    let log = simulation.log(broker, *partition).ok_or(Code::NotLeaderOrFollower)?;
    let current = simulation
        .replica(broker, *partition)
        .map_or(-1, |replica| replica.leader_epoch.signed());
    let at = |offset, timestamp| {
        let epoch = log
            .batch_at(offset)
            .filter(|_| wanted != LATEST)
            .map_or(current, |batch| batch.epoch.signed());
        TimestampAndOffset {
            offset,
            timestamp,
            epoch,
        }
    };
    // A new leader whose high watermark is behind still serves all offsets below it (KIP-207).
    let is_behind = *result == Err(Code::OffsetNotAvailable);
    if let (Err(code), false) = (result, is_behind) {
        return Err(*code);
    }
    let found = match wanted {
        LATEST => Some(at(result.map(|end| stable.unwrap_or(end))?, -1)),
        EARLIEST => Some(at(log.start(), -1)),
        EARLIEST_LOCAL => Some(at(log.local_start(), -1)),
        LATEST_TIERED => {
            let reader = Reader::of(replicas.simulation().cluster().world(), context.broker, *partition);
            reader
                .and_then(|reader| reader.latest_tiered())
                .map(|offset| at(offset, -1))
        }
        MAX_TIMESTAMP => {
            let latest = committed_batches(log, log.start()).map(|batch| replicas.bytes(batch).max_timestamp);
            let first = latest
                .max()
                .and_then(|latest| first_from(replicas, replica, log, latest));
            first.map(|(offset, timestamp)| at(offset, timestamp))
        }
        0.. => first_from(replicas, replica, log, wanted)
            .filter(|(offset, _)| stable.is_none_or(|stable| *offset < stable))
            .map(|(offset, timestamp)| at(offset, timestamp)),
        _ => return Err(Code::UnsupportedVersion),
    };
    if found.is_none() && is_behind {
        return Err(Code::OffsetNotAvailable);
    }
    Ok(found)
}

/// Returns the first record whose timestamp is at least `wanted`, and that timestamp.
fn first_from(
    replicas: &ReplicaManager<'_>,
    replica: PartitionReplica,
    log: &Log,
    wanted: i64,
) -> Option<(Offset, i64)> {
    let is_left = |offset: Offset| offset >= log.start() && !replicas.is_compacted(replica, offset);
    committed_batches(log, log.start()).find_map(|batch| {
        let stored = replicas.bytes(batch);
        if stored.max_timestamp < wanted {
            return None;
        }
        let opened = stored.decompressed();
        let mut records = batch.offsets().zip(opened.records());
        let found = records.find(|((offset, _), record)| is_left(*offset) && record.timestamp >= wanted);
        found.map(|((offset, _), record)| (offset, record.timestamp))
    })
}

pub(super) fn epoch_ends(
    context: &RequestContext,
    request: OffsetForLeaderEpochRequest,
    replicas: &mut ReplicaManager<'_>,
) -> Reply<OffsetForLeaderEpochResponse> {
    let mut in_flight = Vec::new();
    for topic in &request.topics {
        for wanted in &topic.partitions {
            let read = Relayed::EpochEnd {
                epoch: leader_epoch(wanted.current_leader_epoch),
                // No log has an end for the largest epoch, as for the undefined one.
                asked: leader_epoch(wanted.leader_epoch).unwrap_or(LeaderEpoch(u32::MAX)),
            };
            in_flight.push(send_read(context, replicas, &topic.topic, wanted.partition, read));
        }
    }
    Reply::later(None, move |_, _| {
        let mut responses = responses(&in_flight)?.into_iter();
        let topics = request.topics.iter().map(|topic| {
            let rows = topic.partitions.iter().zip(&mut responses).map(|(wanted, response)| {
                let row = EpochEndOffset::default().with_partition(wanted.partition);
                let result = response.and_then(|response| match response {
                    Msg::Validated { result, .. } => *result,
                    other => unreachable!("the response to a request for the end of an epoch is {other:?}"),
                });
                match result {
                    Ok(EpochEnd::Named(epoch, end)) => {
                        row.with_leader_epoch(epoch.signed()).with_end_offset(end.0.into())
                    }
                    Ok(EpochEnd::Unnamed(end)) => row.with_end_offset(end.0.into()),
                    Ok(EpochEnd::Unknown) => row,
                    Err(code) => row.with_error_code(error_code(code)),
                }
            });
            OffsetForLeaderTopicResult::default()
                .with_topic(topic.topic.clone())
                .with_partitions(rows.collect())
        });
        Some(OffsetForLeaderEpochResponse::default().with_topics(topics.collect()))
    })
}
