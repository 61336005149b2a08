//! `Fetch` of consumers. A fetch without enough records waits, and asks the broker again after each change of its logs.

use std::collections::BTreeSet;

use bytes::{Bytes, BytesMut};
use kafka_protocol::ResponseError;
use kafka_protocol::messages::fetch_request::FetchPartition;
use kafka_protocol::messages::fetch_response::{
    AbortedTransaction, FetchableTopicResponse, NodeEndpoint, PartitionData,
};
use kafka_protocol::messages::{FetchRequest, FetchResponse};
use models::message::{Code, Msg, Relayed};
use models::state::log::Log;
use models::terms::ids::{BrokerId, LeaderEpoch, Offset, Partition};

use super::{Call, Header, Reply, leader_epoch, node, number};
use crate::producers::Ended;
use crate::simulation::Ticket;

/// `fetch.max.bytes` of a broker
const RESPONSE_BYTES_MAX: usize = 16 << 20;

/// The `isolation_level` of a consumer that reads only up to the last stable offset.
pub(super) const READ_COMMITTED: i8 = 1;

/// The state of a replica that the response to a read depends on.
type Seen = (Offset, Offset, LeaderEpoch, bool);

/// A read that a broker has received.
struct Read {
    partition: Partition,
    seen: Seen,
    /// The batches that the broker returns if it accepts the read.
    records: Bytes,
    last_stable: Offset,
    /// `None` for a consumer that also reads aborted records.
    aborted: Option<Vec<AbortedTransaction>>,
    ticket: Ticket,
}

pub(super) fn fetch(call: &mut Call<'_>, header: &Header, mut request: FetchRequest) -> Reply<FetchResponse> {
    // After session 0 in a response, a client sends full requests (KIP-227).
    if request.session_id != 0 && request.session_epoch > 0 {
        return Reply::Now(FetchResponse::default().with_error_code(ResponseError::FetchSessionIdNotFound.code()));
    }
    for topic in &mut request.topics {
        call.fill_name(&mut topic.topic, topic.topic_id);
    }
    let has_ids = header.version >= 13;
    let deadline = call.after(request.max_wait_ms);
    let mut reads = read_all(call, &request);
    Reply::later(Some(deadline), move |call| {
        let mut bytes = 0;
        let mut has_error = false;
        for read in &reads {
            match read {
                Ok(read) if matches!(read.ticket.get()?, Msg::ReadAnswer { result: Ok(_), .. }) => {
                    bytes += read.records.len()
                }
                Ok(_) | Err(_) => has_error = true,
            }
        }
        if has_error || bytes >= usize::try_from(request.min_bytes).unwrap_or(0) || call.now >= deadline {
            return Some(response(call, &request, &reads, has_ids));
        }
        if reads
            .iter()
            .flatten()
            .any(|read| read.seen != seen(call, read.partition))
        {
            reads = read_all(call, &request);
        }
        None
    })
}

fn seen(call: &Call<'_>, partition: Partition) -> Seen {
    let (simulation, broker) = (&call.edge.simulation, call.broker());
    let (start, end) = simulation
        .log(broker, partition)
        .map(|log| (log.start(), log.high_watermark()))
        .unwrap_or_default();
    let epoch = simulation
        .replica(broker, partition)
        .map(|replica| replica.leader_epoch);
    (
        start,
        end,
        epoch.unwrap_or_default(),
        simulation.leads(broker, partition),
    )
}

/// Passes a read for each partition to the broker, in the order of the request.
fn read_all(call: &mut Call<'_>, request: &FetchRequest) -> Vec<Result<Read, Code>> {
    let limit = usize::try_from(request.max_bytes).unwrap_or(0).min(RESPONSE_BYTES_MAX);
    let (mut reads, mut used, mut asked) = (Vec::new(), 0, BTreeSet::new());
    for topic in &request.topics {
        for wanted in &topic.partitions {
            let hosted = call
                .edge
                .simulation
                .hosted(call.broker(), &topic.topic, wanted.partition);
            let first =
                hosted.and_then(|partition| asked.insert(partition).then_some(partition).ok_or(Code::InvalidRequest));
            let read =
                first.and_then(|partition| read(call, partition, wanted, request.isolation_level, (used, limit)));
            used += read.as_ref().map_or(0, |read| read.records.len());
            reads.push(read);
        }
    }
    reads
}

/// Passes a read to the broker. `used` of `limit` bytes of the response belong to other partitions.
fn read(
    call: &mut Call<'_>,
    partition: Partition,
    wanted: &FetchPartition,
    isolation: i8,
    (used, limit): (usize, usize),
) -> Result<Read, Code> {
    let broker = call.broker();
    let from = Offset(u32::try_from(wanted.fetch_offset).unwrap_or(u32::MAX));
    let room = usize::try_from(wanted.partition_max_bytes)
        .unwrap_or(0)
        .min(limit.saturating_sub(used));
    let last_stable = call.edge.producers_of((broker, partition)).last_stable();
    let is_visible = |batch: &&models::state::log::Batch| isolation != READ_COMMITTED || batch.end() <= last_stable;
    let log = call
        .edge
        .simulation
        .log(broker, partition)
        .ok_or(Code::NotLeaderOrFollower)?;
    let mut records = BytesMut::new();
    let mut until = from;
    let is_removed = call.edge.cleaner.removed(partition, log);
    for batch in committed(log, from).take_while(is_visible) {
        let whole = call.edge.store.bytes(&call.edge.simulation, batch);
        let Some(stored) = whole.without(|at| is_removed(Offset(batch.base.0 + at))) else {
            continue;
        };
        // The first batch of a response may be larger than the limits (KIP-74).
        if records.len() + stored.size() > room && used + records.len() > 0 {
            break;
        }
        stored.write(&mut records, batch.base.0.into(), batch.epoch.0.into());
        until = batch.end();
    }
    drop(is_removed);
    let request = Relayed::Read {
        epoch: leader_epoch(wanted.current_leader_epoch),
        from,
        records_max: until.0 - from.0,
    };
    let aborted = (isolation == READ_COMMITTED).then(|| {
        let aborted = call.edge.producers_of((broker, partition)).aborted(from..until);
        let row = |one: &Ended| {
            AbortedTransaction::default()
                .with_producer_id(one.producer.into())
                .with_first_offset(one.first)
        };
        aborted.map(row).collect()
    });
    Ok(Read {
        last_stable,
        aborted,
        partition,
        seen: seen(call, partition),
        records: records.freeze(),
        ticket: call.edge.simulation.ask(broker, partition, request),
    })
}

/// Returns the batches that consumers can read, from the one with an offset on.
pub(crate) fn committed(log: &Log, from: Offset) -> impl Iterator<Item = &models::state::log::Batch> {
    let readable = log.journal().readable();
    let first = readable.partition_point(|batch| batch.end() <= from);
    readable[first..]
        .iter()
        .take_while(|batch| batch.end() <= log.high_watermark())
}

fn response(call: &Call<'_>, request: &FetchRequest, reads: &[Result<Read, Code>], has_ids: bool) -> FetchResponse {
    let mut reads = reads.iter();
    let topics = request.topics.iter().map(|topic| {
        let rows = topic.partitions.iter().zip(&mut reads).map(|(wanted, read)| {
            let row = row(read).with_partition_index(wanted.partition);
            match has_ids && topic.topic.is_empty() {
                true => row.with_error_code(ResponseError::UnknownTopicId.code()),
                false => row,
            }
        });
        FetchableTopicResponse::default()
            .with_topic(topic.topic.clone())
            .with_topic_id(topic.topic_id)
            .with_partitions(rows.collect())
    });
    let response = FetchResponse::default().with_responses(topics.collect());
    let rows = response.responses.iter().flat_map(|topic| &topic.partitions);
    let leaders: BTreeSet<u32> = rows
        .filter_map(|row| row.current_leader.leader_id.0.try_into().ok())
        .collect();
    let endpoints = leaders.into_iter().map(BrokerId).map(|id| {
        let (host, port) = call.address(id);
        NodeEndpoint::default()
            .with_node_id(node(id))
            .with_host(host)
            .with_port(port)
    });
    response.with_node_endpoints(endpoints.collect())
}

fn row(read: &Result<Read, Code>) -> PartitionData {
    let mut row = PartitionData::default()
        .with_high_watermark(-1)
        .with_records(Some(Bytes::new()));
    let read = match read {
        Ok(read) => read,
        Err(code) => return row.with_error_code(number(*code)),
    };
    let Some(Msg::ReadAnswer { result, leader, .. }) = read.ticket.get() else {
        unreachable!("a fetch responds after all its reads")
    };
    match result {
        Ok(visible) => {
            row.high_watermark = visible.end.0.into();
            row.last_stable_offset = read.last_stable.0.into();
            row.aborted_transactions.clone_from(&read.aborted);
            row.log_start_offset = visible.start.0.into();
            row.records = Some(read.records.clone());
        }
        Err(code) => row.error_code = number(*code),
    }
    if let Some((id, epoch)) = leader {
        (row.current_leader.leader_id, row.current_leader.leader_epoch) = (node(*id), epoch.0.into());
    }
    row
}
