//! The content of the records in the simulated logs, by their ids.

use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write;

use models::coordinator::group::Entry;
use models::coordinator::txn::{Marker, Metadata, Producer};
use models::terms::ids::RecordId;
use sim_cluster::external::{BATCH_RECORDS_MAX, RECORDS_END};

use crate::batch::Batch;
use crate::offsets_topic;
use crate::simulation::Simulation;

/// The memory that the model needs for a record: its place in three logs, and the promises about it.
const RECORD_BYTES: usize = 250;
/// The same for a batch.
const BATCH_BYTES: usize = 400;
/// Maximum length of the name of a record in characters.
const NAME_MAX: usize = 24;

/// The content of one batch of a log.
pub(crate) enum BatchContent {
    Batch(Batch),
    /// The entries of groups in `__consumer_offsets`.
    Entries(Vec<(String, Entry)>),
    /// The states of transactions in `__transaction_state`. `None` deletes a `transactional.id`.
    States(Vec<(String, Option<Metadata>)>),
}

impl BatchContent {
    /// Returns the number of records. A batch has at least one.
    pub(crate) fn count(&self) -> u32 {
        match self {
            Self::Batch(batch) => batch.count,
            Self::Entries(entries) => (entries.len() as u32).clamp(1, BATCH_RECORDS_MAX),
            Self::States(_) => 1,
        }
    }

    /// Estimates the memory for the batch, here and in the model.
    pub(crate) fn weight(&self) -> usize {
        BATCH_BYTES
            + match self {
                Self::Batch(batch) => batch.size() + RECORD_BYTES * batch.count as usize,
                Self::Entries(entries) => 2 * RECORD_BYTES * entries.len(),
                Self::States(states) => 2 * RECORD_BYTES * states.len(),
            }
    }
}

/// Batches by the id of their first record.
pub(crate) struct RecordStore {
    batches: BTreeMap<RecordId, BatchContent>,
    next: RecordId,
    weight: usize,
}

impl RecordStore {
    /// Returns an empty store whose first record has this id.
    pub(crate) fn new(next: RecordId) -> Self {
        Self {
            batches: BTreeMap::new(),
            next,
            weight: 0,
        }
    }

    /// Adds a batch, and returns the id of its first record. Returns `None` if all ids are used.
    pub(crate) fn add(&mut self, stored: BatchContent) -> Option<RecordId> {
        let (first, next) = (self.next, RecordId(self.next.0 + stored.count()));
        if next > RECORDS_END {
            return None;
        }
        self.next = next;
        self.weight += stored.weight();
        self.batches.insert(first, stored);
        Some(first)
    }

    /// Returns the content of a batch of a log.
    pub(crate) fn get(&self, batch: &models::state::log::Batch) -> Option<&BatchContent> {
        self.batches.get(batch.records.first()?)
    }

    /// Returns a batch of a log as a consumer gets it.
    pub(crate) fn bytes(&self, simulation: &Simulation, batch: &models::state::log::Batch) -> Cow<'_, Batch> {
        match self.get(batch) {
            Some(BatchContent::Batch(stored)) => Cow::Borrowed(stored),
            Some(BatchContent::Entries(entries)) if !entries.is_empty() => Cow::Owned(match entries[..] {
                [(_, Entry::Marker(id, outcome))] => {
                    let producer = Producer { id, epoch: 0 };
                    Batch::of_marker(Marker { producer, outcome }, 0, sim_core::Instant::ZERO)
                }
                _ => {
                    let counted = entries.iter().take(batch.records.len());
                    Batch::of_records(counted.map(|(group, entry)| offsets_topic::record(group, entry)))
                }
            }),
            Some(BatchContent::Entries(_) | BatchContent::States(_)) | None => {
                let texts = batch.records.iter().map(|record| simulation.cluster().content(*record));
                Cow::Owned(Batch::of_records(
                    texts.map(|(key, value)| (key.map(Into::into), Some(value.into()))),
                ))
            }
        }
    }

    /// Estimates the memory for all batches.
    pub(crate) fn weight(&self) -> usize {
        self.weight
    }

    /// Drops all batches but those with these first records.
    pub(crate) fn retain(&mut self, kept: &BTreeSet<RecordId>) {
        self.batches.retain(|first, _| kept.contains(first));
        self.weight = self.batches.values().map(BatchContent::weight).sum();
    }

    /// Returns the value of a record, if its batch is not compressed.
    pub(crate) fn value(&self, record: RecordId) -> Option<&[u8]> {
        let (first, BatchContent::Batch(batch)) = self.batches.range(..=record).next_back()? else {
            return None;
        };
        if let Some((outcome, _)) = batch.marker.filter(|_| *first == record) {
            return Some(outcome.marker().as_bytes());
        }
        batch.records().nth((record.0 - first.0) as usize)?.value
    }

    /// Adds the start of its value to each id of a record in a sentence: `m3 "precious"`.
    pub(crate) fn with_values(&self, sentence: &str) -> String {
        let mut named = String::new();
        for piece in sentence.split_inclusive([' ', ',', ':']) {
            let word = piece.trim_end_matches([' ', ',', ':']);
            named.push_str(word);
            if let Some(value) = record_id(word).and_then(|record| self.value(record)) {
                let text = String::from_utf8_lossy(value);
                let more = if text.chars().count() > NAME_MAX { "..." } else { "" };
                let _ = write!(named, " {:?}{more}", text.chars().take(NAME_MAX).collect::<String>());
            }
            named.push_str(&piece[word.len()..]);
        }
        named
    }
}

/// Parses the name of a record in the model, such as `m3`.
pub(crate) fn record_id(name: &str) -> Option<RecordId> {
    name.strip_prefix('m')?.parse().ok().map(RecordId)
}
