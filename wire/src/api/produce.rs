//! `Produce`.

use std::collections::BTreeSet;
use std::time::Instant;

use kafka_protocol::ResponseError;
use kafka_protocol::messages::produce_request::PartitionProduceData;
use kafka_protocol::messages::produce_response::{NodeEndpoint, PartitionProduceResponse, TopicProduceResponse};
use kafka_protocol::messages::{ProduceRequest, ProduceResponse, TopicName};
use models::coordinator::txn::{Producer, Request};
use models::coordinator::{Partitions, TopicPartition};
use models::message::{Acks, Msg};
use models::replication::segments::LogSettings;
use models::terms::ids::BrokerId;
use sim_cluster::external::{TransactionRules, is_internal};
use uuid::Uuid;

use super::context::{Reply, RequestContext};
use super::convert::{error_code, fill_topic_name, node};
use crate::batch::Batch;
use crate::coordinator::{Coordinators, Verification};
use crate::listeners::Endpoints;
use crate::log_queue::LogQueue;
use crate::replicas::{InFlightAppend, ReplicaManager};
use crate::simulation::{PartitionReplica, Simulation};

/// From this version on, the leader adds its partition to a transaction (KIP-890).
const ADDS_PARTITIONS: i16 = 12;
/// From this version on, a request names topics by their ids.
const HAS_TOPIC_IDS: i16 = 13;

/// The progress of a batch.
enum Stage {
    /// The first batch of a transaction in its partition waits for the coordinator.
    Verifying(PartitionReplica, Batch, Verification),
    Sent(InFlightAppend),
    /// The error code for its partition.
    Refused(i16),
}

impl Stage {
    fn sent(&self) -> Option<&InFlightAppend> {
        if let Self::Sent(sent) = self { Some(sent) } else { None }
    }
}

/// The batches of a request by topic and partition.
type Batches = Vec<((TopicName, Uuid), Vec<(i32, Stage)>)>;

pub(super) fn produce(
    context: &RequestContext,
    mut request: ProduceRequest,
    replicas: &mut ReplicaManager<'_>,
    coordinators: &Coordinators,
    log: &mut LogQueue,
) -> Reply<ProduceResponse, DelayedProduce> {
    for topic in &mut request.topic_data {
        fill_topic_name(replicas.simulation(), context.broker, &mut topic.name, topic.topic_id);
    }
    let acks = required_acks(&request);
    let rules = coordinators.transaction_rules();
    let mut batches = Batches::new();
    for topic in &request.topic_data {
        let mut partitions = Vec::new();
        for data in &topic.partition_data {
            let stage = receive(context, &request, &topic.name, data, rules, replicas, log);
            partitions.push((data.index, stage.unwrap_or_else(Stage::Refused)));
        }
        batches.push(((topic.name.clone(), topic.topic_id), partitions));
    }
    if acks == Some(Acks::None) {
        // Kafka closes the connection, so that the producer refreshes its metadata.
        let is_taken = |sent: &InFlightAppend| replicas.simulation().is_leader(context.broker, sent.replica.partition);
        let is_fine = stages(&mut batches).all(|stage| stage.sent().is_some_and(is_taken));
        return if is_fine { Reply::NoResponse } else { Reply::Close };
    }
    let deadline = context.deadline(request.timeout_ms);
    let delayed = DelayedProduce {
        batches,
        // With an invalid value all batches are refused, so the default has no effect.
        acks: acks.unwrap_or(Acks::All),
        deadline,
        has_expired: false,
    };
    Reply::Later(Some(deadline), delayed)
}

/// A request whose batches wait for their coordinator, or for replication.
pub(super) struct DelayedProduce {
    batches: Batches,
    acks: Acks,
    deadline: Instant,
    has_expired: bool,
}

impl DelayedProduce {
    pub(super) fn try_complete(
        &mut self,
        context: &RequestContext,
        replicas: &mut ReplicaManager<'_>,
        coordinators: &mut Coordinators,
        log: &mut LogQueue,
        endpoints: &Endpoints,
    ) -> Option<ProduceResponse> {
        let mut is_verifying = false;
        for stage in stages(&mut self.batches) {
            let Stage::Verifying(replica, batch, verification) = stage else {
                continue;
            };
            match verification.poll(coordinators, replicas, context.broker, context.now) {
                None => is_verifying = true,
                Some(Ok(())) => *stage = append(replicas, log, *replica, batch.clone(), self.acks),
                Some(Err(error)) => *stage = Stage::Refused(verification_error(error, context.version).code()),
            }
        }
        if is_verifying {
            return None;
        }
        let sent = stages(&mut self.batches).filter_map(|stage| stage.sent());
        let unanswered: Vec<&InFlightAppend> = sent.filter(|sent| sent.response.get().is_none()).collect();
        if context.now >= self.deadline && !self.has_expired {
            // The broker responds to the expiry, so the response still waits for it.
            self.has_expired = true;
            for sent in &unanswered {
                replicas.expire(sent);
            }
        }
        unanswered
            .is_empty()
            .then(|| response(context, replicas.simulation(), endpoints, &self.batches))
    }
}

fn required_acks(request: &ProduceRequest) -> Option<Acks> {
    match request.acks {
        0 => Some(Acks::None),
        1 => Some(Acks::Leader),
        -1 => Some(Acks::All),
        _ => None,
    }
}

fn stages(batches: &mut Batches) -> impl Iterator<Item = &mut Stage> {
    batches.iter_mut().flat_map(|(_, rows)| rows).map(|(_, stage)| stage)
}

/// Checks a batch, and passes it to the broker or asks the coordinator. Kafka: `ReplicaManager.handleProduceAppend`.
fn receive(
    context: &RequestContext,
    request: &ProduceRequest,
    topic: &str,
    data: &PartitionProduceData,
    rules: &TransactionRules,
    replicas: &mut ReplicaManager<'_>,
    log: &mut LogQueue,
) -> Result<Stage, i16> {
    let acks = required_acks(request).ok_or(ResponseError::InvalidRequiredAcks.code())?;
    if context.version >= HAS_TOPIC_IDS && topic.is_empty() {
        return Err(ResponseError::UnknownTopicId.code());
    }
    let simulation = replicas.simulation();
    let partition = simulation
        .hosted_partition(context.broker, topic, data.index)
        .map_err(error_code)?;
    let replica = context.local_replica(partition);
    let bytes = data.records.as_deref().unwrap_or_default();
    let batch = validate(simulation, topic, bytes).map_err(|error| error.code())?;
    let Some((id, numbered)) = batch
        .producer
        .filter(|_| simulation.is_leader(context.broker, partition))
    else {
        return Ok(append(replicas, log, replica, batch, acks));
    };
    let producer = Producer {
        id,
        epoch: numbered.epoch,
    };
    let entry = replicas.producers(replica).entry(id);
    let has_open_transaction = entry.begins.is_some() && entry.epoch == producer.epoch;
    let to_coordinator = match (batch.is_transactional(), has_open_transaction) {
        (false, true) => return Err(ResponseError::InvalidTxnState.code()),
        (true, false) if context.version >= ADDS_PARTITIONS => {
            Request::Add(producer, writable_partitions(context, replicas.simulation(), request))
        }
        (true, false) if rules.verifies => Request::Verify(producer, TopicPartition::new(topic, data.index)),
        (true, _) | (false, false) => return Ok(append(replicas, log, replica, batch, acks)),
    };
    let transactional_id = request.transactional_id.as_ref();
    let transactional_id = transactional_id.ok_or(ResponseError::TransactionalIdAuthorizationFailed.code())?;
    replicas.producers(replica).start_verification(id, numbered);
    let verification = Verification::new(transactional_id, to_coordinator, context.now);
    Ok(Stage::Verifying(replica, batch, verification))
}

/// Returns the partitions of a request that this broker may write.
fn writable_partitions(context: &RequestContext, simulation: &Simulation, request: &ProduceRequest) -> Partitions {
    let topics = request.topic_data.iter().filter(|topic| !is_internal(&topic.name));
    let all = topics.flat_map(|topic| {
        topic
            .partition_data
            .iter()
            .map(|data| (topic.name.as_str(), data.index))
    });
    all.filter(|(topic, index)| simulation.hosted_partition(context.broker, topic, *index).is_ok())
        .map(|(topic, index)| TopicPartition::new(topic, index))
        .collect()
}

/// Returns the error that a producer gets if the coordinator has not confirmed its partition.
fn verification_error(error: ResponseError, version: i16) -> ResponseError {
    match error {
        ResponseError::ConcurrentTransactions if version >= ADDS_PARTITIONS => error,
        // All producers retry after this error.
        ResponseError::ConcurrentTransactions | ResponseError::CoordinatorNotAvailable => {
            ResponseError::NotEnoughReplicas
        }
        _ => error,
    }
}

/// Passes a batch to the broker, unless the store is full.
fn append(
    replicas: &mut ReplicaManager<'_>,
    log: &mut LogQueue,
    replica: PartitionReplica,
    batch: Batch,
    acks: Acks,
) -> Stage {
    match replicas.append_from_client(replica, batch, acks) {
        Some(sent) => Stage::Sent(sent),
        None => {
            log.warn("the cluster has reached its limit of records: `.new` starts an empty one".to_owned());
            Stage::Refused(ResponseError::KafkaStorageError.code())
        }
    }
}

/// Parses a batch, and compares it with the settings of its topic. Kafka: `UnifiedLog.append`.
fn validate(simulation: &Simulation, topic: &str, bytes: &[u8]) -> Result<Batch, ResponseError> {
    if is_internal(topic) {
        return Err(ResponseError::InvalidTopicException);
    }
    let batch = Batch::parse(bytes)?;
    let given = simulation.cluster().settings();
    let settings = LogSettings::read(|name| given.effective(topic, name));
    if batch.size() as u64 > settings.message_bytes {
        Err(ResponseError::MessageTooLarge)
    } else if settings.compacts && !has_keys(&batch) {
        Err(ResponseError::InvalidRecord)
    } else if batch.size() as u64 > settings.segment_bytes {
        Err(ResponseError::RecordListTooLarge)
    } else {
        Ok(batch)
    }
}

/// Returns true if each record has a key.
fn has_keys(batch: &Batch) -> bool {
    let opened = batch.decompressed();
    opened.records().filter(|record| record.key.is_some()).count() == batch.count as usize
}

fn response(
    context: &RequestContext,
    simulation: &Simulation,
    endpoints: &Endpoints,
    batches: &Batches,
) -> ProduceResponse {
    let mut leaders: BTreeSet<BrokerId> = BTreeSet::new();
    let mut row = |(index, stage): &(i32, Stage)| {
        let mut row = PartitionProduceResponse::default()
            .with_index(*index)
            .with_base_offset(-1);
        let outcome = match stage {
            Stage::Sent(sent) => Ok(sent.response.get()),
            Stage::Refused(code) => Err(code),
            Stage::Verifying(..) => unreachable!("the response follows those of the coordinator"),
        };
        match outcome {
            Ok(Some(Msg::Produced {
                partition,
                result,
                leader,
                ..
            })) => {
                match result {
                    Ok(base) => row.base_offset = base.0.into(),
                    Err(code) => row.error_code = error_code(*code),
                }
                let log = simulation.log(context.broker, *partition);
                row.log_start_offset = log.map_or(-1, |log| log.start().0.into());
                if let Some((id, epoch)) = leader {
                    leaders.insert(*id);
                    (row.current_leader.leader_id, row.current_leader.leader_epoch) = (node(*id), epoch.0.into());
                }
            }
            Ok(other) => unreachable!("the response to a batch is {other:?}"),
            Err(code) => row.error_code = *code,
        }
        row
    };
    let topics = batches.iter().map(|((name, id), sent)| {
        let rows = sent.iter().map(&mut row).collect();
        TopicProduceResponse::default()
            .with_name(name.clone())
            .with_topic_id(*id)
            .with_partition_responses(rows)
    });
    let response = ProduceResponse::default().with_responses(topics.collect());
    let leaders = leaders.into_iter().map(|id| {
        let (host, port) = context.address_of(endpoints, id);
        NodeEndpoint::default()
            .with_node_id(node(id))
            .with_host(host)
            .with_port(port)
    });
    response.with_node_endpoints(leaders.collect())
}
