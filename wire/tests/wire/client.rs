//! A small client for the tests: one connection to one broker, without retries.

use std::io::{Read, Write};
use std::net::TcpStream;
use std::time::Duration;

use bytes::{Bytes, BytesMut};
use kafka_protocol::messages::fetch_request::{FetchPartition, FetchTopic};
use kafka_protocol::messages::fetch_response::PartitionData;
use kafka_protocol::messages::produce_request::{PartitionProduceData, TopicProduceData};
use kafka_protocol::messages::{FetchRequest, ProduceRequest, RequestHeader, ResponseHeader};
use kafka_protocol::protocol::{Decodable, Encodable, HeaderVersion, Request, StrBytes};
use kafka_protocol::records::{
    Compression, Record, RecordBatchDecoder, RecordBatchEncoder, RecordEncodeOptions, TimestampType,
};
use wire::{Cluster, Options};

/// The topic of most tests. Broker 1 leads it first.
pub const ORDERS: &str = "orders";

/// Options that check all properties, at a speed at which the session of a broker ends in 90 ms.
pub fn quick() -> Options {
    Options {
        speed: 100,
        check: true,
        ..Options::default()
    }
}

/// Like [`quick`], for a test that must act before a timeout of the cluster.
pub fn slowed(slowdown: u32) -> Options {
    Options {
        speed: quick().speed / slowdown,
        ..quick()
    }
}

/// Returns true if a read has timed out. Unix and Windows report that differently.
pub fn is_timeout(why: &std::io::Error) -> bool {
    matches!(
        why.kind(),
        std::io::ErrorKind::WouldBlock | std::io::ErrorKind::TimedOut
    )
}

/// Starts a cluster with one partition `orders-0` on three brokers, two of which must be in sync.
pub fn with_orders(options: Options) -> Cluster {
    let cluster = Cluster::start_with(options).unwrap();
    cluster.ignore_clients().unwrap();
    let create = "kafka-topics --create --topic orders --replica-assignment 1:2:3 --config min.insync.replicas=2";
    cluster.run(create).unwrap();
    cluster.wait_until("orders-0 is in sync").unwrap();
    cluster
}

/// Returns the address of broker 1, 2 or 3.
pub fn address(cluster: &Cluster, broker: i32) -> &str {
    cluster.bootstrap().split(',').nth(broker as usize - 1).unwrap()
}

/// Returns true if a line of the server's log has this text.
pub fn has_logged(cluster: &Cluster, text: &str) -> bool {
    cluster.status().unwrap().log.iter().any(|line| line.contains(text))
}

pub fn text<T: From<StrBytes>>(value: &str) -> T {
    StrBytes::from_string(value.to_owned()).into()
}

/// Returns a batch. Its records have the timestamps 1000, 2000 and so on. `producer` is an id, an epoch and a sequence number.
pub fn batch(values: &[&str], producer: Option<(i64, i16, i32)>) -> Bytes {
    let contents: Vec<_> = values.iter().map(|value| (None, Some(*value))).collect();
    keyed_batch(&contents, producer)
}

/// Returns a batch with keys and values.
pub fn keyed_batch(contents: &[(Option<&str>, Option<&str>)], producer: Option<(i64, i16, i32)>) -> Bytes {
    let (producer_id, producer_epoch, first) = producer.unwrap_or((-1, -1, -1));
    let bytes = |text: &Option<&str>| text.map(|text| Bytes::copy_from_slice(text.as_bytes()));
    let record = |(at, (key, value)): (i32, &(Option<&str>, Option<&str>))| Record {
        transactional: false,
        control: false,
        delete_horizon: false,
        partition_leader_epoch: -1,
        producer_id,
        producer_epoch,
        timestamp_type: TimestampType::Creation,
        offset: at.into(),
        sequence: first + at,
        timestamp: 1_000 * i64::from(at + 1),
        key: bytes(key),
        value: bytes(value),
        headers: Default::default(),
    };
    let records: Vec<Record> = (0..).zip(contents).map(record).collect();
    let options = RecordEncodeOptions {
        version: 2,
        compression: Compression::None,
    };
    let mut bytes = BytesMut::new();
    RecordBatchEncoder::encode(&mut bytes, &records, &options).unwrap();
    bytes.freeze()
}

/// Returns a request with `acks=all` for `orders-0`.
pub fn produce(records: Bytes) -> ProduceRequest {
    let data = PartitionProduceData::default().with_records(Some(records));
    let topic = TopicProduceData::default()
        .with_name(text(ORDERS))
        .with_partition_data(vec![data]);
    ProduceRequest::default()
        .with_acks(-1)
        .with_timeout_ms(30_000)
        .with_topic_data(vec![topic])
}

/// Returns a request for `orders-0` that does not wait.
pub fn fetch(offset: i64, bytes_max: i32) -> FetchRequest {
    let partition = FetchPartition::default()
        .with_fetch_offset(offset)
        .with_partition_max_bytes(bytes_max);
    let topic = FetchTopic::default()
        .with_topic(text(ORDERS))
        .with_partitions(vec![partition]);
    FetchRequest::default().with_topics(vec![topic])
}

/// Returns offsets and values: `0 a`.
pub fn values(data: &PartitionData) -> Vec<String> {
    let batches = RecordBatchDecoder::decode_all(&mut data.records.clone().unwrap()).unwrap();
    let records = batches.into_iter().flat_map(|batch| batch.records);
    records
        .map(|record| {
            format!(
                "{} {}",
                record.offset,
                String::from_utf8_lossy(&record.value.unwrap_or("null".into()))
            )
        })
        .collect()
}

/// Returns a request with its header, without its length.
pub fn frame<Q: Request>(version: i16, request: &Q) -> Vec<u8> {
    let header = RequestHeader::default()
        .with_request_api_key(Q::KEY)
        .with_request_api_version(version)
        .with_client_id(Some(text("test")));
    let mut bytes = BytesMut::new();
    header.encode(&mut bytes, Q::header_version(version)).unwrap();
    request
        .encode(&mut bytes, version)
        .unwrap_or_else(|why| panic!("key {} version {version}: {why}", Q::KEY));
    bytes.to_vec()
}

pub struct Client(pub TcpStream);

impl Client {
    pub fn to(cluster: &Cluster, broker: i32) -> Self {
        Self::at(address(cluster, broker))
    }

    pub fn at(address: &str) -> Self {
        let stream = TcpStream::connect(address).unwrap();
        stream.set_nodelay(true).unwrap();
        stream.set_read_timeout(Some(Duration::from_secs(60))).unwrap();
        Self(stream)
    }

    pub fn write(&mut self, frame: &[u8]) {
        // A closed connection shows in `read`.
        let _ = self.0.write_all(&[&(frame.len() as u32).to_be_bytes(), frame].concat());
    }

    /// Returns the next response, or `None` if the connection has ended.
    pub fn read(&mut self) -> Option<Bytes> {
        let mut length = [0; 4];
        if let Err(why) = self.0.read_exact(&mut length) {
            assert!(!is_timeout(&why), "no response arrives");
            return None;
        }
        let mut bytes = vec![0; u32::from_be_bytes(length) as usize];
        self.0.read_exact(&mut bytes).ok().map(|()| bytes.into())
    }

    pub fn send<Q: Request>(&mut self, version: i16, request: &Q) {
        self.write(&frame(version, request));
    }

    pub fn receive<Q: Request>(&mut self, version: i16) -> Q::Response {
        let failed = |why: &dyn std::fmt::Display| -> ! { panic!("key {} version {version}: {why}", Q::KEY) };
        let mut bytes = self.read().unwrap_or_else(|| failed(&"the connection has ended"));
        ResponseHeader::decode(&mut bytes, Q::Response::header_version(version)).unwrap_or_else(|why| failed(&why));
        Q::Response::decode(&mut bytes, version).unwrap_or_else(|why| failed(&why))
    }

    pub fn ask<Q: Request>(&mut self, version: i16, request: &Q) -> Q::Response {
        self.send(version, request);
        self.receive::<Q>(version)
    }

    /// Returns the offset of the batch, or the error.
    pub fn produce(&mut self, request: &ProduceRequest) -> Result<i64, i16> {
        let response = self.ask(12, request);
        let row = &response.responses[0].partition_responses[0];
        if row.error_code == 0 {
            Ok(row.base_offset)
        } else {
            Err(row.error_code)
        }
    }

    /// Writes one batch to `orders-0` with `acks=all`.
    pub fn put(&mut self, values: &[&str]) -> Result<i64, i16> {
        self.produce(&produce(batch(values, None)))
    }

    pub fn fetch(&mut self, request: &FetchRequest) -> PartitionData {
        self.ask(12, request).responses.remove(0).partitions.remove(0)
    }

    /// Reads all of `orders-0`. Waits for the first record.
    pub fn all(&mut self) -> Vec<String> {
        values(&self.fetch(&fetch(0, 1 << 20).with_min_bytes(1).with_max_wait_ms(30_000)))
    }
}
