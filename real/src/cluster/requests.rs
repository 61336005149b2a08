//! Sends single requests to one node. Unlike a client, they need no metadata and never retry.

use std::time::Duration;

use bytes::{Bytes, BytesMut};
use kafka_protocol::ResponseError;
use kafka_protocol::messages::alter_partition_reassignments_request::{ReassignablePartition, ReassignableTopic};
use kafka_protocol::messages::create_topics_request::{
    CreatableReplicaAssignment, CreatableTopic, CreatableTopicConfig,
};
use kafka_protocol::messages::elect_leaders_request::TopicPartitions;
use kafka_protocol::messages::fetch_request::{FetchPartition, FetchTopic};
use kafka_protocol::messages::list_offsets_request::{ListOffsetsPartition, ListOffsetsTopic};
use kafka_protocol::messages::produce_request::{PartitionProduceData, TopicProduceData};
use kafka_protocol::messages::{
    AlterPartitionReassignmentsRequest, BrokerId, CreateTopicsRequest, DeleteTopicsRequest, ElectLeadersRequest,
    FetchRequest, ListOffsetsRequest, MetadataRequest, MetadataResponse, ProduceRequest, RequestHeader, ResponseHeader,
    TopicName,
};
use kafka_protocol::protocol::{Decodable, Encodable, HeaderVersion, Request, StrBytes};
use kafka_protocol::records::{Compression, Record, RecordBatchEncoder, RecordEncodeOptions, TimestampType};
use sim_formats::names::error_name;
use sim_tools::ids::{NodeId, TopicPartition};

use super::host::Endpoint;

/// The timeout of requests that a node may delay.
const LONG: Duration = Duration::from_secs(600);
/// The timeout of requests that a node answers at once.
const SHORT: Duration = Duration::from_secs(2);
/// The timeout of an order at the controller.
const ORDER: Duration = Duration::from_secs(30);

const METADATA_VERSION: i16 = 7;
const PRODUCE_VERSION: i16 = 7;

/// The error of a response, or the reason why there is no response.
pub type Rejection = String;

fn call<R: Request>(to: &Endpoint, version: i16, request: &R, limit: Duration) -> Result<R::Response, Rejection> {
    decode::<R>(to.exchange(&encode(version, request)?, limit), version)
}

fn encode<R: Request>(version: i16, request: &R) -> Result<Vec<u8>, Rejection> {
    let header = RequestHeader::default()
        .with_request_api_key(R::KEY)
        .with_request_api_version(version)
        .with_client_id(Some(text("sim")));
    let mut body = BytesMut::new();
    let encoded = header.encode(&mut body, R::header_version(version));
    encoded
        .and_then(|()| request.encode(&mut body, version))
        .map_err(|why| why.to_string())?;
    Ok([&(body.len() as u32).to_be_bytes(), &body[..]].concat())
}

fn decode<R: Request>(frame: Option<Vec<u8>>, version: i16) -> Result<R::Response, Rejection> {
    let mut rest = Bytes::from(frame.ok_or("no answer")?).split_off(4);
    let decoded = ResponseHeader::decode(&mut rest, R::Response::header_version(version));
    decoded
        .and_then(|_| R::Response::decode(&mut rest, version))
        .map_err(|why| why.to_string())
}

fn text(text: &str) -> StrBytes {
    StrBytes::from_string(text.to_owned())
}

fn name(topic: &str) -> TopicName {
    TopicName(text(topic))
}

fn ids(brokers: &[NodeId]) -> Vec<BrokerId> {
    brokers.iter().map(|id| BrokerId(id.0 as i32)).collect()
}

/// Returns the first error among some codes, with the name that Kafka's `Errors` gives it.
fn check(codes: impl IntoIterator<Item = i16>) -> Result<(), Rejection> {
    let Some(error) = codes.into_iter().find_map(ResponseError::try_from_code) else {
        return Ok(());
    };
    Err(error_name(error))
}

/// Returns a broker's view of all topics.
pub fn metadata(broker: &Endpoint) -> Result<MetadataResponse, Rejection> {
    call(broker, METADATA_VERSION, &all_topics(), SHORT)
}

/// Like [`metadata`], but returns at once.
pub fn send_metadata(broker: Endpoint, then: impl FnOnce(Result<MetadataResponse, Rejection>) + Send + 'static) {
    let frame = encode(METADATA_VERSION, &all_topics()).expect("this version has these fields");
    broker.send(
        frame,
        SHORT,
        Box::new(|response| then(decode::<MetadataRequest>(response, METADATA_VERSION))),
    );
}

fn all_topics() -> MetadataRequest {
    MetadataRequest::default()
        .with_topics(None)
        .with_allow_auto_topic_creation(false)
}

/// Returns the leader, or -1, and the sorted ISR of a partition in a broker's view.
pub fn leader_and_isr(broker: &Endpoint, partition: &TopicPartition) -> Option<(i32, Vec<i32>)> {
    let response = metadata(broker).ok()?;
    let topic = response
        .topics
        .iter()
        .find(|topic| topic.name == Some(name(&partition.topic)))?;
    let found = topic
        .partitions
        .iter()
        .find(|found| found.partition_index == partition.partition.0 as i32)?;
    let mut isr: Vec<i32> = found.isr_nodes.iter().map(|id| id.0).collect();
    isr.sort_unstable();
    Some((found.leader_id.0, isr))
}

/// Returns the high watermark of a leader whose log contains the offset `from`, or ends there.
pub fn high_watermark(leader: &Endpoint, partition: &TopicPartition, from: i64) -> Result<i64, Rejection> {
    let wanted = FetchPartition::default()
        .with_partition(partition.partition.0 as i32)
        .with_fetch_offset(from);
    let topic = FetchTopic::default().with_topic(name(&partition.topic));
    let request = FetchRequest::default().with_topics(vec![topic.with_partitions(vec![wanted])]);
    let response = call(leader, 11, &request, SHORT)?;
    let mut partitions = response.responses.iter().flat_map(|topic| &topic.partitions);
    let found = partitions.next().ok_or("no answer")?;
    check([found.error_code]).map(|()| found.high_watermark)
}

/// Returns the log start offset of a leader or a follower.
pub fn log_start(broker: &Endpoint, partition: &TopicPartition) -> Result<i64, Rejection> {
    const EARLIEST: i64 = -2;
    // A follower responds only to this replica id.
    const DEBUGGING_REPLICA: BrokerId = BrokerId(-2);
    let wanted = ListOffsetsPartition::default()
        .with_partition_index(partition.partition.0 as i32)
        .with_timestamp(EARLIEST);
    let topic = ListOffsetsTopic::default().with_name(name(&partition.topic));
    let request = ListOffsetsRequest::default()
        .with_replica_id(DEBUGGING_REPLICA)
        .with_topics(vec![topic.with_partitions(vec![wanted])]);
    let response = call(broker, 5, &request, SHORT)?;
    let mut partitions = response.topics.iter().flat_map(|topic| &topic.partitions);
    let found = partitions.next().ok_or("no answer")?;
    check([found.error_code]).map(|()| found.offset)
}

/// Writes one batch, and returns its first offset.
pub fn produce(broker: &Endpoint, partition: &TopicPartition, acks: i16, values: &[String]) -> Result<i64, Rejection> {
    base_offset(broker.exchange(&produce_frame(partition, acks, values)?, LONG))
}

/// Like [`produce`], but returns at once.
pub fn send_produce(
    broker: Endpoint,
    partition: &TopicPartition,
    acks: i16,
    values: &[String],
    then: impl FnOnce(Result<i64, Rejection>) + Send + 'static,
) {
    match produce_frame(partition, acks, values) {
        Ok(frame) => broker.send(frame, LONG, Box::new(|response| then(base_offset(response)))),
        Err(why) => then(Err(why)),
    }
}

fn produce_frame(partition: &TopicPartition, acks: i16, values: &[String]) -> Result<Vec<u8>, Rejection> {
    let records = (0..).zip(values).map(|(offset, value)| Record {
        transactional: false,
        control: false,
        delete_horizon: false,
        partition_leader_epoch: -1,
        producer_id: -1,
        producer_epoch: -1,
        timestamp_type: TimestampType::Creation,
        offset,
        sequence: offset as i32 - 1,
        timestamp: -1,
        key: None,
        value: Some(Bytes::from(value.clone())),
        headers: Default::default(),
    });
    let options = RecordEncodeOptions {
        version: 2,
        compression: Compression::None,
    };
    let mut batch = BytesMut::new();
    RecordBatchEncoder::encode(&mut batch, &records.collect::<Vec<_>>(), &options).map_err(|why| why.to_string())?;
    let data = PartitionProduceData::default()
        .with_index(partition.partition.0 as i32)
        .with_records(Some(batch.freeze()));
    let topic = TopicProduceData::default().with_name(name(&partition.topic));
    let request = ProduceRequest::default()
        .with_acks(acks)
        .with_timeout_ms(LONG.as_millis() as i32)
        .with_topic_data(vec![topic.with_partition_data(vec![data])]);
    encode(PRODUCE_VERSION, &request)
}

fn base_offset(response: Option<Vec<u8>>) -> Result<i64, Rejection> {
    let response = decode::<ProduceRequest>(response, PRODUCE_VERSION)?;
    let mut partitions = response.responses.iter().flat_map(|topic| &topic.partition_responses);
    let found = partitions.next().ok_or("no answer")?;
    check([found.error_code]).map(|()| found.base_offset)
}

/// Creates a topic with these replicas of each partition, and with settings such as `min.insync.replicas=2`.
pub fn create(to: &Endpoint, topic: &str, replicas: &[Vec<NodeId>], settings: &[String]) -> Result<(), Rejection> {
    let assignments = (0..).zip(replicas).map(|(index, brokers)| {
        let assignment = CreatableReplicaAssignment::default().with_partition_index(index);
        assignment.with_broker_ids(ids(brokers))
    });
    let pairs = settings.iter().filter_map(|setting| setting.split_once('='));
    let configs = pairs.map(|(key, value)| {
        let config = CreatableTopicConfig::default().with_name(text(key));
        config.with_value(Some(text(value)))
    });
    let created = CreatableTopic::default()
        .with_name(name(topic))
        .with_num_partitions(-1)
        .with_replication_factor(-1)
        .with_assignments(assignments.collect())
        .with_configs(configs.collect());
    let response = call(to, 5, &CreateTopicsRequest::default().with_topics(vec![created]), ORDER)?;
    check(response.topics.iter().map(|topic| topic.error_code))
}

pub fn delete(to: &Endpoint, topic: &str) -> Result<(), Rejection> {
    let request = DeleteTopicsRequest::default().with_topic_names(vec![name(topic)]);
    let response = call(to, 4, &request.with_timeout_ms(ORDER.as_millis() as i32), ORDER)?;
    check(response.responses.iter().map(|topic| topic.error_code))
}

pub fn reassign(to: &Endpoint, partition: &TopicPartition, target: &[NodeId]) -> Result<(), Rejection> {
    let moved = ReassignablePartition::default()
        .with_partition_index(partition.partition.0 as i32)
        .with_replicas(Some(ids(target)));
    let topic = ReassignableTopic::default().with_name(name(&partition.topic));
    let request = AlterPartitionReassignmentsRequest::default().with_topics(vec![topic.with_partitions(vec![moved])]);
    let response = call(to, 0, &request, ORDER)?;
    let partitions = response.responses.iter().flat_map(|topic| &topic.partitions);
    check(partitions.map(|found| found.error_code).chain([response.error_code]))
}

/// Elects the preferred leader.
pub fn elect(to: &Endpoint, partition: &TopicPartition) -> Result<(), Rejection> {
    let wanted = TopicPartitions::default()
        .with_topic(name(&partition.topic))
        .with_partitions(vec![partition.partition.0 as i32]);
    let request = ElectLeadersRequest::default().with_topic_partitions(Some(vec![wanted]));
    let response = call(to, 2, &request, ORDER)?;
    let results = response.replica_election_results.iter();
    let partitions = results.flat_map(|topic| &topic.partition_result);
    check(partitions.map(|found| found.error_code).chain([response.error_code]))
}
