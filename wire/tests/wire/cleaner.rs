//! Retention and compaction, as consumers see them.

use std::io::Write;

use bytes::Bytes;
use kafka_protocol::ResponseError::{InvalidRecord, OffsetOutOfRange};
use wire::Cluster;

use crate::client::{Client, fetch, has_logged, keyed_batch, produce, quick, values, with_orders};

fn with_settings(settings: &str) -> Cluster {
    let cluster = with_orders(quick());
    let alter = format!("kafka-configs --alter --topic orders --add-config {settings}");
    cluster.run(&alter).unwrap();
    cluster
}

/// Returns a batch of records such as `a=1`. `a` alone is a tombstone.
fn records(texts: &[&str]) -> Bytes {
    let contents = texts.iter().map(|text| match text.split_once('=') {
        Some((key, _)) => (Some(key), Some(*text)),
        None => (Some(*text), None),
    });
    keyed_batch(&contents.collect::<Vec<_>>(), None)
}

/// Compresses a batch with a codec of Kafka. Codec 10 is Snappy in the framing of the Java client.
fn packed(batch: &[u8], codec: u8) -> Bytes {
    let (header, plain) = batch.split_at(61);
    let snappy = || snap::raw::Encoder::new().compress_vec(plain).unwrap();
    let body = match codec {
        1 => {
            let mut encoder = flate2::write::GzEncoder::new(Vec::new(), flate2::Compression::fast());
            encoder.write_all(plain).unwrap();
            encoder.finish().unwrap()
        }
        2 => snappy(),
        3 => {
            let mut encoder = lz4_flex::frame::FrameEncoder::new(Vec::new());
            encoder.write_all(plain).unwrap();
            encoder.finish().unwrap()
        }
        4 => ruzstd::encoding::compress_to_vec(plain, ruzstd::encoding::CompressionLevel::Fastest),
        10 => {
            let length = (snappy().len() as u32).to_be_bytes();
            [b"\x82SNAPPY\0\0\0\0\x01\0\0\0\x01", &length[..], &snappy()].concat()
        }
        _ => plain.to_vec(),
    };
    let mut bytes = [header, &body].concat();
    let length = bytes.len() as u32 - 12;
    bytes[8..12].copy_from_slice(&length.to_be_bytes());
    bytes[22] |= codec % 8;
    let crc = crc32c::crc32c(&bytes[21..]);
    bytes[17..21].copy_from_slice(&crc.to_be_bytes());
    bytes.into()
}

#[test]
fn compaction_keeps_the_newest_record_of_each_key_in_all_codecs() {
    let cluster = with_settings("cleanup.policy=compact,segment.ms=1000,min.cleanable.dirty.ratio=0.01");
    let mut client = Client::to(&cluster, 1);
    for codec in [0, 1, 2, 3, 4, 10] {
        let batch = records(&[&format!("shared={codec}"), &format!("own{codec}=x")]);
        client.produce(&produce(packed(&batch, codec))).unwrap();
    }
    client.produce(&produce(records(&["shared=last"]))).unwrap();
    cluster.run("sleep 2").unwrap();
    client.produce(&produce(records(&["shared=active"]))).unwrap();
    cluster.run("sleep 31").unwrap();
    let own = ["1 own0=x", "3 own1=x", "5 own2=x", "7 own3=x", "9 own4=x", "11 own10=x"];
    let expected = [&own[..], &["12 shared=last", "13 shared=active"]].concat();
    assert_eq!(client.all(), expected);
    cluster.run("docker stop kafka1").unwrap();
    cluster.wait_until("orders-0 has leader 2").unwrap();
    cluster.run("sleep 1").unwrap();
    assert_eq!(Client::to(&cluster, 2).all(), expected);
    assert_eq!(cluster.lost().unwrap(), []);
}

#[test]
fn a_tombstone_deletes_its_key_and_goes_after_its_own_retention() {
    let settings = "cleanup.policy=compact,segment.ms=1000,min.cleanable.dirty.ratio=0.01,delete.retention.ms=1000";
    let cluster = with_settings(settings);
    let mut client = Client::to(&cluster, 1);
    for batch in [&["a=1"][..], &["a"], &["b=1"]] {
        client.produce(&produce(records(batch))).unwrap();
        cluster.run("sleep 31").unwrap();
    }
    assert_eq!(client.all(), ["1 null", "2 b=1"]);
    client.produce(&produce(records(&["c=1"]))).unwrap();
    cluster.run("sleep 31").unwrap();
    assert_eq!(client.all(), ["2 b=1", "3 c=1"]);
    let without_key = packed(&keyed_batch(&[(None, Some("x"))], None), 1);
    assert_eq!(client.produce(&produce(without_key)), Err(InvalidRecord.code()));
}

#[test]
#[ignore = "slow"]
fn retention_counts_the_real_sizes_of_records() {
    let cluster = with_settings("segment.bytes=1048576,retention.bytes=1048576");
    let mut client = Client::to(&cluster, 1);
    let value = "x".repeat(400_000);
    (0..7).for_each(|offset| assert_eq!(client.put(&[&value]), Ok(offset)));
    cluster.run("sleep 301").unwrap();
    assert_eq!(client.fetch(&fetch(3, 1)).error_code, OffsetOutOfRange.code());
    assert_eq!(client.fetch(&fetch(4, 1)).log_start_offset, 4);
    assert!(has_logged(&cluster, "the log starts at offset 4"));
}

#[test]
#[ignore = "slow"]
fn retention_deletes_records_by_their_age() {
    let cluster = with_settings("retention.ms=1000");
    let mut client = Client::to(&cluster, 1);
    client.put(&["old"]).unwrap();
    cluster
        .run("sleep 302; kafka-configs --alter --topic orders --delete-config retention.ms")
        .unwrap();
    client.put(&["new"]).unwrap();
    assert_eq!(client.fetch(&fetch(0, 1)).error_code, OffsetOutOfRange.code());
    assert_eq!(values(&client.fetch(&fetch(1, 1))), ["1 new"]);
    assert_eq!(cluster.lost().unwrap(), []);
}
