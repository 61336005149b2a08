//! The output of `kafka-dump-log`, as recorded in `transactions-combined-4.3` and `segments-combined-3.9`.

use models::replication::segments::{MARKER, Segment, StoredBatch, StoredRecord};
use models::terms::disks::Damage;

use super::output::ToolOutput;

/// The beginning of the virtual time in milliseconds since 1970. Only its form matters.
pub const TIME: i64 = 1_600_000_000_000;

/// Returns id, epoch and first sequence number of the producer, if it has an id.
fn producer(batch: &StoredBatch) -> Option<(u32, u16, u32)> {
    batch.producer.or(batch.idempotent)
}

/// Returns the sequence number of the first record, or -1.
fn first_sequence(batch: &StoredBatch) -> i64 {
    let numbered = producer(batch).filter(|_| batch.ends.is_none());
    numbered.map_or(-1, |(_, _, sequence)| i64::from(sequence))
}

/// Returns a dump as the tool prints it before 3.2, without the field `deleteHorizonMs`.
pub fn without_horizons(mut dump: ToolOutput) -> ToolOutput {
    for line in dump.stdout.iter_mut().filter(|line| line.starts_with("baseOffset:")) {
        if let (Some(from), Some(to)) = (line.find("deleteHorizonMs:"), line.find("position:")) {
            line.replace_range(from..to, "");
        }
    }
    dump
}

fn batch_line(batch: &StoredBatch, position: u64, is_valid: bool) -> String {
    let count = if batch.ends.is_some() { 1 } else { batch.records.len() };
    let (id, epoch) = producer(batch).map_or((-1, -1), |(id, epoch, _)| (i64::from(id), i64::from(epoch)));
    let first = first_sequence(batch);
    let last = if first < 0 { -1 } else { first + batch.last - batch.base };
    let horizon = batch.horizon.map_or_else(
        || "OptionalLong.empty".to_owned(),
        |time| format!("OptionalLong[{}]", TIME.saturating_add(time)),
    );
    format!(
        "baseOffset: {} lastOffset: {} count: {count} baseSequence: {first} lastSequence: {last} producerId: {id} \
         producerEpoch: {epoch} partitionLeaderEpoch: {} isTransactional: {} isControl: {} deleteHorizonMs: {horizon} \
         position: {position} CreateTime: {} size: {} magic: 2 compresscodec: none crc: 0 isvalid: {is_valid}",
        batch.base,
        batch.last,
        batch.epoch,
        batch.producer.is_some(),
        batch.ends.is_some(),
        TIME + batch.time,
        batch.bytes(),
    )
}

fn record_lines(batch: &StoredBatch) -> Vec<String> {
    let first = first_sequence(batch);
    let head = |offset: i64, sizes: (i64, i64)| {
        let sequence = if first < 0 { -1 } else { first + offset - batch.base };
        format!(
            "| offset: {offset} CreateTime: {} keySize: {} valueSize: {} sequence: {sequence} headerKeys: []",
            TIME + batch.time,
            sizes.0,
            sizes.1
        )
    };
    if let Some(outcome) = batch.ends {
        let sizes = (MARKER.0.cast_signed(), MARKER.1.cast_signed());
        let marker = outcome.marker();
        return vec![format!(
            "{} endTxnMarker: {marker} coordinatorEpoch: 0",
            head(batch.base, sizes)
        )];
    }
    let size = |text: &Option<String>| text.as_ref().map_or(-1, |text| text.len() as i64);
    let part =
        |name: &str, text: &Option<String>| text.as_ref().map(|text| format!(" {name}: {text}")).unwrap_or_default();
    let line = |record: &StoredRecord| {
        let StoredRecord { offset, key, value } = record;
        head(*offset, (size(key), size(value))) + &part("key", key) + &part("payload", value)
    };
    batch.records.iter().map(line).collect()
}

/// Returns the dump of the log file of a segment, which may have damage. `with_data` is `--print-data-log`.
/// `damage_of` gets the place of a batch in the file. From Kafka's source,
/// `DumpLogSegments.dumpLog`.
pub fn dump_damaged(
    file: &str,
    segment: &Segment,
    with_data: bool,
    damage_of: &dyn Fn(usize) -> Option<Damage>,
) -> ToolOutput {
    let mut lines = vec![
        format!("Dumping {file}"),
        format!("Log starting offset: {}", segment.base()),
    ];
    let mut position = 0;
    for (at, batch) in segment.batches().iter().enumerate() {
        let mut batch = batch.clone();
        match damage_of(at) {
            Some(Damage::Header) => {
                let error = format!(
                    "Exception in thread \"main\" org.apache.kafka.common.errors.CorruptRecordException: Found record size 0 \
                     smaller than minimum record overhead (14) in file {file}."
                );
                return ToolOutput::failure(lines, vec![error]);
            }
            Some(Damage::Torn) => {
                let name = file.rsplit(['/', '\\']).next().unwrap_or(file);
                let bytes = segment.size() - position - batch.bytes().div_ceil(2);
                lines.push(format!("Found {bytes} invalid bytes at the end of {name}"));
                break;
            }
            Some(Damage::Offset) => {
                let raise = i64::from(Damage::OFFSET_RAISE);
                (batch.base, batch.last) = (batch.base + raise, batch.last + raise);
                batch.records.iter_mut().for_each(|record| record.offset += raise);
            }
            Some(Damage::Epoch) => batch.epoch += Damage::EPOCH_RAISE.cast_signed(),
            Some(Damage::Body) | None => {}
        }
        lines.push(batch_line(&batch, position, damage_of(at) != Some(Damage::Body)));
        position += batch.bytes();
        if with_data {
            lines.extend(record_lines(&batch));
        }
    }
    ToolOutput::success(lines)
}

/// The two indexes of a segment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Index {
    /// `.index`
    Offsets,
    /// `.timeindex`
    Times,
}

/// Returns the dump of an index. The index of an active segment has its full size, so the tool reads an entry of zeros, and finds
/// that it is wrong. `names_file` is the form of new releases.
pub fn dump_index((file, names_file): (&str, bool), segment: &Segment, index: Index, is_active: bool) -> ToolOutput {
    let mut lines = vec![format!("Dumping {file}")];
    let entries: Vec<String> = match index {
        Index::Offsets => {
            let entries = segment.offset_index().iter();
            entries
                .map(|(offset, position)| format!("offset: {offset} position: {position}"))
                .collect()
        }
        Index::Times => {
            let entries = segment.time_index().iter();
            entries
                .map(|(time, offset)| format!("timestamp: {} offset: {offset}", TIME + time))
                .collect()
        }
    };
    let base = segment.base();
    let first = segment.batches().first().map_or(base, |batch| batch.last);
    match (entries.is_empty(), is_active, index) {
        (false, ..) => lines.extend(entries),
        (true, false, _) => lines.push(format!("{file} is empty.")),
        (true, true, Index::Offsets) => {
            lines.push(format!("offset: {base} position: 0"));
            if first != base {
                lines.push(format!("Mismatches in :{file}"));
                lines.push(format!("  Index offset: {base}, log offset: {first}"));
            }
        }
        (true, true, Index::Times) => {
            lines.push(format!("timestamp: 0 offset: {base}"));
            if first != base {
                let place = if names_file {
                    format!(":{file}")
                } else {
                    "the log.".to_owned()
                };
                lines.push(format!("The following indexed offsets are not found in {place}"));
                lines.push(format!("Indexed offset: {base}, found log offset: {first}"));
            }
        }
    }
    ToolOutput::success(lines)
}
