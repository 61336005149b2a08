//! Responses that equal those of Kafka 4.4.0. With `BROKERS`, the same tests ask the three brokers at these addresses.

use std::time::{Duration, Instant};

use bytes::Bytes;
use kafka_protocol::ResponseError::{
    self, InvalidConfig, InvalidRecord, InvalidTimestamp, InvalidTopicException, NotLeaderOrFollower,
    UnknownTopicOrPartition,
};
use kafka_protocol::messages::create_topics_request::{
    CreatableReplicaAssignment, CreatableTopic, CreatableTopicConfig,
};
use kafka_protocol::messages::metadata_request::MetadataRequestTopic;
use kafka_protocol::messages::produce_response::PartitionProduceResponse;
use kafka_protocol::messages::{CreateTopicsRequest, FetchRequest, MetadataRequest};
use wire::Cluster;

use super::client::{Client, batch, fetch, produce, text};

const ALL: &[i32] = &[1, 2, 3];

struct Brokers {
    addresses: String,
    _simulated: Option<Cluster>,
}

impl Brokers {
    fn start() -> Self {
        let given = std::env::var("BROKERS").ok();
        let simulated = given.is_none().then(Cluster::start);
        let addresses = given
            .or_else(|| Some(simulated.as_ref()?.bootstrap().to_owned()))
            .unwrap();
        Self {
            addresses,
            _simulated: simulated,
        }
    }

    fn client(&self, broker: usize) -> Client {
        Client::at(self.addresses.split(',').nth(broker - 1).unwrap())
    }

    /// Creates a topic with one partition, and waits until all brokers have it. Returns the error.
    fn create(&self, name: &str, replicas: &[i32], settings: &[(&str, Option<&str>)]) -> Option<ResponseError> {
        let assignment =
            CreatableReplicaAssignment::default().with_broker_ids(replicas.iter().map(|id| (*id).into()).collect());
        let configs = settings.iter().map(|(name, value)| {
            CreatableTopicConfig::default()
                .with_name(text(name))
                .with_value(value.map(text))
        });
        let topic = CreatableTopic::default()
            .with_name(text(name))
            .with_num_partitions(-1)
            .with_replication_factor(-1);
        let topic = topic.with_assignments(vec![assignment]).with_configs(configs.collect());
        let code = self
            .client(1)
            .ask(7, &CreateTopicsRequest::default().with_topics(vec![topic]))
            .topics[0]
            .error_code;
        for broker in (1..=3).filter(|_| code == 0) {
            let (mut client, end) = (self.client(broker), Instant::now() + Duration::from_secs(30));
            let is_new = |code| code == UnknownTopicOrPartition.code() || broker == 1 && code != 0;
            while is_new(client.fetch(&fetch_of(name, 1)).error_code) {
                assert!(Instant::now() < end, "broker {broker} does not get the topic");
            }
        }
        ResponseError::try_from_code(code)
    }

    fn write(&self, broker: usize, topic: &str, records: Bytes) -> PartitionProduceResponse {
        let mut request = produce(records);
        request.topic_data[0].name = text(topic);
        self.client(broker)
            .ask(11, &request)
            .responses
            .remove(0)
            .partition_responses
            .remove(0)
    }
}

fn fetch_of(topic: &str, bytes_max: i32) -> FetchRequest {
    let mut request = fetch(0, bytes_max);
    request.topics[0].topic = text(topic);
    request
}

/// Changes the bytes of a batch, and corrects its length and its checksum.
fn changed(batch: &[u8], change: impl FnOnce(&mut Vec<u8>)) -> Bytes {
    let mut bytes = batch.to_vec();
    change(&mut bytes);
    let length = bytes.len() as u32 - 12;
    bytes[8..12].copy_from_slice(&length.to_be_bytes());
    let crc = crc32c::crc32c(&bytes[21..]);
    bytes[17..21].copy_from_slice(&crc.to_be_bytes());
    bytes.into()
}

#[test]
fn timestamps_follow_the_settings_of_their_topic() {
    let brokers = Brokers::start();
    brokers.create("any-time", ALL, &[]);
    let in_microseconds = changed(&batch(&["a"], None), |bytes| {
        bytes[27..35].copy_from_slice(&1_800_000_000_000_000_i64.to_be_bytes())
    });
    assert_eq!(
        brokers.write(1, "any-time", in_microseconds).error_code,
        InvalidTimestamp.code()
    );
    brokers.create("recent", ALL, &[("message.timestamp.before.max.ms", Some("60000"))]);
    assert_eq!(
        brokers.write(1, "recent", batch(&["a"], None)).error_code,
        InvalidTimestamp.code()
    );
    assert_eq!(
        brokers.create("stamped", ALL, &[("message.timestamp.type", Some("LogAppendTime"))]),
        None
    );
    assert!(brokers.write(1, "stamped", batch(&["a"], None)).log_append_time_ms > 1_700_000_000_000);
}

#[test]
fn settings_and_names_of_topics_are_checked_as_in_kafka() {
    let brokers = Brokers::start();
    assert_eq!(
        brokers.create("python", &[1], &[("unclean.leader.election.enable", Some("True"))]),
        None
    );
    assert_eq!(brokers.create("no-policy", &[1], &[("cleanup.policy", Some(""))]), None);
    assert_eq!(
        brokers.create("unset", &[1], &[("retention.ms", None)]),
        Some(InvalidConfig)
    );
    let wanted = MetadataRequestTopic::default().with_name(Some(text("my orders")));
    let request = MetadataRequest::default()
        .with_topics(Some(vec![wanted]))
        .with_allow_auto_topic_creation(false);
    assert_eq!(
        brokers.client(1).ask(12, &request).topics[0].error_code,
        InvalidTopicException.code()
    );
}

#[test]
fn a_leader_reads_each_record_and_stores_the_codec_of_the_topic() {
    let brokers = Brokers::start();
    for (codec, name) in (1..).zip(["gzip", "snappy", "lz4", "zstd"]) {
        brokers.create(name, ALL, &[("compression.type", Some(name))]);
        assert_eq!(brokers.write(1, name, batch(&["a"], None)).error_code, 0);
        let stored = brokers.client(1).fetch(&fetch_of(name, 1_000)).records.unwrap();
        assert_eq!(stored[22] & 7, codec);
        assert_eq!(
            brokers.write(1, name, stored.clone()).error_code,
            0,
            "the batch can be unpacked"
        );
        let garbage = changed(&stored, |bytes| bytes[61..].fill(b'x'));
        assert_ne!(brokers.write(1, name, garbage).error_code, 0);
    }
    let stored = brokers.client(1).fetch(&fetch_of("gzip", 1)).records.unwrap();
    let counts_two = changed(&stored, |bytes| (bytes[26], bytes[60]) = (1, 2));
    assert_eq!(brokers.write(1, "gzip", counts_two).error_code, InvalidRecord.code());
    brokers.create("compacted", ALL, &[("cleanup.policy", Some("compact"))]);
    assert_eq!(
        brokers
            .write(1, "compacted", batch(&["a", "b"], None))
            .record_errors
            .len(),
        2
    );
}

#[test]
fn other_brokers_send_a_client_to_the_leader() {
    let brokers = Brokers::start();
    brokers.create("two-replicas", &[1, 2], &[]);
    assert_eq!(
        brokers
            .write(3, "two-replicas", batch(&["a"], None))
            .current_leader
            .leader_id
            .0,
        1
    );
    let at_follower = brokers.client(2).ask(10, &fetch_of("two-replicas", 1_000));
    assert_eq!(
        at_follower.responses[0].partitions[0].error_code,
        NotLeaderOrFollower.code()
    );
}

#[test]
fn a_request_of_18_megabytes_gets_a_response() {
    let response = Brokers::start().write(1, "missing", batch(&[&"a".repeat(18_000_000)], None));
    assert_eq!(response.error_code, UnknownTopicOrPartition.code());
}

#[test]
fn a_fetch_fills_its_limit_with_a_partial_batch_and_its_session_sends_only_news() {
    let brokers = Brokers::start();
    brokers.create("fetched", ALL, &[]);
    for _ in 0..3 {
        assert_eq!(
            brokers
                .write(1, "fetched", batch(&[&"a".repeat(1_000)], None))
                .error_code,
            0
        );
    }
    let mut client = brokers.client(1);
    let request = fetch_of("fetched", 1_500)
        .with_min_bytes(1_400)
        .with_max_wait_ms(50_000);
    assert_eq!(client.fetch(&request).records.unwrap().len(), 1_500);

    let mut opening = fetch_of("fetched", 1_500).with_session_epoch(0);
    opening.topics[0].partitions[0].fetch_offset = 3;
    let id = client.ask(12, &opening).session_id;
    assert_ne!(id, 0);
    let incremental = |epoch| FetchRequest::default().with_session_id(id).with_session_epoch(epoch);
    assert_eq!(client.ask(12, &incremental(1)).responses, []);
    brokers.write(1, "fetched", batch(&["b"], None));
    assert_eq!(
        client.ask(12, &incremental(2)).responses[0].partitions[0].high_watermark,
        4
    );
    assert_eq!(
        client.ask(12, &incremental(2)).error_code,
        ResponseError::InvalidFetchSessionEpoch.code()
    );
}
