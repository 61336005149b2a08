//! The content of the records in the simulated logs, by their ids.

use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write;

use models::coordinator::group::Entry;
use models::coordinator::txn::{Marker, Producer};
use models::hosting::runtime::Record;
use models::terms::Batch as LogBatch;
use models::terms::ids::RecordId;
use sim_cluster::external::{BatchKind, RECORDS_END};

use crate::batch::Batch;
use crate::offsets_topic;
use crate::simulation::Simulation;

/// The memory that the model needs for a record: its place in three logs, and the promises about it.
const RECORD_BYTES: usize = 250;
/// The same for a batch.
const BATCH_BYTES: usize = 400;
/// Maximum length of the name of a record in characters.
const NAME_MAX: usize = 24;

/// Estimates the memory for a batch, here and in the model.
pub(crate) fn weight(batch: &Batch) -> usize {
    BATCH_BYTES + batch.size() + RECORD_BYTES * batch.count as usize
}

/// Batches by the id of their first record.
pub(crate) struct RecordStore {
    batches: BTreeMap<RecordId, Batch>,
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

    /// Returns the first of so many new ids of records, or `None` if all are used.
    pub(crate) fn reserve(&mut self, count: u32) -> Option<RecordId> {
        let next = RecordId(self.next.0 + count);
        (next <= RECORDS_END).then(|| std::mem::replace(&mut self.next, next))
    }

    pub(crate) fn insert(&mut self, first: RecordId, batch: Batch) {
        self.weight += weight(&batch);
        self.batches.insert(first, batch.for_store());
    }

    /// Returns a batch of a log, if a real client has written it.
    pub(crate) fn get(&self, batch: &LogBatch) -> Option<&Batch> {
        self.batches.get(batch.records.first()?)
    }

    /// Returns a batch of a log as a consumer gets it.
    pub(crate) fn bytes(&self, simulation: &Simulation, batch: &LogBatch) -> Cow<'_, Batch> {
        self.get(batch)
            .map_or_else(|| Cow::Owned(of_cluster(simulation, batch)), Cow::Borrowed)
    }

    /// Estimates the memory for all batches.
    pub(crate) fn weight(&self) -> usize {
        self.weight
    }

    /// Drops all batches but those with these first records.
    pub(crate) fn retain(&mut self, kept: &BTreeSet<RecordId>) {
        self.batches.retain(|first, _| kept.contains(first));
        self.weight = self.batches.values().map(weight).sum();
    }

    /// Returns the value of a record, if its batch is not compressed.
    pub(crate) fn value(&self, record: RecordId) -> Option<&[u8]> {
        let (first, batch) = self.batches.range(..=record).next_back()?;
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

/// Makes the bytes of a batch that a coordinator or a simulated client has written.
fn of_cluster(simulation: &Simulation, batch: &LogBatch) -> Batch {
    let cluster = simulation.cluster();
    let first = batch.records[0];
    if let Some(header) = cluster.producer_header(first)
        && let BatchKind::Marker(outcome, coordinator_epoch) = header.kind
    {
        let producer = Producer {
            id: header.id,
            epoch: header.numbered.epoch,
        };
        return Batch::of_marker(Marker { producer, outcome }, coordinator_epoch, header.timestamp);
    }
    let Some(Record::Group(group, entries)) = cluster.coordinator_record(first) else {
        let texts = batch.records.iter().map(|record| cluster.content(*record));
        return Batch::of_records(texts.map(|(key, value)| (key.map(Into::into), Some(value.into()))), -1);
    };
    match entries[..] {
        [Entry::Marker(id, outcome)] => {
            let producer = Producer { id, epoch: 0 };
            Batch::of_marker(Marker { producer, outcome }, 0, 0)
        }
        _ => Batch::of_records(entries.iter().map(|entry| offsets_topic::record(group, entry)), -1),
    }
}

/// Parses the name of a record in the model, such as `m3`.
pub(crate) fn record_id(name: &str) -> Option<RecordId> {
    name.strip_prefix('m')?.parse().ok().map(RecordId)
}
