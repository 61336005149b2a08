//! Batches as they are stored, with their sizes.

use crate::terms::ids::RecordId;
use alloc::string::String;
use alloc::vec::Vec;

use crate::coordinator::TxnResult;

/// Bytes of a batch without records.
pub const BATCH_BYTES: u64 = 61;
/// Bytes of the key and the value of a marker.
pub const MARKER: (u64, u64) = (4, 6);

/// A record of a batch.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StoredRecord {
    pub offset: i64,
    pub key: Option<String>,
    /// Its value. `None` is a tombstone.
    pub value: Option<String>,
}

/// A batch of a log.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct StoredBatch {
    /// The offset of its first record when it was written.
    pub base: i64,
    /// The offset of its last record when it was written.
    pub last: i64,
    /// The epoch of the leader.
    pub epoch: i32,
    /// The time of its records in milliseconds.
    pub time: i64,
    /// Id, epoch and first sequence number of a transactional producer.
    pub producer: Option<(u32, u16, u32)>,
    /// The same of an idempotent producer without a transaction.
    pub idempotent: Option<(u32, u16, u32)>,
    /// The outcome, if this is the end of a transaction.
    pub ends: Option<TxnResult>,
    /// The time from which a compaction removes its tombstones or its marker.
    pub horizon: Option<i64>,
    /// Its records. A compaction removes some of them. A marker has none.
    pub records: Vec<StoredRecord>,
}

/// Returns the bytes of a number with variable length.
fn varint(number: i64) -> u64 {
    let zigzag = (number << 1 ^ number >> 63).cast_unsigned();
    u64::from((64 - zigzag.leading_zeros()).div_ceil(7).max(1))
}

/// Returns the bytes of a record. `number` is its place in the batch.
pub fn record_bytes(number: i64, key: Option<&str>, value: Option<&str>) -> u64 {
    let length = |text: Option<&str>| text.map(|text| text.len() as u64);
    bytes_of(number, length(key), length(value))
}

/// Returns the bytes of a record without a key, whose value is its name.
pub fn named_record_bytes(number: i64, record: RecordId) -> u64 {
    bytes_of(number, None, Some(record.name_length() as u64))
}

/// Returns the bytes of a record, whose key and value have these lengths.
fn bytes_of(delta: i64, key: Option<u64>, value: Option<u64>) -> u64 {
    let field = |length: Option<u64>| match length {
        Some(length) => varint(length.cast_signed()) + length,
        None => varint(-1),
    };
    // Attributes, the time and the number of headers take a byte each.
    let body = 3 + varint(delta) + field(key) + field(value);
    varint(body.cast_signed()) + body
}

impl StoredBatch {
    /// Returns the size of the batch in bytes.
    pub fn bytes(&self) -> u64 {
        if self.ends.is_some() {
            return BATCH_BYTES + bytes_of(0, Some(MARKER.0), Some(MARKER.1));
        }
        let bytes = |record: &StoredRecord| {
            record_bytes(
                record.offset - self.base,
                record.key.as_deref(),
                record.value.as_deref(),
            )
        };
        BATCH_BYTES + self.records.iter().map(bytes).sum::<u64>()
    }

    /// Returns the offsets whose records a compaction has removed.
    pub(super) fn removed(&self) -> impl Iterator<Item = i64> + '_ {
        let is_left = |offset: i64| {
            self.records
                .binary_search_by_key(&offset, |record| record.offset)
                .is_ok()
        };
        let offsets = if self.ends.is_some() {
            0..0
        } else {
            self.base..self.last + 1
        };
        offsets.filter(move |offset| !is_left(*offset))
    }

    /// Returns true if a compaction has removed everything.
    pub fn is_empty(&self) -> bool {
        self.records.is_empty() && self.ends.is_none()
    }
}
