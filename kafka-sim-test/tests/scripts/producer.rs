//! A small producer that looks up the leader before each attempt, in place of a user's client.

use std::io::{Read, Write};
use std::net::TcpStream;
use std::time::Duration;

use bytes::{Bytes, BytesMut};
use kafka_protocol::messages::produce_request::{PartitionProduceData, TopicProduceData};
use kafka_protocol::messages::{MetadataRequest, ProduceRequest, RequestHeader, ResponseHeader};
use kafka_protocol::protocol::{Decodable, Encodable, HeaderVersion, Request, StrBytes};
use kafka_protocol::records::{Compression, Record, RecordBatchEncoder, RecordEncodeOptions, TimestampType};

const VERSION: i16 = 9;

/// For scripts, in which a broker may never respond and a write may fail.
pub type Producer = WithTimeout<200>;
/// For a write that must succeed, also on a busy machine.
pub type PatientProducer = WithTimeout<60_000>;

pub struct WithTimeout<const MS: u16> {
    bootstrap: String,
    acks: i16,
}

impl<const MS: u16> WithTimeout<MS> {
    pub fn connect(bootstrap: &str, acks: &str) -> Self {
        let acks = if acks == "acks=all" { -1 } else { 1 };
        Self {
            bootstrap: bootstrap.to_owned(),
            acks,
        }
    }

    /// Makes one attempt with the metadata of each broker. Returns the offset.
    pub fn send(&self, topic: &'static str, value: &str) -> Result<i64, &'static str> {
        let data = PartitionProduceData::default().with_records(Some(batch(value)));
        let topic = TopicProduceData::default()
            .with_name(StrBytes::from_static_str(topic).into())
            .with_partition_data(vec![data]);
        let request = ProduceRequest::default()
            .with_acks(self.acks)
            .with_timeout_ms(MS.into())
            .with_topic_data(vec![topic]);
        let timeout = Duration::from_millis(MS.into());
        let attempt = |broker| {
            let response = ask(&leader(broker, timeout)?, &request, timeout)?;
            let partition = &response.responses[0].partition_responses[0];
            (partition.error_code == 0).then_some(partition.base_offset)
        };
        self.bootstrap
            .split(',')
            .find_map(attempt)
            .ok_or("no attempt succeeded")
    }
}

/// Returns the address of the leader of the only partition, according to a broker.
fn leader(broker: &str, timeout: Duration) -> Option<String> {
    let metadata = ask(broker, &MetadataRequest::default().with_topics(None), timeout)?;
    let id = metadata.topics.first()?.partitions.first()?.leader_id;
    let leader = metadata.brokers.iter().find(|broker| broker.node_id == id)?;
    Some(format!("{}:{}", leader.host, leader.port))
}

fn ask<Q: Request>(address: &str, request: &Q, timeout: Duration) -> Option<Q::Response> {
    let header = RequestHeader::default()
        .with_request_api_key(Q::KEY)
        .with_request_api_version(VERSION);
    let mut frame = Vec::new();
    header.encode(&mut frame, Q::header_version(VERSION)).unwrap();
    request.encode(&mut frame, VERSION).unwrap();

    let mut stream = TcpStream::connect(address).ok()?;
    stream.set_read_timeout(Some(timeout)).unwrap();
    stream
        .write_all(&[&(frame.len() as u32).to_be_bytes(), frame.as_slice()].concat())
        .ok()?;
    let mut length = [0; 4];
    stream.read_exact(&mut length).ok()?;
    let mut response = vec![0; u32::from_be_bytes(length) as usize];
    stream.read_exact(&mut response).ok()?;

    let mut response = Bytes::from(response);
    ResponseHeader::decode(&mut response, Q::Response::header_version(VERSION)).unwrap();
    Some(Q::Response::decode(&mut response, VERSION).unwrap())
}

fn batch(value: &str) -> Bytes {
    let record = Record {
        transactional: false,
        control: false,
        delete_horizon: false,
        partition_leader_epoch: -1,
        producer_id: -1,
        producer_epoch: -1,
        timestamp_type: TimestampType::Creation,
        offset: 0,
        sequence: -1,
        timestamp: 1_000,
        key: None,
        value: Some(Bytes::copy_from_slice(value.as_bytes())),
        headers: Default::default(),
    };
    let options = RecordEncodeOptions {
        version: 2,
        compression: Compression::None,
    };
    let mut bytes = BytesMut::new();
    RecordBatchEncoder::encode(&mut bytes, &[record], &options).unwrap();
    bytes.freeze()
}
