//! Tests segments, retention and compaction with the sizes of real clusters.

use alloc::borrow::ToOwned;
use alloc::format;

use super::retention::Bounds;
use super::*;
use crate::coordinator::TxnResult;

/// Returns a batch with a record for each key and value.
fn batch(base: i64, time: i64, records: &[(Option<&str>, Option<&str>)]) -> StoredBatch {
    let records = records.iter().zip(base..).map(|((key, value), offset)| StoredRecord {
        offset,
        key: key.map(str::to_owned),
        value: value.map(str::to_owned),
    });
    let records: Vec<StoredRecord> = records.collect();
    StoredBatch {
        base,
        last: base + records.len() as i64 - 1,
        epoch: 0,
        time,
        producer: None,
        idempotent: None,
        ends: None,
        horizon: None,
        records,
    }
}

/// Returns the base offsets of the segments with the offsets of their records.
fn layout(files: &LogFiles) -> Vec<(i64, Vec<i64>)> {
    let offsets = |segment: &Segment| {
        let records = segment.batches.iter().flat_map(|batch| &batch.records);
        records.map(|record| record.offset).collect()
    };
    files.segments.iter().map(|one| (one.base, offsets(one))).collect()
}

/// Returns a log with 20 batches of 170 bytes, one each 5 ms.
fn recorded(settings: &LogSettings) -> LogFiles {
    let value = "x".repeat(100);
    // The interval of the indexes holds from the second segment on.
    let mut files = LogFiles::new(0, &LogSettings::default());
    for offset in 0..20 {
        files.append(batch(offset, offset * 5, &[(None, Some(&value))]), settings);
    }
    files
}

/// The settings of `segments-combined-3.9`.
fn small() -> LogSettings {
    LogSettings {
        segment_bytes: 1024,
        index_interval: 400,
        ..LogSettings::default()
    }
}

#[test]
fn segments_roll_by_size_and_have_sparse_indexes() {
    let files = recorded(&small());
    let names = files.files(0, &small());
    let sizes = |end: &str| -> Vec<u64> {
        let files = names.iter().filter(|(name, _)| name.ends_with(end));
        files.map(|(_, size)| *size).collect()
    };
    assert_eq!(sizes(".log"), [1020, 1020, 1020, 340]);
    assert_eq!(sizes(".index"), [0, 8, 8, 10_485_760]);
    assert_eq!(sizes(".timeindex"), [12, 24, 24, 10_485_756]);
    assert_eq!(sizes(".snapshot"), [10, 10, 10]);
    assert_eq!(files.segments[1].offset_index(), [(9, 510)]);
    assert_eq!(files.segments[1].time_index(), [(45, 9), (55, 11)]);
}

#[test]
fn an_old_segment_is_closed_by_the_next_write_only() {
    let settings = LogSettings {
        segment_ms: 2_000,
        ..small()
    };
    let mut files = recorded(&settings);
    files.append(batch(20, 8_000, &[(None, Some("late"))]), &settings);
    let bases: Vec<i64> = files.segments.iter().map(Segment::base).collect();
    assert_eq!(bases, [0, 6, 12, 18, 20]);
}

#[test]
fn retention_deletes_whole_segments() {
    let bounds = Bounds {
        high_watermark: 20,
        start: 0,
    };
    let by_size = LogSettings {
        retention_bytes: Some(2_500),
        ..small()
    };
    let mut files = recorded(&by_size);
    assert_eq!(
        files.retain(100, bounds, &by_size),
        None,
        "3,400 bytes less 1,020 are too few"
    );
    files.append(batch(20, 100, &[(None, Some(&"x".repeat(100)))]), &by_size);
    let after = Bounds {
        high_watermark: 21,
        start: 0,
    };
    assert_eq!(files.retain(100, after, &by_size), Some(6));
    let deleted = files
        .files(100, &by_size)
        .into_iter()
        .filter(|(name, _)| name.ends_with(".deleted"));
    assert_eq!(deleted.count(), 3);
    let later = files.files(70_000, &by_size);
    assert!(later.iter().all(|(name, _)| !name.ends_with(".deleted")), "{later:?}");
}

#[test]
fn retention_by_time_deletes_the_active_segment_too() {
    let settings = LogSettings {
        retention_ms: Some(4_000),
        ..small()
    };
    let mut files = recorded(&settings);
    let uncommitted = Bounds {
        high_watermark: 17,
        start: 0,
    };
    assert_eq!(files.clone().retain(9_000, uncommitted, &settings), Some(12));
    let bounds = Bounds {
        high_watermark: 20,
        start: 0,
    };
    assert_eq!(files.retain(9_000, bounds, &settings), Some(20));
    assert_eq!(layout(&files), [(20, vec![])]);
    let left = files
        .files(9_000, &settings)
        .into_iter()
        .filter(|(name, _)| !name.contains("deleted"));
    let left: Vec<String> = left.map(|(name, _)| name).collect();
    assert_eq!(
        left,
        [
            "00000000000000000020.log",
            "00000000000000000020.snapshot",
            "00000000000000000020.timeindex"
        ]
    );
}

/// The settings of `compaction-combined-3.9`.
fn compacting() -> LogSettings {
    LogSettings {
        segment_bytes: 600,
        compacts: true,
        deletes: false,
        dirty_ratio: 10_000,
        tombstones_ms: 4_000,
        compaction_lag_min: 3_000,
        ..LogSettings::default()
    }
}

fn write(files: &mut LogFiles, time: i64, key: &str, value: Option<&str>) {
    let offset = files.end();
    files.append(batch(offset, time, &[(Some(key), value)]), &compacting());
}

#[test]
fn compaction_keeps_the_newest_record_of_each_key() {
    let settings = compacting();
    let mut files = LogFiles::new(0, &settings);
    for number in 0..16 {
        let value = format!("v{number}....................");
        write(&mut files, 5_700, &format!("k{}", number % 4), Some(&value));
    }
    assert!(!files.compact(6_000, 16, &settings), "all records are young");
    assert!(files.compact(9_000, 16, &settings));
    let expected = [(0, vec![]), (6, vec![8, 9, 10, 11]), (12, vec![12, 13, 14, 15])];
    assert_eq!(layout(&files), expected);
    assert!(!files.compact(10_000, 16, &settings), "nothing is new");

    write(&mut files, 22_130, "k1", None);
    for number in 0..12 {
        let value = format!("w{number}....................");
        write(&mut files, 22_150, &format!("k{}", 4 + number % 3), Some(&value));
    }
    assert!(files.compact(26_000, 29, &settings));
    let expected = [
        (0, vec![]),
        (12, vec![12, 14, 15, 16]),
        (18, vec![21, 22, 23]),
        (24, vec![24, 25, 26, 27, 28]),
    ];
    assert_eq!(layout(&files), expected);
    assert!(files.is_removed(13) && !files.is_removed(16));

    for _ in 0..8 {
        write(&mut files, 37_030, "k0", Some(&"again".repeat(13)));
    }
    assert!(files.compact(41_000, 37, &settings));
    let expected = [
        (0, vec![14, 15]),
        (18, vec![]),
        (24, vec![26, 27, 28]),
        (30, vec![33]),
        (34, vec![34, 35, 36]),
    ];
    assert_eq!(layout(&files), expected);
}

#[test]
fn records_of_aborted_transactions_are_removed_and_their_markers_later() {
    let settings = LogSettings {
        segment_bytes: 200,
        compaction_lag_min: 0,
        ..compacting()
    };
    let mut files = LogFiles::new(0, &settings);
    let producer = Some((7, 0, 0));
    let aborted = StoredBatch {
        producer,
        ..batch(1, 0, &[(Some("k"), Some("aborted"))])
    };
    let marker = StoredBatch {
        producer,
        ends: Some(TxnResult::Abort),
        last: 2,
        ..batch(2, 0, &[])
    };
    files.append(batch(0, 0, &[(Some("k"), Some("old"))]), &settings);
    files.append(aborted, &settings);
    files.append(marker, &settings);
    files.append(batch(3, 0, &[(Some("x"), Some(&"x".repeat(150)))]), &settings);
    assert!(files.compact(10, 4, &settings));
    assert_eq!(layout(&files)[0], (0, vec![0]), "the aborted record replaces nothing");
    assert!(files.batch_at(2).is_some_and(|marker| marker.horizon == Some(4_010)));
}

#[test]
fn truncation_removes_later_segments() {
    let mut files = recorded(&small());
    files.mirror(vec![(0, 6, Vec::new()), (6, 8, Vec::new())], 0, &small());
    assert_eq!((files.end(), files.segments.len()), (8, 2));
    assert_eq!(layout(&files)[1], (6, vec![6, 7]));
    files.append(batch(8, 100, &[(None, Some("new"))]), &small());
    assert_eq!(files.end(), 9);
}

#[test]
fn batches_have_the_sizes_of_a_real_log() {
    let bytes = |value: &str| batch(0, 0, &[(None, Some(value))]).bytes();
    assert_eq!((bytes("a1"), bytes("plain"), bytes(&"x".repeat(100))), (70, 73, 170));
    let marker = StoredBatch {
        ends: Some(TxnResult::Commit),
        ..batch(0, 0, &[])
    };
    assert_eq!(marker.bytes(), 78);
}

#[test]
fn a_hundred_records_of_24_bytes_are_a_batch_of_3197_bytes() {
    let record = (None, Some("test message send test-i"));
    assert_eq!(batch(0, 0, &[record; 100]).bytes(), 3197);
}
