//! `Produce`.

use std::collections::BTreeSet;
use std::rc::Rc;
use std::time::Instant;

use kafka_protocol::ResponseError;
use kafka_protocol::messages::produce_request::PartitionProduceData;
use kafka_protocol::messages::produce_response::{
    BatchIndexAndErrorMessage, NodeEndpoint, PartitionProduceResponse, TopicProduceResponse,
};
use kafka_protocol::messages::{ProduceRequest, ProduceResponse, TopicName};
use models::coordinator::{Partitions, TopicPartition};
use models::message::Msg;
use models::terms::ids::{BrokerId, RecordId};
use models::terms::{Acks, Code};
use sim_cluster::external::{self, BatchTransaction, is_internal};
use sim_formats::names::error_name;
use uuid::Uuid;

use super::context::{Reply, RequestContext};
use super::convert::{error_code, fill_topic_name, node, reply_code, text};
use super::transactions::transaction_version;
use crate::batch::Batch;
use crate::judge::history::{Action, Content, Write};
use crate::listeners::Endpoints;
use crate::log_queue::LogQueue;
use crate::network::Refusal;
use crate::observer::partition_name;
use crate::replicas::ReplicaManager;
use crate::simulation::{Call, Simulation};
use crate::validation::{InvalidBatch, validate};

/// From this version on, a producer knows `TRANSACTION_ABORTABLE` (KIP-890).
const HAS_ABORTABLE_ERROR: i16 = 11;
/// From this version on, the leader adds its partition to a transaction (KIP-890).
const ADDS_PARTITIONS: i16 = 12;
/// From this version on, a request names topics by their ids.
const HAS_TOPIC_IDS: i16 = 13;

/// The batch of a request for one partition.
struct Entry {
    index: i32,
    /// The id of its first record. `None` if the batch is broken.
    first: Option<RecordId>,
    append_time: Option<i64>,
    sent: Result<Rc<Call>, InvalidBatch>,
    has_expired: bool,
}

/// The batches of a request by topic.
type Batches = Vec<((TopicName, Uuid), Vec<Entry>)>;

pub(super) fn produce(
    context: &RequestContext,
    mut request: ProduceRequest,
    replicas: &mut ReplicaManager<'_>,
    log: &mut LogQueue,
) -> Reply<ProduceResponse, DelayedProduce> {
    for topic in &mut request.topic_data {
        fill_topic_name(replicas.simulation(), context.broker, &mut topic.name, topic.topic_id);
    }
    let mut batches = Batches::new();
    for topic in &request.topic_data {
        let entries = topic.partition_data.iter();
        let entries = entries.map(|data| receive(context, &request, &topic.name, data, replicas, log));
        batches.push(((topic.name.clone(), topic.topic_id), entries.collect()));
    }
    if request.acks == 0 {
        // Kafka closes the connection, so that the producer refreshes its metadata.
        let is_taken = |call: &Rc<Call>| replicas.simulation().leader_log(call.replica).is_some();
        let mut entries = batches.iter().flat_map(|(_, entries)| entries);
        let is_fine = entries.all(|entry| entry.sent.as_ref().is_ok_and(is_taken));
        return if is_fine { Reply::NoResponse } else { Reply::Close };
    }
    let deadline = context.deadline(request.timeout_ms);
    Reply::Later(Some(deadline), DelayedProduce { batches, deadline })
}

/// A request whose batches wait for their coordinator, or for replication.
pub(super) struct DelayedProduce {
    batches: Batches,
    deadline: Instant,
}

impl DelayedProduce {
    pub(super) fn try_complete(
        &mut self,
        context: &RequestContext,
        replicas: &mut ReplicaManager<'_>,
        endpoints: &Endpoints,
    ) -> Option<ProduceResponse> {
        let mut is_complete = true;
        for entry in self.batches.iter_mut().flat_map(|(_, entries)| entries) {
            let Ok(call) = &entry.sent else { continue };
            match call.reply.get() {
                None => is_complete = false,
                Some(external::Reply::Relayed(first)) if call.produced.get().is_none() => {
                    // The broker responds to the expiry, so the response still waits for it.
                    is_complete = false;
                    if context.now >= self.deadline && !std::mem::replace(&mut entry.has_expired, true) {
                        replicas.expire(call.replica, *first);
                    }
                }
                Some(_) => {}
            }
        }
        is_complete.then(|| response(context, replicas.simulation(), endpoints, &self.batches))
    }
}

/// Gives the records of a batch their ids, notes it in the history, and passes it to the broker.
fn receive(
    context: &RequestContext,
    request: &ProduceRequest,
    topic: &str,
    data: &PartitionProduceData,
    replicas: &mut ReplicaManager<'_>,
    log: &mut LogQueue,
) -> Entry {
    let parsed = Batch::parse(data.records.as_deref().unwrap_or_default());
    let first = parsed.as_ref().ok().and_then(|batch| replicas.reserve(batch.count));
    if let (Ok(batch), Some(first)) = (&parsed, first) {
        context.note_arrival(|| {
            let opened = batch.decompressed();
            Action::Write(Write {
                first: first.0,
                partition: partition_name(replicas.simulation(), topic, data.index),
                acks: request.acks,
                is_idempotent: batch.producer.is_some(),
                is_transactional: batch.is_transactional(),
                records: opened.records().map(|one| Content::of(one.key, one.value)).collect(),
            })
        });
    } else if parsed.is_ok() {
        log.warn("the cluster has reached its limit of records: `.new` starts an empty one".to_owned());
    }
    let mut append_time = None;
    let send = || {
        let acks = required_acks(context, request)?;
        if context.version >= HAS_TOPIC_IDS && topic.is_empty() {
            return Err(ResponseError::UnknownTopicId.into());
        }
        let simulation = replicas.simulation();
        let partition = simulation.hosted_partition(context.broker, topic, data.index);
        let partition = partition.map_err(|code| match code {
            Code::NotLeaderOrFollower => ResponseError::NotLeaderOrFollower,
            _ => ResponseError::UnknownTopicOrPartition,
        })?;
        let batch = validate(simulation, topic, parsed?)?;
        let transaction = batch
            .is_transactional()
            .then(|| transaction(context, simulation, request));
        let first = first.ok_or(ResponseError::KafkaStorageError)?;
        append_time = batch.append_time();
        let replica = context.local_replica(partition);
        Ok(replicas.append(replica, first, batch, acks, transaction.transpose()?))
    };
    let sent = send();
    Entry {
        index: data.index,
        first,
        append_time,
        sent,
        has_expired: false,
    }
}

fn required_acks(context: &RequestContext, request: &ProduceRequest) -> Result<Acks, ResponseError> {
    match (request.acks, context.origin.refusal) {
        (-1, Some(Refusal::Retriable | Refusal::TooFewReplicas)) => Err(ResponseError::NotEnoughReplicas),
        (_, Some(Refusal::Retriable)) => Err(ResponseError::NotLeaderOrFollower),
        (_, Some(Refusal::Abortable)) if request.transactional_id.is_some() => {
            Err(if context.version >= HAS_ABORTABLE_ERROR {
                ResponseError::TransactionAbortable
            } else {
                ResponseError::InvalidTxnState
            })
        }
        (0, _) => Ok(Acks::None),
        (1, _) => Ok(Acks::Leader),
        (-1, _) => Ok(Acks::All),
        _ => Err(ResponseError::InvalidRequiredAcks),
    }
}

/// Returns the transaction of a request, with the partitions that this broker may write.
fn transaction(
    context: &RequestContext,
    simulation: &Simulation,
    request: &ProduceRequest,
) -> Result<BatchTransaction, ResponseError> {
    let id = request.transactional_id.as_ref();
    let id = id.ok_or(ResponseError::TransactionalIdAuthorizationFailed)?;
    let mut partitions = Partitions::new();
    for topic in request.topic_data.iter().filter(|topic| !is_internal(&topic.name)) {
        for data in &topic.partition_data {
            let hosted = simulation.hosted_partition(context.broker, &topic.name, data.index);
            if hosted.is_ok() {
                partitions.insert(TopicPartition::new(topic.name.as_str(), data.index));
            }
        }
    }
    Ok(BatchTransaction {
        id: id.to_string(),
        version: transaction_version(context.version, ADDS_PARTITIONS),
        partitions,
    })
}

fn row(context: &RequestContext, simulation: &Simulation, topic: &str, entry: &Entry) -> PartitionProduceResponse {
    let mut row = PartitionProduceResponse::default()
        .with_index(entry.index)
        .with_base_offset(-1);
    let mut named_leader = None;
    match &entry.sent {
        Ok(call) => {
            row.error_code = call.reply.get().map_or(0, reply_code);
            if let Some(Msg::Produced { result, leader, .. }) = call.produced.get() {
                match result {
                    Ok(base) => {
                        (row.base_offset, row.log_append_time_ms) = (base.0.into(), entry.append_time.unwrap_or(-1))
                    }
                    Err(code) => row.error_code = error_code(*code),
                }
                let log = simulation.log(context.broker, call.replica.partition);
                row.log_start_offset = log.map_or(-1, |log| log.start().0.into());
                named_leader = *leader;
            }
        }
        Err(invalid) => {
            row.error_code = invalid.error.code();
            if invalid.error == ResponseError::NotLeaderOrFollower {
                named_leader = simulation.known_leader(context.broker, topic, entry.index);
            }
            let errors = invalid.records.iter().map(|(at, message)| {
                BatchIndexAndErrorMessage::default()
                    .with_batch_index(*at)
                    .with_batch_index_error_message(Some(text(message)))
            });
            row.record_errors = errors.collect();
        }
    }
    // KIP-951
    if let Some((id, epoch)) = named_leader {
        (row.current_leader.leader_id, row.current_leader.leader_epoch) = (node(id), epoch.signed());
    }
    if let Some(RecordId(write)) = entry.first {
        context.note_response(|| match ResponseError::try_from_code(row.error_code) {
            None => Action::Acknowledged {
                write,
                offset: row.base_offset,
            },
            Some(error) => Action::Refused {
                write,
                error: error_name(error),
                is_retriable: error.is_retriable(),
            },
        });
    }
    row
}

fn response(
    context: &RequestContext,
    simulation: &Simulation,
    endpoints: &Endpoints,
    batches: &Batches,
) -> ProduceResponse {
    let topics = batches.iter().map(|((name, id), entries)| {
        let rows = entries.iter().map(|entry| row(context, simulation, name, entry));
        TopicProduceResponse::default()
            .with_name(name.clone())
            .with_topic_id(*id)
            .with_partition_responses(rows.collect())
    });
    let response = ProduceResponse::default().with_responses(topics.collect());
    let rows = response.responses.iter().flat_map(|topic| &topic.partition_responses);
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
