//! `Fetch` of consumers. A fetch without enough records waits, and asks the broker again after each change of its logs.

use std::collections::BTreeSet;
use std::time::Instant;

use bytes::{Bytes, BytesMut};
use kafka_protocol::ResponseError;
use kafka_protocol::messages::fetch_request::FetchPartition;
use kafka_protocol::messages::fetch_response::{
    AbortedTransaction, FetchableTopicResponse, NodeEndpoint, PartitionData,
};
use kafka_protocol::messages::{FetchRequest, FetchResponse};
use models::message::{Msg, Relayed};
use models::terms::Code;
use models::terms::ids::{BrokerId, LeaderEpoch, Offset};
use sim_cluster::external::CompletedTxn;
use sim_formats::scenario::settings::SELECTOR;

use super::context::{Reply, RequestContext};
use super::convert::{error_code, fill_topic_name, leader_epoch, node};
use crate::fetch_sessions::FetchSessions;
use crate::judge::history::{Action, Delivery};
use crate::listeners::Endpoints;
use crate::observer::partition_name;
use crate::pending::Pending;
use crate::replicas::{ReplicaManager, fetched_batches};
use crate::simulation::{PartitionReplica, Simulation};

/// `fetch.max.bytes` of a broker
const RESPONSE_BYTES_MAX: usize = 16 << 20;

/// The `isolation_level` of a consumer that reads only up to the last stable offset.
pub(super) const READ_COMMITTED: i8 = 1;

/// From this version on, a consumer may read from a follower (KIP-392).
const READS_FOLLOWERS: i16 = 11;
/// From this version on, an error names the leader (KIP-951).
const NAMES_LEADERS: i16 = 16;

/// The state of a replica that the response to a read depends on.
#[derive(PartialEq, Eq)]
struct ReplicaSnapshot {
    log_start_offset: Offset,
    high_watermark: Offset,
    leader_epoch: LeaderEpoch,
    is_leader: bool,
}

impl ReplicaSnapshot {
    fn of(simulation: &Simulation, replica: PartitionReplica) -> Self {
        let PartitionReplica { broker, partition } = replica;
        let log = simulation.log(broker, partition);
        let state = simulation.replica(broker, partition);
        Self {
            log_start_offset: log.map(|log| log.start()).unwrap_or_default(),
            high_watermark: log.map(|log| log.high_watermark()).unwrap_or_default(),
            leader_epoch: state.map(|state| state.leader_epoch).unwrap_or_default(),
            is_leader: simulation.is_leader(broker, partition),
        }
    }
}

/// The size of a response so far, and its limit.
#[derive(Clone, Copy)]
struct ResponseSize {
    used_bytes: usize,
    max_bytes: usize,
}

/// A read that a broker has received.
struct Read {
    replica: PartitionReplica,
    snapshot: ReplicaSnapshot,
    /// The batches that the broker returns if it accepts the read.
    records: Bytes,
    /// The base offset and the first record of each whole batch in `records`, and the end of the last one.
    batches: Vec<(u32, u32)>,
    until: Offset,
    /// A follower in the rack of the consumer, to which the leader sends it.
    preferred: Option<BrokerId>,
    last_stable: Offset,
    /// `None` for a consumer that also reads aborted records.
    aborted: Option<Vec<AbortedTransaction>>,
    response: Pending<Msg>,
}

pub(super) fn fetch(
    context: &RequestContext,
    mut request: FetchRequest,
    replicas: &mut ReplicaManager<'_>,
    sessions: &mut FetchSessions,
) -> Reply<FetchResponse, DelayedFetch> {
    if let Err(error) = sessions.expand(context.broker, &mut request) {
        return Reply::Now(FetchResponse::default().with_error_code(error.code()));
    }
    for topic in &mut request.topics {
        fill_topic_name(replicas.simulation(), context.broker, &mut topic.topic, topic.topic_id);
    }
    let deadline = context.deadline(request.max_wait_ms);
    let delayed = DelayedFetch {
        reads: read_all(context, replicas, &request),
        request,
        deadline,
    };
    Reply::Later(Some(deadline), delayed)
}

/// A fetch that waits for `min_bytes`, for an error, or for its deadline.
pub(super) struct DelayedFetch {
    request: FetchRequest,
    /// In the order of the request.
    reads: Vec<Result<Read, Code>>,
    deadline: Instant,
}

impl DelayedFetch {
    pub(super) fn try_complete(
        &mut self,
        context: &RequestContext,
        replicas: &mut ReplicaManager<'_>,
        sessions: &mut FetchSessions,
        endpoints: &Endpoints,
    ) -> Option<FetchResponse> {
        let mut bytes = 0;
        let mut has_error = false;
        for read in &self.reads {
            match read {
                Ok(read) if matches!(read.response.get()?, Msg::ReadAnswer { result: Ok(_), .. }) => {
                    bytes += read.records.len();
                    has_error |= read.preferred.is_some();
                }
                Ok(_) | Err(_) => has_error = true,
            }
        }
        if has_error || bytes >= usize::try_from(self.request.min_bytes).unwrap_or(0) || context.now >= self.deadline {
            let mut response = response(context, replicas.simulation(), endpoints, &self.request, &self.reads);
            sessions.reduce(context.broker, &self.request, &mut response);
            return Some(response);
        }
        // Each read is an input of the session, so it is repeated only if its result can differ.
        let is_stale = |read: &Read| read.snapshot != ReplicaSnapshot::of(replicas.simulation(), read.replica);
        if self.reads.iter().flatten().any(is_stale) {
            self.reads = read_all(context, replicas, &self.request);
        }
        None
    }
}

/// Passes a read for each partition to the broker, in the order of the request.
fn read_all(
    context: &RequestContext,
    replicas: &mut ReplicaManager<'_>,
    request: &FetchRequest,
) -> Vec<Result<Read, Code>> {
    let mut size = ResponseSize {
        used_bytes: 0,
        max_bytes: usize::try_from(request.max_bytes).unwrap_or(0).min(RESPONSE_BYTES_MAX),
    };
    let mut reads = Vec::new();
    let mut requested = BTreeSet::new();
    for topic in &request.topics {
        for wanted in &topic.partitions {
            let hosted = replicas
                .simulation()
                .hosted_partition(context.broker, &topic.topic, wanted.partition);
            let result = hosted.and_then(|partition| {
                if !requested.insert(partition) {
                    return Err(Code::InvalidRequest);
                }
                if context.version < READS_FOLLOWERS && !replicas.simulation().is_leader(context.broker, partition) {
                    return Err(Code::NotLeaderOrFollower);
                }
                read(replicas, context.local_replica(partition), request, wanted, size)
            });
            size.used_bytes += result.as_ref().map_or(0, |read| read.records.len());
            reads.push(result);
        }
    }
    reads
}

/// Passes a read to the broker. `size` counts the records of the partitions before this one.
fn read(
    replicas: &mut ReplicaManager<'_>,
    replica: PartitionReplica,
    request: &FetchRequest,
    wanted: &FetchPartition,
    size: ResponseSize,
) -> Result<Read, Code> {
    let PartitionReplica { broker, partition } = replica;
    let from = Offset(u32::try_from(wanted.fetch_offset).unwrap_or(u32::MAX));
    let room = usize::try_from(wanted.partition_max_bytes)
        .unwrap_or(0)
        .min(size.max_bytes.saturating_sub(size.used_bytes));
    let isolation = request.isolation_level;
    let simulation = replicas.simulation();
    let preferred = preferred_replica(simulation, replica, &request.rack_id);
    let last_stable = simulation.cluster().last_stable_offset(broker, partition);
    let is_visible = |batch: &&models::terms::Batch| isolation != READ_COMMITTED || batch.end() <= last_stable;
    let log = simulation.log(broker, partition).ok_or(Code::NotLeaderOrFollower)?;
    let mut records = BytesMut::new();
    let mut until = from;
    let mut batches = Vec::new();
    for batch in fetched_batches(simulation.cluster().world(), partition, log, from)
        .take_while(is_visible)
        .take_while(|_| preferred.is_none())
    {
        let whole = replicas.bytes(batch);
        let Some(stored) = whole.without(|at| replicas.is_compacted(replica, Offset(batch.base.0 + at))) else {
            continue;
        };
        // The first batch of a response may be larger than the limits (KIP-74).
        if records.len() + stored.size() > room && size.used_bytes + records.len() > 0 {
            // A broker sends a part of its file, so the last batch may be incomplete.
            if (1..room).contains(&records.len()) {
                stored.write(&mut records, batch.base.0.into(), batch.epoch.signed());
                records.truncate(room);
            }
            break;
        }
        batches.push((batch.base.0, batch.records[0].0));
        stored.write(&mut records, batch.base.0.into(), batch.epoch.signed());
        until = batch.end();
    }
    let request = Relayed::Read {
        epoch: leader_epoch(wanted.current_leader_epoch),
        from,
        records_max: until.0 - from.0,
    };
    let aborted = (isolation == READ_COMMITTED).then(|| {
        let producers = replicas.producers(replica);
        let row = |one: &CompletedTxn| {
            AbortedTransaction::default()
                .with_producer_id(one.producer.into())
                .with_first_offset(one.first)
        };
        producers.aborted(from..until).map(row).collect()
    });
    Ok(Read {
        batches,
        until,
        preferred,
        last_stable,
        aborted,
        replica,
        snapshot: ReplicaSnapshot::of(replicas.simulation(), replica),
        records: records.freeze(),
        response: replicas.read(replica, request),
    })
}

/// Returns the follower in sync to which a leader sends a consumer of this rack. Kafka: `RackAwareReplicaSelector`.
fn preferred_replica(simulation: &Simulation, replica: PartitionReplica, rack: &str) -> Option<BrokerId> {
    let racks = &simulation.cluster().scenario().racks;
    let is_near = |id: &BrokerId| racks.get(id).is_some_and(|of_broker| of_broker == rack);
    if rack.is_empty() || is_near(&replica.broker) || simulation.setting(SELECTOR).is_none() {
        return None;
    }
    simulation.leader_log(replica)?;
    let image = simulation.image(replica.broker);
    let in_sync = image.partition(replica.partition)?.isr.iter().copied();
    in_sync.filter(is_near).find(|id| image.is_live(*id))
}

fn response(
    context: &RequestContext,
    simulation: &Simulation,
    endpoints: &Endpoints,
    request: &FetchRequest,
    reads: &[Result<Read, Code>],
) -> FetchResponse {
    let has_ids = context.version >= 13;
    let mut reads = reads.iter();
    let topics = request.topics.iter().map(|topic| {
        let rows = topic.partitions.iter().zip(&mut reads).map(|(wanted, read)| {
            let mut row = row(read).with_partition_index(wanted.partition);
            match read {
                Ok(read) if row.error_code == 0 => context.note_response(|| {
                    Action::Read(Delivery {
                        partition: partition_name(simulation, &topic.topic, wanted.partition),
                        from: wanted.fetch_offset,
                        until: read.until.0.into(),
                        batches: read.batches.clone(),
                        is_read_committed: request.isolation_level == READ_COMMITTED,
                    })
                }),
                Err(Code::NotLeaderOrFollower) if context.version >= NAMES_LEADERS => {
                    if let Some((id, epoch)) = simulation.known_leader(context.broker, &topic.topic, wanted.partition) {
                        (row.current_leader.leader_id, row.current_leader.leader_epoch) = (node(id), epoch.signed());
                    }
                }
                Ok(_) | Err(_) => {}
            }
            if has_ids && topic.topic.is_empty() {
                row.with_error_code(ResponseError::UnknownTopicId.code())
            } else {
                row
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
    let leaders = leaders.into_iter().map(BrokerId).map(|id| {
        let (host, port) = context.address_of(endpoints, id);
        NodeEndpoint::default()
            .with_node_id(node(id))
            .with_host(host)
            .with_port(port)
    });
    response.with_node_endpoints(leaders.collect())
}

fn row(read: &Result<Read, Code>) -> PartitionData {
    let mut row = PartitionData::default()
        .with_high_watermark(-1)
        .with_records(Some(Bytes::new()));
    let read = match read {
        Ok(read) => read,
        Err(code) => return row.with_error_code(error_code(*code)),
    };
    let Some(Msg::ReadAnswer { result, leader, .. }) = read.response.get() else {
        unreachable!("a fetch responds after all its reads")
    };
    match result {
        Ok(visible) => {
            row.high_watermark = visible.end.0.into();
            row.last_stable_offset = read.last_stable.0.into();
            row.aborted_transactions.clone_from(&read.aborted);
            row.log_start_offset = visible.start.0.into();
            row.preferred_read_replica = read.preferred.map_or((-1).into(), node);
            row.records = Some(read.records.clone());
        }
        Err(code) => row.error_code = error_code(*code),
    }
    if let Some((id, epoch)) = leader {
        (row.current_leader.leader_id, row.current_leader.leader_epoch) = (node(*id), epoch.signed());
    }
    row
}
