//! The state of the producers of a replica. It follows the log batch by batch, so that no request reads the whole log.
//!
//! Kafka: `ProducerStateManager`.

use std::cell::{RefCell, RefMut};
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::ops::Range;

use models::World;
use models::coordinator::TxnResult;
use models::coordinator::txn::{ProducerEntry, Version};
use models::decisions::sequence::{BATCHES_RETAINED, Numbered, place};
use models::message::Sequence;
use models::state::log::Log;
use models::terms::Batch;
use models::terms::ids::{LeaderEpoch, Offset, RecordId, TopicId};

use crate::records::Records;
use crate::records::external_batch::{BatchKind, ProducerHeader};
use crate::state::{Place, leadership, replica_log};

/// The producers of the replicas that requests have used. It is a cache of their logs, so a reader may update it.
#[derive(Clone, Default)]
pub struct ProducerStates(RefCell<BTreeMap<Place, ProducerStateManager>>);

/// The producers of one log.
#[derive(Clone, Default)]
pub struct ProducerStateManager {
    /// The offsets of the batches that are applied.
    applied: Range<Offset>,
    /// The topic of the log, and its last applied record.
    last: Option<(TopicId, RecordId, LeaderEpoch)>,
    states: BTreeMap<i64, ProducerState>,
    /// The first offsets of the open transactions.
    open: BTreeSet<i64>,
    /// In the order of their markers.
    completed: VecDeque<CompletedTxn>,
    /// The lowest batch of each producer that waits for its coordinator, or was refused there. Kafka: `VerificationStateEntry`.
    verifying: BTreeMap<i64, Numbered>,
    /// The last stable offset.
    stable: Offset,
}

/// One producer in a log.
#[derive(Clone, Default)]
pub struct ProducerState {
    pub entry: ProducerEntry,
    pub last_timestamp: i64,
    last_offset: Offset,
    /// The offset and the producer epoch of its last marker.
    marker: Option<(Offset, i16)>,
    /// Its last batches with their first records, the newest one first.
    recent: VecDeque<(Numbered, RecordId)>,
}

/// A transaction with records and a marker.
#[derive(Clone)]
pub struct CompletedTxn {
    pub producer: i64,
    /// The offset of its first record.
    pub first: i64,
    pub marker: Offset,
    outcome: TxnResult,
}

impl ProducerStates {
    /// Applies the new batches of a replica, and returns its producers.
    pub fn of(&self, world: &World<'_>, records: &Records, place: Place) -> RefMut<'_, ProducerStateManager> {
        let mut producers = RefMut::map(self.0.borrow_mut(), |all| all.entry(place).or_default());
        match replica_log(world, place.0, place.1) {
            Some(log) => producers.replay(log, records),
            None => *producers = ProducerStateManager::default(),
        }
        if !producers.verifying.is_empty() && leadership(world, place).is_none() {
            producers.verifying.clear();
        }
        producers
    }
}

impl ProducerStateManager {
    /// Returns the entry of a producer. An unknown one has the default.
    pub(crate) fn entry(&self, producer: i64) -> ProducerEntry {
        self.states.get(&producer).map(|state| state.entry).unwrap_or_default()
    }

    /// Returns true if a marker at the offset `since` or later has ended the transaction of a batch with this epoch.
    pub(crate) fn has_ended(&self, producer: i64, epoch: i16, since: Offset, version: Version) -> bool {
        // With version 2, a marker with the epoch of the batch ends the previous transaction.
        let is_previous = |of_marker| version == Version::Two && of_marker == epoch;
        let marker = self.states.get(&producer).and_then(|state| state.marker);
        marker.is_some_and(|(offset, of_marker)| offset >= since && !is_previous(of_marker))
    }

    /// Returns each producer by its id.
    pub fn states(&self) -> &BTreeMap<i64, ProducerState> {
        &self.states
    }

    /// Notes a batch that waits for its coordinator, so that no later one is appended before it.
    pub(crate) fn start_verification(&mut self, producer: i64, batch: Numbered) {
        let known = self.verifying.entry(producer).or_insert(batch);
        if batch.epoch > known.epoch || batch.epoch == known.epoch && batch.first < known.first {
            *known = batch;
        }
    }

    /// Returns the place of a batch among those of its producer, and its first record if the log has it.
    pub(crate) fn check_sequence(&self, producer: i64, batch: Numbered) -> (Sequence, Option<RecordId>) {
        let recent = || self.states.get(&producer).into_iter().flat_map(|state| &state.recent);
        let overtakes = |awaited: &Numbered| batch.epoch == awaited.epoch && batch.first > awaited.first;
        let sequence = match self.entry(producer).check_record(batch.epoch) {
            Err(_) => Sequence::Fenced,
            Ok(()) if recent().next().is_none() && self.verifying.get(&producer).is_some_and(overtakes) => {
                Sequence::OutOfOrder
            }
            Ok(()) => place(batch, recent().map(|(known, _)| *known)),
        };
        let same = recent().find(|(known, _)| *known == batch && sequence == Sequence::Repeated);
        (sequence, same.map(|(_, first)| *first))
    }

    /// Returns the offset below which the end of each transaction is committed. Kafka: `UnifiedLog.lastStableOffset`.
    pub fn last_stable_offset(&self) -> Offset {
        self.stable
    }

    /// Returns the aborted transactions that may have records at these offsets. Kafka: `TransactionIndex`.
    pub fn aborted(&self, offsets: Range<Offset>) -> impl Iterator<Item = &CompletedTxn> {
        let later = self
            .completed
            .range(self.completed.partition_point(|one| one.marker < offsets.start)..);
        later.filter(move |one| one.outcome == TxnResult::Abort && one.first < offsets.end.0.into())
    }

    /// Applies the new batches of a log. Begins again if the log has lost one that is applied.
    fn replay(&mut self, log: &Log, records: &Records) {
        let readable = log.journal().readable();
        let first = readable.first().map_or(log.end(), |batch| batch.base);
        let is_continued = self.last.is_none_or(|(topic, record, epoch)| {
            let last = log.batch_covering(Offset(self.applied.end.0 - 1));
            let has_last = || last.is_some_and(|batch| (batch.records.last(), batch.epoch) == (Some(&record), epoch));
            topic == log.topic() && (self.applied.end == first || has_last())
        });
        if !is_continued {
            *self = Self::default();
        }
        for batch in &readable[readable.partition_point(|batch| batch.end() <= self.applied.end)..] {
            if let Some(header) = batch.records.first().and_then(|first| records.producer_header(*first)) {
                self.apply(header, batch);
            }
            self.last = batch.records.last().map(|record| (log.topic(), *record, batch.epoch));
            self.applied.end = batch.end();
        }
        if first > std::mem::replace(&mut self.applied.start, first) {
            self.completed.retain(|one| one.marker >= first);
            self.states
                .retain(|_, state| state.last_offset >= first || state.entry.begins.is_some());
        }
        let unreplicated = self
            .completed
            .iter()
            .rev()
            .take_while(|one| one.marker >= log.high_watermark());
        let unstable = unreplicated
            .map(|one| one.first)
            .chain(self.open.first().copied())
            .min();
        let unstable = unstable.map(|offset| Offset(offset as u32).max(log.start()));
        self.stable = unstable.map_or(log.high_watermark(), |offset| offset.min(log.high_watermark()));
    }

    fn apply(&mut self, header: ProducerHeader, batch: &Batch) {
        let (producer, numbered) = (header.id, header.numbered);
        let state = self.states.entry(producer).or_default();
        (state.last_offset, state.last_timestamp) = (batch.base, header.timestamp);
        if let BatchKind::Marker(outcome, coordinator_epoch) = header.kind {
            state.marker = Some((batch.base, numbered.epoch));
            if let Some(first) = state.entry.begins {
                self.open.remove(&first);
                self.completed.push_back(CompletedTxn {
                    producer,
                    first,
                    marker: batch.base,
                    outcome,
                });
            }
            return state.entry.add_marker(numbered.epoch, coordinator_epoch);
        }
        if header.kind == BatchKind::Transactional {
            state
                .entry
                .add_record(numbered.epoch, numbered.last, batch.base.0.into());
        } else {
            (state.entry.epoch, state.entry.last_sequence) = (numbered.epoch, Some(numbered.last));
        }
        self.open.extend(state.entry.begins);
        self.verifying.remove(&producer);
        state.recent.truncate(BATCHES_RETAINED - 1);
        state.recent.push_front((numbered, batch.records[0]));
    }
}
