//! Reads binary segments and snapshots, one batch at a time.

use std::collections::BTreeMap;
use std::fs::File;
use std::io::{self, BufReader, Read};
use std::path::Path;

use bytes::Bytes;
use kafka_protocol::records::{Record as KafkaRecord, RecordBatchDecoder};

use super::{files, schema};
use crate::file_kind::FileKind;
use crate::record::{Batch, Record};
use crate::stored_log::{Damage, Run, StoredSegment, append};
use crate::time::Time;

/// The size of the header of a batch, and the size of the fields that its length does not count.
const HEADER_BYTES: usize = 61;
const UNCOUNTED_BYTES: usize = 12;
/// The position of the checksum in a batch. It covers all bytes after itself.
const CHECKSUM_AT: usize = 17;
/// Maximum size of a batch. Kafka writes batches of metadata of at most 8 MiB.
const BATCH_BYTES_MAX: usize = 64 << 20;
/// Kafka keeps the size of a segment in a signed number of 32 bits.
const SEGMENT_BYTES_MAX: u64 = 1 << 31;
/// `ControlRecordType`: 0 and 1 end a transaction, higher ones belong to the quorum.
const LEADER_CHANGE: u8 = 2;
const SNAPSHOT_HEADER: u8 = 3;

/// The fields of a batch that locate it.
#[derive(Clone, Copy, Debug)]
pub(super) struct Header {
    first: i64,
    end: i64,
    epoch: i32,
    /// The size of the whole batch.
    bytes: usize,
}

impl Header {
    /// Reads the header at the start of `bytes`, if it is that of a batch in format 2.
    pub fn of(bytes: &[u8]) -> Option<Self> {
        let header = bytes.first_chunk::<HEADER_BYTES>()?;
        let int = |at: usize| i32::from_be_bytes([header[at], header[at + 1], header[at + 2], header[at + 3]]);
        let first = i64::from_be_bytes(*header.first_chunk()?);
        let size = usize::try_from(int(8)).ok()? + UNCOUNTED_BYTES;
        let (last, count) = (int(23), usize::try_from(int(57)).ok()?);
        let is_sane = (0..1 << 56).contains(&first) && last >= 0 && count <= size;
        (header[16] == 2 && (HEADER_BYTES..=BATCH_BYTES_MAX).contains(&size) && is_sane).then(|| Self {
            first,
            end: first + i64::from(last) + 1,
            epoch: int(12),
            bytes: size,
        })
    }
}

/// Returns the kind of a file of the metadata log from its first bytes, or `None` for the segment of a topic.
pub(super) fn kind(head: &[u8]) -> Option<FileKind> {
    let mut rest = head;
    while let Some(header) = Header::of(rest) {
        let Some((batch, after)) = rest.split_at_checked(header.bytes) else {
            // The batch is too large to check it. Records of the metadata log have no producer.
            return (rest[43..51] == [0xff; 8] && rest[21..23] == [0, 0]).then_some(FileKind::Segment);
        };
        if let Some(first) = records(batch.to_vec()).as_ref().and_then(|records| records.first()) {
            return match (first.control, first.key.as_deref(), first.value.as_deref()) {
                (true, Some([_, _, 0, SNAPSHOT_HEADER]), _) => Some(FileKind::Snapshot),
                (true, Some([_, _, 0, LEADER_CHANGE..=u8::MAX]), _) => Some(FileKind::Segment),
                (false, None, Some(value)) if schema::decode(value).is_ok() => Some(FileKind::Segment),
                _ => None,
            };
        }
        rest = after;
    }
    None
}

fn records(batch: Vec<u8>) -> Option<Vec<KafkaRecord>> {
    Some(RecordBatchDecoder::decode(&mut Bytes::from(batch)).ok()?.records)
}

/// The reason why the rest of a file is not read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum EndOfBatches {
    End,
    /// The file ends inside a batch.
    Cut,
    /// The next bytes are not a batch.
    Damaged,
}

/// The batches of a file.
pub(crate) struct Batches<R> {
    reader: R,
    /// The bytes of all whole batches so far.
    pub position: u64,
    /// The number of batches that were skipped because of a wrong checksum or an unreadable record.
    pub skipped: u64,
}

impl<R: Read> Batches<R> {
    pub(crate) fn new(reader: R) -> Self {
        Self {
            reader,
            position: 0,
            skipped: 0,
        }
    }

    /// Returns the next batch. A batch that ends at or before offset `from` is returned without its records.
    pub(crate) fn next(&mut self, from: i64) -> Result<Batch, EndOfBatches> {
        loop {
            let (header, bytes) = self.next_encoded()?;
            let mut batch = Batch {
                first: header.first,
                end: header.end,
                epoch: header.epoch,
                time: Time::of(i64::from_be_bytes(
                    *bytes[35..].first_chunk().expect("it is in the header"),
                )),
                records: Vec::new(),
            };
            if header.end <= from || decode(bytes, &mut batch).is_some() {
                return Ok(batch);
            }
            self.skipped += 1;
        }
    }

    /// Returns the header and all bytes of the next batch.
    fn next_encoded(&mut self) -> Result<(Header, Vec<u8>), EndOfBatches> {
        let mut bytes = Vec::with_capacity(2 * HEADER_BYTES);
        self.fill(&mut bytes, HEADER_BYTES)?;
        // A preallocated segment ends with zeros.
        let stop = if bytes == [0; HEADER_BYTES] {
            EndOfBatches::End
        } else {
            EndOfBatches::Damaged
        };
        let header = Header::of(&bytes).ok_or(stop)?;
        self.fill(&mut bytes, header.bytes)?;
        self.position += header.bytes as u64;
        Ok((header, bytes))
    }

    /// Whether the rest of the file is preallocated space. A page of zeros before other bytes is damage.
    fn has_only_zeros_left(&mut self) -> bool {
        let mut page = [0; 4096];
        loop {
            match self.reader.read(&mut page) {
                Ok(0) => return true,
                Ok(count) if page[..count].iter().all(|byte| *byte == 0) => {}
                Ok(_) | Err(_) => return false,
            }
        }
    }

    fn fill(&mut self, bytes: &mut Vec<u8>, length: usize) -> Result<(), EndOfBatches> {
        let missing = (length - bytes.len()) as u64;
        match (&mut self.reader).take(missing).read_to_end(bytes) {
            Ok(_) if bytes.len() == length => Ok(()),
            Ok(_) if bytes.is_empty() => Err(EndOfBatches::End),
            Ok(_) | Err(_) => Err(EndOfBatches::Cut),
        }
    }
}

fn decode(bytes: Vec<u8>, batch: &mut Batch) -> Option<()> {
    for stored in records(bytes)?.iter().filter(|stored| !stored.control) {
        if let Some((kind, data)) = schema::decode(stored.value.as_deref()?).ok()? {
            let record = Record::of_json(kind, &data);
            batch.records.extend(record.map(|record| (stored.offset, record)));
        }
    }
    Some(())
}

/// A batch of any topic, with its records as Kafka has written them.
#[derive(Clone, Debug)]
pub struct DecodedBatch {
    /// The number of bytes up to the end of this batch.
    pub end_position: u64,
    pub records: Vec<KafkaRecord>,
}

/// Returns the batches at the start of a segment, up to the first one that is incomplete or damaged.
pub fn decode_batches(segment: impl Read) -> Vec<DecodedBatch> {
    let mut reader = Batches::new(segment);
    let mut batches = Vec::new();
    while let Ok((_, bytes)) = reader.next_encoded()
        && let Some(records) = records(bytes)
    {
        batches.push(DecodedBatch {
            end_position: reader.position,
            records,
        });
    }
    batches
}

/// Returns the offset in the name of a segment.
pub(super) fn base_offset(path: &Path) -> Option<i64> {
    let (digits, _) = files::name(path).split_once(".log")?;
    digits.parse().ok().filter(|_| digits.len() == 20)
}

/// Returns the end offset of a segment of a topic. Reads only the headers of its batches.
pub(super) fn end(path: &Path) -> io::Result<Option<i64>> {
    let mut end = base_offset(path);
    if path.extension().is_some_and(|extension| extension == "gz") {
        let mut batches = Batches::new(files::open(path)?);
        while let Ok(batch) = batches.next(i64::MAX) {
            end = Some(batch.end);
        }
        return Ok(end);
    }
    let file = File::open(path)?;
    let mut left = file.metadata()?.len();
    let (mut reader, mut bytes) = (BufReader::new(file), [0; HEADER_BYTES]);
    while reader.read_exact(&mut bytes).is_ok()
        && let Some(header) = Header::of(&bytes).filter(|header| header.bytes as u64 <= left)
    {
        reader.seek_relative((header.bytes - HEADER_BYTES) as i64)?;
        left -= header.bytes as u64;
        end = Some(header.end);
    }
    Ok(end)
}

/// Reads all batches of the segment of a topic, and verifies their checksums. Returns them with the base offset.
pub(super) fn verified(path: &Path) -> io::Result<Option<(u64, StoredSegment)>> {
    let mut batches = Batches::new(files::open(path)?);
    let mut next = batches.next_encoded();
    let base = base_offset(path).or(next.as_ref().ok().map(|(header, _)| header.first));
    let Some(base) = base.and_then(|base| u64::try_from(base).ok()) else {
        return Ok(None);
    };
    let (mut segment, mut intact_bytes) = (StoredSegment::new(base), 0);
    while let Ok((header, bytes)) = &next {
        segment.next_bytes = segment.next_bytes.end..batches.position;
        let is_intact = has_valid_checksum(bytes);
        if is_intact {
            intact_bytes = batches.position;
        }
        match (is_intact, u32::try_from(header.epoch)) {
            (true, Ok(epoch)) => segment.add_batch(Run {
                offsets: header.first as u64..header.end as u64,
                epoch,
            }),
            // Brokers before 0.11 have written no epochs, so such logs cannot be compared.
            (true, Err(_)) => return Ok(None),
            (false, _) => segment.add_damaged(Damage::Checksum),
        }
        next = batches.next_encoded();
    }
    segment.next_bytes = batches.position..u64::MAX;
    let end = next.err();
    if end != Some(EndOfBatches::End) || !batches.has_only_zeros_left() {
        let is_header = end == Some(EndOfBatches::Damaged);
        segment.add_damaged(if is_header { Damage::Header } else { Damage::Unreadable });
        segment.islands = islands(path, intact_bytes)?;
    }
    segment.size = Some(match path.extension() {
        Some(extension) if extension == "gz" => io::copy(&mut files::open(path)?, &mut io::sink()).unwrap_or(0),
        Some(_) | None => path.metadata()?.len(),
    });
    Ok(Some((base, segment)))
}

fn has_valid_checksum(batch: &[u8]) -> bool {
    let (stored, covered) = batch[CHECKSUM_AT..].split_at(4);
    crc32c::crc32c(covered).to_be_bytes() == stored
}

/// Searches the rest of a damaged segment for intact batches, which neither a broker nor its tools would reach.
fn islands(path: &Path, from: u64) -> io::Result<BTreeMap<u64, Vec<Run>>> {
    let (mut reader, mut rest) = (files::open(path)?, Vec::new());
    io::copy(&mut reader.by_ref().take(from), &mut io::sink())?;
    // A compressed copy that is cut still has its first bytes.
    reader.take(SEGMENT_BYTES_MAX).read_to_end(&mut rest).ok();
    let mut islands: BTreeMap<u64, Vec<Run>> = BTreeMap::new();
    let (mut start, mut at) = (0, 0);
    while at < rest.len() {
        if let Some(header) = Header::of(&rest[at..])
            && let Ok(epoch) = u32::try_from(header.epoch)
            && rest[at..].get(..header.bytes).is_some_and(has_valid_checksum)
        {
            let offsets = header.first as u64..header.end as u64;
            append(islands.entry(from + start as u64).or_default(), Run { offsets, epoch });
            at += header.bytes;
        } else {
            at += 1;
            start = at;
        }
    }
    Ok(islands)
}
