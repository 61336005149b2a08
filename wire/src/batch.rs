//! Record batches of format 2 as bytes. The model has only the ids of their records.

use std::borrow::Cow;

use bytes::{Buf, Bytes, BytesMut};
use kafka_protocol::ResponseError;
use kafka_protocol::protocol::StrBytes;
use kafka_protocol::records::{
    Compression, Record, RecordBatchDecoder, RecordBatchEncoder, RecordEncodeOptions, TimestampType,
};
use models::coordinator::TxnResult;
use models::coordinator::txn::Marker;
use models::decisions::sequence::Numbered;
use models::terms::Acks;
use models::terms::ids::RecordId;
use sim_cluster::external::{BATCH_RECORDS_MAX, BatchProducer, ExternalBatch, KeyDigest};

use crate::compression::{compress, decompress};

/// The bytes before the first record.
const HEADER_BYTES: usize = 61;
/// Bits of the attributes.
const COMPRESSED: i16 = 0b111;
const LOG_APPEND_TIME: i16 = 1 << 3;
const TRANSACTIONAL: i16 = 1 << 4;
const CONTROL: i16 = 1 << 5;

/// A batch as its producer has sent it, or as a broker has written it.
#[derive(Clone, Debug)]
pub(crate) struct Batch {
    bytes: Bytes,
    /// The records of a compressed batch that is not stored yet. Several checks read them, and unpacking is costly.
    unpacked: Option<Bytes>,
    attributes: i16,
    first_timestamp: i64,
    pub(crate) max_timestamp: i64,
    pub(crate) count: u32,
    /// The id and the numbers of an idempotent producer.
    pub(crate) producer: Option<(i64, Numbered)>,
}

/// A record of a batch without compression.
pub(crate) struct RecordView<'b> {
    /// The whole record, with its length.
    bytes: &'b [u8],
    pub(crate) timestamp: i64,
    pub(crate) key: Option<&'b [u8]>,
    pub(crate) value: Option<&'b [u8]>,
}

/// The parts of a record that its producer chooses.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Payload {
    pub(crate) key: Option<Bytes>,
    pub(crate) value: Option<Bytes>,
    pub(crate) headers: Vec<(StrBytes, Option<Bytes>)>,
}

impl Payload {
    pub(crate) fn of_text(key: String, value: String) -> Self {
        Self {
            key: Some(key.into()),
            value: Some(value.into()),
            headers: Vec::new(),
        }
    }
}

impl Batch {
    /// Checks the records of a `Produce` request for one partition. Kafka: `ProduceRequest.validateRecords`, `LogValidator`.
    pub(crate) fn parse(bytes: &[u8]) -> Result<Self, ResponseError> {
        let batch = Self::read(bytes)?;
        let is_numbered = batch
            .producer
            .map_or(!batch.is_transactional(), |(_, numbered)| numbered.first >= 0);
        if is_numbered && batch.attributes & CONTROL == 0 {
            Ok(batch)
        } else {
            Err(ResponseError::InvalidRecord)
        }
    }

    fn read(bytes: &[u8]) -> Result<Self, ResponseError> {
        if bytes.len() < HEADER_BYTES {
            return Err(ResponseError::CorruptMessage);
        }
        let mut header = &bytes[8..HEADER_BYTES];
        let (length, _epoch, magic, crc) = (header.get_u32(), header.get_i32(), header.get_i8(), header.get_u32());
        let length = length as usize + 12;
        if magic != 2 || (HEADER_BYTES..bytes.len()).contains(&length) {
            return Err(ResponseError::InvalidRecord);
        }
        if length != bytes.len() || crc != crc32c::crc32c(&bytes[21..]) {
            return Err(ResponseError::CorruptMessage);
        }
        let (attributes, last_delta) = (header.get_i16(), header.get_i32());
        let (first_timestamp, max_timestamp) = (header.get_i64(), header.get_i64());
        let (id, epoch, first, count) = (header.get_i64(), header.get_i16(), header.get_i32(), header.get_i32());
        if count < 1 || last_delta != count - 1 {
            return Err(ResponseError::InvalidRecord);
        }
        if count.unsigned_abs() > BATCH_RECORDS_MAX {
            return Err(ResponseError::RecordListTooLarge);
        }
        let last = first.wrapping_add(last_delta) & i32::MAX;
        let mut batch = Self {
            // A copy, so that the rest of the request can be freed.
            bytes: Bytes::copy_from_slice(bytes),
            unpacked: decompress(attributes & COMPRESSED, &bytes[HEADER_BYTES..]).map(Bytes::from),
            attributes,
            first_timestamp,
            max_timestamp,
            count: count.unsigned_abs(),
            producer: (id >= 0).then_some((id, Numbered { epoch, first, last })),
        };
        // Kafka reads each record, also of a compressed batch. One that cannot be unpacked has none.
        let timestamps: Vec<i64> = batch.decompressed().records().map(|record| record.timestamp).collect();
        if timestamps.len() != batch.count as usize {
            return Err(ResponseError::InvalidRecord);
        }
        // Some clients leave this field of the header empty.
        batch.max_timestamp = timestamps.into_iter().fold(max_timestamp, i64::max);
        Ok(batch)
    }

    /// Returns a batch with these keys and values, which all have one timestamp.
    pub(crate) fn of_records(records: impl Iterator<Item = (Option<Bytes>, Option<Bytes>)>, timestamp: i64) -> Self {
        let records: Vec<Record> = (0..)
            .zip(records)
            .map(|(at, (key, value))| Record {
                timestamp,
                ..record(at, key, value)
            })
            .collect();
        Self::encoded(&records)
    }

    /// Returns a batch with one record. With the id of a new producer, it is the first batch of a transaction.
    pub(crate) fn of_payload(payload: Payload, producer_id: Option<i64>, timestamp: i64) -> Self {
        let mut record = Record {
            timestamp,
            headers: payload.headers.into_iter().collect(),
            ..record(0, payload.key, payload.value)
        };
        if let Some(id) = producer_id {
            (record.transactional, record.producer_id) = (true, id);
            (record.producer_epoch, record.sequence) = (0, 0);
        }
        Self::encoded(&[record])
    }

    /// Returns its records with their headers. A control batch and a batch with broken headers have none.
    pub(crate) fn payloads(&self) -> Vec<Payload> {
        let decoded = RecordBatchDecoder::decode(&mut self.decompressed().bytes.clone());
        let records = decoded.into_iter().flat_map(|set| set.records);
        let payloads = records.filter(|record| !record.control).map(|record| Payload {
            key: record.key,
            value: record.value,
            headers: record.headers.into_iter().collect(),
        });
        payloads.collect()
    }

    /// Returns the control batch that ends a transaction. Kafka: `EndTransactionMarker`.
    pub(crate) fn of_marker(Marker { producer, outcome }: Marker, coordinator_epoch: i32, timestamp: i64) -> Self {
        // Key and value begin with version 0.
        let key = vec![0, 0, 0, u8::from(outcome == TxnResult::Commit)];
        let value = [&[0, 0][..], &coordinator_epoch.to_be_bytes()].concat();
        let record = Record {
            transactional: true,
            control: true,
            producer_id: producer.id,
            producer_epoch: producer.epoch,
            timestamp,
            ..record(0, Some(key.into()), Some(value.into()))
        };
        Self::encoded(&[record])
    }

    fn encoded(records: &[Record]) -> Self {
        let options = RecordEncodeOptions {
            version: 2,
            compression: Compression::None,
        };
        let mut bytes = BytesMut::new();
        RecordBatchEncoder::encode(&mut bytes, records, &options).expect("records can be encoded");
        Self::read(&bytes).expect("the encoder writes one valid batch")
    }

    /// Returns the batch as a store keeps it, without its unpacked records.
    pub(crate) fn for_store(self) -> Self {
        Self { unpacked: None, ..self }
    }

    pub(crate) fn size(&self) -> usize {
        self.bytes.len()
    }

    fn is_compressed(&self) -> bool {
        self.attributes & COMPRESSED != 0
    }

    pub(crate) fn is_transactional(&self) -> bool {
        self.attributes & TRANSACTIONAL != 0
    }

    /// Returns the part of the batch that the simulated brokers read.
    pub(crate) fn for_cluster(&self, first: RecordId, acks: Acks) -> ExternalBatch {
        let opened = self.decompressed();
        let mut keys = Vec::new();
        if opened.records().any(|record| record.key.is_some()) {
            keys.extend(opened.records().map(|record| KeyDigest::of(record.key, record.value)));
        }
        ExternalBatch {
            first,
            count: self.count,
            acks,
            bytes: self.size() as u32,
            producer: self.producer.map(|(id, numbered)| BatchProducer {
                id,
                epoch: numbered.epoch,
                sequence: numbered.first,
                is_transactional: self.is_transactional(),
                timestamp: self.max_timestamp,
            }),
            keys,
        }
    }

    /// Returns the batch with another codec (`compression.type` of a topic).
    pub(crate) fn with_codec(self, codec: i16) -> Self {
        if self.attributes & COMPRESSED == codec {
            return self;
        }
        let packed = compress(codec, &self.decompressed().bytes[HEADER_BYTES..]);
        self.rewritten(self.attributes & !COMPRESSED | codec, &packed, self.count)
    }

    /// Returns the batch with the broker's time for all its records (`message.timestamp.type=LogAppendTime`).
    pub(crate) fn with_append_time(mut self, timestamp: i64) -> Self {
        self.max_timestamp = timestamp;
        self.rewritten(
            self.attributes | LOG_APPEND_TIME,
            &self.bytes[HEADER_BYTES..],
            self.count,
        )
    }

    /// Returns the broker's time, if the records have that.
    pub(crate) fn append_time(&self) -> Option<i64> {
        (self.attributes & LOG_APPEND_TIME != 0).then_some(self.max_timestamp)
    }

    /// Appends the batch with its place in a log. The checksum does not cover these two fields.
    pub(crate) fn write(&self, out: &mut BytesMut, base: i64, leader_epoch: i32) {
        out.extend_from_slice(&base.to_be_bytes());
        out.extend_from_slice(&self.bytes[8..12]);
        out.extend_from_slice(&leader_epoch.to_be_bytes());
        out.extend_from_slice(&self.bytes[16..]);
    }

    /// Returns the batch without compression. One that cannot be unpacked stays as it is.
    pub(crate) fn decompressed(&self) -> Cow<'_, Self> {
        let unpack = || decompress(self.attributes & COMPRESSED, &self.bytes[HEADER_BYTES..]).map(Bytes::from);
        match self.unpacked.clone().or_else(unpack) {
            Some(records) => Cow::Owned(self.with_records(&records, self.count)),
            None => Cow::Borrowed(self),
        }
    }

    /// Returns the batch without the records at some places, or `None` if none is left. Kafka: `MemoryRecords.filterTo`.
    pub(crate) fn without(&self, is_removed: impl Fn(u32) -> bool) -> Option<Cow<'_, Self>> {
        let count = (0..self.count).filter(|at| !is_removed(*at)).count() as u32;
        if count == 0 || count == self.count {
            return (count > 0).then_some(Cow::Borrowed(self));
        }
        let opened = self.decompressed();
        let kept = (0..).zip(opened.records()).filter(|(at, _)| !is_removed(*at));
        let records: Vec<&[u8]> = kept.map(|(_, record)| record.bytes).collect();
        Some(Cow::Owned(self.with_records(&records.concat(), records.len() as u32)))
    }

    /// Returns the batch with other records, which are not compressed. It keeps its last offset.
    fn with_records(&self, records: &[u8], count: u32) -> Self {
        self.rewritten(self.attributes & !COMPRESSED, records, count)
    }

    fn rewritten(&self, attributes: i16, records: &[u8], count: u32) -> Self {
        let mut bytes = [&self.bytes[..HEADER_BYTES], records].concat();
        let length = bytes.len() as u32 - 12;
        bytes[8..12].copy_from_slice(&length.to_be_bytes());
        bytes[21..23].copy_from_slice(&attributes.to_be_bytes());
        bytes[35..43].copy_from_slice(&self.max_timestamp.to_be_bytes());
        bytes[57..HEADER_BYTES].copy_from_slice(&count.to_be_bytes());
        let crc = crc32c::crc32c(&bytes[21..]);
        bytes[17..21].copy_from_slice(&crc.to_be_bytes());
        Self {
            bytes: bytes.into(),
            unpacked: None,
            attributes,
            count,
            ..*self
        }
    }

    /// Returns the records up to the first broken one. A compressed batch has none until it is [decompressed](Self::decompressed).
    pub(crate) fn records(&self) -> impl Iterator<Item = RecordView<'_>> {
        let mut rest = if self.is_compressed() {
            &[]
        } else {
            &self.bytes[HEADER_BYTES..]
        };
        std::iter::from_fn(move || {
            let whole = rest;
            let mut record = field(&mut rest)??.get(1..)?;
            let timestamp = self.first_timestamp.wrapping_add(varint(&mut record)?);
            let timestamp = self.append_time().unwrap_or(timestamp);
            let _offset_delta = varint(&mut record)?;
            let (key, value) = (field(&mut record)?, field(&mut record)?);
            let bytes = &whole[..whole.len() - rest.len()];
            Some(RecordView {
                bytes,
                timestamp,
                key,
                value,
            })
        })
    }
}

/// Returns a record without a producer, at a place in its batch.
fn record(at: i32, key: Option<Bytes>, value: Option<Bytes>) -> Record {
    Record {
        transactional: false,
        control: false,
        delete_horizon: false,
        partition_leader_epoch: 0,
        producer_id: -1,
        producer_epoch: -1,
        timestamp_type: TimestampType::Creation,
        offset: i64::from(at),
        sequence: at - 1,
        timestamp: -1,
        key,
        value,
        headers: Default::default(),
    }
}

/// Reads a number in zigzag encoding.
fn varint(bytes: &mut &[u8]) -> Option<i64> {
    let mut value = 0_u64;
    for shift in (0..64).step_by(7) {
        let byte = bytes.try_get_u8().ok()?;
        value |= u64::from(byte & 0x7f) << shift;
        if byte < 0x80 {
            return Some((value >> 1).cast_signed() ^ -(value & 1).cast_signed());
        }
    }
    None
}

/// Reads a length, and as many bytes. A negative length is null.
fn field<'b>(bytes: &mut &'b [u8]) -> Option<Option<&'b [u8]>> {
    let Ok(length) = usize::try_from(varint(bytes)?) else {
        return Some(None);
    };
    let (field, rest) = bytes.split_at_checked(length)?;
    *bytes = rest;
    Some(Some(field))
}
