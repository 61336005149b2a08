//! Transactions: their requests, their markers, and consumers with `read_committed`.

use kafka_protocol::ResponseError::{
    ConcurrentTransactions, InvalidProducerEpoch, InvalidTxnState, ProducerFenced, UnstableOffsetCommit,
};
use kafka_protocol::messages::add_partitions_to_txn_request::AddPartitionsToTxnTopic;
use kafka_protocol::messages::txn_offset_commit_request::{
    TxnOffsetCommitRequestPartition, TxnOffsetCommitRequestTopic,
};
use kafka_protocol::messages::write_txn_markers_request::{WritableTxnMarker, WritableTxnMarkerTopic};
use kafka_protocol::messages::{
    AddPartitionsToTxnRequest, DescribeTransactionsRequest, EndTxnRequest, InitProducerIdRequest, OffsetFetchRequest,
    TxnOffsetCommitRequest, WriteTxnMarkersRequest, offset_fetch_request,
};
use kafka_protocol::records::RecordBatchDecoder;
use wire::{Cluster, Options};

use crate::client::{Client, ORDERS, batch, fetch, has_logged, produce, quick, slowed, text, with_orders};
use crate::groups::{GROUP, coordinator};
use crate::slowdown::with_slowdown;

pub const ID: &str = "payments";

/// Id and epoch.
type Producer = (i64, i16);

pub fn init(timeout_ms: i32) -> InitProducerIdRequest {
    InitProducerIdRequest::default()
        .with_transactional_id(Some(text(ID)))
        .with_transaction_timeout_ms(timeout_ms)
}

pub fn add((id, epoch): Producer) -> AddPartitionsToTxnRequest {
    let topic = AddPartitionsToTxnTopic::default().with_name(text(ORDERS));
    AddPartitionsToTxnRequest::default()
        .with_v3_and_below_transactional_id(text(ID))
        .with_v3_and_below_producer_id(id.into())
        .with_v3_and_below_producer_epoch(epoch)
        .with_v3_and_below_topics(vec![topic.with_partitions(vec![0])])
}

pub fn end((id, epoch): Producer, committed: bool) -> EndTxnRequest {
    EndTxnRequest::default()
        .with_transactional_id(text(ID))
        .with_producer_id(id.into())
        .with_producer_epoch(epoch)
        .with_committed(committed)
}

pub fn commit_offset((id, epoch): Producer, offset: i64) -> TxnOffsetCommitRequest {
    let partition = TxnOffsetCommitRequestPartition::default().with_committed_offset(offset);
    let topic = TxnOffsetCommitRequestTopic::default().with_name(text(ORDERS));
    TxnOffsetCommitRequest::default()
        .with_transactional_id(text(ID))
        .with_group_id(text(GROUP))
        .with_producer_id(id.into())
        .with_producer_epoch(epoch)
        .with_topics(vec![topic.with_partitions(vec![partition])])
}

pub fn abort((id, epoch): Producer) -> WriteTxnMarkersRequest {
    let topic = WritableTxnMarkerTopic::default().with_name(text(ORDERS));
    let marker = WritableTxnMarker::default()
        .with_producer_id(id.into())
        .with_producer_epoch(epoch)
        .with_topics(vec![topic.with_partition_indexes(vec![0])]);
    WriteTxnMarkersRequest::default().with_markers(vec![marker])
}

pub fn describe() -> DescribeTransactionsRequest {
    DescribeTransactionsRequest::default().with_transactional_ids(vec![text(ID)])
}

/// Returns a cluster in which broker 1 leads `orders-0`, and broker 2 coordinates all transactions.
fn with_coordinator(options: Options) -> Cluster {
    let cluster = with_orders(options);
    let create = "kafka-topics --create --topic __transaction_state --replica-assignment 2:3:1";
    cluster.run(create).unwrap();
    cluster
}

/// Repeats a step until it has a result, while virtual time passes.
fn eventually<T>(cluster: &Cluster, mut step: impl FnMut() -> Option<T>) -> T {
    let mut tries = (0..3_000).map(|_| step().or_else(|| cluster.run("sleep 0.1").ok().and(None)));
    tries.find_map(|result| result).expect("the step has a result in time")
}

fn start(cluster: &Cluster, timeout_ms: i32) -> Producer {
    eventually(cluster, || {
        let response = Client::to(cluster, 2).ask(4, &init(timeout_ms));
        (response.error_code == 0).then_some((response.producer_id.0, response.producer_epoch))
    })
}

fn await_state(cluster: &Cluster, broker: i32, state: &str) {
    eventually(cluster, || {
        let described = Client::to(cluster, broker).ask(0, &describe());
        (described.transaction_states[0].transaction_state.as_str() == state).then_some(())
    });
}

/// Writes a record of a transaction to `orders-0`. From version 12 on, the leader adds the partition.
fn put(cluster: &Cluster, version: i16, (id, epoch): Producer, (value, sequence): (&str, i32)) -> Result<i64, i16> {
    let mut bytes = batch(&[value], Some((id, epoch, sequence))).to_vec();
    bytes[22] |= 1 << 4;
    let checksum = crc32c::crc32c(&bytes[21..]);
    bytes[17..21].copy_from_slice(&checksum.to_be_bytes());
    let request = produce(bytes.into()).with_transactional_id(Some(text(ID)));
    let response = Client::to(cluster, 1).ask(version, &request);
    let row = &response.responses[0].partition_responses[0];
    (row.error_code == 0).then_some(row.base_offset).ok_or(row.error_code)
}

/// Returns the response for a consumer with `read_committed`: records and markers, and the first offsets of aborted transactions.
fn stable(cluster: &Cluster, broker: i32) -> (String, Vec<i64>) {
    let data = Client::to(cluster, broker).fetch(&fetch(0, 1 << 20).with_isolation_level(1));
    let batches = RecordBatchDecoder::decode_all(&mut data.records.unwrap()).unwrap();
    let words = batches.into_iter().flat_map(|batch| batch.records).map(|record| {
        if record.control {
            ["ABORT", "COMMIT"][usize::from(record.key.unwrap()[3])].to_owned()
        } else {
            String::from_utf8(record.value.unwrap().to_vec()).unwrap()
        }
    });
    let aborted = data
        .aborted_transactions
        .unwrap()
        .into_iter()
        .map(|one| one.first_offset);
    (words.collect::<Vec<_>>().join(" "), aborted.collect())
}

#[test]
fn a_consumer_reads_up_to_the_open_transaction_and_learns_the_aborted_ones() {
    let cluster = with_coordinator(quick());
    let (producer, mut client) = (start(&cluster, 60_000), Client::to(&cluster, 2));
    assert_eq!(put(&cluster, 9, producer, ("early", 0)), Err(InvalidTxnState.code()));
    for (sequence, value, state) in [(0, "a", "CompleteAbort"), (1, "b", "CompleteCommit")] {
        let before = stable(&cluster, 1).0;
        client.ask(3, &add(producer));
        assert!(put(&cluster, 9, producer, (value, sequence)).is_ok());
        assert!(Client::to(&cluster, 1).put(&["plain"]).is_ok());
        assert_eq!(stable(&cluster, 1).0, before);
        assert_eq!(client.ask(3, &end(producer, value == "b")).error_code, 0);
        await_state(&cluster, 2, state);
    }
    let expected = ("a plain ABORT b plain COMMIT".to_owned(), vec![0]);
    assert_eq!(stable(&cluster, 1), expected);
    cluster
        .run("docker stop kafka1\n.wait until orders-0 has leader 2")
        .unwrap();
    eventually(&cluster, || {
        let data = Client::to(&cluster, 2).fetch(&fetch(0, 1 << 20));
        (data.last_stable_offset == 6).then_some(())
    });
    assert_eq!(stable(&cluster, 2), expected);
}

#[test]
fn a_second_producer_aborts_the_transaction_of_the_first_one_and_fences_it() {
    let cluster = with_coordinator(quick());
    let (first, mut client) = (start(&cluster, 60_000), Client::to(&cluster, 2));
    assert_eq!(put(&cluster, 12, first, ("a", 0)), Ok(0));
    assert_eq!(client.ask(4, &init(60_000)).error_code, ConcurrentTransactions.code());
    let second = start(&cluster, 60_000);
    assert!(second.0 == first.0 && second.1 > first.1);
    assert_eq!(put(&cluster, 12, first, ("b", 1)), Err(InvalidProducerEpoch.code()));
    let codes = [3, 1].map(|version| client.ask(version, &end(first, true)).error_code);
    assert_eq!(codes, [ProducerFenced.code(), InvalidProducerEpoch.code()]);
    assert_eq!(stable(&cluster, 1), ("a ABORT".to_owned(), vec![0]));
}

#[test]
fn a_new_coordinator_writes_the_markers_of_a_prepared_commit_with_its_offsets() {
    with_slowdown(|slowdown| {
        let cluster = with_coordinator(slowed(slowdown));
        cluster
            .run("kafka-topics --create --topic __consumer_offsets --replica-assignment 1:3:2")
            .unwrap();
        assert_eq!(coordinator(&cluster, 1), 1);
        let offset = || {
            let topic = offset_fetch_request::OffsetFetchRequestTopic::default().with_name(text(ORDERS));
            let topics = Some(vec![topic.with_partition_indexes(vec![0])]);
            let request = OffsetFetchRequest::default()
                .with_group_id(text(GROUP))
                .with_topics(topics);
            let mut response = Client::to(&cluster, 1).ask(7, &request.with_require_stable(true));
            let row = response.topics.remove(0).partitions.remove(0);
            (row.error_code, row.committed_offset)
        };
        let producer = start(&cluster, 60_000);
        assert_eq!(put(&cluster, 12, producer, ("a", 0)), Ok(0));
        let committed = Client::to(&cluster, 1).ask(5, &commit_offset(producer, 7));
        assert_eq!(committed.topics[0].partitions[0].error_code, 0);
        cluster.run(".cut kafka1 kafka2").unwrap();
        let ended = Client::to(&cluster, 2).ask(5, &end(producer, true));
        assert!(ended.error_code != 0 || ended.producer_epoch == producer.1 + 1);
        await_state(&cluster, 2, "PrepareCommit");
        assert_eq!(
            (stable(&cluster, 1).0.as_str(), offset()),
            ("", (UnstableOffsetCommit.code(), -1))
        );
        cluster.run("docker kill kafka2").unwrap();
        await_state(&cluster, 3, "CompleteCommit");
        assert_eq!((stable(&cluster, 1).0.as_str(), offset()), ("a COMMIT", (0, 7)));
    });
}

#[test]
fn the_coordinator_aborts_a_transaction_after_its_timeout() {
    with_slowdown(|slowdown| {
        let mut options = quick();
        let setting = "transaction.abort.timed.out.transaction.cleanup.interval.ms".to_owned();
        options
            .scenario
            .settings
            .insert(setting, sim_formats::scenario::config_value::ConfigValue::Int(100));
        let cluster = with_coordinator(options);
        assert_eq!(
            put(&cluster, 12, start(&cluster, 200 * slowdown.cast_signed()), ("a", 0)),
            Ok(0)
        );
        await_state(&cluster, 2, "CompleteAbort");
        assert_eq!(stable(&cluster, 1), ("a ABORT".to_owned(), vec![0]));
        assert!(has_logged(&cluster, "its transaction has timed out"));
    });
}

#[test]
fn before_kip_890_a_late_record_hangs_until_an_operator_aborts_it() {
    let mut options = quick();
    options.scenario.preset = "kraft-3.5".to_owned();
    let cluster = with_coordinator(options);
    let producer = start(&cluster, 60_000);
    assert_eq!(put(&cluster, 9, producer, ("late", 0)), Ok(0));
    assert_eq!(Client::to(&cluster, 1).put(&["plain"]), Ok(1));
    assert_eq!(stable(&cluster, 1).0, "");
    Client::to(&cluster, 1).ask(1, &abort(producer));
    assert_eq!(stable(&cluster, 1), ("late plain ABORT".to_owned(), vec![0]));
}

#[test]
fn the_switch_txn_verification_decides_whether_a_leader_takes_a_late_record() {
    let late_record = |value| {
        let mut options = quick();
        let value = sim_formats::scenario::config_value::ConfigValue::of_text(value);
        options.scenario.switches.insert("txn_verification".to_owned(), value);
        let cluster = with_coordinator(options);
        put(&cluster, 9, start(&cluster, 60_000), ("late", 0))
    };
    assert_eq!(
        ["on", "off"].map(late_record),
        [Err(kafka_protocol::ResponseError::InvalidTxnState.code()), Ok(0)]
    );
}
