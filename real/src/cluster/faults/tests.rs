//! Tests the faults on small files that are built by hand.

use std::fs;
use std::path::PathBuf;

use autopsy::decode_batches;
use bytes::{Bytes, BytesMut};
use kafka_protocol::records::{Compression, Record, RecordBatchEncoder, RecordEncodeOptions, TimestampType};
use sim_tools::ids::NodeId;
use tempfile::TempDir;

use super::{DiskFault, Disks};

const SEGMENT: &str = "n1/data/t-0/00000000000000000020.log";
const INDEX: &str = "n1/data/t-0/00000000000000000020.index";

/// A stopped broker whose only segment has a batch for each of the offsets 20 to 22, in epoch 3.
struct Broker {
    disks: Disks,
    root: TempDir,
}

fn batch(offset: i64) -> Vec<u8> {
    let record = Record {
        transactional: false,
        control: false,
        delete_horizon: false,
        partition_leader_epoch: 3,
        producer_id: -1,
        producer_epoch: -1,
        timestamp_type: TimestampType::Creation,
        offset,
        sequence: -1,
        timestamp: -1,
        key: None,
        value: Some(Bytes::from(format!("m{offset}"))),
        headers: Default::default(),
    };
    let options = RecordEncodeOptions {
        version: 2,
        compression: Compression::None,
    };
    let mut bytes = BytesMut::new();
    RecordBatchEncoder::encode(&mut bytes, &[record], &options).expect("the files of this test are its own");
    bytes.to_vec()
}

impl Broker {
    fn new() -> Self {
        let root = tempfile::tempdir().expect("the files of this test are its own");
        fs::create_dir_all(root.path().join("n1/data/t-0")).expect("the files of this test are its own");
        fs::write(root.path().join(SEGMENT), [20, 21, 22].map(batch).concat())
            .expect("the files of this test are its own");
        let disks = Disks::new(root.path(), &[NodeId(1)], &["data".to_owned()]);
        Self { disks, root }
    }

    fn after(faults: &[&str]) -> Self {
        let mut broker = Self::new();
        faults
            .iter()
            .for_each(|text| broker.apply(text).expect("the files of this test are its own"));
        broker
    }

    fn apply(&mut self, text: &str) -> Result<(), String> {
        let applied = text.parse().and_then(|fault| self.disks.apply(&fault, false));
        applied.map_err(|why| why.message)
    }

    fn path(&self, name: &str) -> PathBuf {
        self.root.path().join(name)
    }

    fn segment(&self) -> Vec<u8> {
        fs::read(self.path(SEGMENT)).expect("the files of this test are its own")
    }
}

/// Returns the offset and the epoch of each record before the first invalid batch.
fn valid(segment: &[u8]) -> Vec<(i64, i32)> {
    let records = decode_batches(segment).into_iter().flat_map(|batch| batch.records);
    records
        .map(|record| (record.offset, record.partition_leader_epoch))
        .collect()
}

#[test]
fn each_fault_is_written_as_in_a_recording() {
    for text in [
        "damage n1/data/t-0/20.log batch 22 body",
        "damage n1/data/t-0/20.log batch 22 header",
        "damage n1/data/t-0/20.log batch 22 offset+1024",
        "damage n1/data/t-0/20.log batch 22 epoch+64",
        "damage n1/data/t-0/10.index positions+4096",
        "truncate n1/data/t-0/20.log before batch 22",
        "truncate n1/data/t-0/20.log inside batch 22",
        "rm n1/data/007.topic-0",
        "zero n1/data/.kafka_cleanshutdown",
        "snapshot n1/data",
        "restore n1/data",
        "fail n1/d2",
        "repair n1/d2",
        "replace n1/d2",
        "size n1/data 16 MiB",
        "fill n1/data",
        "set n1 log.dirs=d1,d3",
    ] {
        assert_eq!(
            text.parse::<DiskFault>()
                .expect("the files of this test are its own")
                .to_string(),
            text
        );
    }
    let long: DiskFault = format!("rm {SEGMENT}")
        .parse()
        .expect("the files of this test are its own");
    assert_eq!(long.to_string(), "rm n1/data/t-0/20.log");
}

#[test]
fn a_damaged_body_or_header_fails_only_its_own_batch() {
    let length = batch(20).len();
    for kind in ["body", "header"] {
        let segment = Broker::after(&[&format!("damage n1/data/t-0/20.log batch 21 {kind}")]).segment();
        assert_eq!(valid(&segment), [(20, 3)]);
        assert_eq!(segment[2 * length..], batch(22));
        assert_eq!(segment[length..2 * length] == vec![0; length], kind == "header");
    }
}

#[test]
fn a_raised_offset_or_epoch_passes_the_checksum() {
    let broker = Broker::after(&[
        "damage n1/data/t-0/20.log batch 21 offset+1024",
        "damage n1/data/t-0/20.log batch 22 epoch+64",
    ]);
    assert_eq!(valid(&broker.segment()), [(20, 3), (1045, 3), (22, 67)]);
}

#[test]
fn a_segment_ends_before_or_inside_a_batch_behind_earlier_damage() {
    let length = batch(20).len();
    for (cut, expected) in [("before", 2 * length), ("inside", 2 * length + length / 2)] {
        let truncation = format!("truncate n1/data/t-0/20.log {cut} batch 22");
        let broker = Broker::after(&["damage n1/data/t-0/20.log batch 20 body", &truncation]);
        assert_eq!(broker.segment().len(), expected);
    }
}

#[test]
fn only_the_used_entries_of_an_index_are_shifted() {
    let mut broker = Broker::new();
    let index = |position: u32| [1, position, 0, 0].map(u32::to_be_bytes).concat();
    fs::write(broker.path(INDEX), index(71)).expect("the files of this test are its own");
    broker
        .apply("damage n1/data/t-0/20.index positions+4096")
        .expect("the files of this test are its own");
    assert_eq!(
        fs::read(broker.path(INDEX)).expect("the files of this test are its own"),
        index(4167)
    );
    broker
        .apply("zero n1/data/t-0/20.index")
        .expect("the files of this test are its own");
    assert_eq!(
        fs::read(broker.path(INDEX)).expect("the files of this test are its own"),
        [0; 16]
    );
}

#[test]
fn a_snapshot_replaces_the_whole_directory() {
    let mut broker = Broker::after(&["snapshot n1/data", "rm n1/data/t-0/20.log"]);
    assert!(!broker.path(SEGMENT).exists());
    fs::write(broker.path("n1/data/later"), "").expect("the files of this test are its own");
    let restore = "restore n1/data".parse().expect("the files of this test are its own");
    let refusal = broker.disks.apply(&restore, true).unwrap_err();
    assert_eq!(refusal.message, "cannot restore n1/data: the broker still runs");
    broker
        .apply("restore n1/data")
        .expect("the files of this test are its own");
    assert_eq!(broker.segment(), Broker::new().segment());
    assert!(!broker.path("n1/data/later").exists());
}

#[test]
fn a_failed_directory_returns_as_it_was_or_empty() {
    let mut broker = Broker::after(&["fail n1/data"]);
    assert!(fs::read(broker.path(SEGMENT)).is_err() && fs::write(broker.path("n1/data/new"), "").is_err());
    broker
        .apply("repair n1/data")
        .expect("the files of this test are its own");
    assert_eq!(broker.segment(), Broker::new().segment());
    let broker = Broker::after(&["fail n1/data", "replace n1/data"]);
    assert_eq!(
        fs::read_dir(broker.path("n1/data"))
            .expect("the files of this test are its own")
            .count(),
        0
    );
}

#[test]
fn a_stopped_broker_gets_other_directories() {
    let broker = Broker::after(&["set n1 log.dirs=data,d2"]);
    let expected = ["n1/data", "n1/d2"].map(|name| broker.path(name));
    assert_eq!(broker.disks.directories(NodeId(1)), expected);
}

#[test]
fn a_fault_without_its_target_is_refused_and_changes_nothing() {
    let mut broker = Broker::new();
    for (text, expected) in [
        ("damage n1/data/t-0/20.log batch 23 body", "has the offset 23"),
        ("damage n1/data/t-0/20.log batch 22 value", "is no fault of a disk"),
        ("damage n1/data/t-0 batch 22 body", "needs a segment"),
        ("rm n1/data/t-0/10.log", "cannot rm n1/data/t-0/10.log"),
        ("rm n2/data", "the cluster has no broker 2"),
        ("rm n1/d2", "broker 1 has log.dirs=data"),
        ("rm n1", "needs a path"),
        ("restore n1/data", "it has no snapshot"),
        ("repair n1/data", "it has not failed"),
        ("fill n1/data", "only a directory with a size"),
        ("size n1/data 0 MiB", "1 to 1024 MiB"),
    ] {
        let message = broker.apply(text).unwrap_err();
        assert!(message.contains(expected), "{text}: {message}");
    }
    assert_eq!(broker.segment(), Broker::new().segment());
    assert!(!broker.path("n1/data/filler").exists());
}

#[test]
fn no_fault_leaves_the_log_directories() {
    let mut broker = Broker::new();
    let other = broker.path("other");
    fs::write(&other, "kept").expect("the files of this test are its own");
    for text in [
        "zero n1/data/../../other",
        "zero n1/data/..\\..\\other",
        &format!("zero {}", other.display()),
        &format!("zero n1/data/{}", other.display()),
        "set n1 log.dirs=..",
        &format!("set n1 log.dirs={}", other.display()),
    ] {
        assert!(text.parse::<DiskFault>().is_err(), "{text}");
    }
    #[cfg(unix)]
    std::os::unix::fs::symlink(broker.root.path(), broker.path("n1/data/link"))
        .expect("the files of this test are its own");
    assert!(broker.apply("zero n1/data/link/other").is_err());
    assert_eq!(
        fs::read_to_string(other).expect("the files of this test are its own"),
        "kept"
    );
}
