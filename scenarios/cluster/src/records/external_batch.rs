//! The part of an external client's batch that brokers read: its producer, its size and its keys. Its bytes stay outside the cluster.

use models::coordinator::TxnResult;
use models::decisions::sequence::Numbered;
use models::replication::segments::{BATCH_BYTES, StoredBatch, StoredRecord, record_bytes};
use models::terms::ids::RecordId;
use models::terms::{Acks, Batch};
use serde::{Deserialize, Serialize};
use sim_core::Digest;

/// A batch of an external client.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ExternalBatch {
    /// The id of its first record. The others have the next ones, and a retry has new ones.
    pub first: RecordId,
    /// The number of records.
    pub count: u32,
    pub acks: Acks,
    /// The size in a segment.
    pub bytes: u32,
    /// `None` without idempotence.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub producer: Option<BatchProducer>,
    /// One for each record, or none if no record has a key.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub keys: Vec<KeyDigest>,
}

/// The idempotent producer of a batch.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct BatchProducer {
    pub id: i64,
    pub epoch: i16,
    /// The sequence number of the first record.
    pub sequence: i32,
    pub is_transactional: bool,
    /// The greatest timestamp of the batch.
    pub timestamp: i64,
}

/// Stands for the key of a record in a compaction. Its lowest bit marks a tombstone, and 0 is a record without a key.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct KeyDigest(u64);

impl KeyDigest {
    pub fn of(key: Option<&[u8]>, value: Option<&[u8]>) -> Self {
        // Programs that read JSON keep 53 bits of a number.
        let digest = key.map_or(0, |key| (Digest::of_bytes(key).0 >> 11 | 2) & !1);
        Self(digest | u64::from(value.is_none()))
    }

    fn key(self) -> Option<String> {
        (self.0 > 1).then(|| format!("{:x}", self.0 >> 1))
    }

    fn is_tombstone(self) -> bool {
        self.0 & 1 == 1
    }
}

/// The fields of a batch from which a replica derives the state of its producer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ProducerHeader {
    /// The producer id.
    pub id: i64,
    pub numbered: Numbered,
    pub kind: BatchKind,
    /// In milliseconds.
    pub timestamp: i64,
}

/// The part that a batch has in a transaction.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BatchKind {
    Idempotent,
    Transactional,
    /// The end of a transaction, with the epoch of its coordinator.
    Marker(TxnResult, i32),
}

impl ExternalBatch {
    pub(crate) fn producer_header(&self) -> Option<ProducerHeader> {
        let producer = self.producer?;
        Some(ProducerHeader {
            id: producer.id,
            numbered: Numbered {
                epoch: producer.epoch,
                first: producer.sequence,
                // Sequence numbers begin at 0 again after the greatest one.
                last: producer.sequence.wrapping_add(self.count.cast_signed() - 1) & i32::MAX,
            },
            kind: if producer.is_transactional {
                BatchKind::Transactional
            } else {
                BatchKind::Idempotent
            },
            timestamp: producer.timestamp,
        })
    }

    /// Converts the batch to the form in which segments have it. Blanks stand for its values, so that it keeps about its size.
    pub fn stored(&self, in_log: &Batch, time: i64) -> StoredBatch {
        let share = u64::from(self.bytes).saturating_sub(BATCH_BYTES) / u64::from(self.count);
        let mut records = Vec::new();
        for at in 0..self.count {
            let digest = self.keys.get(at as usize).copied().unwrap_or(KeyDigest(0));
            let key = digest.key();
            let blanks = share.saturating_sub(record_bytes(at.into(), key.as_deref(), Some("")));
            records.push(StoredRecord {
                offset: i64::from(in_log.base.0 + at),
                value: (!digest.is_tombstone()).then(|| " ".repeat(blanks as usize)),
                key,
            });
        }
        let transaction = self.producer.filter(|producer| producer.is_transactional);
        StoredBatch {
            base: in_log.base.0.into(),
            last: i64::from(in_log.end().0) - 1,
            epoch: in_log.epoch.signed(),
            time,
            producer: transaction.map(|producer| (producer.id as u32, producer.epoch as u16, producer.sequence as u32)),
            records,
            ..StoredBatch::default()
        }
    }
}
