//! `Produce`.

use std::collections::BTreeSet;

use kafka_protocol::ResponseError;
use kafka_protocol::messages::produce_request::PartitionProduceData;
use kafka_protocol::messages::produce_response::{NodeEndpoint, PartitionProduceResponse, TopicProduceResponse};
use kafka_protocol::messages::{ProduceRequest, ProduceResponse, TopicName};
use models::coordinator::txn::{Producer, Request};
use models::coordinator::{Partitions, TopicPartition};
use models::message::{Acks, Msg, Relayed, Sequence};
use models::replication::segments::LogSettings;
use models::terms::ids::{BrokerId, Partition, RecordId};
use sim_cluster::outside::is_internal;
use uuid::Uuid;

use super::{Call, Header, Reply, node, number};
use crate::batch::Batch;
use crate::coordinator::Inquiry;
use crate::simulation::Ticket;
use crate::store::Stored;

/// From this version on, the leader adds its partition to a transaction (KIP-890).
const ADDS_PARTITIONS: i16 = 12;
/// From this version on, a request names topics by their ids.
const HAS_TOPIC_IDS: i16 = 13;

/// A batch that a broker has received.
struct Sent {
    partition: Partition,
    first: RecordId,
    ticket: Ticket,
}

/// The progress of a batch.
enum Stage {
    /// The first batch of a transaction in its partition waits for the coordinator.
    Verifying(Partition, Batch, Inquiry),
    Sent(Sent),
    /// The error code for its partition.
    Refused(i16),
}

impl Stage {
    fn sent(&self) -> Option<&Sent> {
        if let Self::Sent(sent) = self { Some(sent) } else { None }
    }
}

/// The batches of a request by topic and partition.
type Batches = Vec<((TopicName, Uuid), Vec<(i32, Stage)>)>;

pub(super) fn produce(call: &mut Call<'_>, header: &Header, mut request: ProduceRequest) -> Reply<ProduceResponse> {
    for topic in &mut request.topic_data {
        call.fill_name(&mut topic.name, topic.topic_id);
    }
    let acks = match request.acks {
        0 => Some(Acks::None),
        1 => Some(Acks::Leader),
        -1 => Some(Acks::All),
        _ => None,
    };
    let mut batches = Batches::new();
    for topic in &request.topic_data {
        let one = |data: &PartitionProduceData| {
            let acks = acks.ok_or(ResponseError::InvalidRequiredAcks.code());
            let stage = acks.and_then(|acks| receive(call, (&request, header.version), &topic.name, data, acks));
            (data.index, stage.unwrap_or_else(Stage::Refused))
        };
        batches.push((
            (topic.name.clone(), topic.topic_id),
            topic.partition_data.iter().map(one).collect(),
        ));
    }
    if acks == Some(Acks::None) {
        // Kafka closes the connection, so that the producer refreshes its metadata.
        let is_taken = |sent: &Sent| call.edge.simulation.leads(call.broker(), sent.partition);
        let is_fine = stages(&mut batches).all(|stage| stage.sent().is_some_and(is_taken));
        return if is_fine { Reply::Silence } else { Reply::Close };
    }
    let (deadline, version) = (call.after(request.timeout_ms), header.version);
    let mut has_expired = false;
    Reply::later(Some(deadline), move |call| {
        let verified = stages(&mut batches).map(|stage| verify(call, stage, acks.unwrap_or(Acks::All), version));
        verified.fold(Some(()), Option::and)?;
        let sent = stages(&mut batches).filter_map(|stage| stage.sent());
        let open: Vec<&Sent> = sent.filter(|sent| sent.ticket.get().is_none()).collect();
        if call.now >= deadline && !std::mem::replace(&mut has_expired, true) {
            let broker = call.broker();
            for sent in &open {
                call.edge
                    .simulation
                    .relay(broker, sent.partition, Relayed::Expire(sent.first));
            }
        }
        open.is_empty().then(|| response(call, &batches))
    })
}

fn stages(batches: &mut Batches) -> impl Iterator<Item = &mut Stage> {
    batches.iter_mut().flat_map(|(_, rows)| rows).map(|(_, stage)| stage)
}

/// Checks a batch, and passes it to the broker or asks the coordinator. Kafka: `ReplicaManager.handleProduceAppend`.
fn receive(
    call: &mut Call<'_>,
    (request, version): (&ProduceRequest, i16),
    topic: &str,
    data: &PartitionProduceData,
    acks: Acks,
) -> Result<Stage, i16> {
    if version >= HAS_TOPIC_IDS && topic.is_empty() {
        return Err(ResponseError::UnknownTopicId.code());
    }
    let broker = call.broker();
    let partition = call.edge.simulation.hosted(broker, topic, data.index).map_err(number)?;
    let batch = checked(call, topic, data.records.as_deref().unwrap_or_default()).map_err(|error| error.code())?;
    let Some((id, numbered)) = batch.producer.filter(|_| call.edge.simulation.leads(broker, partition)) else {
        return send(call, partition, batch, acks);
    };
    let (producer, entry) = (
        Producer {
            id,
            epoch: numbered.epoch,
        },
        call.edge.producers_of((broker, partition)).entry(id),
    );
    let is_open = entry.begins.is_some() && entry.epoch == producer.epoch;
    let question = match (batch.is_transactional(), is_open) {
        (false, true) => return Err(ResponseError::InvalidTxnState.code()),
        (true, false) if version >= ADDS_PARTITIONS => Request::Add(producer, hosted(call, request)),
        (true, false) if call.edge.transactions.rules.verifies => {
            Request::Verify(producer, TopicPartition::new(topic, data.index))
        }
        (true, _) | (false, false) => return send(call, partition, batch, acks),
    };
    let name = request.transactional_id.as_ref();
    let name = name.ok_or(ResponseError::TransactionalIdAuthorizationFailed.code())?;
    call.edge.producers_of((broker, partition)).expect(id, numbered);
    Ok(Stage::Verifying(
        partition,
        batch,
        Inquiry::new(name, question, call.now),
    ))
}

/// Returns the partitions of a request that this broker may write.
fn hosted(call: &Call<'_>, request: &ProduceRequest) -> Partitions {
    let topics = request.topic_data.iter().filter(|topic| !is_internal(&topic.name));
    let all = topics.flat_map(|topic| {
        topic
            .partition_data
            .iter()
            .map(|data| (topic.name.as_str(), data.index))
    });
    all.filter(|(topic, index)| call.edge.simulation.hosted(call.broker(), topic, *index).is_ok())
        .map(|(topic, index)| TopicPartition::new(topic, index))
        .collect()
}

/// Passes a batch on when its coordinator has responded. Returns `None` until then.
fn verify(call: &mut Call<'_>, stage: &mut Stage, acks: Acks, version: i16) -> Option<()> {
    if let Stage::Verifying(partition, batch, inquiry) = stage {
        let broker = call.broker();
        let checked = inquiry.poll(call.edge, broker, call.now)?.map_err(|error| match error {
            ResponseError::ConcurrentTransactions if version >= ADDS_PARTITIONS => error.code(),
            // All producers retry after this error.
            ResponseError::ConcurrentTransactions | ResponseError::CoordinatorNotAvailable => {
                ResponseError::NotEnoughReplicas.code()
            }
            _ => error.code(),
        });
        let sent = checked.and_then(|()| send(call, *partition, batch.clone(), acks));
        *stage = sent.unwrap_or_else(Stage::Refused);
    }
    Some(())
}

/// Passes a batch to the broker, with its place among those of its producer.
fn send(call: &mut Call<'_>, partition: Partition, mut batch: Batch, acks: Acks) -> Result<Stage, i16> {
    batch.appended = Some(call.edge.simulation.time());
    let (broker, count) = (call.broker(), batch.count);
    let (sequence, repeated) = match batch.producer {
        Some((id, numbered)) => call.edge.producers_of((broker, partition)).sequence(id, numbered),
        None => (Sequence::Next, None),
    };
    let Some(first) = repeated.or_else(|| call.edge.store.add(Stored::Batch(batch))) else {
        call.edge
            .warn("the cluster has reached its limit of records: `.new` starts an empty one".to_owned());
        return Err(ResponseError::KafkaStorageError.code());
    };
    let request = Relayed::Produce {
        first,
        count,
        acks,
        sequence,
    };
    let ticket = call.edge.simulation.ask(broker, partition, request);
    Ok(Stage::Sent(Sent {
        partition,
        first,
        ticket,
    }))
}

/// Parses a batch, and compares it with the settings of its topic. Kafka: `UnifiedLog.append`.
fn checked(call: &mut Call<'_>, topic: &str, bytes: &[u8]) -> Result<Batch, ResponseError> {
    if is_internal(topic) {
        return Err(ResponseError::InvalidTopicException);
    }
    let batch = Batch::parse(bytes)?;
    let given = call.edge.simulation.cluster().settings();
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
    let opened = batch.opened();
    opened.records().filter(|record| record.key.is_some()).count() == batch.count as usize
}

fn response(call: &Call<'_>, batches: &Batches) -> ProduceResponse {
    let mut leaders: BTreeSet<BrokerId> = BTreeSet::new();
    let mut row = |(index, stage): &(i32, Stage)| {
        let mut row = PartitionProduceResponse::default()
            .with_index(*index)
            .with_base_offset(-1);
        let outcome = match stage {
            Stage::Sent(sent) => Ok(sent.ticket.get()),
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
                    Err(code) => row.error_code = number(*code),
                }
                let log = call.edge.simulation.log(call.broker(), *partition);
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
    let endpoints = leaders.into_iter().map(|id| {
        let (host, port) = call.address(id);
        NodeEndpoint::default()
            .with_node_id(node(id))
            .with_host(host)
            .with_port(port)
    });
    response.with_node_endpoints(endpoints.collect())
}
