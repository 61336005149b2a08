//! The requests of a transactional producer: `InitProducerId`, `AddPartitionsToTxn`, `AddOffsetsToTxn`, `TxnOffsetCommit`, `EndTxn`.

use kafka_protocol::ResponseError;
use kafka_protocol::messages::add_partitions_to_txn_response::{
    AddPartitionsToTxnPartitionResult, AddPartitionsToTxnTopicResult,
};
use kafka_protocol::messages::txn_offset_commit_response::{
    TxnOffsetCommitResponsePartition, TxnOffsetCommitResponseTopic,
};
use kafka_protocol::messages::{
    AddOffsetsToTxnRequest, AddOffsetsToTxnResponse, AddPartitionsToTxnRequest, AddPartitionsToTxnResponse,
    EndTxnRequest, EndTxnResponse, InitProducerIdRequest, InitProducerIdResponse, ProducerId, TxnOffsetCommitRequest,
    TxnOffsetCommitResponse,
};
use models::coordinator::group::{self, Commit};
use models::coordinator::txn::{Producer, Request, Version};
use models::coordinator::{CoordinatorError, Partitions, TopicPartition, TxnResult};
use sim_cluster::outside::OFFSETS_TOPIC;

use super::group_offsets::{offered, unknown};
use super::groups::{numbered, sender, span};
use super::{Call, Header, Reply};
use crate::coordinator::Inquiry;

/// The producer that a client continues with, or the error code.
type Answer = Result<Producer, i16>;

/// The producer in a response with an error.
const NO_PRODUCER: Producer = Producer { id: -1, epoch: -1 };

impl Call<'_> {
    /// Passes a request to the coordinator of a `transactional.id`. `knows_fenced` is false for versions before KIP-588.
    fn ask_transaction<R: 'static>(
        &mut self,
        (id, request): (&str, Request),
        knows_fenced: bool,
        respond: impl Fn(Answer) -> R + 'static,
    ) -> Reply<R> {
        let pending = match self.edge.ask_transaction(self.broker(), id, request, self.now) {
            Ok(pending) => pending,
            Err(error) => return Reply::Now(respond(Err(error.code()))),
        };
        let code = move |error| match error {
            CoordinatorError::ProducerFenced if !knows_fenced => CoordinatorError::InvalidProducerEpoch.number(),
            error => error.number(),
        };
        Reply::later(None, move |_| Some(respond(pending.get()?.map_err(code))))
    }

    /// Returns the partition of `__consumer_offsets` that stores a group.
    fn offsets_partition(&self, group: &str) -> Option<TopicPartition> {
        let (number, _) = self
            .edge
            .simulation
            .partition_for(self.broker(), OFFSETS_TOPIC, group)?;
        Some(TopicPartition::new(OFFSETS_TOPIC, number))
    }
}

fn producer(id: ProducerId, epoch: i16) -> Producer {
    Producer { id: id.0, epoch }
}

/// Each request of a producer without transactions gets a new id.
pub(super) fn init(
    call: &mut Call<'_>,
    header: &Header,
    request: InitProducerIdRequest,
) -> Reply<InitProducerIdResponse> {
    let respond = |answer: Answer| {
        let Producer { id, epoch } = answer.unwrap_or(NO_PRODUCER);
        InitProducerIdResponse::default()
            .with_error_code(answer.err().unwrap_or(0))
            .with_producer_id(id.into())
            .with_producer_epoch(epoch)
    };
    let Some(id) = &request.transactional_id else {
        let id = call.edge.transactions.take_producer_id();
        return Reply::Now(respond(Ok(Producer { id, epoch: 0 })));
    };
    let init = Request::Init {
        timeout: span(request.transaction_timeout_ms),
        current: Some(producer(request.producer_id, request.producer_epoch)).filter(|current| current.id >= 0),
    };
    call.ask_transaction((id, init), header.version >= 4, respond)
}

/// One unknown partition lets the whole request fail. Kafka: `KafkaApis.handleAddPartitionsToTxnRequest`.
pub(super) fn add_partitions(
    call: &mut Call<'_>,
    header: &Header,
    request: AddPartitionsToTxnRequest,
) -> Reply<AddPartitionsToTxnResponse> {
    let topics = request.v3_and_below_topics;
    let partitions: Partitions = topics
        .iter()
        .flat_map(|topic| numbered(&topic.name, &topic.partitions))
        .collect();
    let is_missing = |one: &&TopicPartition| unknown(call, &one.topic, one.partition).is_some();
    let missing: Partitions = partitions.iter().filter(is_missing).cloned().collect();
    let is_complete = missing.is_empty();
    let respond = move |answer: Answer| {
        let results = topics.iter().map(|topic| {
            let rows = numbered(&topic.name, &topic.partitions).map(|one| {
                AddPartitionsToTxnPartitionResult::default()
                    .with_partition_index(one.partition)
                    .with_partition_error_code(match missing.contains(&one) {
                        true => ResponseError::UnknownTopicOrPartition.code(),
                        false => answer.err().unwrap_or(0),
                    })
            });
            AddPartitionsToTxnTopicResult::default()
                .with_name(topic.name.clone())
                .with_results_by_partition(rows.collect())
        });
        AddPartitionsToTxnResponse::default().with_results_by_topic_v3_and_below(results.collect())
    };
    if !is_complete {
        return Reply::Now(respond(Err(ResponseError::OperationNotAttempted.code())));
    }
    let producer = producer(request.v3_and_below_producer_id, request.v3_and_below_producer_epoch);
    let id = request.v3_and_below_transactional_id;
    call.ask_transaction((&id, Request::Add(producer, partitions)), header.version >= 2, respond)
}

pub(super) fn add_offsets(
    call: &mut Call<'_>,
    header: &Header,
    request: AddOffsetsToTxnRequest,
) -> Reply<AddOffsetsToTxnResponse> {
    let respond = |answer: Answer| AddOffsetsToTxnResponse::default().with_error_code(answer.err().unwrap_or(0));
    let Some(partition) = call.offsets_partition(&request.group_id) else {
        super::topics::create_on_demand(call, OFFSETS_TOPIC);
        return Reply::Now(respond(Err(ResponseError::CoordinatorLoadInProgress.code())));
    };
    let add = Request::Add(
        producer(request.producer_id, request.producer_epoch),
        [partition].into(),
    );
    call.ask_transaction((&request.transactional_id, add), header.version >= 2, respond)
}

/// The coordinator of the group asks that of the transaction first. From version 5 on, it adds its partition there.
pub(super) fn commit_offsets(
    call: &mut Call<'_>,
    header: &Header,
    request: TxnOffsetCommitRequest,
) -> Reply<TxnOffsetCommitResponse> {
    let (mut offsets, mut response) = (Vec::new(), TxnOffsetCommitResponse::default());
    for topic in &request.topics {
        let rows = topic.partitions.iter().map(|one| {
            let partition = TopicPartition::new(topic.name.as_str(), one.partition_index);
            let content = (
                one.committed_offset,
                one.committed_leader_epoch,
                &one.committed_metadata,
            );
            let taken = offered(call, partition, content).map(|offset| offsets.push(offset));
            TxnOffsetCommitResponsePartition::default()
                .with_partition_index(one.partition_index)
                .with_error_code(taken.err().unwrap_or(0))
        });
        let row = TxnOffsetCommitResponseTopic::default().with_name(topic.name.clone());
        response.topics.push(row.with_partitions(rows.collect()));
    }
    let respond = move |code: i16| {
        let mut response = response.clone();
        let rows = response.topics.iter_mut().flat_map(|topic| &mut topic.partitions);
        rows.filter(|row| row.error_code == 0)
            .for_each(|row| row.error_code = code);
        response
    };
    let Some(partition) = call
        .offsets_partition(&request.group_id)
        .filter(|_| !offsets.is_empty())
    else {
        return Reply::Now(respond(ResponseError::NotCoordinator.code()));
    };
    let producer = producer(request.producer_id, request.producer_epoch);
    let question = match header.version >= 5 {
        true => Request::Add(producer, [partition].into()),
        false => Request::Verify(producer, partition),
    };
    let mut inquiry = Inquiry::new(&request.transactional_id, question, call.now);
    let commit = Commit {
        sender: sender(
            &request.member_id,
            request.group_instance_id.as_ref(),
            request.generation_id,
        ),
        producer: Some(producer.id),
        offsets,
    };
    let mut asked = None;
    Reply::later(None, move |call| {
        let (broker, now) = (call.broker(), call.now);
        if asked.is_none() {
            let checked = inquiry.poll(call.edge, broker, now)?;
            let commit = group::Request::Commit(commit.clone());
            asked = Some(checked.and_then(|()| call.edge.ask_group(broker, &request.group_id, commit, now)));
        }
        Some(respond(match asked.as_ref()? {
            // All producers retry after this error.
            Err(ResponseError::ConcurrentTransactions) => ResponseError::CoordinatorLoadInProgress.code(),
            Err(error) => error.code(),
            Ok(pending) => match pending.get()? {
                group::Response::Refused(error) => error.number(),
                _ => 0,
            },
        }))
    })
}

pub(super) fn end(call: &mut Call<'_>, header: &Header, request: EndTxnRequest) -> Reply<EndTxnResponse> {
    let outcome = if request.committed {
        TxnResult::Commit
    } else {
        TxnResult::Abort
    };
    let version = if header.version >= 5 {
        Version::Two
    } else {
        Version::One
    };
    let end = Request::End(producer(request.producer_id, request.producer_epoch), outcome, version);
    call.ask_transaction((&request.transactional_id, end), header.version >= 2, move |answer| {
        let Producer { id, epoch } = answer.ok().filter(|_| version == Version::Two).unwrap_or(NO_PRODUCER);
        EndTxnResponse::default()
            .with_error_code(answer.err().unwrap_or(0))
            .with_producer_id(id.into())
            .with_producer_epoch(epoch)
    })
}
