//! Reads the logs and checkpoints of a node, and cuts its logs as a power loss does.

use std::fs::{self, File};
use std::path::{Path, PathBuf};

use autopsy::decode_batches;
use bytes::Bytes;
use kafka_protocol::records::Record;
use sim_formats::recording::shorten;
use sim_tools::ids::TopicPartition;

use crate::Error;
use crate::cache::entries;

/// Returns the files of the segments in the folder of a replica, the oldest first.
pub(super) fn segments(folder: &Path) -> Vec<PathBuf> {
    entries(folder)
        .filter(|path| path.extension() == Some("log".as_ref()))
        .collect()
}

/// Returns the records of a segment, batch by batch.
pub(super) fn read(segment: &Path) -> Vec<Vec<Record>> {
    let batches = File::open(segment).map(decode_batches).unwrap_or_default();
    batches.into_iter().map(|batch| batch.records).collect()
}

/// Returns a key or a value as a transcript shows it.
pub(super) fn shown(bytes: Option<&Bytes>) -> String {
    bytes.map_or_else(|| "(null)".to_owned(), |bytes| shorten(&String::from_utf8_lossy(bytes)))
}

/// Returns the content of a segment as a transcript shows it: `[0-1 epoch 0] 0:a 1:b`.
pub(super) fn content(segment: &Path) -> String {
    let record = |record: &Record| match (record.control, record.key.as_ref()) {
        (true, Some(key)) if key.last() == Some(&1) => "COMMIT".to_owned(),
        (true, _) => "ABORT".to_owned(),
        (false, None) => format!("{}:{}", record.offset, shown(record.value.as_ref())),
        (false, key) => format!("{}:{}={}", record.offset, shown(key), shown(record.value.as_ref())),
    };
    let batch = |records: &Vec<Record>| {
        let (first, last) = (records.first()?, records.last()?);
        let kind = match (first.transactional, first.control) {
            (_, true) => " txn control",
            (true, false) => " txn",
            (false, false) => "",
        };
        let texts: Vec<String> = records.iter().map(record).collect();
        let (base, epoch) = (first.offset, first.partition_leader_epoch);
        Some(format!(
            "[{base}-{} epoch {epoch}{kind}] {}",
            last.offset,
            texts.join(" ")
        ))
    };
    let texts: Vec<String> = read(segment).iter().filter_map(batch).collect();
    if texts.is_empty() {
        "(empty)".to_owned()
    } else {
        texts.join(" ")
    }
}

/// Returns the position of the first byte of a segment that belongs to no valid batch.
pub(super) fn invalid_from(segment: &Path) -> Option<u64> {
    let bytes = fs::read(segment).ok()?;
    let valid_bytes = decode_batches(bytes.as_slice())
        .last()
        .map_or(0, |batch| batch.end_position);
    (valid_bytes < bytes.len() as u64).then_some(valid_bytes)
}

/// Returns the entries of a checkpoint file, without those of internal topics.
pub(super) fn checkpoint(path: &Path) -> Option<Vec<String>> {
    let text = fs::read_to_string(path).ok()?;
    let entries = text.lines().skip(2).filter(|line| !line.starts_with("__"));
    Some(entries.map(str::to_owned).collect())
}

/// Returns the partitions of topics in a log directory, each with the offset below which its records are flushed.
pub(super) fn recovery_points(data: &Path) -> Vec<(TopicPartition, i64)> {
    let points = checkpoint(&data.join("recovery-point-offset-checkpoint")).unwrap_or_default();
    let names = fs::read_dir(data).into_iter().flatten().flatten();
    let partitions = names.filter_map(|entry| entry.file_name().to_str()?.parse::<TopicPartition>().ok());
    let with_point = |partition: TopicPartition| {
        let start = format!("{} {} ", partition.topic, partition.partition);
        let point = points.iter().find_map(|line| line.strip_prefix(&start)?.parse().ok());
        (partition, point.unwrap_or(0))
    };
    partitions
        .filter(|partition| !partition.topic.starts_with("__"))
        .map(with_point)
        .collect()
}

/// Removes the records from an offset on. Only the last segment loses records, because Kafka flushes the others.
pub(super) fn cut(folder: &Path, from: i64) -> Result<(), Error> {
    let Some(segment) = segments(folder).pop() else {
        return Ok(());
    };
    let bytes = fs::read(&segment).map_err(Error::at(&segment))?;
    let batches = decode_batches(bytes.as_slice());
    let kept = batches
        .iter()
        .take_while(|batch| batch.records.iter().all(|record| record.offset < from));
    let length = kept.last().map_or(0, |batch| batch.end_position);
    let file = File::options().write(true).open(&segment);
    file.and_then(|file| file.set_len(length)).map_err(Error::at(&segment))
}
